// SPDX-License-Identifier: MIT
#include "raftcore/trace/jsonin.h"

#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/jsontext.h"

namespace raft::trace {

void JsonIn::body(const Json& object, ConfigurationTaken& out)
{
    member(object, "index", out.index);
    members(object, out.configuration);
}

void JsonIn::body(const Json& object, Responded& out)
{
    bool ok = false;
    member(object, "client", out.client);
    member(object, "serial", out.serial);
    required(object, "ok", ok);
    out.outcome = Outcome::Ok;
    if (!ok)
        member(object, "class", out.outcome);
    lenient([&] { member(object, "index", out.index); });
    member(object, "mode", out.mode);
    member(object, "result", out.result);
    if (!ok) // else it was done
        member(object, "why", out.why);
}

void JsonIn::body(const Json& object, Requested& out)
{
    member(object, "client", out.client);
    member(object, "serial", out.serial);
    required(object, "op", out.op);
    lenient([&] { members(object, out); });
}

void JsonIn::body(const Json& object, SnapshotNoted& out)
{
    required(object, "what", out.what);
    required(object, "index", out.index);
    lenient([&] { members(object, out); });
}

void JsonIn::body(const Json& object, TransferChanged& out)
{
    required(object, "what", out.what);
    lenient([&] { members(object, out); });
}

void JsonIn::body(const Json& object, MembersChanging& out)
{
    required(object, "what", out.what);
    lenient([&] { members(object, out); });
}

void JsonIn::body(const Json& object, AdminGiven& out)
{
    member(object, "what", out.what);
    member(object, "to", out.to);
    member(object, "joint", out.joint);
    if (find(object, "voters"))
        members(object, out.configuration.emplace());
    if (find(object, "electionTimeoutMinUs"))
        lenient([&] { members(object, out.tuning.emplace()); });
    if (out.what == DataCenters::word)
        readDataCenters(*this, object, out.dataCenters.emplace());
}

void JsonIn::body(const Json& object, CommandGiven& out)
{
    member(object, "after", out.after);
    const Json* command = find(object, "command");
    if (command != nullptr && command->IsObject() && isShallow(*command))
        out.command = serialized(*command);
    else
        required(object, "command", out.command); // says what is wrong
    if (command != nullptr && !command->IsObject())
        out.command.clear();
}

void JsonIn::body(const Json& object, FaultBegan& out)
{
    member(object, "id", out.id);
    faultMembers(object, out.fault);
    member(object, "repeat", out.repeat);
}

void JsonIn::faultMembers(const Json& object, Fault& out)
{
    std::string what;
    required(object, "what", what);
    if (isFine() && !chooseByName<Fault>(what, [](auto type) { return decltype(type)::type::what; }, out))
        later("the fault " + trace::quoted(what));
    visitSealed([&](auto& fault) { members(object, fault); }, out);
}

void JsonIn::fail(std::string_view what)
{
    if (isFine())
        m_error = what;
}

void JsonIn::later(std::string what)
{
    if (isFine())
        m_unknown = std::move(what);
}

bool JsonIn::base64(const Json& object, std::string_view name, std::string& out)
{
    const std::string other = std::string(name) + "_base64";
    const Json* json = find(object, other);
    if (!json)
        return false;
    const auto bytes = json->IsString() ? fromBase64(viewOf(*json)) : std::nullopt;
    if (!bytes)
        fail(files::ErrorText::tr("“%1” should be base64").arg(m_name));
    else
        out = *bytes;
    return true;
}

void JsonIn::hash(const Json& json, std::uint64_t& out)
{
    const auto value = json.IsString() ? fromHex16(viewOf(json)) : std::nullopt;
    if (!value)
        return fail(files::ErrorText::tr("“%1” should be 16 hexadecimal digits").arg(m_name));
    out = *value;
}

bool JsonIn::number(const Json& json, std::uint64_t& out)
{
    if (!json.IsUint64() || json.GetUint64() >= Term::limit) {
        fail(files::ErrorText::tr("“%1” should be an integer from 0 to 9007199254740991").arg(m_name));
        return false;
    }
    out = json.GetUint64();
    return true;
}

void JsonIn::object(const Json& json, EntryPtr& out)
{
    auto entry = std::make_shared<Entry>();
    member(json, "term", entry->term);
    entryMembers(json, *entry);
    out = std::move(entry);
}

void JsonIn::object(const Json& json, ForwardedEntry& out)
{
    lenient([&] { members(json, out); });
    service(json, out.type);
}

void JsonIn::service(const Json& json, EntryType& out)
{
    const Json* name = isFine() ? find(json, "service") : nullptr;
    if (name && name->IsString() && viewOf(*name) == toString(EntryType::Session))
        out = EntryType::Session;
}

void JsonIn::object(const Json& json, Finding& out)
{
    out = {};
    for (const auto& item : json.GetObject()) {
        m_name = viewOf(item.name);
        if (m_name == "code")
            value(item.value, out.code);
        else if (item.value.IsUint64() && item.value.GetUint64() < Term::limit)
            out.numbers.emplace_back(std::string(m_name), item.value.GetUint64());
    }
}

template <class Yes, class No>
void JsonIn::either(const Json& json, std::string_view name, Message& out)
{
    bool yes = false;
    required(json, name, yes);
    if (yes)
        members(json, out.emplace<Yes>());
    else
        members(json, out.emplace<No>());
}

void JsonIn::object(const Json& json, Message& out)
{
    std::string type;
    member(json, "type", type);
    if (type == "request_vote")
        members(json, out.emplace<RequestVote>());
    else if (type == "append_entries")
        members(json, out.emplace<AppendEntries>());
    else if (type == "request_vote_res")
        either<VoteAccepted, VoteRejected>(json, "vote_granted", out);
    else if (type == "append_entries_res")
        either<EntriesAccepted, EntriesRejected>(json, "success", out);
    else if (type == "install_snapshot")
        chunk(json, out.emplace<InstallSnapshot>());
    else if (type == "install_snapshot_res")
        members(json, out.emplace<SnapshotReceived>());
    else if (type == "timeout_now")
        members(json, out.emplace<TimeoutNow>());
    else if (type == "forward")
        lenient([&] { members(json, out.emplace<Forward>()); });
    else if (type == "forward_res")
        forwardResult(json, out.emplace<ForwardResult>());
    else
        later("the message " + trace::quoted(type));
    std::visit(Overloaded{[&](FollowerReply auto& reply) { member(json, "numbers", reply.awaited); },
                          [&](Forward& forward) {
                              member(json, "resent", forward.isResent);
                              if (find(json, "after") != nullptr)
                                  member(json, "after", forward.after.emplace());
                          },
                          [](auto&) {}},
               out);
}

void JsonIn::chunk(const Json& json, InstallSnapshot& out)
{
    required(json, "term", out.term);
    required(json, "last_included_index", out.lastIncludedIndex);
    lenient([&] { members(json, out); });
}

void JsonIn::forwardResult(const Json& json, ForwardResult& out)
{
    Outcome outcome = Outcome::Refused;
    lenient([&] {
        members(json, out);
        member(json, "class", outcome);
    });
    out.unknown = !out.ok && outcome == Outcome::Unknown;
}

void JsonIn::why(const Json& json, Why& out)
{
    std::string code;
    if (json.IsString())
        code = viewOf(json);
    else if (!json.IsObject())
        return fail(files::ErrorText::tr("“%1” should be an object with a “code”").arg(m_name));
    else
        member(json, "code", code);
    if (!isFine())
        return;
    if (!chooseByName<Why>(
            code, [](auto type) { return decltype(type)::type::code; }, out)) {
        out = why::BadRequest{"the reason “" + code + "” is not known to this version"};
        return;
    }
    if (!json.IsObject())
        return;
    lenient([&] { visitSealed([&](auto& reason) { members(json, reason); }, out); });
}

void JsonIn::indexed(const Json& object, Index& index, EntryPtr& out)
{
    auto entry = std::make_shared<Entry>();
    member(object, "index", index);
    member(object, "term", entry->term);
    if (isFine() && index.isZero())
        fail(files::ErrorText::tr("“%1” should be at least 1").arg(m_name));
    m_name = "entry";
    const Json* json = find(object, "entry");
    if (!json || !json->IsObject())
        return fail(files::ErrorText::tr("“%1” should be an object").arg(m_name));
    entryMembers(*json, *entry);
    out = std::move(entry);
}

void JsonIn::entryMembers(const Json& object, Entry& out)
{
    member(object, "type", out.type);
    service(object, out.type);
    member(object, "client", out.client);
    lenient([&] {
        member(object, "serial", out.serial);
        member(object, "more", out.more);
        member(object, "session", out.session);
        member(object, "acknowledged", out.acknowledged);
    });
    const Json* data = find(object, "data");
    if (data && !isShallow(*data)) {
        m_name = "data";
        fail(files::ErrorText::tr("“%1” is nested too deeply").arg(m_name));
    } else if (data && (data->IsObject() || data->IsArray() || data->IsNumber() || data->IsBool()))
        out.data = serialized(*data); // somebody else's Raft may have structured entries
    else
        member(object, "data", out.data);
}

void JsonIn::node(const Json& json, NodeId& out)
{
    const auto id = json.IsString() ? NodeId::parse(viewOf(json)) : std::nullopt;
    if (!id && json.IsString() && json.GetStringLength() == 0 && (m_isLenient || m_name == "leader"))
        out = NodeId();
    else if (!id)
        fail(files::ErrorText::tr("“%1” should be a node's name of 1 to 15 printable characters").arg(m_name));
    else
        out = *id;
}

void JsonIn::packet(const Json& json, PacketId& out)
{
    if (json.IsUint64() && json.GetUint64() < Term::limit) {
        out = {json.GetUint64(), 0};
        return;
    }
    const auto id = json.IsString() ? packetIdFromString(viewOf(json)) : std::nullopt;
    if (!id || id->number >= Term::limit)
        return fail(files::ErrorText::tr("“%1” should be a packet's id, such as \"42\" or \"42'\"").arg(m_name));
    out = *id;
}

void JsonIn::text(const Json& json, std::string& out)
{
    if (json.IsString()) {
        out = viewOf(json);
        return;
    }
    // An item of a list has no name to put "_base64" behind.
    const Json* inner = json.IsObject() ? find(json, "base64") : nullptr;
    const auto bytes = inner && inner->IsString() ? fromBase64(viewOf(*inner)) : std::nullopt;
    if (!bytes)
        return fail(files::ErrorText::tr("“%1” should be a string").arg(m_name));
    out = *bytes;
}

} // namespace raft::trace
