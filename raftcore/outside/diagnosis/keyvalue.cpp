// SPDX-License-Identifier: MIT
// The mistakes of a key-value service. The first wrong result is followed back through a server's answer and the log.
// The same request in the log twice is no mistake, because a service must expect that and filter it (§8).
#include "raftcore/outside/diagnosis/keyvalue.h"

#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/keyvaluehistory.h"
#include "raftcore/trace/observe/keyvaluewitness.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace ui::why::observed {

namespace {

enum class ServiceMistake : std::uint8_t {
    RequestTwice,
    FilterNotInSnapshot,
    EntryTwice,
    OtherCommand,
    EarlyReply,
    StaleRead,
    DroppedWrite,
    DroppedWithSnapshot,
    DeniedPut
};

struct ServiceFinding {
    ServiceMistake mistake;
    Detection detection;
};
using ServiceFound = std::optional<ServiceFinding>;

Command keyOf(const ClerkCall& call)
{
    return {std::string(call.key)};
}

Claim claimAnswer(const Sighting& answer)
{
    const std::string request(requestOf(answer)), reply(replyOf(answer));
    return says::answeredClerk({answer.at.n}, answer.node, request, reply.empty() ? "{}" : reply);
}

Claim claimCopies(const Sightings& copies)
{
    return says::twiceInLog({copies.back()->at.n, copies.front()->at.n}, copies.front()->index,
                            copies.back()->index, copies.back()->text);
}

ServiceFound after(Claim first, ServiceFound found)
{
    if (found)
        found->detection.evidence.insert(found->detection.evidence.begin(), std::move(first));
    return found;
}

class ServiceInquiry {
public:
    explicit ServiceInquiry(const Inquiry& inquiry) : m_inquiry(inquiry), m_history(inquiry) { }

    ServiceFound find() const
    {
        if (const std::optional<WrongRead> wrong = m_history.firstWrongRead())
            return explain(*wrong);
        const ServiceFound found = findFalseAnswer();
        return found ? found : findDeniedPut();
    }

private:
    // The snapshot from which a node's service has most recently taken its state, and when it did.
    struct Resumption {
        Index index;
        Mark at;
    };

    std::optional<Resumption> resumptionOf(const NodeId& node, Mark at) const
    {
        const Mark started = m_inquiry.startOf(node, at);
        if (const Sighting* installed =
                m_inquiry.latest(witness::applySnapshot, node,
                                 [&](const Sighting& seen) { return seen.at > started && seen.at < at; }))
            return Resumption{installed->index, installed->at};
        const Sighting* saved = m_inquiry.snapshotOf(node, started);
        return saved == nullptr ? std::nullopt : std::optional(Resumption{saved->index, started});
    }

    const Sighting* receiptOf(const NodeId& node, Index index, Mark at) const
    {
        const Mark started = m_inquiry.startOf(node, at);
        return m_inquiry.latest(witness::apply, node, [&](const Sighting& seen) {
            return seen.index == index && seen.at > started && seen.at < at;
        });
    }

    bool isInSnapshot(const NodeId& node, Index index, Mark at) const
    {
        const Sighting* snapshot = m_inquiry.snapshotOf(node, at);
        return snapshot != nullptr && snapshot->index >= index;
    }

    const Sighting* startOf(const Sighting& answer) const
    {
        return m_inquiry.latest(witness::start, answer.node, [&](const Sighting& seen) {
            return seen.index == answer.index && seen.term == answer.term && seen.at < answer.at;
        });
    }

    // An answer is unfounded if its request has not come out of the log where Start() had put it.
    ServiceFound checkAnswer(const Sighting* answer) const
    {
        const Sighting* start = answer == nullptr ? nullptr : startOf(*answer);
        if (start == nullptr)
            return std::nullopt;
        const NodeId& node = answer->node;
        const Sighting* received = receiptOf(node, start->index, answer->at);
        if (received != nullptr ? received->text == start->text
                                : isInSnapshot(node, start->index, answer->at))
            return std::nullopt;
        const Claim why = received != nullptr
            ? says::receivedOther({received->at.n, start->at.n, answer->at.n}, node, start->index,
                                  received->text)
            : says::startedOnly({start->at.n, answer->at.n}, node, start->index);
        return ServiceFinding{
            received != nullptr ? ServiceMistake::OtherCommand : ServiceMistake::EarlyReply,
            {.node = node, .evidence = {claimAnswer(*answer), why}, .place = parsePlace(start->detail)}};
    }

    ServiceFound checkWrite(const ClerkCall& write) const
    {
        const Sightings copies = m_history.copiesOf(write);
        const Sighting* answer = m_history.answerTo(write);
        if (!write.isAcknowledged() || answer == nullptr
            || (!copies.empty() && copies.front()->at < std::max(write.returned, answer->at)))
            return std::nullopt;
        return after(says::writeReturned({write.returned.n}, keyOf(write), {write.value}),
                     checkAnswer(answer));
    }

