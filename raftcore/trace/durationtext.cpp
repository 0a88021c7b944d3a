// SPDX-License-Identifier: MIT
#include "raftcore/trace/durationtext.h"

#include <array>
#include <charconv>
#include <cmath>

namespace raft::trace {

namespace {

// Takes a number such as "1.5" or "2e3". Apple's library has no std::from_chars for floating point, and strtod()
// would follow the locale.
std::optional<double> takeAmount(std::string_view& text)
{
    double digits = 0, decimals = 0;
    bool hasDigit = false, hasPoint = false;
    for (; !text.empty(); text.remove_prefix(1)) {
        if (text.front() >= '0' && text.front() <= '9') {
            digits = digits * 10 + (text.front() - '0');
            decimals += hasPoint ? 1 : 0;
            hasDigit = true;
        } else if (text.front() != '.' || std::exchange(hasPoint, true)) {
            break;
        }
    }
    int exponent = 0;
    if (text.starts_with('e') || text.starts_with('E')) {
        const auto [end, error] = std::from_chars(text.data() + (text.substr(1).starts_with('+') ? 2 : 1),
                                                  text.data() + text.size(), exponent);
        if (error == std::errc{})
            text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    }
    return hasDigit ? std::optional(digits / std::pow(10.0, decimals - exponent)) : std::nullopt;
}

} // namespace

std::optional<Duration> durationFromText(std::string_view text, Duration longest)
{
    constexpr std::string_view blanks = " \t\r\n";
    constexpr auto units = std::to_array<std::pair<std::string_view, double>>(
        {{"us", 1}, {"µs", 1}, {"μs", 1}, {"ms", 1e3}, {"s", 1e6}, {"min", 60e6}, {"h", 3'600e6}});
    text = text.substr(0, text.find_last_not_of(blanks) + 1);
    text.remove_prefix(text.empty() ? 0 : text.find_first_not_of(blanks));
    const std::optional<double> amount = takeAmount(text);
    text.remove_prefix(text.starts_with(' ') ? 1 : 0); // as we print times
    for (const auto& [unit, microseconds] : units) {
        if (amount && text == unit && *amount * microseconds <= static_cast<double>(longest.count()))
            return Duration(std::llround(*amount * microseconds));
    }
    return std::nullopt;
}

std::optional<std::pair<Duration, Duration>> durationRangeFromText(std::string_view text, Duration longest)
{
    const std::size_t dash = text.find('-');
    auto first = durationFromText(text.substr(0, dash), longest);
    if (!first && dash != std::string_view::npos) { // In "150-300ms", both have the same unit.
        const std::string_view unit = text.substr(text.find_last_of("0123456789-") + 1);
        first = durationFromText(std::string(text.substr(0, dash)).append(unit), longest);
    }
    const auto second =
        dash == std::string_view::npos ? first : durationFromText(text.substr(dash + 1), longest);
    return first && second ? std::optional(std::pair(*first, *second)) : std::nullopt;
}

std::string toText(Duration duration)
{
    const std::int64_t micros = duration.count();
    if (micros % 1'000 != 0)
        return std::to_string(micros) + "us";
    return micros % 1'000'000 == 0 ? std::to_string(micros / 1'000'000) + "s"
                                   : std::to_string(micros / 1'000) + "ms";
}

} // namespace raft::trace
