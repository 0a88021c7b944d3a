// SPDX-License-Identifier: MIT
#include "app/addons/import/log.h"
#include "raftcore/files/errortext.h"

#include <algorithm>

namespace raft::trace::logs {

namespace {

Text voteText(bool isGranted, bool isPreVote)
{
    if (isPreVote)
        return isGranted ? files::ErrorText::tr("%1 grants %2 a pre-vote")
                         : files::ErrorText::tr("%1 denies %2 a pre-vote");
    return isGranted ? files::ErrorText::tr("%1 votes for %2")
                     : files::ErrorText::tr("%1 denies %2 its vote");
}

std::string eventText(const Line& line)
{
    const std::string_view node = line.node.view(), peer = line.peer.view();
    if (line.ledUntilHere && !node.empty()) {
        return (line.meaning == Meaning::Follower ? files::ErrorText::tr("%1 steps down")
                                                  : files::ErrorText::tr("%1 hands over"))
            .arg(node);
    }
    switch (line.meaning) {
    case Meaning::Leader:
        return files::ErrorText::tr("%1 becomes leader").arg(node);
    case Meaning::Candidate:
        return files::ErrorText::tr("%1 becomes a candidate").arg(node);
    case Meaning::PreCandidate:
        return files::ErrorText::tr("%1 becomes a pre-candidate").arg(node);
    case Meaning::Follower:
        return files::ErrorText::tr("%1 becomes a follower").arg(node);
    case Meaning::Vote:
    case Meaning::Denial:
        return voteText(line.meaning == Meaning::Vote, line.isPreVote).arg(node, peer);
    case Meaning::VoteByPeer:
    case Meaning::DenialByPeer:
        return voteText(line.meaning == Meaning::VoteByPeer, line.isPreVote).arg(peer, node);
    case Meaning::Send:
        return (line.isPreVote ? files::ErrorText::tr("%1 asks %2 for a pre-vote")
                               : files::ErrorText::tr("%1 sends to %2"))
            .arg(node, peer);
    case Meaning::Receive:
        return files::ErrorText::tr("%1 receives from %2").arg(node, peer);
    case Meaning::Loss:
        return files::ErrorText::tr("%1 misses a message from %2").arg(node, peer);
    case Meaning::Up:
        return files::ErrorText::tr("%1 starts").arg(node);
    case Meaning::Down:
        return files::ErrorText::tr("%1 stops").arg(node);
    case Meaning::LogChange:
        return files::ErrorText::tr("%1 changes its log").arg(node);
    case Meaning::DeniedPreVote:
        return files::ErrorText::tr("%1 is denied a pre-vote").arg(node);
    case Meaning::RunStart:
        return files::ErrorText::tr("A run begins");
    case Meaning::Passed:
        return files::ErrorText::tr("Passed");
    case Meaning::Failed:
        return files::ErrorText::tr("Failed");
    case Meaning::Ignored:
        return files::ErrorText::tr("Ignored");
    case Meaning::None:
        break;
    }
    return std::string(line.isUnderstood() ? node : std::string_view());
}

} // namespace

std::string meaningText(const Line& line)
{
    return line.term.isZero() ? Text(eventText(line))
                              : files::ErrorText::tr("%1 (term %2)").arg(eventText(line), line.term.value());
}

std::string summaryText(const Log& log)
{
    const bool isGuessed =
        std::ranges::any_of(log.runs, [](const Run& run) { return !run.guessedNames.empty(); });
    return (isGuessed ? files::ErrorText::tr("Lines understood: %1 of %2. Format: %3, read by guessing.")
                      : files::ErrorText::tr("Lines understood: %1 of %2. Format: %3."))
        .arg(log.understood, log.lines, log.format);
}

std::string titleText(const Run& run)
{
    return run.name.empty() ? files::ErrorText::tr("Run from line %1").arg(run.lines.front().source.line)
                            : Text(run.name);
}

std::string resultText(const Run& run)
{
    if (run.result == TestResult::Unknown)
        return {};
    return run.result == TestResult::Passed ? files::ErrorText::tr("Passed") : files::ErrorText::tr("Failed");
}

std::string leadersText(const Run& run, std::size_t most)
{
    std::string text;
    for (std::size_t i = 0; i < std::min(most, run.elections.size()); ++i) {
        const Line& line = run.lines[run.elections[i]];
        text.append(i > 0 ? ", " : "").append(line.node.view()).append(" (");
        text.append(line.termLed().isZero() ? "" : std::to_string(line.termLed().value()));
        text.append(line.termLed().isZero() || line.isDisputed ? "?)" : ")");
    }
    return text.append(run.elections.size() > most ? ", …" : "");
}

} // namespace raft::trace::logs
