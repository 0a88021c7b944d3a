// SPDX-License-Identifier: MIT
#include "ui/cluster/clusterview.h"

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/motion.h"
#include "ui/rules/rulesets.h"
#include "ui/session/session.h"
#include "ui/session/sessionfocus.h"
#include "ui/session/standing.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QHelpEvent>
#include <QNativeGestureEvent>
#include <QPainter>
#include <QPushButton>
#include <QSettings>
#include <QToolTip>

namespace ui {

using picture::Arrangement;
using picture::Camera;
using picture::Layout;

namespace {

constexpr std::chrono::milliseconds usualFrame{16};
const QString settingArrangement = QStringLiteral("picture/arrangement");

} // namespace

ClusterView::ClusterView(Session& session, ThemeManager& themes, ActionRegistry& actions, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_actions(actions), m_painter(themes.theme()), m_fit(new QPushButton(this))
{
    accessible::install();
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Cluster picture"));
    setAccessibleDescription(tr("Shows the nodes and their messages. The arrow keys select a node, and the Menu key lists its actions."));
    m_fit->setFocusPolicy(Qt::NoFocus);
    m_fit->setCursor(Qt::ArrowCursor);
    m_fit->hide();
    connect(m_fit, &QPushButton::clicked, this, &ClusterView::fit);
    m_travel.setStartValue(0.0);
    m_travel.setEndValue(1.0);
    m_travel.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_travel, &QVariantAnimation::valueChanged, this, [this] { Q_EMIT layoutChanged(); });
    connect(this, &ClusterView::layoutChanged, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::frameChanged, this, &ClusterView::onFrame);
    connect(&m_session, &Session::selectionChanged, this, &ClusterView::onSelectionChanged);
    connect(&m_session, &Session::hoverChanged, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::transportChanged, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::viewpointChanged, this, [this] {
        m_badgesAfter.reset();
        update();
    });
    connect(&m_session, &Session::opened, this, &ClusterView::onOpened);
    connect(&m_themes, &ThemeManager::changed, this, [this] {
        m_painter.setTheme(m_themes.theme());
        update();
    });
    m_cluster = m_session.header().cluster;
    m_founders = m_session.header().nodes;
    retranslate();
}

ClusterView::~ClusterView() = default;

void ClusterView::setShow(const picture::Show& show)
{
    m_show = show;
    Q_EMIT layoutChanged();
}

void ClusterView::setRetouch(std::function<void(picture::Picture&)> edit, std::function<void(QPainter&, const picture::Picture&, const Theme&)> overlay)
{
    m_edit = std::move(edit);
    m_overlay = std::move(overlay);
    update();
}

void ClusterView::setNamesRulesOff(bool names)
{
    if (std::exchange(m_namesRulesOff, names) != names)
        update();
}

void ClusterView::setLink(QWidget* link)
{
    m_link = link;
    link->installEventFilter(this);
}

void ClusterView::setLogsView(QWidget* logs, QWidget* votes, std::function<scene::LogsRoom()> room)
{
    m_logs = logs;
    m_logsRoom = std::move(room);
    m_votes = votes;
    logs->installEventFilter(this);
    if (votes)
        votes->installEventFilter(this);
    update();
}

void ClusterView::setCaption(std::optional<Caption> caption)
{
    if (std::exchange(m_caption, caption) == caption)
        return;
    update();
    Q_EMIT captionChanged();
}

bool ClusterView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide || event->type() == QEvent::Resize)
        update();
    return QWidget::eventFilter(watched, event);
}

void ClusterView::mirror(ClusterView* original)
{
    m_original = original;
    m_twin = original;
    original->m_twin = this;
    installEventFilter(m_twin);
    const auto seeAlike = [this, original] { m_session.seeAs(original->m_session.viewpoint()); };
    connect(&original->m_session, &Session::viewpointChanged, this, seeAlike);
    connect(&m_session, &Session::opened, this, seeAlike);
    connect(original, &ClusterView::layoutChanged, this, qOverload<>(&QWidget::update));
    connect(&original->m_session, &Session::transportChanged, this, qOverload<>(&QWidget::update));
}

