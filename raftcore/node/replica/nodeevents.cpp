// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/nodeevents.h"

#include "raftcore/node/replica/snapshotcodec.h"
#include "raftcore/trace/jsontext.h"

#include <algorithm>

namespace raft {

trace::Started startedEvent(const Restored& restored, const std::string& disk)
{
    trace::Started started;
    started.incarnation = restored.incarnation;
    started.disk = disk;
    started.term = restored.currentTerm;
    started.votedFor = restored.votedFor;
    started.commitIndex = std::min(restored.commitIndex, restored.log.lastIndex());
    started.firstIndex = restored.log.firstIndex();
    started.lastIndex = restored.log.lastIndex();
    started.lastTerm = restored.log.lastTerm();
    if (restored.snapshot) {
        started.commitIndex = std::max(started.commitIndex, restored.snapshot->index); // §7
        started.snapshotIndex = restored.snapshot->index;
        started.snapshotTerm = restored.snapshot->term;
        started.snapshotHash = trace::toHex16(restored.snapshot->stateHash);
    }
    return started;
}

std::optional<trace::StateLoaded> stateEvent(const Snapshot& snapshot, const Log& log, StateMachine& scratch)
{
    constexpr std::size_t longestState = 512U << 10U;
    SessionTable sessions;
    if (snapshot.data.size() > longestState || !restoreState(snapshot.data, scratch, sessions))
        return std::nullopt;
    trace::StateLoaded state;
    state.index = snapshot.index;
    state.baseTerm = log.baseTerm();
    state.configuration = snapshot.configuration;
    state.configurationIndex = snapshot.configurationIndex;
    for (StateChange& pair : scratch.contents())
        state.contents.push_back({std::move(pair.key), std::move(pair.value)});
    state.sessions = sessions.snapshot();
    return state;
}

trace::WriteStarted writeEvent(const Persist& persist)
{
    trace::WriteStarted event;
    event.token = persist.token;
    event.term = persist.currentTerm;
    event.votedFor = persist.votedFor;
    event.commitIndex =
        std::max(persist.commitIndex, persist.snapshotIndex); // §7: it stands for what was committed
    event.lastIndex = persist.lastIndex;
    event.lastTerm = persist.lastTerm;
    event.snapshotIndex = persist.snapshotIndex;
    return event;
}

trace::Applied appliedEvent(Index index, Term term, std::uint64_t stateHash,
                            const std::vector<StateChange>& changes, bool duplicate)
{
    trace::Applied event;
    event.index = index;
    event.term = term;
    event.hash = stateHash;
    event.duplicate = duplicate;
    for (const StateChange& change : changes)
        event.changes.push_back(trace::KeyChange{change.key, change.value});
    return event;
}

trace::Requested requestEvent(const ClientRequest& request)
{
    trace::Requested event;
    event.client = request.client;
    event.serial = request.serial;
    std::visit(Overloaded{
                   [&event](const AppendRequest& append) {
                       event.entries = append.entries;
                       event.prevLogIndex = append.prevLogIndex;
                       event.prevLogTerm = append.prevLogTerm;
                       event.session = append.session;
                       event.acknowledged = append.acknowledged;
                   },
                   [&event](const RangeRequest& range) {
                       event.op = trace::ClientOp::Range;
                       event.from = range.from;
                       event.to =
                           range.stopsAtEnd && range.to.next() >= Index(Index::limit) ? Index() : range.to;
                   },
                   [&event](const ReadRequest& read) {
                       event.op = trace::ClientOp::Read;
                       event.query = read.query;
                       event.mode = read.mode;
                   },
                   [&event](const RegisterRequest& opening) {
                       event.op = trace::ClientOp::Register;
                       event.limit = opening.limit;
                   },
                   [&event](const CloseRequest& close) {
                       event.op = trace::ClientOp::Close;
                       event.session = close.session;
                   },
               },
               request.body);
    return event;
}

trace::Responded responseEvent(const std::string& client, std::uint64_t serial, const Answer& answer)
{
    trace::Responded event;
    event.client = client;
    event.serial = serial;
    std::visit(Overloaded{
                   [&](const RequestAccepted& accepted) {
                       event.outcome = trace::Outcome::Ok;
                       event.index = accepted.lastIndex;
                       event.result = accepted.result;
                       event.mode = accepted.mode;
                   },
                   [&](const RequestRejected& rejected) {
                       event.outcome = rejected.kind == RequestRejected::Class::Refused
                           ? trace::Outcome::Refused
                           : trace::Outcome::Unknown;
                       event.why = rejected.reason;
                   },
               },
               answer);
    return event;
}

} // namespace raft
