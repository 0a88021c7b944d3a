// SPDX-License-Identifier: MIT
// Rules, timers, limits, speed and client requests in the palette: "prevote off s2", "heartbeat 20ms", "set x 1".
#include "app/window/actions/palette.h"
#include "app/window/common/tr.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/timing.h"
#include "ui/session/session.h"
#include "ui/timeline/rates.h"

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;
using raft::NodeId;
using raft::RaftTuning;
using raft::Result;
using raft::trace::ClusterState;
using ui::PaletteArguments;
using ui::PaletteCommand;

namespace {

// An empty id stands for the whole cluster.
std::vector<NodeId> scopeOf(const PaletteArguments& given)
{
    return given.sides.isEmpty() ? std::vector{NodeId()} : nodesNamed(given.nodes());
}

bool hasRuleEverywhere(const ClusterState& state, const PaletteArguments& given, raft::Rule rule, bool on)
{
    const std::vector<NodeId> named = nodesNamed(given.nodes());
    return std::all_of(state.nodes.begin(), state.nodes.end(), [&](const raft::trace::NodeState& node) {
        const bool isMeant = named.empty() || std::ranges::contains(named, node.id);
        return !isMeant || state.rulesOf(node.id).isOn(rule) == on;
    });
}

void addRule(const PaletteSection& section, ui::Session& session, raft::Rule rule)
{
    const QString name = QString::fromStdString(std::string(toString(rule)));
    PaletteCommand& entry =
        section.add(QStringLiteral("rule.") + name, ui::rules::title(rule), ui::rules::what(rule));
    entry.phrases << name;
    entry.nodes = PaletteCommand::Nodes::Optional;
    entry.isSwitch = entry.switchesRule = true;
    entry.checked = session.state().rules().isOn(rule);
    const auto submit = submitting(
        session, [&session, rule](const PaletteArguments& given, const Amounts&) -> Result<Commands> {
            if (hasRuleEverywhere(session.state(), given, rule, *given.on))
                return refusal(*given.on ? Tr::tr("This rule is already on.")
                                         : Tr::tr("This rule is already off."));
            Commands commands;
            for (const NodeId& node : scopeOf(given))
                commands.emplace_back(command::SetRule{rule, *given.on, node});
            return commands;
        });
    entry.offer = [&session, rule, submit](PaletteArguments given) {
        given.on = given.on.value_or(!hasRuleEverywhere(session.state(), given, rule, true));
        ui::PaletteOffer offer = submit(given);
        const QString title = ui::rules::title(rule), nodes = given.nodes().join(QStringLiteral(", "));
        offer.title = nodes.isEmpty()
            ? (*given.on ? Tr::tr("Turn on “%1”") : Tr::tr("Turn off “%1”")).arg(title)
            : (*given.on ? Tr::tr("Turn on “%1” for %2") : Tr::tr("Turn off “%1” for %2")).arg(title, nodes);
        return offer;
    };
}

// `fields` are the names in RaftTuning::fields() that `change` sets. Nodes keep their own values of all others.
void makeDial(PaletteCommand& entry, ui::Session& session, const QStringList& now,
              const std::vector<std::string>& fields,
              const std::function<void(RaftTuning&, const Amounts&)>& change)
{
    entry.nodes = PaletteCommand::Nodes::Optional;
    entry.defaults = now;
    entry.asksForValue = true;
    entry.offer = submitting(session,
                             [&session, fields, change](const PaletteArguments& given,
                                                        const Amounts& amounts) -> Result<Commands> {
                                 Commands commands;
                                 for (const NodeId& node : scopeOf(given)) {
                                     RaftTuning tuning = session.state().tuningOf(node);
                                     change(tuning, amounts);
                                     if (const QString no = ui::timing::obstacle(tuning); !no.isEmpty())
                                         return refusal(no);
                                     commands.emplace_back(command::Tune{tuning, node, fields});
                                 }
                                 return commands;
                             });
}

void addTimers(const PaletteSection& section, ui::Session& session)
{
    const RaftTuning& now = session.state().tuning;
    const auto typed = [](raft::Duration time) {
        return QString::number(static_cast<double>(time.count()) / 1e3, 'g', 12) + QStringLiteral("ms");
    };
    makeDial(section.add("tuning.electionTimeout", QT_TRANSLATE_NOOP("app::actions", "Set election timeout"),
                         QT_TRANSLATE_NOOP("app::actions",
                                           "Enter a range such as 150-300ms. A single value sets the "
                                           "minimum, and the maximum is twice as long.")),
             session, {typed(now.electionTimeoutMin), typed(now.electionTimeoutMax)},
             {"electionTimeoutMinUs", "electionTimeoutMaxUs"},
             [](RaftTuning& tuning, const Amounts& amounts) {
                 tuning.electionTimeoutMin = durationOf(amounts[0]);
                 tuning.electionTimeoutMax = durationOf(amounts.size() > 1 ? amounts[1] : 2 * amounts[0]);
             });
    const auto add = [&](const std::string& name, raft::Duration RaftTuning::* member, const char* title) {
        makeDial(section.add(("tuning." + name).c_str(), title, nullptr), session, {typed(now.*member)},
                 {name + "Us"}, [member](RaftTuning& tuning, const Amounts& amounts) {
                     tuning.*member = durationOf(amounts[0]);
                 });
    };
    add("electionTimeoutMin", &RaftTuning::electionTimeoutMin,
        QT_TRANSLATE_NOOP("app::actions", "Set minimum election timeout"));
    add("electionTimeoutMax", &RaftTuning::electionTimeoutMax,
        QT_TRANSLATE_NOOP("app::actions", "Set maximum election timeout"));
    add("heartbeat", &RaftTuning::heartbeatInterval,
        QT_TRANSLATE_NOOP("app::actions", "Set heartbeat interval"));
}

void addLimits(const PaletteSection& section, ui::Session& session)
{
    const auto add = [&](const std::string& name, std::uint64_t RaftTuning::* member, const char* title) {
        const std::uint64_t now = session.state().tuning.*member;
        const QString typed = !name.ends_with("Bytes") ? QString::number(now)
            : now % 1024 == 0                          ? QStringLiteral("%1KiB").arg(now / 1024)
                                                       : QStringLiteral("%1B").arg(now);
        makeDial(section.add(("tuning." + name).c_str(), title, nullptr), session, {typed}, {name},
                 [member](RaftTuning& tuning, const Amounts& amounts) { tuning.*member = amounts[0]; });
    };
    add("maxInflightMessages", &RaftTuning::maxInflightMessages,
        QT_TRANSLATE_NOOP("app::actions", "Limit messages in flight"));
    add("maxInflightBytes", &RaftTuning::maxInflightBytes,
        QT_TRANSLATE_NOOP("app::actions", "Limit bytes in flight"));
    add("maxUncommittedBytes", &RaftTuning::maxUncommittedBytes,
        QT_TRANSLATE_NOOP("app::actions", "Limit uncommitted bytes"));
    add("maxPendingReads", &RaftTuning::maxPendingReads,
        QT_TRANSLATE_NOOP("app::actions", "Limit pending reads"));
    add("snapshotEntries", &RaftTuning::snapshotEntries,
        QT_TRANSLATE_NOOP("app::actions", "Set snapshot entry threshold"));
    add("snapshotBytes", &RaftTuning::snapshotBytes,
        QT_TRANSLATE_NOOP("app::actions", "Set snapshot size threshold"));
    add("keptEntries", &RaftTuning::keptEntries,
        QT_TRANSLATE_NOOP("app::actions", "Set entries kept after a snapshot"));
    add("maxInflightChunks", &RaftTuning::maxInflightChunks,
        QT_TRANSLATE_NOOP("app::actions", "Limit snapshot chunks in flight"));
}

void addSpeed(const PaletteSection& section, ui::Session& session)
{
    PaletteCommand& speed = section.add("run.speed", QT_TRANSLATE_NOOP("app::actions", "Set speed"),
                                        QT_TRANSLATE_NOOP("app::actions", "1x is real time."));
    speed.defaults << QStringLiteral("1x");
    speed.asksForValue = true;
    speed.offer = [&session](const PaletteArguments& given) -> ui::PaletteOffer {
        const double rate = given.values.first().chopped(1).toDouble();
        const double fastest = session.hasCluster() && !session.isLab() ? ui::timeline::fastestRate
                                                                        : ui::timeline::fastestLabRate;
        if (!(rate >= ui::timeline::slowestRate && rate <= fastest))
            return {
                Tr::tr("The speed must be between %1x and %2x.").arg(ui::timeline::slowestRate).arg(fastest)};
        return {{}, [&session, rate] { session.setRate(rate); }};
    };
}

Commands appending(const PaletteArguments& given, const std::vector<std::string>& entries)
{
    Commands commands;
    for (const NodeId& node : scopeOf(given)) {
        command::AppendCommand append;
        append.node = node;
        append.entries = entries;
        commands.emplace_back(std::move(append));
    }
    return commands;
}

void addSeveralEntries(const PaletteSection& section, ui::Session& session)
{
    static constexpr std::uint64_t maxEntries = 100; // A stream is the way to send more.
    PaletteCommand& entry = section.add(
        "client.writeSeveral", QT_TRANSLATE_NOOP("app::actions", "Append several entries"),
        QT_TRANSLATE_NOOP("app::actions", "Sends “set x 1”, “set x 2” and so on in one request."));
    entry.nodes = PaletteCommand::Nodes::Optional;
    entry.defaults << QStringLiteral("5");
    entry.asksForValue = true;
    entry.bias = -2; // Without a number, the toolbar's command is meant.
    entry.offer =
        submitting(session, [](const PaletteArguments& given, const Amounts& amounts) -> Result<Commands> {
            if (amounts[0] < 1 || amounts[0] > maxEntries)
                return refusal(Tr::tr("You can append 1 to %1 entries at once.").arg(maxEntries));
            std::vector<std::string> entries;
            for (std::uint64_t value = 1; value <= amounts[0]; ++value)
                entries.push_back("set x " + std::to_string(value));
            return appending(given, entries);
        });
}

void addRequests(const PaletteSection& section, ui::Session& session)
{
    constexpr int afterAllOthers = -100; // "set delay 50" is not meant as an entry
    const auto matching = [](const char* pattern) {
        return QRegularExpression(QString::fromLatin1(pattern));
    };
    PaletteCommand& write = section.add(
        "client.write", QT_TRANSLATE_NOOP("app::actions", "Append"),
        QT_TRANSLATE_NOOP("app::actions", "Sends this command to the node that you name, or to any node."));
    // "set y 7", "append s1 set y 7", "write to the leader: del y"
    write.textPattern = matching(
        R"(^(?i:(?<verb>append|write|propose) (?:(?:(?:at|to|on|the|node) )*(?<node>[^\s:]+):? )??)?)"
        R"((set \S+ \S+|del \S+|cas \S+ \S+ \S+)$)");
    write.nodes = PaletteCommand::Nodes::Optional;
    write.takesShorthands = true;
    write.bias = afterAllOthers;
    write.offer = submitting(session, [](const PaletteArguments& given, const Amounts&) {
        return appending(given, {given.text.toStdString()});
    });
    addSeveralEntries(section, session);
    PaletteCommand& read = section.add(
        "client.read", QT_TRANSLATE_NOOP("app::actions", "Read key"),
        QT_TRANSLATE_NOOP("app::actions",
                          "Reads the key with ReadIndex. The reply appears in the Clients panel."));
    read.textPattern = matching(R"(^(?i:get|read) (\S+)$)");
    read.bias = afterAllOthers;
    read.offer = submitting(session, [](const PaletteArguments& given, const Amounts&) {
        command::ReadState request;
        request.query = "get " + given.text.toStdString();
        return Commands{request};
    });

    PaletteCommand& stream = *section.catalog.find(QStringLiteral("cluster.appendStream"));
    stream.defaults << QStringLiteral("20/s");
    stream.isSwitch = true;
    const auto submit = submitting(session, [](const PaletteArguments& given, const Amounts& amounts) {
        command::AppendStream request;
        request.perSecond = given.on.value_or(true) ? static_cast<double>(amounts[0]) : 0;
        return Commands{request};
    });
    stream.asksForValue = true;
    stream.offer = [submit](const PaletteArguments& given) {
        ui::PaletteOffer offer = submit(given);
        if (!given.on.value_or(true))
            offer.title = Tr::tr("Stop the stream of requests");
        return offer;
    };
}

} // namespace

void addSettingCommands(ui::PaletteCatalog& catalog, ui::Session& session)
{
    for (const raft::RuleInfo& info : raft::allRules())
        addRule({catalog, Tr::tr("Rules"), "shield-check"}, session, info.rule);
    addTimers({catalog, Tr::tr("Timers"), "clock"}, session);
    addLimits({catalog, Tr::tr("Limits"), "adjustments"}, session);
    addSpeed({catalog, Tr::tr("Play bar"), "player-track-next"}, session);
    addRequests({catalog, Tr::tr("Clients"), "send"}, session);
}

} // namespace app
