// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/scenelabels.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/viewpoint.h"

#include <algorithm>

namespace ui::scene {

using raft::trace::ClientRequestView;
using raft::trace::ClusterState;
using raft::trace::NodeState;

namespace {

// Hands out the labels, in the order of their importance.
class Labeller {
public:
    Labeller(const ClusterState& state, const Viewing& viewing)
        : m_state(state)
        , m_viewing(viewing)
        , m_focus(viewing.focus.value_or(usualFocus(state)))
        , m_scene{m_focus, viewing.news}
    { }

    Scene finish() &&
    {
        addCards();
        if (m_viewing.votes)
            m_scene.seats = seatsOf(m_state);
        m_scene.arrows = arrowsOf(m_state, m_focus, m_viewing.isAsking);
        if (m_focus.packet && m_focus.source == Focus::Source::User)
            m_scene.describesPacket = take();
        addTermNews();
        addNodeNotes();
        if (m_viewing.header != nullptr)
            addLogLabels();
        addPacketNames();
        return std::move(m_scene);
    }

private:
    bool take(std::size_t limit = maxLabels)
    {
        if (m_used >= limit)
            return false;
        ++m_used;
        return true;
    }

    void addNotice(Notice::Kind kind, const Text& words, std::size_t limit)
    {
        if (!words.isEmpty() && take(limit))
            m_scene.notices.push_back({kind, words});
    }

    void addCards()
    {
        m_scene.frames = labelsOfFrames(m_state);
        m_scene.pairs = labelsOfPairs(m_state, m_viewing.usualDelay, m_viewing.playhead);
        m_used = std::min(m_scene.pairs.size(), maxCountedDelays);
        addNotice(Notice::Kind::Viewpoint, viewpointNotice(m_state, m_viewing.wayBack), maxLabels);
        addNotice(Notice::Kind::Violation, violationNotice(m_state), maxLabels);
        addNotice(Notice::Kind::RulesOff, m_viewing.rulesOff, maxLabels);
        addNotice(Notice::Kind::Members, jointNotice(m_state, m_viewing.progress), maxLabels);

        const std::vector<const ClientRequestView*> lesser = addRequests();
        addSides();
        addNotice(Notice::Kind::Machines, machinesNotice(m_state),
                  maxCardLabels + 1); // The loss has two rows.
        addNotice(Notice::Kind::Neutral, m_viewing.remark, maxCardLabels);
        for (const ClientRequestView* asked : lesser) {
            if (take(maxCardLabels))
                m_scene.requests.push_back(asked);
        }
    }

    // The card has the most important request that waits or has a fresh reply, or else the newest one. A reply that
    // is wrong, or may be, stays. Returns the other requests that are worth a row.
    std::vector<const ClientRequestView*> addRequests()
    {
        std::vector<const ClientRequestView*> lesser;
        if (!m_viewing.client)
            return lesser;
        const std::vector<const ClientRequestView*> requests = requestsOf(m_state, freshSince(m_viewing));
        const auto isNews = [this](const ClientRequestView* asked) {
            return !asked->response || asked->changedAt > freshSince(m_viewing) || isPlayedByMoves(m_state);
        };
        auto first = std::ranges::find_if(requests, isNews);
        if (first == requests.end())
            first = std::ranges::max_element(requests, {}, &ClientRequestView::answerEvent);
        for (const ClientRequestView* asked : requests) {
            const RequestLabel label = labelOf(*asked, m_state);
            if (asked == *first || label.showsLoss || label.mayBeStale) {
                if (take(maxCardLabels))
                    m_scene.requests.push_back(asked);
            } else if (isNews(asked)) {
                lesser.push_back(asked);
            }
        }
        return lesser;
    }

    void addSides()
    {
        for (Side& side : sidesOf(m_state)) {
            const SideStanding standing = standingOf(side, m_state);
            m_scene.sides.push_back({std::move(side), standing});
        }
        TextList said;
        // The delays take most of the cards' labels, so the majority gets one of the focus.
        const std::size_t limit = maxCardLabels + (m_scene.pairs.size() >= maxCountedDelays ? 1 : 0);
        for (const bool hasMajority : {true, false}) {
            for (auto& [nodes, standing] : m_scene.sides) {
                if (standing.hasMajority != hasMajority)
                    continue;
                if (!std::ranges::contains(said, standing.label) && take(hasMajority ? limit : maxCardLabels))
                    said.push_back(standing.label);
                else
                    standing.label = {};
            }
        }
    }