// ------------------------------------------------------------ where things stand

// A fork, another branch and what undo leads to are the same cluster: the nodes stay where the person has put them.
void ClusterView::onOpened()
{
    const raft::trace::Header& header = m_session.header();
    if (m_cluster != header.cluster && !header.origin) {
        m_known.keep(m_founders, m_layout);
        m_cluster = header.cluster;
        m_founders = header.nodes;
        m_known.takeUp(m_founders, m_layout);
        m_layout.camera = {};
        if (m_layout.arrangement == Arrangement::Free && m_layout.moved.empty())
            m_layout.arrangement = Arrangement::Ring;
        m_picture = {};
        m_selectedCenters.reset();
        m_moves.clear();
        m_movesBack.clear();
    }
    m_news = {};
    m_badgesAfter.reset();
    m_travel.stop();
    showFit();
    Q_EMIT layoutChanged();
}

// Everything goes from where it is now to where it belongs.
void ClusterView::travel(int slowness)
{
    m_before.clear();
    m_travel.stop();
    const int duration = slowness * static_cast<int>(m_themes.theme().duration(DurationRole::Normal).count());
    if (duration > 0 && isVisible() && !m_picture.nodes.empty()) {
        for (const picture::NodeShape& node : m_picture.nodes)
            m_before.emplace_back(node.id, node.center);
        m_radiusBefore = m_picture.radius;
        m_travel.setDuration(duration);
        m_travel.start();
    }
    showFit();
    Q_EMIT layoutChanged();
}

void ClusterView::keepPlaces()
{
    m_layout.moved.clear();
    for (const picture::NodeShape& node : m_picture.nodes) {
        const QPointF place = m_layout.camera.fromView(node.center, size());
        m_layout.move(node.id, {place.x() / width(), place.y() / height()});
    }
    m_layout.arrangement = Arrangement::Free;
}

void ClusterView::setArrangement(Arrangement arrangement)
{
    if (arrangement == m_layout.arrangement)
        return;
    rebuild();
    if (arrangement == Arrangement::Free && m_layout.moved.empty() && m_session.isOpen())
        keepPlaces();
    m_layout.arrangement = arrangement;
    travel();
}

void ClusterView::resetPlaces()
{
    rebuild();
    noteMove(m_layout);
    m_layout.moved.clear();
    m_layout.arrangement = Arrangement::Ring;
    m_layout.camera = {};
    travel();
}

std::uint64_t ClusterView::eventsNow() const
{
    return m_session.isOpen() ? m_session.trace()->size() : 0;
}

void ClusterView::noteMove(Layout before)
{
    m_moves.push_back({std::move(before), eventsNow()});
    m_movesBack.clear();
    Q_EMIT moved();
}

// Seen from where the person looks now.
void ClusterView::standAs(Layout layout)
{
    rebuild();
    layout.camera = m_layout.camera;
    m_layout = std::move(layout);
    travel();
}

void ClusterView::moveBack()
{
    m_movesBack.push_back(m_layout);
    standAs(std::move(m_moves.back().before));
    m_moves.pop_back();
    Q_EMIT moved();
}

void ClusterView::moveAgain()
{
    m_moves.push_back({m_layout, eventsNow()});
    standAs(std::move(m_movesBack.back()));
    m_movesBack.pop_back();
    Q_EMIT moved();
}

void ClusterView::look(const Camera& camera)
{
    m_layout.camera = camera;
    showFit();
    Q_EMIT layoutChanged();
}

