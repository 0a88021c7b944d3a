// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/oddswords.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/evidence.h"

#include <algorithm>

namespace raft::odds {

using ui::text::duration, ui::why::addSentence;

namespace {

// A share is never rounded to none or to all.
Text shareOf(std::size_t count, const Group& group)
{
    const double percent = 100 * static_cast<double>(count) / static_cast<double>(group.trials.size());
    int decimals = 0;
    for (double rest = std::min(percent, 100 - percent); rest > 0 && rest < 0.95; ++decimals)
        rest *= 10;
    return Tr::tr("%1%", "a share").arg(Text::shortDecimal(percent, decimals));
}

Text waitWords(Repair::Kind kind)
{
    if (kind == Repair::Kind::Healed)
        return Tr::tr("Yours lasted until you healed it after %1.");
    if (kind == Repair::Kind::Settings)
        return Tr::tr("Yours lasted until you changed the settings after %1.");
    return kind == Repair::Kind::OtherCommand ? Tr::tr("Yours lasted until your command after %1.")
                                              : Tr::tr("Yours lasted until the fault ended after %1.");
}

bool isLengthCertain(const Incident& incident)
{
    return incident.repair && incident.repair->kind == Repair::Kind::Needless;
}

// The wait for a repair is the same in every repetition, so only the election after it is compared.
Text repairWords(const Incident& incident, const Repair& repair, const Group& group)
{
    const Time repaired = incident.at + repair.at;
    const Duration wait = repaired - incident.outage.from;
    Text words = waitWords(repair.kind).arg(duration(wait));
    const std::size_t waiting =
        group.count([&](const Trial& trial) { return trial.timeAfter(repair.at).has_value(); });
    addSentence(words,
                waiting == group.trials.size() ? Tr::tr("That was not luck.")
                                               : Tr::tr("%1 do not last that long.", "a share")
                                                     .arg(shareOf(group.trials.size() - waiting, group)));
    if (!incident.outage.won || incident.outage.won->at <= repaired)
        return words;
    const Duration recovery = incident.length - wait;
    std::vector<Duration> recoveries;
    for (const Trial& trial : group.trials) {
        if (const std::optional<Duration> after = trial.timeAfter(repair.at))
            recoveries.push_back(*after);
    }
    std::ranges::sort(recoveries);
    addSentence(words,
                recoveries.empty()
                    ? Tr::tr("The election after that took %1.").arg(duration(recovery))
                    : Tr::tr("The election after that took %1, and typically takes %2.")
                          .arg(duration(recovery), duration(recoveries[(recoveries.size() - 1) / 2])));
    return words;
}

Text ownRank(const Incident& incident, const Group& group)
{
    const Text length = duration(incident.length);
    if (incident.repair && !isLengthCertain(incident))
        return repairWords(incident, *incident.repair, group);
    const std::size_t shorter =
        group.count([&](const Trial& trial) { return trial.length && *trial.length < incident.length; });
    const std::size_t longer =
        group.count([&](const Trial& trial) { return !trial.length || *trial.length > incident.length; });
    if (!incident.outage.until)
        return Tr::tr("Yours has lasted %1 so far.").arg(length);
    if (shorter + longer == 0)
        return Tr::tr("Yours took %1, and so does every repetition.").arg(length);
    if (isLengthCertain(incident))
        return Tr::tr("Yours took %1, and takes about as long if the fault goes on. That was not luck.")
            .arg(length);
    if (shorter < longer)
        return Tr::tr("Yours took %1, shorter than %2 of 100.")
            .arg(length, 100 * longer / group.trials.size());
    return Tr::tr("Yours took %1, longer than %2 of 100.").arg(length, 100 * shorter / group.trials.size());
}

// What a repetition has besides the incident itself.
struct Background {
    explicit Background(const Incident& incident)
        : delay(incident.options.delay)
        , jitter(incident.options.jitter)
    {
        for (const trace::Fault& each : incident.faults)
            add(each);
        for (const cluster::command::AppendStream& stream : incident.streams)
            rates[stream.client] = stream.perSecond;
        for (const Step& step : incident.steps) {
            const auto* stream = std::get_if<cluster::command::AppendStream>(&step.command);
            const auto* inflict = std::get_if<cluster::command::Inflict>(&step.command);
            if (stream != nullptr && step.at <= Duration())
                rates[stream->client] = stream->perSecond;
            else if (inflict != nullptr && inflict->every > Duration())
                faults.push_back(Tr::tr("%1, every %2", "a fault that repeats")
                                     .arg(ui::Narrator::fault(inflict->fault), duration(inflict->every)));
            else if (step.at && *step.at != Duration())
                ++otherCommands;
        }
    }

