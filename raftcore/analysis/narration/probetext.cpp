// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/probetext.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"

namespace ui::probetext {

namespace {

namespace probed = raft::trace::probed;
using probed::Variable;

struct Tr {
    RAFT_TR_CONTEXT(ui::probetext)
};

template <class Number>
Text numberText(const std::optional<Number>& number)
{
    return number ? text::of(*number) : Text();
}

Text positionText(const std::optional<probed::Position>& position)
{
    if (!position)
        return {};
    return position->term.isZero()
        ? text::of(position->index)
        : Tr::tr("%1 (term %2)", "an entry").arg(text::of(position->index), text::of(position->term));
}

Text indexesText(const std::vector<raft::Index>& indexes)
{
    std::vector<Text> items;
    items.reserve(indexes.size());
    for (const raft::Index index : indexes)
        items.push_back(text::of(index));
    return items.empty() ? Text() : "[" + Text::join(items, " ") + "]";
}

Text stateSentence(const raft::trace::Witnessed& seen, const Text& function)
{
    const probed::State state = probed::parseState(seen.text);
    std::vector<Text> changes;
    for (const auto& [variable, line] : state.changes) {
        const Text now = value(state, variable);
        if (!now.isEmpty())
            changes.push_back(variable == Variable::Log ? Tr::tr("a log that ends at index %1").arg(now)
                                                        : Text(probed::nameOf(variable)) + " = " + now);
    }
    if (changes.empty())
        return Tr::tr("changes its state in %1").arg(function);
    return Tr::tr("has %1 after %2", "values, a function").arg(Text::list(changes), function);
}

Text bytesSentence(const raft::trace::Witnessed& seen)
{
    using enum probed::SnapshotBytes::Stage;
    const std::optional<probed::SnapshotBytes> bytes = probed::parseSnapshotBytes(seen.text);
    const Text size = text::bytes(seen.count), index = text::of(seen.index);
    const Text checksum = text::plain(seen.text.substr(seen.text.find(' ') + 1));
    switch (bytes ? bytes->stage : Restore) {
    case Give:
        return Tr::tr("gets %1 for index %2 in Snapshot(), with checksum %3").arg(size, index, checksum);
    case Send:
        return Tr::tr("sends a snapshot of %1 for index %2, with checksum %3").arg(size, index, checksum);
    case Apply:
        return Tr::tr("applies a snapshot of %1 for index %2, with checksum %3").arg(size, index, checksum);
    case Persist:
        return Tr::tr("saves a snapshot of %1, with checksum %2").arg(size, checksum);
    case Restore:
        break;
    }
    return Tr::tr("finds a snapshot of %1 in its persister, with checksum %2").arg(size, checksum);
}

std::vector<Text> foundIn(const std::map<Variable, std::string>& fields)
{
    std::vector<Text> found;
    for (const auto& [variable, field] : fields) {
        const Text name(probed::nameOf(variable));
        found.push_back(field == probed::nameOf(variable) ? name : name + " (" + text::plain(field) + ")");
    }
    return found;
}

} // namespace

Text value(const probed::State& state, Variable variable)
{
    switch (variable) {
    case Variable::Term:
        return numberText(state.term);
    case Variable::Vote:
        return state.vote && state.vote->isEmpty() ? Tr::tr("nobody", "votedFor") : numberText(state.vote);
    case Variable::Role:
        return state.role ? Narrator::role(*state.role) : Text();
    case Variable::Commit:
        return numberText(state.commit);
    case Variable::Applied:
        return numberText(state.applied);
    case Variable::Snapshot:
        return positionText(state.snapshot);
    case Variable::Log:
        return positionText(state.last);
    case Variable::Next:
        return indexesText(state.next);
    case Variable::Match:
        return indexesText(state.match);
    }
    return {};
}

Text sentence(const raft::trace::Witnessed& seen)
{
    namespace witness = raft::trace::witness;
    if (seen.what == witness::snapshotBytes)
        return bytesSentence(seen);
    if (seen.what == witness::fields) {
        const std::vector<Text> found = foundIn(probed::parseFields(seen.text));
        return found.empty() ? Tr::tr("has no variable that Raftarium recognizes")
                             : Tr::tr("lets Raftarium read %1").arg(Text::list(found));
    }
    const std::optional<probed::Path> path = probed::parsePath(seen.detail);
    const Text function = path ? text::plain(path->function + " (" + path->start.toString() + ")")
                               : Tr::tr("an unknown function");
    if (seen.what == witness::state)
        return stateSentence(seen, function);
    if (seen.what == witness::ran)
        return Tr::tr("has run %1 up to %2", "a function, a place").arg(function, text::plain(seen.text));
    if (seen.what == witness::replied) {
        const probed::Reply reply = probed::parseReply(seen.text);
        return Tr::tr("has dealt with the %1 reply of %2 in %3")
            .arg(text::plain(reply.method), text::of(reply.from), function);
    }
    return path && path->returned != 0
        ? Tr::tr("returns from %1 at line %2").arg(function, Text::number(path->returned))
        : Tr::tr("returns from %1").arg(function);
}

Text recognized(std::string_view fields)
{
    const std::map<Variable, std::string> names = probed::parseFields(fields);
    std::vector<Text> missing;
    for (const Variable variable : probed::variables) {
        if (!names.contains(variable))
            missing.emplace_back(probed::nameOf(variable));
    }
    Text found =
        names.empty() ? Text() : Tr::tr("Raftarium read %1 from your Raft.").arg(Text::list(foundIn(names)));
    if (missing.empty())
        return found;
    const Text advice =
        Tr::tr("Raftarium found no field for %1. Name one with an option such as --field myField=%2.")
            .arg(Text::list(missing), missing.front());
    return ui::text::twoSentences(found, advice);
}

} // namespace ui::probetext
