// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/proof.h"

#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/programruns.h"

#include <algorithm>

namespace ui::why {

using namespace raft;

namespace {

constexpr std::uint64_t mostEvents = 3'000'000; // Each experiment repeats them.

using Set = std::vector<std::size_t>; // positions among the suspicions

Set without(Set set, std::size_t member)
{
    std::erase(set, member);
    return set;
}

// All experiments of one search fork at the same event, so that one unchanged run serves as their control.
class CauseSearch {
public:
    CauseSearch(const Claim& claim, const trace::TraceStore& run, const std::function<bool(double)>& progress,
                const cluster::LabOptions* ofProgram)
        : m_claim(claim)
        , m_run(run)
        , m_progress(progress)
        , m_ofProgram(ofProgram)
    { }

    // Returns false if the symptom does not show in the control.
    bool search(const Set& candidates, std::uint64_t rulesFrom)
    {
        forkBefore(candidates, rulesFrom);
        if (m_control == Duration::zero())
            return false;
        Set rest;
        for (const std::size_t each : candidates) {
            if (m_claim.suspicions[each].isLikely && cures({each}))
                causes.push_back({{each}, changeOf({each})});
            else
                rest.push_back(each);
        }
        // What remains unnamed must not be needed for the symptom.
        for (Set cure = cureAmong(rest); !cure.empty() && findJointCauses(cure); cure = cureAmong(rest))
            std::erase_if(rest, [this](std::size_t each) { return isNamed(each); });
        return true;
    }

    // The same cause, with an experiment in which its faults never happen, if that cures the symptom too.
    Proof::Cause fromTheStart(const Proof::Cause& cause)
    {
        forkBefore(cause.suspicions, m_claim.rulesFrom);
        return m_control != Duration::zero() && cures(cause.suspicions)
            ? Proof::Cause{cause.suspicions, changeOf(cause.suspicions)}
            : cause;
    }

    std::vector<Proof::Cause> causes;
    std::optional<Error> failure;

private:
    void forkBefore(const Set& candidates, std::uint64_t rulesFrom)
    {
        std::uint64_t fork = m_run.size();
        for (const std::size_t each : candidates) {
            const Suspicion& suspicion = m_claim.suspicions[each];
            fork =
                std::min(fork, suspicion.isSetting() ? rulesFrom : std::ranges::min(suspicion.commands) - 1);
        }
        m_fork = m_claim.standsAt != 0 ? m_claim.standsAt : fork;
        m_known.clear();
        m_control = lasts({});
    }

    [[nodiscard]] cluster::RunChange changeOf(const Set& set) const
    {
        cluster::RunChange change{m_fork, m_claim.lastCommand};
        for (const std::size_t each : set) {
            const Suspicion& suspicion = m_claim.suspicions[each];
            change.without.insert(change.without.end(), suspicion.commands.begin(), suspicion.commands.end());
            if (suspicion.rule)
                change.with.push_back(*suspicion.rule);
            cluster::TimerChange& timers = change.timers;
            timers = {std::max(timers.heartbeat, suspicion.timers.heartbeat),
                      std::max(timers.electionMin, suspicion.timers.electionMin),
                      std::max(timers.electionMax, suspicion.timers.electionMax)};
        }
        return change;
    }

    Duration lasts(Set set)
    {
        std::ranges::sort(set);
        if (!failure && !m_known.contains(set)) {
            const Result<Duration> measured = m_ofProgram != nullptr
                ? measureProgram(m_claim.symptom, m_run, *m_ofProgram, changeOf(set), m_progress)
                : measure(m_claim.symptom, m_run, changeOf(set), m_progress);
            if (measured)
                m_known.emplace(set, *measured);
            else
                failure = measured.error();
        }
        return failure ? m_control : m_known.at(set);
    }

    bool cures(const Set& set) { return !set.empty() && 2 * lasts(set) <= m_control; }

    // Healing can also do harm: a removed node that is no longer cut off disrupts the others. So if all changes
    // together are no cure, this leaves out the unlikely ones, and then each of those in turn.
    Set cureAmong(const Set& set)
    {
        Set likely = set;
        std::erase_if(likely, [this](std::size_t each) { return !m_claim.suspicions[each].isLikely; });
        std::vector<Set> tries{set, likely};
        for (const std::size_t each : set) {
            if (m_claim.standsAt != 0 && causes.empty() && !m_claim.suspicions[each].isLikely)
                tries.push_back(without(set, each));
        }
        const auto found = std::ranges::find_if(tries, [this](const Set& each) { return cures(each); });
        return found != tries.end() ? *found : Set();
    }

    // The unlikely ones are listed last, so they are dropped first.
    Set smallest(Set set)
    {
        for (std::size_t i = set.size(); i-- > 0;) {
            if (const Set fewer = without(set, set[i]); cures(fewer))
                set = fewer;
        }
        return set;
    }

