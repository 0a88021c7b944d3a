// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/finding.h"

#include <charconv>

namespace ui::why::program {

Text toText(const Claim::Value& value)
{
    struct Writer {
        Text operator()(const NodeId& node) const { return text::of(node); }
        Text operator()(const Nodes& nodes) const { return text::nodes(nodes); }
        Text operator()(Term term) const { return text::of(term); }
        Text operator()(Index index) const { return text::of(index); }
        Text operator()(Count count) const { return text::of(count); }
        Text operator()(Duration duration) const { return text::duration(duration); }
        Text operator()(Bytes bytes) const { return text::bytes(bytes.count); }
        Text operator()(const Command& command) const { return text::data(command.text); }
        Text operator()(const std::string& words) const { return text::plain(words); }
    };
    return std::visit(Writer(), value);
}

std::optional<CodePlace> parsePlace(std::string_view recorded)
{
    const std::size_t colon = recorded.find(':'), comma = recorded.find(", ");
    if (comma == std::string_view::npos || colon >= comma)
        return std::nullopt;
    const std::string_view rest = recorded.substr(comma + 2);
    CodePlace place{std::string(recorded.substr(0, colon)), 0, std::string(rest.substr(0, rest.find(' ')))};
    std::from_chars(recorded.data() + colon + 1, recorded.data() + comma, place.line);
    return place.line == 0 ? std::nullopt : std::optional(place);
}

} // namespace ui::why::program
