// SPDX-License-Identifier: MIT
// Tells why another program's test failed, or why its cluster stands still.
#include "app/addons/outside/diagnosis/failure.h"

#include "app/addons/outside/diagnosis/facts.h"
#include "app/addons/outside/diagnosis/findings.h"
#include "app/addons/outside/diagnosis/keyvalue.h"
#include "app/addons/outside/diagnosis/programcauses.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/stateplace.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <algorithm>
#include <array>

namespace addon::diagnosis {

namespace {

// A claim about a time ends with the event that closes it, so its first event shows more.
Reason reasonFor(const Claim& claim)
{
    return {.sentence = claim.text,
            .citation = {},
            .event = claim.events.empty() ? 0 : claim.events.front(),
            .subject = {},
            .rule = {},
            .hasPlace = claim.hasPlace};
}

// That two nodes applied different commands is proven by the facts, and names no step.
bool isDispute(const Finding& finding)
{
    return finding.code == "applied-different-commands";
}

Text labelOf(const Finding& finding)
{
    if (finding.isProven)
        return finding.isAlsoFound ? Tr::tr("Also found: %1") : Tr::tr("Proven: %1");
    if (finding.isSeen)
        return finding.isAlsoFound ? Tr::tr("Also seen: %1") : Tr::tr("Wrong step seen: %1");
    return finding.isAlsoFound ? Tr::tr("Also found, but only a guess: %1") : Tr::tr("Likely cause: %1");
}

// Only the first finding shows all its evidence and its lesson. Any other has one claim and its place at most.
void tellFinding(const Evidence& evidence, const Finding& finding, bool isFirst, Answer& answer)
{
    constexpr std::size_t maxProofs = 4;
    // A violation has no claims but that about its place. The narrator tells the messages that prove it.
    const bool isViolation =
        finding.isProven && std::ranges::all_of(finding.claims, &Claim::hasPlace) && !finding.node.isEmpty();
    const std::size_t proofs =
        isViolation && isFirst && !isDispute(finding) ? std::min(finding.events.size(), maxProofs) : 0;
    for (const std::uint64_t n : std::span(finding.events).last(proofs)) {
        if (const auto event = evidence.event(n)) {
            const Story story = evidence.narrator().tell(*event);
            answer.reasons.push_back(
                {Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence), {}, n, {}, {}});
        }
    }
    for (const Claim& claim : finding.claims) {
        if (!std::ranges::contains(answer.reasons, reasonFor(claim))
            && (isFirst || (finding.isAlsoFound && (claim.hasPlace || &claim == finding.claims.data()))))
            answer.reasons.push_back(reasonFor(claim));
    }
    // The sentence of a crash or a race names its line.
    const bool hasPlace = finding.place && finding.claims.empty() && finding.isProven;
    answer.reasons.push_back({labelOf(finding).arg(finding.text),
                              isFirst ? finding.citation : raft::Citation(),
                              finding.events.empty() ? 0 : finding.events.back(),
                              {},
                              isFirst ? finding.rule : std::nullopt,
                              Reason::Weight::Blocks,
                              {},
                              isFirst ? finding.lesson : std::string(),
                              hasPlace});
}

// The facts of the failure, after the last steps of its path. The first finding tells its own evidence.
void tellFacts(std::vector<Claim> path, const std::vector<Claim>& facts, const Finding* first, Answer& answer)
{
    // With the facts, that many fit on a screen.
    constexpr std::size_t maxSteps = 6;
    std::erase_if(path, [&](const Claim& step) { return std::ranges::contains(facts, step); });
    std::ranges::transform(std::span(path).last(std::min(path.size(), maxSteps)),
                           std::back_inserter(answer.reasons), reasonFor);
    for (const Claim& fact : facts) {
        const bool isBareStack = fact.kind == says::waitsAt.sentence || fact.kind == says::runsAt.sentence;
        const auto repeats = [&](const Claim& claim) {
            return claim == fact || (isBareStack && claim.events == fact.events);
        };
        if (first == nullptr || std::ranges::none_of(first->claims, repeats))
            answer.reasons.push_back(reasonFor(fact));
    }
}

Text verdictOf(const Inquiry& inquiry, const std::vector<Finding>& findings)
{
    constexpr std::size_t maxMessage = 200;
    const Text test = text::plain(inquiry.evidence.store.header().cluster);
    std::string message = abridgedMessage(inquiry.complaint);
    std::ranges::replace(message, '\n', ' ');
    message.erase(message.find_last_not_of(". ") + 1);
    if (inquiry.hasFailed())
        return message.empty()
            ? Tr::tr("%1 failed.", "a test").arg(test)
            : Tr::tr("%1 failed: %2.", "a test, its message").arg(test, text::plain(message, maxMessage));
    if (inquiry.complaint.kind == Complaint::Passed && inquiry.ledger.hasConfirmedViolation())
        return Tr::tr("%1 passed, but broke a rule, so it counts as failed.", "a test").arg(test);
    if (inquiry.complaint.kind == Complaint::Passed)
        return (findings.empty() ? Tr::tr("%1 passed.", "a test")
                                 : Tr::tr("%1 passed, but broke a rule.", "a test"))
            .arg(test);
    const raft::trace::TraceStore& store = inquiry.evidence.store;
    const bool failsLater = hasFailedBy(store.size(), store)
        || inquiry.evidence.run.timeline().violations().size() > inquiry.evidence.state.violationCount;
    if (findings.empty() && failsLater)
        return Tr::tr("This run fails later. Go to its end for the diagnosis.");
    for (const raft::trace::NodeState& node : inquiry.evidence.state.nodes) {
        if (findings.empty() && node.failure())
            return Tr::tr("%1 failed.", "a test").arg(text::of(node.id));
    }
    if (findings.empty())
        return Tr::tr("The messages show nothing wrong.");
    return std::ranges::any_of(findings, &Finding::isProven) ? Tr::tr("A rule was broken.")
                                                             : Tr::tr("Something is wrong.");
}

Text limitOf(const Inquiry& inquiry)
{
    using raft::trace::Known;
    const raft::index::RunIndex& run = inquiry.evidence.run;
    if (inquiry.ledger.lastUnreadable >= inquiry.wait && inquiry.ledger.firstUnreadable)
        return Tr::tr("Some messages could not be read, so elections and replication were not examined.");
    if (!run.knows(Known::Replies))
        return Tr::tr(
            "This run does not show which request each reply answers, so only violations were sought.");
    if (!run.knows(Known::Applies))
        return Tr::tr("This run does not show what its nodes applied or persisted.");
    return run.knows(Known::Persister) ? Text() : Tr::tr("This run does not show what its nodes persisted.");
}

// A violation that counts for nothing is still worth a look, unless the diagnosis has told it as its guess.
Text warningOf(const Inquiry& inquiry, const std::vector<Finding>& findings)
{
    const std::optional<Violation>& suspected = inquiry.ledger.firstUnconfirmed;
    if (!suspected || inquiry.ledger.hasConfirmedViolation()
        || std::ranges::contains(findings, suspected->why.code, &Finding::code))
        return {};
    const Story story = inquiry.evidence.narrator().tell(
        {suspected->at.n, suspected->at.t, {}, raft::trace::Violated(*suspected)});
    const Text warning = Tr::tr("Warning: Raftarium may have misread the messages, so it does not count what "
                                "event %1 suggests: %2 %3.",
                                "an event, who, what happened")
                             .arg(Text::number(suspected->at.n), story.subject, story.sentence);
    const std::optional<Sighting>& other = inquiry.ledger.firstDisagreement;
    return other ? warning + "\n"
            + Tr::tr("In event %1, %2 does not fit what %3 did.", "an event, a field, a node")
                  .arg(Text::number(other->at.n), text::plain(other->text), text::plain(other->detail))
                 : warning;
}

} // namespace

