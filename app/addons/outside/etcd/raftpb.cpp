// SPDX-License-Identifier: MIT
#include "app/addons/outside/etcd/raftpb.h"

#include "raftcore/trace/observe/messages.h"

#include <QtEndian>

#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>

#include <array>

namespace raft::outside::etcd {

namespace {

// The numbers of raftpb/raft.proto and etcdserverpb/raft_internal.proto.
// clang-format off
enum MessageType : std::uint8_t {
    MsgProp = 2, MsgApp, MsgAppResp, MsgVote, MsgVoteResp, MsgSnap, MsgHeartbeat, MsgHeartbeatResp,
    MsgTransferLeader = 13, MsgTimeoutNow, MsgReadIndex, MsgReadIndexResp, MsgPreVote, MsgPreVoteResp
};
enum Tag : std::uint8_t {
    TypeTag = 1, ToTag, FromTag, TermTag, LogTermTag, IndexTag, EntriesTag, CommitTag, SnapshotTag, RejectTag,
    HintTag, ContextTag,
    EntryTermTag = 2, EntryDataTag = 4, MetadataTag = 2, SnapshotIndexTag = 2, SnapshotTermTag = 3,
    PutTag = 4, DeleteTag = 5, TxnTag = 6, KeyTag = 1, ValueTag = 2,
    CompareTag = 1, SuccessTag = 2, ComparedValueTag = 7, OperationPutTag = 2
};
// clang-format on
enum FrameType : std::uint8_t { KeepAlive, ShortAppend, FullAppend };

constexpr std::uint64_t largestFrame = 64 << 20;

// The fields of any protobuf message, by tag.
struct Protobuf {
    std::array<std::uint64_t, 16> numbers{};
    std::array<std::string_view, 16> bytes{};
    std::vector<std::string_view> entries;
    bool isValid = true;