    // The focus on a candidate includes the nodes that have denied it their vote. That a node has voted for another can
    // be seen anyway, so it says that only when it is pointed out.
    [[nodiscard]] std::vector<raft::NodeId> nodesWithNotes() const
    {
        std::vector<raft::NodeId> nodes = m_focus.nodes;
        for (const VoteArrow& arrow : m_scene.arrows) {
            if (arrow.kind != VoteArrow::Kind::Denied)
                continue;
            if (arrow.denial != raft::trace::Denial::AlreadyVoted) {
                if (m_focus.has(arrow.candidate) && !m_viewing.isAsking
                    && !std::ranges::contains(nodes, arrow.voter))
                    nodes.push_back(arrow.voter);
            } else if (m_focus.source == Focus::Source::Usual && m_focus.has(arrow.voter)) {
                std::erase(nodes, arrow.voter);
            }
        }
        return nodes;
    }

    // From its own viewpoint, this is the first that a node hears of an election.
    void addTermNews()
    {
        const NodeState* own = m_state.node(m_state.viewpoint);
        const raft::Duration stay = std::max(commitStays, 4 * m_viewing.fade);
        if (own != nullptr && !own->observed.termFrom.isEmpty() && !isCampaigning(*own)
            && m_viewing.playhead < own->observed.termSince + stay && take())
            m_scene.nodeNotes[own->id] = termNews(*own);
    }

    // Equal notes are one, which stands at the first of its nodes and names them all.
    void addNodeNotes()
    {
        if (!m_viewing.isSlow
            && m_focus.source == Focus::Source::Usual) // They would change too fast to be read.
            return;
        // In a crowd, a note may find no room next to its node.
        const bool isCrowded = !m_scene.frames.empty() || m_state.nodes.size() > maxNodesWithLargeMessages;
        std::vector<std::pair<Text, std::vector<raft::NodeId>>> notes;
        for (const raft::NodeId& id : nodesWithNotes()) {
            const NodeState* node = m_state.node(id);
            const bool mayHaveNote = node != nullptr && !m_scene.nodeNotes.contains(id);
            const Text words = mayHaveNote ? noteOf(*node, m_state) : Text();
            const auto equal = std::ranges::find(notes, words, &decltype(notes)::value_type::first);
            if (equal != notes.end())
                equal->second.push_back(id);
            else if (!words.isEmpty())
                notes.push_back({words, {id}});
        }
        for (auto& [words, nodes] : notes) {
            const raft::NodeId first = nodes.front();
            std::ranges::sort(nodes, {}, [this](const raft::NodeId& id) { return m_state.node(id); });
            if (take())
                m_scene.nodeNotes[first] = nodes.size() > 1 ? namesOf(nodes) + ":\n" + words
                    : isCrowded                             ? text::of(first) + ": " + words
                                                            : words;
        }
    }

    // The leader whose knowledge is shown: one in focus, or else the one that the focus follows.
    [[nodiscard]] const NodeState* leaderInFocus() const
    {
        const auto ifLeading = [this](const raft::NodeId& id) -> const NodeState* {
            const NodeState* node = m_state.node(id);
            return node != nullptr && node->up && node->role == raft::Role::Leader ? node : nullptr;
        };
        std::vector<raft::NodeId> asked{m_focus.from, m_focus.to};
        asked.append_range(m_focus.nodes);
        for (const raft::NodeId& id : m_focus.nodes) {
            if (const NodeState* node = m_state.node(id); node != nullptr && node->leader)
                asked.push_back(*node->leader);
        }
        const auto found = std::ranges::find_if(asked, ifLeading);
        return found != asked.end() ? ifLeading(*found) : m_state.leader();
    }

    // Once its sender has committed its entries, that is the news.
    [[nodiscard]] bool isOvertaken(const Overlay& request) const
    {
        const auto commit = m_viewing.news.commits.find(request.from);
        const raft::Index last = request.prevLogIndex + request.entries.size();
        return request.verdict == Overlay::Verdict::Match && commit != m_viewing.news.commits.end()
            && commit->second.first <= last && last <= commit->second.last;
    }

    [[nodiscard]] bool isAtCaption() const { return m_focus.source == Focus::Source::Caption; }

    // A caption explains only the request that it names. If it names neither that nor an entry, it may be about one
    // that comes to its nodes.
    [[nodiscard]] bool mayHaveStrip(const raft::NodeId& from, const raft::NodeId& to) const
    {
        if (!isAtCaption() || m_focus.hasLink())
            return m_focus.covers(from, to);
        return m_focus.index.isZero() && m_focus.has(to);
    }

