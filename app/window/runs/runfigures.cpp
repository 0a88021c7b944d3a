// SPDX-License-Identifier: MIT
#include "app/window/runs/runfigures.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/rules/rulesets.h"
#include "ui/spacetime/sheetpainter.h"
#include "ui/votes/votespainter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace app {

using raft::trace::ClusterState;
using ui::exports::Figure;

namespace {

// A handout prints this width on 17 cm, which makes the usual type about 8 points high.
constexpr double figureWidth = 840;
constexpr double sideWidth = 350; // of the logs or the votes beside the cluster

} // namespace

QString ruleChangesOf(const ClusterState& state)
{
    std::vector<std::string> off = ui::rulesets::neededRulesOff(state);
    for (const raft::RuleInfo& info : raft::allRules()) {
        const bool wasOff = std::ranges::contains(state.rulesEverOff, info.name);
        if (wasOff && ui::rulesets::isNeeded(info.rule) && !std::ranges::contains(off, info.name))
            off.emplace_back(info.name);
    }
    QStringList parts = ui::rulesets::badges(state);
    if (!off.empty())
        parts.prepend(ui::rules::deviations(off, off.size()));
    return parts.join(u" · ");
}

RunFigures::RunFigures(raft::trace::History history, raft::index::RunIndex index, ui::picture::Look look)
    : m_history(std::move(history))
    , m_index(std::move(index))
    , m_look(std::move(look))
{
    // Nothing depends on how the window looked at the run.
    m_look.header = &run().header();
    m_look.layout.camera = {};
    m_look.show = {};
    m_look.scale = 1;
    m_look.fade = std::chrono::milliseconds(2); // An older packet would seem to belong to the instant.
    m_look.frame = {};
    m_look.isSlow = true;
}

QSizeF RunFigures::roomFor(std::size_t nodes)
{
    constexpr double usualNodes = 5;
    return QSizeF(800, 450) * std::clamp(std::sqrt(static_cast<double>(nodes) / usualNodes), 1.0, 2.0);
}

Figure RunFigures::figureOf(const Still& still)
{
    if (still.stage == Stage::View::Messages && still.seeAs.isEmpty())
        return figureOf(ui::sequence::Diagram().layOut(messagesUpTo(still.event, still.at)));
    constexpr double lowest = 305, heightPerNode = 43; // Three figures of five nodes fit on a page.
    const std::size_t nodes = stateAfter(still.event).nodes.size();
    const double width = std::max(figureWidth, roomFor(nodes).width());
    const QSizeF size(width, std::clamp(static_cast<double>(nodes + 2) * heightPerNode, lowest, width));
    // All figures keep their width, so that the nodes and the columns of one stand above those of the next.
    return ui::exports::cropped(
        {size, [this, size, still](QPainter& painter) { draw(painter, size, still); }}, m_theme,
        Qt::Vertical);
}

void RunFigures::draw(QPainter& painter, QSizeF size, const Still& still)
{
    const ClusterState& truth = stateAfter(still.event);
    std::optional<ClusterState> known;
    if (!still.seeAs.isEmpty())
        known = ui::scene::stateKnownFrom({still.seeAs}, truth, run().header(), still.at, {});
    const ClusterState& state = known ? *known : truth;
    LogExtent logs = still.logs.value_or(LogExtent());
    logs.include(state);

    ui::picture::Look look = m_look;
    const bool hasCluster = still.stage != Stage::View::Logs && still.stage != Stage::View::Votes;
    const bool wantsVotes = still.beside == "votes"
        || (still.beside == "auto"
            && ui::scene::isElectionInFocus(truth, still.at, ui::scene::Viewing().fade));
    const bool hasVotes = hasCluster ? wantsVotes : still.stage == Stage::View::Votes;
    const bool hasLogs = !hasVotes && (!hasCluster || (!still.beside.empty() && !logs.isEmpty()));
    const double left = !hasCluster ? 0
        : hasVotes || hasLogs       ? size.width() * (1 - sideWidth / figureWidth)
                                    : size.width();
    const QSizeF side(size.width() - left, size.height());

    look.size = {left, size.height()};
    look.playhead = still.at;
    look.news = m_news.at(run(), state, still.at, 0);
    if (!known)
        look.focus = still.spotlight.focus;
    look.hasRows = still.spotlight.hasRows().value_or(!hasVotes && !hasLogs && !logs.isEmpty());
    if (hasLogs)
        look.logs = logs.roomForLabels(side, m_theme);
    look.logs.mayCount = !still.spotlight.isAsking;

    if (hasCluster) {
        ui::picture::Picture picture = ui::picture::build(state, look);
        for (ui::picture::NodeShape& node : picture.nodes)
            node.showsRingButton = false;
        still.spotlight.edit(picture);
        ui::picture::Highlight highlight;
        highlight.paused = true; // Arrowheads show where the messages go.
        ui::picture::ClusterPainter painting(m_theme);
        painting.setShapesOnly(true);
        painting.paint(painter, picture, highlight, 1);
        still.spotlight.draw(painter, picture, state, m_theme);
    }
    painter.save();
    painter.translate(left, 0);
    if (hasVotes) {
        m_votes.moveTo(m_index, state);
        ui::votes::drawWhole(painter, side, m_votes, state,
                             ui::scene::raceOf(state, run().header(), still.at), m_theme);
    } else if (hasLogs) {
        logs.draw(painter, side, state, ui::picture::sceneOf(state, look), m_theme);
    }
    painter.restore();
}

ui::sequence::View RunFigures::messagesUpTo(std::uint64_t event, raft::Time at) const
{
    constexpr double em = 12, emsPerLane = 3.2, emsAroundLanes = 7;
    const auto lanes =
        static_cast<double>(m_index.timeline().nodes().size() + 1); // The clients have one too.
    return {.trace = run(),
            .run = m_index,
            .width = figureWidth,
            .height = em * (emsAroundLanes + emsPerLane * lanes),
            .em = em,
            .widthOf = ui::spacetime::textWidthIn(m_theme),
            .playhead = event,
            .now = at,
            .horizon = event,
            .hasPlayhead = false,
            .smallestEm = em - 1};
}

Figure RunFigures::figureOf(ui::sequence::Sheet sheet) const
{
    const QSizeF size(sheet.width, sheet.height);
    return ui::exports::cropped(
        {size,
         [this, sheet = std::make_shared<ui::sequence::Sheet>(std::move(sheet))](QPainter& painter) {
             ui::spacetime::paintSheet(painter, *sheet, m_theme);
         }},
        m_theme, Qt::Vertical);
}

} // namespace app
