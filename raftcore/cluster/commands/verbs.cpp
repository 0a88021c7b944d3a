// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/verbs.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/commands/commandfields.h"
#include "raftcore/cluster/packets/selectors.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace raft::cluster {

namespace {

std::string_view verbNameOf(const Command& given)
{
    if (const std::optional<trace::Fault> fault = faultBegunBy(given)) {
        const std::string_view what = trace::whatOf(*fault);
        // "pause", "rate" and "rule" are also the words of commands.
        for (const auto& [taken, name] : {std::pair("pause", "pause-node"), std::pair("rate", "rate-limit"),
                                          std::pair("rule", "packet-rule")}) {
            if (what == taken)
                return name;
        }
        return what;
    }
    const std::string_view word = wordOf(given);
    return word == "heal-same" || word == "cut-link" || word == "hold-link" ? "heal" : word;
}

const Verb* verbIn(const std::vector<Verb>& all, std::string_view name)
{
    const auto found = std::ranges::find(all, name, &Verb::name);
    return found == all.end() ? nullptr : &*found;
}

CommandField fieldNamed(Command& given, std::string_view name)
{
    for (const CommandField& field : fieldsOf(given)) {
        if (field.name == name)
            return field;
    }
    return {};
}

void addMissingNodes(std::vector<NodeId>& list, const std::vector<NodeId>& nodes)
{
    for (const NodeId& node : nodes) {
        if (!std::ranges::contains(list, node))
            list.push_back(node);
    }
}

} // namespace

bool Parameter::isPositional() const
{
    return key != nullptr && !(*key >= 'a' && *key <= 'z');
}

void Parameter::setNumber(Command& given, std::uint64_t number) const
{
    const auto set = [number]<class T>([[maybe_unused]] T* value) {
        if (value == nullptr)
            return;
        if constexpr (std::is_arithmetic_v<T> || std::is_enum_v<T> || std::is_same_v<T, Duration>)
            *value = static_cast<T>(number);
        else if constexpr (std::is_same_v<T, std::optional<trace::DelayShape>>)
            *value = static_cast<trace::DelayShape>(number);
    };
    std::visit(set, fieldNamed(given, field).pointer);
}

void Parameter::setText(Command& given, const std::string& words) const
{
    const CommandField found = fieldNamed(given, field);
    if (auto* one = found.as<std::string>())
        *one = words;
    else if (auto* list = found.as<std::vector<std::string>>())
        list->push_back(words);
}

void Parameter::setNodes(Command& given, const std::vector<NodeId>& nodes) const
{
    // A packet rule follows roles as they change, so it keeps them in a field of their own.
    if (auto* party = fieldNamed(given, std::string(field) + "Party").as<trace::Party>();
        party != nullptr && nodes.size() == 1) {
        *party = trace::partyFromString(exactName(nodes.front(), {}).view()).value_or(trace::Party::Listed);
        if (*party != trace::Party::Listed)
            return;
    }
    for (const CommandField& each : fieldsOf(given)) {
        if (each.name != field && std::string_view(field) != "*") // "*" stands for both ends of a link
            continue;
        if (auto* list = each.as<std::vector<NodeId>>())
            addMissingNodes(*list, nodes);
        else if (auto* one = each.as<NodeId>())
            *one = nodes.empty() ? NodeId("all") : nodes.front();
        else if (auto* groups = each.as<std::vector<std::vector<NodeId>>>())
            addMissingNodes(groups->at(0), nodes.empty() ? std::vector{NodeId("all")} : nodes);
    }
}

bool Verb::isFault() const
{
    return faultBegunBy(blank()).has_value();
}

Command Verb::blank() const
{
    if (preset != nullptr)
        return preset();
    for (const Command& each : blankCommands()) {
        if (wordOf(each) == name)
            return each;
    }
    for (const trace::Fault& fault : blankFaults()) {
        if (trace::whatOf(fault) == name)
            return command::Inflict{fault};
    }
    std::fprintf(stderr, "The verb “%s” needs a preset.\n", texts.title);
    std::abort();
}

Command Verb::suggestion() const
{
    Command made = blank();
    for (const Parameter& parameter : parameters) {
        if (parameter.suggested != 0)
            parameter.setNumber(made, parameter.suggested);
    }
    return made;
}

const Parameter* Verb::amount() const
{
    const auto* found = std::find_if(parameters.begin(), parameters.end(), [](const Parameter& each) {
        return each.isPositional() && !each.namesNodes();
    });
    return found == parameters.end() ? nullptr : found;
}

const std::vector<Verb>& verbsAndVariants()
{
    static const std::vector<Verb> all = [] {
        std::vector<Verb> rows;
        for (const Verb::Table table : {Verb::linkFaults(), Verb::nodeFaults(), Verb::commands()})
            rows.append_range(table);
        return rows;
    }();
    return all;
}

const std::vector<Verb>& verbs()
{
    static const std::vector<Verb> all = [] {
        std::vector<Verb> rows = verbsAndVariants();
        std::erase_if(rows, [](const Verb& verb) { return verbNameOf(verb.blank()) != verb.name; });
        return rows;
    }();
    return all;
}

const Verb* findVerb(std::string_view name)
{
    return verbIn(verbs(), name);
}

const Verb* findVerbOrVariant(std::string_view name)
{
    return verbIn(verbsAndVariants(), name);
}

const Verb& verbOf(const Command& given)
{
    const Verb* verb = findVerb(verbNameOf(given));
    if (verb == nullptr) {
        std::fprintf(stderr, "No verb describes %s.\n", toJson(given).c_str());
        std::abort();
    }
    return *verb;
}

Command withTiming(const Command& given, Duration lasts, Duration every, std::uint64_t times)
{
    const std::optional<trace::Fault> fault = faultBegunBy(given);
    if (!fault || (lasts == Duration::zero() && every == Duration::zero()))
        return given;
    return command::Inflict{*fault, lasts, every, times};
}

} // namespace raft::cluster
