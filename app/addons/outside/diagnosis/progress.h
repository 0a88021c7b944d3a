// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/inquiry.h"

// How far the cluster got during the tester's last wait: a leader, replicas, a commit, and an applied entry.
namespace addon::diagnosis {

struct Period {
    Mark from, to;
    Duration length() const { return to.t - from.t; }
};

// The requests of each candidate in each term, in the order of sending. Of very many, it returns the newest.
std::vector<Rpcs> candidaciesIn(const Rpcs& rpcs);
// The time in which the group heard from no leader, if that lasted until the end or filled most of the wait.
std::optional<Period> leaderlessPeriod(const Inquiry& inquiry);
// The entry of the tester's command, or else the newest that a leader has sent.
std::optional<LogPosition> awaitedEntry(const Inquiry& inquiry);
// The followers in the group that lack this entry.
Nodes followersWithout(const Inquiry& inquiry, LogPosition entry);

struct Replicas {
    Nodes holders; // with the leader
    Mark majority; // the reply that made them a majority, if any did
};
// The nodes whose acknowledgment of an entry had reached the leader of a term before an event.
Replicas replicasOf(const Inquiry& inquiry, const Rpc& leadership, Index index, Mark before);

// The entry that was sent with an applied command's index and text; null if none was.
const Ledger::SentEntry* sentEntryOf(const Inquiry& inquiry, const Sighting& applied);

// The first step that did not happen. It is empty if the tester did not wait.
std::vector<Claim> missingStep(const Inquiry& inquiry);
// What did happen, for a failure that nothing explains.
std::vector<Claim> lastSteps(const Inquiry& inquiry);

// Claims that only repeat a request, or what the tester saw.
Claim toldBallot(const Rpc& ballot);
Claim toldPrevious(const Rpc& request);
Claim toldRequest(const Rpc& request); // of any kind
Claim toldStart(const Sighting& start);
Claim toldApply(const Sighting& applied);     // of an entry or a snapshot
Claim toldSnapshot(const Sighting& snapshot); // taken or applied

} // namespace addon::diagnosis
