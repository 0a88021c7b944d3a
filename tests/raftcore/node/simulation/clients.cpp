// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/clients.h"

#include "raftcore/analysis/check/linearizability.h"

namespace raft::simulation {

std::string outcomeOf(const Answer& answer)
{
    const auto* rejected = std::get_if<RequestRejected>(&answer);
    if (rejected == nullptr)
        return "ok";
    const auto* members = std::get_if<why::BadMembers>(&rejected->reason);
    return std::string(codeOf(rejected->reason)) + (members != nullptr ? ": " + members->detail : "");
}

Clients::Clients(World& world, const std::vector<Host*>& members, Fail fail)
    : m_world(world)
    , m_members(members)
    , m_fail(std::move(fail))
    , m_answers(world, [this](const std::string& text) { noteLoss(text); })
    , m_order([this](const std::string& text) { noteLoss(text); })
{
    world.watchAppend = [this](Host& host, const AppendRequest& append, World::Answered answered) {
        return m_answers.watch(host, append, m_order.watch(host, append, std::move(answered)));
    };
    world.applied = [this](const Host& host, Index index, const Entry& entry, std::uint64_t stateHash) {
        // At its start, a node applies again what it knew to be committed, even if the operator has given that up.
        const bool isFirst = m_everApplied.emplace(index, entry.term, entry.data).second;
        if (!isFirst && !host.status().isRunning)
            return;
        m_order.see(host.cluster, entry.data, index);
        const std::pair applied(entry.term, entry.data);
        if (m_applied.try_emplace({host.cluster, index}, applied).first->second != applied)
            noteLoss(host.id().toString() + " applied another entry at index "
                     + std::to_string(index.value()));
        // No two of these writes are equal, so only nodes that serve together apply the same one.
        if (entry.data.starts_with("set k")
            && m_states.try_emplace({index, entry.data}, stateHash).first->second != stateHash)
            m_fail(host.id().toString() + " serves with another state at index "
                   + std::to_string(index.value()));
        if (entry.data.starts_with("set k") && m_places.try_emplace(entry.data, index).first->second != index)
            noteLoss("a write is in the log twice, again at index " + std::to_string(index.value()));
    };
    keepAsking();
}

void Clients::beginLog(PlainList::Keeps keeps)
{
    m_keeps = keeps;
    m_log = std::make_shared<LogClient>(m_world, keeps, [this](const std::string& text) { noteLoss(text); });
}

void Clients::noteLoss(const std::string& text)
{
    if (!m_expectsLoss)
        m_fail(text);
    else if (m_firstLoss.empty())
        m_firstLoss = text;
}

void Clients::keepAsking()
{
    Dice& dice = m_world.dice;
    m_world.at(m_world.now() + dice.between(1ms, 80ms), [this] { keepAsking(); });
    if (!m_isBusy || m_members.empty())
        return;
    Host& at = *dice.pick(m_members);
    if (m_keeps == PlainList::Keeps::Everything || dice.oneIn(2))
        m_log->askSomething(*dice.pick(m_members));
    if (m_keeps == PlainList::Keeps::Everything && !dice.oneIn(4))
        return;
    if (m_keys.empty() || dice.oneIn(2)) {
        write(at, dice.oneIn(30) ? 3'000 : 0);
        return;
    }
    // The search for an order takes exponential time in the number of concurrent operations on a key.
    constexpr std::ptrdiff_t maxConcurrent = 10;
    const std::string key = anyKey();
    const auto isOpen = [&key](const auto& each) {
        return !each.second.isAnswered && each.second.key == key;
    };
    if (std::ranges::count_if(m_history, isOpen) < maxConcurrent)
        ask(at, "get " + key, dice.pick(std::array{ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Log}));
}

// Mostly a recent one.
std::string Clients::anyKey()
{
    Dice& dice = m_world.dice;
    return dice.oneIn(4) ? dice.pick(m_keys)
                         : m_keys[m_keys.size() - 1 - dice.below(std::min<std::size_t>(2, m_keys.size()))];
}

// Each key gets only a few writes, so a lost one is rarely covered by a later one.
std::shared_ptr<std::string> Clients::write(Host& at, std::size_t bytes)
{
    const std::string value = std::to_string(m_events) + std::string(bytes, 'v');
    if (m_keys.empty() || ++m_writes % 4 == 0)
        m_keys.push_back('k' + std::to_string(m_events));
    return ask(at, "set " + m_keys.back() + ' ' + value, std::nullopt);
}

std::shared_ptr<std::string> Clients::ask(Host& at, const std::string& command, std::optional<ReadMode> mode)
{
    const std::uint64_t call = ++m_events;
    check::Operation& asked = m_history[call] = *check::operationOf(command);
    asked.node = at.id();
    asked.called = call;
    asked.calledAt = m_world.now();
    auto outcome = std::make_shared<std::string>();
    const auto answered = [this, call, outcome, isWrite = !mode](const Answer& answer) {
        *outcome = outcomeOf(answer);
        const auto operation = m_history.find(call);
        if (operation == m_history.end())
            return;
        if (const auto* accepted = std::get_if<RequestAccepted>(&answer)) {
            operation->second.isAnswered = true;
            operation->second.output = accepted->result;
            operation->second.returned = ++m_events;
            m_acknowledged += isWrite ? 1 : 0;
            m_hasAcknowledged = m_hasAcknowledged || isWrite;
        } else if (!isWrite || std::get<RequestRejected>(answer).kind == RequestRejected::Class::Refused) {
            m_history.erase(
                operation); // If a refused write takes effect, nothing explains the read that sees it.
        }
    };
    if (mode)
        m_world.submit(at, ReadRequest{command, *mode}, answered);
    else
        m_world.submit(at, AppendRequest{{command}, {}, {}}, answered);
    return outcome;
}

void Clients::readAll(Host& at)
{
    m_log->compare(m_members);
    if (m_keeps == PlainList::Keeps::Everything)
        return;
    // By now the node has applied every write, so even its local reads are fresh.
    for (const std::string& key : std::vector(m_keys)) {
        const auto outcome =
            ask(at, "get " + key, m_world.dice.oneIn(4) ? ReadMode::Local : ReadMode::ReadIndex);
        m_world.runUntil([&] { return !outcome->empty(); }, 5s);
        if (*outcome != "ok")
            return m_fail("the last read of " + key + " ended with '" + *outcome + "'");
    }
}

void Clients::judge()
{
    m_log->judge();
    for (const auto& [note, index] : m_log->notes())
        m_order.see(m_members.empty() ? 0 : m_members.front()->cluster, note, index);
    std::vector<check::Operation> history;
    history.reserve(m_history.size());
    for (const auto& [call, operation] : m_history)
        history.push_back(operation);
    const check::HistoryVerdict verdict = check::judgeHistory(history);
    if (!verdict.undecided.empty())
        noteLoss("the history of " + verdict.undecided.front() + " is too hard to judge");
    if (verdict.holds())
        return;
    const check::Operation& wrong = history[verdict.offences.front().second];
    noteLoss("not linearizable: at " + std::to_string(wrong.calledAt.count() / 1'000) + " ms, "
             + wrong.node.toString() + " read " + wrong.key + " as '" + wrong.output.substr(0, 40) + "'");
}

void Clients::forget()
{
    judge();
    const auto former = m_log;
    beginLog(m_keeps);
    m_log->succeed(*former);
    m_history.clear();
    m_order.forget();
    m_keys.clear();
    m_applied.clear();
    m_places.clear();
    m_hasAcknowledged = m_expectsLoss = false;
}

} // namespace raft::simulation
