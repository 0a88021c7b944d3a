// SPDX-License-Identifier: MIT
#include "ui/dialogs/changelinedialog.h"

#include "raftcore/consensus/changedlines.h"
#include "ui/scenarios/changedlines.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>

namespace ui {

ChangeLineDialog::ChangeLineDialog(Session& session, const Theme& theme, QWidget* parent)
    : SpokenDialog(parent)
    , m_session(session)
    , m_lines(rules::changeableLines(session.state()))
    , m_changed(new scenarios::ChangedLines(this))
{
    auto* form = new QFormLayout;
    for (std::size_t line = 0; line < m_lines.size(); ++line) {
        const auto [label, box] = m_rows.emplace_back(new QLabel(this), new QComboBox(this));
        label->setBuddy(box);
        form->addRow(label, box);
        connect(box, &QComboBox::activated, this, [this, line](int item) { choose(line, item); });
    }
    m_changed->setAlignment(Qt::AlignTop);
    auto* scroll = new QScrollArea(this);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setWidget(m_changed);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    QPushButton* ask = say(buttons->addButton(QString(), QDialogButtonBox::AcceptRole),
                           [] { return tr("Can this go wrong?"); });
    setKind(ask, "primary");
    auto* all = new QVBoxLayout(this);
    all->addLayout(form);
    all->addWidget(scroll, 1);
    all->addWidget(buttons);

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(&session, &Session::commandRefused, this, &ChangeLineDialog::refresh);
    connect(&session, &Session::refreshed, this, [this] {
        if (m_shown != std::pair(m_session.state().rules(), m_session.state().voterCount()))
            refresh();
    });
    say([this] {
        setWindowTitle(tr("Change a line"));
        refresh();
    });
    takeRoom({600, 460}, theme);
}

void ChangeLineDialog::refresh()
{
    m_shown = {m_session.state().rules(), m_session.state().voterCount()};
    m_lines = rules::changeableLines(m_session.state());
    for (std::size_t line = 0; line < m_lines.size(); ++line) {
        const auto [label, box] = m_rows[line];
        label->setText(m_lines[line].title);
        box->clear();
        box->addItem(tr("As written"));
        for (const raft::Rule change : m_lines[line].changes) {
            box->addItem(rules::title(change));
            box->setItemData(box->count() - 1, QString(rules::instead(change)), Qt::ToolTipRole);
            if (m_shown.first.isOn(change))
                box->setCurrentIndex(box->count() - 1);
        }
    }
    m_changed->setDeviations(m_shown.first.changes());
}

// The first item is the true line. A change also turns on the rule that it would contradict.
void ChangeLineDialog::choose(std::size_t line, int item)
{
    const std::vector<raft::Rule>& changes = m_lines[line].changes;
    const auto chosen =
        item > 0 ? std::optional(changes.at(static_cast<std::size_t>(item) - 1)) : std::nullopt;
    std::vector<raft::cluster::Command> commands;
    for (const raft::Rule rule : deviationsOf(m_session.state().rules())) {
        if (chosen ? !isChange(rule) && contradict(rule, *chosen) : std::ranges::contains(changes, rule))
            commands.emplace_back(raft::cluster::command::SetRule{rule, !isChange(rule)});
    }
    if (chosen)
        commands.emplace_back(raft::cluster::command::SetRule{*chosen, true});
    m_session.submitAll(commands);
}

} // namespace ui
