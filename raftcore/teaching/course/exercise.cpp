// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/exercise.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/harm/challenge.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/sha256.h"

#include <algorithm>

namespace raft::course {

using files::ErrorText;
using scenario::Scenario;

namespace {

std::uint64_t seedFor(std::uint64_t seed, const std::string& id, int attempt)
{
    const std::string text = std::to_string(seed) + ' ' + std::to_string(attempt) + ' ' + id;
    return sha256(text).front();
}

Result<Ok> prepare(Assignment& assignment, std::uint64_t seed)
{
    // Both copies must lead to the same start, so the lecturer's expectations have no say here.
    Scenario setup = studentsCopy(assignment.scenario);
    reseed(setup.cluster, seed);
    Time lastCommand{};
    for (const cluster::Planned& planned : setup.cluster.schedule)
        lastCommand = std::max(lastCommand, planned.at);
    Result<scenario::Run> run = scenario::run(setup);
    if (!run)
        return run.error();
    if (!run->report.passed())
        return Error{
            ErrorText::tr("the exercise cannot be prepared: %1").arg(run->report.failures.front().message)};
    cluster::Lab& lab = *run->lab;
    const auto isTooLong = [&lab] { return lab.trace()->size() > mostAttemptEvents; };
    lab.runUntil(std::max(lab.now(), lastCommand), isTooLong);
    if (isTooLong())
        return Error{
            ErrorText::tr("preparing the exercise takes more than %1 events").arg(mostAttemptEvents)};
    lab.dropPlan();
    assignment.options = setup.cluster;
    assignment.options.name = setup.title;
    assignment.options.schedule = lab.schedule();
    for (cluster::Planned& planned : assignment.options.schedule)
        planned.byHand = false;
    assignment.startEvent = lab.trace()->size();
    assignment.startTime = lab.now();
    assignment.moments = std::move(run->report.moments);
    assignment.names = std::move(run->names);
    return Ok{};
}

} // namespace

void reseed(cluster::LabOptions& options, std::uint64_t seed)
{
    if (std::exchange(options.seed, seed) == seed)
        return;
    for (cluster::Planned& planned : options.schedule)
        planned.step.reset();
}

std::map<std::string, std::string> Assignment::nodesByName() const
{
    std::map<std::string, std::string> nodes;
    for (const scenario::Moment& moment : moments) {
        for (const auto& [name, node] : moment.names)
            nodes[name] = node;
    }
    for (const auto& [name, node] : names)
        nodes[name.toString()] = node.toString();
    return nodes;
}

std::string Assignment::filled(const std::string& text) const
{
    return scenario::filled(text, nodesByName());
}

Result<Assignment> assign(Scenario exercise, const std::string& student, const std::string& normalized)
{
    if (!exercise.exercise)
        return Error{ErrorText::tr("“%1” is a lesson, not an exercise: it has no goal").arg(exercise.title)};
    if (const Result<Ok> sound = exercise.exercise->isChallenge() ? harm::checkChallenge(exercise) : Ok{};
        !sound)
        return sound.error();
    Assignment assignment;
    assignment.scenario = std::move(exercise);
    assignment.student = student;
    const std::uint64_t seed = assignment.scenario.cluster.seed;
    if (assignment.exercise().seedByStudent && !normalized.empty()) {
        // A seed is unfair if the preparation fails with it, or if it gives the goal away.
        constexpr int attempts = 16;
        constexpr Duration idleTime{2'000'000};
        for (int attempt = 0; attempt < attempts; ++attempt) {
            if (prepare(assignment, seedFor(seed, normalized, attempt))
                && !runToGoal(assignment, *startLab(assignment), assignment.startTime + idleTime).isSolved)
                return assignment;
        }
    }
    if (const Result<Ok> prepared = prepare(assignment, seed); !prepared)
        return prepared.error();
    return assignment;
}

std::unique_ptr<cluster::Lab> startLab(const Assignment& assignment)
{
    auto lab = std::make_unique<cluster::Lab>(assignment.options, scenario::monitors());
    lab->runUntil(assignment.startTime);
    return lab;
}

std::vector<const scenario::Question*> questionsOf(const Scenario& exercise)
{
    std::vector<const scenario::Question*> questions;
    for (const scenario::Step& step : exercise.steps) {
        if (step.ask)
            questions.push_back(&*step.ask);
    }
    if (exercise.exercise) {
        for (const scenario::Question& question : exercise.exercise->questions)
            questions.push_back(&question);
    }
    return questions;
}

// The goal is evaluated between instants and before commands, never in the middle of a node's input.
// There, a leader that is stepping down would briefly seem to lead the new term.
class GoalTracker::Impl {
public:
    Impl(const Assignment& assignment, const trace::Header& header)
        : m_assignment(assignment)
        , m_director(m_noSteps, std::string(scenario::standard), header)
        , m_deadEnds(assignment)
    {
        for (const scenario::GoalPart& part : assignment.exercise().goal)
            m_initial.parts.push_back(part.when == scenario::When::Always);
    }

