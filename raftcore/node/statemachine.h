// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/entry.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raft {

// What an entry changed, for views.
struct StateChange {
    std::string key;
    std::optional<std::string> value; // none = removed
    friend bool operator==(const StateChange&, const StateChange&) = default;
};

struct ApplyResult {
    std::string text; // for the client
    std::vector<StateChange> changes;
};

// What the log is for (§2): every server applies the same entries in the same order, so every server has the same
// state. Deterministic: the result depends on nothing but the entries applied before. Used from one thread.
//
// A simple machine overrides apply(), snapshot() and restore(), and for reads also isQuestion() and query().
class StateMachine {
public:
    virtual ~StateMachine() = default;
    // A committed command. Whatever its bytes are, it must not fail: what cannot be done is a result as well.
    virtual ApplyResult apply(const Entry& entry) = 0;
    // What it says to a question (“get x”), changing nothing.
    virtual std::string query(std::string_view /*question*/) const { return {}; }
    // Whether this is a question: apply() of it says the same as query(), and changes nothing. Only questions are
    // read; they may go through the log as commands, and more than once.
    virtual bool isQuestion(std::string_view /*text*/) const { return false; }
    // The whole state as bytes, and back again; restore() of anything else fails and leaves the state as it was.
    virtual std::string snapshot() const = 0;
    virtual bool restore(std::string_view snapshot) = 0;
    // Returns a function that gives what snapshot() would give now. An embedded node calls that function on another
    // thread while it goes on applying entries, so it must share nothing that changes. Override this for a large state.
    virtual std::function<std::string()> snapshotLater() const
    {
        return [bytes = snapshot()]() mutable { return std::move(bytes); };
    }
    // The restored state as changes from an empty one, for views.
    virtual std::vector<StateChange> contents() const { return {}; }
    // A fingerprint of the state: equal states have equal hashes, whatever their history.
    virtual std::uint64_t hash() const { return 0; }
    // Only a Replica that is copied needs this. An embedded node never calls it.
    virtual std::unique_ptr<StateMachine> clone() const { return nullptr; }

    // How a node calls apply(). A machine that wraps another one passes its entryIndex() on with it.
    ApplyResult applyAt(Index index, const Entry& entry)
    {
        m_entryIndex = index;
        return apply(entry);
    }

protected:
    StateMachine() = default;
    StateMachine(const StateMachine&) = default;
    StateMachine& operator=(const StateMachine&) = default;

    Index entryIndex() const { return m_entryIndex; } // in apply(): where its entry stands in the log

private:
    Index m_entryIndex;
};

} // namespace raft