void ClusterView::zoomBy(double factor)
{
    rebuild();
    QPointF at = rect().toRectF().center();
    if (const auto node = m_session.selectedNode()) { // what one has chosen is what one wants to see
        if (const picture::NodeShape* shape = m_picture.node(*node); shape && m_picture.isInView(shape->center, 0))
            at = shape->center;
    }
    m_layout.camera = m_layout.camera.zoomed(factor, at, size());
    travel();
}

void ClusterView::fit()
{
    rebuild();
    m_layout.camera = {};
    travel();
}

void ClusterView::load(const QSettings& settings)
{
    m_known.load(settings);
    const int arrangement = settings.value(settingArrangement).toInt();
    if (arrangement == static_cast<int>(Arrangement::Grid) || arrangement == static_cast<int>(Arrangement::Free))
        setArrangement(static_cast<Arrangement>(arrangement));
}

void ClusterView::save(QSettings& settings)
{
    m_known.keep(m_founders, m_layout);
    m_known.save(settings);
    settings.setValue(settingArrangement, static_cast<int>(m_layout.arrangement));
}

void ClusterView::showFit()
{
    m_fit->setVisible(!m_layout.camera.isFit() && !m_original);
    if (!m_fit->isVisible())
        return;
    m_fit->setText(tr("Fit · %1%").arg(std::lround(m_layout.camera.zoom * 100)));
    m_fit->adjustSize();
    constexpr int margin = 8;
    m_fit->move(width() - m_fit->width() - margin, height() - m_fit->height() - margin);
}

// ------------------------------------------------------------ the picture

// At teaching speed most frames change only a few pixels.
void ClusterView::onFrame()
{
    if (!isVisible() || m_picture.isBusy() || !m_session.isRunning() || m_edit || m_overlay)
        return update();
    picture::Picture before = rebuild();
    const auto region = picture::movedBetween(std::move(before), m_picture, m_painter);
    if (!region)
        return update();
    m_moved += *region;
    update(*region);
}

picture::Picture ClusterView::rebuild()
{
    picture::Look look = lookNow();
    // A node joins, or goes to another side or data center: the rest makes room.
    const raft::trace::ClusterState& model = look.model ? *look.model : m_session.shownState();
    Standing now{model.nodes.size(), model.viewpoint.isEmpty() ? !model.dataCenters.isEmpty() : m_standing.hasDataCenters};
    if (now.hasDataCenters && !m_standing.hasDataCenters) // Only the ring shows them.
        m_layout.arrangement = look.layout.arrangement = Arrangement::Ring;
    if (m_layout.arrangement != Arrangement::Free)
        now.places = picture::orderOf(model, m_layout.arrangement);
    const bool regroups = now.nodes == m_standing.nodes && now.places.size() == m_standing.places.size() && now.places != m_standing.places;
    const bool isOther = now != std::exchange(m_standing, now);
    if (isOther && !m_original && !m_picture.nodes.empty() && (regroups || m_travel.state() != QAbstractAnimation::Running))
        travel(regroups ? 4 : 1); // The eye must be able to follow nodes that change places.
    const ClusterView& source = m_original ? *m_original : *this;
    if (source.m_travel.state() == QAbstractAnimation::Running) {
        look.way = source.m_travel.currentValue().toDouble();
        look.before = source.m_before;
        look.radiusBefore = source.m_radiusBefore;
        if (m_original) { // its size may differ
            for (auto& [id, place] : look.before)
                place = {place.x() / source.width() * width(), place.y() / source.height() * height()};
        }
    }
    for (const Subject* subject : {&m_session.selected(), &m_session.hovered()}) {
        if (const auto* packet = std::get_if<PacketRef>(subject))
            look.apart.push_back(packet->packet);
    }
    for (const auto& centers : {m_selectedCenters, m_hoveredCenters}) {
        if (centers)
            look.centers.push_back(*centers);
    }
    if (m_link && !m_link->isHidden())
        look.whyLink = m_link->size();
    picture::Picture before = std::exchange(m_picture, picture::build(m_session.shownState(), look));
    if (!look.whyLink.isEmpty())
        m_link->move(m_picture.whyLink.isNull() ? QPoint(width() - m_link->width(), 0) : m_picture.whyLink.topLeft().toPoint());
    for (picture::NodeShape& node : m_picture.nodes) {
        node.isRingHovered = node.hasRingButton && node.id == m_hoveredRing;
        node.showsRingButton = !m_caption || node.isRingHovered || (look.focus && look.focus->has(node.id));
    }
    if (m_twin && m_twin->isVisible() && before.band != m_picture.band)
        m_twin->update();
    if (m_edit)
        m_edit(m_picture);
    return before;
}

