// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"
#include "ui/session/proofqueue.h"

#include <QScrollArea>
#include <QTimer>

namespace ui {

class Session;
class ThemeManager;

// The Lab's verdict on one row of Costs, with a bar for the period as it was, and one for it without each fault.
class BlamePane : public QScrollArea {
    Q_OBJECT

public:
    struct Line {
        enum class Kind : std::uint8_t { Verdict, Remark, Bar };
        Kind kind = Kind::Remark;
        QString words{};
        QString amount{}; // These are of a bar.
        double share = 0; // of the longest one
        bool isAsItWas = false;
        friend bool operator==(const Line&, const Line&) = default;
    };

    BlamePane(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    void setRow(const std::optional<raft::index::Cost>& row);
    [[nodiscard]] const std::vector<Line>& lines() const { return m_lines; }
    [[nodiscard]] bool isSettled() const { return !m_soon.isActive() && !m_proofs.isBusy(); }

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    [[nodiscard]] std::vector<Line> linesOf(const raft::index::Cost& row);
    void lay();

    Session& m_session;
    ThemeManager& m_themes;
    why::Memory m_memory;
    ProofQueue m_proofs;
    QTimer m_soon;
    std::optional<raft::index::Cost> m_row;
    raft::Duration m_deadline{};
    std::vector<Line> m_lines;
};

} // namespace ui
