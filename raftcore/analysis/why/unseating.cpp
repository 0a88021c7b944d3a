// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/unseating.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/disruptions.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/replication.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

struct Unseating {
    const NodeState* leader = nullptr;
    std::optional<trace::Event> end{};
    const NodeState* challenger = nullptr; // It timed out and started the next term …
    trace::Event challenge{};              // … with this event.
    std::uint64_t lostHeartbeats = 0;      // while it waited
    Diagnosis diagnosis{};
    bool hasLost = false;     // The next leader came from another election than the challenger's.
    bool wasReplaced = false; // The next leader was elected while this one was still in office.
    std::optional<Comeback> comeback{};

    template <class Kind>
    [[nodiscard]] const Kind* endedBy() const
    {
        return end ? std::get_if<Kind>(ui::reasons::whyOf(end->body)) : nullptr;
    }
};

std::uint64_t heartbeatsLostBefore(const Evidence& evidence, const trace::Event& challenge,
                                   const NodeId& leader)
{
    const auto* timeout = std::get_if<raft::why::ElectionTimeout>(ui::reasons::whyOf(challenge.body));
    const Duration waited =
        timeout != nullptr ? timeout->waited : evidence.state.tuningOf(challenge.node).electionTimeoutMax;
    const Evidence::Events losses = evidence.all<PacketLost>();
    const auto from = evidence.run.timeline().find(leader);
    const auto to = evidence.run.timeline().find(challenge.node);
    std::uint64_t count = 0;
    for (std::uint64_t n = losses.after(evidence.firstAt(challenge.t - waited) - 1);
         n != 0 && n < challenge.n; n = losses.after(n)) {
        if (const auto listed = evidence.run.packets().ofEvent(n)) {
            const raft::index::Packet packet = evidence.run.packets()[*listed];
            const bool resetsTimer =
                packet.kind == MessageKind::Heartbeat || packet.kind == MessageKind::AppendEntries;
            count += resetsTimer && from == packet.from && to == packet.to ? 1U : 0U;
        }
    }
    return count;
}

Unseating unseatingOf(const Evidence& evidence, std::uint64_t elected, std::uint64_t upTo)
{
    const auto election = evidence.event(elected);
    Unseating found{election ? evidence.state.node(election->node) : nullptr};
    if (!election || found.leader == nullptr)
        return found;
    found.end = endOfLeadership(evidence, *election);
    const auto won =
        evidence.event(evidence.first(evidence.all(raft::index::Milestone::Leader), elected + 1, upTo));
    found.wasReplaced = won && (!found.end || found.end->n > won->n);
    if (found.end && found.endedBy<raft::why::QuorumLost>() != nullptr)
        found.diagnosis = diagnose(evidence, majorityGoal(evidence, *found.leader, {}),
                                   timeoutBefore(evidence, found.leader->id, found.end->n, true));
    const auto* higher = found.wasReplaced ? nullptr : found.endedBy<raft::why::HigherTerm>();
    if (found.end && !found.wasReplaced && higher == nullptr)
        return found;
    if (higher != nullptr)
        found.comeback = comebackOf(evidence, *election, *found.end);
    const Term next = std::get<RoleChanged>(election->body).term.next();
    const auto startOf = [&](Term term, const NodeId& node) {
        const auto startsTerm = [term](const trace::Event& event) {
            const auto& changed = std::get<TermChanged>(event.body);
            return changed.to == term
                && (std::holds_alternative<raft::why::ElectionTimeout>(changed.why)
                    || std::holds_alternative<raft::why::PreVoteWon>(changed.why));
        };
        return evidence.event(evidence.last(evidence.all<TermChanged>(node), {}, startsTerm,
                                            found.end ? std::min(found.end->n, upTo) : upTo));
    };
    // The next leader counts if it timed out itself. Otherwise the last candidate does, because an earlier one
    // may have been cut off.
    auto began = won ? startOf(next, won->node) : std::nullopt;
    if (!began)
        began = startOf(higher != nullptr ? higher->messageTerm : next, {});
    if (found.comeback)
        began = found.comeback->firstRise;
    else if (!began || began->node == found.leader->id || began->n < elected
             || evidence.as<AdminGiven>(evidence.causeOf(*began)))
        return found;
    found.challenger = evidence.state.node(began->node);
    found.challenge = *began;
    found.hasLost = won
        && (won->node != began->node
            || std::get<RoleChanged>(won->body).term != std::get<TermChanged>(began->body).to);
    if (found.challenger != nullptr && found.leader->configuration.isMember(began->node)) {
        found.lostHeartbeats = heartbeatsLostBefore(evidence, *began, found.leader->id);
        found.diagnosis = diagnose(evidence, heartbeatGoal(*found.leader, *found.challenger),
                                   timeoutBefore(evidence, began->node, began->n, true));
    }
    return found;
}

