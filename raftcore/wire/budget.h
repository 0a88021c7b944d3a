// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/datagram.h"

// How much fits into a datagram. The Lab has no datagrams, but cuts its messages at the same sizes.
namespace raft::wire {

struct Framing { // as in CodecOptions
    std::string cluster;
    bool hasKey = false;
    std::size_t maxDatagram = loopbackDatagram;
};

// A seal is ,"crc":"…"} with 8 digits, after ,"mac":"…" with 64 if there is a key.
constexpr std::size_t sealSize(bool hasKey)
{
    return 18 + (hasKey ? 73 : 0);
}
std::size_t limitOf(const Framing& options); // maxDatagram, clamped to what UDP carries

// The bytes that are left for entries in one AppendEntries, after the longest envelope and the largest numbers;
// to be compared with the sum of encodedSize(entry). A batch that fits here fits a Forward too.
std::size_t appendBudget(const Framing& options);
// The most bytes of a snapshot that one InstallSnapshot carries, whatever they are. A sixth of a datagram, but at
// most 1,024 bytes of it, is kept for the names of the configuration's members.
std::size_t chunkBudget(const Framing& options);
// The same for the entries and the result in a ForwardResult.
std::size_t resultBudget(const Framing& options);
// The most bytes that one Fragment carries, whatever they are.
std::size_t fragmentBudget(const Framing& options);

} // namespace raft::wire
