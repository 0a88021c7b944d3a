// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/fieldlist.h"
#include "raftcore/trace/jsontext.h"
#include "raftcore/trace/jsonwords.h"

#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <algorithm>

namespace raft::trace {

// Writes values by their field lists. What is written in one way only is compiled once, in the .cpp, as in JsonIn.
class JsonOut {
public:
    using Writer = rapidjson::Writer<rapidjson::StringBuffer>;

    explicit JsonOut(Writer& writer) : m_writer(writer) { }

    template <class T>
    void member(std::string_view name, const T& value)
    {
        if constexpr (std::is_same_v<T, std::string>) {
            text(name, value);
        } else if constexpr (std::is_same_v<T, std::optional<std::string>>) {
            if (value)
                return text(name, *value);
            key(name);
            m_writer.Null();
        } else if constexpr (std::is_same_v<T, std::uint64_t>) {
            key(name);
            if (name == "hash")
                string(toHex16(value));
            else
                number(value);
        } else {
            key(name);
            this->value(value);
        }
    }

    // Unless it says nothing: null, nobody, index 0.
    template <class T>
    void memberIf(std::string_view name, const T& value)
    {
        bool says = true;
        if constexpr (IsOptional<T>::value)
            says = value.has_value();
        else if constexpr (IsStrong<T>::value)
            says = !value.isZero();
        else if constexpr (std::is_same_v<T, NodeId>)
            says = !value.isEmpty();
        if (says)
            member(name, value);
    }

    template <class T>
    void members(const T& object)
    {
        visitFields(object, [this](std::string_view name, const auto& value) { member(name, value); });
    }

    // The members of one event, after its kind.
    template <class T>
    void body(const T& event)
    {
        members(event);
    }
    void body(const EntryAppended& event) { indexed(event.index, *event.entry); }
    void body(const Loaded& event) { indexed(event.index, *event.entry); }
    void body(const ConfigurationTaken& event);
    void body(const Responded& event);
    // What does not apply to what was asked for is left out.
    void body(const Requested& event);
    void body(const SnapshotNoted& event);
    void body(const MembersChanging& event);
    void body(const AdminGiven& event);
    void body(const PacketDuplicated& event);
    void body(const CommandGiven& event);
    void body(const FaultBegan& event);
    void faultMembers(const Fault& of);

    void key(std::string_view name);
    void string(std::string_view text);
    // Any bytes: those that are no UTF-8 stand in base64 under the name with "_base64" behind.
    void text(std::string_view name, std::string_view value);
    // JSON that stands written already.
    void raw(std::string_view json, rapidjson::Type type) { m_writer.RawValue(json.data(), json.size(), type); }
    void number(std::uint64_t value) { m_writer.Uint64(std::min(value, Term::limit - 1)); }

private:
    template <class T>
    void value(const T& value)
    {
        if constexpr (std::is_same_v<T, bool>) {
            m_writer.Bool(value);
        } else if constexpr (std::is_enum_v<T>) {
            string(wordOf(value));
        } else if constexpr (std::is_floating_point_v<T>) {
            m_writer.Double(value);
        } else if constexpr (std::is_integral_v<T>) {
            number(value);
        } else if constexpr (IsStrong<T>::value) {
            number(value.value());
        } else if constexpr (std::is_same_v<T, Duration>) {
            number(static_cast<std::uint64_t>(std::max<std::int64_t>(value.count(), 0)));
        } else if constexpr (std::is_same_v<T, NodeId>) {
            if (value.isEmpty())
                m_writer.Null();
            else
                string(value.view());
        } else if constexpr (std::is_same_v<T, PacketId>) {
            string(toString(value));
        } else if constexpr (std::is_same_v<T, std::string>) {
            if (isUtf8(value))
                string(value);
            else
                object([&] {
                    key("base64");
                    string(toBase64(value));
                });
        } else if constexpr (IsOptional<T>::value) {
            if (value)
                this->value(*value);
            else
                m_writer.Null();
        } else if constexpr (IsVector<T>::value) {
            m_writer.StartArray();
            for (const auto& item : value)
                this->value(item);
            m_writer.EndArray();
        } else if constexpr (isAlternativeOf<T, std::variant<Fault, EntryPtr, Why, Finding, Message, ForwardedEntry>>) {
            write(value);
        } else {
            object([&] { members(value); });
        }
    }

    void write(const Fault& value);
    void write(const EntryPtr& value);
    void write(const Why& value);
    void write(const Finding& value);
    void write(const Message& value);
    void write(const ForwardedEntry& value);

    template <class Write>
    void object(Write&& write)
    {
        m_writer.StartObject();
        write();
        m_writer.EndObject();
    }

    // To Raft there are three types of entries. What the service above it keeps in the log is a command with its name.
    void entryType(EntryType type);
    void entryMembers(const Entry& entry);
    template <class T>
    void inSession(const T& entry)
    {
        memberIf("session", entry.session);
        if (entry.acknowledged != 0)
            member("acknowledged", entry.acknowledged);
    }
    void forwardedEntry(const ForwardedEntry& entry);
    void indexed(Index index, const Entry& entry);

    template <class T>
    void messageMembers(const T& message)
    {
        visitFields(message, [this](std::string_view name, const auto& value) {
            if constexpr (std::is_same_v<std::decay_t<decltype(value)>, std::uint64_t>) {
                if (name == "readmits" || name == "rejoining")
                    return memberIfAny(name, value);
            }
            member(name, value);
        });
    }
    // Both answers of a request have all fields of their wire type; what does not apply is null or 0.
    void messageMembers(const VoteAccepted& m) { voteResult(m.term, true, m.pre, NodeId()); }
    void messageMembers(const VoteRejected& m);
    void voteResult(Term term, bool granted, bool pre, const NodeId& leader);
    // After the loss of a disk only.
    void memberIfAny(std::string_view name, std::uint64_t number);
    void messageMembers(const EntriesAccepted& m);
    void messageMembers(const EntriesRejected& m);
    void appendResult(Term term, bool success, Index prev, Index match, Index conflict, Term conflictTerm,
                      std::uint64_t round);
    void messageMembers(const SnapshotReceived& m);
    void reminder(const std::vector<std::uint64_t>& awaited);
    void messageMembers(const Forward& m);
    void messageMembers(const ForwardResult& m);

    Writer& m_writer;
};

} // namespace raft::trace
