// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/log.h"
#include "raftcore/node/admin.h"
#include "raftcore/node/statemachine.h"

namespace raft {

using Addresses = std::map<NodeId, UdpAddress>;

// Wraps the user's state machine: hides admin entries from it, and keeps the addresses of added members in its
// snapshots. Until a member is added, the snapshots are those of the user's machine alone.
class AddressBook final : public StateMachine {
public:
    // Without `makeMachine`, it wraps a KeyValueMachine.
    explicit AddressBook(const std::function<std::unique_ptr<StateMachine>()>& makeMachine);

    static std::string entryFor(const NodeId& id, const UdpAddress& address);
    // Like a configuration, an address takes effect when it is in the log, whether or not it is committed.
    Addresses latest(const Log& log, Index applied) const;
    bool wrapsKeyValueStore() const; // and no class that is derived from it
    void forgetAddresses() { m_addresses.clear(); }

    ApplyResult apply(const Entry& entry) override;
    std::string query(std::string_view question) const override { return m_machine->query(question); }
    bool isQuestion(std::string_view text) const override { return m_machine->isQuestion(text); }
    std::string snapshot() const override { return snapshotLater()(); }
    std::function<std::string()> snapshotLater() const override;
    bool restore(std::string_view snapshot) override;
    std::vector<StateChange> contents() const override { return m_machine->contents(); }
    std::uint64_t hash() const override { return m_machine->hash(); }

private:
    std::unique_ptr<StateMachine> m_machine;
    Addresses m_addresses;
};

} // namespace raft
