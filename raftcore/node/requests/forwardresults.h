// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/message.h"
#include "raftcore/consensus/why.h"

// On the wire, all kinds of ForwardResult share the field `numbers`. Only these functions know what it holds in each.
namespace raft {

// A rejection has the reason's code and numbers, and the node and the text that it names.
void putReason(ForwardResult& result, const Why& why);
Why whyOfForward(const ForwardResult& result);

// The leader was reminded in `round` of a forward that it has never seen.
ForwardResult callForResend(Term term, std::uint64_t number, std::uint64_t round);
inline std::uint64_t roundOfCall(const ForwardResult& call)
{
    return call.numbers.empty() ? 0 : call.numbers.front();
}

// An accepted batch names its term if that is not the forward's.
inline void putTermOfBatch(ForwardResult& result, Term term)
{
    result.numbers = {term.value()};
}
inline Term termOfBatch(const ForwardResult& result, Term ofForward)
{
    return result.numbers.empty() ? ofForward : Term(result.numbers.front());
}

// A piece of a range says where it begins, except under OldBehavior::UnconfirmedRefusals.
inline void putFirstOfPiece(ForwardResult& result, Index first)
{
    result.numbers = {first.value()};
}
inline Index firstOfPiece(const ForwardResult& result)
{
    return Index(result.numbers.empty() ? result.lastIndex.value() + 1 - result.entries.size()
                                        : result.numbers.front());
}

// The reason in a ForwardResult that is ok but lacks its result, which the receiver then computes itself.
inline constexpr std::string_view resultTooLarge = "result-too-large";

} // namespace raft
