// SPDX-License-Identifier: MIT
#include "app/cli/course/senders.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace cli {

using namespace Qt::StringLiterals;

std::optional<Sender> senderNamedBy(const QStringList& readings, const QString& parent, bool isFolder)
{
    // The folder "Ada Lovelace_701_assignsubmission_file", or without folders the same before "_homework.json".
    static const QRegularExpression moodle(uR"(\A(.*?)_(\d+)_assignsubmission_)"_s,
                                           QRegularExpression::DotMatchesEverythingOption);
    // "lovelaceada_4101_90001_homework.json", "lovelaceada_LATE_4101_text.html". The ID after "anon" is no user's.
    static const QRegularExpression canvas(
        uR"(\A(?!(?:LATE_)?anon_)([^ .]+?)_(?:LATE_|late_)?(\d+)_(?:(\d+)_|text\.html|link\.html))"_s);
    std::optional<Sender> sender;
    for (const QString& name : readings) {
        QRegularExpressionMatch match = moodle.match(name);
        const Platform platform = match.hasMatch() ? Platform::Moodle : Platform::Canvas;
        if (platform == Platform::Canvas && !isFolder)
            match = canvas.match(name);
        if (!match.hasMatch())
            continue;
        if (!sender)
            sender = Sender{platform, parent, match.captured(2), {}, {}, match.captured(3)};
        if (!participantNumber(match.captured(1)))
            sender->names << match.captured(1);
    }
    return sender;
}

std::vector<Sender> sendersInMetadata(const std::string& text)
{
    std::vector<Sender> senders;
    const QJsonArray users = QJsonDocument::fromJson(QByteArray::fromStdString(text))[u"users"].toArray();
    for (const auto& user : users) {
        const auto member = [fields = user.toObject()](QStringView name) {
            return fields[name].toVariant().toString().trimmed();
        };
        Sender sender{
            Platform::Gradescope, {}, member(u"id"), {member(u"name")}, {member(u"sid"), member(u"email")}};
        sender.names.removeAll(QString());
        sender.ids.removeAll(QString());
        if (sender.number.isEmpty())
            sender.number = (sender.ids + sender.names).value(0);
        if (!sender.number.isEmpty())
            senders.push_back(std::move(sender));
    }
    return senders;
}

} // namespace cli