// The timers allow for no lost heartbeat, and this election followed exactly one.
bool followsOneLostHeartbeat(const ClusterState& state, const Unseating& unseating)
{
    return unseating.lostHeartbeats == 1 && unseating.diagnosis.estimate.takes != never
        && 2 * state.tuningOf(unseating.leader->id).heartbeatInterval
        > state.tuningOf(unseating.challenger->id).electionTimeoutMin;
}

Text oneLostHeartbeatWords()
{
    return Tr::tr("One lost heartbeat is enough to start an election.");
}

void tellHeartbeatGap(const ClusterState& state, const Unseating& unseating, Answer& answer)
{
    const Duration interval = state.tuningOf(unseating.leader->id).heartbeatInterval;
    addSentence(
        answer.verdict,
        Tr::tr("Heartbeats are %1 apart, so losing one leaves a gap of %2, and a follower may time out "
               "after %3.")
            .arg(text::duration(interval), text::duration(2 * interval),
                 text::duration(state.tuningOf(unseating.challenger->id).electionTimeoutMin)));
}

// The estimate for such a fault rests on its queue at the playhead, which says nothing about an earlier election.
bool fillsQueue(const Suspect& cause)
{
    return std::holds_alternative<fault::SlowNode>(cause.fault)
        || std::holds_alternative<fault::Rate>(cause.fault);
}

Text stepDownWords(const trace::Event& end)
{
    const Text leader = text::of(end.node);
    const Why& why = *ui::reasons::whyOf(end.body);
    return std::holds_alternative<raft::why::QuorumLost>(why)
        ? Tr::tr("%1 stepped down at %2 because it did not hear from a majority.")
              .arg(leader, text::clock(end.t))
        : Tr::tr("%1 stopped being the leader at %2: %3.")
              .arg(leader, text::clock(end.t), Narrator::why(why));
}

Text unseatingWords(const Unseating& unseating)
{
    const Text leader = text::of(unseating.leader->id);
    if (const auto& back = unseating.comeback)
        return Tr::tr(
                   "%1 was out of touch with %2 until %3, and its term rose from %4 to %5. %2 saw that term "
                   "at %6 and stepped down.")
            .arg(text::of(back->firstRise.node), leader, text::clock(back->reconnected),
                 text::of(std::get<TermChanged>(back->firstRise.body).from), text::of(back->term),
                 text::clock(unseating.end->t));
    if (unseating.challenger != nullptr)
        return Tr::tr(
                   "%1 started an election for term %4 at %2 because it did not hear from leader %3 in time.")
            .arg(text::of(unseating.challenger->id), text::clock(unseating.challenge.t), leader,
                 text::of(std::get<TermChanged>(unseating.challenge.body).to));
    return unseating.end ? stepDownWords(*unseating.end) : Text();
}

