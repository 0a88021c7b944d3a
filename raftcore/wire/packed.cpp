// SPDX-License-Identifier: MIT
#include "raftcore/wire/packed.h"

#include "raftcore/wire/bytes.h"
#include "raftcore/wire/decoder.h"

#include <blake2.h>

#include <algorithm>

namespace raft::wire {

namespace {

constexpr char pieceMark = 1, replyMark = 2; // the first byte

using Tag = std::array<std::uint8_t, 16>;

Tag tagOf(std::string_view bytes, std::string_view key)
{
    Tag tag{};
    blake2b(tag.data(), bytes.data(), key.data(), tag.size(), bytes.size(), key.size());
    return tag;
}

void putEnvelope(std::string& out, const Envelope& envelope)
{
    for (const std::string_view text : std::initializer_list<std::string_view>{
             envelope.src.view(), envelope.dest.view(), envelope.cluster, envelope.disk,
             toString(envelope.diskState), envelope.identity})
        bytes::putText(out, text);
    bytes::putNumber(out, envelope.incarnation.value());
    bytes::putNumber(out, envelope.cookie);
}

// It gives the members that a JSON envelope would have, so that both get the same checks.
bool takeEnvelope(std::string_view& in, RootMembers& root)
{
    using enum RootKey;
    root.clear();
    for (const RootKey key : {Src, Dest, Cluster, Disk, DiskState, Identity}) {
        const std::optional<std::string_view> text = bytes::takeText(in);
        if (!text)
            return false;
        root.add(key) = {ValueKind::Text, false, 0, *text};
    }
    for (const RootKey key : {Incarnation, Cookie}) {
        const std::optional<std::uint64_t> number = bytes::takeNumber(in);
        if (!number)
            return false;
        root.add(key) = {ValueKind::Number, false, *number, {}};
    }
    root.add(V) = {ValueKind::Number, false, protocolVersion, {}};
    root.add(Id) = {ValueKind::Text, false, 0, "0"};
    root.add(Body) = {ValueKind::Object, false, 0, {}};
    return true;
}

std::optional<LinkMessage> takeBody(char mark, std::string_view in)
{
    bool isSound = true;
    const auto take = [&] {
        const std::uint64_t number = bytes::takeNumber(in).value_or(Term::limit);
        isSound = isSound && number < Term::limit;
        return number;
    };
    if (mark == replyMark) {
        const FragmentReceived reply{
            take(), take(), take(), take(), true, take(), Duration(static_cast<Duration::rep>(take()))};
        return isSound && in.empty() ? std::optional<LinkMessage>(reply) : std::nullopt;
    }
    Fragment piece{take(), take(), take(), false, {}, take(), true};
    piece.data = in;
    return isSound && piece.first <= piece.number ? std::optional<LinkMessage>(std::move(piece))
                                                  : std::nullopt;
}

} // namespace

bool isPacked(std::string_view datagram)
{
    return datagram.starts_with(pieceMark) || datagram.starts_with(replyMark);
}

bool isPacked(const LinkMessage& message)
{
    return std::visit(
        Overloaded{[](const Disks&) { return false; }, [](const auto& each) { return each.isPacked; }},
        message);
}

std::size_t packedBudget(const Framing& options)
{
    constexpr std::size_t largestNumberSize = 8, numbers = 4;
    const std::string name(largestNameSize, 'x');
    const NodeId node(std::string_view(name).substr(0, NodeId::maxSize));
    std::string head(1, pieceMark);
    putEnvelope(head,
                {node,
                 node,
                 {},
                 options.cluster,
                 name,
                 Incarnation(Term::limit - 1),
                 Term::limit - 1,
                 DiskState::Replaced,
                 name.substr(0, largestIdentitySize)});
    return limitOf(options) - head.size() - (numbers * largestNumberSize) - sizeof(Tag);
}

// BLAKE2b takes no key of more than 64 bytes, so it gets the hash of the cluster's.
std::string packedKeyOf(const Key& key)
{
    const QByteArray secret = key.value_or(QByteArray(""));
    std::array<std::uint8_t, 32> hash{};
    blake2b(hash.data(), secret.constData(), nullptr, hash.size(), static_cast<std::size_t>(secret.size()),
            0);
    return {hash.begin(), hash.end()};
}

void Codec::encodePacked(const Envelope& envelope, const LinkMessage& body, std::string& out) const
{
    const auto* piece = std::get_if<Fragment>(&body);
    out += piece != nullptr ? pieceMark : replyMark;
    putEnvelope(out, envelope);
    if (piece != nullptr) {
        for (const std::uint64_t number : {piece->stream, piece->number, piece->first, piece->round})
            bytes::putNumber(out, number);
        out += piece->data;
    } else {
        const auto& reply = std::get<FragmentReceived>(body);
        for (const std::uint64_t number : {reply.stream, reply.number, reply.next, reply.round, reply.before,
                                           static_cast<std::uint64_t>(reply.delay.count())})
            bytes::putNumber(out, number);
    }
    const Tag tag = tagOf(out, m_packedKey);
    out.append(reinterpret_cast<const char*>(tag.data()), tag.size());
}

std::optional<Rejection> Codec::decodePacked(std::string_view bytes, LinkDatagram& out)
{
    std::string_view in = bytes.substr(0, bytes.size() - std::min(bytes.size(), sizeof(Tag)));
    const Tag tag = tagOf(in, m_packedKey);
    if (in.empty()
        || !sameSecret(bytes.substr(in.size()), {reinterpret_cast<const char*>(tag.data()), tag.size()}))
        return Rejection{Cause::BadMac, "its mac was not made with this cluster's key"};
    in.remove_prefix(1);
    if (!takeEnvelope(in, m_parsed->root))
        return Rejection{Cause::BadEnvelope, "it ends within its envelope"};
    if (auto rejection = readEnvelope(*m_parsed, m_options, out.envelope))
        return rejection;
    std::optional<LinkMessage> body = takeBody(bytes.front(), in);
    if (!body)
        return Rejection{Cause::BadField, "its numbers are not those of a fragment or its reply"};
    out.body = std::move(*body);
    return std::nullopt;
}

} // namespace raft::wire
