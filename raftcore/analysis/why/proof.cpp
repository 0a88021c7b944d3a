// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/proof.h"

#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/measure.h"
#include "raftcore/analysis/why/programruns.h"
#include "raftcore/analysis/why/reruns.h"
#include "raftcore/consensus/ruleset.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::uint64_t maxRepeatedEvents = 3'000'000; // by each experiment

using Set = std::vector<std::size_t>; // positions among the suspects

Set without(Set set, std::size_t member)
{
    std::erase(set, member);
    return set;
}

class CureSearch {
public:
    CureSearch(const Hypothesis& hypothesis, Reruns& reruns, const std::function<bool(double)>& progress,
               const cluster::LabOptions* ofProgram)
        : m_hypothesis(hypothesis)
        , m_reruns(reruns)
        , m_progress(progress)
        , m_ofProgram(ofProgram)
        , m_fork(hypothesis.fork)
    { }

    std::vector<Proof::Cure> search()
    {
        std::vector<Set> sets = curingSets();
        // A late fork keeps the runs close, but the damage behind a violation can be as old as the run.
        if (sets.empty() && m_hypothesis.symptom.kind == Symptom::Kind::Violation && m_ofProgram == nullptr) {
            m_fork = 0;
            sets = curingSets();
        }
        std::erase_if(sets, [this](const Set& set) { return isLuckySetting(set) || harmsClients(set); });
        std::vector<Proof::Cure> found;
        std::ranges::transform(sets, std::back_inserter(found),
                               [this](const Set& set) { return fromTheStart(set); });
        return found;
    }

    // Luck 0 is the run's own.
    Duration lasts(Set set, std::uint64_t fork, std::uint64_t luck = 0)
    {
        std::ranges::sort(set);
        const auto [known, isNew] = m_known.try_emplace({set, fork, luck});
        if (failure || !isNew)
            return known->second;
        const Symptom& symptom = m_hypothesis.symptom;
        const Result<Duration> measured = m_ofProgram != nullptr
            ? measureProgram(symptom, m_reruns.run(), *m_ofProgram, changeOf(set, fork), m_progress)
            : measure(symptom, m_reruns, changeOf(set, fork), remediesOf(set), {.seed = luck}, m_progress);
        if (measured)
            known->second = *measured;
        else
            failure = measured.error();
        return known->second;
    }

    std::optional<Error> failure;
    decltype(Proof::costly) costly;

private:
    [[nodiscard]] bool isOfRemedies() const { return !m_hypothesis.suspects.front().remedy.empty(); }

    [[nodiscard]] cluster::RunChange changeOf(const Set& set, std::uint64_t fork) const
    {
        cluster::RunChange change{
            .fork = fork, .last = m_hypothesis.lastCommand, .disarmed = m_hypothesis.disarmed};
        for (const std::size_t each : set) {
            const Suspect& suspect = m_hypothesis.suspects[each];
            change.without.append_range(suspect.commands);
            if (suspect.rule)
                change.with.push_back(*suspect.rule);
            if (suspect.timers != cluster::TimerChange())
                change.timers = suspect.timers;
        }
        std::ranges::sort(change.without);
        return change;
    }

    [[nodiscard]] std::vector<std::string> remediesOf(const Set& set) const
    {
        std::vector<std::string> remedies;
        for (const std::size_t each : set)
            std::ranges::copy(m_hypothesis.suspects[each].remedy, std::back_inserter(remedies));
        return remedies;
    }

    Service serviceWith(const Set& set)
    {
        const auto measured = measureService(m_hypothesis.symptom, m_reruns, changeOf(set, m_fork),
                                             remediesOf(set), m_hypothesis.timeout, m_progress);
        if (!measured)
            failure = measured.error();
        return measured ? *measured : Service();
    }

    // A fault or a missing rule of Raft itself is a cause, and no advice. Safety outranks the clients' convenience.
    // The no-op only adds a commit, which the outage of its election then waits for.
    bool harmsClients(const Set& set)
    {
        const Suspect& first = m_hypothesis.suspects[set.front()];
        if (!first.commands.empty() || (first.rule && rulesOf(RuleSet::Basic).isOn(*first.rule))
            || first.rule == Rule::NoOpAtTermStart || m_ofProgram != nullptr
            || m_hypothesis.symptom.kind == Symptom::Kind::Violation)
            return false;
        const Service control = m_control ? *m_control : m_control.emplace(serviceWith({}));
        const Service changed = serviceWith(set);
        if (isOfRemedies() && !costly && changed.inOutages > control.inOutages && !changed.endsInOutage)
            costly = {set, changed.inOutages - control.inOutages};
        // A phase must be a third shorter. That is no help if the next one takes half of the gain back.
        const Duration gain =
            m_hypothesis.symptom.kind == Symptom::Kind::LongPhase ? lasts({}, m_fork) / 6 : Duration();
        return changed.inOutages + gain > control.inOutages || changed.writes < control.writes;
    }

