// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>
#include <QDoubleSpinBox>

#include <chrono>
#include <optional>

namespace ui {

// The usual spelling of a unit that was typed in lower case: "sec" is "s", and "kb" is "KiB".
std::optional<QString> unitNamed(const QString& word);

// The field for a time, a rate or a size. It takes a number with any unit of its kind, such as "1.5s". A number alone
// is in the unit that the field shows, and so is value(). What it cannot take leaves the value as it was.
class AmountBox : public QDoubleSpinBox {
    Q_DECLARE_TR_FUNCTIONS(ui::AmountBox)

public:
    enum class Unit : std::uint8_t { None, Milliseconds, Seconds, Percent, PerSecond, Kibibytes, Pixels };

    AmountBox(Unit unit, double least, double most, QWidget* parent = nullptr);

    [[nodiscard]] Unit unit() const { return m_unit; }
    [[nodiscard]] std::chrono::microseconds time() const;
    void setTime(std::chrono::microseconds time);

    QValidator::State validate(QString& typed, int& position) const override;
    [[nodiscard]] double valueFromText(const QString& typed) const override;
    [[nodiscard]] QString textFromValue(double amount) const override;
    void fixup(QString& typed) const override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] std::optional<double> amountOf(const QString& typed) const; // if it is within the range
    bool complainIfWrong();

    Unit m_unit;
    double m_beforeTyping = 0; // "2h" passes through "2", which must not stay if two hours are too long.
    bool m_isTyping = false;
    bool m_awaitsFirstClick = false;
};

} // namespace ui
