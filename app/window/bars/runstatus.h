// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QLabel;

namespace ui {
class Session;
class ThemeManager;
} // namespace ui

namespace app {

class CommitButton;

// How a run stands at the playhead: whether it can commit, its highest term and commit index, and its safety.
// The toolbar has one, and so has each side of a comparison.
class RunStatus : public QWidget {
    Q_OBJECT

public:
    enum class Topic : std::uint8_t { Committing, Violation };
    static constexpr int mostFolded = 3;

    RunStatus(const ui::Session& session, ui::ThemeManager& themes, QWidget* parent);

    void fold(int parts); // leaves out the commit index, then the term, then whether it can commit
    void setWithholdsCommit(bool withholds); // Who can commit may be the answer to a lesson's question.

Q_SIGNALS:
    void whyWanted(app::RunStatus::Topic topic);

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    struct Figure {
        QWidget* box = nullptr;
        QLabel* caption = nullptr;
        QLabel* value = nullptr;
    };

    static void setFigure(const Figure& figure, const QString& caption, const QString& text,
                          const QColor& color);
    void refresh();
    void refreshCommit();
    void applyTheme();

    const ui::Session& m_session;
    ui::ThemeManager& m_themes;
    CommitButton* m_commit;
    Figure m_term, m_committed, m_safety;
    bool m_withholdsCommit = false;
};

} // namespace app
