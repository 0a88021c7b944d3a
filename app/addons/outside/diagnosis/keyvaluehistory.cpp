// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/keyvaluehistory.h"

#include "raftcore/trace/observe/keyvaluewitness.h"

#include <algorithm>
#include <set>
#include <unordered_map>

namespace addon::diagnosis {

namespace {

using ClerkCalls = std::vector<const ClerkCall*>;

// The limits of app/addons/outside/golab/shim/keyvalue.go: of a string in a command or an RPC, and of a clerk's value.
constexpr std::size_t longestLeaf = 48, longestValue = 1U << 15U;

// Whether a command or an RPC has a field with this string. An empty string is in all, because gob does not send it.
bool hasLeaf(std::string_view text, std::string_view value)
{
    const std::string leaf = value.size() > longestLeaf
        ? "\"…" + std::string(value.substr(value.size() - longestLeaf))
        : '"' + std::string(value);
    return value.empty() || text.contains(leaf + '"');
}

// The course's replies have a field Err, as in {Err:"ErrOutOfDate"}. Two of its values stand for a result.
bool namesError(std::string_view reply)
{
    const bool hasError = reply.contains("Err:\"") || reply.contains("\"Err");
    return hasError && !hasLeaf(reply, "OK") && !hasLeaf(reply, "ErrNoKey");
}

// How often each of some writes' values occurs, if a value is read as a sequence of them.
class Fragments {
public:
    struct Tally {
        std::size_t written = 0, read = 0;
    };

    Fragments(const ClerkCalls& writes, std::string_view value)
    {
        std::set<std::size_t, std::greater<>> lengths;
        for (const ClerkCall* write : writes) {
            ++m_tallies[write->value].written;
            lengths.insert(write->value.size());
        }
        lengths.erase(0);
        while (!value.empty()) {
            const auto length = std::ranges::find_if(lengths, [&](std::size_t each) {
                return each <= value.size() && m_tallies.contains(value.substr(0, each));
            });
            if (length == lengths.end())
                break;
            ++m_tallies[value.substr(0, *length)].read;
            value.remove_prefix(*length);
        }
        m_rest = value;
    }

    const Tally& of(const ClerkCall& write) const { return m_tallies.at(write.value); }
    std::string_view rest() const { return m_rest; } // from the first part that is none of them

private:
    std::unordered_map<std::string_view, Tally> m_tallies;
    std::string_view m_rest;
};

} // namespace

ClerkHistory::ClerkHistory(const Inquiry& inquiry) : m_inquiry(inquiry)
{
    std::map<Count, ClerkCall*> open;
    std::map<std::string_view, std::string_view> lastRead;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        if (!witness::isOfClerk(seen.what))
            continue;
        if (seen.what != witness::clerkReturn) {
            using enum ClerkCall::Kind;
            const auto kind = seen.what == witness::clerkGet ? Get
                : seen.what == witness::clerkPut             ? Put
                                                             : Append;
            m_calls.push_back({kind, seen.detail, seen.text, seen.index.value(), {}, seen.at});
            open[seen.count] = &m_calls.back();
            if (kind != Get)
                m_writes[seen.detail].push_back(&m_calls.back());
        } else if (const auto ended = open.extract(seen.count)) {
            ClerkCall& call = *ended.mapped();
            call.returned = seen.at;
            call.error = seen.detail;
            if (call.kind != ClerkCall::Kind::Get)
                continue;
            // The event has only what differs from the key's previous value.
            const auto shared = static_cast<std::size_t>(std::min<Count>(seen.term.value(), longestValue));
            call.value = std::string(lastRead[call.key].substr(0, shared)) + seen.text;
            call.version = seen.index.value();
            lastRead[call.key] = call.value;
        }
    }
}

const ClerkCalls& ClerkHistory::writesTo(std::string_view key) const
{
    static const ClerkCalls none;
    const auto found = m_writes.find(key);
    return found == m_writes.end() ? none : found->second;
}

ClerkCalls ClerkHistory::hungCalls() const
{
    ClerkCalls hung;
    for (const ClerkCall& call : m_calls) {
        if (!call.returned && m_inquiry.since(call.called) >= threshold::longestWait)
            hung.push_back(&call);
    }
    return hung;
}

