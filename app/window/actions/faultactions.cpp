// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/verbactions.h"
#include "app/window/common/tr.h"
#include "ui/actions/activegroups.h"
#include "ui/faults/failures.h"
#include "ui/faults/presets.h"
#include "ui/packets/packetsmodel.h"
#include "ui/session/session.h"

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;

void declareFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "faults", QT_TRANSLATE_NOOP("app::actions", "&Faults"));
    const VerbMenu described{registry, session, "faults"};
    described.action("partition")
        .words(QT_TRANSLATE_NOOP("app::actions", "Partition…"))
        .unless([&session] {
            return session.state().nodes.size() > 1
                ? std::nullopt
                : std::optional(Tr::tr("A partition needs at least two nodes."));
        })
        .does(deeds.partition);
    for (const ui::faults::Preset preset : ui::faults::allPresets()) {
        menu.action(QStringLiteral("faults.preset.") + ui::faults::presetId(preset), "cut")
            .title([preset] { return ui::faults::presetTitle(preset); })
            .description([preset] { return ui::faults::presetDescription(preset); })
            .harmful()
            .unless(needsSupport(session, command::Inflict{raft::trace::fault::Partition{}}))
            .unless([preset, &session] { return ui::faults::obstacleTo(preset, session.state()); })
            .does([preset, &session] {
                if (const auto fault = ui::faults::faultOf(preset, session.state()))
                    session.submit(command::Inflict{*fault});
            });
    }
    described.action("heal-all")
        .unless([&session]() -> std::optional<QString> {
            const raft::trace::ClusterState& state = session.state();
            const bool isAnyHeld = std::any_of(state.inFlight.begin(), state.inFlight.end(), [](const auto& each) { return ui::isHeld(each.second); });
            const bool isNothingWrong = !isAnyHeld && state.repeating.empty() && ui::faults::wrongNow(state).empty() && ui::faults::failuresIn(state).empty();
            return isNothingWrong && !session.hasChosenViewpoint() ? std::optional(Tr::tr("There are no active faults.")) : std::nullopt;
        })
        .does([&session] { session.submit(command::HealAll{}); });
}

} // namespace app
