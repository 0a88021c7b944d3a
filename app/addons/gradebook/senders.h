// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/gradebook/columns.h"

#include <map>
#include <optional>
#include <vector>

namespace raft::gradebook {

// Who sent a file, as a learning platform says. Unlike the ID in the file, students cannot choose it.
struct Sender {
    Platform platform = Platform::Moodle;
    QString download;  // the zip file or folder that holds the files of all senders
    QString number;    // Canvas's and Gradescope's is the user's; Moodle's differs in each assignment
    QString name{};    // empty if grading is anonymous, or if the name is unreadable
    QStringList ids{}; // Gradescope's student ID and email address
    QString upload{};  // Canvas's number for the uploaded file
    QString group{};   // Moodle's, if it made a folder for each member
    bool hasUnreadableName = false; // It was not in UTF-8.

    // People's own names for files, such as "hw_1_2026_ada.json", can look like Canvas's, but its numbers are long.
    [[nodiscard]] bool isCertain() const { return platform != Platform::Canvas || upload.size() > 4; }
    [[nodiscard]] QString key() const { return download + u'/' + number; }
    [[nodiscard]] QString label() const { return name.isEmpty() ? number : name; }
};

// The sender whom the name of a file or folder in `parent` stands for.
std::optional<Sender> senderNamedBy(const QString& name, const QString& parent, bool isFolder);

inline constexpr QStringView gradescopeMetadata = u"submission_metadata.json";
inline constexpr QStringView gradescopeExport = u"submission_metadata.yml";
// Several for a group; none if the text is something else.
std::vector<Sender> sendersInMetadata(const std::string& text);
// The same for each folder in the download of a whole class, by the folder's path and a slash.
std::map<std::string, std::vector<Sender>> sendersInExport(const std::string& text, const QString& download);

} // namespace raft::gradebook
