// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "ui/scenarios/story.h"

namespace ui::scenarios {
class ExercisePanel;
class StoryPanel;
} // namespace ui::scenarios

namespace app {

// Tells a challenge in the lesson's bar. Its captions are the questions, the task, and the same moves under the true rule.
class ChallengeBar : public QObject {
    Q_OBJECT

public:
    struct Words {
        QString title, change, goal;
        QString news; // a hint, what the latest move did, or why the run does not count
        QString moral;
        bool isSolved = false;
    };

    // The panel owns the answers, because they are handed in.
    ChallengeBar(const WindowContext& context, ui::scenarios::StoryPanel& bar,
                 ui::scenarios::ExercisePanel& panel, QObject* parent);

    void begin(std::uint64_t startEvent, bool asksFirst); // The student's moves come after that event.
    void end();
    [[nodiscard]] bool isOn() const { return m_isOn; }
    [[nodiscard]] bool isAsking() const;
    [[nodiscard]] bool awaitsMoves() const; // Next would skip the challenge.
    void setWords(Words words);
    void showOpenQuestion(); // or else the task
    void next();
    void previous();

Q_SIGNALS:
    void begun();
    void moved(); // to another caption
    void nextWanted();
    void previousWanted();

private:
    struct Replay {
        std::size_t partsAt = 0; // the first move that ends differently under the true rule, from 1
        raft::Time end{};
    };

    [[nodiscard]] int taskCaption() const;
    [[nodiscard]] bool isReplayTold() const;
    [[nodiscard]] bool canReplay() const;
    [[nodiscard]] ui::scenarios::Caption captionOfTask() const;
    [[nodiscard]] ui::scenarios::Caption captionOfReplay() const;
    void goTo(int caption);
    void followComparison();
    void beginReplay();
    void refresh();

    const WindowContext& m_context;
    ui::scenarios::StoryPanel& m_bar;
    ui::scenarios::ExercisePanel& m_panel;
    Words m_words;
    bool m_isOn = false;
    std::uint64_t m_startEvent = 0;
    int m_caption = 0;
    std::optional<Replay> m_replay; // once the other run is ready
    QString m_reason;               // why the moves fail there
};

} // namespace app
