// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <QWidget>

#include <vector>

class QComboBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace ui {
class ActionButton;
class ActionRegistry;
class Session;
class ThemeManager;
} // namespace ui

namespace app {

class CommitButton;

// Above the picture: which kind of cluster this is, the line to append, the commonest deeds, how the cluster stands.
class TopBar : public QWidget {
    Q_OBJECT

public:
    TopBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent = nullptr);

    QSize minimumSizeHint() const override; // small: it folds itself to fit

    void setOtherSide(const ui::Session& other); // While it is open, it has a verdict of its own.
    void setAwaitsProgram(bool awaits);           // whose cluster will be shown
    void refresh();
    void focusAppend();
    void append(); // what stands in the line, at the chosen node
    void appendAt(const raft::NodeId& node);

Q_SIGNALS:
    void whyWanted(); // about whether the cluster can commit

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Figure {
        QWidget* box;
        QLabel* caption;
        QLabel* value;
    };

    Figure makeFigure();
    static void show(const Figure& figure, const QString& text, const QColor& color);
    void refreshNodes();
    void refreshCommit();
    void refreshMode();
    void refreshSafety();
    void retranslate();
    void dress();
    void suggestNext();
    void fit();
    void fold(int level);

    ui::Session& m_session;
    const ui::Session* m_other = nullptr;
    bool m_awaitsProgram = false;
    ui::ThemeManager& m_themes;
    QLabel* m_mode;
    QLineEdit* m_line;
    QComboBox* m_target;
    CommitButton* m_commit;
    Figure m_term, m_committed, m_safety, m_otherSafety;
    QToolButton* m_find;
    std::vector<ui::ActionButton*> m_buttons;
    bool m_isFitting = false;
};

} // namespace app
