// SPDX-License-Identifier: MIT
#include "app/window/document/clusterkeeper.h"

#include "raftcore/cluster/clock.h"
#include "ui/session/session.h"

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
        if (std::ranges::all_of(commands, raft::cluster::isOfTheClock))
            return;
        m_session.cluster()->waitForCommands(); // Those who keep or undo them read them from the trace.
        noteEdit();
    });
}

ClusterKeeper::~ClusterKeeper()
{
    close();
}

// ------------------------------------------------------------ what is shown

ClusterKeeper::Course ClusterKeeper::Course::of(std::unique_ptr<raft::cluster::Lab> lab, const LabCluster::Pace& pace)
{
    Course course;
    if (!pace.paused)
        course.unseenFrom = std::max(lab->now(), pace.from);
    course.lab = LabCluster::adopt(std::move(lab), pace);
    return course;
}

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
    m_histories.clear();
    Q_EMIT closed();
    stopRecording();
}

void ClusterKeeper::open(NewRun run)
{
    Q_ASSERT(m_branches.isEmpty());
    auto* recording = std::get_if<Recording>(&run.source);
    if (recording) {
        m_courses[m_branches.addRoot(run.name, recording->trace.store)].file = recording->file;
        m_histories[m_branches.current()] = std::move(recording->history);
    } else if (auto* made = std::get_if<std::unique_ptr<raft::cluster::Lab>>(&run.source)) {
        const Course course = Course::of(std::move(*made), run.pace);
        m_courses[m_branches.addRoot(tr("First run"), course.lab->trace())] = course;
    } else if (const auto* cluster = std::get_if<std::shared_ptr<raft::cluster::Cluster>>(&run.source)) {
        const auto ours = std::dynamic_pointer_cast<LiveCluster>(*cluster);
        m_courses[m_branches.addRoot(ours ? tr("Live") : run.name, (*cluster)->trace())] = {ours, nullptr, {}, ours ? nullptr : *cluster};
    } else {
        restore(std::get<ResumedRun>(std::move(run.source)));
    }
    openBranch(m_branches.current());
    if (recording && !recording->trace.remark.empty())
        Q_EMIT m_session.commandRefused(QString::fromStdString(recording->trace.remark));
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
    if (!m_ignoresEdits)
        Q_EMIT edited();
}

void ClusterKeeper::withoutEdits(const std::function<void()>& change)
{
    const QScopedValueRollback ignoring(m_ignoresEdits, true);
    change();
}

