// SPDX-License-Identifier: MIT
// Finds where one cluster's lines end and the next one's begin.
#include "app/addons/import/reading.h"

#include <span>

namespace raft::trace::logs {

namespace {

using std::chrono::milliseconds;

void moveLines(Lines::iterator first, Lines::iterator last, Lines& to)
{
    to.insert(to.end(), std::make_move_iterator(first), std::make_move_iterator(last));
}

Run& addPartOf(const Run& whole, std::vector<Run>& runs)
{
    Run& part = runs.emplace_back();
    part.name = whole.name;
    part.result = whole.result;
    part.mayBeMixed = whole.mayBeMixed;
    return part;
}

std::vector<Run> splitByTests(Lines lines)
{
    std::vector<Run> runs(1);
    bool hasNodes = false, hasElection = false;
    bool isCrashing = false; // other threads still print
    const auto begin = [&] {
        runs.emplace_back();
        hasNodes = hasElection = false;
    };
    for (Line& line : lines) {
        const bool isOver = runs.back().result != TestResult::Unknown;
        if (line.meaning == Meaning::RunStart) {
            // The labs start their nodes before they print the test's name.
            const bool isSetup = !runs.back().name.contains(' ') && !hasElection;
            if (isOver || (hasNodes && !isSetup))
                begin();
            runs.back().name = line.words;
        } else if (line.meaning == Meaning::Passed || line.meaning == Meaning::Failed) {
            // Nodes go on printing after their test's result; those lines are not a run.
            if (runs.size() > 1 && !isOver && runs.back().name.empty() && !hasElection
                && line.words.empty()) {
                moveLines(runs.back().lines.begin(), runs.back().lines.end(), runs[runs.size() - 2].lines);
                runs.pop_back();
            }
            isCrashing = line.text.starts_with("panic") || line.text.starts_with("Fatal");
            Run& run = runs.back();
            if (run.result == TestResult::Unknown || !line.words.empty())
                run.result = line.meaning == Meaning::Passed ? TestResult::Passed : TestResult::Failed;
            if (run.name.empty())
                run.name = line.words;
        } else if (isOver && !isCrashing && !line.node.isEmpty() && !line.text.starts_with("  ")) {
            begin();
        }
        hasNodes = hasNodes || !line.node.isEmpty();
        hasElection = hasElection || line.isElection();
        runs.back().lines.push_back(std::move(line));
    }
    return runs;
}

void splitAt(Run& run, std::vector<std::size_t> starts, std::vector<Run>& runs)
{
    if (starts.empty()) {
        runs.push_back(std::move(run));
        return;
    }
    run.mayBeMixed = true; // other unmarked runs may have gone unnoticed
    starts.push_back(run.lines.size());
    auto first = run.lines.begin();
    for (const std::size_t start : starts) {
        const auto last = run.lines.begin() + static_cast<std::ptrdiff_t>(start);
        moveLines(std::exchange(first, last), last, addPartOf(run, runs).lines);
    }
}

// A clock that starts again begins a run, unless the file only moves on to the lines of its next node.
void splitByClock(Run& run, std::vector<Run>& runs)
{
    std::vector<std::size_t> starts;
    std::optional<Time> first;
    Time last{};
    std::set<NodeId> writers, sinceJump;
    for (std::size_t i = 0; i < run.lines.size(); ++i) {
        const Line& line = run.lines[i];
        if (!line.time || line.node.isEmpty() || line.isHearsay)
            continue;
        const Time now = *line.time;
        if (first && now < last) {
            const bool isNextNode = sinceJump.size() == 1 && !writers.contains(line.node);
            const bool isWallClock = now > std::chrono::hours(1);
            const bool restarts = last - now > milliseconds(isWallClock ? 2000 : 100)
                && now - *first < std::min<Duration>(last - now, milliseconds(1000));
            if (restarts && !isNextNode && run.name.empty()) {
                starts.push_back(i);
                first.reset();
                writers.clear();
            } else if (last - now > milliseconds(10) || now <= *first || line.isElection()) {
                run.mayBeMixed = true;
            }
            sinceJump.clear();
        }
        first = first.value_or(now);
        last = now;
        writers.insert(line.node);
        sinceJump.insert(line.node);
    }
    splitAt(run, starts, runs);
}

// In free text, a number that looks like a group's may be anything, so it takes a leader to make it one.
void splitByGroup(Run& run, std::vector<Run>& runs)
{
    const auto isBefore = [](const std::string& a, const std::string& b) { // "9" comes before "10"
        return a.size() != b.size() ? a.size() < b.size() : a < b;
    };
    std::map<std::string, Lines, decltype(isBefore)> groups;
    bool hasOthers = false;
    for (const Line& line : run.lines) {
        const bool showsGroup = line.hasFixedWords
            ? line.isUnderstood()
            : line.meaning == Meaning::Leader && line.evidence != Evidence::Behavior;
        if (showsGroup && !line.group.empty())
            groups[line.group];
        hasOthers = hasOthers || (line.isElection() && line.group.empty());
        run.mayBeMixed = run.mayBeMixed || !line.group.empty() || line.text.contains("shard")
            || line.text.contains("Shard");
    }
    if (groups.size() + (hasOthers ? 1U : 0U) < 2) {
        if (!groups.empty() && run.name.empty() && std::ranges::any_of(run.lines, &Line::hasFixedWords))
            run.name = "group " + groups.begin()->first;
        runs.push_back(std::move(run));
        return;
    }
    Lines others;
    for (Line& line : run.lines) {
        Lines& to = groups.contains(line.group) ? groups[line.group] : others;
        to.push_back(std::move(line));
    }
    for (auto& [group, lines] : groups) {
        Run& part = addPartOf(run, runs);
        part.name.append(run.name.empty() ? "group " : ", group ").append(group);
        part.lines = std::move(lines);
    }
    addPartOf(run, runs).lines = std::move(others);
}

// The first line of the cluster that holds this election: after the last sign of the old one.
std::size_t startOfCluster(const Lines& lines, std::size_t election, Term term)
{
    std::size_t start = election;
    for (std::size_t i = election; i > 0 && !lines[i - 1].isElection() && lines[i - 1].term <= term; --i) {
        if (lines[i - 1].meaning == Meaning::Candidate || lines[i - 1].meaning == Meaning::Vote
            || lines[i - 1].meaning == Meaning::Up)
            start = i - 1;
    }
    return start;
}

// A leader of one of the first terms, long after those terms, belongs to a new cluster.
void splitByTerms(Run& run, std::vector<Run>& runs)
{
    struct Campaign {
        Term before, term;
    };
    std::vector<std::size_t> starts;
    std::map<NodeId, Campaign> campaigns; // since the latest election
    std::map<NodeId, Term> terms, won;
    const Line* latest = nullptr;
    Term highest;
    for (std::size_t i = 0; i < run.lines.size(); ++i) {
        const Line& line = run.lines[i];
        if (line.meaning == Meaning::Candidate)
            campaigns.try_emplace(line.node, Campaign{terms[line.node], {}});
        const bool isCandidate = campaigns.contains(line.node);
        if (!line.term.isZero())
            (isCandidate ? campaigns[line.node].term : terms[line.node]) = line.term;
        const Term term = isCandidate ? campaigns[line.node].term : line.term;
        if (!line.isElection() || line.isHearsay || line.isExported || term.isZero())
            continue;
        const bool isEarlyTerm = term <= Term(3) || term.value() * 3 < highest.value();
        const bool isRepeated = won[line.node] == term && !isCandidate && line.evidence != Evidence::Proof;
        if (latest && isEarlyTerm && !isRepeated) {
            const auto isLater = [&](int gap, int lines) {
                return line.time && latest->time ? *line.time - *latest->time > milliseconds(gap)
                                                 : &line - latest > lines;
            };
            const bool startsOver = term == Term(1) && isCandidate && campaigns[line.node].before >= term;
            const bool repeatsFirstTerm =
                term == highest && term <= Term(line.term.isZero() ? 1 : 2) && run.name.empty();
            if (term < highest
                    ? startsOver || isLater(100, 0)
                    : repeatsFirstTerm && (startsOver || isLater(&line - latest > 20 ? 500 : 2000, 3))) {
                starts.push_back(startOfCluster(run.lines, i, term));
                highest = Term();
                won.clear();
            }
        }
        latest = &line;
        highest = std::max(highest, term);
        won[line.node] = terms[line.node] = term;
        campaigns.clear();
    }
    splitAt(run, starts, runs);
}

// The state of a cluster whose nodes may be about to return to term 0.
struct Before {
    std::map<NodeId, Term> terms;
    std::map<Term, NodeId> leaders;

