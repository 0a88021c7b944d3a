// SPDX-License-Identifier: MIT
#include "app/window/scenarios/runcaptions.h"

#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/useraction.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <ranges>

namespace app {

namespace {

using raft::trace::Event;
namespace text = ui::text;

struct CaptionTr {
    RAFT_TR_CONTEXT(app::actions)
};

class Captioner {
public:
    Captioner(const raft::trace::TraceStore& run, IsByUser isByUser)
        : m_run(run)
        , m_isByUser(std::move(isByUser))
        , m_index(ui::indexOf(run))
        , m_state(run.header())
    {
        for (ui::ElectionRun& election : ui::electionsUpTo(timeline().leadership(), m_index.size())) {
            if (election.winner != nullptr)
                m_victories.emplace(election.event, std::move(election));
        }
    }

    std::vector<RunCaption> tell()
    {
        m_run.forEach(1, m_index.size(), [this](const Event& event) {
            take(event);
            return true;
        });
        for (const raft::index::Outage& outage : timeline().outages())
            tellOutage(outage);
        std::ranges::stable_sort(m_captions, {}, &RunCaption::after);
        return std::move(m_captions);
    }

private:
    struct Action { // the latest of the user, until another command comes
        std::size_t caption = 0;
        std::uint64_t lastCommand = 0;
        raft::Time at{};
    };
    struct Overwrite { // the latest, which other followers may still join
        std::size_t caption = 0;
        raft::Index from;
        raft::Term term;
        std::vector<raft::NodeId> nodes;
    };

    [[nodiscard]] const raft::index::Timeline& timeline() const { return m_index.timeline(); }
    [[nodiscard]] bool hasUserActed() const { return m_firstAction != 0; }

    void take(const Event& event)
    {
        const raft::Index committed = m_state.highestCommit;
        m_state.apply(event);
        if (std::holds_alternative<raft::trace::CommandGiven>(event.body))
            tellAction(event);
        // The effects of an action are those of its instant. Only a node that starts may take longer.
        if (m_action && (event.t == m_action->at || isStartByAction(event)))
            m_captions[m_action->caption].after = event.n;
        if (const auto victory = m_victories.find(event.n); victory != m_victories.end())
            tellVictory(event, victory->second);
        else if (const auto* truncated = std::get_if<raft::LogTruncated>(&event.body))
            tellOverwrite(event, truncated->from);
        else if (std::holds_alternative<raft::CommitAdvanced>(event.body)
                 && m_state.highestCommit > committed)
            tellCommit(event);
    }

    [[nodiscard]] bool isStartByAction(const Event& event) const
    {
        // A disk opens within moments, so a later start is the end of a fault that lasts for some time.
        return m_action && std::holds_alternative<raft::trace::Started>(event.body)
            && event.t - m_action->at < m_state.tuning.heartbeatInterval;
    }

    void tellAction(const Event& event)
    {
        if (m_action && event.n <= m_action->lastCommand)
            return;
        m_action.reset();
        const auto action =
            !m_isByUser || m_isByUser(event.n) ? ui::userActionAt(m_run, event.n) : std::nullopt;
        if (!action)
            return;
        m_action = {m_captions.size(), action->last, event.t};
        m_firstAction = hasUserActed() ? m_firstAction : event.n;
        m_captions.push_back({event.n, event.n, CaptionTr::tr("You %1.", "what you do").arg(action->words)});
    }

    void tellVictory(const Event& event, const ui::ElectionRun& election)
    {
        ui::Text words = CaptionTr::tr("%1 %2.", "a node, and what it does")
                             .arg(text::of(event.node), ui::electionWords(timeline().leadership(), election));
        const auto down = m_state.nodes
            | std::views::filter([](const raft::trace::NodeState& node) { return !node.up && node.stopped; })
            | std::views::transform(&raft::trace::NodeState::id) | std::ranges::to<std::vector>();
        const raft::index::Outage* outage = outageAt(timeline().outages(), event.t - raft::Duration(1));
        if (hasUserActed() && outage != nullptr) {
            words = text::twoSentences(
                words,
                CaptionTr::tr("The outage has lasted %1.").arg(text::duration(event.t - outage->from)));
        } else if (!hasUserActed() && !down.empty()) {
            const ui::Text form =
                down.size() == 1 ? CaptionTr::tr("%1 is down.") : CaptionTr::tr("%1 are down.");
            words = text::twoSentences(form.arg(text::nodesInShort(down)), words);
        }
        m_captions.push_back({event.n, event.n, words});
    }

    void tellOverwrite(const Event& event, raft::Index from)
    {
        const raft::Term term = m_state.node(event.node)->currentTerm;
        if (!m_overwrite || m_overwrite->caption + 1 != m_captions.size() || m_overwrite->from != from
            || m_overwrite->term != term) {
            m_overwrite = {m_captions.size(), from, term, {}};
            m_captions.emplace_back();
        }
        std::vector<raft::NodeId>& nodes = m_overwrite->nodes;
        if (!std::ranges::contains(nodes, event.node))
            nodes.insert(std::ranges::upper_bound(nodes, event.node), event.node);
        m_captions.back() = {event.n, event.n,
                             CaptionTr::tr("The leader of term %1 overwrites the log of %2 from index %3 on.")
                                 .arg(text::of(term), text::nodesInShort(nodes), text::of(from))};
    }

    void tellCommit(const Event& event)
    {
        const raft::trace::NodeState& leader = *m_state.node(event.node);
        const raft::Index index = leader.commitIndex;
        const bool isOfClient =
            leader.log.contains(index) && leader.log.at(index)->type == raft::EntryType::Command;
        if (hasUserActed() || !isOfClient
            || std::exchange(m_committedIn, leader.currentTerm) == leader.currentTerm)
            return;
        m_captions.push_back(
            {event.n, event.n,
             CaptionTr::tr("%1 commits its log up to index %2.").arg(text::of(event.node), text::of(index))});
    }

    void tellOutage(const raft::index::Outage& outage)
    {
        const std::uint64_t last = outage.until ? outage.ended : m_index.size();
        const raft::Duration length = outage.length(m_index.lastTime());
        // The caption of an election has told an outage that the new leader ends at once.
        const bool isTold =
            outage.won && outage.from + length - outage.won->at < m_state.tuning.electionTimeoutMin;
        if (!hasUserActed() || last < m_firstAction || isTold || length == raft::Duration::zero())
            return;
        const ui::Text form = outage.until
            ? CaptionTr::tr("The cluster can commit again. The outage has lasted %1.")
            : CaptionTr::tr("The cluster still cannot commit. The outage has lasted %1.");
        m_captions.push_back({last, last, form.arg(text::duration(length))});
    }

    const raft::trace::TraceStore& m_run;
    IsByUser m_isByUser;
    raft::index::RunIndex m_index;
    raft::trace::ClusterState m_state;
    std::map<std::uint64_t, ui::ElectionRun> m_victories; // by their events
    std::vector<RunCaption> m_captions;
    std::optional<Action> m_action;
    std::optional<Overwrite> m_overwrite;
    std::uint64_t m_firstAction = 0; // its event
    raft::Term m_committedIn;        // the last term whose commit was told
};

} // namespace

std::vector<RunCaption> captionsOf(const raft::trace::TraceStore& run, const IsByUser& isByUser)
{
    return Captioner(run, isByUser).tell();
}

} // namespace app
