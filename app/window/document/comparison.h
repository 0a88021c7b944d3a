// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>
#include <QTimer>

#include "app/window/bars/runstatus.h"
#include "app/window/document/clusterkeeper.h"
#include "ui/branches/commanddifference.h"
#include "ui/branches/firstdecision.h"
#include "ui/branches/firstdifference.h"
#include "ui/session/session.h"

#include <array>
#include <memory>
#include <optional>

class QCheckBox;
class QLabel;
class QListWidget;
class QToolButton;

namespace ui {
class ElidedLabel;
class ActionRegistry;
class ClusterView;
class ThemeManager;
} // namespace ui

namespace app {


// Two branches side by side: the one that is shown, and beside it another one at the same instant. The bar tells where
// they part, which nodes differ now and how each run stands; otherHalf() is the second picture. A Lab on the right
// runs as far as the left side has come, and Lockstep passes commands to it. GUI thread.
class Comparison : public QWidget {
    Q_OBJECT

public:
    using BranchId = ui::branches::BranchId;

    Comparison(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, ClusterKeeper& keeper, QWidget* parent = nullptr);
    ~Comparison() override;

    QWidget* otherHalf() const { return m_half; }
    ui::ClusterView* otherPicture() const { return m_picture; }
    const ui::Session& otherSession() const { return m_second; } // open while two branches are compared
    ui::Session& otherSession() { return m_second; }
    raft::Time otherTime() const; // The right playhead stops at its last event, but a cluster there has run beyond it.
    bool sharesCommands() const;
    void setPicture(ui::ClusterView* picture); // of the branch shown: the other one stands and looks as it does
    void compareWith(BranchId other);
    // Only the two pictures and this sentence, for a look at a run that the user does not keep.
    void demonstrate(BranchId other, const QString& sentence);
    const QString& shownSentence() const { return m_sentence; }
    void setLastingSentence(const QString& sentence); // It replaces that one, and holds wherever the playhead is.
    bool isDemonstration() const { return !m_sentence.isEmpty(); }
    void end();
    bool isOn() const { return m_other != 0; }
    BranchId other() const { return m_other; }
    std::optional<raft::Time> parted() const; // where the two part, as far as is known
    bool hasDifference() const; // to go to
    void goToDifference();

Q_SIGNALS:
    void changed(); // begun, ended, or the difference was found
    void whyWanted(app::RunStatus::Topic topic); // about the run on the left

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void begin(BranchId other);
    void giveBack();
    void followBranches();
    std::shared_ptr<raft::cluster::Cluster> otherCluster() const; // null for a recording
    void keepPace();
    void pointAlike();
    void look();
    void tell();
    void listCommands();
    void retranslate();
    std::optional<ui::branches::Parting> parting() const;
    std::optional<ui::branches::Parting> surplus() const;
    QString differenceWords() const;

    ui::Session& m_session;
    ui::ThemeManager& m_themes;
    ClusterKeeper& m_keeper;
    ui::Session m_second;
    QWidget* m_half;
    ui::ClusterView* m_picture;
    QLabel* m_name;       // of the branch shown
    QLabel* m_otherName;
    ui::ElidedLabel* m_words;
    QLabel* m_caption; // of a demonstration, instead of m_words
    QString m_sentence;
    std::optional<raft::Time> m_sentenceAt; // the instant that it describes; none if it lasts
    QToolButton* m_go;
    QToolButton* m_outcomes;
    QToolButton* m_swap;
    QToolButton* m_close;
    QCheckBox* m_both;
    QListWidget* m_commands; // those that acted differently
    std::array<RunStatus*, 2> m_status;
    std::vector<ui::branches::CommandDifference> m_listed;
    RecordingJudge m_judge;
    ui::branches::FirstDifference m_difference; // of two with a beginning in common: the first event
    ui::branches::FirstDecision m_decision;     // of two without
    QTimer m_work;
    BranchId m_current = 0, m_other = 0;
    QMetaObject::Connection m_arrivals; // of the other Lab, where it was sent
    bool m_told = false; // that the difference was found
};

} // namespace app
