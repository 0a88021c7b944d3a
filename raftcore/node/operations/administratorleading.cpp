// SPDX-License-Identifier: MIT
// The leader's side: it carries out one task at a time, in the order of the log.
#include "raftcore/node/operations/administrator.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

Configuration targetOf(const AdminOrder& order, Configuration members)
{
    const auto* add = std::get_if<client::AddMember>(&order);
    const auto* remove = std::get_if<client::RemoveMember>(&order);
    const NodeId id = add != nullptr ? add->id : remove != nullptr ? remove->id : NodeId();
    std::erase(members.voters, id);
    std::erase(members.learners, id);
    if (add != nullptr)
        (add->isVoter ? members.voters : members.learners).push_back(id);
    return members;
}

} // namespace

std::optional<why::BadMembers> addressConflict(const client::AddMember& add,
                                               const Configuration& configuration, const Addresses& addresses)
{
    for (const auto& [id, address] : addresses) {
        if (!configuration.isMember(id))
            continue;
        if ((id == add.id) != address.isSame(add.address.host, add.address.port))
            return why::BadMembers{id.toString() + " is a member at " + address.toString().toStdString()};
        if (!canReach(address.host, add.address.host))
            return why::BadMembers{"IPv4 and IPv6 addresses cannot be mixed"};
        if (address.host.isLoopback() != add.address.host.isLoopback())
            return why::BadMembers{"loopback addresses and other addresses cannot be mixed"};
    }
    return std::nullopt;
}

void Administrator::enqueue(Index index, const Entry& entry, const AdminOrder& order)
{
    const std::optional<OrderDeadline> deadline = deadlineOf(entry);
    if (deadline && deadline->term != entry.term)
        return; // The deadline is on another leader's clock. The node that asked will ask again.
    const auto* remove = std::get_if<client::RemoveMember>(&order);
    // A node that does not know the leader's clock gives no deadline, but probably has the same timeout.
    const Task newest{index, entry.term, order, deadline ? deadline->time : m_peers.clock() + m_timeout};
    if (isExpired(newest))
        return;
    for (Task& task : m_tasks) {
        const auto* add = std::get_if<client::AddMember>(&task.order);
        const bool mayCancel = !task.index.isZero() && isCancelable(task.order);
        task.isCanceled = task.isCanceled || (mayCancel && std::holds_alternative<CancelChanges>(order))
            || (add != nullptr && remove != nullptr && remove->id == add->id);
    }
    m_tasks.push_back(newest);
}

void Administrator::noteRejection(const Observation& observation)
{
    if (m_tasks.empty() || m_tasks.front().stage != Stage::Started)
        return;
    const auto note = [this]<class Step>(const Step* step) {
        if (step != nullptr && step->what == Step::What::Refused)
            m_tasks.front().rejection = {step->why, RequestRejected::Class::Refused};
        else if (step != nullptr && step->what == Step::What::GivenUp)
            m_tasks.front().rejection = {step->why, RequestRejected::Class::OutcomeUnknown};
    };
    note(std::get_if<MembersChanging>(&observation));
    note(std::get_if<TransferChanged>(&observation));
}

void Administrator::lead(Time now)
{
    const Raft& raft = m_replica.raft();
    if (raft.role() == Role::Leader && std::exchange(m_ledTerm, raft.currentTerm()) != raft.currentTerm()) {
        for (std::string& move : m_peers.unloggedMoves())
            append(now, std::move(move));
    }
    while (!m_tasks.empty()) {
        Task& task = m_tasks.front();
        if (raft.role() != Role::Leader || raft.currentTerm() != task.term
            || isFulfilled(task.order, raft.id()))
            m_tasks.pop_front();
        else if (task.rejection)
            reportRejection(now);
        else if (!advance(now, task))
            break;
    }
    if (m_tasks.empty())
        return;
    reportProgress(now, m_tasks.front());
    refuseExpired(now);
}

// The node that asked cannot see the newcomer, and waits for as long as it gets these entries. Raft gives up a newcomer
// that answers without making progress.
void Administrator::reportProgress(Time now, Task& task)
{
    const auto* add = std::get_if<client::AddMember>(&task.order);
    const Time since = std::max(task.beganAt, task.reportedAt);
    if (add == nullptr || task.stage != Stage::Started || now - since < m_timeout / 4)
        return;
    const std::vector<PeerProgress> followers = m_replica.raft().progress();
    const auto newcomer = std::ranges::find(followers, add->id, &PeerProgress::peer);
    if (newcomer == followers.end() || newcomer->heardAt <= since)
        return;
    task.reportedAt = now;
    append(now, progressText(task.order));
}