// The classic story that this is an instance of, if any. A fault is part of it only if `told` names it as a cause.
Text storyOf(const Evidence& evidence, const Unseating& unseating, const Answer& told)
{
    const NodeId& leader = unseating.leader->id;
    const bool isLeaderSlow = isNamed(unseating.diagnosis, told, isSlowNode, leader);
    if (unseating.challenger == nullptr)
        return isLeaderSlow
            ? Tr::tr("%1 was a slow leader: it handled its followers' replies too late, and stepped down.")
                  .arg(text::of(leader))
            : Text();
    const NodeId& challenger = unseating.challenger->id;
    const auto about = [&](const Text& words) { return words.arg(text::of(challenger), text::of(leader)); };
    if (unseating.comeback) {
        const bool hasPreVote = isOn(evidence.state, Rule::PreVote, challenger)
            || std::holds_alternative<raft::why::PreVoteWon>(
                                    std::get<TermChanged>(unseating.challenge.body).why);
        return about(hasPreVote
                         ? Tr::tr("%1 came back with a higher term and deposed the healthy leader %2.")
                         : Tr::tr("%1 came back with a higher term and deposed the healthy leader %2, which "
                                  "PreVote prevents."));
    }
    if (isLeaderSlow)
        return about(
            Tr::tr("%2 was a slow leader: its heartbeats came so late that %1 started an election."));
    if (isNamed(unseating.diagnosis, told, isFastClock, challenger))
        return about(
            unseating.endedBy<raft::why::HigherTerm>() != nullptr && wasHealthy(evidence, *unseating.end)
                ? Tr::tr("%1's clock ran fast, so it timed out early and deposed the healthy leader %2.")
                : Tr::tr("%1's clock ran fast, so it timed out early and challenged the leader %2."));
    if (isNamed(unseating.diagnosis, told, isSlowClock, leader))
        return about(
            Tr::tr("%2's clock ran slow, so its heartbeats came too rarely and %1 started an election."));
    return followsOneLostHeartbeat(evidence.state, unseating) ? oneLostHeartbeatWords() : Text();
}

// What all of these have in common, as the end of "The leader keeps changing, because …". It may be nothing.
Text commonCause(const ClusterState& state, const std::vector<Unseating>& all)
{
    const auto allAre = [&all](const auto& test) { return std::ranges::all_of(all, test); };
    if (allAre([](const Unseating& each) { return each.endedBy<raft::why::QuorumLost>() != nullptr; }))
        return Tr::tr("no leader hears from a majority in time", "because …");
    std::vector<Unseating> challenged = all;
    std::erase_if(challenged, [](const Unseating& each) { return each.challenger == nullptr; });
    if (challenged.empty())
        return {};
    std::set<NodeId> challengers;
    std::set<NodeId> involved;
    for (const Unseating& each : challenged) {
        challengers.insert(each.challenger->id);
        involved.insert({each.challenger->id, each.leader->id});
    }
    const auto always = [&challenged](const auto& test) { return std::ranges::all_of(challenged, test); };
    const Text first = text::of(*challengers.begin());
    if (challengers.size() == 1 && always([](const Unseating& each) {
            return !each.leader->configuration.isMember(each.challenger->id);
        }))
        return Tr::tr("%1 is not a member but keeps starting elections", "because …").arg(first);
    if (challengers.size() == 1 && always([](const Unseating& each) { return each.comeback.has_value(); }))
        return Tr::tr("%1 keeps coming back with a higher term", "because …").arg(first);
    const NodeId& one = *involved.begin();
    const NodeId& other = *involved.rbegin();
    if (involved.size() == 2 && blockOf(state, one, other) != nullptr
        && blockOf(state, other, one) != nullptr)
        return Tr::tr("%1 and %2 cannot hear each other", "because …").arg(text::of(one), text::of(other));
    if (always([&](const Unseating& each) {
            return blockOf(state, each.leader->id, each.challenger->id) != nullptr;
        }))
        return challengers.size() == 1 ? Tr::tr("%1 cannot hear the leader", "because …").arg(first)
                                       : Tr::tr("no leader is heard by all nodes", "because …");
    if (always([](const Unseating& each) { return each.lostHeartbeats > 0; }))
        return Tr::tr("heartbeats get lost", "because …");
    const auto hasFastClock = [](const Unseating& each) {
        return std::ranges::any_of(each.diagnosis.causes, [&](const Suspect& cause) {
            return isFastClock(cause.fault, each.challenger->id);
        });
    };
    if (challengers.size() == 1 && always(hasFastClock))
        return Tr::tr("%1's clock runs fast, so that it times out early", "because …").arg(first);
    return challengers.size() == 1 ? Tr::tr("%1 times out before it gets a heartbeat", "because …").arg(first)
                                   : Tr::tr("followers time out before they get a heartbeat", "because …");
}

