// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/logclient.h"

#include "tests/raftcore/node/simulation/clients.h"
#include "tests/raftcore/node/simulation/process.h"

namespace raft::simulation {

LogClient::LogClient(World& world, PlainList::Keeps keeps, const PlainList::Fail& fail)
    : m_world(world)
    , m_dice(world.dice)
    , m_fail(fail)
    , m_list(keeps, fail)
{ }

World::Answered LogClient::whileAlive(World::Answered answered)
{
    return [self = weak_from_this(), answered = std::move(answered)](const Answer& answer) {
        if (!self.expired())
            answered(answer);
    };
}

void LogClient::succeed(const LogClient& former)
{
    for (const Index upTo : former.m_openTrims)
        m_list.mayTrim(upTo);
}

void LogClient::askSomething(Host& at)
{
    if (!at.process || !at.file)
        return;
    const std::size_t choice = m_disks.contains(at.file->diskId) ? m_dice.below(100) : 0;
    const Index from = anyIndex();
    if (choice < 35) {
        for (std::size_t left = m_dice.oneIn(8) ? 2 + m_dice.below(8) : 1; left > 0; --left)
            append(at);
    } else if (choice < 50 && !m_toRepeat.empty()) {
        const AppendRequest again = std::move(m_toRepeat.back());
        m_toRepeat.pop_back();
        send(at, again, true);
    } else if (choice < 70) {
        read(at, {from, std::max(from, m_list.end() + m_dice.below(2))});
    } else if (choice < 88) {
        read(at, {from, m_dice.oneIn(2) ? from + m_dice.below(10) : Index(UINT64_MAX), true});
    } else if (choice < 93) {
        subscribe(at);
    } else if (choice < 95 || m_session.isZero()) {
        renewSession(at);
    } else if (choice < 97 && m_world.allowsTrims) {
        trim(at);
    } else if (choice == 99) {
        at.process->input([](EmbeddedNode& node) { node.takeSnapshot(); });
    }
}

// Mostly near the end.
Index LogClient::anyIndex()
{
    const std::uint64_t end = m_list.end().value();
    return Index(end + 1 - std::min<std::uint64_t>(end, m_dice.below(m_dice.oneIn(5) ? 300 : 8)));
}

// ---------------------------------------------------------------- writing

void LogClient::append(Host& at)
{
    AppendRequest append;
    for (std::size_t left = m_dice.oneIn(3) ? 3 : 1; left > 0; --left)
        append.entries.push_back("note " + std::to_string(m_dice.next())
                                 + std::string(m_dice.oneIn(40) ? 3'000 : 0, '.'));
    if (m_dice.oneIn(2)) {
        append.prevLogIndex = m_list.end();
        append.prevLogTerm = m_dice.oneIn(2) ? m_list.termAt(m_list.end()) : std::nullopt;
    }
    if (!m_session.isZero() && m_disks.contains(at.file->diskId) && !m_dice.oneIn(3)) {
        append.session = m_session;
        append.sessionSerial = std::exchange(m_serial, m_serial + append.entries.size());
    }
    send(at, append, false);
}

void LogClient::send(Host& at, const AppendRequest& append, bool mayBeDone)
{
    m_world.submit(
        at, append,
        whileAlive([this, append, mayBeDone, known = m_list.end(),
                    disk = at.file->diskId](const Answer& answer) {
            m_list.appended(append, known, answer);
            const auto* rejected = std::get_if<RequestRejected>(&answer);
            if (rejected == nullptr)
                m_disks.insert(disk);
            const bool isRefused = rejected != nullptr && rejected->kind == RequestRejected::Class::Refused;
            if (isRefused && (!mayBeDone || std::holds_alternative<why::LogMoved>(rejected->reason)))
                m_list.neverAppended(append);
            else if (!append.session.isZero() && m_dice.oneIn(2)) // An acceptance can get lost too.
                m_toRepeat.push_back(append);
        }));
}

// The batches that are still sent in the former session must have no value.
void LogClient::renewSession(Host& at)
{
    if (!m_session.isZero())
        m_world.submit(at, CloseRequest{m_session}, [](const Answer&) { });
    m_world.submit(at, RegisterRequest{}, whileAlive([this](const Answer& answer) {
                       if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
                           m_session = accepted->lastIndex;
                   }));
}

void LogClient::trim(Host& at)
{
    const Index upTo = anyIndex().previous();
    m_list.mayTrim(upTo);
    m_openTrims.insert(upTo);
    m_world.administer(
        at, Trim{upTo}, whileAlive([this, &at, upTo](const Answer& answer) {
            if (outcomeOf(answer) == "not-committed"
                || (outcomeOf(answer) == "ok" && at.status().isRunning && at.status().firstIndex <= upTo))
                m_fail("a trim has no effect");
            if (outcomeOf(answer) == "ok")
                m_openTrims.erase(upTo);
        }));
}

// ---------------------------------------------------------------- reading

void LogClient::read(Host& at, const RangeRequest& range)
{
    m_world.submit(at, range, whileAlive([this, range, known = m_list.end()](const Answer& answer) {
                       m_list.read(range, known, answer);
                   }));
}

void LogClient::subscribe(Host& at)
{
    const Index from = m_dice.oneIn(3) ? std::max(at.status().firstIndex, Index(1)) : anyIndex();
    const auto receiver = whileAlive([this, next = std::optional(from)](const Answer& answer) mutable {
        if (!next)
            return m_fail("a subscription goes on after its end");
        const auto* batch = std::get_if<RequestAccepted>(&answer);
        m_list.read({*next, batch != nullptr ? batch->lastIndex : *next}, Index(), answer);
        next = batch != nullptr ? std::optional(batch->lastIndex.next()) : std::nullopt;
    });
    const std::uint64_t id = m_world.subscribe(at, from, receiver);
    m_world.at(m_world.now() + m_dice.between(1ms, 3s), [&at, id] {
        if (at.process)
            at.process->input([id](EmbeddedNode& node) { node.unsubscribe(id); });
    });
}

void LogClient::compare(const std::vector<Host*>& members)
{
    const Index never(UINT64_MAX);
    for (Host* host : members) {
        const auto expect = [&](std::string_view code, decltype(ClientRequest::body) request) {
            if (const std::string got = outcomeOf(m_world.await(*host, std::move(request))); got != code)
                m_fail(host->id().toString() + " answers an odd request with " + got + ", not "
                       + std::string(code));
        };
        expect("not-committed", RangeRequest{Index(1), never});
        expect("log-moved", AppendRequest{{"odd"}, never, {}});
        expect("log-moved", AppendRequest{{"odd"}, Index(1), Term()});
        expect("log-moved", AppendRequest{{"odd"}, {}, Term(UINT64_MAX)});
        expect("session-unknown", AppendRequest{{"odd"}, {}, {}, never, 0, 1});
        m_world.run(300ms); // for the snapshots that are under way

        read(*host, {Index(1), Index(1)}); // If this is refused, no value may be before firstIndex.
        const RangeRequest all{host->status().firstIndex, never, true};
        const Index known = m_list.end();
        const Answer answer = m_world.await(*host, all);
        m_list.read(all, known, answer);
        if (outcomeOf(answer) != "ok" && host->status().firstIndex == all.from)
            m_fail(host->id().toString() + " cannot read its log: " + outcomeOf(answer));
    }
}

} // namespace raft::simulation
