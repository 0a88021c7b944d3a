// SPDX-License-Identifier: MIT
// The words by which the palette finds commands, besides their titles.
#include "app/window/actions/palette.h"
#include "app/window/common/extensions.h"
#include "app/window/common/verbplaces.h"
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
// A node's name counts as the word "node". Faults and cluster commands have their phrases in their Verb.
constexpr std::pair<const char*, const char*> phrasesById[] = {
    {"cluster.new",
     "new, create|reset|restart|fresh|start cluster, start over|again, cluster size, number|count node, "
     "seed, lab, new lab|run|simulation, reset, live udp, 3|5|7|three|five|seven node, new 3|5|7 node "
     "cluster, restart|reset simulation, random seed"},
    {"cluster.dataCenters",
     "datacenter|datacentre|region|zone|site|continent|topology, data centre, add|edit|new region|zone|site, "
     "availability zone, multi region"},
    {"node.bounce", "bounce, power cycle, restart running"},
    {"cluster.fromLogs",
     "position, paste|enter|type|edit log, set up position|log, exam question, can occur, who can win"},
    {"cluster.findHarm", "break it, find harm|counterexample, is it safe|unsafe, go wrong, model check"},
    {"cluster.changeLine", "change|edit|replace line, vote to win, copies to commit, flexible quorum"},
    {"view.markFates", "fate|safe|doomed, mark|show fate|safe|doomed"},
    {"cluster.scenarios", "lesson, gallery, lesson list|gallery|browse, load|play lesson, quiz, teach"},
    {"scenario.end", "quit|stop|leave|close lesson"},
    {"cluster.experiments", "benchmark|measure, run experiment|benchmark, figure 16"},
    {"cluster.sweep", "sweep|cliff|limit|tolerance|breaking point|stress test"},
    {"cluster.open", "open|load|import, open|load|import|replay file|trace|recording|raftlog"},
    {"cluster.openLink", "paste|open url|address"},
    {"cluster.copyLink", "share, share|copy url|address|run"},
    {"file.save", "save|backup, save run|state|session|work|file|branches"},
    {"file.saveAs", "save as, save copy, rename run|file"},
    {"cluster.save", "save|backup|copy disk|directory"},
    {"cluster.record", "record|raftlog, save|start|export recording|trace|raftlog, record run"},
    {"cluster.exportPicture",
     "export, picture|png|svg|pdf|print, export|save picture|png|svg|pdf|diagram|chart"},
    {"cluster.copyPicture", "clipboard, copy picture|figure|image|diagram|svg"},
    {"cluster.exportHandout", "handout|worksheet|ticket, export|print handout|worksheet|bookmarks|costs"},
    {"cluster.exportFilm", "video|gif|mp4|webm, export|save|record video|gif|mp4|webm"},
    {"cluster.exportTranscript",
     "transcript|markdown, export|save transcript|markdown|text|narration|events|log"},
    {"cluster.saveScenario", "export|save|create lesson"},
    {"run.linger", "linger, dwell|wait|slow down at|on key moments|events, reading time"},
    {"cluster.rules.basic", "figure 2, paper|basic|plain|vanilla rules|raft, rule set, ruleset"},
    {"cluster.rules.figure-2", "optimized|optimised rules|raft, rule set, ruleset"},
    {"cluster.rules.production", "production, default|production|etcd|reset rules"},
    {"cluster.quit", "close window|program|app"},
    {"node.append", "append|write|propose|request|send node"},
    {"client.writeSeveral",
     "append|add|write|propose|send|submit|commit|replicate entries|commands|values|requests|writes|times, "
     "append|add|write log|new entries"},
    {"read.log", "log read"},
    {"read.readIndex", "linearizable|quorum read"},
    {"read.local", "follower|dirty|serializable read"},
    {"node.heal", "heal node"},
    {"node.inspect", "node details|state|info|status, votedfor|nextindex|matchindex"},
    {"node.seeAs", "see|view|look as, viewpoint|perspective, node knows|sees"},
    {"node.select", "node"},
    {"node.why", "why|explain node"},
    {"node.makeVoter", "promote, promote learner, add voter"},
    {"node.makeLearner",
     "demote|observer|nonvoter, add learner|observer, non voter|voting, non voting member"},
    {"node.remove",
     "remove node|member|voter, decommission|evict|kick|shrink|retire, scale down, leave cluster, drop "
     "member|node, kick out, fewer|less node"},
    {"faults.preset.isolateLeader", "isolate|disconnect|partition|cut leader, cut off leader"},
    {"faults.preset.halves", "half|halves, split|partition half|halves|two"},
    {"faults.preset.minorityWithLeader", "minority, minority leader|partition"},
    {"faults.preset.bridge", "bridge, bridge|partial partition"},
    {"network.restore",
     "reconnect|connect|restore|release|uncut|rejoin|unblock|unisolate|unpartition, heal|reconnect|release"
     " link, heal node, plug back, link up, enable link, unmute|relink|reattach|merge, undo|merge "
     "partition, stop|heal|end|cancel flap, stop|heal|end flap link"},
    {"packets.manual", "manual delivery|mode, hold all packet|link"},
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
    {"time.luck", "odds|probability|histogram|distribution|failover time|repeat election"},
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
    {"view.stage.charts", "graph|plot|metrics|statistics|stats|throughput, delay|throughput chart|graph"},
    {"view.dock.clients", "read|get|query, read|get value|key, client read, retry request"},
    {"view.dock.state", "state machine, key value, key value store, kv|keys, kv store"},
    {"view.dock.page", "paper|summary|cheatsheet|pseudocode|algorithm, cheat sheet"},
    {"view.stage.messages",
     "diagram|lamport|spacetime, space time, sequence|lamport|spacetime diagram, space time diagram, "
     "message flow"},
    {"view.dock.time", "timeline"},
    {"help.manual", "manual|help|docs|documentation|guide|handbook|reference|readme, user manual|guide"},
    {"help.whatIsThis", "tooltip, context help"},
    {"help.shortcuts", "shortcuts|hotkeys|keybindings|keyboard|keys, key bindings"},
    {"help.about", "about|version|license"},
    {"help.tour",
     "tour|tutorial|intro|walkthrough, first steps, getting started, restart|start tour|tutorial"},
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
    {"rule.persistVotes", "persist vote|votedfor, remember vote"},
    {"rule.durableVote", "persist term, durable vote"},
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

auto allPhrases()
{
    std::vector<std::pair<std::string, const char*>> all(std::begin(phrasesById), std::end(phrasesById));
    all.append_range(extensions().phrases);
    for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
        if (verb.synonyms)
            all.emplace_back(placeOf(verb).id, verb.synonyms);
    }
    return all;
}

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
    for (const auto& [id, phrases] : allPhrases()) {
        if (ui::PaletteCommand* entry = catalog.find(QString::fromLatin1(id)))
            entry->phrases += QString::fromLatin1(phrases).split(QStringLiteral(", "));
    }
}

QStringList idsInVocabulary()
{
    QStringList ids;
    for (const auto& each : allPhrases())
        ids << QString::fromLatin1(each.first);
    return ids;
}

} // namespace app
