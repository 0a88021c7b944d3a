// SPDX-License-Identifier: MIT
// Tells why another program's test failed, or why its cluster stands still.
#include "raftcore/outside/diagnosis/failure.h"

#include "raftcore/analysis/why/questions.h"
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/keyvalue.h"
#include "raftcore/outside/diagnosis/progress.h"
#include "raftcore/outside/diagnosis/stateplace.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <algorithm>
#include <array>

namespace ui::why {

namespace {

// A claim about a time ends with the event that closes it, so its first event shows more.
Reason reasonFor(const observed::Claim& claim)
{
    return {claim.text, {}, claim.events.empty() ? 0 : claim.events.front(), {}, {}};
}

void tellFinding(const Evidence& evidence, const Finding& finding, std::span<const Finding> told,
                 Answer& answer)
{
    constexpr std::size_t maxProofs = 4;
    // A violation has no claims but those about its place. The narrator tells the messages that prove it.
    const bool isViolation =
        std::ranges::all_of(finding.claims, observed::isAboutPlace) && !finding.node.isEmpty();
    const std::size_t proofs = isViolation ? std::min(finding.events.size(), maxProofs) : 0;
    for (const std::uint64_t n : std::span(finding.events).last(proofs)) {
        if (const auto event = evidence.event(n)) {
            const Story story = evidence.narrator().tell(*event);
            answer.reasons.push_back(
                {Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence), {}, n, {}, {}});
        }
    }
    for (const observed::Claim& claim : finding.claims) {
        // A violation and its cause often have the same place.
        const bool isTold = std::ranges::any_of(
            told, [&](const Finding& earlier) { return std::ranges::count(earlier.claims, claim) > 0; });
        if (!isTold || !observed::isAboutPlace(claim))
            answer.reasons.push_back(reasonFor(claim));
    }
    const Text label = finding.isAlsoFound
        ? (finding.isProven ? Tr::tr("Also found: %1") : Tr::tr("Also found, but not proven: %1"))
        : (finding.isProven ? Tr::tr("Proven: %1") : Tr::tr("Likely cause: %1"));
    answer.reasons.push_back({label.arg(finding.text),
                              finding.citation,
                              finding.events.empty() ? 0 : finding.events.back(),
                              {},
                              finding.rule,
                              Reason::Weight::Blocks,
                              {},
                              finding.lesson});
}

Text verdictOf(const observed::Inquiry& inquiry, const std::vector<Finding>& findings)
{
    constexpr std::size_t maxMessage = 200;
    const Text test = text::plain(inquiry.evidence.store.header().cluster);
    std::string message = observed::abridgedMessage(inquiry.complaint);
    std::ranges::replace(message, '\n', ' ');
    message.erase(message.find_last_not_of(". ") + 1);
    if (inquiry.hasFailed())
        return message.empty()
            ? Tr::tr("%1 failed.", "a test").arg(test)
            : Tr::tr("%1 failed: %2.", "a test, its message").arg(test, text::plain(message, maxMessage));
    if (inquiry.complaint.kind == observed::Complaint::Passed)
        return (findings.empty() ? Tr::tr("%1 passed.", "a test")
                                 : Tr::tr("%1 passed, but broke a rule.", "a test"))
            .arg(test);
    if (findings.empty())
        return Tr::tr("The messages show nothing wrong.");
    return std::ranges::any_of(findings, &Finding::isProven) ? Tr::tr("A rule was broken.")
                                                             : Tr::tr("Something is wrong.");
}

Text limitOf(const observed::Inquiry& inquiry)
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

} // namespace

Answer answerOrDiagnose(const Question& question, const Evidence& evidence)
{
    constexpr std::array stalls{Ask::Failure,        Ask::NoLeader,     Ask::NoLeaderHere,
                                Ask::CommitsNothing, Ask::CannotCommit, Ask::Behind};
    const auto* node = std::get_if<NodeRef>(&question.about);
    const bool isAboutMissingNode = node != nullptr && evidence.state.node(node->node) == nullptr;
    if (isDiagnosable(evidence.store.header()) && std::ranges::count(stalls, question.ask) > 0
        && !isAboutMissingNode) {
        Answer diagnosis;
        diagnosis.question = question;
        answerFailure(evidence, diagnosis);
        if (question.ask == Ask::Failure
            || std::ranges::count(diagnosis.findings, false, &Finding::isProven) > 0)
            return diagnosis;
    }
    return answerTo(question, evidence);
}

const observed::Ledger& readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last)
{
    if (!memory.diagnosis.has_value())
        memory.diagnosis = std::make_shared<observed::Ledger>();
    observed::Ledger& ledger = *std::any_cast<std::shared_ptr<observed::Ledger>&>(memory.diagnosis);
    ledger.readUpTo(store, last);
    return ledger;
}

void answerFailure(const Evidence& evidence, Answer& answer)
{
    Memory own;
    Memory& memory = evidence.memory != nullptr ? *evidence.memory : own;
    const observed::Inquiry inquiry(evidence, readAhead(memory, evidence.store, evidence.state.n));
    answer.findings = observed::findingsOf(inquiry);
    answer.verdict = verdictOf(inquiry, answer.findings);

    const bool hasPassed = inquiry.complaint.kind == observed::Complaint::Passed;
    const bool isExplained = !answer.findings.empty() && !answer.findings.front().isAlsoFound;
    for (const observed::Claim& step :
         inquiry.hasFailed() || isExplained ? observed::missingStep(inquiry) : std::vector<observed::Claim>())
        answer.verdict += "\n" + step.text;
    if (!isExplained && !hasPassed && inquiry.isReadable)
        std::ranges::transform(observed::lastSteps(inquiry), std::back_inserter(answer.reasons), reasonFor);
    // An exam's item says itself what went wrong.
    if (!isExplained && inquiry.complaint.kind == observed::Complaint::Expectation)
        answer.verdict += answer.reasons.empty() ? Text() : "\n" + Tr::tr("This is what did happen:");
    else if (!isExplained && inquiry.hasFailed())
        answer.verdict += "\n"
            + (answer.reasons.empty() ? Tr::tr("No known cause fits.")
                                      : Tr::tr("No known cause fits. This is what did happen:"));
    for (std::size_t k = 0; k < answer.findings.size(); ++k)
        tellFinding(evidence, answer.findings[k], std::span(answer.findings).first(k), answer);
    if (const observed::Sighting* lost = inquiry.latest(raft::trace::witness::lost))
        answer.reasons.push_back({Tr::tr("The run was lost by this moment: every fork from here failed too."),
                                  {},
                                  lost->at.n,
                                  {},
                                  {}});
    if (!hasPassed && !(isExplained && answer.findings.front().isProven))
        answer.limit = limitOf(inquiry);
    if (const Text read = hasPassed ? Text() : observed::probedVariables(inquiry); !read.isEmpty())
        answer.limit = answer.limit.isEmpty() ? read : answer.limit + "\n" + read;
}

} // namespace ui::why
