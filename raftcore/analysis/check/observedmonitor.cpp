// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/observedmonitor.h"

namespace raft::check {

using trace::Known;
using trace::Property;

trace::Witnessed warningFor(const trace::Violated& suspected, std::uint64_t n)
{
    return {std::string(trace::witness::unconfirmed), suspected.index, suspected.term, n, suspected.why.code,
            suspected.nodes.back().toString()};
}

bool ObservedMonitor::isNeededFor(const trace::Header& header)
{
    return !header.knows(Known::Disks) || !header.knows(Known::Votes) || !header.knows(Known::Messages);
}

ObservedMonitor::ObservedMonitor(const trace::Header& header) : m_knowsVotes(header.knows(Known::Votes))
{
    // A log cannot prove that it mentions every message or request.
    if (!header.knows(Known::Messages) || !m_knowsVotes || !header.sources.empty())
        return;
    m_messages.emplace(header);
    if (header.importedFrom == "tap") // Other programs show nothing but their messages.
        m_crossCheck.emplace(header.nodes.size());
    if (header.knows(Known::Applies))
        m_applies.emplace();
    if (header.knows(Known::Clients) && header.knows(Known::Results))
        m_history.emplace();
}

std::vector<Property> ObservedMonitor::judged() const
{
    std::vector<Property> properties{Property::ElectionSafety};
    const auto addJudged = [&](std::initializer_list<Property> wanted) {
        for (const Property property : wanted) {
            if (m_messages->canJudge(property))
                properties.push_back(property);
        }
    };
    if (m_messages)
        addJudged({Property::OneVote, Property::Quorum, Property::CommitRule, Property::LeaderCompleteness});
    else if (m_knowsVotes)
        properties.push_back(Property::OneVote);
    if (m_messages && m_messages->pairsReplies())
        addJudged({Property::VoteCheck, Property::Terms, Property::LogMatching, Property::MatchIsTrue});
    if (m_applies && m_applies->canJudge())
        properties.insert(properties.end(), {Property::StateMachineSafety, Property::Apply});
    if (m_history)
        properties.push_back(Property::Linearizable);
    return properties;
}

void ObservedMonitor::observe(const trace::Event& event, std::vector<trace::EventBody>& out)
{
    ++m_observed;
    if (!m_messages || !m_messages->seesAll())
        checkStatement(event);
    if (m_messages)
        m_messages->observe(event, m_found);
    if (m_crossCheck)
        setAsideUnconfirmed(event, out);
    if (m_applies)
        m_applies->observe(event, m_found);
    if (m_history) {
        m_history->observe(event);
        // Each search starts over, so searches become rarer as the history grows. Only the last one may take long.
        // In a short history, each read is judged at once, because an exam's item may end with it.
        constexpr std::uint64_t shortHistory = 512;
        const auto* request = std::get_if<trace::Requested>(&event.body);
        const auto* response = std::get_if<trace::Responded>(&event.body);
        if (request != nullptr && request->entries.empty() && m_replies < shortHistory)
            m_reads.emplace(request->client, request->serial);
        const bool isOfRead = response != nullptr && m_reads.erase({response->client, response->serial}) > 0;
        if (response != nullptr && (++m_replies >= m_nextSearch || isOfRead)) {
            constexpr std::size_t quickSteps = 2'000;
            m_nextSearch = m_replies + m_replies / 8 + 1;
            checkHistory(quickSteps);
        }
    }
    if (std::holds_alternative<trace::Ended>(event.body))
        conclude(out);
    flush(out);
}

void ObservedMonitor::setAsideUnconfirmed(const trace::Event& event, std::vector<trace::EventBody>& out)
{
    m_crossCheck->observe(event, out);
    m_unconfirmed.clear();
    m_warner.into(&m_unconfirmed);
    std::erase_if(m_found, [this](const Breach& breach) {
        const bool isUnconfirmed = !m_crossCheck->confirms(breach);
        if (isUnconfirmed && !m_crossCheck->excuses(breach))
            m_warner.report(breach, m_assumptions, Time());
        return isUnconfirmed;
    });
    m_warner.into(nullptr);
    for (const trace::EventBody& body : m_unconfirmed)
        out.emplace_back(warningFor(std::get<trace::Violated>(body), event.n));
}

void ObservedMonitor::conclude(std::vector<trace::EventBody>& out)
{
    if (m_history)
        checkHistory(SearchOptions().mostSteps);
    flush(out);
}

void ObservedMonitor::flush(std::vector<trace::EventBody>& out)
{
    m_reporter.into(&out);
    for (Breach& breach : m_found)
        m_reporter.report(std::move(breach), m_assumptions, Time());
    m_reporter.into(nullptr);
    m_found.clear();
}

void ObservedMonitor::checkStatement(const trace::Event& event)
{
    const auto* role = std::get_if<RoleChanged>(&event.body);
    const auto* vote = m_knowsVotes && !m_messages ? std::get_if<VoteDecided>(&event.body) : nullptr;
    if (role != nullptr && role->to == Role::Leader && !role->term.isZero()) {
        const auto& [first, n] = m_leaders.try_emplace(role->term, event.node, event.n).first->second;
        if (first != event.node)
            m_found.push_back({Property::ElectionSafety,
                               "two-leaders",
                               {first, event.node},
                               Index(),
                               role->term,
                               {n, event.n},
                               {},
                               role->term.value()});
    } else if (vote != nullptr && vote->granted && !vote->pre && !vote->term.isZero()) {
        const auto& [first, n] =
            m_votes.try_emplace({event.node, vote->term}, vote->candidate, event.n).first->second;
        if (first != vote->candidate)
            m_found.push_back({Property::OneVote,
                               "granted-two-votes",
                               {event.node},
                               Index(),
                               vote->term,
                               {n, event.n},
                               {},
                               vote->term.value()});
    }
}

void ObservedMonitor::checkHistory(std::size_t mostSteps)
{
    const std::vector<Operation> history = m_history->operations();
    // The program may have kept values from an earlier run.
    const HistoryVerdict verdict = judgeHistory(history, {m_messages->beganEmpty(), mostSteps, {}});
    m_summary = {verdict.operations, verdict.operations - verdict.unknown, verdict.keys, verdict.keys,
                 verdict.undecided.size()};
    for (const HistoryVerdict::Offence& offence : verdict.offences) {
        const Operation& second = history[offence.second];
        if (!m_brokenKeys.insert(second.key).second)
            continue;
        Breach breach{
            Property::Linearizable,           "answer-from-nowhere",       {second.node}, Index(), Term(),
            {second.called, second.returned}, {{"serial", second.serial}}, second.called};
        if (offence.first) {
            const Operation& first = history[*offence.first];
            breach.code = "no-order-explains";
            breach.events.insert(breach.events.end(), {first.called, first.returned});
            breach.numbers.emplace_back("otherSerial", first.serial);
        }
        m_found.push_back(std::move(breach));
    }
}

} // namespace raft::check
