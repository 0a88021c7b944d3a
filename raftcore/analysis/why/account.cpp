// SPDX-License-Identifier: MIT
// Leads each question to its answer, unless the run does not record enough for one.
#include "raftcore/analysis/why/claim.h"

#include "raftcore/analysis/narration/logtimes.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/why/answers.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/fates.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/requests.h"
#include "raftcore/analysis/why/unseating.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>
#include <ranges>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// Recorded events alone answer these. The other answers reason about timers, disks and rules.
bool isAnsweredByEvents(Ask ask)
{
    constexpr std::array asks{Ask::Down,      Ask::Paused, Ask::Term,   Ask::Committed, Ask::Removed,
                              Ask::Compacted, Ask::Event,  Ask::Packet, Ask::Span};
    return std::ranges::contains(asks, ask);
}

bool hasReason(const Event& event)
{
    const Why* why = reasons::whyOf(event.body);
    return why != nullptr && !std::holds_alternative<raft::why::Unknown>(*why);
}

// The latest events of elections, in order. Besides the last one, a log is best told by those whose reason it gives.
std::vector<Event> eventsToTell(const Evidence& evidence, std::size_t most)
{
    constexpr std::size_t searched = 16; // about two elections among three nodes
    const Evidence::Events events = evidence.all<RoleChanged, VoteDecided, Stopped>();
    std::vector<Event> told;
    for (std::uint64_t i = events.countUpTo(evidence.state.n); i > 0 && told.size() < searched; --i)
        told.push_back(evidence.event(events.at(i - 1)).value_or(Event()));
    if (evidence.run.isOfLog() && !told.empty()) {
        std::ranges::sort(told.begin() + 1, told.end(), std::greater(), [](const Event& event) {
            return std::tuple(hasReason(event), holdsAny<RoleChanged, Stopped>(event.body), event.n);
        });
    }
    told.resize(std::min(told.size(), most));
    std::ranges::sort(told, {}, &Event::n);
    return told;
}

// No election shows a leader, but a node may have named one when it denied its vote.
Text whyNoLeaderIsKnown(const ClusterState& state, const std::vector<Event>& told)
{
    for (const Event& event : told | std::views::reverse) {
        const auto* alive = std::get_if<raft::why::LeaderAlive>(reasons::whyOf(event.body));
        if (alive != nullptr && !alive->leader.isEmpty())
            return Tr::tr("The log does not show its election, but %1 has named %2 as its leader.")
                .arg(text::of(event.node), text::of(alive->leader));
    }
    if (const NodeState* outdated = state.leader())
        return Tr::tr("%1 still acts as the leader, but a later term has begun. The log shows no leader of "
                      "that term.")
            .arg(text::of(outdated->id));
    return Tr::tr(
        "The lines that Raftarium understood show no leader at this time, but there may have been one.");
}

// Lists what is known without naming a cause, which could accuse another program falsely.
void answerWithFacts(Draft& draft, Ask ask)
{
    const std::span faults =
        std::span(draft.state.faults).last(std::min(draft.state.faults.size(), Account::maxReasons / 2));
    const std::vector<Event> events = eventsToTell(draft.evidence, Account::maxReasons - faults.size());
    const bool isOfLog = draft.evidence.run.isOfLog();
    if (ask == Ask::NoLeader && isOfLog && leaderInForce(draft.state) == nullptr)
        draft.withholdVerdict(whyNoLeaderIsKnown(draft.state, events));
    else if (events.empty() && faults.empty())
        draft.withholdVerdict(Tr::tr("No election or fault has been recorded yet."));
    else if (isOfLog && std::ranges::any_of(events, hasReason))
        draft.withholdVerdict(
            Tr::tr("These are the latest election events, with the reasons that the log gives."));
    else
        draft.withholdVerdict(
            Tr::tr("The cause is unknown, so these are the latest faults and election events."));
    for (const ActiveFault& active : faults)
        tellFault(draft, active.fault);
    for (const Event& event : events) {
        // Where a log shows a stop only by the next start, the start is the fact.
        const std::uint64_t n = event.n;
        const bool isRestart = n < draft.state.n && isOfLog && draft.evidence.as<Stopped>(n)
            && draft.evidence.as<Started>(n + 1);
        const std::uint64_t told = isRestart ? n + 1 : n;
        draft.say(says::happenedAt({told}, {told}));
    }
}

