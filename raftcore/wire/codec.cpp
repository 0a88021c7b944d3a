// SPDX-License-Identifier: MIT
#include "raftcore/wire/codec.h"

#include "raftcore/wire/decoder.h"
#include "raftcore/wire/packed.h"

#include <algorithm>

namespace raft::wire {

namespace {

// A number with thin groups, as people read it: 9,123.
std::string grouped(std::size_t number)
{
    std::string text = std::to_string(number);
    for (std::size_t i = 3; i < text.size(); i += 4)
        text.insert(text.size() - i, 1, ',');
    return text;
}

} // namespace

Codec::Codec(CodecOptions options) : m_options(std::move(options)), m_packedKey(packedKeyOf(m_options.key)), m_parsed(std::make_unique<Parsed>())
{
    m_options.maxDatagram = limitOf(m_options);
}
Codec::~Codec() = default;
Codec::Codec(Codec&&) noexcept = default;
Codec& Codec::operator=(Codec&&) noexcept = default;

Result<> Codec::encode(const Envelope& envelope, const Message& body, std::string& out) const
{
    out.clear();
    return finish(appendUnsealed(out, envelope, body), m_options.maxDatagram, out);
}

Result<> Codec::encodeAny(const Envelope& envelope, const Message& body, std::string& out) const
{
    out.clear();
    return finish(appendUnsealed(out, envelope, body), largestMessage, out);
}

Result<> Codec::encodeAny(const Envelope& envelope, const LinkMessage& body, std::string& out) const
{
    out.clear();
    if (isPacked(body)) {
        encodePacked(envelope, body, out);
        return Ok{};
    }
    return finish(appendUnsealed(out, envelope, body), m_options.maxDatagram, out);
}

Result<> Codec::finish(bool isWritten, std::size_t limit, std::string& out) const
{
    if (!isWritten) {
        return Error{"The message cannot be written: a number in it is 2^53 or more, or a name of a server, "
                     "cluster or disk is empty, too long or not plain ASCII."};
    }
    seal(out, m_options.key);
    if (out.size() > limit) {
        return Error{"The message takes " + grouped(out.size())
                     + " bytes; a datagram of this cluster holds at most " + grouped(limit) + '.'};
    }
    return Ok{};
}

Decoded Codec::decode(std::string_view bytes)
{
    Datagram datagram;
    auto rejection = open(bytes, m_options.maxDatagram, datagram.envelope);
    if (!rejection && isLinkMessage(*m_parsed))
        rejection = Rejection{Cause::Unsupported, "only embedded nodes exchange fragments and disks"};
    if (!rejection)
        rejection = readBody(*m_parsed, datagram.envelope.src, datagram.body);
    if (!rejection)
        return datagram;
    m_rejections.count(rejection->cause);
    return *std::move(rejection);
}

DecodedAny Codec::decodeAny(std::string_view bytes)
{
    if (isPacked(bytes)) {
        LinkDatagram link;
        std::optional<Rejection> rejection = decodePacked(bytes, link);
        if (!rejection)
            return link;
        m_rejections.count(rejection->cause);
        return *std::move(rejection);
    }
    Datagram datagram;
    auto rejection = open(bytes, largestMessage, datagram.envelope);
    if (!rejection && isLinkMessage(*m_parsed)) {
        LinkMessage link;
        rejection = readLinkBody(*m_parsed, link);
        if (!rejection)
            return LinkDatagram{std::move(datagram.envelope), std::move(link)};
    } else if (!rejection) {
        rejection = readBody(*m_parsed, datagram.envelope.src, datagram.body);
        if (!rejection)
            return datagram;
    }
    m_rejections.count(rejection->cause);
    return *std::move(rejection);
}

Decoded Codec::decodeLine(std::string_view line, const Envelope& envelope)
{
    if (auto rejection = parse(line, *m_parsed))
        return *std::move(rejection);
    const std::optional<PacketId> id = readPacketId(*m_parsed);
    if (!id)
        return Rejection{Cause::BadEnvelope, "a line has no id"};
    Datagram datagram{envelope, {}};
    datagram.envelope.id = *id;
    if (auto rejection = readBody(*m_parsed, envelope.src, datagram.body))
        return *std::move(rejection);
    return datagram;
}

std::optional<Rejection> Codec::open(std::string_view bytes, std::size_t limit, Envelope& envelope)
{
    if (bytes.empty())
        return Rejection{Cause::Empty, "it has no bytes"};
    if (bytes.size() > limit)
        return Rejection{Cause::TooBig, "it has " + grouped(bytes.size()) + " bytes; at most " + grouped(limit) + " are allowed"};
    if (bytes.front() != '{' || bytes.back() != '}')
        return Rejection{Cause::NotJson, "it does not begin with { and end with }: " + printable(bytes)};
    if (auto rejection = checkSeal(bytes, m_options.key))
        return rejection;
    if (auto rejection = parse(bytes, *m_parsed))
        return rejection;
    return readEnvelope(*m_parsed, m_options, envelope);
}

bool Codec::renumber(std::string& datagram, PacketId id) const
{
    const auto found = peek(datagram);
    const auto sealed = withoutSeal(datagram, m_options.key);
    if (!found || !sealed || checkSeal(datagram, m_options.key))
        return false;
    const std::string before =
        R"({"src":")" + found->src.toString() + R"(","dest":")" + found->dest.toString() + R"(","id":")";
    const std::string oldId = toString(found->id);
    if (!sealed->starts_with(before) || sealed->substr(before.size(), oldId.size()) != oldId)
        return false;
    std::string text = before + toString(id);
    text.append(sealed->substr(before.size() + oldId.size()));
    seal(text, m_options.key);
    if (text.size() > m_options.maxDatagram)
        return false;
    datagram = std::move(text);
    return true;
}

} // namespace raft::wire
