// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/facts.h"

#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/keyvalue.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/stateplace.h"
#include "raftcore/analysis/narration/probetext.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace addon::diagnosis {

namespace {

// These limits keep a whole diagnosis on one screen. The window shows the rest at each fact's event.
constexpr std::size_t maxPlaces = 5, maxSpans = 5, maxWrites = 3, maxClerks = 2, maxReplies = 2;

// The end of a path, as in "…, raft.go:371-373, 377, log.go:20".
std::string linesOf(const probed::Path& path)
{
    std::vector<probed::Path::Span> spans;
    for (const probed::Path::Span& span : path.spans) {
        const bool continues = !spans.empty() && spans.back().file == span.file
            && (span.from == spans.back().to || span.from == spans.back().to + 1);
        if (continues)
            spans.back().to = span.to;
        else
            spans.push_back(span);
    }
    std::string lines = spans.size() > maxSpans ? "…" : "", file;
    for (const probed::Path::Span& span : std::span(spans).last(std::min(spans.size(), maxSpans))) {
        lines += lines.empty() ? "" : ", ";
        lines += std::exchange(file, span.file) == span.file ? "" : span.file + ':';
        lines += std::to_string(span.from) + (span.to > span.from ? '-' + std::to_string(span.to) : "");
    }
    return lines;
}

std::optional<probed::Path> pathIn(const Sighting& report)
{
    const auto path = probed::parsePath(report.detail);
    return path && !path->spans.empty() ? path : std::nullopt;
}

std::string nameOf(const ClerkCall& call)
{
    constexpr std::array names{"Get", "Put", "Append"};
    return names.at(static_cast<std::size_t>(call.kind));
}

class FactList {
public:
    explicit FactList(const Inquiry& inquiry) : m_inquiry(inquiry), m_history(StateHistory::of(inquiry)) { }

    void addStandstill(const NodeId& node);
    void addNamedNode(const NodeId& node);
    void addCrash(const NodeId& node);
    void addDivergence();
    void addWrongResult();

    std::vector<Claim> claims;

private:
    Sightings stacksAround(const NodeId& stuck) const;
    Sightings stacksOnlyOf(const NodeId& node) const;
    void addStacks(const Sightings& stacks);
    Sightings lastStacksOf(const NodeId& node) const;
    void addVariables(const NodeId& node);
    void addLastStep(const NodeId& node);
    void addLastWrites(const NodeId& node);
    const Rpc* requestBeforeEarlyApply(const Sighting& applied) const;
    std::optional<std::string> commandOf(const Rpc& request, Index index) const;
    const Rpc* partingRequest(const Sighting& first, const Sighting& second) const;
    void addRequest(const Rpc& request);
    void addCall(const ClerkHistory& clerks, const ClerkCall& call, std::size_t replies);

