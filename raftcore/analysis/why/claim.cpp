// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/claim.h"

#include "raftcore/analysis/narration/logtimes.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/advice.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/ownquorums.h"
#include "raftcore/analysis/why/periods.h"

#include <algorithm>
#include <cassert>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

struct ValueWriter {
    const Evidence& evidence;

    Text operator()(const NodeId& node) const { return text::of(node); }
    Text operator()(Nodes nodes) const
    {
        std::ranges::sort(nodes);
        return nodesInRows(nodes);
    }
    Text operator()(Term term) const { return text::of(term); }
    Text operator()(Index index) const { return text::of(index); }
    Text operator()(Count count) const { return text::of(count); }
    Text operator()(Duration duration) const { return text::duration(duration); }
    Text operator()(Instant instant) const { return text::clock(instant.time); }
    Text operator()(At at) const { return text::clock(evidence.timeOf(at.n), logClockOf(evidence.store)); }
    Text operator()(Because reason) const
    {
        const Event event = evidence.event(reason.n).value_or(Event());
        const Why* why = ui::reasons::whyOf(event.body);
        return evidence.whyOf(reason.n, why != nullptr ? *why : Why(raft::why::Unknown()));
    }
    Text operator()(Narrated event) const
    {
        return evidence.narrator().tell(evidence.event(event.n).value_or(Event())).line();
    }
    Text operator()(const raft::index::VoterCount& count) const
    {
        using enum raft::index::VoterCount::Half;
        const int voters = static_cast<int>(count.voters);
        const Text words = count.half == Only ? Tr::tr("%1 of %n voters", nullptr, voters)
            : count.half == Old               ? Tr::tr("%1 of %n old voters", nullptr, voters)
                                              : Tr::tr("%1 of %n new voters", nullptr, voters);
        return words.arg(count.have);
    }
    Text operator()(MessageKind kind) const { return Narrator::messageName(kind); }
    Text operator()(LossCause cause) const { return Narrator::cause(cause); }
    Text operator()(Rule rule) const { return rules::title(rule); }
    Text operator()(const Fault& fault) const { return faultClause(fault); }
    Text operator()(const Faults& faults) const { return faultNames(faults); }
    Text operator()(const Tallies& all) const
    {
        TextList parts;
        if (all.violations > 0)
            parts.push_back(Tr::tr("%Ln violation(s)", nullptr, static_cast<int>(all.violations)));
        if (all.faults > 0)
            parts.push_back(Tr::tr("%Ln new fault(s)", nullptr, static_cast<int>(all.faults)));
        if (all.elections > 0)
            parts.push_back(Tr::tr("%Ln election(s)", nullptr, static_cast<int>(all.elections)));
        if (all.commits > 0)
            parts.push_back(Tr::tr("%Ln committed entries", nullptr, static_cast<int>(all.commits)));
        if (all.losses > 0)
            parts.push_back(Tr::tr("%Ln lost packet(s)", nullptr, static_cast<int>(all.losses)));
        return Text::list(parts);
    }
    Text operator()(const Change& change) const { return changeWords(evidence, change); }
    Text operator()(const Changes& changes) const
    {
        Text words = changeWords(evidence, changes.front());
        for (const Change& change : std::span(changes).subspan(1))
            words = Tr::tr("%1, another %2", "runs, each “without” some faults")
                        .arg(words, changeWords(evidence, change));
        return words;
    }
    Text operator()(const Symptom& symptom) const
    {
        return evidence.as<Witnessed>(symptom.event) ? Tr::tr("the program does not fail in this way")
                                                     : reliefWords(symptom);
    }
    Text operator()(const Remedies& remedies) const { return remedyWords(evidence, remedies); }
    Text operator()(const Spent& parts) const { return listOf(parts); }
    Text operator()(const NamedCost& stretch) const { return costSentence(stretch, evidence.playhead); }
    Text operator()(const Verdict& verdict) const
    {
        return text::twoSentences(verdictWords(evidence, verdict), measuredWords(verdict));
    }
    Text operator()(const Text& words) const { return words; }
};