    [[nodiscard]] Duration mostIfCured(Duration control) const
    {
        return m_hypothesis.symptom.kind == Symptom::Kind::LongPhase ? 2 * control / 3 : control / 2;
    }

    // The control forks at the same event, because the Lab repeats a live run only roughly from there on.
    bool cures(const Set& set, std::uint64_t fork, std::uint64_t luck = 0)
    {
        const Duration control = lasts({}, fork, luck);
        return !set.empty() && control > m_hypothesis.symptom.tolerated
            && lasts(set, fork, luck) <= mostIfCured(control) && !failure;
    }

    // Any setting makes the nodes draw other timeouts, which alone shortens an unlucky election. So the setting must
    // also beat the unchanged runs that only draw others.
    bool isLuckySetting(const Set& set)
    {
        constexpr std::uint64_t throws = 4;
        const Symptom& symptom = m_hypothesis.symptom;
        const bool isOfElections = symptom.kind == Symptom::Kind::NoCommits
            || (symptom.kind == Symptom::Kind::LongPhase
                && symptom.phase == raft::index::Wait::Kind::Election);
        if (!isOfElections || !m_hypothesis.suspects[set.front()].isSetting() || m_ofProgram != nullptr)
            return false;
        for (std::uint64_t luck = 1; luck <= throws; ++luck) {
            if (lasts(set, m_fork) > mostIfCured(lasts({}, m_fork, luck)))
                return true;
        }
        return false;
    }

    // Each suspect that is enough alone, and then those of the others that are enough together.
    std::vector<Set> curingSets()
    {
        std::vector<Set> found;
        Set rest;
        for (std::size_t each = 0; each < m_hypothesis.suspects.size(); ++each) {
            if (cures({each}, m_fork))
                found.push_back({each});
            else if (!m_hypothesis.suspects[each].isSetting()
                     || m_hypothesis.symptom.kind == Symptom::Kind::Violation)
                rest.push_back(each);
        }
        dropLuckyOnes(found);
        if (isOfRemedies()) // One that only just helps is the last choice.
            std::ranges::stable_partition(
                found, [this](const Set& set) { return 4 * lasts(set, m_fork) <= lasts({}, m_fork); });
        if (const Set together = isOfRemedies() && !found.empty() ? Set() : cureAmong(rest);
            !together.empty())
            found.push_back(isOfRemedies() ? smallest(together)
                                           : withReplacements(smallest(together), together));
        return found;
    }

    // Leaving out even one lost packet can make an election end otherwise. If some of several causes also hold with
    // other luck, the rest were chance.
    void dropLuckyOnes(std::vector<Set>& found)
    {
        const auto isOfCommands = [this](const Set& set) {
            return !m_hypothesis.suspects[set.front()].commands.empty();
        };
        if (m_ofProgram != nullptr || std::ranges::count_if(found, isOfCommands) < 2)
            return;
        std::vector<Set> kept = found;
        std::erase_if(kept, [&](const Set& set) { return isOfCommands(set) && !cures(set, m_fork, 1); });
        if (std::ranges::any_of(kept, isOfCommands))
            found = kept;
    }

    // One of the changes may do harm: a membership change that is left out is never completed.
    Set cureAmong(const Set& set)
    {
        // The cluster elected a leader in spite of the faults from before the fork, so the later ones are tried first.
        Set later = set;
        std::erase_if(later, [this](std::size_t each) {
            const std::vector<std::uint64_t>& commands = m_hypothesis.suspects[each].commands;
            return !commands.empty() && commands.back() <= m_fork;
        });
        if (cures(later, m_fork))
            return later;
        if (cures(set, m_fork))
            return set;
        const auto harmful =
            std::ranges::find_if(set, [&](std::size_t each) { return cures(without(set, each), m_fork); });
        return harmful != set.end() ? without(set, *harmful) : Set();
    }

    Set smallest(const Set& set)
    {
        for (std::size_t i = set.size(); i-- > 0;) {
            if (const Set fewer = without(set, set[i]); cures(fewer, m_fork))
                return smallest(fewer); // A change that was needed beside this one may no longer be.
        }
        return set;
    }

