// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/pastedtext.h"

#include <QRegularExpression>

#include <map>
#include <set>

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

// The position of the brace that opens the object in which the text ends, or the text's size if it has none.
qsizetype lastOpenBraceIn(QStringView text)
{
    bool isInString = false;
    for (qsizetype i = text.size() - 1, depth = 0; i >= 0; --i) {
        qsizetype backslashes = 0;
        while (text[i] == u'"' && backslashes < i && text[i - 1 - backslashes] == u'\\')
            ++backslashes;
        if (text[i] == u'"' && backslashes % 2 == 0)
            isInString = !isInString;
        else if (!isInString && text[i] == u'}')
            ++depth;
        else if (!isInString && text[i] == u'{' && depth-- == 0)
            return i;
    }
    return text.size();
}

std::vector<std::string> submissionsInLinks(const std::string& html)
{
    // "course.html#file=eyJzdWJt…", also inside a mail filter's link. In base64, "{" and what follows begin so.
    static const QRegularExpression link(uR"((?:#|%23)file(?:=|%3[Dd])(e[wy][\w-]+))"_s);
    // An editor may keep the whole link only as the target of a shortened text, or put markup into a long word.
    const QString page = QString::fromStdString(html);
    std::set<QString> codes;
    for (const auto& match : link.globalMatch(page + u' ' + textOfHtml(page)))
        codes.insert(match.captured(1));
    std::set<std::string> files;
    for (const QString& code : codes) {
        if (const auto next = codes.upper_bound(code); next != codes.end() && next->startsWith(code))
            continue;
        const QString file =
            QString::fromUtf8(QByteArray::fromBase64(code.toLatin1(), QByteArray::Base64UrlEncoding));
        files.insert(firstObjectIn(file).toString().toStdString());
    }
    return {files.begin(), files.end()};
}

} // namespace

std::vector<std::string> submissionsInText(const std::string& text, bool isHtml)
{
    // No other object of a submission has this member, but it may stand anywhere among the others.
    static const QRegularExpression version(uR"("submission"\s*:\s*\d)"_s);
    const QString plain = isHtml ? textOfHtml(QString::fromStdString(text)) : QString::fromStdString(text);
    std::vector<qsizetype> starts;
    qsizetype searched = 0;
    for (const auto& match : version.globalMatch(plain)) {
        starts.push_back(searched
                         + lastOpenBraceIn(QStringView(plain).first(match.capturedStart()).sliced(searched)));
        searched = match.capturedEnd();
    }
    starts.push_back(plain.size());
    std::vector<std::string> submissions = submissionsInLinks(text);
    for (std::size_t i = 0; i + 1 < starts.size(); ++i) {
        const QStringView part = QStringView(plain).first(starts[i + 1]).sliced(starts[i]);
        submissions.push_back(firstObjectIn(part).toString().toStdString());
    }
    return submissions;
}

} // namespace raft::gradebook
