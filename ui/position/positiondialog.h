// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/analysis/position/notation.h"
#include "raftcore/jobs/job.h"
#include "ui/position/positiongrid.h"
#include "ui/position/repairview.h"

class QBoxLayout;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace ui {

// File › New from logs: the user sets up a position, as text or in a grid, and reveals the answers one by one.
// Those that are revealed follow each edit. It is accepted when the user wants to see a run.
class PositionDialog : public SpokenDialog {
    Q_OBJECT

public:
    // `onScreen` is the text of the logs that the window shows, or why they are no position.
    PositionDialog(const QString& text, const raft::Result<std::string>& onScreen, ThemeManager& themes,
                   QWidget* parent = nullptr);

    [[nodiscard]] QString text() const;
    [[nodiscard]] const raft::position::Demonstration& wanted() const { return m_wanted; }
    [[nodiscard]] bool skipsToEnd() const { return m_skipsToEnd; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    class AnswerView;
    enum class Question : std::uint8_t { Occurrence, Election, Fate, Repair }; // in the order of revealing

    QLayout* makeSources(const raft::Result<std::string>& onScreen);
    QWidget* makeGridButtons();
    QWidget* makeDialogButtons();
    void readText();
    void writeText(const raft::position::Position& position);
    void showOffers(const std::vector<raft::position::Reading::Offer>& offers);
    void ask();
    [[nodiscard]] int questionCount() const;
    [[nodiscard]] bool isRevealed(Question question) const
    {
        return std::to_underlying(question) < m_revealed;
    }
    void reveal(int count);
    void showAnswers();
    void addElection();
    void addFate();
    void refreshButtons();
    void choose(raft::position::Demonstration::Kind kind, raft::position::EntryId entry = {});

    ThemeManager& m_themes;
    PositionModel m_model;
    QPlainTextEdit* m_text;
    QLabel* m_note;
    PositionGrid* m_grid;
    AnswerView* m_answers;
    RepairView* m_repair;
    QBoxLayout* m_offers;
    QWidget* m_gridButtons = nullptr;
    QPushButton *m_reveal = nullptr, *m_playRun = nullptr, *m_playRepair = nullptr;
    std::vector<std::pair<QPushButton*, std::function<bool()>>> m_buttons; // and when each is enabled
    std::shared_ptr<const raft::position::Report> m_report; // null while the text cannot be read
    raft::position::Demonstration m_wanted;
    int m_revealed = 0; // how many answers
    bool m_skipsToEnd = false;
    raft::Job m_search;
};

} // namespace ui
