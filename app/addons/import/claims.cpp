// SPDX-License-Identifier: MIT
// Checks what the lines of a run claim against each other. A log can look like a violation for many harmless
// reasons, so two leaders of one term reach the safety monitor only if all of those are ruled out.
#include "app/addons/import/reading.h"
#include "raftcore/files/errortext.h"

namespace raft::trace::logs {

namespace {

using Terms = std::map<NodeId, Term>;

// Weak evidence of a role counts only in a log that has no better, or if the tester confirms it.
void keepBestEvidence(Run& run, Evidence best, Term contested)
{
    std::set<std::pair<NodeId, Term>> leaders;
    for (const Line& line : run.lines) {
        if (line.isElection() && !line.isHearsay)
            leaders.emplace(line.node, line.term);
    }
    if (leaders.empty())
        best = std::min(best, Evidence::Status);
    for (Line& line : run.lines) {
        if (line.isHearsay && leaders.contains({line.node, line.term})) {
            std::swap(line.node, line.peer);
            line.meaning = Meaning::None;
        }
        const bool statesLeader = line.meaning == Meaning::Leader && line.evidence == Evidence::Status;
        const bool isConfirmed = !contested.isZero() && line.term == contested && line.claimsToLead();
        if (givesRole(line) && line.evidence < best && !isConfirmed)
            line.meaning = Meaning::None;
        const bool replicates = best == Evidence::Behavior && line.meaning == Meaning::Send
            && !line.isExported && std::holds_alternative<AppendEntries>(messageOf(line));
        if ((replicates || (best <= Evidence::Status && line.showsLeader))
            && leaders.emplace(line.node, line.term).second) {
            line.meaning = Meaning::Leader;
            line.evidence = best;
        }
        line.showsLeader = line.showsLeader || statesLeader;
    }
}

// The nodes of a finished test often go on printing. Their terms continue where that test ended.
void dropLeftovers(Run& run, Terms& earlier)
{
    Term highest;
    Terms reached;
    bool hasElection = false;
    for (Line& line : run.lines) {
        if (line.term.isZero() || line.isExported)
            continue;
        Term& old = earlier[line.node];
        const bool continues = line.term <= old.next() && (!hasElection || line.term >= old);
        if (continues && line.term.value() > highest.value() + 2 && !line.isElection()) {
            old = std::max(old, line.term);
            run.mayBeMixed = true;
            line.forget();
        }
        hasElection = hasElection || line.meaning == Meaning::Leader;
        highest = std::max(highest, line.term);
        reached[line.node] = std::max(reached[line.node], line.term);
    }
    earlier = reached;
}

// Terms never fall, so a node was not past a term that it wins later.
void dropImpossibleTerms(Run& run)
{
    Terms ceilings;
    for (auto line = run.lines.rbegin(); line != run.lines.rend(); ++line) {
        if (line->term.isZero() || line->isExported)
            continue;
        Term& ceiling = ceilings[line->node];
        const bool isTooHigh = !ceiling.isZero() && line->term > ceiling;
        run.mayBeMixed = run.mayBeMixed || isTooHigh;
        if (line->isElection())
            ceiling = line->term;
        else if (isTooHigh)
            line->forget();
    }
}

// The node's next line with a term, if nothing suggests another election before that.
const Line* nextWithTerm(const Lines& lines, std::size_t election)
{
    for (std::size_t i = election + 1; i < std::min(lines.size(), election + 200); ++i) {
        const Line& line = lines[i];
        const bool isOwn = line.node == lines[election].node;
        if (line.meaning == Meaning::Candidate
            || line.meaning == (isOwn ? Meaning::Follower : Meaning::Leader))
            break;
        if (isOwn && !line.term.isZero())
            return &line;
    }
    return nullptr;
}

// The nearest new term in a line that involves the winner, such as a request for its votes.
Term termAround(const Lines& lines, std::size_t election, Term newest)
{
    const Line& won = lines[election];
    for (const int direction : {-1, 1}) {
        auto i = static_cast<std::ptrdiff_t>(election) + direction;
        for (int left = 50; left > 0 && i >= 0 && i < std::ssize(lines); --left, i += direction) {
            const Line& line = lines[static_cast<std::size_t>(i)];
            const bool isOwn = line.node == won.node;
            if (line.isElection() || (line.meaning == Meaning::Candidate && (isOwn || direction > 0)))
                break;
            const bool isInvolved = won.isElection() ? isOwn || line.mentionedNode == won.node
                                                     : isOwn && line.meaning == Meaning::Leader;
            if (isInvolved && line.mentionedTerm > newest)
                return line.mentionedTerm;
        }
    }
    return {};
}

// Gives elections and votes the terms that their lines leave out, and drops repeated or late claims.
// The tester has found two leaders in the `contested` term, unless that is 0.
void inferTerms(Run& run, Term contested)
{
    struct Node {
        Term term;
        bool isCurrent = false; // it has not campaigned since it named `term`
        bool leads = false, announcesCampaigns = false;
        Term changed, supported; // of its last change of role, and its last vote for another node
    };
    std::map<NodeId, Node> nodes;
    std::map<Term, NodeId> leaders;
    for (const Line& line : run.lines) {
        if (line.isElection() && !line.term.isZero())
            leaders.emplace(line.term, line.node);
    }
    NodeId newest;
    Term newestTerm;
    for (std::size_t i = 0; i < run.lines.size(); ++i) {
        Line& line = run.lines[i];
        if (line.node.isEmpty())
            continue;
        Node& node = nodes[line.node];
        if (givesRole(line) && !line.term.isZero() && line.evidence >= Evidence::Change) {
            const bool campaignsAgain = line.meaning != Meaning::Follower && line.term == node.supported;
            run.mayBeMixed = run.mayBeMixed || line.term < node.changed || campaignsAgain;
            node.changed = line.term;
        }
        if (line.meaning == Meaning::Vote && line.peer != line.node && !line.isPreVote) {
            Node& candidate = nodes[line.peer];
            if (line.term.isZero() && candidate.isCurrent && candidate.term >= node.term)
                line.term = candidate.term;
            if (!candidate.isCurrent && line.term > candidate.term) {
                candidate.term = line.term;
                candidate.isCurrent = true;
            }
            node.supported = line.term;
        }
        if (line.meaning == Meaning::Leader) {
            const bool isStated = !line.term.isZero();
            const Line* later = isStated ? nullptr : nextWithTerm(run.lines, i);
            if (!isStated) {
                // Some candidates print their term before they increment it.
                const Term next = later != nullptr ? later->term : Term();
                line.term =
                    node.isCurrent && node.term > newestTerm && next != node.term.next() ? node.term : next;
                if (line.term.isZero())
                    line.term = termAround(run.lines, i, newestTerm);
                if (line.term.isZero() && node.term == contested)
                    line.term = contested;
            }
            const bool isTaken =
                !line.term.isZero() && leaders.emplace(line.term, line.node).first->second != line.node;
            // A guess that gives a term its second leader is probably wrong, unless another line agrees.
            const bool isConfirmed = line.term == contested
                || (later != nullptr && later->showsLeader && later->term == line.term);
            if (!isStated && ((isTaken && !isConfirmed) || line.term < node.term))
                line.term = Term();
            const bool isRepeated = node.leads
                && (line.term.isZero() ? newest == line.node || node.announcesCampaigns || !line.isElection()
                                       : line.term == node.term);
            if ((isStated && line.term < node.term) || (isTaken && !line.isElection() && !isConfirmed)) {
                line.meaning = Meaning::None;
            } else if (isRepeated) {
                line.meaning = Meaning::None;
                line.term = node.term;
            } else {
                run.elections.push_back(i);
                newest = line.node;
                newestTerm = std::max(newestTerm, line.term);
            }
        }
        if (givesRole(line) || line.term > node.term || line.meaning == Meaning::Down)
            node.leads = line.meaning == Meaning::Leader;
        if (line.meaning == Meaning::Candidate || line.term >= std::max(node.term, Term(1)))
            node.isCurrent = !line.term.isZero();
        node.announcesCampaigns = node.announcesCampaigns || line.meaning == Meaning::Candidate;
        const bool namesCampaign = line.meaning == Meaning::Candidate && node.isCurrent;
        node.term = namesCampaign ? line.term : std::max(node.term, line.term);
    }
}

// Votes without a term that come shortly before their candidate wins belong to that election.
void dateVotes(Run& run)
{
    std::size_t first = 0;
    for (const std::size_t election : run.elections) {
        const Line& won = run.lines[election];
        std::set<NodeId> voters;
        for (std::size_t i = election; i > first && run.lines[i - 1].meaning != Meaning::Candidate; --i) {
            Line& line = run.lines[i - 1];
            if (line.meaning == Meaning::Vote && voters.insert(line.node).second && line.peer == won.node
                && line.term.isZero())
                line.term = won.term;
        }
        first = election;
    }
}

// A program may announce one candidacy in several lines. When it prints the first of them again, it begins the next.
void markRepeatedCandidacies(Run& run)
{
    std::map<NodeId, std::string_view> openings;
    for (Line& line : run.lines) {
        if (line.meaning == Meaning::Candidate && line.evidence >= Evidence::Change) {
            const auto [opening, isFirst] = openings.try_emplace(line.node, line.words);
            line.isNewCandidacy = line.isNewCandidacy || (!isFirst && opening->second == line.words);
        } else if (givesRole(line) && line.meaning != Meaning::Candidate) {
            openings.erase(line.node);
        }
    }
}

// Nodes that vote for or write to each other, directly or not, get the same representative.
std::map<NodeId, NodeId> acquaintances(const Run& run)
{
    std::map<NodeId, NodeId> circle;
    for (const Line& line : run.lines) {
        if (line.peer.isEmpty())
            continue;
        const NodeId kept = circle.try_emplace(line.node, line.node).first->second;
        const NodeId replaced = circle.try_emplace(line.peer, line.peer).first->second;
        for (auto each = circle.begin(); kept != replaced && each != circle.end(); ++each)
            each->second = each->second == replaced ? kept : each->second;
    }
    return circle;
}

// A node that repeats its very first line may be part of a new cluster.
bool startsAgain(const Run& run, const Line& first, const Line& second)
{
    const auto opening = std::ranges::find(run.lines, second.node, &Line::node);
    return &*opening < &first
        && std::any_of(&first, &second, [&](const Line& line) { return line.words == opening->words; });
}

// Without a test's title, a second leader of an early term may belong to the program's next run. It does not if the
// two elections overlap.
bool isOneRun(const Run& run, const Line& first, const Line& second)
{
    const Line* start = run.lines.data();
    const bool hasTitle =
        std::any_of(start, &first, [](const Line& line) { return line.meaning == Meaning::RunStart; });
    const bool overlaps = std::any_of(start, &first, [&](const Line& line) {
        return line.meaning == Meaning::Candidate && line.node == second.node && line.term == second.term;
    });
    const bool isSoon = run.hasTimes && *second.time - *first.time < std::chrono::milliseconds(1500);
    const bool campaignsLater = std::any_of(&first, &second, [&](const Line& line) {
        return line.meaning == Meaning::Candidate && line.node == second.node;
    });
    if (hasTitle)
        return isSoon || !run.hasTimes || run.result == TestResult::Failed;
    return first.term > Term(3) || (!campaignsLater && &second - &first <= (overlaps ? 30 : isSoon ? 4 : 0));
}

// `verdict` is the tester's line about a term with two leaders, if there is one.
void judgeRivals(Run& run, const Log& log, const Line* verdict)
{
    const Term contested = verdict != nullptr ? termWithRivals(*verdict) : Term();
    auto circle = acquaintances(run);
    const auto provesViolation = [&](const Line& first, const Line& second) {
        if ((first.isExported && second.isExported) || first.term == contested)
            return true;
        const bool bothHavePeers = circle.contains(first.node) && circle.contains(second.node);
        const bool isOneCluster = bothHavePeers
            ? circle[first.node] == circle[second.node]
            : first.source.file == second.source.file && !isFixedFormat(log.format);
        return first.evidence == Evidence::Proof && second.evidence == Evidence::Proof
            && first.context == second.context && isOneCluster
            && (log.format == "shiviz" || isOneRun(run, first, second)) && !startsAgain(run, first, second)
            && !run.mayBeMixed && run.result != TestResult::Passed;
    };
    const auto place = [&log](const Line& line) {
        const std::string& path = log.files[line.source.file];
        return path.substr(path.rfind('/') + 1).append(":").append(std::to_string(line.source.line));
    };
    std::map<Term, const Line*> leaders;
    bool showsRivals = false;
    for (const std::size_t election : run.elections) {
        Line& line = run.lines[election];
        const Line& first = *leaders.emplace(line.term, &line).first->second;
        showsRivals = showsRivals || (line.term == contested && first.node != line.node);
        if (line.term.isZero() || first.node == line.node || provesViolation(first, line))
            continue;
        line.isDisputed = true;
        run.mayBeMixed = true;
        if (run.warnings.empty()) {
            run.warnings.push_back(
                files::ErrorText::tr("%1 and %2 seem to name different leaders for term %3. This does not "
                                     "count as a violation, "
                                     "because the lines may be ambiguous or come from different clusters.")
                    .arg(place(first), place(line), line.term.value()));
        }
    }
    if (verdict != nullptr && !showsRivals) {
        run.warnings.insert(
            run.warnings.begin(),
            files::ErrorText::tr(
                "%1: the tester found two leaders in term %2, but the log does not show both. "
                "Print the node and its term when it becomes leader.")
                .arg(place(*verdict), contested.value()));
    }
}

} // namespace

void warnOfDoubtfulNodes(Run& run)
{
    constexpr std::size_t rarity =
        10; // A real node that is cut off or down still has a tenth of the usual lines.
    std::map<NodeId, std::size_t> lines;
    std::set<NodeId> active;
    std::size_t total = 0;
    for (const Line& line : run.lines) {
        ++lines[line.node];
        total += line.node.isEmpty() ? 0U : 1U;
        if (line.isUnderstood())
            active.insert({line.node, line.peer});
    }
    // In "[Thread-12] votes for node 1" and "[Thread-11] becomes leader", the writers have other names than the nodes
    // that they speak of.
    const std::set<NodeId> writers = writersOf(run.lines);
    const auto has = [&run](auto isIt) { return std::ranges::any_of(run.lines, isIt); };
    const bool areWritersStrangers = writers.size() > 1 && !run.elections.empty()
        && has([](const Line& line) { return line.meaning == Meaning::Vote && !line.peer.isEmpty(); })
        && !has([&writers](const Line& line) { return writers.contains(line.peer); });
    const auto ports = std::ranges::count_if(run.nodes, isNamedByPort);
    std::set<std::string> doubtful;
    for (const NodeId& node : run.nodes) {
        const bool isRare = !active.contains(node) && lines[node] * rarity * run.nodes.size() < total;
        if (isRare || (isNamedByPort(node) && ports < std::ssize(run.nodes))
            || (areWritersStrangers && writers.contains(node)))
            doubtful.insert(node.toString());
    }
    if (!doubtful.empty())
        run.warnings.push_back(
            files::ErrorText::tr(
                "Check that these are nodes, because the log hardly mentions them or names them "
                "unlike the others: %1. A pattern “ignore” hides their lines.")
                .arg(firstOf(doubtful)));
    const auto open = std::ranges::find_if(
        run.lines, [](const Line& line) { return !line.otherReading.isEmpty() && !line.node.isEmpty(); });
    if (open != run.lines.end())
        run.warnings.push_back(
            files::ErrorText::tr(
                "Lines such as line %1 have two readings: their node is either %2, as shown, or "
                "%3. Add a pattern with {node} in the right place of “%4”.")
                .arg(open->source.line, open->node.view(), open->otherReading.view(), open->words));
    if (const auto quote = std::ranges::find_if(run.lines, &Line::mayQuote); quote != run.lines.end())
        run.warnings.push_back(
            files::ErrorText::tr("Lines such as line %1 seem to quote another node, so they change no role. "
                                 "If they are about their writer, add a pattern.")
                .arg(quote->source.line));
    if (const auto start = std::ranges::find_if(run.lines, &Line::mayBePreVote); start != run.lines.end())
        run.warnings.push_back(
            files::ErrorText::tr("Lines such as line %1 may begin an election or only a pre-vote. Add the "
                                 "lines with “became”, which tell them apart.")
                .arg(start->source.line));
    const auto hasNoWriter = [](const Line& line) { return line.hasFixedWords && line.node.isEmpty(); };
    if (const auto orphan = std::ranges::find_if(run.lines, hasNoWriter); orphan != run.lines.end())
        run.warnings.push_back(
            files::ErrorText::tr(
                "Lines such as line %1 do not say which server wrote them, so they are left out. "
                "Give each server a file of its own.")
                .arg(orphan->source.line));
}

void settleClaims(Log& log)
{
    Evidence best = Evidence::Behavior;
    for (const Run& run : log.runs) {
        for (const Line& line : run.lines) {
            if (line.meaning == Meaning::Leader)
                best = std::max(best, std::min(line.evidence, Evidence::Change));
        }
    }
    Terms earlier;
    for (Run& run : log.runs) {
        const auto verdict =
            std::ranges::find_if(run.lines, [](const Line& line) { return !termWithRivals(line).isZero(); });
        const Term contested = verdict != run.lines.end() ? termWithRivals(*verdict) : Term();
        keepBestEvidence(run, best, contested);
        if (!isFixedFormat(log.format))
            dropLeftovers(run, earlier);
        dropImpossibleTerms(run);
        inferTerms(run, contested);
        dropImpossibleTerms(run); // more elections have terms now
        dateVotes(run);
        judgeRivals(run, log, contested.isZero() ? nullptr : &*verdict);
        addUnseenLeaders(run);
        markRepeatedCandidacies(run);
    }
}

} // namespace raft::trace::logs
