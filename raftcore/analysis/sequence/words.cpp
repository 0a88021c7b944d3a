// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/words.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/trace/observe/messages.h"

namespace ui::sequence {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::size_t maxCommandChars = 16; // Longer ones would take the room of several steps.

Text yes(const Text& words)
{
    return "✓ " + words;
}

Text fieldList(std::initializer_list<std::pair<const char*, Text>> fields)
{
    TextList parts;
    for (const auto& [name, value] : fields)
        parts.push_back(Text(name) + " " + value);
    return Text::join(parts, ", ");
}

Text carriedBy(const AppendEntries& request)
{
    if (request.entries.empty())
        return "[]";
    const Text range = indexRange(request.prevLogIndex.next(), request.prevLogIndex + request.entries.size());
    const Text command = request.entries.size() == 1 ? scene::wordsOf(*request.entries.front()) : Text();
    return "[" + range + (command.isEmpty() ? Text() : " " + text::plain(command, maxCommandChars)) + "]";
}

Text nameOfResult(const ForwardResult& result)
{
    if (result.reason == ForwardResult::notReceived)
        return SequenceTr::tr("not received");
    if (result.unknown)
        return SequenceTr::tr("unknown");
    return result.ok ? yes(SequenceTr::tr("result")) : SequenceTr::tr("rejected");
}

std::optional<Note> noteOnRole(const View& view, const RoleChanged& role, bool hasTimedOut)
{
    Note note{.term = role.term, .changesLane = true};
    if (role.to == Role::Leader) {
        note.symbol = Symbol::Crown;
        note.above = measured(view, SequenceTr::tr("leads"), Type::Strong);
    } else if (role.to == Role::Candidate || role.to == Role::PreCandidate) {
        if (!hasTimedOut)
            note.above = measured(view, SequenceTr::tr("campaigns"));
    } else if (role.from == Role::Leader || role.from == Role::Candidate) {
        note.above = measured(view, SequenceTr::tr("steps down"));
    }
    return note;
}

} // namespace

Words measured(const View& view, Text text, Type type)
{
    const double width =
        text.isEmpty() ? 0 : view.widthOf(text, type) * (type == Type::Small ? smallType : 1);
    return {std::move(text), type, width};
}

int countOf(std::uint64_t number)
{
    return static_cast<int>(std::min<std::uint64_t>(number, std::numeric_limits<int>::max()));
}

Text indexRange(Index first, Index last)
{
    return "#" + text::of(first) + (last > first ? "–" + text::of(last) : Text());
}

Text nameOfMessage(const Message& message, bool knowsReasons)
{
    if (unrecognizedText(message) != nullptr)
        return SequenceTr::tr("unrecognized");
    if (const auto* accepted = std::get_if<EntriesAccepted>(&message)) {
        return yes(accepted->matchIndex.isZero()
                       ? SequenceTr::tr("ok")
                       : SequenceTr::tr("has %1").arg(indexRange(accepted->matchIndex, {})));
    }
    if (const auto* rejected = std::get_if<EntriesRejected>(&message)) {
        if (!knowsReasons)
            return SequenceTr::tr("rejected");
        return rejected->conflictIndex.isZero() ? SequenceTr::tr("old term") : SequenceTr::tr("no match");
    }
    if (const auto* result = std::get_if<ForwardResult>(&message))
        return nameOfResult(*result);
    if (const auto* vote = std::get_if<VoteAccepted>(&message))
        return yes(vote->pre ? SequenceTr::tr("pre-vote") : SequenceTr::tr("vote"));
    if (kindOf(message) == MessageKind::VoteRejected)
        return SequenceTr::tr("denied");
    return std::holds_alternative<Forward>(message) ? SequenceTr::tr("forward")
                                                    : Narrator::messageName(kindOf(message));
}

Ink inkOfMessage(const Message& message)
{
    const auto is = [&message]<class... Kind>() { return (std::holds_alternative<Kind>(message) || ...); };
    if (const auto* result = std::get_if<ForwardResult>(&message))
        return result->ok ? Ink::Good : Ink::Fault;
    if (is.operator()<VoteAccepted, EntriesAccepted, SnapshotReceived>())
        return Ink::Good;
    if (is.operator()<VoteRejected, EntriesRejected>())
        return Ink::Fault;
    return kindOf(message) == MessageKind::Heartbeat ? Ink::Muted : Ink::Text;
}

