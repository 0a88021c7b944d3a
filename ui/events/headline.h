// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/narrator.h"
#include "ui/events/aftermathteller.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;

namespace ui {

class PhaseBar;
class Session;
class ThemeManager;

// Under the picture: one sentence that says what just happened and why, what stands behind it, and the paper's
// section. Shows the selected event until something newer matters, else the last one at the playhead that does.
// During and after an outage, it has a headline and a bar of the phases. After any other fault, it tells what that has cost.
// While the user steps, it tells that step. While the run plays, each sentence stays until it can have been read.
// A sentence that the user has not asked for goes as soon as it is no longer true, and else once it is old and read.
class Headline : public QWidget {
    Q_OBJECT

public:
    Headline(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    std::uint64_t shownEvent() const { return m_shown; }
    QString sentence() const;
    QString explanation() const;   // the small print below it
    QString date() const;          // above it; empty while the sentence is current
    void setHeight(int height);    // of the lesson's text whose place it takes; 0 for its own
    void setLingers(bool lingers); // on key moments, at teaching speed
    bool lingers() const { return m_lingers; }
    void setAwaitsProgram(bool awaits); // whose cluster will be shown
    void setGivesHints(bool gives);     // False while something else says what to do next.
    enum class Offer : std::uint8_t { None, Repeat, Return }; // a button beside the words: to an outage's repetitions, or back from one
    void setOffer(Offer offer); // Repeat shows only beside an outage.
    const raft::index::Outage* toldOutage() const; // into the index, or null
    const PhaseBar& bar() const { return *m_bar; }
    static QString aboutRead(raft::ReadMode mode);

    // Always the same, whatever is told, so that the picture above does not jump; less only where there is no room.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {200, m_givenHeight > 0 ? 1 : m_leastHeight}; }
    bool hasHeightForWidth() const override { return false; } // though its labels wrap

Q_SIGNALS:
    void offerTaken();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Heard { // alert() announces what has changed since this state.
        std::optional<raft::NodeId> leader;
        raft::Term term;
        std::uint64_t violations = 0;
        std::uint64_t event = 0;
    };

    void refresh();
    void alert();
    void watchForKeyMoment();
    void fit(); // the background gives way where both do not fit
    void fitOnce();
    void placeBar(int top);
    void dress();
    std::uint64_t chosenEvent();
    std::uint64_t pacedEvent(std::uint64_t newest);
    bool isNews(std::uint64_t n) const;
    bool isUndone(std::uint64_t n) const;
    bool plays() const;
    bool tellStep();
    void tellAsNode();
    bool tellAftermath(std::uint64_t instead); // of that event
    void dropAftermath();
    void includeUntoldCommits(raft::trace::Event& commit);
    // What a reader should know to understand such an event; empty for events that explain themselves.
    QString background(const raft::trace::Event& event) const;
    QString hint() const;    // what to do next, where no event is told
    bool isDated() const;    // the event that is told lies well before the playhead
    QString present() const; // what is true now, where no event tells it

    Session& m_session;
    ThemeManager& m_themes;
    Narrator m_narrator;
    bool m_awaitsProgram = false;
    bool m_givesHints = true;
    int m_height = 100, m_leastHeight = 60;
    QString m_words; // of the sentence; the label may have no room for all
    int m_givenHeight = 0;
    bool m_isFitting = false, m_mustFit = false;
    QLabel* m_date = nullptr;
    QLabel* m_sentence;
    QLabel* m_background;
    QLabel* m_section;
    QPushButton* m_button;
    PhaseBar* m_bar;
    AftermathTeller m_aftermaths;
    std::optional<raft::Time> m_toldOutage; // its beginning
    Offer m_offer = Offer::None;
    std::uint64_t m_shown = 0;
    raft::Time m_shownAt{};
    bool m_isDated = false;
    std::uint64_t m_newest = 0;   // the last headline …
    std::uint64_t m_lookedTo = 0; // … up to this event; 0: nothing was looked at
    std::uint64_t m_chosenAt = 0; // the newest event when one was selected
    std::uint64_t m_key = 0, m_keysSeen = 0; // the key moment that is being read; those up to this event are over
    QTimer m_reading;                 // runs while the sentence is being read
    std::uint64_t m_readFrom = 0;     // the playhead's event when it appeared
    std::uint64_t m_commitsTold = 0;  // The commits of the user's entries are told up to this event, …
    raft::Index m_commitFrom;         // … and the one that is shown begins after this index.
    bool m_showsKey = false;
    bool m_showsReasons = false;      // of a step; the type shrinks before they give way
    bool m_lingers = false;
    bool m_force = false;
    struct ShownAftermath {
        raft::Time at{};
        AftermathTeller::Choice::By by{};
        raft::Duration age{}; // as far as its words depend on it
        friend bool operator==(const ShownAftermath&, const ShownAftermath&) = default;
    };
    std::optional<ShownAftermath> m_aftermath;
    Heard m_heard;
};

} // namespace ui
