// SPDX-License-Identifier: MIT
#include "app/cli/schedule.h"

#include "app/cli/limits.h"
#include "app/cli/linkschedule.h"
#include "app/cli/nodefaultoptions.h"
#include "app/cli/scheduleparts.h"
#include "app/cli/values.h"
#include "app/support/units.h"
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/packets/selectors.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace cli {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::Result;
using raft::cluster::Command;
using raft::trace::ClusterState;

namespace {

// ---------------------------------------------------------------- processes and the world

// "3s"
template <class Given>
Result<Timed> atTime(const QString& text)
{
    const auto time = app::parseDuration(text);
    if (!time)
        return time.error();
    return timed(*time, Given{});
}

// "S2@3s"
template <class Given>
Result<Timed> ofNode(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("S2@3s"));
    if (!moment)
        return moment.error();
    const auto node = parseNode(moment->what);
    if (!node)
        return node.error();
    return timed(moment->at, Given{*node});
}

Result<Timed> isolate(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("S2@3s"));
    if (!moment)
        return moment.error();
    const auto node = parseNode(moment->what);
    if (!node)
        return node.error();
    return Timed{moment->at, [name = *node](const ClusterState& state) -> Command {
                     std::vector<NodeId> rest;
                     for (const raft::trace::NodeState& each : state.nodes)
                         rest.push_back(each.id);
                     const NodeId id = raft::cluster::exactName(name, rest);
                     if (std::erase(rest, id) == 0) // a selector, which the cluster resolves
                         rest = {NodeId("others")};
                     return command::Inflict{fault::Partition{"isolate", {{id}, rest}}};
                 }};
}

// "S1,S2|S3,S4,S5@2s"
Result<Timed> partition(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("S1,S2|S3,S4,S5@2s"));
    if (!moment)
        return moment.error();
    fault::Partition partition{"free", {}};
    for (const QString& group : moment->what.split(QLatin1Char('|'))) {
        auto nodes = parseNodes(group);
        if (!nodes)
            return nodes.error();
        partition.groups.push_back(std::move(*nodes));
    }
    return timed(moment->at, command::Inflict{std::move(partition)});
}

// ---------------------------------------------------------------- members, leadership, rules

// "S6@1s", or "1s" where the cluster chooses the node
template <class Given>
Result<Timed> ofOptionalNode(const QString& text)
{
    const auto moment = parseMoment(text.contains(QLatin1Char('@')) ? text : QLatin1Char('@') + text, QStringLiteral("S3@1s"));
    if (!moment)
        return moment.error();
    if (moment->what.isEmpty())
        return timed(moment->at, Given{});
    const auto node = parseNode(moment->what);
    if (!node)
        return node.error();
    return timed(moment->at, Given{*node});
}

// "S1,S2,S3+S4@2s": voters, and behind the plus the learners
template <bool isJoint>
Result<Timed> members(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("S1,S2,S3+S4@2s"));
    if (!moment)
        return moment.error();
    const QStringList halves = moment->what.split(QLatin1Char('+'));
    if (halves.size() > 2)
        return error(ScheduleText::tr("“%1” has more than one “+”: expected the voters, a “+” and the learners, such as S1,S2,S3+S4").arg(moment->what));
    auto voters = parseNodes(halves.constFirst());
    if (!voters)
        return voters.error();
    std::vector<NodeId> learners;
    if (halves.size() == 2) {
        auto read = parseNodes(halves.constLast());
        if (!read)
            return read.error();
        learners = std::move(*read);
    }
    for (const NodeId& id : learners) {
        if (std::find(voters->begin(), voters->end(), id) != voters->end())
            return error(ScheduleText::tr("%1 cannot be both voter and learner").arg(QString::fromStdString(id.toString())));
    }
    return timed(moment->at, command::ChangeMembers{std::move(*voters), std::move(learners), isJoint});
}

// The fields of RaftTuning that valid settings name: they come out equal, whatever they were before.
std::vector<std::string> fieldsSetBy(const QString& settings)
{
    raft::RaftTuning other;
    std::apply([&other](const auto&... field) { (++(other.*field.member), ...); }, raft::RaftTuning::fields());
    const raft::RaftTuning first = *withSettings({}, settings), second = *withSettings(other, settings);
    std::vector<std::string> names;
    const auto compare = [&](const auto& field) {
        if (first.*field.member == second.*field.member)
            names.emplace_back(field.name);
    };
    std::apply([&compare](const auto&... field) { (compare(field), ...); }, raft::RaftTuning::fields());
    return names;
}

