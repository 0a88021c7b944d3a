// SPDX-License-Identifier: MIT
#include "raftcore/node/followers/forwardhistory.h"

namespace raft {

ForwardHistory::Run& ForwardHistory::runOf(const Sender& sender)
{
    const auto [found, isNew] = m_senders.try_emplace(sender);
    Run& run = found->second;
    if (!isNew)
        return run;
    run.since = ++m_met;
    const auto first = m_senders.lower_bound(Sender{sender.node, {}});
    auto last = first, oldest = first;
    std::size_t count = 0;
    for (; last != m_senders.end() && last->first.node == sender.node; ++last, ++count) {
        if (last->second.since < oldest->second.since)
            oldest = last;
    }
    if (count > disks)
        m_senders.erase(oldest);
    return run;
}

bool ForwardHistory::Run::isInGap(std::uint64_t request) const
{
    const auto gap = gaps.lower_bound(request);
    return gap != gaps.end() && gap->second <= request;
}

void ForwardHistory::Run::fillGap(std::uint64_t request)
{
    const auto gap = gaps.lower_bound(request);
    if (gap->second < request)
        gaps.emplace(request - 1, gap->second);
    if (request < gap->first)
        gap->second = request + 1;
    else
        gaps.erase(gap);
}

void ForwardHistory::Run::forgetOldest()
{
    auto oldest = known.extract(known.begin());
    if (keepsOlder && oldest.key() > forgotten + 1)
        gaps.emplace_hint(gaps.end(), oldest.key() - 1, forgotten + 1);
    while (gaps.size() > olderCapacity)
        gaps.erase(gaps.begin());
    forgotten = oldest.key();
    keepIfRefused(forgotten, std::move(oldest.mapped()));
}

void ForwardHistory::Run::keepIfRefused(std::uint64_t request, Known what)
{
    if (!keepsOlder || !what.answer || what.answer->ok)
        return;
    refusals.insert_or_assign(request, std::move(what));
    if (refusals.size() > olderCapacity)
        refusals.erase(refusals.begin());
}

ForwardHistory::Standing ForwardHistory::meet(const Sender& sender, Incarnation incarnation, std::uint64_t request,
                                              bool keepsOlder)
{
    Run& of = runOf(sender);
    if (incarnation < of.incarnation)
        return Standing::Outdated;
    if (of.incarnation < incarnation)
        of = Run{.incarnation = incarnation, .since = of.since};
    of.keepsOlder = keepsOlder;
    if (const auto it = of.known.find(request); it != of.known.end())
        return it->second.answer ? Standing::Answered : Standing::Pending;
    if (request > of.forgotten) {
        of.known.emplace(request, Known{});
        if (of.known.size() > capacity)
            of.forgetOldest();
        return Standing::New;
    }
    if (!of.isInGap(request))
        return of.refusals.contains(request) ? Standing::Answered : Standing::Outdated;
    of.fillGap(request);
    return Standing::New;
}

bool ForwardHistory::isNew(const Sender& sender, Incarnation incarnation, std::uint64_t request) const
{
    const auto found = m_senders.find(sender);
    if (found == m_senders.end() || found->second.incarnation < incarnation)
        return true;
    const Run& of = found->second;
    return of.incarnation == incarnation && (request > of.forgotten ? !of.known.contains(request) : of.isInGap(request));
}

void ForwardHistory::setAnswer(const Sender& sender, Incarnation incarnation, ForwardResult answer, std::uint64_t round)
{
    const auto of = m_senders.find(sender);
    if (of == m_senders.end() || of->second.incarnation != incarnation)
        return;
    const std::uint64_t request = answer.request;
    if (const auto it = of->second.known.find(request); it != of->second.known.end())
        it->second = {std::move(answer), round};
    else
        of->second.keepIfRefused(request, {std::move(answer), round});
}

const ForwardResult* ForwardHistory::answer(const Sender& sender, std::uint64_t request) const
{
    const auto of = m_senders.find(sender);
    if (of == m_senders.end())
        return nullptr;
    const auto& answers = request > of->second.forgotten ? of->second.known : of->second.refusals;
    const auto it = answers.find(request);
    return it == answers.end() || !it->second.answer ? nullptr : &*it->second.answer;
}

const ForwardResult* ForwardHistory::lostAnswer(const Sender& sender, Incarnation incarnation, std::uint64_t request,
                                                std::uint64_t lackedIn, std::uint64_t round)
{
    const auto of = m_senders.find(sender);
    if (of == m_senders.end() || of->second.incarnation != incarnation)
        return nullptr;
    auto& answers = request > of->second.forgotten ? of->second.known : of->second.refusals;
    const auto it = answers.find(request);
    // The very next round may have overtaken the answer.
    if (it == answers.end() || !it->second.answer || lackedIn <= it->second.sentIn + 1)
        return nullptr;
    it->second.sentIn = round;
    return &*it->second.answer;
}

} // namespace raft
