// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/cluster/commands/command.h"
#include "ui/faults/faultkinds.h"

#include <functional>
#include <optional>
#include <vector>

class QComboBox;
class QLabel;
class QPushButton;

namespace ui {

class Session;
class ThemeManager;

// "Add a fault": what kind, and what that kind asks.
class FaultForm : public QWidget {
    Q_OBJECT

public:
    FaultForm(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    void choose(const QString& kind); // by FaultKind::id
    // What the form says now.
    std::optional<raft::trace::Fault> fault() const;

public Q_SLOTS:
    void refresh(); // the nodes, and whether anything can be done

Q_SIGNALS:
    void wanted(); // by choose()

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Row {
        QWidget* editor = nullptr;
        std::function<faults::Answer()> answer;
        QLabel* label = nullptr;
    };

    void showKind();
    void showKindAnew();
    Row makeRow(const faults::Field& field);
    Row makeEnd(const faults::Field& field);
    void linkTiming();
    raft::cluster::Command currentCommand() const;
    void showObstacle();
    void retranslate();

    Session& m_session;
    ThemeManager& m_themes;
    std::vector<faults::FaultKind> m_kinds;
    std::vector<raft::NodeId> m_nodes; // that can be chosen
    int m_columns = 2; // of the questions
    QComboBox* m_kind = nullptr;
    QLabel* m_meaning = nullptr;
    QWidget* m_questions = nullptr;
    QPushButton* m_add = nullptr;
    QLabel* m_obstacle = nullptr;
    std::vector<Row> m_rows;
    Row m_lasts, m_every, m_times; // how long the fault lasts and how it repeats, whatever its kind
};

} // namespace ui
