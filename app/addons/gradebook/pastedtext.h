// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <vector>

namespace raft::gradebook {

// The submissions that a student pasted among other text, such as into a Markdown fence, or into a platform's text
// box, which the download holds as a web page. Those in "#file=" links count too: “Hand in” offers such a link where
// downloads are blocked.
std::vector<std::string> submissionsInText(const std::string& text, bool isHtml);

} // namespace raft::gradebook
