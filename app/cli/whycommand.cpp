// SPDX-License-Identifier: MIT
#include "app/cli/whycommand.h"

#include "app/cli/extensions.h"
#include "app/cli/runoptions.h"
#include "app/cli/tr.h"
#include "app/cli/values.h"
#include "app/cli/whytext.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "app/support/units.h"
#include "raftcore/analysis/narration/logtimes.h"
#include "raftcore/analysis/why/diagnoser.h"
#include "raftcore/analysis/why/ending.h"
#include "raftcore/analysis/why/programruns.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/scenario/saved/savedrun.h"
#include "raftcore/trace/history.h"

#include <QFileInfo>

#include <algorithm>

namespace cli {

using app::Usage;

namespace {

struct WhyArguments {
    QString path;
    std::optional<raft::Time> at{};
    std::optional<QString> node{};
    std::optional<raft::Index> entry{};
    std::optional<raft::Time> period{};
    raft::Duration deadline{};
    bool isJson = false;
};

raft::Result<WhyArguments> parseWhy(const QStringList& arguments)
{
    app::CommandLine line(whyUsage());
    if (const auto read = line.read(arguments); !read)
        return read.error();
    if (line.words().size() > 1)
        return error(
            Tr::tr("expected one recording; join those of embedded nodes with raftarium-cli trace merge"));
    if (line.words().empty())
        return error(Tr::tr("expected one recording; see raftarium-cli why --help"));
    WhyArguments parsed{line.words().first()};
    parsed.isJson = line.isSet(QStringLiteral("json"));
    if (line.isSet(QStringLiteral("node")))
        parsed.node = line.value(QStringLiteral("node"));
    OptionReader reader(line);
    reader.read(QStringLiteral("at"), parsed.at, app::parseDuration);
    reader.read(QStringLiteral("period"), parsed.period, app::parseDuration);
    parsed.deadline = readDeadline(reader);
    if (reader.problem())
        return *reader.problem();
    if (parsed.period && (parsed.node || line.isSet(QStringLiteral("entry"))))
        return error(Tr::tr("--period cannot be used together with --node or --entry"));
    if (line.isSet(QStringLiteral("entry"))) {
        const QString text = line.value(QStringLiteral("entry"));
        const std::uint64_t index = text.toULongLong();
        if (index == 0 || index >= raft::Index::limit)
            return error(Tr::tr("--entry: “%1” is not a log index: expected a number from 1").arg(text));
        parsed.entry = raft::Index(index);
    }
    return parsed;
}

raft::Result<raft::NodeId> nodeCalled(const QString& name, const raft::trace::ClusterState& state)
{
    const raft::cluster::SelectorContext context = raft::cluster::selectorContextOf(state);
    const auto id = raft::NodeId::parse(name.toStdString());
    const std::vector<raft::NodeId> found = raft::cluster::nodesMatching(
        raft::cluster::exactName(id.value_or(raft::NodeId()), context.nodes), {}, context);
    if (found.size() == 1 && state.node(found.front()) != nullptr)
        return found.front();
    const QString nodes = ui::text::nodesInShort(context.nodes);
    return error(
        found.size() > 1
            ? Tr::tr("--node: “%1” matches several nodes; choose one of %2")
                  .arg(name, ui::text::nodesInShort(found))
            : Tr::tr("--node: no node matches “%1” at that time; the nodes are %2").arg(name, nodes));
}

// The leader's log decides what becomes of an entry. Without a leader, ask the node that knows the most about it.
raft::NodeId nodeForEntry(raft::Index entry, const raft::trace::ClusterState& state)
{
    const auto rank = [&](const raft::trace::NodeState& node) {
        return std::tuple(&node == state.leader(), node.log.lastIndex() >= entry, node.commitIndex >= entry,
                          node.up, node.log.lastTerm(), node.log.lastIndex());
    };
    return std::ranges::max_element(state.nodes, {}, rank)->id;
}

raft::Result<ui::Subject> subjectOf(const WhyArguments& arguments, const raft::trace::ClusterState& state)
{
    if (!arguments.node && !arguments.entry)
        return ui::Subject();
    const auto node =
        arguments.node ? nodeCalled(*arguments.node, state) : nodeForEntry(*arguments.entry, state);
    if (!node)
        return node.error();
    return arguments.entry ? ui::Subject(ui::EntryRef{*node, *arguments.entry})
                           : ui::Subject(ui::NodeRef{*node});
}

raft::Result<raft::trace::LoadedTrace> readRecording(const QString& path)
{
    app::Progress progress(Tr::tr("Reading events"));
    return raft::scenario::loadRun(path, progress.callback());
}

raft::Result<raft::Ok> explain(const WhyArguments& arguments,
                               const std::shared_ptr<const raft::trace::TraceStore>& run)
{
    if (arguments.at > run->lastTime() + raft::Duration(500)) // Times are printed to the millisecond.
        return error(Tr::tr("--at: the recording ends at %1").arg(QString(ui::text::clock(run->lastTime()))));
    // In a log with whole seconds, "12 s" stands for all lines of that second.
    std::optional<raft::Time> at = arguments.at;
    if (at && raft::trace::logClockOf(*run) == raft::trace::LogClock::WholeSeconds)
        at = std::min(run->lastTime(),
                      *at + std::chrono::seconds(1) - *at % std::chrono::seconds(1) - raft::Duration(1));
    raft::trace::History history(run);
    const raft::trace::ClusterState& state =
        at ? history.stateAt(*at) : history.stateAfter(ui::why::lastEventOfRun(*run));
    if (state.n == 0 || state.nodes.empty())
        return error(Tr::tr("nothing has happened yet at that time"));
    const auto subject = subjectOf(arguments, state);
    if (!subject)
        return subject.error();
    const raft::index::RunIndex index = ui::indexOf(*run);
    ui::why::Memory memory;
    ui::why::Evidence evidence(state, at.value_or(state.t), *run, index, &memory);
    evidence.prover = ui::why::proverFor(history);
    evidence.isOfWholeRun = evidence.playhead >= run->lastTime();
    evidence.deadline = arguments.deadline;
    ui::why::Choice choice;
    if (arguments.period > evidence.playhead)
        return error(
            Tr::tr("--period: expected a time up to %1").arg(QString(ui::text::clock(evidence.playhead))));
    if (arguments.period) {
        const raft::index::Cost row =
            evidence.costs().rows.at(index.timeline().actions().periodAt(*arguments.period, state.n));
        choice = ui::why::aboutPeriod({row.from, row.until});
    }
    ui::why::Answer answer;
    bool hasWarning = false;
    if (ui::why::isDiagnosable(run->header()) && std::holds_alternative<std::monostate>(*subject)) {
        answer = ui::why::diagnoser().answer(ui::why::aboutFailure(state, *run), evidence);
        hasWarning = ui::why::diagnoser().hasWarning(evidence);
    }
    if (answer.findings.empty() && !hasWarning)
        answer = ui::why::explain(evidence, *subject, choice, ui::why::diagnoser().answer).answer;
    if (arguments.isJson) {
        app::console::printJson(answerJson(answer, evidence));
        return raft::Ok{};
    }
    QStringList lines = answerLines(answer, evidence);
    lines.first() =
        Tr::tr("At %1: %2", "a time, a question")
            .arg(QString(ui::text::clock(evidence.playhead, raft::trace::logClockOf(*run))), lines.first());
    print(lines.join(u'\n') + u'\n');
    return raft::Ok{};
}

} // namespace

Usage whyUsage()
{
    return {
        QStringLiteral("raftarium-cli why"),
        QStringLiteral("FILE"),
        Tr::tr("Explain what happened in a recording."),
        Tr::tr("Gives the same answer as Why in the window. By default, it is about the trouble at the end "
               "of the run, or else about its worst period. For a lab's test or another program, it is the "
               "diagnosis. "
               "Each step cites its event. Use - to read standard input.\n"
               "Exit code: 0 = answered, 2 = invalid arguments, 3 = the recording cannot be read."),
        {{Tr::tr("Options"),
          {{QStringLiteral("at"), QStringLiteral("TIME"), Tr::tr("Ask at this cluster time.")},
           {QStringLiteral("node"), QStringLiteral("NODE"),
            Tr::tr("Ask about this node, such as S2 or leader.")},
           {QStringLiteral("entry"), QStringLiteral("INDEX"),
            Tr::tr("Ask about the entry at this index. Without --node, it is the one in the leader's log.")},
           {QStringLiteral("period"), QStringLiteral("TIME"),
            Tr::tr("Ask which fault is to blame for the row of costs that contains this time.")},
           deadlineOption(),
           {QStringLiteral("json"), {}, Tr::tr("Print one JSON object.")}}}},
        {QStringLiteral("raftarium-cli why run.raftlog"),
         QStringLiteral("raftarium-cli why run.raftlog --at 500ms --node S2"),
         QStringLiteral("raftarium-cli why run.raftlog --entry 1 --json")}};
}

int runWhy(const QStringList& arguments)
{
    const auto fail = [](const raft::Error& error, int code) {
        Terminal::problem(QString::fromStdString(error.message));
        return code;
    };
    const auto parsed = parseWhy(arguments);
    if (!parsed)
        return fail(parsed.error(), 2);
    const auto recording = readRecording(parsed->path);
    if (!recording) {
        const bool mayBeLog = QFileInfo(parsed->path).isFile() && !parsed->path.contains(u".raftlog");
        const QString advice = mayBeLog ? extensions().adviceForOtherFiles : QString();
        return fail({recording.error().message + (advice.isEmpty() ? "" : '\n' + advice.toStdString())}, 3);
    }
    if (!recording->remark.empty())
        Terminal::problem(QString::fromStdString(recording->remark));
    const auto explained = explain(*parsed, recording->store);
    return explained ? 0 : fail(explained.error(), 2);
}

} // namespace cli
