// SPDX-License-Identifier: MIT
#pragma once

#include "ui/scenarios/lessonbar.h"
#include "ui/scenarios/story.h"

class QScrollArea;

namespace ui::scenarios {

// An exercise beside the picture: the task, the parts of the goal, hints and questions.
class ExercisePanel : public LessonBar {
    Q_OBJECT

public:
    struct Sheet {
        QStringList goal, hints;
        std::vector<Question> questions; // `right` is negative without an answer key
    };
    struct Status {
        QString task;
        std::vector<bool> parts;
        QString message;
        const char* kind = "muted"; // of the message, for setKind()
        friend bool operator==(const Status&, const Status&) = default;
    };
    using Answers = std::vector<std::optional<std::size_t>>;

    ExercisePanel(ThemeManager& themes, QWidget* parent);

    void reset(Answers answers); // for another exercise, before setSheet()
    void setSheet(Sheet sheet);
    void setStatus(const Status& status);
    const Answers& answers() const { return m_answers; }
    void showQuestions(bool areShown);
    [[nodiscard]] bool areQuestionsShown() const;
    void addAround(QWidget* above,
                   const QList<QWidget*>& below); // the texts; one of those below is shown at a time

Q_SIGNALS:
    void answered(); // The user has changed an answer.
    void questionsToggled();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void addQuestion(std::size_t index);
    void refresh();

    Sheet m_sheet;
    Status m_status;
    Answers m_answers;
    int m_hintsShown = 0;
    QScrollArea* m_scroll;
    QWidget *m_goal, *m_questions;
    QLabel *m_task, *m_hints, *m_message;
    QPushButton *m_hint, *m_ask;
};

} // namespace ui::scenarios
