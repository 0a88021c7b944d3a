// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/stateplace.h"

#include "app/addons/outside/diagnosis/stateclaims.h"
#include "raftcore/analysis/narration/probetext.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// The requests to or from the finding's node that it cites, the newest first.
Rpcs citedRequests(const Inquiry& inquiry, Code code, const Finding& finding, bool isOfHandler)
{
    // A leader that retries without a pause sends thousands that are all alike, and each search for a path is slow.
    constexpr std::size_t maxRequests = 50;
    const auto isCited = [&](Mark mark) {
        return mark && std::ranges::binary_search(finding.events, mark.n);
    };
    const bool needsReply = code->origin == Origin::Majority;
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
Whereabouts locateFinding(const Inquiry& inquiry, Code code, const Finding& finding)
{
    const std::uint64_t last = finding.events.empty() ? inquiry.end.n : finding.events.back();
    if (code->origin == Origin::Nowhere)
        return {};
    const StateHistory& history = StateHistory::of(inquiry);
    const ProbedState* state = history.at(finding.node, last);
    if (code->origin == Origin::Restart && code->variable
        && StateHistory::lastChange(state, *code->variable) != nullptr)
        return writerOf(state, *code->variable);
    if (code->origin == Origin::Restart)
        return {inquiry.latest(witness::made, finding.node,
                               [&](const Sighting& seen) { return seen.at.n <= last; })};
    if (code->origin == Origin::Writer && code->variable && code->variable != Variable::Next)
        return writerOf(state, *code->variable);
    const Rpcs sent = citedRequests(inquiry, code, finding, false);
    const Sighting* path = nullptr;
    if (code->origin == Origin::Message)
        path = firstPath(history, citedRequests(inquiry, code, finding, true), true);
    else if ((code->origin == Origin::Writer || code->origin == Origin::Lowering) && !sent.empty())
        path = lastChangeOfNext(inquiry, state, sent.front()->to, code->origin == Origin::Lowering);
    if (path == nullptr && code->origin != Origin::Writer)
        path = firstPath(history, sent, false);
    return {path, code->variable};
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
    return codePlaceOf(*path);
}

void addPlace(const Inquiry& inquiry, Code code, Finding& finding)
{
    const StateHistory& history = StateHistory::of(inquiry);
    if (history.fields == nullptr || finding.place || finding.node.isEmpty())
        return;
    finding.place = tellPlace(history, locateFinding(inquiry, code, finding), finding.claims);
    if (code->origin == Origin::Hint) {
        const Rpcs rejected = where(citedRequests(inquiry, code, finding, false), &Rpc::isMismatch);
        tellPlace(history, {firstPath(history, rejected, true)}, finding.claims);
    }
}

Text missingVariables(const Inquiry& inquiry)
{
    const StateHistory& history = StateHistory::of(inquiry);
    if (history.fields == nullptr && inquiry.all(witness::seed).empty() && inquiry.hasFailed()
        && inquiry.evidence.run.knows(raft::trace::Known::Applies))
        return Tr::tr("This run does not show your variables. Raftarium reads them only in virtual time.");
    const bool hasSnapshots = !inquiry.all(witness::snapshot).empty();
    const auto isMissing = [&](Variable variable) {
        return history.nameOf(variable).empty() && (variable != Variable::Snapshot || hasSnapshots);
    };
    return history.fields != nullptr && std::ranges::any_of(probed::variables, isMissing)
        ? probetext::recognized(history.fields->text)
        : Text();
}

} // namespace addon::diagnosis
