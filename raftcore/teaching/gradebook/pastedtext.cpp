// SPDX-License-Identifier: MIT
#include "raftcore/teaching/gradebook/pastedtext.h"

#include <QRegularExpression>

#include <map>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

QString textOfHtml(QString html)
{
    static const QRegularExpression markup(
        uR"((?is)<(head|script|style)\b.*?(?:</\1>|\z)|<[a-z/!][^<>]*+>)"_s);
    // "&#34;", "&#x22;" or "&quot;"
    static const QRegularExpression entity(
        uR"(&(?:#([0-9]{1,7})|#[xX]([0-9a-fA-F]{1,6})|(quot|amp|lt|gt|apos|nbsp));)"_s);
    static const std::map<QString, char32_t> named{{u"quot"_s, U'"'}, {u"amp"_s, U'&'},   {u"lt"_s, U'<'},
                                                   {u"gt"_s, U'>'},   {u"apos"_s, U'\''}, {u"nbsp"_s, U' '}};
    html.replace(markup, QString());
    QString text;
    qsizetype done = 0;
    for (const auto& match : entity.globalMatch(html)) {
        const char32_t letter = match.hasCaptured(3) ? named.at(match.captured(3))
            : match.hasCaptured(2)                   ? match.captured(2).toUInt(nullptr, 16)
                                                     : match.captured(1).toUInt();
        text += html.sliced(done, match.capturedStart() - done) + QString::fromUcs4(&letter, 1);
        done = match.capturedEnd();
    }
    // Editors indent with no-break spaces, and a line break in HTML is a blank.
    return text.append(html.sliced(done))
        .replace(u'\u00A0', u' ')
        .replace(u"\r\n"_s, u" "_s)
        .replace(u'\n', u' ');
}

// Up to the brace that closes the first one, or the whole text if it is cut off.
QStringView firstObjectIn(QStringView text)
{
    bool isInString = false;
    for (qsizetype i = 0, depth = 0; i < text.size(); ++i) {
        if (text[i] == u'\\')
            ++i;
        else if (text[i] == u'"')
            isInString = !isInString;
        else if (!isInString && text[i] == u'{')
            ++depth;
        else if (!isInString && text[i] == u'}' && --depth == 0)
            return text.first(i + 1);
    }
    return text;
}

} // namespace

std::vector<std::string> submissionsInHtml(const std::string& html)
{
    static const QRegularExpression start(uR"((?=\{\s*"submission"\s*:))"_s);
    std::vector<std::string> submissions;
    for (const QString& part : textOfHtml(QString::fromStdString(html)).split(start).mid(1))
        submissions.push_back(firstObjectIn(part).toString().toStdString());
    return submissions;
}

} // namespace raft::gradebook
