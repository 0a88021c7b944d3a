// SPDX-License-Identifier: MIT
#include "raftcore/outside/diagnosis/stateplace.h"

#include "raftcore/analysis/narration/probetext.h"
#include "raftcore/outside/diagnosis/stateclaims.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

// Where the mistake behind a code is made.
enum class Origin : std::uint8_t {
    Message,  // in the handler that answered the cited request, or where its sender dealt with the reply
    Reply,    // only in the latter
    Majority, // only where it dealt with the cited reply that completed a majority
    Hint,     // as Reply, and also in the handler that rejected the request
    Writer,   // where the variable last changed
    Lowering, // where a nextIndex last fell, which may be far from the call that got the reply
    Restart,  // in Make, unless the variable has changed since
    Nowhere
};

struct Lead {
    Origin origin;
    std::optional<Variable> variable;
    std::vector<std::string_view> codes;
};

// A code that is not listed comes from a message, and has no variable.
const Lead& leadFor(std::string_view code)
{
    using enum Origin;
    static const std::vector<Lead> leads{
        {Message, {}, {}},
        {Message, Variable::Term, {"replied-with-lower-term", "denial-keeps-term", "term-not-adopted"}},
        {Message, Variable::Role, {"candidate-ignores-leader"}},
        {Message, Variable::Log, {"conflict-not-deleted", "entries-misplaced"}},
        {Message, Variable::Commit, {"follower-does-not-apply"}},
        {Message, Variable::Snapshot, {"snapshot-not-installed"}},
        {Reply, Variable::Term, {"led-despite-higher-term", "leader-ignores-higher-term"}},
        {Reply, Variable::Role, {"silent-winner", "waits-for-all-votes"}},
        {Majority, Variable::Commit, {"commit-not-advanced", "commit-needs-too-many"}},
        {Reply,
         Variable::Next,
         {"nextindex-not-lowered", "nextindex-not-advanced", "nextindex-stuck-after-snapshot",
          "entries-sent-twice", "snapshot-not-sent"}},
        {Hint, Variable::Next, {"nextindex-stuck"}},
        {Lowering, Variable::Next, {"backtracking-too-slow"}},
        {Restart, Variable::Term, {"no-election"}},
        {Writer, Variable::Next, {"nextindex-below-one", "prevlogindex-beyond-log"}},
        {Writer,
         Variable::Term,
         {"timeouts-not-random", "election-timeout-too-short", "election-timeout-too-long", "wrong-last-log",
          "term-raised-on-winning", "leader-starts-election", "lastlogindex-beyond-log",
          "votes-requested-in-turn", "trimmed-lastlogindex"}},
        {Writer,
         Variable::Role,
         {"two-leaders", "former-leader-sends", "wrong-term-reported", "led-without-majority", "stale-votes",
          "claims-unwon-term", "led-without-committed-entry", "denies-leadership", "leader-fell-silent"}},
        {Writer,
         Variable::Commit,
         {"committed-without-majority", "committed-beyond-leadercommit", "committed-earlier-term",
          "applied-different-commands", "applier-stuck", "leader-does-not-apply", "applies-without-majority",
          "commit-beyond-log", "commits-earlier-term", "commits-before-check", "commits-beyond-match"}},
        {Writer,
         Variable::Applied,
         {"applied-out-of-order", "several-appliers", "apply-index-off", "applies-before-commit",
          "command-not-valid", "snapshot-overtakes-entries", "old-snapshot-applied"}},
        {Writer,
         Variable::Log,
         {"two-commands", "snapshot-does-not-trim", "entry-without-term", "start-index-off",
          "truncated-on-stale-request"}},
        {Writer,
         Variable::Snapshot,
         {"snapshot-off-by-one", "old-snapshot-saved", "snapshot-not-applied", "index-inside-snapshot",
          "wrong-snapshot"}},
        {Restart,
         {},
         {"forgot-term", "snapshot-index-not-restored", "state-not-persisted", "forgot-vote",
          "forgot-entries", "state-not-restored", "lastapplied-not-restored", "snapshot-not-restored"}},
        {Nowhere,
         {},
         {"slow-machine", "time-limit", "panic", "data-race", "stopped-answering", "restart-blocked",
          "lock-never-released", "snapshot-dropped", "snapshot-index-off", "field-not-sent"}},
    };
    const auto found = std::ranges::find_if(
        leads, [&](const Lead& lead) { return std::ranges::count(lead.codes, code) > 0; });
    return found != leads.end() ? *found : leads.front();
}

