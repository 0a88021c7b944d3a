// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/scenarios/answering.h"

#include <map>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace ui {
class ElidedLabel;
class ThemeManager;
}

namespace ui::scenarios {

class TurnRow;

// The bar of a lesson or a challenge: its title, the present caption in large type, the note behind it, a question to predict by, and
// Back and Next. It signals clicks, and gets its position from setPosition(). GUI thread.
class StoryPanel : public QWidget {
    Q_OBJECT

public:
    // Where the picture is: in the story, in a run that a person has taken elsewhere, or in another branch.
    enum class Place : std::uint8_t { Story, OwnRun, OtherBranch };
    // Who moves the run. The window has a toolbar and a play bar only for the student.
    enum class Lead : std::uint8_t { Lesson, Student };

    struct Position {
        int caption = -1; // of the story; −1 = before the first
        bool isRunning = false;
        Place place = Place::Story;
        bool isDated = false; // The playhead is well past the caption.
        bool hasLeftCaption = false;
        bool awaitsMove = false; // The caption's task is still to be done, so Next does not pass it.
        friend bool operator==(const Position&, const Position&) = default;
    };

    explicit StoryPanel(ThemeManager& themes, QWidget* parent = nullptr);

    void setStory(Story story); // at its beginning
    void retell(Story story);   // the same one in another language: the place and the answer stay
    const Story& story() const { return m_story; }
    void setPosition(const Position& position);
    // It takes the caption's place, unless it is empty. Away from the caption's own moment, the question gives way too.
    void setStep(const QString& sentence, const QString& reasons, bool isAway, std::optional<raft::Time> passedAt = {});
    void setLead(Lead lead);
    void setHint(const QString& hint); // how the caption's task is done by hand
    // The question of that caption has this answer whenever it is shown. A right answer is kept by itself.
    void keepAnswer(int caption, const Picks& picks);
    // A message of the status line. It takes the title's place while the window hides that line.
    void setNotice(const QString& words, bool isProblem);
    void setNarrator(QWidget* narrator); // It takes the place of the captions in the student's own run. Null: none.
    void setPlace(const QString& place); // in the course; it is shown up to the first caption and at the last
    void setMostHeight(int height);      // 0: a share of its parent
    // What the buttons do at the two ends. `onward` labels Next at the last caption; without it, Next is disabled there.
    void setNeighbors(bool hasPrevious, const QString& onward);
    void setEndings(std::vector<Variant> endings); // the lesson's other variants, which its last caption offers
    void setPresenting(bool isPresenting);
    bool isPresenting() const { return m_isPresenting; }
    bool hasOpenQuestion() const;
    bool withholdsAnswer() const; // A question is open, or the run is on its way to one.
    bool revealAnswer(); // false if no question is open
    Choices choices();   // of the question that is shown

    static QString revealedWords(const Question& question); // the right answers, and why
    static QString takeawayWords(const Story& story);       // empty if it has none
    QString caption() const; // as it is shown

    QSize minimumSizeHint() const override { return {260, QWidget::minimumSizeHint().height()}; } // the title gives way

Q_SIGNALS:
    void nextWanted();
    void previousWanted();
    void taskWanted();
    void takeOverWanted();
    void backToStoryWanted();
    void closeWanted();
    void endingWanted(const QString& variant);
    void answered(int chosen); // by the user, to a question that takes one answer
    void checked(const ui::scenarios::Picks& picks); // each answer, also to a question that takes several
    void choicesChanged();
    void judged(bool isRight); // the first answer since the question was shown
    void questionChanged(); // hasOpenQuestion() or withholdsAnswer()
    void textHeightChanged(int height); // of all that hides while the user experiments

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool isBeside() const { return m_story.isOneQuestion && !m_isPresenting; } // It fills the panel Task.
    int heightOfStory() const;
    int heightOf(const Caption& caption, int wide) const;
    void makeHead();
    void makeBody();
    void showTitle();
    void dress();
    void tell(); // what is true now
    void showNext();
    void showBody();
    void showQuestion(const Caption* caption);
    void makeAnswers(const Question& question);
    void showVerdict(const Question& question);
    void pick(std::size_t answer);
    void check();
    void scrollToVerdict();
    bool isSolutionShown(const Question& question) const;
    const Caption* present() const;
    QString countWords() const;
    QString captionWords() const;
    QString expectedWords(const Caption& caption) const;
    void fitAnswers();
    void fitHead();
    void fit();
    void measureButtons();

    ThemeManager& m_themes;
    Story m_story;
    Position m_position;
    Lead m_lead = Lead::Lesson;
    int m_asked = -1;  // the caption whose question is shown
    struct Reply { // to that question
        enum class Stage : std::uint8_t { Picking, Checked, Revealed };
        Stage stage = Stage::Picking;
        Picks picks{};
        bool wasJudged = false;
    } m_reply;
    std::map<int, Picks> m_keptAnswers; // by caption
    bool m_isPresenting = false, m_hasPrevious = false, m_wasOpen = false, m_wasWithheld = false, m_isAway = false;
    QString m_onward, m_step, m_stepReasons, m_place, m_notice, m_hint;
    bool m_isNoticeProblem = false;
    std::optional<raft::Time> m_stepPassedAt;
    int m_mostHeight = 0;
    int m_answersWidth = 600;
    QVBoxLayout* m_rows; // all but the narrator, which has margins of its own
    QHBoxLayout* m_head;
    ElidedLabel *m_title, *m_aside;
    QLabel *m_count, *m_caption, *m_why, *m_news, *m_expected, *m_question, *m_verdict, *m_moral;
    QToolButton* m_close;
    QPushButton *m_handOver, *m_previous, *m_next;
    TurnRow* m_turn;
    QList<QPushButton*> m_choices; // one for each answer
    QPushButton* m_check = nullptr; // if the question takes several
    QScrollArea* m_scroll;
    QWidget* m_narrator = nullptr;
    QWidget *m_body, *m_answers, *m_endings;
};

} // namespace ui::scenarios