std::optional<WrongRead> ClerkHistory::firstWrongRead() const
{
    for (const ClerkCall& call : m_calls) {
        if (call.kind != ClerkCall::Kind::Get || !call.returned || call.value.size() >= longestValue)
            continue;
        if (const auto wrong = call.error.empty() ? judgeAppends(call) : judgeVersion(call))
            return wrong;
    }
    return std::nullopt;
}

// Up to 2024, a value is that of a Put, followed by those of the later Appends.
std::optional<WrongRead> ClerkHistory::judgeAppends(const ClerkCall& read) const
{
    const auto isPut = [](const ClerkCall* write) { return write->kind == ClerkCall::Kind::Put; };
    ClerkCalls live, overwritten;
    const ClerkCall* lastPut = nullptr; // that had returned
    Mark settled;                       // no Put can have overwritten an Append that began after this
    for (const ClerkCall* write : writesTo(read.key)) {
        if (write->called > read.returned || !isPut(write))
            continue;
        lastPut = write->hasReturnedBefore(read.called) ? write : lastPut;
        settled = std::max(settled, write->returned ? write->returned : read.returned);
    }
    for (const ClerkCall* write : writesTo(read.key)) {
        if (write->called < read.returned)
            (lastPut != nullptr && write->hasReturnedBefore(lastPut->called) ? overwritten : live)
                .push_back(write);
    }

    using enum WrongRead::Kind;
    const Fragments fragments(live, read.value);
    if (!fragments.rest().empty()) {
        const bool isOld = Fragments(overwritten, fragments.rest()).rest() != fragments.rest();
        return WrongRead{isOld ? Misses : Foreign, &read, isOld ? lastPut : nullptr};
    }
    if (lastPut != nullptr && std::ranges::none_of(live, [&](const ClerkCall* write) {
            return isPut(write) && read.value.starts_with(write->value);
        }))
        return WrongRead{Misses, &read, lastPut};
    for (const ClerkCall* write : live) {
        const Fragments::Tally& tally = fragments.of(*write);
        if (!isPut(write) && tally.read > tally.written)
            return WrongRead{Repeats, &read, write};
        if (!isPut(write) && tally.read == 0 && write->called > settled
            && write->hasReturnedBefore(read.called) && !read.value.contains(write->value))
            return WrongRead{Misses, &read, write};
    }
    return std::nullopt;
}

// Since 2025, a Put names the version that it replaces.
std::optional<WrongRead> ClerkHistory::judgeVersion(const ClerkCall& read) const
{
    if (read.error != "OK" && read.error != "ErrNoKey")
        return std::nullopt;
    const ClerkCalls& writes = writesTo(read.key);
    const bool isWritten = read.version == 0 || std::ranges::any_of(writes, [&](const ClerkCall* write) {
                               return write->version + 1 == read.version && write->value == read.value;
                           });
    if (!isWritten)
        return WrongRead{WrongRead::Kind::Foreign, &read};
    const auto missed = std::ranges::find_if(writes, [&](const ClerkCall* write) {
        return write->version >= read.version && write->isAcknowledged() && write->returned < read.called;
    });
    return missed == writes.end() ? std::nullopt
                                  : std::optional(WrongRead{WrongRead::Kind::Misses, &read, *missed});
}

ClerkCalls ClerkHistory::deniedPuts() const
{
    const auto isDenied = [](const ClerkCall& call) { return call.error == "ErrVersion"; };
    std::map<std::string_view, Count> highest;
    std::set<std::pair<std::string_view, Count>> admitted;
    for (const ClerkCall& call : m_calls) {
        if (call.kind == ClerkCall::Kind::Get || call.isAcknowledged())
            highest[call.key] = std::max(highest[call.key], call.version);
        if (call.kind == ClerkCall::Kind::Put && !isDenied(call))
            admitted.emplace(call.key, call.version);
    }
    ClerkCalls denied;
    for (const ClerkCall& call : m_calls) {
        if (isDenied(call) && call.version < highest[call.key]
            && !admitted.contains({call.key, call.version}))
            denied.push_back(&call);
    }
    return denied;
}

// The tester writes the same value again in each of its rounds, so a command belongs to the latest such call.
bool ClerkHistory::belongsTo(const ClerkCall& write, std::string_view text, Mark at) const
{
    return at > write.called && !write.value.empty() && hasLeaf(text, write.value) && hasLeaf(text, write.key)
        && std::ranges::none_of(writesTo(write.key), [&](const ClerkCall* later) {
               return later->called > write.called && later->called < at && later->value == write.value;
           });
}

