// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/sweepwords.h"

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/scenario/odds/oddswords.h"

#include <algorithm>
#include <ranges>

namespace raft::odds {

namespace {

Text percentWords(const Text& number)
{
    return Tr::tr("%1%", "a share").arg(number);
}

Text toleranceWords(const SweepCurve& curve, Strength strength, const Tolerance& tolerance)
{
    const Text first = amountWords(curve.points[tolerance.first].amount, strength);
    const Text last = amountWords(curve.points[tolerance.last].amount, strength);
    const Text goal = percentWords(Text::number(tolerance.goal));
    if (tolerance.first == tolerance.last)
        return Tr::tr("At %1, at least %2 of the requests are on time.").arg(first, goal);
    if (tolerance.upperLimit && !tolerance.lowerLimit && infoOf(strength).harmless == 0)
        return Tr::tr("Up to %1, at least %2 of the requests are on time.").arg(last, goal);
    return Tr::tr("From %1 to %2, at least %3 of the requests are on time.").arg(first, last, goal);
}

// Two curves can have nearly the same limit, and differ much beyond it. Empty if they do not.
Text differenceWords(const SweepCurve& curve, const SweepCurve& own, Strength strength)
{
    double largest = 25; // percentage points; a smaller difference may be luck
    Text words;
    for (const SweepPoint& point : curve.points) {
        const auto other = std::ranges::find(own.points, point.amount, &SweepPoint::amount);
        if (other == own.points.end()
            || std::abs(point.share().percent() - other->share().percent()) <= largest)
            continue;
        largest = std::abs(point.share().percent() - other->share().percent());
        words = Tr::tr("It differs most at %1, with %2 against %3 for your settings.",
                       "a fault's strength, two shares")
                    .arg(amountWords(point.amount, strength), shareWords(point.share()),
                         shareWords(other->share()));
    }
    return words;
}

} // namespace

Text titleOf(Strength strength)
{
    return Tr::tr(infoOf(strength).title);
}

Text questionOf(Strength strength)
{
    return Tr::tr(infoOf(strength).question);
}

Text amountWords(Amount amount, Strength strength)
{
    const Unit unit = infoOf(strength).unit;
    if (unit == Unit::Microseconds)
        return ui::text::duration(Duration(amount));
    const auto number = static_cast<std::uint64_t>(amount);
    return unit == Unit::Ppm ? percentWords(ui::text::percent(number))
                             : Tr::tr("%1 packets/s").arg(Text::grouped(number));
}

Text shareWords(const Share& share)
{
    const std::uint64_t perMille = 1'000 * share.onTime / std::max<std::uint64_t>(1, share.requests);
    return percentWords(Text::shortDecimal(static_cast<double>(perMille) / 10, 1));
}

Text choiceWords(const SweepSetup& setup)
{
    if (!setup.isOfRun)
        return Tr::tr("%1 (not in your run)", "a fault").arg(titleOf(setup.strength));
    const Amount own = amountOf(setup.faults.front(), setup.strength);
    return Tr::tr("%1: %2 at %3", "a fault, its strength, a time")
        .arg(titleOf(setup.strength), amountWords(own, setup.strength), ui::text::clock(setup.givenAt));
}

Text sweptFaultWords(const SweepSetup& setup)
{
    if (!setup.isOfRun)
        return {};
    index::Action action;
    action.dataCenters = std::make_shared<trace::DataCenters>(setup.cluster.options.dataCenters);
    action.faults.append_range(setup.faults | std::views::transform(&cluster::command::Inflict::fault));
    Text words = ui::nameOfAction(action, setup.cluster.options.nodes);
    const cluster::command::Inflict& given = setup.faults.front();
    if (given.every == Duration())
        return words;
    if (given.lasts > Duration())
        words = Tr::tr("%1, for %2", "a fault, its length").arg(words, ui::text::duration(given.lasts));
    return Tr::tr("%1, every %2", "a fault that repeats").arg(words, ui::text::duration(given.every));
}

Text setupWords(const Sweep& sweep)
{
    using ui::why::addSentence;
    const SweepSetup& setup = sweep.setup();
    Text words = Tr::tr("The sweep varies this fault: %1.").arg(sweptFaultWords(setup));
    if (!setup.isOfRun)
        words = setup.strength == Strength::SlowDisk
            ? Tr::tr("Your run has no such fault, so the sweep slows all disks.")
            : Tr::tr("Your run has no such fault, so the sweep adds it to all links.");
    addSentence(words, Tr::tr("It copies your cluster at %1.").arg(ui::text::clock(setup.cluster.at)));
    if (setup.load == SweepSetup::Load::Assumed)
        addSentence(words, Tr::tr("Your run has no stream of writes, so the sweep adds one."));
    else if (setup.load == SweepSetup::Load::Stopped)
        addSentence(words, Tr::tr("No stream of writes ran then, so the sweep takes your latest one."));
    addSentence(words, clusterWords(setup.cluster));
    addSentence(
        words,
        Tr::tr("Each run counts the requests of at least %1 from the beginning of the fault. A request is on "
               "time if it is accepted within %2.")
            .arg(ui::text::duration(sweep.measuredTime()), ui::text::duration(sweep.deadline())));
    return words;
}

Text curveName(const SweepCurve& curve)
{
    return curve.value == Value()
        ? Tr::tr("Your settings")
        : Tr::tr("%1: %2", "a setting, its value").arg(settingWords(curve.value), curve.value.words());
}

Text limitWords(const SweepCurve& curve, Strength strength)
{
    using ui::why::addSentence;
    const std::vector<SweepPoint>& points = curve.points;
    const Tolerance tolerance = toleranceOf(curve, strength);
    const auto wordsAt = [&](const Text& sentence, std::size_t point) {
        return sentence.arg(amountWords(points[point].amount, strength), shareWords(points[point].share()));
    };
    Text words;
    if (tolerance.goal != usualGoal)
        words = wordsAt(Tr::tr("Even at %1, only %2 of the requests are on time."), tolerance.mildest);
    if (tolerance.goal == 0)
        return words;
    addSentence(words, toleranceWords(curve, strength, tolerance));
    const Text beyond = Tr::tr("At %1, the share is %2.", "a fault's strength, a share of the requests");
    if (tolerance.lowerLimit)
        addSentence(words, wordsAt(beyond, tolerance.first - 1));
    if (tolerance.upperLimit)
        addSentence(words, wordsAt(beyond, tolerance.last + 1));
    TextList again;
    for (std::size_t i = 0; i < points.size(); ++i) {
        if ((i < tolerance.first || i > tolerance.last) && points[i].share().reaches(tolerance.goal))
            again.push_back(amountWords(points[i].amount, strength));
    }
    if (!again.empty())
        addSentence(words,
                    Tr::tr("It reaches %1 again at %2.", "a share, a fault's strengths")
                        .arg(percentWords(Text::number(tolerance.goal)), Text::list(again)));
    if (!tolerance.lowerLimit && !tolerance.upperLimit)
        addSentence(
            words,
            strength == Strength::Skew
                ? Tr::tr("There is no limit, because Raft does not use the wall clock. Only clock drift "
                         "changes its timers.")
                : Tr::tr("The sweep found no limit."));
    return words;
}

TextList answerWords(const std::vector<SweepCurve>& curves, const SweepSetup& setup)
{
    const Strength strength = setup.strength;
    TextList lines;
    for (const SweepCurve& curve : curves) {
        Text line = curves.size() > 1
            ? Tr::tr("%1.", "the name of a curve, before its sentence").arg(curveName(curve))
            : Text();
        ui::why::addSentence(line, limitWords(curve, strength));
        ui::why::addSentence(line, differenceWords(curve, curves.front(), strength));
        lines.push_back(line);
    }
    const bool hasOtherFaults = std::ranges::any_of(
        setup.cluster.steps, [](const Step& step) { return faultBegunBy(step.command).has_value(); });
    if (hasOtherFaults && toleranceOf(curves.front(), strength).goal != usualGoal)
        lines.push_back(
            Tr::tr("Your other faults are active at every point. To leave them out, sweep at another time."));
    return lines;
}

} // namespace raft::odds
