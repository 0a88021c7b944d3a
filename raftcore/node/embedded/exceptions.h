// SPDX-License-Identifier: MIT
#pragma once

#include <exception>
#include <optional>
#include <string>

namespace raft {

// Calls a function that runs the user's code. Returns the text of the exception that has ended it, if one has.
template <class Function>
std::optional<std::string> exceptionOf(const Function& function)
{
    try {
        function();
        return std::nullopt;
    } catch (const std::exception& exception) {
        return *exception.what() != '\0' ? exception.what() : "std::exception";
    } catch (...) {
        return "not a std::exception";
    }
}

} // namespace raft
