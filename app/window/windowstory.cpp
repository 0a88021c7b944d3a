// SPDX-License-Identifier: MIT
// What the window does about scenarios: choosing one, opening a file, playing it.
#include "app/window/actions/actionbuilder.h"
#include "app/window/complaint.h"
#include "app/window/mainwindow.h"
#include "app/window/presenter.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/scenariopictures.h"
#include "raftcore/scenario/library.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/scenariosdialog.h"
#include "ui/timeline/transportbar.h"

#include <QApplication>
#include <QDockWidget>
#include <QFileDialog>
#include <QFileInfo>

#include <functional>

namespace app {

using raft::scenario::ScenarioPlayer;
using ui::scenarios::StoryPanel;

namespace {

// A Lab that has done so many things needs a moment; it then belongs to the window's thread.
using Prepared = raft::Result<std::unique_ptr<ScenarioPlayer>>;

Prepared prepare(const raft::scenario::Scenario& scenario, const std::string& variant, const BackgroundWork::Progress& progress)
{
    Prepared player = ScenarioPlayer::prepare(scenario, variant, progress);
    if (player)
        (*player)->moveToThread(qApp->thread());
    return player;
}

} // namespace

void MainWindow::chooseScenario()
{
    if (!m_pictures)
        m_pictures = new ScenarioPictures(m_themes, this);
    ui::ScenariosDialog dialog(shippedScenarios, std::bind_front(&ScenarioPictures::preview, m_pictures), m_themes, this);
    connect(m_pictures, &ScenarioPictures::arrived, &dialog, &ui::ScenariosDialog::showPreviews);
    if (dialog.exec() != QDialog::Accepted)
        return;
    if (!dialog.scenario().isEmpty()) {
        openScenario(dialog.scenario(), dialog.variant());
        return;
    }
    const QString path = QFileDialog::getOpenFileName(this, tr("Open scenario"), {}, tr("Scenarios (*.json);;All files (*)"));
    if (!path.isEmpty())
        openScenario(path, {});
}

void MainWindow::openScenario(const QString& nameOrPath, const QString& variant)
{
    if (const auto scenario = raft::scenario::find(nameOrPath.toStdString()))
        leaveCluster([this, scenario = *scenario, variant] { prepareScenario(scenario, variant); });
    else
        complain(this, Deed::OpenScenario, scenario.error());
}

void MainWindow::prepareScenario(const raft::scenario::Scenario& scenario, const QString& variant)
{
    const auto texts = spokenTexts(scenario);
    if (!texts)
        complain(this, Deed::TranslateScenario, texts.error());
    const std::string title = texts ? texts->of(scenario.title) : scenario.title;
    const std::string chosen = variant.isEmpty() ? std::string(raft::scenario::standard) : variant.toStdString();
    m_opener.giveUp();
    m_forker.giveUp();
    const bool isAgreed = m_keeper.wouldLoseSomething(); // who was asked once is not asked again
    m_preparing.begin(tr("Scenario"), tr("Preparing “%1”…").arg(QString::fromStdString(title)),
                      [this, scenario, chosen, isAgreed](const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
                          auto player = std::make_shared<Prepared>(prepare(scenario, chosen, progress));
                          return [this, player, isAgreed] {
                              if (*player)
                                  leaveCluster([this, player] { playScenario(std::move(**player)); }, isAgreed);
                              else
                                  complain(this, Deed::OpenScenario, player->error());
                          };
                      });
}

// The lesson that shows what a rule is for: with it, or without.
void MainWindow::openLesson(raft::Rule rule, bool without)
{
    if (const auto lesson = raft::scenario::lessonAbout(rule))
        openScenario(QString::fromStdString(lesson->name), without ? QString::fromStdString(lesson->variant) : QString());
}

void MainWindow::playScenario(std::unique_ptr<ScenarioPlayer> player)
{
    say({});
    m_teller->end();
    const raft::cluster::LabCluster::Pace pace{paceFor(player->report().end), false, {}};
    if (const auto started = m_keeper.startLab(player->options(), pace); !started) {
        complain(this, Deed::StartLab, started.error());
        return;
    }
    m_storyBranch = m_keeper.branches().current();
    m_teller->begin(std::move(player), m_keeper.lab());
}

void MainWindow::makeStory(QWidget* parent)
{
    m_teller = new StoryTeller(m_session, this);
    m_story = new StoryPanel(m_themes, parent);
    m_story->hide();
    connect(m_story, &StoryPanel::nextWanted, m_teller, &StoryTeller::next);
    connect(m_story, &StoryPanel::previousWanted, m_teller, &StoryTeller::previous);
    connect(m_story, &StoryPanel::playWanted, m_teller, &StoryTeller::togglePlay);
    connect(m_story, &StoryPanel::stopsChanged, m_teller, &StoryTeller::setStopsAtCaptions);
    connect(m_story, &StoryPanel::closeWanted, m_teller, &StoryTeller::end);
    connect(m_story, &StoryPanel::backToStoryWanted, this, &MainWindow::backToStory);
    connect(m_teller, &StoryTeller::moved, this, [this] { m_story->setPosition(m_teller->position()); });
    connect(m_teller, &StoryTeller::begun, this, [this] {
        m_story->setStory(m_teller->story());
        showStory(true);
    });
    connect(m_teller, &StoryTeller::retold, this, [this] { m_story->retell(m_teller->story()); });
    connect(m_teller, &StoryTeller::ended, this, [this] { showStory(false); });
    // Another cluster: the scenario's is gone.
    const auto endWithoutCluster = [this] {
        if (m_teller->isOn() && m_keeper.labOf(m_storyBranch).get() != m_teller->lab())
            m_teller->end();
    };
    connect(&m_keeper, &ClusterKeeper::changed, this, endWithoutCluster);
    connect(&m_keeper, &ClusterKeeper::branchesChanged, this, endWithoutCluster); // it may have been deleted
}

void MainWindow::makePresenter()
{
    Presenter::Stage stage;
    stage.stays = {findChild<QDockWidget*>(QStringLiteral("time"))};
    stage.leaves = {findChild<ui::TransportBar*>()};
    stage.picture = m_picture;
    const auto tells = [this] { return m_teller->isOn() && m_keeper.branches().current() == m_storyBranch; };
    stage.next = [this, tells] { tells() ? m_teller->next() : m_session.stepForward(); };
    stage.back = [this, tells] { tells() ? m_teller->previous() : m_session.stepBack(); };
    stage.layoutVersion = layoutVersion;
    m_presenter = new Presenter(*this, m_themes, std::move(stage));
    connect(m_presenter, &Presenter::changed, this, [this] {
        if (m_presenter->isOn())
            m_picture->setFocus();
        showStory(m_teller->isOn());
        m_tabs.settleSoon();
    });
    ActionBuilder(m_actions, QStringLiteral("view"), "view.presenter", "presentation")
        .words(QT_TRANSLATE_NOOP("app::actions", "Presenter mode"), QT_TRANSLATE_NOOP("app::actions", "Show the cluster, caption and timeline full screen in large type. Works with a presentation remote; Esc exits."))
        .keys({QKeySequence(Qt::Key_F5)})
        .checkedIf([this] { return m_presenter->isOn(); })
        .does([this] { m_presenter->toggle(); });
}

// Where the window is low, the captions take the place of the sentence under the picture.
void MainWindow::showStory(bool on)
{
    const bool hasHeadline = !on || height() >= 1000 * m_themes.theme().scaled(1);
    // What goes goes first: both at once would make a small window grow.
    if (on)
        m_headline->setVisible(hasHeadline);
    m_story->setVisible(on);
    m_headline->setVisible(hasHeadline);
    showFirstSteps();
    m_actions.refresh();
}

void MainWindow::backToStory()
{
    m_keeper.showBranch(m_storyBranch); // at its newest instant, a little behind the caption
    m_teller->goBack();
}

} // namespace app