// The requests to or from the finding's node that it cites, the newest first.
Rpcs citedRequests(const Inquiry& inquiry, const Finding& finding, bool isOfHandler)
{
    // A leader that retries without a pause sends thousands that are all alike, and each search for a path is slow.
    constexpr std::size_t maxRequests = 50;
    const auto isCited = [&](Mark mark) {
        return mark && std::ranges::binary_search(finding.events, mark.n);
    };
    const bool needsReply = leadFor(finding.code).origin == Origin::Majority;
    Rpcs cited = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return (isOfHandler ? rpc.to : rpc.from) == finding.node
            && (isCited(rpc.returned)
                || (!needsReply
                    && std::ranges::any_of(std::array{rpc.sent, rpc.delivered, rpc.answered}, isCited)));
    });
    std::ranges::reverse(cited);
    cited.resize(std::min(cited.size(), maxRequests));
    return cited;
}

const Sighting* firstPath(const StateHistory& history, const Rpcs& requests, bool isOfHandler)
{
    for (const Rpc* rpc : requests) {
        const Handling* handling = isOfHandler ? history.handlingOf(*rpc) : nullptr;
        const Sighting* path = handling != nullptr ? handling->handled
            : isOfHandler                          ? nullptr
                                                   : history.replyPathOf(*rpc);
        if (path != nullptr)
            return path;
    }
    return nullptr;
}

// A leader has a nextIndex for each peer, and those of the others say nothing about this one.
const Sighting* lastChangeOfNext(const Inquiry& inquiry, const ProbedState* state, const NodeId& peer,
                                 bool mustFall)
{
    const Nodes& nodes = inquiry.evidence.store.header().nodes;
    const auto k = static_cast<std::size_t>(std::ranges::find(nodes, peer) - nodes.begin());
    for (; state != nullptr && state->before != nullptr; state = state->before) {
        const auto& earlier = state->before->next;
        if (k < std::min(earlier.size(), state->next.size())
            && (mustFall ? state->next[k] < earlier[k] : state->next[k] != earlier[k]))
            return state->seen;
    }
    return nullptr;
}

// If the event that a finding is about has no path, it gets no place. Any other would point at innocent code.
Whereabouts locateFinding(const Inquiry& inquiry, const Finding& finding)
{
    const Lead& lead = leadFor(finding.code);
    const std::uint64_t last = finding.events.empty() ? inquiry.end.n : finding.events.back();
    if (lead.origin == Origin::Nowhere)
        return {};
    const StateHistory& history = StateHistory::of(inquiry);
    const ProbedState* state = history.at(finding.node, last);
    if (lead.origin == Origin::Restart && lead.variable
        && StateHistory::lastChange(state, *lead.variable) != nullptr)
        return writerOf(state, *lead.variable);
    if (lead.origin == Origin::Restart)
        return {inquiry.latest(witness::made, finding.node,
                               [&](const Sighting& seen) { return seen.at.n <= last; })};
    if (lead.origin == Origin::Writer && lead.variable && lead.variable != Variable::Next)
        return writerOf(state, *lead.variable);
    const Rpcs sent = citedRequests(inquiry, finding, false);
    const Sighting* path = nullptr;
    if (lead.origin == Origin::Message)
        path = firstPath(history, citedRequests(inquiry, finding, true), true);
    else if ((lead.origin == Origin::Writer || lead.origin == Origin::Lowering) && !sent.empty())
        path = lastChangeOfNext(inquiry, state, sent.front()->to, lead.origin == Origin::Lowering);
    if (path == nullptr && lead.origin != Origin::Writer)
        path = firstPath(history, sent, false);
    return {path, lead.variable};
}

