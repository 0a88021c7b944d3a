// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/events.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/unseating.h"

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

std::uint64_t termRise(const Evidence& evidence, const NodeId& id, Term term)
{
    return evidence.last(evidence.all<TermChanged>(id), "term " + id.toString() + ' ' + std::to_string(term.value()), [&](const trace::Event& event) {
        const auto* changed = std::get_if<TermChanged>(&event.body);
        return event.node == id && changed && changed->to == term;
    });
}

// For a node that gives no reason. Every term begins with an election, whose first request is in the messages.
Text originOfTerm(const Evidence& evidence, const NodeId& id, Term term)
{
    if (term.isZero())
        return Tr::tr("Every node begins in term 0, and no election has reached %1 yet.").arg(text::of(id));
    const auto opensTerm = [term](const trace::Event& event) {
        const auto* sent = std::get_if<PacketSent>(&event.body);
        const auto* request = sent != nullptr ? std::get_if<RequestVote>(&sent->msg) : nullptr;
        return request != nullptr && !request->pre && request->term == term;
    };
    const auto first = evidence.event(evidence.first(evidence.all<PacketSent>(), 1, evidence.state.n, opensTerm, "opens " + std::to_string(term.value())));
    if (!first)
        return Tr::tr("This run does not show the election that began term %1.").arg(text::of(term));
    const Text when = text::clock(first->t);
    return first->node == id ? Tr::tr("%1 started an election for term %2 at %3.").arg(text::of(id), text::of(term), when)
                             : Tr::tr("%1 started an election for term %2 at %3, and %4 has entered that term too.").arg(text::of(first->node), text::of(term), when, text::of(id));
}

} // namespace

void answerDown(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const NodeState& node = *evidence.state.node(id);
    const Reason down = notRunning(evidence, node);
    answer.verdict = down.sentence;
    if (const auto stopped = evidence.event(down.event)) {
        Reason event = down;
        const std::uint64_t deed = evidence.first(evidence.all<FaultBegan>(), evidence.firstAt(stopped->t), down.event, [&](const trace::Event& one) { // in the same instant
            const auto* began = std::get_if<FaultBegan>(&one.body);
            return began && targetOf(began->fault) == id;
        });
        event.sentence = Tr::tr("It stopped at %1.").arg(text::clock(stopped->t));
        event.weight = Weight::Plain;
        answer.reasons.push_back(event);
        if (const auto began = evidence.event(deed)) {
            const Story story = evidence.narrator().tell(*began);
            Text words = Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence);
            words = words.capitalized(); // "you …"
            answer.reasons.push_back({words, {}, deed, EventRef{deed}, {}, Weight::Plain});
        }
    }
    if (node.failure()) {
        answer.reasons.push_back({Tr::tr("A node must make its votes and entries durable before it replies. If its disk fails, it stops."), {}, 0, NodeRef{id}, {}, Weight::Plain});
        answer.help = Tr::tr("Repair the disk, then restart %1.").arg(text::of(id));
        return;
    }
    if (isRecovering(evidence, node)) {
        answer.reasons.push_back(lostDisk(id));
        answer.help = Tr::tr("Restart %1.").arg(text::of(id));
        return;
    }
    const WriteStarted& disk = node.disk.durable;
    answer.reasons.push_back({Tr::tr("Its disk holds term %1, any vote it cast in that term, and a log that ends at %2. Everything that was only in memory is lost.")
                                  .arg(text::of(disk.term), place(disk.lastIndex, disk.lastTerm)), cite::dissertation("3.8"), 0, NodeRef{id}, {}, Weight::Plain});
    answer.help = Tr::tr("Restart %1. It reloads its state from disk.").arg(text::of(id));
}

void answerPaused(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const NodeState& node = *evidence.state.node(id);
    const Reason paused = notRunning(evidence, node);
    answer.verdict = paused.sentence;
    answer.reasons.push_back({Tr::tr("A paused node handles no messages and no timers. The other nodes cannot tell it from a node that is down."), {}, paused.event, NodeRef{id}, {}, Weight::Plain});
    if (node.role == Role::Leader)
        answer.reasons.push_back({Tr::tr("It was the leader of term %1 when it was paused. After it resumes, it acts as leader until it learns otherwise.").arg(text::of(node.currentTerm)), cite::paper("5.1"), 0, NodeRef{id}, Rule::StepDownOnHigherTerm, Weight::Plain});
    answer.help = Tr::tr("Resume %1.", "paused nodes").arg(text::of(id));
}

