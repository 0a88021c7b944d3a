// SPDX-License-Identifier: MIT
#include "ui/cluster/legend.h"

#include "raftcore/analysis/index/runindex.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <functional>
#include <utility>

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

DrawSample voteSample(scene::VoteArrow::Kind kind)
{
    return [kind](QPainter& painter, const Theme& theme) {
        picture::VoteShape vote{{.term = raft::Term(1), .kind = kind}, {}};
        vote.way.end = {kind == scene::VoteArrow::Kind::Denied ? 6.0 : 13.0, 0};
        vote.way.start = -vote.way.end;
        ClusterPainter(theme).drawVote(painter, vote, 22);
    };
}

void drawSeatsSample(QPainter& painter, const Theme& theme)
{
    const scene::SeatRow row{.needed = 2, .taken = {raft::NodeId()}};
    ClusterPainter(theme).drawSeats(painter,
                                    {.seats = {.term = raft::Term(1), .rows = {row}},
                                     .rows = {{{}, {{0, 0, 13, 12}, {15, 0, 13, 12}}}},
                                     .room = {-14, -6, 28, 12}},
                                    0.7);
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
    painter.setBrush(theme.color(ColorRole::Text));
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
    side.hasMajority = false;
    side.hull = outline.toFillPolygon();
    ClusterPainter(theme).drawSide(painter, side);
}

void drawEyeSample(QPainter& painter, const Theme& theme)
{
    ClusterPainter::drawEye(painter, {}, 1.3, theme.color(ColorRole::Fault));
}

void drawOutlineSample(QPainter& painter, const Theme& theme)
{
    picture::NodeShape node;
    node.radius = 10.5;
    ClusterPainter(theme).drawOutline(painter, node);
}

} // namespace

enum class Legend::Mark : std::uint8_t {
    Leader,
    Candidate,
    Follower,
    Down,
    Vote,
    VoteUnderWay,
    Denial,
    Seats,
    Committed,
    Uncommitted,
    NotDurable,
    Overwritten,
    Snapshot,
    NotShown,
    RequestVote,
    AppendEntries,
    VoteGranted,
    EntriesAccepted,
    VoteDenied,
    EntriesRejected,
    Heartbeat,
    NextIndex,
    CutLink,
    PartitionSide,
    ViewerOnly,
    Hearsay,
};

struct Legend::Symbol {
    Mark mark{};
    DrawSample draw;
    QString name;
};

Legend::Legend(const Session& session, const ClusterView& picture, ThemeManager& themes)
    : m_session(session)
    , m_picture(picture)
    , m_themes(themes)
{
    connect(&m_themes, &ThemeManager::changed, this, &Legend::fill);
    connect(&m_session, &Session::opened, this, &Legend::followRun);
    connect(&m_session, &Session::refreshed, this, &Legend::addPresentMarks);
    fill();
}

void Legend::setGrowing(bool growing)
{
    if (std::exchange(m_isGrowing, growing) == growing)
        return;
    m_seen = {Mark::Follower};
    fill();
}

void Legend::followRun()
{
    const raft::trace::Header& run = m_session.header();
    const std::pair shown{run.knows(raft::trace::Known::Timers), run.knows(raft::trace::Known::Disks)};
    if (shown == std::pair(m_showsTimers, m_showsDisks))
        return;
    std::tie(m_showsTimers, m_showsDisks) = shown;
    fill();
}

// A mark stays once it has appeared, so that the legend does not flicker with each message.
void Legend::addPresentMarks()
{
    if (!m_isGrowing)
        return;
    const std::size_t before = m_seen.size();
    const auto add = [this](Mark mark, bool isPresent) {
        if (isPresent && !std::ranges::contains(m_seen, mark))
            m_seen.insert(m_seen.begin(), mark);
    };
    const raft::trace::ClusterState& state = m_session.shownState();
    for (const raft::trace::NodeState& node : state.nodes) {
        add(Mark::Leader, node.role == raft::Role::Leader);
        add(Mark::Candidate, node.role == raft::Role::Candidate);
        add(Mark::Down, node.stopped.has_value());
        add(Mark::Committed, !node.commitIndex.isZero());
        add(Mark::Uncommitted, node.commitIndex < node.log.lastIndex());
        add(Mark::NotDurable, node.durableIndex < node.log.lastIndex());
        add(Mark::Snapshot, node.snapshot.has_value());
        add(Mark::NextIndex, !node.progress.empty() && !node.log.lastIndex().isZero());
    }
    const raft::index::EventSet truncations(m_session.index().events(), [](const auto& event) {
        return event.template is<raft::LogTruncated>();
    });
    add(Mark::Overwritten, state.viewpoint.isEmpty() && truncations.before(state.n + 1) != 0);

    using raft::MessageKind;
    const auto wasSent = [&state](MessageKind kind) {
        return state.sentByType.contains(raft::toString(kind));
    };
    add(Mark::RequestVote, wasSent(MessageKind::RequestVote));
    add(Mark::VoteGranted, wasSent(MessageKind::VoteAccepted));
    add(Mark::VoteDenied, wasSent(MessageKind::VoteRejected));
    add(Mark::Heartbeat, wasSent(MessageKind::Heartbeat));
    add(Mark::AppendEntries, wasSent(MessageKind::AppendEntries));
    add(Mark::EntriesAccepted, wasSent(MessageKind::AppendEntries)); // A heartbeat's reply is only a dot.
    add(Mark::EntriesRejected, wasSent(MessageKind::EntriesRejected));

    const picture::Picture& picture = m_picture.shownPicture();
    add(Mark::CutLink, std::ranges::any_of(picture.links, &picture::LinkShape::cut));
    add(Mark::Seats, !picture.seats.empty());
    for (const picture::VoteShape& vote : picture.votes) {
        add(Mark::Vote, vote.arrow.kind == scene::VoteArrow::Kind::Received);
        add(Mark::VoteUnderWay, vote.arrow.kind == scene::VoteArrow::Kind::Cast);
        add(Mark::Denial, vote.arrow.kind == scene::VoteArrow::Kind::Denied);
    }
    add(Mark::PartitionSide, !picture.sides.empty());
    for (const picture::NodeShape& node : picture.nodes) {
        add(Mark::NotShown, !std::ranges::all_of(node.stretches, &picture::Stretch::isSnapshot));
        add(Mark::ViewerOnly, !node.words.remark.isEmpty());
        add(Mark::Hearsay, node.isOutline);
    }
    if (m_seen.size() != before)
        fill();
}

