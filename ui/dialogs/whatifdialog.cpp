// SPDX-License-Identifier: MIT
#include "ui/dialogs/whatifdialog.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"
#include "raftcore/analysis/narration/timing.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QScreen>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace {

constexpr int longestMs = 60'000;

} // namespace

QString nameOf(const WhatIf& difference)
{
    return std::visit(raft::Overloaded{
                          [](const whatif::Rule& e) {
                              const QString title = rules::title(e.rule);
                              return e.on ? WhatIfDialog::tr("With: %1", "a rule").arg(title) : WhatIfDialog::tr("Without: %1", "a rule").arg(title);
                          },
                          [](const whatif::Timeouts& e) { return WhatIfDialog::tr("Election timeouts %1 to %2").arg(text::duration(e.least), text::duration(e.most)); },
                          [](const whatif::Heartbeat& e) { return WhatIfDialog::tr("Heartbeat every %1").arg(text::duration(e.interval)); },
                          [](const whatif::Delay& e) { return WhatIfDialog::tr("Link delay %1 ± %2").arg(text::duration(e.delay), text::duration(e.jitter)); },
                      },
                      difference);
}

WhatIfDialog::WhatIfDialog(RunFacts facts, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent), m_facts(std::move(facts)), m_rules(new QComboBox(this)), m_about(new QLabel(this)),
      m_least(makeBox(m_facts.tuning.electionTimeoutMin, 1)), m_most(makeBox(m_facts.tuning.electionTimeoutMax, 1)),
      m_heartbeat(makeBox(m_facts.tuning.heartbeatInterval, 1)), m_delay(makeBox(m_facts.delay, 0)), m_jitter(makeBox(m_facts.jitter, 0))
{
    auto* intro = say(new QLabel(this), [] {
        return tr("Repeats this run in the Lab up to the playhead, with the same seed and commands. Choose one thing to change.");
    });
    intro->setWordWrap(true);
    m_about->setWordWrap(true);
    setKind(m_about, "muted");
    const auto to = [this](std::function<QString()> words) { return say(new QLabel(this), std::move(words)); };
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(10);
    grid->setColumnStretch(4, 1);
    grid->addWidget(makeChoice(OfRule, [] { return tr("Rule"); }), 0, 0);
    grid->addWidget(m_rules, 0, 1, 1, 4);
    grid->addWidget(makeChoice(OfTimeouts, [] { return tr("Election timeout"); }), 1, 0);
    grid->addWidget(m_least, 1, 1);
    grid->addWidget(to([] { return tr("to", "from a duration to another"); }), 1, 2, Qt::AlignCenter);
    grid->addWidget(m_most, 1, 3);
    grid->addWidget(makeChoice(OfHeartbeat, [] { return tr("Heartbeat interval"); }), 2, 0);
    grid->addWidget(m_heartbeat, 2, 1);
    grid->addWidget(makeChoice(OfDelay, [] { return tr("Link delay"); }), 3, 0);
    grid->addWidget(m_delay, 3, 1);
    grid->addWidget(new QLabel(QStringLiteral("±"), this), 3, 2, Qt::AlignCenter);
    grid->addWidget(m_jitter, 3, 3);
    m_rules->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_rules->setMinimumContentsLength(12); // it takes what is free; very large type leaves little

    auto* buttons = new QDialogButtonBox(this);
    m_run = say(new QPushButton(this), [] { return tr("Run again"); });
    setKind(m_run, "primary");
    m_run->setDefault(true);
    buttons->addButton(m_run, QDialogButtonBox::AcceptRole);
    buttons->addButton(QDialogButtonBox::Cancel); // the last: Qt 6.4 leads the Tab key astray otherwise
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->setSpacing(14);
    layout->addWidget(intro);
    layout->addLayout(grid);
    layout->addWidget(m_about);
    layout->addStretch();
    layout->addWidget(buttons);
    setMinimumWidth(static_cast<int>(std::min(themes.theme().scaled(520), screen()->availableSize().width() * 0.9)));

    const auto choose = [this](What what) {
        m_choices[what]->setChecked(true);
        refresh();
    };
    connect(m_rules, &QComboBox::activated, this, [choose] { choose(OfRule); });
    for (const auto& [box, what] : {std::pair(m_least, OfTimeouts), {m_most, OfTimeouts}, {m_heartbeat, OfHeartbeat}, {m_delay, OfDelay}, {m_jitter, OfDelay}})
        connect(box, &AmountBox::valueChanged, this, [choose, what = what] { choose(what); });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    say([this] {
        setWindowTitle(tr("What if…"));
        fillRules();
        m_rules->setAccessibleName(tr("Rule"));
        m_least->setAccessibleName(tr("Minimum election timeout"));
        m_most->setAccessibleName(tr("Maximum election timeout"));
        m_heartbeat->setAccessibleName(tr("Heartbeat interval"));
        m_delay->setAccessibleName(tr("Link delay"));
        m_jitter->setAccessibleName(tr("Jitter"));
        refresh();
    });
    m_rules->setCurrentIndex(m_rules->findData(static_cast<int>(raft::Rule::PreVote)));
    refresh();
    m_rules->setFocus();
}

