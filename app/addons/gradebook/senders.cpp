// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/senders.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

void addGradescopeUser(std::vector<Sender>& senders, const QVariantMap& user, const QString& download)
{
    const auto field = [&user](const QString& name) { return user[name].toString().trimmed(); };
    Sender sender{Platform::Gradescope,
                  download,
                  field(u"id"_s),
                  field(u"name"_s),
                  {field(u"sid"_s), field(u"email"_s)}};
    sender.ids.removeAll(QString());
    if (sender.number.isEmpty())
        sender.number = sender.ids.value(0, sender.name);
    if (!sender.number.isEmpty())
        senders.push_back(std::move(sender));
}

} // namespace

std::optional<Sender> senderNamedBy(const QString& name, const QString& parent, bool isFolder)
{
    // The folder "Ada Lovelace_701_assignsubmission_file", or without folders the same before "_homework.json".
    static const QRegularExpression moodle(uR"(\A(.*?)_(\d+)_assignsubmission_)"_s,
                                           QRegularExpression::DotMatchesEverythingOption);
    // "lovelaceada_4101_90001_homework.json", "lovelaceada_LATE_4101_text.html". The ID after "anon" is no user's.
    static const QRegularExpression canvas(
        uR"(\A(?!(?:LATE_)?anon_)([^ .]+?)_(?:LATE_|late_)?(\d+)_(?:(\d+)_|text\.html|link\.html))"_s);
    QRegularExpressionMatch match = moodle.match(name);
    const Platform platform = match.hasMatch() ? Platform::Moodle : Platform::Canvas;
    if (platform == Platform::Canvas && !isFolder)
        match = canvas.match(name);
    if (!match.hasMatch())
        return std::nullopt;
    Sender sender{platform, parent, match.captured(2), {}, {}, match.captured(3)};
    // What is left of "Renée" without its accented letter would match "René".
    sender.hasUnreadableName = match.captured(1).contains(QChar::ReplacementCharacter);
    if (!sender.hasUnreadableName && !participantNumber(match.captured(1).section(u'-', -1)))
        sender.name = match.captured(1);
    return sender;
}

std::vector<Sender> sendersInMetadata(const std::string& text)
{
    std::vector<Sender> senders;
    const QJsonArray users = QJsonDocument::fromJson(QByteArray::fromStdString(text))[u"users"].toArray();
    for (const auto& user : users)
        addGradescopeUser(senders, user.toObject().toVariantMap(), {});
    return senders;
}

// Ruby writes this YAML, with a fixed indentation. What lies deeper, such as a grader's output, is skipped.
std::map<std::string, std::vector<Sender>> sendersInExport(const std::string& text, const QString& download)
{
    static const QRegularExpression list(
        uR"(^(\S+):\n(?:(?: .*)?\n)*?  :submitters:.*\n((?:  [- ] .*\n)+))"_s,
        QRegularExpression::MultilineOption);
    static const QRegularExpression field(uR"(^ *:(\w+): (['"]?)(.*)\2$)"_s,
                                          QRegularExpression::MultilineOption);
    std::map<std::string, std::vector<Sender>> folders;
    for (const auto& folder : list.globalMatch(QString::fromStdString(text).remove(u'\r') + u'\n')) {
        for (const QString& lines : folder.captured(2).split(u"  - "_s, Qt::SkipEmptyParts)) {
            QVariantMap user;
            for (const auto& each : field.globalMatch(lines))
                user[each.captured(1)] = each.captured(3).replace(u"''"_s, u"'"_s);
            addGradescopeUser(folders[(download + folder.captured(1) + u'/').toStdString()], user, download);
        }
    }
    return folders;
}

} // namespace raft::gradebook
