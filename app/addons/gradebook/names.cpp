// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/names.h"

#include "app/addons/gradebook/columns.h"
#include "raftcore/text/utf8.h"

#include <QRegularExpression>
#include <QStringDecoder>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

QString withoutAccents(const QString& text)
{
    return text.normalized(QString::NormalizationForm_KD).removeIf([](QChar letter) {
        return letter.isMark();
    });
}

QStringList wordsOfName(const QString& name)
{
    static const QRegularExpression between(uR"([\s,，_-]+)"_s,
                                            QRegularExpression::UseUnicodePropertiesOption);
    QStringList words;
    for (const QString& word : name.split(between))
        words << nameKey(word);
    words.removeAll(QString());
    return words;
}

// The common Chinese characters take two bytes of 0xA1 or more, which accented letters rarely form.
bool looksLikeGb2312(std::string_view bytes)
{
    const auto isHigh = [&bytes](std::size_t i) {
        return i < bytes.size() && static_cast<unsigned char>(bytes[i]) >= 0xA1U;
    };
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (static_cast<unsigned char>(bytes[i]) < 0x80U)
            continue;
        if (!isHigh(i) || !isHigh(i + 1))
            return false;
        ++i;
    }
    return true;
}

} // namespace

QStringList readingsOf(std::string_view bytes)
{
    const QByteArrayView view(bytes.begin(), bytes.end());
    if (isUtf8(bytes))
        return {QString::fromUtf8(view)};
    QStringList readings;
    for (const char* codePage :
         {looksLikeGb2312(bytes) ? "GB18030" : "IBM850", "IBM850", "windows-1252", "GB18030", "IBM437",
          "IBM852", "IBM866", "Big5", "Shift_JIS", "windows-949"}) {
        QStringDecoder decoder(codePage); // Qt knows these only if it has ICU.
        const QString text = decoder.isValid() ? QString(decoder.decode(view)) : QString();
        if (!text.isEmpty() && !decoder.hasError())
            readings << text;
    }
    readings << QString::fromLatin1(view);
    readings.removeDuplicates();
    // The wrong code page turns letters into symbols.
    std::stable_partition(readings.begin(), readings.end(), [](const QString& text) {
        return std::ranges::all_of(text,
                                   [](QChar letter) { return letter.unicode() < 0x80 || letter.isLetter(); });
    });
    return readings;
}

QString nameKey(const QString& name)
{
    return columnKey(name);
}

QStringList nameKeys(const QString& name, Spelling spelling)
{
    QStringList keys;
    QStringList words = wordsOfName(name);
    for (qsizetype i = 0; i < words.size(); ++i) {
        QString key = words.join(QString());
        words.append(words.takeFirst());
        if (spelling == Spelling::Exact) {
            keys << key;
            continue;
        }
        key.replace(u'ß', u"ss"_s);
        keys << withoutAccents(key);
        keys << withoutAccents(key.replace(u'ä', u"ae"_s).replace(u'ö', u"oe"_s).replace(u'ü', u"ue"_s));
    }
    keys.removeDuplicates();
    return keys;
}

bool containsPartOf(const QString& other, const QString& name)
{
    // Canvas joins the words, and a short one such as "Li" is also in "Alice".
    constexpr qsizetype shortestPart = 4;
    const QStringList theirs = wordsOfName(withoutAccents(other));
    return std::ranges::any_of(wordsOfName(withoutAccents(name)), [&theirs](const QString& word) {
        return theirs.contains(word)
            || (word.size() >= shortestPart && theirs.join(QString()).contains(word));
    });
}

QStringList partsOfTitle(const QString& title)
{
    static const QRegularExpression between(uR"([:：–—|(（]| - )"_s);
    return title.split(between);
}

} // namespace raft::gradebook
