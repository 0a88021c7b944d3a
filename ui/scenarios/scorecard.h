// SPDX-License-Identifier: MIT
#pragma once

#include <QScrollArea>

#include <vector>

namespace ui {
class ThemeManager;
} // namespace ui

namespace ui::scenarios {

// How the student did in the questions of one chapter.
struct TopicScore {
    struct Review {
        QString lesson, title;
        friend bool operator==(const Review&, const Review&) = default;
    };
    QString title;
    int right = 0, asked = 0;
    std::vector<Review> reviews{}; // the lessons that teach what was missed
    friend bool operator==(const TopicScore&, const TopicScore&) = default;
};
using Score = std::vector<TopicScore>;

// The score of a test, in the place of the picture. It covers its parent.
class ScoreCard : public QScrollArea {
    Q_OBJECT

public:
    ScoreCard(ThemeManager& themes, QWidget& covered);

    void setScore(const Score& score); // It is hidden while that is empty.

Q_SIGNALS:
    void reviewWanted(const QString& lesson);
    void retakeWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();
    QWidget* makeRow(const TopicScore& topic);

    ThemeManager& m_themes;
    Score m_score;
};

} // namespace ui::scenarios
