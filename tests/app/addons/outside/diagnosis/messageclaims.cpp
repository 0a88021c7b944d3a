// SPDX-License-Identifier: MIT
// Verifies the claims about messages.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "raftcore/trace/observe/messages.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"

#include <set>

namespace pinned {

namespace {

namespace says = addon::diagnosis::says;

bool has(const Nodes& nodes, const NodeId& node)
{
    return std::ranges::count(nodes, node) > 0;
}

// The nodes that run, and can reach each one at an event. The fixture's tester cuts links only by partitions.
std::vector<Nodes> groupsAt(const Recording& run, std::uint64_t to)
{
    std::map<trace::FaultId, trace::Fault> faults;
    std::set<NodeId> up;
    for (std::uint64_t n = 1; n <= to; ++n) {
        const trace::Event& event = run.at(n);
        if (const auto* began = std::get_if<trace::FaultBegan>(&event.body))
            faults.insert_or_assign(began->id, began->fault);
        else if (const auto* healed = std::get_if<trace::FaultHealed>(&event.body))
            faults.erase(healed->id);
        else if (std::holds_alternative<trace::Started>(event.body))
            up.insert(event.node);
        else if (std::holds_alternative<trace::Stopped>(event.body))
            up.erase(event.node);
    }
    std::vector<Nodes> groups{run.nodes};
    for (const auto& [id, fault] : faults) {
        if (const auto* partition = std::get_if<trace::fault::Partition>(&fault))
            groups = partition->groups;
    }
    for (Nodes& group : groups)
        std::erase_if(group, [&](const NodeId& node) { return !up.contains(node); });
    return groups;
}

bool areConnected(const Recording& run, const Nodes& nodes, std::uint64_t from, std::uint64_t to)
{
    return std::ranges::all_of(std::array{from, to}, [&](std::uint64_t n) {
        return std::ranges::any_of(
            groupsAt(run, n), [&](const Nodes& group) { return std::ranges::is_permutation(group, nodes); });
    });
}

bool accepts(const Packet& reply)
{
    return reply.as<EntriesAccepted>() != nullptr;
}

// The reply is a rejection by this node, and its request had this prevLogIndex.
bool rejects(const Recording& run, const Packet& reply, const NodeId& node, Index index)
{
    const auto* request = run.requestOf(reply).as<AppendEntries>();
    return reply.from == node && reply.as<EntriesRejected>() != nullptr && request != nullptr
        && request->prevLogIndex == index;
}

Index previousOf(const Packet& request)
{
    return request.as<AppendEntries>() != nullptr ? request.as<AppendEntries>()->prevLogIndex : Index();
}

bool isEach(const Recording& run, const Events& events, Count count, const Recording::PacketTest& fits)
{
    return std::set(events.begin(), events.end()).size() == count
        && std::ranges::all_of(events, [&](std::uint64_t n) { return fits(run.packet(n)); });
}

Count votesFor(const Recording& run, const NodeId& node, Term term, std::uint64_t deliveredBy)
{
    std::set<NodeId> voters{node};
    for (const Packet& p : run.packets) {
        if (p.isGrant() && p.to == node && p.term() == term
            && (deliveredBy == 0 || (p.delivered != 0 && p.delivered <= deliveredBy)))
            voters.insert(p.from);
    }
    return voters.size();
}

// The newest entry that the node has named, accepted or started.
std::pair<Term, Index> newestEntryOf(const Recording& run, const NodeId& node, std::uint64_t to)
{
    std::pair<Term, Index> newest;
    for (const Packet& p : run.packets) {
        if (p.from == node && p.sent < to)
            newest = std::max(newest, (accepts(p) ? run.requestOf(p) : p).last());
    }
    for (std::uint64_t n = 1; n < to; ++n) {
        if (const trace::Witnessed* start = run.seen(n, "start", node))
            newest = std::max(newest, {start->term, start->index});
    }
    return newest;
}

bool isUnanswered(const Recording& run, const Packet& request, std::uint64_t to, bool orUnderWay)
{
    const auto counts = [&](const Packet& reply) {
        const std::uint64_t n = orUnderWay ? reply.delivered : reply.sent;
        return n != 0 && n <= to;
    };
    if (request.isOfLeader())
        return !counts(run.replyTo(request));
    // Votes have no rounds, so some request to that node must be left over.
    const std::uint64_t from = request.sent - 1;
    return request.as<RequestVote>() != nullptr && run.none(from, run.end, [&](const Packet& p) {
        return p.from == request.to && p.to == request.from && counts(p)
            && (p.as<VoteAccepted>() != nullptr || p.as<VoteRejected>() != nullptr)
            && (!orUnderWay || p.term() == request.term());
    });
}

void addStepVerifiers(Verifiers& v)
{
    v.add(says::unanswered,
          [](const Recording& run, const Events& e, const NodeId& node, const NodeId& peer, Duration time) {
              const Packet& request = run.packet(e[0]);
              return request.to == node && request.from == peer
                  && run.between(request.delivered, e[1]) == time && isUnanswered(run, request, e[1], false);
          });
    v.add(says::connected, [](const Recording& run, const Events& e, const Nodes& nodes, Duration time) {
        return areConnected(run, nodes, e[0], e[1]) && run.between(e[0], e[1]) == time;
    });
    v.add(says::leftDown, [](const Recording& run, const Events& e, const Nodes& nodes, Duration time) {
        const auto isUp = [&](const Nodes& group) {
            return std::ranges::find_first_of(group, nodes) != group.end();
        };
        const auto isSilent = [&](const char* what) {
            return run.noneSeen(e[0], e[1], what, {}, [](const trace::Witnessed&) { return true; });
        };
        return run.between(e[0], e[1]) == time && std::ranges::none_of(groupsAt(run, e[0]), isUp)
            && std::ranges::none_of(groupsAt(run, e[1]), isUp)
            && std::ranges::all_of(std::array{"start", "refusal", "leads", "follows"}, isSilent);
    });
    v.add(says::noLeader, [](const Recording& run, const Events& e, const Nodes& nodes, Duration time) {
        return areConnected(run, nodes, e[0], e[1]) && run.between(e[0], e[1]) == time
            && run.none(e[0], e[1], [&](const Packet& p) {
                   return p.isOfLeader() && has(nodes, p.from) && has(nodes, p.to);
               });
    });
    v.add(says::leadersElected, [](const Recording& run, const Events& e, Count count, Duration time) {
        std::set<std::pair<NodeId, Term>> leaders;
        Count elected = 0;
        for (const Packet& p : run.packets)
            elected +=
                p.isOfLeader() && leaders.emplace(p.from, p.term()).second && p.sent > e[0] && p.sent < e[1]
                ? 1U
                : 0U;
        return elected == count && run.between(e[0], e[1]) == time;
    });
    v.add(says::neverAcknowledged,
          [](const Recording& run, const Events& e, const Nodes& nodes, Index index, Duration time) {
              return run.between(e[0], e[1]) == time && !run.none(0, run.end, [&](const Packet& p) {
                  return p.isOfLeader() && !has(nodes, p.from);
              }) && run.none(e[0], e[1], [&](const Packet& p) {
                  return has(nodes, p.from) && accepts(p) && run.requestOf(p).last().second >= index;
              });
          });
    v.add(says::neverAnnounced,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Term term) {
              return run.packet(e[0]).from == node && run.packet(e[0]).term() == term
                  && run.none(0, run.end, [&](const Packet& p) {
                         return p.from == node && p.term() == term && p.as<AppendEntries>() != nullptr
                             && p.as<AppendEntries>()->leaderCommit >= index;
                     });
          });
}

void addElectionVerifiers(Verifiers& v)
{
    v.add(says::noElection, [](const Recording& run, const Events& e, const Nodes& nodes, Duration time) {
        return run.between(e[0], e[1]) == time && !nodes.empty()
            && run.none(e[0], e[1], [&](const Packet& p) {
                   return has(nodes, p.from) && p.as<RequestVote>() != nullptr;
               });
    });
    v.add(says::askedForVotes, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        const Packet& p = run.packet(e[0]);
        return p.from == node && p.as<RequestVote>() != nullptr && p.term() == term
            && (!p.isCandidacy() || run.none(0, p.sent, [&](const Packet& q) {
                   return q.from == node && q.isCandidacy() && q.term() == term;
               }));
    });
    v.add(says::neverAskedForVotes, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return run.at(e[0]).node == node && run.none(0, e[0], [&](const Packet& p) {
            return p.from == node && p.isCandidacy() && p.term() == term;
        });
    });
    v.add(says::statedLog,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Term term) {
              const Packet& p = run.packet(e[0]);
              return p.from == node && p.as<RequestVote>() != nullptr && p.last() == std::pair(term, index)
                  && !term.isZero();
          });
    v.add(says::statedNoLog, [](const Recording& run, const Events& e, const NodeId& node) {
        const Packet& p = run.packet(e[0]);
        return p.from == node && p.as<RequestVote>() != nullptr && p.last().first.isZero();
    });
    v.add(says::askedLate,
          [](const Recording& run, const Events& e, const NodeId& node, const NodeId& peer, Term term,
             Duration time) {
              return run.packet(e[0]).from == node && run.packet(e[0]).term() == term
                  && run.none(0, run.end, [&](const Packet& p) {
                         return p.from == node && p.to == peer && p.as<RequestVote>() != nullptr
                             && p.term() == term && run.between(e[0], p.sent) <= time;
                     });
          });
    v.add(says::elections, [](const Recording& run, const Events& e, Count count, Duration time) {
        return run.between(e.front(), e.back()) == time && isEach(run, e, count, [&](const Packet& p) {
                   return p.as<RequestVote>() != nullptr && run.none(0, p.sent, [&](const Packet& q) {
                       return q.from == p.from && q.isCandidacy() && q.term() == p.term();
                   });
               });
    });
    v.add(says::ties, [](const Recording& run, const Events& e, Count count, Duration time) {
        std::set<Term> terms;
        for (std::size_t k = 0; k + 1 < e.size(); k += 2) {
            const Packet &first = run.packet(e[k]), &second = run.packet(e[k + 1]);
            if (first.as<RequestVote>() != nullptr && second.as<RequestVote>() != nullptr
                && first.from != second.from && first.term() == second.term()
                && run.between(e[k], e[k + 1]) <= time)
                terms.insert(first.term());
        }
        return terms.size() == count;
    });
    v.add(says::deniedVote,
          [](const Recording& run, const Events& e, const NodeId& voter, const NodeId& candidate, Term term) {
              const Packet &reply = run.packet(e[0]), &request = run.packet(e[1]);
              return reply.as<VoteRejected>() != nullptr && reply.from == voter && reply.to == candidate
                  && request.to == voter && request.from == candidate && request.term() == term
                  && request.delivered < reply.sent
                  && run.none(
                      0, reply.sent,
                      [&](const Packet& p) {
                          return p.isGrant() && p.from == voter && p.to == candidate && p.term() == term;
                      });
          });
    v.add(says::deniedVotes, [](const Recording& run, const Events& e, const NodeId& node, Count count) {
        return isEach(run, e, count,
                      [&](const Packet& p) { return p.from == node && p.as<VoteRejected>() != nullptr; });
    });
    v.add(says::hadNotVoted, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return run.at(e[0]).node == node && run.none(0, e[0], [&](const Packet& p) {
            return p.from == node && p.term() == term && (p.isGrant() || p.isCandidacy());
        });
    });
    v.add(says::hadNeverVoted, [](const Recording& run, const Events& e, const NodeId& node) {
        return run.at(e[0]).node == node && run.none(0, e[0], [&](const Packet& p) {
            return p.from == node && (p.isGrant() || p.isCandidacy());
        });
    });
    v.add(says::hadNoNewerLog,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Term term) {
              return run.at(e[0]).node == node && newestEntryOf(run, node, e[0]) <= std::pair(term, index);
          });
    v.add(says::gotVote, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return run.packet(e[0]).isGrant() && run.packet(e[0]).to == node && run.packet(e[0]).term() == term
            && run.packet(e[0]).delivered != 0;
    });
    v.add(says::gotVotes,
          [](const Recording& run, const Events& e, const NodeId& node, Term term, Count count) {
              return run.at(e[0]).node == node && votesFor(run, node, term, 0) == count;
          });
    v.add(says::wonInSilence,
          [](const Recording& run, const Events& e, const NodeId& node, Term term, Duration time) {
              return 2 * votesFor(run, node, term, e[0]) > run.nodes.size() && run.between(e[0], e[1]) == time
                  && run.none(0, e[1], [&](const Packet& p) {
                         return p.from == node && p.isOfLeader() && p.term() == term;
                     });
          });
    v.add(says::awaitedReply,
          [](const Recording& run, const Events& e, const NodeId& node, const NodeId& peer) {
              return run.packet(e[0]).from == node && run.packet(e[0]).to == peer && e[0] < e[1]
                  && isUnanswered(run, run.packet(e[0]), e[1], true);
          });
    v.add(says::heardOfTerm, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return run.packet(e[0]).delivered == e[0] && run.packet(e[0]).to == node
            && run.packet(e[0]).term() == term;
    });
}