std::vector<std::vector<Legend::Symbol>> Legend::symbols() const
{
    using raft::MessageKind;
    using raft::Role;
    using enum scene::VoteArrow::Kind;
    return {{{Mark::Leader, nodeSample(Role::Leader, false), tr("Leader")},
             {Mark::Candidate, nodeSample(Role::Candidate, m_showsTimers), tr("Candidate")},
             {Mark::Follower, nodeSample(Role::Follower, m_showsTimers), tr("Follower")},
             {Mark::Down, nodeSample(Role::Follower, false, false), tr("Down")}},
            {{Mark::Vote, voteSample(Received), tr("Vote, received")},
             {Mark::VoteUnderWay, voteSample(Cast), tr("Vote, on its way")},
             {Mark::Seats, drawSeatsSample, tr("Votes needed")},
             {Mark::Denial, voteSample(Denied), tr("Denial")}},
            {{Mark::Committed, entrySample(true, true), tr("Known to be committed")},
             {Mark::Uncommitted, entrySample(true, false), tr("Not known to be committed")},
             {Mark::NotDurable, entrySample(false, false), tr("Not yet on disk")},
             {Mark::Overwritten, drawOverwrittenSample, tr("Overwritten")},
             {Mark::Snapshot, stretchSample(true, scene::rangeUpTo(raft::Index(5))), tr("Snapshot")},
             {Mark::NotShown, stretchSample(false, QStringLiteral("+3")), tr("Entries not shown")}},
            {{Mark::RequestVote, messageSample(MessageKind::RequestVote), tr("RequestVote")},
             {Mark::AppendEntries, messageSample(MessageKind::AppendEntries), tr("AppendEntries")},
             {Mark::VoteGranted, messageSample(MessageKind::VoteAccepted), tr("Vote granted")},
             {Mark::EntriesAccepted, messageSample(MessageKind::EntriesAccepted), tr("Entries accepted")},
             {Mark::VoteDenied, messageSample(MessageKind::VoteRejected), tr("Vote denied")},
             {Mark::EntriesRejected, messageSample(MessageKind::EntriesRejected), tr("Entries rejected")},
             {Mark::Heartbeat, messageSample(MessageKind::Heartbeat), tr("Heartbeat")},
             {Mark::NextIndex, drawNextIndexSample, tr("nextIndex")},
             {Mark::CutLink, drawCutSample, tr("Cut link")},
             {Mark::PartitionSide, drawSideSample, tr("Side of a partition")},
             {Mark::ViewerOnly, drawEyeSample, tr("Only you know this")},
             {Mark::Hearsay, drawOutlineSample, tr("Known only from messages")}}};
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
    const auto addGroup = [&](const std::vector<Symbol>& group) {
        int cell = grid->rowCount() * 4;
        for (const auto& [mark, draw, name] : group) {
            if (mark == Mark::NotDurable && !m_showsDisks)
                continue;
            grid->addWidget(new Sample(theme, draw, mark <= Mark::Down ? 30 : 20), cell / 4, cell % 4);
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
    if (m_isGrowing) {
        std::vector<Symbol> seen(m_seen.size());
        for (const std::vector<Symbol>& group : symbols()) {
            for (const Symbol& symbol : group) {
                if (const auto place = std::ranges::find(m_seen, symbol.mark); place != m_seen.end())
                    seen[static_cast<std::size_t>(place - m_seen.begin())] = symbol;
            }
        }
        addGroup(seen);
    } else {
        std::ranges::for_each(symbols(), addGroup);
    }
    grid->setRowStretch(grid->rowCount() - 1, 1);
}

void Legend::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        fill();
    QWidget::changeEvent(event);
}

} // namespace ui
