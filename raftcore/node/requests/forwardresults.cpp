// SPDX-License-Identifier: MIT
#include "raftcore/node/requests/forwardresults.h"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace raft {

namespace {

// The numbers of a reason travel in the order of its fields; it names one node at most, and one text.
template <class Reason, class Number, class Node, class Text>
void eachField(Reason& reason, const Number& number, const Node& node, const Text& text)
{
    forEachField(reason, [&](std::string_view, auto& value) {
        using Value = std::remove_cvref_t<decltype(value)>;
        if constexpr (std::is_same_v<Value, NodeId>)
            node(value);
        else if constexpr (std::is_same_v<Value, std::string>)
            text(value);
        else if constexpr (std::is_same_v<Value, std::uint64_t> || std::is_same_v<Value, Term>
                           || std::is_same_v<Value, Index> || std::is_same_v<Value, Duration>)
            number(value);
    });
}

template <std::size_t N = 0>
Why reasonOf(const ForwardResult& result)
{
    if constexpr (N == std::variant_size_v<Why>) {
        return why::BadRequest{result.reason};
    } else {
        using Reason = std::variant_alternative_t<N, Why>;
        if (result.reason != Reason::code)
            return reasonOf<N + 1>(result);
        Reason reason;
        auto next = result.numbers.begin();
        const auto take = [&](auto& value) {
            using Value = std::remove_cvref_t<decltype(value)>;
            const std::uint64_t number = next == result.numbers.end() ? 0 : *next++;
            if constexpr (std::is_same_v<Value, Duration>)
                value = Duration(static_cast<std::int64_t>(number));
            else
                value = Value(number);
        };
        eachField(
            reason, take, [&](NodeId& node) { node = result.leader; },
            [&](std::string& text) { text = result.result; });
        return reason;
    }
}

} // namespace

void putReason(ForwardResult& result, const Why& why)
{
    result.reason = codeOf(why);
    visitSealed(
        [&](const auto& reason) {
            const auto put = [&](const auto& value) {
                if constexpr (std::is_same_v<std::remove_cvref_t<decltype(value)>, std::uint64_t>)
                    result.numbers.push_back(value);
                else if constexpr (std::is_same_v<std::remove_cvref_t<decltype(value)>, Duration>)
                    result.numbers.push_back(
                        static_cast<std::uint64_t>(std::max(value.count(), Duration::rep(0))));
                else
                    result.numbers.push_back(value.value());
            };
            eachField(
                reason, put, [&](const NodeId& node) { result.leader = node; },
                [&](const std::string& text) { result.result = text; });
        },
        why);
}

Why whyOfForward(const ForwardResult& result)
{
    using Cause = why::BadRequest::Cause;
    const std::uint64_t cause = result.numbers.empty() ? 0 : result.numbers.front();
    if (result.reason == why::BadRequest::code && cause <= std::to_underlying(Cause::Trimmed))
        return why::BadRequest{result.result, static_cast<Cause>(cause)};
    return reasonOf(result);
}

ForwardResult callForResend(Term term, std::uint64_t number, std::uint64_t round)
{
    ForwardResult call;
    call.term = term;
    call.request = number;
    call.unknown = true; // The batch may still arrive.
    call.reason = ForwardResult::notReceived;
    call.numbers = {round};
    return call;
}

} // namespace raft
