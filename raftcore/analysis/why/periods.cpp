// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/periods.h"

#include "raftcore/analysis/why/answers.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/requests.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>
#include <cmath>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Cost, raft::index::FaultSpan, raft::index::Timeline;

namespace {

constexpr int timeoutsPlayed = 30;   // of a long period, and at most as many before it
constexpr int timeoutsOfEffect = 2;  // A fault that has ended can still depose a leader for this long.
constexpr std::size_t maxBlamed = 6; // Each takes all repetitions once or twice.

struct Candidate {
    Suspect suspect;
    int distance = 0; // 0 = active in the period, 1 = just before or after it, 2 = it can do nothing
};

// Just after the last request of a stretch that failed or was overdue had its answer, or `now` if one still waits.
Time lastAnswerOf(const Timeline& timeline, Time from, Time until, Time now)
{
    using State = raft::index::AttemptMark::State;
    const auto& all = timeline.attempts();
    Time last = until;
    std::uint64_t waiting = 0;
    for (auto mark = std::partition_point(all.begin(), all.end(),
                                          [from](const auto& each) { return each.at < from; });
         mark != all.end() && mark->at <= now && (mark->at < until || waiting > 0); ++mark) {
        if (mark->sent < from || mark->sent >= until)
            continue;
        waiting += mark->after == State::Waiting ? 1U : 0U;
        waiting -= mark->before == State::Waiting ? 1U : 0U;
        if (mark->at > mark->due || mark->after > State::Accepted)
            last = std::max(last, mark->at + Duration(1));
    }
    return waiting > 0 ? now : last;
}

// Of a long period, the part that is worst.
Cost playedPartOf(const Evidence& evidence, const Cost& period)
{
    const Duration length = timeoutsPlayed * usualTimeout(evidence);
    if (period.until - period.from <= length)
        return period;
    const Timeline& timeline = evidence.run.timeline();
    const auto harmFrom = [&](Time from) {
        const Time decided =
            std::min(evidence.playhead, from + length + deadlineOf(timeline, evidence.deadline));
        const raft::index::Figures part =
            figuresOf(timeline, from, from + length, decided, evidence.deadline, evidence.state.n);
        return std::pair(part.withoutCommits, part.unserved());
    };
    std::vector<Time> starts;
    for (Time from = period.from; from < period.until; from += length)
        starts.push_back(std::min(from, period.until - length));
    const Time worst = *std::ranges::max_element(starts, {}, harmFrom);
    return costOf(evidence, worst, worst + length);
}

std::vector<PeriodHarm> harmsOf(const Cost& period)
{
    std::vector<PeriodHarm> harms;
    if (period.outages > 0)
        harms.push_back(PeriodHarm::NoCommits);
    if (period.unserved() > 0)
        harms.push_back(PeriodHarm::Unserved);
    else if (period.mean)
        harms.push_back(PeriodHarm::Waiting);
    return harms;
}

// A period that begins in an outage has its trouble from the beginning of that outage.
Time startOfTrouble(const Timeline& timeline, const Cost& period)
{
    const raft::index::Outage* underWay = outageAt(timeline.outages(), period.from);
    return underWay != nullptr ? underWay->from : period.from;
}

bool wasReplaced(const Timeline& timeline, const FaultSpan& span)
{
    const auto next =
        std::ranges::equal_range(timeline.faults(), span.to.value_or(Time::max()), {}, &FaultSpan::from);
    return std::ranges::any_of(next, [&span](const FaultSpan& other) {
        return other.command != span.command && isSamePlace(other.fault, span.fault);
    });
}

// The faults of one action and one kind are one suspect, as they are one chip.
std::vector<Candidate> faultsNear(const Evidence& evidence, const Cost& period, Time answered,
                                  std::uint64_t earliest, PeriodTest& test)
{
    const Timeline& timeline = evidence.run.timeline();
    const Time start = startOfTrouble(timeline, period);
    const Time since = start - timeoutsOfEffect * usualTimeout(evidence);
    std::vector<Candidate> candidates;
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> byKind; // into `candidates`
    std::map<std::uint64_t, std::size_t> byCommand;
    for (const FaultSpan& span : timeline.faults()) {
        // A node that its disk has stopped stays down when the fault is healed.
        const Time end = span.armedUntil != 0 ? Time::max() : span.to.value_or(Time::max());
        if (span.command == 0 || span.began > evidence.state.n || span.from > test.end)
            continue;
        // The repetitions begin after its end. To heal it there would end a newer fault that looks the same.
        if (span.healed != 0 && span.healed <= earliest && span.armedUntil == 0)
            continue;
        // It would go on in a repetition without the fault that has taken its place.
        if (end <= start && wasReplaced(timeline, span)) {
            test.omitted.push_back(span.command);
            continue;
        }
        if (end < since)
            continue;
        // A later fault is suspected only if the period's requests were still in trouble under it.
        const bool isTooLate =
            span.from >= period.until && span.from >= answered && !byCommand.contains(span.command);
        if (isTooLate || (span.isArmedAt(evidence.state.n) && !span.repeat)) {
            test.omitted.push_back(span.command);
            continue;
        }
        const std::size_t ofKind =
            byKind.try_emplace({span.action, span.fault.index()}, candidates.size()).first->second;
        const auto [known, isNew] = byCommand.try_emplace(span.command, ofKind);
        if (known->second == candidates.size())
            candidates.push_back({{}, 2});
        else if (ofKind == candidates.size()) // such as the crash that a crash point has led to
            byKind.erase({span.action, span.fault.index()});
        Candidate& candidate = candidates[known->second];
        if (isNew)
            candidate.suspect.commands.push_back(span.command);
        if (span.mayMatterAt(evidence.state.n))
            candidate.distance =
                std::min(candidate.distance,
                         span.from < period.until && span.to.value_or(Time::max()) > period.from ? 0 : 1);
    }
    for (const raft::index::Action& action : timeline.actions().all()) {
        if (!action.commandEvents.empty() && action.event <= evidence.state.n && action.from >= since
            && action.from < period.until)
            candidates.push_back({{action.commandEvents}, action.from >= period.from ? 0 : 1});
    }
    return candidates;
}

bool hasSameActingFaults(const raft::index::Period& one, const raft::index::Period& other)
{
    const auto actingIn = [](const raft::index::Period& period) {
        std::vector<raft::index::PeriodFault> acting;
        std::ranges::copy_if(*period.faults, std::back_inserter(acting),
                             &raft::index::PeriodFault::mayMatter);
        return acting;
    };
    return other.change == 0
        && std::ranges::equal(actingIn(one), actingIn(other), &raft::index::PeriodFault::isSame);
}

Text harmWords(PeriodHarm harm)
{
    if (harm == PeriodHarm::NoCommits)
        return Tr::tr("the time without commits", "the cause of …");
    return harm == PeriodHarm::Unserved ? Tr::tr("the failed, late or hanging requests", "the cause of …")
                                        : Tr::tr("the slower requests", "the cause of …");
}

Text namesOf(const Evidence& evidence, const Verdict& verdict, Verdict::Fault::Role role)
{
    TextList names;
    for (const Verdict::Fault& fault : verdict.faults) {
        if (fault.role == role)
            names.push_back(commandNames(evidence, fault.commands));
    }
    return Text::list(names);
}

Text findingOf(const Verdict& verdict)
{
    using enum Verdict::Kind;
    switch (verdict.kind) {
    case One:
        return Tr::tr("the cause of %1 is %2.", "a harm, a fault");
    case WithOthers:
        return Tr::tr("the cause of %1 is %2, but only together with other faults.", "a harm, a fault");
    case Together:
        return Tr::tr("the cause of %1 is %2 together. Without any one of them, little is left.",
                      "a harm, faults");
    case Either:
        return Tr::tr("%2 are each enough to cause %1.", "a harm, faults");
    case Shared:
        return Tr::tr("%2 each cause a part of %1.", "a harm, faults");
    case Several:
        return Tr::tr("no single fault is the cause of %1. Little is left without %2.", "a harm, faults");
    case NotAgain:
        return Tr::tr("no repetition had %1, so no fault can be blamed.", "a harm");
    case None:
        break;
    }
    return verdict.harm == PeriodHarm::Waiting ? Tr::tr("no fault made the requests clearly slower.")
                                               : Tr::tr("no fault is clearly the cause of %1.", "a harm");
}

} // namespace

