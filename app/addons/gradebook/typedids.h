// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/gradebook/gradebook.h"

#include <functional>

namespace raft::gradebook {

QString idKey(const QString& id);        // equal for IDs that differ only in case, blanks or Unicode's forms
QString typedIn(const GradedFile& file); // the ID that the student typed when handing in

// One sender is one student, who may type her number in one file and her email address in the next. This gives the IDs
// that speak for all her files, by Sender::key(), the likeliest first. `isListed` says whether the roster has an ID.
std::map<QString, QStringList> idsOfSenders(const std::vector<GradedFile>& files,
                                            const std::function<bool(const QString&)>& isListed);

} // namespace raft::gradebook