picture::Look ClusterView::lookNow() const
{
    const ClusterView& source = m_original ? *m_original : *this;
    picture::Look look = lookAt(size(), m_themes.theme());
    look.header = &m_session.header();
    look.focus = focusIn(m_session);
    if (!look.focus && m_caption && m_session.viewpoint().isEmpty())
        look.focus = m_caption->focus;
    // Wording the badges takes a quarter of the time, and only an event changes them.
    if (std::exchange(m_badgesAfter, m_session.shownState().n) != m_session.shownState().n)
        m_badges = look.badges ? rulesets::badges(m_session.shownState()) : QStringList();
    look.wordedBadges = m_badges;
    if (!m_caption && !m_session.hasStops() && !m_original) // A lesson or a question moves on by itself.
        look.wayBack = tr("Hold %1 for the truth. Esc returns.").arg(m_actions.shortcutText(QStringLiteral("view.truth"))).toStdString();
    look.isAsking = m_session.hasStops();
    const bool areLogsInView = m_logs && m_logs->isVisible();
    if (areLogsInView)
        look.logs = m_logsRoom();
    const bool hasSideView = areLogsInView || (m_votes && m_votes->isVisible()); // The nodes stay in place when the two take turns.
    look.hasRows = source.m_show.logs || (m_caption ? m_caption->hasRows : std::nullopt).value_or(!hasSideView);
    if (m_twin && m_twin->isVisible() && isVisible())
        shareLayout(look);
    return look;
}

// The half with more nodes decides the places, or else the one with a partition, or else the left one.
void ClusterView::shareLayout(picture::Look& look) const
{
    const raft::trace::ClusterState& own = m_session.shownState();
    const raft::trace::ClusterState& other = m_twin->m_session.shownState();
    const auto rankOf = [](const raft::trace::ClusterState& state, bool isLeft) { return std::tuple(state.nodes.size(), !sidesOf(state).empty(), isLeft); };
    if (own.dataCenters == other.dataCenters && (own.dataCenters.isEmpty() || own.nodes.size() == other.nodes.size())
        && rankOf(other, m_original != nullptr) > rankOf(own, m_original == nullptr))
        look.model = &other;
    look.leastBand = m_twin->m_picture.band;
    look.hasRows = true; // Logs shows only the left half.
}

scene::Scene ClusterView::sceneNow(bool isFigure) const
{
    picture::Look look = lookNow();
    if (isFigure && look.focus && look.focus->source == scene::Focus::Source::User)
        look.focus = m_caption && m_session.viewpoint().isEmpty() ? m_caption->focus : std::nullopt;
    return picture::sceneOf(m_session.shownState(), look);
}

