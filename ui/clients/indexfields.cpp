// SPDX-License-Identifier: MIT
#include "ui/clients/indexfields.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>

namespace ui {

IndexFields::IndexFields(const std::function<void()>& returnPressed, QWidget* parent) : QWidget(parent)
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 0, 12, 0);
    // Any number of 15 digits is below 2^53, the limit of indexes and terms.
    const auto* digits =
        new QRegularExpressionValidator(QRegularExpression(QStringLiteral("[0-9]{0,15}")), this);
    for (std::size_t k = 0; k < m_fields.size(); ++k) {
        m_titles[k] = new QLabel(this);
        m_fields[k] = new QLineEdit(this);
        m_titles[k]->setBuddy(m_fields[k]);
        m_fields[k]->setValidator(digits);
        connect(m_fields[k], &QLineEdit::returnPressed, this, returnPressed);
        row->addWidget(m_titles[k]);
        row->addWidget(m_fields[k], 1);
    }
}

void IndexFields::describe(std::size_t field, const QString& title, const QString& name,
                           const QString& placeholder)
{
    m_titles[field]->setText(title);
    m_fields[field]->setPlaceholderText(placeholder);
    if (m_fields[field]->accessibleName() != name) // A screen reader hears of every call.
        m_fields[field]->setAccessibleName(name);
}

void IndexFields::askForRange(raft::Index usualFrom)
{
    describe(0, tr("From index"), tr("First index"), QString::number(usualFrom.value()));
    describe(1, tr("to"), tr("Last index"), tr("the end"));
}

void IndexFields::askForCondition(raft::Index usualIndex)
{
    describe(0, tr("After index"), tr("Expected index"), QString::number(usualIndex.value()));
    describe(1, tr("term"), tr("Expected term"), tr("any"));
}

void IndexFields::clear()
{
    for (QLineEdit* field : m_fields)
        field->clear();
}

raft::Index IndexFields::index() const
{
    const QLineEdit& field = *m_fields[0];
    return raft::Index((field.text().isEmpty() ? field.placeholderText() : field.text()).toULongLong());
}

std::optional<std::uint64_t> IndexFields::second() const
{
    const QString text = m_fields[1]->text();
    return text.isEmpty() ? std::nullopt : std::optional<std::uint64_t>(text.toULongLong());
}

} // namespace ui
