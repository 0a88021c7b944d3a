// SPDX-License-Identifier: MIT
#include "app/window/layout/defaultlayout.h"

#include "app/window/document/document.h"
#include "app/window/layout/stage.h"
#include "ui/branches/branchstrip.h"
#include "ui/cluster/clusterview.h"
#include "ui/logs/logsview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QStatusBar>
#include <QStyle>

#include <algorithm>
#include <array>

namespace app {

namespace {

// Lengths are pixels at the usual text size.
constexpr int narrowWindow = 900, lowWindow = 640;
constexpr int listHeight = 480;                    // ten events, or eight packets with their buttons
constexpr int answerHeight = 410;                  // an answer of Why with six steps
constexpr int costsWidth = 622, costsHeight = 222; // all its columns, and five rows
constexpr int formHeight = 384;  // Faults with its tabs and its form. In a low window, Costs gives way to it.
constexpr int footerHeight = 66; // one row of active faults, so that the first of them moves nothing
constexpr int legendHeight = 372, leastState = 180;
constexpr int questionHeight = 340, exerciseHeight = 410; // of the task
constexpr int thinTimeline = 64;
constexpr int namedTimeline = 110;    // Its rows have their names.
constexpr int branchedTimeline = 146; // It also has room for two branches.

Qt::DockWidgetArea areaOf(PanelSpec::Place place)
{
    using enum PanelSpec::Place;
    return place == Left  ? Qt::LeftDockWidgetArea
        : place == Bottom ? Qt::BottomDockWidgetArea
                          : Qt::RightDockWidgetArea;
}

} // namespace

DefaultLayout::DefaultLayout(const WindowContext& context, const ui::LogsView& logs,
                             ui::BranchStrip& branches)
    : m_context(context)
    , m_window(context.window)
    , m_logs(logs)
    , m_branches(branches)
{ }

int DefaultLayout::scaled(double length) const
{
    return static_cast<int>(m_context.themes.theme().scaled(length));
}

DefaultLayout::Shape DefaultLayout::shapeFor(Workspace workspace) const
{
    const WantedLayout wanted = m_context.document.activity().wantedLayout();
    return {workspace, m_window.width() < scaled(narrowWindow), m_window.height() < scaled(lowWindow),
            workspace == Workspace::Learn && wanted.hasTask};
}

int DefaultLayout::columnHeight() const
{
    return m_window.contentsRect().height() - m_window.centralWidget()->y()
        - (m_window.statusBar()->isHidden() ? 0 : m_window.statusBar()->height());
}

int DefaultLayout::roomBesideHalfPicture() const
{
    const int separator =
        m_window.style()->pixelMetric(QStyle::PM_DockWidgetSeparatorExtent, nullptr, &m_window);
    return columnHeight() - m_window.height() / 2 - separator - 2;
}

bool DefaultLayout::keepsHalfForPicture() const
{
    return m_window.width() >= scaled(1280) && m_window.height() >= scaled(720);
}

int DefaultLayout::roomForLesson() const
{
    const int above = m_context.stage.middle().y();
    return keepsHalfForPicture() ? roomBesideHalfPicture() + m_window.contentsMargins().bottom() - above : 0;
}

int DefaultLayout::roomForTimeline() const
{
    const auto& column = *qobject_cast<QBoxLayout*>(m_window.centralWidget()->layout());
    int room = roomBesideHalfPicture();
    for (int row = 0; row < column.count(); ++row)
        room -= column.stretch(row) == 0 ? column.itemAt(row)->sizeHint().height() : 0;
    return room;
}

bool DefaultLayout::hasRoomForTimeline(bool mayBeThin) const
{
    return roomForTimeline() >= scaled(mayBeThin ? thinTimeline : branchedTimeline);
}

bool DefaultLayout::hasRoomForTabs(bool hasTimeline) const
{
    const int missing = m_context.stage.isHidden() ? m_context.stage.sizeHint().height() : 0;
    return !keepsHalfForPicture() || roomForTimeline() - missing >= (hasTimeline ? scaled(thinTimeline) : 0);
}

// Unless the stage has a time axis too, it depends on the window alone.
int DefaultLayout::timelineHeight(Workspace workspace) const
{
    if (m_context.stage.showsWholeRun()) {
        m_branches.setMostHeight(columnHeight());
        return m_context.panels.dock("time")->widget()->sizeHint().height();
    }
    const int growth =
        std::clamp((columnHeight() - scaled(700)) / 6, 0, scaled(60)); // slower than the picture's
    const int height =
        std::clamp(roomForTimeline(), scaled(thinTimeline),
                   scaled(workspace == Workspace::Learn ? namedTimeline : branchedTimeline) + growth);
    m_branches.setMostHeight(height * 2 / 5);
    return height;
}

DefaultLayout::Place DefaultLayout::placeOf(const PanelSpec& panel, const Shape& shape)
{
    Place place = panel.place;
    if (shape.workspace == Workspace::Analyze && !shape.isEarlier)
        return place == Place::Bottom ? place : Place::LowerRight;
    if (shape.workspace == Workspace::Analyze && (place == Place::UpperRight || place == Place::RightOrLeft))
        place = Place::Left;
    // In Faults, the controls stand above their costs, so that one wide column leaves the rest to the picture.
    const bool isControl = place == Place::Left && std::ranges::contains(panel.shownIn, Workspace::Faults);
    if (shape.workspace == Workspace::Faults && isControl && !shape.isLow && !shape.isEarlier)
        place = Place::UpperRight;
    if (shape.hasTask && place == Place::RightOrLeft)
        place = Place::Left;
    const bool isCrowdedOut =
        (place == Place::Left && shape.isNarrow) || (place == Place::UpperRight && shape.isLow);
    return isCrowdedOut || place == Place::RightOrLeft ? Place::LowerRight : place;
}

QList<QDockWidget*> DefaultLayout::openAt(Place place, const Shape& shape) const
{
    QList<QDockWidget*> docks;
    for (const Panels::Panel& panel : m_context.panels.all()) {
        if (placeOf(panel.spec, shape) == place && !panel.dock->isHidden() && !panel.dock->isFloating())
            docks << panel.dock;
    }
    return docks;
}

bool DefaultLayout::hasShape(const Shape& shape) const
{
    for (const Place place : {Place::Left, Place::UpperRight, Place::LowerRight, Place::Bottom}) {
        const QList<QDockWidget*> docks = openAt(place, shape);
        for (QDockWidget* dock : docks) {
            QList<QDockWidget*> tabs = m_window.tabifiedDockWidgets(dock);
            tabs.removeIf([](const QDockWidget* tab) { return tab->isHidden(); });
            if (m_window.dockWidgetArea(dock) != areaOf(place) || tabs.size() != docks.size() - 1)
                return false;
        }
    }
    return true;
}

// Closed panels get a place too, where they appear when an action or a lesson needs them. All are closed afterwards.
void DefaultLayout::place(const Shape& shape)
{
    for (const Panels::Panel& panel : m_context.panels.all()) {
        panel.dock->hide();
        panel.dock->setFloating(false);
        m_window.removeDockWidget(panel.dock);
    }
    // The side panels run the full height.
    m_window.setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
    m_window.setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    for (const Place place : {Place::Left, Place::UpperRight, Place::LowerRight, Place::Bottom}) {
        QDockWidget* first = nullptr;
        for (const Panels::Panel& panel : m_context.panels.all()) {
            if (placeOf(panel.spec, shape) != place)
                continue;
            if (first != nullptr)
                m_window.tabifyDockWidget(first, panel.dock);
            else
                m_window.addDockWidget(areaOf(place), first = panel.dock, Qt::Vertical);
        }
    }
    m_lastRequest.clear();
}

void DefaultLayout::apply(Workspace workspace, const QStringList& extras)
{
    const Shape shape = shapeFor(workspace);
    place(shape);
    for (const Panels::Panel& panel : m_context.panels.all()) {
        if (std::ranges::contains(panel.spec.shownIn, workspace) || extras.contains(panel.dock->objectName()))
            panel.dock->show();
    }
    // Of those that share a place, the last one ends up in front.
    const auto fronts = workspace == Workspace::Analyze
        ? QList<const char*>{"events"}
        : QList<const char*>{"costs", "legend", "logs", "faults"};
    for (const char* id : fronts) {
        if (!m_context.panels.dock(id)->isHidden())
            m_context.panels.dock(id)->raise();
    }
    m_context.panels.tabs().settle();
}

void DefaultLayout::fit(Workspace workspace, Qt::Orientations sizes, bool mayBeEarlier)
{
    const Shape shape = shapeFor(workspace);
    if (!hasShape(shape)) {
        // The window or its text has changed its size so much that another shape suits it.
        const std::array others{Shape{workspace, false, false},
                                Shape{workspace, true, false},
                                Shape{workspace, false, true},
                                Shape{workspace, true, true},
                                Shape{workspace, false, false, false, mayBeEarlier},
                                Shape{workspace, true, false, false, mayBeEarlier}};
        const auto isDetached = [](const Panels::Panel& panel) { return panel.dock->isFloating(); };
        if (sizes != (Qt::Horizontal | Qt::Vertical)
            || std::ranges::any_of(m_context.panels.all(), isDetached)
            || std::ranges::none_of(others, [this](const Shape& other) { return hasShape(other); }))
            return;
        QList<QDockWidget*> open, inFront;
        for (const Panels::Panel& panel : m_context.panels.all()) {
            if (!panel.dock->isHidden())
                open << panel.dock;
            if (panel.dock->widget()->isVisible())
                inFront.prepend(panel.dock);
        }
        place(shape);
        for (QDockWidget* dock : open)
            dock->show();
        for (QDockWidget* dock : inFront)
            dock->raise();
    }
    std::array<QList<QDockWidget*>, 2> docks;
    std::array<QList<int>, 2> lengths;
    if (sizes.testFlag(Qt::Horizontal))
        addWidths(shape, docks[0], lengths[0]);
    if (sizes.testFlag(Qt::Vertical))
        addHeights(shape, docks[1], lengths[1]);
    QList<int> request = lengths[0] + lengths[1];
    for (const QDockWidget* dock : docks[0] + docks[1])
        request << dock->width() << dock->height();
    if (std::exchange(m_lastRequest, request) == request)
        return;
    m_window.resizeDocks(docks[0], lengths[0], Qt::Horizontal);
    m_window.resizeDocks(docks[1], lengths[1], Qt::Vertical);
}

void DefaultLayout::addWidths(const Shape& shape, QList<QDockWidget*>& docks, QList<int>& widths) const
{
    const auto share = [this](int percent, int most) {
        return std::min(m_window.width() * percent / 100, scaled(most));
    };
    if (const QList<QDockWidget*> left = openAt(Place::Left, shape); !left.isEmpty()) {
        const bool hasInspector = left.contains(m_context.panels.dock("inspector"));
        const bool showsSource =
            hasInspector && !m_context.session.header().knows(raft::trace::Known::Inputs);
        docks << left.first();
        const int wanted = showsSource ? share(34, 620)
            : hasInspector             ? share(26, 520)
                                       : std::max(scaled(240), share(21, 380));
        widths << std::max(
            wanted, std::min(m_context.panels.tabs().sizeOfTabs(*left.first()).width(), share(30, 620)));
    }
    if (const QList<QDockWidget*> right = openAt(Place::UpperRight, shape) + openAt(Place::LowerRight, shape);
        !right.isEmpty()) {
        docks << right.first();
        const bool isLesson =
            shape.workspace == Workspace::Learn && m_context.document.activity().wantedLayout().hidesTheRest;
        const bool getsHalf =
            isLesson && right.contains(m_context.panels.dock("logs")) && openAt(Place::Left, shape).isEmpty();
        if (shape.workspace == Workspace::Faults && openAt(Place::Left, shape).isEmpty())
            widths << std::max(share(48, costsWidth), share(40, 1100));
        else if (shape.workspace == Workspace::Analyze)
            widths << share(40, 900);
        else
            widths << (getsHalf ? share(47, 1200) : share(33, 620));
    }
}

// What the panel in front needs to show all of itself, without its tabs.
int DefaultLayout::heightOfControls(const QList<QDockWidget*>& upper) const
{
    const auto heightOf = [](const QWidget& view) {
        return view.hasHeightForWidth() ? view.heightForWidth(view.width()) : view.sizeHint().height();
    };
    for (const Panels::Panel& panel : m_context.panels.all()) {
        if (!upper.contains(panel.dock) || DockTabs::isBehind(*panel.dock))
            continue;
        const QWidget* footer = panel.spec.footer;
        return heightOf(*panel.spec.view)
            + (footer != nullptr ? std::max(heightOf(*footer), scaled(footerHeight)) : 0);
    }
    return 0;
}

void DefaultLayout::addHeights(const Shape& shape, QList<QDockWidget*>& docks, QList<int>& heights) const
{
    const int column = columnHeight();
    const QList<QDockWidget*> upper = openAt(Place::UpperRight, shape);
    const QList<QDockWidget*> lower = openAt(Place::LowerRight, shape);
    if (!upper.isEmpty()
        && !lower.isEmpty()) { // The logs are as high as their rows, if the panel below can spare that.
        const bool isOnlyLegend = lower == QList{m_context.panels.dock("legend")};
        const bool hasList = lower.contains(m_context.panels.dock("events"))
            || lower.contains(m_context.panels.dock("packets"));
        const bool hasDiagnosis =
            !m_context.session.header().knows(raft::trace::Known::Inputs); // It is a long answer.
        const int tabs = m_context.panels.tabs().sizeOfTabs(*upper.first()).height();
        const int title = tabs > 0 ? tabs : upper.first()->height() - upper.first()->widget()->height();
        // The state can be scrolled, so it gives way to the names in the logs.
        const int least = lower == QList{m_context.panels.dock("state")}
            ? std::max(m_logs.readableHeight(),
                       std::min(m_logs.namedHeight(), column - title - scaled(leastState)))
            : m_logs.readableHeight();
        const int task =
            m_context.document.activity().wantedLayout().hasTask ? exerciseHeight : questionHeight;
        const int spare = column
            - scaled(lower.contains(m_context.panels.dock("task")) ? task
                         : isOnlyLegend                            ? legendHeight
                         : hasList || hasDiagnosis                 ? listHeight
                                                                   : answerHeight)
            - title;
        int height = title + std::clamp(spare, least, std::max(least, m_logs.sizeHint().height()));
        if (shape.workspace == Workspace::Faults && lower.contains(m_context.panels.dock("task"))) {
            // A task keeps its room and its place, whatever faults come and go above it.
            height = std::max(height, std::min(title + spare, scaled(formHeight)));
        } else if (shape.workspace == Workspace::Faults) {
            const int lowerTabs = m_context.panels.tabs().sizeOfTabs(*lower.first()).height();
            const int besideCosts = column - scaled(costsHeight) - std::max(lowerTabs, title);
            const int most = std::max(besideCosts, std::min(scaled(formHeight), column - scaled(leastState)));
            height = std::max(height, std::min(title + heightOfControls(upper), most));
        }
        docks << upper.first() << lower.first();
        heights << height << std::max(1, column - height);
    }
    for (QDockWidget* dock : openAt(Place::Bottom, shape)) {
        docks << dock;
        heights << std::max(1, std::min(timelineHeight(shape.workspace), dock->widget()->maximumHeight()));
    }
}

} // namespace app
