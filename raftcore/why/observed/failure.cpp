// SPDX-License-Identifier: MIT
// Why another program's test failed, or why its cluster stands still.
#include "raftcore/why/observed/failure.h"

#include "raftcore/narration/diagnosis.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>

namespace ui::why {

namespace {

const Sighting* sightingAt(const Inquiry& inquiry, std::uint64_t n)
{
    const auto& all = inquiry.ledger.sightings;
    const auto found = std::ranges::lower_bound(all, n, {}, [](const Sighting& seen) { return seen.at.n; });
    return found != all.end() && found->at.n == n ? &*found : nullptr;
}

// Later violations usually follow from the first, so only that is blamed. Returns true if it explains everything.
bool addViolation(Inquiry& inquiry, std::vector<Finding>& findings)
{
    const std::optional<raft::trace::Event>& event = inquiry.ledger.violation;
    const auto* violated = event ? std::get_if<raft::trace::Violated>(&event->body) : nullptr;
    if (violated == nullptr || violated->nodes.empty())
        return false;
    const std::uint64_t n = event->n;
    const std::string& code = violated->why.code;
    const raft::NodeId node = violated->nodes.back();
    const Story story = inquiry.evidence.narrator().tell(*event);
    findings.push_back({code,
                        true,
                        node,
                        violated->events,
                        {},
                        Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence)});
    if (code.starts_with("forgot-"))
        inquireRestart(inquiry, *violated, n);
    if (code == "led-without-majority")
        inquireUsurper(inquiry, node, violated->term);
    if (code.starts_with("applied-") || code == "led-without-committed-entry"
        || code == "granted-to-stale-log")
        inquireLostLogs(inquiry);
    if (code.starts_with("applied-"))
        inquireSnapshots(inquiry);
    const std::size_t before = inquiry.suspects.size();
    if (code.starts_with("applied-") || inquiry.says("out of order"))
        inquireOrder(inquiry);
    const bool isOfCommands = code == "applied-different-commands" && inquiry.suspects.size() == before;
    for (auto cause = violated->events.rbegin(); cause != violated->events.rend() && isOfCommands; ++cause) {
        if (const Sighting* applied = sightingAt(inquiry, *cause))
            inquireWrongApply(inquiry, *applied);
    }
    const Sighting* snapshot = inquiry.latest(raft::trace::witness::snapshot, node,
                                              [n](const Sighting& seen) { return seen.at.n < n; });
    if (code == "two-commands" && snapshot != nullptr)
        inquiry.suspect("snapshot-off-by-one", node, {snapshot->at.n},
                        Tr::tr("Before that, %1 was given a snapshot up to index %2.")
                            .arg(text::of(node), text::of(snapshot->index)));
    // A test that complains of something else may have met a second bug, unless a node has lost what it needs.
    constexpr std::array safety{"apply error", "no majority", "(>1) leaders", "do not match",
                                "claims to be leader"};
    const bool isOfSafety = inquiry.message.empty()
        || std::ranges::any_of(safety, [&](const char* words) { return inquiry.says(words); });
    return isOfSafety || code.starts_with("forgot-")
        || (code.starts_with("truncated-") && inquiry.says("agreement"));
}

Text placeOrUnknown(const std::string& place)
{
    return place.empty() ? Tr::tr("a place outside your code") : text::plain(place);
}

// If earlier requests with entries could be read, it is not the names of the fields that are strange, but their values.
void suspectMisfit(Inquiry& inquiry)
{
    const auto event = inquiry.evidence.event(inquiry.ledger.firstUnreadable);
    const auto* packet = event ? std::get_if<raft::trace::PacketSent>(&event->body) : nullptr;
    const std::string* words = packet != nullptr ? raft::trace::unrecognizedText(packet->msg) : nullptr;
    const bool hasReadEntries = std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.hasEntries() && rpc.isAccepted && rpc.sent.n < inquiry.ledger.firstUnreadable;
    });
    if (!inquiry.hasFailed || words == nullptr || !words->starts_with("Append"))
        return;
    const bool lacksTerm =
        std::min(words->find(R"("Term":0})"), words->find(R"("Term":0,)")) < words->find(']')
        && words->find(']') != std::string::npos;
    if (lacksTerm || hasReadEntries)
        inquiry.suspect(lacksTerm ? "entry-without-term" : "entries-do-not-fit", event->node, {event->n},
                        Tr::tr("%1 sent %2").arg(text::of(event->node), text::plain(*words)));
}