Diagnosis merged(const std::vector<Unseating>& all)
{
    Diagnosis sum;
    const auto add = [&sum](std::vector<Suspect>& to, const std::vector<Suspect>& more) {
        for (const Suspect& suspect : more) {
            if (std::ranges::count(sum.causes, suspect.fault, &Suspect::fault) == 0
                && std::ranges::count(to, suspect.fault, &Suspect::fault) == 0)
                to.push_back(suspect);
        }
        std::ranges::sort(to, {}, &Suspect::event);
    };
    for (const Unseating& each : all) {
        add(sum.causes, each.diagnosis.causes);
        sum.isMistuned = sum.isMistuned || each.diagnosis.isMistuned;
        if (sum.estimate.takes == never)
            sum.estimate = each.diagnosis.estimate;
    }
    for (const Unseating& each : all)
        add(sum.others, each.diagnosis.others);
    sum.isMistuned = sum.isMistuned && sum.causes.empty();
    return sum;
}

Text tellUnseating(const Evidence& evidence, std::uint64_t elected, Answer& answer, std::uint64_t upTo)
{
    const Unseating unseating = unseatingOf(evidence, elected, upTo);
    const bool isOvertaken = unseating.endedBy<raft::why::HigherTerm>() != nullptr;
    if (unseating.leader == nullptr
        || ((isOvertaken || unseating.wasReplaced) && unseating.challenger == nullptr))
        return {};
    const auto deposed = [&] {
        return pastSymptom(evidence, Symptom::Kind::Deposed, unseating.end.value_or(trace::Event()).n,
                           elected);
    };
    addSentence(answer.verdict, unseatingWords(unseating));
    if (unseating.challenger == nullptr) {
        tellDiagnosis(evidence, unseating.diagnosis, deposed(), answer);
        return storyOf(evidence, unseating, answer);
    }
    const NodeId& challenger = unseating.challenger->id;
    const Symptom challenged =
        pastSymptom(evidence, Symptom::Kind::Challenged,
                    evidence.all(raft::index::Milestone::Election, challenger).after(elected), elected);
    if (unseating.comeback) {
        tellDiagnosis(evidence, unseating.diagnosis, deposed(), answer);
    } else if (!unseating.leader->configuration.isMember(challenger)) {
        addSentence(answer.verdict, notInConfiguration(challenger, unseating.leader->id).sentence);
    } else if (followsOneLostHeartbeat(evidence.state, unseating)) {
        tellHeartbeatGap(evidence.state, unseating, answer);
        tellDiagnosis(evidence, unseating.diagnosis, challenged, answer);
    } else if (std::ranges::any_of(unseating.diagnosis.causes, fillsQueue)) {
        tellDiagnosis(evidence, unseating.diagnosis, challenged, answer);
    } else {
        tellSilence(evidence, *unseating.leader, unseating.diagnosis, challenged, answer);
    }
    if (unseating.hasLost && !unseating.comeback)
        addSentence(
            answer.verdict,
            Tr::tr("%1 did not win term %2.")
                .arg(text::of(challenger), text::of(std::get<TermChanged>(unseating.challenge.body).to)));
    // No rule keeps a leader in office that has been replaced already.
    if (isOvertaken && !unseating.wasReplaced)
        tellRulesOff(evidence, deposed(), {Rule::PreVote, Rule::LeaderStickiness}, elected, answer);
    return storyOf(evidence, unseating, answer);
}

// It saw a higher term about as soon as its first heartbeats were answered.
bool wasOvertakenAtOnce(const Evidence& evidence, std::uint64_t elected)
{
    const auto election = evidence.event(elected);
    const auto end = election ? endOfLeadership(evidence, *election) : std::nullopt;
    return end && std::holds_alternative<raft::why::HigherTerm>(*ui::reasons::whyOf(end->body))
        && end->t - election->t <= usualReplicationTime(evidence);
}

} // namespace

