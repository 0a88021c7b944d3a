// SPDX-License-Identifier: MIT
#include "ui/spacetime/marks.h"

namespace ui::spacetime {

namespace {

struct Shape {
    MarkRow row;
    Category category;
    int rank;
};

Shape shapeOf(MarkKind kind)
{
    using enum MarkRow;
    switch (kind) {
    case MarkKind::Started: return {On, Category::Faults, 7};
    case MarkKind::Stopped: return {On, Category::Faults, 8};
    case MarkKind::Paused: return {On, Category::Faults, 7};
    case MarkKind::Resumed: return {On, Category::Faults, 6};
    case MarkKind::ByHand: return {On, Category::Faults, 4};
    case MarkKind::Timeout: return {On, Category::Elections, 4};
    case MarkKind::PreCampaign: return {On, Category::Elections, 5};
    case MarkKind::Campaign: return {On, Category::Elections, 7};
    case MarkKind::Elected: return {On, Category::Elections, 9};
    case MarkKind::SteppedDown: return {On, Category::Elections, 6};
    case MarkKind::NewTerm: return {On, Category::Elections, 2};
    case MarkKind::VoteGranted: return {On, Category::Elections, 5};
    case MarkKind::VoteRefused: return {On, Category::Elections, 4};
    case MarkKind::Appended: return {Below, Category::Replication, 3};
    case MarkKind::Truncated: return {Below, Category::Replication, 6};
    case MarkKind::Committed: return {Below, Category::Replication, 4};
    case MarkKind::Durable: return {Below, Category::Disks, 1};
    case MarkKind::DiskTrouble: return {Below, Category::Faults, 7};
    case MarkKind::Asked: return {Above, Category::Clients, 3};
    case MarkKind::Answered: return {Above, Category::Clients, 2};
    case MarkKind::Refused: return {Above, Category::Clients, 3};
    case MarkKind::Snapshot: return {Above, Category::Snapshots, 5};
    case MarkKind::Members: return {Above, Category::Members, 6};
    }
    return {On, Category::Elections, 1};
}

} // namespace

MarkRow rowOf(MarkKind kind)
{
    return shapeOf(kind).row;
}

Category categoryOf(MarkKind kind)
{
    return shapeOf(kind).category;
}

int rankOf(MarkKind kind)
{
    return shapeOf(kind).rank;
}

} // namespace ui::spacetime
