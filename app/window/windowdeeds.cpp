// SPDX-License-Identifier: MIT
// What the window does when asked by an action: dialogs and files.
#include "app/window/actions/actionbuilder.h"
#include "app/window/complaint.h"
#include "app/window/experiments/experimentsdialog.h"
#include "app/window/mainwindow.h"
#include "app/window/savepath.h"
#include "app/window/topbar.h"
#include "app/window/tour/tourbar.h"
#include "raftcore/storage/clusterdirectory.h"
#include "ui/actions/shortcutoverview.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/aboutdialog.h"
#include "ui/dialogs/newclusterdialog.h"
#include "ui/dialogs/partitiondialog.h"
#include "ui/dialogs/preferencesdialog.h"
#include "ui/dialogs/streamdialog.h"
#include "ui/narration/text.h"

#include <QCoreApplication>
#include <QCursor>
#include <QDir>
#include <QFileDialog>
#include <QInputDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QScreen>
#include <QSettings>
#include <QToolTip>
#include <QVBoxLayout>

#include <future>

namespace app {

namespace command = raft::cluster::command;

bool MainWindow::startLive(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen, std::function<void()> ifNot)
{
    say({}); // of a former one
    m_opener.giveUp();
    m_preparing.giveUp();
    m_forker.giveUp();
    if (!options.directory.isEmpty() && raft::storage::ClusterDirectory::holdsCluster(options.directory)) {
        raft::cluster::LiveOptions saved = options;
        saved.rules = {}; // the directory lists only the rules that differ from the defaults
        return openCluster(saved, chosen, std::move(ifNot)), true; // its logs may be long
    }
    if (const auto started = m_keeper.startLive(options, chosen); !started)
        return complain(this, Deed::StartCluster, started.error()), false;
    return true;
}

void MainWindow::openCluster(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen, std::function<void()> ifNot)
{
    m_keeper.letGoOf(options.directory);
    const bool isAgreed = m_keeper.wouldLoseSomething(); // who was asked once is not asked again
    m_preparing.begin(tr("Open cluster"), tr("Reading the logs in %1…").arg(QDir(options.directory).dirName()),
                      [this, options, chosen, isAgreed, ifNot = std::move(ifNot)](const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
                          auto created = raft::cluster::LiveCluster::create(options, monitors(), progress);
                          if (!created) {
                              return [this, why = created.error(), ifNot] {
                                  complain(this, Deed::StartCluster, why);
                                  if (ifNot)
                                      ifNot();
                              };
                          }
                          (*created)->moveToThread(thread());
                          const std::shared_ptr<raft::cluster::LiveCluster> cluster = std::move(*created);
                          return [this, options, chosen, isAgreed, cluster] {
                              leaveCluster([this, options, chosen, cluster] { m_keeper.show(cluster, options, chosen); }, isAgreed);
                          };
                      });
}

bool MainWindow::startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace)
{
    say({});
    m_opener.giveUp();
    m_preparing.giveUp();
    m_forker.giveUp();
    if (const auto started = m_keeper.startLab(options, pace); !started)
        return complain(this, Deed::StartLab, started.error()), false;
    return true;
}

void MainWindow::openRecording(const QString& path)
{
    m_preparing.giveUp();
    m_forker.giveUp();
    const bool isAgreed = m_keeper.wouldLoseSomething(); // who was asked once is not asked again
    m_opener.open(path, [this, isAgreed](raft::Result<Recording> recording) {
        if (!recording)
            return complain(this, Deed::OpenRecording, recording.error());
        const auto read = std::make_shared<Recording>(std::move(*recording));
        leaveCluster([this, read] { m_keeper.show(std::move(*read)); }, isAgreed);
    });
}

void MainWindow::newCluster()
{
    raft::cluster::LiveOptions former = m_keeper.liveOptions();
    if (m_keeper.isLab()) {
        const raft::cluster::LiveOptions live = former;
        static_cast<raft::cluster::ClusterOptions&>(former) = m_keeper.labOptions();
        former.trace = live.trace; // the dialog does not ask for it
    }
    former.firstElectionAfter = {};
    former.rules = raft::rulesOf(m_ruleSet);
    askForCluster(former, m_keeper.isLab() ? std::optional(m_keeper.labOptions().seed) : std::nullopt);
}

