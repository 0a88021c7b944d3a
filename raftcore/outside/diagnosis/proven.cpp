// SPDX-License-Identifier: MIT
// What the safety monitor and Go's runtime prove, and whether that can be why the test failed.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/claimkinds.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

using Relevance = bool (*)(const Inquiry&, const Violation&);

bool always(const Inquiry&, const Violation&)
{
    return true;
}

// A second vote does harm only if it elects a second leader.
bool madeTwoLeaders(const Inquiry& inquiry, const Violation& violation)
{
    const auto leaders = inquiry.ledger.leaderships.find(violation.term);
    return leaders != inquiry.ledger.leaderships.end() && leaders->second.size() > 1;
}

// A wrong step leaves no lasting standstill behind, so it explains one only if it was taken during that wait.
bool isOfLastWait(const Inquiry& inquiry, const Violation& violation)
{
    const bool hasWaited =
        standstill.has(inquiry.complaint.kind) && !wrongCommand.has(inquiry.complaint.kind);
    return !hasWaited || (violation.at >= inquiry.wait && inquiry.isAwaited(violation.nodes.back()));
}

bool madeLeader(const Inquiry& inquiry, const Violation& violation)
{
    return inquiry.ledger.leaderships.contains(violation.term);
}

// The monitor reports only the first wrong commit of a term, so that leader's later ones count too.
bool reachesDisputedEntry(const Inquiry& inquiry, const Violation& violation)
{
    return std::ranges::any_of(inquiry.requestsOf(violation.nodes.back(), violation.term),
                               [&](const Rpc* rpc) { return rpc->commit >= inquiry.complaint.index; });
}

// A follower that has lost acknowledged entries stays behind while the leader trusts its matchIndex.
bool isStillMissing(const Inquiry& inquiry, const Violation& violation)
{
    return isOfLastWait(inquiry, violation) || std::ranges::any_of(inquiry.recent, [&](const Rpc* rpc) {
               const Rpc* acknowledged = rpc->to == violation.nodes.back() && rpc->isMismatch()
                   ? inquiry.requestsOf(rpc->from, rpc->term).front()
                   : nullptr;
               return acknowledged != nullptr && acknowledged->sent < violation.at;
           });
}

Cause violationRow(std::string_view code, Complaints answers, Relevance isRelevant,
                   raft::Citation citation = {}, std::optional<raft::Rule> rule = {},
                   std::string_view lesson = {})
{
    const auto detect = [code, isRelevant](const Inquiry& inquiry) -> Detected {
        const std::vector<Violation>& all = inquiry.ledger.violations;
        const auto relevant = std::ranges::find_if(
            all, [&](const Violation& each) { return each.why.code == code && isRelevant(inquiry, each); });
        const bool isOver =
            inquiry.hasFailed() && inquiry.complaint.kind != Complaint::Violation && relevant == all.end();
        const Violation* found =
            inquiry.hasFailed() && relevant != all.end() ? &*relevant : inquiry.firstViolation(code);
        if (found == nullptr)
            return std::nullopt;
        const raft::trace::Violated& violated = *found;
        const Story story = inquiry.evidence.narrator().tell({found->at.n, found->at.t, {}, violated});
        Detection detection{found->nodes.back(), {}, isOver};
        detection.text = Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence);
        detection.events = found->events;
        return detection;
    };
    return {code,
            Step::Proven,
            answers | Complaints{Complaint::Violation, Complaint::Unknown, Complaint::Expectation},
            detect,
            nullptr,
            citation,
            rule,
            lesson};
}

Text placeOrUnknown(const std::string& place)
{
    return place.empty() ? Tr::tr("a place outside your code") : text::plain(place);
}

Detected detectPanic(const Inquiry& inquiry)
{
    const Sighting* panic = inquiry.latest(witness::panic);
    if (panic == nullptr)
        return std::nullopt;
    Detection detection{{}, {}, false, parsePlace(panic->text)};
    detection.text = Tr::tr("The program panicked at %1: %2.")
                         .arg(placeOrUnknown(panic->text), text::plain(panic->detail));
    detection.events = {panic->at.n};
    return detection;
}

