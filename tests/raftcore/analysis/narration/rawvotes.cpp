// SPDX-License-Identifier: MIT
#include "tests/raftcore/analysis/narration/rawvotes.h"

#include <algorithm>

namespace raft::test {

void RawVotes::decide(const NodeId& node, const VoteDecided& vote)
{
    if (vote.pre) {
        (vote.granted ? preGrants : preDenials)[vote.term].insert({node, vote.candidate});
    } else {
        Voter& voter = terms[vote.term][node];
        (vote.granted ? voter.granted : voter.denied).insert(vote.candidate);
    }
    if (vote.candidate != node) {
        const auto campaign = campaigns.find(vote.candidate);
        if (campaign != campaigns.end() && campaign->second.term == vote.term
            && campaign->second.isPre == vote.pre)
            (vote.granted ? campaign->second.granted : campaign->second.denied).insert(node);
        return;
    }
    campaigns[node] = {vote.term, vote.pre};
    if (vote.pre) {
        ++unwonPreVotes[vote.term];
        return;
    }
    for (const NodeId& other : configurations[node].members()) {
        if (!running.contains(other))
            terms[vote.term][other].wasAway = true;
    }
}

void RawVotes::send(const Packet& packet)
{
    if (const auto* request = std::get_if<RequestVote>(&packet.message); request != nullptr && !request->pre)
        terms[request->term][packet.from].sent.insert(packet.from);
    if (const auto* grant = std::get_if<VoteAccepted>(&packet.message); grant != nullptr && !grant->pre)
        terms[grant->term][packet.from].sent.insert(packet.to);
}

void RawVotes::deliver(const Packet& packet)
{
    if (const auto* request = std::get_if<RequestVote>(&packet.message);
        request != nullptr && !request->pre) {
        terms[request->term][packet.to].wasAsked = true;
        terms[request->term][packet.to].answered.insert(packet.from);
    }
    const auto campaign = campaigns.find(packet.to);
    if (const auto* grant = std::get_if<VoteAccepted>(&packet.message)) {
        if (!grant->pre) {
            terms[grant->term][packet.from].received.insert(packet.to);
            terms[grant->term][packet.to].answered.insert(packet.from);
        }
        if (campaign != campaigns.end() && campaign->second.term == grant->term
            && campaign->second.isPre == grant->pre
            && std::ranges::count(campaign->second.received, packet.from) == 0)
            campaign->second.received.push_back(packet.from);
    }
}

// A vote that never left the node, and that its disk does not have, did not happen.
void RawVotes::restart(const NodeId& node, const trace::Started& started)
{
    running.insert(node);
    for (auto& [term, voters] : terms) {
        const auto own = voters.find(node);
        if (own == voters.end() || term < started.term)
            continue;
        const auto isUndone = [&](const NodeId& candidate) {
            return !own->second.sent.contains(candidate)
                && (term > started.term || started.votedFor != candidate);
        };
        if (std::erase_if(own->second.granted, isUndone) > 0)
            own->second.wasAway = true;
    }
}

void RawVotes::take(const trace::Event& event)
{
    const trace::EventBody& body = event.body;
    if (const auto* vote = std::get_if<VoteDecided>(&body)) {
        decide(event.node, *vote);
    } else if (const auto* role = std::get_if<RoleChanged>(&body)) {
        if (role->to == Role::Leader)
            leaders[role->term].insert(event.node);
        if (role->from == Role::PreCandidate && role->to == Role::Candidate)
            --unwonPreVotes[role->term];
        campaigns.erase(event.node);
    } else if (const auto* sent = std::get_if<trace::PacketSent>(&body)) {
        send(packets[sent->id] = {event.node, sent->to, sent->msg});
    } else if (const auto* copied = std::get_if<trace::PacketDuplicated>(&body)) {
        packets[copied->copy] = packets.at(copied->id);
    } else if (const auto* delivered = std::get_if<trace::PacketDelivered>(&body)) {
        deliver(packets.at(delivered->id));
    } else if (const auto* lost = std::get_if<trace::PacketLost>(&body)) {
        const Packet& packet = packets.at(lost->id);
        const auto* request = std::get_if<RequestVote>(&packet.message);
        if (request != nullptr && !request->pre && lost->cause == LossCause::ReceiverDown)
            terms[request->term][packet.to].wasAway = true;
    } else if (const auto* started = std::get_if<trace::Started>(&body)) {
        restart(event.node, *started);
    } else if (std::holds_alternative<trace::Stopped>(body)) {
        running.erase(event.node);
        campaigns.erase(event.node);
        for (auto& [candidate, campaign] : campaigns) {
            if (!campaign.isPre && !terms[campaign.term][event.node].sent.contains(candidate))
                campaign.granted.erase(event.node); // The crash may undo it.
        }
    } else if (std::holds_alternative<trace::Paused>(body)) {
        running.erase(event.node);
    } else if (std::holds_alternative<trace::Resumed>(body)) {
        running.insert(event.node);
    } else if (const auto* taken = std::get_if<ConfigurationTaken>(&body)) {
        configurations[event.node] = taken->configuration;
    }
}

} // namespace raft::test
