// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/periodblame.h"

#include "raftcore/analysis/why/proof.h"
#include "raftcore/analysis/why/reruns.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>

namespace ui::why {

using namespace raft;

namespace {

// The period is repeated until its mean harm is known to an eighth, within these limits.
constexpr std::size_t minRepetitions = 6, maxRepetitions = 60;
constexpr double wantedPrecision = 0.125;
constexpr std::uint64_t maxEventsPerVariant = 600'000; // Beyond minRepetitions, a busy cluster gets fewer.

// Shares of the harm that all faults do together.
constexpr double nearlyAllHarm = 0.9, mostOfHarm = 0.75, partOfHarm = 0.25;
// A difference counts if it is this many standard errors. A mere part needs more, since many are tried.
constexpr double errorsForCause = 2, errorsForPart = 3;
constexpr double waitingNoiseUs = 2'000;

using Removed = unsigned; // one bit for each suspect
using Samples = std::vector<double>;

double meanOf(const Samples& samples)
{
    return std::accumulate(samples.begin(), samples.end(), 0.0) / static_cast<double>(samples.size());
}

double standardErrorOf(const Samples& samples)
{
    const double mean = meanOf(samples);
    double squares = 0;
    for (const double each : samples)
        squares += (each - mean) * (each - mean);
    return std::sqrt(squares / static_cast<double>(samples.size() * (samples.size() - 1)));
}

class PeriodLab {
public:
    PeriodLab(const Hypothesis& hypothesis, const PeriodTest& test, Reruns& reruns,
              const std::function<bool(double)>& progress)
        : m_hypothesis(&hypothesis)
        , m_test(&test)
        , m_reruns(&reruns)
        , m_progress(&progress)
        , m_all((1U << hypothesis.suspects.size()) - 1)
    { }

    Verdict judge(PeriodHarm harm)
    {
        chooseRepetitions(harm);
        const Symptom& period = m_hypothesis->symptom;
        Verdict verdict{harm,
                        Verdict::Kind::None,
                        period.from,
                        period.until,
                        m_repetitions,
                        meanOf(samplesOf(harm, 0)),
                        meanOf(samplesOf(harm, m_all))};
        for (std::size_t i = 0; i < m_hypothesis->suspects.size(); ++i)
            verdict.faults.push_back({m_hypothesis->suspects[i].commands, meanOf(samplesOf(harm, 1U << i))});
        const double ofFaults = verdict.asItWas - verdict.withoutAny;
        if (verdict.asItWas == 0 && harm != PeriodHarm::Waiting)
            verdict.kind = Verdict::Kind::NotAgain;
        else if (ofFaults >= partOfHarm * verdict.asItWas
                 && (harm != PeriodHarm::Waiting || ofFaults > waitingNoiseUs)
                 && shareBetween(harm, 0, m_all, errorsForCause) > 0)
            findCulprits(verdict);
        return verdict;
    }

    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }

private:
    using Role = Verdict::Fault::Role;

    // Each harm has its own number, so that a deadline does not change the verdict on an outage.
    void chooseRepetitions(PeriodHarm harm)
    {
        const std::uint64_t events = m_reruns->run().firstAtOrAfter(m_test->end) - m_hypothesis->fork + 1;
        const auto isPrecise = [&] {
            const Samples samples = samplesOf(harm, 0);
            const double mean = meanOf(samples);
            return (mean > 0 || harm == PeriodHarm::Waiting)
                && standardErrorOf(samples) <= wantedPrecision * mean;
        };
        m_repetitions = minRepetitions;
        while (!m_failure
               && m_repetitions < std::min<std::uint64_t>(maxRepetitions, maxEventsPerVariant / events)
               && !isPrecise())
            m_repetitions += minRepetitions;
    }

    Samples samplesOf(PeriodHarm harm, Removed removed)
    {
        std::vector<raft::index::Figures>& played = m_played[removed];
        while (played.size() < m_repetitions)
            played.push_back(m_failure ? raft::index::Figures() : play(removed, played.size() + 1));
        Samples samples(m_repetitions);
        std::ranges::transform(std::span(played).first(m_repetitions), samples.begin(),
                               [harm](const auto& each) { return amountOf(harm, each); });
        return samples;
    }

    raft::index::Figures play(Removed removed, std::uint64_t seed)
    {
        cluster::RunChange change{m_hypothesis->fork, m_hypothesis->lastCommand, m_test->omitted};
        for (std::size_t i = 0; i < m_hypothesis->suspects.size(); ++i) {
            if ((removed >> i & 1U) != 0)
                std::ranges::copy(m_hypothesis->suspects[i].commands, std::back_inserter(change.without));
        }
        std::ranges::sort(change.without);
        Result<Rerun> rerun = m_reruns->play(change, m_test->end, *m_progress, {m_test->luckFrom, seed});
        if (!rerun) {
            m_failure = rerun.error();
            return {};
        }
        const Symptom& period = m_hypothesis->symptom;
        return figuresOf(rerun->timeline(), period.from, period.until, m_test->end, m_test->deadline);
    }

