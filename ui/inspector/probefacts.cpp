// SPDX-License-Identifier: MIT
#include "ui/inspector/probefacts.h"

#include "raftcore/analysis/narration/probetext.h"
#include "raftcore/analysis/why/finding.h"

#include <QCoreApplication>

#include <algorithm>

namespace ui::inspector {

namespace {

namespace probed = raft::trace::probed;
namespace witness = raft::trace::witness;

struct ProbeTr {
    Q_DECLARE_TR_FUNCTIONS(ui::inspector)
};

// These are the labels of the facts that are inferred from messages, which a read value replaces.
QString labelOf(probed::Variable variable)
{
    using enum probed::Variable;
    switch (variable) {
    case Term:
        return ProbeTr::tr("currentTerm");
    case Vote:
        return ProbeTr::tr("votedFor");
    case Role:
        return ProbeTr::tr("role");
    case Commit:
        return ProbeTr::tr("commitIndex");
    case Applied:
        return ProbeTr::tr("lastApplied");
    case Snapshot:
        return ProbeTr::tr("snapshot up to");
    case Log:
        return ProbeTr::tr("last entry");
    case Next:
    case Match:
        break;
    }
    return QString::fromStdString(std::string(probed::nameOf(variable)));
}

Section variablesOf(const probed::State& state, const QString& heading)
{
    Section section{heading, {}};
    for (const probed::Variable variable : probed::variables) {
        if (const QString value = probetext::value(state, variable); !value.isEmpty())
            section.facts.push_back({labelOf(variable), value});
    }
    return section;
}

// The lines of the `if`, `else` and `case` that a path went through. They help where the source cannot be shown.
QString branchesOn(const probed::Path& path)
{
    QStringList lines;
    std::string file;
    for (const probed::Path::Span& span : path.spans) {
        if (span.branch == 0)
            continue;
        const bool isSameFile = std::exchange(file, span.file) == span.file;
        lines << (isSameFile ? QString::number(span.branch)
                             : QString(text::plain(probed::Line{span.file, span.branch}.toString())));
    }
    return lines.join(u", ");
}

// A stack or a panic has one line, and no path to it.
std::optional<probed::Path> pathOf(const raft::trace::Witnessed& seen)
{
    if (witness::isOfProbe(seen.what) || seen.what == witness::ran)
        return seen.what == witness::fields ? std::nullopt : probed::parsePath(seen.detail);
    const bool hasPlace = std::ranges::contains(
        std::array{witness::holds, witness::waits, witness::leaks, witness::panic, witness::race}, seen.what);
    const std::optional<why::program::CodePlace> place =
        hasPlace ? why::program::parsePlace(seen.text) : std::nullopt;
    if (!place || place->line == 0)
        return std::nullopt;
    return probed::Path{
        place->function, {place->file, place->line}, {{place->file, place->line, place->line}}};
}

} // namespace

// A reply follows its handler's end at once, and has the round of its request. That of a vote is 0.
void ProbeFacts::readSent(const raft::trace::Event& event)
{
    const auto& packet = std::get<raft::trace::PacketSent>(event.body);
    const auto roundOf = [](const auto& message) -> std::uint64_t {
        if constexpr (requires { message.round; })
            return message.round;
        else
            return 0;
    };
    const std::uint64_t round = std::visit(roundOf, packet.msg);
    const auto handled = m_run.lastHandled.extract(event.node);
    if (!handled || event.t - handled.mapped().t > probed::sameInstant) {
        m_run.flights[packet.id] = {event.node, packet.to, round};
        return;
    }
    m_run.handlers[packet.id] = handled.mapped().n;
    if (const auto request = m_run.requests.extract({packet.to, event.node, round}))
        m_run.handlers[request.mapped()] = handled.mapped().n;
}

void ProbeFacts::readUpTo(std::uint64_t last, const raft::trace::TraceStore& store)
{
    // The probes report their fields when the first node is made, so a run without them is not read to its end.
    constexpr std::uint64_t latestFields = 1'000;
    store.forEach(m_run.read + 1, last, [&](const raft::trace::Event& event) {
        if (m_run.checksums.empty() && event.n > latestFields)
            return false;
        m_run.read = event.n;
        if (std::holds_alternative<raft::trace::PacketSent>(event.body)) {
            readSent(event);
        } else if (const auto* arrival = std::get_if<raft::trace::PacketDelivered>(&event.body)) {
            if (const auto flight = m_run.flights.extract(arrival->id))
                m_run.requests[flight.mapped()] = arrival->id;
        } else if (witness::of(event, witness::handled) != nullptr) {
            m_run.lastHandled[event.node] = event;
        } else if (witness::of(event, witness::state) != nullptr) {
            m_run.states[event.node].push_back(event.n);
        } else if (const raft::trace::Witnessed* seen = witness::of(event, witness::fields)) {
            m_run.fields = seen->text.size() > m_run.fields.size() ? seen->text : m_run.fields;
            m_run.checksums = probed::parseChecksums(seen->detail);
        }
        return true;
    });
}

// A message stands for its handler. A vote, or any other change, stands for the step that the probes report with it.
raft::trace::Event ProbeFacts::eventWithCode(std::uint64_t n, const raft::trace::TraceStore& store) const
{
    using namespace raft::trace;
    Event event, other;
    if (!store.read(n, event) || std::holds_alternative<Witnessed>(event.body))
        return event;
    const auto* sent = std::get_if<PacketSent>(&event.body);
    const auto* delivered = std::get_if<PacketDelivered>(&event.body);
    if (sent != nullptr || delivered != nullptr) {
        const auto handler = m_run.handlers.find(sent != nullptr ? sent->id : delivered->id);
        return handler != m_run.handlers.end() && store.read(handler->second, other) ? other : event;
    }
    for (std::uint64_t next = n + 1;
         store.read(next, other) && other.node == event.node && other.t == event.t; ++next) {
        if (witness::of(other, witness::state) != nullptr)
            return other;
        if (std::holds_alternative<PacketSent>(other.body)) // It was inferred from this reply.
            return eventWithCode(next, store);
    }
    return event;
}

void ProbeFacts::addTo(Facts& facts, const Subject& subject, const raft::trace::ClusterState& state,
                       const raft::trace::TraceStore& store)
{
    if (store.header().knows(raft::trace::Known::Disks) || facts.sections.empty())
        return;
    const auto* node = std::get_if<NodeRef>(&subject);
    const auto* event = std::get_if<EventRef>(&subject);
    const auto* packet = std::get_if<PacketRef>(&subject);
    // A request's handler runs after the request is sent.
    readUpTo(node != nullptr ? state.n : store.size(), store);
    if (node != nullptr && state.node(node->node) != nullptr)
        addNode(facts, *state.node(node->node), state.n, store);
    else if (event != nullptr && !m_run.checksums.empty())
        addEvent(facts, event->n, store);
    else if (packet != nullptr && m_run.handlers.contains(packet->packet))
        addEvent(facts, m_run.handlers.at(packet->packet), store);
}

bool ProbeFacts::hasPath(std::uint64_t n, const raft::trace::TraceStore& store)
{
    readUpTo(n, store);
    const raft::trace::Event event = eventWithCode(n, store);
    const auto* seen = std::get_if<raft::trace::Witnessed>(&event.body);
    return !m_run.checksums.empty() && seen != nullptr && pathOf(*seen);
}

void ProbeFacts::addNode(Facts& facts, const raft::trace::NodeState& node, std::uint64_t now,
                         const raft::trace::TraceStore& store) const
{
    const auto states = m_run.states.find(node.id);
    if (states == m_run.states.end())
        return;
    const auto next = std::ranges::upper_bound(states->second, now);
    raft::trace::Event event;
    const raft::trace::Witnessed* seen = next != states->second.begin() && store.read(*std::prev(next), event)
        ? witness::of(event, witness::state)
        : nullptr;
    if (seen == nullptr)
        return;
    Section read =
        variablesOf(probed::parseState(seen->text),
                    node.up ? ProbeTr::tr("IN MEMORY") : ProbeTr::tr("IN MEMORY BEFORE THE CRASH"));
    std::erase_if(facts.sections.front().facts, [&](const Fact& inferred) {
        return std::ranges::contains(read.facts, inferred.label, &Fact::label);
    });
    read.facts.push_back(
        {.label = ProbeTr::tr("Last change: %1 %2").arg(text::of(node.id), probetext::sentence(*seen)),
         .wide = true,
         .event = event.n,
         .selectsEvent = true});
    facts.sections.insert(facts.sections.begin(), std::move(read));
    facts.sections.push_back(
        {ProbeTr::tr("FIELDS"), {{.label = probetext::recognized(m_run.fields), .wide = true}}});
}

void ProbeFacts::addEvent(Facts& facts, std::uint64_t n, const raft::trace::TraceStore& store) const
{
    const raft::trace::Event event = eventWithCode(n, store);
    const auto* seen = std::get_if<raft::trace::Witnessed>(&event.body);
    // The last of several sections is the raw line, which stays last.
    const std::ptrdiff_t raw = facts.sections.size() > 1 ? 1 : 0;
    const auto add = [&](Section section) {
        facts.sections.insert(facts.sections.end() - raw, std::move(section));
    };
    if (const std::optional<probed::Path> path = seen != nullptr ? pathOf(*seen) : std::nullopt) {
        Section code = source.show(*path, m_run.checksums);
        if (const QString branches = branchesOn(*path); !branches.isEmpty())
            code.facts.push_back(
                {.label = ProbeTr::tr("It ran the code under the if, else or case at these lines: %1.")
                              .arg(branches),
                 .wide = true});
        add(std::move(code));
    }
    if (seen != nullptr && seen->what == witness::state)
        add(variablesOf(probed::parseState(seen->text), ProbeTr::tr("IN MEMORY")));
}

} // namespace ui::inspector
