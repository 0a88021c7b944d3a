<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: MIT -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-raftlog">
    <comment>Recording of a Raft cluster</comment>
    <comment xml:lang="de">Aufzeichnung eines Raft-Clusters</comment>
    <comment xml:lang="zh_CN">Raft 集群的运行记录</comment>
    <sub-class-of type="text/plain"/>
    <magic priority="60">
      <match type="string" offset="0" value="{&quot;raftlog&quot;:"/>
    </magic>
    <glob pattern="*.raftlog"/>
  </mime-type>
  <mime-type type="application/x-raftlog-compressed">
    <comment>Recording of a Raft cluster (compressed)</comment>
    <comment xml:lang="de">Aufzeichnung eines Raft-Clusters (komprimiert)</comment>
    <comment xml:lang="zh_CN">Raft 集群的运行记录（已压缩）</comment>
    <sub-class-of type="application/gzip"/>
    <glob pattern="*.raftlog.gz"/>
    <glob pattern="*.raftrun"/>
  </mime-type>
</mime-info>
