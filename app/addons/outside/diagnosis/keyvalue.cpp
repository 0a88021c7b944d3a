// SPDX-License-Identifier: MIT
// The mistakes of a key-value service. The first wrong result is followed back through a server's answer and the log.
// The same request in the log twice is no mistake, because a service must expect that and filter it (§8).
#include "app/addons/outside/diagnosis/keyvalue.h"

#include "app/addons/outside/diagnosis/suspicion.h"
#include "raftcore/trace/observe/keyvaluewitness.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

Command keyOf(const ClerkCall& call)
{
    return {std::string(call.key)};
}

Claim toldAnswer(const Sighting& answer)
{
    const std::string request(requestOf(answer)), reply(replyOf(answer));
    return says::answeredClerk({answer.at.n}, answer.node, request, reply.empty() ? "{}" : reply);
}

Claim toldWrongRead(const WrongRead& wrong)
{
    const ClerkCall& read = *wrong.read;
    if (wrong.kind == WrongRead::Kind::Foreign)
        return says::readIsForeign({read.returned.n}, keyOf(read));
    const auto& kind = wrong.kind == WrongRead::Kind::Repeats ? says::readRepeats : says::readMisses;
    return kind({read.returned.n, wrong.write->called.n}, keyOf(read), {wrong.write->value});
}

namespace {

Claim claimCopies(const Sightings& copies)
{
    return says::twiceInLog({copies.back()->at.n, copies.front()->at.n}, copies.front()->index,
                            copies.back()->index, copies.back()->text);
}

Suspected after(Claim first, Suspected found)
{
    if (found)
        found->detection.evidence.insert(found->detection.evidence.begin(), std::move(first));
    return found;
}

class ServiceInquiry {
public:
    explicit ServiceInquiry(const Inquiry& inquiry) : m_inquiry(inquiry), m_history(inquiry) { }

    Suspected find() const
    {
        if (const std::optional<WrongRead> wrong = m_history.firstWrongRead())
            return after(toldWrongRead(*wrong), explain(*wrong));
        const Suspected found = findFalseAnswer();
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
    Suspected checkAnswer(const Sighting* answer) const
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
        return Suspicion{
            received != nullptr ? Code("reply-for-other-command") : Code("reply-before-apply"),
            {.node = node, .evidence = {toldAnswer(*answer), why}, .place = parsePlace(start->detail)}};
    }

    Suspected checkWrite(const ClerkCall& write) const
    {
        const Sightings copies = m_history.copiesOf(write);
        const Sighting* answer = m_history.answerTo(write);
        if (!write.isAcknowledged() || answer == nullptr || m_history.hasIgnoredError(write)
            || (!copies.empty() && copies.front()->at < std::max(write.returned, answer->at)))
            return std::nullopt;
        return after(says::writeReturned({write.returned.n}, keyOf(write), {write.value}),
                     checkAnswer(answer));
    }

    Suspected explain(const WrongRead& wrong) const
    {
        const ClerkCall& read = *wrong.read;
        const Sighting* answer = m_history.answerTo(read);
        if (wrong.kind == WrongRead::Kind::Foreign)
            return checkAnswer(answer);
        const ClerkCall& write = *wrong.write;
        if (wrong.kind == WrongRead::Kind::Repeats)
            return explainRepeat(write, answer);
        // Each cause of a miss blames a server, which the replies may refute.
        if (m_history.hasIgnoredError(read) || m_history.hasIgnoredError(write)
            || m_history.wasAnsweredWith(read, write))
            return std::nullopt;
        return explainMiss(write, answer);
    }

    Suspected explainRepeat(const ClerkCall& write, const Sighting* answer) const
    {
        const NodeId node = answer != nullptr ? answer->node : NodeId();
        Sightings copies = m_history.copiesOf(write);
        std::erase_if(copies,
                      [&](const Sighting* copy) { return answer != nullptr && copy->at > answer->at; });
        if (copies.empty())
            return Suspicion{"request-applied-twice", {node, {}}};
        const bool isOnce = copies.size() == 1;
        Suspicion found{isOnce ? Code("entry-applied-twice") : Code("request-applied-twice"),
                        {.node = node,
                         .evidence = {isOnce ? says::onceInLog({copies.front()->at.n}, copies.front()->index)
                                             : claimCopies(copies)},
                         .place = parsePlace(copies.back()->detail)}};
        // The snapshot has the first copy, and the node was given the last one afterward.
        const std::optional<Resumption> resumed =
            answer != nullptr ? resumptionOf(node, answer->at) : std::nullopt;
        const Sighting* received = resumed ? receiptOf(node, copies.back()->index, answer->at) : nullptr;
        if (received != nullptr && resumed->index >= copies.front()->index && received->at > resumed->at) {
            found.code = resumed->index >= received->index ? Code("entry-applied-twice")
                                                           : Code("duplicates-not-in-snapshot");
            found.detection.evidence.push_back(
                says::resumedFromSnapshot({resumed->at.n}, node, resumed->index));
            found.detection.evidence.push_back(
                says::hadReceived({received->at.n, answer->at.n}, node, received->index));
        }
        return found;
    }