TextList fieldsOfMessage(const Message& message)
{
    using text::of;
    const std::pair term("term", of(termOf(message)));
    return std::visit(
        Overloaded{
            [&](const RequestVote& m) -> TextList {
                return {
                    fieldList({term, {"candidateId", of(m.candidateId)}}),
                    fieldList({{"lastLogIndex", of(m.lastLogIndex)}, {"lastLogTerm", of(m.lastLogTerm)}})};
            },
            [&](const VoteAccepted&) -> TextList { return {fieldList({term, {"voteGranted", "true"}})}; },
            [&](const VoteRejected&) -> TextList { return {fieldList({term, {"voteGranted", "false"}})}; },
            [&](const AppendEntries& m) -> TextList {
                return {fieldList(
                            {term, {"prevLogIndex", of(m.prevLogIndex)}, {"prevLogTerm", of(m.prevLogTerm)}}),
                        fieldList({{"entries", carriedBy(m)}, {"leaderCommit", of(m.leaderCommit)}})};
            },
            [&](const EntriesAccepted& m) -> TextList {
                return {fieldList({term, {"success", "true"}, {"matchIndex", of(m.matchIndex)}})};
            },
            [&](const EntriesRejected& m) -> TextList {
                return {fieldList({term, {"success", "false"}, {"prevLogIndex", of(m.prevLogIndex)}})};
            },
            [&](const InstallSnapshot& m) -> TextList {
                return {fieldList({term, {"offset", of(m.offset)}, {"done", m.done ? "true" : "false"}}),
                        fieldList({{"lastIncludedIndex", of(m.lastIncludedIndex)},
                                   {"lastIncludedTerm", of(m.lastIncludedTerm)}})};
            },
            [&](const auto&) -> TextList { // The paper has no such message.
                return {text::plain(Narrator::message(message), 60)};
            },
        },
        message);
}

Text nameOfRequest(const Requested& request)
{
    const Text what = [&request] {
        switch (request.op) {
        case ClientOp::Append:
            return request.entries.size() == 1
                ? text::plain(request.entries.front(), maxCommandChars)
                : SequenceTr::tr("%n entries", nullptr, static_cast<int>(request.entries.size()));
        case ClientOp::Range:
            return SequenceTr::tr("read %1").arg(indexRange(request.from, request.to));
        case ClientOp::Read:
            return text::plain(request.query, maxCommandChars);
        case ClientOp::Register:
            return SequenceTr::tr("open session");
        case ClientOp::Close:
            break;
        }
        return SequenceTr::tr("close session");
    }();
    return request.client == "you" ? what : text::plain(request.client, maxCommandChars) + ": " + what;
}

Text nameOfReply(const Responded& reply)
{
    if (reply.outcome != Outcome::Ok)
        return SequenceTr::tr("rejected");
    return reply.mode && !reply.result.empty() ? "= " + text::plain(reply.result, maxCommandChars)
                                               : SequenceTr::tr("accepted");
}

Note noteOnTerm(const View& view, Term term)
{
    return {.symbol = Symbol::Term,
            .inside = measured(view, SequenceTr::tr("term %1").arg(text::of(term)), Type::Small),
            .term = term,
            .changesLane = true};
}