    ServiceFound explain(const WrongRead& wrong) const
    {
        const ClerkCall& read = *wrong.read;
        const Sighting* answer = m_history.answerTo(read);
        if (wrong.kind == WrongRead::Kind::Foreign)
            return after(says::readIsForeign({read.returned.n}, keyOf(read)), checkAnswer(answer));
        const ClerkCall& write = *wrong.write;
        const Events events{read.returned.n, write.called.n};
        if (wrong.kind == WrongRead::Kind::Repeats)
            return after(says::readRepeats(events, keyOf(read), {write.value}), explainRepeat(write, answer));
        return after(says::readMisses(events, keyOf(read), {write.value}), explainMiss(write, answer));
    }

    ServiceFound explainRepeat(const ClerkCall& write, const Sighting* answer) const
    {
        const NodeId node = answer != nullptr ? answer->node : NodeId();
        Sightings copies = m_history.copiesOf(write);
        std::erase_if(copies,
                      [&](const Sighting* copy) { return answer != nullptr && copy->at > answer->at; });
        if (copies.empty())
            return ServiceFinding{ServiceMistake::RequestTwice, {node, {}}};
        const bool isOnce = copies.size() == 1;
        ServiceFinding found{
            isOnce ? ServiceMistake::EntryTwice : ServiceMistake::RequestTwice,
            {.node = node,
             .evidence = {isOnce ? says::onceInLog({copies.front()->at.n}, copies.front()->index)
                                 : claimCopies(copies)},
             .place = parsePlace(copies.back()->detail)}};
        // The snapshot has the first copy, and the node was given the last one afterward.
        const std::optional<Resumption> resumed =
            answer != nullptr ? resumptionOf(node, answer->at) : std::nullopt;
        const Sighting* received = resumed ? receiptOf(node, copies.back()->index, answer->at) : nullptr;
        if (received != nullptr && resumed->index >= copies.front()->index && received->at > resumed->at) {
            found.mistake = resumed->index >= received->index ? ServiceMistake::EntryTwice
                                                              : ServiceMistake::FilterNotInSnapshot;
            found.detection.evidence.push_back(
                says::resumedFromSnapshot({resumed->at.n}, node, resumed->index));
            found.detection.evidence.push_back(
                says::hadReceived({received->at.n, answer->at.n}, node, received->index));
        }
        return found;
    }

    ServiceFound explainMiss(const ClerkCall& write, const Sighting* answer) const
    {
        if (ServiceFound found = checkWrite(write))
            return found;
        const Sightings copies = m_history.copiesOf(write);
        ServiceFound unfounded = checkAnswer(answer);
        if (unfounded && unfounded->mistake == ServiceMistake::OtherCommand)
            return unfounded;
        if (const Sighting* acknowledgment = m_history.answerTo(write);
            copies.empty() && acknowledgment != nullptr && acknowledgment->index.isZero())
            return ServiceFinding{ServiceMistake::DroppedWrite,
                                  {.node = acknowledgment->node,
                                   .evidence = {claimAnswer(*acknowledgment)},
                                   .place = parsePlace(acknowledgment->text)}};
        if (copies.empty() || answer == nullptr)
            return unfounded;
        const NodeId& node = answer->node;
        const Index index = copies.front()->index;
        const Sighting* received = receiptOf(node, index, answer->at);
        if (received == nullptr && !isInSnapshot(node, index, answer->at))
            return ServiceFinding{
                ServiceMistake::StaleRead,
                {.node = node,
                 .evidence = {claimAnswer(*answer),
                              says::lackedWrite({copies.front()->at.n, answer->at.n}, node, index)},
                 .place = parsePlace(answer->text)}};
        if (ServiceFound found = findLatePut(write, index, *answer))
            return found;
        // The clerk, the handler or the applier may have lost a write, so that has no place.
        ServiceFinding found{unfounded ? ServiceMistake::StaleRead : ServiceMistake::DroppedWrite,
                             {.node = node,
                              .evidence = unfounded ? std::vector<Claim>() : entriesUpTo(write),
                              .place = unfounded ? parsePlace(answer->text) : std::nullopt}};
        found.detection.evidence.push_back(claimAnswer(*answer));
        if (received != nullptr)
            found.detection.evidence.push_back(
                says::hadReceived({received->at.n, answer->at.n}, node, index));
        if (const std::optional<Resumption> resumed = resumptionOf(node, answer->at);
            resumed && resumed->index >= index) {
            found.mistake = unfounded ? found.mistake : ServiceMistake::DroppedWithSnapshot;
            found.detection.evidence.push_back(
                says::resumedFromSnapshot({resumed->at.n}, node, resumed->index));
        }
        return found;
    }

