// SPDX-License-Identifier: MIT
#pragma once

#include "tests/app/window/random/oracle.h"

namespace randomuser {

constexpr int stepsPerSeed = 22;

// Draws the steps of one seed. Among hundreds of actions, an even choice would rarely undo, save or reopen anything.
// So it draws a kind of step first, and each seed has its own liking for each kind.
class Chooser {
public:
    explicit Chooser(uint seed);

    Step next(User& user, const Oracle& oracle);
    QString answer(QWidget& dialog) { return randomAnswer(dialog, m_random); }

private:
    enum class Kind : std::uint8_t {
        AnyAction,
        AnyButton,
        Command,
        Query,
        Wait,
        Steps,
        Undo,
        Branches,
        Activity,
        InActivity,
        Save,
        Open,
        Restart
    };

    QString draw(Kind kind, User& user, const Oracle& oracle); // empty if there is no such step now
    QString enabledAction(ui::ActionRegistry& actions, const QString& pattern);
    QString query();
    bool oneIn(int count) { return m_random.bounded(count) == 0; }

    QRandomGenerator m_random;
    QList<Kind> m_kinds; // each as often as it is liked
    bool m_isUnderLoad;  // It begins with a stream of writes, and lets time pass at real time.
    uint m_seed;
    int m_steps = 0;
};

} // namespace randomuser
