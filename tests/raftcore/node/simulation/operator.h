// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/clients.h"

#include <set>

namespace raft::simulation {

// The assumptions that docs/embedding.md states, by the words with which it begins them.
inline constexpr std::string_view mostFilesAreKept = "Most voters keep their files.";
inline constexpr std::string_view lossIsKnown =
    "A lost or restored file is declared, or the members know better.";

struct Outcome {
    std::string failure; // the first; empty if there was none
    std::string story;   // what the operator did, and the nodes' logs
    // After this one was broken, the run promised nothing more. What went wrong then is no `failure`.
    std::string_view brokenAssumption;
    std::string excused;
    std::set<std::string_view> slips;
    Duration duration{};
    std::uint64_t acknowledged = 0, datagrams = 0, fingerprint = 0;
};

// Runs a cluster while faults come and go, makes a few slips, and mends each as the manual says. After each slip, the
// healthy majority must serve, and the operator must have been told. After each repair, every member must serve.
class Operator {
public:
    // With `only`, every slip of the run is that one.
    static Outcome run(std::uint64_t seed, std::string_view only = {});
    static std::vector<std::string_view> slipNames();

private:
    using Hosts = std::vector<Host*>;
    struct Slip {
        std::string_view name;
        bool (Operator::*make)(); // false if this cluster does not allow it
    };
    struct Ended { }; // thrown after a failure

    explicit Operator(std::uint64_t seed);
    static std::vector<Slip> slips();
    void play(std::string_view only);

    // operator.cpp: the means
    void note(const std::string& text);
    void fail(const std::string& text);
    void require(bool holds, const std::string& otherwise);
    void await(const std::function<bool()>& holds, const std::string& otherwise, Duration limit = 10s);
    void awaitLine(const Hosts& at, std::string_view part);
    void found();
    UdpAddress newAddress();
    Host& newJoiner(NodeId id = {});
    void restart(Host& host);
    void deleteFile(Host& host);
    void giveNewFile(Host& host);
    void upgradeAll();

    void beginStorm();
    void stir(std::uint64_t storm);
    void endStorm();
    void storm(Duration longest);

    Host* leader() const;
    Host& awaitLeader();
    Hosts allBut(const Host& host) const;
    bool allAre(Release atLeast) const;
    std::shared_ptr<std::string> order(Host& at, const AdminOrder& order);
    std::string outcome(Host& at, const AdminOrder& order);
    void insist(const Hosts& at, const AdminOrder& order);
    void add(Host& host);
    void remove(Host& host);
    void requireService(const Hosts& at);
    void requireHealth();

    // fileslips.cpp
    bool setUpAgain();
    bool addLoneNode();
    bool loseFile();
    bool loseMostFiles();
    bool forceWrongNode();
    bool restoreBackup();
    bool forgetTooSoon();
    // slips.cpp
    bool onlyStorm();
    bool blockLeader();
    bool slowStep();
    bool giveWrongOption();
    bool giveWrongFounders();
    bool reuseId();
    bool replaceMember();
    bool removeWrongMember();
    bool mistypeAdd();
    bool delayOrder();
    bool restartAmidEntry();
    bool upgradeOne();

    World m_world;
    Dice& m_dice;
    Hosts m_members;
    Clients m_clients;
    Outcome m_outcome;
    NodeOptions m_common; // what all nodes share
    int m_cluster = 0;
    std::size_t m_ids = 0;
    quint16 m_ports = 7'000;
    std::uint64_t m_storm = 0; // odd during one
    std::set<Host*> m_crashed; // by the storm, which also restarts them
};

} // namespace raft::simulation
