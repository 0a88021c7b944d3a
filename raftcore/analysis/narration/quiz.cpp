// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/quiz.h"

#include "raftcore/analysis/narration/labels.h"

#include <algorithm>

namespace ui::quiz {

const StepQuestion* Quiz::ask(std::uint64_t from, std::uint64_t to, raft::trace::History& history,
                              const raft::index::RunIndex& run)
{
    if (to <= from || !run.knows(raft::trace::Known::Reasons))
        return nullptr;
    if (m_open && m_open->event == from + 1)
        close();
    m_open.reset();
    const raft::trace::TraceStore& store = history.store();
    for (std::uint64_t n = from + 1; n <= to && !m_open; ++n) {
        raft::trace::Event input;
        if (!run.events().classOf(n).is<raft::trace::PacketDelivered>() || n == m_closedEvent
            || !store.read(n, input))
            continue;
        const auto message =
            knownPacket(store, run, std::get<raft::trace::PacketDelivered>(input.body).id).msg;
        const auto effects = decision::effectsOf(input, store);
        const raft::trace::ClusterState& before = history.stateAfter(n - 1);
        if (const raft::trace::NodeState* node = before.node(input.node);
            node != nullptr && effects && !effects->empty())
            m_open = questionAbout({input, message.get(), *effects, *node, before.rulesOf(input.node), run,
                                    store.header().hasStrictPreVotesAt(n), before.lastGuardedBy(*node)},
                                   std::bind_front(&Quiz::isWanted, this));
    }
    return m_open ? &*m_open : nullptr;
}

bool Quiz::isWanted(const StepQuestion& question) const
{
    constexpr int enoughRightAnswers = 2; // One may be luck.
    const auto found = m_records.find({question.term, question.kind});
    return found == m_records.end()
        || (found->second.rightAnswers < enoughRightAnswers && !found->second.asked.contains(question.index));
}

void Quiz::close()
{
    m_records[{m_open->term, m_open->kind}].asked.insert(m_open->index);
    m_closedEvent = m_open->event;
    m_open.reset();
}

void Quiz::answer(std::size_t chosen)
{
    if (!m_open || chosen >= m_open->answers.size())
        return;
    ++m_answers;
    if (chosen == m_open->right) {
        ++m_rightAnswers;
        ++m_records[{m_open->term, m_open->kind}].rightAnswers;
    } else { // The user and the node part at the earlier of the two checks.
        ++m_mistakes[std::min(m_open->answers[chosen].topic, m_open->answers[m_open->right].topic)];
    }
    close();
}

void Quiz::beginRun()
{
    m_records.clear();
    m_open.reset();
    m_closedEvent = 0;
}

Text Quiz::tally() const
{
    constexpr std::size_t maxShownTopics = 3;
    std::vector<std::pair<Topic, int>> worst(m_mistakes.begin(), m_mistakes.end());
    std::ranges::stable_sort(worst, std::greater(), &std::pair<Topic, int>::second);
    TextList mistakes;
    for (std::size_t i = 0; i < std::min(worst.size(), maxShownTopics); ++i)
        mistakes.push_back(Text("%1 (%2)").arg(titleOf(worst[i].first), worst[i].second));
    if (worst.size() > maxShownTopics)
        mistakes.emplace_back("…");
    const Text score = QuizTr::tr("%1 of %2 right").arg(m_rightAnswers, m_answers);
    return m_answers == 0  ? Text()
        : mistakes.empty() ? score
                           : QuizTr::tr("%1. Mistakes: %2").arg(score, Text::join(mistakes, ", "));
}

Text Quiz::title()
{
    return QuizTr::tr("Ask me");
}

Text Quiz::hint(const raft::RuleBook& rules)
{
    if (rules.hasChanges())
        return QuizTr::tr(
            "Ask me is about Raft as it is written, so it asks nothing while a line is changed.");
    return QuizTr::tr("The run now stops before a node decides something. For harder questions, append, "
                      "partition, and kill the leader.");
}

} // namespace ui::quiz
