// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/draft.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/why/advice.h"
#include "raftcore/analysis/why/periods.h"
#include "raftcore/consensus/changedlines.h"

#include <algorithm>
#include <ranges>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

bool hasDetails(const Fault& what)
{
    using Detailed =
        std::variant<fault::Loss, fault::Burst, fault::Corrupt, fault::Delay, fault::Offset, fault::Reorder,
                     fault::Rate, fault::PacketRule, fault::SlowDisk, fault::SlowNode, fault::Drift>;
    return visitSealed([]<class Kind>(const Kind&) { return AlternativeOf<Kind, Detailed>; }, what);
}

Fault onNode(Fault fault, const NodeId& node)
{
    visitSealed(
        [&node](auto& kind) {
            if constexpr (requires { kind.node; })
                kind.node = node;
        },
        fault);
    return fault;
}

std::uint64_t electionOf(const Evidence& evidence, const NodeId& leader)
{
    const auto* leadership = lastLeadership(evidence, evidence.state.n, leader);
    return leadership != nullptr ? leadership->elected : 0;
}

// The change under which a claim may not hold. The judge's predictions are tested for Raft as it is written and with
// other quorums, and a sentence about a rule states that rule's true line.
std::optional<Rule> changeAgainst(const Claim& claim, const ClusterState& state)
{
    const std::optional<Rule> stated =
        claim.kind == &says::ruleApplied ? *claim.first<Rule>() : claim.kind->rule;
    for (const Rule change : rules::ofAnyNode(state).changes()) {
        if (stated == ruleChangedBy(change)
            || (claim.kind->sort == ClaimKind::Prediction && !isQuorumChange(change)))
            return change;
    }
    return std::nullopt;
}

// Under Rule::LeaderStays, a leadership may begin without an election, and end without a step down. This is that event,
// if the claim would take it for either; or else 0.
std::uint64_t stayMistakenBy(const Claim& claim, const Evidence& evidence)
{
    const std::array<const ClaimKind*, 4> kinds{&says::won, &says::wonWithoutEntry, &says::superseded,
                                                &says::ledUntil};
    if (!evidence.run.knows(Known::Rules) || !std::ranges::contains(kinds, claim.kind))
        return 0;
    for (const Claim::Value& value : claim.values) {
        const auto* at = std::get_if<At>(&value);
        if (const auto role = at != nullptr ? evidence.as<RoleChanged>(at->n) : std::nullopt;
            role && role->from == role->to)
            return at->n;
    }
    return 0;
}

// These explain Raft as it is written, mostly in terms of a majority.
bool isTextbookSentence(const Claim& claim)
{
    return claim.kind == &says::background || claim.kind == &says::ruleApplied
        || claim.kind == &says::jointConsensus;
}

Text limitOfChangedLines()
{
    return Tr::tr("With this change, Why tells only what has happened. “Can this go wrong?” looks ahead.");
}

} // namespace

Draft::Draft(const Evidence& of)
    : evidence(of)
    , state(of.state)
    , judge(of.state, localVoteTime(of.store.header()))
{ }

void Draft::say(Claim claim, Faults restates)
{
    if (const std::optional<Rule> change = changeAgainst(claim, state)) {
        if (claim.kind->sort == ClaimKind::Prediction
            && !std::ranges::contains(m_account.limits, limitOfChangedLines()))
            limit(limitOfChangedLines());
        if (m_isVerdictOpen || claim.kind->sort != ClaimKind::Prediction)
            say(says::lineIsChanged(*change, rules::instead(*change)));
        return;
    }
    // In Break it, each move decides who gets a heartbeat.
    if (claim.kind == &says::heartbeatsArrive && !m_isVerdictOpen && scene::isPlayedByMoves(state))
        return;
    if (const std::uint64_t stay = stayMistakenBy(claim, evidence); stay != 0)
        claim = says::happenedAt({stay}, {stay});
    if (isTextbookSentence(claim)
        && (rules::hasOwnQuorums(state) || (claim.kind == &says::background && state.rules().hasChanges())))
        return;
    claim.restates = std::move(restates);
    const auto* count = claim.first<raft::index::VoterCount>();
    const bool countsOneHalf = count != nullptr && count->half != raft::index::VoterCount::Half::Only;
    // Two parts of an answer may rest on the same fact.
    const auto covers = [&claim](const Claim& earlier) {
        const auto isRestated = [&](const Fault& fault) {
            return std::ranges::contains(earlier.restates, fault);
        };
        return earlier == claim
            || (!claim.restates.empty() && std::ranges::all_of(claim.restates, isRestated));
    };
    if (std::exchange(m_isVerdictOpen, false))
        m_account.verdict = std::move(claim);
    else if (!(m_account.verdict && covers(*m_account.verdict))
             && std::ranges::none_of(m_account.reasons, covers))
        m_account.reasons.push_back(std::move(claim));
    if (countsOneHalf)
        say(says::jointConsensus());
}

