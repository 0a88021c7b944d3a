// SPDX-License-Identifier: MIT
#include "raftcore/node/administrator.h"

#include <algorithm>
#include <sstream>

namespace raft {

namespace {

using RejectionClass = RequestRejected::Class;

std::string adminText(const client::AdminRequest& request)
{
    if (const auto* add = std::get_if<client::AddMember>(&request))
        return (add->isVoter ? "add " : "add-learner ") + add->id.toString() + ' '
            + add->address.toString().toStdString();
    if (const auto* remove = std::get_if<client::RemoveMember>(&request))
        return "remove " + remove->id.toString();
    return "transfer " + std::get<client::TransferLeader>(request).to.toString();
}

std::optional<client::AdminRequest> adminRequestOf(const std::string& text)
{
    std::string verb, name, where;
    std::istringstream(text) >> verb >> name >> where;
    const auto id = NodeId::parse(name);
    const auto address = UdpAddress::parse(where);
    if ((verb == "add" || verb == "add-learner") && id && address)
        return client::AddMember{*id, *address, verb == "add"};
    if (verb == "remove" && id && where.empty())
        return client::RemoveMember{*id};
    if (verb == "transfer" && (id || name.empty()) && where.empty())
        return client::TransferLeader{NodeId(name)};
    return std::nullopt;
}

// "refused INDEX CODE NUMBERS… =NODE TEXT", with the reason's fields as in a ForwardResult.
std::string rejectionText(Index index, const RequestRejected& rejection)
{
    ForwardResult fields;
    putReason(fields, rejection.reason);
    std::string text = rejection.kind == RejectionClass::Refused ? "refused " : "given-up ";
    text += std::to_string(index.value()) + ' ' + fields.reason + ' ';
    for (const std::uint64_t number : fields.numbers)
        text += std::to_string(number) + ' ';
    return text + '=' + fields.leader.toString() + ' ' + fields.result;
}

std::optional<RequestRejected> rejectionOf(const std::string& text, Index index)
{
    std::istringstream in(text);
    std::string verb, node;
    std::uint64_t number = 0;
    ForwardResult fields;
    in >> verb >> number >> fields.reason;
    if ((verb != "refused" && verb != "given-up") || Index(number) != index)
        return std::nullopt;
    while (in >> number)
        fields.numbers.push_back(number);
    in.clear();
    std::getline(in >> node >> std::ws, fields.result);
    fields.leader = NodeId(node.erase(0, 1));
    return RequestRejected{whyOfForward(fields),
                           verb == "refused" ? RejectionClass::Refused : RejectionClass::OutcomeUnknown};
}

std::optional<why::BadMembers> addressConflict(const client::AddMember& add,
                                               const Configuration& configuration, const Addresses& addresses)
{
    for (const auto& [id, address] : addresses) {
        if (!configuration.isMember(id))
            continue;
        if ((id == add.id) != address.isSame(add.address.host, add.address.port))
            return why::BadMembers{id.toString() + " is a member at " + address.toString().toStdString()};
        if (!canReach(address.host, add.address.host))
            return why::BadMembers{"IPv4 and IPv6 addresses cannot be mixed"};
        if (address.host.isLoopback() != add.address.host.isLoopback())
            return why::BadMembers{"loopback addresses and other addresses cannot be mixed"};
    }
    return std::nullopt;
}

} // namespace

Administrator::Administrator(Replica& replica, ReplicaHost& host, const std::string& client, Duration timeout,
                             std::function<const Addresses&()> addresses, Answered answered)
    : m_replica(replica)
    , m_host(host)
    , m_client(std::string(adminClientPrefix) + client)
    , m_timeout(timeout)
    , m_addresses(std::move(addresses))
    , m_answered(std::move(answered))
{ }

void Administrator::request(Time now, std::uint64_t serial, const client::AdminRequest& request)
{
    if (!adminRequestOf(adminText(request)))
        return m_answered(serial,
                          RequestRejected{why::BadMembers{"the node id or the address is not valid"}});
    m_asked.push_back({serial, request, now + m_timeout});
}

void Administrator::abandon()
{
    for (const Asked& asked : std::exchange(m_asked, {}))
        m_answered(asked.serial, RequestRejected{why::NodeStopped{}, RejectionClass::OutcomeUnknown});
}

void Administrator::applied(Index index, const Entry& entry)
{
    for (Asked& asked : m_asked) {
        if (entry.client == m_client && entry.serial == asked.entrySerial)
            asked.index = index;
        else if (auto rejection = rejectionOf(entry.data, asked.index))
            asked.rejection = std::move(rejection);
    }
    if (const auto request = adminRequestOf(entry.data))
        m_orders.push_back({index, entry.term, *request});
}

void Administrator::observe(const Observation& observation)
{
    if (m_orders.empty() || !m_orders.front().isStarted)
        return;
    const auto note = [this]<class Step>(const Step* step) {
        if (step != nullptr && step->what == Step::What::Refused)
            m_orders.front().rejection = {step->why, RejectionClass::Refused};
        else if (step != nullptr && step->what == Step::What::GivenUp)
            m_orders.front().rejection = {step->why, RejectionClass::OutcomeUnknown};
    };
    note(std::get_if<MembersChanging>(&observation));
    note(std::get_if<TransferChanged>(&observation));
}

void Administrator::answer(std::uint64_t serial, const Answer& answer)
{
    const auto asked = std::ranges::find(m_asked, serial, &Asked::entrySerial);
    if (asked == m_asked.end())
        return;
    if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
        asked->index = accepted->lastIndex;
    else
        asked->rejection = std::get<RequestRejected>(answer);
}

std::optional<Time> Administrator::deadline() const
{
    return m_asked.empty() ? std::nullopt : std::optional(m_asked.front().deadline);
}

void Administrator::proceed(Time now)
{
    lead(now);
    const Raft& raft = m_replica.raft();
    for (auto asked = m_asked.begin(); asked != m_asked.end();) {
        if (const std::optional<Answer> answer = outcome(now, *asked)) {
            m_answered(asked->serial, *answer);
            asked = m_asked.erase(asked);
            continue;
        }
        if (asked->rejection && now - asked->askedAt >= raft.options().electionTimeoutMin) {
            *asked = {asked->serial, asked->request, asked->deadline,
                      asked->attempts - 1}; // that attempt had no effect
        }
        if (!asked->rejection && raft.leader() && raft.currentTerm() > asked->term)
            ask(now, *asked);
        ++asked;
    }
}

bool Administrator::isSettled() const
{
    const Raft& raft = m_replica.raft();
    return !raft.configuration().isJoint() && raft.configurationIndex() <= raft.commitIndex();
}

bool Administrator::isFulfilled(const client::AdminRequest& request, const NodeId& formerLeader) const
{
    const Raft& raft = m_replica.raft();
    const Configuration& members = raft.configuration();
    if (const auto* add = std::get_if<client::AddMember>(&request)) {
        return isSettled() && members.isMember(add->id) && members.isVoter(add->id) == add->isVoter
            && !addressConflict(*add, members, m_addresses());
    }
    if (const auto* remove = std::get_if<client::RemoveMember>(&request))
        return isSettled() && !members.isMember(remove->id);
    const NodeId& to = std::get<client::TransferLeader>(request).to;
    return to.isEmpty() ? raft.leader().value_or(formerLeader) != formerLeader : raft.leader() == to;
}

std::optional<Answer> Administrator::outcome(Time now, const Asked& asked) const
{
    // Once its own entry is applied here, this node's configuration is at least as new as the request. A leader may
    // hand over before it reports that entry as committed; then the new term shows that the leader is new.
    const bool isCurrent = (!asked.index.isZero() && asked.index <= m_replica.appliedIndex())
        || (std::holds_alternative<client::TransferLeader>(asked.request) && asked.attempts > 0
            && m_replica.raft().currentTerm() > asked.term);
    if (isCurrent && isFulfilled(asked.request, asked.firstLeader))
        return RequestAccepted{{}, m_replica.appliedIndex(), {}};
    if (waitsForRecovery(now, asked))
        return std::nullopt;
    if (asked.rejection && asked.attempts > 1)
        return RequestRejected{asked.rejection->reason, RejectionClass::OutcomeUnknown};
    if (asked.rejection || now < asked.deadline)
        return asked.rejection;
    if (asked.attempts == 0)
        return RequestRejected{why::NoLeader{m_timeout}, RejectionClass::Refused};
    return RequestRejected{why::TimedOut{m_timeout}, RejectionClass::OutcomeUnknown};
}

// A node that has just joined is recovering for a few heartbeats. The user should not have to know that, so a change
// that it blocks is asked for again while there is time.
bool Administrator::waitsForRecovery(Time now, const Asked& asked) const
{
    return asked.rejection && asked.rejection->kind == RejectionClass::Refused
        && std::holds_alternative<why::NotCaughtUp>(asked.rejection->reason)
        && now < asked.deadline - m_timeout / 2;
}

void Administrator::ask(Time now, Asked& asked)
{
    asked.askedAt = now;
    if (asked.attempts++ == 0)
        asked.firstLeader = m_replica.raft().leader().value_or(NodeId());
    asked.term = m_replica.raft().currentTerm();
    asked.entrySerial = m_serial + 1;
    append(now, adminText(asked.request));
}

void Administrator::append(Time now, std::string text)
{
    m_replica.submit(now, {{m_client, ++m_serial, AppendRequest{{std::move(text)}, {}, {}}}}, m_host);
}

// One order at a time, in the order of the log.
void Administrator::lead(Time now)
{
    const Raft& raft = m_replica.raft();
    while (!m_orders.empty()) {
        Order& order = m_orders.front();
        const auto* add = std::get_if<client::AddMember>(&order.request);
        const auto removesNewcomer = [add](const Order& later) {
            const auto* remove = std::get_if<client::RemoveMember>(&later.request);
            return add != nullptr && remove != nullptr && remove->id == add->id;
        };
        const auto repeatsOrder = [&order](const Order& later) {
            return adminText(later.request) == adminText(order.request);
        };
        if (raft.role() != Role::Leader || raft.currentTerm() != order.term
            || isFulfilled(order.request, raft.id())) {
            m_orders.pop_front();
        } else if (order.rejection) {
            // A user who retried while waiting must not make the leader wait as long again for each retry.
            const RequestRejected rejection = *order.rejection;
            for (auto repeats = std::ranges::find_if_not(m_orders, repeatsOrder) - m_orders.begin();
                 repeats > 0; --repeats) {
                append(now, rejectionText(m_orders.front().index, rejection));
                m_orders.pop_front();
            }
        } else if (!order.isStarted && isSettled()) {
            start(now, order);
        } else if (order.isStarted && isSettled() && std::ranges::any_of(m_orders, removesNewcomer)) {
            m_replica.abortChange(now, m_host); // observed as given up or refused
        } else {
            return;
        }
    }
}

void Administrator::start(Time now, Order& order)
{
    order.isStarted = true;
    if (const auto* transfer = std::get_if<client::TransferLeader>(&order.request))
        return m_replica.transfer(now, transfer->to, m_host);
    Configuration target = m_replica.raft().configuration();
    const auto* add = std::get_if<client::AddMember>(&order.request);
    if (add != nullptr) {
        if (auto conflict = addressConflict(*add, target, m_addresses())) {
            order.rejection = {std::move(*conflict), RejectionClass::Refused};
            return;
        }
        // The address precedes the configuration, so every log that names the member can reach it.
        const Index before = m_replica.raft().log().lastIndex();
        append(now, AddressBook::entryFor(add->id, add->address));
        if (m_replica.raft().log().lastIndex() == before) {
            order.rejection = {why::Overloaded{}, RejectionClass::Refused};
            return;
        }
    }
    const NodeId id = add != nullptr ? add->id : std::get<client::RemoveMember>(order.request).id;
    std::erase(target.voters, id);
    std::erase(target.learners, id);
    if (add != nullptr)
        (add->isVoter ? target.voters : target.learners).push_back(id);
    // Always joint: after a single-server change, abstentions would be unsafe (docs/recovery.md).
    m_replica.changeMembers(now, {std::move(target), true}, m_host);
}

} // namespace raft