picture::Look ClusterView::lookAt(QSizeF size, const Theme& theme) const
{
    const ClusterView& source = m_original ? *m_original : *this;
    picture::Look look;
    look.playhead = source.m_session.playhead(); // The other side's own playhead stops at its last event.
    look.size = size;
    look.scale = theme.scale();
    look.fade = source.m_session.clusterTimeFor(fadeOfEnded);
    const double rate = source.m_caption && source.m_caption->focus ? 0 : rateOfScene(source.m_session);
    look.frame = rate > 0 ? source.m_session.clusterTimeFor(usualFrame) : raft::Duration::zero();
    look.show = source.m_show;
    look.namesRulesOff = source.m_namesRulesOff;
    look.badges = m_session.isOpen() && m_session.header().knows(raft::trace::Known::Rules);
    look.roles = m_session.header().knows(raft::trace::Known::Roles);
    look.votes = scene::knowsSeats(m_session.header());
    look.progress = m_session.header().knows(raft::trace::Known::Progress);
    look.infersCommits = infersCommits(m_session.header());
    look.faults = m_session.header().knows(raft::trace::Known::Faults);
    look.client = m_session.isOpen() && (m_session.header().knows(raft::trace::Known::Rules) || !m_session.shownState().clients.empty());
    look.isSlow = rate <= scene::fastestSlowMotion;
    if (m_session.isOpen())
        look.news = m_news.at(*m_session.trace(), m_session.shownState(), look.playhead, rate);
    look.layout = source.m_layout;
    look.usualDelay = m_session.header().delay;
    return look;
}

void ClusterView::drawOn(QPainter& painter, QSizeF size, const Theme& theme) const
{
    picture::Highlight highlight;
    highlight.paused = true; // nothing moves on paper: one sees where to
    picture::ClusterPainter painting(theme);
    painting.setShapesOnly(true);
    picture::Look look = lookAt(size, theme);
    look.isAsking = m_session.hasStops();
    if (m_caption && m_session.viewpoint().isEmpty())
        look.focus = m_caption->focus;
    look.hasRows = m_show.logs || !m_caption || m_caption->hasRows.value_or(true);
    picture::Picture picture = picture::build(m_session.shownState(), look);
    for (picture::NodeShape& node : picture.nodes)
        node.showsRingButton = false;
    if (m_edit)
        m_edit(picture);
    painting.paint(painter, picture, highlight, 1);
    if (m_overlay)
        m_overlay(painter, picture, theme);
}

void ClusterView::paintEvent(QPaintEvent* event)
{
    const bool isMotion = event->rect() != rect() && event->region().subtracted(m_moved).isEmpty();
    m_moved = {};
    if (!isMotion)
        rebuild();
    picture::Highlight highlight;
    highlight.selected = m_session.selected();
    highlight.hovered = m_session.hovered();
    if (const auto step = m_session.toldStep(); step && step->last == m_session.state().n && highlight.hovered == Subject() && m_session.viewpoint().isEmpty()) {
        if (raft::trace::Event input; m_session.trace()->read(step->first, input))
            highlight.hovered = NodeRef{input.node}; // so that the eye finds the node that the sentence is about
    }
    highlight.paused = !(m_original ? m_original->m_session : m_session).isRunning();
    highlight.drawnLine = m_line;
    if (m_gesture == Gesture::Crown)
        highlight.crownFrom = m_gestureNode;
    if (m_gesture == Gesture::Link)
        highlight.dragFrom = m_gestureNode;
    highlight.dragTo = m_pointer;
    highlight.dropOn = frameToEnter(m_gesture, m_pointer);
    QPainter painter(this);
    m_painter.paintParts(painter, isMotion ? event->region() : QRegion(event->rect()), m_picture, highlight, devicePixelRatioF());
    if (m_overlay)
        m_overlay(painter, m_picture, m_themes.theme());
    paintChoices(painter);
    if (!m_session.isOpen())
        paintNothing(painter);
    if (m_gesture == Gesture::KeyMove)
        paintHint(painter, tr("Move %1 with the arrow keys. Return confirms, Escape cancels.").arg(text::of(m_gestureNode)));
    if (highlight.dropOn)
        paintHint(painter, tr("Move %1 to: %2", "a node, a data center").arg(text::of(m_gestureNode), highlight.dropOn->label.title));
    m_focusFrame.paint(painter, rect(), m_themes.theme());
}

