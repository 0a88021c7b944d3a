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

class RunStatus;

// Above the picture: which kind of cluster this is, the line to append, the commonest deeds, how the cluster stands.
class TopBar : public QWidget {
    Q_OBJECT

public:
    TopBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent = nullptr);

    QSize minimumSizeHint() const override; // small: it folds itself to fit

    RunStatus& status() const { return *m_status; }
    // An exercise's commands take the place of the main buttons. Append stays if it is allowed. Null ends that.
    void setExerciseCommands(QWidget* commands, bool allowsAppend);
    // Puts an exercise's entry into the line. A fixed one does not count up. An empty one leaves the line as it is.
    void suggestEntry(const QString& entry, bool isFixed);
    void setStatusShown(bool shown);    // In a comparison, each side has its own.
    void setAwaitsProgram(bool awaits); // whose cluster will be shown
    void refresh();
    void focusAppend();
    void append(); // what stands in the line, at the chosen node
    void appendAt(const raft::NodeId& node);

protected:
    void changeEvent(QEvent* event) override;
    bool event(QEvent* event) override;

private:
    static constexpr int mostFolded = 11;

    void refreshNodes();
    void followViewpoint();
    void refreshMode();
    void retranslate();
    void dress();
    void suggestAfter(const QString& requested);
    void skipRequestedValues();
    void fit();
    void fold(int level);

    ui::Session& m_session;
    bool m_awaitsProgram = false;
    bool m_isEntryFixed = false;
    ui::ThemeManager& m_themes;
    QLabel* m_mode;
    QLineEdit* m_line;
    QComboBox* m_target;
    RunStatus* m_status;
    QToolButton* m_find;
    std::vector<ui::ActionButton*> m_buttons;
    QWidget* m_exerciseCommands = nullptr;
    bool m_allowsAppend = true;
    int m_level = 0; // of folding
    bool m_isFitting = false;
};

} // namespace app