SavedRun ClusterKeeper::snapshot(BranchId compared) const
{
    std::map<BranchId, std::size_t> places;
    SavedRun run;
    for (const ui::branches::Branch& branch : m_branches.all()) {
        const Course& course = m_courses.at(branch.id);
        SavedBranch& saved = run.branches.emplace_back();
        places[branch.id] = run.branches.size();
        saved.name = branch.name;
        saved.number = branch.number;
        saved.parent = places[branch.parent];
        saved.forkEvent = branch.forkEvent;
        saved.forkAt = branch.forkAt;
        saved.commandedAt = branch.commandedAt;
        for (const ui::Bookmark& each : m_session.bookmarks().listOf(branch.trace))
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
    run.shown = places[m_branches.current()];
    run.compared = places[compared];
    return run;
}

void ClusterKeeper::restore(ResumedRun run)
{
    const LabCluster::Pace pace{std::clamp(run.saved.rate, raft::cluster::PacedClock::slowest, LabCluster::fastest), true, {}};
    std::vector<BranchId> ids{0}; // by place
    for (std::size_t i = 0; i < run.branches.size(); ++i) {
        const SavedBranch& saved = run.saved.branches[i];
        Course course;
        if (run.branches[i].lab)
            course.lab = LabCluster::adopt(std::move(run.branches[i].lab), pace);
        const auto trace = course.lab ? course.lab->trace() : saved.trace;
        ids.push_back(m_branches.restore({0, saved.name, ids[saved.parent], saved.forkEvent, saved.forkAt, trace, saved.number, saved.commandedAt}));
        m_courses[ids.back()] = std::move(course);
        m_histories[ids.back()] = std::move(run.branches[i].history);
        m_session.bookmarks().open(trace);
        for (const SavedBookmark& each : saved.bookmarks)
            m_session.bookmarks().add(each.event, each.at, each.name);
    }
    m_branches.setCurrent(ids[run.saved.shown]);
}

// ------------------------------------------------------------ branches

// What is left waits: its time stands still, and what was seen of it is kept.
void ClusterKeeper::keepCurrent()
{
    Q_EMIT leaving();
    if (!current())
        return;
    if (m_session.cluster() && m_session.cluster()->controlsTime())
        m_session.cluster()->submit(raft::cluster::command::Pause{});
    m_histories[m_branches.current()] = m_session.takeHistory();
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
    m_session.open(cluster, trace, std::move(m_histories[id]), std::exchange(course.unseenFrom, raft::Time::max()));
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
    changeBranch(id, [&] {
        m_branches.remove(id);
        m_courses.erase(id);
        m_histories.erase(id);
    });
}

// No view holds on to the branch while it changes.
void ClusterKeeper::changeBranch(BranchId id, const std::function<void()>& change)
{
    const bool isShown = id == m_branches.current();
    if (isShown)
        keepCurrent();
    else
        Q_EMIT leaving();
    change();
    if (isShown)
        openBranch(m_branches.current());
    else
        Q_EMIT branchesChanged();
    noteEdit();
}

ClusterKeeper::BranchId ClusterKeeper::adopt(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history,
                                             const LabCluster::Pace& pace)
{
    const BranchId id = addFork(m_branches.current(), std::move(lab), std::move(history), pace);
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
    const Course course = Course::of(std::move(lab), pace);
    m_session.bookmarks().inherit(past, course.lab->trace(), lastCommon);
    const BranchId id = m_branches.add(parent, lastCommon, forkAt, course.lab->trace());
    m_courses[id] = course;
    m_histories[id] = std::move(history);
    noteEdit();
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::add(Course course, std::unique_ptr<raft::trace::History> history,
                                           const std::shared_ptr<const raft::trace::TraceStore>& trace, const QString& name)
{
    const BranchId id = m_branches.add(m_branches.current(), 0, {}, trace);
    m_branches.rename(id, name);
    m_courses[id] = std::move(course);
    m_histories[id] = std::move(history);
    Q_EMIT branchesChanged();
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::addBeside(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history, double rate,
                                                 const QString& name)
{
    std::shared_ptr<LabCluster> cluster = LabCluster::adopt(std::move(lab), {rate, true, {}});
    const BranchId id = add({nullptr, cluster}, std::move(history), cluster->trace(), name);
    noteEdit();
    return id;
}

ClusterKeeper::BranchId ClusterKeeper::addBeside(Recording recording, const QString& name)
{
    return add({nullptr, nullptr, recording.file}, std::move(recording.history), recording.trace.store, name);
}

std::unique_ptr<raft::trace::History> ClusterKeeper::lendHistory(BranchId id)
{
    return std::move(m_histories[id]);
}

void ClusterKeeper::giveBack(BranchId id, std::unique_ptr<raft::trace::History> history)
{
    if (m_courses.contains(id) && id != m_branches.current())
        m_histories[id] = std::move(history);
}

// ------------------------------------------------------------ undo

void ClusterKeeper::rewind(BranchId id, Forked past, const LabCluster::Pace& pace)
{
    if (isLive(id)) {
        Q_ASSERT(id == m_branches.current());
        adopt(std::move(past.lab), std::move(past.history), pace);
        return;
    }
    changeBranch(id, [&] {
        const auto trace = past.lab->trace();
        m_session.bookmarks().inherit(m_branches.find(id)->trace, trace, trace->size());
        m_branches.rewind(id, trace->size(), std::max(past.lab->now(), pace.from), trace);
        m_courses[id] = Course::of(std::move(past.lab), pace);
        m_histories[id] = std::move(past.history);
    });
}

std::function<void()> ClusterKeeper::wayBack()
{
    return [this, tree = m_branches, courses = m_courses] {
        keepCurrent();
        std::erase_if(m_histories, [&](const auto& each) {
            const ui::branches::Branch* branch = tree.find(each.first);
            return !each.second || !branch || &each.second->store() != branch->trace.get();
        });
        m_branches.returnTo(tree);
        m_courses = courses;
        openBranch(m_branches.current());
        noteEdit();
    };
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
