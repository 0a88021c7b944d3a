// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "raftcore/analysis/narration/quiz.h"
#include "ui/scenarios/storypanel.h"

namespace app {

class StoryTeller;

// Ask me in the window: stops the run before a step, asks about it in the panel Task, and then takes that step.
class QuizPlayer : public QObject {
    Q_OBJECT

public:
    QuizPlayer(const WindowContext& context, const StoryTeller& lesson, QObject* parent);
    ~QuizPlayer() override;

    [[nodiscard]] bool isOn() const { return m_quiz.has_value(); }
    void setOn(bool isOn);
    // A question is shown until the playhead leaves its step.
    [[nodiscard]] bool isShown() const { return m_question.has_value(); }
    [[nodiscard]] bool hasOpenQuestion() const { return isShown() && !m_isAnswered; }
    ui::scenarios::StoryPanel& panel() { return *m_panel; }
    void next(); // reveals the answer, or goes on

Q_SIGNALS:
    void changed(); // isOn(), isShown() or hasOpenQuestion()
    void continueWanted();

private:
    void showWaiting();
    std::uint64_t findStop(std::uint64_t from, std::uint64_t to);
    void pose();
    void takeStep();
    void dismiss();
    [[nodiscard]] ui::scenarios::Story story() const;
    [[nodiscard]] ui::scenarios::Story storyWith(ui::scenarios::Caption caption) const;

    const WindowContext& m_context;
    const StoryTeller& m_lesson;
    ui::scenarios::StoryPanel* m_panel;
    std::optional<ui::quiz::Quiz> m_quiz; // while it is on
    std::optional<raft::trace::History> m_history;
    std::optional<ui::quiz::StepQuestion> m_question;
    bool m_isAnswered = false;
};

} // namespace app
