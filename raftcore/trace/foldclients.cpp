// SPDX-License-Identifier: MIT
#include "raftcore/trace/fold.h"

#include "raftcore/trace/jsonlines.h"

#include <algorithm>
#include <charconv>

namespace raft::trace {

namespace {

constexpr std::size_t maxRequests = 1024;
constexpr std::size_t maxAnswers = 256;
constexpr std::size_t maxClients = 64;
constexpr std::size_t maxHistory = 32;
constexpr std::size_t maxSessions = 65'536;
constexpr std::string_view registerWord = "register ";

// A retry bears the serial of the request that it repeats.
ClientRequestView* requestOf(ClientView& client, std::uint64_t serial)
{
    const auto found = std::find_if(client.history.rbegin(), client.history.rend(),
                                    [&](const ClientRequestView& view) { return view.request.serial == serial; });
    return found == client.history.rend() ? nullptr : &*found;
}

bool isRefused(const ClientRequestView& view) { return view.response && view.response->outcome == Outcome::Refused; }

void take(ClientView& client, ClientOp op, const Responded& response)
{
    const bool isOk = response.outcome == Outcome::Ok;
    if (op == ClientOp::Register && isOk)
        client.session = response.index;
    else if (op == ClientOp::Close && isOk)
        client.session = Index();
    else if (response.why && std::holds_alternative<why::SessionUnknown>(*response.why))
        client.session = Index();
}

} // namespace

ClientView& Fold::clientOf(const std::string& id)
{
    auto& clients = m_state.clients;
    const auto found = std::ranges::find(clients, id, &ClientView::id);
    if (found != clients.end())
        return *found;
    if (clients.size() == maxClients)
        clients.erase(clients.begin());
    ClientView fresh;
    fresh.id = id;
    return clients.emplace_back(std::move(fresh));
}

// What comes of a command is told by itself; only how a client is to ask is told by nothing else.
void Fold::on(const CommandGiven& event)
{
    noteTimedFault(event);
    noteAction(event);
    if (!event.command.contains(R"("do":"client")"))
        return;
    const Result<JsonLines> command = JsonLines::parse(event.command);
    if (!command || !command->root().IsObject())
        return;
    const auto find = [&root = command->root()](const char* name) {
        static const rapidjson::Value none;
        const auto member = root.FindMember(name);
        return member == root.MemberEnd() ? &none : &member->value;
    };
    const auto text = [&find](const char* name) {
        const rapidjson::Value* value = find(name);
        return value->IsString() ? std::string(value->GetString(), value->GetStringLength()) : std::string();
    };
    const auto number = [&find](const char* name) {
        const rapidjson::Value* value = find(name);
        return value->IsUint64() ? value->GetUint64() : std::uint64_t{0};
    };
    const std::string client = text("client");
    if (!client.empty())
        clientOf(client).settings = {NodeId::parse(text("node")).value_or(NodeId()), find("session")->IsTrue(), number("retries"), number("sessionLimit")};
}

void Fold::on(NodeState& me, const Requested& event)
{
    auto& requests = m_state.requests;
    if (requests.size() >= maxRequests)
        requests.erase(requests.begin());
    requests.push_back({me.id, event, m_state.t, m_event.n});
    observeRequest(me, event);

    ClientView& client = clientOf(event.client);
    client.node = me.id;
    if (!event.session.isZero())
        client.session = event.session;
    if (ClientRequestView* before = requestOf(client, event.serial)) {
        ++before->attempts;
        before->node = me.id;
        before->changedAt = m_state.t;
        if (isRefused(*before))
            before->answerEvent = 0; // else an earlier try may have been done: see clientAnswered()
        before->response.reset();
        return;
    }
    ++client.requests;
    if (client.history.size() == maxHistory)
        client.history.pop_front();
    ClientRequestView& view = client.history.emplace_back();
    view.request = event;
    view.node = me.id;
    view.askedAt = m_state.t;
    view.changedAt = m_state.t;
    view.event = m_event.n;
}

void Fold::on(NodeState& me, const Responded& event)
{
    auto& requests = m_state.requests;
    const auto asked = [&](const PendingRequest& pending) {
        return pending.request.serial == event.serial && pending.request.client == event.client;
    };
    // The same request may have been made at several nodes.
    auto found = std::find_if(requests.begin(), requests.end(), [&](const PendingRequest& pending) {
        return pending.node == me.id && asked(pending);
    });
    if (found == requests.end())
        found = std::find_if(requests.begin(), requests.end(), asked);
    Answer answer{event, me.id, m_state.t, m_state.t};
    if (found != requests.end()) {
        answer.askedAt = found->askedAt;
        requests.erase(found);
    }
    m_state.answers.push_back(std::move(answer));
    if (m_state.answers.size() > maxAnswers)
        m_state.answers.pop_front();
    observeResponse(me, event);
    clientAnswered(event);
}

void Fold::clientAnswered(const Responded& event)
{
    ClientView& client = clientOf(event.client);
    switch (event.outcome) {
    case Outcome::Ok:
        ++client.ok;
        break;
    case Outcome::Refused:
        ++client.refused;
        break;
    case Outcome::Unknown:
        ++client.unknown;
        break;
    }
    ClientRequestView* view = requestOf(client, event.serial);
    if (!view)
        return;
    take(client, view->request.op, event);
    // A refusal speaks of one try alone: an earlier one may have been done, or is still waiting.
    const bool isRefusal = event.outcome == Outcome::Refused;
    const auto isSame = [&](const PendingRequest& pending) {
        return pending.request.serial == event.serial && pending.request.client == event.client;
    };
    if (isRefusal && std::any_of(m_state.requests.begin(), m_state.requests.end(), isSame))
        return;
    const bool mayBeDone = view->answerEvent != 0 && !isRefused(*view);
    view->response = event;
    if (isRefusal && mayBeDone)
        view->response->outcome = Outcome::Unknown;
    view->changedAt = m_state.t;
    view->answerEvent = m_event.n;
}

// Dissertation §6.3: sessions open, are used and expire by the log alone, alike on all nodes; so whoever applies an
// entry first tells.
void Fold::applySession(const NodeState& me, const Applied& event)
{
    if (event.index <= m_state.m_sessionsApplied || !me.log.contains(event.index))
        return;
    m_state.m_sessionsApplied = event.index;
    const Entry& entry = *me.log.at(event.index);
    auto& sessions = m_state.sessions;
    if (entry.type == EntryType::Session && entry.data.starts_with(registerWord)) {
        std::uint64_t limit = 0;
        std::from_chars(entry.data.data() + registerWord.size(), entry.data.data() + entry.data.size(), limit);
        sessions.push_back({event.index, entry.client, 0, event.index});
        while (sessions.size() > std::clamp<std::uint64_t>(limit, 1, maxSessions)) {
            const auto oldest = std::min_element(sessions.begin(), sessions.end(), [](const auto& a, const auto& b) {
                return a.lastUsed < b.lastUsed;
            });
            for (ClientView& client : m_state.clients) {
                if (client.id == oldest->client)
                    client.expired = oldest->id;
            }
            sessions.erase(oldest);
        }
        return;
    }
    const auto used = std::ranges::find(sessions, entry.session, &SessionView::id);
    if (used == sessions.end())
        return;
    if (entry.type == EntryType::Session) {
        sessions.erase(used);
        return;
    }
    used->lastUsed = event.index;
    used->serial = std::max(used->serial, entry.serial);
}

} // namespace raft::trace