    // How much of the faults' harm one variant has more than another, or 0 if that may be luck. The variants share
    // their seeds, so each repetition is compared with its twin.
    double shareBetween(PeriodHarm harm, Removed worse, Removed better, double errors)
    {
        Samples differences = samplesOf(harm, worse);
        std::ranges::transform(differences, samplesOf(harm, better), differences.begin(), std::minus());
        const double mean = meanOf(differences);
        if (mean <= errors * standardErrorOf(differences))
            return 0;
        return mean / (meanOf(samplesOf(harm, 0)) - meanOf(samplesOf(harm, m_all)));
    }

    // Gives the role to each bystander that passes, and counts them.
    static std::size_t assign(Verdict& verdict, Role role, const std::function<bool(Removed)>& passes)
    {
        std::size_t count = 0;
        for (std::size_t i = 0; i < verdict.faults.size(); ++i) {
            if (verdict.faults[i].role == Role::Bystander && passes(1U << i)) {
                verdict.faults[i].role = role;
                ++count;
            }
        }
        return count;
    }

    void findCulprits(Verdict& verdict)
    {
        using enum Verdict::Kind;
        const PeriodHarm harm = verdict.harm;
        const auto goesWithout = [&](Removed removed) {
            return shareBetween(harm, 0, removed, errorsForCause) >= mostOfHarm;
        };
        const auto isEnoughAlone = [&](Removed one) {
            return shareBetween(harm, m_all & ~one, m_all, errorsForCause) >= mostOfHarm;
        };
        const auto addsPart = [&](Removed one) {
            return shareBetween(harm, 0, one, errorsForPart) >= partOfHarm;
        };

        // A crash causes an outage even if a slow network makes it five times as long, so the clearest causes go first.
        Removed needed = 0;
        std::size_t count = 0;
        for (const double share : {nearlyAllHarm, mostOfHarm}) {
            const auto isNeeded = [&](Removed one) {
                needed |= shareBetween(harm, 0, one, errorsForCause) >= share ? one : 0;
                return (needed & one) != 0;
            };
            count = count > 0 ? count : assign(verdict, Role::Culprit, isNeeded);
        }
        if (count > 0) {
            const bool hasHelpers = assign(verdict, Role::Worsens, addsPart) > 0;
            const bool isWeakAlone = count == 1 && !hasHelpers
                && meanOf(samplesOf(harm, m_all & ~needed)) - verdict.withoutAny
                    < partOfHarm * (verdict.asItWas - verdict.withoutAny);
            verdict.kind = count > 1 ? Together : isWeakAlone ? WithOthers : One;
            return;
        }
        // A fault that would do a little alone, but adds nothing to the others, is not named.
        if (const std::size_t enough = assign(verdict, Role::Culprit, isEnoughAlone); enough > 0) {
            assign(verdict, Role::Worsens, addsPart);
            verdict.kind = enough > 1 ? Either : One;
            return;
        }
        verdict.kind = Shared;
        if (assign(verdict, Role::Culprit, addsPart) > 1)
            return;
        // The older faults are given back first, so that the newer ones remain.
        Removed removed = m_all;
        for (std::size_t i = 0; i < verdict.faults.size(); ++i) {
            const bool isNeeded = !goesWithout(removed & ~(1U << i));
            verdict.faults[i].role = isNeeded ? Role::Culprit : Role::Bystander;
            removed &= isNeeded ? m_all : ~(1U << i);
        }
        verdict.kind = Several;
    }

    const Hypothesis* m_hypothesis;
    const PeriodTest* m_test;
    Reruns* m_reruns;
    const std::function<bool(double)>* m_progress;
    Removed m_all;
    std::size_t m_repetitions = minRepetitions;
    std::map<Removed, std::vector<raft::index::Figures>> m_played;
    std::optional<Error> m_failure;
};

} // namespace

double amountOf(PeriodHarm harm, const raft::index::Figures& figures)
{
    if (harm == PeriodHarm::Unserved)
        return static_cast<double>(figures.unserved());
    return static_cast<double>(
        (harm == PeriodHarm::NoCommits ? figures.withoutCommits : figures.mean.value_or(Duration())).count());
}

std::vector<std::uint64_t> Verdict::commandsOf(Fault::Role role) const
{
    std::vector<std::uint64_t> commands;
    for (const Fault& fault : faults) {
        if (fault.role == role)
            commands.append_range(fault.commands);
    }
    return commands;
}

Result<std::vector<Verdict>> blamePeriod(const Hypothesis& hypothesis, const PeriodTest& test, Reruns& reruns,
                                         const std::function<bool(double)>& progress)
{
    PeriodLab lab(hypothesis, test, reruns, progress);
    std::vector<Verdict> verdicts;
    for (const PeriodHarm harm : test.harms) {
        Verdict verdict = lab.judge(harm);
        // An outage makes requests wait, which needs no sentence of its own.
        const std::vector<std::uint64_t> culprits = verdict.commandsOf(Verdict::Fault::Role::Culprit);
        if (harm != PeriodHarm::Waiting || verdicts.empty()
            || (!culprits.empty() && culprits != verdicts.front().commandsOf(Verdict::Fault::Role::Culprit)))
            verdicts.push_back(std::move(verdict));
    }
    if (const std::optional<Error>& failure = lab.failure())
        return *failure;
    return verdicts;
}

} // namespace ui::why