Text sentenceOf(const Claim& claim, const Evidence& evidence)
{
    std::array<Text, 5> words;
    assert(claim.values.size() <= words.size());
    std::ranges::transform(claim.values, words.begin(), [&](const Claim::Value& value) {
        return std::visit(ValueWriter{evidence}, value);
    });
    const auto* nodes = claim.first<Nodes>();
    const ClaimKind::Sentence& source = claim.kind->sentence;
    Text form = formWithOwnQuorum(claim, evidence);
    if (form.isEmpty())
        form = translate("ui::why", nodes != nullptr && nodes->size() > 1 ? source.several : source.one);
    const Text sentence = std::apply([&form](const auto&... each) { return form.arg(each...); }, words);
    // Another program's node may be called "n1".
    const auto opensSentence = [&](const NodeState& node) {
        return sentence.toStdString().starts_with(text::nameOf(node.id));
    };
    return std::ranges::any_of(evidence.state.nodes, opensSentence) ? sentence : sentence.capitalized();
}

std::optional<Experiment> experimentOf(const Claim& claim, const Evidence& evidence)
{
    const auto* several = claim.first<Changes>();
    const Change* change = several != nullptr ? &several->back() : claim.first<Change>();
    if (change == nullptr)
        return std::nullopt;
    Experiment experiment{*change, changeWords(evidence, *change)};
    if (const auto* symptom = claim.first<Symptom>()) {
        experiment.symptom = *symptom;
        experiment.symptom->from =
            experiment.symptom->until = {}; // Otherwise the answer would differ at each step of the playhead.
    }
    return experiment;
}

} // namespace

std::vector<const ClaimKind*>& allClaimKinds()
{
    static std::vector<const ClaimKind*> kinds;
    return kinds;
}

Reason inWords(const Claim& claim, const Evidence& evidence)
{
    const ClaimKind& kind = *claim.kind;
    Reason reason{sentenceOf(claim, evidence),  kind.citation, 0, {}, kind.rule, kind.weight,
                  experimentOf(claim, evidence)};
    reason.future = claim.future;
    if (const auto* nodes = claim.first<Nodes>(); nodes != nullptr && !nodes->empty())
        reason.subject = NodeRef{nodes->front()};
    else if (const auto* node = claim.first<NodeId>())
        reason.subject = NodeRef{*node};
    if (const auto* narrated = claim.first<Narrated>())
        reason.event = narrated->n;
    else if (const auto* at = claim.first<At>())
        reason.event = at->n;

    const bool quotesEvent = claim.first<Narrated>() != nullptr || claim.first<Because>() != nullptr
        || claim.first<Text>() != nullptr;
    const auto* because = claim.first<Because>();
    if (const auto event = evidence.event(because != nullptr ? because->n : reason.event);
        event && quotesEvent && kind.citation.isEmpty()) {
        reason.citation = evidence.narrator().tell(*event).citation;
        reason.rule = ui::reasons::of(event->body).rule;
    }
    if (const auto* rule = claim.first<Rule>()) {
        reason.rule = *rule;
        reason.citation = rules::firstCitation(*rule);
    }
    if (reason.experiment && !reason.experiment->change.with.empty())
        reason.rule = reason.experiment->change.with.front();
    return reason;
}

Answer inWords(const Account& account, const Question& question, const Evidence& evidence)
{
    Answer answer;
    answer.question = question;
    if (account.verdict)
        answer.verdict = sentenceOf(*account.verdict, evidence);
    for (const Claim& claim : account.reasons)
        answer.reasons.push_back(inWords(claim, evidence));
    if (account.advice) {
        answer.help = sentenceOf(*account.advice, evidence);
        for (const std::vector<std::string>& commands : *account.advice->first<Remedies>())
            answer.actions.push_back({remedyWords(evidence, {commands}).capitalized(), commands});
    }
    for (const Text& limit : account.limits)
        addSentence(answer.verdict.isEmpty() ? answer.verdict : answer.limit, limit);
    return answer;
}

} // namespace ui::why
