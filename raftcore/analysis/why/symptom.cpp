// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/symptom.h"

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

Text reliefWords(const Symptom& symptom)
{
    using Kind = Symptom::Kind;
    const Text who = text::of(symptom.node);
    switch (symptom.kind) {
    case Kind::NoLeader:
        return Tr::tr("the cluster does not go so long without a leader");
    case Kind::CannotCommit:
        return symptom.node.isEmpty() ? Tr::tr("a leader can commit") : Tr::tr("the leader can commit");
    case Kind::SlowCommit:
        return Tr::tr("a commit takes at most half as long");
    case Kind::Uncommitted:
        return Tr::tr("%1 soon commits the entry").arg(who);
    case Kind::Lagging:
        return Tr::tr("%1 is not left waiting for entry %2").arg(who, text::of(symptom.index));
    case Kind::Unaware:
        return Tr::tr("%1 soon learns of the commit").arg(who);
    case Kind::Unheard:
        return Tr::tr("%1 hears from the leader").arg(who);
    case Kind::TermAhead:
        return Tr::tr("%1 stays in the leader's term").arg(who);
    case Kind::Stale:
        return Tr::tr("%1 is not a stale leader now").arg(who);
    case Kind::Deposed:
        return Tr::tr("%1 stays the leader").arg(who);
    case Kind::Unstable:
        return Tr::tr("there are at most half as many elections");
    case Kind::Unanswered:
        return Tr::tr("the request soon succeeds");
    case Kind::ChangeUnfinished:
        return Tr::tr("the membership change is soon completed");
    case Kind::Violation:
        return Tr::tr("the property holds");
    case Kind::NoCommits:
        return Tr::tr("the outage is gone, or at most half as long");
    case Kind::LongPhase:
        return Tr::tr("the longest part is at least a third shorter");
    case Kind::NotRunning:
    case Kind::Blocked:
        break; // Their causes are plain facts, so they only get advice.
    }
    return {};
}

} // namespace ui::why