// Takes the next step of the first task. False if that has to wait.
bool Administrator::advance(Time now, Task& task)
{
    using enum RequestRejected::Class;
    const auto* add = std::get_if<client::AddMember>(&task.order);
    if (!task.dueAt && isSettled())
        task.dueAt = now;
    if (task.stage != Stage::Started && isExpired(task)) {
        task.rejection = {why::TimedOut{m_timeout}, Refused};
    } else if (task.stage != Stage::Started && task.isCanceled) {
        task.rejection = {why::Aborted{}, Refused};
    } else if (!isSettled()) {
        return false;
    } else if (std::holds_alternative<CancelChanges>(task.order)) {
        append(now, completionText(task.index));
        m_tasks.pop_front();
    } else if (task.stage == Stage::Queued && !keepsMajority(task)) {
        if (now - *task.dueAt < m_replica.raft().options().electionTimeoutMax)
            return false;
        task.rejection = {why::BadMembers{"too few of the remaining voters answer to form a majority"},
                          Refused};
    } else if (task.stage == Stage::Queued && add != nullptr) {
        greet(now, task, *add);
    } else if (task.stage == Stage::Queued) {
        start(now, task);
    } else if (std::optional<Why> reason = reasonToTakeBack(now, task)) {
        takeBack(now, task, std::move(*reason));
    } else if (task.stage == Stage::Greeting && add != nullptr && !awaitsGreeting(now, task, add->id)) {
        start(now, task);
    } else {
        return false;
    }
    return true;
}

Duration Administrator::greetingPatience() const
{
    return std::min(m_replica.raft().options().electionTimeoutMax, m_timeout / 4);
}

// A newcomer may be started late. But one that has answered must have taken the cluster's identity.
bool Administrator::awaitsGreeting(Time now, const Task& task, const NodeId& newcomer)
{
    const std::optional<Roster::Kinship> kinship = m_peers.kinshipSince(newcomer, task.beganAt);
    if (kinship == Roster::Kinship::SameCluster || (!kinship && now - task.beganAt >= greetingPatience()))
        return false;
    m_peers.greet(newcomer, now);
    return true;
}

// A change that takes a vote away cannot be taken back, and stops the cluster unless the rest can commit it.
// Only new answers count, because a member may have died a moment ago.
bool Administrator::keepsMajority(const Task& task) const
{
    const Raft& raft = m_replica.raft();
    const Configuration target = targetOf(task.order, raft.configuration());
    if (target.voters.empty() || target.voters.size() >= raft.configuration().voters.size())
        return true;
    const std::vector<PeerProgress> followers = raft.progress();
    const auto answers = [&](const NodeId& id) {
        const auto follower = std::ranges::find(followers, id, &PeerProgress::peer);
        return id == raft.id() || (follower != followers.end() && follower->heardAt > task.dueAt);
    };
    return quorumState(target, answers) == QuorumState::Won;
}

bool Administrator::isExpired(const Task& task) const
{
    return task.deadline && m_peers.clock() > *task.deadline;
}

// The tasks that have waited in vain learn what they waited for. One that repeats the first task is no refusal.
void Administrator::refuseExpired(Time now)
{
    const Raft& raft = m_replica.raft();
    const RequestRejected pending{why::ChangePending{raft.configurationIndex(), raft.commitIndex()}};
    for (std::size_t place = 1; place < m_tasks.size();) {
        if (!isExpired(m_tasks[place])) {
            ++place;
            continue;
        }
        const Task task = m_tasks[place];
        m_tasks.erase(m_tasks.begin() + static_cast<std::ptrdiff_t>(place));
        if (adminText(task.order) != adminText(m_tasks.front().order))
            append(now, rejectionText(task.index, pending));
    }
}

