// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/names.h"

#include "app/addons/gradebook/columns.h"

#include <QRegularExpression>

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

} // namespace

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
