// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/wrongsteps.h"

namespace addon::diagnosis {

// The way back from a failure: the wrong value, or the step that never came, and what it depended on. A wrong step
// explains the failure only if the trail passes through it.
class Trail {
public:
    Trail(const Inquiry& inquiry, const WrongSteps& wrong);

    bool passes(const WrongStep& step) const;
    // The handlers that wrote the value and the messages that carried it, in their order. These are only facts.
    std::vector<Claim> steps() const;
    // Of a standstill: the node whose step did not come.
    const NodeId& stuckNode() const { return m_stuck; }

private:
    // One thing that the failure depends on. An empty member stands for any.
    struct Link {
        std::vector<Part> parts;
        Nodes nodes{};
        Mark from{}, to{};   // the damage was there at some time between them
        LogPosition entry{}; // it concerns this entry
        Term term{};         // it concerns this term's election
    };

    bool fits(const Link& link, const WrongStep& step) const;
    void followViolation(const WrongStep& step);
    void followEntry(Index index, Mark at);
    void followCrash();
    void followStandstill();

    void tell(Claim claim);
    void tellWrite(const ProbedState* state, Variable variable);
    void tellApplied(const Sighting& applied);
    void tellSnapshot(const NodeId& node);
    void tellElection();
    void tellFollower(const NodeId& follower);

    const Inquiry& m_inquiry;
    const StateHistory& m_history;
    std::vector<Link> m_links;
    std::vector<Claim> m_steps;
    NodeId m_stuck;
};

} // namespace addon::diagnosis
