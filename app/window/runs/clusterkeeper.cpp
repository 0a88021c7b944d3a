// SPDX-License-Identifier: MIT
#include "app/window/runs/clusterkeeper.h"

#include "app/window/saving/resumedrun.h"
#include "raftcore/cluster/clock.h"
#include "ui/session/session.h"

#include <QDir>
#include <QScopedValueRollback>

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
    connect(&m_session, &ui::Session::submitted, this, [this](const std::vector<raft::cluster::Command>& commands) {
        if (!std::ranges::all_of(commands, raft::cluster::isOfTheClock))
            noteEdit();
    });
    connect(&m_session.bookmarks(), &ui::Bookmarks::changed, this, [this] {
        const raft::trace::TraceStore* shown = m_session.trace().get();
        if (std::exchange(m_markedTrace, shown) == shown && shown) // Otherwise they are another branch's.
            countEdit(); // An attempt at an exercise is kept without its bookmarks.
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
    m_savedEdits = ++m_edits;
    Q_EMIT closed();
    Q_EMIT editsChanged();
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

// ------------------------------------------------------------ unsaved work

void ClusterKeeper::noteEdit()
{
    if (!m_ignoresEdits || !m_ignoresEdits())
        countEdit();
}

void ClusterKeeper::countEdit()
{
    ++m_edits;
    Q_EMIT editsChanged();
}

void ClusterKeeper::withoutEdits(const std::function<void()>& change)
{
    const QScopedValueRollback<std::function<bool()>> ignoring(m_ignoresEdits, [] { return true; });
    change();
}

bool ClusterKeeper::markSaved(std::uint64_t edits)
{
    if (edits < m_savedEdits)
        return false;
    m_savedEdits = edits;
    Q_EMIT editsChanged();
    return true;
}

SavedRun ClusterKeeper::snapshot(BranchId compared) const
{
    std::map<BranchId, std::size_t> places;
    SavedRun run;
    ui::Bookmarks& bookmarks = m_session.bookmarks();
    const QSignalBlocker unnoticed(bookmarks); // They list one branch at a time.
    for (const ui::branches::Branch& branch : m_branches.all()) {
        const Course& course = m_courses.at(branch.id);
        SavedBranch& saved = run.branches.emplace_back();
        places[branch.id] = run.branches.size();
        saved.name = branch.name;
        saved.number = branch.number;
        saved.parent = places[branch.parent];
        saved.forkEvent = branch.forkEvent;
        saved.forkAt = branch.forkAt;
        bookmarks.open(branch.trace);
        for (const ui::Bookmark& each : bookmarks.list())
            saved.bookmarks.push_back({each.event, each.at, each.name});
        saved.continues = (course.live || course.lab) && !course.isOutside();
        if (saved.continues && course.lab) {
            auto schedule = course.lab->schedule(); // This waits until the Lab has taken every command.
            if (!course.lab->isRebuilt()) {
                saved.setup = course.lab->options();
                saved.setup->schedule = std::move(schedule);
            }
        }
        if (saved.continues)
            saved.now = (course.lab ? course.lab->clock() : course.live->clock()).now;
        saved.trace = branch.trace;
        saved.events = branch.trace->loading().isDone ? branch.trace->size() : ~std::uint64_t{0};
    }
    bookmarks.open(m_session.trace());
    run.shown = places[m_branches.current()];
    run.compared = places[compared];
    return run;
}

ClusterKeeper::BranchId ClusterKeeper::show(ResumedRun run)
{
    close();
    const LabCluster::Pace pace{std::clamp(run.saved.rate, raft::cluster::PacedClock::slowest, LabCluster::fastest), true, {}};
    std::vector<BranchId> ids{0}; // by place
    for (std::size_t i = 0; i < run.branches.size(); ++i) {
        const SavedBranch& saved = run.saved.branches[i];
        Course course{nullptr, nullptr, std::move(run.branches[i].history)};
        if (run.branches[i].lab)
            course.lab = LabCluster::adopt(std::move(run.branches[i].lab), pace);
        const auto trace = course.lab ? course.lab->trace() : saved.trace;
        ids.push_back(m_branches.restore({0, saved.name, ids[saved.parent], saved.forkEvent, saved.forkAt, trace, saved.number}));
        m_courses[ids.back()] = std::move(course);
        m_session.bookmarks().open(trace);
        for (const SavedBookmark& each : saved.bookmarks)
            m_session.bookmarks().add(each.event, each.at, each.name);
    }
    if (const auto shown = labOf(ids[run.saved.shown]))
        m_labOptions = shown->options();
    openBranch(ids[run.saved.shown]);
    return ids[run.saved.compared];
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
    noteEdit();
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
    noteEdit();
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
    noteEdit();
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
    noteEdit();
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