    // Of four crashes, any two may have to go. Each that can replace another in the smallest set is a cause too.
    Set withReplacements(const Set& smallest, Set candidates)
    {
        std::erase_if(candidates, [&](std::size_t each) {
            return !std::ranges::contains(smallest, each)
                && std::ranges::none_of(smallest, [&](std::size_t replaced) {
                       Set other = smallest;
                       std::ranges::replace(other, replaced, each);
                       return cures(other, m_fork);
                   });
        });
        return cures(candidates, m_fork) ? candidates : smallest;
    }

    // An experiment in which the faults never happen is plainer than one that heals them, if it cures the symptom too.
    Proof::Cure fromTheStart(const Set& set)
    {
        const cluster::RunChange change = changeOf(set, m_fork);
        const std::uint64_t start =
            change.without.empty() ? m_fork : std::min(m_fork, change.without.front() - 1);
        return {set, start >= m_hypothesis.earliest && cures(set, start) ? changeOf(set, start) : change};
    }

    const Hypothesis& m_hypothesis;
    Reruns& m_reruns;
    const std::function<bool(double)>& m_progress;
    const cluster::LabOptions* m_ofProgram;
    std::uint64_t m_fork;
    std::optional<Service> m_control;
    std::map<std::tuple<Set, std::uint64_t, std::uint64_t>, Duration> m_known;
};

// The search for a violation checks the whole run each time, and a program runs again from its start.
std::uint64_t eventsPerExperiment(const Hypothesis& hypothesis, const TraceStore& run, bool isOfProgram)
{
    const bool isWhole = isOfProgram || hypothesis.symptom.kind == Symptom::Kind::Violation;
    const std::uint64_t end = run.firstAtOrAfter(hypothesis.symptom.until);
    return isWhole ? end : end - std::min(end, hypothesis.fork);
}

Prover proverWith(Reruns checkpoints)
{
    using Tried = std::pair<Hypothesis, Proof>;
    return [reruns = std::move(checkpoints),
            known = std::vector<Tried>()](const Hypothesis& hypothesis) mutable {
        const auto found = std::ranges::find(known, hypothesis, &Tried::first);
        return found != known.end()
            ? found->second
            : known.emplace_back(hypothesis, prove(hypothesis, reruns).value_or(Proof())).second;
    };
}

} // namespace

bool Hypothesis::isSimilar(const Hypothesis& other) const
{
    const auto key = [](const Hypothesis& hypothesis) {
        const Symptom& of = hypothesis.symptom;
        return std::tie(of.kind, of.node, of.peer, of.index, of.term, of.event, hypothesis.suspects,
                        hypothesis.lastCommand);
    };
    return key(*this) == key(other)
        && period.value_or(PeriodTest()).deadline == other.period.value_or(PeriodTest()).deadline;
}

Proof unrepeatable()
{
    return {{}, Tr::tr("No cause is named, because the Lab cannot repeat this run.")};
}

std::optional<Proof> prove(const Hypothesis& hypothesis, Reruns& reruns,
                           const std::function<bool(double)>& progress, const cluster::LabOptions* ofProgram)
{
    const Header& header = reruns.run().header();
    if (!header.knows(Known::Inputs) && ofProgram == nullptr)
        return unrepeatable();
    if (eventsPerExperiment(hypothesis, reruns.run(), ofProgram != nullptr) > maxRepeatedEvents)
        return Proof{{}, Tr::tr("No cause is named, because this run is too long to repeat.")};
    if (hypothesis.period) {
        const auto verdicts = ofProgram != nullptr
            ? Error{"program"}
            : blamePeriod(hypothesis, *hypothesis.period, reruns, progress);
        if (!verdicts && verdicts.error().message.empty())
            return std::nullopt;
        return verdicts ? Proof{.verdicts = *verdicts} : unrepeatable();
    }
    CureSearch search(hypothesis, reruns, progress, ofProgram);
    Proof proof{search.search()};
    proof.costly = search.costly;
    if (search.failure && search.failure->message.empty())
        return std::nullopt;
    const bool isLive = header.mode == Mode::Live || (header.origin && header.origin->mode == Mode::Live);
    const bool isMissed =
        isLive && proof.cures.empty() && search.lasts({}, hypothesis.fork) == Duration::zero();
    return search.failure || isMissed ? unrepeatable() : proof;
}

Prover proverFor(const TraceStore& run)
{
    return proverWith(Reruns(run));
}

Prover proverFor(const History& history)
{
    return proverWith(Reruns(history));
}

} // namespace ui::why
