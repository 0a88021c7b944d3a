// SPDX-License-Identifier: MIT
// Decides what a diagnosis says. A finding's rank follows from its place on the trail of the failure.
#include "app/addons/outside/diagnosis/findings.h"

#include "app/addons/outside/diagnosis/facts.h"
#include "app/addons/outside/diagnosis/trail.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// A reader who has a failure to repair follows up no more than this many other mistakes.
constexpr std::size_t maxAlsoFound = 2;

Finding toFinding(const Suspicion& suspicion, bool isAlsoFound)
{
    const auto& [code, detection] = suspicion;
    Events events = detection.events;
    for (const Claim& claim : detection.evidence)
        events.append_range(claim.events);
    std::erase(events, 0U);
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
    return {std::string(code->code),
            detection.isProven,
            detection.node,
            std::move(events),
            detection.evidence,
            detection.text.isEmpty() ? Tr::tr(code->text) : detection.text,
            code->citation,
            code->rule,
            std::string(code->lesson),
            detection.place,
            isAlsoFound,
            detection.isSeen};
}

Text placeOrUnknown(const std::string& place)
{
    return place.empty() ? Tr::tr("a place outside your code") : text::plain(place);
}

Text wordsFor(const Sighting& crash)
{
    const Text place = placeOrUnknown(crash.text), message = text::plain(crash.detail);
    const bool isExit = crash.count != 0;
    if (isExit && crash.text.empty())
        return Tr::tr("The program exited before the test ended. Its last line was: %1").arg(message);
    if (isExit)
        return Tr::tr("The program exited at %1: %2.").arg(place, message);
    // If the shim has not checked a Call, it fails only in its receiver, where the caller's line is unknown.
    if (crash.text.empty() && crash.detail.starts_with("reflect: Call using "))
        return Tr::
            tr("A Call passes another type than its handler takes, so look for a missing “&”. Go says: %1.")
                .arg(message);
    return Tr::tr("The program panicked at %1: %2.").arg(place, message);
}

// What Go's runtime has reported.
std::vector<Suspicion> reportsOf(const Inquiry& inquiry)
{
    std::vector<Suspicion> reports;
    const auto add = [&](Code code, const Sighting& seen, Complaint::Kind kind, const std::string& place,
                         Text words) {
        const Bearing bearing = asideIf(inquiry.hasFailed() && inquiry.complaint.kind != kind);
        reports.push_back(
            {code, {{}, {}, bearing, parsePlace(place), 0, std::move(words), {seen.at.n}, true}});
    };
    if (const Sighting* crash = inquiry.latest(witness::panic))
        add("panic", *crash, Complaint::Crash, crash->text, wordsFor(*crash));
    if (const Sighting* race = inquiry.latest(witness::race))
        add("data-race", *race, Complaint::Race, race->text.empty() ? race->detail : race->text,
            Tr::tr("Go found a data race between %1 and %2.")
                .arg(placeOrUnknown(race->text), placeOrUnknown(race->detail)));
    return reports;
}

// The suspicion that comes before the wrong steps on the trail, or in their place. `first` is the earliest of those.
const Suspicion* leadingSuspicion(const Inquiry& inquiry, const std::vector<Suspicion>& suspicions,
                                  const WrongStep* first)
{
    const auto find = [&](const auto& fits) {
        const auto found = std::ranges::find_if(
            suspicions, [&](const Suspicion& each) { return fits(each.code->part, each.detection); });
        return found != suspicions.end() ? &*found : nullptr;
    };
    const auto isDirect = [](const Detection& each) {
        return each.bearing == Bearing::Instead || (each.bearing == Bearing::Direct && each.explains == 0);
    };
    // A node that is blocked takes no further steps, right or wrong.
    if (const Suspicion *blocked =
            find([&](Part part, const Detection& each) { return part == Part::Running && isDirect(each); }))
        return blocked;
    if (first != nullptr && first->violation == nullptr)
        return nullptr;
    if (first != nullptr) {
        if (const Suspicion* cause =
                find([&](Part, const Detection& each) { return each.explains == first->at.n; }))
            return cause;
        // What a node has stored, or says about its log, comes before the messages that the monitor judges.
        return find([&](Part part, const Detection& each) {
            return isDirect(each)
                && (part <= Part::Ballot || each.bearing == Bearing::Instead
                    || inquiry.complaint.kind == Complaint::NoVerdict);
        });
    }
    const Suspicion* direct = find([&](Part, const Detection& each) { return isDirect(each); });
    return direct != nullptr
        ? direct
        : find([](Part, const Detection& each) { return each.bearing == Bearing::Weak; });
}

} // namespace

