// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/commandfields.h"

namespace raft::cluster {

namespace {

// clang-format off
CommandShape describe(command::StartNode& c) { return {"start", 1, {{"node", &c.node}}}; }
CommandShape describe(command::KillNode& c) { return {"kill", 1, {{"node", &c.node}}}; }
CommandShape describe(command::KillLeader&) { return {"kill-leader"}; }
CommandShape describe(command::PauseNode& c) { return {"pause-node", 1, {{"node", &c.node}}}; }
CommandShape describe(command::ResumeNode& c) { return {"resume-node", 1, {{"node", &c.node}}}; }
CommandShape describe(command::TimeOutNode& c) { return {"time-out", 1, {{"node", &c.node}}}; }
CommandShape describe(command::PinTimeout& c)
{
    return {"pin-timeout", 2, {{"node", &c.node}, {"timeoutUs", &c.timeout}, {"atReset", &c.atReset}}};
}
CommandShape describe(command::Inflict& c)
{
    return {"inflict", 1, {{"fault", &c.fault}, {"lastsUs", &c.lasts}, {"everyUs", &c.every}, {"times", &c.times}}};
}
CommandShape describe(command::Heal& c) { return {"heal", 1, {{"id", &c.id}}}; }
CommandShape describe(command::HealSame& c) { return {"heal-same", 1, {{"fault", &c.fault}}}; }
CommandShape describe(command::StartAll&) { return {"start-all"}; }
CommandShape describe(command::HealAll&) { return {"heal-all"}; }
CommandShape describe(command::CutLink& c) { return {"cut-link", 2, {{"from", &c.from}, {"to", &c.to}, {"on", &c.on}}}; }
CommandShape describe(command::HoldLink& c)
{
    return {"hold-link", 2, {{"from", &c.from}, {"to", &c.to}, {"on", &c.on}}};
}
CommandShape describe(command::HandlePacket& c)
{
    return {"packet", 2, {{"packet", &c.packet}, {"what", &c.what}, {"copies", &c.copies},
            {"packets", &c.packets}, {"atMostUs", &c.atMost}}};
}
CommandShape describe(command::ReplayPacket& c)
{
    return {"replay-packet", 1, {{"packet", &c.packet}, {"copies", &c.copies}}};
}
CommandShape describe(command::AppendCommand& c)
{
    return {"append", 1, {{"entries", &c.entries}, {"node", &c.node}, {"client", &c.client},
            {"prevLogIndex", &c.prevLogIndex}, {"prevLogTerm", &c.prevLogTerm}}};
}
CommandShape describe(command::ReadRange& c)
{
    return {"range", 1, {{"from", &c.from}, {"to", &c.to}, {"node", &c.node}, {"client", &c.client}}};
}
CommandShape describe(command::AppendStream& c)
{
    return {"stream", 1, {{"perSecond", &c.perSecond}, {"node", &c.node}, {"client", &c.client}}};
}
CommandShape describe(command::ReadState& c)
{
    return {"read", 1, {{"query", &c.query}, {"node", &c.node}, {"client", &c.client}, {"mode", &c.mode}}};
}
CommandShape describe(command::ConfigureClient& c)
{
    return {"client", 1, {{"client", &c.client}, {"node", &c.node}, {"session", &c.session},
            {"retries", &c.retries}, {"sessionLimit", &c.sessionLimit}}};
}
CommandShape describe(command::RetryRequest& c)
{
    return {"retry", 2, {{"client", &c.client}, {"serial", &c.serial}, {"node", &c.node}}};
}
CommandShape describe(command::GiveUp& c) { return {"give-up", 2, {{"client", &c.client}, {"serial", &c.serial}}}; }
CommandShape describe(command::AddNode& c) { return {"add", 0, {{"node", &c.node}}}; }
CommandShape describe(command::ChangeMembers& c)
{
    return {"change-members", 1, {{"voters", &c.voters}, {"learners", &c.learners}, {"joint", &c.joint}}};
}
CommandShape describe(command::AbortChange&) { return {"abort-change"}; }
CommandShape describe(command::ForceRecovery& c) { return {"force-recovery", 0, {{"node", &c.node}}}; }
CommandShape describe(command::Transfer& c) { return {"transfer", 0, {{"to", &c.to}}}; }
CommandShape describe(command::AbortTransfer&) { return {"abort-transfer"}; }
CommandShape describe(command::TakeSnapshot& c) { return {"snapshot", 1, {{"node", &c.node}}}; }
CommandShape describe(command::ForgetLeader& c) { return {"forget-leader", 1, {{"node", &c.node}}}; }
CommandShape describe(command::Tune& c)
{
    return {"tune", 1, {{"tuning", &c.tuning}, {"node", &c.node}, {"only", &c.only}}};
}
// Its members are those of a recording's header, so the codec reads and writes them as the trace does.
CommandShape describe(command::SetDataCenters&) { return {trace::DataCenters::word}; }
CommandShape describe(command::SetRule& c)
{
    return {"rule", 2, {{"rule", &c.rule}, {"on", &c.on}, {"node", &c.node}, {"ruleSet", &c.ruleSet}}};
}
CommandShape describe(command::ElectionsByHand& c) { return {"elections-by-hand", 0, {{"on", &c.on}}}; }
CommandShape describe(command::Note& c) { return {"note", 1, {{"text", &c.text}}}; }
CommandShape describe(command::Move& c)
{
    return {"move", 2, {{"what", &c.kind}, {"node", &c.node}, {"reaches", &c.reaches}, {"packet", &c.packet},
                        {"key", &c.key}, {"ending", &c.isEnding}}};
}
CommandShape describe(command::SetRate& c) { return {"rate", 1, {{"rate", &c.rate}}}; }
CommandShape describe(command::Pause&) { return {"pause"}; }
CommandShape describe(command::Resume&) { return {"resume"}; }
CommandShape describe(command::Step& c) { return {"step", 0, {{"until", &c.until}}}; }
// clang-format on

template <class Sealed, class... Kinds>
std::vector<Sealed> oneOfEach(const std::variant<Kinds...>& /*any*/)
{
    std::vector<Sealed> all(sizeof...(Kinds));
    auto next = all.begin();
    ((*next++ = Kinds{}), ...);
    return all;
}

} // namespace

CommandShape shapeOf(Command& given)
{
    return visitSealed([](auto& kind) { return describe(kind); }, given);
}

std::vector<CommandField> fieldsOf(Command& given)
{
    std::vector<CommandField> fields = shapeOf(given).fields;
    if (auto* fault = fields.empty() ? nullptr : fields.front().as<trace::Fault>()) {
        fields.clear();
        const auto add = [&fields](std::string_view name, auto& value) { fields.push_back({name, &value}); };
        visitSealed([&add](auto& kind) { forEachField(kind, add); }, *fault);
    }
    return fields;
}

const std::vector<Command>& blankCommands()
{
    static const std::vector<Command> all = oneOfEach<Command>(Command());
    return all;
}

const std::vector<trace::Fault>& blankFaults()
{
    static const std::vector<trace::Fault> all = oneOfEach<trace::Fault>(trace::Fault());
    return all;
}

} // namespace raft::cluster
