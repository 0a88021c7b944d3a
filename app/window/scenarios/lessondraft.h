// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/scenarios/runcaptions.h"
#include "raftcore/scenario/runner.h"

#include <QJsonObject>

namespace app {

// A point in a run. If a fork or an undo changes the run before it, only its time still counts.
struct RunPlace {
    RunPlace() = default;
    RunPlace(const raft::trace::TraceStore& run, std::uint64_t n, raft::Time time);

    bool isIn(const raft::trace::TraceStore& run) const;
    std::uint64_t eventIn(const raft::trace::TraceStore& run) const;
    bool operator<(const RunPlace& other) const
    {
        return std::pair(at, event.n) < std::pair(other.at, other.event.n);
    }

    raft::trace::Event event; // the last one before it
    raft::Time at{};
};

// A lesson that is being written: texts at points of a run. The commands are those of the Lab in the window.
class LessonDraft {
public:
    using Schedule = std::vector<raft::cluster::Planned>;

    struct Note {
        RunPlace place;
        raft::scenario::Step step{};                // only its texts and its view of the picture
        std::map<std::string, std::string> names{}; // for "{leader}"
        std::optional<std::size_t> origin{};        // its step in the lesson that was opened
        std::optional<raft::trace::Event>
            subject{}; // A generated caption is true only in a run with this event.

        bool isOutdatedIn(const raft::trace::TraceStore& run) const
        {
            return subject && !run.contains(*subject);
        }
    };

    static LessonDraft describing(const raft::trace::TraceStore& run, const IsByUser& isByUser = {});
    // Takes the lesson apart. The Lab is at the end of its run, including an exercise's solution, and each command can be undone.
    raft::Result<std::unique_ptr<raft::cluster::Lab>> open(raft::scenario::Scenario opened,
                                                           const raft::scenario::Progress& progress);
    void recognizeGeneratedCaptions(const raft::trace::TraceStore& run); // A file does not mark them.

    // For saved runs and recovery copies. Unlike a scenario file, this also holds a draft that is incomplete.
    QJsonObject state(const raft::trace::TraceStore& run) const;
    raft::Result<raft::Ok> restore(const QJsonObject& state, const raft::trace::TraceStore& run);

    void add(Note note);                 // after the others at its place
    void startAt(const RunPlace& place); // Even at the same place, the preparation is then recorded again.
    bool isPastStart(const Note& note) const { return start && *start < note.place; }
    Schedule solution(const Schedule& given) const;

    // While only texts or the solution have changed, the lesson keeps its steps, so that it still fits the files that
    // students have handed in. Otherwise it becomes a record of the author's run, …
    raft::scenario::Scenario build(const raft::cluster::LabOptions& options, const Schedule& given,
                                   const raft::trace::TraceStore& run) const;
    // … which cannot hold the variants and conditions of a lesson that was written in JSON.
    bool losesScript(const raft::cluster::LabOptions& options, const Schedule& given) const;

    raft::scenario::Scenario lesson;   // The editor sets its title, description, moral, panels and path.
    std::vector<Note> notes;           // in order
    std::optional<RunPlace> start;     // where the student takes over; it makes the lesson an exercise
    raft::scenario::Exercise exercise; // Its questions are among the notes.

private:
    bool isExerciseQuestion(const Note& note) const;
    bool isSetup(const raft::cluster::Planned& planned) const;
    std::string outline(const raft::cluster::LabOptions& options, const Schedule& given) const;
    Schedule setup(const Schedule& given) const;
    bool keepsSolution(const raft::cluster::LabOptions& options, const Schedule& given) const;
    bool keepsSteps(const raft::cluster::LabOptions& options, const Schedule& given) const;
    void updateTexts(raft::scenario::Scenario& out) const;
    void replaceSteps(raft::scenario::Scenario& out, const raft::trace::TraceStore& run) const;

    std::string m_outline;           // when it was opened
    std::string m_setupOutline;      // the same without the solution
    std::vector<std::size_t> m_told; // the steps that became notes
    raft::scenario::Names m_names;   // that the goal may use
};

} // namespace app
