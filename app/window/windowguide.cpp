// SPDX-License-Identifier: MIT
// What the window shows first: the cluster that was asked for, and the tour.
#include "app/window/actions/actionbuilder.h"
#include "app/window/mainwindow.h"
#include "app/window/presenter.h"
#include "app/window/startoptions.h"
#include "app/window/tour/tourbar.h"
#include "ui/cluster/clusterview.h"
#include "ui/faults/faultspanel.h"
#include "ui/rules/rulespanel.h"

#include <QLayout>
#include <QToolBar>

namespace app {

// Under the tool bar, over the whole width: so the picture keeps its own.
void MainWindow::makeFirstSteps(ui::FaultsPanel* faults)
{
    m_faults = faults;
    m_tour = new TourBar(m_session, m_themes, m_actions, this);
    addToolBarBreak(Qt::TopToolBarArea);
    m_stepsBar = new QToolBar(this);
    m_stepsBar->setObjectName(QStringLiteral("firstSteps"));
    m_stepsBar->setMovable(false);
    m_stepsBar->setContextMenuPolicy(Qt::PreventContextMenu);
    m_stepsBar->setStyleSheet(QStringLiteral("QToolBar { padding: 0; spacing: 0; border: none; }")); // from edge to edge
    m_stepsBar->addWidget(m_tour);
    m_stepsBar->layout()->setContentsMargins(0, 0, 0, 0);
    addToolBar(Qt::TopToolBarArea, m_stepsBar);
    connect(m_tour, &TourBar::changed, this, &MainWindow::showFirstSteps);
    connect(m_tour, &TourBar::finished, this, [this] {
        m_needsTimeline = true;
        updateTimeline();
        say(tr("That was the tour. Drag along the timeline to review it, or press Ctrl+E for the lessons."));
    });
    ActionBuilder(m_actions, QStringLiteral("help"), "help.tour", "route")
        .words(QT_TRANSLATE_NOOP("app::actions", "Start the tour"), QT_TRANSLATE_NOOP("app::actions", "Guides you through the first steps: an election, a crash and a partition."))
        .unless([this, recording = needsCluster(m_session)] { return m_teller && m_teller->isOn() ? std::optional(tr("End the lesson first.")) : recording(); })
        .does([this] { m_tour->setWanted(true); });
    connect(&m_themes, &ui::ThemeManager::changed, this, &MainWindow::showFirstSteps);
    showFirstSteps();
}

void MainWindow::start(const StartOptions& options)
{
    if (options.rules || options.choosesSeed)
        m_ruleSet = options.rules.value_or(raft::RuleSet::Production); // a seed keeps giving the run that it always gave
    if (!options.scenario.isEmpty())
        return openScenario(options.scenario, options.variant);
    if (!options.recording.isEmpty())
        return openRecording(options.recording);
    raft::cluster::LiveOptions live = options.cluster;
    raft::cluster::LabOptions lab = options.lab;
    live.rules = lab.rules = raft::rulesOf(m_ruleSet);
    if (options.isLab) {
        startLab(lab, {live.rate, live.startPaused, {}});
        return;
    }
    if (!options.choosesSeed)
        live.firstElectionAfter = {}; // the timers run down in full view
    const bool waits = m_tour->isWanted() && options.mayWaitForUser;
    live.startPaused |= waits;
    if (options.rules) { // a saved cluster opens with its own rules
        const auto apply = [this, set = *options.rules, directory = live.directory] {
            if (m_keeper.isLive() && !directory.isEmpty() && m_keeper.liveOptions().directory == directory)
                m_rules->applyRuleSet(set);
        };
        connect(&m_keeper, &ClusterKeeper::changed, this, apply, Qt::SingleShotConnection);
    }
    if (startLive(live, options.choosesNodes ? ClusterKeeper::Chosen::Nodes : ClusterKeeper::Chosen::Nothing) && waits)
        m_tour->offerStart(*m_picture);
}

// A story has hints of its own, and an audience needs none. Where the type is very large for the window, the picture comes first.
void MainWindow::showFirstSteps()
{
    const bool hasRoom = height() >= 440 * m_themes.theme().scaled(1);
    const bool isStory = m_teller && m_teller->isOn();
    m_tour->setSuspended(isStory);
    m_faults->setHintShown(!m_tour->isOn() && !isStory); // one hint at a time
    if (!m_presenter || !m_presenter->isOn())
        m_stepsBar->setVisible(m_tour->isOn() && hasRoom);
}

} // namespace app
