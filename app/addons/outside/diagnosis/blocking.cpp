// SPDX-License-Identifier: MIT
// Nodes that stop answering, and what their stacks show.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/suspicion.h"
#include "raftcore/trace/observe/keyvaluewitness.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace addon::diagnosis {

namespace {

// A handler needs microseconds, and the shim dumps a node's stacks when a call into it has taken 0.4 s.
constexpr Duration longestCall = std::chrono::milliseconds(500);
// The ticker and one handler may meet at the lock at any moment. A third goroutine makes it a queue.
constexpr Count queueLength = 3;

// The oldest call that a node has left unanswered, if it has answered no later one of its kind.
const Rpc* unansweredBy(const Inquiry& inquiry, const NodeId& node, Mark spoke)
{
    // Maelstrom nodes need not answer a request that they ignore, so only total silence counts there.
    const bool mustAnswer = inquiry.evidence.run.knows(raft::trace::Known::Handling);
    const Mark silent = std::max(inquiry.startOf(node, inquiry.end), mustAnswer ? Mark() : spoke);
    for (const Rpc::Kind kind : {Rpc::Kind::Append, Rpc::Kind::Vote, Rpc::Kind::Snapshot}) {
        Rpcs open = inquiry.rpcsWhere([&](const Rpc& rpc) {
            return rpc.to == node && rpc.kind == kind
                && rpc.delivered > std::max(silent, inquiry.ledger.lastUnreadable);
        });
        open.erase(open.begin(), std::find_if(open.rbegin(), open.rend(), [](const Rpc* rpc) {
                                     return bool(rpc->answered);
                                 }).base());
        // The network drops the reply to a call whose link was cut meanwhile.
        if (!open.empty() && inquiry.since(open.front()->delivered) >= threshold::electionRound
            && ((mustAnswer && open.front()->delivered > inquiry.calm) || open.size() >= threshold::repeats))
            return open.front();
    }
    return nullptr;
}

// What a node's stacks showed, unless it has recovered and the test has gone on since.
struct Stacks {
    Stacks(const Inquiry& inquiry, const NodeId& of);
    const Sighting* find(std::string_view what, std::string_view how) const;
    Detection detection(std::vector<Claim> evidence, const Sighting* at) const;

