// SPDX-License-Identifier: MIT
#include "app/addons/import/addresses.h"

#include "app/addons/import/shape.h"
#include "raftcore/files/errortext.h"

namespace raft::trace::logs {

namespace {

std::string hostOf(const std::string& address)
{
    const std::string host = withoutPort(address);
    return host == "127.0.0.1" || host == "[::1]" ? "localhost" : host;
}

std::string portOf(const std::string& address)
{
    return address.substr(address.rfind(':') + 1);
}

// Servers on different machines can all listen on such a host.
bool isWildcard(const std::string& host)
{
    return host.empty() || host == "[::]" || host == "0.0.0.0";
}

} // namespace

bool overlapInTime(const Lines& one, const Lines& other)
{
    const auto span = [](const Lines& lines) {
        std::pair times(Time::max(), Time::min());
        for (const Line& line : lines) {
            if (line.time)
                times = {std::min(times.first, *line.time), std::max(times.second, *line.time)};
        }
        return times;
    };
    const auto a = span(one), b = span(other);
    return a.first < b.second && b.first < a.second;
}

bool isNamedByPort(const NodeId& node)
{
    return node.view().starts_with('S')
        && QByteArrayView(node.view().substr(1)).toLongLong() >= Shape::lowestPort;
}

NodeId Addresses::nodeNamedBy(const std::string& address)
{
    if (const auto found = m_owners.find(portOf(address)); found != m_owners.end()) {
        for (const Owner& owner : found->second) {
            if (owner.host == hostOf(address) && m_named.contains(owner.node))
                return owner.node;
        }
    }
    const NodeId node = m_names.of(address);
    m_named.emplace(node, address);
    addOwner(address, node);
    return node;
}

void Addresses::addOwn(const Line& line, const std::string& address)
{
    m_own[placeOf(line)] = address;
}

void Addresses::addPeer(const Line& line, const std::string& address)
{
    m_peers[placeOf(line)] = address;
}

void Addresses::settle(std::vector<Lines>& files, const std::vector<std::string>& fileNames)
{
    std::map<NodeId, std::pair<std::vector<Lines*>, std::vector<std::string>>> filesOf;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (const auto own = writersOf(files[i]); own.size() == 1 && m_named.contains(*own.begin())) {
            filesOf[*own.begin()].first.push_back(&files[i]);
            filesOf[*own.begin()].second.push_back(fileNames[i]);
        }
    }
    for (const auto& [node, its] : filesOf)
        separateServers(node, its.first, its.second);
    std::set<NodeId> writers;
    for (const Lines& lines : files) {
        const std::set<NodeId> own = writersOf(lines);
        writers.insert_range(own);
        for (const Line& line : lines) {
            const NodeId node = line.node.isEmpty() && own.size() == 1 ? *own.begin() : line.node;
            if (const auto found = m_own.find(placeOf(line)); found != m_own.end() && !node.isEmpty())
                addOwner(found->second, node);
        }
    }
    for (Lines& lines : files) {
        for (Line& line : lines) {
            if (const auto found = m_peers.find(placeOf(line)); found != m_peers.end())
                findPeer(line, found->second, writers);
        }
    }
}

// Each of these files has `node` as its only writer.
void Addresses::separateServers(const NodeId& node, const std::vector<Lines*>& files,
                                const std::vector<std::string>& fileNames)
{
    static const auto rotation = expression(R"(\.\d+(?:\.gz)?$)"); // "raft.log.1" beside "raft.log"
    std::vector<std::string> servers;
    bool overlap = false;
    for (std::size_t i = 0; i < files.size(); ++i) {
        const std::string current = QString::fromStdString(fileNames[i]).remove(rotation).toStdString();
        servers.push_back(std::ranges::contains(fileNames, current) ? current : fileNames[i]);
        for (std::size_t k = 0; k < i; ++k)
            overlap = overlap || (servers[k] != servers[i] && overlapInTime(*files[k], *files[i]));
    }
    const std::string& address = m_named.at(node);
    const bool isAnyHost = isWildcard(hostOf(address));
    if (std::ranges::count(servers, servers.front()) == std::ssize(servers)) {
        if (isAnyHost)
            doubtOneServer(*files.front());
        return;
    }
    if (!overlap && !isAnyHost) {
        m_warnings[node] =
            files::ErrorText::tr(
                "Several files log the address %1 at different times, so they are read as one node.")
                .arg(address);
        return;
    }
    m_owners[portOf(address)].erase({hostOf(address), node});
    for (std::size_t i = 0; i < files.size(); ++i) {
        const NodeId server = m_names.ofFile(servers[i], servers);
        addOwner(address, server);
        for (Line& line : *files[i]) {
            line.node = line.node == node ? server : line.node;
            line.peer = line.peer == node ? server : line.peer;
        }
        if (!overlap || !isAnyHost)
            m_warnings[server] =
                files::ErrorText::tr(
                    "Several files log the address %1, and each is read as a node of its own. "
                    "If they are one server's log, join them into one file.")
                    .arg(address);
    }
}

