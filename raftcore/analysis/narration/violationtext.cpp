// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/violationtext.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"

#include <array>

namespace ui {

namespace {

struct DiagnosisText {
    RAFT_TR_CONTEXT(ui::DiagnosisText)
};

std::optional<std::uint64_t> numberIn(const raft::trace::Violated& violated, std::string_view name)
{
    for (const auto& [key, value] : violated.why.numbers) {
        if (key == name)
            return value;
    }
    return std::nullopt;
}

Text findingNumber(const raft::trace::Violated& violated, std::string_view name)
{
    const auto number = numberIn(violated, name);
    return number ? Text::number(*number) : Text("?");
}

struct Requirement {
    std::string_view code;
    const char* words;
};

// Most properties demand several things, and their names mention only one. These findings break one of the others.
constexpr std::array requirements{
    Requirement{"elected-twice",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node is elected at most once per term")},
    Requirement{"promise-before-durable",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a vote is on disk before the reply is sent")},
    Requirement{"request-before-durable",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a candidate's term and vote are on disk before it requests votes")},
    Requirement{"vote-not-written",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node writes its vote to disk")},
    Requirement{"vote-lost-by-disk",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a durable vote survives a restart")},
    Requirement{"false-claim",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a candidate reports the true end of its log")},
    Requirement{"never-asked",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node votes only for a candidate that has asked")},
    Requirement{"no-majority-of-votes",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a leader needs durable votes from a majority in its own term")},
    Requirement{"term-skipped",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node acts only in its current term")},
    Requirement{"message-above-term",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node acts only in its current term")},
    Requirement{"role-in-other-term",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node acts only in its current term")},
    Requirement{"vote-in-other-term",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node acts only in its current term")},
    Requirement{"leader-entry-of-other-term",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a leader appends only entries of its own term")},
    Requirement{
        "entry-above-term",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "no entry has a higher term than the node that stores it")},
    Requirement{"entry-terms-fall",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "terms never decrease along a log")},
    Requirement{"accepted-before-durable",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a follower acknowledges only what is on its disk")},
    Requirement{"chosen-truncated",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node never deletes a committed entry")},
    Requirement{"chosen-can-vanish",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "every election includes a node that has each committed entry")},
    Requirement{"entries-lost-by-disk",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "durable entries survive a restart")},
    Requirement{"commit-beyond-log",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "the commit index stays within the log")},
    Requirement{
        "commit-skipped",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a commit continues from the previous commit index")},
    Requirement{"match-beyond-log",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "matchIndex stays within the leader's log")},
    Requirement{"apply-beyond-commit",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a node applies only committed entries")},
    Requirement{
        "state-differs",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "all state machines have the same state at the same index")},
    Requirement{
        "acknowledged-lost",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                            "nodes that lead or commit agree on the log up to each acknowledged write")},
    Requirement{
        "acknowledged-not-chosen",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a reply to a client rests only on committed entries")},
    Requirement{
        "acknowledged-other-entry",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a write is committed at the index that its reply names")},
    Requirement{
        "acknowledged-other-result",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a reply carries the result of the committed command")},
    Requirement{"refused-took-effect",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a rejected request never takes effect")},
    Requirement{"stale-read",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a read sees every entry committed before it")},
    Requirement{"stale-refusal",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a rejection takes account of every entry committed before it")},
    Requirement{"refused-after-accepted",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a rejected request never takes effect")},
    Requirement{"answer-withheld",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a node that reaches a leader tells its client what became of a write")},
    Requirement{
        "append-overtaken",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                            "the appends at one node take effect in the order in which they were sent")},
    Requirement{"two-leases",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "only one node holds a lease at a time")},
    Requirement{"compacted-before-durable",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a node discards entries only after their snapshot is on disk")},
    Requirement{"log-begins-behind-snapshot",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a node discards entries only after their snapshot is on disk")},
    Requirement{"snapshot-beyond-applied",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a snapshot replaces only entries that are committed and applied")},
    Requirement{"compacted-beyond-applied",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a snapshot replaces only entries that are committed and applied")},
    Requirement{"snapshot-not-chosen",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a snapshot replaces only entries that are committed and applied")},
    Requirement{"snapshot-moved-back",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a node installs only a snapshot that is ahead of its commit index")},
    Requirement{"snapshot-lost-by-disk",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a durable snapshot survives a restart")},
    Requirement{
        "majorities-apart",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "the majorities of consecutive configurations overlap")},
    Requirement{"change-before-committed",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                                    "a membership change waits until the previous one is committed")},
    Requirement{
        "change-before-own-term",
        RAFT_TRANSLATE_NOOP("ui::DiagnosisText",
                            "a leader commits an entry of its term before it changes the membership")},
    Requirement{"configuration-unreadable",
                RAFT_TRANSLATE_NOOP("ui::DiagnosisText", "a configuration entry can be read")},
};

} // namespace

Text requirementText(const raft::trace::Violated& violated)
{
    if (violated.why.code == "no-majority-of-votes" && findingNumber(violated, "ownVoteDurable") == Text("0"))
        return DiagnosisText::tr("a candidate counts its own vote only if that vote is on its disk");
    for (const Requirement& each : requirements) {
        if (each.code == violated.why.code)
            return raft::translate("ui::DiagnosisText", each.words);
    }
    return Narrator::property(violated.property);
}

Text judgedText(const std::vector<raft::trace::Property>& judged)
{
    if (judged.empty())
        return {};
    TextList names;
    for (const raft::trace::Property property : judged)
        names.push_back(Narrator::property(property));
    return DiagnosisText::tr("This run reveals enough to judge %1 of %2 properties: %3.")
        .arg(judged.size(), static_cast<int>(raft::trace::Property::Determinism) + 1,
             Text::join(names, "; "));
}

Text diagnosisText(const raft::trace::Violated& violated)
{
    const std::string& code = violated.why.code;
    const Text term = text::of(violated.term), index = text::of(violated.index);
    const Text higher = findingNumber(violated, "higherTerm"),
               entryTerm = findingNumber(violated, "entryTerm");
    const Text have = findingNumber(violated, "have"), needed = findingNumber(violated, "needed");
    if (code == "granted-two-votes")
        return DiagnosisText::tr("voted for two candidates in term %1. Figure 2, RequestVote rule 2: grant a "
                                 "vote only if votedFor is null or this candidate")
            .arg(term);
    if (code == "candidate-granted-vote")
        return DiagnosisText::tr(
                   "voted twice in term %1: as a candidate for itself, and then for another node. Figure 2, "
                   "RequestVote rule 2: grant a vote only if votedFor is null or this candidate")
            .arg(term);
    if (code == "granted-to-stale-log")
        return DiagnosisText::tr(
                   "voted for a stale log in term %1: it had entry %2 (term %3), which the candidate lacks. "
                   "Figure 2, RequestVote rule 2: the candidate's log must be at least as up to date")
            .arg(term, index, entryTerm);
    if (code == "led-without-majority")
        return DiagnosisText::tr("acted as leader of term %1 without a majority (votes: at most %2, needed: "
                                 "%3). Figure 2, Candidates: become leader only with votes from a majority")
            .arg(term, have, needed);
    if (code == "accepted-stale-term")
        return DiagnosisText::tr(
                   "accepted a request of term %1 after it had seen term %2. Figure 2, All Servers and rule "
                   "1 of both requests: adopt a higher term, and reject a lower one")
            .arg(term, higher);
    if (code == "replied-with-lower-term")
        return DiagnosisText::tr("ignored a higher term: it replied with term %1 after it had seen term %2. "
                                 "Figure 2, All Servers: adopt a higher term and become a follower")
            .arg(term, higher);
    if (code == "led-despite-higher-term")
        return DiagnosisText::tr(
                   "ignored a higher term: it kept leading term %1 although replies kept reporting term %2 "
                   "or later. Figure 2, All Servers: adopt a higher term and become a follower")
            .arg(term, higher);
    if (code == "accepted-despite-mismatch")
        return DiagnosisText::tr(
                   "accepted a request despite a mismatch: it never had entry %1 of term %2. Figure 2, "
                   "AppendEntries rule 2: reject unless the entry at prevLogIndex has prevLogTerm")
            .arg(index, entryTerm);
    if (code == "committed-without-majority")
        return DiagnosisText::tr(
                   "committed entry %1 in term %2 without a majority (confirmed replicas: %3, needed: %4). "
                   "Figure 2, Leaders: commit N only if a majority has matchIndex ≥ N")
            .arg(index, term, have, needed);
    if (code == "committed-earlier-term" && numberIn(violated, "have") < numberIn(violated, "needed"))
        return DiagnosisText::
            tr("announced entry %1 as committed in term %2, but the entry is from an earlier term, and no "
               "leader had the right to commit it. Figure 2, Leaders: commit N only if log[N].term is the "
               "current term")
                .arg(index, term);
    if (code == "committed-earlier-term")
        return DiagnosisText::tr(
                   "committed entry %1 in term %2 by counting replicas, but the entry is from an earlier "
                   "term. Figure 2, Leaders: commit N only if log[N].term is the current term")
            .arg(index, term);
    if (code == "led-without-committed-entry")
        return DiagnosisText::tr(
                   "leads term %1 without the committed entry %2 (term %3). Leader Completeness: the "
                   "votes and the logs of a majority must keep such a node from being elected")
            .arg(term, index, entryTerm);
    if (code == "forgot-term")
        return DiagnosisText::tr("lost its term in a restart: it had reached term %1, and then acted as if "
                                 "its term were lower. "
                                 "Figure 2, State: persist currentTerm before replying, and restore it")
            .arg(higher);
    if (code == "forgot-vote")
        return DiagnosisText::tr(
                   "lost its vote or its term in a restart, and voted again in term %1. Figure 2, "
                   "State: persist currentTerm and votedFor before replying, and restore them")
            .arg(term);
    if (code == "forgot-entries")
        return DiagnosisText::tr(
                   "acknowledged entry %1 (term %2), and after a restart acted as if it lacked it. "
                   "Figure 2, State: entries survive a restart, and keep their indexes")
            .arg(index, term);
    if (code == "truncated-on-stale-request")
        return DiagnosisText::tr(
                   "acknowledged entry %1 (term %2), accepted a request that ends earlier, and then "
                   "acted as if it lacked the entry. Figure 2, AppendEntries rule 3: delete entries "
                   "only if they conflict")
            .arg(index, term);
    if (code == "two-commands")
        return DiagnosisText::tr(
                   "sent a second command for index %1 and term %2. Log Matching: an index and a "
                   "term name one entry. Copy the entries while you hold the lock, and check "
                   "that they begin right after prevLogIndex")
            .arg(index, term);
    if (code == "applied-different-commands")
        return DiagnosisText::tr(
                   "applied a different command at index %1 than was applied there before. State "
                   "Machine Safety: all nodes apply the same command at an index")
            .arg(index);
    if (code == "applied-out-of-order")
        return DiagnosisText::tr("applied index %1 right after index %2. Figure 2, All Servers: increment "
                                 "lastApplied, and apply log[lastApplied]")
            .arg(index, findingNumber(violated, "lastApplied"));
    return {};
}

Text proofText(const raft::trace::Header& header, const raft::trace::Event& event)
{
    const raft::trace::TraceStore run(header); // tells the narrator which facts are known
    const Story story = Narrator({}, [&run] { return &run; }).tell(event);
    Text place = DiagnosisText::tr("event %1 at %2").arg(Text::number(event.n), text::clock(event.t));
    if (event.source.line != 0 && event.source.file < header.sources.size())
        place = Text("%1:%2").arg(text::plain(header.sources[event.source.file]),
                                  Text::number(event.source.line));
    return Text("%1: %2 %3").arg(place, story.subject, story.sentence);
}

} // namespace ui