Answer answerOrDiagnose(const Question& question, const Evidence& evidence)
{
    constexpr std::array stalls{Ask::Failure,        Ask::NoLeader,     Ask::NoLeaderHere,
                                Ask::CommitsNothing, Ask::CannotCommit, Ask::Behind};
    const auto* node = std::get_if<NodeRef>(&question.about);
    const bool isAboutMissingNode = node != nullptr && evidence.state.node(node->node) == nullptr;
    if (isDiagnosable(evidence.store.header()) && std::ranges::contains(stalls, question.ask)
        && !isAboutMissingNode) {
        Answer diagnosis;
        diagnosis.question = question;
        answerFailure(evidence, diagnosis);
        if (question.ask == Ask::Failure
            || std::ranges::contains(diagnosis.findings, false, &Finding::isProven))
            return diagnosis;
    }
    return answerTo(question, evidence);
}

const Ledger& readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last)
{
    if (!memory.diagnosis.has_value())
        memory.diagnosis = std::make_shared<Ledger>();
    Ledger& ledger = *std::any_cast<std::shared_ptr<Ledger>&>(memory.diagnosis);
    ledger.readUpTo(store, last);
    return ledger;
}

Diagnoser diagnoserOfPrograms()
{
    return {
        answerOrDiagnose, tellProgramCauses, [](const Evidence& evidence) {
            return readAhead(*evidence.memory, evidence.store, evidence.state.n).firstUnconfirmed.has_value();
        }};
}

