// SPDX-License-Identifier: MIT
#pragma once

#include "ui/accessible/textview.h"
#include "ui/inspector/facts.h"
#include "ui/inspector/faulttally.h"
#include "ui/inspector/probefacts.h"

namespace ui {

class Session;
class ThemeManager;

// All state of whatever is selected: a node's memory, disk, votes, followers, state machine and packets; an entry, a
// message, a link or an event. Drawn as pairs, in two columns where there is room. A screen reader finds each pair.
class InspectorView : public TextView {
    Q_OBJECT

public:
    InspectorView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    const inspector::Facts& facts() const { return m_facts; }
    void activate(int item) override;
    void addSourceFolder(const QString& folder); // that may have a lab's Go files

Q_SIGNALS:
    void whyWanted(const ui::Subject& subject);
    void sourceRequested(raft::trace::SourceLine source);

protected:
    QString allText() const override { return m_facts.toText(); }
    void contextMenuEvent(QContextMenuEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void refresh(bool anew);
    static QString emptyWords();
    void addOutsideFacts(const Subject& subject, inspector::Facts& facts) const;
    void lay();

    Session& m_session;
    inspector::Facts m_facts;
    inspector::FaultTally m_tally;
    inspector::ProbeFacts m_probes;
    std::vector<raft::trace::Violated> m_proved; // They stay known when the playhead moves back.
    Subject m_shown;
    std::uint64_t m_toldAt = 0; // n of the state when it was told
};

} // namespace ui