Cost costOf(const Evidence& evidence, Time from, Time until)
{
    const Timeline& timeline = evidence.run.timeline();
    const raft::index::Costs costs = evidence.costs();
    Cost cost = costs.rows.at(std::min(timeline.actions().periodAt(from), costs.rows.size() - 1));
    if (cost.from == from && cost.until == until && (until < evidence.playhead || cost == costs.rows.back()))
        return cost;
    static_cast<raft::index::Figures&>(cost) =
        figuresOf(timeline, from, until, evidence.playhead, evidence.deadline, evidence.state.n);
    cost.from = from;
    cost.until = until;
    cost.caught = 0;
    cost.lags.clear();
    return cost;
}

Hypothesis hypothesisOfPeriod(const Evidence& evidence, const Cost& period)
{
    const Timeline& timeline = evidence.run.timeline();
    const Cost part = playedPartOf(evidence, period);
    const Duration timeout = usualTimeout(evidence);
    const Time answered = lastAnswerOf(timeline, part.from, part.until, evidence.playhead);
    // A stall counts as an outage only once it has lasted for a timeout. A request that failed early in the run may
    // wait longer in a repetition, and still be served in time.
    const Duration patience = std::min(deadlineOf(timeline, evidence.deadline), timeline.requestTimeout());
    const Time end = std::max(answered + 2 * timeout, part.unserved() > 0 ? part.until + patience : Time());
    PeriodTest test{harmsOf(part), {}, std::min(evidence.playhead, end), evidence.deadline};

    // The repetitions keep the leader that the period began with. A run with another one would say little.
    // An outage that reaches into the period is played whole, because its luck so far would look like a fault's doing.
    const Time start = startOfTrouble(timeline, part);
    const std::uint64_t first = std::min(evidence.firstAt(part.from), evidence.state.n);
    const raft::index::Reign* leadership =
        lastLeadership(evidence, std::min(first, evidence.firstAt(start)) - 1);
    const std::uint64_t earliest = std::max(leadership != nullptr ? leadership->elected : 0,
                                            evidence.firstAt(part.from - timeoutsPlayed * timeout) - 1);
    std::vector<Candidate> candidates =
        test.harms.empty() ? std::vector<Candidate>() : faultsNear(evidence, part, answered, earliest, test);
    std::erase_if(candidates, [&](const Candidate& each) {
        return each.suspect.commands.back() <= earliest
            && faultsBegunBy(evidence, each.suspect.commands).empty();
    });
    std::ranges::reverse(candidates);
    std::ranges::stable_sort(candidates, {}, &Candidate::distance);
    candidates.resize(std::min(candidates.size(), maxBlamed));
    std::ranges::sort(candidates, {}, [](const Candidate& each) { return each.suspect.commands.front(); });

    const Time luckFrom = start - evidence.state.tuning.heartbeatInterval;
    Hypothesis hypothesis{
        {.kind = Symptom::Kind::NoCommits, .event = first, .from = part.from, .until = part.until},
        {},
        evidence.firstAt(luckFrom) - 1};
    for (Candidate& each : candidates) {
        hypothesis.fork = std::min(hypothesis.fork, each.suspect.commands.front() - 1);
        hypothesis.suspects.push_back(std::move(each.suspect));
    }
    hypothesis.fork = std::max(hypothesis.fork, earliest);
    hypothesis.lastCommand = evidence.all<CommandGiven>().before(
        std::min(evidence.firstAt(test.end + Duration(1)), evidence.state.n + 1));
    hypothesis.timeout = timeout;
    for (const Suspect& suspect : hypothesis.suspects)
        std::erase_if(test.omitted,
                      [&](std::uint64_t n) { return std::ranges::contains(suspect.commands, n); });
    test.luckFrom = std::max(luckFrom, evidence.timeOf(std::max<std::uint64_t>(hypothesis.fork, 1)));
    hypothesis.period = std::move(test);
    return hypothesis;
}

