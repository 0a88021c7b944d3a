// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/claimkinds.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/history.h"

// One verifier for each kind of claim. None of them reads a sentence. Only the measure of outages comes from the index, and
// rawaccounts.h checks that.
namespace whyclaims {

using namespace raft;
using namespace raft::trace;
using raft::index::VoterCount;
using ui::why::At, ui::why::Because, ui::why::Claim, ui::why::ClaimKind, ui::why::Count, ui::why::Faults,
    ui::why::Narrated, ui::why::Nodes;
namespace says = ui::why::says;

// A run up to the moment of a question: its raw events, and the state that they add up to.
struct Scene {
    Scene(std::shared_ptr<const TraceStore> store, std::uint64_t n, Time at);

    [[nodiscard]] const Event& event(std::uint64_t n) const { return events.at(n - 1); }
    [[nodiscard]] const NodeState& node(const NodeId& id) const;
    // The result is valid until the next call.
    [[nodiscard]] const ClusterState& stateAfter(std::uint64_t n) const { return history.stateAfter(n); }

    // The body of event n, if it has this kind and is of this node.
    template <class Body>
    [[nodiscard]] const Body* as(std::uint64_t n, const NodeId& id = {}) const
    {
        return n >= 1 && n <= events.size() && (id.isEmpty() || event(n).node == id)
            ? std::get_if<Body>(&event(n).body)
            : nullptr;
    }

    // The events of a kind and a node, or of any node, that pass the test.
    template <class Body>
    [[nodiscard]] std::vector<std::uint64_t> find(const NodeId& id, std::uint64_t from = 1,
                                                  std::uint64_t to = UINT64_MAX,
                                                  const std::function<bool(const Body&)>& test = {}) const
    {
        std::vector<std::uint64_t> found;
        for (std::uint64_t n = from; n <= std::min<std::uint64_t>(to, events.size()); ++n) {
            if (const Body* body = as<Body>(n, id); body != nullptr && (!test || test(*body)))
                found.push_back(n);
        }
        return found;
    }

    std::shared_ptr<const TraceStore> run;
    mutable History history;
    ClusterState state;
    Time now;
    std::vector<Event> events;
    std::map<std::uint64_t, std::uint64_t> sendings; // the event of each packet's number
    ui::why::Question question;
};

// Nothing means that events overtook a prediction in the fork, such as a fault that ended by itself.
using Truth = std::optional<bool>;
using Verifier = std::function<Truth(const Scene&, const Claim&)>;

struct Verifiers : std::map<const ClaimKind*, Verifier> {
    Verifiers();

    // The check takes the scene and the claim's values.
    template <ClaimKind::Sort sort, class... Values>
    void add(const ui::why::TypedKind<sort, Values...>& kind, auto check)
    {
        emplace(&kind, [check](const Scene& scene, const Claim& claim) -> Truth {
            return [&]<std::size_t... i>(std::index_sequence<i...>) {
                return check(scene, std::get<Values>(claim.values[i])...);
            }(std::index_sequence_for<Values...>());
        });
    }

private:
    void addNodeFacts();
    void addElectionFacts();
    void addLeaderFacts();
    void addReplicationFacts();
    void addCommitFacts();
    void addRequestFacts();
    void addEventFacts();
    void addOutageFacts();
    void addPredictions();
    void addFates();
    void addDistances();
    void addExperiments();
};

using In = const Scene&;
using Id = const NodeId&;

inline bool has(const Nodes& nodes, Id id)
{
    return std::ranges::count(nodes, id) > 0;
}

inline bool eachOf(const Nodes& nodes, const std::function<bool(Id)>& test)
{
    return !nodes.empty() && std::ranges::all_of(nodes, test);
}

inline bool isLeader(const NodeState& node)
{
    return node.up && node.role == Role::Leader;
}

// These count as the core does, by the rules of the node that counts.
Needed neededBy(const ClusterState& state, Id node, bool countsVotes = false);
bool isQuorum(const ClusterState& state, const NodeState& counter, const std::function<bool(Id)>& counts);
bool isCountOf(const VoterCount& count, const Configuration& configuration,
               const std::function<bool(Id)>& counts);

} // namespace whyclaims
