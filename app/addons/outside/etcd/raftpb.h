// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/message.h"

namespace raft::outside::etcd {

// Our clients keep to their own keys, so that other clients cannot spoil the linearizability check.
constexpr std::string_view keyPrefix = "raftarium/";

// A raftpb.Message in the form of raftcore/trace/observe/messages.h. Damaged bytes give an unrecognized message.
Message decodeMessage(std::string_view bytes, const NodeId& sender);

// Splits one of etcd's streams into frames. In the stream for appends ("msgappv2"), a frame may leave out what
// follows from the previous one. Such frames are rewritten in full, so that each can be dropped or delayed alone.
class StreamReader {
public:
    struct Frame {
        std::string bytes;   // to pass on
        std::string message; // a raftpb.Message; empty if the frame only keeps the connection alive
    };

    explicit StreamReader(bool isForAppends) : m_isForAppends(isForAppends) { }

    void add(std::string_view bytes);
    std::optional<Frame> next();
    bool isBroken() const { return m_isBroken; }

private:
    std::optional<std::string_view> takeBlock(std::string_view& rest);
    std::optional<std::string> takeShortAppend(std::string_view& rest);

    bool m_isForAppends;
    bool m_isBroken = false;
    std::string m_buffer;
    std::size_t m_read = 0;
    std::uint64_t m_from = 0, m_to = 0, m_term = 0, m_lastIndex = 0; // of the previous append
};

} // namespace raft::outside::etcd
