// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

// The diagnosis of another program's run. docs/contributing/architecture.md says how to add a cause.
namespace addon::diagnosis {

// It builds on Why, and speaks in its terms.
using namespace ui;
using namespace ui::why;
using namespace ui::why::program;
namespace text = ui::text;
using ui::Text, ui::why::Answer, ui::why::Finding, ui::why::Tr;
using ui::why::program::Bytes, ui::why::program::Claim, ui::why::program::ClaimKind,
    ui::why::program::Command;
using ui::why::program::Count, ui::why::program::Events, ui::why::program::Nodes;

} // namespace addon::diagnosis