// One server does not take the same role twice in a row and in the same term, unless it has restarted.
void Addresses::doubtOneServer(const Lines& lines)
{
    const Line* last = nullptr;
    for (const Line& line : lines) {
        if (line.meaning != Meaning::Follower && line.meaning != Meaning::Candidate
            && line.meaning != Meaning::Leader)
            continue;
        if (line.evidence < Evidence::Change || line.node.isEmpty())
            continue;
        if (last != nullptr && line.meaning != Meaning::Leader && line.meaning == last->meaning
            && line.term == last->term)
            m_warnings[line.node] =
                files::ErrorText::tr("%1 may be several servers that listen on the same address. "
                                     "If so, give each server a file of its own.")
                    .arg(line.node.view());
        last = &line;
    }
}

void Addresses::addOwner(const std::string& address, const NodeId& node)
{
    m_owners[portOf(address)].insert({hostOf(address), node});
}

// The one node that gives this address as its own, or else this port on an unspecific host.
NodeId Addresses::ownerOf(const std::string& address) const
{
    const auto owners = m_owners.find(portOf(address));
    if (owners == m_owners.end())
        return {};
    const std::string host = hostOf(address);
    std::set<NodeId> exact, possible;
    for (const Owner& owner : owners->second) {
        if (owner.host == host)
            exact.insert(owner.node);
        if (isWildcard(owner.host) || isWildcard(host))
            possible.insert(owner.node);
    }
    const std::set<NodeId>& found = exact.empty() ? possible : exact;
    return found.size() == 1 ? *found.begin() : NodeId();
}

void Addresses::findPeer(Line& line, const std::string& address, const std::set<NodeId>& writers)
{
    const NodeId numbered = NodeId::numbered(QByteArray::fromStdString(portOf(address)).toULongLong());
    NodeId peer = ownerOf(address);
    if (peer.isEmpty() && writers.contains(numbered))
        peer = numbered;
    // Where nodes have no other names, a peer may have no file. But a message may come from a client's port.
    if (peer.isEmpty() && isNamedByPort(numbered) && line.meaning != Meaning::Receive) {
        if (isNamedByPort(line.node))
            peer = numbered;
        else if (m_named.contains(line.node))
            peer = nodeNamedBy(address);
    }
    if (peer.isEmpty() || (peer == line.node && line.meaning != Meaning::Vote))
        line.meaning = Meaning::None;
    else
        line.peer = peer;
    if (!peer.isEmpty() || !isNamedByPort(numbered)) // Only unknown addresses stay, for warnIn().
        m_peers.erase(placeOf(line));
}

void Addresses::warnIn(Run& run) const
{
    for (const NodeId& node : run.nodes) {
        const auto warning = m_warnings.find(node);
        if (warning != m_warnings.end() && !std::ranges::contains(run.warnings, warning->second))
            run.warnings.push_back(warning->second);
    }
    // A lone writer is none of the nodes that it speaks of. With several, each may be one that another speaks of.
    const std::set<NodeId> writers = writersOf(run.lines);
    std::set<std::string> silent, withoutAddress;
    for (const NodeId& node : run.nodes) {
        if (writers.contains(node) != m_named.contains(node))
            (writers.contains(node) ? withoutAddress : silent).insert(node.toString());
    }
    if (writers.size() > 1 && !silent.empty() && !withoutAddress.empty())
        run.warnings.push_back(
            files::ErrorText::tr(
                "The log does not give the addresses of %1. They may be the same nodes as %2.")
                .arg(firstOf(withoutAddress), firstOf(silent)));
    std::set<std::string> unknown;
    for (const Line& line : run.lines) {
        if (const auto found = m_peers.find(placeOf(line)); found != m_peers.end())
            unknown.insert(found->second.substr(found->second.starts_with(':') ? 1 : 0));
    }
    if (!unknown.empty())
        run.warnings.push_back(
            files::ErrorText::tr(
                "The log does not say which nodes have these addresses, so their messages and "
                "votes are left out: %1. Add the logs of those nodes.")
                .arg(firstOf(unknown)));
}

} // namespace raft::trace::logs