    explicit Protobuf(std::string_view encoded)
    {
        try {
            for (protozero::pbf_reader reader(encoded.data(), encoded.size()); reader.next();) {
                const auto tag = reader.tag();
                if (tag < numbers.size() && reader.wire_type() == protozero::pbf_wire_type::varint) {
                    numbers[tag] = reader.get_uint64();
                } else if (tag < bytes.size()
                           && reader.wire_type() == protozero::pbf_wire_type::length_delimited) {
                    const auto view = reader.get_view();
                    bytes[tag] = {view.data(), view.size()};
                    if (tag == EntriesTag)
                        entries.push_back(bytes[tag]);
                } else {
                    reader.skip();
                }
            }
        } catch (const protozero::exception&) {
            isValid = false;
        }
    }
    Protobuf part(Tag tag) const { return Protobuf(bytes[tag]); }
    Term term(Tag tag) const { return Term(numbers[tag] % Term::limit); }
    Index index(Tag tag) const { return Index(numbers[tag] % Index::limit); }
};

std::string commandText(const char* verb, const Protobuf& request,
                        std::initializer_list<std::string_view> values)
{
    const std::string_view key = request.bytes[KeyTag];
    std::string text =
        std::string(verb).append(key.substr(key.starts_with(keyPrefix) ? keyPrefix.size() : 0));
    for (const std::string_view value : values)
        text.append(" ").append(value);
    return text;
}

std::string entryText(const Protobuf& entry)
{
    if (entry.numbers[TypeTag] != 0)
        return "(membership change)";
    const Protobuf request = entry.part(EntryDataTag), put = request.part(PutTag), txn = request.part(TxnTag);
    if (put.bytes[KeyTag] == keyPrefix) // text that is not a command
        return std::string(put.bytes[ValueTag]);
    if (put.isValid && !put.bytes[KeyTag].empty())
        return commandText("set ", put, {put.bytes[ValueTag]});
    if (!request.bytes[DeleteTag].empty())
        return commandText("del ", request.part(DeleteTag), {});
    if (const Protobuf swap = txn.part(SuccessTag).part(OperationPutTag);
        swap.bytes[KeyTag].starts_with(keyPrefix))
        return commandText("cas ", swap,
                           {txn.part(CompareTag).bytes[ComparedValueTag], swap.bytes[ValueTag]});
    return request.bytes[TxnTag].empty() ? "(etcd internal)" : "(transaction)";
}

Entries entriesIn(const Protobuf& message)
{
    Entries entries;
    for (const std::string_view bytes : message.entries) {
        const Protobuf fields(bytes);
        Entry entry;
        entry.term = fields.term(EntryTermTag);
        if (fields.bytes[EntryDataTag].empty())
            entry.type = EntryType::NoOp;
        else
            entry.data = entryText(fields).substr(0, 1024);
        entries.push_back(std::make_shared<const Entry>(std::move(entry)));
    }
    return entries;
}

Forward forwardIn(const Protobuf& message)
{
    Forward forward;
    forward.request = 1;
    if (message.numbers[TypeTag] != MsgProp) {
        forward.op = ForwardOp::Read;
        forward.query = message.numbers[TypeTag] == MsgReadIndex ? "MsgReadIndex" : "MsgTransferLeader";
        return forward;
    }
    for (const EntryPtr& entry : entriesIn(message))
        forward.entries.emplace_back().data = entry->data;
    return forward;
}

std::optional<std::uint64_t> takeBigEndian(std::string_view& rest)
{
    if (rest.size() < 8)
        return std::nullopt;
    return qFromBigEndian<quint64>(std::exchange(rest, rest.substr(8)).data());
}

} // namespace

Message decodeMessage(std::string_view bytes, const NodeId& sender)
{
    const Protobuf fields(bytes);
    const std::uint64_t type = fields.isValid ? fields.numbers[TypeTag] : 0;
    const Term term = fields.term(TermTag), logTerm = fields.term(LogTermTag);
    const Index index = fields.index(IndexTag);
    const bool rejects = fields.numbers[RejectTag] != 0;
    switch (type) {
    case MsgVote:
    case MsgPreVote:
        return RequestVote{
            term, sender, index, logTerm, type == MsgPreVote, fields.bytes[ContextTag] == "CampaignTransfer"};
    case MsgVoteResp:
    case MsgPreVoteResp:
        if (rejects)
            return VoteRejected{term, {}, type == MsgPreVoteResp};
        return VoteAccepted{term, type == MsgPreVoteResp};
    case MsgApp:
    case MsgHeartbeat:
        return AppendEntries{term, sender, index, logTerm, entriesIn(fields), fields.index(CommitTag)};
    case MsgAppResp:
    case MsgHeartbeatResp:
        if (rejects)
            return EntriesRejected{term, index, fields.index(HintTag).next(), logTerm};
        // A member answers a leader of an earlier term with an empty MsgAppResp. An acceptance names an entry.
        if (type == MsgAppResp && index.isZero())
            return EntriesRejected{term, {}, {}, {}};
        return EntriesAccepted{term, {}, index};
    case MsgSnap: {
        const Protobuf metadata = fields.part(SnapshotTag).part(MetadataTag);
        InstallSnapshot snapshot;
        snapshot.term = term;
        snapshot.leaderId = sender;
        snapshot.lastIncludedIndex = metadata.index(SnapshotIndexTag);
        snapshot.lastIncludedTerm = metadata.term(SnapshotTermTag);
        snapshot.done = true;
        return snapshot;
    }
    case MsgTimeoutNow:
        return TimeoutNow{term, sender, {}, {}};
    case MsgProp:
    case MsgReadIndex:
    case MsgTransferLeader:
        return forwardIn(fields);
    case MsgReadIndexResp: {
        ForwardResult result;
        result.term = term;
        result.request = 1;
        result.ok = true;
        result.lastIndex = index;
        return result;
    }
    default:
        return trace::unrecognizedMessage("raftpb message of type " + std::to_string(type));
    }
}

void StreamReader::add(std::string_view bytes)
{
    m_buffer.erase(0, std::exchange(m_read, 0)).append(bytes);
}

std::optional<std::string_view> StreamReader::takeBlock(std::string_view& rest)
{
    const auto size = takeBigEndian(rest);
    m_isBroken = size.value_or(0) > largestFrame || m_buffer.size() - m_read > 2 * largestFrame;
    if (!size || *size > rest.size())
        return std::nullopt;
    return std::exchange(rest, rest.substr(*size)).substr(0, *size);
}

std::optional<std::string> StreamReader::takeShortAppend(std::string_view& rest)
{
    std::string message;
    protozero::pbf_writer writer(message);
    writer.add_uint64(TypeTag, MsgApp);
    writer.add_uint64(ToTag, m_to);
    writer.add_uint64(FromTag, m_from);
    writer.add_uint64(TermTag, m_term);
    writer.add_uint64(LogTermTag, m_term);
    writer.add_uint64(IndexTag, m_lastIndex);
    for (std::uint64_t count = takeBigEndian(rest).value_or(0); count > 0; --count) {
        const auto entry = takeBlock(rest);
        if (!entry)
            return std::nullopt;
        writer.add_bytes(EntriesTag, entry->data(), entry->size());
    }
    const auto commit = takeBigEndian(rest);
    if (!commit)
        return std::nullopt;
    writer.add_uint64(CommitTag, *commit);
    return message;
}

std::optional<StreamReader::Frame> StreamReader::next()
{
    std::string_view rest = std::string_view(m_buffer).substr(m_read);
    if (rest.empty() || m_isBroken)
        return std::nullopt;
    const int type = m_isForAppends ? static_cast<unsigned char>(std::exchange(rest, rest.substr(1)).front())
                                    : int{FullAppend};
    if (type == KeepAlive) {
        ++m_read;
        return Frame{std::string(1, KeepAlive), {}};
    }
    m_isBroken = type > FullAppend;
    if (m_isBroken)
        return std::nullopt;
    const auto message =
        type == ShortAppend ? takeShortAppend(rest) : std::optional<std::string>(takeBlock(rest));
    if (!message)
        return std::nullopt;
    m_read = m_buffer.size() - rest.size();

    const Protobuf fields(*message);
    m_from = fields.numbers[FromTag];
    m_to = fields.numbers[ToTag];
    m_term = fields.numbers[TermTag];
    m_lastIndex = fields.numbers[IndexTag] + fields.entries.size();
    std::string bytes(m_isForAppends ? 9 : 8, FullAppend);
    qToBigEndian<quint64>(message->size(), &bytes[bytes.size() - 8]);
    return Frame{bytes + *message, m_to == 0 ? std::string() : *message};
}

} // namespace raft::outside::etcd
