// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/shrink.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/soak/chance.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace raft::soak {

namespace {

class Shrinker {
public:
    Shrinker(const Case& of, const Found& found, const Goal* goal, std::uint64_t mostTries,
             const std::function<bool(std::uint64_t, std::size_t)>& progress)
        : m_best(of), m_found(found), m_goal(goal), m_mostTries(mostTries), m_progress(progress)
    {
    }

    Shrunk run()
    {
        (void)cutOffTheEnd();
        (void)dropOperations();
        (void)pinTimeouts();
        makeSmaller();
        if (pinTimeouts())
            makeSmaller();
        if (nameThePackets())
            makeSmaller();
        return Shrunk{std::move(m_best), std::move(m_outcome), m_tries};
    }

private:
    static constexpr Duration shortest{10'000}; // of a first phase
    static constexpr std::size_t few = 12; // operations that a person reads; of many, most gaps are no gaps
    static constexpr std::size_t mostNamed = 3; // packets instead of a chance; more say less than it

    void makeSmaller()
    {
        for (bool better = true; better && !m_isOver;) {
            better = dropOperations();
            better = dropNodes() || better;
            better = dropWithOtherCoins() || better;
            better = simplify() || better;
            better = closeGaps() || better;
            better = cutOffTheEnd() || better;
            better = healSooner() || better;
        }
    }

    // Takes the candidate's place if it still shows the same.
    bool isTaken(Case candidate)
    {
        if (m_isOver)
            return false;
        ++m_tries;
        m_isOver = m_tries >= m_mostTries || (m_progress && !m_progress(m_tries, m_best.operations.size()));
        Outcome outcome = soak::run(candidate, m_goal);
        if (!outcome.found || outcome.found->what != m_found.what || outcome.found->code != m_found.code)
            return false;
        m_best = std::move(candidate);
        m_found = *outcome.found;
        m_outcome = std::move(outcome);
        return true;
    }

    // Nothing matters that would happen after it was seen.
    bool cutOffTheEnd()
    {
        if (m_found.at >= m_best.length && m_best.isHealed)
            return false; // it was seen in the second phase
        Case candidate = m_best;
        candidate.length = std::min(candidate.length, m_found.at + Duration(1));
        std::erase_if(candidate.operations, [&](const Operation& each) { return each.begin >= candidate.length; });
        if (candidate.length == m_best.length && candidate.operations.size() == m_best.operations.size())
            return false;
        return isTaken(std::move(candidate));
    }

    // Time in which nobody does anything: everything behind it comes sooner.
    bool closeGaps()
    {
        constexpr Duration least{50'000};
        if (m_best.operations.size() > few)
            return false;
        std::stable_sort(m_best.operations.begin(), m_best.operations.end(), [](const Operation& a, const Operation& b) { return a.begin < b.begin; });
        bool any = false;
        for (std::size_t k = 0; k < m_best.operations.size() && !m_isOver; ++k) {
            const Time before = k == 0 ? Time{} : m_best.operations[k - 1].begin;
            for (Duration sooner = m_best.operations[k].begin - before; sooner >= least; sooner /= 2) {
                if (isTaken(soonerFrom(k, sooner))) {
                    any = true;
                    break;
                }
            }
        }
        return any;
    }
    Case soonerFrom(std::size_t first, Duration sooner) const
    {
        Case candidate = m_best;
        for (std::size_t k = first; k < candidate.operations.size(); ++k) {
            candidate.operations[k].begin -= sooner;
            candidate.operations[k].end = std::max(Time{}, candidate.operations[k].end - sooner);
        }
        // What they lead to need not come sooner by as much. What is too long is cut off later.
        candidate.length = std::min(candidate.length, candidate.length - sooner + 2 * candidate.lab.electionTimeoutMax);
        return candidate;
    }

    // Of what is seen in the second phase: the first one may end with its last operation, or sooner.
    bool healSooner()
    {
        if (m_found.at < m_best.length || !m_best.isHealed)
            return false;
        Time last{};
        for (const Operation& each : m_best.operations)
            last = std::max({last, each.begin, each.end});
        const Time enough = std::max<Time>(last + Duration(1), shortest);
        bool any = enough < m_best.length && isTaken(healedAt(enough));
        while (m_best.length > shortest && isTaken(healedAt(m_best.length / 2)))
            any = true;
        return any;
    }
    Case healedAt(Time length) const
    {
        Case candidate = m_best;
        candidate.length = length;
        std::erase_if(candidate.operations, [&](const Operation& each) { return each.begin >= length; });
        return candidate;
    }

    // Delta debugging: large parts first, then smaller ones.
    bool dropOperations()
    {
        bool any = false;
        for (std::size_t part = std::max<std::size_t>(1, m_best.operations.size() / 2);; part = std::max<std::size_t>(1, part / 2)) {
            bool dropped = false;
            for (std::size_t from = 0; from < m_best.operations.size() && !m_isOver;) {
                Case candidate = m_best;
                const std::size_t to = std::min(from + part, candidate.operations.size());
                candidate.operations.erase(candidate.operations.begin() + static_cast<std::ptrdiff_t>(from),
                                           candidate.operations.begin() + static_cast<std::ptrdiff_t>(to));
                if (isTaken(std::move(candidate)))
                    dropped = any = true;
                else
                    from += part;
            }
            if (m_isOver || (part == 1 && !dropped))
                return any;
        }
    }

    // With what is done to those that are gone.
    bool dropNodes()
    {
        for (std::size_t nodes = 1; nodes < m_best.lab.nodes && !m_isOver; ++nodes) {
            Case candidate = m_best;
            candidate.lab.nodes = nodes;
            candidate.lab.dataCenters.keepOnly(cluster::numberedNodes(nodes));
            std::erase_if(candidate.operations, [&](const Operation& each) { return namesNodeBeyond(each, nodes, m_best.lab.nodes); });
            if (isTaken(std::move(candidate)))
                return true;
        }
        return false;
    }
    static bool namesNodeBeyond(const Operation& operation, std::size_t kept, std::size_t all)
    {
        const std::string text = cluster::toJson(operation.deed);
        for (std::size_t number = kept + 1; number <= all; ++number) {
            if (text.contains('"' + std::string(NodeId::numbered(number).view()) + '"'))
                return true;
        }
        return false;
    }

    // What cannot be left out may only hold the timeouts in place that were drawn by chance: with others it goes.
    bool dropWithOtherCoins()
    {
        constexpr std::uint64_t seeds = 6;
        for (std::size_t k = 0; k < m_best.operations.size(); ++k) {
            for (std::uint64_t seed = 1; seed <= seeds && !m_isOver; ++seed) {
                Case candidate = m_best;
                candidate.operations.erase(candidate.operations.begin() + static_cast<std::ptrdiff_t>(k));
                candidate.lab.seed = seed;
                if (isTaken(std::move(candidate)))
                    return true;
            }
        }
        return false;
    }

    bool simplify()
    {
        bool any = false;
        if (m_best.lab.jitter > Duration::zero()) {
            Case candidate = m_best;
            candidate.lab.jitter = Duration::zero();
            any = isTaken(std::move(candidate)) || any;
        }
        for (std::size_t k = 0; k < m_best.operations.size() && !m_isOver; ++k) {
            if (!m_best.operations[k].undo)
                continue;
            Case candidate = m_best;
            candidate.operations[k].undo.reset();
            candidate.operations[k].end = Time{};
            if (isTaken(std::move(candidate)))
                any = true;
            else
                any = undoSooner(k) || any;
        }
        return any;
    }

    // Much of what happens may only hold the timeouts in place that were drawn by chance. Once they are said, it can go.
    bool pinTimeouts()
    {
        constexpr std::size_t least = 4;
        if (m_isOver || m_best.operations.size() <= least)
            return false;
        const std::size_t others = m_best.operations.size();
        Case candidate = m_best;
        candidate.operations.append_range(timeoutsDrawn(m_best, m_goal) | std::views::as_rvalue);
        const auto before = std::tuple(m_best, m_found, m_outcome);
        if (!isTaken(std::move(candidate)))
            return false;
        (void)dropOperations();
        if (m_best.operations.size() < others)
            return true;
        std::tie(m_best, m_found, m_outcome) = before;
        return false;
    }

    // “30 % of all packets are lost” becomes “this vote is lost”.
    bool nameThePackets()
    {
        using trace::PacketDeed;
        bool any = false;
        for (const PacketDeed deed : {PacketDeed::Drop, PacketDeed::Duplicate, PacketDeed::Corrupt, PacketDeed::Reorder})
            any = nameThePackets(deed) || any;
        return any;
    }
    bool nameThePackets(trace::PacketDeed deed)
    {
        Case candidate = m_best;
        if (m_isOver || std::erase_if(candidate.operations, [deed](const Operation& each) { return chanceOf(each) == deed; }) == 0)
            return false;
        const std::size_t others = candidate.operations.size();
        candidate.operations.append_range(packetsHit(m_best, deed, m_goal) | std::views::as_rvalue);
        const auto before = std::tuple(m_best, m_found, m_outcome);
        if (!isTaken(std::move(candidate)))
            return false;
        (void)dropOperations();
        if (m_best.operations.size() <= others + mostNamed)
            return true;
        std::tie(m_best, m_found, m_outcome) = before;
        return false;
    }

    bool undoSooner(std::size_t k)
    {
        constexpr Duration least{1'000};
        bool any = false;
        for (bool better = true; better && !m_isOver;) {
            const Operation& operation = m_best.operations[k];
            const Duration half = (operation.end - operation.begin) / 2;
            if (half < least)
                return any;
            Case candidate = m_best;
            candidate.operations[k].end = operation.begin + half;
            better = isTaken(std::move(candidate));
            any = any || better;
        }
        return any;
    }

    Case m_best;
    Found m_found;
    std::optional<Outcome> m_outcome;
    const Goal* m_goal;
    std::uint64_t m_mostTries, m_tries = 0;
    const std::function<bool(std::uint64_t, std::size_t)>& m_progress;
    bool m_isOver = false;
};

} // namespace

Shrunk shrink(const Case& of, const Found& found, const Goal* goal, std::uint64_t mostTries,
              const std::function<bool(std::uint64_t, std::size_t)>& progress)
{
    return Shrinker(of, found, goal, mostTries, progress).run();
}

} // namespace raft::soak