// The last branches are those nearest to the outcome.
std::string branchesOn(const probed::Path& path)
{
    constexpr std::size_t maxBranches = 6;
    std::vector<probed::Line> lines;
    for (const probed::Path::Span& span : path.spans) {
        if (span.branch != 0)
            lines.push_back({span.file, span.branch});
    }
    std::string text, file;
    for (const probed::Line& line : std::span(lines).last(std::min(lines.size(), maxBranches))) {
        text += text.empty() ? "" : ", ";
        text += std::exchange(file, line.file) == line.file ? std::to_string(line.number) : line.toString();
    }
    return text;
}

CodePlace codePlaceOf(const probed::Path& path)
{
    constexpr std::size_t maxLines = 1'000; // a recording may claim any span
    CodePlace place{path.start.file, path.start.number, path.function};
    for (const probed::Path::Span& span : path.spans) {
        for (std::uint64_t line = span.from;
             span.file == place.file && line <= span.to && place.path.size() < maxLines; ++line)
            place.path.push_back(line);
    }
    return place;
}

Claim claimFor(const StateHistory& history, Whereabouts where, const probed::Path& path)
{
    const Sighting& report = *where.report;
    const Events events{report.at.n};
    const std::string start = path.start.toString(), line = std::to_string(path.returned);
    const std::string field = where.variable ? history.nameOf(*where.variable) : std::string();
    if (report.what == witness::state && where.variable) {
        const probed::Line write = probed::parseState(report.text).changes[*where.variable];
        return write.number != 0
            ? reads::changedAt(events, path.function, start, field, report.node, write.toString())
            : reads::changed(events, path.function, start, field, report.node);
    }
    if (report.what == witness::snapshotBytes)
        return reads::passedBytes(events, path.function, start);
    if (report.what == witness::made)
        return reads::restarted(events, path.function, start, report.node);
    if (!field.empty() && !history.changes(report, where.variable.value_or(Variable::Term)))
        return path.returned != 0 ? reads::returnedWithout(events, path.function, start, line, field)
                                  : reads::ranWithout(events, path.function, start, field);
    if (report.what == witness::replied)
        return reads::tookReply(events, path.function, start, probed::parseReply(report.text).from);
    return path.returned != 0 ? reads::returnedAt(events, path.function, start, line)
                              : reads::answered(events, path.function, start, report.node);
}

} // namespace

Whereabouts writerOf(const ProbedState* state, Variable variable)
{
    const ProbedState* change = StateHistory::lastChange(state, variable);
    return {change != nullptr ? change->seen : nullptr, variable};
}

std::optional<CodePlace> tellPlace(const StateHistory& history, Whereabouts where, std::vector<Claim>& claims)
{
    const std::optional<probed::Path> path =
        where.report != nullptr ? probed::parsePath(where.report->detail) : std::nullopt;
    if (!path)
        return std::nullopt;
    claims.push_back(claimFor(history, where, *path));
    if (const std::string branches = branchesOn(*path); !branches.empty())
        claims.push_back(reads::branches({where.report->at.n}, branches));
    return codePlaceOf(*path);
}

void addPlaces(const Inquiry& inquiry, std::vector<Finding>& findings)
{
    if (inquiry.all(witness::fields).empty())
        return;
    const StateHistory& history = StateHistory::of(inquiry);
    for (Finding& finding : findings) {
        if (finding.place || finding.node.isEmpty())
            continue;
        if (leadFor(finding.code).origin == Origin::Hint) {
            const Rpcs rejected = where(citedRequests(inquiry, finding, false), &Rpc::isMismatch);
            tellPlace(history, {firstPath(history, rejected, true)}, finding.claims);
        }
        finding.place = tellPlace(history, locateFinding(inquiry, finding), finding.claims);
    }
}

bool isAboutPlace(const Claim& claim)
{
    return claim.kind.starts_with("place-");
}

Text probedVariables(const Inquiry& inquiry)
{
    const Sighting* fields = StateHistory::of(inquiry).fields;
    return fields != nullptr ? probetext::recognized(fields->text) : Text();
}

} // namespace ui::why::observed
