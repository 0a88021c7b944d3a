// SPDX-License-Identifier: MIT
// Verifies the claims that rest on the probes. It reads their reports with patterns of its own.
#include "app/addons/outside/diagnosis/stateclaims.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"

#include <QRegularExpression>

namespace pinned {

namespace {

namespace reads = addon::diagnosis::reads;
using Words = const std::string&;

QString captured(const std::string& text, const QString& pattern)
{
    return QRegularExpression(pattern).match(QString::fromStdString(text)).captured(1);
}

// One `state` event of a node. Every value is empty or zero if the event is something else.
class Variables {
public:
    Variables(const Recording& run, std::uint64_t n, const NodeId& node)
        : m_run(run)
        , m_n(n)
        , m_node(node) { }

    QString word(const QString& key) const { return wordAt(m_n, key); }
    std::uint64_t number(const QString& key, int part = 0) const
    {
        return word(key).section(u':', part, part).toULongLong();
    }
    bool exists() const { return m_run.seen(m_n, "state", m_node) != nullptr; }
    Term term() const { return Term(number("term")); }
    Index last() const { return Index(number("last")); }
    Index snapshot() const { return Index(number("snapshot")); }
    Index commit() const { return Index(number("commit")); }
    bool endsAt(Index index, Term lastTerm) const
    {
        return exists() && last() == index && Term(number("last", 1)) == lastTerm;
    }
    bool holds(const QString& key, Index value) const // a list does if any of its numbers does
    {
        return !key.isEmpty() && word(key).split(u',').contains(QString::number(value.value()));
    }
    bool votesFor(const NodeId& other) const { return "S" + word("vote").toStdString() == other.view(); }
    Index matchOf(const NodeId& peer) const
    {
        const int place = QString::fromUtf8(peer.view()).mid(1).toInt();
        return Index(word("match").section(u',', place, place).toULongLong());
    }

    // The latest change of the log that reaches back to this index decides.
    Term termAt(Index index) const
    {
        if (!exists() || index > last() || index <= snapshot())
            return exists() && index == snapshot() ? Term(number("snapshot", 1)) : Term();
        for (std::uint64_t n = m_n; n > 0; --n) {
            QStringList runs = wordAt(n, "log").split(u':', Qt::SkipEmptyParts);
            std::uint64_t next = runs.isEmpty() ? index.value() + 1 : runs.takeFirst().toULongLong();
            for (qsizetype k = 0; k < runs.size() && next <= index.value(); ++k) {
                if (next += runs[k].section(u'x', 1).toULongLong(); next > index.value())
                    return Term(runs[k].section(u'x', 0, 0).toULongLong());
            }
        }
        return {};
    }

private:
    QString wordAt(std::uint64_t n, const QString& key) const
    {
        const trace::Witnessed* seen = m_run.seen(n, "state", m_node);
        return seen != nullptr ? captured(seen->text, "(?:^| )" + key + "=([^ @]*)") : QString();
    }

    const Recording& m_run;
    std::uint64_t m_n;
    NodeId m_node;
};

bool isLatestState(const Recording& run, std::uint64_t state, std::uint64_t until, const NodeId& node)
{
    return state < until
        && run.noneSeen(state, until, "state", node, [](const trace::Witnessed&) { return true; });
}

// A handler's end, its request, and the states before and after it.
struct Handler {
    Handler(const Recording& run, const Events& e, const NodeId& node)
        : request(run.packet(e.at(1)))
        , before(run, e.at(2), node)
        , after(run, e.at(3), node)
    {
        const auto next = std::ranges::find_if(
            run.packets, [&](const Packet& each) { return each.sent > e[0] && each.from == node; });
        reply = next != run.packets.end() ? &*next : &request;
        fits = run.seen(e[0], "handled", node) != nullptr && request.to == node && request.delivered != 0
            && request.delivered < e[0] && reply->to == request.from && e[2] <= e[3] && before.exists()
            && after.exists() && isLatestState(run, e[3], e[0], node);
    }
    bool accepts() const { return fits && reply->as<EntriesAccepted>() != nullptr; }
    bool grants(const NodeId& candidate) const
    {
        return fits && request.from == candidate && reply->isGrant();
    }
    bool denies(const NodeId& candidate) const
    {
        return fits && request.from == candidate && reply->as<VoteRejected>() != nullptr;
    }
    bool carries(Index index, Term term) const
    {
        return request.entry(index) != nullptr && request.entry(index)->term == term;
    }

