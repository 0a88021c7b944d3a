// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/text/text.h"

#include <span>

// Each fault and command is described once, by a Verb. Its command-line option, help, scenario verb, form, menu item
// and palette entry are derived from that. The tables are in faultverbs.cpp and commandverbs.cpp.
namespace raft::cluster {

struct Parameter {
    enum class Kind : std::uint8_t {
        Node,
        Nodes,
        Groups,
        Time,       // microseconds
        SignedTime, // a minus sign sets the field "behind"
        Share,      // a probability, in parts per million
        ClockRate,  // in parts per million
        Count,
        PacketRate,
        RequestRate,
        Choice, // one of `choices`, stored as its position
        Words,  // any number of `choices`
        Text,
        Switch,
        Rule,
        Session,
        Tuning,
        Packet,
    };

    const char* field; // as commandfields.h names it
    Kind kind;
    // On the command line: the name of a setting, as in ",jitter=5ms", or the punctuation before a positional value
    // ("" for the first). Null if only the form asks for it.
    const char* key = "";
    const char* label = nullptr; // null if the form does not ask for it
    std::uint64_t suggested = 0; // what the window offers
    std::uint64_t least = 0;
    std::uint64_t most = 1'000'000'000;
    const char* zero = nullptr;     // what the form calls 0
    const char* selector = nullptr; // the node that the form offers
    std::vector<std::string_view> (*choices)() = nullptr;
    const char* choiceNoun = nullptr; // for error messages: "a read mode"
    bool isOptional = false;          // of a positional value; settings always are

    bool isPositional() const;
    bool namesNodes() const { return kind == Kind::Node || kind == Kind::Nodes || kind == Kind::Groups; }

    void setNumber(Command& given, std::uint64_t number) const;
    void setText(Command& given, const std::string& words) const; // appends to a list
    void setNodes(Command& given,
                  const std::vector<NodeId>& nodes) const; // joins the first group of a partition
};

struct Verb {
    RAFT_TR_CONTEXT(Verb)

public:
    enum class Group : std::uint8_t {
        Processes,
        Connectivity,
        Links,
        Clocks,
        Disks,
        Clients,
        Administration,
        Playback
    };
    enum class Needs : std::uint8_t { Nothing, Up, Down, Running, ElectionTimer, Paused, SimulatedDisk };

    struct Texts {
        const char* title = nullptr;
        const char* titleFor = nullptr; // %1 is a node
        const char* help = nullptr;
    };
    struct Option {
        const char* name = nullptr;
        const char* example = nullptr;           // without "@" if the time may be left out
        const char* malformed = "is incomplete"; // said of a value that lacks a positional part
    };

    std::string_view name;
    Group group;
    Texts texts;
    const char* manual = nullptr; // further help for the command line
    Option option{};
    Needs needs = Needs::Nothing;
    std::initializer_list<Parameter> parameters{};
    Command (*preset)() = nullptr; // where the defaults are not those of the command or fault of this name
    // The palette's other words for it. Commas separate phrases, and "|" separates the alternatives for one word.
    const char* synonyms = nullptr;

    Text title() const { return tr(texts.title); }
    Text help() const { return tr(texts.help); }
    bool isFault() const;
    Command blank() const;           // with the defaults of the command line and of scenarios
    Command suggestion() const;      // with the values that the window offers
    const Parameter* amount() const; // the positional value that is not a node, if it has one

    using Table = std::span<const Verb>;
    static Table linkFaults();
    static Table nodeFaults();
    static Table commands();
};

// A variant, such as "isolate", is a shorthand for another verb, here "partition".
const std::vector<Verb>& verbs();
const std::vector<Verb>& verbsAndVariants();
const Verb* findVerb(std::string_view name);
const Verb* findVerbOrVariant(std::string_view name);

// Different ways to ask for the same thing have one verb: KillNode, KillLeader and a timed kill are all "kill".
const Verb& verbOf(const Command& given);

// Makes the fault that a command begins end or repeat. Without a duration or an interval, the command stays as it is.
Command withTiming(const Command& given, Duration lasts, Duration every, std::uint64_t times = 0);

// The `choices` of an enumeration.
template <auto last>
std::vector<std::string_view> wordsUpTo()
{
    std::vector<std::string_view> words;
    for (int k = 0; k <= static_cast<int>(last); ++k)
        words.push_back(toString(static_cast<decltype(last)>(k)));
    return words;
}

} // namespace raft::cluster
