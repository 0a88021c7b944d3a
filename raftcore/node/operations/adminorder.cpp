// SPDX-License-Identifier: MIT
#include "raftcore/node/operations/adminorder.h"

#include "raftcore/node/requests/forwardresults.h"

#include <sstream>

namespace raft {

AdminOrder toAdminOrder(const client::AdminRequest& request)
{
    return std::visit([](const auto& each) { return AdminOrder(each); }, request);
}

std::string adminText(const AdminOrder& order)
{
    if (const auto* add = std::get_if<client::AddMember>(&order))
        return (add->isVoter ? "add " : "add-learner ") + add->id.toString() + ' '
            + add->address.toString().toStdString();
    if (const auto* remove = std::get_if<client::RemoveMember>(&order))
        return "remove " + remove->id.toString();
    if (const auto* transfer = std::get_if<client::TransferLeader>(&order))
        return "transfer " + transfer->to.toString();
    if (const auto* trim = std::get_if<Trim>(&order))
        return std::string(CommittedLog::trimOrder) + std::to_string(trim->upTo.value());
    return std::holds_alternative<Barrier>(order) ? "barrier" : "cancel";
}

std::optional<AdminOrder> adminOrderOf(const std::string& text)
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
    if (verb == "cancel" && name.empty())
        return CancelChanges{};
    if (verb == "barrier" && name.empty())
        return Barrier{};
    if (std::uint64_t upTo = 0; verb == "trim" && std::istringstream(name) >> upTo)
        return Trim{Index(upTo)};
    return std::nullopt;
}

bool isValid(const AdminOrder& order)
{
    const bool hasValidId =
        std::visit(Overloaded{[](const client::AddMember& add) { return add.id.isValid(); },
                              [](const client::RemoveMember& remove) { return remove.id.isValid(); },
                              [](const client::TransferLeader& transfer) {
                                  return transfer.to.isEmpty() || transfer.to.isValid();
                              },
                              [](const auto&) { return true; }},
                   order);
    return hasValidId && adminOrderOf(adminText(order));
}

std::string deadlineText(const OrderDeadline& deadline)
{
    return ' ' + std::to_string(deadline.term.value()) + ' ' + std::to_string(deadline.time.count());
}

std::optional<OrderDeadline> deadlineOf(const Entry& entry)
{
    std::istringstream in(entry.client);
    std::string name;
    std::uint64_t term = 0;
    Time::rep time = 0;
    if (in >> name >> term >> time)
        return OrderDeadline{Term(term), Time(time)};
    return std::nullopt;
}

std::string rejectionText(Index index, const RequestRejected& rejection)
{
    ForwardResult fields;
    putReason(fields, rejection.reason);
    std::string text = rejection.kind == RequestRejected::Class::Refused ? "refused " : "given-up ";
    text += std::to_string(index.value()) + ' ' + fields.reason + ' ';
    for (const std::uint64_t number : fields.numbers)
        text += std::to_string(number) + ' ';
    return text + '=' + fields.leader.toString() + ' ' + fields.result;
}

std::optional<RequestRejected> rejectionOf(const std::string& text, Index index)
{
    using enum RequestRejected::Class;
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
    return RequestRejected{whyOfForward(fields), verb == "refused" ? Refused : OutcomeUnknown};
}

std::string completionText(Index index)
{
    return "done " + std::to_string(index.value());
}

std::string progressText(const AdminOrder& order)
{
    return "working " + adminText(order);
}

} // namespace raft