std::optional<Note> noteOn(const View& view, const Event& event, bool hasTimedOut)
{
    using Result = std::optional<Note>;
    const auto ofLife = [&view](Symbol symbol, const Text& words, Ink ink) {
        return Note{.symbol = symbol, .above = measured(view, words), .ink = ink, .changesLane = true};
    };
    const auto inside = [&view](const Text& words) { return measured(view, words, Type::Small); };
    return visitSealed(
        Overloaded{
            [&](const TimerFired& fired) -> Result {
                return fired.timer == Timer::Election
                    ? Result(Note{.symbol = Symbol::Timeout,
                                  .above = measured(view, SequenceTr::tr("times out"))})
                    : std::nullopt;
            },
            [&](const RoleChanged& role) -> Result { return noteOnRole(view, role, hasTimedOut); },
            [&](const TermChanged& term) -> Result { return noteOnTerm(view, term.to); },
            [&](const EntryAppended& appended) -> Result {
                return Note{.symbol = Symbol::Entry,

                            .term = appended.entry->term,
                            .first = appended.index,
                            .last = appended.index,
                            .entries = {appended.entry}};
            },
            [&](const CommitAdvanced& commit) -> Result {
                return Note{.symbol = Symbol::Commit,
                            .inside = inside(indexRange(commit.from.next(), commit.to)),
                            .above = measured(view, SequenceTr::tr("commits")),
                            .first = commit.from.next(),
                            .last = commit.to};
            },
            [&](const LogTruncated& truncated) -> Result {
                return Note{.above = measured(
                                view, SequenceTr::tr("overwrites %1").arg(indexRange(truncated.from, {})),
                                Type::Strong),
                            .ink = Ink::Fault,
                            .first = truncated.from,
                            .last = truncated.from};
            },
            [&](const SnapshotNoted& snapshot) -> Result {
                return snapshot.what == SnapshotNoted::What::Installed
                    ? Result(ofLife(Symbol::Dot,
                                    SequenceTr::tr("installs %1").arg(indexRange(Index(1), snapshot.index)),
                                    Ink::Text))
                    : std::nullopt;
            },
            [&](const Stopped& stopped) -> Result {
                const bool isOrderly = std::holds_alternative<raft::why::Shutdown>(stopped.why);
                return ofLife(Symbol::Crash, isOrderly ? SequenceTr::tr("stops") : SequenceTr::tr("crashes"),
                              Ink::Fault);
            },
            [&](const Started& started) -> Result {
                const bool isFirst = started.incarnation <= Incarnation(1);
                return event.t == Time()
                    ? std::nullopt
                    : Result(ofLife(Symbol::Dot,
                                    isFirst ? SequenceTr::tr("starts") : SequenceTr::tr("restarts"),
                                    Ink::Text));
            },
            [&](const Responded& reply) -> Result {
                return reply.outcome == Outcome::Unknown
                    ? Result(Note{.symbol = Symbol::Dot,
                                  .above = measured(view, SequenceTr::tr("no answer")),
                                  .ink = Ink::Fault,
                                  .client = reply.client,
                                  .serial = reply.serial})
                    : std::nullopt;
            },
            [&](const Paused&) -> Result {
                return ofLife(Symbol::Dot, SequenceTr::tr("paused"), Ink::Fault);
            },
            [&](const Resumed&) -> Result {
                return ofLife(Symbol::Dot, SequenceTr::tr("resumes"), Ink::Text);
            },
            [](const auto&) -> Result { return std::nullopt; },
        },
        event.body);
}

std::optional<Incident> incidentOf(const View& view, const Event& event)
{
    if (std::holds_alternative<Violated>(event.body))
        return Incident{measured(view, SequenceTr::tr("violation"), Type::Strong), Ink::Alarm};
    const auto* began = std::get_if<FaultBegan>(&event.body);
    const auto* healed = std::get_if<FaultHealed>(&event.body);
    const index::FaultSpan* span =
        healed != nullptr ? view.run.timeline().fault(healed->id, event.n) : nullptr;
    const Fault* what = began != nullptr ? &began->fault : span != nullptr ? &span->fault : nullptr;
    if (what == nullptr || holdsAny<fault::Down, fault::Pause, fault::HoldTimer>(*what))
        return std::nullopt;
    if (began == nullptr)
        return Incident{measured(view, SequenceTr::tr("healed"), Type::Small), Ink::Muted};
    // A partition of many nodes has a long name, which may take half of the sheet.
    const auto maxChars = static_cast<std::size_t>(view.width / view.em);
    return Incident{
        measured(view, text::plain(Narrator::fault(*what), std::max<std::size_t>(maxChars, maxCommandChars)),
                 Type::Small)};
}

} // namespace ui::sequence