std::optional<Span> worstPeriod(const Evidence& evidence)
{
    const std::vector<Cost> rows = evidence.costs().rows;
    const std::vector<raft::index::Period>& periods = evidence.run.timeline().actions().periods();
    std::optional<Cost> worst;
    for (std::size_t first = 0, last = 0; first < rows.size(); first = ++last) {
        while (last + 1 < rows.size() && hasSameActingFaults(periods[last], periods[last + 1]))
            ++last;
        Cost merged = first == last ? rows[first] : costOf(evidence, rows[first].from, rows[last].until);
        merged.lags = rows[last].lags;
        if (worst.value_or(Cost()).isBetterThan(merged))
            worst = std::move(merged);
    }
    return worst ? std::optional(Span{worst->from, worst->until}) : std::nullopt;
}

Text verdictWords(const Evidence& evidence, const Verdict& verdict)
{
    using Role = Verdict::Fault::Role;
    Text words = findingOf(verdict).arg(harmWords(verdict.harm), namesOf(evidence, verdict, Role::Culprit));
    if (const Text others = namesOf(evidence, verdict, Role::Worsens); !others.isEmpty())
        addSentence(words, Tr::tr("It was worse because of %1.", "faults").arg(others));
    if (verdict.commandsOf(Role::Culprit).empty())
        return words;
    constexpr double farMore = 3; // times the mean; at most a third of the repetitions can reach that
    const double own = amountOf(verdict.harm,
                                figuresOf(evidence.run.timeline(), verdict.from, verdict.until,
                                          evidence.playhead, evidence.deadline, evidence.state.n));
    if (own > farMore * verdict.asItWas)
        addSentence(words,
                    Tr::tr("Your own run had %1, far more than most repetitions.")
                        .arg(amountWords(verdict.harm, own)));
    return words;
}

