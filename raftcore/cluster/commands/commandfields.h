// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/trace/jsonwords.h"

// The fields of commands and faults, under their names in files (docs/reference/scenarios.md). They are listed at run time, so
// code that handles any command is compiled once for each type of field, and not once for each command.
namespace raft::cluster {

struct CommandField {
    std::string_view name;
    std::variant<bool*, std::uint8_t*, std::uint64_t*, double*, Duration*, Index*, std::optional<Index>*, std::optional<Term>*,
                 std::string*, std::vector<std::string>*, NodeId*, std::vector<NodeId>*, std::vector<std::vector<NodeId>>*,
                 ReadMode*, Rule*, command::HandlePacket::What*, command::Step::Until*, trace::CrashPoint*, trace::Party*,
                 trace::PacketDeed*, std::optional<trace::DelayShape>*, trace::Fault*, RaftTuning*, command::Move::Kind*>
        pointer;

    template <class T>
    T* as() const // null if it has another type
    {
        T* const* found = std::get_if<T*>(&pointer);
        return found != nullptr ? *found : nullptr;
    }
};

struct CommandShape {
    std::string_view word;
    std::size_t required = 0; // this many leading fields must be given
    std::vector<CommandField> fields{};
};

CommandShape shapeOf(Command& given);
std::vector<CommandField> fieldsOf(Command& given); // for Inflict and HealSame, those of the fault

// One of each kind, with default values, in the order of the variant.
const std::vector<Command>& blankCommands();
const std::vector<trace::Fault>& blankFaults();

} // namespace raft::cluster

namespace raft::cluster::command {

// The words of the choices.
std::string_view toString(HandlePacket::What what);
std::string_view toString(Step::Until until);
std::string_view toString(Move::Kind kind);
std::optional<HandlePacket::What> packetHandFromString(std::string_view text);
std::optional<Step::Until> stepUntilFromString(std::string_view text);
std::optional<Move::Kind> moveKindFromString(std::string_view text);

} // namespace raft::cluster::command

namespace raft::trace {

template <>
struct Wording<cluster::command::HandlePacket::What> {
    static auto of(std::string_view text) { return cluster::command::packetHandFromString(text); }
    static constexpr Words words = Words::Closed;
};
template <>
struct Wording<cluster::command::Step::Until> {
    static auto of(std::string_view text) { return cluster::command::stepUntilFromString(text); }
    static constexpr Words words = Words::Closed;
};
template <>
struct Wording<cluster::command::Move::Kind> {
    static auto of(std::string_view text) { return cluster::command::moveKindFromString(text); }
    static constexpr Words words = Words::Closed;
};
template <>
struct Wording<Rule> {
    static std::optional<Rule> of(std::string_view text) { return ruleFromString(text); }
    static constexpr Words words = Words::Closed;
};

} // namespace raft::trace