void answerFailure(const Evidence& evidence, Answer& answer)
{
    Memory own;
    Memory& memory = evidence.memory != nullptr ? *evidence.memory : own;
    const Inquiry inquiry(evidence, readAhead(memory, evidence.store, evidence.state.n));
    if (inquiry.latest(raft::trace::witness::ownError) != nullptr) {
        answer.verdict = Tr::tr("An error in Raftarium's own code ended this run, so it has no diagnosis.");
        return;
    }
    Diagnosis diagnosis = diagnose(inquiry);
    answer.findings = std::move(diagnosis.findings);
    answer.verdict = verdictOf(inquiry, answer.findings);

    const bool hasPassed = inquiry.complaint.kind == Complaint::Passed;
    const bool isExam = inquiry.complaint.kind == Complaint::Expectation;
    const bool isExplained = !answer.findings.empty() && !answer.findings.front().isAlsoFound;
    for (const Claim& step : inquiry.hasFailed() || isExplained ? missingStep(inquiry) : std::vector<Claim>())
        answer.verdict += "\n" + step.text;

    // Without a wrong step, the path is the answer.
    const Finding* first = isExplained ? answer.findings.data() : nullptr;
    const bool isUnexplained = !isExplained && !hasPassed;
    if (inquiry.complaint.kind == Complaint::Crash && (first == nullptr || first->node.isEmpty()))
        answer.verdict += "\n" + Tr::tr("The run does not show which node crashed.");
    // The path is about Raft, and would only distract from the facts about a service's clerks.
    const bool isOfClerks = !diagnosis.facts.empty() && !ClerkHistory(inquiry).calls().empty();
    // Likewise, the path of a standstill is about the whole cluster, and the facts are about the node that failed.
    const bool isOfOneNode = !diagnosis.facts.empty() && !inquiry.complaint.node.isEmpty()
        && standstill.has(inquiry.complaint.kind);
    std::vector<Claim> path;
    if (isUnexplained && inquiry.isReadable && !isOfClerks && !isOfOneNode)
        path = isExam || diagnosis.path.empty() ? lastSteps(inquiry) : diagnosis.path;
    else if (isExplained && isDispute(*first))
        path = diagnosis.path;
    tellFacts(std::move(path), diagnosis.facts, first, answer);
    if (isUnexplained && inquiry.hasFailed()) {
        // An exam's item says itself what went wrong.
        if (!isExam)
            answer.verdict += "\n" + Tr::tr("Raftarium found no wrong step on the way to this failure.");
        if (!answer.reasons.empty())
            answer.verdict += (isExam ? "\n" : " ") + Tr::tr("This is what did happen:");
    }
    for (const Finding& finding : answer.findings)
        tellFinding(evidence, finding, &finding == first, answer);
    if (const Sighting* lost = inquiry.latest(raft::trace::witness::lost))
        answer.reasons.push_back({Tr::tr("The run was lost by this moment: every fork from here failed too."),
                                  {},
                                  lost->at.n,
                                  {},
                                  {}});
    if (!hasPassed && !(isExplained && answer.findings.front().isProven))
        answer.limit = limitOf(inquiry);
    const bool isOpen = !hasPassed && (!isExplained || answer.findings.front().isProven);
    if (const Text read = isOpen ? missingVariables(inquiry) : Text(); !read.isEmpty())
        answer.limit = answer.limit.isEmpty() ? read : answer.limit + "\n" + read;
    if (const Text warning = warningOf(inquiry, answer.findings); !warning.isEmpty())
        answer.limit = answer.limit.isEmpty() ? warning : warning + "\n" + answer.limit;
}

} // namespace addon::diagnosis