    [[nodiscard]] bool isNamed(std::size_t suspicion) const
    {
        return std::ranges::any_of(causes, [&](const Proof::Cause& cause) {
            return std::ranges::count(cause.suspicions, suspicion) > 0;
        });
    }

    // Of four cut links, any two may be needed. Each that can replace another in the smallest set is a cause too.
    bool findJointCauses(const Set& candidates)
    {
        const auto isLikely = [this](std::size_t each) { return m_claim.suspicions[each].isLikely; };
        const Set first = smallest(candidates);
        // Any change can make a run take another course by chance, but chance does not end a standstill.
        if (!(m_claim.standsAt != 0 && m_claim.isStandstill) && std::ranges::none_of(first, isLikely))
            return false;
        causes.push_back({first, changeOf(first)});
        for (const std::size_t each : candidates) {
            for (std::size_t replaced = first.size(); replaced-- > 0 && isLikely(each) && !isNamed(each);) {
                Set other = first;
                other[replaced] = each;
                if (cures(other) && smallest(other) == other)
                    causes.push_back({other, changeOf(other)});
            }
        }
        return true;
    }

    const Claim& m_claim;
    const trace::TraceStore& m_run;
    const std::function<bool(double)>& m_progress;
    const cluster::LabOptions* m_ofProgram;
    std::uint64_t m_fork = 0;
    Duration m_control{};
    std::map<Set, Duration> m_known;
};

} // namespace

bool Claim::isSimilar(const Claim& other) const
{
    const auto key = [](const Claim& claim) {
        const Symptom& of = claim.symptom;
        return std::tie(of.kind, of.node, of.index, of.term, of.event, claim.suspicions, claim.lastCommand,
                        claim.isStandstill);
    };
    return key(*this) == key(other);
}

std::optional<Proof> prove(const Claim& claim, const trace::TraceStore& run,
                           const std::function<bool(double)>& progress, const cluster::LabOptions* ofProgram)
{
    const trace::Header& header = run.header();
    if (!header.knows(trace::Known::Inputs) && ofProgram == nullptr)
        return Proof{{}, Tr::tr("The cause is an estimate, because this run cannot be repeated in the Lab.")};
    if (run.firstAtOrAfter(claim.symptom.from) > mostEvents)
        return Proof{{}, Tr::tr("The cause is an estimate, because this run is too long to repeat.")};
    Set likely;
    Set all;
    for (std::size_t i = 0; i < claim.suspicions.size(); ++i) {
        all.push_back(i);
        if (claim.suspicions[i].isLikely)
            likely.push_back(i);
    }
    Claim past = claim;
    past.standsAt = 0;
    CauseSearch search(past, run, progress, ofProgram);
    // A run without a fault may have another leader and other members, and then says little about what holds up this
    // one. So faults that still act are first healed where the run stands.
    if (trace::Event event; ofProgram == nullptr && claim.standsAt != 0 && run.read(claim.standsAt, event)) {
        Claim present = claim;
        if (claim.symptom.kind == Symptom::Kind::NoLeader) {
            constexpr int patience =
                3; // The election still lies ahead, and a few split votes must not decide.
            present.symptom.from = event.t;
            present.symptom.until = event.t + patience * (claim.symptom.until - event.t);
        }
        CauseSearch healing(present, run, progress, nullptr);
        healing.search(all, 0);
        Proof proof;
        for (const Proof::Cause& cause : healing.causes)
            proof.causes.push_back(search.fromTheStart(cause));
        if (healing.failure)
            search.failure = healing.failure;
        if (!search.failure && !proof.causes.empty())
            return proof;
    }
    const bool isRepeated = search.search(likely, claim.rulesFrom);
    // A late fork keeps the runs close, but the damage behind a violation can be as old as the run.
    const bool isViolation = claim.symptom.kind == Symptom::Kind::Violation && ofProgram == nullptr;
    const bool isRepeatedWhole = isRepeated && search.causes.empty() && (all != likely || isViolation)
        ? search.search(all, isViolation ? 0 : claim.rulesFrom)
        : isRepeated;
    if (search.failure && search.failure->message.empty())
        return std::nullopt;
    if (search.failure)
        return Proof{{}, Tr::tr("The cause is an estimate, because this run cannot be repeated in the Lab.")};
    const bool isLive =
        header.mode == trace::Mode::Live || (header.origin && header.origin->mode == trace::Mode::Live);
    if (!isRepeatedWhole && isLive)
        return Proof{
            {},
            Tr::tr(
                "The cause is an estimate, because the Lab does not repeat this live run closely enough.")};
    return Proof{std::move(search.causes), {}};
}

Prover proverFor(const trace::TraceStore& run)
{
    return [&run, known = std::vector<std::pair<Claim, Proof>>()](const Claim& claim) mutable {
        const auto found = std::ranges::find(known, claim, &std::pair<Claim, Proof>::first);
        return found != known.end() ? found->second
                                    : known.emplace_back(claim, prove(claim, run).value_or(Proof())).second;
    };
}

} // namespace ui::why
