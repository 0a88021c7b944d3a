#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Small wrong changes to the core, each of which some test must notice.

  mutants.py check SOURCE              every change can still be made: its text stands in its file, once
  mutants.py run SOURCE BUILD [N ...]  makes each change, links it into the tests of the Ninja build in
                                       BUILD and runs them, in order, until one fails; prints a table (Markdown)

A mutant that no judge notices survives, and the exit code is 1.
"""
import collections
import functools
import json
import os
import queue
import re
import shlex
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

C = "raftcore/consensus/"
N = "raftcore/node/"
BUILDING = threading.Lock()  # Ninja must not run twice in one build directory.

# (what is wrong with it, file, text, its replacement)
MUTANTS = [
    ("a vote given to another is not written", C + "election.cpp",
     "        m_votedFor = from;\n        m_termOrVoteChanged = true;", "        m_votedFor = from;"),
    ("a log of the same length is not good enough", C + "changedlines.cpp", ": candidate >= voter;", ": candidate > voter;"),
    ("the last term decides alone, and a tie wins", C + "changedlines.cpp", ": candidate >= voter;", ": byTerm;"),
    ("a longer log wins, whatever its term", C + "changedlines.cpp",
     ": candidate >= voter;", ": candidate >= voter || byIndex;"),
    ("a candidate does not remember its own vote", C + "election.cpp",
     "    m_votedFor = m_options.id;\n", "    m_votedFor.reset();\n"),
    ("the candidate's own term and vote are not written", C + "election.cpp",
     "    m_votedFor = m_options.id;\n    m_termOrVoteChanged = true;", "    m_votedFor = m_options.id;"),
    ("a new leader takes all logs for equal to its own", C + "election.cpp",
     "        progress.next = m_log.lastIndex().next();\n", "        progress.next = m_log.lastIndex().next();\n        progress.match = m_log.lastIndex();\n"),
    ("who loses an election forgets its vote", C + "election.cpp",
     "        // The same term goes on, and with it the vote: clearing it would allow a second one.\n", "        m_votedFor.reset();\n"),
    ("everybody's answer counts, voter or not", C + "election.cpp",
     "    if (!isAsked(ballot, from)) {\n        ignore(step, from, message, why::NotVoter{from});\n        return false;\n    }\n    if (granted",
     "    if (granted"),
    ("a vote that is given does not reset the timer", C + "election.cpp",
     "    armElectionTimer(step);\n    reply(step, from, VoteAccepted{m_currentTerm, false});",
     "    reply(step, from, VoteAccepted{m_currentTerm, false});"),
    ("an old vote is kept in a new term", C + "raft.cpp",
     "    m_distantTerms.clear();\n    m_votedFor.reset();\n", "    m_distantTerms.clear();\n"),
    ("a term that is taken over is not written", C + "raft.cpp",
     "    m_votedFor.reset();\n    m_termOrVoteChanged = true;\n    m_mustDraw = true;\n    if",
     "    m_votedFor.reset();\n    m_mustDraw = true;\n    if"),
    ("a leader that is deposed does not arm its election timer", C + "raft.cpp",
     "    if (wasLeader)\n        armElectionTimer(step);\n", ""),
    ("half of the voters are a majority", C + "configuration.cpp", "    return voters / 2 + 1;", "    return (voters + 1) / 2;"),
    ("a joint configuration commits with either half", C + "configuration.cpp",
     "std::min(incoming, indexOf(configuration.outgoing", "std::max(incoming, indexOf(configuration.outgoing"),
    ("a joint configuration elects with the new half alone", C + "configuration.cpp",
     "    return incoming == outgoing ? incoming : QuorumState::Pending;", "    return incoming;"),
    ("the old half of a joint configuration has no vote", C + "configuration.cpp",
     "    return holds(voters, id) || holds(outgoing, id);", "    return holds(voters, id);"),
    ("the lowest match of all is what is committed", C + "configuration.cpp", "std::greater<>()", "std::less<>()"),
    ("entries that conflict stay", C + "append.cpp",
     "        if (ownTerm == entry->term)\n            continue;", "        if (ownTerm)\n            continue;"),
    ("a rejection names the last entry, and not the first of its term", C + "append.cpp",
     "        rejection.conflictIndex = firstOfTermAt(m_log, request.prevLogIndex);", "        rejection.conflictIndex = request.prevLogIndex;"),
    ("word of a leader does not reset the timer", C + "append.cpp",
     "    m_heard = Heard{from, step.now};\n    armElectionTimer(step);", "    m_heard = Heard{from, step.now};"),
    ("nobody remembers that a leader was heard", C + "append.cpp", "    m_heard = Heard{from, step.now};\n", ""),
    ("what was removed from the log counts as durable", C + "append.cpp", "    m_durability.truncated(from);\n", ""),
    ("a configuration acts on when its entry is removed", C + "append.cpp", "    fallBackConfiguration(step);\n", ""),
    ("an append below the commit index says that nothing matches", C + "append.cpp",
     "acceptEntries(step, from, request, guarded);", "acceptEntries(step, from, request, Index());"),
    ("a write says that a later one is durable", C + "durability.cpp",
     "m_durableIndex = std::max(m_durableIndex, m_writes.front().upTo);", "m_durableIndex = std::max(m_durableIndex, m_writes.back().upTo);"),
    ("writes under way count for what was removed since", C + "durability.cpp",
     "        write.upTo = std::min(write.upTo, kept);", "        (void)write;"),
    ("an acknowledgement waits for an earlier write than its own", C + "durability.cpp",
     "return candidate.upTo >= index; }", "return candidate.upTo >= index.previous(); }"),
    ("an answer that waited is sent in a later term", C + "persistence.cpp",
     "const Term term = termOf(held.message); term < m_currentTerm)", "const Term term = termOf(held.message); term > m_currentTerm)"),
    ("the own disk's progress commits nothing", C + "persistence.cpp",
     "    if (std::holds_alternative<Leader>(m_role))\n        advanceCommitByQuorum(step); // dissertation", "    // dissertation"),
    ("the disk forgets whom it voted for", C + "persistence.cpp", "    disk.votedFor = write.votedFor;\n", ""),
    ("an entry is applied twice", C + "persistence.cpp",
     "        step.out.emplace_back(Apply{m_lastApplied, entry});", "        step.out.emplace_back(Apply{m_lastApplied, entry});\n        if (m_lastApplied.value() % 64 == 7)\n            step.out.emplace_back(Apply{m_lastApplied, entry});"),
    ("a late answer takes a match back", C + "replication.cpp",
     "    if (!isInTime || reply.matchIndex < progress->match || reply.matchIndex > m_log.lastIndex()) {",
     "    if (!isInTime || reply.matchIndex > m_log.lastIndex()) {"),
    ("whatever was sent counts as received", C + "replication.cpp",
     "m_log.lastIndex() : reply.matchIndex;", "m_log.lastIndex() : std::max(reply.matchIndex, progress->next.previous());"),
    ("every rejection counts, however old", C + "replication.cpp", "    if (!isCurrent) {", "    if (!isCurrent && reply.prevLogIndex > m_log.lastIndex()) {"),
    ("a batch is cut wherever the datagram ends", C + "replication.cpp",
     "        while (entry->more > 0 && batchEnd < end) {", "        while (entry->more > 1'000 && batchEnd < end) {"),
    ("a leader steps back one entry at a time", C + "replication.cpp",
     "    return m_log.termAt(low) == reply.conflictTerm ? low.next() : reply.conflictIndex;", "    (void)low;\n    return reply.prevLogIndex;"),
    ("a window without an end", C + "replication.cpp",
     "if (progress.inflight.size() >= m_options.maxInflightMessages\n            || progress", "if (false && progress"),
    ("a pre-vote for the present term is given", C + "prevote.cpp",
     "    else if (request.term <= m_currentTerm)\n", "    else if (request.term < m_currentTerm)\n"),
    ("a pre-vote of another term counts", C + "prevote.cpp",
     "    else if (granted && termOf(message) != m_currentTerm.next())", "    else if (granted && termOf(message) > m_currentTerm.next())"),
    ("a leader in doubt never asks itself", C + "leadership.cpp",
     "    for (Progress& progress : leader->progress)\n        progress.heard = false;\n", ""),
    ("leadership goes to a log that is behind", C + "leadership.cpp",
     "    if (mustHoldAll && !holdsAll && !isOnItsWay)\n        return;\n", ""),
    ("who is told to lead does not look at its own log", C + "leadership.cpp",
     "    if (message.lastLogIndex < m_log.lastIndex() || message.lastLogTerm != m_log.lastTerm())", "    if (message.lastLogIndex.isZero())"),
    ("a lease lives on while leadership is handed over", C + "leadership.cpp",
     "    leader.successors.emplace_back(target->peer, last);\n", ""),
    ("a second change begins while the first is joint", C + "membership.cpp",
     "configurationIndex() > m_commitIndex || now.isJoint() || leader->change;", "leader->change.has_value();"),
    ("a joint configuration is left before it is committed", C + "membership.cpp",
     "    if (leader == nullptr || leader->transfer || configurationIndex() > m_commitIndex || ", "    if (leader == nullptr || leader->transfer || "),
    ("a joint configuration forgets the old half", C + "membership.cpp",
     "        next.outgoing = configuration().voters;\n", "        next.outgoing = next.voters;\n"),
    ("a snapshot is installed over a longer log", C + "snapshots.cpp",
     "    if (chunk.lastIncludedIndex > lastGuarded(chunk.term, contradicts(chunk, m_log)) && !isInLog) {", "    if (chunk.lastIncludedIndex.next() > lastGuarded(chunk.term, contradicts(chunk, m_log))) {"),
    ("a damaged snapshot is installed", C + "snapshots.cpp",
     "    const bool isDamaged = isWhole && partial.crc != partial.head.crc;", "    const bool isDamaged = isWhole && partial.crc != partial.head.crc && partial.data.empty();"),
    ("a snapshot is told to be there before it is", C + "snapshots.cpp",
     "    promise(step, token, from, EntriesAccepted{m_currentTerm, chunk.lastIncludedIndex, match, chunk.round});",
     "    step.out.emplace_back(Send{from, EntriesAccepted{m_currentTerm, chunk.lastIncludedIndex, match, chunk.round}});"),
    ("the log is cut before the snapshot is durable", C + "snapshots.cpp",
     "    if (!isDurable && m_options.rules.isOn(Rule::SnapshotNeedsDisk))\n        return;\n", ""),
    ("a read is answered by the round before its own", C + "reads.cpp", "read.round > confirmed)", "read.round > confirmed + 1)"),
    ("the reply to a request of an earlier term repeats its round", C + "raft.cpp",
     "m_options.has(OldBehavior::StaleRounds) ? request.round : 0", "m_options.has(OldBehavior::StaleRounds) ? 0 : request.round"),
    ("a reply to an earlier term's chunk delays the next attempt", C + "snapshots.cpp", "    if (reply.round != 0) //", "    //"),
    ("a read does not wait until its entry is applied", C + "reads.cpp", "*read.index > m_lastApplied || ", ""),
    ("readers see a batch that its session has skipped", N + "replica/replica.cpp", "        m_committed.skip(index);\n", ""),
    ("a leader refuses a range from its own view", N + "requests/requests.cpp", "(leads() && isOld(OldBehavior::UnconfirmedRefusals))", "leads()"),
    ("a leader refuses a condition from its own view", N + "requests/requests.cpp",
     "    if (pending.isConfirmed)\n", "    if (pending.isThroughLog())\n"),
    ("the retry of a conditional batch is refused", N + "requests/conditions.cpp", "if (acceptIfDone(pending))", "if (false)"),
    ("a batch is resent too early, to a leader whose log has it", N + "clients/resending.cpp", "(isInDoubt(pending) && holdsCopy(pending))", "false"),
    ("a batch is resent too early, without its guard", N + "clients/resending.cpp", "    m_guardedIn = raft().currentTerm();\n", "    return std::nullopt;\n"),
    ("a batch that a snapshot may hold is resent", N + "replica/replicasnapshots.cpp", "    m_own.noteHidden(snapshot);\n", ""),
    ("a lost forward is never resent", N + "clients/reminders.cpp", "    if (!isWithPresentLeader(pending))\n", "    if (true)\n"),
    ("a leader takes forwards as they come", N + "followers/turns.cpp", "return after <= turns.entered", "return true || after <= turns.entered"),
    ("an append is resent behind a later one", N + "clients/resending.cpp", " || laterThan(pending).placed > pending.id", ""),
    ("a node denies a batch that it has never seen applied", N + "followers/forwardedrequests.cpp", " && m_recent.knowsAll(question)", ""),
    ("a restore drops the kept entries", N + "operations/newcluster.cpp", ", committed.encodeLater(log, last, shift)", ""),
    ("a doubled command of a session is done again", "raftcore/node/replica/sessiontable.cpp",
     "    return session.replies.contains(entry.serial) ? Standing::Repeated : Standing::New;", "    return session.replies.contains(entry.serial + 1) ? Standing::Repeated : Standing::New;"),
    ("a session forgets what was acknowledged", "raftcore/node/replica/sessiontable.cpp",
     "    session.acknowledged = std::max(session.acknowledged, entry.acknowledged);", "    session.acknowledged = entry.acknowledged;"),
    ("an abstention counts in the election that first saw it", C + "recoveryquorum.cpp",
     "peer.seenIn < m_currentTerm", "peer.seenIn <= m_currentTerm"),
    ("fewer than half of the voters make a recovery quorum", C + "recoveryquorum.cpp", "return (count + 1) / 2;", "return count / 2;"),
    ("a node abstains although abstentions are off", C + "recoveryquorum.cpp",
     "denial.abstains = m_options.mayAbstain;", "denial.abstains = true;"),
    ("a recovery quorum ignores the previous voters", C + "recoveryquorum.cpp",
     "both.outgoing = previous.voters;", "both.outgoing.clear();"),
    ("a node is readmitted early without a recovery quorum", C + "recoveryquorum.cpp",
     "    if (recoveryQuorum(holdsEntry, hasCaughtUp) != QuorumState::Won)\n        return;\n", ""),
    ("a leader readmits early before it has committed in its term", C + "recoveryquorum.cpp",
     "leader.readmitsEarly || m_log.termAt(m_commitIndex) == m_currentTerm;", "true;"),
    ("a forced recovery never ends", C + "recoveryquorum.cpp", "std::exchange(m_isForced, false)", "m_isForced"),
    ("a node is readmitted before its entry is committed", C + "rejoining.cpp",
     "std::min(m_commitIndex, progress.match)", "progress.match"),
    ("a node is readmitted before it holds its entry", C + "rejoining.cpp",
     "std::min(m_commitIndex, progress.match)", "m_commitIndex"),
    ("an entry from before the loss readmits a node", C + "rejoining.cpp",
     "progress.rejoinsWith = m_log.lastIndex().next();", "progress.rejoinsWith = m_log.lastIndex();"),
    ("a late answer of the old disk ends the recovery", C + "rejoining.cpp",
     "progress.readmittedIn == 0 || round < progress.readmittedIn", "progress.readmittedIn == 0"),
    ("any answer shows that a node is intact", C + "rejoining.cpp",
     "round > progress.standingSince && !m_options", "!m_options"),
    ("an idle leader appends nothing for a recovering node", C + "rejoining.cpp", "    appendNoOp(step);\n", ""),
    ("the new voters may need a recovering node", C + "rejoining.cpp", " && quorumState(target, counts) == QuorumState::Won", ""),
    ("the old voters may need a recovering node", C + "rejoining.cpp", "quorumState(configuration(), counts) == QuorumState::Won && ", ""),
    ("a silent voter counts for a change", C + "rejoining.cpp",
     " && progress.answeredSince(now - m_options.electionTimeoutMax)", ""),
    ("a recovering learner is promoted", C + "rejoining.cpp", " || isNewcomer(progress.peer))", ")"),
    ("a recovering node counts for a commit", C + "commitment.cpp",
     "progress.rejoinsWith ? Index() : progress.match", "progress.match"),
    ("entries of earlier terms are committed by counting", C + "commitment.cpp",
     "if (m_log.termAt(index) == m_currentTerm ||", "if (m_log.termAt(index) <= m_currentTerm ||"),
    ("the leader counts what its disk does not hold yet", C + "commitment.cpp",
     "? m_durability.durableIndex() : m_log.lastIndex();", "? m_log.lastIndex() : m_log.lastIndex();"),
    ("committed entries still cause back-pressure", C + "commitment.cpp",
     "leader.uncommittedBytes -= std::min(leader.uncommittedBytes, encodedSize(entry));", "(void)leader;"),
    ("a committed configuration is not acted on", C + "commitment.cpp", "    configurationCommitted(step, before, index);\n", ""),
    ("a removed server keeps its election timer", C + "commitment.cpp",
     "if (mightCampaign && !mayCampaign() && ", "if (false && mightCampaign && "),
    ("nothing is kept for a follower after its snapshot", C + "replication.cpp", "        keepEntriesFor(*progress);\n", ""),
    ("entries are kept for a follower without a bound", C + "replication.cpp",
     "        limitKeptEntries(step, progress);\n", "        (void)progress;\n"),
    ("a node of another cluster is taken for a member", N + "peers/roster.cpp",
     "    if (sharesIdentity(envelope, raft.log()) && !theirs.empty())\n", "    if (!m_identity.empty() && !theirs.empty())\n"),
    ("a file from before identities joins any cluster", N + "peers/roster.cpp",
     "if (!wasBlank && (isAlone(raft) || !belongs))", "if (false)"),
    ("a node with other founders is taken for a member", N + "peers/roster.cpp", "if (foundersDiffer && (", "if (false && ("),
    ("a node with a file of another cluster runs on", N + "peers/peersreceiving.cpp",
     "            stopIfStray(now, link, envelope.src);\n", "            (void)link;\n"),
    ("a node that ran alone can be added", N + "operations/administratorleading.cpp",
     "kinship = m_peers.kinshipSince(add->id, task.beganAt);", "kinship;"),
    ("a blocked leader is kept alive for ever", N + "peers/keepalive.cpp", "if (!isTooLong && time", "if (time"),
    ("a slow step is not bridged", N + "peers/keepalive.cpp", "            send(last.datagram, last.address);\n", ""),
    ("a restored file goes unnoticed", N + "peers/peersreceiving.cpp", "const bool isOutdated = disks.seen &&", "const bool isOutdated = false &&"),
    ("a restored file keeps the id of its disk", N + "peers/peersreceiving.cpp", "randomId(randomNumber())", "m_roster.own().disk"),
    ("a wrong key is not reported", N + "peers/peersreceiving.cpp", "return m_node.log.rejected(now, from, *rejection);", "return;"),
    ("a wrong address is not reported", N + "peers/peersreceiving.cpp",
     "    m_node.log.wrongAddress(now, envelope.src, from, known->second);\n", ""),
    ("a member that missed a new address is stranded", N + "peers/peersreceiving.cpp", "(isKnown && !showsMove(now, envelope, *body, from))", "isKnown"),
    ("a node that joins never learns the founders", N + "peers/peersreceiving.cpp",
     "m_roster.learnFounders(disks.founders);", "(void)disks;"),
    ("a mistyped add blocks other changes", N + "operations/administratorleading.cpp", "if (isSilent && ", "if (false && "),
    ("a pending change cannot be canceled", N + "operations/administratorleading.cpp", "    if (task.isCanceled)\n        return why::Aborted{};\n", ""),
    ("a request starts after it has timed out", N + "operations/administratorleading.cpp",
     "return task.deadline && m_peers.clock() > *task.deadline;", "return false;"),
    ("a needed voter can be removed", N + "operations/administratorleading.cpp", " && !keepsMajority(task)", " && false"),
    ("a node keeps entries that a forced recovery gave up", N + "peers/peersreceiving.cpp",
     "            return request->prevLogIndex + k;\n", "            break;\n"),
    ("a leader ignores a follower with more commits", N + "peers/peersreceiving.cpp",
     "changed ? *changed : datagram.body", "datagram.body"),
    ("fragments wait for a follower that has restarted", N + "peers/peersreceiving.cpp", "link.sender = newSender(packs);", "(void)packs;"),
    ("a forced recovery begins no epoch", N + "embedded/embeddednode.cpp", "m_peers->beginEpoch(m_now);", "(void)0;"),
    ("logs that contradict each other are joined", N + "peers/loghistory.cpp",
     "    return (other.epoch.number == m_own.epoch.number && other.epoch != m_own.epoch)\n",
     "    return false;\n    return false\n"),
    ("two leaders of one term go unnoticed", N + "peers/loghistory.cpp", "own.first.term == theirs.first.term && own != theirs", "false"),
    ("a log that lacks commits can win an election", N + "peers/loghistory.cpp",
     "    const auto skips = ", "    return false;\n    const auto skips = "),
    ("a history is believed without a proof", N + "peers/peershistories.cpp", "if (!isProven(link))", "if (false)"),
    ("a node never learns the terms that a snapshot has hidden", N + "peers/peersreceiving.cpp", "history.learn(disks.past)", "false"),
    ("an older copy enters an epoch with its vote", N + "peers/peershistories.cpp", "if (!m_node.replica.raft().hasForgotten() && ", "if (false && "),
    ("the members of a forced empty log recover twice", N + "peers/peershistories.cpp", " && own.last() <= link.history->epoch.forcedLog", ""),
    ("a leftover flag forces a recovery", N + "peers/peers.cpp", "return first < last;", "return false;"),
    ("a forced copy is taken for a member that has moved", N + "peers/peersreceiving.cpp", "fits ? std::optional(from)", "fits || true ? std::optional(from)"),
    ("an old member takes over a joiner of the restored cluster", N + "peers/peersreceiving.cpp", " || awaitsListed", " || (awaitsListed && false)"),
    ("a restored founder stops for its old cluster", N + "peers/roster.cpp", "return !wasRestored() && ", "return "),
    ("a restored cluster uses old indexes again", N + "operations/newcluster.cpp", "std::max(sinceEpoch, ", "std::min(sinceEpoch, "),
    ("only single steps count as slow", N + "operations/health.cpp", "if (wait <= m_slow)", "if (step <= m_slow)"),
    ("a member that was left out runs on", N + "peers/peersreceiving.cpp",
     "else if (link.kinship == Roster::Kinship::OtherHistory)", "else if (false)"),
    ("a recovery is forced although a running member has a newer log", N + "embedded/embeddednode.cpp",
     "newer = m_peers->newerMember(m_now);", "newer;"),
    ("an epoch without a commit is never given up", N + "peers/peershistories.cpp", "            found = member;", "            (void)0;"),
    ("two forced recoveries keep the members apart", N + "peers/peershistories.cpp", "if (isBetterRival || ", "if ((isBetterRival && false) || "),
    ("a node without data is told that it may have the only copy", N + "peers/peersreceiving.cpp", "if (isStray && ", "if (false && isStray && "),
    ("a sole voter's old copy goes on leading", N + "peers/peersreceiving.cpp", "if (!isSoleVoter() || ", "if (true || "),
    ("a declared file does not recover", N + "embedded/embeddednode.cpp", " || m_options.restoredFile", ""),
    ("an ignored lostFile is not reported", N + "embedded/embeddednode.cpp", "m_log.lostFileIgnored();", "(void)0;"),
    ("the advice to force a recovery leaves out the members that are down", N + "operations/operatorlog.cpp", "if (!absent.empty())", "if (false)"),
    ("a slow leader stays in office", N + "operations/health.cpp", "return total > m_maxStall", "return false"),
    ("a slow leader gives way to a slow member", N + "operations/health.cpp", "!m_slowSteps.empty() || m_isDiskStalled", "m_isDiskStalled"),
    ("a hanging disk goes unnoticed", N + "operations/health.cpp", "const bool isStalled = m_diskAskedAt &&", "const bool isStalled = false &&"),
    ("an only founder with a new file rejects its cluster", N + "peers/roster.cpp", "\n        && !raft.log().lastIndex().isZero();", ";"),
    ("an only founder goes on beside its old cluster", N + "peers/peersreceiving.cpp", "m_formerMembers.insert(envelope.src);", "(void)0;"),
    ("an only founder that has met its former leader never stops", N + "peers/peers.cpp", "(leadsAlone && link.kinship", "(false && link.kinship"),
    ("new addresses are not taken", N + "peers/peers.cpp", "        m_addresses[id] = address;\n", "        (void)id;\n"),
    ("new addresses are not stored", N + "operations/administratorleading.cpp", "append(now, std::move(move));", "(void)move;"),
    ("no message names the option for new addresses", N + "peers/peers.cpp", "m_node.log.ownAddressDiffers(now, known, own);", "(void)0;"),
    ("the only copy is told to move its files away", N + "operations/operatorlog.cpp",
     "    return sentences.join(u' ').toStdString();", "    return (sentences.front() + sentences.back()).toStdString();"),
    ("a member compacts notes before the choice of a machine is fixed", N + "operations/machinechoice.cpp",
     "own().isFixed || !matters();", "true;"),
    ("a file takes any state machine", N + "operations/machinechoice.cpp", "roster.hasOwnMachine() == !isOwn;", "false;"),
    ("the first member fixes the choice of a machine", N + "operations/machinechoice.cpp", "matters() && hasMajority() &&", "matters() &&"),
    ("a snapshot without the kept entries is accepted", N + "operations/machinechoice.cpp", "if (mustBeWhole &&", "if (mustBeWhole && false &&"),
    ("a node runs on without its files", N + "embedded/embeddednode.cpp",
     "failed(areFilesLost ? OperatorLog::withRescue(error) : error);", "(void)error;"),
    ("a node without its files cannot be rescued", N + "embedded/embeddednode.cpp", "m_hasLostFiles = areFilesLost;", ""),
    ("a majority of empty founders founds a cluster", N + "peers/peersreceiving.cpp", "if (!awaitedFounders().empty())", "if (false)"),
    ("an unknown founder votes at once", N + "peers/peersreceiving.cpp", "recoverIfUnknown(now, envelope.src, disks);", ""),
    ("the only founder of a grown cluster starts without joins", N + "embedded/embeddednode.cpp", "if (founders() == alone &&", "if (false &&"),
    ("a subscriber runs on the node's thread", N + "embedded/feed.cpp",
     "    m_bytes += memoryOf(batch);\n", "    return (void)exceptionOf([&] { m_receiver(batch); });\n"),
    ("a subscriber's exception is not caught", N + "embedded/feed.cpp",
     "exceptionOf([&] { m_receiver(next); });", "(m_receiver(next), std::nullopt);"),
    ("a subscriber goes on after its exception", N + "embedded/feed.cpp", "    if (thrown) {", "    if (false) {"),
    ("a node goes on after its state machine has thrown", N + "embedded/embeddednode.cpp", "    if (thrown)\n", "    if (false)\n"),
    ("a trimmed entry stays in the file", N + "embedded/embeddednodefile.cpp", "m_replica->takeSnapshot(m_now, *this);", ""),
    ("a backup has the trimmed entries", N + "embedded/embeddednodefile.cpp", "m_choice->allowsSnapshots() ?", "false ?"),
    ("the window ignores a growing queue", N + "peers/sendwindow.cpp", "    if (isFull) {", "    if (isFull && false) {"),
    ("the window ignores losses", N + "peers/sendwindow.cpp", "    const bool isQueueFull =", "    if (round > 0)\n        return;\n    const bool isQueueFull ="),
]

CONSENSUS = ["elections", "electionrestriction", "replication", "commitment", "persistence", "durability", "datagrams", "figures",
             "configuration", "configurationacts", "membership", "prevote", "checkquorum", "transfer", "reads", "snapshots",
             "rejoining", "recoveryquorum", "catchingup", "assertions", "proposals", "values", "scripts", "crashes"]


def check(source):
    wrong = 0
    for name, path, text, replacement in MUTANTS:
        with open(os.path.join(source, path), encoding="utf-8") as file:
            found = file.read().count(text)
        if found != 1 or text == replacement:
            print(f"{path}: “{name}”: its text stands there {found} times")
            wrong += 1
    names = [name for name, *_ in MUTANTS]
    if len(set(names)) != len(names) or len(names) < 40:
        print("the mutants need names of their own, and there must be 40 of them")
        wrong += 1
    print(f"{len(MUTANTS)} mutants, {wrong} that cannot be made")
    return 1 if wrong else 0


def quietly(command, seconds, cwd):
    """The exit code; a run that takes too long has failed: it hangs."""
    try:
        return subprocess.run(command, cwd=cwd, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=seconds).returncode
    except subprocess.TimeoutExpired:
        return -1


def class_in(file):
    """What a program of tests calls the test in this file."""
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", file), encoding="utf-8") as source:
        return re.findall(r"^RAFTARIUM_TEST\((\w+),", source.read(), re.MULTILINE)


def judges(path):
    """Cheap ones first, and before them the one that is named after the file: (name, target, arguments, seconds)."""
    stem = os.path.splitext(os.path.basename(path))[0]
    own_test = {"machinechoice": "mixedoptions_test", "sendwindow": "catchingup_test",
                "forwardedrequests": "ordering_test", "embeddednodefile": "trimming_test"}.get(stem)
    if own_test:
        yield own_test, "test_cluster", class_in(f"raftcore/node/simulation/{own_test}.cpp"), 300
        return
    if path.startswith(N) and stem != "sessiontable":
        yield "simulation_test", "test_cluster", ["SimulationTest", "aMemberStopsIfARecoveryGaveUpItsEntries", "aFounderStopsThatMetItsLeaderJustBeforeFoundingAgain"], 60
        yield "simulation_test", "test_cluster", ["RAFTARIUM_SEEDS=1-300", "SimulationTest", "noSlipLosesAWriteOrStopsTheMajority"], 600
        if stem == "resending":
            yield "resending_test", "test_cluster", class_in("raftcore/node/resending_test.cpp"), 60
        if stem in ("resending", "reminders", "turns"):  # Only the Lab needs a guard, and has no stream.
            yield "the monitor", "test_tools", class_in("raftcore/scenario/soak/answers_test.cpp") + ["theContractHoldsUnderChaos"], 300
        # Some bugs need a rare file together with a rare slip.
        yield "simulation_test, more seeds", "test_cluster", ["RAFTARIUM_SEEDS=301-1500", "SimulationTest", "noSlipLosesAWriteOrStopsTheMajority"], 900
        return
    if path.startswith(C):
        for name in sorted(CONSENSUS, key=lambda each: not each.startswith(stem)):
            test = class_in(f"raftcore/consensus/tst_{name}.cpp")
            yield f"tst_consensus_{name}", "test_consensus" if test else f"tst_consensus_{name}", test, 60
    yield "sessions_test", "test_cluster", class_in("raftcore/node/sessions_test.cpp"), 120
    for nodes in ("3", "5"):
        yield f"soak of {nodes}", "raftarium-cli", ["soak", "--nodes", nodes, "--seeds", "24", "--for", "20s", "--no-shrink", "--quiet"], 600


Unit = collections.namedtuple("Unit", "command made sources")


class Workshop:
    """Compiles only the changed file, and links it with everything else that the build has made already."""

    def __init__(self, source, build, work, mutable):
        self.source, self.build, self.work, self.mutable = source, build, work, mutable

    @functools.cache
    def link_command(self, target):
        with BUILDING:
            subprocess.run(["cmake", "--build", self.build, "--target", target], check=True, stdout=subprocess.DEVNULL)
        line = subprocess.check_output(["ninja", "-t", "commands", "-s", target], cwd=self.build, text=True)
        if not line.strip():  # the target's name is an alias of its file
            line = subprocess.check_output(["ninja", "-t", "commands", target], cwd=self.build, text=True).splitlines()[-1]
        return shlex.split(line.split("&&")[1])

    @functools.cache
    def unit_with(self, path):
        """The command that compiles this source, without its last words, the object that it makes, and all its sources."""
        with open(os.path.join(self.build, "compile_commands.json"), encoding="utf-8") as file:
            entries = [each for each in json.load(file) if "/Unity/" in each["file"]]
        for entry in entries:
            with open(entry["file"], encoding="utf-8") as file:
                sources = [os.path.relpath(each, self.source) for each in re.findall(r'#include "(.+)"', file.read())]
            if path in sources:
                command, made = re.match(r"(.*) -o (\S+)", entry["command"]).groups()
                return Unit((*shlex.split(command), "-Og", "-w"), made, tuple(sources))
        sys.exit(f"no unit has {path}")

    def compile(self, unit, name, text):
        stem = os.path.join(self.work, name.replace("/", "_"))
        with open(stem + ".cpp", "w", encoding="utf-8") as file:
            file.write(text)
        subprocess.run([*unit.command, "-c", stem + ".cpp", "-o", stem + ".o"], cwd=self.build, check=True)
        return stem + ".o"

    @functools.cache
    def unchanged(self, unit, *paths):
        return self.compile(unit, paths[0], "".join(f'#include "{path}"\n' for path in paths))

    def library(self, unit, changed):
        """The objects of the unit, with those in `changed` for their files. Files without mutants are compiled as one."""
        objects = [self.unchanged(unit, *(each for each in unit.sources if each not in self.mutable))]
        return objects + [changed.get(each) or self.unchanged(unit, each) for each in unit.sources if each in self.mutable]

    def passes(self, unit, changed, target, arguments, seconds):
        program = os.path.join(self.work, target)
        command = list(self.link_command(target))
        command[command.index("-o") + 1] = program
        # The program names the unit's object (link_units_first), and so takes nothing from its archive.
        place = command.index(unit.made)
        command[place:place + 1] = self.library(unit, changed)
        subprocess.run(command, cwd=self.build, check=True)
        settings = [word for word in arguments if word.startswith("RAFTARIUM_")]
        environment = ["env", "QTEST_FUNCTION_TIMEOUT=900000", "RAFTARIUM_FIRST_FAILURE=1", *settings]
        return quietly([*environment, program, *arguments[len(settings):]], seconds, self.work) == 0

    @functools.cache
    def passes_unchanged(self, unit, target, arguments, seconds):
        return self.passes(unit, {}, target, list(arguments), seconds)

    def judge(self, path, text, replacement):
        """The first judge that fails with the change and passes without it."""
        unit = self.unit_with(path)
        with open(os.path.join(self.source, path), encoding="utf-8") as file:
            mutant = self.compile(unit, "mutant", file.read().replace(text, replacement))
        for name, target, arguments, seconds in judges(path):
            if self.passes(unit, {path: mutant}, target, arguments, seconds):
                continue
            if not self.passes_unchanged(unit, target, tuple(arguments), seconds):
                sys.exit(f"the unchanged sources fail already: {name}")
            return name
        return None


def run(source, build, scratch, chosen):
    """Each core judges one mutant at a time, in a workshop of its own."""
    numbers = sorted(chosen) or range(1, len(MUTANTS) + 1)
    mutable = {MUTANTS[number - 1][1] for number in numbers}
    workshops = queue.LifoQueue()
    for _ in range(os.cpu_count()):
        workshops.put(Workshop(source, build, tempfile.mkdtemp(dir=scratch), mutable))

    def judge(number):
        workshop, began = workshops.get(), time.monotonic()
        try:
            return workshop.judge(*MUTANTS[number - 1][1:]), time.monotonic() - began
        finally:
            workshops.put(workshop)

    print("| # | what is wrong | file | noticed by |\n|--:|---|---|---|", flush=True)
    survivors = 0
    with ThreadPoolExecutor(workshops.qsize()) as pool:
        for number, (by, seconds) in zip(numbers, pool.map(judge, numbers)):
            name, path, *_ = MUTANTS[number - 1]
            survivors += by is None
            print(f"| {number} | {name} | `{os.path.basename(path)}` | {by or '**nobody**'} |", flush=True)
            print(f"{number}: {seconds:.0f} s", file=sys.stderr, flush=True)
    print(f"\n{survivors} of {len(chosen) or len(MUTANTS)} survived")
    return 1 if survivors else 0


if __name__ == "__main__":
    if len(sys.argv) >= 3 and sys.argv[1] == "check":
        sys.exit(check(sys.argv[2]))
    if len(sys.argv) >= 4 and sys.argv[1] == "run":
        with tempfile.TemporaryDirectory() as scratch:
            sys.exit(run(os.path.abspath(sys.argv[2]), os.path.abspath(sys.argv[3]), scratch, {int(n) for n in sys.argv[4:]}))
    sys.exit(__doc__)