void Draft::limit(const Text& sentence)
{
    if (!sentence.isEmpty())
        m_account.limits.push_back(sentence);
}

void Draft::withholdVerdict(const Text& why)
{
    m_isVerdictOpen = false;
    m_account.limits.insert(m_account.limits.begin(), why);
}

void Draft::blameNow(Symptom symptom, const NodeId& leader, std::vector<Rule> rules)
{
    symptom.from = symptom.until = evidence.playhead;
    // A leader that is about to be deposed has no time for a commit.
    if (symptom.kind == Symptom::Kind::CannotCommit)
        symptom.until += 2 * usualReplicationTime(evidence);
    blame({symptom, state.n, state.n, electionOf(evidence, leader), std::move(rules)});
    advise(symptom);
}

void Draft::blameWait(Symptom symptom, std::uint64_t since, const NodeId& leader, std::vector<Rule> rules)
{
    // The run goes on long enough for a healthy cluster to get over the symptom several times.
    symptom.from = evidence.timeOf(since);
    symptom.until = evidence.playhead + 2 * usualTimeout(evidence);
    symptom.tolerated = 2 * usualReplicationTime(evidence) + state.tuning.heartbeatInterval;
    blame({symptom, since, state.n, std::min(since, electionOf(evidence, leader)), std::move(rules)});
    advise(symptom);
}

void Draft::advise(const Symptom& symptom)
{
    m_toCure = m_toCure.value_or(symptom);
}

std::vector<Claim> Draft::findCauses()
{
    constexpr std::size_t maxTroubles = 2; // A later one is too far from the question.
    for (const Trouble& trouble : std::span(m_troubles).first(std::min(m_troubles.size(), maxTroubles))) {
        const Hypothesis hypothesis = hypothesisFor(evidence, trouble);
        const auto hasAsked = [this](const std::vector<std::uint64_t>& commands) {
            return std::ranges::contains(commands, m_askedCommand.value_or(0));
        };
        if (hypothesis.suspects.empty()
            || (m_askedCommand && std::ranges::none_of(hypothesis.suspects, hasAsked, &Suspect::commands)))
            continue;
        const Proof proof = evidence.prover ? evidence.prover(hypothesis) : unrepeatable();
        limit(proof.obstacle);
        if (!proof.obstacle.isEmpty())
            break;
        const bool namesAsked = std::ranges::any_of(
            proof.cures, [&](const Proof::Cure& cure) { return hasAsked(cure.change.without); });
        if (proof.cures.empty() || (m_askedCommand && !namesAsked))
            continue;
        std::ranges::transform(proof.cures, std::back_inserter(m_cures), &Proof::Cure::change);
        m_endOfTrouble = trouble.symptom.kind == Symptom::Kind::NoCommits ? trouble.last : state.n;
        return causesIn(proof, trouble.symptom);
    }
    return {};
}

std::vector<Claim> Draft::findVerdicts(const raft::index::Cost& period)
{
    const Hypothesis hypothesis = hypothesisOfPeriod(evidence, period);
    if (hypothesis.suspects.empty())
        return {};
    const Proof proof = evidence.prover ? evidence.prover(hypothesis) : unrepeatable();
    limit(proof.obstacle);
    return proof.verdicts
        | std::views::transform([](const Verdict& verdict) { return says::blamed(verdict); })
        | std::ranges::to<std::vector<Claim>>();
}

