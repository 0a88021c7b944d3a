// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/clients.h"

#include <set>

namespace raft::simulation {

// The assumptions that docs/reference/embedding.md states, by the words with which it begins them.
inline constexpr std::string_view mostFilesAreKept = "Most voters keep their files.";
inline constexpr std::string_view lossIsKnown = "A restored file is declared, or the members know better.";

struct Outcome {
    std::string failure; // the first; empty if there was none
    std::string story;   // what the operator did, and the nodes' logs
    std::string loss;    // the first write that a broken assumption has cost
    std::set<std::string_view> slips;
    Duration duration{};
    std::uint64_t acknowledged = 0, datagrams = 0, fingerprint = 0;
};

// Runs a cluster while faults come and go, makes a few slips, and mends each as the manual or the nodes' messages say.
// After each slip, the healthy majority must serve, and the operator must have been told. After each repair, every
// member must serve.
class Operator {
public:
    // With `only`, every slip of the run is that one.
    static Outcome run(std::uint64_t seed, std::string_view only = {});
    static std::vector<std::string_view> slipNames();

private:
    using Hosts = std::vector<Host*>;
    struct Slip {
        std::string_view name;
        bool (Operator::*make)();  // false if this cluster does not allow it
        bool needsMachine = false; // which a plain log lacks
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
    void foundAgain(); // with new files
    UdpAddress newAddress();
    Host& newJoiner(NodeId id = {});
    void restart(Host& host);
    void deleteFile(Host& host);
    void giveNewFile(Host& host);

    void beginStorm();
    void stir(std::uint64_t storm);
    void endStorm();
    void storm(Duration longest);

    Host* leader() const;
    Host& awaitLeader();
    Hosts allBut(const Host& host) const;
    std::shared_ptr<std::string> order(Host& at, const AdminOrder& order);
    std::string outcome(Host& at, const AdminOrder& order);
    void insist(const Hosts& at, const AdminOrder& order);
    void add(Host& host);
    void remove(Host& host);
    void requireService(const Hosts& at);
    bool isWell(const Host& host) const;
    void requireHealth();

    // advice.cpp
    struct Knowledge {            // what the operator knows, and the nodes do not
        Host* onlyCopy = nullptr; // it alone has the data that the operator wants
        Host* restored = nullptr; // its file is an older copy
        Addresses moved{};
    };
    void mend(const Knowledge& known);
    void followAdvice(const Knowledge& known); // of the messages that are unread
    void skipMessages();
    void followStop(Host& host, const Knowledge& known);
    void followLine(Host& host, const std::string& line, const Knowledge& known);
    void moveFilesAway(Host& host, const Knowledge& known);
    bool startThoseWithFiles();

    // restoreslips.cpp
    std::string writeKeepsake();
    void requireKeepsake(const std::string& key);
    std::string read(Host& at, const std::string& key);
    bool logHas(Host& at, const std::string& value);
    void elect(const Hosts& among, std::size_t times);
    void requireStrangersHarmless(const Hosts& healthy, const Hosts& strangers);
    void growFromOneFounder(std::size_t added);
    bool restoreCluster();
    bool restoreWithoutLostFile();
    bool forceCarelessly();
    bool interruptForce();
    bool forceEmptyLog();
    bool declareRestore();
    bool forgetTooSoon();
    bool breakEverything();
    bool loseOnlyFounder();
    bool moveAddedMembers();

    // newclusterslips.cpp
    void makeFounderOfRestore(Host& host, const File& source);
    void restoreAt(Host& first,
                   const File& source); // All members get new files, and keep their ids and addresses.
    bool restoreAsNewCluster();
    bool drill();
    bool drillByForce();

    // founderslips.cpp
    Host& foundAlone();   // replaces the cluster
    Host& restoreAlone(); // likewise
    void grow(std::size_t added);
    Host& removeAndTell();
    bool rollBackOnlyFounder();
    bool emptyRestoredFounder();
    bool forceRemovedNode();
    bool restoreRemovedNode();
    bool startFoundersInAnyOrder();
    bool startUnknownFounder();

    // historyslips.cpp
    void makeThreeFounders();
    File backUp(Host& host);
    void forceDeliberately(Host& host);
    void forceRestore(Host& source, const File& backup, const Hosts& others);
    bool restoreRepeatedly();
    bool putBackCopyAfterRestore();
    bool leaveForceInScript();
    bool stayAwayForLong();
    bool returnFromLongFork();

    // fileslips.cpp
    bool setUpAgain();
    bool addLoneNode();
    bool loseFile();
    bool loseMostFiles();
    bool forceWrongNode();
    bool restoreBackup();
    bool displaceFile();
    bool displaceOnlyCopy();
    // programslips.cpp
    bool subscribeSlowly();
    bool throwInSubscriber();
    bool throwInMachine();
    // slips.cpp
    bool onlyStorm();
    bool blockLeader();
    bool slowStep();
    void beginSlowness();
    void endSlowness();
    bool slowEveryStep();
    bool slowRequests();
    bool hangDisk();
    bool giveWrongOption();
    bool giveOtherLog();
    bool giveWrongFounders();
    bool reuseId();
    bool replaceMember();
    bool promoteLearner();
    bool removeWrongMember();
    bool mistypeAdd();
    bool delayOrder();
    bool restartAmidEntry();
    // oldfiles.cpp
    bool upgrade();

    World m_world;
    Dice& m_dice;
    Hosts m_members;
    Clients m_clients;
    Outcome m_outcome;
    NodeOptions m_common; // what all nodes share
    bool m_isPlainLog = false;
    int m_cluster = 0;
    std::size_t m_ids = 0;
    quint16 m_ports = 7'000;
    std::uint64_t m_storm = 0; // odd during one
    std::set<Host*> m_crashed; // by the storm, which also restarts them
};

} // namespace raft::simulation
