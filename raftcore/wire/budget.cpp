// SPDX-License-Identifier: MIT
#include "raftcore/wire/budget.h"

#include "raftcore/wire/encoder.h"

#include <algorithm>

namespace raft::wire {

namespace {

constexpr std::uint64_t largestNumber = Term::limit - 1;
constexpr std::size_t countedMarks =
    8; // of a packet's copies of copies; more are possible, and not counted on

Envelope largestEnvelope(const Framing& options)
{
    const std::string name(largestNameSize, 'x');
    const NodeId node(std::string_view(name).substr(0, NodeId::maxSize));
    return Envelope{node,
                    node,
                    PacketId{largestNumber, countedMarks},
                    isName(options.cluster) ? options.cluster : name,
                    name,
                    Incarnation(largestNumber),
                    largestNumber};
}

template <class Body>
std::size_t budget(const Framing& options, const Body& largestEmpty)
{
    std::string text;
    appendUnsealed(text, largestEnvelope(options), largestEmpty);
    const std::size_t around = text.size() + sealSize(options.hasKey);
    const std::size_t limit = limitOf(options);
    return limit > around ? limit - around : 0;
}

} // namespace

std::size_t limitOf(const Framing& options)
{
    return std::clamp(options.maxDatagram, smallestDatagramLimit, largestUdpPayload);
}

std::size_t appendBudget(const Framing& options)
{
    AppendEntries largest;
    largest.term = largest.prevLogTerm = Term(largestNumber);
    largest.prevLogIndex = largest.leaderCommit = Index(largestNumber);
    largest.leaderId = largestEnvelope(options).src;
    largest.round = largestNumber;
    return budget(options, largest);
}

std::size_t chunkBudget(const Framing& options)
{
    InstallSnapshot largest;
    largest.term = largest.lastIncludedTerm = Term(largestNumber);
    largest.lastIncludedIndex = largest.configurationIndex = Index(largestNumber);
    largest.leaderId = largestEnvelope(options).src;
    largest.offset = largest.total = 9'999'999'999; // The chunks of a larger snapshot may need fragments.
    largest.crc = UINT32_MAX;
    largest.round = largestNumber;
    largest.data = SnapshotBytes::of("\xff"); // as base64, three bytes are four
    constexpr std::size_t quantum = 4;
    const std::size_t names = std::min<std::size_t>(1'024, limitOf(options) / 6);
    const std::size_t left = budget(options, largest) + quantum;
    return left > names + quantum ? (left - names) / quantum * 3 : 1;
}

std::size_t resultBudget(const Framing& options)
{
    ForwardResult largest;
    largest.term = Term(largestNumber);
    largest.request = largestNumber;
    largest.lastIndex = Index(largestNumber);
    largest.leader = largestEnvelope(options).src;
    largest.reason = std::string(24, 'x');    // our own codes are shorter …
    largest.numbers.assign(4, largestNumber); // … and none has more numbers
    largest.mode = ReadMode::ReadIndex;
    return budget(options, largest);
}

std::size_t fragmentBudget(const Framing& options)
{
    constexpr std::size_t quantum = 4; // as base64, three bytes are four
    return (budget(options,
                   Fragment{largestNumber, largestNumber, largestNumber, false, "\xff", largestNumber})
                / quantum
            + 1)
        * 3;
}

} // namespace raft::wire
