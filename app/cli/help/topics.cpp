// SPDX-License-Identifier: MIT
#include "app/cli/help/topics.h"

#include "app/cli/runoptions.h"
#include "app/cli/tr.h"
#include "app/cli/values.h"
#include "app/cli/verboption.h"
#include "raftcore/analysis/narration/rules.h"

namespace cli {

namespace {

app::OptionGroup verbGroup(raft::cluster::Verb::Group group, const QString& title)
{
    app::OptionGroup options{title, {}};
    for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
        if (verb.group == group && verb.option.name)
            options.common.push_back(optionFor(verb));
    }
    return options;
}

Topic rulesTopic()
{
    Topic topic{
        QStringLiteral("rules"),
        Tr::tr("Turn a rule off from the start with --rule-off NAME, or switch it later with --rule "
               "NAME=off@2s. Letter case does not matter. See docs/reference/rules.md for what goes wrong "
               "without each rule.")};
    for (const raft::RuleInfo& info : raft::allRules()) {
        const QString form =
            info.onByDefault ? QStringLiteral("%1 (%2). %3") : Tr::tr("%1 (%2). %3 Off by default.");
        topic.terms.emplace_back(
            QString::fromUtf8(info.name),
            form.arg(ui::rules::title(info.rule), ui::rules::section(info.rule), ui::rules::what(info.rule)));
    }
    for (const QString& name : changeNames()) {
        const raft::Rule change = raft::ruleFromString(name.toStdString()).value_or(raft::Rule());
        topic.terms.emplace_back(name,
                                 Tr::tr("A changed line, for --change. %1").arg(ui::rules::instead(change)));
    }
    return topic;
}

Topic valuesTopic()
{
    return {QStringLiteral("values"),
            Tr::tr("Quote values that contain blanks, > or | to protect them from the shell."),
            {},
            {{QStringLiteral("TIME"), Tr::tr("Cluster time with a unit: 250us, 12ms, 3s, 2min or 1h.")},
             {QStringLiteral("BYTES"), Tr::tr("A number with an optional unit: 64KiB, 16MiB or 1GiB.")},
             {QStringLiteral("PERCENT"),
              Tr::tr("A percentage such as 5%. A probability can also be written as 0.05.")},
             {QStringLiteral("RATE"), Tr::tr("A number per second of cluster time: 20/s.")},
             {QStringLiteral("FILE"),
              Tr::tr("A path, or “-” for standard input or output. An output cannot also be an input or "
                     "another output.")},
             {QStringLiteral("NODE"),
              Tr::tr("A node such as S2 or a data center, in any letter case, or a selector: leader, "
                     "candidate, follower-N, "
                     "followers, minority, majority, random-N, up, all or others. A command goes to every "
                     "matching node, and fails only if all refuse it. Client commands, --transfer and "
                     "--force-recovery need exactly one match.")},
             {QStringLiteral("NODES"), Tr::tr("Names or selectors, joined by plus signs: S1+S2.")}}};
}

Topic exitTopic()
{
    return {
        QStringLiteral("exit-status"),
        Tr::tr("A command's own help mentions any exceptions to these codes."),
        {},
        {{QStringLiteral("0"),
          Tr::tr("Success. Violations that follow from a broken assumption, such as a lying disk, do not "
                 "count as failures.")},
         {QStringLiteral("1"),
          Tr::tr(
              "A property was violated, a scenario failed, a replay differed, or a search found nothing.")},
         {QStringLiteral("2"),
          Tr::tr("The arguments or a scenario are invalid, an output would overwrite a protected file, or "
                 "the recording cannot be replayed.")},
         {QStringLiteral("3"),
          Tr::tr("The command could not run, for example because a directory is in use or a file cannot be "
                 "written.")}}};
}

} // namespace

std::vector<Topic> helpTopics()
{
    using enum raft::cluster::Verb::Group;
    const QString timed =
        Tr::tr("These options can be repeated. Those with the same time run in the order given; without a "
               "time, they run at the start. One that can never work is an invalid argument. One that fails "
               "during the run is reported on standard error, and the run continues.");
    return {
        {QStringLiteral("faults"),
         Tr::tr(
             "Every fault accepts for=TIME to end by itself, every=TIME to repeat, and times=N to limit the "
             "rounds. Settings follow commas, before or after the time: --kill leader,for=200ms,every=1s@3s. "
             "A node is a name or a selector; see “help values”. docs/reference/faults.md has the exact "
             "effects.")
             + u'\n' + timed,
         {verbGroup(Processes, Tr::tr("Processes")), verbGroup(Connectivity, Tr::tr("Connectivity")),
          verbGroup(Links, Tr::tr("Link quality (all links, unless from= or to= is set)")),
          verbGroup(Clocks, Tr::tr("Timers and clocks")), verbGroup(Disks, Tr::tr("Disks"))}},
        {QStringLiteral("clients"),
         Tr::tr("Settings follow the time: --write 'set x 3@1s,client=bob'.") + u'\n' + timed,
         {verbGroup(Clients, Tr::tr("Clients")), verbGroup(Administration, Tr::tr("Administration"))}},
        {QStringLiteral("tuning"),
         Tr::tr("These options apply to live, lab, soak and search. The last two default to a delay of 5ms, "
                "a jitter of 4ms, a disk latency of 2ms and a snapshot every 200 entries. --tune changes "
                "timers and limits during a run."),
         {tuningGroup()}},
        rulesTopic(),
        valuesTopic(),
        exitTopic()};
}

} // namespace cli
