// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/inquiry.h"

// What the clerks of a key-value lab asked for and got. Whether a result is wrong follows from these calls alone, so it
// does not depend on how a student has named or encoded anything. The log is consulted only to explain it.
namespace addon::diagnosis {

// One call of a clerk's Get, Put or Append.
struct ClerkCall {
    enum class Kind : std::uint8_t { Get, Put, Append };
    Kind kind = Kind::Get;
    std::string_view key;
    std::string value{};      // that it writes or has read
    Count version = 0;        // that it expects or has read
    std::string_view error{}; // "OK", "ErrVersion" and so on; empty in a lab without versions
    Mark called{}, returned{};

    bool isAcknowledged() const { return returned && (error.empty() || error == "OK"); }
    bool hasReturnedBefore(Mark mark) const { return returned && returned < mark; }
};

// A Get whose result no order of the calls allows.
struct WrongRead {
    enum class Kind : std::uint8_t {
        Repeats, // it has the write's value more often than that was appended
        Misses,  // it lacks a write that had returned before it began
        Foreign  // it has a value that nobody wrote to this key
    };
    Kind kind = Kind::Foreign;
    const ClerkCall* read = nullptr;
    const ClerkCall* write = nullptr;
};

class ClerkHistory {
public:
    explicit ClerkHistory(const Inquiry& inquiry);

    const std::deque<ClerkCall>& calls() const { return m_calls; }
    const std::vector<const ClerkCall*>& writesTo(std::string_view key) const;
    // Those that have waited for longer than any election or repair takes.
    std::vector<const ClerkCall*> hungCalls() const;
    std::optional<WrongRead> firstWrongRead() const;
    // The Puts that reported ErrVersion, although one of them must have moved their key on from that version.
    std::vector<const ClerkCall*> deniedPuts() const;

    // Where a write is in the log: the first apply of each index that holds it. Empty if its commands cannot be read.
    Sightings copiesOf(const ClerkCall& write) const;
    // The servers' answer that a call most likely returned with; null if none was recorded.
    const Sighting* answerTo(const ClerkCall& call) const;
    // The last of each different reply that came during a call, the newest first. Of a call that has not returned,
    // those that accept the request come first.
    Sightings lastRepliesTo(const ClerkCall& call) const;
    // Whether a call returned as a success, although the last reply to it was an error.
    bool hasIgnoredError(const ClerkCall& call) const;
    // Whether a server's reply to this Get had the value of that write.
    bool wasAnsweredWith(const ClerkCall& read, const ClerkCall& write) const;
    const ClerkCall* writeAnsweredBy(const Sighting& answer) const;

private:
    std::optional<WrongRead> judgeAppends(const ClerkCall& read) const;
    std::optional<WrongRead> judgeVersion(const ClerkCall& read) const;
    bool belongsTo(const ClerkCall& write, std::string_view text, Mark at) const;

    const Inquiry& m_inquiry;
    std::deque<ClerkCall> m_calls; // in the order in which they began
    std::map<std::string_view, std::vector<const ClerkCall*>> m_writes;
};

// The two parts of what an answer's event records.
std::string_view requestOf(const Sighting& answer);
std::string_view replyOf(const Sighting& answer);

} // namespace addon::diagnosis