AmountBox* WhatIfDialog::makeBox(raft::Duration now, int least)
{
    auto* box = new AmountBox(AmountBox::Unit::Milliseconds, least, longestMs, this);
    box->setTime(now);
    return box;
}

QRadioButton* WhatIfDialog::makeChoice(What what, std::function<QString()> words)
{
    auto* choice = say(new QRadioButton(this), std::move(words));
    choice->setChecked(what == OfRule);
    connect(choice, &QRadioButton::clicked, this, &WhatIfDialog::refresh);
    m_choices.push_back(choice);
    return choice;
}

WhatIfDialog::What WhatIfDialog::chosen() const
{
    const auto found = std::find_if(m_choices.begin(), m_choices.end(), [](const QRadioButton* each) { return each->isChecked(); });
    return static_cast<What>(found - m_choices.begin());
}

// Each rule with what would become of it.
void WhatIfDialog::fillRules()
{
    const int before = std::max(0, m_rules->currentIndex());
    m_rules->clear();
    for (const raft::RuleInfo& info : raft::allRules()) {
        const bool isOn = m_facts.rules.isOn(info.rule);
        m_rules->addItem(isOn ? tr("%1: off", "a rule").arg(rules::title(info.rule)) : tr("%1: on", "a rule").arg(rules::title(info.rule)),
                         static_cast<int>(info.rule));
    }
    m_rules->setCurrentIndex(before);
}

WhatIf WhatIfDialog::difference() const
{
    switch (chosen()) {
    case OfRule: break;
    case OfTimeouts: return whatif::Timeouts{m_least->time(), m_most->time()};
    case OfHeartbeat: return whatif::Heartbeat{m_heartbeat->time()};
    case OfDelay: return whatif::Delay{m_delay->time(), m_jitter->time()};
    }
    const auto rule = static_cast<raft::Rule>(m_rules->currentData().toInt());
    return whatif::Rule{rule, !m_facts.rules.isOn(rule)};
}

QString WhatIfDialog::problem() const
{
    raft::RaftTuning tuning = m_facts.tuning;
    const WhatIf wanted = difference();
    if (const auto* timeouts = std::get_if<whatif::Timeouts>(&wanted)) {
        tuning.electionTimeoutMin = timeouts->least;
        tuning.electionTimeoutMax = timeouts->most;
    } else if (const auto* heartbeat = std::get_if<whatif::Heartbeat>(&wanted)) {
        tuning.heartbeatInterval = heartbeat->interval;
    } else if (const auto* delay = std::get_if<whatif::Delay>(&wanted)) {
        return delay->delay == m_facts.delay && delay->jitter == m_facts.jitter ? tr("The run already uses this value.") : QString();
    } else {
        return {};
    }
    return tuning == m_facts.tuning ? tr("The run already uses this value.") : timing::obstacle(tuning);
}

void WhatIfDialog::refresh()
{
    const QString wrong = problem();
    const WhatIf wanted = difference();
    const auto* rule = std::get_if<whatif::Rule>(&wanted);
    m_about->setText(!wrong.isEmpty() ? wrong : !rule ? QString() : rule->on ? rules::what(rule->rule) : rules::without(rule->rule));
    if (m_run)
        m_run->setEnabled(wrong.isEmpty());
}

} // namespace ui