std::vector<Suspicion> suspicionsOf(const Inquiry& inquiry)
{
    std::vector<Suspicion> found;
    for (const auto group :
         {machineExaminers, blockingExaminers, storageExaminers, serviceExaminers, unreadableExaminers,
          crashExaminers, electionExaminers, denialExaminers, timerExaminers, leaderExaminers, lagExaminers,
          heartbeatExaminers, commitExaminers, applyingExaminers, speedExaminers}) {
        for (const Examiner& examiner : group()) {
            if (Suspected suspicion = examiner.startsFrom.has(inquiry.complaint.kind)
                    ? examiner.examine(inquiry)
                    : std::nullopt)
                found.push_back(std::move(*suspicion));
        }
    }
    return found;
}

Diagnosis diagnose(const Inquiry& inquiry)
{
    const std::vector<Suspicion> suspicions = suspicionsOf(inquiry), reports = reportsOf(inquiry);
    // A field is recognized by its name, so the probes alone accuse no run in which nothing else went wrong.
    const bool isBad = inquiry.hasFailed() || inquiry.ledger.hasConfirmedViolation();
    WrongSteps wrong = isBad ? wrongStepsOf(inquiry) : WrongSteps();
    const Trail trail(inquiry, wrong);
    const auto firstOnTrail = [&](bool mustBeProven) {
        const auto found = std::ranges::find_if(wrong, [&](const WrongStep& step) {
            return (!mustBeProven || step.violation != nullptr) && trail.passes(step);
        });
        return found != wrong.end() ? &*found : nullptr;
    };
    const WrongStep *first = firstOnTrail(false), *violation = firstOnTrail(true);

    Diagnosis diagnosis{{}, trail.steps()};
    std::vector<Finding>& findings = diagnosis.findings;
    std::vector<Code> told;
    const auto tell = [&](const Suspicion& suspicion, bool isAlsoFound) {
        const bool isFull = isAlsoFound
            && std::cmp_greater_equal(std::ranges::count_if(findings, &Finding::isAlsoFound), maxAlsoFound);
        if (isFull || std::ranges::contains(told, suspicion.code))
            return;
        told.push_back(suspicion.code);
        addPlace(inquiry, suspicion.code, findings.emplace_back(toFinding(suspicion, isAlsoFound)));
    };

    const Suspicion* leading = leadingSuspicion(inquiry, suspicions, first);
    if (leading != nullptr)
        tell(*leading, false);
    else if (first != nullptr)
        tell(toSuspicion(inquiry, *first), false);
    const auto isReplaced = [&](const WrongStep& step) {
        return std::ranges::any_of(suspicions, [&](const Suspicion& each) {
            return each.detection.bearing == Bearing::Instead && each.detection.explains == step.at.n;
        });
    };
    if (violation != nullptr && violation->violation->isConfirmed && !isReplaced(*violation))
        tell(toSuspicion(inquiry, *violation), false);
    for (const bool isAside : {false, true}) {
        for (const Suspicion& report : reports) {
            if (isAside == (report.detection.bearing == Bearing::Aside))
                tell(report, isAside);
        }
    }

    // A later step may only follow from the mistake, and so may one that spoils the same part.
    for (const WrongStep& step : wrong) {
        const bool isNew =
            std::ranges::none_of(told, [&](Code code) { return code->part == step.code->part; });
        if (isNew && (first == nullptr || step.at < first->at) && !isReplaced(step))
            tell(toSuspicion(inquiry, step), true);
    }
    for (const Suspicion& suspicion : suspicions) {
        if (suspicion.detection.bearing == Bearing::Aside)
            tell(suspicion, true);
    }

    // The violation is why a test that passed counts as failed, so no limit may leave it out.
    const auto proven = std::ranges::find_if(wrong, [](const WrongStep& step) {
        return step.violation != nullptr && step.violation->isConfirmed;
    });
    if (!inquiry.hasFailed() && proven != wrong.end() && std::ranges::none_of(findings, &Finding::isProven))
        findings.push_back(toFinding(toSuspicion(inquiry, *proven), true));

    const bool isExplained = !findings.empty() && !findings.front().isAlsoFound;
    if (inquiry.hasFailed() || isExplained)
        diagnosis.facts = factsOf(inquiry,
                                  isExplained && !findings.front().node.isEmpty() ? findings.front().node
                                                                                  : trail.stuckNode());
    return diagnosis;
}

} // namespace addon::diagnosis
