// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>

namespace raft::simulation {

std::vector<Operator::Slip> Operator::slips()
{
    return {{"storm", &Operator::onlyStorm},
            {"set-up-again", &Operator::setUpAgain},
            {"lone-node", &Operator::addLoneNode},
            {"lost-file", &Operator::loseFile},
            {"most-files-lost", &Operator::loseMostFiles},
            {"wrong-recovery", &Operator::forceWrongNode},
            {"backup", &Operator::restoreBackup},
            {"displaced-file", &Operator::displaceFile},
            {"displaced-only-copy", &Operator::displaceOnlyCopy},
            {"empty-founders", &Operator::startFoundersInAnyOrder},
            {"unknown-founder", &Operator::startUnknownFounder},
            {"slow-subscriber", &Operator::subscribeSlowly},
            {"throwing-subscriber", &Operator::throwInSubscriber},
            {"throwing-machine", &Operator::throwInMachine, true},
            {"unknown-loss", &Operator::forgetTooSoon},
            {"restore", &Operator::restoreCluster},
            {"restore-without-option", &Operator::restoreWithoutLostFile},
            {"careless-force", &Operator::forceCarelessly},
            {"interrupted-force", &Operator::interruptForce},
            {"empty-force", &Operator::forceEmptyLog},
            {"declared-restore", &Operator::declareRestore},
            {"new-cluster", &Operator::restoreAsNewCluster},
            {"drill", &Operator::drill},
            {"forced-drill", &Operator::drillByForce},
            {"repeated-restores", &Operator::restoreRepeatedly},
            {"copy-after-restore", &Operator::putBackCopyAfterRestore},
            {"leftover-force", &Operator::leaveForceInScript},
            {"long-absence", &Operator::stayAwayForLong},
            {"long-fork", &Operator::returnFromLongFork},
            {"slow-requests", &Operator::slowRequests, true},
            {"anything", &Operator::breakEverything},
            {"only-founder", &Operator::loseOnlyFounder},
            {"old-founder", &Operator::rollBackOnlyFounder},
            {"emptied-founder", &Operator::emptyRestoredFounder},
            {"removed-force", &Operator::forceRemovedNode},
            {"removed-source", &Operator::restoreRemovedNode},
            {"new-addresses", &Operator::moveAddedMembers},
            {"slow-leader", &Operator::slowEveryStep, true},
            {"hanging-disk", &Operator::hangDisk},
            {"blocked-leader", &Operator::blockLeader, true},
            {"slow-step", &Operator::slowStep, true},
            {"wrong-option", &Operator::giveWrongOption},
            {"other-log", &Operator::giveOtherLog},
            {"wrong-founders", &Operator::giveWrongFounders},
            {"reused-id", &Operator::reuseId},
            {"replacement", &Operator::replaceMember},
            {"learner", &Operator::promoteLearner},
            {"wrong-removal", &Operator::removeWrongMember},
            {"mistyped-add", &Operator::mistypeAdd},
            {"late-order", &Operator::delayOrder},
            {"large-entry", &Operator::restartAmidEntry},
            {"upgrade", &Operator::upgrade, true}};
}

std::vector<std::string_view> Operator::slipNames()
{
    std::vector<std::string_view> names;
    for (const Slip& slip : slips())
        names.push_back(slip.name);
    return names;
}

Operator::Operator(std::uint64_t seed)
    : m_world(seed)
    , m_dice(m_world.dice)
    , m_clients(m_world, m_members, [this](const std::string& text) { fail(text); })
{
    m_common.key = m_dice.oneIn(8) ? "key" : "";
    m_common.datagramSize = m_dice.pick(std::array<std::size_t, 3>{0, 1'024, 1'200});
    m_common.snapshotEntries = m_dice.pick(std::array<std::uint64_t, 3>{7, 60, 10'000});
    m_common.keptEntries = m_dice.below(2) * 20;
    m_common.maxStall = m_dice.between(1s, 2s);
    using enum PlainList::Keeps;
    const auto keeps = m_dice.pick(std::array{Nothing, Nothing, EverythingAsStore, Everything, Everything});
    m_world.hasOwnMachine = keeps == Nothing;
    m_world.foundsAsBefore = keeps == EverythingAsStore || m_dice.oneIn(4);
    m_isPlainLog = keeps == Everything;
    m_common.plainLog = m_isPlainLog && m_world.foundsAsBefore; // Most plain logs have the default options.
    m_world.hidesPacking = seed % 8 == 0;
    m_world.allowsTrims = m_dice.oneIn(2);
    m_clients.beginLog(keeps);
}

Outcome Operator::run(std::uint64_t seed, std::string_view only)
{
    Operator person(seed);
    Outcome& outcome = person.m_outcome;
    try {
        person.play(only);
    } catch (const Ended&) {
        person.note("The run ends here.");
    }
    person.m_clients.judge();
    for (const Host& host : person.m_world.hosts)
        outcome.story +=
            host.log + (host.failure ? host.id().toString() + " stopped: " + *host.failure + '\n' : "");
    outcome.loss = person.m_clients.firstLoss();
    outcome.duration = person.m_world.now();
    outcome.acknowledged = person.m_clients.acknowledged();
    outcome.datagrams = person.m_world.datagrams;
    outcome.fingerprint = person.m_world.fingerprint;
    return std::move(outcome);
}

void Operator::play(std::string_view only)
{
    for (std::size_t left = m_dice.pick(std::array<std::size_t, 6>{2, 3, 3, 3, 4, 5}); left > 0; --left)
        m_members.push_back(&newJoiner());
    found();
    beginStorm();
    for (Host* host : m_members) {
        m_world.start(*host);
        m_world.run(m_dice.between(0ms, 200ms));
    }
    endStorm();
    requireHealth();

    for (int made = 0, tries = 0; made < 3 && tries < 20; ++tries) {
        const Slip slip = m_dice.pick(slips());
        if (!only.empty() && slip.name != only) {
            --tries;
            continue;
        }
        if (slip.needsMachine && m_isPlainLog)
            continue;
        note("Slip: " + std::string(slip.name));
        skipMessages();
        if (!(this->*slip.make)())
            continue;
        ++made;
        m_outcome.slips.insert(slip.name);
        requireHealth();
    }
    const auto hasIdentity = [this](const Host* host) {
        return !host->status().identity.empty()
            && host->status().identity == m_members.front()->status().identity;
    };
    await([&] { return std::ranges::all_of(m_members, hasIdentity); }, "the members have no common identity");
    requireService(m_members);
    m_clients.setBusy(false);
    m_clients.readAll(*m_dice.pick(m_members));
}

// ---------------------------------------------------------------- judging

void Operator::note(const std::string& text)
{
    m_outcome.story += std::to_string(m_world.now().count() / 1'000) + " ms " + text + '\n';
}

void Operator::fail(const std::string& text)
{
    if (!m_outcome.failure.empty())
        return;
    m_outcome.failure = text;
    note("FAILED: " + text);
    for (const Host* host : m_members) {
        const NodeStatus status = host->status();
        note(host->id().toString() + ": " + (status.isRunning ? std::string(toString(status.role)) : "down")
             + (status.isRecovering ? ", recovering" : "") + ", term " + std::to_string(status.term.value())
             + ", log " + std::to_string(status.firstIndex.value()) + " to "
             + std::to_string(status.lastIndex.value()) + ", commit "
             + std::to_string(status.commitIndex.value()) + ", " + std::to_string(status.members.size())
             + " members, identity " + status.identity);
    }
}

void Operator::require(bool holds, const std::string& otherwise)
{
    if (!holds)
        fail(otherwise);
    if (!m_outcome.failure.empty())
        throw Ended();
}

void Operator::await(const std::function<bool()>& holds, const std::string& otherwise, Duration limit)
{
    require(m_world.runUntil(holds, limit), otherwise);
}

void Operator::awaitLine(const Hosts& at, std::string_view part)
{
    const auto hasLine = [part](const Host* host) { return host->log.find(part) != std::string::npos; };
    await([&] { return std::ranges::any_of(at, hasLine); },
          "no line in the log says '" + std::string(part) + "'");
}

// A write may meet the end of a fault, so it is tried a few times.
void Operator::requireService(const Hosts& at)
{
    for (Host* host : at) {
        std::shared_ptr<std::string> written;
        const auto isServed = [&] {
            if (!written || (!written->empty() && *written != "ok"))
                written = m_clients.write(*host);
            return *written == "ok";
        };
        await(isServed, host->id().toString() + " does not serve");
    }
}

bool Operator::isWell(const Host& host) const
{
    const NodeStatus status = host.status();
    const auto isVoter = [&](const Host* member) {
        return status.members.contains(member->id()) && status.members.at(member->id()).isVoter;
    };
    return status.isRunning && !status.isRecovering && status.members.size() == m_members.size()
        && std::ranges::all_of(m_members, isVoter);
}

void Operator::requireHealth()
{
    requireService(m_members);
    await(
        [this] { return std::ranges::all_of(m_members, [this](const Host* host) { return isWell(*host); }); },
        "a member is not back in service");
    // Late packets die out, and the members learn what they must know of each other for the next slip.
    m_world.run(m_dice.between(1100ms, 2200ms));
}

// ---------------------------------------------------------------- nodes

UdpAddress Operator::newAddress()
{
    return {QHostAddress::LocalHost, ++m_ports};
}

Host& Operator::newJoiner(NodeId id)
{
    NodeOptions options = m_common;
    options.id = id.isEmpty() ? NodeId::numbered(++m_ids) : id;
    options.joins = true;
    if (m_dice.oneIn(4))
        options.snapshotEntries = 20;
    for (const Host* member : m_members)
        options.members[member->id()] = member->address();
    options.members[options.id] = newAddress();
    return m_world.addHost(std::move(options), m_cluster);
}

// Gives the members the options of a new cluster, except for those that have a file.
void Operator::found()
{
    ++m_cluster;
    Addresses founders;
    for (const Host* member : m_members)
        founders[member->id()] = member->address();
    for (Host* member : m_members) {
        if (member->file)
            continue;
        member->options.members = founders;
        member->options.joins = member->options.lostFile = member->wasAdded = false;
        member->cluster = m_cluster;
    }
}

void Operator::foundAgain()
{
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_world.run(2s); // for late packets of the old cluster
    for (Host* host : m_members)
        host->file.reset();
    found();
    for (Host* host : m_members)
        m_world.start(*host);
}

void Operator::restart(Host& host)
{
    m_world.kill(host);
    m_world.start(host);
}

// The file knew which members have moved. As the manual says, the options must say that now.
void Operator::deleteFile(Host& host)
{
    m_world.kill(host);
    host.file.reset();
    for (const Host* member : m_members) {
        if (host.options.members.contains(member->id()))
            host.options.members[member->id()] = member->address();
    }
}

void Operator::giveNewFile(Host& host)
{
    note(host.id().toString() + " starts with a new file and lostFile.");
    deleteFile(host);
    host.options.lostFile = true;
    m_world.start(host);
}

Host* Operator::leader() const
{
    Host* found = nullptr;
    for (Host* host : m_members) {
        if (host->status().role == Role::Leader
            && (found == nullptr || host->status().term > found->status().term))
            found = host;
    }
    return found;
}

Host& Operator::awaitLeader()
{
    await([this] { return leader() != nullptr; }, "there is no leader");
    return *leader();
}

Operator::Hosts Operator::allBut(const Host& host) const
{
    Hosts others = m_members;
    std::erase(others, &host);
    return others;
}

// ---------------------------------------------------------------- admin requests

std::shared_ptr<std::string> Operator::order(Host& at, const AdminOrder& order)
{
    auto result = std::make_shared<std::string>();
    const std::string text = '\'' + adminText(order) + "' at " + at.id().toString();
    note(text);
    m_world.administer(at, order, [this, result, text](const Answer& answer) {
        *result = outcomeOf(answer);
        note(text + ": " + *result);
    });
    return result;
}

std::string Operator::outcome(Host& at, const AdminOrder& order)
{
    const auto result = this->order(at, order);
    await([&] { return !result->empty(); }, "an admin request got no answer");
    return *result;
}

void Operator::insist(const Hosts& at, const AdminOrder& order)
{
    for (int tries = 1; outcome(*m_dice.pick(at), order) != "ok"; ++tries) {
        require(tries < 5, '\'' + adminText(order) + "' does not succeed");
        m_world.run(300ms);
    }
}

void Operator::add(Host& host)
{
    Hosts connected = m_members;
    std::erase_if(connected, [](const Host* member) { return member->side != 0; });
    insist(connected, client::AddMember{host.id(), host.address()});
    m_members.push_back(&host);
    host.wasAdded = true;
}

void Operator::remove(Host& host)
{
    std::erase(m_members, &host);
    Hosts connected = m_members;
    std::erase_if(connected, [](const Host* member) { return member->side != 0; });
    insist(connected, client::RemoveMember{host.id()});
    if (m_dice.oneIn(2)) {
        awaitLine({&host}, "has been removed");
        require(outcome(host, client::RemoveMember{connected.front()->id()}).starts_with("bad-members"),
                "a removed node takes orders");
    }
    m_world.kill(host);
}

// ---------------------------------------------------------------- faults

void Operator::beginStorm()
{
    const auto rarely = [this](std::size_t oneIn) { return m_dice.oneIn(2) ? oneIn + m_dice.below(30) : 0; };
    m_world.weather = {rarely(4), rarely(5), rarely(10), m_dice.between(1ms, 40ms), m_dice.oneIn(2)};
    stir(++m_storm);
}

void Operator::stir(std::uint64_t storm)
{
    if (storm != m_storm)
        return;
    m_world.at(m_world.now() + m_dice.between(1ms, 400ms), [this, storm] { stir(storm); });
    Host& host = leader() != nullptr && m_dice.oneIn(3) ? *leader() : *m_dice.pick(m_members);
    const std::size_t fault = m_dice.below(6);
    if (m_crashed.erase(&host) > 0) {
        m_world.start(host);
    } else if (fault < 2 && host.process && !host.failure) {
        if (m_dice.oneIn(4))
            m_world.shutDown(host);
        m_world.kill(host);
        if (fault == 0)
            m_crashed.insert(&host);
        else
            m_world.start(host);
    } else if (fault == 2) {
        for (Host* each : m_members)
            each->side = static_cast<int>(m_dice.below(2));
    } else if (fault == 3) {
        m_world.pause(host, m_dice.between(10ms, 600ms));
    } else if (fault == 4) {
        host.nextStall = m_dice.between(10ms, 600ms);
    }
}

void Operator::endStorm()
{
    ++m_storm;
    m_world.weather = {};
    for (Host& host : m_world.hosts) {
        host.side = 0;
        host.nextStall = {};
        if (m_crashed.erase(&host) > 0)
            m_world.start(host);
    }
}

void Operator::storm(Duration longest)
{
    beginStorm();
    m_world.run(m_dice.between(0ms, longest));
    endStorm();
}

} // namespace raft::simulation
