// SPDX-License-Identifier: MIT
// Verifies the claims about a key-value service.
#include "app/addons/outside/diagnosis/facts.h"
#include "app/addons/outside/diagnosis/keyvalue.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"

#include <QString>

#include <set>

namespace pinned {

namespace {

namespace says = addon::diagnosis::says;
using trace::Witnessed;

const Witnessed& bodyAt(const Recording& run, std::uint64_t n)
{
    static const Witnessed nothing;
    const auto* seen = std::get_if<Witnessed>(&run.at(n).body);
    return seen != nullptr ? *seen : nothing;
}

// The event that begins or ends the same call of a clerk as this one.
std::uint64_t otherEnd(const Recording& run, std::uint64_t n)
{
    const std::set<std::string> kinds{"get", "put", "append", "returns"};
    for (std::uint64_t k = 1; k < run.end; ++k) {
        if (k != n && kinds.contains(bodyAt(run, k).what) && bodyAt(run, k).count == bodyAt(run, n).count)
            return k;
    }
    return 0;
}

bool endsCall(const Recording& run, std::uint64_t n, std::string_view what, const Command& key)
{
    const Witnessed& call = bodyAt(run, otherEnd(run, n));
    return bodyAt(run, n).what == "returns" && call.what == what && call.detail == key.text;
}

std::string valueReadAt(const Recording& run, std::uint64_t n, const Command& key)
{
    std::string value;
    for (std::uint64_t k = 1; k <= n; ++k) {
        if (bodyAt(run, k).what == "returns" && endsCall(run, k, "get", key))
            value = value.substr(0, bodyAt(run, k).term.value()) + bodyAt(run, k).text;
    }
    return value;
}

Count partsIn(const std::string& text, const std::string& part)
{
    return static_cast<Count>(QString::fromStdString(text).count(QString::fromStdString(part)));
}

Count countSeen(const Recording& run, std::uint64_t before, const std::function<bool(const Witnessed&)>& fits)
{
    Count count = 0;
    for (std::uint64_t k = 1; k < before; ++k)
        count += fits(bodyAt(run, k)) ? 1U : 0U;
    return count;
}

bool isApply(const Recording& run, std::uint64_t n, const NodeId& node, Index index)
{
    return run.seen(n, "apply", node) != nullptr && bodyAt(run, n).index == index;
}

bool hadNotReceived(const Recording& run, std::uint64_t answer, const NodeId& node, Index index)
{
    return run.seen(answer, "answers", node) != nullptr
        && run.noneSeen(run.startBefore(node, answer), answer, "apply", node,
                        [&](const Witnessed& w) { return w.index == index; });
}

bool startedFor(const Recording& run, std::uint64_t start, std::uint64_t answer, const NodeId& node,
                Index index)
{
    return run.seen(start, "start", node) != nullptr && bodyAt(run, start).index == index
        && bodyAt(run, answer).index == index && bodyAt(run, answer).term == bodyAt(run, start).term;
}

void addClerkVerifiers(Verifiers& v)
{
    v.add(says::readRepeats,
          [](const Recording& run, const Events& e, const Command& key, const Command& part) {
              return endsCall(run, e[0], "get", key)
                  && partsIn(valueReadAt(run, e[0], key), part.text)
                  > countSeen(run, e[0], [&](const Witnessed& w) {
                         return w.what == "append" && w.detail == key.text && w.text == part.text;
                     });
          });
    v.add(says::readMisses,
          [](const Recording& run, const Events& e, const Command& key, const Command& value) {
              const Witnessed& write = bodyAt(run, e[1]);
              const std::uint64_t returned = otherEnd(run, e[1]);
              return endsCall(run, e[0], "get", key) && write.detail == key.text && write.text == value.text
                  && returned != 0 && returned < otherEnd(run, e[0])
                  && partsIn(valueReadAt(run, e[0], key), value.text) == 0;
          });
    v.add(says::readIsForeign, [](const Recording& run, const Events& e, const Command& key) {
        const std::string value = valueReadAt(run, e[0], key);
        return endsCall(run, e[0], "get", key)
            && countSeen(run, e[0],
                         [&](const Witnessed& w) {
                             return w.detail == key.text && !w.text.empty() && value.ends_with(w.text);
                         })
            == 0;
    });
    v.add(says::writeReturned,
          [](const Recording& run, const Events& e, const Command& key, const Command& value) {
              const std::uint64_t called = otherEnd(run, e[0]);
              return bodyAt(run, called).detail == key.text && bodyAt(run, called).text == value.text
                  && run.noneSeen(called, e[0], "apply", {}, [&](const Witnessed& w) {
                         return partsIn(w.text, '"' + value.text + '"') > 0;
                     });
          });
    v.add(says::putDenied, [](const Recording& run, const Events& e, const Command& key, Count version) {
        bool areDenied =
            endsCall(run, e[0], "put", key) && bodyAt(run, otherEnd(run, e[0])).index == Index(version);
        bool isPast = false;
        for (std::uint64_t k = 1; k < run.end; ++k) {
            const Witnessed& w = bodyAt(run, k);
            if (w.what == "put" && w.detail == key.text && w.index == Index(version))
                areDenied = areDenied && bodyAt(run, otherEnd(run, k)).detail == "ErrVersion";
            isPast =
                isPast || (w.what == "returns" && w.index > Index(version) && endsCall(run, k, "get", key));
        }
        return areDenied && isPast;
    });
}

void addCallVerifiers(Verifiers& v)
{
    v.add(says::getEnded,
          [](const Recording& run, const Events& e, const Command& key, const Command& value) {
              return endsCall(run, e[0], "get", key) && valueReadAt(run, e[0], key) == value.text;
          });
    v.add(says::writeEnded,
          [](const Recording& run, const Events& e, const std::string& kind, const Command& key,
             const Command& value) {
              return endsCall(run, e[0], QString::fromStdString(kind).toLower().toStdString(), key)
                  && bodyAt(run, otherEnd(run, e[0])).text == value.text;
          });
    v.add(says::putEnded,
          [](const Recording& run, const Events& e, const Command& key, const Command& value, Count version,
             const std::string& error) {
              const Witnessed& call = bodyAt(run, otherEnd(run, e[0]));
              return endsCall(run, e[0], "put", key) && call.text == value.text
                  && call.index == Index(version) && bodyAt(run, e[0]).detail == error;
          });
}

void addServerVerifiers(Verifiers& v)
{
    v.add(says::twiceInLog,
          [](const Recording& run, const Events& e, Index first, Index last, const std::string& command) {
              const auto holds = [&](std::uint64_t n, Index index) {
                  const Entry* sent = run.packet(n).entry(index);
                  // A replicated state machine wraps each copy of a request with a number of its own.
                  const std::string request =
                      command.substr(std::min(command.find("Request:"), command.size()));
                  return sent != nullptr ? sent->data == command
                                         : isApply(run, n, {}, index)
                          && bodyAt(run, n).text.ends_with(index == last || request.empty() ? command
                                                                                            : request);
              };
              return first < last && holds(e[0], last) && holds(e[1], first);
          });
    // An entry keeps only the end of a long value.
    v.add(says::writeInLog,
          [](const Recording& run, const Events& e, const Command& value, Index index,
             const std::string& entry) {
              return isApply(run, e[0], {}, index) && bodyAt(run, e[0]).text == entry
                  && partsIn(entry, value.text.substr(std::max<std::size_t>(value.text.size(), 20) - 20)) > 0;
          });
    v.add(says::onceInLog, [](const Recording& run, const Events& e, Index index) {
        return isApply(run, e[0], {}, index)
            && run.noneSeen(0, run.end, "apply", {}, [&](const Witnessed& w) {
                   return w.text == bodyAt(run, e[0]).text && w.index != index;
               });
    });
    v.add(says::resumedFromSnapshot,
          [](const Recording& run, const Events& e, const NodeId& node, Index index) {
              const auto isOfIndex = [&](const Witnessed& w) { return w.index == index; };
              const bool restarts = std::holds_alternative<trace::Started>(run.at(e[0]).body);
              return run.at(e[0]).node == node
                  && (!run.noneSeen(restarts ? 0 : e[0] - 1, e[0] + 1, "apply-snapshot", node, isOfIndex)
                      || (restarts && !run.noneSeen(0, e[0], "snapshot", node, isOfIndex)));
          });
    v.add(says::hadReceived, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return isApply(run, e[0], node, index) && e[0] < e[1] && run.seen(e[1], "answers", node) != nullptr;
    });
    v.add(says::answeredClerk,
          [](const Recording& run, const Events& e, const NodeId& node, const std::string& request,
             const std::string& reply) {
              return (run.seen(e[0], "answers", node) != nullptr
                      || run.seen(e[0], "turns-away", node) != nullptr)
                  && bodyAt(run, e[0]).detail == request + '\n' + (reply == "{}" ? "" : reply);
          });
    v.add(
        says::receivedOther,
        [](const Recording& run, const Events& e, const NodeId& node, Index index, const std::string& other) {
            return startedFor(run, e[1], e[2], node, index) && isApply(run, e[0], node, index)
                && bodyAt(run, e[0]).text == other && bodyAt(run, e[1]).text != other;
        });
    v.add(says::startedOnly, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return startedFor(run, e[0], e[1], node, index) && hadNotReceived(run, e[1], node, index);
    });
    v.add(says::lackedWrite, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return isApply(run, e[0], {}, index) && hadNotReceived(run, e[1], node, index);
    });
    v.add(says::clerkWaits,
          [](const Recording& run, const Events& e, const std::string& kind, const Command& key,
             Duration time) {
              const trace::Witnessed* call =
                  run.seen(e[0], QString::fromStdString(kind).toLower().toStdString(), {});
              return call != nullptr && call->detail == key.text && run.between(e[0], e[1]) == time
                  && run.noneSeen(e[0], e[1], "returns", {},
                                  [&](const trace::Witnessed& end) { return end.count == call->count; });
          });
    v.add(says::goroutinesWait,
          [](const Recording& run, const Events& e, Count count, const std::string& place,
             const std::string& how) {
              const trace::Witnessed* stack = run.seen(e[0], "waits", {});
              return stack != nullptr && stack->count == count && stack->text == place
                  && stack->detail == how;
          });
}

} // namespace

void addKeyValueVerifiers(Verifiers& verifiers)
{
    addClerkVerifiers(verifiers);
    addCallVerifiers(verifiers);
    addServerVerifiers(verifiers);
}

} // namespace pinned
