// SPDX-License-Identifier: MIT
// A file looks like this. The first part of a key is its section, and a key with only one part is in [General].
//
//     [window]
//     geometry=@ByteArray(\x1\xd9\xd0)
//     recent\files=a.raftlog, "b; c.raftlog"
#include "app/window/common/settingstext.h"

#include <QDataStream>
#include <QIODevice>
#include <QPoint>
#include <QRect>
#include <QRegularExpression>
#include <QSize>

namespace app {

namespace {

using namespace Qt::StringLiterals;

constexpr QStringView settingsEscapeLetters = u"abfnrtv", settingsEscapedCharacters = u"\a\b\f\n\r\t\v";

bool isHexDigitOfSettings(QChar c)
{
    return QStringView(u"0123456789abcdefABCDEF").contains(c);
}

// ---------------------------------------------------------------- writing

QString escapeSettingsKey(const QString& key)
{
    QString text;
    for (const QChar c : key) {
        const uint code = c.unicode();
        if (c == u'/')
            text += u'\\';
        else if ((code < 0x80 && c.isLetterOrNumber()) || QStringView(u"_-.").contains(c))
            text += c;
        else
            text += (code <= 0xff ? u"%%1"_s : u"%U%1"_s)
                        .arg(code, code <= 0xff ? 2 : 4, 16, QChar(u'0'))
                        .toUpper();
    }
    return text;
}

// A text that begins with @ names a type.
QString textOfSetting(const QVariant& value)
{
    const QList<int> plainTypes{QMetaType::QString,   QMetaType::Bool,   QMetaType::Int,
                                QMetaType::UInt,      QMetaType::Double, QMetaType::LongLong,
                                QMetaType::ULongLong, QMetaType::Float};
    if (!value.isValid())
        return u"@Invalid()"_s;
    if (value.typeId() == QMetaType::QByteArray)
        return u"@ByteArray("_s + QString::fromLatin1(value.toByteArray()) + u')';
    if (plainTypes.contains(value.typeId()))
        return value.toString().startsWith(u'@') ? u'@' + value.toString() : value.toString();
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_4_0);
    stream << value;
    return u"@Variant("_s + QString::fromLatin1(bytes) + u')';
}

QString escapeSetting(const QVariant& value)
{
    const QString text = textOfSetting(value);
    QString escaped;
    bool followsNumber = false; // A digit would continue it.
    for (const QChar c : text) {
        const qsizetype letter = settingsEscapedCharacters.indexOf(c);
        const bool isControl = c.category() == QChar::Other_Control;
        followsNumber = (isControl && letter < 0) || (followsNumber && isHexDigitOfSettings(c));
        if (followsNumber)
            escaped += u"\\x"_s + QString::number(c.unicode(), 16);
        else if (letter >= 0)
            escaped += u"\\"_s + settingsEscapeLetters[letter];
        else
            escaped += c == u'"' || c == u'\\' ? u"\\"_s + c : QString(c);
    }
    static const QRegularExpression needsQuotes(u"[;,=]|^ | $"_s);
    return escaped.contains(needsQuotes) ? u'"' + escaped + u'"' : escaped;
}

// A list of one text reads back as that text, which converts to the list.
QString formatSetting(const QVariant& value)
{
    const bool isList = value.typeId() == QMetaType::QStringList
        || (value.typeId() == QMetaType::QVariantList && value.toList().size() != 1);
    if (!isList)
        return escapeSetting(value);
    QStringList items;
    for (const QVariant& item : value.toList())
        items << escapeSetting(item);
    return items.isEmpty() ? escapeSetting({}) : items.join(u", "_s);
}

// ---------------------------------------------------------------- reading

QString unescapeSettingsKey(QString text)
{
    static const QRegularExpression code(u"%(?|U([[:xdigit:]]{4})|([[:xdigit:]]{2}))"_s); // %20 or %U4E2D
    text = text.trimmed().replace(u'\\', u'/');
    QString key;
    qsizetype end = 0;
    for (const QRegularExpressionMatch& match : code.globalMatch(text)) {
        key += text.mid(end, match.capturedStart() - end) + QChar(match.captured(1).toUShort(nullptr, 16));
        end = match.capturedEnd();
    }
    return key + text.mid(end);
}

QVariant settingOfText(const QString& text)
{
    if (!text.startsWith(u'@'))
        return text;
    if (text.startsWith(u"@@"))
        return text.mid(1);
    const qsizetype open = text.indexOf(u'(');
    if (open < 0 || !text.endsWith(u')'))
        return text;
    const QString type = text.left(open), content = text.mid(open + 1).chopped(1);
    const auto number = [&content](int place) { return content.section(u' ', place, place).toInt(); };
    if (type == u"@Invalid")
        return {};
    if (type == u"@ByteArray")
        return content.toLatin1();
    if (type == u"@String")
        return content;
    if (type == u"@Point")
        return QPoint(number(0), number(1));
    if (type == u"@Size")
        return QSize(number(0), number(1));
    if (type == u"@Rect")
        return QRect(number(0), number(1), number(2), number(3));
    if (type != u"@Variant" && type != u"@DateTime")
        return text;
    QDataStream stream(content.toLatin1());
    stream.setVersion(type == u"@Variant" ? QDataStream::Qt_4_0 : QDataStream::Qt_5_6);
    QVariant value;
    stream >> value;
    return value;
}

// Takes what follows a backslash off the front of `rest`.
QString takeSettingsEscape(QStringView& rest)
{
    const QChar first = rest.front();
    const bool isHex = first == u'x';
    const auto isDigit = [isHex](QChar c) {
        return isHex ? isHexDigitOfSettings(c) : c >= u'0' && c <= u'7';
    };
    if (isHex || isDigit(first)) {
        rest = rest.mid(isHex ? 1 : 0);
        const qsizetype digits = std::ranges::find_if_not(rest, isDigit) - rest.begin();
        const QChar code(rest.left(digits).toUShort(nullptr, isHex ? 16 : 8));
        rest = rest.mid(digits);
        return code;
    }
    rest = rest.mid(1);
    const qsizetype letter = settingsEscapeLetters.indexOf(first);
    return letter >= 0 ? settingsEscapedCharacters[letter] : first;
}

QVariant parseSetting(QStringView rest)
{
    QVariantList items;
    QString item;
    qsizetype keptSize = 0; // Blanks around an item count only within quotes.
    bool isQuoted = false;
    while (!rest.isEmpty() && (isQuoted || rest.front() != u';')) {
        const QChar c = rest.front();
        rest = rest.mid(1);
        if (c == u'"') {
            isQuoted = !isQuoted;
        } else if (c == u',' && !isQuoted) {
            items << settingOfText(std::exchange(item, {}).left(std::exchange(keptSize, 0)));
        } else if (!isQuoted && (c == u' ' || c == u'\t')) {
            item += item.isEmpty() ? QString() : QString(c);
        } else {
            item += c == u'\\' && !rest.isEmpty() ? takeSettingsEscape(rest) : QString(c);
            keptSize = item.size();
        }
    }
    items << settingOfText(item.left(keptSize));
    if (items.size() == 1)
        return items.front();
    const auto isText = [](const QVariant& each) { return each.typeId() == QMetaType::QString; };
    return std::ranges::all_of(items, isText) ? QVariant(QVariant(items).toStringList()) : QVariant(items);
}

// What the keys of a section begin with.
QString prefixOfSection(const QString& name)
{
    if (name.compare(u"General", Qt::CaseInsensitive) == 0)
        return {};
    return (name.compare(u"%General", Qt::CaseInsensitive) == 0 ? name.mid(1) : unescapeSettingsKey(name))
        + u'/';
}

} // namespace