Sightings ClerkHistory::copiesOf(const ClerkCall& write) const
{
    Sightings copies;
    std::set<Index> known;
    for (const Sighting* applied : m_inquiry.all(witness::apply)) {
        if (known.insert(applied->index).second && belongsTo(write, applied->text, applied->at))
            copies.push_back(applied);
    }
    return copies;
}

// A server in a process of its own may report its answer a moment after the clerk has returned with it.
const Sighting* ClerkHistory::answerTo(const ClerkCall& call) const
{
    const Sighting* found = nullptr;
    for (const Sighting* answer : m_inquiry.all(witness::answer)) {
        if (answer->at > call.returned && found != nullptr)
            break;
        const bool fits = call.kind == ClerkCall::Kind::Get
            ? answer->at > call.called && hasLeaf(requestOf(*answer), call.key)
                && hasLeaf(replyOf(*answer), call.value) && writeAnsweredBy(*answer) == nullptr
            : belongsTo(call, requestOf(*answer), answer->at);
        if (fits && (answer->at < call.returned || answer->at.t - call.returned.t < threshold::slowestRound))
            found = answer;
    }
    return found;
}

Sightings ClerkHistory::lastRepliesTo(const ClerkCall& call) const
{
    const bool isGet = call.kind == ClerkCall::Kind::Get;
    Sightings replies;
    for (const std::string_view what : {witness::answer, witness::turnsAway}) {
        std::set<std::string_view> known;
        const Sightings& all = m_inquiry.all(what);
        for (auto each = all.rbegin(); each != all.rend() && (*each)->at > call.called; ++each) {
            const std::string_view request = requestOf(**each);
            if (!call.hasReturnedBefore((*each)->at) && hasLeaf(request, call.key)
                && !known.contains(replyOf(**each))
                && (isGet ? writeAnsweredBy(**each) == nullptr : hasLeaf(request, call.value))) {
                known.insert(replyOf(**each));
                replies.push_back(*each);
            }
        }
    }
    if (call.returned)
        std::ranges::sort(replies, std::greater(), &Sighting::at);
    if (const Sighting* late = call.returned && replies.empty() ? answerTo(call) : nullptr)
        replies.push_back(late);
    return replies;
}

bool ClerkHistory::hasIgnoredError(const ClerkCall& call) const
{
    // A Get with a value has taken it from another reply than an error.
    if (!call.isAcknowledged() || (call.kind == ClerkCall::Kind::Get && !call.value.empty()))
        return false;
    const Sightings replies = lastRepliesTo(call);
    return !replies.empty()
        && (replies.front()->what == witness::turnsAway || namesError(replyOf(*replies.front())));
}

// Other clerks may read the same key meanwhile, so only the replies to the Get's last request count.
bool ClerkHistory::wasAnsweredWith(const ClerkCall& read, const ClerkCall& write) const
{
    const Sightings replies = lastRepliesTo(read);
    const std::string end =
        write.value.substr(write.value.size() - std::min(write.value.size(), longestLeaf));
    return !end.empty() && std::ranges::any_of(replies, [&](const Sighting* reply) {
        const std::string_view text = replyOf(*reply);
        return requestOf(*reply) == requestOf(*replies.front())
            && (write.kind == ClerkCall::Kind::Append ? text.contains(end) : hasLeaf(text, write.value));
    });
}

const ClerkCall* ClerkHistory::writeAnsweredBy(const Sighting& answer) const
{
    const std::string_view request = requestOf(answer);
    for (const auto& [key, writes] : m_writes) {
        if (!hasLeaf(request, key))
            continue;
        // A value that equals its key would fit every request about that key.
        const auto found = std::find_if(writes.rbegin(), writes.rend(), [&](const ClerkCall* write) {
            return write->value != write->key && belongsTo(*write, request, answer.at);
        });
        if (found != writes.rend())
            return *found;
    }
    return nullptr;
}

std::string_view requestOf(const Sighting& answer)
{
    return std::string_view(answer.detail).substr(0, answer.detail.find('\n'));
}

std::string_view replyOf(const Sighting& answer)
{
    return std::string_view(answer.detail)
        .substr(std::min(requestOf(answer).size() + 1, answer.detail.size()));
}

} // namespace addon::diagnosis
