# SPDX-License-Identifier: MIT
raftarium_library(raftcore_network
  ENGINE
    coin.cpp linkconditions.cpp network.cpp networkhand.cpp packetrule.cpp
  SOURCES
    hostnames.cpp udpport.cpp udpswitch.cpp
  LINK raftcore_consensus raftcore_wire Qt6::Core Qt6::Network)
