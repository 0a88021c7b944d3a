// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/startingdisks.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/evidence.h"

#include <algorithm>

namespace raft::odds {

using trace::NodeState;

namespace {

constexpr Index shortLog(8); // It is copied whole, so that a learner recognizes it.

// The last index up to which a log equals the leader's, or 0 if the leader has compacted that part.
Index commonIndex(const Log& log, const Log& leaders)
{
    const Index base = std::max(log.baseIndex(), leaders.baseIndex());
    for (std::uint64_t at = std::min(log.lastIndex(), leaders.lastIndex()).value();
         at > 0 && at >= base.value(); --at) {
        if (log.termAt(Index(at)) == leaders.termAt(Index(at)))
            return Index(at);
    }
    return {};
}

EntryPtr entryOf(Term term, EntryType type, std::string data = {})
{
    Entry entry;
    entry.term = std::max(term, Term(1));
    entry.type = type;
    entry.data = std::move(data);
    return std::make_shared<const Entry>(std::move(entry));
}

// The clients and sessions of the user's run do not exist in a repetition. The entry keeps about its size.
EntryPtr inherited(Entry entry, Index at)
{
    if (entry.type == EntryType::Session)
        return entryOf(entry.term, EntryType::NoOp);
    if (!entry.client.empty()) {
        entry.client = "before";
        entry.serial = at.value();
    }
    entry.more = 0;
    entry.session = {};
    entry.acknowledged = 0;
    return std::make_shared<const Entry>(std::move(entry));
}

class DiskMaker {
public:
    DiskMaker(const Moments& moments, const index::Timeline& timeline)
        : m_moments(&moments)
        , m_timeline(&timeline)
        , m_leader(moments.start.leader())
        , m_judge(moments.start)
        , m_oldMembers(m_leader->configuration)
        , m_cut(m_leader->commitIndex)
    { }

    Result<StartingDisks> make()
    {
        for (const NodeState& node : m_moments->start.nodes) {
            if (const Text lost = takesPart(node.id) ? checkState(node) : Text(); !lost.isEmpty())
                return cannotCarryOver(lost);
        }
        for (const NodeId& id : nodesThatCatchUp()) {
            m_cut = std::min(m_cut, commonIndexOf(id));
            if (m_cut < m_leader->log.baseIndex())
                return cannotCarryOver(Tr::tr("the snapshot that %1 needs").arg(ui::text::of(id)));
        }
        if (m_cut <= shortLog && m_leader->log.baseIndex().isZero())
            m_cut = {};
        StartingDisks made{.leader = {m_leader->id}};
        for (const NodeId& id : cluster::numberedNodes(m_moments->start.nodes.size())) {
            made.disks.emplace(id, diskOf(*m_moments->start.node(id)));
            made.leader.nextIndex.push_back(nextIndexOf(id));
        }
        return made;
    }

private:
    // Whether a node is in touch with the leader at one of the moments, or else with a majority.
    [[nodiscard]] bool takesPart(const NodeId& id) const
    {
        const auto isInTouch = [&id](const trace::ClusterState& state) {
            const NodeState* leader = state.leader();
            const NodeState* node = state.node(id);
            const index::Judge judge(state);
            if (leader != nullptr && index::canCommit(state, *leader))
                return judge.acknowledges(id, leader->id).obstacle <= index::Obstacle::LostDisk;
            return ui::why::isRunning(node) && (node->hasLostDisk() || judge.reachesMajority(*node));
        };
        return isInTouch(m_moments->start) || isInTouch(m_moments->before) || isInTouch(m_moments->end);
    }

    [[nodiscard]] bool wasWiped(const NodeId& id, std::uint64_t from, std::uint64_t to) const
    {
        return std::ranges::any_of(m_timeline->faults(), [&](const index::FaultSpan& span) {
            return span.began > from && span.began <= to
                && span.fault == trace::Fault(trace::fault::Wipe{id});
        });
    }

    // Returns what a disk cannot hold of this node, if anything.
    Text checkState(const NodeState& node)
    {
        const Text name = ui::text::of(node.id);
        if (node.hasLostDisk()
            || (!node.up && node.disk.log.lastIndex().isZero() && wasWiped(node.id, 0, m_moments->start.n)))
            return Tr::tr("the recovery of %1 from its lost disk").arg(name);
        if (const index::Obstacle obstacle = m_judge.acknowledges(node.id, m_leader->id).obstacle;
            obstacle == index::Obstacle::OtherCommits || obstacle == index::Obstacle::KeepsCommits)
            return Tr::tr("the conflicting commits of %1").arg(name);
        if (ui::why::leads(&node) && &node != m_leader && !m_judge.reaches(m_leader->id, node.id))
            return Tr::tr("%1 as the leader of an older term").arg(name);
        // A node that has missed its own removal still campaigns (dissertation §4.2.3).
        if (!node.configuration.voters.empty() && node.configuration != m_leader->configuration) {
            if (m_oldMembers != m_leader->configuration && m_oldMembers != node.configuration)
                return Tr::tr("the outdated members that %1 knows").arg(name);
            m_oldMembers = node.configuration;
        }
        return {};
    }

