// SPDX-License-Identifier: MIT
#include "raftcore/trace/import/foreign.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/trace/export/wording.h"
#include "raftcore/trace/jsontext.h"

#include <algorithm>
#include <charconv>
#include <regex>

namespace raft::trace {

namespace {

// At most `size` bytes, without splitting a character.
std::string_view leadingBytes(std::string_view text, std::size_t size)
{
    while (size > 0 && size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0U) == 0x80U)
        --size;
    return text.substr(0, size);
}

std::string fromLatin1(std::string_view bytes)
{
    std::string text;
    for (const char byte : bytes) {
        const unsigned code = static_cast<unsigned char>(byte);
        if (code >= 0x80)
            text += static_cast<char>(0xC0U | code >> 6U);
        text += code >= 0x80 ? static_cast<char>(code & 0xBFU) : byte;
    }
    return text;
}

std::uint64_t numberOf(const std::string& digits)
{
    std::uint64_t value = 0;
    const auto [end, code] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return code == std::errc() && end == digits.data() + digits.size() && value < Term::limit ? value : 0;
}

struct RoleTold {
    Role role = Role::Follower;
    std::string before; // what stands before it in the line
};
std::optional<RoleTold> roleIn(const std::string& words)
{
    static const std::regex change("(?:becomes?|became|becoming|converting to|is now) (?:an? |the )?(leader|candidate|follower|precandidate)",
                                   std::regex::icase | std::regex::optimize);
    std::smatch found;
    if (!std::regex_search(words, found, change))
        return std::nullopt;
    std::string name = found[1];
    std::transform(name.begin(), name.end(), name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    const auto role = roleFromString(name);
    return role ? std::optional(RoleTold{*role, found.prefix()}) : std::nullopt;
}

std::string lastWordOf(const std::string& text)
{
    constexpr const char* parts = " ,;:()";
    const std::size_t end = text.find_last_not_of(parts);
    if (end == std::string::npos)
        return {};
    const std::size_t begin = text.find_last_of(parts, end) + 1; // npos + 1 = 0
    return text.substr(begin, end + 1 - begin);
}

// "noop", "command set x 1", as exports say it; else all of it is what somebody wanted.
Entry entryOf(Term term, const std::string& words)
{
    Entry entry;
    entry.term = term;
    constexpr std::string_view command = "command ";
    if (words == toString(EntryType::NoOp))
        entry.type = EntryType::NoOp;
    else
        entry.data = words.starts_with(command) ? words.substr(command.size()) : words;
    return entry;
}

// "term 3", "Term: 3", "T3".
std::uint64_t termIn(const std::string& words)
{
    static const std::regex term("(?:\\bterm:? |\\bT:?)([0-9]{1,15})\\b", std::regex::icase | std::regex::optimize);
    std::uint64_t last = 0;
    for (std::sregex_iterator each(words.begin(), words.end(), term); each != std::sregex_iterator(); ++each)
        last = numberOf((*each)[1]);
    return last;
}

} // namespace

Result<ForeignLog> readForeignLog(const std::string& path)
{
    namespace limit = files::limit;
    ForeignLog log;
    const auto done = files::readLines(path, limit::logBytes, limit::logLineBytes, [&](std::string_view line) -> Result<Ok> {
        if (log.lines.size() == limit::logLines)
            return Error{files::ErrorText::tr("%1: the file has more than %2 lines").arg(path, limit::logLines)};
        const std::string_view kept = leadingBytes(line, limit::logLineKeptBytes); // some programs print their whole log
        log.shortened += kept.size() < line.size() ? 1U : 0U;
        log.blank += line.empty() ? 1U : 0U;
        log.lines.push_back(isUtf8(kept) ? onOneLine(kept) : onOneLine(fromLatin1(kept)));
        return Ok{};
    });
    if (!done)
        return done.error();
    return log;
}

Error tooManyNodes(const std::string& path)
{
    return Error{files::ErrorText::tr("%1: the log has more than %2 nodes, the limit for a recording").arg(path, files::limit::recordingNodes)};
}

std::string searchedPart(const std::string& words)
{
    return std::string(leadingBytes(words, files::limit::logLineSearchedBytes));
}

Message messageOf(const std::string& words)
{
    const std::optional<MessageKind> kind = messageKindFromString(words.substr(0, words.find(' ')));
    const Term term(termIn(words.substr(0, words.find(','))));
    if (kind) {
        switch (*kind) {
        case MessageKind::RequestVote:
        case MessageKind::PreVote:
            return RequestVote{term, {}, {}, {}, *kind == MessageKind::PreVote, false};
        case MessageKind::VoteAccepted:
        case MessageKind::PreVoteAccepted:
            return VoteAccepted{term, *kind == MessageKind::PreVoteAccepted};
        case MessageKind::VoteRejected:
        case MessageKind::PreVoteRejected:
            return VoteRejected{term, {}, *kind == MessageKind::PreVoteRejected};
        case MessageKind::AppendEntries:
        case MessageKind::Heartbeat:
            return AppendEntries{term, {}, {}, {}, {}, {}, 0};
        case MessageKind::EntriesAccepted:
            return EntriesAccepted{term, {}, {}, 0};
        case MessageKind::EntriesRejected:
            return EntriesRejected{term, {}, {}, {}, 0};
        case MessageKind::InstallSnapshot:
        case MessageKind::SnapshotReceived:
        case MessageKind::TimeoutNow:
        case MessageKind::Forward:
        case MessageKind::ForwardResult:
            break;
        }
    }
    Forward unknown;
    unknown.op = ForwardOp::Read;
    unknown.query = words;
    return unknown;
}

Result<ForeignTrace> ForeignTrace::create(const std::string& to, const std::string& format, std::vector<NodeId> nodes)
{
    Header header;
    header.program = "raftarium " RAFTARIUM_VERSION;
    header.mode = Mode::Imported;
    header.importedFrom = format;
    header.nodes = nodes;
    header.configuration = Configuration::ofVoters(std::move(nodes));
    ForeignTrace trace;
    trace.m_configuration = header.configuration;
    auto writer = FileWriter::createAtomic(to, header);
    if (!writer)
        return writer.error();
    trace.m_writer = std::move(*writer);
    for (const NodeId& id : header.nodes)
        trace.nodeOf(id);
    return trace;
}

void ForeignTrace::add(const NodeId& node, EventBody body)
{
    if (m_failed)
        return;
    if (const auto written = m_writer->write(Event{++m_n, m_t, node, std::move(body)}); !written)
        m_failed = written.error();
}

// Each is there from the beginning: nothing says that it was down before its first line.
ForeignTrace::Node& ForeignTrace::nodeOf(const NodeId& id)
{
    const auto [found, isNew] = m_nodes.try_emplace(id);
    if (isNew) {
        Started started;
        started.incarnation = Incarnation(1);
        started.disk = unknownDisk;
        started.firstIndex = Index(1);
        add(id, started);
        add(id, ConfigurationTaken{Index(), m_configuration});
    }
    return found->second;
}

void ForeignTrace::takeTerm(const NodeId& id, Node& node, Term term)
{
    if (term <= node.term)
        return;
    add(id, TermChanged{node.term, term, why::Unknown{}});
    node.term = term;
}

bool ForeignTrace::understandLog(const NodeId& id, Node& node, const std::string& words)
{
    static const std::regex append("^appends entry ([0-9]{1,15}) of term ([0-9]{1,15}): ", std::regex::optimize);
    static const std::regex truncate("^truncates its log from ([0-9]{1,15})", std::regex::optimize);
    static const std::regex commit("^commits up to ([0-9]{1,15})", std::regex::optimize);
    std::smatch found;
    if (std::regex_search(words, found, append)) {
        const Index index(numberOf(found[1]));
        const Term term(numberOf(found[2]));
        node.isLogKnown = node.isLogKnown && index == node.last().next() && !term.isZero();
        if (node.isLogKnown) {
            node.log.push_back(std::make_shared<const Entry>(entryOf(term, found.suffix())));
            add(id, EntryAppended{index, node.log.back()});
        }
        return true;
    }
    if (std::regex_search(words, found, truncate)) {
        const Index from(numberOf(found[1]));
        node.isLogKnown = node.isLogKnown && !from.isZero() && from <= node.last();
        if (node.isLogKnown) {
            node.log.resize(static_cast<std::size_t>(from.previous().value()));
            add(id, LogTruncated{from, why::Unknown{}});
        }
        return true;
    }
    if (std::regex_search(words, found, commit)) {
        const Index index(numberOf(found[1]));
        if (node.isLogKnown && index > node.commit && index <= node.last()) {
            add(id, CommitAdvanced{node.commit, index, why::Unknown{}});
            node.commit = index;
        }
        return true;
    }
    return false;
}

bool ForeignTrace::understandLife(const NodeId& id, Node& node, const std::string& words)
{
    static const std::regex start("^starts in term [0-9]{1,15} with a log up to ([0-9]{1,15})", std::regex::optimize);
    std::smatch found;
    if (std::regex_search(words, found, start)) {
        const Index last(numberOf(found[1]));
        node.isLogKnown = node.isLogKnown && last <= node.last();
        if (node.isUp)
            return true; // at the beginning of the log
        node.log.resize(static_cast<std::size_t>(node.isLogKnown ? last.value() : 0));
        node.isUp = true;
        node.incarnation = node.incarnation.next();
        Started started;
        started.incarnation = node.incarnation;
        started.disk = unknownDisk;
        started.term = node.term;
        started.firstIndex = Index(1);
        started.lastIndex = node.last();
        started.lastTerm = node.log.empty() ? Term() : node.log.back()->term;
        add(id, started);
        for (std::size_t k = 0; k < node.log.size(); ++k)
            add(id, Loaded{Index(k + 1), node.log[k]});
        add(id, ConfigurationTaken{Index(), m_configuration});
        return true;
    }
    if (!node.isUp || (words != "stops" && !words.starts_with("stops (") && !words.starts_with("stops: ")))
        return false;
    add(id, Stopped{why::Unknown{}});
    node.isUp = false;
    node.role = Role::Follower;
    node.commit = Index();
    return true;
}

// "grants S1 its vote in term 1", "Granting Vote to S1 at T1".
bool ForeignTrace::understandVote(const NodeId& id, Node& node, const std::string& words)
{
    static const std::regex vote("^(grant|refus)(?:s|es|ed|ing) (?:([^ ,;:()]+) its vote|(?:its |the |a )?vote to ([^ ,;:()]+))",
                                 std::regex::icase | std::regex::optimize);
    std::smatch found;
    if (!std::regex_search(words, found, vote))
        return false;
    const std::string who = found[2].matched ? found[2] : found[3];
    const auto candidate = std::find_if(m_nodes.begin(), m_nodes.end(), [&who](const auto& each) { return each.first.view() == who; });
    if (candidate == m_nodes.end())
        return false;
    const Term named(termIn(words));
    takeTerm(id, node, named);
    const bool isGranted = words.front() == 'g' || words.front() == 'G';
    add(id, VoteDecided{candidate->first, named.isZero() ? node.term : named, isGranted, false, why::Unknown{}});
    return true;
}

// Who speaks of another node ("sees S1 is now leader") has not become anything.
void ForeignTrace::understandRole(const NodeId& id, Node& node, const std::string& words)
{
    const auto told = roleIn(words);
    if (!told)
        return;
    const std::string who = lastWordOf(told->before);
    if (who != id.view() && std::any_of(m_nodes.begin(), m_nodes.end(), [&who](const auto& each) { return each.first.view() == who; }))
        return;
    const Term named(termIn(words));
    takeTerm(id, node, named);
    if (told->role != node.role) // of which term somebody leads is not known where the line does not say it
        add(id, RoleChanged{node.role, told->role, told->role == Role::Leader ? named : node.term, why::Unknown{}});
    node.role = told->role;
}

void ForeignTrace::understand(const NodeId& id, Node& node, const std::string& words, const std::string& topic)
{
    static const std::regex term("^goes from term [0-9]{1,15} to term ([0-9]{1,15})", std::regex::optimize);
    std::smatch found;
    if (topic == "CLNT") // a client's own words
        return;
    if (std::regex_search(words, found, term))
        takeTerm(id, node, Term(numberOf(found[1])));
    else if (!understandLog(id, node, words) && !understandLife(id, node, words) && !understandVote(id, node, searchedPart(words)))
        understandRole(id, node, searchedPart(words));
}

void ForeignTrace::tell(const NodeId& id, const std::string& words, const std::string& topic)
{
    Node& node = nodeOf(id);
    if (topic == "TERM")
        takeTerm(id, node, Term(termIn(words)));
    understand(id, node, words, topic);
    // The words stay, understood or not: nothing that the log says is lost.
    add(id, Noted{topic.empty() ? words : topic + " " + words});
}

PacketId ForeignTrace::send(const NodeId& from, const NodeId& to, const std::string& words)
{
    nodeOf(from);
    nodeOf(to);
    Message message = messageOf(words);
    if (auto* request = std::get_if<RequestVote>(&message))
        request->candidateId = from;
    else if (auto* append = std::get_if<AppendEntries>(&message))
        append->leaderId = from;
    const PacketId id{++m_packets, 0};
    add(from, PacketSent{id, to, std::move(message)});
    return id;
}

void ForeignTrace::deliver(PacketId id, const NodeId& from, const NodeId& to)
{
    add(to, PacketDue{id, m_t, PacketPlace::Link});
    add(to, PacketDelivered{id, from});
}

void ForeignTrace::lose(PacketId id, const NodeId& to, LossCause cause)
{
    add(to, PacketLost{id, cause});
}

void ForeignTrace::note(const std::string& words)
{
    add(NodeId(), Noted{words});
}

Result<Imported> ForeignTrace::finish(std::uint64_t skipped, std::uint64_t shortened)
{
    if (m_failed)
        return *m_failed;
    if (const auto closed = m_writer->close(m_t); !closed)
        return closed.error();
    return Imported{m_n, skipped, shortened};
}

const std::vector<ImportFormat>& importFormats()
{
    static const std::vector<ImportFormat> all{{"dslogs", importDslogs}, {"shiviz", importShiviz}};
    return all;
}

} // namespace raft::trace