void inquireStandstill(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    if (inquiry.hasFailed) {
        inquireLostLogs(inquiry);
        inquireSnapshots(inquiry);
    }
    if (inquiry.says("out of order"))
        inquireOrder(inquiry);
    if (inquiry.says("out of order") || (inquiry.says("snapshot") && !inquiry.suspects.empty()))
        return;
    if (inquiry.says("too many") && inquiry.says("RPC"))
        inquireTraffic(inquiry);
    if (const Sighting* applied = inquiry.latest(witness::apply);
        applied != nullptr && (inquiry.says("no majority") || inquiry.says("commit index=")))
        inquireWrongApply(inquiry, *applied);
    const Sighting* start = inquiry.latest(witness::start);
    if (start != nullptr && inquiry.says("expected") && inquiry.says("index"))
        inquiry.suspect(
            "start-index-off", start->node, {start->at.n},
            Tr::tr("%1 returned index %2 from Start().").arg(text::of(start->node), text::of(start->index)));
    if ((inquiry.says("timed out") || inquiry.says("took longer")) && inquirePace(inquiry))
        return;
    // A blocked node explains every later step that is missing.
    if (inquireBlocking(inquiry))
        return;
    if (inquiry.ledger.firstUnreadable != 0)
        return suspectMisfit(inquiry);
    if (inquiry.hasFailed)
        inquireClaims(inquiry);
    if (!inquiry.suspects.empty() && inquiry.suspects.front().code == "wrong-term-reported")
        return;
    if (inquiry.group.size() >= inquiry.majority)
        inquireAgreement(inquiry);
    else if (inquiry.hasFailed && inquiry.says("agreement"))
        inquiry.miss(Tr::tr("No majority of the nodes could reach each other."));
    // The harm may have been done before the last fault.
    if (inquiry.suspects.empty() && !inquireLostLeaders(inquiry, inquiry.calm) && inquiry.hasFailed)
        inquireLostLeaders(inquiry, Mark(), 3);
}

void suspectMachine(Inquiry& inquiry)
{
    constexpr raft::Duration lately{10'000'000}, noticeable{300'000};
    raft::Duration total{};
    std::vector<std::uint64_t> events;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        if (seen.what == raft::trace::witness::stall && inquiry.since(seen.at) < lately) {
            total += raft::Duration(static_cast<std::int64_t>(seen.count));
            events.push_back(seen.at.n);
        }
    }
    if (total >= noticeable)
        inquiry.suspect("slow-machine", {}, events,
                        Tr::tr("In its last ten seconds, the test did not get to run for %1.")
                            .arg(text::duration(total)));
}

std::vector<Finding> findingsOf(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    constexpr std::size_t maxSuspects = 3;
    std::vector<Finding> findings;
    const Sighting* panic = inquiry.latest(witness::panic);
    const Sighting* race = inquiry.latest(witness::race);
    if (panic != nullptr)
        findings.push_back({"panic",
                            true,
                            {},
                            {panic->at.n},
                            {},
                            Tr::tr("The program panicked at %1: %2.")
                                .arg(placeOrUnknown(panic->text), text::plain(panic->detail))});
    if (inquiry.hasFailed && inquiry.ledger.firstUnreadable == 0)
        inquireBoasts(inquiry);
    if (panic != nullptr)
        inquirePanic(inquiry, *panic);
    const bool isExplained =
        addViolation(inquiry, findings) || panic != nullptr || (race != nullptr && inquiry.message.empty());
    if (race != nullptr)
        findings.push_back({"data-race",
                            true,
                            {},
                            {race->at.n},
                            {},
                            Tr::tr("Go found a data race between %1 and %2.")
                                .arg(placeOrUnknown(race->text), placeOrUnknown(race->detail))});
    if (!isExplained && !inquiry.hasPassed && inquiry.evidence.run.knows(raft::trace::Known::Replies))
        inquireStandstill(inquiry);
    if (!isExplained && inquiry.hasFailed)
        suspectMachine(inquiry);
    inquiry.suspects.resize(std::min(inquiry.suspects.size(), maxSuspects));
    findings.insert(findings.end(), inquiry.suspects.begin(), inquiry.suspects.end());
    for (Finding& finding : findings)
        describe(finding);
    return findings;
}

// What did happen, for a failure that nothing explains.
void tellState(const Inquiry& inquiry, Answer& answer)
{
    const raft::trace::ClusterState& state = inquiry.evidence.state;
    answer.reasons.push_back({Tr::tr("Since %1, these nodes could reach each other: %2.")
                                  .arg(text::clock(inquiry.calm.t), text::nodes(inquiry.group)),
                              {},
                              inquiry.calm.n,
                              {},
                              {}});
    if (const Rpc* reign = inquiry.reign)
        answer.reasons.push_back(
            {Tr::tr("%1 has led term %2 since %3. Its log ends at index %4, and it announced commits up to "
                    "index %5.")
                 .arg(text::of(reign->from), text::of(reign->term), text::clock(reign->sent.t),
                      text::of(state.node(reign->from)->log.lastIndex()),
                      text::of(state.node(reign->from)->commitIndex)),
             {},
             reign->sent.n,
             NodeRef{reign->from},
             {}});
    for (const std::string_view what : {raft::trace::witness::start, raft::trace::witness::apply}) {
        const Sighting* seen = inquiry.latest(what);
        if (const auto event = seen != nullptr ? inquiry.evidence.event(seen->at.n) : std::nullopt)
            answer.reasons.push_back(eventReason(inquiry.evidence, *event));
    }
}