    const Inquiry& m_inquiry;
    const StateHistory& m_history;
};

// ------------------------------------------------------------ a standstill

void FactList::addStandstill(const NodeId& node)
{
    const ClerkHistory clerks(m_inquiry);
    const std::vector<const ClerkCall*> hung = clerks.hungCalls();
    for (const ClerkCall* call : hung | std::views::take(maxClerks)) {
        claims.push_back(says::clerkWaits({call->called.n, m_inquiry.end.n}, nameOf(*call), keyOf(*call),
                                          m_inquiry.since(call->called)));
        addCall(clerks, *call, maxReplies);
    }
    addStacks(stacksAround(node));
    addLastStep(node);
    addVariables(node);
}

// The tester has said which node failed, so the others are healthy.
void FactList::addNamedNode(const NodeId& node)
{
    const Mark end = m_inquiry.end, started = m_inquiry.startOf(node, end);
    const Sighting* snapshot = m_inquiry.snapshotOf(node, end);
    if (snapshot != nullptr)
        claims.push_back(toldSnapshot(*snapshot));
    if (const Sighting* applied = m_inquiry.latest(witness::apply, node))
        claims.push_back(toldApply(*applied));
    const Sighting* read = m_inquiry.latest(witness::restore, node);
    if (snapshot != nullptr && snapshot->at < started && read != nullptr && read->at > started)
        claims.push_back(says::readSnapshot({read->at.n}, node, {snapshotSizeOf(*read)}));
    else if (started && m_inquiry.startOf(node, {started.n - 1, started.t}))
        claims.push_back(says::restarted({started.n}, node));
    std::ranges::stable_sort(claims, {}, [](const Claim& claim) { return claim.events.front(); });
    addStacks(stacksOnlyOf(node));
    addLastStep(node);
    addVariables(node);
}

// The node's latest dump, unless it has recovered since and the test has gone on. That of no node is the service's.
Sightings FactList::lastStacksOf(const NodeId& node) const
{
    const Mark from = node.isEmpty() ? Mark() : m_inquiry.stacksCountFrom(node);
    Sightings stacks;
    for (const Sighting& seen : m_inquiry.ledger.sightings) {
        if (seen.node != node || seen.at <= from
            || (seen.what != witness::holds && seen.what != witness::waits))
            continue;
        if (!stacks.empty() && seen.at.t - stacks.back()->at.t > threshold::fewHeartbeats)
            stacks.clear();
        stacks.push_back(&seen);
    }
    return stacks;
}

// A healthy node also waits for timers, conditions and replies, so those ways of waiting count only at the stuck node.
Sightings FactList::stacksAround(const NodeId& stuck) const
{
    const auto isUsual = [](const Sighting* seen) {
        constexpr std::array<std::string_view, 5> usual{"cond", "receive", "select", "sleep", "rpc"};
        return seen->what != witness::holds && std::ranges::contains(usual, seen->detail);
    };
    Sightings stacks = lastStacksOf({});
    for (const NodeId& node : m_inquiry.evidence.store.header().nodes)
        std::ranges::copy(lastStacksOf(node), std::back_inserter(stacks));
    std::erase_if(stacks, [&](const Sighting* seen) {
        return isUsual(seen) && !stuck.isEmpty() && !seen->node.isEmpty() && seen->node != stuck;
    });
    std::ranges::stable_sort(stacks, {}, [&](const Sighting* seen) {
        return std::tuple(seen->what != witness::holds, isUsual(seen), !seen->node.isEmpty(),
                          seen->node != stuck);
    });
    return stacks;
}

// A goroutine is healthy if one of another node waits in the same place and way, without a lock.
Sightings FactList::stacksOnlyOf(const NodeId& node) const
{
    Sightings stacks = lastStacksOf(node);
    for (const NodeId& other : m_inquiry.evidence.store.header().nodes) {
        for (const Sighting* healthy : other == node ? Sightings() : lastStacksOf(other)) {
            std::erase_if(stacks, [&](const Sighting* seen) {
                return seen->what == witness::waits && seen->detail != "lock" && seen->text == healthy->text
                    && seen->detail == healthy->detail;
            });
        }
    }
    return stacks;
}

// All nodes run the same code, so a place is listed only for the first of them that has a goroutine there.
void FactList::addStacks(const Sightings& stacks)
{
    std::set<std::string> told;
    const auto add = [&](const std::string& place, Claim claim) {
        if (told.size() < maxPlaces && told.insert(place).second)
            claims.push_back(std::move(claim));
    };
    const std::deque<Sighting>& all = m_inquiry.ledger.sightings;
    for (const Sighting* stack : stacks) {
        const Events events{stack->at.n};
        const std::string place = stack->text + ' ' + stack->detail;
        const auto next = std::ranges::upper_bound(all, stack->at, {}, &Sighting::at);
        auto turn = next;
        for (; stack->detail != "running" && turn != all.end() && turn->what == witness::ran; ++turn) {
            if (const auto path = pathIn(*turn))
                add(place + ' ' + path->function,
                    says::waitsAfter({turn->at.n, stack->at.n}, stack->node, stack->text, stack->detail,
                                     Duration(static_cast<std::int64_t>(turn->index.value())), path->function,
                                     linesOf(*path)));
        }
        if (stack->node.isEmpty())
            add(place, says::goroutinesWait(events, stack->count, stack->text, stack->detail));
        else if (stack->detail == "running")
            add(place, says::runsAt(events, stack->node, stack->text));
        else if (turn == next)
            add(place, says::waitsAt(events, stack->node, stack->text, stack->detail));
    }
}

void FactList::addLastStep(const NodeId& node)
{
    const Sighting* last = nullptr;
    for (const std::string_view what : {witness::state, witness::made, witness::handled, witness::replied}) {
        const Sighting* report = m_inquiry.latest(
            what, node, [&](const Sighting& seen) { return seen.at <= m_inquiry.end && pathIn(seen); });
        last = report != nullptr && (last == nullptr || report->at > last->at) ? report : last;
    }
    if (const auto path = last != nullptr ? pathIn(*last) : std::nullopt)
        claims.push_back(
            says::lastRan({last->at.n, m_inquiry.end.n}, last->node, path->function, linesOf(*path)));
}

// A variable that the run contradicts is left out, because the probes may have misread it.
void FactList::addVariables(const NodeId& node)
{
    const ProbedState* state = m_history.at(node, m_inquiry.end.n);
    if (state == nullptr)
        return;
    std::string values;
    for (const Variable variable : probed::variables) {
        const bool isOfLog = variable == Variable::Log || variable == Variable::Snapshot;
        const Variable judged = !isOfLog ? variable
            : state->base().isZero()     ? Variable::Log
                                         : Variable::Snapshot;
        const Text value = probetext::value(*state, variable);
        if (value.isEmpty() || m_history.doubts(judged)
            || (variable == Variable::Snapshot && state->base().isZero()))
            continue;
        values += values.empty() ? "" : ", ";
        values += variable == Variable::Log ? "lastLogIndex" : probed::nameOf(variable);
        values += " = " + value.toStdString();
    }
    if (!values.empty())
        claims.push_back(says::hadVariables({state->seen->at.n, m_inquiry.end.n}, node, values));
}

// ------------------------------------------------------------ a crash

// Go does not say which node has crashed, so only a finding can single one out.
void FactList::addCrash(const NodeId& node)
{
    if (node.isEmpty()) {
        for (const NodeId& each : m_inquiry.awaited)
            addVariables(each);
        return;
    }
    const Mark started = m_inquiry.startOf(node, m_inquiry.end);
    if (started && m_inquiry.startOf(node, {started.n - 1, started.t}))
        claims.push_back(says::restarted({started.n}, node));
    if (const Sighting* snapshot = m_inquiry.snapshotOf(node, m_inquiry.end))
        claims.push_back(toldSnapshot(*snapshot));
    if (const Rpc* request = m_inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.to == node && rpc.delivered && m_inquiry.since(rpc.delivered) < threshold::scheduling;
        }))
        claims.push_back(toldRequest(*request));
    addLastWrites(node);
    addLastStep(node);
    std::ranges::stable_sort(claims, {}, [](const Claim& claim) { return claim.events.front(); });
    addVariables(node);
}

