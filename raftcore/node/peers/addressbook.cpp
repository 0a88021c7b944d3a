// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/addressbook.h"

#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/wire/bytes.h"

#include <sstream>
#include <stdexcept>

namespace raft {

namespace {

constexpr std::string_view addressesMark = "\xff raftarium addresses 1\n";

// Reads any number of "address ID HOST:PORT", and ignores other texts.
void readAddresses(const std::string& text, Addresses& addresses)
{
    std::istringstream in(text);
    for (std::string verb, id, where; in >> verb >> id >> where && verb == "address";) {
        if (const auto address = UdpAddress::parse(where))
            addresses[NodeId(id)] = *address;
    }
}

} // namespace

AddressBook::AddressBook(const std::function<std::unique_ptr<StateMachine>()>& makeMachine)
    : m_machine(makeMachine ? makeMachine() : std::make_unique<KeyValueMachine>())
{
    if (!m_machine)
        throw std::invalid_argument("the function in the option stateMachine has returned null");
}

std::string AddressBook::entryFor(const NodeId& id, const UdpAddress& address)
{
    return "address " + id.toString() + ' ' + address.toString().toStdString();
}

Addresses AddressBook::latest(const Log& log, Index applied) const
{
    Addresses addresses = m_addresses;
    for (Index index = applied.next(); log.contains(index); index = index.next()) {
        if (isAdminEntry(*log.at(index)))
            readAddresses(log.at(index)->data, addresses);
    }
    return addresses;
}

bool AddressBook::wrapsKeyValueStore() const
{
    const StateMachine& machine = *m_machine;
    return typeid(machine) == typeid(KeyValueMachine);
}

ApplyResult AddressBook::apply(const Entry& entry)
{
    if (!isAdminEntry(entry))
        return m_machine->applyAt(entryIndex(), entry);
    readAddresses(entry.data, m_addresses);
    return {};
}

std::function<std::string()> AddressBook::snapshotLater() const
{
    std::string lines;
    for (const auto& [id, address] : m_addresses)
        lines += entryFor(id, address) + '\n';
    return [lines, ofMachine = m_machine->snapshotLater()] {
        std::string state = ofMachine();
        if (lines.empty() && !state.starts_with(addressesMark))
            return state;
        std::string out(addressesMark);
        bytes::putText(out, lines);
        state.insert(0, out);
        return state;
    };
}

bool AddressBook::restore(std::string_view snapshot)
{
    Addresses addresses;
    if (snapshot.starts_with(addressesMark)) {
        snapshot.remove_prefix(addressesMark.size());
        const auto lines = bytes::takeText(snapshot);
        if (!lines)
            return false;
        readAddresses(std::string(*lines), addresses);
    }
    if (!m_machine->restore(snapshot))
        return false;
    m_addresses = std::move(addresses);
    return true;
}

} // namespace raft
