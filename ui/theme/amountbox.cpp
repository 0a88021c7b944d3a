// SPDX-License-Identifier: MIT
#include "ui/theme/amountbox.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolTip>

#include <cmath>

namespace ui {

namespace {

struct KnownUnit {
    const char* name;
    const char* base; // Units with the same base measure the same thing.
    double size;
    const char* spellings;
};

// clang-format off
constexpr KnownUnit knownUnits[] = {
    {"us", "us", 1, "us µs μs microseconds 微秒"},
    {"ms", "us", 1e3, "ms msec millis millisecond milliseconds 毫秒"},
    {"s", "us", 1e6, "s sec secs second seconds sek sekunde sekunden 秒"},
    {"min", "us", 60e6, "min mins minute minutes minuten 分钟"},
    {"h", "us", 3600e6, "h hour hours 小时"},
    {"%", "%", 1, "% percent prozent"},
    {"/s", "/s", 1, "/s hz"},
    {"x", "%", 100, "x ×"},
    {"B", "B", 1, "b"},
    {"KiB", "B", 1U << 10U, "kb kib"},
    {"MiB", "B", 1U << 20U, "mb mib"},
    {"GiB", "B", 1U << 30U, "gb gib"},
    {"px", "px", 1, "px"}};
// clang-format on

std::optional<KnownUnit> knownUnit(const QString& word)
{
    for (const KnownUnit& unit : knownUnits) {
        if (QString::fromUtf8(unit.spellings).split(u' ').contains(word))
            return unit;
    }
    return std::nullopt;
}

// A field also takes "/min", "per second" and "bytes", which are words of other commands in the palette.
std::optional<KnownUnit> unitInField(const QString& words)
{
    static const QRegularExpression rate(QStringLiteral(R"(^(?:/|per |pro |每) ?(.+)$)"));
    if (const auto time = knownUnit(rate.match(words).captured(1)); time && qstrcmp(time->base, "us") == 0)
        return KnownUnit{"", "/s", 1e6 / time->size, ""};
    return knownUnit(words == u"bytes" || words == u"byte" ? QStringLiteral("b") : words);
}

QString shownUnit(AmountBox::Unit unit)
{
    constexpr std::array names{"", " ms", " s", "%", "/s", " KiB", " px"};
    return QString::fromLatin1(names.at(static_cast<std::size_t>(unit)));
}

double sizeOfUnit(AmountBox::Unit unit)
{
    const auto known = knownUnit(shownUnit(unit).trimmed().toLower());
    return known ? known->size : 1;
}

} // namespace

std::optional<QString> unitNamed(const QString& word)
{
    const auto unit = knownUnit(word);
    return unit ? std::optional(QString::fromLatin1(unit->name)) : std::nullopt;
}

AmountBox::AmountBox(Unit unit, double least, double most, QWidget* parent)
    : QDoubleSpinBox(parent)
    , m_unit(unit)
{
    setDecimals(unit == Unit::None || unit == Unit::Pixels ? 0 : 3);
    setRange(least, most);
    setInputMethodHints(Qt::ImhNone);
    lineEdit()->installEventFilter(this);
    m_beforeTyping = value();
    connect(this, &QDoubleSpinBox::valueChanged, this, [this](double now) {
        if (!m_isTyping)
            m_beforeTyping = now;
    });
    connect(this, &QDoubleSpinBox::editingFinished, this, [this] { m_beforeTyping = value(); });
}

std::chrono::microseconds AmountBox::time() const
{
    return std::chrono::microseconds(std::llround(value() * sizeOfUnit(m_unit)));
}

void AmountBox::setTime(std::chrono::microseconds time)
{
    setValue(static_cast<double>(time.count()) / sizeOfUnit(m_unit));
}

// A point and a comma both begin the fraction, except where the language's own separator stands before three digits.
std::optional<double> AmountBox::amountOf(const QString& typed) const
{
    if (!specialValueText().isEmpty()
        && (typed.isEmpty() || typed.compare(specialValueText(), Qt::CaseInsensitive) == 0))
        return minimum();
    static const QRegularExpression parts(QStringLiteral(R"(^([\d.,]+) ?(.*)$)"));                // "1.5 s"
    static const QRegularExpression grouped(QStringLiteral(R"(^[1-9]\d{0,2}([.,])\d{3}(?!\d))")); // "1,500"
    const QRegularExpressionMatch match =
        parts.match(typed.normalized(QString::NormalizationForm_KC).simplified().toLower());
    QString digits = match.captured(1);
    if (grouped.match(digits).captured(1) == locale().groupSeparator())
        digits.remove(locale().groupSeparator());
    bool isNumber = false;
    double amount = digits.replace(u',', u'.').toDouble(&isNumber);
    if (!match.captured(2).isEmpty()) {
        const auto given = unitInField(match.captured(2)),
                   own = unitInField(shownUnit(m_unit).trimmed().toLower());
        if (!given || !own || qstrcmp(given->base, own->base) != 0)
            return std::nullopt;
        amount = amount * given->size / own->size;
    }
    const double steps = std::pow(10, decimals());
    amount = std::round(amount * steps) / steps;
    return isNumber && amount >= minimum() && amount <= maximum() ? std::optional(amount) : std::nullopt;
}

// No key is refused, because the rest of the text would then mean something else.
QValidator::State AmountBox::validate(QString& typed, int& /*position*/) const
{
    return amountOf(typed) ? QValidator::Acceptable : QValidator::Intermediate;
}

double AmountBox::valueFromText(const QString& typed) const
{
    return amountOf(typed).value_or(m_beforeTyping);
}

QString AmountBox::textFromValue(double amount) const
{
    constexpr int digits = 12; // more than any range has, so there is no exponent
    return QString::number(amount, 'g', digits).replace(u'.', locale().decimalPoint()) + shownUnit(m_unit);
}

void AmountBox::fixup(QString& typed) const
{
    typed = textFromValue(m_beforeTyping);
}

bool AmountBox::complainIfWrong()
{
    if (amountOf(text()))
        return false;
    QToolTip::showText(mapToGlobal(rect().bottomLeft()),
                       tr("“%1” is not possible here. Type a value from %2 to %3.")
                           .arg(text(), textFromValue(minimum()), textFromValue(maximum())),
                       this);
    return true;
}

void AmountBox::keyPressEvent(QKeyEvent* event)
{
    const bool confirms = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isRefused = confirms && complainIfWrong();
    m_awaitsFirstClick = confirms;
    m_isTyping = !confirms && (!event->text().isEmpty() || event->key() == Qt::Key_Delete);
    QDoubleSpinBox::keyPressEvent(event);
    m_isTyping = false;
    if (isRefused) // A dialog must not go on with a value that the user did not type.
        event->accept();
}

void AmountBox::focusInEvent(QFocusEvent* event)
{
    m_beforeTyping = value();
    m_awaitsFirstClick = true;
    QDoubleSpinBox::focusInEvent(event);
}

void AmountBox::focusOutEvent(QFocusEvent* event)
{
    if (isVisible())
        complainIfWrong();
    QDoubleSpinBox::focusOutEvent(event);
}

// The first click selects the text, so that typing replaces the number and the unit.
bool AmountBox::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::MouseButtonRelease && std::exchange(m_awaitsFirstClick, false)
        && !lineEdit()->hasSelectedText())
        selectAll();
    return QDoubleSpinBox::eventFilter(watched, event);
}

} // namespace ui
