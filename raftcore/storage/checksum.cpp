// SPDX-License-Identifier: MIT
#include "raftcore/storage/checksum.h"

#include "raftcore/consensus/snapshot.h"

#include <QtEndian>

#include <zlib.h>

namespace raft::storage {

Checksum& Checksum::add(std::uint64_t number)
{
    std::array<char, 8> bytes{};
    qToLittleEndian(number, bytes.data());
    m_value = ofBytes({bytes.data(), bytes.size()}, m_value);
    return *this;
}

Checksum& Checksum::add(std::string_view bytes)
{
    add(bytes.size());
    m_value = ofBytes(bytes, m_value);
    return *this;
}

std::uint32_t Checksum::ofBytes(std::string_view bytes, std::uint32_t before)
{
    if (bytes.size() < 256) // zlib reads short input byte by byte
        return raft::crc32(bytes, before);
    return static_cast<std::uint32_t>(::crc32_z(before, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

} // namespace raft::storage
