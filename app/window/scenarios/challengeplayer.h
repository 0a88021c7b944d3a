// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "raftcore/jobs/job.h"
#include "raftcore/scenario/harm/challenge.h"

class QPushButton;

namespace ui::scenarios {
class ChangedLines;
class ExercisePanel;
class MovePad;
} // namespace ui::scenarios

namespace app {

// What a challenge adds to the panel of an exercise: the changed line, the moves and the hint. It also runs the cluster
// for just as long as a move takes.
class ChallengePlayer : public QObject {
    Q_OBJECT

public:
    ChallengePlayer(const WindowContext& context, ui::scenarios::ExercisePanel& panel, QObject* parent);

    void begin(const raft::scenario::Scenario& exercise); // It stays hidden unless that is a challenge.
    void end();
    [[nodiscard]] bool isOn() const { return m_cluster.has_value(); }
    // Shows the moves at the playhead. `isOpen` is false once the goal is reached or out of reach.
    void follow(bool isOpen);
    void retranslate();
    [[nodiscard]] QString message() const; // the hint, or else what the latest move did

Q_SIGNALS:
    void messageChanged();

private:
    void offerMoves();
    void arrange();
    void pauseBetweenMoves();
    void findHint();

    const WindowContext& m_context;
    ui::scenarios::ExercisePanel& m_panel;
    ui::scenarios::ChangedLines* m_lines;
    ui::scenarios::MovePad* m_pad;
    QPushButton *m_start, *m_hintButton;
    std::optional<raft::cluster::LabOptions> m_cluster;
    std::vector<raft::harm::Move> m_moves;    // up to the playhead
    std::unique_ptr<raft::harm::Game> m_game; // after those
    bool m_isOpen = false;
    bool m_awaitsMove = false; // It was submitted, and the playhead has not reached it yet.
    QString m_hint;
    raft::Job m_hintSearch;
};

} // namespace app
