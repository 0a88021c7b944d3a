// SPDX-License-Identifier: MIT
// Nodes that stop answering, and what their stacks show.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>
#include <array>

namespace ui::why {

namespace {

// The calls that a node has left unanswered for a second or more, if it has answered no later one of their kind.
Rpcs unansweredBy(const Inquiry& inquiry, const raft::NodeId& node)
{
    constexpr raft::Duration patience{1'000'000};
    const Mark started = inquiry.startOf(node);
    // Maelstrom nodes need not answer a request that they ignore, so only total silence counts there.
    const bool mustAnswer = inquiry.evidence.run.knows(raft::trace::Known::Handling);
    const auto spoke = inquiry.ledger.lastWords.find(node);
    const Mark silent = mustAnswer || spoke == inquiry.ledger.lastWords.end() ? started : spoke->second;
    Rpcs longest;
    for (const Rpc::Kind kind : {Rpc::Kind::Append, Rpc::Kind::Vote, Rpc::Kind::Snapshot}) {
        Rpcs open = inquiry.rpcsWhere(
            [&](const Rpc& rpc) { return rpc.to == node && rpc.kind == kind && rpc.delivered > silent; });
        open.erase(open.begin(), std::find_if(open.rbegin(), open.rend(), [](const Rpc* rpc) {
                                     return bool(rpc->answered);
                                 }).base());
        // The network drops the reply to a call whose link was cut meanwhile.
        const bool isSure = !open.empty() && inquiry.since(open.front()->delivered) >= patience
            && ((mustAnswer && open.front()->delivered > inquiry.calm) || open.size() >= 5);
        if (isSure && open.size() > longest.size())
            longest = open;
    }
    return longest;
}

// What the newest dump of a node's stacks showed, unless the node has recovered and the test has gone on since.
std::vector<const Sighting*> stacksOf(const Inquiry& inquiry, const raft::NodeId& node, std::string_view what)
{
    const auto spoke = inquiry.ledger.lastWords.find(node);
    const Mark from =
        std::max(inquiry.startOf(node),
                 spoke == inquiry.ledger.lastWords.end() ? Mark() : std::min(spoke->second, inquiry.calm));
    std::vector<const Sighting*> found;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        if (seen.node == node && seen.what == what && seen.at > from)
            found.insert(found.begin(), &seen);
    }
    return found;
}

const Sighting* blockedBy(const std::vector<const Sighting*>& stacks, std::string_view how)
{
    const auto found = std::ranges::find(stacks, how, &Sighting::detail);
    return found == stacks.end() ? nullptr : *found;
}

bool suspectHolder(Inquiry& inquiry, const raft::NodeId& node, const Sighting* waiter, bool isStuck)
{
    struct Blocking {
        std::string_view how, code;
        Text sign;
    };
    const Text waits = Tr::tr("%1 holds its lock at %2 while it waits for a channel or a timer.");
    const std::array<Blocking, 9> blockings{{
        {"relock", "lock-taken-twice", Tr::tr("%1 waits at %2 for a lock that the same goroutine holds.")},
        {"applyCh", "lock-held-during-apply", Tr::tr("%1 holds its lock at %2 while it sends on applyCh.")},
        {"rpc", "lock-held-during-rpc", Tr::tr("%1 holds its lock at %2 while it waits for a reply.")},
        {"send", "lock-held-while-waiting", waits},
        {"receive", "lock-held-while-waiting", waits},
        {"select", "lock-held-while-waiting", waits},
        {"sleep", "lock-held-while-waiting", waits},
        {"lock", "lock-order", Tr::tr("%1 holds one lock at %2 while it waits for another.")},
        {"running", "endless-loop", Tr::tr("%1 holds its lock and keeps running at %2.")},
    }};
    const std::vector<const Sighting*> holders = stacksOf(inquiry, node, raft::trace::witness::holds);
    for (const Blocking& blocking : blockings) {
        const Sighting* holder = blockedBy(holders, blocking.how);
        // Any node is caught now and then while it computes, or while it waits briefly for a second lock.
        const bool isTelling = blocking.how == "relock" || isStuck
            || (waiter != nullptr && blocking.how != "running" && blocking.how != "lock");
        if (holder == nullptr || !isTelling)
            continue;
        Text sign = blocking.sign.arg(text::of(node), text::plain(holder->text));
        if (waiter != nullptr)
            addSentence(sign,
                        Tr::tr("Another goroutine waits for the lock at %1.").arg(text::plain(waiter->text)));
        inquiry.suspect(blocking.code, node, {holder->at.n, waiter != nullptr ? waiter->at.n : 0}, sign);
        return true;
    }
    return false;
}

bool inquireNode(Inquiry& inquiry, const raft::NodeId& node)
{
    namespace witness = raft::trace::witness;
    const Text who = text::of(node);
    const Rpcs open = unansweredBy(inquiry, node);
    const std::vector<const Sighting*> waiting = stacksOf(inquiry, node, witness::waits);
    // A service that waits in Snapshot() cannot receive from applyCh, so that waiter closes a cycle.
    const auto service = std::ranges::find_if(waiting, [](const Sighting* seen) {
        return seen->detail == "lock" && seen->text.ends_with(" Snapshot");
    });
    const Sighting* waiter = service != waiting.end() ? *service : blockedBy(waiting, "lock");
    // Stacks are taken before the failure only when a call into the node has hung.
    const auto spoke = inquiry.ledger.lastWords.find(node);
    const bool hasHung = waiter != nullptr && std::ranges::any_of(waiting, [&](const Sighting* seen) {
                             return seen->detail == "lock"
                                 && inquiry.since(seen->at) > raft::Duration(500'000)
                                 && (spoke == inquiry.ledger.lastWords.end() || spoke->second < seen->at);
                         });
    // The test may also fail soon after the node fell silent, with requests queued up at its lock.
    const bool hasQueue =
        spoke != inquiry.ledger.lastWords.end() && std::ranges::any_of(waiting, [&](const Sighting* seen) {
            return seen->detail == "lock" && seen->count >= 3
                && seen->at.t - spoke->second.t > raft::Duration(500'000);
        });
    const bool isStuck = !open.empty() || hasHung || hasQueue;
    if (!open.empty())
        inquiry.miss(Tr::tr("%1 stopped answering at %2. Requests that reached it and got no reply: %3.")
                         .arg(who, text::clock(open.front()->delivered.t), text::of(open.size())));
    if (suspectHolder(inquiry, node, waiter, isStuck)) {
        inquiry.miss(Tr::tr("%1 could not work, because its lock was not free.").arg(who));
        return true;
    }
    if (!isStuck)
        return false;
    inquiry.miss(Tr::tr("%1 could not work, because its lock was not free.").arg(who));
    const Sighting* sender = blockedBy(waiting, "send");
    if (waiter != nullptr) {
        Text sign = Tr::tr("%1 waits for its lock at %2, and no goroutine is using it.")
                        .arg(who, text::plain(waiter->text));
        const std::vector<const Sighting*> leaks = stacksOf(inquiry, node, witness::leaks);
        TextList places;
        for (const Sighting* leak : leaks) {
            if (const Text place = text::plain(leak->text); std::ranges::count(places, place) == 0)
                places.push_back(place);
        }
        if (!places.empty())
            addSentence(
                sign, Tr::tr("A function can return without unlocking at %1.").arg(Text::join(places, "; ")));
        inquiry.suspect("lock-never-released", node, {waiter->at.n}, sign);
    } else if (sender != nullptr) {
        inquiry.suspect("handler-blocked", node, {sender->at.n},
                        Tr::tr("%1 sends on a channel at %2, and nothing receives from it.")
                            .arg(who, text::plain(sender->text)));
    } else {
        inquiry.suspect("stopped-answering", node, {open.front()->delivered.n, open.back()->delivered.n},
                        Tr::tr("%1 has left a request from %2 unanswered for %3.")
                            .arg(who, text::of(open.front()->from),
                                 text::duration(inquiry.since(open.front()->delivered))));
    }
    return true;
}

} // namespace

bool inquireBlocking(Inquiry& inquiry)
{
    bool isFound = false;
    for (const raft::trace::NodeState& node : inquiry.evidence.state.nodes)
        isFound = (isRunning(&node) && inquireNode(inquiry, node.id)) || isFound;
    return isFound;
}

} // namespace ui::why
