// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <vector>

namespace raft::gradebook {

// The submissions that a student pasted into a platform's text box, which the download holds as a web page.
std::vector<std::string> submissionsInHtml(const std::string& html);
// The files in the "#file=" links of a text or web page. “Hand in” offers such a link where downloads are blocked.
std::vector<std::string> submissionsInLinks(const std::string& html);

} // namespace raft::gradebook
