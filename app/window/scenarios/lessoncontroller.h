// SPDX-License-Identifier: MIT
#pragma once

#include <QObject> // Qt first: its moc of 6.4 needs that to read the standard headers behind it

#include "app/window/windowcontext.h"
#include "raftcore/consensus/rulebook.h"
#include "ui/branches/branchtree.h"

#include <memory>
#include <optional>

namespace app {

// Lessons, exercises, the lesson editor and presenter mode, with their actions. GUI thread.
class LessonController : public QObject {
    Q_OBJECT

public:
    explicit LessonController(const WindowContext& context);
    ~LessonController() override;

    // Whether the path looks like a lesson, an exercise, a submission or a course, even a damaged one.
    static bool recognizes(const QString& path);
    void open(const QStringList& paths);
    void openScenario(const QString& nameOrPath, const QString& variant);
    void openLesson(raft::Rule rule, bool without); // the lesson that shows what the rule is for

    bool isOn() const;
    bool isPresenting() const;
    bool wantsTimeline() const;
    bool dropsPlanOnFork() const;
    bool returnTo(ui::branches::BranchId branch); // false unless it is the lesson's branch
    std::optional<QString> noViolation() const;   // why the lesson has no violation to go to
    void retranslate();
    bool mayClose(); // asks about unsaved work, and leaves presenter mode

Q_SIGNALS:
    void changed(); // isOn(), isPresenting() or wantsTimeline()

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace app
