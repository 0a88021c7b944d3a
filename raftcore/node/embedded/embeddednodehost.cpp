// SPDX-License-Identifier: MIT
// What an embedded node does for its replica, and what it shows its user.
#include "raftcore/node/embedded/embeddednode.h"

#include "raftcore/consensus/assertions.h"
#include "raftcore/node/replica/nodeevents.h"

#include <utility>

namespace raft {

// The node stops when the input is over. Until then, nothing more leaves it.
void EmbeddedNode::failed(const std::string& error)
{
    m_failure = m_failure.value_or(error);
}

void EmbeddedNode::noteBroken(const char* condition)
{
    failed(std::string("an assertion failed in the node: ") + condition);
}

void EmbeddedNode::send(const NodeId& to, Message message)
{
    RAFT_ASSERT(to != m_options.id);
    if (isAlive())
        m_peers->send(m_now, to, std::move(message));
}

// The core checks its memory. These assertions check that the disk is told the same story, write by write.
void EmbeddedNode::write(Persist persist)
{
    RAFT_ASSERT(persist.token > m_written.token);
    RAFT_ASSERT(persist.currentTerm >= m_written.term);
    RAFT_ASSERT(persist.currentTerm > m_written.term || !m_written.vote
                || persist.votedFor == m_written.vote);
    RAFT_ASSERT(persist.lastIndex >= m_written.lastIndex || persist.truncateFrom);
    RAFT_ASSERT(persist.firstNew <= std::max(m_written.lastIndex.next(), persist.firstIndex));
    RAFT_ASSERT(persist.firstNew + persist.entries.size() == persist.lastIndex.next());
    RAFT_ASSERT(persist.firstIndex <= persist.snapshotIndex.next());
    if (!isAlive())
        return;
    m_written = {persist.token, persist.currentTerm, persist.votedFor, persist.lastIndex};
    if (m_recorder.isOn()) {
        m_recorder.record(writeEvent(persist));
        m_recorder.flush();
    }
    m_peers->wrote();
    m_io.write(std::move(persist));
}

void EmbeddedNode::setTimer(Timer timer, std::optional<Time> deadline)
{
    setDeadline(timer, deadline);
    if (m_recorder.isOn())
        m_recorder.record(trace::TimerSet{
            timer, deadline ? std::optional(*deadline - m_now + m_recorder.now()) : std::nullopt});
}

void EmbeddedNode::observe(const Observation& observation)
{
    const auto* appended = std::get_if<EntryAppended>(&observation);
    if ((appended != nullptr && isAdminEntry(*appended->entry))
        || std::holds_alternative<LogTruncated>(observation))
        m_peers->logChanged();
    if (const auto* noted = std::get_if<SnapshotNoted>(&observation);
        noted != nullptr && noted->what == SnapshotNoted::What::Installed)
        m_health->snapshotReceived(m_replica->raft().lastWrite(), m_replica->raft().snapshot()->data.size());
    if (std::holds_alternative<ConfigurationTaken>(observation))
        m_publishedAddresses.reset();
    const auto* role = std::get_if<RoleChanged>(&observation);
    if (std::holds_alternative<TermChanged>(observation) || (role != nullptr && role->from == Role::Leader))
        m_keepAlive.clear();
    m_administrator->observe(observation);
    if (m_recorder.isOn())
        m_recorder.observe(observation, m_now);
    if (m_options.observer)
        m_options.observer(observation);
}

void EmbeddedNode::applied(Index index, Term term, std::uint64_t hash,
                           const std::vector<StateChange>& changes, bool duplicate)
{
    if (m_recorder.isOn())
        m_recorder.record(appliedEvent(index, term, hash, changes, duplicate));
    const Log& log = m_replica->raft().log();
    if (!log.contains(index))
        return;
    const Entry& entry = *log.at(index);
    RAFT_ASSERT(entry.term == term);
    if (entry.type == EntryType::NoOp) {
        m_peers->appliedNoOp(entry);
        followIdentity(); // before the next entry is applied
    } else if (isAdminEntry(entry)) {
        m_administrator->applied(m_now, index, entry);
    }
}

// The replica hears of a snapshot only when its data is on the disk, so that no write of entries waits for it.
SnapshotPtr EmbeddedNode::makeSnapshot(std::function<SnapshotPtr()> make)
{
    RAFT_ASSERT(!m_isMakingSnapshot);
    m_isMakingSnapshot = true;
    m_dueSnapshot = std::move(make);
    return nullptr;
}

// The notes go first, because they must be in every file that has the snapshot.
void EmbeddedNode::beginSnapshot()
{
    m_peers->noteLog();
    m_peers->storeChanges(m_now);
    m_io.makeSnapshot(std::exchange(m_dueSnapshot, nullptr));
}

void EmbeddedNode::answer(const std::string& client, std::uint64_t serial, const Answer& answer)
{
    if (m_administrator->isOwnClient(client))
        return m_administrator->answer(serial, answer);
    std::erase(m_submitting, serial);
    if (std::holds_alternative<RequestAccepted>(answer))
        m_administrator->noteAccepted(m_now, serial);
    m_recorder.answered(serial, answer);
    publishStatus(false); // whoever has the answer must find a status that is at least as new
    const auto* rejected = std::get_if<RequestRejected>(&answer);
    const auto* unknown = rejected != nullptr ? std::get_if<why::SessionUnknown>(&rejected->reason) : nullptr;
    if (unknown != nullptr && !unknown->session.isZero()
        && unknown->session <= m_peers->roster().restoredAt())
        return m_io.answer(serial,
                           RequestRejected{why::SessionUnknown{unknown->session, true}, rejected->kind});
    m_io.answer(serial, answer);
}

void EmbeddedNode::answerRange(const std::string& client, std::uint64_t serial, Index last,
                               std::function<Answer()> read)
{
    const Answer withoutEntries = RequestAccepted{{}, last, {}};
    if (m_administrator->isOwnClient(client))
        return m_administrator->answer(serial, withoutEntries);
    std::erase(m_submitting, serial);
    m_recorder.answered(serial, withoutEntries);
    publishStatus(false);
    m_io.answerRange(serial, std::move(read));
}

void EmbeddedNode::publishStatus(bool withFollowers)
{
    const Raft& raft = m_replica->raft();
    if (!isAlive())
        return m_status.update([&](NodeStatus& status) {
            status = {};
            status.hasLostFiles = m_hasLostFiles;
            status.lastIndex = raft.log().lastIndex(); // By these, the user chooses the node to restore from.
            status.lastTerm = raft.log().lastTerm();
        });
    const Addresses& known = m_peers->addresses();
    const bool haveMembersChanged = m_publishedAddresses != m_peers->addressesVersion();
    m_publishedAddresses = m_peers->addressesVersion();
    m_status.update([&](NodeStatus& status) {
        status.isRunning = true;
        status.isStalled = false;
        status.isDiskStalled = m_health->isDiskStalled();
        status.epoch = m_peers->epoch();
        status.isRecovering = raft.hasForgotten();
        status.role = raft.role();
        status.term = raft.currentTerm();
        status.leader = raft.leader();
        status.commitIndex = raft.commitIndex();
        status.appliedIndex = m_replica->appliedIndex();
        status.firstIndex = m_replica->committed().firstIndex(raft.log());
        status.isPlainLog = m_replica->committed().mode() == CommittedLog::Mode::Plain;
        status.logBytes = m_replica->committed().keptBytes();
        status.lastIndex = raft.log().lastIndex();
        status.lastTerm = raft.log().lastTerm();
        if (status.identity != m_peers->identity())
            status.identity = m_peers->identity();
        if (haveMembersChanged) {
            status.members.clear();
            for (const NodeId& id : raft.configuration().members())
                status.members[id] = {known.contains(id) ? known.at(id) : UdpAddress(),
                                      raft.configuration().isVoter(id)};
        }
        if (haveMembersChanged || status.role != Role::Leader)
            status.followers.clear();
        if (!withFollowers && !haveMembersChanged)
            return;
        for (const PeerProgress& progress : raft.progress()) {
            if (status.members.contains(progress.peer)) {
                status.followers[progress.peer] = {
                    progress.match, progress.next, progress.state == ProgressState::Snapshot,
                    progress.heardAt && m_now - *progress.heardAt <= m_options.electionTimeoutMax};
            }
        }
    });
}

} // namespace raft
