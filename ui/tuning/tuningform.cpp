// SPDX-License-Identifier: MIT
#include "ui/tuning/tuningform.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui {

using raft::RaftTuning;

TuningForm::TuningForm(ThemeManager& themes, Part part, QWidget* parent)
    : QWidget(parent), m_themes(themes), m_warning(new QLabel(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    m_warning->setWordWrap(true);
    setKind(m_warning, "fault");
    m_warning->hide();
    if (part == Part::All)
        addTimers();
    addLimits();
    retranslate();
}

void TuningForm::addTimers()
{
    QVBoxLayout* timers = addGroup([] { return tr("TIMERS"); });
    addTime(timers, &RaftTuning::electionTimeoutMin, [] { return tr("Min. election timeout"); }, [] { return tr("Each node picks its election timeout at random between the minimum and the maximum (%1).").arg(text::citation(raft::cite::paper("5.2"))); });
    addTime(timers, &RaftTuning::electionTimeoutMax, [] { return tr("Max. election timeout"); }, [] { return tr("Each node picks its election timeout at random between the minimum and the maximum (%1).").arg(text::citation(raft::cite::paper("5.2"))); });
    addTime(timers, &RaftTuning::heartbeatInterval, [] { return tr("Heartbeat interval"); }, [] { return tr("The time between the leader's heartbeats."); });
    layout()->addWidget(m_warning);
    spaceBelow();
}

void TuningForm::addLimits()
{
    QVBoxLayout* flow = addGroup([] { return tr("FLOW CONTROL"); });
    using enum AmountBox::Unit;
    addNumber(flow, &RaftTuning::maxInflightMessages, None, 1, 10'000, [] { return tr("Messages in flight"); }, [] { return tr("The maximum number of unacknowledged AppendEntries messages per follower."); });
    addNumber(flow, &RaftTuning::maxInflightBytes, Kibibytes, 1, 1 << 20, [] { return tr("Bytes in flight"); }, [] { return tr("The maximum total size of unacknowledged entries per follower."); });
    addNumber(flow, &RaftTuning::maxUncommittedBytes, Kibibytes, 1, 1 << 24, [] { return tr("Uncommitted bytes"); }, [] { return tr("The leader rejects new entries when its uncommitted entries exceed this size."); });
    addNumber(flow, &RaftTuning::maxPendingReads, None, 1, 1'000'000, [] { return tr("Pending reads"); }, [] { return tr("The maximum number of reads that can wait while the leader confirms its leadership."); });
    spaceBelow();
    QVBoxLayout* snapshots = addGroup([] { return tr("SNAPSHOTS"); });
    addNumber(snapshots, &RaftTuning::snapshotEntries, None, 0, 100'000'000, [] { return tr("Entry threshold"); }, [] { return tr("A node takes a snapshot (%1) each time it has applied this many entries. 0 turns this threshold off.").arg(text::citation(raft::cite::paper("7"))); });
    addNumber(snapshots, &RaftTuning::snapshotBytes, Kibibytes, 0, 1 << 24, [] { return tr("Size threshold"); }, [] { return tr("A node takes a snapshot (%1) each time it has applied this much data. 0 turns this threshold off.").arg(text::citation(raft::cite::paper("7"))); });
    addNumber(snapshots, &RaftTuning::keptEntries, None, 0, 10'000'000, [] { return tr("Entries kept"); }, [] { return tr("Log compaction keeps this many entries, so a follower that is slightly behind needs no snapshot."); });
    addNumber(snapshots, &RaftTuning::maxInflightChunks, None, 1, 10'000, [] { return tr("Chunks in flight"); }, [] { return tr("The maximum number of unacknowledged snapshot chunks per follower."); });
}

void TuningForm::spaceBelow()
{
    static_cast<QVBoxLayout*>(layout())->addSpacing(8);
}

QVBoxLayout* TuningForm::addGroup(std::function<QString()> title)
{
    auto* column = static_cast<QVBoxLayout*>(layout());
    auto* heading = new QLabel(this);
    setKind(heading, "section");
    column->addWidget(heading);
    m_headings.emplace_back(heading, std::move(title));
    auto* form = new QVBoxLayout;
    form->setContentsMargins(0, 0, 0, 0);
    form->setSpacing(4);
    column->addLayout(form);
    return form;
}

void TuningForm::addTime(QVBoxLayout* form, raft::Duration RaftTuning::*member, std::function<QString()> name, std::function<QString()> hint)
{
    Field field;
    field.name = std::move(name);
    field.hint = std::move(hint);
    field.read = [member](const RaftTuning& tuning) { return static_cast<double>((tuning.*member).count()) / 1'000; };
    field.write = [member](RaftTuning& tuning, double value) { tuning.*member = raft::Duration(qRound64(value * 1'000)); };
    addField(form, std::move(field), AmountBox::Unit::Milliseconds, 1, 60'000);
}

void TuningForm::addNumber(QVBoxLayout* form, std::uint64_t RaftTuning::*member, AmountBox::Unit unit, int least, int most,
                            std::function<QString()> name, std::function<QString()> hint)
{
    Field field;
    field.name = std::move(name);
    field.hint = std::move(hint);
    const double size = unit == AmountBox::Unit::Kibibytes ? 1024 : 1;
    field.read = [member, size](const RaftTuning& tuning) { return static_cast<double>(tuning.*member) / size; };
    field.write = [member, size](RaftTuning& tuning, double value) { tuning.*member = static_cast<std::uint64_t>(qRound64(value * size)); };
    addField(form, std::move(field), unit, least, most);
}

void TuningForm::addField(QVBoxLayout* form, Field field, AmountBox::Unit unit, int least, int most)
{
    field.label = new QLabel(this);
    field.box = new AmountBox(unit, least, most, this);
    field.box->setKeyboardTracking(false); // only what was entered, not each digit on the way
    field.box->setFixedWidth(static_cast<int>(m_themes.theme().scaled(104)));
    field.label->setBuddy(field.box);
    field.label->setWordWrap(true);
    auto* row = new QHBoxLayout;
    row->addWidget(field.label, 1);
    row->addWidget(field.box);
    form->addLayout(row);
    connect(field.box, &AmountBox::valueChanged, this, [this] {
        if (!m_settling)
            Q_EMIT edited();
    });
    m_fields.push_back(std::move(field));
}

RaftTuning TuningForm::entered(RaftTuning tuning) const
{
    for (const Field& field : m_fields) {
        const double value = field.box->value();
        if (qRound64(value * 1'000) != qRound64(field.read(tuning) * 1'000)) // else what the box rounds stays as it is
            field.write(tuning, value);
    }
    return tuning;
}

void TuningForm::setTuning(const RaftTuning& tuning)
{
    m_settling = true;
    for (const Field& field : m_fields) {
        const auto* line = field.box->findChild<QLineEdit*>();
        const bool isWriting = field.box->hasFocus() && line && line->isModified();
        if (!isWriting)
            field.box->setValue(field.read(tuning));
    }
    m_settling = false;
}

void TuningForm::setEditable(bool editable)
{
    for (const Field& field : m_fields)
        field.box->setEnabled(editable);
}

void TuningForm::warn(const QString& words)
{
    m_warning->setVisible(!words.isEmpty());
    if (m_warning->text() != words)
        m_warning->setText(words);
}

void TuningForm::retranslate()
{
    for (const auto& [heading, title] : m_headings)
        heading->setText(title());
    for (const Field& field : m_fields) {
        field.label->setText(field.name());
        field.label->setToolTip(field.hint());
        field.box->setToolTip(field.hint());
        field.box->setAccessibleName(field.name());
        field.box->setAccessibleDescription(field.hint());
    }
}

void TuningForm::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
