// SPDX-License-Identifier: MIT
#include "raftcore/cluster/packets/linkfaultcheck.h"

#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/cluster/packets/packetrules.h"
#include "raftcore/network/network.h"
#include "raftcore/text/text.h"

#include <algorithm>
#include <ranges>

namespace raft::cluster {

namespace {

struct Tr {
    RAFT_TR_CONTEXT(Cluster)
};

// Collects the first thing that is wrong.
class Check {
public:
    Check(const std::vector<NodeId>& nodes, Time now) : m_nodes(nodes), m_now(now) {}
    Result<Ok> result() const { return m_error ? Result<Ok>(*m_error) : Result<Ok>(Ok{}); }

    void operator()(const trace::fault::Partition& of)
    {
        for (const std::vector<NodeId>& group : of.groups)
            nodes(group);
    }
    void operator()(const trace::fault::Burst& of)
    {
        links(of);
        for (const std::uint64_t ppm : {of.enterPpm, of.leavePpm, of.ppm})
            probability(ppm);
        require(of.enterPpm > 0, Tr::tr("The probability that a burst starts must be greater than 0%."));
    }
    void operator()(const trace::fault::Delay& of)
    {
        links(of);
        delay(of.delay);
        delay(of.jitter);
    }
    void operator()(const trace::fault::Reorder& of)
    {
        links(of);
        probability(of.ppm);
        overtaking(of.packets, of.atMost);
    }
    void operator()(const trace::fault::Rate& of)
    {
        links(of);
        number(of.perSecond, 1, Tr::tr("A rate limit must be between 1 and %1 packets per second."));
        number(of.burst, 1, Tr::tr("The burst size must be between 1 and %1 packets."));
        number(of.queue, 0, Tr::tr("The queue length must be between 0 and %1 packets."));
    }
    void operator()(const trace::fault::PacketRule& of)
    {
        links(of);
        probability(of.ppm);
        for (const std::string& type : of.types) {
            if (kindsOf(type))
                continue;
            const Text message = Tr::tr("“%1” is not a message type: expected one of %2.").arg(Text(type), knownTypes());
            fail(Error{withSuggestion(message.toStdString(), type, {packetTypes().begin(), packetTypes().end()})});
        }
        require(of.until == Time{} || (of.until > of.since && of.until > m_now),
                Tr::tr("The packet rule would end before it begins."));
        if (of.deed == trace::PacketDeed::Delay)
            require(of.delay > Duration::zero(), Tr::tr("The delay of a packet rule must be greater than 0."));
        if (of.deed == trace::PacketDeed::Delay)
            delay(of.delay);
        if (of.deed == trace::PacketDeed::Reorder)
            overtaking(of.packets, of.delay);
        if (of.deed == trace::PacketDeed::Duplicate)
            require(of.packets >= 1 && of.packets <= Network::mostCopies,
                    Tr::tr("A packet rule can make between 1 and %1 duplicates.").arg(Network::mostCopies));
    }
    template <class Other>
    void operator()([[maybe_unused]] const Other& of)
    {
        if constexpr (requires { of.from; })
            links(of);
        else
            fail(text::notAWorldFault());
        if constexpr (requires { of.ppm; })
            probability(of.ppm);
        if constexpr (requires { of.delay; })
            delay(of.delay);
    }

private:
    void fail(Error why)
    {
        if (!m_error)
            m_error = std::move(why);
    }
    void require(bool isFair, const Text& otherwise)
    {
        if (!isFair)
            fail(Error{otherwise});
    }
    void probability(std::uint64_t ppm)
    {
        if (ppm > 1'000'000)
            fail(text::badProbability());
    }
    void delay(Duration delay)
    {
        require(delay >= Duration::zero() && delay <= LinkConditions::longestDelay,
                Tr::tr("A delay must be between 0 and one hour."));
    }
    void number(std::uint64_t value, std::uint64_t least, const Text& otherwise)
    {
        require(value >= least && value <= RateLimit::most, otherwise.arg(RateLimit::most));
    }
    void overtaking(std::uint64_t packets, Duration atMost)
    {
        require(packets >= 1 && packets <= Network::mostPassing,
                Tr::tr("A packet can be overtaken by 1 to %1 packets.").arg(Network::mostPassing));
        require(atMost > Duration::zero(), Tr::tr("The maximum wait of a reordered packet must be greater than 0."));
        delay(atMost);
    }
    void nodes(const std::vector<NodeId>& named)
    {
        for (const NodeId& id : named) {
            if (!std::ranges::contains(m_nodes, id))
                fail(text::unknownNode(id));
        }
    }
    template <class LinkFault>
    void links(const LinkFault& of)
    {
        nodes(of.from);
        nodes(of.to);
        if (of.from.size() == 1 && of.from == of.to)
            fail(text::sameNode(of.from.front()));
    }
    static Text knownTypes()
    {
        const auto names = packetTypes() | std::ranges::to<TextList>();
        return Text::join(names, ", ");
    }

    const std::vector<NodeId>& m_nodes;
    Time m_now;
    std::optional<Error> m_error;
};

} // namespace

Result<Ok> checkLinkFault(const trace::Fault& fault, const std::vector<NodeId>& nodes, Time now)
{
    Check check(nodes, now);
    visitSealed([&check](const auto& of) { check(of); }, fault);
    return check.result();
}

} // namespace raft::cluster