// The recording of an embedded node shows nothing of the other members, not even whether they were up.
std::vector<NodeId> unrecordedNodes(const Evidence& evidence)
{
    std::vector<NodeId> nodes;
    if (evidence.run.knows(Known::Messages) || !evidence.run.knows(Known::Timers))
        return nodes;
    for (const NodeState& node : evidence.state.nodes) {
        if (evidence.all<trace::Started>(node.id).before(evidence.store.size() + 1) == 0)
            nodes.push_back(node.id);
    }
    return nodes;
}

// Says what the run does not record, and returns true if the question needs just that.
bool tellLimit(Draft& draft, const Question& question, const NodeState* subject)
{
    const raft::index::RunIndex& run = draft.evidence.run;
    const Ask ask = question.ask;
    if (std::holds_alternative<EntryRef>(question.about) && !run.knows(Known::Logs)
        && !isAnsweredByEvents(ask)) {
        draft.withholdVerdict(Tr::tr("This run does not record the entries in its nodes' logs."));
        return true;
    }
    if (const Nodes missing = unrecordedNodes(draft.evidence); !missing.empty()) {
        draft.limit(Tr::tr("This run has no recording of %1. Merge the recordings of all nodes.")
                        .arg(text::nodes(missing)));
        if (isAnsweredByEvents(ask) && !(subject && std::ranges::contains(missing, subject->id)))
            return false;
        draft.withholdVerdict(Tr::tr("This recording cannot tell, because it does not show what %1 did.")
                                  .arg(text::nodes(missing)));
        return true;
    }
    if (ask == Ask::Winners || ask == Ask::Fate) // They say themselves what they do not judge.
        return false;
    if (!run.knows(Known::Timers) || !run.knows(Known::Rules)) {
        draft.limit(draft.evidence.store.header().importedFrom == "text"
                        ? Tr::tr("This run comes from free text, so its nodes and roles may be wrong "
                                 "guesses. It has no timers and rules.")
                        : Tr::tr("This run does not record its nodes' timers and rules."));
        draft.limit(text::limitOf(logClockOf(draft.evidence.store)));
        if (isAnsweredByEvents(ask) || (ask == Ask::Leads && run.knows(Known::Votes)))
            return false;
        answerWithFacts(draft, ask);
        return true;
    }
    const auto isOfSafety = [](const Violated& each) { return each.property != Property::Liveness; };
    if (!isAnsweredByEvents(ask) && std::ranges::any_of(draft.state.violations, isOfSafety))
        draft.limit(Tr::tr("A safety property has been violated in this run, so the nodes may not behave as "
                           "Raft promises."));
    const bool isAboutMessages = ask == Ask::Packet || (ask != Ask::Leads && !isAnsweredByEvents(ask));
    if (isAboutMessages && !run.knows(Known::Faults))
        draft.limit(Tr::tr("This run does not record why a message was lost. Its receiver may have rejected "
                           "it, for example because their keys differ."));
    return false;
}