    Suspected explainMiss(const ClerkCall& write, const Sighting* answer) const
    {
        if (Suspected found = checkWrite(write))
            return found;
        const Sightings copies = m_history.copiesOf(write);
        Suspected unfounded = checkAnswer(answer);
        if (unfounded && unfounded->code == Code("reply-for-other-command"))
            return unfounded;
        if (const Sighting* acknowledgment = m_history.answerTo(write);
            copies.empty() && acknowledgment != nullptr && acknowledgment->index.isZero())
            return Suspicion{"write-dropped",
                             {.node = acknowledgment->node,
                              .evidence = {toldAnswer(*acknowledgment)},
                              .place = parsePlace(acknowledgment->text)}};
        if (copies.empty() || answer == nullptr)
            return unfounded;
        const NodeId& node = answer->node;
        const Index index = copies.front()->index;
        const Sighting* received = receiptOf(node, index, answer->at);
        if (received == nullptr && !isInSnapshot(node, index, answer->at))
            return Suspicion{
                "stale-read",
                {.node = node,
                 .evidence = {toldAnswer(*answer),
                              says::lackedWrite({copies.front()->at.n, answer->at.n}, node, index)},
                 .place = parsePlace(answer->text)}};
        if (Suspected found = findLatePut(write, index, *answer))
            return found;
        // The clerk, the handler or the applier may have lost a write, so that has no place.
        Suspicion found{unfounded ? Code("stale-read") : Code("write-dropped"),
                        {.node = node,
                         .evidence = {says::writeInLog({copies.front()->at.n}, {write.value}, index,
                                                       copies.front()->text)},
                         .place = unfounded ? parsePlace(answer->text) : std::nullopt}};
        found.detection.evidence.push_back(toldAnswer(*answer));
        if (received != nullptr)
            found.detection.evidence.push_back(
                says::hadReceived({received->at.n, answer->at.n}, node, index));
        if (const std::optional<Resumption> resumed = resumptionOf(node, answer->at);
            resumed && resumed->index >= index) {
            if (!unfounded)
                found.detection.text = Tr::tr("the service loses a write. It is either not applied, not "
                                              "saved in the snapshot, or not restored from it.");
            found.detection.evidence.push_back(
                says::resumedFromSnapshot({resumed->at.n}, node, resumed->index));
        }
        return found;
    }

    // The second copy of an earlier Put has overwritten the write at this index.
    Suspected findLatePut(const ClerkCall& write, Index index, const Sighting& answer) const
    {
        for (const ClerkCall* put : m_history.writesTo(write.key)) {
            if (put->kind != ClerkCall::Kind::Put || !put->error.empty() || put->called >= write.returned)
                continue;
            const Sightings copies = m_history.copiesOf(*put);
            if (!copies.empty() && copies.front()->index < index && index < copies.back()->index
                && copies.back()->at < answer.at)
                return Suspicion{"request-applied-twice",
                                 {.node = answer.node,
                                  .evidence = {claimCopies(copies)},
                                  .place = parsePlace(copies.back()->detail)}};
        }
        return std::nullopt;
    }

    // No Get has shown the harm: the tester has seen a write return in a minority, or it calls Submit itself.
    Suspected findFalseAnswer() const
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
            if (Suspected found = write != nullptr ? checkWrite(*write)
                    : isSubmit                     ? checkAnswer(&seen)
                                                   : std::nullopt)
                return found;
        }
        return std::nullopt;
    }

    Suspected findDeniedPut() const
    {
        for (const ClerkCall* put : m_history.deniedPuts()) {
            if (const Sightings copies = m_history.copiesOf(*put); copies.size() > 1)
                return Suspicion{"resent-put-denied",
                                 {.node = {},
                                  .evidence = {says::putDenied({put->returned.n}, keyOf(*put), put->version),
                                               claimCopies(copies)}}};
        }
        return std::nullopt;
    }

    const Inquiry& m_inquiry;
    ClerkHistory m_history;
};

Suspected examineService(const Inquiry& inquiry)
{
    using enum raft::trace::Property;
    // A service cannot be right on top of a Raft that gives it the wrong commands.
    if (std::ranges::any_of(inquiry.ledger.violations, [](const Violation& each) {
            return each.property == StateMachineSafety || each.property == Apply;
        }))
        return std::nullopt;
    Suspected found = ServiceInquiry(inquiry).find();
    if (found)
        found->detection.bearing =
            asideIf(!Complaints{Complaint::WrongResult, Complaint::Unknown}.has(inquiry.complaint.kind));
    return found;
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

Examiners serviceExaminers()
{
    return {
        {anyFailure, examineService},
    };
}

} // namespace addon::diagnosis