QByteArray formatSettings(const QSettings::SettingsMap& settings)
{
    QMap<QString, QString> sections;
    for (const auto& [key, value] : settings.asKeyValueRange()) {
        const qsizetype slash = key.indexOf(u'/');
        QString section = slash < 0 ? u"General"_s : escapeSettingsKey(key.left(slash));
        if (slash >= 0 && section.compare(u"General", Qt::CaseInsensitive) == 0)
            section.prepend(u'%');
        sections[section] += escapeSettingsKey(key.mid(slash + 1)) + u'=' + formatSetting(value) + u'\n';
    }
    QStringList texts;
    for (const auto& [section, lines] : sections.asKeyValueRange())
        texts << u'[' + section + u"]\n"_s + lines;
    return texts.join(u'\n').toUtf8();
}

QSettings::SettingsMap parseSettings(const QByteArray& bytes)
{
    QSettings::SettingsMap settings;
    QString prefix;
    for (const QString& line : QString::fromUtf8(bytes).replace(u'\r', u'\n').split(u'\n')) {
        const QString start = line.trimmed();
        const qsizetype equals = line.indexOf(u'=');
        if (start.startsWith(u'['))
            prefix = prefixOfSection(start.mid(1).section(u']', 0, 0).trimmed());
        else if (equals > 0 && !start.startsWith(u';'))
            settings.insert(prefix + unescapeSettingsKey(line.left(equals)),
                            parseSetting(QStringView(line).mid(equals + 1)));
    }
    return settings;
}

} // namespace app
