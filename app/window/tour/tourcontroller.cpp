// SPDX-License-Identifier: MIT
#include "app/window/tour/tourcontroller.h"

#include "app/window/bars/topbar.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/layout/stage.h"
#include "app/window/tour/tourbar.h"
#include "app/window/tour/welcome.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/keytext.h"
#include "ui/theme/thememanager.h"

#include <QLayout>
#include <QMainWindow>

#include <utility>

namespace app {

TourController::TourController(const WindowContext& context, TopBar& toolbar)
    : m_context(context)
    , m_toolbar(toolbar)
    , m_tour(new TourBar(context.session, context.themes, context.actions, &context.window))
    , m_welcome(new Welcome(context.themes, context.actions, &context.window))
{
    m_tour->setObjectName(QStringLiteral("firstSteps"));
    toolbar.parentWidget()->layout()->addWidget(m_tour);
    toolbar.parentWidget()->layout()->addWidget(m_welcome);
    connect(m_welcome, &Welcome::skipped, this, [this] { m_tour->setWanted(false); });
    connect(&context.actions, &ui::ActionRegistry::triggered, this, &TourController::endWelcome);
    connect(&context.session, &ui::Session::submitted, this, &TourController::endWelcome);
    connect(m_tour, &TourBar::changed, this, &TourController::refresh);
    ActionBuilder(m_context.actions, QStringLiteral("help"), "help.tour", "route")
        .words(QT_TRANSLATE_NOOP("app::actions", "Start the tour"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Guides you through the first steps: an election, a crash and a partition."))
        .unless([this]() -> std::optional<QString> {
            if (!m_context.document.isFreeRun() && !m_context.keeper.hasOutside())
                return tr("End the lesson first.");
            if (m_context.comparison.isOn())
                return tr("End the comparison first.");
            if (m_context.session.hasCluster()
                && !m_context.session.header().knows(raft::trace::Known::Inputs))
                return tr("The tour needs one of Raftarium's own clusters (%1).")
                    .arg(ui::keyText(Qt::CTRL | Qt::Key_N));
            return needsCluster(m_context.session)();
        })
        .does([this] {
            m_context.actions.trigger(QStringLiteral("view.workspace.learn"));
            m_context.stage.choose(Stage::View::Cluster);
            m_isAskedFor = true;
            refresh();
            m_tour->setWanted(true);
        });
    connect(&m_context.themes, &ui::ThemeManager::changed, this, &TourController::refresh);
    connect(&context.document, &Document::changed, this, &TourController::refresh);
    connect(&context.keeper, &ClusterKeeper::closed, this, [this] {
        m_isAskedFor = false;
        m_tour->setSuspended(true); // until it is known what the next run is
        m_tour->forgetProgress();
    });
    connect(&context.comparison, &Comparison::changed, this, &TourController::refresh);
    refresh();
}

void TourController::setInLearn(bool isInLearn)
{
    m_isInLearn = isInLearn;
    refresh();
}

void TourController::beginFirstVisit()
{
    m_isFirstVisit = m_isWelcoming = true;
    // The picture stays where it is when the toolbar and the tour take the welcome's place.
    m_welcome->setMinimumHeight(m_toolbar.sizeHint().height() + m_tour->sizeHint().height());
    refresh();
}

void TourController::endWelcome()
{
    if (std::exchange(m_isWelcoming, false))
        refresh();
}

// Only one hint is shown at a time. If the text is very large for the window, the picture comes first.
void TourController::refresh()
{
    const bool hasRoom = m_context.window.height() >= 440 * m_context.themes.theme().scaled(1);
    const Document& document = m_context.document;
    m_tour->setSuspended(!document.isFreeRun() || !(document.isNewCluster() || m_isAskedFor)
                         || m_context.comparison.isOn());
    m_isShown = (m_tour->isOn() || m_tour->showsEnding()) && hasRoom && m_isInLearn;
    m_isFirstVisit &= m_tour->isOn();
    m_isWelcoming &= m_isShown && m_tour->offersStart();
    m_welcome->setVisible(m_isWelcoming);
    m_toolbar.setVisible(!m_isWelcoming);
    m_tour->setVisible(m_isShown && !m_isWelcoming);
    Q_EMIT changed();
}

} // namespace app
