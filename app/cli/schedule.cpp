// SPDX-License-Identifier: MIT
#include "app/cli/schedule.h"

#include "app/cli/limits.h"
#include "app/cli/tr.h"
#include "app/cli/values.h"
#include "app/cli/verboption.h"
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
using raft::cluster::Verb;
using raft::trace::ClusterState;

namespace {

Command isolating(const NodeId& name, const ClusterState& state)
{
    std::vector<NodeId> rest = state.nodeIds();
    const NodeId id = raft::cluster::exactName(name, rest);
    if (std::erase(rest, id) == 0) // a selector, which the cluster resolves
        rest = {NodeId("others")};
    return command::Inflict{fault::Partition{"isolate", {{id}, rest}}};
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

Result<Timed> parsePlain(const Verb& verb, const QString& text)
{
    const Result<VerbValue> parsed = parseVerbValue(verb, text);
    if (!parsed)
        return parsed.error();
    if (const auto* change = std::get_if<command::ChangeMembers>(&parsed->command)) {
        const auto both = std::find_first_of(change->learners.begin(), change->learners.end(), change->voters.begin(), change->voters.end());
        if (both != change->learners.end())
            return error(Tr::tr("%1 cannot be both voter and learner").arg(QString::fromStdString(both->toString())));
    }
    return Timed{parsed->at, [name = verb.name, value = *parsed](const ClusterState& state) -> Command {
                     if (name == "tune") // on top of the timers and limits of that moment
                         return command::Tune{*withSettings(state.tuning, value.head), {}, fieldsSetBy(value.head)};
                     return name == "isolate" ? isolating(*parseNode(value.head), state) : value.command;
                 }};
}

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
        return error(Tr::tr("%1 is set twice").arg(QLatin1String(twice)));
    const auto duration = app::parseDuration(lasts.value(0, QStringLiteral("0s")));
    const auto interval = app::parseDuration(every.value(0, QStringLiteral("0s")));
    const auto rounds = times.isEmpty() ? Result<std::uint64_t>(0) : parseNumber(times.constFirst(), 1, 1'000'000'000);
    if (!duration || !interval || !rounds)
        return !duration ? duration.error() : !interval ? interval.error() : rounds.error();
    if (!lasts.isEmpty() && *duration == raft::Duration::zero())
        return error(Tr::tr("for= must be greater than 0; leave it out to keep the fault until it is healed"));
    if (!every.isEmpty() && *interval == raft::Duration::zero())
        return raft::cluster::text::badRepeatInterval();
    return command::Inflict{{}, *duration, *interval, *rounds};
}

Result<Timed> parseWithTiming(const Verb& verb, const QString& text)
{
    QString rest = text;
    Result<command::Inflict> timing = takeTiming(rest);
    Result<Timed> plain = parsePlain(verb, rest);
    const auto begun = plain ? raft::cluster::faultBegunBy(plain->make(ClusterState())) : std::nullopt;
    if (!begun) { // "for=" may be part of a note or an entry
        Result<Timed> whole = parsePlain(verb, text);
        if (whole || !plain)
            return whole ? whole : plain;
        return error(Tr::tr("for=, every= and times= cannot be set here: they apply only to faults"));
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
Result<std::vector<Timed>> parseForNodes(const Verb& verb, QString text, bool tunesSingleNodes)
{
    const QStringList named = takeSetting(text, "node");
    const auto nodes = named.isEmpty() ? Result<std::vector<NodeId>>(std::vector{NodeId()})
                                       : parseNodes(named.join(QLatin1Char(',')).replace(QLatin1Char('+'), QLatin1Char(',')));
    const Result<Timed> plain = parseWithTiming(verb, text);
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

Result<std::vector<Timed>> parseScheduled(const Verb& verb, const QString& text, bool tunesSingleNodes)
{
    if (verb.name == "rule" || verb.name == "tune")
        return parseForNodes(verb, text, tunesSingleNodes);
    return parseWithTiming(verb, text).transform([](const Timed& one) { return std::vector{one}; });
}

} // namespace cli
