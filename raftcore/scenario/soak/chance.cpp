// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/chance.h"

#include <algorithm>
#include <map>

namespace raft::soak {

namespace command = cluster::command;
namespace fault = trace::fault;
using trace::PacketDeed;

namespace {

struct Hit { // a packet that chance chose
    Time sent{};
    NodeId from, to;
    MessageKind kind{};
    std::uint64_t copies = 0;
    Duration wait{}; // at most, while others pass it
};

class Witness final : public cluster::EventObserver {
public:
    Witness(PacketDeed deed, std::vector<Hit>& hits) : m_deed(deed), m_hits(hits) {}
    void begin(const trace::Header&) override {}
    void observe(const trace::Event& event, std::vector<trace::EventBody>&) override
    {
        if (const auto* sent = std::get_if<trace::PacketSent>(&event.body)) {
            m_flying[sent->id.number] = Hit{event.t, event.node, sent->to, kindOf(sent->msg), 0, {}};
        } else if (const auto* lost = std::get_if<trace::PacketLost>(&event.body)) {
            if (m_deed == PacketDeed::Drop ? lost->cause == LossCause::Loss : m_deed == PacketDeed::Corrupt && lost->cause == LossCause::Corrupt)
                note(lost->id);
            m_flying.erase(lost->id.number);
        } else if (const auto* copied = std::get_if<trace::PacketDuplicated>(&event.body)) {
            if (m_deed == PacketDeed::Duplicate)
                note(copied->id);
        } else if (const auto* due = std::get_if<trace::PacketDue>(&event.body)) {
            const bool letsOthersPass = due->where == PacketPlace::Gate && due->at; // a held one has no time
            if (m_deed == PacketDeed::Reorder && letsOthersPass && due->id.copies == 0)
                note(due->id, *due->at - event.t);
        } else if (const auto* delivered = std::get_if<trace::PacketDelivered>(&event.body)) {
            m_flying.erase(delivered->id.number);
        }
    }

private:
    void note(const PacketId& id, Duration wait = {})
    {
        const auto found = m_flying.find(id.number);
        if (found == m_flying.end())
            return; // a copy, whose original has ended
        found->second.wait = wait;
        if (++found->second.copies > 1)
            ++m_hits.back().copies; // the copies of a packet are made at once
        else
            m_hits.push_back(found->second);
    }

    PacketDeed m_deed;
    std::vector<Hit>& m_hits;
    std::map<std::uint64_t, Hit> m_flying;
};

class DrawWitness final : public cluster::EventObserver {
public:
    explicit DrawWitness(std::vector<Operation>& pins) : m_pins(pins) {}
    void begin(const trace::Header&) override {}
    void observe(const trace::Event& event, std::vector<trace::EventBody>&) override
    {
        const auto* drawn = std::get_if<RandomDrawn>(&event.body);
        if (drawn == nullptr)
            return;
        Time& free = m_free[event.node]; // a pin counts for the next draw: it comes behind the one before
        const command::PinTimeout pin{event.node, Duration(static_cast<std::int64_t>(drawn->value))};
        if (free <= event.t)
            m_pins.push_back(Operation{free, Time{}, pin, {}});
        free = event.t + Duration(1);
    }

private:
    std::vector<Operation>& m_pins;
    std::map<NodeId, Time> m_free;
};

} // namespace

std::optional<PacketDeed> chanceOf(const Operation& operation)
{
    const auto* inflict = std::get_if<command::Inflict>(&operation.deed);
    if (inflict == nullptr)
        return std::nullopt;
    if (std::holds_alternative<fault::Loss>(inflict->fault) || std::holds_alternative<fault::Burst>(inflict->fault))
        return PacketDeed::Drop;
    if (std::holds_alternative<fault::Duplicate>(inflict->fault))
        return PacketDeed::Duplicate;
    if (std::holds_alternative<fault::Reorder>(inflict->fault))
        return PacketDeed::Reorder;
    return std::holds_alternative<fault::Corrupt>(inflict->fault) ? std::optional(PacketDeed::Corrupt) : std::nullopt;
}

std::vector<Operation> packetsHit(const Case& of, PacketDeed deed, const Goal* goal)
{
    std::vector<Hit> hits;
    std::vector<std::unique_ptr<cluster::EventObserver>> witness;
    witness.push_back(std::make_unique<Witness>(deed, hits));
    run(of, goal, std::move(witness));
    std::uint64_t passing = 1; // each that waited
    for (const Operation& operation : of.operations) {
        const auto* inflict = std::get_if<command::Inflict>(&operation.deed);
        if (const auto* reorder = inflict ? std::get_if<fault::Reorder>(&inflict->fault) : nullptr)
            passing = std::max(passing, reorder->packets);
    }
    std::vector<Operation> operations;
    for (const Hit& hit : hits) {
        if (hit.sent >= of.length)
            continue;
        fault::PacketRule rule;
        rule.from = {hit.from};
        rule.to = {hit.to};
        rule.types = {std::string(toString(hit.kind))};
        rule.count = 1;
        rule.until = hit.sent + Duration(1); // this packet or none
        rule.deed = deed;
        rule.packets = deed == PacketDeed::Reorder ? passing : hit.copies;
        rule.delay = hit.wait;
        operations.push_back(Operation{hit.sent, Time{}, command::Inflict{std::move(rule)}, {}});
    }
    return operations;
}

std::vector<Operation> timeoutsDrawn(const Case& of, const Goal* goal)
{
    std::vector<Operation> pins;
    std::vector<std::unique_ptr<cluster::EventObserver>> witness;
    witness.push_back(std::make_unique<DrawWitness>(pins));
    run(of, goal, std::move(witness));
    std::erase_if(pins, [&of](const Operation& pin) { return pin.begin >= of.length; });
    return pins;
}

} // namespace raft::soak