    void add(const trace::Fault& fault)
    {
        if (const auto* slow = std::get_if<trace::fault::Delay>(&fault);
            slow != nullptr && slow->from.empty() && slow->to.empty())
            std::tie(delay, jitter) = std::pair(slow->delay, slow->jitter);
        else if (const Text words = ui::Narrator::fault(fault); !std::ranges::contains(faults, words))
            faults.push_back(words);
    }

    Duration delay, jitter;
    std::map<std::string, double> rates;
    TextList faults;
    int otherCommands = 0;
};

} // namespace

Text ownOutageWords(const Incident& incident)
{
    return Tr::tr("At %1: %2", "a time, an outage")
        .arg(ui::text::clock(incident.outage.from), incident.story);
}

Text clusterWords(const Incident& incident)
{
    const cluster::LabOptions& options = incident.options;
    const Background background(incident);
    const Value timeout{std::pair(incident.tuning.electionTimeoutMin, incident.tuning.electionTimeoutMax)};
    TextList parts{Tr::tr("%Ln nodes", nullptr, static_cast<int>(options.nodes)),
                   Tr::tr("the leader %1").arg(ui::text::of(options.leader.node)), Tr::tr("the same rules"),
                   options.electionsByHand ? Tr::tr("elections by hand")
                                           : Tr::tr("timeouts of %1").arg(timeout.words())};
    if (!incident.nodeSettings.empty())
        parts.push_back(Tr::tr("the nodes' own timeouts and rules"));
    parts.push_back(
        background.jitter > Duration()
            ? Tr::tr("links of %1 ± %2").arg(duration(background.delay), duration(background.jitter))
            : Tr::tr("links of %1").arg(duration(background.delay)));
    if (!options.dataCenters.isEmpty())
        parts.push_back(Tr::tr("data centers up to %1 apart")
                            .arg(duration(options.dataCenters.longestDelay(options.delay))));
    parts.push_back(Tr::tr("disk writes of %1").arg(duration(options.diskLatency)));
    double rate = 0;
    for (const auto& [client, perSecond] : background.rates)
        rate += perSecond;
    parts.push_back(rate > 0 ? Tr::tr("a load of %1/s", "writes").arg(Text::shortDecimal(rate, 3))
                             : Tr::tr("no load"));

    Text words = Tr::tr("Repeated with other random numbers: %1.").arg(Text::list(parts));
    if (incident.hasMeasuredDelays)
        addSentence(words, Tr::tr("The delays were measured in your live run."));
    if (!background.faults.empty())
        addSentence(
            words,
            Tr::tr("Active faults: %1.").arg(Text::join(background.faults, Tr::tr("; ", "between clauses"))));
    return words;
}

Text setupWords(const Incident& incident)
{
    const Background background(incident);
    Text words = clusterWords(incident);
    if (background.otherCommands > 0)
        addSentence(words,
                    Tr::tr("It repeats %Ln more commands from shortly before or during the outage.", nullptr,
                           background.otherCommands));
    if (!incident.hasTrigger)
        addSentence(words,
                    Tr::tr("No new fault led to this outage, so each run waits up to %1 for one of its own.")
                        .arg(duration(watchTime(incident))));
    return words;
}

Text verdictWords(const Incident& incident, const Group& group)
{
    Text words = group.value == Value()
        ? Text()
        : Tr::tr("%1: %2.").arg(settingWords(group.value), group.value.words());
    TextList overridden;
    for (const NodeId& node : group.value.overriddenNodes(incident))
        overridden.push_back(ui::text::of(node));
    if (!overridden.empty())
        addSentence(words,
                    Tr::tr("This overrides what you set for %1.", "nodes").arg(Text::list(overridden)));
    if (group.value.isOwnIn(incident))
        addSentence(words, ownRank(incident, group));
    const Text limit = duration(timeLimit(withValue(incident, group.value)));
    const std::size_t splits = group.count(&Trial::hasSplitVote);
    const std::size_t spared = group.count([](const Trial& trial) { return trial.length == Duration(); });
    const Duration median = group.percentile(50).value_or(Duration());
    const bool isFixed = isLengthCertain(incident)
        || (median == incident.length && group.trials.front().length == group.trials.back().length);
    if (median > Duration() && !(isFixed && group.value.isOwnIn(incident)))
        addSentence(words,
                    splits > 0
                        ? Tr::tr("Half take at most %1, and %2 have a split vote.")
                              .arg(duration(median), shareOf(splits, group))
                        : Tr::tr("Half take at most %1, and none has a split vote.").arg(duration(median)));
    else if (splits > 0)
        addSentence(words, Tr::tr("%1 have a split vote.", "a share").arg(shareOf(splits, group)));
    if (spared > 0)
        addSentence(words, Tr::tr("%1 have no outage.", "a share").arg(shareOf(spared, group)));
    if (group.unfinished() == group.trials.size())
        addSentence(words, Tr::tr("No repetition recovers within %1.").arg(limit));
    else if (group.unfinished() > 0)
        addSentence(
            words,
            Tr::tr("%1 do not recover within %2.", "a share").arg(shareOf(group.unfinished(), group), limit));
    return words;
}

TextList detailWords(const Incident& incident, const Group& group)
{
    TextList lines, winners, unlucky;
    Text reasons;
    for (const auto& [node, possible] : incident.obstacles) {
        const Text obstacle = group.obstacleOf(node, incident);
        if (const std::size_t wins = group.winsOf(node); wins > 0)
            winners.push_back(Tr::tr("%1 in %2", "a node wins in a share of the runs")
                                  .arg(ui::text::of(node), shareOf(wins, group)));
        else if (obstacle.isEmpty())
            unlucky.push_back(ui::text::of(node));
        else if (!reasons.contains(obstacle))
            addSentence(reasons, obstacle);
    }
    if (!winners.empty())
        lines.push_back(Tr::tr("Who wins: %1.").arg(Text::list(winners)));
    if (!reasons.isEmpty() && (!winners.empty() || unlucky.empty()))
        lines.push_back(Tr::tr("Who never wins: %1").arg(reasons));
    if (!winners.empty() && !unlucky.empty())
        lines.push_back(
            Tr::tr("%1 won none of the %Ln repetitions.", nullptr, static_cast<int>(group.trials.size()))
                .arg(Text::list(unlucky)));
    if (const std::size_t kept = group.count(
            [](const Trial& trial) { return trial.length > Duration() && trial.winner.isEmpty(); });
        kept > 0)
        lines.push_back(
            Tr::tr("In %1, the outage ends without an election.", "a share").arg(shareOf(kept, group)));
    if (const std::size_t deposed = group.count(&Trial::losesWinner); deposed > 0)
        lines.push_back(Tr::tr("In %1, the winner is deposed at once, and another outage follows.", "a share")
                            .arg(shareOf(deposed, group)));
    if (const std::size_t disturbed = group.count(&Trial::wasDisturbed); disturbed > 0)
        lines.push_back(
            Tr::tr("%1 lost their leader even before the incident, and were started again.", "a share")
                .arg(shareOf(disturbed, group)));
    return lines;
}

Text settingWords(const Value& value)
{
    if (value.ruleSet)
        return Tr::tr("Rule set");
    return value.rule ? ui::rules::title(value.rule->first) : Tr::tr("Election timeout");
}

TextList columnTitles(const Value& value)
{
    return {value.rule ? Tr::tr("Rule") : settingWords(value),
            Tr::tr("Median"),
            Tr::tr("99%", "percentile"),
            Tr::tr("Split votes"),
            Tr::tr("Unfinished"),
            Tr::tr("Price")};
}

TextList rowOf(const Incident& incident, const Group& group)
{
    const auto lengthAt = [&](std::size_t percent) {
        const std::optional<Duration> length = group.percentile(percent);
        if (length == Duration())
            return Tr::tr("no outage");
        return length ? duration(*length) : "> " + duration(timeLimit(withValue(incident, group.value)));
    };
    const std::optional<Duration> price = group.quietLossPerMinute();
    const Text name = group.value == Value() ? Tr::tr("as recorded", "a value") : group.value.words();
    return {group.value.isOwnIn(incident) ? Tr::tr("%1 (yours)", "a value").arg(name) : name,
            lengthAt(50),
            lengthAt(99),
            shareOf(group.count(&Trial::hasSplitVote), group),
            shareOf(group.unfinished(), group),
            price
                ? Tr::tr("%1 s/min").arg(Text::shortDecimal(std::chrono::duration<double>(*price).count(), 2))
                : Text()};
}

Text priceWords()
{
    return Tr::tr("The price is the time without commits on this network when the incident does not happen.");
}

} // namespace raft::odds
