// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/applycheck.h"

#include "raftcore/trace/observe/witness.h"

namespace raft::check {

void ApplyCheck::observe(const trace::Event& event, std::vector<Breach>& found)
{
    namespace witness = trace::witness;
    if (std::holds_alternative<trace::Started>(event.body))
        m_lives.erase(event.node);
    if (const trace::Witnessed* snapshot = witness::of(event, witness::applySnapshot))
        m_lives[event.node].snapshots.insert(snapshot->index);
    const trace::Witnessed* applied = witness::of(event, witness::apply);
    m_hasOtherType = m_hasOtherType || (applied != nullptr && applied->detail == witness::otherType);
    if (applied == nullptr || m_hasOtherType || applied->detail == witness::invalid
        || applied->index.isZero())
        return;
    Life& life = m_lives[event.node];
    const Index index = applied->index;
    // A service may skip commands that its snapshot covers, so only a life without one must never go back.
    const bool isInOrder = life.event == 0 || index == life.last.next()
        || (!life.snapshots.empty() && (index <= life.last || index.previous() <= *life.snapshots.rbegin()));
    const Applied& first =
        m_first.try_emplace(index, Applied{event.node, applied->text, event.n}).first->second;
    if (!isInOrder)
        found.push_back({trace::Property::Apply,
                         "applied-out-of-order",
                         {event.node},
                         index,
                         Term(),
                         {life.event, event.n},
                         {{"lastApplied", life.last.value()}}});
    else if (first.command != applied->text)
        found.push_back({trace::Property::StateMachineSafety,
                         "applied-different-commands",
                         {event.node},
                         index,
                         Term(),
                         {first.event, event.n}});
    life.last = index;
    life.event = event.n;
}

} // namespace raft::check
