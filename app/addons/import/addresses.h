// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/import/reading.h"

namespace raft::trace::logs {

// Decides which node an address such as "localhost:5002" stands for. That takes all files, because a node usually
// gives its address in its own file only. An address is "HOST:PORT", or ":PORT" if the log names no host.
class Addresses {
public:
    explicit Addresses(HostNames& names) : m_names(names) { }

    NodeId nodeNamedBy(const std::string& address); // for a node that has no other name
    void addOwn(const Line& line, const std::string& address);
    // The line keeps its meaning until settle() has looked for the peer.
    void addPeer(const Line& line, const std::string& address);

    // `fileNames` has a path or a container's name for each of the files.
    void settle(std::vector<Lines>& files, const std::vector<std::string>& fileNames);
    void warnIn(Run& run) const;

private:
    using Place = std::pair<std::uint32_t, std::uint32_t>; // a file and a line
    struct Owner {
        std::string host;
        NodeId node;

        auto operator<=>(const Owner&) const = default;
    };

    static Place placeOf(const Line& line) { return {line.source.file, line.source.line}; }
    void separateServers(const NodeId& node, const std::vector<Lines*>& files,
                         const std::vector<std::string>& fileNames);
    void doubtOneServer(const Lines& lines);
    void addOwner(const std::string& address, const NodeId& node);
    NodeId ownerOf(const std::string& address) const;
    void findPeer(Line& line, const std::string& address, const std::set<NodeId>& writers);

    HostNames& m_names;
    std::map<NodeId, std::string> m_named; // the nodes that are named by their addresses
    std::map<Place, std::string> m_own, m_peers;
    std::map<std::string, std::set<Owner>> m_owners; // by port
    std::map<NodeId, std::string> m_warnings;
};

} // namespace raft::trace::logs
