// SPDX-License-Identifier: MIT
#include "app/window/runs/runcontroller.h"

#include "app/window/common/complaint.h"
#include "app/window/common/filedialogs.h"
#include "app/window/common/startoptions.h"
#include "app/window/document/undo.h"
#include "app/window/layout/stage.h"
#include "app/window/tour/tourbar.h"
#include "raftcore/cluster/datacentercheck.h"
#include "raftcore/storage/clusterdirectory.h"
#include "raftcore/teaching/page/runlink.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/clusterlayouts.h"
#include "ui/dialogs/newclusterdialog.h"
#include "ui/rules/rulespanel.h"
#include "ui/session/session.h"

#include <QClipboard>
#include <QDir>
#include <QGuiApplication>
#include <QMainWindow>
#include <QSettings>
#include <QUrlQuery>

#include <future>

namespace app {

constexpr QLatin1String ruleSetSetting("cluster/rules");

RunController::RunController(const WindowContext& context)
    : m_context(context)
    , m_keeper(context.keeper)
    , m_saving(&context.window)
{
    m_ruleSet = raft::ruleSetFromString(QSettings().value(ruleSetSetting).toString().toStdString())
                    .value_or(m_ruleSet);
    connect(&m_keeper, &ClusterKeeper::recordingEnded, this, &RunController::recordingEnded);
    // Canceling may come too late.
    connect(&m_saving, &BackgroundWork::cancelled, this, &RunController::directoryChanged);
}

void RunController::applyRuleSet(raft::RuleSet set)
{
    m_context.window.findChild<ui::RulesPanel*>()->applyRuleSet(set);
}

void RunController::rememberRuleSet(raft::RuleSet set)
{
    m_ruleSet = set;
    QSettings().setValue(ruleSetSetting, QString::fromUtf8(raft::toString(set)));
}

void RunController::chooseRuleSet(raft::RuleSet set)
{
    const auto isThisChoice = [set, after = m_context.session.state().n](const ui::UserAction& action) {
        return action.first > after && action.ruleSet == raft::toString(set);
    };
    // The two differ if the command line has chosen the rules for this start only.
    const auto forget = [this, former = m_ruleSet, stored = QSettings().value(ruleSetSetting).toString()] {
        m_ruleSet = former;
        QSettings().setValue(ruleSetSetting, stored);
    };
    m_context.undo.attach({isThisChoice, forget, [this, set] { rememberRuleSet(set); }});
    rememberRuleSet(set);
    applyRuleSet(set);
}

void RunController::start(const StartOptions& options, TourBar& tour)
{
    if (options.rules || options.choosesSeed)
        m_ruleSet = options.rules.value_or(raft::RuleSet::Production); // as on the command line
    raft::cluster::LiveOptions live = options.cluster;
    raft::cluster::LabOptions lab = options.lab;
    live.rules = lab.rules = raft::rulesOf(m_ruleSet);
    live.keptEntries = lab.keptEntries = 0; // A snapshot replaces all its entries, as in the paper.
    live.firstElectionAfter = lab.firstElectionAfter = {}; // The timers race in full view.
    if (live.dataCenters.isEmpty() && live.directory.isEmpty()) {
        const std::vector<raft::NodeId> nodes = raft::cluster::numberedNodes(live.nodes);
        const ui::NamedGroups groups = m_context.picture.knownPlaces().groupsOf(nodes);
        if (const auto centers = raft::cluster::checkDataCenters(ui::dataCentersOf(groups, nodes), nodes))
            live.dataCenters = lab.dataCenters = *centers;
    }
    if (options.isLab) {
        startLab(lab, {live.rate, live.startPaused, {}});
        return;
    }
    const bool waits = tour.isWanted() && options.mayWaitForUser;
    live.startPaused |= waits;
    if (options.rules) { // a saved cluster opens with its own rules
        const auto apply = [this, set = *options.rules, directory = live.directory] {
            if (m_keeper.isLive() && !directory.isEmpty()
                && m_keeper.liveCluster()->options().directory == directory)
                m_keeper.withoutEdits([&] { applyRuleSet(set); });
        };
        connect(&m_keeper, &ClusterKeeper::changed, this, apply, Qt::SingleShotConnection);
    }
    if (startLive(live, options.choosesNodes ? Chosen::Nodes : Chosen::Nothing) && waits)
        tour.offerStart(m_context.picture);
}

void RunController::startUsual()
{
    raft::cluster::LiveOptions live = m_ownLive;
    live.firstElectionAfter = {};
    live.startPaused = false;
    live.rules = raft::rulesOf(m_ruleSet);
    m_ownLab ? startLab(*m_ownLab, {}) : startLive(live, Chosen::Nothing);
}

bool RunController::startLive(const raft::cluster::LiveOptions& options, Chosen chosen, const Then& ifNot)
{
    // The cluster in the window must let go of its directory first. Its past is shown meanwhile.
    if (m_keeper.liveCluster() && !options.directory.isEmpty()
        && QDir(m_keeper.liveCluster()->directory()) == QDir(options.directory)) {
        Recording past{
            {std::const_pointer_cast<raft::trace::TraceStore>(m_context.session.trace()), false, {}},
            nullptr};
        return m_context.document.replace({.run = {std::move(past), tr("Recording")}, .then = [=, this] {
                                               m_context.session.follow();
                                               startLive(options, chosen, ifNot);
                                           }});
    }
    const bool isSaved =
        !options.directory.isEmpty() && raft::storage::ClusterDirectory::holdsCluster(options.directory);
    raft::cluster::LiveOptions asked = options;
    if (isSaved) // The directory lists only the rules that differ from the defaults.
        asked.rules = {};
    const auto prepare = [this, asked, chosen](const Document::Progress& progress) -> raft::Result<Opening> {
        auto created = raft::cluster::LiveCluster::create(asked, monitors(), progress);
        if (!created)
            return created.error();
        (*created)->moveToThread(thread());
        return openingOf(std::move(*created), asked, chosen);
    };
    if (!isSaved)
        return m_context.document.replace(Deed::StartCluster, {}, prepare);
    return m_context.document.replace(Deed::StartCluster,
                                      tr("Reading the logs in %1…").arg(QDir(options.directory).dirName()),
                                      prepare, ifNot);
}

Opening RunController::openingOf(const std::shared_ptr<raft::cluster::LiveCluster>& cluster,
                                 const raft::cluster::LiveOptions& asked, Chosen chosen)
{
    const auto remember = [this, taken = cluster->options(), asked, chosen] {
        m_ownLab.reset();
        m_ownLive = taken;
        m_ownLive.seed = asked.seed;
        const bool hasOtherTimers =
            static_cast<const raft::RaftTuning&>(taken) != static_cast<const raft::RaftTuning&>(asked);
        if ((chosen != Chosen::Nothing && taken.nodes != asked.nodes)
            || (chosen == Chosen::All && hasOtherTimers))
            m_context.warn(tr("The cluster in %1 was opened with its saved nodes, timers and limits instead "
                              "of the ones you chose.")
                               .arg(asked.directory));
    };
    return {.run = {cluster}, .then = remember, .isNewCluster = true};
}

bool RunController::startLab(const raft::cluster::LabOptions& options,
                             const raft::cluster::LabCluster::Pace& pace, const Then& then)
{
    return m_context.document.replace(
        Deed::StartLab, {}, [this, options, pace, then](const Document::Progress&) -> raft::Result<Opening> {
            if (const auto sound = raft::cluster::checkLab(options); !sound)
                return sound.error();
            m_ownLab = options;
            m_ownLab->schedule.clear();
            m_ownLab->firstElectionAfter = {}; // A link may have given one node a head start.
            return Opening{.run = {std::make_unique<raft::cluster::Lab>(options, monitors()), {}, pace},
                           .then = then,
                           .isNewCluster = options.schedule.empty()};
        });
}

void RunController::openLink(const QString& link)
{
    const auto run = raft::page::runOfLink(link.toStdString());
    if (!run)
        return complain(&m_context.window, Deed::StartLab, run.error());
    m_pageAddress = link.section(u'#', 0, 0).trimmed();
    const QString stage = QUrlQuery(link.section(u'#', 1).trimmed()).queryItemValue(QStringLiteral("stage"));
    startLab(run->options, {.paused = true, .from = run->end + raft::Duration(1)},
             [this, stage] { m_context.stage.choose(Stage::named(stage)); });
}

void RunController::copyLink()
{
    raft::page::LinkedRun run{m_keeper.lab()->options(), m_context.session.playhead()};
    run.options.schedule = m_keeper.lab()->schedule();
    const bool isFromSeed = !m_keeper.lab()->isRebuilt();
    auto link = isFromSeed
        ? raft::page::linkTo(run)
        : raft::Error{tr("it was forked from a live cluster or a recording").toStdString()};
    if (const auto read = link ? raft::page::runOfLink(*link) : link.error();
        !read) // It may have too many events.
        link = read.error();
    const Stage::View view = m_context.stage.shown();
    const QString stage =
        view == Stage::View::Cluster ? QString() : QStringLiteral("&stage=") + Stage::nameOf(view);
    if (link)
        QGuiApplication::clipboard()->setText(m_pageAddress + QString::fromStdString(*link) + stage);
    m_context.say(
        link ? tr("Link copied. Paste it into a web page of Raftarium, or open it in another window.")
             : tr("There is no link to this run: %1.").arg(QString::fromStdString(link.error().message)));
}

void RunController::newCluster()
{
    raft::cluster::LiveOptions former = m_ownLive;
    if (m_ownLab) {
        const raft::cluster::LiveOptions live = former;
        static_cast<raft::cluster::ClusterOptions&>(former) = *m_ownLab;
        former.trace = live.trace; // the dialog does not ask for it
    }
    former.firstElectionAfter = {};
    former.rules = raft::rulesOf(m_ruleSet);
    askForCluster(former, m_ownLab ? std::optional(m_ownLab->seed) : std::nullopt);
}

void RunController::askForCluster(const raft::cluster::LiveOptions& proposed,
                                  std::optional<std::uint64_t> seedOfLab)
{
    ui::NewClusterDialog dialog(proposed, m_context.themes, &m_context.window);
    if (seedOfLab)
        dialog.proposeLab(*seedOfLab);
    bool isDone = false;
    while (!isDone
           && dialog.exec() == QDialog::Accepted) { // who stays after all finds it as it was filled in
        const raft::cluster::LiveOptions live = dialog.options();
        const auto askAgain = [this, live] { askForCluster(live, std::nullopt); };
        isDone = dialog.isLab() ? startLab(dialog.labOptions(), {}) : startLive(live, Chosen::All, askAgain);
        if (const auto set = raft::ruleSetOf(live.rules); set && isDone)
            rememberRuleSet(*set);
        if (isDone && m_context.session.hasCluster()
            && m_context.session.cluster()->clock().rate < dialog.leastSpeed())
            m_context.session.submit(raft::cluster::command::SetRate{dialog.leastSpeed()});
    }
}

void RunController::saveCluster()
{
    const auto cluster = m_keeper.liveCluster();
    const QString path = askNewFolder(&m_context.window, tr("Save cluster to a new directory"));
    if (!cluster || path.isEmpty())
        return;
    m_saving.begin(tr("Save cluster"), tr("Copying the nodes' disks…"),
                   [this, cluster, path](const BackgroundWork::Progress& progress) {
                       std::promise<raft::Result<raft::Ok>> done;
                       cluster->saveTo(
                           path,
                           [&done](raft::Result<raft::Ok> result) { done.set_value(std::move(result)); },
                           progress);
                       return BackgroundWork::Finish([this, path, saved = done.get_future().get()] {
                           Q_EMIT directoryChanged(); // a temporary cluster lives there now
                           if (saved)
                               m_context.say(tr("Saved the cluster to %1.").arg(path));
                           else
                               complain(&m_context.window, Deed::SaveCluster, saved.error());
                       });
                   });
}

void RunController::toggleRecording()
{
    if (m_keeper.isRecording())
        return m_keeper.stopRecording();
    const QString path =
        askSavePath(&m_context.window, tr("Record to a file"), QStringLiteral("cluster.raftlog"),
                    tr("Recordings (*.raftlog *.raftlog.gz)"),
                    {QStringLiteral(".raftlog"), QStringLiteral(".raftlog.gz")});
    if (path.isEmpty())
        return;
    if (const auto started = m_keeper.startRecording(path); !started)
        recordingEnded(path, QString::fromStdString(started.error().message));
}

void RunController::recordingEnded(const QString& path, const QString& problem)
{
    if (problem.isEmpty())
        m_context.say(tr("Recorded to %1.").arg(path));
    else
        complain(&m_context.window, Deed::Record, raft::Error{problem.toStdString()});
}

} // namespace app