void FactList::addLastWrites(const NodeId& node)
{
    std::vector<Whereabouts> writes;
    for (const Variable variable : probed::variables) {
        const Whereabouts write = writerOf(m_history.at(node, m_inquiry.end.n), variable);
        if (write.report != nullptr && !m_history.nameOf(variable).empty())
            writes.push_back(write);
    }
    std::ranges::stable_sort(writes, std::greater(), [](const Whereabouts& each) { return each.report->at; });
    for (const Whereabouts& write : writes | std::views::take(maxWrites))
        tellPlace(m_history, write, claims);
}

// ------------------------------------------------------------ nodes that diverge

void FactList::addDivergence()
{
    const Violation* disputed = m_inquiry.firstViolation("applied-different-commands");
    std::map<Index, const Sighting*> firsts;
    for (const Sighting* second : m_inquiry.all(witness::apply)) {
        const Sighting* first = firsts.try_emplace(second->index, second).first->second;
        const bool counts = disputed != nullptr ? second->index == disputed->index
                                                : m_inquiry.complaint.kind == Complaint::DifferentCommands;
        if (!counts || first->text == second->text)
            continue;
        const Rpc* request = partingRequest(*first, *second);
        const bool isLater = request != nullptr && request->sent > first->at;
        if (request != nullptr && !isLater)
            addRequest(*request);
        claims.push_back(toldApply(*first));
        if (isLater)
            addRequest(*request);
        return claims.push_back(toldApply(*second));
    }
    // The logs differ, although no node has applied that yet. A Maelstrom node does not show what it applies.
    if (const Violation* mismatch = m_inquiry.firstViolation("accepted-despite-mismatch")) {
        if (const Rpc* request =
                m_inquiry.lastRpc([&](const Rpc& rpc) { return rpc.answered == mismatch->at; }))
            addRequest(*request);
    }
}