Text amountWords(PeriodHarm harm, double amount)
{
    if (harm != PeriodHarm::Unserved)
        return text::duration(Duration(std::llround(amount)));
    const auto tenths = static_cast<std::uint64_t>(std::llround(10 * amount));
    return tenths % 10 == 0 || tenths >= 100
        ? text::of((tenths + 5) / 10)
        : Tr::tr("%1.%2", "a decimal fraction").arg(tenths / 10, tenths % 10);
}

Text measuredWords(const Verdict& verdict)
{
    if (verdict.kind == Verdict::Kind::NotAgain)
        return Tr::tr("There were %1 repetitions.", "six or more").arg(verdict.repetitions);
    return Tr::tr("The mean of %1 repetitions was %2, and %3 without the faults.", "six or more; amounts")
        .arg(verdict.repetitions, amountWords(verdict.harm, verdict.asItWas),
             amountWords(verdict.harm, verdict.withoutAny));
}

void tellLags(Draft& draft, Time at, const NodeId& only)
{
    constexpr std::size_t maxNamed = 2;
    const std::vector<raft::index::Lag> lags = lagsAt(draft.evidence.run.timeline(), at);
    const NodeState* leader = at < draft.evidence.playhead ? nullptr : leaderInForce(draft.state);
    std::size_t named = 0;
    for (const raft::index::Lag& lag : lags) {
        // That a node which is cut off falls behind goes without saying.
        const bool isNews = only.isEmpty()
            ? leader == nullptr || draft.judge.acknowledges(lag.node, leader->id).isInTouch()
            : lag.node == only;
        if (isNews && named++ < maxNamed)
            draft.say(
                (lag.isOfDisk ? says::diskIsFarBehind : says::isFarBehind)(lag.node, lag.entries, {at}));
    }
    if (named == 0 || leader == nullptr || leader->configuration.isJoint())
        return;
    const raft::index::Ruling ruling = draft.judge.canCommit(*leader);
    Nodes keepingUp;
    for (const raft::index::NodeObstacle& voter : ruling.voters) {
        if (voter.counts() && !std::ranges::contains(lags, voter.node, &raft::index::Lag::node))
            keepingUp.push_back(voter.node);
    }
    const bool hasNoSpare = keepingUp.size() == ruling.count.needed;
    std::erase(keepingUp, leader->id);
    if (hasNoSpare && !keepingUp.empty())
        draft.say(says::commitsDependOn(keepingUp, leader->id));
}

void answerPeriod(Draft& draft, const Span& span)
{
    const Evidence& evidence = draft.evidence;
    if (evidence.playhead < span.from)
        return draft.withholdVerdict(Tr::tr("This period comes after the playhead."));
    const Time until = std::min(span.to, evidence.playhead);
    const Cost cost = costOf(evidence, span.from, until);
    draft.say(says::measured({cost}));
    draft.blamePeriod(cost);
    const PendingRequest* waiting = overdueRequest(draft.state, true);
    const bool hangs = waiting != nullptr && waiting->askedAt >= span.from && waiting->askedAt < until;
    if (hangs)
        tellHangingRequests(draft);
    tellLags(draft, until < evidence.playhead ? until - Duration(1) : until);
    if (const auto* outage = longestOutage(evidence.run.timeline().outages(), span.from, until))
        tellOutage(draft, *outage);
    if (const auto asked = hangs ? evidence.event(waiting->event) : std::nullopt)
        answerRequest(draft, *asked);
}

} // namespace ui::why
