// SPDX-License-Identifier: MIT
// Moodle's names are those of its language packs en, de and zh_cn, from 2.8 to 4.5. Canvas does not translate the
// header of its gradebook. The others are from its class roster, from Gradescope, and from lecturers' own tables.
#include "app/addons/gradebook/columns.h"

#include <QRegularExpression>

#include <map>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array moodleColumns{UploadColumn{Column::Number, "ID number"_L1},
                                   UploadColumn{Column::Login, "Username"_L1},
                                   UploadColumn{Column::Email, "Email address"_L1}};
// Canvas needs exactly these, in this order.
constexpr std::array canvasColumns{
    UploadColumn{Column::Student, "Student"_L1}, UploadColumn{Column::CanvasId, "ID"_L1},
    UploadColumn{Column::Number, "SIS User ID"_L1}, UploadColumn{Column::Login, "SIS Login ID"_L1},
    UploadColumn{Column::Section, "Section"_L1}};

// Besides the names in uploads. "Canvas ID" is also what a roster's "ID" becomes if the table is Canvas's.
constexpr std::array<std::pair<Column, QStringView>, 12> otherColumnNames{{
    {Column::Number,
     u"Student ID|ID-Nummer|学号|Student SIS ID|SIS ID|SID|Student number|Student no.|Matriculation number|"
     u"Matrikelnummer|Matrikelnr.|Matr.-Nr.|Matrikel"},
    {Column::Login, u"Anmeldename|用户名|Login ID|Login|Benutzername"},
    {Column::CanvasId, u"Canvas ID|Canvas user ID"},
    {Column::OwnId, u"ID"},
    {Column::Email, u"E-Mail-Adresse|电子邮件地址|Email地址|Email|电子邮件|电子邮箱|邮箱"},
    {Column::Student, u""},
    {Column::Participant, u"Identifier|标识符|识别码"},
    {Column::FirstName, u"First name|Vorname|名|名字|Given name"},
    {Column::LastName, u"Last name|Surname|Nachname|姓|姓氏|Family name|Familienname"},
    {Column::FullName, u"Name|Full name|Vollständiger Name|全名|用户全名|姓名|Student name"},
    {Column::Section, u"Section name"},
    {Column::Groups, u"Groups|Gruppen|小组|Group|Gruppe"},
}};

} // namespace

QString columnKey(const QString& name)
{
    return name.normalized(QString::NormalizationForm_KC).toCaseFolded().removeIf([](QChar letter) {
        return !letter.isLetterOrNumber();
    });
}

const QStringList& keysOf(Column column)
{
    static const std::map<Column, QStringList> keys = [] {
        std::map<Column, QStringList> all;
        for (const auto& [each, names] : otherColumnNames) {
            for (const QString& name : names.toString().split(u'|', Qt::SkipEmptyParts))
                all[each] << columnKey(name);
        }
        for (const Platform platform : {Platform::Moodle, Platform::Canvas}) {
            for (const UploadColumn& each : uploadColumns(platform)) {
                if (each.column != Column::CanvasId)
                    all[each.column] << columnKey(each.name);
            }
        }
        return all;
    }();
    return keys.at(column);
}

std::span<const UploadColumn> uploadColumns(Platform platform)
{
    return platform == Platform::Moodle ? std::span<const UploadColumn>(moodleColumns) : canvasColumns;
}

std::optional<QString> participantNumber(const QString& text)
{
    // In a file name, "Teilnehmer/in" loses its slash.
    static const QRegularExpression pattern(uR"(\A(?:Participant|Teilnehmer/?in|参与人|参与者)\s*(\d*)\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    return match.hasMatch() ? std::optional(match.captured(1)) : std::nullopt;
}

} // namespace raft::gradebook
