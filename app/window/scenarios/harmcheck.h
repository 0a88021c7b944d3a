// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "raftcore/jobs/job.h"
#include "raftcore/scenario/harm/verdict.h"

namespace ui {
class HarmDialog;
} // namespace ui

namespace app {

// "Change a line…" and "Can this go wrong?". The search runs in the background, and again whenever the rules change
// while its dialog is open.
class HarmCheck : public QObject {
    Q_OBJECT

public:
    HarmCheck(const WindowContext& context, QObject* parent);

Q_SIGNALS:
    void runWanted(const raft::scenario::Scenario& lesson);
    void lessonWanted(raft::Rule rule);

private:
    void chooseLines();
    void open();
    void followRules(bool searchesAnyway);
    void search();
    void showVerdict(raft::harm::Verdict verdict);

    const WindowContext& m_context;
    ui::HarmDialog* m_dialog = nullptr; // once it was opened
    raft::RuleBook m_rules;
    raft::harm::Verdict m_verdict;
    raft::Job m_search;
};

} // namespace app
