// SPDX-License-Identifier: MIT
#include "ui/cluster/legend.h"

#include "ui/cluster/clusterpainter.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPainterPath>

#include <functional>

namespace ui {

namespace {

using picture::ClusterPainter;
using DrawSample = std::function<void(QPainter&, const Theme&)>; // around (0, 0), at scale 1

class Sample : public QWidget {
public:
    Sample(const Theme& theme, DrawSample draw, double rowHeight) : m_theme(theme), m_draw(std::move(draw))
    {
        setFixedSize((QSizeF(30, rowHeight) * theme.scale()).toSize());
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.translate(QRectF(rect()).center());
        painter.scale(m_theme.scale(), m_theme.scale());
        m_draw(painter, Theme(m_theme.kind()));
    }

private:
    Theme m_theme;
    DrawSample m_draw;
};

DrawSample nodeSample(raft::Role role, bool hasTimer, bool up = true)
{
    return [role, hasTimer, up](QPainter& painter, const Theme& theme) {
        picture::NodeShape node;
        node.center = {0, 2.5};
        node.radius = 10.5;
        node.term = raft::Term(1);
        node.role = role;
        node.up = up;
        if (hasTimer)
            node.timerLeft = 0.4;
        ClusterPainter(theme).drawSymbol(painter, node);
    };
}

DrawSample messageSample(raft::MessageKind kind)
{
    return [kind](QPainter& painter, const Theme& theme) {
        if (kind == raft::MessageKind::Heartbeat)
            return picture::drawPacket(painter, theme, kind, raft::Term(1), 0, true);
        picture::PacketShape packet;
        packet.kind = kind;
        packet.term = raft::Term(1);
        scene::Cargo cargo;
        if (kind == raft::MessageKind::AppendEntries)
            cargo.entries.push_back({raft::Index(1), packet.term});
        picture::enlarge(packet, cargo, 1);
        painter.scale(0.68, 0.68);
        ClusterPainter(theme).drawBadge(painter, packet);
    };
}

DrawSample entrySample(bool durable, bool committed)
{
    return [durable, committed](QPainter& painter, const Theme& theme) {
        ClusterPainter(theme).drawCell(painter,
                                       {{}, raft::Term(1), committed, durable, {-7, -7, 14, 14}, {}});
    };
}

DrawSample stretchSample(bool isSnapshot, const QString& words)
{
    return [isSnapshot, words](QPainter& painter, const Theme& theme) {
        ClusterPainter(theme).drawStretch(painter, {{}, {}, isSnapshot, words, {-13, -8, 26, 16}});
    };
}

void drawOverwrittenSample(QPainter& painter, const Theme& theme)
{
    ClusterPainter(theme).drawOverwritten(painter, {{}, raft::Term(1), false, true, {-7, -7, 14, 14}, {}});
}

void drawNextIndexSample(QPainter& painter, const Theme& theme)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.color(ColorRole::Accent));
    painter.drawPolygon(QPolygonF{{QPointF(-7, 6), QPointF(7, 6), QPointF(0, -6)}});
}

void drawCutSample(QPainter& painter, const Theme& theme)
{
    picture::LinkShape link;
    link.start = {-12, 0};
    link.end = {12, 0};
    link.cut = link.isOneWay = true;
    link.barrier = 0.8;
    link.control = (link.start + link.end) / 2;
    ClusterPainter(theme).drawLink(painter, link, theme.color(ColorRole::Fault), 1.2);
}

void drawSideSample(QPainter& painter, const Theme& theme)
{
    picture::SideShape side;
    QPainterPath outline;
    outline.addRoundedRect(QRectF(-12, -7, 24, 14), 7, 7);
    side.hull = outline.toFillPolygon();
    ClusterPainter(theme).drawSide(painter, side);
}

} // namespace

Legend::Legend(ThemeManager& themes, QWidget* parent) : QWidget(parent), m_themes(themes)
{
    connect(&m_themes, &ThemeManager::changed, this, &Legend::fill);
    fill();
}

void Legend::explain(const raft::trace::Header& run)
{
    const std::pair shown{run.knows(raft::trace::Known::Timers), run.knows(raft::trace::Known::Disks)};
    if (shown == std::pair(m_showsTimers, m_showsDisks))
        return;
    std::tie(m_showsTimers, m_showsDisks) = shown;
    fill();
}

void Legend::fill()
{
    delete layout();
    qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    const Theme& theme = m_themes.theme();
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 2, 8, 4);
    grid->setHorizontalSpacing(6);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(3, 1);
    const auto label = [](const QString& words) {
        auto* made = new QLabel(words);
        made->setWordWrap(true);
        return made;
    };
    const auto addGroup = [&](double rowHeight, const std::vector<std::pair<DrawSample, QString>>& symbols) {
        int cell = grid->rowCount() * 4;
        for (const auto& [draw, name] : symbols) {
            grid->addWidget(new Sample(theme, draw, rowHeight), cell / 4, cell % 4);
            grid->addWidget(label(name), cell / 4, cell % 4 + 1);
            cell += 2;
        }
        grid->setRowMinimumHeight(grid->rowCount(), theme.pixels(SizeRole::GapTiny));
    };

    QLabel* note = label(
        m_showsTimers ? tr("Numbers and colors show the term. A node's outer ring is its election timer.")
                      : tr("Numbers and colors show the term."));
    setKind(note, "muted");
    note->setContentsMargins(0, 2, 0, 4);
    grid->addWidget(note, 0, 0, 1, 4);
    using raft::MessageKind;
    using raft::Role;
    addGroup(30,
             {{nodeSample(Role::Leader, false), tr("Leader")},
              {nodeSample(Role::Candidate, m_showsTimers), tr("Candidate")},
              {nodeSample(Role::Follower, m_showsTimers), tr("Follower")},
              {nodeSample(Role::Follower, false, false), tr("Down")}});
    std::vector<std::pair<DrawSample, QString>> entries{
        {entrySample(true, true), tr("Known to be committed")},
        {entrySample(true, false), tr("Not known to be committed")}};
    if (m_showsDisks)
        entries.emplace_back(entrySample(false, false), tr("Not yet on disk"));
    entries.emplace_back(drawOverwrittenSample, tr("Overwritten"));
    entries.emplace_back(stretchSample(true, scene::rangeUpTo(raft::Index(5))), tr("Snapshot"));
    entries.emplace_back(stretchSample(false, QStringLiteral("+3")), tr("Entries not shown"));
    addGroup(20, entries);
    addGroup(20,
             {{messageSample(MessageKind::RequestVote), tr("RequestVote")},
              {messageSample(MessageKind::AppendEntries), tr("AppendEntries")},
              {messageSample(MessageKind::VoteAccepted), tr("Vote granted")},
              {messageSample(MessageKind::EntriesAccepted), tr("Entries accepted")},
              {messageSample(MessageKind::VoteRejected), tr("Vote denied")},
              {messageSample(MessageKind::EntriesRejected), tr("Entries rejected")},
              {messageSample(MessageKind::Heartbeat), tr("Heartbeat")},
              {drawNextIndexSample, tr("nextIndex")},
              {drawCutSample, tr("Cut link")},
              {drawSideSample, tr("Side of a partition")}});
    grid->setRowStretch(grid->rowCount() - 1, 1);
}

void Legend::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        fill();
    QWidget::changeEvent(event);
}

} // namespace ui

#include "moc_legend.cpp" // NOLINT(bugprone-suspicious-include)