    const Packet& request;
    const Packet* reply = nullptr;
    Variables before, after;
    bool fits = false;
};

// The key of the variable that the lab keeps in this field. A log whose entries have indexes also stands for the
// snapshot, which comes first.
QString keyOf(const Recording& run, Words field)
{
    QString key;
    for (std::uint64_t n = 1; n < run.end && key.isEmpty(); ++n) {
        if (const trace::Witnessed* seen = run.seen(n, "fields", {}))
            key = captured(seen->text,
                           "(?:.* |^)(\\w+)=" + QRegularExpression::escape(QString::fromStdString(field))
                               + "(?: |$)");
    }
    return key;
}

// What follows the "@" of a changed variable, with that sign.
QString changeOf(const trace::Witnessed& state, const QString& key)
{
    return captured(state.text, "(?:^| )" + key + "=[^ @]*(@\\S*)");
}

bool beginsAt(const trace::Witnessed* report, Words function, Words start)
{
    return report != nullptr && (report->detail + ' ').starts_with(function + ' ' + start + ' ');
}

bool leavesAlone(const Recording& run, std::uint64_t n, Words field)
{
    const auto* path = std::get_if<trace::Witnessed>(&run.at(n).body);
    const QString key = keyOf(run, field);
    return !key.isEmpty() && run.noneSeen(0, n, "state", run.at(n).node, [&](const trace::Witnessed& state) {
        return state.count == path->count && !changeOf(state, key).isEmpty();
    });
}

void addPlaceVerifiers(Verifiers& v)
{
    using Run = const Recording&;
    using E = const Events&;
    static constexpr auto report = [](Run run, E e) {
        return std::get_if<trace::Witnessed>(&run.at(e.at(0)).body);
    };
    v.add(reads::returnedWithout, [](Run run, E e, Words function, Words start, Words line, Words field) {
        return beginsAt(report(run, e), function, start) && report(run, e)->detail.ends_with(" ^" + line)
            && leavesAlone(run, e[0], field);
    });
    v.add(reads::ranWithout, [](Run run, E e, Words function, Words start, Words field) {
        return beginsAt(report(run, e), function, start) && leavesAlone(run, e[0], field);
    });
    v.add(reads::returnedAt, [](Run run, E e, Words function, Words start, Words line) {
        return beginsAt(report(run, e), function, start) && report(run, e)->detail.ends_with(" ^" + line);
    });
    v.add(reads::answered, [](Run run, E e, Words function, Words start, NodeId node) {
        return beginsAt(run.seen(e.at(0), "handled", node), function, start);
    });
    v.add(reads::tookReply, [](Run run, E e, Words function, Words start, NodeId peer) {
        return beginsAt(run.seen(e.at(0), "replied", {}), function, start)
            && "S" + captured(report(run, e)->text, " (\\d+)$").toStdString() == peer.view();
    });
    v.add(reads::restarted, [](Run run, E e, Words function, Words start, NodeId node) {
        return beginsAt(run.seen(e.at(0), "made", node), function, start);
    });
    v.add(reads::changedAt,
          [](Run run, E e, Words function, Words start, Words field, NodeId node, Words line) {
              return beginsAt(run.seen(e.at(0), "state", node), function, start)
                  && changeOf(*report(run, e), keyOf(run, field)).toStdString() == '@' + line;
          });
    v.add(reads::changed, [](Run run, E e, Words function, Words start, Words field, NodeId node) {
        return beginsAt(run.seen(e.at(0), "state", node), function, start)
            && !changeOf(*report(run, e), keyOf(run, field)).isEmpty();
    });
    v.add(reads::passedBytes, [](Run run, E e, Words function, Words start) {
        return beginsAt(run.seen(e.at(0), "snapshot-bytes", {}), function, start);
    });
}

void addHandlerVerifiers(Verifiers& v)
{
    using Run = const Recording&;
    using E = const Events&;
    v.add(reads::keptTerm, [](Run run, E e, NodeId node, Term seen, Words name, Term own) {
        const Handler h(run, e, node);
        const char* kind = h.request.isCandidacy()     ? "RequestVote"
            : h.request.as<AppendEntries>() != nullptr ? "AppendEntries"
                                                       : "InstallSnapshot";
        return h.fits && h.request.term() == seen && name == kind && h.after.term() == own && own < seen;
    });
    v.add(reads::keptRole, [](Run run, E e, NodeId node, NodeId leader, Term term) {
        const Handler h(run, e, node);
        return h.accepts() && h.request.from == leader && h.request.term() == term
            && h.after.word("role") != "follower";
    });
    v.add(reads::grantedUnrecorded, [](Run run, E e, NodeId node, NodeId candidate, Term term) {
        const Handler h(run, e, node);
        return h.grants(candidate) && h.request.term() == term && !h.after.votesFor(candidate);
    });
    v.add(reads::keptVote, [](Run run, E e, NodeId node, NodeId candidate, Term term, NodeId earlier) {
        const Handler h(run, e, node);
        return h.denies(candidate) && h.before.term() < term && h.after.term() == term
            && h.before.votesFor(earlier) && h.after.votesFor(earlier);
    });
    v.add(reads::deniedFreeVote, [](Run run, E e, NodeId node, NodeId candidate) {
        const Handler h(run, e, node);
        return h.denies(candidate) && h.after.word("vote") == "-1";
    });
    v.add(reads::granted, [](Run run, E e, NodeId node, NodeId candidate) {
        return Handler(run, e, node).grants(candidate);
    });
    v.add(reads::acceptedWithoutPrevious, [](Run run, E e, NodeId node, Index index, Term term) {
        const Handler h(run, e, node);
        const auto* request = h.request.as<AppendEntries>();
        return h.accepts() && request->prevLogIndex == index && request->prevLogTerm == term
            && h.before.termAt(index) != term;
    });
    v.add(reads::keptConflict, [](Run run, E e, NodeId node, Index index, Term term, Term kept) {
        const Handler h(run, e, node);
        return h.accepts() && h.carries(index, term) && kept != term && h.before.termAt(index) == kept
            && h.after.termAt(index) == kept;
    });
    v.add(reads::didNotStore, [](Run run, E e, NodeId node, Index index, Term term) {
        const Handler h(run, e, node);
        return h.accepts() && h.carries(index, term) && h.after.termAt(index) != term;
    });
    v.add(reads::grewTooFar, [](Run run, E e, NodeId node, Index last, Index from, Index to) {
        const Handler h(run, e, node);
        return h.fits && h.request.last().second == last && h.before.last() == from && h.after.last() == to
            && from < to;
    });
    v.add(reads::commitAfter, [](Run run, E e, NodeId node, Index told, Index last, Index commit) {
        const Handler h(run, e, node);
        return h.fits && h.request.as<AppendEntries>()->leaderCommit == told
            && h.request.last().second == last && h.after.commit() == commit;
    });
    v.add(reads::shortenedLog, [](Run run, E e, NodeId node, Index last, Index from, Index to) {
        const Handler h(run, e, node);
        return h.fits && h.request.last().second == last
            && (last <= h.before.snapshot() || h.before.termAt(last) == h.request.last().first)
            && h.before.last() == from && h.after.last() == to && to < from;
    });
    v.add(reads::committedOwnEntry,
          [](Run run, E e, NodeId node, Index index, Term own, NodeId leader, Term leaders) {
              const Handler h(run, e, node);
              return h.fits && h.request.from == leader && h.before.commit() < index
                  && index <= h.after.commit() && h.after.termAt(index) == own
                  && Variables(run, e.at(4), leader).termAt(index) == leaders;
          });
}

void addRequestVerifiers(Verifiers& v)
{
    using Run = const Recording&;
    using E = const Events&;
    v.add(reads::ledOn, [](Run run, E e, NodeId node, Term seen, NodeId follower, Term term) {
        const Packet& reply = run.packet(e.at(0));
        const Variables state(run, e.at(2), node);
        return reply.from == follower && reply.to == node && reply.term() == seen && state.term() == term
            && state.word("role") == "leader" && (e[2] > e[0] || isLatestState(run, e[2], e[0], node));
    });
    v.add(reads::keptMatch, [](Run run, E e, NodeId follower, Index index, NodeId leader, Index match) {
        const Packet& reply = run.packet(e.at(0));
        const auto* accepted = reply.as<EntriesAccepted>();
        return accepted != nullptr && reply.from == follower && reply.to == leader
            && accepted->matchIndex == index && Variables(run, e.at(2), leader).matchOf(follower) == match
            && isLatestState(run, e[2], run.end, leader);
    });
    v.add(reads::matchWas, [](Run run, E e, NodeId node, Words field, Words numbers) {
        return keyOf(run, field) == "match"
            && Variables(run, e.at(0), node).word("match").replace(u',', u' ').toStdString() == numbers;
    });
    v.add(reads::committedWithFew,
          [](Run run, E e, NodeId node, Index index, Term term, const Nodes& holders) {
              const Variables leader(run, e.at(0), node);
              const auto isListedIfItHolds = [&](const NodeId& each) {
                  std::uint64_t n = e[0];
                  while (n > 0 && run.seen(n, "state", each) == nullptr)
                      --n;
                  const Variables state(run, n, each);
                  return (state.termAt(index) == term || state.snapshot() >= index)
                      == (std::ranges::count(holders, each) > 0);
              };
              return leader.commit() == index && leader.termAt(index) == term
                  && std::ranges::all_of(run.nodes, isListedIfItHolds);
          });
    v.add(reads::committedOldEntry, [](Run run, E e, NodeId node, Term own, Index index, Term term) {
        const Variables leader(run, e.at(0), node);
        return leader.word("role") == "leader" && leader.term() == own && leader.commit() == index
            && leader.termAt(index) == term;
    });
    v.add(reads::grewAsFollower, [](Run run, E e, NodeId node, Index last) {
        const Variables now(run, e.at(0), node), old(run, e.at(1), node);
        return now.word("role") != "leader" && now.last() == last && old.last() < last
            && run.seen(e[0], "state", node)->detail.starts_with("Start ");
    });
    v.add(reads::logMoved, [](Run run, E e, NodeId node, Index snapshot, Index from, Index to) {
        const Variables now(run, e.at(0), node), old(run, e.at(1), node);
        return now.snapshot() == snapshot && old.snapshot() < snapshot && old.last() == from
            && now.last() == to;
    });
    v.add(reads::logEndedAt, [](Run run, E e, NodeId node, Index index, Term term) {
        return Variables(run, e.at(0), node).endsAt(index, term);
    });
    v.add(reads::beyondLog, [](Run run, E e, NodeId node, Words field, Index value, Index last) {
        const Variables state(run, e.at(0), node);
        return state.holds(keyOf(run, field), value) && state.last() == last && value > last;
    });
    v.add(reads::insideSnapshot, [](Run run, E e, NodeId node, Words field, Index value, Index last) {
        const Variables state(run, e.at(0), node);
        return state.holds(keyOf(run, field), value) && state.snapshot() == last && value <= last;
    });
    v.add(reads::lacksSnapshot, [](Run run, E e, NodeId node, Index index, Term term) {
        const Packet& request = run.packet(e.at(0));
        const Variables state(run, e.at(1), node);
        return request.to == node && request.as<InstallSnapshot>() != nullptr
            && request.last() == std::pair(term, index) && state.snapshot() <= index
            && state.termAt(index) != term && isLatestState(run, e[1], run.end, node);
    });
}

bool hasRestarted(const Recording& run, const Events& e, const NodeId& node)
{
    const std::uint64_t start = run.startBefore(node, e.at(0));
    return e.at(1) < start && isLatestState(run, e[1], e[0], node) && Variables(run, e[0], node).exists();
}

// The first event has other bytes than the second, which Snapshot() got for this index.
bool hasOtherBytes(const Recording& run, const Events& e, const NodeId& node, Bytes size, Index index,
                   Bytes givenSize)
{
    const trace::Witnessed *wrong = run.seen(e.at(0), "snapshot-bytes", node),
                           *given = run.seen(e.at(1), "snapshot-bytes", {});
    return wrong != nullptr && given != nullptr && given->text.starts_with("give ") && given->index == index
        && wrong->count == size.count && given->count == givenSize.count
        && captured(wrong->text, " (.*)") != captured(given->text, " (.*)");
}

void addStorageVerifiers(Verifiers& v)
{
    using Run = const Recording&;
    using E = const Events&;
    v.add(reads::droppedVote, [](Run run, E e, NodeId node, NodeId candidate, Term term) {
        const Variables now(run, e.at(0), node), old(run, e.at(1), node);
        return old.votesFor(candidate) && old.term() == term && now.term() == term
            && now.word("vote") == "-1";
    });
    v.add(reads::matchedTooFar, [](Run run, E e, NodeId node, NodeId peer, Index match) {
        const Variables leader(run, e.at(0), node), follower(run, e.at(1), peer);
        return leader.matchOf(peer) == match && follower.exists() && isLatestState(run, e[1], e[0], peer)
            && follower.snapshot() < match
            && (follower.last() < match || follower.termAt(match) != leader.termAt(match));
    });
    v.add(reads::gotOldReply, [](Run run, E e, NodeId node, Term term, NodeId peer, Term old) {
        const Packet &reply = run.packet(e.at(0)), &request = run.requestOf(reply);
        return reply.from == peer && reply.to == node && request.sent == e.at(1) && request.term() == old
            && Variables(run, e.at(2), node).term() == term && old < term;
    });
    v.add(reads::nextBelowOne, [](Run run, E e, NodeId node, NodeId peer) {
        const Variables leader(run, e.at(0), node);
        const int place = QString::fromUtf8(peer.view()).mid(1).toInt();
        const QString next = leader.word("next").section(u',', place, place);
        return !next.isEmpty() && next.toLongLong() < 1;
    });
    v.add(reads::snapshotWentBack, [](Run run, E e, NodeId node, Index from, Index to) {
        return Variables(run, e.at(1), node).snapshot() == from && Variables(run, e[0], node).snapshot() == to
            && to < from;
    });
    v.add(reads::lowered, [](Run run, E e, NodeId node, Words field, Count from, Count to) {
        const Variables now(run, e.at(0), node), old(run, e.at(1), node);
        return now.exists() && old.number(keyOf(run, field)) == from && now.number(keyOf(run, field)) == to
            && to < from;
    });
    v.add(reads::shiftedBytes, [](Run run, E e, NodeId node, Index index, Index given) {
        const trace::Witnessed *wrong = run.seen(e.at(0), "snapshot-bytes", node),
                               *right = run.seen(e.at(1), "snapshot-bytes", {});
        return wrong != nullptr && right != nullptr && wrong->index == index && right->index == given
            && right->text == "give " + captured(wrong->text, " (.*)").toStdString();
    });
    v.add(reads::lostTerm, [](Run run, E e, NodeId node, Term old, Term now) {
        return hasRestarted(run, e, node) && Variables(run, e[1], node).term() == old
            && Variables(run, e[0], node).term() == now;
    });
    v.add(reads::lostVote, [](Run run, E e, NodeId node, NodeId candidate, Term term) {
        const Variables now(run, e.at(0), node), old(run, e.at(1), node);
        return hasRestarted(run, e, node) && old.term() == term && old.votesFor(candidate)
            && !now.votesFor(candidate);
    });
    v.add(reads::lostSnapshot, [](Run run, E e, NodeId node, Index old, Index now) {
        return hasRestarted(run, e, node) && Variables(run, e[1], node).snapshot() == old
            && Variables(run, e[0], node).snapshot() == now;
    });
    v.add(reads::lostLog, [](Run run, E e, NodeId node, Index old, Index now) {
        return hasRestarted(run, e, node) && Variables(run, e[1], node).last() == old
            && Variables(run, e[0], node).last() == now;
    });
    v.add(reads::neverPersisted, [](Run run, E e, NodeId node, Words field) {
        const trace::Witnessed* change = run.seen(e.at(0), "state", node);
        const QString key = keyOf(run, field);
        return change != nullptr && !key.isEmpty() && Variables(run, e[0], node).word("unsaved").contains(key)
            && run.noneSeen(e[0], e.at(1), "state", node,
                            [&](const trace::Witnessed& state) { return !changeOf(state, key).isEmpty(); })
            && run.noneSeen(e[0], run.startBefore(node, e[1]), "persist", node,
                            [](const trace::Witnessed&) { return true; });
    });
    for (const auto& [kind, stage] :
         {std::pair(reads::sentOtherBytes, "send "), std::pair(reads::appliedOtherBytes, "apply ")}) {
        v.add(kind, [prefix = stage](Run run, E e, NodeId node, Bytes size, Index index, Bytes given) {
            const trace::Witnessed* wrong = run.seen(e.at(0), "snapshot-bytes", node);
            return hasOtherBytes(run, e, node, size, index, given) && wrong->text.starts_with(prefix)
                && wrong->index == index;
        });
    }
    v.add(reads::savedOtherBytes, [](Run run, E e, NodeId node, Bytes size, Index index, Bytes given) {
        return hasOtherBytes(run, e, node, size, index, given)
            && Variables(run, e.at(2), node).snapshot() == index;
    });
}

} // namespace

void addStateVerifiers(Verifiers& verifiers)
{
    addPlaceVerifiers(verifiers);
    addHandlerVerifiers(verifiers);
    addRequestVerifiers(verifiers);
    addStorageVerifiers(verifiers);
}

} // namespace pinned
