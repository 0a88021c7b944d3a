// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/observe/witness.h"
#include "raftcore/why/evidence.h"
#include "raftcore/why/observed/ledger.h"

namespace ui::why {

using Rpcs = std::vector<const Rpc*>;

// One search for the step that another program should have taken and did not. It works backward from what was being
// waited for: an applied entry needs a commit, which needs replicas, a leader, votes, and nodes that answer at all.
// Its suspects are likely causes. Only the safety monitor and Go's runtime prove anything.
class Inquiry {
public:
    Inquiry(const Evidence& given, const Ledger& read);

    Rpcs rpcsWhere(const std::function<bool(const Rpc&)>& fits) const;
    // The newest sighting of a sort, of any node if none is given; null if there is none.
    const Sighting* latest(std::string_view what, const raft::NodeId& node = {},
                           const std::function<bool(const Sighting&)>& fits = {}) const;
    // An exam's own sentences are not a tester's, whatever words they have.
    bool says(std::string_view words) const
    {
        return !message.starts_with("expected that ") && message.find(words) != std::string::npos;
    }
    bool isInGroup(const raft::NodeId& node) const { return isAmong(group, node); }
    bool isUnchanged(Mark from, Mark to) const; // no link or node went up or down between them
    bool wasStalled(raft::Time from, raft::Time to) const;
    raft::Duration since(Mark mark) const { return end - mark.t; }
    Mark startOf(const raft::NodeId& node) const;
    bool hasWon(const raft::NodeId& node, raft::Term term) const;

    // The first missing step that is named is the one that the answer tells.
    void miss(const Text& step);
    void suspect(std::string_view code, const raft::NodeId& node, std::vector<std::uint64_t> events,
                 Text sign);

    const Evidence& evidence;
    const Ledger& ledger;
    bool hasFailed = false, hasPassed = false; // neither if no tester gave a verdict
    std::string message;                       // the tester's
    raft::Time end{};
    Mark calm;                       // the last change of links or nodes
    std::vector<raft::NodeId> group; // the most running nodes that reach each other
    std::size_t majority = 0;
    const Rpc* reign = nullptr; // the first request of the group's leader; null if it has none

    Text missing;
    std::vector<Finding> suspects;
};

// Each of these adds suspects. Those that return true have found out why the cluster stands still.
bool inquireBlocking(Inquiry& inquiry);
void inquireNoLeader(Inquiry& inquiry);
bool inquireLostLeaders(Inquiry& inquiry, Mark from, std::size_t least = 1); // needless elections
void inquireUsurper(Inquiry& inquiry, const raft::NodeId& node, raft::Term term);
void inquireClaims(Inquiry& inquiry);
void inquireBoasts(Inquiry& inquiry);
void inquireAgreement(Inquiry& inquiry);
bool inquireLag(Inquiry& inquiry, const raft::NodeId& follower, LogPosition awaited, Mark from);
void inquireLagOfAllTerms(Inquiry& inquiry, const raft::NodeId& follower);
void inquireApplying(Inquiry& inquiry, const Sighting& start, raft::Index index);
void inquireOrder(Inquiry& inquiry);
void inquireWrongApply(Inquiry& inquiry, const Sighting& applied);
void inquireRestart(Inquiry& inquiry, const raft::trace::Violated& violated, std::uint64_t n);
void inquireLostLogs(Inquiry& inquiry);
void inquirePanic(Inquiry& inquiry, const Sighting& panic);
void inquireSnapshots(Inquiry& inquiry);
void inquireTraffic(Inquiry& inquiry);
bool inquirePace(Inquiry& inquiry);

// Gives a finding the sentence, the rule and the lesson of its code.
void describe(Finding& finding);

} // namespace ui::why
