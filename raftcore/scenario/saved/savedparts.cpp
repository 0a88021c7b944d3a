// SPDX-License-Identifier: MIT
#include "raftcore/scenario/saved/savedparts.h"

#include "raftcore/files/errortext.h"

#include <QStringList>

#include <algorithm>

namespace raft::scenario {

namespace {

bool isWhole(const SavedPart& part)
{
    return part.state == SavedPart::State::Whole;
}

// Without the `run` line, only its events tell which branch was shown.
std::size_t placeOfShown(const SavedParts& parts)
{
    if (parts.run)
        return parts.run->shown;
    const auto found = std::ranges::find_if(
        parts.branches, [](const auto& each) { return isWhole(each.second) && each.second.isRecording; });
    return found != parts.branches.end() ? found->first : parts.count + 1;
}

SavedBranch branchOfRecording(const SavedBranch& recording)
{
    const trace::Header& header = recording.trace->header();
    SavedBranch branch;
    branch.name = files::ErrorText::tr("Recovered branch");
    branch.trace = copyEvents(*recording.trace, recording.events, header);
    branch.events = recording.events;
    branch.now = branch.trace->lastTime();
    branch.continues = header.knows(trace::Known::Rules);
    return branch;
}

// A branch whose parent is lost forks from the first branch, after the events that they have in common.
void adopt(SavedBranch& orphan, const std::vector<SavedBranch>& earlier)
{
    orphan.parent = earlier.empty() ? 0 : 1;
    orphan.commandedAt.reset();
    orphan.forkEvent =
        earlier.empty() ? 0 : countCommonEvents(*orphan.trace, *earlier.front().trace, orphan.trace->size());
    trace::Event last;
    orphan.forkAt = orphan.forkEvent > 0 && orphan.trace->read(orphan.forkEvent, last) ? last.t : Time();
}

QString recoveryWords(const SavedPart& recording)
{
    if (isWhole(recording))
        return files::ErrorText::tr("The branch that was shown has lost its name, bookmarks and setup.");
    if (recording.state == SavedPart::State::Changed)
        return files::ErrorText::tr("The events of the branch that was shown do not match their hash.");
    return files::ErrorText::tr("The branch that was shown is read only up to event %1.")
        .arg(recording.branch.events);
}

} // namespace

SavedRun salvage(SavedParts parts)
{
    SavedRun run = parts.run.value_or(SavedRun());
    const std::size_t shown = placeOfShown(parts);
    const bool hasShown = isWhole(parts.branches[shown]);
    const bool usesRecording = !hasShown && parts.recording.branch.events > 0;
    if (usesRecording)
        parts.branches[shown].branch = branchOfRecording(parts.recording.branch);

    std::map<std::size_t, std::size_t> newPlaces; // of the whole branches
    QStringList lostNames;
    run.shown = 1;
    for (auto& [place, part] : parts.branches) {
        if (!isWhole(part) && (place != shown || !usesRecording)) {
            if (!part.branch.name.isEmpty())
                lostNames << part.branch.name;
            continue;
        }
        if (newPlaces.contains(part.branch.parent))
            part.branch.parent = newPlaces[part.branch.parent];
        else if (place > 1)
            adopt(part.branch, run.branches);
        run.branches.push_back(std::move(part.branch));
        if (isWhole(part))
            newPlaces[place] = run.branches.size();
        if (place == shown)
            run.shown = run.branches.size();
    }
    run.compared = hasShown ? newPlaces[run.compared] : 0;
    if (!hasShown || !parts.run) {
        run.isFollowing = true;
        run.playhead = {};
        run.event = 0;
    }

    QStringList losses;
    if (run.branches.size() < parts.count)
        losses << files::ErrorText::tr("Branches lost: %1 of %2.")
                      .arg(parts.count - run.branches.size(), parts.count);
    if (!lostNames.isEmpty())
        losses << files::ErrorText::tr("Among them: %1.").arg(lostNames.join(u", ").toStdString());
    if (usesRecording)
        losses << recoveryWords(parts.recording);
    if (!parts.run)
        losses << files::ErrorText::tr("The playhead and any lesson are lost, and more branches may be.");
    if (losses.isEmpty() && parts.isDamaged)
        losses << files::ErrorText::tr("Every branch is whole.");
    if (!losses.isEmpty())
        losses.prepend(files::ErrorText::tr("The saved run is damaged or incomplete."));
    run.remark = losses.join(u' ');
    return run;
}

} // namespace raft::scenario