// The last request that a follower accepted, if it then applied an entry that no leader had announced to it as committed.
const Rpc* FactList::requestBeforeEarlyApply(const Sighting& applied) const
{
    const auto isEarlier = [&](const Rpc& rpc) {
        return rpc.to == applied.node && rpc.delivered && rpc.delivered < applied.at;
    };
    const Rpc* last = m_inquiry.lastRpc([&](const Rpc& rpc) {
        return !rpc.isBallot()
            && ((isEarlier(rpc) && rpc.isAccepted) || (rpc.from == applied.node && rpc.sent < applied.at));
    });
    const bool wasAnnounced = !m_inquiry.knowsLeaderCommit() || m_inquiry.lastRpc([&](const Rpc& rpc) {
        return isEarlier(rpc) && rpc.commit >= applied.index;
    }) != nullptr;
    return last != nullptr && last->to == applied.node && !wasAnnounced ? last : nullptr;
}

// The command at an index of a leader's log, as far as its requests or its applies show it.
std::optional<std::string> FactList::commandOf(const Rpc& request, Index index) const
{
    const Rpcs& sent = m_inquiry.requestsOf(request.from, request.term);
    const auto carrier = std::ranges::find_if(sent, [&](const Rpc* rpc) { return rpc->carries(index); });
    const auto event = carrier != sent.end() ? m_inquiry.evidence.event((*carrier)->sent.n) : std::nullopt;
    const auto* packet = event ? std::get_if<raft::trace::PacketSent>(&event->body) : nullptr;
    if (const auto* append = packet != nullptr ? std::get_if<raft::AppendEntries>(&packet->msg) : nullptr) {
        const std::uint64_t position = index.value() - append->prevLogIndex.value() - 1;
        if (position < append->entries.size())
            return append->entries[position]->data;
    }
    const Sighting* applied = m_inquiry.latest(witness::apply, request.from,
                                               [&](const Sighting& seen) { return seen.index == index; });
    return applied != nullptr ? std::optional(applied->text) : std::nullopt;
}

// The first request that a node acted on although its leader had another command at this index than the node applied.
// If each node followed its leader, it is the first request that spread the second command.
const Rpc* FactList::partingRequest(const Sighting& first, const Sighting& second) const
{
    for (const Sighting* applied : {&first, &second}) {
        if (const Rpc* request = requestBeforeEarlyApply(*applied))
            return request;
    }
    const Index index = first.index;
    const Rpcs requests = m_inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.answered && rpc.delivered < second.at
            && std::max(rpc.last.index, rpc.commit) >= index;
    });
    std::map<std::pair<NodeId, Term>, std::optional<std::string>> commands;
    for (const Rpc* rpc : requests) {
        if (!commands.contains({rpc->from, rpc->term}))
            commands[{rpc->from, rpc->term}] = commandOf(*rpc, index);
    }
    const auto stores = [&](const Rpc* rpc, const Sighting& applied) {
        return rpc->isAccepted && rpc->carries(index) && commands[{rpc->from, rpc->term}] == applied.text;
    };
    Rpcs parting;
    for (const Sighting* applied : m_inquiry.all(witness::apply)) {
        const Rpc* found = nullptr;
        for (const Rpc* rpc : applied->index == index ? requests : Rpcs()) {
            const std::optional<std::string>& command = commands[{rpc->from, rpc->term}];
            if (rpc->to != applied->node || !command)
                continue;
            const bool isBefore = rpc->delivered < applied->at;
            // A handler may raise commitIndex and then reject the request. The node then applies at once.
            const bool acts = isBefore
                ? rpc->isAccepted || applied->at.t - rpc->delivered.t < threshold::crossing
                : rpc->isAccepted && rpc->carries(index);
            if (isBefore && stores(rpc, *applied)) // It has rightly replaced what the node had before.
                found = nullptr;
            else if (found == nullptr && acts && *command != applied->text)
                found = rpc;
        }
        if (found != nullptr)
            parting.push_back(found);
    }
    if (!parting.empty())
        return std::ranges::min(parting, {}, &Rpc::delivered);
    const auto spreading =
        std::ranges::find_if(requests, [&](const Rpc* rpc) { return stores(rpc, second); });
    return spreading != requests.end() ? *spreading : nullptr;
}