std::optional<trace::Event> endOfLeadership(const Evidence& evidence, const trace::Event& elected)
{
    const auto ends = [](const trace::Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        return role == nullptr || role->from == Role::Leader;
    };
    return evidence.event(evidence.first(evidence.all<RoleChanged, Stopped>(elected.node), elected.n + 1,
                                         evidence.state.n, ends));
}

Period timeoutBefore(const Evidence& evidence, const NodeId& node, std::uint64_t n, bool hasFailed)
{
    const Duration timeout = evidence.state.tuningOf(node).electionTimeoutMax;
    return {evidence.firstAt(evidence.timeOf(n) - timeout), n, hasFailed};
}

void tellSilence(const Evidence& evidence, const NodeState& leader, const Diagnosis& diagnosis,
                 const Symptom& symptom, Answer& answer)
{
    if (diagnosis.isEmpty())
        return;
    const Estimate& estimate = diagnosis.estimate;
    if (estimate.takes != never && estimate.strain() >= 1)
        addSentence(
            answer.verdict,
            Tr::tr(
                "%1 may have to wait an estimated %2 for a heartbeat, but its election timeout is only %3.")
                .arg(text::of(estimate.node->id), waitWords(estimate.takes),
                     timeoutWords(evidence.state, estimate)));
    tellOwnTimers(leader, answer.reasons);
    tellDiagnosis(evidence, diagnosis, symptom, answer);
}

Text tellLeaderLoss(const Evidence& evidence, std::uint64_t elected, Answer& answer, std::uint64_t upTo)
{
    const std::uint64_t last = upTo == 0 ? evidence.state.n : upTo;
    // After a disruption, a leader may be overtaken at once. The story is then that of the leader before it.
    constexpr int mostBriefLeaders = 3;
    std::uint64_t earlier = elected;
    for (int i = 0; i < mostBriefLeaders && wasOvertakenAtOnce(evidence, earlier); ++i)
        earlier = lastElected(evidence, earlier - 1);
    if (Answer disruption; earlier != elected) {
        if (Text story = tellUnseating(evidence, earlier, disruption, last); !story.isEmpty()) {
            continueWith(answer, disruption);
            return story;
        }
    }
    return tellUnseating(evidence, elected, answer, last);
}

void tellOverlap(const Evidence& evidence, std::uint64_t won, Answer& answer)
{
    const auto victory = evidence.event(won);
    const auto previous = won > 1 ? evidence.event(lastElected(evidence, won - 1)) : std::nullopt;
    const auto end = victory && previous ? endOfLeadership(evidence, *previous) : std::nullopt;
    if (!end || end->t <= victory->t)
        return;
    const Text old = text::of(previous->node);
    // Times are shown to the millisecond, and a reader may subtract them.
    using std::chrono::milliseconds;
    const Duration shown =
        std::chrono::round<milliseconds>(end->t) - std::chrono::round<milliseconds>(victory->t);
    const Duration overlap = shown > Duration::zero() ? shown : end->t - victory->t;
    addSentence(answer.verdict,
                Tr::tr("The two leaders, %1 and %2, overlapped for %3.")
                    .arg(old, text::of(victory->node), text::duration(overlap)));
    addSentence(answer.verdict, stepDownWords(*end));
    if (const Term term = std::get<RoleChanged>(previous->body).term;
        term < std::get<RoleChanged>(victory->body).term)
        answer.reasons.push_back(
            {Tr::tr("Raft allows one leader per term, and %1 was the leader of the earlier term %2.")
                 .arg(old, text::of(term)),
             cite::paper("5.2"),
             end->n,
             NodeRef{previous->node},
             {},
             Reason::Weight::Plain});
}

