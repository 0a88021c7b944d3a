// SPDX-License-Identifier: MIT
#include "raftcore/outside/diagnosis/cause.h"

#include "raftcore/outside/diagnosis/stateplace.h"

#include <algorithm>
#include <array>

namespace ui::why::observed {

namespace {

// A reader follows up no more than this many findings of one sort.
constexpr std::size_t maxOfOneSort = 3;

struct Suspicion {
    const Cause* cause;
    Detection detection;
    std::uint64_t event = 0; // the last that it cites
    bool isProven() const { return cause->step == Step::Proven; }
};
using Suspicions = std::vector<Suspicion>;

Events eventsOf(const Detection& detection)
{
    Events events = detection.events;
    for (const Claim& claim : detection.evidence)
        events.insert(events.end(), claim.events.begin(), claim.events.end());
    std::erase(events, 0U);
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
    return events;
}

Suspicions detectAll(const Inquiry& inquiry)
{
    Suspicions found;
    for (const Cause& cause : causes()) {
        const bool answers = cause.answers.has(inquiry.complaint.kind);
        const bool isKnown =
            std::ranges::any_of(found, [&](const Suspicion& each) { return each.cause->code == cause.code; });
        Detected detected =
            !isKnown && (answers || cause.step == Step::Proven) ? cause.detect(inquiry) : Detected();
        if (!detected)
            continue;
        // Without a failure, there is nothing that a proven finding could be unrelated to.
        if (cause.step == Step::Proven)
            detected->isOver = inquiry.hasFailed() && (detected->isOver || !answers);
        detected->isOver = detected->isOver || detected->isUnrelated;
        const Events events = eventsOf(*detected);
        found.push_back({&cause, std::move(*detected), events.empty() ? 0 : events.back()});
    }
    return found;
}

Finding toFinding(const Suspicion& suspicion, bool isAlsoFound)
{
    const Detection& detection = suspicion.detection;
    Finding finding{std::string(suspicion.cause->code), suspicion.isProven(), detection.node,
                    eventsOf(detection)};
    finding.text = detection.text;
    const auto fillFrom = [&](const Cause& row) {
        if (finding.text.isEmpty() && row.text != nullptr)
            finding.text = Tr::tr(row.text);
        if (finding.lesson.empty()) {
            finding.citation = row.citation;
            finding.rule = row.rule;
            finding.lesson = row.lesson;
        }
    };
    fillFrom(*suspicion.cause);
    for (const Cause& row : causes()) {
        if (row.code == finding.code)
            fillFrom(row);
    }
    finding.claims = detection.evidence;
    finding.place = detection.place;
    finding.isAlsoFound = isAlsoFound;
    return finding;
}

// Later violations usually follow from the first, so of those that explain the failure only that is told. Of the
// others, those before it are told, or just the first if none explains the failure.
void dropConsequences(const Inquiry& inquiry, Suspicions& proven)
{
    bool hasExplanation = false, hasOther = false;
    const auto isViolation = [&](const Suspicion& each) {
        return inquiry.firstViolation(each.cause->code) != nullptr;
    };
    const bool isExplained = std::ranges::any_of(
        proven, [&](const Suspicion& each) { return isViolation(each) && !each.detection.isOver; });
    Suspicions kept;
    for (Suspicion& each : proven) {
        if (isViolation(each)) {
            if (hasExplanation || (hasOther && !isExplained))
                continue;
            (each.detection.isOver ? hasOther : hasExplanation) = true;
        }
        kept.push_back(std::move(each));
    }
    proven = std::move(kept);
}

// Removes from the ranked causes those that only repeat a better one, and sets aside those that follow from the first.
void dropRepeats(Suspicions& likely)
{
    // Mostly what the probes show, and what the messages suggest for the same mistake.
    constexpr auto sameMistake = std::to_array<std::pair<std::string_view, std::string_view>>({
        {"state-lost-in-restart", "state-not-restored"},
        {"state-lost-in-restart", "snapshot-index-not-restored"},
        {"wrong-snapshot-saved", "old-snapshot-saved"},
        {"wrong-snapshot-saved", "snapshot-dropped"},
        {"snapshot-not-restored", "snapshot-dropped"},
        {"snapshot-not-restored", "lastapplied-not-restored"},
        {"snapshot-dropped", "lastapplied-not-restored"},
        {"wrong-snapshot-sent", "wrong-snapshot"},
        {"wrong-snapshot-applied", "wrong-snapshot"},
        {"term-not-adopted", "denial-keeps-term"},
        {"denies-up-to-date-log", "denies-every-vote"},
        {"trimmed-lastlogindex", "wrong-last-log"},
        {"matchindex-not-raised", "commit-not-advanced"},
    });
    const auto codeOf = [](const Suspicion& each) { return each.cause->code; };
    // The probes show that a value was lost, and the persister shows that it had been saved.
    const auto lost = std::ranges::find(likely, std::string_view("state-lost-in-restart"), codeOf);
    const auto unread = std::ranges::find(likely, std::string_view("state-not-restored"), codeOf);
    if (lost != likely.end() && unread != likely.end() && lost->detection.node == unread->detection.node) {
        std::vector<Claim>& evidence = lost->detection.evidence;
        evidence.insert(std::ranges::find_if(evidence, isAboutPlace), unread->detection.evidence.begin(),
                        unread->detection.evidence.end());
        lost->detection.text = Tr::tr(unread->cause->text);
    }
    for (const auto& [shown, suggested] : sameMistake) {
        const auto repeat = std::ranges::find(likely, suggested, codeOf);
        if (repeat != likely.end() && std::ranges::find(likely, shown, codeOf) < repeat)
            likely.erase(repeat);
    }
    const auto isFounded = [](const Suspicion& each) {
        return !each.detection.isGuess && !each.detection.isOver;
    };
    if (std::ranges::any_of(likely, isFounded))
        std::erase_if(likely, [](const Suspicion& each) { return each.detection.isGuess; });
    // A node whose stored state is wrong makes the later steps look wrong too.
    if (likely.empty() || likely.front().cause->step != Step::Storage || likely.front().detection.isOver)
        return;
    for (Suspicion& each : likely) {
        if (each.cause->step > Step::Service && each.detection.explains == 0)
            each.detection.isUnrelated = true;
    }
}

} // namespace

const Causes& causes()
{
    static const Causes all = [] {
        Causes rows;
        for (const auto part : {
                 stateCauses,
                 keyValueCauses,
                 provenCauses,
                 blockingCauses,
                 storageCauses,
                 electionCauses,
                 leaderCauses,
                 lagCauses,
                 unreadableCauses,
                 commitCauses,
                 applyingCauses,
                 panicCauses,
                 speedCauses,
             }) {
            const Causes more = part();
            rows.insert(rows.end(), more.begin(), more.end());
        }
        return rows;
    }();
    return all;
}

std::vector<Finding> findingsOf(const Inquiry& inquiry)
{
    Suspicions proven, likely;
    for (Suspicion& each : detectAll(inquiry))
        (each.isProven() ? proven : likely).push_back(std::move(each));
    std::ranges::stable_sort(proven, {}, &Suspicion::event);
    dropConsequences(inquiry, proven);

    // The cause of a violation shares its fate.
    const auto explained = [&](const Suspicion& cause) {
        return std::ranges::find_if(proven, [&](const Suspicion& each) {
            return each.event == cause.detection.explains && each.detection.explains == 0;
        });
    };
    std::erase_if(likely, [&](const Suspicion& each) {
        return each.detection.explains != 0 && explained(each) == proven.end();
    });
    Events replaced;
    for (Suspicions* list : {&proven, &likely}) {
        for (Suspicion& each : *list) {
            if (each.detection.explains == 0 || explained(each) == proven.end())
                continue;
            each.detection.isOver = explained(each)->detection.isOver;
            if (each.detection.replaces)
                replaced.push_back(each.detection.explains);
        }
    }
    const bool isExplained =
        std::ranges::any_of(proven, [](const Suspicion& each) { return !each.detection.isOver; })
        && inquiry.complaint.kind != Complaint::NoVerdict;
    const bool isBlocked = std::ranges::any_of(likely, [](const Suspicion& each) {
        return each.cause->step == Step::Running && !each.detection.isOver;
    });
    std::erase_if(proven, [&](const Suspicion& each) {
        return each.detection.explains == 0 && std::ranges::count(replaced, each.event) > 0;
    });
    std::erase_if(likely, [&](const Suspicion& each) {
        return each.detection.explains == 0 && !each.detection.isUnrelated && (isExplained || isBlocked)
            && each.cause->step > Step::Service;
    });
    std::ranges::stable_sort(likely, {}, [](const Suspicion& each) {
        return std::tuple(each.detection.isOver, each.detection.explains == 0, each.cause->step);
    });
    dropRepeats(likely);

    std::vector<Finding> findings;
    const bool hasLasted = isExplained
        || std::ranges::any_of(likely, [](const Suspicion& each) { return !each.detection.isOver; });
    const auto isAside = [&](const Suspicion& each) {
        const Detection& found = each.detection;
        return found.isUnrelated || (found.isOver && (hasLasted || each.isProven() || found.explains != 0));
    };
    for (const bool isAlsoFound : {false, true}) {
        for (const Suspicions* list : {&proven, &likely}) {
            std::size_t told = 0;
            for (const Suspicion& each : *list) {
                if (isAside(each) == isAlsoFound && told++ < maxOfOneSort)
                    findings.push_back(toFinding(each, isAlsoFound));
            }
        }
    }
    addPlaces(inquiry, findings);
    return findings;
}

} // namespace ui::why::observed
