// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/layout/stage.h"
#include "app/window/scenarios/lessonlogs.h"
#include "app/window/scenarios/spotlight.h"
#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/votetable.h"
#include "raftcore/analysis/sequence/diagram.h"
#include "raftcore/trace/history.h"
#include "ui/cluster/picture.h"
#include "ui/export/figure.h"

namespace app {

// Names the rules of Raft that are off or were, and how the others differ from the rule set. Empty if none does.
QString ruleChangesOf(const raft::trace::ClusterState& state);

// One instant of a run, and how a figure shows it.
struct Still {
    std::uint64_t event = 0; // the last one that it shows
    raft::Time at{};
    Stage::View stage = Stage::View::Cluster;
    std::string beside{}; // the cluster: one of raft::scenario::viewNames, or empty for nothing
    Spotlight spotlight{};
    raft::NodeId seeAs{};
    std::optional<LogExtent> logs{}; // that it leaves room for; none for just those of the instant
};

// Draws any instant of a run for a handout, without the window. Any one thread may use it, and it must outlive its figures.
class RunFigures {
public:
    // `look` says what the trace knows, and where the nodes stand.
    RunFigures(raft::trace::History history, raft::index::RunIndex index, ui::picture::Look look);

    // The room in which any view has all nodes with their words, at scale 1. It has the shape of a slide.
    [[nodiscard]] static QSizeF roomFor(std::size_t nodes);

    [[nodiscard]] const raft::trace::TraceStore& run() const { return m_history.store(); }
    [[nodiscard]] const raft::index::RunIndex& index() const { return m_index; }
    const raft::trace::ClusterState& stateAfter(std::uint64_t event)
    {
        return m_history.stateAfter(event);
    } // until the next call

    ui::exports::Figure figureOf(const Still& still);
    // Messages, with nothing after that event. The caller chooses the sheet.
    [[nodiscard]] ui::sequence::View messagesUpTo(std::uint64_t event, raft::Time at) const;
    [[nodiscard]] ui::exports::Figure figureOf(ui::sequence::Sheet sheet) const;

private:
    void draw(QPainter& painter, QSizeF size, const Still& still);

    raft::trace::History m_history;
    raft::index::RunIndex m_index;
    ui::picture::Look m_look;
    ui::scene::NewsReader m_news;
    ui::scene::VoteTable m_votes;
    ui::Theme m_theme{ui::ThemeKind::Paper};
};

} // namespace app
