// SPDX-License-Identifier: MIT
#include "app/window/tour/tourcontroller.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/runs/comparison.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/tour/tourbar.h"
#include "ui/faults/faultspanel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QLayout>
#include <QMainWindow>
#include <QToolBar>

namespace app {

TourController::TourController(const WindowContext& context, const LessonController& lessons,
                               const Comparison& comparison)
    : m_context(context)
    , m_lessons(lessons)
    , m_comparison(comparison)
    , m_tour(new TourBar(context.session, context.themes, context.actions, &context.window))
    , m_stepsBar(new QToolBar(&context.window))
{
    m_stepsBar->setObjectName(QStringLiteral("firstSteps"));
    m_stepsBar->setMovable(false);
    m_stepsBar->setContextMenuPolicy(Qt::PreventContextMenu);
    m_stepsBar->setStyleSheet(QStringLiteral("QToolBar { padding: 0; spacing: 0; border: none; }"));
    m_stepsBar->addWidget(m_tour);
    m_stepsBar->layout()->setContentsMargins(0, 0, 0, 0);
    context.window.addToolBarBreak(Qt::TopToolBarArea);
    context.window.addToolBar(Qt::TopToolBarArea, m_stepsBar);
    connect(m_tour, &TourBar::changed, this, &TourController::refresh);
    connect(m_tour, &TourBar::changed, this, [this] {
        if (!m_tour->isWanted())
            m_context.keeper.endThrowaway();
    });
    ActionBuilder(m_context.actions, QStringLiteral("help"), "help.tour", "route")
        .words(QT_TRANSLATE_NOOP("app::actions", "Start the tour"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Guides you through the first steps: an election, a crash and a partition."))
        .unless([this]() -> std::optional<QString> {
            if (m_lessons.isOn())
                return tr("End the lesson first.");
            if (m_comparison.isOn())
                return tr("End the comparison first.");
            if (m_context.session.hasCluster()
                && !m_context.session.header().knows(raft::trace::Known::Inputs))
                return tr("The tour needs one of Raftarium's own clusters (Ctrl+N).");
            return needsCluster(m_context.session)();
        })
        .does([this] { m_tour->setWanted(true); });
    connect(&m_context.themes, &ui::ThemeManager::changed, this, &TourController::refresh);
    connect(&lessons, &LessonController::changed, this, &TourController::refresh);
    connect(&comparison, &Comparison::changed, this, &TourController::refresh);
    refresh();
}

// Only one hint is shown at a time. If the text is very large for the window, the picture comes first.
void TourController::refresh()
{
    const bool hasRoom = m_context.window.height() >= 440 * m_context.themes.theme().scaled(1);
    const bool isStory = m_lessons.isOn();
    m_tour->setSuspended(isStory || m_comparison.isOn());
    m_context.window.findChild<ui::FaultsPanel*>()->setHintShown(!m_tour->isOn() && !isStory);
    if (!m_lessons.isPresenting())
        m_stepsBar->setVisible((m_tour->isOn() || m_tour->showsEnding()) && hasRoom);
}

} // namespace app

#include "moc_tourcontroller.cpp" // NOLINT(bugprone-suspicious-include)
