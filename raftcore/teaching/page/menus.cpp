// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/menus.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/scenario/moves.h"

#include <algorithm>
#include <charconv>

namespace raft::page {

using cluster::Parameter;
using cluster::Verb;
using Kind = Parameter::Kind;
namespace command = cluster::command;

namespace {

bool isPossible(Verb::Needs needs, const trace::NodeState& node)
{
    switch (needs) {
    case Verb::Needs::Up:
        return node.up;
    case Verb::Needs::Down:
        return !node.up;
    case Verb::Needs::Running:
        return node.up && !node.paused;
    case Verb::Needs::ElectionTimer:
        return node.up && !node.paused && node.electionTimer;
    case Verb::Needs::Paused:
        return node.up && node.paused;
    case Verb::Needs::Nothing:
    case Verb::Needs::SimulatedDisk:
        break;
    }
    return true;
}

std::vector<MenuItem> nodeMenu(const trace::NodeState& node, const trace::ClusterState& state)
{
    std::vector<MenuItem> items;
    for (const char* name :
         {"start", "kill", "time-out", "isolate", "pause-node", "resume-node", "snapshot"}) {
        const Verb& verb = *cluster::findVerbOrVariant(name);
        if (!isPossible(verb.needs, node))
            continue;
        items.push_back({Verb::tr(verb.texts.titleFor).arg(ui::text::of(node.id)), verb.blank()});
        verb.parameters.begin()->setNodes(items.back().command, {node.id});
    }
    for (const trace::NodeState& other : state.nodes) {
        if (other.id != node.id)
            std::ranges::copy(menuFor(ui::LinkRef{node.id, other.id}, state), std::back_inserter(items));
    }
    return items;
}

std::vector<MenuItem> dataCenterMenu(const NodeId& name, const trace::ClusterState& state)
{
    std::vector<MenuItem> items;
    for (const char* word : {"start", "kill", "isolate", "pause-node", "resume-node"}) {
        const Verb& verb = *cluster::findVerbOrVariant(word);
        const auto applies = [&](const NodeId& id) {
            return state.node(id) != nullptr && isPossible(verb.needs, *state.node(id));
        };
        if (std::ranges::none_of(state.dataCenters.nodesOf(name), applies))
            continue;
        items.push_back({Verb::tr(verb.texts.titleFor).arg(ui::text::of(name)), verb.blank()});
        verb.parameters.begin()->setNodes(items.back().command, {name});
    }
    return items;
}

std::vector<MenuItem> packetMenu(const trace::PacketState& packet)
{
    using What = command::HandlePacket::What;
    const auto item = [&packet](Text title, What what) {
        return MenuItem{std::move(title), command::HandlePacket{packet.id.number, packet.id.copies, what}};
    };
    return {item(PageTr::tr("Drop"), What::Drop),
            packet.where == PacketPlace::Gate ? item(PageTr::tr("Release"), What::Release)
                                              : item(PageTr::tr("Hold"), What::Hold),
            item(PageTr::tr("Deliver now"), What::DeliverNow),
            item(PageTr::tr("Duplicate"), What::Duplicate)};
}

// How the page asks for a parameter. A number is entered in units of `factor`.
struct Input {
    const char* type = nullptr; // null if it does not
    const char* unit = "";
    std::uint64_t factor = 1;
};

Input inputFor(const Verb& verb, const Parameter& parameter)
{
    const Kind kind = parameter.kind;
    if (verb.isFault() && parameter.label == nullptr && !parameter.isPositional())
        return {};
    if (kind != Kind::Groups && std::ranges::contains(verb.parameters, Kind::Groups, &Parameter::kind))
        return {}; // Other ways to name the same nodes.
    if (verb.name == "add")
        return {}; // A form lists only the nodes that exist, so the new one gets the next free name.
    if (parameter.namesNodes())
        return {kind == Kind::Node ? "node" : "nodes"};
    if (kind == Kind::Time || kind == Kind::SignedTime)
        return {"number", "ms", 1'000};
    if (kind == Kind::Share || kind == Kind::ClockRate)
        return {"number", "%", 10'000};
    if (kind == Kind::PacketRate || kind == Kind::RequestRate)
        return {"number", "/s"};
    return {kind == Kind::Count        ? "number"
                : kind == Kind::Choice ? "choice"
                : kind == Kind::Text   ? "text"
                                       : nullptr};
}

Text labelOf(const Parameter& parameter)
{
    const std::string_view field = parameter.field;
    if (parameter.label != nullptr)
        return Verb::tr(parameter.label);
    return field == "voters"                     ? PageTr::tr("Voters")
        : field == "learners"                    ? PageTr::tr("Learners")
        : field == "client"                      ? PageTr::tr("Client")
        : parameter.kind == Kind::Node           ? PageTr::tr("Node")
        : parameter.namesNodes()                 ? PageTr::tr("Nodes")
        : field == "entries" || field == "query" ? PageTr::tr("Command")
        : field == "retries"                     ? PageTr::tr("Retries")
        : field == "serial"                      ? PageTr::tr("Serial number")
        : field == "mode"                        ? PageTr::tr("Read mode")
                                                 : PageTr::tr("Value");
}

bool hasForm(const Verb& verb)
{
    return verb.option.name != nullptr && verb.name != "note"
        && std::ranges::all_of(verb.parameters, [&](const Parameter& each) {
               return inputFor(verb, each).type != nullptr || !each.isPositional() || each.namesNodes();
           });
}

// The nodes to check in the form Partition, or none if that form cannot make the command.
std::vector<NodeId> sideToCheck(const cluster::Command& wanted, const trace::ClusterState& state)
{
    const auto* inflict = std::get_if<command::Inflict>(&wanted);
    const auto* partition =
        inflict != nullptr ? std::get_if<trace::fault::Partition>(&inflict->fault) : nullptr;
    if (partition == nullptr || partition->groups.empty())
        return {};
    const std::vector<NodeId>& side = partition->groups.front();
    const command::Inflict ofForm{trace::fault::Partition{"free", {side, {NodeId("others")}}}};
    const bool areNodes =
        std::ranges::all_of(side, [&](const NodeId& id) { return state.node(id) != nullptr; });
    return areNodes && scenario::isSameMove(ofForm, wanted, state) ? side : std::vector<NodeId>();
}

// The node that gets a client's request, if the command is one and names that node.
NodeId askedNode(const cluster::Command& wanted)
{
    if (const auto* write = std::get_if<command::AppendCommand>(&wanted))
        return write->node;
    const auto* read = std::get_if<command::ReadState>(&wanted);
    return read != nullptr ? read->node : NodeId();
}

Value fieldOf(const Parameter& parameter, const Input& input)
{
    const std::string_view field = parameter.field;
    return Value::object({{"label", labelOf(parameter)},
                          {"type", input.type},
                          {"unit", input.unit},
                          {"factor", input.factor},
                          {"value",
                           field == "client"        ? "you"
                               : field == "entries" ? "set x 1"
                               : field == "query"   ? "get x"
                                                    : Value(std::max(parameter.suggested, parameter.least))},
                          {"least", parameter.least},
                          {"most", parameter.most},
                          {"isOptional", parameter.isOptional || !parameter.isPositional()},
                          {"choices", parameter.choices != nullptr ? Value(parameter.choices()) : Value()}});
}

} // namespace

std::vector<MenuItem> menuFor(const ui::Subject& subject, const trace::ClusterState& state)
{
    if (const auto* ref = std::get_if<ui::NodeRef>(&subject))
        return state.node(ref->node) != nullptr ? nodeMenu(*state.node(ref->node), state)
                                                : dataCenterMenu(ref->node, state);
    if (const auto* ref = std::get_if<ui::PacketRef>(&subject))
        return state.inFlight.contains(ref->packet) ? packetMenu(state.inFlight.at(ref->packet))
                                                    : std::vector<MenuItem>();
    if (const auto* link = std::get_if<ui::LinkRef>(&subject)) {
        const bool isCut = state.isCut(link->from, link->to);
        return {{(isCut ? PageTr::tr("Restore %1 → %2") : PageTr::tr("Cut %1 → %2"))
                     .arg(ui::text::of(link->from), ui::text::of(link->to)),
                 command::CutLink{link->from, link->to, !isCut}}};
    }
    std::vector<MenuItem> items;
    for (const trace::ActiveFault& fault :
         std::holds_alternative<std::monostate>(subject) ? state.faults : std::vector<trace::ActiveFault>())
        items.push_back(
            {PageTr::tr("Heal: %1").arg(ui::Narrator::fault(fault.fault)), command::Heal{fault.id}});
    return items;
}

std::vector<MenuItem> menuOfKind(std::string_view kind, const trace::ClusterState& state)
{
    std::vector<MenuItem> items;
    for (const trace::NodeState& node : state.nodes) {
        std::ranges::copy_if(nodeMenu(node, state), std::back_inserter(items), [kind](const MenuItem& item) {
            return scenario::moveKind(item.command) == kind;
        });
    }
    return items;
}

Value wayOfTurn(const std::vector<cluster::Command>& commands, const std::string& task,
                const trace::ClusterState& state)
{
    const auto way = [](const NodeId& node, std::string_view item, const Text& title) {
        const Text hint = node.isEmpty()
            ? PageTr::tr("Click any node, and choose “%1”.").arg(title)
            : PageTr::tr("Click %1, and choose “%2”.").arg(ui::text::of(node), title);
        return Value::object({{"node", node.view()}, {"item", item}, {"title", title}, {"hint", hint}});
    };
    if (commands.size() != 1)
        return way({}, "task", Text(task));
    const cluster::Command& wanted = commands.front();
    for (const trace::NodeState& node : state.nodes) {
        for (const MenuItem& item : nodeMenu(node, state)) {
            if (scenario::isSameMove(item.command, wanted, state))
                return way(node.id, "usual", item.title);
        }
    }
    TextList side;
    for (const NodeId& node : sideToCheck(wanted, state))
        side.push_back(ui::text::of(node));
    if (!side.empty()) {
        const Text title = PageTr::tr("Partition…");
        const Text hint =
            PageTr::tr("Click any node, choose “%1”, and check %2.").arg(title, Text::join(side, ", "));
        return Value::object({{"node", ""}, {"item", "partition"}, {"title", title}, {"hint", hint}});
    }
    const NodeId asked = state.node(askedNode(wanted)) != nullptr ? askedNode(wanted) : NodeId();
    if (const auto* write = std::get_if<command::AppendCommand>(&wanted);
        write != nullptr && write->entries.size() == 1)
        return way(asked, "append", PageTr::tr("Append: %1").arg(write->entries.front()));
    return way(asked, "task",
               std::holds_alternative<command::HealAll>(wanted) ? PageTr::tr("Heal all") : Text(task));
}

Value forms(const std::function<bool(const cluster::Command&)>& isAllowed)
{
    Values all;
    for (const Verb& verb : cluster::verbsAndVariants()) {
        if (!hasForm(verb) || !isAllowed(verb.blank()))
            continue;
        Values fields;
        for (const Parameter& parameter : verb.parameters) {
            if (const Input input = inputFor(verb, parameter); input.type != nullptr)
                fields.push_back(fieldOf(parameter, input));
        }
        all.push_back(Value::object({{"verb", verb.name},
                                     {"title", verb.title()},
                                     {"help", verb.texts.help != nullptr ? verb.help() : Text()},
                                     {"fields", fields}}));
    }
    return all;
}

Result<cluster::Command> commandOfForm(std::string_view name, const std::vector<std::string>& values)
{
    const Verb* verb = cluster::findVerbOrVariant(name);
    const Error incomplete{PageTr::tr("Fill in every field.")};
    if (verb == nullptr || !hasForm(*verb))
        return incomplete;
    cluster::Command made = verb->blank();
    auto next = values.begin();
    for (const Parameter& parameter : verb->parameters) {
        if (inputFor(*verb, parameter).type == nullptr)
            continue;
        if (next == values.end() || (next->empty() && parameter.isPositional() && !parameter.isOptional))
            return incomplete;
        const std::string& value = *next++;
        if (value.empty())
            continue;
        if (parameter.namesNodes()) {
            std::vector<NodeId> nodes;
            for (std::size_t at = 0; at < value.size(); at = std::min(value.find(',', at), value.size()) + 1)
                nodes.emplace_back(value.substr(at, std::min<std::size_t>(value.find(',', at) - at, 15)));
            parameter.setNodes(made, nodes);
        } else if (parameter.kind == Kind::Text) {
            parameter.setText(made, value);
        } else {
            std::uint64_t number = 0;
            std::from_chars(value.data(), value.data() + value.size(), number);
            parameter.setNumber(made, std::clamp(number, parameter.least, parameter.most));
        }
    }
    // A form has one list of nodes, so they are parted from all others.
    auto* inflict = std::get_if<command::Inflict>(&made);
    if (auto* partition =
            inflict != nullptr ? std::get_if<trace::fault::Partition>(&inflict->fault) : nullptr;
        partition != nullptr && partition->groups.size() == 1)
        partition->groups.push_back({NodeId("others")});
    return made;
}

Value rulesOf(const trace::ClusterState& state)
{
    const RuleBook book = state.rules();
    Values rules;
    for (const RuleInfo& info : allRules())
        rules.push_back(Value::object({{"id", info.name},
                                       {"title", ui::rules::title(info.rule)},
                                       {"help", ui::rules::what(info.rule)},
                                       {"isOn", book.isOn(info.rule)}}));
    return rules;
}

} // namespace raft::page