void addLeaderVerifiers(Verifiers& v)
{
    v.add(says::led, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        return run.packet(e[0]).isOfLeader() && run.packet(e[0]).from == node
            && run.packet(e[0]).term() == term;
    });
    v.add(says::sentNothing,
          [](const Recording& run, const Events& e, const NodeId& leader, const NodeId& follower,
             Duration time) {
              return run.between(e[0], e[1]) == time
                  && !run.none(0, e[0] + 1,
                               [&](const Packet& p) { return p.from == leader && p.isOfLeader(); })
                  && leader != follower && run.none(e[0], e[1], [&](const Packet& p) {
                         return p.from == leader && p.to == follower && p.isOfLeader();
                     });
          });
    v.add(says::timedOutEarly,
          [](const Recording& run, const Events& e, const NodeId& node, Duration time, const NodeId& leader) {
              const Packet &ballot = run.packet(e[0]), &heard = run.packet(e[1]);
              return ballot.from == node && ballot.as<RequestVote>() != nullptr && heard.from == leader
                  && heard.to == node && heard.isOfLeader() && run.between(heard.delivered, e[0]) == time;
          });
    v.add(says::requests, [](const Recording& run, const Events& e, Count count, Duration time) {
        return run.between(e[0], e[1]) == time && run.count(e[0] - 1, e[1], [&](const Packet& p) {
            return p.isOfLeader() || p.as<RequestVote>() != nullptr;
        }) == count;
    });
}

