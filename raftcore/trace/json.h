// SPDX-License-Identifier: MIT
#pragma once

#include <rapidjson/document.h>

#include <string>
#include <string_view>

namespace raft::trace {

using Json = rapidjson::Value;

inline std::string quoted(std::string_view text)
{
    return "“" + std::string(text) + "”";
}

inline std::string_view viewOf(const Json& value)
{
    return {value.GetString(), value.GetStringLength()};
}

// The member, unless it is missing or null.
inline const Json* find(const Json& object, std::string_view name)
{
    const auto place = object.FindMember(
        Json(rapidjson::StringRef(name.data(), static_cast<rapidjson::SizeType>(name.size()))));
    return place == object.MemberEnd() || place->value.IsNull() ? nullptr : &place->value;
}

// False: it is nested so deep that walking through it would cost too much stack.
bool isShallow(const Json& json, int levels = 64);
std::string serialized(const Json& json); // that is shallow
std::string syntaxErrorText(rapidjson::ParseErrorCode code); // translated

} // namespace raft::trace
