// SPDX-License-Identifier: MIT
#pragma once

#include <expected>
#include <string>

namespace raft {

// What went wrong outside of us, in words for a person: what, where, what was expected.
struct Error {
    std::string message;
    friend bool operator==(const Error&, const Error&) = default;

    // A function that returns a Result can return an Error as it is.
    template <class T>
    operator std::expected<T, Error>() const
    {
        return std::unexpected(*this);
    }
};

struct Ok {
    friend bool operator==(Ok, Ok) = default;
};

// A value, or the reason why there is none.
template <class T = Ok>
using Result = std::expected<T, Error>;

} // namespace raft
