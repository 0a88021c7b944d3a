// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/errortext.h"
#include "raftcore/trace/fieldlist.h"
#include "raftcore/trace/json.h"
#include "raftcore/trace/jsonwords.h"

namespace raft::trace {

// Reads values by their field lists. After the first mistake it reads no more. What is read in one way only, such as a
// message, is compiled once, in the .cpp: with dozens of kinds that takes long.
class JsonIn {
public:
    bool isFine() const { return m_error.empty() && m_unknown.empty(); }
    const std::string& error() const { return m_error; }
    const Json* object() const { return m_object; } // in which the last member was looked for …
    std::string_view name() const { return m_name; } // … under this name
    const std::string& unknown() const { return m_unknown; } // what a later version may know; then nothing is wrong

    template <class T>
    void members(const Json& object, T& out)
    {
        visitFields(out, [&](std::string_view name, auto& value) { member(object, name, value); });
    }

    template <class T>
    void member(const Json& object, std::string_view name, T& out)
    {
        if (!isFine())
            return;
        m_name = name;
        m_object = &object;
        const Json* json = find(object, name);
        if (!json)
            return missing(object, name, out);
        if constexpr (std::is_same_v<T, std::uint64_t>) {
            if (name == "hash")
                return hash(*json, out);
        }
        value(*json, out);
    }

    template <class T>
    void body(const Json& object, T& out)
    {
        members(object, out);
    }
    void body(const Json& object, EntryAppended& out) { indexed(object, out.index, out.entry); }
    void body(const Json& object, Loaded& out) { indexed(object, out.index, out.entry); }
    void body(const Json& object, ConfigurationTaken& out);
    void body(const Json& object, Responded& out);
    // What does not apply to what was asked for may be left out, null or 0.
    void body(const Json& object, Requested& out);
    void body(const Json& object, SnapshotNoted& out);
    void body(const Json& object, TransferChanged& out);
    void body(const Json& object, MembersChanging& out);
    void body(const Json& object, AdminGiven& out);
    void body(const Json& object, CommandGiven& out);
    void body(const Json& object, FaultBegan& out);
    void faultMembers(const Json& object, Fault& out);

    template <class T>
    void required(const Json& object, std::string_view name, T& out)
    {
        m_name = name;
        if (isFine() && !find(object, name))
            return fail(files::ErrorText::tr("“%1” is missing").arg(m_name));
        member(object, name, out);
    }

    // Numbers and names that are missing keep what they were.
    template <class Read>
    void lenient(Read&& read)
    {
        const bool wasLenient = std::exchange(m_isLenient, true);
        read();
        m_isLenient = wasLenient;
    }

    void fail(std::string_view what);
    void later(std::string what);

    // Makes `out` the alternative whose name (by `nameOf`) is `name`; false when there is none.
    template <class Variant, class NameOf>
    static bool chooseByName(std::string_view name, NameOf&& nameOf, Variant& out)
    {
        return [&]<std::size_t... I>(std::index_sequence<I...>)
        {
            return ((nameOf(std::type_identity<std::variant_alternative_t<I, Variant>>{}) == name
                         ? (void(out = std::variant_alternative_t<I, Variant>()), true)
                         : false)
                    || ...);
        }
        (std::make_index_sequence<std::variant_size_v<Variant>>{});
    }

private:
    // A field that is not there, or null. Numbers and words must be given; what has a natural "nothing" need not.
    template <class T>
    void missing(const Json& object, std::string_view name, T& out)
    {
        if constexpr (std::is_same_v<T, std::string>) {
            base64(object, name, out);
        } else if constexpr (std::is_same_v<T, std::optional<std::string>>) {
            out.emplace();
            if (!base64(object, name, *out))
                out.reset();
        } else if constexpr (std::is_same_v<T, Why>) {
            out = why::Unknown{};
        } else if constexpr (std::is_same_v<T, NodeId>) {
            if (!m_isLenient && name != "leader")
                fail(files::ErrorText::tr("“%1” is missing: expected a node's name").arg(m_name));
        } else if constexpr (!IsOptional<T>::value && !IsVector<T>::value
                             && !std::is_same_v<T, bool> && !std::is_same_v<T, Finding>) {
            if (!m_isLenient && name != "round" && name != "readmits" && name != "rejoining")
                fail(files::ErrorText::tr("“%1” is missing").arg(m_name));
        }
    }

    bool base64(const Json& object, std::string_view name, std::string& out);
    void hash(const Json& json, std::uint64_t& out);
    bool number(const Json& json, std::uint64_t& out);

