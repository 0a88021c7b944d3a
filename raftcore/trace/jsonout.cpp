// SPDX-License-Identifier: MIT
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/jsonout.h"

namespace raft::trace {

void JsonOut::body(const ConfigurationTaken& event)
{
    member("index", event.index);
    members(event.configuration);
}

void JsonOut::body(const Responded& event)
{
    member("client", event.client);
    member("serial", event.serial);
    member("ok", event.outcome == Outcome::Ok);
    if (event.outcome != Outcome::Ok)
        member("class", event.outcome);
    member("index", event.index);
    memberIf("mode", event.mode);
    member("result", event.result);
    if (event.why) {
        member("why", event.why);
    } else { // a reason is always typed
        key("why");
        object([&] { text("code", event.outcome == Outcome::Ok ? done : why::Unknown::code); });
    }
}

void JsonOut::body(const Requested& event)
{
    visitFields(event, [this](std::string_view name, const auto& value) { memberIf(name, value); });
}

void JsonOut::body(const SnapshotNoted& event)
{
    const bool isSending = event.what == SnapshotNoted::What::Sending;
    member("what", event.what);
    member("index", event.index);
    member("term", event.term);
    member("hash", event.hash);
    member("bytes", event.bytes);
    memberIf("peer", event.peer);
    if (isSending)
        member("offset", event.offset);
    member("why", event.why);
}

void JsonOut::body(const MembersChanging& event)
{
    member("what", event.what);
    memberIf("peer", event.peer);
    if (event.what == MembersChanging::What::Round)
        member("round", event.round);
    memberIf("target", event.target);
    member("why", event.why);
}

void JsonOut::body(const AdminGiven& event)
{
    member("what", event.what);
    if (event.to || event.what == "transfer")
        member("to", event.to);
    if (event.configuration) {
        members(*event.configuration);
        member("joint", event.joint);
    }
    if (event.tuning)
        members(*event.tuning);
    if (event.dataCenters)
        writeDataCenters(*this, *event.dataCenters);
}

void JsonOut::body(const PacketDuplicated& event)
{
    visitFields(event, [this](std::string_view name, const auto& value) { memberIf(name, value); });
}

void JsonOut::body(const CommandGiven& event)
{
    member("after", event.after);
    key("command");
    raw(event.command.empty() ? "{}" : event.command, rapidjson::kObjectType);
}

void JsonOut::body(const FaultBegan& event)
{
    member("id", event.id);
    faultMembers(event.fault);
    memberIf("repeat", event.repeat);
}

void JsonOut::faultMembers(const Fault& of)
{
    text("what", whatOf(of));
    visitSealed([this](const auto& fault) { members(fault); }, of);
}

void JsonOut::key(std::string_view name)
{
    m_writer.Key(name.data(), static_cast<rapidjson::SizeType>(name.size()));
}

void JsonOut::string(std::string_view text)
{
    m_writer.String(text.data(), static_cast<rapidjson::SizeType>(text.size()));
}

void JsonOut::text(std::string_view name, std::string_view value)
{
    if (isUtf8(value)) {
        key(name);
        string(value);
    } else {
        key(std::string(name) + "_base64");
        string(toBase64(value));
    }
}

void JsonOut::write(const Fault& value)
{
    object([&] { faultMembers(value); });
}

void JsonOut::write(const EntryPtr& value)
{
    object([&] {
        member("term", value->term);
        entryMembers(*value);
    });
}

void JsonOut::write(const Why& value)
{
    object([&] {
        text("code", codeOf(value));
        visitSealed([this](const auto& why) { members(why); }, value);
    });
}

void JsonOut::write(const Finding& value)
{
    object([&] {
        text("code", value.code);
        for (const auto& [name, amount] : value.numbers) {
            key(name);
            number(amount);
        }
    });
}

void JsonOut::write(const Message& value)
{
    object([&] {
        text("type", wireType(value));
        std::visit([this](const auto& message) { messageMembers(message); }, value);
    });
}

void JsonOut::write(const ForwardedEntry& value)
{
    object([&] { forwardedEntry(value); });
}

void JsonOut::entryType(EntryType type)
{
    const bool isSession = type == EntryType::Session;
    member("type", isSession ? EntryType::Command : type);
    if (isSession)
        text("service", toString(EntryType::Session));
}

void JsonOut::entryMembers(const Entry& entry)
{
    entryType(entry.type);
    member("client", entry.client);
    member("serial", entry.serial);
    member("data", entry.data);
    if (entry.more != 0)
        member("more", entry.more);
    inSession(entry);
}

void JsonOut::forwardedEntry(const ForwardedEntry& entry)
{
    if (entry.type != EntryType::Command)
        entryType(entry.type);
    member("client", entry.client);
    member("serial", entry.serial);
    member("data", entry.data);
    inSession(entry);
}

void JsonOut::indexed(Index index, const Entry& entry)
{
    member("index", index);
    member("term", entry.term);
    key("entry");
    object([&] { entryMembers(entry); });
}

void JsonOut::voteResult(Term term, bool granted, bool pre, const NodeId& leader)
{
    member("term", term);
    member("vote_granted", granted);
    member("pre", pre);
    member("leader", leader);
}

void JsonOut::memberIfAny(std::string_view name, std::uint64_t number)
{
    if (number != 0)
        member(name, number);
}

void JsonOut::messageMembers(const VoteRejected& m)
{
    voteResult(m.term, false, m.pre, m.leader);
    memberIfAny("rejoining", m.rejoining);
    if (m.abstains)
        member("abstains", true);
}

void JsonOut::messageMembers(const EntriesAccepted& m)
{
    appendResult(m.term, true, m.prevLogIndex, m.matchIndex, Index(), Term(), m.round);
    memberIfAny("rejoining", m.rejoining);
    reminder(m.awaited);
}

void JsonOut::messageMembers(const SnapshotReceived& m)
{
    messageMembers<SnapshotReceived>(m);
    reminder(m.awaited);
}

void JsonOut::reminder(const std::vector<std::uint64_t>& awaited)
{
    if (!awaited.empty())
        member("numbers", awaited);
}

void JsonOut::messageMembers(const Forward& m)
{
    messageMembers<Forward>(m);
    if (m.isResent)
        member("resent", true);
    if (m.after)
        member("after", *m.after);
}

void JsonOut::messageMembers(const EntriesRejected& m)
{
    appendResult(m.term, false, m.prevLogIndex, Index(), m.conflictIndex, m.conflictTerm, m.round);
    memberIfAny("rejoining", m.rejoining);
    reminder(m.awaited);
}

void JsonOut::appendResult(Term term, bool success, Index prev, Index match, Index conflict, Term conflictTerm,
                  std::uint64_t round)
{
    member("term", term);
    member("success", success);
    member("prev_log_index", prev);
    member("match_index", match);
    member("conflict_index", conflict);
    member("conflict_term", conflictTerm);
    member("round", round);
}

void JsonOut::messageMembers(const ForwardResult& m)
{
    member("term", m.term);
    member("request", m.request);
    member("ok", m.ok);
    if (!m.ok)
        text("class", m.unknown ? "unknown" : "refused");
    member("leader", m.leader);
    member("last_index", m.lastIndex);
    memberIf("mode", m.mode);
    member("result", m.result);
    member("reason", m.reason);
    if (!m.numbers.empty())
        member("numbers", m.numbers);
    member("entries", m.entries);
}

} // namespace raft::trace