void Draft::findShortening(std::vector<Claim>& causes)
{
    const auto isSetting = [](const Change& cure) { return cure.without.empty(); };
    if (!m_toShorten || !evidence.prover || std::ranges::any_of(m_cures, isSetting))
        return;
    const Hypothesis hypothesis = hypothesisFor(evidence, *m_toShorten);
    if (const Proof proof = hypothesis.suspects.empty() ? Proof() : evidence.prover(hypothesis);
        !proof.cures.empty())
        causes.push_back(says::shortened(proof.cures.front().change, m_toShorten->symptom));
}

// A cause gives only the name of a fault. How long a delay is, or what a packet rule does, takes a line of its own.
void Draft::describeOneOf(const Faults& named)
{
    const auto found =
        std::find_if(state.faults.rbegin(), state.faults.rend(), [&](const ActiveFault& active) {
            const auto target = targetOf(active.fault);
            return hasDetails(active.fault) && (!target || isRunning(state.node(*target)))
                && std::ranges::contains(named, active.fault);
        });
    if (found == state.faults.rend())
        return;
    std::vector<Claim>& reasons = m_account.reasons;
    Nodes alike;
    for (const ActiveFault& other : state.faults) {
        if (const auto target = targetOf(other.fault);
            target && &other != &*found && onNode(found->fault, *target) == other.fault)
            alike.push_back(*target);
    }
    say(alike.empty() ? says::faultActs({found->event}, found->fault)
                      : says::faultActsAlike({found->event}, found->fault, alike),
        {found->fault});
    if (const auto line = std::ranges::find(reasons, Faults{found->fault}, &Claim::restates);
        line != reasons.end() && line - reasons.begin() > 1)
        std::rotate(reasons.begin() + 1, line, line + 1); // so that it is not cut off
}

// The picture no longer shows a fault of the network that has ended.
void Draft::tellEndOfCause()
{
    const auto& spans = evidence.run.timeline().faults();
    const auto found = std::find_if(spans.rbegin(), spans.rend(), [&](const raft::index::FaultSpan& span) {
        const auto omitsIt = [&](const Change& cure) {
            return std::ranges::contains(cure.without, span.command);
        };
        return span.began <= state.n && !span.repeat && !targetOf(span.fault)
            && std::ranges::any_of(m_cures, omitsIt);
    });
    if (found != spans.rend() && !found->actsAt(m_endOfTrouble))
        say(says::happenedAt({found->healed}, {found->healed}), {found->fault});
}

Account Draft::finish()
{
    std::vector<Claim> ofLab = m_period ? findVerdicts(*m_period) : findCauses();
    if (!m_period)
        findShortening(ofLab);
    Faults named;
    for (const Change& cure : m_cures)
        std::ranges::copy(faultsBegunBy(evidence, cure.without), std::back_inserter(named));
    std::vector<Claim>& reasons = m_account.reasons;
    std::erase_if(reasons, [&named](const Claim& claim) {
        const auto isNamed = [&](const Fault& fault) { return std::ranges::contains(named, fault); };
        return (claim.kind == &says::areDown || claim.kind == &says::arePaused)
            && std::ranges::all_of(claim.restates, isNamed);
    });
    describeOneOf(named);
    tellEndOfCause();

    if (auto repair = m_toCure ? adviceFor(evidence, *m_toCure, m_suggested, m_cures) : std::nullopt) {
        if (repair->kind == &says::advice)
            m_account.advice = std::move(repair);
        else
            ofLab.push_back(std::move(*repair));
    }
    // A row that names other faults is as long as two reasons.
    const bool hasLongRow =
        beginsWithRow() && !m_period && m_account.verdict->first<NamedCost>()->hasOthers && !ofLab.empty();
    reasons.resize(std::min(reasons.size(), Account::maxReasons - ofLab.size() - (hasLongRow ? 1 : 0)));
    reasons.append_range(ofLab);
    if (!m_account.verdict && m_account.limits.empty())
        limit(Tr::tr("This run does not record the answer."));
    return std::move(m_account);
}

} // namespace ui::why
