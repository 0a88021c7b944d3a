// SPDX-License-Identifier: MIT
#include "raftcore/scenario/awaited.h"

#include "raftcore/files/errortext.h"
#include "raftcore/trace/json.h"

#include <array>
#include <ranges>

namespace raft::scenario {

using files::ErrorText;

namespace {

// A string among the members of an event pattern, or in one of its objects; empty if there is none.
std::string_view patternText(const Condition& event, std::string_view name, std::string_view inner = {})
{
    const trace::Json* value = trace::find(*event.members, name);
    if (value != nullptr && !inner.empty())
        value = value->IsObject() ? trace::find(*value, inner) : nullptr;
    return value != nullptr && value->IsString() ? trace::viewOf(*value) : std::string_view();
}

Text awaitedNodes(const std::vector<NodeId>& who, const Circumstances& now)
{
    const auto names = resolveAll(who, now.state, now.names) | std::views::transform(&NodeId::view)
        | std::ranges::to<TextList>();
    return names.empty() ? ErrorText::tr("a node") : Text::list(names);
}

Text awaitedPeer(const Condition& event, std::string_view member, const Circumstances& now)
{
    const std::optional<NodeId> node = NodeId::parse(patternText(event, member));
    return node && !node->isEmpty() ? awaitedNodes({*node}, now) : ErrorText::tr("another node");
}

Text awaitedMessage(const Condition& event)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 3> requests{
        {{"request_vote", "RequestVote"},
         {"append_entries", "AppendEntries"},
         {"install_snapshot", "InstallSnapshot"}}};
    const std::string_view type = patternText(event, "msg", "type");
    Text words = type.empty() ? ErrorText::tr("a message") : Text(type);
    for (const auto& [prefix, name] : requests) {
        if (type.starts_with(prefix))
            words = type == prefix ? Text(name) : ErrorText::tr("a reply to %1").arg(name);
    }
    // The other fields say which message of that type is meant, such as a vote that is granted.
    const trace::Json* message = trace::find(*event.members, "msg");
    if (message == nullptr || !message->IsObject())
        return words;
    TextList fields;
    for (const auto& member : message->GetObject()) {
        const std::string name(trace::viewOf(member.name));
        const trace::Json& value = member.value;
        if (name != "type" && name != "pre")
            fields.emplace_back(
                name + ' '
                + (value.IsString() ? std::string(trace::viewOf(value)) : trace::serialized(value)));
    }
    return fields.empty() ? words : Text("%1 (%2)").arg(words, Text::join(fields, ", "));
}

Text awaitedEvent(const Condition& event, const Circumstances& now)
{
    const Text node = awaitedNodes(event.nodes, now);
    const std::string_view command = patternText(event, "entry", "data");
    if (event.event == "append" && !command.empty() && event.distinct == "node")
        return ErrorText::tr("“%1” is in %2 logs, and not only in %3")
            .arg(command)
            .arg(event.number.value)
            .arg(now.happened(event));
    const trace::Json* isOk = trace::find(*event.members, "ok");
    Text words;
    if (event.event == "role" && patternText(event, "to") == "leader")
        words = ErrorText::tr("%1 becomes the leader").arg(node);
    else if (event.event == "role" && patternText(event, "to") == "candidate")
        words = ErrorText::tr("%1 starts an election").arg(node);
    else if (event.event == "response" && isOk != nullptr && isOk->IsTrue())
        words = ErrorText::tr("a client's request succeeds");
    else if (event.event == "append" && !command.empty())
        words = ErrorText::tr("%1 gets the entry “%2”").arg(node, command);
    else if (event.event == "sent")
        words = ErrorText::tr("%1 sends %2 to %3")
                    .arg(node, awaitedMessage(event), awaitedPeer(event, "to", now));
    else if (event.event == "delivered")
        words = ErrorText::tr("%1 receives %2 from %3")
                    .arg(node, awaitedMessage(event), awaitedPeer(event, "from", now));
    else
        return Text(event.json);
    return event.number.value > 1
        ? ErrorText::tr("%1 (%2 of %3 times)").arg(words).arg(now.happened(event)).arg(event.number.value)
        : words;
}

Text awaitedState(const Condition& state, const Circumstances& now)
{
    const Text nodes = awaitedNodes(state.nodes, now);
    TextList facts;
    if (state.role == Role::Leader)
        facts.push_back(ErrorText::tr("%1 becomes the leader").arg(nodes));
    if (state.up == true)
        facts.push_back(ErrorText::tr("%1 is up").arg(nodes));
    if (state.term)
        facts.push_back(ErrorText::tr("%1 is in term %2").arg(nodes).arg(state.term->value));
    if (state.last)
        facts.push_back(ErrorText::tr("the log of %1 reaches index %2").arg(nodes).arg(state.last->value));
    if (state.applied)
        facts.push_back(ErrorText::tr("entry %1 is applied by %2").arg(state.applied->value).arg(nodes));
    if (state.snapshot)
        facts.push_back(ErrorText::tr("%1 gets a snapshot").arg(nodes));
    return facts.empty() ? Text(state.json) : Text::list(facts);
}

} // namespace

std::string awaitedBy(const Condition& condition, const Circumstances& now)
{
    using Kind = Condition::Kind;
    if (condition.kind == Kind::Event)
        return awaitedEvent(condition, now);
    if (condition.kind == Kind::Node)
        return awaitedState(condition, now);
    if (condition.kind == Kind::Leaders)
        return ErrorText::tr("the number of leaders is %1").arg(condition.number.value);
    if (condition.kind != Kind::All && condition.kind != Kind::Any)
        return condition.json;
    std::string words;
    for (const Condition& part : condition.parts) {
        if (holds(part, now))
            continue;
        const std::string more = awaitedBy(part, now);
        const Text both = condition.kind == Kind::All ? ErrorText::tr("%1, and %2", "two conditions")
                                                      : ErrorText::tr("%1, or %2", "two conditions");
        words = words.empty() ? more : both.arg(words, more).toStdString();
    }
    return words;
}

} // namespace raft::scenario