Detected detectRace(const Inquiry& inquiry)
{
    const Sighting* race = inquiry.latest(witness::race);
    if (race == nullptr)
        return std::nullopt;
    Detection detection{{}, {}, false, parsePlace(race->text.empty() ? race->detail : race->text)};
    detection.text = Tr::tr("Go found a data race between %1 and %2.")
                         .arg(placeOrUnknown(race->text), placeOrUnknown(race->detail));
    detection.events = {race->at.n};
    return detection;
}

} // namespace

Causes provenCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    // A log that has lost a committed entry also makes its node read past the end.
    constexpr Complaints lostEntry = wrongCommand | Complaints{Complaint::Panic};
    constexpr Complaints secondLeader = lostEntry | Complaints{Complaint::WrongLeader};
    constexpr Complaints oldTerm = standstill | Complaints{Complaint::WrongLeader};
    return {
        {"panic", Step::Proven, {Complaint::Panic}, detectPanic, nullptr},
        {"data-race", Step::Proven, {Complaint::Race}, detectRace, nullptr},
        violationRow("granted-two-votes", secondLeader, madeTwoLeaders, paper("5.2"), Rule::OneVoteATerm,
                     "12-lost-vote"),
        violationRow("candidate-granted-vote", secondLeader, madeTwoLeaders, paper("5.2"), Rule::OneVoteATerm,
                     "12-lost-vote"),
        violationRow("granted-to-stale-log", lostEntry, madeLeader, paper("5.4.1"), Rule::ElectionRestriction,
                     "11-election-restriction"),
        violationRow("led-without-majority", secondLeader, always, paper("5.2"), Rule::StrictMajority,
                     "15-late-vote"),
        violationRow("two-leaders", secondLeader, always, paper("5.2"), Rule::OneVoteATerm, "12-lost-vote"),
        violationRow("accepted-stale-term", secondLeader | noProgress, isOfLastWait, paper("5.1"),
                     Rule::StepDownOnHigherTerm, "17-old-leader-commits"),
        violationRow("replied-with-lower-term", oldTerm, isOfLastWait, paper("5.1"),
                     Rule::StepDownOnHigherTerm, "05-stale-leader"),
        violationRow("led-despite-higher-term", oldTerm, isOfLastWait, paper("5.1"),
                     Rule::StepDownOnHigherTerm, "05-stale-leader"),
        violationRow("accepted-despite-mismatch", lostEntry | noProgress, isOfLastWait, paper("5.3"),
                     Rule::LogMatchingCheck, "16-heartbeat-check"),
        violationRow("committed-without-majority", lostEntry, reachesDisputedEntry, paper("5.3"),
                     Rule::AnswerWhatWasAsked, "15-what-was-asked"),
        violationRow("committed-earlier-term", lostEntry, reachesDisputedEntry, paper("5.4.2"),
                     Rule::CommitOwnTermOnly, "09-figure-8"),
        violationRow("led-without-committed-entry", lostEntry | noProgress, isOfLastWait, paper("5.4.1"),
                     Rule::ElectionRestriction, "11-election-restriction"),
        violationRow("forgot-term", secondLeader | standstill, always, paper("5.2"), Rule::DurableVote,
                     "12-lost-vote"),
        violationRow("forgot-vote", secondLeader, madeTwoLeaders, paper("5.2"), Rule::DurableVote,
                     "12-lost-vote"),
        violationRow("forgot-entries", anyFailure, always, paper("5.3"), Rule::DurableEntries,
                     "13-lost-tail"),
        violationRow("truncated-on-stale-request", lostEntry | noProgress, isStillMissing, paper("5.3"),
                     Rule::TruncateOnConflictOnly, "14-reordered-append-entries"),
        violationRow("two-commands", lostEntry, always, paper("5.3"), Rule::LogMatchingCheck, "07-figure-7"),
        violationRow("applied-different-commands", wrongCommand, always, paper("5.4.3"),
                     Rule::CommitWithinMatch, "03-replicate-commit-apply"),
        violationRow("applied-out-of-order", {Complaint::OutOfOrder, Complaint::WrongResult}, always,
                     paper("5.3"), {}, "03-replicate-commit-apply"),
        violationRow("answer-from-nowhere", {Complaint::WrongResult}, always, paper("8"), {},
                     "24-stale-read"),
        violationRow("no-order-explains", {Complaint::WrongResult}, always, paper("8"), {}, "24-stale-read"),
    };
}

} // namespace ui::why::observed
