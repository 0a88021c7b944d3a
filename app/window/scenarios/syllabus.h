// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/course/course.h"
#include "ui/scenarios/story.h"

namespace app {

// The course that is open, and the user's progress, which is kept in the settings.
class Syllabus {
public:
    raft::Result<raft::Ok> open(const QString& path); // empty: the built-in course
    void reload() { m_course.reset(); }               // its files or the language may have changed
    const raft::course::Course& course();
    bool isBuiltIn() const { return m_path.isEmpty(); }
    std::vector<ui::scenarios::Offer> offers();

    void enter(const raft::scenario::Scenario& lesson); // makes it the current lesson
    static QString lastEntered();                       // also before the program was restarted
    void completeCurrent() const;
    static void forgetProgress();
    QString neighbor(int step, bool skipsExercises = false); // of the current lesson; empty if there is none

private:
    QString m_path, m_current;
    std::optional<raft::course::Course> m_course;
};

} // namespace app
