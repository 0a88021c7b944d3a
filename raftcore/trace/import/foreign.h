// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/import/importer.h"

#include <map>
#include <memory>
#include <optional>

namespace raft::trace {

struct ForeignLog {
    std::vector<std::string> lines; // UTF-8, without control characters
    std::uint64_t blank = 0;        // lines
    std::uint64_t shortened = 0;    // likewise
};
Result<ForeignLog> readForeignLog(const std::string& path);
Error tooManyNodes(const std::string& path);
// The part of a line that regular expressions may see: std::regex uses stack for every character.
std::string searchedPart(const std::string& words);

// Writes a trace of what a foreign log tells, line by line.
class ForeignTrace {
public:
    static Result<ForeignTrace> create(const std::string& to, const std::string& format, std::vector<NodeId> nodes);

    void at(Time t) { m_t = t > m_t ? t : m_t; } // time never goes back in a trace
    // What happened to a node in the log's own words; `topic` stands before a note.
    void tell(const NodeId& node, const std::string& words, const std::string& topic = {});
    PacketId send(const NodeId& from, const NodeId& to, const std::string& words);
    void deliver(PacketId id, const NodeId& from, const NodeId& to);
    void lose(PacketId id, const NodeId& to, LossCause cause);
    void note(const std::string& words);
    Result<Imported> finish(std::uint64_t skipped, std::uint64_t shortened = 0);

private:
    struct Node {
        Term term;
        Role role = Role::Follower;
        Index commit;
        Incarnation incarnation{1};
        bool isUp = true;
        std::vector<EntryPtr> log; // from entry 1
        bool isLogKnown = true;    // until something does not fit: then nothing more is said of its entries
        Index last() const { return Index(log.size()); }
    };
    Node& nodeOf(const NodeId& id);
    void add(const NodeId& node, EventBody body);
    void understand(const NodeId& id, Node& node, const std::string& words, const std::string& topic);
    bool understandLog(const NodeId& id, Node& node, const std::string& words);
    bool understandLife(const NodeId& id, Node& node, const std::string& words);
    bool understandVote(const NodeId& id, Node& node, const std::string& words);
    void understandRole(const NodeId& id, Node& node, const std::string& words);
    void takeTerm(const NodeId& id, Node& node, Term term);

    std::unique_ptr<FileWriter> m_writer;
    Configuration m_configuration; // the header's: more is not known
    std::map<NodeId, Node> m_nodes;
    Time m_t{};
    std::uint64_t m_n = 0;
    std::uint64_t m_packets = 0;
    std::optional<Error> m_failed;
};

// "AppendEntries term 3, …", as exports say it; a message of an unknown kind carries its words as a question.
Message messageOf(const std::string& words);

} // namespace raft::trace