// "heartbeat=30ms election=150ms-300ms@2s": on top of what they are then
Result<Timed> tune(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("heartbeat=30ms@2s"));
    if (!moment)
        return moment.error();
    if (const auto tried = withSettings({}, moment->what); !tried)
        return tried.error();
    return Timed{moment->at, [settings = moment->what](const ClusterState& state) -> Command {
                     return command::Tune{*withSettings(state.tuning, settings), {}, fieldsSetBy(settings)};
                 }};
}

// "preVote=off@2s"
Result<Timed> rule(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("preVote=off@2s"));
    if (!moment)
        return moment.error();
    const QString state = moment->what.section(QLatin1Char('='), 1).trimmed().toLower();
    const auto named = parseRule(moment->what.section(QLatin1Char('='), 0, 0));
    if (!named)
        return named.error();
    if (state != QLatin1String("on") && state != QLatin1String("off"))
        return error(ScheduleText::tr("“%1” needs =on or =off, as in preVote=off@2s").arg(moment->what));
    return timed(moment->at, command::SetRule{*named, state == QLatin1String("on")});
}

// ---------------------------------------------------------------- clients

struct Asker {
    std::string client;
    NodeId node;
};

// "client=bob,node=S2" of what a moment sets
Result<Asker> askerOf(const Moment& moment, const std::string& otherwise)
{
    Asker asker{otherwise, {}};
    if (moment.settings.contains(QStringLiteral("client"))) {
        asker.client = moment.settings.value(QStringLiteral("client")).toStdString();
        if (asker.client.empty())
            return error(ScheduleText::tr("client= needs a name"));
    }
    if (moment.settings.contains(QStringLiteral("node"))) {
        const auto node = parseNode(moment.settings.value(QStringLiteral("node")));
        if (!node)
            return node.error();
        asker.node = *node;
    }
    return asker;
}

const QStringList& askerSettings()
{
    static const QStringList names{QStringLiteral("client"), QStringLiteral("node")};
    return names;
}

// "bob", "bob,node=S2,session,retries=3", with a time before the settings when it is not the beginning; "session=20" allows
// so many of them in the whole cluster
Result<Timed> client(const QString& text)
{
    const QString example = QStringLiteral("bob,session,retries=3");
    const auto moment = parseMoment(text, example, {QStringLiteral("node"), QStringLiteral("session"), QStringLiteral("retries")}, raft::Time{});
    if (!moment)
        return moment.error();
    command::ConfigureClient configured;
    configured.client = moment->what.toStdString();
    if (configured.client.empty())
        return error(ScheduleText::tr("“%1” does not name a client: expected something like %2").arg(text, example));
    const auto asker = askerOf(*moment, configured.client);
    if (!asker)
        return asker.error();
    configured.node = asker->node;
    const QString session = moment->settings.value(QStringLiteral("session"));
    const auto limit = parseNumber(session, 1, 65'536);
    if (!session.isEmpty() && session != QLatin1String("on") && session != QLatin1String("off") && !limit)
        return error(ScheduleText::tr("session=%1: expected on, off, or how many sessions may be open").arg(session));
    configured.session = moment->settings.contains(QStringLiteral("session")) && session != QLatin1String("off");
    configured.sessionLimit = limit ? *limit : 0;
    if (moment->settings.contains(QStringLiteral("retries"))) {
        const auto retries = parseNumber(moment->settings.value(QStringLiteral("retries")), 0, 1'000);
        if (!retries)
            return retries.error();
        configured.retries = *retries;
    }
    return timed(moment->at, std::move(configured));
}

// "20/s", from the beginning, or "20/s@3s,client=bob,node=S2"
Result<Timed> append(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("20/s@3s,client=bob"), askerSettings(), raft::Time{});
    if (!moment)
        return moment.error();
    const auto rate = app::parsePerSecond(moment->what);
    if (!rate)
        return rate.error();
    const auto asker = askerOf(*moment, "stream");
    if (!asker)
        return asker.error();
    return timed(moment->at, command::AppendStream{asker->node, asker->client, *rate});
}

// "set x 3@1s,client=bob"
Result<Timed> write(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("set x 3@1s,client=bob"), askerSettings());
    if (!moment)
        return moment.error();
    const auto asker = askerOf(*moment, "you");
    if (!asker)
        return asker.error();
    if (moment->what.isEmpty())
        return error(ScheduleText::tr("“%1” does not say what to write: expected something like set x 3@1s").arg(text));
    command::AppendCommand given;
    given.node = asker->node;
    given.client = asker->client;
    given.entries = {moment->what.toStdString()};
    return timed(moment->at, std::move(given));
}

