// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

// A page of `raftarium-cli help`, and a section of the man page.
struct Topic {
    QString name;
    QString text; // paragraphs, separated by line breaks
    std::vector<app::OptionGroup> groups{};
    std::vector<std::pair<QString, QString>> terms{};
};

std::vector<Topic> helpTopics();

} // namespace cli