void answerAboutNode(Draft& draft, Ask ask, const NodeState& node)
{
    const std::map<Ask, void (*)(Draft&, const NodeState&)> answers{{Ask::NoLeaderHere, answerNoLeaderHere},
                                                                    {Ask::Leads, answerLeads},
                                                                    {Ask::CannotCommit, answerCannotCommit},
                                                                    {Ask::Down, answerNotRunning},
                                                                    {Ask::Paused, answerNotRunning},
                                                                    {Ask::Behind, answerBehind},
                                                                    {Ask::Term, answerTerm},
                                                                    {Ask::NoVote, answerNoVote},
                                                                    {Ask::Warning, answerWarning},
                                                                    {Ask::TwoLeaders, answerTwoLeaders},
                                                                    {Ask::MemberChange, answerMemberChange},
                                                                    {Ask::RoundTrip, answerRoundTrip},
                                                                    {Ask::NotApplied, answerNotApplied}};
    if (ask == Ask::CommitsNothing)
        answerNotCommitted(draft, node, awaitedBy(draft.state, node));
    else if (answers.contains(ask))
        answers.at(ask)(draft, node);
}

void answerAboutEntry(Draft& draft, Ask ask, const NodeState& node, Index index)
{
    const std::map<Ask, void (*)(Draft&, const NodeState&, Index)> answers{
        {Ask::NotCommitted, answerNotCommitted},
        {Ask::Committed, answerCommitted},
        {Ask::Removed, answerRemoved},
        {Ask::Missing, answerMissing},
        {Ask::Compacted, answerCompacted}};
    if (ask == Ask::Fate && node.log.contains(index))
        RunFates(draft.evidence).answer(draft, node, index);
    else if (answers.contains(ask))
        answers.at(ask)(draft, node, index);
    else
        answerAboutNode(draft, ask, node);
}

void answerAboutEvent(Draft& draft, Ask ask, std::uint64_t n)
{
    const auto event = draft.evidence.event(n);
    if (!event)
        draft.withholdVerdict(Tr::tr("This event comes after the playhead."));
    else if (ask == Ask::Request)
        answerRequest(draft, *event);
    else if (ask == Ask::LostOffice)
        answerLostOffice(draft, *lastLeadership(draft.evidence, n));
    else if (ask == Ask::FailedElection)
        answerFailedElection(draft, n);
    else
        answerEvent(draft, *event);
}

void answerAboutCluster(Draft& draft, const Question& question)
{
    const NodeState* leader = leaderInForce(draft.state);
    if (question.ask == Ask::Span)
        answerSpan(draft, question.span);
    else if (question.ask == Ask::Period)
        answerPeriod(draft, question.span);
    else if (question.ask == Ask::Winners)
        answerWinners(draft);
    else if (question.ask == Ask::Unstable)
        answerUnstable(draft);
    else if (question.ask == Ask::NoLeader)
        leader != nullptr ? answerLeads(draft, *leader) : answerNoLeader(draft);
}

} // namespace

Account accountFor(const Question& question, const Evidence& evidence)
{
    const auto* ofNode = std::get_if<NodeRef>(&question.about);
    const auto* ofEntry = std::get_if<EntryRef>(&question.about);
    const NodeState* node = evidence.state.node(ofNode ? ofNode->node : ofEntry ? ofEntry->node : NodeId());
    if ((ofNode || ofEntry) && node == nullptr)
        return {.limits = {Tr::tr("This node does not exist at the playhead.")}};
    Draft draft(evidence);
    if (tellLimit(draft, question, node))
        return draft.finish();
    std::visit(
        Overloaded{[&](std::monostate) { answerAboutCluster(draft, question); },
                   [&](const NodeRef&) { answerAboutNode(draft, question.ask, *node); },
                   [&](const EntryRef& ref) { answerAboutEntry(draft, question.ask, *node, ref.index); },
                   [&](const EventRef& ref) { answerAboutEvent(draft, question.ask, ref.n); },
                   [&](const PacketRef& ref) { answerPacket(draft, ref.packet); },
                   [&](const LinkRef& ref) { answerLink(draft, ref); },
                   [&](const FaultRef& ref) {
                       const raft::index::FaultSpan* span =
                           evidence.run.timeline().fault(ref.fault, evidence.state.n);
                       span != nullptr
                           ? answerFault(draft, *span)
                           : draft.withholdVerdict(Tr::tr("This fault begins after the playhead."));
                   }},
        question.about);
    return draft.finish();
}

} // namespace ui::why