void addReplicationVerifiers(Verifiers& v)
{
    v.add(says::sentPrevious,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Term term) {
              const auto* request = run.packet(e[0]).as<AppendEntries>();
              return request != nullptr && run.at(e[0]).node == node && request->prevLogIndex == index
                  && request->prevLogTerm == term && !term.isZero();
          });
    v.add(says::sentNoPrevious, [](const Recording& run, const Events& e, const NodeId& node) {
        const auto* request = run.packet(e[0]).as<AppendEntries>();
        return request != nullptr && run.at(e[0]).node == node && request->prevLogTerm.isZero();
    });
    v.add(says::noSuchEntry, [](const Recording& run, const Events& e, Index index, Term term) {
        return previousOf(run.packet(e[0])) == index && run.none(0, run.end, [&](const Packet& p) {
            return p.entry(index) != nullptr && p.entry(index)->term == term;
        }) && run.noneSeen(0, run.end, "start", {}, [&](const trace::Witnessed& w) {
            return w.index == index && w.term == term;
        });
    });
    v.add(says::sentCommand,
          [](const Recording& run, const Events& e, const NodeId& node, const Command& command, Index index) {
              const Packet& p = run.packet(e[0]);
              return p.from == node && p.entry(index) != nullptr && p.entry(index)->data == command.text;
          });
    v.add(says::sentDisordered, [](const Recording& run, const Events& e, const NodeId& node, Term term) {
        const Packet& p = run.packet(e[0]);
        if (p.as<AppendEntries>() == nullptr)
            return false;
        std::vector terms{p.as<AppendEntries>()->prevLogTerm};
        for (const EntryPtr& entry : p.as<AppendEntries>()->entries)
            terms.push_back(entry->term);
        terms.push_back(term);
        return p.from == node && p.term() == term && !std::ranges::is_sorted(terms);
    });
    v.add(says::sentUnreadable,
          [](const Recording& run, const Events& e, const NodeId& node, const std::string& text) {
              const std::string* sent = trace::unrecognizedText(run.packet(e[0]).message);
              return run.at(e[0]).node == node && sent != nullptr && *sent == text;
          });
    v.add(says::lacksField, [](const Recording& run, const Events& e, const std::string& field) {
        const std::string* sent = trace::unrecognizedText(run.packet(e[0]).message);
        return sent != nullptr && sent->ends_with('}') && field.find(' ') == std::string::npos
            && sent->find('"' + field + "\":") == std::string::npos;
    });
    v.add(says::rejected, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return rejects(run, run.packet(e[0]), node, index);
    });
    v.add(says::acknowledged,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Term term) {
              return accepts(run.packet(e[0])) && run.at(e[0]).node == node
                  && run.requestOf(run.packet(e[0])).last() == std::pair(term, index);
          });
    v.add(says::acceptedUpTo,
          [](const Recording& run, const Events& e, const NodeId& node, Index commit, Index index) {
              const Packet& request = run.requestOf(run.packet(e[0]));
              const Index told = request.as<AppendEntries>() != nullptr
                  ? request.as<AppendEntries>()->leaderCommit
                  : Index();
              return accepts(run.packet(e[0])) && request.to == node && told == commit
                  && request.last().second == index;
          });
    v.add(says::retriedInVain, [](const Recording& run, const Events& e, const NodeId& node, Count count) {
        return isEach(run, e, count, [&](const Packet& retry) {
            std::optional<Index> lowest;
            for (const Packet& p : run.packets) {
                if (p.to != retry.from || p.from != node || p.delivered == 0 || p.delivered > retry.sent
                    || p.as<EntriesRejected>() == nullptr)
                    continue;
                const Packet& request = run.requestOf(p);
                if (request.term() == retry.term() && !request.last().second.isZero())
                    lowest = std::min(lowest.value_or(previousOf(request)), previousOf(request));
            }
            // A heartbeat without a consistency check tries nothing.
            return retry.to == node && lowest && run.none(retry.sent - 1, run.end, [&](const Packet& p) {
                return p.from == retry.from && p.to == node && p.term() == retry.term()
                    && p.as<AppendEntries>() != nullptr && previousOf(p) < *lowest
                    && (!p.as<AppendEntries>()->entries.empty()
                        || (!previousOf(p).isZero() && !accepts(run.replyTo(p))));
            });
        });
    });
    v.add(says::loweredSlowly,
          [](const Recording& run, const Events& e, const NodeId& node, Count count, Duration time,
             Index from, Index to) {
              const auto [first, last] = std::ranges::minmax(e);
              const auto indexAt = [&](std::uint64_t n) { return previousOf(run.requestOf(run.packet(n))); };
              return run.between(first, last) == time && indexAt(e.front()) == from
                  && indexAt(std::ranges::min(e, {}, indexAt)) == to
                  && isEach(run, e, count,
                            [&](const Packet& p) { return rejects(run, p, node, indexAt(p.sent)); });
          });
    v.add(says::neverSentEntry,
          [](const Recording& run, const Events& e, const NodeId& leader, const NodeId& follower, Index index,
             Duration time) {
              return run.packet(e[0]).from == leader && run.packet(e[0]).to == follower
                  && run.between(e[0], e[1]) == time && run.none(e[0] - 1, e[1], [&](const Packet& p) {
                         return p.from == leader && p.to == follower && p.entry(index) != nullptr;
                     });
          });
    v.add(says::resent, [](const Recording& run, const Events& e, Count count) {
        return isEach(run, e, count, [&](const Packet& again) {
            return again.entry(previousOf(again).next()) != nullptr
                && !run.none(0, again.sent, [&](const Packet& p) {
                       return p.from == again.to && accepts(p) && p.term() == again.term()
                           && run.requestOf(p).last().second > previousOf(again);
                   });
        });
    });
    v.add(says::sentRepeatedly,
          [](const Recording& run, const Events& e, const NodeId& leader, const NodeId& follower, Index index,
             Count count) {
              return isEach(run, e, count, [&](const Packet& p) {
                  return p.from == leader && p.to == follower && p.entry(index) != nullptr;
              });
          });
    v.add(says::waitedToSend,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Duration time) {
              const trace::Witnessed* start = run.seen(e[0], "start", node);
              return start != nullptr && start->index == index && run.packet(e[1]).entry(index) != nullptr
                  && run.between(e[0], e[1]) == time && run.none(e[0], e[1], [&](const Packet& p) {
                         return p.from == node && p.entry(index) != nullptr;
                     });
          });
    v.add(says::handling, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        const Packet& p = run.packet(e[0]);
        return p.to == node && p.as<AppendEntries>() != nullptr && previousOf(p) == index
            && isUnanswered(run, p, run.end, false);
    });
    v.add(says::handlingBallot, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        const Packet& p = run.packet(e[0]);
        return p.to == node && p.as<RequestVote>() != nullptr && p.last().second == index
            && isUnanswered(run, p, run.end, false);
    });
    v.add(says::handlingSnapshot, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        const Packet& p = run.packet(e[0]);
        return p.to == node && p.as<InstallSnapshot>() != nullptr && p.last().second == index
            && isUnanswered(run, p, run.end, false);
    });
    v.add(says::logEndedBy, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        return has(run.nodes, node) && newestEntryOf(run, node, e[0]).second <= index;
    });
}