    GoalStatus statusAt(const trace::TraceStore& run, std::uint64_t n)
    {
        if (std::min(n, run.size()) < m_assignment.startEvent)
            return m_initial;
        const auto needsMore = [&] {
            return !latest().isSolved && !latest().isOverLimit && latest().event < n;
        };
        if (needsMore()) {
            run.forEach(m_director.state().n + 1, run.size(), [&](const trace::Event& event) {
                observe(event);
                return needsMore();
            });
        }
        if (needsMore())
            return evaluated(); // the run ends here, but its last instant may go on
        const auto found = std::partition_point(m_history.begin(), m_history.end(),
                                                [n](const GoalStatus& each) { return each.event < n; });
        return found != m_history.end() ? *found : latest();
    }

private:
    const GoalStatus& latest() const { return m_history.empty() ? m_initial : m_history.back(); }

    void observe(const trace::Event& event)
    {
        if (event.n > m_assignment.startEvent) {
            const auto* given = std::get_if<trace::CommandGiven>(&event.body);
            if (given != nullptr || event.t > m_director.state().t) {
                m_history.push_back(evaluated());
                watchParts();
            }
            if (given != nullptr) {
                const auto command = cluster::commandFromTrace(given->command);
                if (!command || !scenario::moveKind(*command).empty())
                    ++m_moves;
            }
        }
        m_director.observe(event);
        if (event.n == m_assignment.startEvent) {
            m_director.takeOver(m_assignment.names, m_assignment.startTime);
            watchParts();
        }
    }

    bool hasBegun(std::size_t part, const GoalStatus& status) const
    {
        return part == 0 || !m_assignment.exercise().goal[part].afterward || m_watched.contains(part)
            || status.parts[part - 1];
    }

    void watchParts()
    {
        const std::vector<scenario::GoalPart>& goal = m_assignment.exercise().goal;
        for (std::size_t i = 0; i < goal.size(); ++i) {
            if (hasBegun(i, latest()) && m_watched.insert(i).second) {
                m_director.watch(goal[i].that);
                m_deadEnds.watch(i, m_director);
            }
        }
    }

    GoalStatus evaluated() const
    {
        const scenario::Exercise& exercise = m_assignment.exercise();
        GoalStatus status = latest();
        status.moves = m_moves;
        status.event = m_director.state().n;
        status.at = m_director.state().t;
        status.isOverLimit = status.at > m_assignment.startTime + exercise.within
            || status.event > m_assignment.startEvent + mostAttemptEvents;
        if (status.isOverLimit) {
            status.deadEnd = status.deadEnd.value_or(DeadEnd{DeadEnd::Cause::TooLong});
            return status;
        }
        for (std::size_t i = 0; i < exercise.goal.size(); ++i) {
            const scenario::GoalPart& part = exercise.goal[i];
            const bool isSettled =
                part.when == (status.parts[i] ? scenario::When::Once : scenario::When::Always);
            if (!isSettled && hasBegun(i, status))
                status.parts[i] = m_director.isTrue(part.that);
        }
        status.isSolved = !std::ranges::contains(status.parts, false);
        if (!status.deadEnd)
            status.deadEnd = m_deadEnds.find(status.parts, m_director);
        return status;
    }

    const Assignment& m_assignment;
    Scenario m_noSteps;
    scenario::Director m_director;
    DeadEndFinder m_deadEnds;
    GoalStatus m_initial;
    std::vector<GoalStatus> m_history;
    std::set<std::size_t> m_watched;
    std::uint64_t m_moves = 0;
};

GoalTracker::GoalTracker(const Assignment& assignment) : m_assignment(assignment) { }

GoalTracker::~GoalTracker() = default;

GoalStatus GoalTracker::statusAt(const trace::TraceStore& run, std::uint64_t n)
{
    if (!m_impl)
        m_impl = std::make_unique<Impl>(m_assignment, run.header());
    return m_impl->statusAt(run, n);
}

GoalStatus runToGoal(const Assignment& assignment, cluster::Lab& lab, Time end)
{
    constexpr Duration stride{100'000};
    end = std::min(end, assignment.startTime + assignment.exercise().within);
    const trace::TraceStore& run = *lab.trace();
    GoalTracker tracker(assignment);
    for (;;) {
        GoalStatus status = tracker.statusAt(run, run.size());
        if (status.isSolved || status.isOverLimit || lab.now() >= end)
            return status;
        lab.runUntil(std::min(end, lab.now() + stride),
                     [&] { return run.size() > assignment.startEvent + mostAttemptEvents; });
    }
}

} // namespace raft::course
