// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/tuning.h"

#include <variant>

class QComboBox;
class QLabel;
class QPushButton;
class QRadioButton;

namespace ui {

class AmountBox;
class ThemeManager;

// The one thing in which a run differs from another.
namespace whatif {
struct Rule {
    raft::Rule rule = raft::Rule::PreVote;
    bool on = false;
    friend bool operator==(const Rule&, const Rule&) = default;
};
struct Timeouts { // of elections
    raft::Duration least{}, most{};
    friend bool operator==(const Timeouts&, const Timeouts&) = default;
};
struct Heartbeat {
    raft::Duration interval{};
    friend bool operator==(const Heartbeat&, const Heartbeat&) = default;
};
struct Delay { // of every message
    raft::Duration delay{}, jitter{};
    friend bool operator==(const Delay&, const Delay&) = default;
};
} // namespace whatif
using WhatIf = std::variant<whatif::Rule, whatif::Timeouts, whatif::Heartbeat, whatif::Delay>;

QString nameOf(const WhatIf& difference); // short, for a branch: "Without Pre-vote", "Heartbeat every 20 ms"

// With what a run began.
struct RunFacts {
    raft::RuleBook rules;
    raft::RaftTuning tuning;
    raft::Duration delay{}, jitter{};
};

// Asks for that one thing.
class WhatIfDialog : public SpokenDialog {
    Q_OBJECT

public:
    WhatIfDialog(RunFacts facts, ThemeManager& themes, QWidget* parent = nullptr);

    WhatIf difference() const;
    QString problem() const; // why it cannot be, or is none; empty where it can

private:
    enum What : std::uint8_t { OfRule, OfTimeouts, OfHeartbeat, OfDelay };

    AmountBox* makeBox(raft::Duration now, int least);
    QRadioButton* makeChoice(What what, std::function<QString()> words);
    What chosen() const;
    void fillRules();
    void refresh();

    RunFacts m_facts;
    std::vector<QRadioButton*> m_choices; // by What
    QComboBox* m_rules;
    QLabel* m_about;
    AmountBox *m_least, *m_most, *m_heartbeat, *m_delay, *m_jitter;
    QPushButton* m_run = nullptr;
};

} // namespace ui
