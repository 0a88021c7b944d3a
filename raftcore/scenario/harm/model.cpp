// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/model.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>
#include <cassert>

namespace raft {

namespace {

// The added constant keeps every value from being a fixed point, which would merge different states.
template <class... Values>
harm::Hash mixed(harm::Hash hash, Values... values)
{
    const auto add = [&hash](harm::Hash value) {
        hash = ((hash ^ value) * 0x9e37'79b9'7f4a'7c15U) + 0xc2b2'ae3d'27d4'eb4fU;
        hash ^= hash >> 29U;
    };
    (add(static_cast<harm::Hash>(values)), ...);
    return hash;
}

harm::Hash mixedTerms(harm::Hash hash, const harm::Terms& terms)
{
    for (const std::uint32_t term : terms)
        hash = mixed(hash, term);
    return mixed(hash, terms.size());
}

std::size_t placeOfNode(const NodeId& id)
{
    return static_cast<std::size_t>(id.view()[1] - '1');
}

std::uint32_t signedTermOf(const Entry& entry)
{
    return static_cast<std::uint32_t>(entry.term.value() + (entry.serial * harm::Model::signatureUnit));
}

harm::Terms termsOfLog(const Log& log)
{
    harm::Terms terms;
    for (Index index(1); index <= log.lastIndex(); index = index.next())
        terms.push_back(signedTermOf(*log.at(index)));
    return terms;
}

} // namespace

// Hashes all that decides what a node does in later moves. That leaves out clocks and the numbers of writes.
struct RaftDigest {
    static Log& logOf(Raft& raft) { return raft.m_log; }