void tellFinding(const Evidence& evidence, const Finding& finding, Answer& answer)
{
    constexpr std::size_t maxProofs = 4;
    const std::uint64_t last = finding.events.empty() ? 0 : finding.events.back();
    if (!finding.sign.isEmpty())
        answer.reasons.push_back({finding.sign, {}, last, {}, {}, Reason::Weight::Plain});
    const bool isViolation = finding.isProven && !finding.node.isEmpty();
    for (std::size_t k = 0; isViolation && k < std::min(finding.events.size(), maxProofs); ++k) {
        if (const auto event = evidence.event(
                finding.events[finding.events.size() - std::min(finding.events.size(), maxProofs) + k]))
            answer.reasons.push_back({Tr::tr("%1 %2.", "who, what happened")
                                          .arg(evidence.narrator().tell(*event).subject,
                                               evidence.narrator().tell(*event).sentence),
                                      {},
                                      event->n,
                                      {},
                                      {}});
    }
    answer.reasons.push_back(
        {(finding.isProven ? Tr::tr("Proven: %1") : Tr::tr("Likely cause: %1")).arg(finding.text),
         finding.citation,
         last,
         {},
         finding.rule,
         Reason::Weight::Blocks,
         {},
         finding.lesson});
}

Text limitOf(const Inquiry& inquiry)
{
    using raft::trace::Known;
    const raft::index::RunIndex& run = inquiry.evidence.run;
    if (inquiry.ledger.firstUnreadable != 0)
        return Tr::tr("Some messages could not be read, so elections and replication were not examined.");
    if (!run.knows(Known::Replies))
        return Tr::tr(
            "This run does not show which request each reply answers, so only violations were sought.");
    if (!run.knows(Known::Applies))
        return Tr::tr("This run does not show what its nodes applied or persisted.");
    return run.knows(Known::Persister) ? Text() : Tr::tr("This run does not show what its nodes persisted.");
}

} // namespace

bool isDiagnosable(const raft::trace::Header& header)
{
    using raft::trace::Known;
    return header.mode == raft::trace::Mode::Imported && !header.knows(Known::Timers);
}

bool hasFailedBy(std::uint64_t last, const raft::trace::TraceStore& store)
{
    // Only what the program printed at its end follows the tester's verdict.
    raft::trace::Event event;
    for (std::uint64_t n = last; n > 0 && store.read(n, event) && event.node.isEmpty(); --n) {
        if (raft::trace::witness::of(event, raft::trace::witness::failed) != nullptr)
            return true;
    }
    return false;
}

Question aboutFailure(const raft::trace::ClusterState& state, const raft::trace::TraceStore& store)
{
    return {Ask::Failure,
            {},
            {},
            hasFailedBy(state.n, store)
                ? Tr::tr("Why did %1 fail?", "a test").arg(text::plain(store.header().cluster))
                : Tr::tr("Is something wrong?")};
}

void readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last)
{
    if (!memory.ledger)
        memory.ledger = std::make_shared<Ledger>();
    memory.ledger->readUpTo(store, last);
}

void answerFailure(const Evidence& evidence, Answer& answer)
{
    Memory own;
    Memory& memory = evidence.memory != nullptr ? *evidence.memory : own;
    readAhead(memory, evidence.store, evidence.state.n);
    const Ledger& ledger = *memory.ledger;
    Inquiry inquiry(evidence, ledger);
    answer.findings = findingsOf(inquiry);

    const Text test = text::plain(evidence.store.header().cluster);
    std::string message = inquiry.message.substr(0, inquiry.message.find('\n'));
    if (message.ends_with('.'))
        message.pop_back();
    if (inquiry.hasFailed)
        answer.verdict = message.empty()
            ? Tr::tr("%1 failed.", "a test").arg(test)
            : Tr::tr("%1 failed: %2.", "a test, its message").arg(test, text::plain(message, 120));
    else if (inquiry.hasPassed)
        answer.verdict = (answer.findings.empty() ? Tr::tr("%1 passed.", "a test")
                                                  : Tr::tr("%1 passed, but broke a rule.", "a test"))
                             .arg(test);
    else if (answer.findings.empty())
        answer.verdict = Tr::tr("The messages show nothing wrong.");
    else if (answer.findings.front().isProven)
        answer.verdict = Tr::tr("A rule was broken.");
    else
        inquiry.miss(Tr::tr("The leader kept changing, although nothing had cut it off."));
    if ((inquiry.hasFailed || !answer.findings.empty()) && !inquiry.missing.isEmpty())
        answer.verdict += (answer.verdict.isEmpty() ? "" : "\n") + inquiry.missing;
    for (const Finding& finding : answer.findings)
        tellFinding(evidence, finding, answer);
    if (answer.findings.empty() && !inquiry.hasPassed && ledger.firstUnreadable == 0)
        tellState(inquiry, answer);
    if (answer.findings.empty() && inquiry.hasFailed)
        answer.verdict += "\n"
            + (answer.reasons.empty() ? Tr::tr("No known cause fits.")
                                      : Tr::tr("No known cause fits. This is what did happen:"));
    if (!inquiry.hasPassed && std::ranges::none_of(answer.findings, &Finding::isProven))
        answer.limit = limitOf(inquiry);
}

} // namespace ui::why
