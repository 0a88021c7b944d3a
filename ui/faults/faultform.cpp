// SPDX-License-Identifier: MIT
#include "ui/faults/faultform.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/thememanager.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <ranges>
#include <utility>

namespace ui {

using faults::Answer;
using faults::Field;
using raft::trace::Party;

namespace {

constexpr std::uint64_t hour = 3'600'000'000; // microseconds

// "Cut link, both ways" cuts all links among the nodes that it names. A data center must keep those inside it.
std::vector<raft::cluster::Command> sparingInnerLinks(const raft::cluster::Command& given, const raft::trace::DataCenters& centers)
{
    using raft::cluster::command::Inflict, raft::trace::fault::Cut;
    const auto* inflict = std::get_if<Inflict>(&given);
    const auto* cut = inflict ? std::get_if<Cut>(&inflict->fault) : nullptr;
    if (!cut || cut->from.size() != 2 || cut->from != cut->to || (!centers.named(cut->from[0]) && !centers.named(cut->from[1])))
        return {given};
    Inflict there = *inflict, back = *inflict;
    there.fault = Cut{{cut->from[0]}, {cut->from[1]}};
    back.fault = Cut{{cut->from[1]}, {cut->from[0]}};
    return {there, back};
}

// The open list shows its entries in full, however narrow the box is.
void widenList(const QComboBox& box)
{
    box.view()->setMinimumWidth(box.view()->sizeHintForColumn(0) + 2 * box.fontMetrics().height());
}

} // namespace

FaultForm::FaultForm(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_kind(new QComboBox(this)), m_meaning(new QLabel(this)),
      m_add(new QPushButton(this)), m_obstacle(new QLabel(this))
{
    m_obstacle->setTextFormat(Qt::PlainText);
    m_obstacle->setWordWrap(true);
    m_meaning->setWordWrap(true);
    m_kind->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // the panel is narrow, whatever the names are
    m_questions = new QWidget(this);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(6);
    // The button stands beside the kind, where it is in view however long the form is.
    auto* head = new QHBoxLayout;
    head->addWidget(m_kind, 1);
    head->addWidget(m_add);
    layout->addLayout(head);
    layout->addWidget(m_obstacle);
    layout->addWidget(m_meaning);
    layout->addWidget(m_questions);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &FaultForm::showKind);
    connect(m_add, &QPushButton::clicked, this, [this] { m_session.submitAll(sparingInnerLinks(currentCommand(), m_session.state().dataCenters)); });
    connect(&m_session, &Session::policyChanged, this, &FaultForm::showObstacle);
    connect(&m_themes, &ThemeManager::changed, this, &FaultForm::showKindAnew);
    retranslate();
}

raft::cluster::Command FaultForm::currentCommand() const
{
    namespace command = raft::cluster::command;
    const raft::trace::Fault made = fault().value_or(raft::trace::Fault());
    const auto duration = [](const Row& row) { return raft::Duration(static_cast<std::int64_t>(row.answer().number)); };
    const bool repeats = m_every.answer().number > 0;
    const bool isTimed = repeats || m_lasts.answer().number > 0;
    if (const auto* down = std::get_if<raft::trace::fault::Down>(&made); down && !isTimed)
        return command::KillNode{down->node};
    if (const auto* pause = std::get_if<raft::trace::fault::Pause>(&made); pause && !isTimed)
        return command::PauseNode{pause->node};
    return command::Inflict{made, duration(m_lasts), duration(m_every), repeats ? m_times.answer().number : 0};
}

void FaultForm::showObstacle()
{
    const QString reason = missingSupport(m_session, currentCommand()).value_or(QString());
    m_add->setEnabled(reason.isEmpty());
    m_obstacle->setText(reason);
    m_obstacle->setHidden(reason.isEmpty());
}

// Only a repeating fault has rounds, and each round must end before the next begins.
void FaultForm::linkTiming()
{
    auto* lasts = qobject_cast<QDoubleSpinBox*>(m_lasts.editor);
    auto* every = qobject_cast<QDoubleSpinBox*>(m_every.editor);
    for (QDoubleSpinBox* box : {lasts, every})
        box->setSingleStep(100);
    for (QWidget* part : {m_times.editor, static_cast<QWidget*>(m_times.label)}) {
        part->hide();
        connect(every, &QDoubleSpinBox::valueChanged, part, [part](double interval) { part->setVisible(interval > 0); });
    }
    connect(every, &QDoubleSpinBox::editingFinished, lasts, [lasts, every] {
        if (lasts->value() <= 0)
            lasts->setValue(every->value() / 2);
    });
}

void FaultForm::choose(const QString& kind)
{
    m_kind->setCurrentIndex(std::max(0, m_kind->findData(kind)));
    Q_EMIT wanted();
}

std::optional<raft::trace::Fault> FaultForm::fault() const
{
    const int at = m_kind->currentIndex();
    if (at < 0 || static_cast<std::size_t>(at) >= m_kinds.size())
        return std::nullopt;
    const auto answers = m_rows | std::views::transform([](const Row& row) { return row.answer(); })
        | std::ranges::to<std::vector<Answer>>();
    return m_kinds[static_cast<std::size_t>(at)].make(answers);
}

// ------------------------------------------------------------ the questions

FaultForm::Row FaultForm::makeEnd(const Field& field)
{
    auto* box = new QComboBox(m_questions);
    std::vector<Answer> answers;
    const auto add = [&](const QString& text, Answer answer) {
        box->addItem(text);
        if (toString(answer.party) == field.who.view() || answer.nodes == std::vector{field.who})
            box->setCurrentIndex(box->count() - 1);
        answers.push_back(std::move(answer));
    };
    if (field.kind == Field::Kind::End) {
        add(tr("all nodes"), {});
        add(tr("the followers"), {0, Party::Followers, {}});
        add(tr("the minority"), {0, Party::Minority, {}});
        add(tr("the majority"), {0, Party::Majority, {}});
        add(tr("two random nodes"), {0, Party::Listed, {raft::NodeId("random-2")}});
        add(tr("a random node"), {0, Party::Listed, {raft::NodeId("random-1")}});
    }
    add(tr("the leader"), {0, Party::Leader, {}});
    add(tr("the first follower"), {0, Party::Listed, {raft::NodeId("follower-1")}});
    add(tr("the second follower"), {0, Party::Listed, {raft::NodeId("follower-2")}});
    add(tr("a candidate"), {0, Party::Listed, {raft::NodeId("candidate")}});
    for (const raft::NodeId& node : m_nodes)
        add(text::of(node), {0, Party::Listed, {node}});
    return {box, [box, answers = std::move(answers)] { return answers[static_cast<std::size_t>(std::max(0, box->currentIndex()))]; }};
}

FaultForm::Row FaultForm::makeRow(const Field& field)
{
    constexpr double shareUnit = 10'000, timeUnit = 1'000; // percent, milliseconds
    switch (field.kind) {
    case Field::Kind::End:
    case Field::Kind::Node:
        return makeEnd(field);
    case Field::Kind::Choice: {
        auto* box = new QComboBox(m_questions);
        box->addItems(field.choices);
        return {box, [box] { return Answer{static_cast<std::uint64_t>(std::max(0, box->currentIndex())), Party::Listed, {}}; }};
    }
    case Field::Kind::Count:
    case Field::Kind::Rate:
    case Field::Kind::Share:
    case Field::Kind::Time: {
        using enum AmountBox::Unit;
        const auto [shown, unit] = field.kind == Field::Kind::Share ? std::pair(Percent, shareUnit)
            : field.kind == Field::Kind::Time                       ? std::pair(Milliseconds, timeUnit)
                                                                    : std::pair(field.kind == Field::Kind::Rate ? PerSecond : None, 1.0);
        auto* spin = new AmountBox(shown, static_cast<double>(field.least) / unit, static_cast<double>(field.most) / unit, m_questions);
        if (field.kind == Field::Kind::Rate)
            spin->setDecimals(0);
        spin->setSpecialValueText(field.zero);
        spin->setValue(static_cast<double>(field.standard) / unit);
        return {spin, [spin, unit = unit] { return Answer{static_cast<std::uint64_t>(spin->value() * unit + 0.5), Party::Listed, {}}; }};
    }
    }
    return {};
}

void FaultForm::showKind()
{
    const int at = m_kind->currentIndex();
    if (at < 0 || static_cast<std::size_t>(at) >= m_kinds.size())
        return;
    const faults::FaultKind& kind = m_kinds[static_cast<std::size_t>(at)];
    m_meaning->setText(kind.meaning);
    for (QLabel* label : {m_meaning, m_obstacle})
        label->setFont(m_themes.theme().font(FontRole::Caption));
    auto* fresh = new QWidget(this);
    delete layout()->replaceWidget(m_questions, fresh); // the place, not the widget
    m_questions->hide();
    m_questions->deleteLater(); // one of its boxes may be what we were called by
    m_questions = fresh;
    m_rows.clear();
    // Labels go above their fields. In a narrow panel, a list takes a whole line, and two numbers share one.
    auto* grid = new QGridLayout(m_questions);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(3);
    grid->setHorizontalSpacing(6);
    for (int column = 0; column < m_columns; ++column)
        grid->setColumnStretch(column, 1);
    int cell = 0;
    QWidget* before = m_kind;
    const auto add = [&](const Field& field, bool isWide) {
        Row row = makeRow(field);
        row.editor->setAccessibleName(field.label);
        row.editor->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        if (auto* spin = qobject_cast<QAbstractSpinBox*>(row.editor)) {
            spin->setButtonSymbols(QAbstractSpinBox::NoButtons);
            if (auto* amount = qobject_cast<QDoubleSpinBox*>(spin))
                connect(amount, &QDoubleSpinBox::valueChanged, this, &FaultForm::showObstacle);
        } else if (auto* box = qobject_cast<QComboBox*>(row.editor)) {
            isWide = true;
            widenList(*box);
            connect(box, &QComboBox::currentIndexChanged, this, &FaultForm::showObstacle);
        }
        row.label = new QLabel(field.label, m_questions);
        row.label->setBuddy(row.editor);
        row.label->setFont(m_themes.theme().font(FontRole::Caption));
        row.label->setWordWrap(true);
        row.label->setAlignment(Qt::AlignBottom);
        const int span = isWide && m_columns == 2 ? 2 : 1;
        cell += cell % span;
        grid->addWidget(row.label, cell / m_columns * 2, cell % m_columns, 1, span);
        grid->addWidget(row.editor, cell / m_columns * 2 + 1, cell % m_columns, 1, span);
        cell += span;
        setTabOrder(before, row.editor);
        before = row.editor;
        return row;
    };
    for (const Field& field : kind.fields)
        m_rows.push_back(add(field, &field == &kind.fields.back() && cell % 2 == 0));
    m_lasts = add({tr("Ends after"), Field::Kind::Time, 0, 0, hour, tr("never")}, false);
    m_every = add({tr("Repeats every"), Field::Kind::Time, 0, 0, hour, tr("never")}, false);
    m_times = add({tr("Rounds"), Field::Kind::Count, 0, 0, 1'000'000, tr("until healed")}, true);
    linkTiming();
    setTabOrder(before, m_add);
    showObstacle();
}

void FaultForm::refresh()
{
    showObstacle();
    std::vector<raft::NodeId> nodes;
    if (m_session.isOpen()) {
        nodes = m_session.state().dataCenters.names();
        nodes.append_range(m_session.state().nodeIds());
    }
    if (nodes == m_nodes)
        return;
    m_nodes = std::move(nodes);
    showKindAnew();
}

// The same questions with other nodes or words: what was entered stays.
void FaultForm::showKindAnew()
{
    const auto boxes = [this] {
        auto all = m_rows | std::views::transform(&Row::editor) | std::ranges::to<std::vector<QWidget*>>();
        if (m_lasts.editor)
            all.insert(all.end(), {m_lasts.editor, m_every.editor, m_times.editor});
        return all;
    };
    std::vector<std::pair<double, QString>> entered;
    for (const QWidget* each : boxes()) {
        if (const auto* choice = qobject_cast<const QComboBox*>(each))
            entered.emplace_back(choice->currentIndex(), choice->currentText());
        else
            entered.emplace_back(each->property("value").toDouble(), QString());
    }
    showKind();
    const std::vector<QWidget*> fresh = boxes();
    for (std::size_t i = 0; i < std::min(entered.size(), fresh.size()); ++i) {
        const auto& [value, text] = entered[i];
        if (auto* choice = qobject_cast<QComboBox*>(fresh[i]))
            choice->setCurrentIndex(choice->findText(text) >= 0 ? choice->findText(text) : std::min(static_cast<int>(value), choice->count() - 1));
        else
            fresh[i]->setProperty("value", value);
    }
}

void FaultForm::retranslate()
{
    const int chosen = std::max(0, m_kind->currentIndex());
    m_kinds = faults::allFaultKinds();
    {
        const QSignalBlocker quiet(m_kind);
        m_kind->clear();
        for (const faults::FaultKind& kind : m_kinds)
            m_kind->addItem(kind.title, kind.id);
        m_kind->setCurrentIndex(chosen);
    }
    widenList(*m_kind);
    m_kind->setAccessibleName(tr("Kind of fault"));
    m_add->setText(tr("Inject"));
    showKindAnew();
    refresh();
}

void FaultForm::resizeEvent(QResizeEvent* event)
{
    constexpr double narrowestList = 135; // It has room for "the second follower".
    const int columns = std::clamp(static_cast<int>(width() / m_themes.theme().scaled(narrowestList)), 2, 4);
    if (std::exchange(m_columns, columns) != columns)
        showKindAnew();
    QWidget::resizeEvent(event);
}

void FaultForm::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