    NodeId node;
    Sightings seen; // the newest first
    const Sighting* waiter = nullptr;
    std::optional<Claim> silence;
    bool isStuck = false, isInSnapshot = false;
};

Stacks::Stacks(const Inquiry& inquiry, const NodeId& of) : node(of)
{
    const auto message = inquiry.ledger.lastMessages.find(node);
    const Mark spoke = message == inquiry.ledger.lastMessages.end() ? Mark() : message->second;
    const Mark from = inquiry.stacksCountFrom(node);
    for (const std::string_view what : {witness::holds, witness::waits, witness::leaks}) {
        std::copy_if(inquiry.all(what).rbegin(), inquiry.all(what).rend(), std::back_inserter(seen),
                     [&](const Sighting* each) { return each->node == node && each->at > from; });
    }
    waiter = find(witness::waits, "lock");
    if (const Rpc* open = unansweredBy(inquiry, node, spoke))
        silence =
            says::unanswered({open->sent.n, inquiry.end.n}, node, open->from, inquiry.since(open->delivered));
    // Stacks are taken before the failure only when a call has hung. The test may also fail soon after the node fell
    // silent, with requests queued up at its lock.
    isStuck = silence || std::ranges::any_of(seen, [&](const Sighting* each) {
                  return each->what == witness::waits && each->detail == "lock" && each->at > spoke
                      && (inquiry.since(each->at) > longestCall
                          || (each->count >= queueLength && each->at.t - spoke.t > longestCall));
              });
    const Sighting* applied = inquiry.latest(witness::apply, node);
    const Sighting* snapshot = inquiry.latest(witness::snapshot, node);
    isInSnapshot = applied != nullptr && snapshot != nullptr && snapshot->at > applied->at;
}

const Sighting* Stacks::find(std::string_view what, std::string_view how) const
{
    const auto found = std::ranges::find_if(
        seen, [&](const Sighting* each) { return each->what == what && each->detail == how; });
    return found == seen.end() ? nullptr : *found;
}

Detection Stacks::detection(std::vector<Claim> evidence, const Sighting* at) const
{
    if (silence)
        evidence.push_back(*silence);
    return {node, std::move(evidence), Bearing::Direct, at != nullptr ? parsePlace(at->text) : std::nullopt};
}

// A cycle of locks takes two goroutines, at different places, that each hold one and want another.
bool hasTwoLockers(const Stacks& stacks)
{
    const Sighting* first = stacks.find(witness::holds, "lock");
    return std::ranges::any_of(stacks.seen, [&](const Sighting* each) {
        return each->what == witness::holds && each->detail == "lock" && each->text != first->text;
    });
}

// Of the goroutines that hold a lock, the one that tells most. The values of `detail` come in that order.
const Sighting* holderIn(const Stacks& stacks)
{
    for (const std::string_view how :
         {"relock", "applyCh", "rpc", "send", "receive", "select", "sleep", "running", "lock"}) {
        // Any node is caught now and then while it computes, or while it waits briefly for a second lock.
        if (how == "lock" && !hasTwoLockers(stacks))
            continue;
        const bool isTelling = how == "relock" || stacks.isStuck
            || (stacks.waiter != nullptr && how != "running" && how != "lock");
        if (const Sighting* holder = stacks.find(witness::holds, how); holder != nullptr && isTelling)
            return holder;
    }
    return nullptr;
}

using StackTest = std::function<Detected(const Stacks&, const Sighting* holder)>;

auto inStacks(StackTest test)
{
    return [test = std::move(test)](const Inquiry& inquiry) -> Detected {
        // If a call into one node is stuck, the others only wait for that one.
        const bool isNamed =
            inquiry.complaint.kind == Complaint::TimedOut && !inquiry.complaint.node.isEmpty();
        for (const NodeId& node : isNamed ? Nodes{inquiry.complaint.node} : inquiry.awaited) {
            const Stacks stacks(inquiry, node);
            if (Detected detected = test(stacks, holderIn(stacks)))
                return detected;
        }
        return std::nullopt;
    };
}

auto holding(std::string_view how, const ClaimKind<NodeId, std::string>& claim)
{
    return inStacks([how, &claim](const Stacks& stacks, const Sighting* holder) -> Detected {
        if (holder == nullptr || holder->detail != how)
            return std::nullopt;
        return stacks.detection({claim({holder->at.n}, stacks.node, holder->text)}, holder);
    });
}

// A service that is inside Snapshot() cannot receive, so a blocked send is on applyCh, whatever the channel is called.
bool sendsOnApplyCh(const Stacks& stacks, const Sighting& holder)
{
    return holder.detail == "applyCh" || (holder.detail == "send" && stacks.isInSnapshot);
}

Detected detectLockedApply(const Stacks& stacks, const Sighting* holder)
{
    if (holder == nullptr || !sendsOnApplyCh(stacks, *holder))
        return std::nullopt;
    return stacks.detection({says::holdsAndSends({holder->at.n}, stacks.node, holder->text)}, holder);
}

Detected detectLockedWait(const Stacks& stacks, const Sighting* holder)
{
    constexpr std::array<std::string_view, 4> waits{"send", "receive", "select", "sleep"};
    if (holder == nullptr || !std::ranges::contains(waits, holder->detail) || sendsOnApplyCh(stacks, *holder))
        return std::nullopt;
    Detection detection =
        stacks.detection({says::holdsAndWaits({holder->at.n}, stacks.node, holder->text)}, holder);
    detection.bearing = weakIf(!stacks.isStuck); // one sample does not show that the wait is long
    return detection;
}

Detected detectLeakedLock(const Stacks& stacks, const Sighting* holder)
{
    if (holder != nullptr || !stacks.isStuck || stacks.waiter == nullptr)
        return std::nullopt;
    Detection detection{stacks.node, {}};
    std::set<std::string_view> places;
    for (const Sighting* leak : stacks.seen) {
        if (leak->what != witness::leaks || !places.insert(leak->text).second)
            continue;
        detection.evidence.push_back(says::mayKeepLock({leak->at.n}, leak->text));
        detection.place = parsePlace(leak->text);
    }
    // Most waiters are victims, so none is the place.
    if (places.empty())
        detection.evidence.push_back(
            says::waitsForLock({stacks.waiter->at.n}, stacks.node, stacks.waiter->text));
    if (stacks.silence)
        detection.evidence.push_back(*stacks.silence);
    return detection;
}

Detected detectBlockedHandler(const Stacks& stacks, const Sighting* holder)
{
    const Sighting* sender = stacks.find(witness::waits, "send");
    if (holder != nullptr || !stacks.silence || stacks.waiter != nullptr || sender == nullptr)
        return std::nullopt;
    return stacks.detection({says::waitsToSend({sender->at.n}, stacks.node, sender->text)}, sender);
}

Detected detectSilentNode(const Stacks& stacks, const Sighting* holder)
{
    if (holder != nullptr || !stacks.silence || stacks.waiter != nullptr
        || stacks.find(witness::waits, "send") != nullptr)
        return std::nullopt;
    return stacks.detection({}, nullptr);
}

Detected detectBlockedMake(const Inquiry& inquiry)
{
    const Sighting* making = inquiry.latest(witness::waits, {}, [&](const Sighting& seen) {
        return seen.detail == "make" && seen.at > inquiry.startOf(seen.node, inquiry.end)
            && (!isRunning(inquiry.evidence.state.node(seen.node))
                || inquiry.since(seen.at) < threshold::scheduling);
    });
    if (making == nullptr)
        return std::nullopt;
    return {{making->node,
             {says::isInMake({making->at.n}, making->node, making->text)},
             Bearing::Direct,
             parsePlace(making->text)}};
}

// Each wait of a Raft tester has a limit, and a call into a running node that hangs leaves stacks. So a tester that
// falls silent without them is in a call that stops or starts a node. The clerks of a service wait without a limit.
Detected detectSilentTester(const Inquiry& inquiry)
{
    Mark last = inquiry.calm;
    for (const std::string_view what : {witness::start, witness::refusal, witness::leads, witness::follows,
                                        witness::holds, witness::waits}) {
        if (const Sighting* seen = inquiry.latest(what))
            last = std::max(last, seen->at);
    }
    const auto down = inquiry.evidence.state.nodes
        | std::views::filter([&](const raft::trace::NodeState& node) { return !isRunning(&node); })
        | std::views::transform(&raft::trace::NodeState::id) | std::ranges::to<Nodes>();
    if (down.empty() || inquiry.since(last) < 2 * threshold::longestWait
        || !inquiry.evidence.run.knows(raft::trace::Known::Applies) || !inquiry.all(witness::answer).empty()
        || !inquiry.all(witness::clerkReturn).empty())
        return std::nullopt;
    return {{.node = {},
             .evidence = {says::leftDown({last.n, inquiry.end.n}, down, inquiry.since(last))},
             .text = Tr::tr("Make or Kill() does not return. Neither may send on applyCh, or wait for a "
                            "goroutine that does.")}};
}

} // namespace

Examiners blockingExaminers()
{
    return {
        {standstill, as("restart-blocked", detectBlockedMake)},
        {{Complaint::TimedOut}, as("restart-blocked", detectSilentTester)},
        {standstill, as("lock-taken-twice", holding("relock", says::relocks))},
        {standstill, as("lock-held-during-apply", inStacks(detectLockedApply))},
        {standstill, as("lock-held-during-rpc", holding("rpc", says::holdsAndCalls))},
        {standstill, as("lock-held-while-waiting", inStacks(detectLockedWait))},
        {standstill, as("lock-order", holding("lock", says::holdsAndLocks))},
        {standstill, as("endless-loop", holding("running", says::holdsAndRuns))},
        {standstill, as("lock-never-released", inStacks(detectLeakedLock))},
        {standstill, as("handler-blocked", inStacks(detectBlockedHandler))},
        {standstill, as("stopped-answering", inStacks(detectSilentNode))},
    };
}

} // namespace addon::diagnosis