    template <class T>
    void value(const Json& json, T& out)
    {
        std::uint64_t integer = 0;
        if constexpr (std::is_same_v<T, bool>) {
            if (!json.IsBool())
                return fail(files::ErrorText::tr("“%1” should be true or false").arg(m_name));
            out = json.GetBool();
        } else if constexpr (std::is_enum_v<T>) {
            enumerator(json, out);
        } else if constexpr (std::is_same_v<T, std::uint32_t>) {
            if (number(json, integer) && integer > UINT32_MAX)
                return fail(files::ErrorText::tr("“%1” should be below 4294967296").arg(m_name));
            out = static_cast<std::uint32_t>(integer);
        } else if constexpr (std::is_same_v<T, std::uint8_t>) {
            if (number(json, integer) && integer > UINT8_MAX)
                return fail(files::ErrorText::tr("“%1” should be below 256").arg(m_name));
            out = static_cast<std::uint8_t>(integer);
        } else if constexpr (std::is_floating_point_v<T>) {
            if (!json.IsNumber())
                return fail(files::ErrorText::tr("“%1” should be a number").arg(m_name));
            out = json.GetDouble();
        } else if constexpr (std::is_integral_v<T>) {
            number(json, out);
        } else if constexpr (IsStrong<T>::value) {
            if (number(json, integer))
                out = T(integer);
        } else if constexpr (std::is_same_v<T, Duration>) {
            if (number(json, integer))
                out = Duration(static_cast<std::int64_t>(integer));
        } else if constexpr (std::is_same_v<T, NodeId>) {
            node(json, out);
        } else if constexpr (std::is_same_v<T, PacketId>) {
            packet(json, out);
        } else if constexpr (std::is_same_v<T, std::string>) {
            text(json, out);
        } else if constexpr (IsOptional<T>::value) {
            value(json, out.emplace());
        } else if constexpr (IsVector<T>::value) {
            list(json, out);
        } else if constexpr (!std::is_same_v<T, Why>) {
            if (!json.IsObject())
                return fail(files::ErrorText::tr("“%1” should be an object").arg(m_name));
            object(json, out);
        } else {
            why(json, out);
        }
    }

    template <class T>
    void object(const Json& json, T& out)
    {
        members(json, out);
    }
    void object(const Json& json, EntryPtr& out);
    void object(const Json& json, ForwardedEntry& out);
    // A command of a service that this version does not know is a command; older files have its name as the type.
    void service(const Json& json, EntryType& out);
    void object(const Json& json, Finding& out);
    void object(const Json& json, Fault& out) { faultMembers(json, out); }
    void object(const Json& json, Message& out);
    void chunk(const Json& json, InstallSnapshot& out);
    template <class Yes, class No>
    void either(const Json& json, std::string_view name, Message& out);
    void forwardResult(const Json& json, ForwardResult& out);

    // The numbers of a reason help a reader, but nothing rests on them; a reason of a later version is kept by name.
    void why(const Json& json, Why& out);

    void indexed(const Json& object, Index& index, EntryPtr& out);
    void entryMembers(const Json& object, Entry& out);

    template <class Enum>
    void enumerator(const Json& json, Enum& out)
    {
        if (!json.IsString())
            return fail(files::ErrorText::tr("“%1” should be a word in quotes").arg(m_name));
        const auto found = Wording<Enum>::of(viewOf(json));
        if (found)
            out = *found;
        else if (Wording<Enum>::words == Words::Open)
            later("the " + std::string(m_name) + " " + quoted(viewOf(json).substr(0, 40)));
        else
            fail(files::ErrorText::tr("“%1” has the unknown value “%2”").arg(m_name, viewOf(json).substr(0, 40)));
    }
    void node(const Json& json, NodeId& out);
    void packet(const Json& json, PacketId& out);
    void text(const Json& json, std::string& out);
    template <class T>
    void list(const Json& json, std::vector<T>& out)
    {
        if (!json.IsArray())
            return fail(files::ErrorText::tr("“%1” should be a list").arg(m_name));
        out.clear();
        out.reserve(json.Size());
        for (const Json& item : json.GetArray()) {
            if (!isFine())
                return;
            value(item, out.emplace_back());
        }
    }

    std::string m_error;
    std::string m_unknown;
    std::string_view m_name;
    const Json* m_object = nullptr;
    bool m_isLenient = false;
};

} // namespace raft::trace