// A term rises where somebody campaigns, and spreads with messages: back to whom it came from.
void answerTerm(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const Term term = evidence.state.node(id)->currentTerm;
    const auto own = evidence.as<TermChanged>(termRise(evidence, id, term));
    if (!own || std::holds_alternative<raft::why::Unknown>(own->why))
        answer.verdict = originOfTerm(evidence, id, term);
    NodeId at = id;
    for (std::size_t hops = 0; hops < 8; ++hops) {
        const std::uint64_t n = termRise(evidence, at, term);
        const auto changed = evidence.as<TermChanged>(n);
        if (!changed) {
            const NodeState* node = evidence.state.node(at);
            if (hops == 0 && node && node->disk.durable.term == term)
                answer.reasons.push_back({Tr::tr("It loaded this term from its disk, or entered it too long ago to trace."), {}, 0, NodeRef{at}, {}, Weight::Plain});
            return;
        }
        const Text when = text::clock(evidence.timeOf(n));
        if (std::holds_alternative<raft::why::Unknown>(changed->why)) {
            answer.reasons.push_back(eventReason(evidence, *evidence.event(n)));
            return;
        }
        if (hops == 0)
            answer.verdict = Tr::tr("%1 entered term %2 at %3: %4.").arg(text::of(id), text::of(term), when, evidence.whyOf(n, changed->why));
        else
            answer.reasons.push_back({Tr::tr("%1 entered term %2 at %3: %4.").arg(text::of(at), text::of(term), when, evidence.whyOf(n, changed->why)), ui::reasons::of(changed->why).citation, n, NodeRef{at}, {}, Weight::Plain});
        const auto* higher = std::get_if<raft::why::HigherTerm>(&changed->why);
        if (hops == 0) {
            answer.reasons.push_back({higher ? Tr::tr("A node that sees a higher term adopts it.") : Tr::tr("A node increments its term when it starts an election."),
                                      higher ? cite::paper("5.1") : cite::paper("5.2"), n, NodeRef{id}, higher ? std::optional(Rule::StepDownOnHigherTerm) : std::nullopt, Weight::Plain});
            if (const std::uint64_t cause = evidence.causeOf(*evidence.event(n)); cause != 0) {
                const Story story = evidence.narrator().tell(*evidence.event(cause));
                answer.reasons.push_back({Tr::tr("Trigger: %1 %2.", "who, what happened").arg(story.subject, story.sentence), story.citation, cause, EventRef{cause}, {}, Weight::Plain});
            }
        }
        if (!higher && term == evidence.state.highestTerm && n > 1) {
            Answer loss;
            const Text story = tellLeaderLoss(evidence, lastElected(evidence, n - 1), loss);
            loss.help.clear();
            continueWith(answer, loss);
            leadWith(answer, story);
        }
        if (!higher || higher->from.isEmpty() || higher->from == at)
            return;
        at = higher->from;
    }
}

void answerNoVote(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const Configuration* members = evidence.state.members();
    const Index index = evidence.state.membersIndex();
    const Text who = text::of(id);
    if (hasLostDisk(evidence.state.node(id))) {
        answer.verdict = Tr::tr("%1 lost its disk, so it has forgotten its votes and entries. It votes again once a leader has brought its log up to date and readmitted it.").arg(who);
        tellLostDisks(evidence, answer);
        return;
    }
    if (members && members->isMember(id)) {
        answer.verdict = Tr::tr("%1 is a learner: it receives the log but does not count toward a majority.").arg(who);
        answer.reasons.push_back({Tr::tr("A new node first catches up as a learner, so that it does not hold up commits."), cite::paper("6"), 0, NodeRef{id}, Rule::CatchUpFirst, Weight::Plain});
        answer.help = Tr::tr("Make it a voter from its context menu or the Members panel.");
    } else if (const NodeState& node = *evidence.state.node(id); node.up && node.role == Role::Leader) {
        answer.verdict = Tr::tr("%1 is no longer a member of the cluster. It is still the leader, but it does not count itself toward a majority.").arg(who);
        if (isOn(evidence.state, Rule::RemovedLeaderStepsDown, id))
            answer.reasons.push_back({Tr::tr("It steps down once the new configuration is committed."), cite::paper("6"), 0, NodeRef{id}, Rule::RemovedLeaderStepsDown, Weight::Plain});
        else
            tellRulesOff(evidence, lastingSymptom(evidence, Symptom::Kind::StaysLeader, id), {Rule::RemovedLeaderStepsDown}, evidence.firstAt(node.roleSince), answer);
        answer.help = Tr::tr("Add it as a voter or learner from its context menu or the Members panel.");
    } else {
        answer.verdict = Tr::tr("%1 is not a member of the cluster, so its vote does not count.").arg(who);
        answer.help = Tr::tr("Add it as a voter or learner from its context menu or the Members panel.");
    }
    if (members)
        answer.reasons.push_back({index.isZero() ? Tr::tr("Initial configuration: %1.").arg(Narrator::members(*members)) : Tr::tr("Configuration at index %1: %2.").arg(text::of(index), Narrator::members(*members)),
                                  cite::paper("6"), 0, {}, {}, Weight::Plain});
}

} // namespace ui::why
