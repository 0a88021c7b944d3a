// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "ui/dialogs/spokendialog.h"

class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace ui {

namespace scenarios {
class ChangedLines;
} // namespace scenarios

// Shows the answer to "Can this go wrong?", and the progress of the search until then.
class HarmDialog : public SpokenDialog {
    Q_OBJECT

public:
    struct Answer {
        QString title;
        const char* kind = "muted"; // of the title, for setKind()
        QString summary{};
        QStringList moves{}, notes{};
        QString action{}; // the words of the button that plays it; empty if there is nothing to play
    };

    HarmDialog(std::size_t maxNodes, ThemeManager& themes, QWidget* parent);

    [[nodiscard]] std::size_t nodes() const; // 0 = the search chooses
    void setNodes(std::size_t nodes);
    void showSearch(const std::vector<raft::Rule>& deviations);
    void showProgress(double share);
    void showAnswer(const Answer& answer);

Q_SIGNALS:
    void nodesChosen();
    void playWanted();

private:
    scenarios::ChangedLines* m_lines;
    QComboBox* m_nodes;
    QProgressBar* m_progress;
    QLabel *m_basis, *m_title, *m_summary, *m_moves, *m_notes;
    QPushButton* m_play;
};

} // namespace ui