    // A caption that points out just its sender and its receiver is about that request, even a heartbeat.
    [[nodiscard]] std::optional<Overlay> requestBetweenPair() const
    {
        if (!isAtCaption() || (!m_focus.hasLink() && m_focus.nodes.size() != 2))
            return std::nullopt;
        for (const auto& [id, packet] : m_state.inFlight) {
            if (!m_focus.has(packet.from) || !mayHaveStrip(packet.from, packet.to))
                continue;
            if (std::optional<Overlay> request = overlayOf(id, m_state, *m_viewing.header))
                return request;
        }
        return std::nullopt;
    }

    // The packet in focus, or else the one of its nodes that tells the most.
    [[nodiscard]] std::optional<Overlay> requestInFocus() const
    {
        const raft::trace::Header& header = *m_viewing.header;
        if (auto own = m_focus.packet ? overlayOf(*m_focus.packet, m_state, header) : std::nullopt)
            return withConflict(*own, m_viewing.news);
        if (!m_viewing.isSlow)
            return std::nullopt;
        if (std::optional<Overlay> between = requestBetweenPair())
            return between;
        std::optional<Overlay> best;
        const auto rankOf = [](const Overlay& each) {
            return std::pair(each.replaced.has_value(), each.verdict == Overlay::Verdict::Mismatch);
        };
        for (const auto& [to, recent] : recentOverlays(m_state, header, m_viewing.playhead)) {
            const Overlay handled = withConflict(recent, m_viewing.news);
            if (mayHaveStrip(handled.from, to) && !isOvertaken(handled) && !m_viewing.isAsking
                && (!best || rankOf(handled) > rankOf(*best)))
                best = handled;
        }
        for (auto each = m_state.inFlight.begin(); !best && each != m_state.inFlight.end(); ++each) {
            const raft::trace::PacketState& packet = each->second;
            if (packet.msg && !isRoutine(*packet.msg) && mayHaveStrip(packet.from, packet.to)
                && !m_state.isCut(packet.from, packet.to))
                best = overlayOf(packet.id, m_state, header);
        }
        return best;
    }

    bool addLogNote(LogNote::Kind kind, const Text& words)
    {
        if (m_scene.logNotes.size() >= m_viewing.logs.notes || !take())
            return false;
        m_scene.logNotes.push_back({kind, words});
        return true;
    }

    // At speed, the count changes too fast to be read, unless the leader is stuck.
    void addCounts(const NodeState& leader)
    {
        const bool isAboutLeader = m_focus.has(leader.id) || !m_focus.index.isZero();
        if (!isAboutLeader || !m_viewing.logs.mayCount || !m_viewing.header->knows(raft::trace::Known::Rules))
            return;
        const NodeState* holder =
            m_focus.index.isZero() || m_focus.nodes.empty() ? nullptr : m_state.node(m_focus.nodes.front());
        if (holder != nullptr && holder->log.termAt(m_focus.index) != leader.log.termAt(m_focus.index))
            return;
        for (const CommitCount& count : commitCountsOf(leader, m_state, m_focus.index)) {
            const bool canBeRead = m_viewing.isSlow || m_focus.source == Focus::Source::User
                || count.isBlocked || !raft::index::canCommit(m_state, leader);
            if (count.isBlocked
                && m_scene.strip) // More copies would not commit it, so it is beside the point.
                continue;
            const auto kind = count.isBlocked ? LogNote::Kind::BlockedCount : LogNote::Kind::Count;
            if (canBeRead && addLogNote(kind, count.words) && !m_scene.counted && !m_scene.strip)
                m_scene.counted = count;
        }
    }

    // The entry that a caption is about needs no label, so it is framed even if no leader counts it.
    void frameCopies()
    {
        const NodeState* first = m_focus.nodes.empty() ? nullptr : m_state.node(m_focus.nodes.front());
        if (first == nullptr || !first->log.contains(m_focus.index))
            return;
        m_scene.counted = CommitCount{m_focus.index};
        for (const NodeState& node : m_state.nodes) {
            if (node.log.contains(m_focus.index)
                && node.log.termAt(m_focus.index) == first->log.termAt(m_focus.index))
                m_scene.counted->holders.push_back(node.id);
        }
    }

