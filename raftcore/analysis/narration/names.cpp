// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/names.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/text/ascii.h"
#include "raftcore/text/utf8.h"

#include <algorithm>
#include <atomic>
#include <set>
#include <utility>

namespace ui::text {

namespace {

struct NamesTr {
    RAFT_TR_CONTEXT(ui::text)
};

// NOLINTBEGIN(cppcoreguidelines-avoid-non-const-global-variables)
std::atomic<const NodeNames*> ofProgram = nullptr;
thread_local const NodeNames* ofThread = nullptr;
// NOLINTEND(cppcoreguidelines-avoid-non-const-global-variables)

const NodeNames* namesInUse()
{
    return ofThread != nullptr ? ofThread : ofProgram.load();
}

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

// Only ASCII counts, because Chinese puts no space around an id.
bool isOfWord(char c)
{
    return isDigit(c) || (raft::toAsciiLower(c) >= 'a' && raft::toAsciiLower(c) <= 'z');
}

bool isBeyondAscii(char c)
{
    return static_cast<unsigned char>(c) >= 0x80;
}

// Calls `take` with each word, and with each byte between the words.
template <class Take>
void forEachPiece(std::string_view text, const Take& take)
{
    while (!text.empty()) {
        const auto length = static_cast<std::size_t>(std::ranges::find_if_not(text, isOfWord) - text.begin());
        take(text.substr(0, std::max<std::size_t>(length, 1)));
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
}

bool mentionsId(std::string_view name, const NodeNames& names)
{
    bool mentions = false;
    forEachPiece(name, [&](std::string_view word) {
        const bool isNumbered = word.size() > 1 && raft::toAsciiLower(word.front()) == 's'
            && std::ranges::all_of(word.substr(1), isDigit);
        mentions = mentions || isNumbered || names.contains(raft::NodeId(word));
    });
    return mentions;
}

Text problemWith(const std::string& name, const NodeNames& names)
{
    std::size_t length = 0;
    for (std::string_view rest = name; !rest.empty(); ++length)
        raft::takeCharacter(rest);
    if (length == 0 || length > maxNameLength)
        return NamesTr::tr("A name has 1 to %1 characters.").arg(maxNameLength);
    const auto isAllowed = [](char c) {
        return isOfWord(c) || isBeyondAscii(c) || std::string_view(" .-'").contains(c);
    };
    // plain() replaces control characters, and marks right-to-left words without changing them.
    const bool isPlain = raft::isUtf8(name) && plain(name).toStdString().contains(name);
    if (!isPlain || !std::ranges::all_of(name, isAllowed) || name.back() == ' '
        || !(isOfWord(name.front()) || isBeyondAscii(name.front())))
        return NamesTr::tr(
                   "“%1” is not a name. Begin with a letter or digit, and use only those, spaces, periods, "
                   "hyphens and apostrophes.")
            .arg(plain(name));
    return mentionsId(name, names) ? NamesTr::tr("“%1” could be taken for a node's id.").arg(plain(name))
                                   : Text();
}

} // namespace

Text problemWithNames(const NodeNames& names)
{
    std::set<std::string> taken;
    for (const auto& [node, name] : names) {
        if (Text problem = problemWith(name, names); !problem.isEmpty())
            return problem;
        std::string folded = name;
        folded = raft::toAsciiLower(folded);
        if (!taken.insert(std::move(folded)).second)
            return NamesTr::tr("Two nodes have the name “%1”.").arg(plain(name));
    }
    return {};
}

void setNames(NodeNames names)
{
    // Another thread may still read the former names, so every set that the user has chosen stays.
    static std::set<NodeNames> chosen;
    ofProgram = &*chosen.insert(std::move(names)).first;
}

NodeNames names()
{
    const NodeNames* known = namesInUse();
    return known != nullptr ? *known : NodeNames();
}

ScopedNames::ScopedNames(NodeNames names)
    : m_names(std::move(names))
    , m_outer(std::exchange(ofThread, &m_names))
{ }

ScopedNames::~ScopedNames()
{
    ofThread = m_outer;
}

std::string nameOf(const raft::NodeId& node)
{
    const NodeNames* known = namesInUse();
    return known != nullptr && known->contains(node) ? plain(known->at(node)).toStdString() : node.toString();
}

std::string withNames(std::string_view words)
{
    const NodeNames known = names();
    std::string named;
    forEachPiece(words, [&](std::string_view piece) {
        const raft::NodeId node(piece);
        known.contains(node) ? named.append(nameOf(node)) : named.append(piece);
    });
    return named;
}

std::vector<raft::NodeId> wholeWordsIn(std::string_view words)
{
    std::vector<raft::NodeId> found;
    forEachPiece(words, [&found](std::string_view piece) { found.emplace_back(piece); });
    return found;
}

} // namespace ui::text
