// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/stepquestion.h"

#include <map>
#include <set>

namespace ui::quiz {

// Ask me: chooses the steps of a run that are worth a question, and keeps the tally. It asks no question twice. A kind
// of question that was answered right twice rests until the next term.
class Quiz {
public:
    // The first question among the events after `from`, up to `to`, which the index must cover. If the open question's
    // step is the very next, the user has gone on without an answer.
    const StepQuestion* ask(std::uint64_t from, std::uint64_t to, raft::trace::History& history,
                            const raft::index::RunIndex& run);
    void answer(std::size_t chosen); // the open question; only the first answer counts
    void beginRun();                 // The tally stays.

    [[nodiscard]] Text tally() const; // "3 of 5 right. Mistakes: nextIndex (2)"

    static Text title();
    static Text hint(const raft::RuleBook& rules); // when the user turns it on

private:
    [[nodiscard]] bool isWanted(const StepQuestion& question) const;
    void close();

    struct Record {
        std::set<raft::Index> asked;
        int rightAnswers = 0;
    };
    std::map<std::pair<raft::Term, Kind>, Record> m_records;
    std::optional<StepQuestion> m_open;
    std::uint64_t m_closedEvent = 0; // One step can have two questions, but it stops the run only once.
    std::map<Topic, int> m_mistakes;
    int m_answers = 0, m_rightAnswers = 0;
};

} // namespace ui::quiz
