// SPDX-License-Identifier: MIT
// Verifies the claims about what the tester saw.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"

#include <QRegularExpression>

namespace pinned {

namespace {

namespace says = addon::diagnosis::says;

bool saw(const Recording& run, std::uint64_t n, std::string_view what, const NodeId& node,
         const std::function<bool(const trace::Witnessed&)>& fits)
{
    return run.seen(n, what, node) != nullptr && fits(*run.seen(n, what, node));
}

auto blockedOn(std::string_view what, std::vector<std::string_view> ways)
{
    return [what, ways = std::move(ways)](const Recording& run, const Events& e, const NodeId& node,
                                          const std::string& place) {
        return saw(run, e[0], what, node, [&](const trace::Witnessed& w) {
            return w.text == place && std::ranges::count(ways, w.detail) > 0;
        });
    };
}

Count longestListIn(const std::string& outline)
{
    static const QRegularExpression list(QStringLiteral(R"(\[(\d+)\])")); // as in "3, -1, [12]"
    Count longest = 0;
    for (const QRegularExpressionMatch& match : list.globalMatch(QString::fromStdString(outline)))
        longest = std::max<Count>(longest, match.captured(1).toULongLong());
    return longest;
}

void addStackVerifiers(Verifiers& v)
{
    v.add(says::relocks, blockedOn("holds", {"relock"}));
    v.add(says::holdsAndSends, blockedOn("holds", {"applyCh", "send"}));
    v.add(says::holdsAndCalls, blockedOn("holds", {"rpc"}));
    v.add(says::holdsAndWaits, blockedOn("holds", {"send", "receive", "select", "sleep"}));
    v.add(says::holdsAndLocks, blockedOn("holds", {"lock"}));
    v.add(says::holdsAndRuns, blockedOn("holds", {"running"}));
    v.add(says::waitsForLock, blockedOn("waits", {"lock"}));
    v.add(says::waitsToSend, blockedOn("waits", {"send"}));
    v.add(says::isInMake, blockedOn("waits", {"make"}));
    v.add(says::mayKeepLock, [](const Recording& run, const Events& e, const std::string& place) {
        return saw(run, e[0], "leaks", {}, [&](const trace::Witnessed& w) { return w.text == place; });
    });
    v.add(says::stalled, [](const Recording& run, const Events& e, Duration time) {
        Count total = 0;
        for (const std::uint64_t n : e)
            total += run.seen(n, "stall", {}) != nullptr ? run.seen(n, "stall", {})->count : 0;
        return std::cmp_equal(total, time.count());
    });
    v.add(says::ranFor,
          [](const Recording& run, const Events& e, Duration time) { return run.at(e[0]).t == time; });
}

void addServiceVerifiers(Verifiers& v)
{
    v.add(says::claimedToLead, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return saw(run, e[0], "leads", node, [&](const trace::Witnessed& w) { return w.term == term; })
            || saw(run, e[0], "start", node, [&](const trace::Witnessed& w) { return w.term == term; });
    });
    v.add(says::claimedToFollow, [](const Recording& run, const Events& e, const NodeId& node) {
        return run.seen(e[0], "follows", node) != nullptr || run.seen(e[0], "refusal", node) != nullptr;
    });
    v.add(says::reportedTerm, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return saw(run, e[0], "leads", node, [&](const trace::Witnessed& w) { return w.term == term; })
            || saw(run, e[0], "follows", node, [&](const trace::Witnessed& w) { return w.term == term; });
    });
    v.add(says::started,
          [](const Recording& run, const Events& e, const NodeId& node, const Command& command, Index index) {
              return saw(run, e[0], "start", node, [&](const trace::Witnessed& w) {
                  return w.text == command.text && w.index == index;
              });
          });
    v.add(says::applied,
          [](const Recording& run, const Events& e, const NodeId& node, const Command& command, Index index) {
              return saw(run, e[0], "apply", node, [&](const trace::Witnessed& w) {
                  return w.text == command.text && w.index == index;
              });
          });
    v.add(says::appliedInvalid, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return saw(run, e[0], "apply", node,
                   [&](const trace::Witnessed& w) { return w.detail == "invalid" && w.index == index; });
    });
    v.add(says::appliedAtMost, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return run.startBefore(node, e[0]) != 0
            && run.noneSeen(run.startBefore(node, e[0]), e[0], "apply", node,
                            [&](const trace::Witnessed& w) { return w.index > index; });
    });
    v.add(
        says::neverApplied,
        [](const Recording& run, const Events& e, const Nodes& nodes, const Command& command, Index index) {
            return saw(run, e[0], "start", {},
                       [&](const trace::Witnessed& w) { return w.text == command.text && w.index == index; })
                && std::ranges::all_of(nodes, [&](const NodeId& node) {
                       return run.noneSeen(0, run.end, "apply", node, [&](const trace::Witnessed& w) {
                           return w.text == command.text && w.index == index && w.detail != "invalid";
                       });
                   });
        });
    v.add(says::tookSnapshot,
          [](const Recording& run, const Events& e, const NodeId& node, Bytes size, Index index) {
              return saw(run, e[0], "snapshot", node, [&](const trace::Witnessed& w) {
                  return w.count == size.count && w.index == index;
              });
          });
    v.add(says::appliedSnapshot,
          [](const Recording& run, const Events& e, const NodeId& node, Bytes size, Index index) {
              return saw(run, e[0], "apply-snapshot", node, [&](const trace::Witnessed& w) {
                  return w.count == size.count && w.index == index;
              });
          });
}

void addPersisterVerifiers(Verifiers& v)
{
    v.add(says::restarted, [](const Recording& run, const Events& e, const NodeId& node) {
        return run.startBefore(node, e[0]) == e[0] && run.startBefore(node, e[0] - 1) != 0;
    });
    v.add(says::readSnapshot, [](const Recording& run, const Events& e, const NodeId& node, Bytes size) {
        return saw(run, e[0], "restore", node,
                   [&](const trace::Witnessed& w) { return w.detail == std::to_string(size.count); });
    });
    v.add(says::savedLog, [](const Recording& run, const Events& e, const NodeId& node, Count length) {
        return saw(run, e[0], "persist", node,
                   [&](const trace::Witnessed& w) { return longestListIn(w.text) == length; });
    });
    v.add(says::savedState, [](const Recording& run, const Events& e, const NodeId& node, Bytes size) {
        return saw(run, e[0], "persist", node,
                   [&](const trace::Witnessed& w) { return w.count == size.count; });
    });
    v.add(says::savedNoSnapshot, [](const Recording& run, const Events& e, const NodeId& node) {
        return saw(run, e[0], "persist", node, [&](const trace::Witnessed& w) { return w.detail == "0"; });
    });
}

} // namespace

void addWitnessVerifiers(Verifiers& verifiers)
{
    addStackVerifiers(verifiers);
    addServiceVerifiers(verifiers);
    addPersisterVerifiers(verifiers);
}

} // namespace pinned