    bool hasLed(const Line& line) const
    {
        const auto leader = leaders.find(line.term);
        return leader != leaders.end() && leader->second == line.node;
    }
};

// Nodes that restart also print term 0 before they read their disks, but then they go on where they were.
bool beginsCluster(const Lines& lines, std::size_t start, const Before& before)
{
    constexpr std::size_t maxStartLines = 100, maxLines = 1'000, smallestCluster = 3;
    std::set<NodeId> started;
    for (std::size_t i = start; i < std::min(lines.size(), start + maxStartLines); ++i) {
        if (lines[i].isInTermZero)
            started.insert(lines[i].node);
    }
    if (started.size() < std::clamp<std::size_t>(before.terms.size(), 2, smallestCluster))
        return false;
    const Term lastLed = before.leaders.empty() ? Term() : before.leaders.rbegin()->first;
    std::set<NodeId> notLeading;
    for (std::size_t i = start; i < std::min(lines.size(), start + maxLines); ++i) {
        const Line& line = lines[i];
        const bool campaigns = line.meaning == Meaning::Candidate;
        if (campaigns || line.meaning == Meaning::Follower)
            notLeading.insert(line.node);
        if (line.term.isZero())
            continue;
        const auto old = before.terms.find(line.node);
        if (campaigns && line.term <= lastLed && old != before.terms.end() && line.term <= old->second
            && started.contains(line.node))
            return true;
        if (line.claimsToLead() && (!before.hasLed(line) || notLeading.contains(line.node)))
            return line.term <= lastLed;
    }
    return false;
}

// The old nodes print for a moment longer. Such a line has an old term that does not fit the new cluster's first leader.
void forgetLeftovers(Lines& lines, std::size_t start, const Before& before)
{
    constexpr std::size_t maxLines = 200;
    const auto isAsBefore = [&](const Line& line) {
        const auto old = before.terms.find(line.node);
        return old != before.terms.end() && line.term == old->second && !line.isElection()
            && (!line.claimsToLead() || before.hasLed(line));
    };
    const std::span part = std::span(lines).subspan(start, std::min(maxLines, lines.size() - start));
    const auto first = std::ranges::find_if(part, [&](const Line& line) {
        return line.claimsToLead() && !line.term.isZero() && !isAsBefore(line);
    });
    for (auto line = part.begin(); first != part.end() && line != first; ++line) {
        const bool isRival = line->term == first->term && line->claimsToLead() && line->node != first->node;
        if (isAsBefore(*line) && (line->term > first->term || isRival))
            line->forget();
    }
}

// Without a test's title, a new cluster shows when the nodes return to term 0.
void splitByTermZero(Run& run, std::vector<Run>& runs)
{
    std::vector<std::size_t> starts;
    std::optional<std::size_t> firstZero; // since the last line with a higher term
    Before before;
    const bool hasTitle = std::ranges::contains(run.lines, Meaning::RunStart, &Line::meaning);
    for (std::size_t i = 0; i < run.lines.size() && !hasTitle; ++i) {
        const Line& line = run.lines[i];
        if (line.isInTermZero) {
            const std::size_t start = firstZero.value_or(i);
            firstZero = start;
            if (!before.terms[line.node].isZero() && beginsCluster(run.lines, start, before)) {
                starts.push_back(start);
                forgetLeftovers(run.lines, start, std::exchange(before, {}));
            }
        } else if (!line.term.isZero() && !line.isHearsay) {
            firstZero.reset();
            before.terms[line.node] = line.term;
            if (line.claimsToLead())
                before.leaders.emplace(line.term, line.node);
        }
    }
    splitAt(run, starts, runs);
}

void sortByTime(Lines& lines)
{
    std::optional<Time> last;
    for (Line& line : lines)
        line.time = last = line.time ? line.time : last;
    // The hosts of one file were read one after the other, so the order of its lines has to be restored.
    std::ranges::stable_sort(lines, {}, [](const Line& line) {
        return std::tuple(line.time, line.source.file, line.source.line);
    });
}

// A server that takes part in several groups may have another id in each.
bool isOfOneServer(const Lines& lines)
{
    std::map<std::string, NodeId> writers;
    for (const Line& line : lines) {
        if (!line.node.isEmpty() && !line.isHearsay
            && writers.try_emplace(line.hasFixedWords ? line.group : "", line.node).first->second
                != line.node)
            return false;
    }
    return !writers.empty();
}

} // namespace

std::vector<Run> splitRuns(std::vector<Lines> files)
{
    // The files of single nodes make one run. A file of several nodes has its own runs.
    std::vector<Run> runs;
    Run merged;
    for (Lines& lines : files) {
        const bool hasTests = std::ranges::contains(lines, Meaning::RunStart, &Line::meaning);
        if (files.size() > 1 && !hasTests && isOfOneServer(lines)) {
            moveLines(lines.begin(), lines.end(), merged.lines);
            continue;
        }
        for (Run& test : splitByTests(std::move(lines)))
            splitByClock(test, runs);
    }
    sortByTime(merged.lines);
    runs.push_back(std::move(merged));
    for (const auto split : {splitByGroup, splitByTermZero, splitByTerms}) {
        for (Run& run : std::exchange(runs, {})) {
            if (run.mayBeMixed)
                sortByTime(run.lines);
            if (!run.lines.empty())
                split(run, runs);
        }
    }
    const auto isEmpty = [](const Run& run) {
        return std::none_of(run.lines.begin(), run.lines.end(), [&run](const Line& line) {
            return !line.node.isEmpty() && (line.isUnderstood() || !run.name.empty());
        });
    };
    if (!std::all_of(runs.begin(), runs.end(), isEmpty))
        std::erase_if(runs, isEmpty);
    return runs;
}

} // namespace raft::trace::logs
