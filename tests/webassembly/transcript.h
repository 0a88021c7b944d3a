// SPDX-License-Identifier: MIT
#pragma once

#include <functional>
#include <string>
#include <vector>

std::string contentsOf(const std::string& path); // empty if there is no such file

// Plays the lessons and exercises in these files, and prints the hashes of their events and what the engine says about
// them in English, German and Chinese. `speak` switches to one of these by its code. Returns an exit code.
int printTranscript(const std::vector<std::string>& paths,
                    const std::function<void(const std::string&)>& speak);