// "get x@1s,mode=lease,client=bob"
Result<Timed> read(const QString& text)
{
    const QString example = QStringLiteral("get x@1s,mode=lease");
    const auto moment = parseMoment(text, example, askerSettings() + QStringList{QStringLiteral("mode")});
    if (!moment)
        return moment.error();
    const auto asker = askerOf(*moment, "you");
    if (!asker)
        return asker.error();
    if (moment->what.isEmpty())
        return error(ScheduleText::tr("“%1” does not say what to read: expected something like %2").arg(text, example));
    command::ReadState given{asker->node, asker->client, moment->what.toStdString(), raft::ReadMode::ReadIndex};
    if (moment->settings.contains(QStringLiteral("mode"))) {
        const QString name = moment->settings.value(QStringLiteral("mode"));
        const auto mode = raft::readModeFromString(name.toStdString());
        if (!mode)
            return error(ScheduleText::tr("“%1” is not a read mode: expected log, read-index, lease or local").arg(name));
        given.mode = *mode;
    }
    return timed(moment->at, std::move(given));
}

// "bob:3@2s,node=S4"
Result<Timed> retry(const QString& text)
{
    const QString example = QStringLiteral("bob:3@2s");
    const auto moment = parseMoment(text, example, {QStringLiteral("node")});
    if (!moment)
        return moment.error();
    const qsizetype colon = moment->what.lastIndexOf(QLatin1Char(':'));
    if (colon <= 0)
        return error(ScheduleText::tr("“%1” does not name a request: expected a client and a serial number, such as %2").arg(moment->what, example));
    const auto serial = parseNumber(moment->what.mid(colon + 1), 1, (std::uint64_t{1} << 53U) - 1);
    if (!serial)
        return serial.error();
    const auto asker = askerOf(*moment, moment->what.left(colon).toStdString());
    if (!asker)
        return asker.error();
    return timed(moment->at, command::RetryRequest{asker->client, *serial, asker->node});
}

// "bob:3@2s"
Result<Timed> giveUp(const QString& text)
{
    const QString example = QStringLiteral("bob:3@2s");
    const auto moment = parseMoment(text, example);
    if (!moment)
        return moment.error();
    const qsizetype colon = moment->what.lastIndexOf(QLatin1Char(':'));
    if (colon <= 0)
        return error(ScheduleText::tr("“%1” does not name a request: expected a client and a serial number, such as %2").arg(moment->what, example));
    const auto serial = parseNumber(moment->what.mid(colon + 1), 1, (std::uint64_t{1} << 53U) - 1);
    if (!serial)
        return serial.error();
    return timed(moment->at, command::GiveUp{moment->what.left(colon).toStdString(), *serial});
}

Result<Timed> note(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("here it comes@3s"));
    if (!moment)
        return moment.error();
    return timed(moment->at, command::Note{moment->what.toStdString()});
}

// ---------------------------------------------------------------- settings that options share

// Removes every "name=value" from the text, before or after the time, and returns the values.
QStringList takeSetting(QString& text, const char* name)
{
    const QRegularExpression setting(QStringLiteral(R"(^\s*%1\s*=([^,@\s]*),?|[,\s]+%1\s*=([^,@=]*)(?=[,@\s]|$))").arg(QLatin1String(name)));
    QStringList values;
    for (auto match = setting.match(text); match.hasMatch(); match = setting.match(text)) {
        values << match.captured(match.lastCapturedIndex()).trimmed();
        text.remove(match.capturedStart(), match.capturedLength());
    }
    return values;
}

