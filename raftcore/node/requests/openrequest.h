// SPDX-License-Identifier: MIT
// The life of a request at one node, from its arrival to its answer.
//
//                  the node leads                 Raft has appended it
//   Waiting ──────────────────────────▶ Proposed ─────────────────────▶ Appended
//      │     the node leads, and it is a read or may have to be refused
//      ├──────────────────────────────▶ Confirming
//      │     another node leads, and it is a request of this node's own client
//      └──────────────────────────────▶ Forwarded
//
// Only Requests::dispatch() takes a request out of Waiting, and only Requests::waitAgain() brings it back. That happens
// when a try has failed or its leader is gone, and after Confirming if the committed entries do not decide it. A
// request can get its answer in any state, and is then gone.
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/node/followers/forwardhistory.h"
#include "raftcore/node/request.h"

#include <map>

namespace raft {

namespace stage {

struct Waiting {
    bool awaitsCertainty = false; // It was refused while an earlier try was in doubt.
    // A later append has passed it, so it is refused once this node has applied that one.
    std::optional<Index> passedAt{};
};

struct Proposed { }; // It lasts only until Raft's step is over.

struct Appended {
    Index first, last;
    Term term;
    Index awaits;         // the next of its entries to be applied
    std::string result{}; // of the entries before that one
};

struct Confirming { }; // The leader confirms its commit index (dissertation §6.4).

struct Forwarded {
    struct Guard { // a condition that this node has added; see OwnRequests::mayGuard()
        Index lastIndex;
        Term lastTerm;
    };
    std::optional<Guard> guard{};
    Time sentAt{}, remindAt{};
    std::optional<std::uint64_t> remindedIn{}; // the round of the first reminder since `sentAt`
    std::uint64_t sentIn = 0;                  // the leader's round at `sentAt`
};

} // namespace stage

// What a node keeps about a request of its own client, from one try to the next.
struct OwnClient {
    struct Try {
        NodeId leader; // which may be this node
        Term term;
        RequestId number = 0;  // of the forward; each leadership gets a new one
        bool isHidden = false; // A snapshot may hold it; only under OldBehavior::Unordered.
    };
    struct Copy { // of the batch, as seen in this node's log
        Index last;
        Term term;
    };
    struct Inquiry { // whether a snapshot of these entries holds the batch; see inquiries.cpp
        Index from, to;
        RequestId number = 0;
        bool wasSent = false;
    };
    struct LateRead { // This node answers it itself, once it has applied `index`.
        Index index;
        ReadMode confirmedBy = ReadMode::ReadIndex;
    };
    struct Fetched { // the part of a range that the leader has sent so far
        Index from;
        RequestAccepted entries;
    };

    Try lastTry;
    Term firstTerm;      // in which it was tried
    Term unansweredTerm; // of the latest try that got no answer before the leader changed

    // For a request that goes through the log.
    bool isWatched = false; // OwnRequests looks for its entries in the log.
    Copy copy;
    std::optional<Inquiry> inquiry;
    std::map<Index, std::string> ownResults; // what this node's state machine has said to them
    Index acceptedAt;                        // by the leader, whose result was too large to send

    // For a read or a range.
    std::optional<LateRead> lateRead;
    Fetched fetched;

    void noteTryIn(Term term)
    {
        lastTry.term = term;
        if (firstTerm.isZero())
            firstTerm = term;
    }
};

// Who has forwarded a request to this node.
struct Forwarder {
    ForwardHistory::Sender sender;
    Incarnation incarnation;
    RequestId number = 0;
    Term term; // in which this node must lead
};

struct OpenRequest {
    enum class Resend : std::uint8_t {
        Never,        // It does not go through the log, or came under OldBehavior::ForwardsOnce.
        ToSameLeader, // which knows it by its number
        ToAnyLeader,  // It is a write of this node's user, which must not end as unknown.
    };

    RequestId id = 0; // A later request has a greater one.
    ClientRequest request;
    std::vector<ForwardedEntry> entries; // of what goes through the log
    Index session;                       // that its commands belong to
    std::variant<OwnClient, Forwarder> asker;
    Time askedAt{};
    Time deadline{}; // It never times out before an older request has ended.
    bool hasTimedOut = false;
    Resend resend = Resend::Never;
    bool isOrdered = false; // It keeps its place among the requests of its node; see ordering.cpp.

    std::variant<stage::Waiting, stage::Proposed, stage::Appended, stage::Confirming, stage::Forwarded> stage;

    std::size_t proposedBytes = 0; // of its entries, from Proposed until it leaves Appended

    // What the node has learned about it, in whichever state.
    bool mayBeDone = false;   // It may have taken effect in a way that this node will never see.
    bool isConfirmed = false; // This node has applied all that was committed before the request.

    template <class Stage>
    bool is() const
    {
        return std::holds_alternative<Stage>(stage);
    }
    bool isTried() const { return is<stage::Forwarded>() || is<stage::Appended>(); }

    bool isOwn() const { return std::holds_alternative<OwnClient>(asker); }
    OwnClient& own() { return std::get<OwnClient>(asker); }
    const OwnClient& own() const { return std::get<OwnClient>(asker); }
    const Forwarder& forwarder() const { return std::get<Forwarder>(asker); }

    template <class Body>
    const Body* asks() const
    {
        return std::get_if<Body>(&request.body);
    }
    bool isThroughLog() const { return !entries.empty(); }
    bool isAdministrative() const
    {
        return isThroughLog() && entries.front().client.starts_with(adminClientPrefix);
    }
    bool changesState() const { return asks<RangeRequest>() == nullptr && asks<ReadRequest>() == nullptr; }
    // What a node may ask again for its own client: what changes nothing, what a session protects, and closing, which
    // has the same end however often it is done.
    bool isRepeatable() const
    {
        return isOwn() && (!changesState() || !session.isZero() || asks<CloseRequest>() != nullptr);
    }
    bool mayBeResent() const { return resend != Resend::Never; }
    bool followsLeader() const { return resend == Resend::ToAnyLeader; }

    // Its entries as a leader of `term` has appended them.
    Entries entriesIn(Term term) const
    {
        Entries appended;
        auto more = static_cast<std::uint32_t>(entries.size());
        for (const ForwardedEntry& entry : entries) {
            appended.push_back(
                std::make_shared<const Entry>(Entry{term, entry.type, entry.client, entry.serial, --more,
                                                    entry.session, entry.acknowledged, entry.data}));
        }
        return appended;
    }
};

} // namespace raft
