// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/files/reservation.h"
#include "raftcore/scenario/player.h"
#include "ui/scenarios/storypanel.h"

#include <optional>

namespace ui {
class Session;
}

namespace app {

// Plays a scenario in the session: the Lab does by itself what the scenario wants, and this stops at the captions and
// goes from one to the next. GUI thread.
class StoryTeller : public QObject {
    Q_OBJECT

public:
    using Position = ui::scenarios::StoryPanel::Position;

    explicit StoryTeller(ui::Session& session, QObject* parent = nullptr);
    ~StoryTeller() override;

    // The Lab was made of the player's options, and is what the session shows, or will. Without a Lab, the player
    // tells of the finished run that the session shows. With `continuesAt`, the playhead stays, and that is its caption.
    void begin(std::unique_ptr<raft::scenario::ScenarioPlayer> player, std::shared_ptr<raft::cluster::LabCluster> lab,
               std::optional<int> continuesAt = {});
    void end();
    void retell(); // in another language
    bool isOn() const { return m_player != nullptr; }
    const raft::cluster::LabCluster* lab() const { return m_lab.get(); }
    const ui::scenarios::Story& story() const { return m_story; }
    const raft::scenario::ScenarioPlayer* player() const { return m_player.get(); }
    Position position() const;

    // Only the captions speak, and each waits for the student. That holds for a guided lesson, and on a stop that says so.
    bool isSelfPaced() const { return m_story.isGuided || m_isSelfPaced; }
    void makeSelfPaced() { m_isSelfPaced = true; } // until the next lesson begins
    bool stopsAtCaptions() const { return m_stops; }
    void setStopsAtCaptions(bool stops) { m_stops = stops; }
    // Then only next(), playToNext() and skipTo() lead past a caption's task for the first time. Playing and seeking do not.
    void setWaitsAtTurns(bool waits);
    void next();     // straight to the next caption, as fast as possible
    void playToNext(); // so that the steps can be followed; on the way there, it skips the rest
    void skipTo(int caption); // −1: the beginning
    void previous();
    void goBack();   // to the last caption that came, or to the beginning

Q_SIGNALS:
    void begun();
    void retold(); // story() has other words, and the same places
    void ended();
    void heldAtTurn(); // The playhead had got past a task, and was taken back to it.
    void moved(); // position() is another

private:
    void look();
    void stand();
    void arrive();
    void head(int caption, bool plays);
    void playOn();
    void goTo(int caption); // before the first: to the beginning
    void dropWhatNeverComes();
    void tell();
    bool isShown() const; // the scenario's own run, not another branch
    void keepPlan();      // a person who reaches into that run begins another one
    std::uint64_t beginning() const; // all nodes have started by this event
    bool isAtPinned() const;
    int captionNow() const;
    bool isOpenTurn(int caption) const;
    std::optional<int> passedTurn() const; // the first open one between the latest caption and the playhead

    ui::Session& m_session;
    std::unique_ptr<raft::scenario::ScenarioPlayer> m_player;
    std::shared_ptr<raft::cluster::LabCluster> m_lab;
    std::shared_ptr<const raft::trace::TraceStore> m_run;
    raft::files::Reservation m_file; // keeps exports from overwriting the scenario's file
    ui::scenarios::Story m_story;
    bool m_stops = true;
    bool m_isSelfPaced = false;
    bool m_waitsAtTurns = false;
    int m_firstOpenTurn = 0;    // The turns of the captions before this one were taken.
    bool m_hasLeft = false;     // a person reached into this very run
    bool m_willStand = false;
    bool m_wantsToPlay = false; // through the end of what has happened, though the Lab stands still there
    bool m_arrives = false;     // there, in the frame that comes
    int m_reached = -1;         // captions up to this one do not stop it again
    bool m_isSeeking = false;
    // The playhead cannot tell captions of one instant apart, so goTo() notes which one it meant.
    std::optional<std::pair<std::uint64_t, raft::Time>> m_pinnedAt; // the event and the time
    int m_pinned = -1;
    int m_wanted = -1;          // the Lab is on its way to this one
    bool m_playsWay = false;    // to that caption
    Position m_told;
};

} // namespace app
