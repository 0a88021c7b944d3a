// SPDX-License-Identifier: MIT
// Messages that could not be read because of a mistake of their sender.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/suspicion.h"
#include "raftcore/text/ascii.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

namespace {

// If earlier entries could be read, it is not the names of a request's fields that are strange, but their values.
// The recording has the method and the JSON of such a request: AppendEntries {"Entries":[{"Command":7,"Term":0}],…
Suspected examineUnreadable(const Inquiry& inquiry)
{
    const auto& unreadable = inquiry.ledger.firstUnreadable;
    const std::size_t open = unreadable ? unreadable->message.find("[{") : std::string::npos;
    if (open == std::string::npos || !inquiry.hasFailed())
        return std::nullopt;
    const std::string entries = unreadable->message.substr(open, unreadable->message.find("}]") + 1 - open);
    Detection detection{unreadable->from,
                        {says::sentUnreadable({unreadable->at.n}, unreadable->from, unreadable->message)}};
    if (entries.contains(R"("Term":0})") || entries.contains(R"("Term":0,)")) {
        // No Start() has made the empty entry with which many labs begin their log.
        const bool isPlaceholder = entries.substr(0, entries.find('}')).contains(":null");
        return {{isPlaceholder ? Code("entries-do-not-fit") : Code("entry-without-term"), detection}};
    }
    // Where we had to guess which field is prevLogIndex, it may be our guess that does not fit.
    const bool namesPrevious = raft::toAsciiLower(unreadable->message).contains("\"pre");
    const auto wasRead = [&](const Rpc& rpc) {
        return rpc.hasEntries() && rpc.isAccepted && rpc.sent < unreadable->at;
    };
    if (!namesPrevious || inquiry.lastRpc(wasRead) == nullptr)
        return std::nullopt;
    detection.bearing = asideIf(!inquiry.ledger.hasDeliveredUnreadable);
    return {{"entries-do-not-fit", detection}};
}

// The names of a JSON object's own fields, in lower case. It is empty if the recording has cut the object off.
std::set<std::string> fieldNamesIn(std::string_view json)
{
    std::set<std::string> names;
    int depth = 0;
    for (std::size_t at = 0; at < json.size(); ++at) {
        if (json[at] == '{' || json[at] == '[') {
            ++depth;
        } else if ((json[at] == '}' || json[at] == ']') && --depth == 0) {
            return names;
        } else if (json[at] == '"') {
            const std::size_t first = ++at;
            while (at < json.size() && json[at] != '"')
                at += json[at] == '\\' ? 2U : 1U;
            if (depth == 1 && at + 1 < json.size() && json[at + 1] == ':')
                names.insert(raft::toAsciiLower(json.substr(first, at - first)));
        }
    }
    return {};
}

// A field of an unknown name might be the missing one, so every field that was sent must have the paper's name.
Detected detectUnsentField(const Inquiry& inquiry)
{
    struct Shape {
        std::string_view method;
        std::vector<std::string_view> needed, optional;
    };
    static const std::vector<Shape> shapes{
        {"RequestVote ", {"Term", "LastLogIndex", "LastLogTerm"}, {"CandidateId"}},
        {"RequestVote ", {"Term", "VoteGranted"}, {}},
        {"AppendEntries ", {"Term", "PrevLogIndex", "PrevLogTerm", "Entries", "LeaderCommit"}, {"LeaderId"}},
        {"AppendEntries ", {"Term", "Success"}, {"XTerm", "XIndex", "XLen", "ConflictTerm", "ConflictIndex"}},
        {"InstallSnapshot ",
         {"Term", "LastIncludedIndex", "LastIncludedTerm"},
         {"LeaderId", "Data", "Offset", "Done"}},
    };
    const auto& unreadable = inquiry.ledger.firstUnreadable;
    if (!unreadable || !inquiry.hasFailed())
        return std::nullopt;
    // A test of elections passes before the log is implemented.
    const bool isOfElection =
        Complaints{Complaint::NoLeader, Complaint::UnstableTerm, Complaint::WrongLeader}.has(
            inquiry.complaint.kind);
    for (const Shape& shape : shapes) {
        std::set<std::string> names = fieldNamesIn(unreadable->message);
        std::vector<std::string_view> missing;
        for (const std::string_view name : shape.needed) {
            if (names.erase(raft::toAsciiLower(name)) == 0)
                missing.push_back(name);
        }
        for (const std::string_view name : shape.optional)
            names.erase(raft::toAsciiLower(name));
        if (!unreadable->message.starts_with(shape.method) || !names.empty() || missing.size() != 1)
            continue;
        const Events events{unreadable->at.n};
        Detection detection{unreadable->from,
                            {says::sentUnreadable(events, unreadable->from, unreadable->message),
                             says::lacksField(events, std::string(missing.front()))}};
        detection.bearing =
            asideIf(isOfElection && missing.front() != "Term" && missing.front() != "VoteGranted");
        return detection;
    }
    return std::nullopt;
}

} // namespace

Examiners unreadableExaminers()
{
    return {{anyFailure, as("field-not-sent", detectUnsentField)}, {anyFailure, examineUnreadable}};
}

} // namespace addon::diagnosis
