// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include "raftcore/consensus/result.h"
#include "raftcore/consensus/types.h"

#include <map>
#include <memory>

namespace raft::outside {

struct Lexicon;

enum class Kind : std::uint8_t { Tap, Exec, Etcd };

struct Options {
    Kind kind = Kind::Exec;
    QStringList command;        // program and arguments; empty = "go test" for Tap, and "etcd" for Etcd
    QString directory;          // where the command runs; empty = the current directory
    std::size_t nodes = 3;      // a lab's tests choose their own number
    Duration delay{}, jitter{}; // added to every link
    std::uint64_t seed = 0;     // of the network's faults; 0 = random
    std::map<QString, QString> fields; // the program's name for a field or message → its name in Figure 2
    std::shared_ptr<const Lexicon>
        lexicon; // Tap: what a rehearsal has learned; null before one, and in real time

    bool isVirtual = false;     // Tap: in virtual time, from `seed`, where Go and the lab allow it
    bool play = false;          // Tap: keep one cluster running instead of running tests
    std::uint64_t attempts = 1; // Tap: repeat the command until it fails, at most this often
    bool untilFailure = false;  // Tap: stop after the first test that fails or violates a property
    bool onlyBuilds = false;    // Tap: the command compiles the tests, and runs none

    bool isExam = false;               // a Pilot gives the commands
    QString title;                     // of its cluster, if not the program's name
    std::uint64_t snapshotEntries = 0; // Tap: the service takes a snapshot at each multiple of this index

    bool hasDisks = false;               // Exec: the nodes persist their state, so they can be killed
    std::uint64_t requestsPerSecond = 5; // Exec: random reads, writes and compare-and-sets
    Duration startTimeout{10'000'000};   // how long a node may take to come up
    std::uint64_t firstNode = 1;         // Exec: the nodes are n1, n2 and so on, or n0, n1 and so on
};

} // namespace raft::outside
