// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/teller.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/datacenterwords.h"
#include "raftcore/analysis/narration/useraction.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/settings.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>
#include <limits>

namespace ui {

using namespace raft;
using namespace raft::trace;

// Clients, members, snapshots and the world.

namespace {

constexpr unsigned mostOfAnswer = 120; // characters: an error is told whole

Text nameOfClient(const std::string& client)
{
    return client == "you" ? Narrator::tr("you", "a client in quotes: “replies to …”, “receives a request from …”") : text::plain(client, 40);
}

Citation citationOfRead(ReadMode mode)
{
    switch (mode) {
    case ReadMode::ReadIndex: return cite::dissertation("6.4");
    case ReadMode::Lease: return cite::dissertation("6.4.1");
    case ReadMode::Log:
    case ReadMode::Local: break;
    }
    return cite::paper("8");
}

// What a person does follows their command at once. What ends by itself, or is used up, follows what nodes do, or nothing.
bool isCommanded(const Event& event, const TraceStore* run)
{
    constexpr std::uint64_t furthest = 4'096; // events
    if (!run)
        return false;
    bool found = false;
    run->forEach(std::max(run->firstAtOrAfter(event.t), event.n > furthest ? event.n - furthest : 1), event.n - 1, [&found](const Event& before) {
        const bool isOfNode = holdsAny<PacketSent, PacketDelivered, PacketDuplicated, TimerFired, Requested,
                                       RequestsTaken, AdminGiven>(before.body);
        found = std::holds_alternative<CommandGiven>(before.body) || (found && !isOfNode);
        return true;
    });
    return found;
}

// The disk could not be opened at the very instant at which it is wiped.
bool isLost(const TraceStore& run, std::uint64_t n, const NodeId& node)
{
    constexpr std::uint64_t near = 4; // events: the refusal, the node that is down, the command
    Event before;
    for (std::uint64_t k = n - 1; k > 0 && n - k <= near && run.read(k, before); --k) {
        const auto* stopped = std::get_if<Stopped>(&before.body);
        if (stopped && before.node == node)
            return std::holds_alternative<why::DiskFailed>(stopped->why);
    }
    return false;
}

// Only a person ends these.
bool endsByHand(const Fault& fault)
{
    return std::holds_alternative<fault::Down>(fault) || std::holds_alternative<fault::Wipe>(fault) || std::holds_alternative<fault::RollBack>(fault);
}

} // namespace

Text Teller::operator()(const Applied& e)
{
    if (e.duplicate) {
        m_story.citation = cite::dissertation("6.3");
        return tr("skips entry %1: the session has already executed this request").arg(text::of(e.index));
    }
    m_story.citation = cite::paper("5.3");
    return tr("applies entry %1 to its state machine").arg(text::of(e.index));
}

Text Teller::operator()(const ConfigurationTaken& e)
{
    m_story.citation = cite::paper("6");
    if (e.configuration.voters.empty() && e.configuration.learners.empty())
        return tr("has no configuration yet and waits for a leader");
    return e.index.isZero() ? tr("uses the initial configuration: %1").arg(Narrator::members(e.configuration))
                            : tr("uses the configuration in entry %1: %2")
                                  .arg(text::of(e.index), Narrator::members(e.configuration));
}

Text Teller::operator()(const MessageIgnored& e)
{
    const Text peer = text::of(e.from), name = Narrator::messageName(e.message);
    if (std::holds_alternative<why::Overtaken>(e.why)) // the node's own reply; `from` is its receiver
        return tr("discards its reply to %1 (%2): %3").arg(peer, name, reason());
    const auto line = reasons::lineOf(m_event.body);
    const bool isRejected = line == alight::Line::AppendMismatch || line == alight::Line::AppendOld;
    return (isRejected ? tr("rejects a message from %1 (%2): %3") : tr("ignores a message from %1 (%2): %3")).arg(peer, name, reason());
}

Text Teller::operator()(const RequestsTaken& e)
{
    return tr("takes %n waiting requests", nullptr, static_cast<int>(std::min<std::uint64_t>(e.count, std::numeric_limits<int>::max())));
}

Text Teller::operator()(const Requested& e)
{
    const Text client = nameOfClient(e.client);
    // A run records a request to a node that is down too, and its refusal right after it.
    if (Event next; run() && run()->read(m_event.n + 1, next)) {
        const auto* reply = std::get_if<Responded>(&next.body);
        if (reply && reply->client == e.client && reply->serial == e.serial && findsNodeDown(*reply))
            return tr("is down, so a request from “%1” does not reach it").arg(client);
    }
    switch (e.op) {
    case ClientOp::Range:
        if (e.to.isZero())
            return tr("receives a request from “%1”: read the entries from %2 to the end").arg(client, text::of(e.from));
        return tr("receives a request from “%1”: read entries %2 to %3").arg(client, text::of(e.from), text::of(e.to));
    case ClientOp::Read:
        if (run() && !run()->header().knows(Known::Reasons)) // another program chooses how it reads
            return tr("receives a read from “%1”: %2").arg(client, text::data(e.query));
        m_story.citation = citationOfRead(e.mode.value_or(ReadMode::Log));
        return tr("receives a read from “%1”: %2 (%3)")
            .arg(client, text::data(e.query), Narrator::readMode(e.mode.value_or(ReadMode::Log)));
    case ClientOp::Register:
        m_story.citation = cite::dissertation("6.3");
        return e.limit == 0 ? tr("receives a request from “%1” to open a session").arg(client)
                            : tr("receives a request from “%1” to open a session (session limit: %2)").arg(client, text::of(e.limit));
    case ClientOp::Close:
        m_story.citation = cite::dissertation("6.3");
        return tr("receives a request from “%1” to close session %2").arg(client, text::of(e.session));
    case ClientOp::Append: break;
    }
    if (e.entries.size() == 1 && e.prevLogIndex)
        return tr("receives a request from “%1”: append %2, but only after entry %3").arg(client, text::data(e.entries.front()), text::of(*e.prevLogIndex));
    if (e.entries.size() == 1) {
        return e.session.isZero()
                   ? tr("receives a request from “%1”: append %2").arg(client, text::data(e.entries.front()))
                   : tr("receives a request from “%1”: append %2 (session %3, serial number %4)")
                         .arg(client, text::data(e.entries.front()), text::of(e.session), text::of(e.serial));
    }
    return tr("receives a request from “%1”: append %n entries", nullptr, static_cast<int>(e.entries.size())).arg(client);
}

Text Teller::operator()(const Responded& e)
{
    const Text client = nameOfClient(e.client);
    const Text why = reason();
    switch (e.outcome) {
    case Outcome::Ok:
        if (!e.mode && e.index.isZero() && !e.result.empty()) // another program names no index
            return tr("replies to “%1”: %2").arg(client, text::data(e.result, mostOfAnswer));
        if (e.mode) {
            m_story.citation = citationOfRead(*e.mode);
            return tr("replies to “%1”: %2, as of index %3 (%4)")
                .arg(client, text::data(e.result, mostOfAnswer), text::of(e.index), Narrator::readMode(*e.mode));
        }
        if (e.result.starts_with("error: "))
            return tr("replies to “%1”: %2, index %3").arg(client, text::data(e.result, mostOfAnswer), text::of(e.index));
        return e.result.empty() ? tr("replies to “%1”: accepted at index %2").arg(client, text::of(e.index))
                                : tr("replies to “%1”: accepted at index %2, result %3")
                                      .arg(client, text::of(e.index), text::data(e.result, mostOfAnswer));
    case Outcome::Refused:
        return findsNodeDown(e) ? tr("is down, so the request from “%1” fails").arg(client)
                                : tr("rejects the request from “%1”: %2").arg(client, why);
    case Outcome::Unknown: break;
    }
    if (e.why && std::holds_alternative<why::Aborted>(*e.why)) { // the client's own deed
        m_story.subject = text::data(e.client, 40);
        return tr("stops waiting for a reply from %1; the outcome is unknown").arg(text::of(m_event.node));
    }
    if (e.why && std::holds_alternative<why::NodeStopped>(*e.why))
        return tr("has stopped before it could reply to “%1”; the outcome is unknown").arg(client);
    return tr("tells “%1” that the outcome is unknown: %2").arg(client, why);
}

Text Teller::operator()(const AdminGiven& e)
{
    if (const std::optional<bool> areByHand = e.electionsByHand()) {
        m_story.subject = tr("you");
        return *areByHand ? tr("turn on elections by hand", "you …") : tr("turn off elections by hand", "you …");
    }
    if (e.dataCenters) {
        m_story.subject = tr("you");
        return scene::deedOf(*e.dataCenters);
    }
    if (e.what == "campaign")
        return tr("has its election timer triggered manually");
    if (e.what == "pin-timeout")
        return tr("has its next election timeout set manually");
    if (e.what == "transfer")
        return e.to ? tr("is told to transfer leadership to %1").arg(text::of(*e.to))
                    : tr("is told to transfer leadership to the most up-to-date follower");
    if (e.what == "abort-transfer")
        return tr("is told to cancel the leadership transfer");
    if (e.what == "change-members" && e.configuration) {
        return e.joint ? tr("is told to change the membership by joint consensus: %1").arg(Narrator::members(*e.configuration))
                       : tr("is told to make a single-server change: %1")
                             .arg(Narrator::members(*e.configuration));
    }
    if (e.what == "abort-change")
        return tr("is told to cancel the membership change");
    if (e.what == "snapshot")
        return tr("is told to take a snapshot");
    if (e.what == "forget-leader")
        return tr("is told to forget its leader");
    if (e.what == "added")
        return tr("is added as a new node; it has an empty log and is not a member yet");
    if (e.what == "force-recovery")
        return tr("is told to force recovery from its own log: committed entries that it lacks will be lost");
    if (e.what == "node-timeouts" && !e.tuning)
        return tr("goes back to the cluster's timers and limits");
    if ((e.what == "timeouts" || e.what == "node-timeouts") && e.tuning)
        return tr("gets new settings: %1").arg(settingsText(*e.tuning, run() ? fieldsTunedAt(*run(), m_event) : std::vector<std::string>()));
    return tr("receives a command: %1").arg(text::plain(e.what));
}

Text Teller::operator()(const CommandGiven& e)
{
    m_story.subject = tr("you");
    const auto action = run() ? userActionAt(*run(), m_event.n) : std::nullopt;
    const Text deed = action && action->first == m_event.n ? action->words : deedOf(e.command, run(), m_event.n);
    return deed.isEmpty() ? tr("give a command: %1").arg(text::plain(e.command)) : deed; // of a newer program, perhaps
}

namespace {

// Restoring one link ends the faults that cut or hold it, and begins new ones for their other links. No command stands between.
bool isRestOfFault(const TraceStore& store, std::uint64_t n, const Fault& began)
{
    if (!std::holds_alternative<fault::Cut>(began) && !std::holds_alternative<fault::Hold>(began))
        return false;
    Event before;
    while (--n > 0 && store.read(n, before) && std::holds_alternative<FaultBegan>(before.body)) { }
    return std::holds_alternative<FaultHealed>(before.body);
}

} // namespace

Text Teller::operator()(const FaultBegan& e)
{
    if (e.id >= firstOutsideFault) {
        m_story.subject = tr("the test");
        return tr("injects a fault: %1", "the test …").arg(Narrator::fault(e.fault));
    }
    if (e.repeat && e.repeat->round > 1) {
        m_story.subject = tr("a fault", "a fault ends: …");
        return tr("repeats: %1", "a fault …; what it is").arg(Narrator::fault(e.fault));
    }
    // A node that comes to its crash point is down the moment that fault is over.
    const TraceStore* store = run();
    Event before;
    const bool isDown = std::holds_alternative<fault::Down>(e.fault) && store && m_event.n > 1 && store->read(m_event.n - 1, before);
    const auto* healed = isDown ? std::get_if<FaultHealed>(&before.body) : nullptr;
    const std::optional<FaultBegan> former = healed ? m_narrator.healed(healed->id, before.n) : std::nullopt;
    if (former && std::holds_alternative<fault::CrashAt>(former->fault) && targetOf(former->fault) == targetOf(e.fault)) {
        m_story.subject = text::of(std::get<fault::Down>(e.fault).node);
        return tr("reaches its crash point");
    }
    // Where a disk is missing the program wipes it: that is how a node learns that it has forgotten something.
    const auto* wipe = std::get_if<fault::Wipe>(&e.fault);
    if (wipe && store && isLost(*store, m_event.n, wipe->node)) {
        m_story.subject = text::of(wipe->node);
        return tr("has lost its disk and gets an empty one");
    }
    if (store && !e.repeat && isRestOfFault(*store, m_event.n, e.fault)) {
        m_story.subject = tr("a fault", "a fault ends: …");
        return tr("remains: %1", "a fault …; what it is").arg(Narrator::fault(e.fault));
    }
    m_story.subject = tr("you");
    if (e.repeat)
        return tr("%1 (%2)", "you cut S1 → S2 (for 200 ms every 1 s)").arg(Narrator::deed(e.fault), repeatText(*e.repeat));
    return Narrator::deed(e.fault);
}

Text Teller::operator()(const FaultHealed& e)
{
    const std::optional<FaultBegan> began = m_narrator.healed(e.id, m_event.n);
    if (began && began->id != e.id) {
        m_story.subject = tr("a fault", "a fault ends: …");
        return tr("stops repeating: %1", "a fault …; what it was").arg(Narrator::fault(began->fault));
    }
    const Fault* fault = began ? &began->fault : nullptr;
    if (!(fault && !began->repeat && endsByHand(*fault)) && !isCommanded(m_event, run())) {
        m_story.subject = tr("a fault", "a fault ends: …");
        return fault ? tr("ends: %1", "a fault …; what it was").arg(Narrator::fault(*fault)) : tr("ends", "a fault …");
    }
    m_story.subject = tr("you");
    return fault ? Narrator::mending(*fault) : tr("heal a fault", "you …");
}

Text Teller::operator()(const RuleSwitched& e)
{
    m_story.subject = tr("you");
    const std::optional<Rule> rule = ruleFromString(e.name);
    const Text title = rule ? rules::title(*rule) : text::plain(e.name);
    if (rule) {
        m_story.citation = rules::firstCitation(*rule);
        m_story.section = rules::section(*rule);
    }
    if (rule && isChange(*rule))
        return rules::wordsOfChanging(*rule, e.on, m_event.node);
    if (!m_event.node.isEmpty())
        return (e.on ? tr("turn on the rule “%1” for %2") : tr("turn off the rule “%1” for %2")).arg(title, text::of(m_event.node));
    return e.on ? tr("turn on the rule “%1”").arg(title) : tr("turn off the rule “%1”").arg(title);
}

Text Teller::operator()(const Noted& e)
{
    return tr("note: %1").arg(text::plain(e.text));
}

namespace {

// Some findings list the node that broke the property, and then those that it dealt with.
std::vector<NodeId> violatorsOf(const Violated& violated)
{
    constexpr std::string_view byFirstNode[] = {"second-vote", "promise-before-durable", "never-asked", "candidate-behind",
                                                "accepted-before-durable", "match-beyond-log", "match-not-durable"};
    const bool isOnlyFirst = std::ranges::contains(byFirstNode, std::string_view(violated.why.code));
    std::vector<NodeId> nodes;
    for (const NodeId& node : violated.nodes) {
        if (nodes.empty() || (!isOnlyFirst && !std::ranges::contains(nodes, node)))
            nodes.push_back(node);
    }
    return nodes;
}

} // namespace

Text Teller::operator()(const Violated& e)
{
    m_story.subject = e.nodes.empty() ? tr("the cluster") : text::nodes(violatorsOf(e));
    if (e.why.code == "lost-disks")
        return tr("cannot vote after losing a disk, so the cluster has stopped. Force recovery (--force-recovery) restarts it, but may lose committed entries");
    m_story.citation = reasons::citationOf(e.property);
    if (Text diagnosis = diagnosisText(e); !diagnosis.isEmpty())
        return diagnosis;
    return e.assumption ? tr("violated a property after one of Raft's assumptions was broken: %1").arg(requirementText(e))
                        : tr("violated a property: %1").arg(requirementText(e));
}

Text Teller::operator()(const Ended&)
{
    m_story.subject.clear();
    return tr("the recording ends");
}

Text Teller::operator()(const SnapshotNoted& e)
{
    const Text why = reason();
    m_story.citation = cite::paper("7");
    switch (e.what) {
    case SnapshotNoted::What::Taken:
        return tr("takes a snapshot up to index %1 (term %2, %3): %4")
            .arg(text::of(e.index), text::of(e.term), text::bytes(e.bytes), why);
    case SnapshotNoted::What::Sending:
        if (e.offset > 0 && e.offset == e.bytes)
            return tr("learns that %1 has received the whole snapshot (%2)").arg(text::of(e.peer), text::bytes(e.bytes));
        return e.offset == 0
                   ? tr("starts sending %1 its snapshot up to index %2 (%3): %4")
                         .arg(text::of(e.peer), text::of(e.index), text::bytes(e.bytes), why)
                   : tr("continues sending its snapshot to %3: %1 of %2 done")
                         .arg(text::bytes(e.offset), text::bytes(e.bytes), text::of(e.peer));
    case SnapshotNoted::What::Installed:
        return tr("installs a snapshot from %1, replacing its log up to index %2 (term %3, %4)")
            .arg(text::of(e.peer), text::of(e.index), text::of(e.term), text::bytes(e.bytes));
    }
    return {};
}

Text Teller::operator()(const LogCompacted& e)
{
    m_story.citation = cite::paper("7");
    return tr("compacts its log: the snapshot replaces all entries before index %1").arg(text::of(e.firstIndex));
}

Text Teller::operator()(const LeaseChanged& e)
{
    m_story.citation = cite::dissertation("6.4.1");
    return e.until ? tr("holds a read lease for the next %1").arg(text::duration(*e.until - m_event.t))
                   : tr("gives up its read lease");
}

Text Teller::operator()(const TransferChanged& e)
{
    const Text to = text::of(e.to), why = reason();
    m_story.citation = cite::dissertation("3.10");
    switch (e.what) {
    case TransferChanged::What::Begun: return tr("starts a leadership transfer to %1 and stops accepting new entries").arg(to);
    case TransferChanged::What::TimeoutNow:
        return std::holds_alternative<why::RestOnItsWay>(e.why) ? tr("tells %1 to start an election now: %2").arg(to, why)
                                                                : tr("tells %1 to start an election now").arg(to);
    case TransferChanged::What::Done: return tr("steps down so that %1 can take over: %2").arg(to, why);
    case TransferChanged::What::GivenUp:
        return tr("cancels the leadership transfer to %1: %2").arg(to, why);
    case TransferChanged::What::Refused: return tr("rejects the leadership transfer: %1").arg(why);
    }
    return {};
}

// The core records the entry that adds learners like a single-server change, right after it has named them.
static bool addsLearners(const Event& single, const TraceStore* run)
{
    constexpr std::uint64_t reach = 4; // events; the entry is appended in between
    bool followsCatchingUp = false;
    if (run == nullptr || single.n <= reach)
        return false;
    run->forEach(single.n - reach, single.n - 1, [&](const Event& event) {
        if (const auto* change = std::get_if<MembersChanging>(&event.body); change && event.node == single.node)
            followsCatchingUp = change->what == MembersChanging::What::CatchingUp && event.t == single.t;
        return true;
    });
    return followsCatchingUp;
}

Text Teller::operator()(const MembersChanging& e)
{
    const Text peer = text::of(e.peer), entry = text::of(e.target), why = reason();
    if (e.what != MembersChanging::What::Refused && e.what != MembersChanging::What::GivenUp) // these cite their reason
        m_story.citation = cite::paper("6");
    switch (e.what) {
    case MembersChanging::What::CatchingUp:
        m_story.citation = cite::dissertation("4.2.1");
        return tr("lets %1 catch up as a learner before the membership change").arg(peer);
    case MembersChanging::What::Round:
        m_story.citation = cite::dissertation("4.2.1");
        return tr("starts catch-up round %1 for %2, up to index %3").arg(text::of(e.round), peer, entry);
    case MembersChanging::What::CaughtUp:
        m_story.citation = cite::dissertation("4.2.1");
        return tr("sees that %1 has caught up: %2").arg(peer, why);
    case MembersChanging::What::Joint:
        return tr("enters joint consensus with entry %1: decisions now need majorities of both the old and the new voters").arg(entry);
    case MembersChanging::What::Single:
        if (addsLearners(m_event, run())) {
            m_story.citation = cite::dissertation("4.2.1");
            return tr("first adds the new nodes as learners with entry %1: the voters stay the same").arg(entry);
        }
        m_story.citation = cite::dissertation("4.1");
        return tr("changes the membership in one step with entry %1").arg(entry);
    case MembersChanging::What::Final:
        return tr("leaves joint consensus with entry %1: only the new voters count from now on").arg(entry);
    case MembersChanging::What::Done: return tr("completes the membership change: entry %1 is committed").arg(entry);
    case MembersChanging::What::GivenUp: return tr("cancels the membership change: %1").arg(why);
    case MembersChanging::What::Refused: return tr("rejects the membership change: %1").arg(why);
    }
    return {};
}

} // namespace ui