void ClusterView::paintHint(QPainter& painter, const QString& words) const
{
    const Theme& theme = m_themes.theme();
    painter.setFont(theme.font(FontRole::Body));
    QRectF room(0, 0, painter.fontMetrics().horizontalAdvance(words) + 28, painter.fontMetrics().height() + 12);
    room.moveCenter({width() / 2.0, height() - room.height()});
    painter.setPen(QPen(theme.color(ColorRole::Accent), 1.2));
    painter.setBrush(theme.color(ColorRole::Raised));
    painter.drawRoundedRect(room, room.height() / 2, room.height() / 2);
    painter.setPen(theme.color(ColorRole::Text));
    painter.drawText(room, Qt::AlignCenter, words);
}

void ClusterView::setAwaitsProgram(bool awaits)
{
    if (std::exchange(m_awaitsProgram, awaits) != awaits)
        update();
}

// What can be done where nothing is: in the middle of a ring that waits for its nodes.
void ClusterView::paintNothing(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    constexpr std::size_t nodes = 5;
    const picture::Placement ring = picture::placeOnRing(nodes, size(), theme.scale(), false);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme.color(ColorRole::Border), 2, Qt::DashLine, Qt::RoundCap));
    for (const QPointF& center : ring.centers)
        painter.drawEllipse(center, ring.radius, ring.radius);
    QStringList ways;
    for (const char* id : {"cluster.new", "cluster.scenarios", "cluster.open"}) {
        if (const QAction* action = m_actions.action(QString::fromLatin1(id))) {
            const QString keys = action->shortcut().toString(QKeySequence::NativeText);
            const QString title = m_actions.title(QString::fromLatin1(id));
            ways << (keys.isEmpty() ? title : tr("%1 (%2)", "an action, its keys").arg(title, keys));
        }
    }
    const QRectF room = QRectF(rect()).marginsRemoved({20, 10, 20, 10});
    const double middle = ring.middle.y();
    painter.setFont(theme.font(FontRole::Heading));
    painter.setPen(theme.color(ColorRole::Text));
    if (m_awaitsProgram)
        return painter.drawText(QRectF(room.left(), middle - theme.scaled(20), room.width(), theme.scaled(40)), Qt::AlignCenter, tr("Your program is starting…"));
    painter.drawText(QRectF(room.left(), middle - theme.scaled(70), room.width(), theme.scaled(40)), Qt::AlignCenter, tr("No cluster is open."));
    painter.setFont(theme.font(FontRole::Body));
    painter.setPen(theme.color(ColorRole::TextMuted));
    painter.drawText(QRectF(room.left(), middle - theme.scaled(24), room.width(), theme.scaled(90)), Qt::AlignHCenter | Qt::AlignTop, ways.join(QLatin1Char('\n')));
}

void ClusterView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    showFit();
    update();
}

// ------------------------------------------------------------ words

void ClusterView::retranslate()
{
    setAccessibleName(tr("Cluster picture"));
    m_fit->setIcon(themedIcon(QStringLiteral("focus-centered"), m_themes));
    m_fit->setToolTip(tr("Show the whole cluster"));
    m_fit->setAccessibleName(m_fit->toolTip());
    m_painter.setTheme(m_themes.theme()); // words of what rests are kept in its layer
    m_badgesAfter.reset();
    showFit();
    update();
}

bool ClusterView::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        auto* help = static_cast<QHelpEvent*>(event);
        const QString mark = explainMark(help->pos());
        const QString words = mark.isEmpty() ? explain(m_picture.subjectAt(help->pos())) : mark;
        if (words.isEmpty())
            QToolTip::hideText();
        else
            QToolTip::showText(help->globalPos(), words, this);
        return true;
    }
    if (event->type() == QEvent::NativeGesture) {
        const auto* gesture = static_cast<QNativeGestureEvent*>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture) {
            look(m_layout.camera.zoomed(1 + gesture->value(), gesture->position(), size()));
            return true;
        }
    }
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    return QWidget::event(event);
}

} // namespace ui
