// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/runner.h"
#include "raftcore/teaching/course/deadend.h"

namespace raft::course {

// An exercise as one student gets it.
struct Assignment {
    scenario::Scenario scenario; // has an exercise
    std::string student;
    cluster::LabOptions options; // with the student's seed, and the preparing commands at their places
    // The student takes over after this event, at this time.
    std::uint64_t startEvent = 0;
    Time startTime{};
    std::vector<scenario::Moment> moments; // the captions up to there
    scenario::Names names;

    const scenario::Exercise& exercise() const { return *scenario.exercise; }
    std::map<std::string, std::string> nodesByName() const; // "old" → "S3"
    std::string filled(const std::string& text) const;      // with nodes in place of "{old}"
};

// Runs the preparing steps, which takes milliseconds. Letter case and surrounding blanks of the id do not affect the
// seed, and an empty id keeps the file's seed.
Result<Assignment> assign(scenario::Scenario exercise, const std::string& student);
// The engine's part of it, for a host that has normalized the id.
Result<Assignment> assign(scenario::Scenario exercise, const std::string& student,
                          const std::string& normalized);
inline Result<Assignment> assign(scenario::Scenario exercise)
{
    return assign(std::move(exercise), {}, {});
}

// With another seed, scheduled commands keep their times but not their exact places.
void reseed(cluster::LabOptions& options, std::uint64_t seed);
std::string normalizedId(const std::string& student); // equal for ids that get the same seed

// A Lab with the safety monitor, at the point where the student takes over.
std::unique_ptr<cluster::Lab> startLab(const Assignment& assignment);

// The questions of the steps, then those of the exercise. A submission's answers are in this order.
std::vector<const scenario::Question*> questionsOf(const scenario::Scenario& exercise);

constexpr std::uint64_t mostAttemptEvents = 500'000;

struct GoalStatus {
    std::vector<bool> parts{}; // which parts of the goal hold
    bool isSolved = false;     // then nothing here changes any more
    bool isOverLimit = false;  // too much cluster time or too many events; likewise final
    std::uint64_t moves = 0;
    std::uint64_t event = 0; // the last one that counted
    Time at{};
    std::optional<DeadEnd> deadEnd{}; // of those that need no look ahead; see failsByWaiting()
    friend bool operator==(const GoalStatus&, const GoalStatus&) = default;
};

// Evaluates the goal over a run, for the window and the grader alike. The assignment must outlive it.
class GoalTracker {
public:
    explicit GoalTracker(const Assignment& assignment);
    ~GoalTracker();
    GoalTracker(const GoalTracker&) = delete;
    GoalTracker& operator=(const GoalTracker&) = delete;

    // The status once the instant of event n is over. Only new events are read, and earlier ones are looked up. Another run needs a new tracker.
    GoalStatus statusAt(const trace::TraceStore& run, std::uint64_t n);

private:
    class Impl;
    const Assignment& m_assignment;
    std::unique_ptr<Impl> m_impl;
};

// Lets the Lab run until the goal or a limit is reached, but no longer than until `end`.
GoalStatus runToGoal(const Assignment& assignment, cluster::Lab& lab, Time end = Time::max());

} // namespace raft::course