std::vector<std::uint64_t> repeatedStepDowns(const ClusterState& state, const TraceStore& store)
{
    constexpr std::size_t often = 3;                // Two in a row can be bad luck.
    constexpr std::uint64_t mostSearched = 200'000; // This is asked twice a second while a cluster runs.
    const Duration timeout = state.tuning.electionTimeoutMax;
    const Time calmSince = state.t - 4 * timeout; // A leader that has lasted since then is stable.
    const auto isStirred = [calmSince](const NodeState& node) { return node.roleSince > calmSince; };
    if (state.highestTerm < Term(often) || std::ranges::none_of(state.nodes, isStirred))
        return {};
    std::vector<std::uint64_t> found;
    std::set<FaultId> rounds; // of faults that repeat
    Time last{};
    const std::uint64_t from =
        std::max(store.firstAtOrAfter(state.t - 15 * timeout), state.n - std::min(state.n - 1, mostSearched));
    store.forEach(from, state.n, [&](const trace::Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        const auto* began = std::get_if<FaultBegan>(&event.body);
        const auto* healed = std::get_if<FaultHealed>(&event.body);
        if (role != nullptr && role->from == Role::Leader) {
            found.push_back(event.n);
            last = event.t;
        } else if (began != nullptr && began->repeat) {
            rounds.insert(began->id);
        } else if (began != nullptr || (healed != nullptr && !rounds.contains(healed->id))
                   || std::holds_alternative<AdminGiven>(event.body)
                   || std::holds_alternative<RuleSwitched>(event.body)) {
            found.clear(); // The user has changed the conditions.
        }
        return true;
    });
    if (found.size() < often || last <= calmSince)
        found.clear();
    return found;
}

bool answerUnstable(const Evidence& evidence, Answer& answer)
{
    constexpr std::size_t mostTold = 4;
    const ClusterState& state = evidence.state;
    const std::vector<std::uint64_t> ends = repeatedStepDowns(state, evidence.store);
    std::vector<Unseating> latest; // the newest first
    std::set<NodeId> leaders;
    for (std::size_t i = ends.size(); i-- > 0;) {
        const std::uint64_t n = ends[i];
        const NodeId leader = evidence.event(n).value_or(trace::Event()).node;
        leaders.insert(leader);
        const std::uint64_t elected = evidence.all(raft::index::Milestone::Leader, leader).before(n);
        if (latest.size() < mostTold && elected != 0)
            latest.push_back(unseatingOf(evidence, elected, n));
    }
    if (latest.empty())
        return false;
    const auto fragile = std::ranges::find_if(
        latest, [&](const Unseating& each) { return followsOneLostHeartbeat(state, each); });
    const Text because = commonCause(state, latest);
    const Diagnosis diagnosis = merged(latest);
    if (fragile != latest.end())
        tellHeartbeatGap(state, *fragile, answer);
    if (fragile != latest.end())
        beginWith(answer, oneLostHeartbeatWords());
    else if (because.isEmpty())
        beginWith(answer, Tr::tr("No leader stays in office for long."));
    else if (leaders.size() > 1)
        beginWith(answer, Tr::tr("The leader keeps changing, because %1.").arg(because));
    else
        beginWith(
            answer,
            Tr::tr("%1 keeps losing its leadership, because %2.").arg(text::of(*leaders.begin()), because));
    const Symptom symptom = lastingSymptom(evidence, Symptom::Kind::Unstable, {}, {}, ends.front());
    tellDiagnosis(evidence, diagnosis, symptom, answer);
    answer.reasons.push_back(
        {Tr::tr("Leaders have stepped down %n times since %1.", nullptr, static_cast<int>(ends.size()))
             .arg(text::clock(evidence.timeOf(ends.front()))),
         cite::paper("5.1"),
         ends.front(),
         EventRef{ends.front()},
         {},
         Reason::Weight::Blocks});
    std::ranges::reverse(latest);
    for (const Unseating& each : latest) {
        const std::uint64_t n =
            each.challenger != nullptr ? each.challenge.n : each.end.value_or(trace::Event()).n;
        answer.reasons.push_back(
            {unseatingWords(each), cite::paper("5.2"), n, EventRef{n}, {}, Reason::Weight::Plain});
    }
    if (std::ranges::any_of(latest, [](const Unseating& each) { return each.challenger != nullptr; }))
        tellRulesOff(evidence, symptom, {Rule::PreVote, Rule::LeaderStickiness},
                     settledBefore(evidence, symptom), answer);
    return true;
}

} // namespace ui::why
