// SPDX-License-Identifier: MIT
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/lostdisks.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>

namespace raft::cluster {

namespace {

// A link is cut, or it is held.
bool actsOn(const trace::Fault& fault, const NodeId& from, const NodeId& to, bool cut)
{
    return cut ? trace::cuts(fault, from, to) : trace::holds(fault, from, to);
}

// The node or selector whose fault a command begins; empty for other commands.
NodeId struckBy(const Command& given)
{
    const std::optional<trace::Fault> fault = faultBegunBy(given);
    return fault ? trace::targetOf(*fault).value_or(NodeId()) : NodeId();
}

// A stream or a client looks for the leader at each request.
bool followsLeader(const Command& given)
{
    const auto* stream = std::get_if<command::AppendStream>(&given);
    const auto* client = std::get_if<command::ConfigureClient>(&given);
    return (stream != nullptr && stream->node.view() == "leader") || (client != nullptr && client->node.view() == "leader");
}

// "kill east" is recorded as it was given, so that it is described, undone and left out of a changed run as a whole.
bool strikesDataCenter(const Command& given, const trace::DataCenters& centers)
{
    const auto isCenter = [&centers](const NodeId& name) { return centers.named(name) != nullptr; };
    return visitSealed(Overloaded{[&](const command::KillNode& of) { return isCenter(of.node); },
                                  [&](const command::StartNode& of) { return isCenter(of.node); },
                                  [&](const command::PauseNode& of) { return isCenter(of.node); },
                                  [&](const command::ResumeNode& of) { return isCenter(of.node); },
                                  [&](const command::CutLink& of) { return isCenter(of.from) || isCenter(of.to); },
                                  [&](const command::HoldLink& of) { return isCenter(of.from) || isCenter(of.to); },
                                  [](const auto&) { return false; }},
                       given);
}

trace::Fault faultOfLinks(NodeId from, std::vector<NodeId> to, bool cut)
{
    if (cut)
        return trace::fault::Cut{{std::move(from)}, std::move(to)};
    return trace::fault::Hold{{std::move(from)}, std::move(to)};
}

} // namespace

Result<Ok> ClusterCore::carryOut(const Command& command, bool mayWait)
{
    if (isOfTheClock(command))
        return Ok{}; // its driver's
    const Command named = withExactNames(command, nodeIds(), dataCenters());
    if (const auto* force = std::get_if<command::ForceRecovery>(&named)) {
        const Result<ServerNode*> survivor = findRunning(force->node.isEmpty() ? nodeWithBestLog() : force->node);
        std::vector<Command> wipes;
        if (survivor && survivor.value()->replica)
            wipes = commandsAfterForcing(*this, survivor.value()->replica->raft());
        const Result<Ok> forced = carryOutResolved(named, mayWait);
        if (!forced)
            return forced;
        for (Command& each : wipes) { // Each is recorded as a command, so a replay does not derive them again.
            each.action = command.action;
            (void)carryOutResolved(each, mayWait);
        }
        return forced;
    }
    // A fault is recorded with its selectors, because it repeats and is healed by them.
    if (std::holds_alternative<command::Inflict>(named) || std::holds_alternative<command::HealSame>(named) || followsLeader(named)
        || strikesDataCenter(named, dataCenters()))
        return carryOutResolved(named, mayWait);
    Result<std::vector<Command>> commands = resolveSelectors(named);
    if (!commands)
        return commands.error();
    Result<Ok> result = Error{}; // it is refused only if it is refused for every node
    for (Command& each : *commands) {
        each.action = command.action;
        if (Result<Ok> done = carryOutResolved(each, mayWait); !result)
            result = std::move(done);
    }
    return result;
}

// A node that is down has no role. So "start leader" means the node that "kill leader" chose, and likewise for pauses.
Result<std::vector<Command>> ClusterCore::resolveSelectors(const Command& command)
{
    const auto* start = std::get_if<command::StartNode>(&command);
    const auto* resume = std::get_if<command::ResumeNode>(&command);
    const NodeId revived = start != nullptr ? start->node : resume != nullptr ? resume->node : NodeId();
    if (const auto struck = m_struck.find(revived); struck != m_struck.end()) {
        std::vector<Command> commands;
        for (const NodeId& id : struck->second) {
            if (start != nullptr && !at(id).isUp())
                commands.emplace_back(command::StartNode{id});
            else if (resume != nullptr && at(id).paused)
                commands.emplace_back(command::ResumeNode{id});
        }
        if (!commands.empty())
            return commands;
    }
    SelectorContext context{nodeIds(), parties(), m_options.seed, now()};
    context.dataCenters = dataCenters();
    for (const NodeId& id : nodeIds()) {
        if (at(id).isUp())
            context.addRunning(id, at(id).role());
    }
    Result<std::vector<Command>> commands = withNodesChosen(command, context);
    if (const NodeId selector = struckBy(command); commands && !selector.isEmpty()) {
        for (const Command& each : *commands) {
            const NodeId id = std::holds_alternative<command::KillLeader>(each) ? context.parties.leader.value_or(NodeId()) : struckBy(each);
            if (node(id) == nullptr || !at(id).isUp())
                continue;
            for (auto& [other, ids] : m_struck)
                ids.erase(id);
            if (id != selector && selector.view() != "all" && dataCenters().named(selector) == nullptr)
                m_struck[selector].insert(id);
        }
    }
    return commands;
}

Result<Ok> ClusterCore::carryOutResolved(const Command& command, bool mayWait)
{
    m_given = &command;
    m_givenMayWait = mayWait;
    const Result<Ok> done = strikesDataCenter(command, dataCenters()) ? dispatchToEachNode(command) : dispatch(command);
    if (done && m_given != nullptr)
        tellCommand(); // what it did does not show yet
    crashThoseWhoCame();
    if (!mayWait)
        flushRequests();
    endMoveAtRest();
    m_given = nullptr;
    return done;
}

// It is refused only if it is refused for every node.
Result<Ok> ClusterCore::dispatchToEachNode(const Command& command)
{
    const Result<std::vector<Command>> commands = resolveSelectors(command);
    if (!commands)
        return commands.error();
    Result<Ok> result = Error{};
    for (const Command& each : *commands) {
        if (Result<Ok> done = dispatch(each); !result)
            result = std::move(done);
    }
    return result;
}

// Together with how far the queue was: what of this instant came before it, and what after, is known then.
void ClusterCore::tellCommand()
{
    const Command& command = *std::exchange(m_given, nullptr);
    m_recorder.record(now(), NodeId(), trace::CommandGiven{m_taken, toJson(command, m_givenMayWait)});
}

Result<Ok> ClusterCore::dispatch(const Command& command)
{
    return visitSealed(
        Overloaded{
            [this](const command::StartNode& of) { return startNode(of.node); },
            [this](const command::KillNode& of) { return killNode(of.node); },
            [this](const command::KillLeader&) { return killLeader(); },
            [this](const command::PauseNode& of) { return pauseNode(of.node); },
            [this](const command::ResumeNode& of) { return resumeNode(of.node); },
            [this](const command::TimeOutNode& of) { return timeOutNode(of.node); },
            [this](const command::PinTimeout& of) { return pinTimeout(of); },
            [this](const command::Inflict& of) { return inflict(of); },
            [this](const command::Heal& of) { return healAndStop(of.id); },
            [this](const command::HealSame& of) { return healSame(of.fault); },
            [this](const command::StartAll&) { return startAll(); },
            [this](const command::HealAll&) { return healAll(); },
            [this](const command::CutLink& of) { return setLink(of.from, of.to, of.on, true); },
            [this](const command::HoldLink& of) { return setLink(of.from, of.to, of.on, false); },
            [this](const command::HandlePacket& of) { return handlePacket(of); },
            [this](const command::ReplayPacket& of) { return replayPacket(PacketId{of.packet, of.copies}); },
            [this](const command::AppendCommand& of) { return append(of); },
            [this](const command::ReadRange& of) { return readRange(of); },
            [this](const command::AppendStream& of) { return stream(of); },
            [this](const command::ReadState& of) { return readState(of); },
            [this](const command::ConfigureClient& of) { return configureClient(of); },
            [this](const command::RetryRequest& of) { return retryRequest(of); },
            [this](const command::GiveUp& of) { return giveUp(of); },
            [this](const command::AddNode& of) { return addNode(of.node); },
            [this](const command::ChangeMembers& of) { return changeMembers(of); },
            [this](const command::AbortChange&) { return abortChange(); },
            [this](const command::ForceRecovery& of) { return forceRecovery(of.node); },
            [this](const command::Transfer& of) { return transfer(of.to); },
            [this](const command::AbortTransfer&) { return abortTransfer(); },
            [this](const command::TakeSnapshot& of) { return takeSnapshot(of.node); },
            [this](const command::ForgetLeader& of) { return forgetLeader(of.node); },
            [this](const command::Tune& of) { return tune(of); },
            [this](const command::SetRule& of) { return setRule(of); },
            [this](const command::ElectionsByHand& of) { return setElectionsByHand(of.on); },
            [this](const command::SetDataCenters& of) { return placeNodes(of.centers); },
            [this](const command::Move& of) { return makeMove(of); },
            [this](const command::Note& of) -> Result<Ok> {
                record(NodeId(), trace::Noted{of.text});
                return Ok{};
            },
            // Time is the driver's.
            [](const command::SetRate&) -> Result<Ok> { return Ok{}; },
            [](const command::Pause&) -> Result<Ok> { return Ok{}; },
            [](const command::Resume&) -> Result<Ok> { return Ok{}; },
            [](const command::Step&) -> Result<Ok> { return Ok{}; },
        },
        command);
}

Result<ServerNode*> ClusterCore::find(const NodeId& id)
{
    const auto it = m_nodes.find(id);
    if (it == m_nodes.end())
        return text::unknownNode(id);
    return it->second.get();
}

// ---------------------------------------------------------------- processes

Result<Ok> ClusterCore::startNode(const NodeId& id)
{
    const Result<ServerNode*> found = find(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    if (node.isUp())
        return text::nodeIsUp(id);
    if (node.opening)
        return text::nodeIsStarting(id);
    if (const auto down = m_faults.ofNode<trace::fault::Down>(id))
        endFault(*down);
    openDisk(id);
    return Ok{};
}

Result<Ok> ClusterCore::killNode(const NodeId& id)
{
    const Result<ServerNode*> found = find(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    if (node.opening)
        return text::nodeIsStarting(id);
    if (!node.isUp())
        return text::nodeIsDown(id);
    if (const auto paused = m_faults.ofNode<trace::fault::Pause>(id))
        endFault(*paused);
    beginFault(trace::fault::Down{id});
    stop(node, why::Killed{});
    return Ok{};
}

// Of the highest term; one that is paused too, when `whoRuns` does not matter.
ServerNode* ClusterCore::leader(bool whoRuns)
{
    ServerNode* leader = nullptr;
    for (const auto& [id, node] : m_nodes) {
        if ((whoRuns ? node->isRunning() : node->isUp()) && node->role() == Role::Leader &&
            (leader == nullptr || leader->term() < node->term()))
            leader = node.get();
    }
    return leader;
}

Result<Ok> ClusterCore::killLeader()
{
    const ServerNode* found = leader(false);
    return found == nullptr ? Result<Ok>(text::noLeader()) : killNode(NodeId(found->id()));
}

Result<Ok> ClusterCore::pauseNode(const NodeId& id)
{
    const Result<ServerNode*> found = find(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    if (!node.isUp())
        return text::nodeIsDown(id);
    if (node.paused)
        return text::nodeIsPaused(id);
    beginFault(trace::fault::Pause{id});
    record(id, trace::Paused{});
    node.paused = true;
    m_network.setPaused(id, true);
    return Ok{};
}

// The backlog comes in the order in which a process that was suspended meets it: what the disk did, what lies in
// the inbox, and only then the timers that ran out meanwhile.
Result<Ok> ClusterCore::resumeNode(const NodeId& id)
{
    const Result<ServerNode*> found = find(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    if (!node.paused)
        return text::nodeIsNotPaused(id);
    if (const auto paused = m_faults.ofNode<trace::fault::Pause>(id))
        endFault(*paused);
    record(id, trace::Resumed{});
    node.paused = false;
    const bool isSlow = node.slowness > Duration::zero();
    m_network.setPaused(id, isSlow);
    if (node.localNow() != now())
        node.tellTimers(); // its clock may have been changed meanwhile
    if (node.replica)
        tellWhatChanged(node);
    std::vector<Item> backlog = std::exchange(node.backlog, {});
    const auto firstTimer = std::stable_partition(backlog.begin(), backlog.end(), [](const Item& item) {
        return std::holds_alternative<item::DiskDone>(item);
    });
    if (isSlow) {
        getInLine(node, std::move(backlog));
        return Ok{};
    }
    for (auto it = backlog.begin(); it != firstTimer; ++it)
        m_queue.add(now(), std::move(*it));
    for (const PacketId packet : m_network.inbox(id)) {
        if (const auto waiting = node.inbox.find(packet); waiting != node.inbox.end())
            m_queue.add(now(), std::move(waiting->second));
    }
    node.inbox.clear();
    for (auto it = firstTimer; it != backlog.end(); ++it)
        queueAgain(node, std::move(*it));
    if (!node.requests.empty() && !std::exchange(node.requestsQueued, true))
        m_queue.add(now(), item::RequestsWait{id});
    return Ok{};
}

Result<ServerNode*> ClusterCore::findRunning(const NodeId& id)
{
    const Result<ServerNode*> found = find(id);
    if (!found)
        return found;
    if (!found.value()->isUp())
        return text::nodeIsDown(id);
    if (found.value()->paused)
        return text::nodeIsPaused(id);
    return found;
}

Result<Ok> ClusterCore::timeOutNode(const NodeId& id)
{
    const Result<ServerNode*> found = findRunning(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    const bool isSet = node.isSet(Timer::Election); // a leader has none that could run out
    auto& slot = node.timers[static_cast<std::size_t>(Timer::Election)];
    if (slot)
        m_queue.cancel(*slot);
    slot.reset();
    record(id, trace::AdminGiven{"campaign", {}, {}, false, {}});
    if (isSet)
        record(id, trace::TimerFired{Timer::Election});
    node.replica->expire(node.localNow(), Timer::Election, node);
    return Ok{};
}

// ---------------------------------------------------------------- the world

trace::FaultId ClusterCore::beginFault(trace::Fault fault)
{
    if (m_round != nullptr && m_round->id == 0)
        m_round->id = m_faults.reserveId(); // only now: a refused command is not recorded, and must not use up an id
    const trace::FaultId id = m_faults.add(fault);
    record(NodeId(), trace::FaultBegan{id, std::move(fault), m_round != nullptr ? std::optional(*m_round) : std::nullopt});
    return id;
}

void ClusterCore::endFaultAt(trace::FaultId id, Time end)
{
    m_faults.endAt(id, end);
    m_queue.add(end, item::FaultOver{id});
}

void ClusterCore::endFault(trace::FaultId id)
{
    if (m_faults.remove(id))
        record(NodeId(), trace::FaultHealed{id});
}

void ClusterCore::refreshLinks()
{
    Fates fates;
    m_faults.applyTo(m_network, now(), fates);
    carryOutFates(fates, nullptr);
}

Result<Ok> ClusterCore::heal(trace::FaultId id)
{
    const trace::Fault* fault = m_faults.find(id);
    if (fault == nullptr)
        return text::noSuchFault(id);
    if (const auto* down = std::get_if<trace::fault::Down>(fault))
        return startNode(NodeId(down->node));
    if (const auto* paused = std::get_if<trace::fault::Pause>(fault))
        return resumeNode(NodeId(paused->node));
    endFault(id);
    refreshLinks();
    refreshNodes();
    return Ok{};
}

Result<Ok> ClusterCore::healSame(const trace::Fault& fault)
{
    for (const auto& [id, repeating] : std::map(m_repeats)) {
        if (repeating.asked.fault == fault)
            endRepeat(id);
    }
    const FaultList::Map faults = m_faults.all();
    for (const auto& [id, each] : faults) {
        if (m_faults.find(id) == nullptr || (!(each == fault) && !m_faults.isRememberedAs(id, fault)))
            continue;
        if (const Result<Ok> healed = healAndStop(id); !healed)
            return healed;
    }
    return Ok{};
}

Result<Ok> ClusterCore::startAll()
{
    for (const auto& [id, node] : m_nodes) {
        if (node->isUp() || node->opening)
            continue;
        if (const Result<Ok> started = startNode(id); !started)
            return started;
    }
    return Ok{};
}

// Of whoever leads, or else of the most up to date log of those that run (§5.4.1); null when nobody runs.
const Configuration* ClusterCore::newestConfiguration() const
{
    const auto rank = [](const Raft& raft) {
        return std::tuple(raft.role() == Role::Leader ? raft.currentTerm() : Term(), raft.log().lastTerm(), raft.log().lastIndex());
    };
    const Raft* newest = nullptr;
    for (const auto& [id, node] : m_nodes) {
        if (!node->replica || node->replica->raft().configuration().voters.empty())
            continue; // it has not heard yet who belongs to the cluster
        if (newest == nullptr || rank(node->replica->raft()) > rank(*newest))
            newest = &node->replica->raft();
    }
    return newest == nullptr ? nullptr : &newest->configuration();
}

// A server that is down and was removed is nothing wrong: it stays down.
Result<Ok> ClusterCore::healAll()
{
    while (!m_repeats.empty())
        endRepeat(m_repeats.begin()->first);
    const Configuration* members = newestConfiguration();
    std::set<NodeId> unneeded;
    for (const auto& [id, node] : m_nodes) {
        if (members == nullptr || node->isUp() || members->isMember(id))
            continue;
        unneeded.insert(id);
        if (const auto down = m_faults.ofNode<trace::fault::Down>(id))
            endFault(*down);
    }
    const FaultList::Map faults = m_faults.all();
    for (const auto& [id, fault] : faults) {
        const bool isOfNode = holdsAny<trace::fault::Down, trace::fault::Pause>(fault);
        if (!isOfNode)
            endFault(id);
    }
    refreshLinks();
    releasePackets();
    refreshNodes();
    for (const auto& [id, node] : m_nodes) {
        Result<Ok> done = Ok{};
        if (node->paused)
            done = resumeNode(id);
        else if (!node->isUp() && !node->opening && !unneeded.contains(id))
            done = startNode(id);
        if (!done)
            return done;
    }
    return Ok{};
}

Result<Ok> ClusterCore::setLink(const NodeId& from, const NodeId& to, bool on, bool cut)
{
    for (const NodeId& id : {from, to}) {
        if (!m_nodes.contains(id))
            return text::unknownNode(id);
    }
    if (from == to)
        return text::sameNode(from);
    if (!on)
        return mendLink(from, to, cut);
    const bool isSo = std::any_of(m_faults.all().begin(), m_faults.all().end(), [&](const auto& each) { // and stays so
        return actsOn(each.second, from, to, cut) && !m_faults.endOf(each.first);
    });
    if (isSo)
        return Ok{};
    beginFault(faultOfLinks(from, {to}, cut));
    refreshLinks();
    return Ok{};
}

// Takes one link out of every fault that acts on it; what is left of a fault goes on as cuts of its own.
Result<Ok> ClusterCore::mendLink(const NodeId& from, const NodeId& to, bool cut)
{
    const FaultList::Map faults = m_faults.all();
    for (const auto& [id, fault] : faults) {
        if (!actsOn(fault, from, to, cut))
            continue;
        const std::optional<Time> end = m_faults.endOf(id);
        endFault(id);
        for (const NodeId& a : nodeIds()) {
            std::vector<NodeId> rest;
            std::copy_if(nodeIds().begin(), nodeIds().end(), std::back_inserter(rest), [&, &fault = fault](const NodeId& b) {
                return a != b && actsOn(fault, a, b, cut) && !(a == from && b == to);
            });
            if (rest.empty())
                continue;
            const trace::FaultId left = beginFault(faultOfLinks(a, std::move(rest), cut));
            if (end)
                endFaultAt(left, *end);
        }
    }
    refreshLinks();
    return Ok{};
}

} // namespace raft::cluster