// A user who retried while waiting must not make the leader wait as long again for each retry.
void Administrator::reportRejection(Time now)
{
    const Task first = m_tasks.front();
    const bool wasTried = first.stage == Stage::Started && !first.isCanceled;
    do {
        const Index index = m_tasks.front().index;
        m_tasks.pop_front();
        if (!index.isZero())
            append(now, rejectionText(index, *first.rejection));
    } while (wasTried && !m_tasks.empty() && adminText(m_tasks.front().order) == adminText(first.order));
    if (first.leavesLearner)
        m_tasks.push_front(
            {Index(), first.term, client::RemoveMember{std::get<client::AddMember>(first.order).id}});
}

std::optional<Why> Administrator::reasonToTakeBack(Time now, const Task& task) const
{
    const auto* add = std::get_if<client::AddMember>(&task.order);
    if (add == nullptr)
        return std::nullopt;
    if (task.isCanceled)
        return why::Aborted{};
    const std::string newcomer = add->id.toString() + " at " + add->address.toString().toStdString();
    const std::optional<Roster::Kinship> kinship = m_peers.kinshipSince(add->id, task.beganAt);
    // A leader cannot know which side has the data that the operator wants.
    const std::string advice =
        "; either side may have the only copy of its data. To keep this cluster's, move the files of "
        + add->id.toString() + " to a safe place and start it with a new file";
    if (kinship == Roster::Kinship::OtherCluster)
        return why::BadMembers{newcomer + " has the file of another cluster" + advice};
    if (kinship == Roster::Kinship::OtherHistory)
        return why::BadMembers{newcomer + " has a log that does not fit this cluster's" + advice};
    if (kinship == Roster::Kinship::Unproven && now - task.beganAt >= m_timeout / 2)
        return why::BadMembers{newcomer + " has a log that this cluster cannot recognize as its own"
                               + advice};
    if (kinship == Roster::Kinship::OtherFounders)
        return why::BadMembers{newcomer + " was started as a founder" + advice + ", to join"};
    // A former member is greeted as soon as it starts, so it may have stopped for its options before this request.
    const bool isWaitOver = kinship || now - task.beganAt >= greetingPatience();
    const wire::Machine own = m_peers.machine();
    if (const auto theirs = isWaitOver ? m_peers.machineOf(add->id) : std::nullopt;
        theirs && own.isFixed && theirs->isOwn != own.isOwn)
        return why::BadMembers{newcomer + (theirs->isOwn ? " has" : " lacks")
                               + " the option stateMachine, unlike this cluster"};
    // An address that was mistyped must not hold up the other requests.
    const bool isSilent =
        now - task.beganAt >= m_timeout / 2 && !m_peers.wasHeardSince(add->id, task.beganAt);
    const auto isOther = [&task](const Task& later) {
        return adminText(later.order) != adminText(task.order);
    };
    if (isSilent && std::ranges::any_of(m_tasks, isOther))
        return why::BadMembers{newcomer + " does not answer"};
    return std::nullopt;
}

void Administrator::takeBack(Time now, Task& task, Why reason)
{
    const bool isStarted = task.stage == Stage::Started;
    if (isStarted)
        m_replica.abortChange(now, m_host);
    task.leavesLearner = isStarted && task.isNewcomer;
    task.rejection = {std::move(reason), RequestRejected::Class::Refused};
}

void Administrator::greet(Time now, Task& task, const client::AddMember& add)
{
    const Raft& raft = m_replica.raft();
    if (auto conflict = addressConflict(add, raft.configuration(), m_peers.addresses())) {
        task.rejection = {std::move(*conflict), RequestRejected::Class::Refused};
        return;
    }
    // The address precedes the configuration, so every log that names the member can reach it.
    const Index before = raft.log().lastIndex();
    append(now, AddressBook::entryFor(add.id, add.address));
    if (raft.log().lastIndex() == before) {
        task.rejection = {why::Overloaded{}, RequestRejected::Class::Refused};
        return;
    }
    task.stage = Stage::Greeting;
    task.beganAt = now;
    task.isNewcomer = !raft.configuration().isMember(add.id);
    if (!task.isNewcomer)
        start(now, task);
}

void Administrator::start(Time now, Task& task)
{
    task.stage = Stage::Started;
    if (const auto* transfer = std::get_if<client::TransferLeader>(&task.order))
        return m_replica.transfer(now, transfer->to, m_host);
    // Always joint: after a single-server change, abstentions would be unsafe (docs/reference/recovery.md).
    m_replica.changeMembers(now, {targetOf(task.order, m_replica.raft().configuration()), true}, m_host);
}

} // namespace raft