void MainWindow::askForCluster(const raft::cluster::LiveOptions& proposed, std::optional<std::uint64_t> seedOfLab)
{
    ui::NewClusterDialog dialog(proposed, m_themes, this);
    if (seedOfLab)
        dialog.proposeLab(*seedOfLab);
    bool isDone = false;
    while (!isDone && dialog.exec() == QDialog::Accepted) { // who stays after all finds it as it was filled in
        const auto hasFailed = std::make_shared<bool>(false);
        isDone = leaveCluster([this, hasFailed, isLab = dialog.isLab(), lab = dialog.labOptions(), live = dialog.options()] {
            if (const auto set = raft::ruleSetOf(live.rules))
                rememberRuleSet(*set);
            const auto askAgain = [this, live] { askForCluster(live, std::nullopt); };
            *hasFailed = isLab ? !startLab(lab, {}) : !startLive(live, ClusterKeeper::Chosen::All, askAgain);
        }) && !*hasFailed;
    }
}

void MainWindow::chooseRecording()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Open recording"), {}, tr("Recordings (*.raftlog *.raftlog.gz);;All files (*)"));
    if (!path.isEmpty())
        leaveCluster([this, path] { openRecording(path); });
}

void MainWindow::showExperiments()
{
    if (!m_experiments)
        m_experiments = new ExperimentsDialog(m_themes, this);
    m_experiments->show();
    m_experiments->raise();
    m_experiments->activateWindow();
}

bool MainWindow::leaveCluster(Then then, bool isAgreed)
{
    if (isAgreed || !m_keeper.wouldLoseSomething()) {
        then();
        return true;
    }
    QMessageBox box(QMessageBox::Question, tr("Unsaved cluster"),
                    tr("This cluster has temporary disks, so its entries will be lost. Save it first?"), QMessageBox::Cancel, this);
    QPushButton* save = box.addButton(tr("Save…"), QMessageBox::AcceptRole);
    QPushButton* drop = box.addButton(tr("Do not save"), QMessageBox::DestructiveRole);
    box.setDefaultButton(save);
    box.exec();
    if (box.clickedButton() == save)
        return saveCluster(std::move(then));
    if (box.clickedButton() == drop)
        then();
    return box.clickedButton() == drop;
}

bool MainWindow::saveCluster(Then then)
{
    if (m_saving.isBusy()) {
        say(tr("The cluster is already being saved."));
        return false;
    }
    const auto cluster = m_keeper.liveCluster();
    const QString path = QFileDialog::getSaveFileName(this, tr("Save cluster to a new directory"), {}, QString(), nullptr,
                                                      QFileDialog::DontConfirmOverwrite);
    if (!cluster || path.isEmpty())
        return false;
    m_saving.begin(tr("Save cluster"), tr("Copying the nodes' disks…"), [this, cluster, path, then = std::move(then)](const BackgroundWork::Progress& progress) {
        std::promise<raft::Result<raft::Ok>> done;
        cluster->saveTo(path, [&done](raft::Result<raft::Ok> result) { done.set_value(std::move(result)); }, progress);
        return BackgroundWork::Finish([this, path, then, saved = done.get_future().get()] {
            refreshStatus(); // a temporary cluster lives there now
            if (!saved) {
                complain(this, Deed::SaveCluster, saved.error());
                return;
            }
            say(tr("Saved the cluster to %1.").arg(path));
            if (then)
                then();
        });
    });
    return true;
}

void MainWindow::toggleRecording()
{
    if (m_keeper.isRecording())
        return m_keeper.stopRecording();
    const QString path = askSavePath(this, tr("Record to a file"), QStringLiteral("cluster.raftlog"), tr("Recordings (*.raftlog *.raftlog.gz)"),
                                     {QStringLiteral(".raftlog"), QStringLiteral(".raftlog.gz")});
    if (path.isEmpty())
        return;
    if (const auto started = m_keeper.startRecording(path); !started)
        recordingEnded(path, QString::fromStdString(started.error().message));
}

void MainWindow::recordingEnded(const QString& path, const QString& problem)
{
    if (problem.isEmpty())
        say(tr("Recorded to %1.").arg(path));
    else
        complain(this, Deed::Record, raft::Error{problem.toStdString()});
}

void MainWindow::choosePartition()
{
    ui::PartitionDialog dialog(m_session.state(), m_themes, this);
    if (dialog.exec() == QDialog::Accepted)
        m_session.submit(command::Inflict{raft::trace::Fault(dialog.partition())});
}

