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

// A reply follows its handler's end at once, apart from the events that are derived from it.
std::optional<raft::trace::Event> handlerBefore(const raft::trace::Event& reply,
                                                const raft::trace::TraceStore& store)
{
    raft::trace::Event event;
    for (std::uint64_t n = reply.n - 1; store.read(n, event) && event.node == reply.node
         && !std::holds_alternative<raft::trace::PacketSent>(event.body);
         --n) {
        if (std::holds_alternative<raft::trace::Witnessed>(event.body))
            return witness::of(event, witness::handled) != nullptr && reply.t - event.t <= probed::sameInstant
                ? std::optional(event)
                : std::nullopt;
    }
    return std::nullopt;
}

raft::trace::Event eventWithCode(std::uint64_t n, const raft::trace::TraceStore& store)
{
    raft::trace::Event event;
    const bool isSent = store.read(n, event) && std::holds_alternative<raft::trace::PacketSent>(event.body);
    return isSent ? handlerBefore(event, store).value_or(event) : event;
}

// A stack or a panic has one line, and no path to it.
std::optional<probed::Path> pathOf(const raft::trace::Witnessed& seen)
{
    if (witness::isOfProbe(seen.what))
        return seen.what == witness::fields ? std::nullopt : probed::parsePath(seen.detail);
    const bool hasPlace = std::ranges::count(std::array{witness::holds, witness::waits, witness::leaks,
                                                        witness::panic, witness::race},
                                             seen.what)
        > 0;
    const std::optional<why::observed::CodePlace> place =
        hasPlace ? why::observed::parsePlace(seen.text) : std::nullopt;
    if (!place || place->line == 0)
        return std::nullopt;
    return probed::Path{
        place->function, {place->file, place->line}, {{place->file, place->line, place->line}}};
}

} // namespace

void ProbeFacts::readUpTo(std::uint64_t last, const raft::trace::TraceStore& store)
{
    // The probes report their fields when the first node is made, so a run without them is not read to its end.
    constexpr std::uint64_t latestFields = 1'000;
    store.forEach(m_run.read + 1, last, [&](const raft::trace::Event& event) {
        if (m_run.checksums.empty() && event.n > latestFields)
            return false;
        m_run.read = event.n;
        if (witness::of(event, witness::state) != nullptr) {
            m_run.states[event.node].push_back(event.n);
        } else if (const raft::trace::Witnessed* seen = witness::of(event, witness::fields)) {
            m_run.fields = seen->text.size() > m_run.fields.size() ? seen->text : m_run.fields;
            m_run.checksums = probed::parseChecksums(seen->detail);
        }
        return true;
    });
}

void ProbeFacts::addTo(Facts& facts, const Subject& subject, const raft::trace::ClusterState& state,
                       const raft::trace::TraceStore& store)
{
    if (store.header().knows(raft::trace::Known::Disks) || facts.sections.empty())
        return;
    const auto* node = std::get_if<NodeRef>(&subject);
    const auto* event = std::get_if<EventRef>(&subject);
    readUpTo(event != nullptr ? event->n : state.n, store);
    if (node != nullptr && state.node(node->node) != nullptr)
        addNode(facts, *state.node(node->node), state.n, store);
    else if (event != nullptr && !m_run.checksums.empty())
        addEvent(facts, event->n, store);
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
        return std::ranges::count(read.facts, inferred.label, &Fact::label) > 0;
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
    // The last section is the event's raw line.
    if (const std::optional<probed::Path> path = seen != nullptr ? pathOf(*seen) : std::nullopt)
        facts.sections.insert(std::prev(facts.sections.end()), source.show(*path, m_run.checksums));
    if (seen != nullptr && seen->what == witness::state)
        facts.sections.insert(std::prev(facts.sections.end()),
                              variablesOf(probed::parseState(seen->text), ProbeTr::tr("IN MEMORY")));
}

} // namespace ui::inspector
