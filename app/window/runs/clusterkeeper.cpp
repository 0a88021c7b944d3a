// SPDX-License-Identifier: MIT
#include "app/window/runs/clusterkeeper.h"

#include "raftcore/node/keyvaluemachine.h"
#include "ui/session/session.h"

#include <QDir>

#include <algorithm>

namespace app {

using raft::Error;
using raft::Ok;
using raft::Result;
using raft::cluster::LabCluster;
using raft::cluster::LiveCluster;

ClusterKeeper::ClusterKeeper(ui::Session& session, QObject* parent) : QObject(parent), m_session(session)
{
    connect(&m_judge, &RecordingJudge::judged, this, [this] {
        if (current() && !m_session.hasCluster())
            m_session.setJudgement(m_judge.judgement());
    });
    connect(&m_session, &ui::Session::readingFinished, this, [this](const QString& remark) {
        if (!remark.isEmpty())
            Q_EMIT m_session.commandRefused(remark);
    });
}

ClusterKeeper::~ClusterKeeper()
{
    close();
}

// ------------------------------------------------------------ what is shown

const ClusterKeeper::Course* ClusterKeeper::current() const
{
    const auto found = m_courses.find(m_branches.current());
    return found == m_courses.end() ? nullptr : &found->second;
}

const std::shared_ptr<LiveCluster>& ClusterKeeper::live() const
{
    static const std::shared_ptr<LiveCluster> none;
    return current() ? current()->live : none;
}

std::shared_ptr<LabCluster> ClusterKeeper::lab() const
{
    return labOf(m_branches.current());
}

std::shared_ptr<LabCluster> ClusterKeeper::labOf(BranchId id) const
{
    const auto found = m_courses.find(id);
    return found == m_courses.end() ? nullptr : found->second.lab;
}

void ClusterKeeper::close()
{
    Q_EMIT leaving();
    m_judge.giveUp();
    m_session.close();
    m_courses.clear(); // the nodes stop; the traces get their last events
    m_branches.clear();
    m_undone.clear();
    m_throwawayUntil = 0;
    stopRecording();
}

void ClusterKeeper::letGoOf(const QString& directory)
{
    const bool isInUse = std::any_of(m_courses.begin(), m_courses.end(), [&directory](const auto& course) {
        return course.second.live && QDir(course.second.live->directory()) == QDir(directory);
    });
    if (!isInUse || directory.isEmpty())
        return;
    const std::shared_ptr<const raft::trace::TraceStore> past = m_session.trace();
    std::unique_ptr<raft::trace::History> history = m_session.takeHistory();
    close();
    if (!past)
        return;
    m_courses[m_branches.addRoot(tr("Recording"), past)].history = std::move(history);
    openBranch(m_branches.current());
    m_session.follow();
}

Result<Ok> ClusterKeeper::startLive(const raft::cluster::LiveOptions& options, Chosen chosen)
{
    letGoOf(options.directory);
    auto created = LiveCluster::create(options, monitors());
    if (!created)
        return created.error();
    show(std::move(*created), options, chosen);
    return Ok{};
}

void ClusterKeeper::show(std::shared_ptr<LiveCluster> cluster, const raft::cluster::LiveOptions& asked, Chosen chosen)
{
    close();
    m_options = cluster->options(); // a new one is proposed like this one …
    m_options.seed = asked.seed;    // … but for its coins
    m_courses[m_branches.addRoot(tr("Live"), cluster->trace())].live = cluster;
    openBranch(m_branches.current());
    const raft::cluster::LiveOptions& taken = cluster->options();
    const bool hasOtherNodes = chosen != Chosen::Nothing && taken.nodes != asked.nodes;
    if (hasOtherNodes || (chosen == Chosen::All && static_cast<const raft::RaftTuning&>(taken) != static_cast<const raft::RaftTuning&>(asked)))
        Q_EMIT m_session.commandRefused(
            tr("The cluster in %1 was opened with its saved nodes, timers and limits instead of the ones you chose.")
                .arg(asked.directory));
}

Result<Ok> ClusterKeeper::startLab(const raft::cluster::LabOptions& options, const LabCluster::Pace& pace)
{
    if (const Result<Ok> sound = raft::cluster::checkLab(options); !sound)
        return sound.error();
    show(std::make_unique<raft::cluster::Lab>(options, monitors()), pace);
    return Ok{};
}

void ClusterKeeper::show(std::unique_ptr<raft::cluster::Lab> lab, const LabCluster::Pace& pace)
{
    const std::shared_ptr<LabCluster> cluster = LabCluster::adopt(std::move(lab), pace);
    close();
    m_labOptions = cluster->options();
    m_courses[m_branches.addRoot(tr("First run"), cluster->trace())].lab = cluster;
    openBranch(m_branches.current());
}

void ClusterKeeper::show(Recording recording, const QString& name)
{
    close();
    m_courses[m_branches.addRoot(name, recording.trace.store)] = {nullptr, nullptr, std::move(recording.history), recording.file};
    openBranch(m_branches.current());
    if (!recording.trace.remark.empty())
        Q_EMIT m_session.commandRefused(QString::fromStdString(recording.trace.remark));
}

void ClusterKeeper::showOutside(const std::shared_ptr<raft::cluster::Cluster>& cluster, const QString& name)
{
    close();
    m_courses[m_branches.addRoot(name, cluster->trace())].outside = cluster;
    openBranch(m_branches.current());
}

bool ClusterKeeper::hasOutside() const
{
    return std::any_of(m_courses.begin(), m_courses.end(), [](const auto& each) { return each.second.isOutside(); });
}

std::map<ClusterKeeper::BranchId, ClusterKeeper::Course>::const_iterator ClusterKeeper::liveCourse() const
{
    return std::find_if(m_courses.begin(), m_courses.end(), [](const auto& each) { return each.second.live != nullptr; });
}

bool ClusterKeeper::isLive(BranchId id) const
{
    const auto found = m_courses.find(id);
    return found != m_courses.end() && found->second.live;
}

std::shared_ptr<LiveCluster> ClusterKeeper::liveCluster() const
{
    const auto course = liveCourse();
    return course == m_courses.end() ? nullptr : course->second.live;
}

namespace {

// The no-ops of new leaders are nobody's work, and a question that went through the log changes nothing.
bool isWork(const raft::Entry& entry)
{
    return entry.type == raft::EntryType::Command && !raft::KeyValueMachine().isQuestion(entry.data);
}

bool holdsWork(const raft::trace::NodeState& node)
{
    if (!node.keyValues->empty() || (node.snapshot && !node.up)) // the state machine of a node that is down is not known
        return true;
    for (raft::Index index = node.log.firstIndex(); index <= node.log.lastIndex(); index = index.next()) {
        if (isWork(*node.log.at(index)))
            return true;
    }
    return false;
}

// Up to this state of the trace or after it: the person may be looking back.
bool holdsWork(const raft::trace::TraceStore& trace, const raft::trace::ClusterState& state)
{
    bool found = std::any_of(state.nodes.begin(), state.nodes.end(), [](const raft::trace::NodeState& node) { return holdsWork(node); });
    if (!found) {
        trace.forEach(state.n + 1, trace.size(), [&found](const raft::trace::Event& event) {
            const auto* appended = std::get_if<raft::EntryAppended>(&event.body);
            found = appended && isWork(*appended->entry);
            return !found;
        });
    }
    return found;
}

} // namespace

void ClusterKeeper::endThrowaway()
{
    if (const auto course = liveCourse(); course != m_courses.end())
        m_throwawayUntil = std::min(m_throwawayUntil, course->second.live->trace()->size());
}

bool ClusterKeeper::wouldLoseSomething() const
{
    const auto course = liveCourse();
    if (course == m_courses.end() || !course->second.live->isTemporary())
        return false;
    if (const raft::trace::TraceStore& trace = *course->second.live->trace(); m_throwawayUntil != 0) {
        bool isAsked = false;
        trace.forEach(std::min(m_throwawayUntil, trace.size()) + 1, trace.size(), [&isAsked](const raft::trace::Event& event) {
            return !(isAsked = std::holds_alternative<raft::trace::Requested>(event.body));
        });
        if (!isAsked)
            return false;
    }
    const bool isShown = course->first == m_branches.current();
    if (!isShown && !course->second.history)
        return true; // it is looked at elsewhere
    return holdsWork(*course->second.live->trace(), isShown ? m_session.state() : course->second.history->current());
}

// ------------------------------------------------------------ branches

// What is left waits: its time stands still, and what was seen of it is kept.
void ClusterKeeper::keepCurrent()
{
    Q_EMIT leaving();
    const auto found = m_courses.find(m_branches.current());
    if (found == m_courses.end())
        return;
    if (m_session.cluster() && m_session.cluster()->controlsTime())
        m_session.cluster()->submit(raft::cluster::command::Pause{});
    found->second.history = m_session.takeHistory();
    stopRecording();
}

void ClusterKeeper::openBranch(BranchId id)
{
    m_branches.setCurrent(id);
    Course& course = m_courses[id];
    std::shared_ptr<raft::cluster::Cluster> cluster = course.live ? course.live : course.outside;
    if (course.lab)
        cluster = course.lab;
    const auto trace = m_branches.find(id)->trace;
    m_session.open(cluster, trace, std::move(course.history));
    if (!cluster) {
        if (!m_judge.isAbout(trace.get()))
            m_judge.judge(trace);
        m_session.setJudgement(m_judge.judgement());
    } else if (course.isOutside()) {
        m_session.setJudgement({ui::Judgement::Scope::LeadersOnly});
    }
    Q_EMIT changed();
    Q_EMIT branchesChanged();
}

// The person goes on looking at the same instant, where both have it. A recording has no present to go to instead.
void ClusterKeeper::showBranch(BranchId id)
{
    if (id == m_branches.current() || !m_branches.find(id))
        return;
    const bool wasFollowing = m_session.isFollowing();
    const raft::Time playhead = m_session.playhead();
    keepCurrent();
    openBranch(id);
    if (!m_session.hasCluster() || (!wasFollowing && playhead < m_session.liveEdge()))
        m_session.seek(playhead);
}

void ClusterKeeper::renameBranch(BranchId id, const QString& name)
{
    m_branches.rename(id, name);
    Q_EMIT branchesChanged();
}

void ClusterKeeper::removeBranch(BranchId id)
{
    if (m_branches.size() < 2 || !m_branches.find(id))
        return;
    const bool isShown = id == m_branches.current();
    if (isShown)
        keepCurrent();
    else
        Q_EMIT leaving();
    m_branches.remove(id);
    m_courses.erase(id);
    std::erase(m_undone, id);
    if (isShown)
        openBranch(m_branches.current());
    else
        Q_EMIT branchesChanged();
}

ClusterKeeper::BranchId ClusterKeeper::adopt(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history,
                                             const LabCluster::Pace& pace)
{
    const BranchId id = addFork(m_branches.current(), std::move(lab), std::move(history), pace);
    m_labOptions = labOf(id)->options();
    keepCurrent();
    openBranch(id);
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::addFork(BranchId parent, std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history,
                                               const LabCluster::Pace& pace)
{
    const std::shared_ptr<const raft::trace::TraceStore> past = m_branches.find(parent)->trace;
    // A recording may end in the midst of what one input did; the fork does the rest of it, too.
    const std::uint64_t lastCommon = std::min(lab->trace()->size(), past->size());
    const raft::Time forkAt = std::max(lab->now(), pace.from);
    std::shared_ptr<LabCluster> cluster = LabCluster::adopt(std::move(lab), pace);
    m_session.bookmarks().inherit(past, cluster->trace(), lastCommon);
    const BranchId id = m_branches.add(parent, lastCommon, forkAt, cluster->trace());
    m_courses[id] = Course{nullptr, cluster, std::move(history)};
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::add(Course course, const std::shared_ptr<const raft::trace::TraceStore>& trace, const QString& name)
{
    const BranchId id = m_branches.add(m_branches.current(), 0, {}, trace);
    m_branches.rename(id, name);
    m_courses[id] = std::move(course);
    Q_EMIT branchesChanged();
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::addBeside(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history, double rate,
                                                 const QString& name)
{
    std::shared_ptr<LabCluster> cluster = LabCluster::adopt(std::move(lab), {rate, true, {}});
    return add({nullptr, cluster, std::move(history)}, cluster->trace(), name);
}

ClusterKeeper::BranchId ClusterKeeper::addBeside(Recording recording, const QString& name)
{
    return add({nullptr, nullptr, std::move(recording.history), recording.file}, recording.trace.store, name);
}

std::unique_ptr<raft::trace::History> ClusterKeeper::lendHistory(BranchId id)
{
    const auto found = m_courses.find(id);
    return found == m_courses.end() || id == m_branches.current() ? nullptr : std::move(found->second.history);
}

void ClusterKeeper::giveBack(BranchId id, std::unique_ptr<raft::trace::History> history)
{
    if (const auto found = m_courses.find(id); found != m_courses.end() && id != m_branches.current())
        found->second.history = std::move(history);
}

// ------------------------------------------------------------ undo

std::optional<raft::cluster::Planned> ClusterKeeper::lastIntervention() const
{
    const std::shared_ptr<LabCluster> shown = lab();
    if (!shown)
        return std::nullopt;
    const std::vector<raft::cluster::Planned> schedule = shown->schedule();
    const auto last = std::find_if(schedule.rbegin(), schedule.rend(), [](const raft::cluster::Planned& each) { return each.byHand && !each.refused; });
    return last == schedule.rend() ? std::nullopt : std::optional(*last);
}

void ClusterKeeper::noteUndone(BranchId from)
{
    m_undone.push_back(from);
}

bool ClusterKeeper::canRedo() const
{
    return !m_undone.empty() && m_undone.back() != m_branches.current();
}

void ClusterKeeper::redo()
{
    if (!canRedo())
        return;
    const BranchId back = m_undone.back();
    m_undone.pop_back();
    showBranch(back);
    m_session.follow();
}

// ------------------------------------------------------------ files

QString ClusterKeeper::recordingPath() const
{
    return m_recorder ? QString::fromStdString(m_recorder->path()) : QString();
}

Result<Ok> ClusterKeeper::startRecording(const QString& path)
{
    if (!m_session.trace())
        return Error{tr("There is nothing to record.").toStdString()};
    auto started = Recorder::start(m_session.trace(), path.toStdString());
    if (!started)
        return started.error();
    m_recorder = std::move(*started);
    Q_EMIT changed();
    return Ok{};
}

void ClusterKeeper::stopRecording()
{
    if (!m_recorder)
        return;
    const std::unique_ptr<Recorder> recorder = std::move(m_recorder);
    const Result<Ok> finished = recorder->finish();
    Q_EMIT changed();
    Q_EMIT recordingEnded(QString::fromStdString(recorder->path()), finished ? QString() : QString::fromStdString(finished.error().message));
}

void ClusterKeeper::watchRecording()
{
    if (m_recorder && !m_recorder->error().empty())
        stopRecording();
}

} // namespace app

#include "moc_clusterkeeper.cpp"