void MainWindow::chooseStream()
{
    ui::StreamDialog dialog(m_session.state(), m_themes, this);
    if (dialog.exec() == QDialog::Accepted)
        m_session.submit(dialog.stream());
}

// The timer that runs goes on; the one that it sets next is the pinned one.
void MainWindow::choosePin(const raft::NodeId& node)
{
    const int proposed = static_cast<int>(m_session.state().tuning.electionTimeoutMin.count() / 1'000);
    constexpr int longest = 600'000;
    bool isMeant = false;
    const int ms = QInputDialog::getInt(this, tr("Next election timeout"), tr("Next election timeout of %1, in milliseconds:").arg(ui::text::of(node)),
                                        std::max(1, proposed), 1, longest, 10, &isMeant);
    if (isMeant)
        m_session.submit(command::PinTimeout{node, std::chrono::milliseconds(ms)});
}

void MainWindow::showPreferences()
{
    ui::PreferencesDialog dialog(m_themes, m_languages.available(), m_languages.preference(), this);
    connect(&dialog, &ui::PreferencesDialog::languageChosen, &m_languages, &Languages::choose);
    dialog.setFirstSteps(m_tour->isWanted());
    connect(&dialog, &ui::PreferencesDialog::firstStepsWanted, m_tour, &TourBar::setWanted);
    const auto preference = m_themes.preference();
    const auto motion = m_themes.motion();
    const double scale = m_themes.fontScale();
    dialog.exec();
    saveLayout();
    // Only what was changed here: what the command line asked for holds for one run.
    QSettings settings;
    ui::ThemeManager kept;
    kept.load(settings);
    if (m_themes.preference() != preference)
        kept.setPreference(m_themes.preference());
    if (m_themes.motion() != motion)
        kept.setMotion(m_themes.motion());
    if (m_themes.fontScale() != scale)
        kept.setFontScale(m_themes.fontScale());
    kept.save(settings);
}

void MainWindow::showShortcuts()
{
    QDialog dialog(this);
    dialog.setWindowTitle(tr("Keyboard shortcuts"));
    auto* overview = new ui::ShortcutOverview(m_actions, &dialog);
    auto* layout = new QVBoxLayout(&dialog);
    layout->addWidget(overview);
    const auto size = QSizeF(720, 620) * m_themes.theme().scaled(1);
    dialog.resize(size.toSize().boundedTo(screen()->availableSize() * 0.94));
    dialog.exec();
    saveLayout();
}

void MainWindow::showAbout()
{
    ui::AboutDialog dialog(m_themes, this);
    dialog.exec();
}

// F1: the words that a tool tip would show, at once.
void MainWindow::explainUnderPointer()
{
    const QString words = m_picture->explain(m_session.hovered());
    const QString selected = words.isEmpty() ? m_picture->explain(m_session.selected()) : words;
    if (!selected.isEmpty()) {
        QToolTip::showText(QCursor::pos(), selected, this);
        return;
    }
    const QWidget* under = childAt(mapFromGlobal(QCursor::pos()));
    QString help;
    for (const QWidget* widget = under; widget && help.isEmpty(); widget = widget->parentWidget())
        help = widget->whatsThis().isEmpty() ? widget->toolTip() : widget->whatsThis();
    QToolTip::showText(QCursor::pos(), help.isEmpty() ? tr("Point at a node, a message, a link or an entry, and press F1.") : help, this);
}

// What the picture shows of the messages.
void MainWindow::declareFilters()
{
    const ActionMenu menu(m_actions, "view/messages", QT_TRANSLATE_NOOP("app::actions", "Messages in the picture"));
    const auto add = [&](const char* id, std::function<QString()> title, bool ui::picture::Show::*member) {
        menu.action(id)
            .title(std::move(title))
            .checkedIf([this, member] { return m_picture && m_picture->shown().*member; })
            .does([this, member] {
                ui::picture::Show show = m_picture->shown();
                show.*member = !(show.*member);
                m_picture->setShow(show);
            });
    };
    add("view.elections", [] { return tr("Elections"); }, &ui::picture::Show::elections);
    add("view.replication", [] { return tr("Replication"); }, &ui::picture::Show::replication);
    add("view.heartbeats", [] { return tr("Heartbeats"); }, &ui::picture::Show::heartbeats);
    add("view.clients", [] { return tr("Clients"); }, &ui::picture::Show::clients);
    add("view.snapshots", [] { return tr("Snapshots"); }, &ui::picture::Show::snapshots);
}

} // namespace app