    [[nodiscard]] Index commonIndexIn(const trace::ClusterState& state, const NodeId& id) const
    {
        const NodeState* node = state.node(id);
        return node != nullptr ? commonIndex(node->up ? node->log : node->disk.log, m_leader->log) : Index();
    }

    [[nodiscard]] Index commonIndexOf(const NodeId& id) const
    {
        return wasWiped(id, m_moments->start.n, m_moments->end.n) ? Index()
                                                                  : commonIndexIn(m_moments->start, id);
    }

    // The length of a node's backlog matters if it is still working on it at the incident, or a majority needs it later.
    [[nodiscard]] std::vector<NodeId> nodesThatCatchUp() const
    {
        const trace::ClusterState& end = m_moments->end;
        std::vector<NodeId> behind;
        for (const NodeState& node : end.nodes) {
            const bool hasCaughtUp = commonIndexIn(m_moments->before, node.id) >= m_cut
                && !wasWiped(node.id, m_moments->before.n, end.n);
            if (commonIndexOf(node.id) < m_cut && !hasCaughtUp && takesPart(node.id)
                && end.members()->isMember(node.id))
                behind.push_back(node.id);
        }
        if (!behind.empty() && index::Judge(end).survivesLossOf(behind, end) != index::Ruling::No) {
            const index::Judge judge(m_moments->before);
            std::erase_if(behind, [&](const NodeId& id) {
                return !judge.acknowledges(id, m_leader->id).counts()
                    || wasWiped(id, m_moments->before.n, end.n);
            });
        }
        return behind;
    }

    // In a fresh Lab, all nodes vote until their logs say otherwise.
    [[nodiscard]] bool areAllVoters() const
    {
        return m_oldMembers == m_leader->configuration
            && m_oldMembers == Configuration::ofVoters(cluster::numberedNodes(m_moments->start.nodes.size()));
    }

    [[nodiscard]] EntryPtr entryWith(const Configuration& members, Term term) const
    {
        return areAllVoters() ? entryOf(term, EntryType::NoOp)
                              : entryOf(term, EntryType::Configuration, encodeConfiguration(members));
    }

    [[nodiscard]] Restored diskOf(const NodeState& node) const
    {
        const Log& leaders = m_leader->log;
        const Log& own = node.up ? node.log : node.disk.log;
        Restored disk;
        disk.currentTerm = std::max(node.currentTerm, Term(1));
        disk.votedFor = node.votedFor;
        if (m_judge.reaches(m_leader->id, node.id)
            && node.currentTerm > m_leader->currentTerm) { // That timeout was luck.
            disk.currentTerm = m_leader->currentTerm;
            disk.votedFor = m_leader->id;
        }
        if (!areAllVoters())
            disk.log.append(entryWith(m_oldMembers, Term(1)));
        const Index common = commonIndex(own, leaders);
        if (common < m_cut)
            return disk;
        const bool hasChanged = m_leader->configurationIndex <= m_cut;
        if (!m_cut.isZero())
            disk.log.append(entryWith(hasChanged ? m_leader->configuration : m_oldMembers,
                                      leaders.termAt(m_cut).value_or(Term())));
        for (Index at = m_cut.next(); at <= common || own.contains(at); at = at.next())
            disk.log.append(inherited(*(at <= common ? leaders : own).at(at), at));
        // The leader appends a no-op when the repetition starts. That must not put a node behind that cannot get it.
        const bool getsNoOp = m_judge.acknowledges(node.id, m_leader->id).counts() || &node == m_leader;
        if (!getsNoOp && common == leaders.lastIndex()
            && m_moments->start.rulesOf(m_leader->id).isOn(Rule::NoOpAtTermStart)
            && own.lastTerm() == m_leader->currentTerm)
            disk.log.append(entryOf(m_leader->currentTerm, EntryType::NoOp));
        return disk;
    }

    // Without fast backtracking, it takes a round trip for each entry to find out where a log ends.
    [[nodiscard]] Index nextIndexOf(const NodeId& id) const
    {
        const auto known = std::ranges::find(m_leader->progress, id, &trace::ProgressView::peer);
        if (known == m_leader->progress.end())
            return {};
        const Index added((areAllVoters() ? 0U : 1U) + (m_cut.isZero() ? 0U : 1U));
        return added + (std::max(known->next, m_cut).value() - m_cut.value());
    }

    const Moments* m_moments;
    const index::Timeline* m_timeline;
    const NodeState* m_leader;
    index::Judge m_judge;
    Configuration m_oldMembers; // of the nodes that lack the entry at m_cut
    Index m_cut;                // The entries up to here are left out.
};

} // namespace

Result<StartingDisks> startingDisks(const Moments& moments, const index::Timeline& timeline)
{
    return DiskMaker(moments, timeline).make();
}

} // namespace raft::odds
