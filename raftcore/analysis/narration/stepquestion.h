// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/decisionchecks.h"

#include <functional>

// A question about one step of a node, to be asked before that step is shown. What the node recorded is the right answer,
// and the others are what common mistakes give.
namespace ui::quiz {

// The checks of Figure 2 that a question can turn on. Those of one handler are in the handler's order.
enum class Topic : std::uint8_t {
    OldTerm,
    OneVote,
    UpToDate,
    Consistency,
    Conflict,
    NextIndex,
    Majority,
    OwnTerm
};
Text titleOf(Topic topic);

// Steps of the same kind teach the same thing.
struct Kind {
    enum class Decision : std::uint8_t { Vote, Append, NextIndex, Commit };
    Decision decision = Decision::Vote;
    Topic topic = Topic::OldTerm;   // that decides
    std::pair<bool, bool> traits{}; // They tell the cases of that check apart.
    friend auto operator<=>(const Kind&, const Kind&) = default;
};

struct Answer {
    Text text;
    Topic topic; // the check that would have to decide so
};

struct StepQuestion {
    Kind kind;
    raft::Term term{};       // of the message
    raft::Index index{};     // that the step is about
    std::uint64_t event = 0; // that begins the step
    raft::NodeId node{}, sender{};
    raft::PacketId packet{};
    Text situation{}; // "RequestVote from S1 reaches S3."
    Text facts{};     // all values that the decision needs, in two or three lines
    Text text{};
    std::vector<Answer> answers{};
    std::size_t right = 0;
    Text checks{}; // one in each line
};

// None if the step leaves nothing to decide, or depends on more than Figure 2. `isWanted` sees the question before it
// has its words, which take most of the time.
std::optional<StepQuestion> questionAbout(const decision::Step& step,
                                          const std::function<bool(const StepQuestion&)>& isWanted);

struct QuizTr {
    RAFT_TR_CONTEXT(ui::quiz)
};

} // namespace ui::quiz