    // The entries of a write and of the one to its key before it, which show a wrong operation or a reused number.
    std::vector<Claim> entriesUpTo(const ClerkCall& write) const
    {
        const ClerkCall* previous = nullptr;
        for (const ClerkCall* each : m_history.writesTo(write.key))
            previous = each->called < write.called && each->isAcknowledged() ? each : previous;
        std::vector<Claim> claims;
        for (const ClerkCall* each : {previous, &write}) {
            if (each == nullptr)
                continue;
            if (const Sightings copies = m_history.copiesOf(*each); !copies.empty())
                claims.push_back(says::writeInLog({copies.front()->at.n}, {each->value},
                                                  copies.front()->index, copies.front()->text));
        }
        return claims;
    }

    // The second copy of an earlier Put has overwritten the write at this index.
    ServiceFound findLatePut(const ClerkCall& write, Index index, const Sighting& answer) const
    {
        for (const ClerkCall* put : m_history.writesTo(write.key)) {
            if (put->kind != ClerkCall::Kind::Put || !put->error.empty() || put->called >= write.returned)
                continue;
            const Sightings copies = m_history.copiesOf(*put);
            if (!copies.empty() && copies.front()->index < index && index < copies.back()->index
                && copies.back()->at < answer.at)
                return ServiceFinding{ServiceMistake::RequestTwice,
                                      {.node = answer.node,
                                       .evidence = {claimCopies(copies)},
                                       .place = parsePlace(copies.back()->detail)}};
        }
        return std::nullopt;
    }

    // No Get has shown the harm: the tester has seen a write return in a minority, or it calls Submit itself.
    ServiceFound findFalseAnswer() const
    {
        std::set<std::string_view> applied;
        std::map<std::pair<NodeId, Index>, std::string_view> started;
        for (const Sighting& seen : m_inquiry.ledger.sightings) {
            if (seen.what == witness::apply)
                applied.insert(seen.text);
            else if (seen.what == witness::start)
                started[{seen.node, seen.index}] = seen.text;
            if (seen.what != witness::answer || seen.index.isZero()
                || applied.contains(started[{seen.node, seen.index}]))
                continue;
            const ClerkCall* write = m_history.writeAnsweredBy(seen);
            const bool isSubmit = m_history.calls().empty() && replyOf(seen).starts_with(R"("OK")");
            if (ServiceFound found = write != nullptr ? checkWrite(*write)
                    : isSubmit                        ? checkAnswer(&seen)
                                                      : std::nullopt)
                return found;
        }
        return std::nullopt;
    }

    ServiceFound findDeniedPut() const
    {
        for (const ClerkCall* put : m_history.deniedPuts()) {
            if (const Sightings copies = m_history.copiesOf(*put); copies.size() > 1)
                return ServiceFinding{
                    ServiceMistake::DeniedPut,
                    {.node = {},
                     .evidence = {says::putDenied({put->returned.n}, keyOf(*put), put->version),
                                  claimCopies(copies)}}};
        }
        return std::nullopt;
    }

    const Inquiry& m_inquiry;
    ClerkHistory m_history;
};

std::size_t occurrencesOf(std::string_view part, std::string_view text)
{
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string_view::npos;
         at = text.find(part, at + part.size()))
        ++count;
    return count;
}

// A recording without clerks has only the tester's message, and the entries that leaders sent.
ServiceFound findRepeatInEntries(const Inquiry& inquiry)
{
    constexpr std::size_t shortestAppend =
        7; // the tester's "x 0 0 y"; a shorter field is a key or the operation
    const Complaint& complaint = inquiry.complaint;
    const Sighting* verdict = inquiry.latest(
        witness::failed, {}, [&](const Sighting& seen) { return seen.text == complaint.message; });
    if (verdict == nullptr)
        return std::nullopt;
    const auto isRepeated = [&](std::string_view field) {
        return field.size() >= shortestAppend
            && (field == complaint.repeated
                || occurrencesOf(field, complaint.got)
                    > std::max<std::size_t>(occurrencesOf(field, complaint.wanted), 1));
    };
    std::map<Index, const Ledger::SentEntry*> log; // a later term's entry replaces an earlier one's
    for (const auto& [position, sent] : inquiry.ledger.entries)
        log[position.index] = &sent;
    std::map<std::string_view, Index> firstIndexes;
    for (const auto& [index, sent] : log) {
        const std::string& command = sent->entry->data;
        const Index first = firstIndexes.try_emplace(command, index).first->second;
        for (const auto part : std::views::split(command, '"')) {
            if (const std::string field(part.begin(), part.end()); first != index && isRepeated(field))
                return ServiceFinding{
                    ServiceMistake::RequestTwice,
                    {.node = {},
                     .evidence = {says::testerGotRepeat({verdict->at.n}, {field}),
                                  says::twiceInLog({sent->request->sent.n, log[first]->request->sent.n},
                                                   first, index, command)}}};
        }
    }
    return std::nullopt;
}

