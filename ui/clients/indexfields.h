// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <QCoreApplication>
#include <QWidget>

#include <array>
#include <functional>
#include <optional>

class QLabel;
class QLineEdit;

namespace ui {

// The two numbers of a range, or of an append's condition. An empty field means what its placeholder shows.
class IndexFields : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(ui::IndexFields)

public:
    IndexFields(const std::function<void()>& returnPressed, QWidget* parent);

    void askForRange(raft::Index usualFrom);
    void askForCondition(raft::Index usualIndex);
    void clear();

    raft::Index index() const;                   // the range's first, or the condition's
    std::optional<std::uint64_t> second() const; // the range's last index, or the condition's term
    const std::array<QLineEdit*, 2>& fields() const { return m_fields; }

private:
    void describe(std::size_t field, const QString& title, const QString& name, const QString& placeholder);

    std::array<QLabel*, 2> m_titles{};
    std::array<QLineEdit*, 2> m_fields{};
};

} // namespace ui