// "…,for=200ms,every=1s,times=5"; the fault of the result means nothing.
Result<command::Inflict> takeTiming(QString& text)
{
    const QStringList lasts = takeSetting(text, "for"), every = takeSetting(text, "every"), times = takeSetting(text, "times");
    if (const char* twice = lasts.size() > 1 ? "for" : every.size() > 1 ? "every" : times.size() > 1 ? "times" : nullptr)
        return error(ScheduleText::tr("%1 is set twice").arg(QLatin1String(twice)));
    const auto duration = app::parseDuration(lasts.value(0, QStringLiteral("0s")));
    const auto interval = app::parseDuration(every.value(0, QStringLiteral("0s")));
    const auto rounds = times.isEmpty() ? Result<std::uint64_t>(0) : parseNumber(times.constFirst(), 1, 1'000'000'000);
    if (!duration || !interval || !rounds)
        return !duration ? duration.error() : !interval ? interval.error() : rounds.error();
    if (!every.isEmpty() && *interval == raft::Duration::zero())
        return raft::cluster::text::badRepeatInterval();
    return command::Inflict{{}, *duration, *interval, *rounds};
}

Result<Timed> parseWithTiming(const ScheduledOption& option, const QString& text)
{
    QString rest = text;
    Result<command::Inflict> timing = takeTiming(rest);
    Result<Timed> plain = option.parse(rest);
    const auto begun = plain ? raft::cluster::faultBegunBy(plain->make(ClusterState())) : std::nullopt;
    if (!begun) { // "for=" may be part of a note or an entry
        Result<Timed> whole = option.parse(text);
        if (whole || !plain)
            return whole ? whole : plain;
        return error(ScheduleText::tr("for=, every= and times= cannot be set here: they apply only to faults"));
    }
    if (!timing)
        return timing.error();
    timing->fault = *begun;
    if (const auto sound = raft::cluster::checkTiming(*timing); !sound)
        return sound.error();
    if (timing->lasts == raft::Duration::zero() && timing->every == raft::Duration::zero())
        return plain;
    return Timed{plain->at, [make = plain->make, asked = *timing](const ClusterState& state) -> Command {
                     command::Inflict given = asked;
                     if (given.every == raft::Duration::zero()) // a repeat must also cover the nodes that are added later
                         given.fault = raft::cluster::faultBegunBy(make(state)).value_or(asked.fault);
                     return given;
                 }};
}

// "preVote=off,node=S2+S3@1s"
Result<std::vector<Timed>> parseForNodes(const ScheduledOption& option, QString text, bool tunesSingleNodes)
{
    const QStringList named = takeSetting(text, "node");
    const auto nodes = named.isEmpty() ? Result<std::vector<NodeId>>(std::vector{NodeId()})
                                       : parseNodes(named.join(QLatin1Char(',')).replace(QLatin1Char('+'), QLatin1Char(',')));
    const Result<Timed> plain = parseWithTiming(option, text);
    if (!nodes || !plain)
        return nodes ? plain.error() : nodes.error();
    std::vector<Timed> all;
    for (const NodeId& node : *nodes) {
        all.push_back({plain->at, [make = plain->make, node, tunesSingleNodes](const ClusterState& state) {
                           Command given = make(state);
                           if (auto* switched = std::get_if<command::SetRule>(&given))
                               switched->node = node;
                           if (auto* tuned = std::get_if<command::Tune>(&given)) {
                               tuned->node = node;
                               const auto hasOwn = [](const raft::trace::NodeState& each) { return each.ownTuning.has_value(); };
                               if (node.isEmpty() && !tunesSingleNodes && std::none_of(state.nodes.begin(), state.nodes.end(), hasOwn))
                                   tuned->only.clear(); // it would change nothing but the event hash
                           }
                           return given;
                       }});
    }
    return all;
}

} // namespace

Result<std::vector<Timed>> parseScheduled(const ScheduledOption& option, const QString& text, bool tunesSingleNodes)
{
    if (option.parse == &rule || option.parse == &tune)
        return parseForNodes(option, text, tunesSingleNodes);
    const Result<Timed> one = parseWithTiming(option, text);
    if (!one)
        return one.error();
    return std::vector{*one};
}

