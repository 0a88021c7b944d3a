// SPDX-License-Identifier: MIT
// Today's nodes start on the files of earlier releases.
#include "tests/raftcore/node/simulation/oldfiles.h"

#include "tests/raftcore/node/simulation/operator.h"

#include <regex>
#include <sstream>

namespace raft::simulation {

namespace {

// Only leaders from 0.4.0 on propose an identity in their no-op entries, and only those from 0.5.0 on tag them.
void untag(Log& log, Release newest)
{
    Log old(log.baseIndex(), log.baseTerm());
    for (Index index = log.firstIndex(); log.contains(index); index = index.next()) {
        Entry entry = *log.at(index);
        const bool isKnown = newest >= Release::WithoutProofs
            || (newest == Release::WithoutHistories && entry.data.starts_with("identity"));
        if (entry.type == EntryType::NoOp && !isKnown)
            entry.data.clear();
        old.append(std::make_shared<const Entry>(std::move(entry)));
    }
    log = std::move(old);
}

// A member of 0.2.0 did not say whether its disk was its first.
void noteAsUnstated(File& file, const Host& member)
{
    const std::string id = member.id().toString();
    const std::regex record("(disks.* )" + id + " [0-9a-f]+ (first|replaced)"); // as in "disks S1 d41f first"
    file.notes = std::regex_replace(file.notes, record, "$1" + id + ' ' + member.file->diskId + " unstated");
}

} // namespace

// The line "log" stays, because today's node may have trimmed or skipped entries before.
void makeOld(File& file, Release release)
{
    if (release == Release::WithoutDisks && Roster::inNotes(file.notes).logNote().empty())
        return file.notes.clear();
    std::set<std::string> kinds{"founders", "disks", "upgraded", "log"};
    if (release >= Release::WithoutHistories)
        kinds.insert({"identity", "joined", "start", "seen"});
    if (release >= Release::WithoutProofs)
        kinds.insert("history");
    std::istringstream lines(withNewestTerms(std::exchange(file.notes, {}), 64));
    for (std::string line; std::getline(lines, line);) {
        if (kinds.contains(line.substr(0, line.find(' '))))
            file.notes += line + '\n';
    }
}

// All members stop while they are caught up, as docs/reference/upgrading.md says. They start again on the files of one
// release, or of two that ran side by side.
bool Operator::upgrade()
{
    const std::string keepsake = writeKeepsake();
    storm(1s);
    requireHealth();
    for (Host* host : m_members)
        m_world.kill(*host);
    m_world.run(2s); // for late packets
    const std::size_t newest = m_dice.below(4), oldest = m_dice.oneIn(2) || newest == 0 ? newest : newest - 1;
    for (Host* host : m_members) {
        const auto release =
            static_cast<Release>(host == m_members.front() || m_dice.oneIn(2) ? newest : oldest);
        note(host->id().toString() + " has a file of 0." + std::to_string(2 + static_cast<int>(release))
             + ".0.");
        makeOld(*host->file, release);
        untag(host->file->restored.log, static_cast<Release>(newest));
    }
    for (const Host* host : m_members) {
        for (Host* other : host->file->notes.empty() ? m_members : Hosts())
            noteAsUnstated(*other->file, *host);
    }
    skipMessages();
    beginStorm();
    for (Host* host : m_members) {
        m_world.start(*host);
        m_world.run(m_dice.between(0ms, 600ms));
    }
    endStorm();
    // A file of 0.4.0 lacks the tag of a compacted term, so it cannot vouch for a member of 0.5.0 that starts late.
    if (static_cast<Release>(newest) == Release::WithoutProofs && oldest != newest)
        mend({});
    requireKeepsake(keepsake);
    return true;
}

} // namespace raft::simulation
