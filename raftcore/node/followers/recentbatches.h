// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/message.h"

#include <deque>
#include <map>

namespace raft {

// The batches that this node has applied last, for a member that has got a snapshot in their place. They are only in
// memory, and no part of the replicated state.
class RecentBatches {
public:
    explicit RecentBatches(std::size_t perClient) : m_perClient(perClient) { }

    void add(Index index, const Entry& entry, const std::string& result); // of each entry that takes effect
    void skipTo(Index index, Term term);                                  // a snapshot's end

    struct Batch {
        Index last;
        Term term;
        std::uint64_t serial = 0, acknowledged = 0; // of its last entry
        Index session;
        std::string result;
    };
    // Both take a ForwardOp::Find. If there is no batch, knowsAll() says whether there never was one.
    const Batch* find(const Forward& question) const;
    bool knowsAll(const Forward& question) const;

private:
    struct Client {
        std::deque<Batch> batches; // never empty
        Index forgottenUpTo;
        std::uint64_t forgottenSerial = 0; // the greatest outside a session
    };

    void forgetOldest(Client& client);
    void forgetIdlestClient();

    std::size_t m_perClient;
    std::map<std::string, Client> m_clients;
    std::size_t m_bytes = 0;
    std::string m_result; // of the batch that is being applied
    Index m_unknownUpTo;  // A batch of any client may be missing up to this entry, …
    Term m_unknownTerm;   // … which has this term.
};

} // namespace raft