auto inService(ServiceMistake mistake)
{
    return [mistake](const Inquiry& inquiry) -> Detected {
        using enum raft::trace::Property;
        // A service cannot be right on top of a Raft that gives it the wrong commands.
        if (std::ranges::any_of(inquiry.ledger.violations, [](const Violation& each) {
                return each.property == StateMachineSafety || each.property == Apply;
            }))
            return std::nullopt;
        const bool seesRequests =
            !inquiry.all(witness::clerkReturn).empty() || !inquiry.all(witness::answer).empty();
        ServiceFound found = seesRequests ? ServiceInquiry(inquiry).find() : findRepeatInEntries(inquiry);
        if (!found || found->mistake != mistake)
            return std::nullopt;
        if (inquiry.ledger.violations.empty() && !inquiry.ledger.firstUnreadable)
            found->detection.evidence.push_back(says::raftWasCorrect({inquiry.end.n}));
        return std::move(found->detection);
    };
}

} // namespace

std::string abridgedMessage(const Complaint& complaint)
{
    constexpr std::size_t before = 21,
                          shown = 56; // three of the tester's appends before the difference, and five from it
    const std::string &wanted = complaint.wanted, &got = complaint.got;
    const auto shared = static_cast<std::size_t>(std::ranges::mismatch(wanted, got).in1 - wanted.begin());
    std::string message = complaint.message;
    std::size_t end = message.size();
    for (const std::string* value : {&got, &wanted}) {
        const std::size_t from = std::max(shared, before) - before;
        end = message.rfind(*value, end - std::min(end, value->size()));
        if (value->size() > shown && end != std::string::npos)
            message.replace(end, value->size(),
                            (from > 0 ? "…" : "") + value->substr(from, shown)
                                + (from + shown < value->size() ? "…" : ""));
    }
    return message;
}

Causes keyValueCauses()
{
    using enum ServiceMistake;
    using raft::cite::paper;
    constexpr Complaints wrongResult{Complaint::WrongResult, Complaint::Unknown};
    const auto row = [&](std::string_view code, ServiceMistake mistake, std::string_view lesson,
                         const char* text) {
        const auto rule = mistake == StaleRead ? std::optional(raft::Rule::ConfirmReads)
            : mistake == RequestTwice || mistake == FilterNotInSnapshot ? std::optional(raft::Rule::Sessions)
                                                                        : std::nullopt;
        return Cause{code, Step::Service, wrongResult, inService(mistake), text, paper("8"), rule, lesson};
    };
    constexpr std::string_view duplicates = "23-duplicate-command", leaders = "05-stale-leader";
    return {
        row("request-applied-twice", RequestTwice, duplicates,
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the service applies a request that a clerk sent again. Filter duplicates by the "
                "clerk's number for the request, when they come out of the log.")),
        row("duplicates-not-in-snapshot", FilterNotInSnapshot, duplicates,
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the service applies a request twice after a snapshot. The table that filters duplicates is "
                "either not saved in the snapshot or not restored from it.")),
        row("entry-applied-twice", EntryTwice, "26-snapshots",
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the service applies an entry that its state already has. Apply each index once, and "
                "give Snapshot() the last index that the snapshot contains.")),
        row("reply-for-other-command", OtherCommand, leaders,
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the server waits only for the index from Start(). A new leader can put another command "
                "there, so check that it is still the same request.")),
        row("reply-before-apply", EarlyReply, leaders,
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the server reports success before the request has come out of the log. Start() does not "
                "promise that it will be committed.")),
        row("stale-read", StaleRead, "24-stale-read",
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "a stale read. The server answers a Get from its own state, which can be old even if it "
                "thinks that it leads. Put each Get in the log, and answer when it is applied.")),
        row("write-dropped", DroppedWrite, duplicates,
            RAFT_TRANSLATE_NOOP("ui::why",
                                "the service loses a write. Check that each entry has the operation that the "
                                "clerk asked for, and that no new request is taken for a duplicate, as it is "
                                "if the clerk reuses a number.")),
        row("write-dropped", DroppedWithSnapshot, "26-snapshots",
            RAFT_TRANSLATE_NOOP("ui::why",
                                "the service loses a write. It is either not applied, not saved in the "
                                "snapshot, or not restored from it.")),
        row("resent-put-denied", DeniedPut, duplicates,
            RAFT_TRANSLATE_NOOP(
                "ui::why",
                "the clerk returns ErrVersion for a Put that it sent again, although the first copy "
                "took effect. Return ErrMaybe after any resend.")),
    };
}

} // namespace ui::why::observed