void FactList::addRequest(const Rpc& request)
{
    claims.push_back(toldRequest(request));
    if (request.isAccepted && m_inquiry.knowsLeaderCommit())
        claims.push_back(
            says::acceptedUpTo({request.answered.n}, request.to, request.commit, request.last.index));
    else if (request.isMismatch())
        claims.push_back(says::rejected({request.answered.n}, request.to, request.previous.index));
    const Handling* handling = m_history.handlingOf(request);
    if (const auto path = handling != nullptr ? pathIn(*handling->handled) : std::nullopt)
        claims.push_back(says::handledOn({handling->handled->at.n, request.sent.n}, request.to, request.from,
                                         path->function, linesOf(*path)));
}

// ------------------------------------------------------------ a wrong result

// If the calls show no wrong Get, the tester has objected to the last call that returned.
void FactList::addWrongResult()
{
    constexpr std::size_t maxEarlierCalls = 2;
    const ClerkHistory clerks(m_inquiry);
    const std::optional<WrongRead> wrong = clerks.firstWrongRead();
    std::vector<const ClerkCall*> calls;
    for (const ClerkCall& call : clerks.calls()) {
        if (call.returned && (!wrong || call.returned <= wrong->read->returned))
            calls.push_back(&call);
    }
    if (calls.empty())
        return;
    std::ranges::sort(calls, {}, &ClerkCall::returned);
    const ClerkCall *last = calls.back(), *write = wrong ? wrong->write : nullptr;
    std::erase_if(calls, [&](const ClerkCall* call) { return call->key != last->key; });
    for (std::size_t k = 0; k < calls.size(); ++k) {
        if (calls[k] == last || calls[k] == write)
            addCall(clerks, *calls[k], maxReplies);
        else if (k + maxEarlierCalls + 1 >= calls.size())
            addCall(clerks, *calls[k], 1);
    }
    if (wrong)
        claims.push_back(toldWrongRead(*wrong));
}

void FactList::addCall(const ClerkHistory& clerks, const ClerkCall& call, std::size_t replies)
{
    const Sightings last = clerks.lastRepliesTo(call);
    for (const Sighting* reply : last | std::views::take(replies) | std::views::reverse) {
        if (const Claim claim = toldAnswer(*reply); !std::ranges::contains(claims, claim))
            claims.push_back(claim);
    }
    const Events events{call.returned.n};
    if (!call.returned)
        return;
    if (call.kind == ClerkCall::Kind::Get)
        claims.push_back(says::getEnded(events, keyOf(call), {call.value}));
    else if (call.error.empty())
        claims.push_back(says::writeEnded(events, nameOf(call), keyOf(call), {call.value}));
    else
        claims.push_back(
            says::putEnded(events, keyOf(call), {call.value}, call.version, std::string(call.error)));
}

} // namespace

std::vector<Claim> factsOf(const Inquiry& inquiry, const NodeId& node)
{
    const Complaint::Kind kind = inquiry.complaint.kind;
    const bool isVague =
        Complaints{Complaint::NoVerdict, Complaint::Expectation, Complaint::Unknown}.has(kind);
    FactList facts(inquiry);
    if (kind == Complaint::Crash)
        facts.addCrash(node);
    else if (kind == Complaint::WrongResult
             || (kind == Complaint::Unknown && ClerkHistory(inquiry).firstWrongRead()))
        facts.addWrongResult();
    else if (!standstill.has(kind) || isVague)
        facts.addDivergence();
    if (facts.claims.empty() && !inquiry.complaint.node.isEmpty() && standstill.has(kind))
        facts.addNamedNode(inquiry.complaint.node);
    else if (facts.claims.empty() && standstill.has(kind))
        facts.addStandstill(node);
    return std::move(facts.claims);
}

} // namespace addon::diagnosis
