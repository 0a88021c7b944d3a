// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft {

constexpr char32_t replacementCharacter = 0xFFFD;

bool isUtf8(std::string_view bytes); // well formed: no overlong forms, no surrogates, nothing above U+10FFFF
// Removes the first character from bytes that are not empty. A malformed byte gives the replacement character.
char32_t takeCharacter(std::string_view& bytes);
void appendUtf8(std::string& bytes, char32_t character);

} // namespace raft