void addCommitVerifiers(Verifiers& v)
{
    v.add(says::heldBy, [](const Recording& run, const Events& e, Index index, const Nodes& nodes) {
        const Packet& request = run.packet(e[1]);
        std::set holders{request.from};
        for (const Packet& p : run.packets) {
            if (accepts(p) && p.to == request.from && p.term() == request.term() && p.delivered != 0
                && p.delivered <= e[0] && run.requestOf(p).last().second >= index)
                holders.insert(p.from);
        }
        return request.isOfLeader() && std::ranges::is_permutation(holders, nodes);
    });
    v.add(says::announcedCommit, [](const Recording& run, const Events& e, const NodeId& node, Index index) {
        const auto* request = run.packet(e[0]).as<AppendEntries>();
        return request != nullptr && run.at(e[0]).node == node && request->leaderCommit == index;
    });
    v.add(says::stillAnnounced,
          [](const Recording& run, const Events& e, const NodeId& node, Index index, Duration time) {
              const auto* request = run.packet(e[0]).as<AppendEntries>();
              return request != nullptr && run.at(e[0]).node == node && request->leaderCommit == index
                  && run.between(e[1], e[0]) == time;
          });
    v.add(
        says::sentSnapshot,
        [](const Recording& run, const Events& e, const NodeId& leader, const NodeId& follower, Index index) {
            return isEach(run, e, 1, [&](const Packet& p) {
                return p.as<InstallSnapshot>() != nullptr && p.from == leader && p.to == follower
                    && p.last().second == index;
            });
        });
    v.add(says::resentSnapshot,
          [](const Recording& run, const Events& e, const NodeId& leader, const NodeId& follower, Index index,
             Count count) {
              return isEach(run, e, count, [&](const Packet& p) {
                  return p.as<InstallSnapshot>() != nullptr && p.from == leader && p.to == follower
                      && p.last().second == index && accepts(run.replyTo(p));
              });
          });
    v.add(says::sentNoSnapshot, [](const Recording& run, const Events& e, const NodeId& node, Duration time) {
        return has(run.nodes, node) && run.between(e[0], e[1]) == time
            && run.none(e[0], e[1],
                        [&](const Packet& p) { return p.to == node && p.as<InstallSnapshot>() != nullptr; });
    });
    v.add(says::rejectedAfterSnapshot,
          [](const Recording& run, const Events& e, const NodeId& node, Count count) {
              return isEach(run, e, count, [&](const Packet& reply) {
                  const Index index = previousOf(run.requestOf(reply));
                  return rejects(run, reply, node, index) && !run.none(0, reply.sent, [&](const Packet& p) {
                      return p.from == node && accepts(p) && run.requestOf(p).as<InstallSnapshot>() != nullptr
                          && run.requestOf(p).last().second == index;
                  });
              });
          });
}

} // namespace

void addMessageVerifiers(Verifiers& verifiers)
{
    addStepVerifiers(verifiers);
    addElectionVerifiers(verifiers);
    addLeaderVerifiers(verifiers);
    addReplicationVerifiers(verifiers);
    addCommitVerifiers(verifiers);
}

} // namespace pinned
