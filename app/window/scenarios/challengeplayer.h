// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "raftcore/jobs/job.h"
#include "raftcore/scenario/harm/challenge.h"
#include "raftcore/teaching/course/exercise.h"

class QPushButton;

namespace ui::scenarios {
class ChangedLines;
class ExercisePanel;
class MovePad;
} // namespace ui::scenarios

namespace app {

// What a challenge adds to the panel of an exercise: the changed line, the moves and the hint. The cluster's clock never
// runs. The Lab computes each move to its end at once, and then the playhead plays it.
class ChallengePlayer : public QObject {
    Q_OBJECT

public:
    // Asking: the prediction comes first. Closed: the goal is out of reach in this run.
    enum class Phase : std::uint8_t { Asking, Open, Solved, Closed };

    ChallengePlayer(const WindowContext& context, ui::scenarios::ExercisePanel& panel, QObject* parent);

    // It stays hidden unless that is a challenge. The assignment must last until end().
    void begin(const raft::course::Assignment& assignment);
    void end();
    [[nodiscard]] bool isOn() const { return m_assignment != nullptr; }
    void follow(Phase phase); // shows the moves at the playhead
    void retranslate();
    [[nodiscard]] QString message() const;           // the hint, or else what the latest move did
    [[nodiscard]] std::size_t preparedMoves() const; // up to the playhead

Q_SIGNALS:
    void messageChanged();

private:
    void offerMoves();
    void arrange();
    void showPreview();
    void submit(const raft::harm::Move& move);
    void playOut();
    void stopClock();
    void findHint();

    const WindowContext& m_context;
    ui::scenarios::ChangedLines* m_lines;
    ui::scenarios::MovePad* m_pad;
    QPushButton* m_hintButton;
    const raft::course::Assignment* m_assignment = nullptr;
    std::vector<raft::harm::Move> m_moves;    // up to the playhead
    std::unique_ptr<raft::harm::Game> m_game; // after those
    Phase m_phase = Phase::Closed;
    std::uint64_t m_playedOut = 0; // the length of the trace after the latest playOut()
    bool m_hasPreview = false;     // The picture has one overlay, which lessons use too.
    bool m_hasMark = false;        // That overlay marks the step that the true rule would have refused.
    QString m_hint;
    raft::Job m_hintSearch;
};

} // namespace app