    // A leader that the user has chosen shows its indexes for all followers. Otherwise they appear for the receiver in
    // the strip, or for the followers that a step is about.
    [[nodiscard]] bool showsProgress(const NodeState& leader, const raft::NodeId& follower) const
    {
        if (m_focus.hasLink())
            return m_focus.covers(leader.id, follower);
        if (m_focus.source == Focus::Source::User && m_focus.has(leader.id))
            return true;
        if (m_scene.strip && m_scene.strip->request.from == leader.id)
            return m_scene.strip->request.to == follower;
        return m_focus.source != Focus::Source::Usual && !isAtCaption() && m_focus.has(follower);
    }

    void addProgress(const NodeState& leader)
    {
        std::vector<ProgressMark> marks;
        for (const raft::trace::ProgressView& peer : leader.progress) {
            if (peer.peer != leader.id && showsProgress(leader, peer.peer))
                marks.push_back({peer.peer, std::max(peer.next, raft::Index(1)), peer.match});
        }
        if (marks.empty() || leader.log.lastIndex().isZero())
            return;
        const Text words = marks.size() == 1
            ? progressWords(leader.id, marks.front().follower, marks.front().match, marks.front().next)
            : progressWords(leader.id);
        // From its own viewpoint, the marks are all that a leader has, so they stand even without their note.
        if (addLogNote(LogNote::Kind::Progress, words) || !m_state.viewpoint.isEmpty())
            m_scene.marks = std::move(marks);
    }

    void addLogLabels()
    {
        const std::optional<Overlay> request = m_viewing.logs.hasStrip ? requestInFocus() : std::nullopt;
        if (request && take())
            m_scene.strip = Strip{*request, titleOf(*request)};
        const NodeState* leader = m_viewing.progress ? leaderInFocus() : nullptr;
        if (leader != nullptr && !m_viewing.isAsking)
            addCounts(*leader);
        if (isAtCaption() && !m_scene.counted)
            frameCopies();
        if (m_scene.strip) {
            if (const Text words = conflictWords(*request); !words.isEmpty() && take())
                m_scene.strip->conflict = words;
            if (const Text words = checkWords(*request); !words.isEmpty() && take())
                m_scene.strip->check = words;
        }
        if (leader != nullptr)
            addProgress(*leader);
    }

    // Of packets with equal words, only the first has them.
    void namePacket(raft::PacketId id, const Text& words)
    {
        const auto isEqual = [&words](const auto& named) { return named.second == words; };
        const bool isDescribed = m_scene.describesPacket && m_focus.packet == id;
        if (!isDescribed && std::ranges::none_of(m_scene.packetNames, isEqual) && take())
            m_scene.packetNames[id] = words;
    }

    void addPacketNames()
    {
        const bool namesFlying = !m_scene.describesPacket && (m_viewing.isSlow || m_focus.hasLink());
        const bool isLinkChosen =
            m_focus.hasLink() && (m_focus.source == Focus::Source::User || isAtCaption());
        const auto nameFlying = [&](const raft::trace::PacketState& packet) {
            if (packet.msg && packet.where == raft::PacketPlace::Link
                && m_focus.covers(packet.from, packet.to) && (isLinkChosen || !isRoutine(*packet.msg)))
                namePacket(packet.id, nameOf(*packet.msg));
        };
        if (namesFlying && m_scene.strip && m_state.inFlight.contains(m_scene.strip->request.packet))
            nameFlying(m_state.inFlight.at(m_scene.strip->request.packet));
        for (auto each = m_state.inFlight.begin();
             namesFlying && each != m_state.inFlight.end() && m_used < maxLabels; ++each)
            nameFlying(each->second);
        for (const raft::trace::EndedPacket& ended : m_state.ended) {
            // The border of a partition explains itself.
            const bool hasCause = ended.lost && (ended.lost != raft::LossCause::Cut || m_scene.sides.empty());
            if (hasCause && m_used < maxLabels && ended.endedAt + m_viewing.fade > m_viewing.playhead
                && ended.packet.msg && !isRoutine(*ended.packet.msg)
                && !m_focus.leavesPlain(ended.packet.from, ended.packet.to))
                namePacket(ended.packet.id, lossWords(*ended.lost));
            // From a node's viewpoint, a packet is seen only once it has arrived.
            if (namesFlying && !m_state.viewpoint.isEmpty()
                && ended.endedAt + m_viewing.fade > m_viewing.playhead)
                nameFlying(ended.packet);
        }
    }

    const ClusterState& m_state;
    const Viewing& m_viewing;
    Focus m_focus;
    Scene m_scene;
    std::size_t m_used = 0;
};

} // namespace

Scene sceneOf(const ClusterState& state, const Viewing& viewing)
{
    return Labeller(state, viewing).finish();
}

} // namespace ui::scene
