<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: CC0-1.0 -->
<component type="desktop-application">
  <id>io.github.raftarium.Raftarium</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT AND GPL-3.0-only</project_license>
  <name>Raftarium</name>
  <summary>Watch, break and understand a real Raft cluster</summary>
  <summary xml:lang="de">Einen echten Raft-Cluster beobachten, stören und verstehen</summary>
  <summary xml:lang="zh-CN">观察、破坏并理解一个真实的 Raft 集群</summary>
  <developer_name>The Raftarium authors</developer_name>
  <description>
    <p>Raftarium is a tool for learning and teaching the Raft consensus algorithm. It runs a real cluster, in which each node has its own UDP socket and disk, and shows every vote, log entry and message.</p>
    <p>Append entries, kill the leader or partition the network. Then rewind and ask why the cluster behaved as it did.</p>
    <ul>
      <li>Elections and log replication in slow motion</li>
      <li>Guided lessons with questions, and a presenter mode</li>
      <li>Network, node, clock and disk faults</li>
      <li>A monitor that checks Raft's safety properties after every event</li>
      <li>Recordings that you can replay, fork and export</li>
    </ul>
  </description>
  <launchable type="desktop-id">io.github.raftarium.Raftarium.desktop</launchable>
  <categories>
    <category>Education</category>
    <category>Science</category>
    <category>ComputerScience</category>
  </categories>
  <keywords>
    <keyword>raft</keyword>
    <keyword>consensus</keyword>
    <keyword>distributed systems</keyword>
  </keywords>
  <provides>
    <binary>raftarium</binary>
    <binary>raftarium-cli</binary>
    <mediatype>application/x-raftlog</mediatype>
    <mediatype>application/x-raftlog-compressed</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.10.0" date="2027-01-09"/>
    <release version="0.9.0" date="2027-01-04"/>
    <release version="0.8.0" date="2027-01-02"/>
    <release version="0.7.0" date="2027-01-01"/>
    <release version="0.6.0" date="2026-12-28"/>
    <release version="0.5.0" date="2026-12-27"/>
    <release version="0.4.0" date="2026-12-26"/>
    <release version="0.3.0" date="2026-12-25"/>
    <release version="0.2.0" date="2026-12-25"/>
    <release version="0.1.0" date="2026-11-23" type="development"/>
  </releases>
</component>
