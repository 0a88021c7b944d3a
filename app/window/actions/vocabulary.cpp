// SPDX-License-Identifier: MIT
// The words by which the palette finds commands, besides their titles.
#include "app/window/actions/palette.h"
#include "ui/actions/palettequery.h"

#include <QCoreApplication>

namespace app {

namespace {

// Words that can replace each other anywhere. A translation lists single words of its language with the same meaning,
// and the English words keep working.
constexpr const char* synonymGroups[] = {
    QT_TRANSLATE_NOOP("app::synonyms", "node server peer replica machine host instance process"),
    QT_TRANSLATE_NOOP("app::synonyms", "leader leadership primary master"),
    QT_TRANSLATE_NOOP("app::synonyms",
                      "kill crash terminate shutdown destroy die sigkill murder nuke death poweroff"),
    QT_TRANSLATE_NOOP("app::synonyms", "restart reboot revive resurrect respawn relaunch"),
    QT_TRANSLATE_NOOP("app::synonyms", "pause suspend"),
    QT_TRANSLATE_NOOP("app::synonyms", "resume unpause"),
    QT_TRANSLATE_NOOP("app::synonyms", "freeze frozen hang hung stall stuck"),
    QT_TRANSLATE_NOOP("app::synonyms", "fail failure"),
    QT_TRANSLATE_NOOP("app::synonyms", "isolate isolation quarantine detach"),
    QT_TRANSLATE_NOOP("app::synonyms", "partition"),
    QT_TRANSLATE_NOOP("app::synonyms", "cut sever block unlink snip"),
    QT_TRANSLATE_NOOP("app::synonyms", "heal repair fix mend cure"),
    QT_TRANSLATE_NOOP("app::synonyms", "link connection cable wire channel"),
    QT_TRANSLATE_NOOP("app::synonyms", "packet message rpc datagram msg"),
    QT_TRANSLATE_NOOP("app::synonyms", "delay latency lag laggy late"),
    QT_TRANSLATE_NOOP("app::synonyms", "loss lose lost discard"),
    QT_TRANSLATE_NOOP("app::synonyms", "duplicate duplication dup dupe"),
    QT_TRANSLATE_NOOP("app::synonyms", "reorder shuffle scramble misorder"),
    QT_TRANSLATE_NOOP("app::synonyms", "corrupt corruption damage garble mangle tamper"),
    QT_TRANSLATE_NOOP("app::synonyms", "disk storage drive ssd disc wal"),
    QT_TRANSLATE_NOOP("app::synonyms", "wipe erase purge"),
    QT_TRANSLATE_NOOP("app::synonyms", "slow sluggish slowdown"),
    QT_TRANSLATE_NOOP("app::synonyms", "clock"),
    QT_TRANSLATE_NOOP("app::synonyms", "election"),
    QT_TRANSLATE_NOOP("app::synonyms", "remove delete eject expel"),
    QT_TRANSLATE_NOOP("app::synonyms", "cancel abort"),
    QT_TRANSLATE_NOOP("app::synonyms", "persist persistent persistence durable durability"),
    QT_TRANSLATE_NOOP("app::synonyms", "lesson scenario example demo exercise"),
    QT_TRANSLATE_NOOP("app::synonyms", "figure fig"),
    QT_TRANSLATE_NOOP("app::synonyms", "picture image screenshot"),
    QT_TRANSLATE_NOOP("app::synonyms", "video film movie animation"),
    QT_TRANSLATE_NOOP("app::synonyms", "panel dock pane tab"),
    QT_TRANSLATE_NOOP("app::synonyms", "search find"),
    QT_TRANSLATE_NOOP("app::synonyms", "back previous prev backward"),
    QT_TRANSLATE_NOOP("app::synonyms", "max maximum longest"),
    QT_TRANSLATE_NOOP("app::synonyms", "min minimum shortest"),
    QT_TRANSLATE_NOOP("app::synonyms", "quit exit"),
};

// Commas separate phrases, and "|" separates the alternatives for one word. Word order and endings do not matter.
// A node's name counts as the word "node".
constexpr std::pair<const char*, const char*> phrasesById[] = {
    {"cluster.new",
     "new, create|reset|restart|fresh|start cluster, start over|again, cluster size, number|count node, "
     "seed, lab, new lab|run|simulation, reset, live udp, 3|5|7|three|five|seven node, new 3|5|7 node "
     "cluster, restart|reset simulation, random seed"},
    {"cluster.scenarios", "lesson, gallery, lesson list|gallery|browse, load|play lesson, quiz, teach"},
    {"scenario.end", "quit|stop|leave|close lesson"},
    {"cluster.experiments", "benchmark|sweep|measure, run experiment|benchmark, figure 16"},
    {"cluster.open", "open|load|import, open|load|import|replay file|trace|recording|raftlog"},
    {"cluster.save", "save|backup, save state|session|disk"},
    {"cluster.record", "record|raftlog, save|start|export recording|trace|raftlog, save|record run"},
    {"cluster.exportPicture",
     "export, picture|png|svg|pdf|print, export|save picture|png|svg|pdf|diagram|chart"},
    {"cluster.exportFilm", "video|gif|mp4|webm, export|save|record video|gif|mp4|webm"},
    {"cluster.exportTranscript",
     "transcript|markdown, export|save transcript|markdown|text|narration|events|log"},
    {"cluster.saveScenario", "export|save|create lesson"},
    {"export.etcd-tla", "tla|etcd|ndjson, export tla|etcd|ndjson"},
    {"export.history",
     "jepsen|porcupine|knossos|linearizability, export jepsen|porcupine|history|json|jsonl"},
    {"export.shiviz", "vector clock"},
    {"export.chrome-trace", "perfetto|chrome, export perfetto|chrome"},
    {"export.mermaid", "export sequence diagram"},
    {"export.plantuml", "uml, export plant uml"},
    {"export.csv", "spreadsheet|excel, export spreadsheet|excel|table|data"},
    {"export.pcapng", "wireshark|pcap|tcpdump, export wireshark|pcap|packet, packet capture"},
    {"cluster.append",
     "write|propose|put|submit|request|replicate, append|add|new|write|propose|send|submit "
     "entry|command|value|request|write|data|key, client request|write|command, append|add|new log entry, "
     "set key|value, insert|store|commit|replicate entry|value|data|command, append log"},
    {"cluster.appendStream",
     "stream|workload|traffic|stress, generate|client|start|write load|traffic|workload|stream, "
     "load|stress test, continuous|many writes|requests, append|request|write rate, flood|spam, "
     "auto|automatic append|write"},
    {"cluster.killLeader",
     "kill|stop|fail|down leader, failover, shut|bring down leader, off leader, offline|loss|dead|outage "
     "leader"},
    {"cluster.forceRecovery",
     "force new cluster, accept loss, accept data loss, disaster|unsafe recovery, recover quorum|cluster"},
    {"cluster.rules.figure-2", "figure 2, paper|basic|plain|vanilla rules|raft, rule set, ruleset"},
    {"cluster.rules.production", "production, default|production|etcd|reset rules"},
    {"cluster.quit", "close window|program|app"},
    {"members.addNode",
     "add|new|create|join|spawn|another node|member|follower, join|grow|expand, scale up|out, more|extra "
     "node, add new node|member, bigger|larger cluster"},
    {"members.abortChange", "cancel change|reconfiguration"},
    {"members.abortTransfer", "cancel transfer"},
    {"node.append", "append|write|propose|request|send node"},
    {"node.kill",
     "kill, stop|fail|down|off|offline|halt node, shut|bring|power down|off, power loss|failure|outage, "
     "dead|outage|disable|loss|break node, panic|oom"},
    {"node.start",
     "restart, start|recover|up|online|boot node, bring back|up, power on, turn on node, restart "
     "dead|killed node, recover|restart|start killed|dead|failed|stopped|down node, enable node, come "
     "back, recovery"},
    {"node.pause",
     "pause|freeze|sleep node, freeze|sigstop|gc, gc|process pause, garbage collection, stop world, long "
     "gc|pause, unresponsive|sleep"},
    {"node.resume", "resume|continue node, wake|unfreeze|thaw|sigcont, wake up"},
    {"node.timeOut",
     "election|campaign|elect|reelect, start|new|force|trigger|call election|vote, timeout node, time out,"
     " expire|fire timer|timeout, force|trigger timeout, force|trigger election timeout, make|become "
     "candidate, request vote, hold|run|begin election, leader election, elect new leader, re "
     "elect|election, vote, expire|fire election timer|timeout, candidate node"},
    {"node.isolate",
     "isolate|disconnect|unplug|unreachable|blackhole|isolation|firewall, cut node, cut off, pull|unplug "
     "cable, node off network, drop|cut all traffic|packet|link node"},
    {"node.deaf", "deaf|deafen, cut|drop incoming|inbound|ingress, drop incoming|inbound packet"},
    {"node.mute", "mute|silence, cut|drop outgoing|outbound|egress, drop outgoing|outbound packet"},
    {"node.slowDisk",
     "fsync|disk, slow|delay disk|fsync|write|io|sync|flush, slower|degraded|throttle|speed disk, slow i o"},
    {"node.slow",
     "slow|overload|busy node|cpu, straggler|cpu|overload, gray|grey failure, processing delay, "
     "slower|degraded node"},
    {"node.holdTimer", "hold|freeze|stop|pause timer, freeze|stop|pause election timer, prevent election"},
    {"node.pinTimeout", "pin|next timeout"},
    {"node.fastClock", "drift, fast|faster|drift|rate|speed clock, time drift"},
    {"node.slowClock", "slow|slower clock"},
    {"node.skewClock",
     "skew|ntp|clock, clock|time skew|offset|jump|shift|ahead|wrong, desync|unsync|behind clock, clock out"
     " sync"},
    {"node.stallDisk", "freeze|pause|block disk|fsync|io|write"},
    {"node.loseWrites", "loss write, loss unsynced|unflushed write|data"},
    {"node.tearWrites", "torn|tear|partial write"},
    {"node.fullDisk", "full disk, enospc, no|out space, no|out disk space, no space left"},
    {"node.brokenDisk", "broken|fail|error|kill|bad|fault disk, io|write|fsync error|fail, i o error, eio"},
    {"node.rot", "rot|bitrot, bit|disk rot, corrupt log|data|database"},
    {"node.lyingDisk", "lying|lie|fake|skip disk|fsync"},
    {"node.rollBack", "rollback, roll back, rollback|revert disk, restore backup, restore old backup"},
    {"node.wipe",
     "wipe|amnesia, wipe|loss|remove|replace|clear|reset|format disk|data, wipe state|log, forget "
     "state|everything, loss state|log, empty|new disk"},
    {"node.heal", "heal node"},
    {"node.inspect", "node details|state|info|status, votedfor|nextindex|matchindex"},
    {"node.select", "node"},
    {"node.why", "why|explain node"},
    {"node.transfer",
     "transfer|handover|handoff|abdicate|resign|stepdown|timeoutnow, "
     "transfer|move|change|make|new|switch|elect|promote leader, hand over, hand over leader, step down, "
     "leader step down, hand|pass|swap|depose|demote leader, hand off, become leader"},
    {"node.makeVoter", "promote, promote learner, add voter"},
    {"node.makeLearner",
     "demote|observer|nonvoter, add learner|observer, non voter|voting, non voting member"},
    {"node.remove",
     "remove node|member|voter, decommission|evict|kick|shrink|retire, scale down, leave cluster, drop "
     "member|node, kick out, fewer|less node"},
    {"node.snapshot",
     "snapshot|compact|compaction|checkpoint, compact|compaction|trim|truncate log, create snapshot"},
    {"faults.partition",
     "split|netsplit|separate|divide, split brain, create|new partition, split group|two, "
     "break|outage|fail network"},
    {"faults.preset.isolateLeader", "isolate|disconnect|partition|cut leader, cut off leader"},
    {"faults.preset.halves", "half|halves, split|partition half|halves|two"},
    {"faults.preset.minorityWithLeader", "minority, minority leader|partition"},
    {"faults.preset.bridge", "bridge, bridge|partial partition"},
    {"faults.healAll",
     "heal|recover, heal|restore|recover everything|all|network|cluster, heal|clear|remove|reset|stop|undo"
     " faults, reset network, back normal, healthy, clear everything|all"},
    {"network.cut",
     "cut, break|disconnect|kill|fail|drop|remove|down link, disconnect node, "
     "asymmetric|unidirectional|oneway partition|link|cut, one way partition|link|cut, cut "
     "traffic|packet|communication, link outage|broken, disable link"},
    {"network.flap", "flap|intermittent, flaky|intermittent|unstable link, repeat fault|cut"},
    {"network.hold", "hold, freeze|pause link"},
    {"network.restore",
     "reconnect|connect|restore|release|uncut|rejoin|unblock|unisolate|unpartition, heal|reconnect|release"
     " link, heal node, plug back, link up, enable link, unmute|relink|reattach|merge, undo|merge "
     "partition, stop|heal|end|cancel flap, stop|heal|end flap link"},
    {"network.delay",
     "delay|rtt|ping|wan, delay packet|link, slow network|link|packet, slow down network|link, round trip "
     "time, slower packet|network|link, propagation|transit|long delay|time, delay traffic"},
    {"network.jitter", "variance, random|variable|variation|variance delay, link|packet jitter"},
    {"network.offset", "extra|additional|offset delay"},
    {"network.loss",
     "loss|lossy|drop, loss|drop packet|rate|probability, drop|loss packet rate, "
     "unreliable|lossy|flaky|bad network, lossy|loss|unreliable link, drop|loss traffic, random|randomly "
     "drop|loss packet, packetloss|omission"},
    {"network.burst", "burst|bursty, bursty loss, burst packet loss, gilbert elliott"},
    {"network.duplicate",
     "duplicate, double|repeat packet, duplicate rate, send|deliver twice, copy|resend|replay packet"},
    {"network.reorder", "reorder, out order, out order packet|delivery"},
    {"network.corrupt", "corrupt|checksum|bitflip, bit flip|error"},
    {"network.rate", "bandwidth|throttle|congestion, limit rate|throughput, throttle link|bandwidth"},
    {"network.rule",
     "filter packet, drop|delay|cut heartbeat|appendentries|requestvote|vote|reply|ack, drop|delay "
     "append entries, drop next packet"},
    {"packets.manual", "manual, manual delivery, hold all packet|link"},
    {"breakpoints.add", "breakpoint, break point"},
    {"run.play", "run|start|resume|continue|go, run|start|resume|continue simulation|time"},
    {"run.pause", "stop|halt, pause|stop|freeze simulation|time|run|everything|playback, play pause"},
    {"run.step", "next, single step, next|step event|forward"},
    {"run.stepBack", "back, back event|time, time travel"},
    {"run.playBackwards", "reverse, play reverse"},
    {"run.toStart", "rewind|beginning|replay, jump|rewind|back start|beginning, go to start"},
    {"run.toEnd", "now|live|present|end|latest, jump|back|skip end|now|live|present"},
    {"run.slower", "slow down, decrease|reduce|half|lower speed, slow|slower simulation|playback|time"},
    {"run.faster", "speed up, increase|double speed, fast forward, accelerate, faster simulation|playback"},
    {"run.speed", "playback|simulation speed|rate, time scale"},
    {"run.teachingSpeed", "slow motion, slowmo, default|reset speed"},
    {"run.trueSpeed", "realtime|1x, normal|real|true speed"},
    {"run.fullSpeed", "max|full speed, fastest|turbo"},
    {"run.untilLeader", "run until leader"},
    {"run.untilCommit", "run until commit"},
    {"run.stepViolation", "violation|safety|invariant, safety violation|check|monitor"},
    {"run.stepMessage", "step packet"},
    {"run.stepElection", "skip|jump next election"},
    {"view.dock.packets", "inspect packet, packet list|inspector"},
    {"view.dock.rules", "rule book|list, rulebook"},
    {"view.dock.inspector", "details|properties"},
    {"view.zoomOut", "zoom out"},
    {"view.workspace.faults", "faults workspace"},
    {"time.fork", "fork|branch, new|create branch, fork run|timeline"},
    {"time.whatIf", "whatif|counterfactual"},
    {"time.compare", "compare|diff, compare|diff runs|branches"},
    {"time.bookmark", "bookmark|mark"},
    {"view.searchEvents", "search, search|filter events"},
    {"view.goToIndex", "goto|jump|search index|entry"},
    {"view.why",
     "why|explain|diagnose, why no|not leader|committed|election, root cause, why "
     "stuck|blocked|uncommitted, what happened|wrong, who|which leader"},
    {"view.fullScreen", "fullscreen|maximize"},
    {"view.preferences",
     "settings|options|theme|language|font|appearance|accessibility, font|text "
     "size|larger|bigger|smaller, reduced motion"},
    {"view.presenter", "presentation|projector|lecture|slideshow"},
    {"view.zoomIn", "zoom, zoom in"},
    {"view.fit", "fit, reset|fit zoom, fit window|screen"},
    {"view.resetLayout", "default|restore layout, reset panels|window"},
    {"view.heartbeats", "hide|show heartbeats"},
    {"view.workspace.learn", "learn, workspace"},
    {"view.workspace.analyze", "analyze|analyse|analysis"},
    {"view.dock.faults", "link matrix, active|list faults, chaos"},
    {"view.dock.members", "membership|configuration|reconfigure|reconfiguration, member|config change"},
    {"view.dock.tuning", "timers"},
    {"view.dock.logs", "log entries, commit index"},
    {"view.dock.legend", "colors|colours|symbols"},
    {"view.dock.events", "event log|list, narration, history"},
    {"view.dock.charts", "graph|plot|metrics|statistics|stats|throughput, delay|throughput chart|graph"},
    {"view.dock.clients",
     "read|get|query, read|get value|key, linearizable|client|lease read, retry request"},
    {"view.dock.state", "state machine, key value, key value store, kv|keys, kv store"},
    {"view.dock.page", "paper|summary|cheatsheet|pseudocode|algorithm, cheat sheet"},
    {"view.dock.spacetime", "diagram|lamport, sequence|lamport|spacetime diagram, space time diagram"},
    {"view.dock.time", "timeline"},
    {"help.whatIsThis", "help|docs|documentation"},
    {"help.shortcuts", "shortcuts|hotkeys|keybindings|keyboard|keys, key bindings"},
    {"help.about", "about|version|license"},
    {"help.tour",
     "tour|tutorial|intro|guide|walkthrough, first steps, getting started, restart|start tour|tutorial"},
    {"theme.dark", "dark|night"},
    {"theme.light", "light"},
    {"tuning.electionTimeout", "timeout, election timer, timeout range, longer|shorter election timeout"},
    {"tuning.heartbeat",
     "heartbeat|keepalive, heartbeat rate|period|frequency|timeout|timer|faster|slower, heart beat"},
    {"tuning.maxInflightMessages", "inflight|pipeline, max inflight, flow control, window|batch size"},
    {"tuning.maxUncommittedBytes", "backpressure, back pressure"},
    {"tuning.snapshotEntries", "snapshot|compaction threshold|interval|frequency|count|every"},
    {"tuning.keptEntries", "trailing|keep|retain entries|logs"},
    {"rule.preVote", "pre vote"},
    {"rule.checkQuorum", "check quorum, quorum"},
    {"rule.leaderStickiness", "sticky|stickiness, sticky|stickiness leader"},
    {"rule.stepDownOnHigherTerm", "step down higher term"},
    {"rule.randomTimeouts", "random|randomized|fixed timeouts, random|randomized election timeouts"},
    {"rule.oneVoteATerm", "one vote per term, double|twice vote"},
    {"rule.durableVote", "persist vote|term|votedfor"},
    {"rule.electionRestriction", "election restriction, up to date log|check, leader completeness"},
    {"rule.countVotersOnce", "count each voter once"},
    {"rule.strictMajority", "majority, strict majority, quorum size"},
    {"rule.timerOnlyForGoodReason", "restricted timer resets, timer reset"},
    {"rule.noOpAtTermStart", "noop, no op, no op entry, noop|blank|empty entry"},
    {"rule.fastBacktracking", "backtracking, fast|log backtracking|backup, conflict term|index|hint"},
    {"rule.saveCommitIndex", "persist commit index"},
    {"rule.logMatchingCheck", "consistency check, log matching, prevlogindex|prevlogterm"},
    {"rule.truncateOnConflictOnly", "truncate|truncation, truncate only conflict"},
    {"rule.commitWithinMatch", "commit only matched entries"},
    {"rule.answerWhatWasAsked", "acknowledge only matched entries"},
    {"rule.durableEntries", "persist, persist entries|log"},
    {"rule.ownDiskCounts", "leader counts itself after fsync, own disk"},
    {"rule.commitOwnTermOnly",
     "commit only current term entries, commit rule|restriction, commit old|previous term"},
    {"rule.ignoreStaleReplies", "stale replies|responses"},
    {"rule.jointConsensus", "joint, joint consensus"},
    {"rule.oneChangeAtATime", "one change at a time"},
    {"rule.ownTermBeforeChange", "commit before membership change"},
    {"rule.catchUpFirst", "catch up, catch up new nodes, catchup"},
    {"rule.confirmReads", "readindex, read index, confirm leadership reads"},
    {"rule.ownTermBeforeReads", "commit before reads"},
    {"rule.leaseWithinTimeout", "lease, leader lease, lease within election timeout"},
    {"rule.sessions",
     "client sessions, deduplication|dedup|idempotent, exactly once, deduplicate request|command"},
    {"rule.snapshotNeedsDisk", "persist snapshots"},
};

} // namespace

void addVocabulary(ui::PaletteCatalog& catalog)
{
    for (const char* group : synonymGroups)
        catalog.synonyms << ui::searchWords(QString::fromLatin1(group));
    for (const char* group : synonymGroups) { // second, so that no English word changes its meaning
        const QString english = QString::fromLatin1(group),
                      translated = QCoreApplication::translate("app::synonyms", group);
        if (translated != english)
            catalog.synonyms << QStringList{english.section(u' ', 0, 0)} + ui::searchWords(translated);
    }
    for (const auto& [id, phrases] : phrasesById) {
        if (ui::PaletteCommand* entry = catalog.find(QString::fromLatin1(id)))
            entry->phrases += QString::fromLatin1(phrases).split(QStringLiteral(", "));
    }
}

QStringList idsInVocabulary()
{
    QStringList ids;
    for (const auto& each : phrasesById)
        ids << QString::fromLatin1(each.first);
    return ids;
}

} // namespace app
