// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/analysis/narration/rules.h"

class QComboBox;
class QLabel;

namespace ui {

class Session;

namespace scenarios {
class ChangedLines;
} // namespace scenarios

// A list of alternatives for each line that can be changed. A choice acts on the cluster at once.
// It is accepted if the user then asks whether this can go wrong.
class ChangeLineDialog : public SpokenDialog {
    Q_OBJECT

public:
    ChangeLineDialog(Session& session, const Theme& theme, QWidget* parent);

private:
    void refresh();
    void choose(std::size_t line, int item);

    Session& m_session;
    std::vector<rules::ChangeableLine> m_lines;
    std::vector<std::pair<QLabel*, QComboBox*>> m_rows;
    scenarios::ChangedLines* m_changed;
    std::pair<raft::RuleBook, std::size_t> m_shown; // the rules, and the number of voters
};

} // namespace ui
