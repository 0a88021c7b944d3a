# SPDX-License-Identifier: MIT
raftarium_library(raftcore_network
  SOURCES
    coin.cpp coin.h
    hostnames.cpp
    linkconditions.cpp linkconditions.h
    network.cpp network.h
    networkhand.cpp
    packetrule.cpp packetrule.h
    udpport.cpp udpport.h
    udpswitch.cpp udpswitch.h
  LINK raftcore_consensus raftcore_wire Qt6::Core Qt6::Network)