const std::vector<ScheduledOption>& scheduledOptions()
{
    static const std::vector<ScheduledOption> all = [] {
        std::vector<ScheduledOption> options{
            {"client", "Set up a client: the node that it asks, whether it uses a session (and the limit on open sessions), and how often it retries.", "name[@time][,node=S2][,session[=limit]][,retries=3]", &client},
            {"append", "Send a stream of writes, such as 20/s. By default they go to each node in turn.", "rate[@time][,client=bob][,node=S2]", &append},
            {"write", "Send one write: \"set x 3@1s\".", "text@time[,client=bob][,node=S2]", &write},
            {"read", "Send one read: \"get x@1s\". The mode is read-index (default), log, lease or local.", "text@time[,mode=lease][,client=bob][,node=S2]", &read},
            {"retry", "Resend a client's request with the same serial number: bob:3@2s.", "client:serial@time[,node=S4]", &retry},
            {"give-up", "Make a client stop waiting for a reply: bob:3@2s.", "client:serial@time", &giveUp},
            {"add", "Start an empty node that is not a member yet. By default it gets the next free name.", "[node@]time", &ofOptionalNode<command::AddNode>},
            {"members", "Change the membership by joint consensus. Learners follow a plus sign: S1,S2,S3+S4@2s.", "members@time", &members<true>},
            {"members-single", "Add or remove one voter by a single-server change.", "members@time", &members<false>},
            {"abort-change-at", "Cancel a membership change that is waiting for new nodes to catch up.", "time", &atTime<command::AbortChange>},
            {"transfer", "Transfer leadership, by default to the voter with the most up-to-date log.", "[node@]time", &ofOptionalNode<command::Transfer>},
            {"abort-transfer-at", "Cancel a leadership transfer.", "time", &atTime<command::AbortTransfer>},
            {"force-recovery", "Accept the loss of too many disks: the node with the most up-to-date log, or the one named, becomes leader. Committed entries that it lacks are lost.", "[node@]time", &ofOptionalNode<command::ForceRecovery>},
            {"snapshot", "Make a node take a snapshot: S1@3s.", "node@time", &ofNode<command::TakeSnapshot>},
            {"forget-leader", "Make a follower forget its leader: S2@3s.", "node@time", &ofNode<command::ForgetLeader>},
            {"time-out", "Make a node's election timer expire: S2@3s.", "node@time", &ofNode<command::TimeOutNode>},
            {"tune", "Change timers and limits on all nodes, or on some. Use the names of the options: \"heartbeat=30ms election=100ms-200ms@2s\".", "settings[,node=S2]@time", &tune},
            {"rule", "Turn a rule off or on, on all nodes or on some: preVote=off,node=S2@2s.", "name=off[,node=S2]@time", &rule},
            {"kill-leader-at", "Kill the leader at this time.", "time", &atTime<command::KillLeader>},
            {"kill", "Kill a node: S2@3s. Any fault can end by itself and repeat: leader,for=200ms,every=1s,times=5@3s. Any node can be named by a selector: leader, candidate, follower-1, followers, minority, majority, random-2, up, all or others.", "node@time", &ofNode<command::KillNode>},
            {"restart", "Restart a node: S2@5s. A selector means the nodes that it chose for an earlier fault.", "node@time", &ofNode<command::StartNode>},
            {"pause-node", "Pause a node: S2@3s.", "node@time", &ofNode<command::PauseNode>},
            {"resume-node", "Resume a paused node: S2@4s.", "node@time", &ofNode<command::ResumeNode>},
            {"isolate", "Cut a node off from all others: S2@3s.", "node@time", &isolate},
            {"partition", "Partition the nodes into groups: \"S1,S2|S3,S4,S5@2s\" or \"leader,follower-1|others@2s\".", "groups@time", &partition},
            {"heal-at", "Heal all faults at this time, and stop those that repeat.", "time", &atTime<command::HealAll>},
            {"note", "Add a note to the recording: \"here it comes@3s\".", "text@time", &note},
        };
        options.insert(options.end(), linkOptions().begin(), linkOptions().end());
        options.insert(options.end(), nodeFaultOptions().begin(), nodeFaultOptions().end());
        return options;
    }();
    return all;
}

} // namespace cli