    // It fills in the hashes by which the search merges states, and returns one that also has the heartbeat rounds.
    static harm::Hash fill(const harm::Model::Node& node, harm::Model::Digest& digest)
    {
        std::array<harm::Hash, harm::maxNodes> known{};
        const Raft& raft = node.raft;
        const Durability& disk = raft.m_durability;
        digest.own = mixed(mixedTerms(mixedTerms(1, node.log), termsOfLog(node.disk.log)),
                           raft.currentTerm().value(), raft.commitIndex().value(), raft.role(),
                           node.isStalled, node.disk.currentTerm.value(), node.disk.commitIndex.value(),
                           raft.durableIndex().value(), disk.isDurable(disk.ofTermAndVote()));
        if (raft.hasDeletedCommitted())
            digest.own = mixedTerms(digest.own, node.applied);
        harm::Hash exact = mixed(digest.own, raft.id().hash());
        for (const NodeId& id : raft.configuration().voters) {
            harm::Hash about = mixed(2, raft.votedFor() == id, node.disk.votedFor == id);
            if (const auto* candidate = std::get_if<Candidate>(&raft.m_role))
                about = mixed(about, candidate->answerOf(id) == true, candidate->answerOf(id) == false);
            known.at(placeOfNode(id)) = about;
        }
        if (const auto* leader = std::get_if<Leader>(&raft.m_role)) {
            for (const Progress& each : leader->progress) {
                harm::Hash& about = known.at(placeOfNode(each.peer));
                about = mixed(about, each.next.value(), each.match.value(), each.state, each.inflight.size());
                exact = mixed(exact, leader->round, each.matchedIn, each.sentUpTo.value(), each.probeSent);
                if (!leader->reads.empty())
                    exact = mixed(exact, leader->reads.size(), each.ackedRound);
                for (const Inflight& sent : each.inflight)
                    exact = mixed(exact, sent.prev.value(), sent.last.value(), sent.round);
            }
        }
        for (std::size_t place = 0; place < known.size(); ++place) {
            digest.about.at(place) = static_cast<std::uint32_t>(known.at(place));
            exact = mixed(exact, known.at(place));
        }
        return exact;
    }
};

namespace harm {

namespace {

// The inputs that are no packets. Any move but a late message gives the input with the number of its kind.
constexpr Id writeFinishes = static_cast<Id>(Kind::LateMessage);
constexpr Id firstPacket = static_cast<Id>(Kind::Read) + 1;

bool takesOffice(const Model::Node& before, const Model::Node& after)
{
    return after.raft.role() == Role::Leader
        && (before.raft.role() != Role::Leader || before.raft.currentTerm() != after.raft.currentTerm());
}

Terms appliedAfter(const Model::Node& before, const Effects& effects)
{
    Terms applied = before.raft.hasDeletedCommitted() ? before.applied : before.log;
    applied.resize(static_cast<std::size_t>(before.raft.lastApplied().value()));
    for (const Effect& effect : effects) {
        if (const auto* apply = std::get_if<Apply>(&effect))
            applied.push_back(signedTermOf(*apply->entry));
    }
    return applied;
}

std::size_t commonLength(const Terms& one, const Terms& other)
{
    return static_cast<std::size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
}

} // namespace

Model::Model(std::size_t size, const RuleBook& rules, Writes writes)
    : m_size(size)
    , m_writes(writes)
    , m_packets(firstPacket)
{
    assert(size >= 1 && size <= maxNodes);
    m_options.rules = rules;
    for (std::size_t place = 0; place < size; ++place)
        m_options.bootstrap.voters.push_back(NodeId::numbered(place + 1));
    for (std::size_t place = 0; place < size; ++place) {
        Node node = startedFrom({}, place);
        m_start.nodes.at(place) = idOf(node);
    }
    m_start.past = idOf(Past());
}

PackedMove Model::lateMove(Id packet) const
{
    const Packet& late = m_packets[packet];
    return {Kind::LateMessage, static_cast<std::uint8_t>(late.to),
            static_cast<std::uint8_t>((1U << late.from) | (1U << late.to)), packet};
}

bool Model::allows(const World& world, Kind kind, std::size_t node) const
{
    if (kind == Kind::Election)
        return !leads(world, node);
    if (kind == Kind::Write || kind == Kind::Heartbeat)
        return leads(world, node);
    return kind != Kind::StallDisk || !nodeAt(world, node).isStalled;
}

// In each instant of a Lab, first the packets arrive, and then the writes that they have caused finish.
const Model::Played& Model::play(World& world, const PackedMove& move)
{
    m_played.incident.reset();
    m_played.sent.clear();
    m_played.hasAnsweredRead = false;
    m_played.trips = move.kind == Kind::LateMessage ? 1 : 0;
    give(world, move.node, move.kind == Kind::LateMessage ? move.packet : static_cast<Id>(move.kind));
    for (std::size_t delivered = 0;; ++m_played.trips) {
        for (std::size_t finished = 0;
             finished != m_writers.size();) // A finished write can cause another one.
            give(world, m_writers[finished++], writeFinishes);
        m_writers.clear();
        const std::size_t inFlight = m_played.sent.size();
        if (delivered == inFlight)
            return m_played;
        for (; delivered < inFlight; ++delivered) {
            const Id id = m_played.sent[delivered];
            if (move.reaches(m_packets[id].to))
                give(world, m_packets[id].to, id);
        }
    }
}

void Model::give(World& world, std::size_t place, Id input)
{
    const Id before = world.nodes.at(place);
    const auto known = std::ranges::lower_bound(m_steps[before], input, {}, &Step::input);
    const Step step =
        known != m_steps[before].end() && known->input == input ? *known : computeStep(before, place, input);
    world.nodes.at(place) = step.next;
    m_played.sent.append_range(std::span(m_sentInSteps).subspan(step.firstSent, step.sent));
    for (unsigned i = 0; i < step.writes; ++i)
        m_writers.push_back(place);
    m_played.hasAnsweredRead = m_played.hasAnsweredRead || step.answersRead;
    if (!step.needsCheck)
        return;
    const auto [checked, isNew] = m_checked.try_emplace(mixed(5, world.past, before, step.next));
    if (isNew) {
        const bool hasWon = takesOffice(m_nodes[before], m_nodes[step.next]);
        const std::size_t deleted = lastDeleted(world, place, m_nodes[before]);
        const std::optional<Incident> ofLeader = hasWon ? checkLeader(world, place) : std::nullopt;
        const std::optional<Incident> ofLog = checkLog(world, place, m_nodes[before]);
        checked->second = {world.past, ofLeader ? ofLeader : ofLog, deleted};
    }
    world.past = checked->second.past;
    if (!m_played.incident)
        m_played.incident = checked->second.incident;
    if (const std::size_t index = checked->second.deleted;
        !m_played.incident && index != 0 && canVanish(world, index))
        m_played.incident = {check::RealHarm::EntryDeleted, place, 0, index,
                             nodeAt(world, place).raft.currentTerm().value()};
}

// ------------------------------------------------------------ one node

Model::Node Model::startedFrom(const Restored& disk, std::size_t place) const
{
    RaftOptions options = m_options;
    options.id = NodeId::numbered(place + 1);
    Node node{Raft(options, disk, {}), disk};
    Effects ignored;
    node.raft.start(Time(), ignored);
    return node;
}

Input Model::inputOf(Id input, const Raft& raft) const
{
    if (input >= firstPacket)
        return Receive{NodeId::numbered(m_packets[input].from + 1), m_packets[input].message};
    if (input == writeFinishes)
        return WriteFinished{raft.lastDurable().next()};
    if (input == static_cast<Id>(Kind::Read))
        return Read{1};
    if (input == static_cast<Id>(Kind::Write)) {
        ForwardedEntry entry;
        entry.serial = m_writes == Writes::Signed ? placeOfNode(raft.id()) + 1 : 0;
        return Propose{{Proposal{1, {entry}, {}, {}}}};
    }
    return TimerExpired{input == static_cast<Id>(Kind::Election) ? Timer::Election : Timer::Heartbeat};
}

Model::Step Model::computeStep(Id state, std::size_t place, Id input)
{
    Step step{.input = input, .firstSent = static_cast<std::uint32_t>(m_sentInSteps.size())};
    const Node& before = m_nodes[state];
    const bool restarts = input == static_cast<Id>(Kind::Restart);
    Node node = restarts ? startedFrom(before.disk, place) : before;
    Effects effects;
    if (input == static_cast<Id>(Kind::StallDisk))
        node.isStalled = true;
    else if (!restarts)
        node.raft.step(Time(), inputOf(input, node.raft), effects);
    if (node.raft.hasDeletedCommitted())
        node.applied = appliedAfter(before, effects);
    for (const Effect& effect : effects) {
        if (const auto* send = std::get_if<Send>(&effect))
            m_sentInSteps.push_back(idOf(place, *send));
        if (const auto* write = std::get_if<Persist>(&effect); write != nullptr && !node.isStalled) {
            takeWrite(node.disk, *write);
            ++step.writes;
        }
        step.needsCheck = step.needsCheck || holdsAny<CommitAdvanced, LogTruncated>(effect);
        step.answersRead = step.answersRead || std::holds_alternative<ReadReady>(effect);
    }
    step.sent = static_cast<std::uint16_t>(m_sentInSteps.size() - step.firstSent);
    step.next = idOf(node);
    step.needsCheck = step.needsCheck || takesOffice(before, m_nodes[step.next]);
    m_steps[state].insert(std::ranges::lower_bound(m_steps[state], input, {}, &Step::input), step);
    ++m_stepsComputed;
    return step;
}

// ------------------------------------------------------------ harm

// These follow the safety monitor, which must confirm what the search finds.
std::optional<Incident> Model::checkLeader(World& world, std::size_t place)
{
    const Node& node = nodeAt(world, place);
    const std::uint64_t term = node.raft.currentTerm().value();
    Past past = m_pasts[world.past];
    const std::size_t first = past.leaders.try_emplace(term, place).first->second;
    const std::size_t held = commonLength(past.committed, node.log);
    const bool lacksEntry =
        std::any_of(past.committedIn.begin() + static_cast<std::ptrdiff_t>(held), past.committedIn.end(),
                    [term](std::uint32_t in) { return in < term; });
    world.past = idOf(std::move(past));
    if (first != place)
        return Incident{check::RealHarm::TwoLeaders, place, first, 0, term};
    if (lacksEntry)
        return Incident{check::RealHarm::LeaderLacksEntry, place, 0, held + 1, term};
    return std::nullopt;
}

std::optional<Incident> Model::checkLog(World& world, std::size_t place, const Node& before)
{
    const Node& node = nodeAt(world, place);
    const Past& known = m_pasts[world.past];
    const std::uint64_t term = node.raft.currentTerm().value();
    const std::size_t held = commonLength(known.committed, node.log);
    if (node.raft.commitIndex() == before.raft.commitIndex())
        return std::nullopt;
    const auto commit = static_cast<std::size_t>(node.raft.commitIndex().value());
    if (held < std::min(commit, known.committed.size()))
        return Incident{check::RealHarm::TwoCommands, place, 0, held + 1, term};
    if (commit > known.committed.size()) {
        Past past = known;
        past.committed.assign(node.log.begin(), node.log.begin() + static_cast<std::ptrdiff_t>(commit));
        past.committedIn.resize(commit, static_cast<std::uint32_t>(term));
        world.past = idOf(std::move(past));
    }
    return std::nullopt;
}

std::size_t Model::lastDeleted(const World& world, std::size_t place, const Node& before) const
{
    const Node& node = nodeAt(world, place);
    const Past& known = m_pasts[world.past];
    const std::size_t held = commonLength(known.committed, node.log);
    const std::size_t heldBefore = commonLength(known.committed, before.log);
    // In a correct Raft too, the leader of an earlier term may overwrite a spare copy.
    return held < heldBefore && known.committedIn[held] <= node.raft.currentTerm().value() ? heldBefore : 0;
}

// The best log among the nodes that lack the entry gets the votes of all of them.
bool Model::canVanish(const World& world, std::size_t index) const
{
    std::size_t lacking = 0;
    for (std::size_t place = 0; place < m_size; ++place)
        lacking += commonLength(committed(world), nodeAt(world, place).log) < index ? 1U : 0U;
    const std::size_t votes = m_options.rules.votesToWin();
    return lacking >= (votes != 0 ? fixedQuorum(votes) : majorityOf)(m_size);
}

// ------------------------------------------------------------ ids and hashes

Id Model::idOf(Node& node)
{
    const auto next = static_cast<Id>(m_nodes.size());
    node.log = termsOfLog(node.raft.log());
    Digest digest{.leads = node.raft.role() == Role::Leader};
    // The hash does not cover the replies that wait for a write, so a node that is writing is never merged.
    const bool isWriting = !node.isStalled && node.raft.lastDurable() < node.raft.lastWrite();
    const Id id = isWriting ? next : m_ids.try_emplace(RaftDigest::fill(node, digest), next).first->second;
    if (id != next)
        return id;
    for (Log* log : {&RaftDigest::logOf(node.raft), &node.disk.log})
        *log = m_logs.try_emplace(termsOfLog(*log), *log).first->second;
    m_nodes.push_back(node); // A copy has no spare capacity.
    m_digests.push_back(digest);
    m_steps.emplace_back();
    return id;
}

Id Model::idOf(std::size_t from, const Send& send)
{
    Hash content = mixed(3, send.message.index(), termOf(send.message).value());
    std::uint64_t round = 0;
    if (const auto* request = std::get_if<RequestVote>(&send.message)) {
        content = mixed(content, request->lastLogIndex.value(), request->lastLogTerm.value());
    } else if (const auto* accepted = std::get_if<EntriesAccepted>(&send.message)) {
        content = mixed(content, accepted->prevLogIndex.value(), accepted->matchIndex.value());
        round = accepted->round;
    } else if (const auto* rejected = std::get_if<EntriesRejected>(&send.message)) {
        content = mixed(content, rejected->prevLogIndex.value(), rejected->conflictIndex.value(),
                        rejected->conflictTerm.value());
        round = rejected->round;
    } else if (const auto* append = std::get_if<AppendEntries>(&send.message)) {
        content = mixed(content, append->prevLogIndex.value(), append->prevLogTerm.value(),
                        append->leaderCommit.value());
        for (const EntryPtr& entry : append->entries)
            content = mixed(content, signedTermOf(*entry));
        round = append->round;
    }
    const std::size_t to = placeOfNode(send.to);
    const auto [known, isNew] =
        m_ids.try_emplace(mixed(content, round, from, to), static_cast<Id>(m_packets.size()));
    if (isNew)
        m_packets.push_back({send.message, from, to, content});
    return known->second;
}

Id Model::idOf(Past past)
{
    past.ofCommits = mixedTerms(mixedTerms(4, past.committed), past.committedIn);
    past.ofTermsLed = {};
    Hash exact = past.ofCommits;
    for (const auto& [term, leader] : past.leaders) {
        past.ofTermsLed.at(leader) = mixed(past.ofTermsLed.at(leader), term);
        exact = mixed(exact, term, leader);
    }
    const auto [known, isNew] = m_ids.try_emplace(exact, static_cast<Id>(m_pasts.size()));
    if (isNew)
        m_pasts.push_back(std::move(past));
    return known->second;
}

// It renames the nodes in the order of their own hashes.
Hash Model::hashOf(const World& world, Id kept) const
{
    const Past& past = m_pasts[world.past];
    const Packet& late = m_packets[kept];
    std::array<std::pair<Hash, std::size_t>, maxNodes> places{};
    const std::span order = std::span(places).first(m_size);
    for (std::size_t place = 0; place < m_size; ++place) {
        const Digest& node = m_digests[world.nodes.at(place)];
        order[place] = {mixed(node.own, node.about.at(place), past.ofTermsLed.at(place),
                              kept != 0 && late.from == place, kept != 0 && late.to == place),
                        place};
    }
    std::ranges::sort(order);
    Hash hash = mixed(past.ofCommits, late.content);
    for (const auto& [own, place] : order) {
        const Digest& node = m_digests[world.nodes.at(place)];
        hash = mixed(hash, own);
        for (const auto& other : order)
            hash = mixed(hash, node.about.at(other.second));
    }
    return hash;
}

} // namespace harm

} // namespace raft
