// SPDX-License-Identifier: MIT
#include "ui/actions/palettecommand.h"

#include "ui/actions/actionregistry.h"

#include <algorithm>

namespace ui {

namespace {

PaletteOffer offerOnce(ActionRegistry& registry, const ActionSpec& spec, std::optional<bool> on)
{
    return {registry.reason(spec.id).value_or(QString()), [&registry, &spec, on] {
                if (!on || *on != spec.checked())
                    registry.trigger(spec.id);
            }};
}

// Skips the nodes for which the action is disabled, so that "restart all" restarts those that are down.
PaletteOffer offerForEach(ActionRegistry& registry, const QString& id, const QStringList& nodes)
{
    QStringList allowed;
    QString reason;
    for (const QString& node : nodes) {
        if (const auto why = registry.reason(id, node))
            reason = *why;
        else
            allowed << node;
    }
    QStringList labels = allowed.isEmpty() ? nodes : allowed;
    for (const ActionTarget& target : registry.targets())
        std::ranges::replace(labels, target.value.toString(), target.label);
    const QString label = labels.join(QStringLiteral(", "));
    const auto run = [&registry, id, allowed] {
        for (const QString& node : allowed)
            registry.trigger(id, node);
    };
    return {allowed.isEmpty() ? reason : QString(), run, registry.title(id, {{}, label})};
}

} // namespace

QStringList PaletteArguments::nodes() const
{
    QStringList all;
    for (const QStringList& side : sides)
        all += side;
    all.removeDuplicates();
    return all;
}

void PaletteArguments::restoreShorthands(bool withSelectors)
{
    for (const Shorthand& each : std::as_const(shorthands)) {
        const auto side = std::ranges::find_if(
            sides, [&](const QStringList& named) { return !std::ranges::search(named, each.nodes).empty(); });
        if (side == sides.end() || (each.isSelector && !withSelectors))
            continue;
        const auto place = std::ranges::search(*side, each.nodes);
        side->insert(side->erase(place.begin(), place.end()), each.word);
    }
}

PaletteCatalog PaletteCatalog::of(ActionRegistry& registry)
{
    PaletteCatalog catalog;
    for (const QString& id : registry.ids()) {
        const ActionSpec& spec = *registry.spec(id);
        if (!spec.inPalette)
            continue;
        PaletteCommand& command = catalog.commands.emplace_back();
        command.id = id;
        command.title = registry.title(id).remove(QLatin1Char('&'));
        command.description = registry.description(id);
        command.category = registry.placeOf(id);
        command.icon = spec.shownIcon();
        command.shortcut = registry.shortcutText(id);
        if (!spec.englishTitle.isEmpty() && spec.englishTitle != command.title)
            command.phrases << spec.englishTitle;
        if (spec.titleFor) // what a node's menu calls it: "Cut links to S3"
            command.phrases << spec.titleFor(QStringLiteral("node"));
        command.nodes = spec.titleFor ? PaletteCommand::Nodes::Required : PaletteCommand::Nodes::None;
        command.isSwitch = static_cast<bool>(spec.checked);
        command.checked = spec.checked && spec.checked();
        command.harmful = spec.harmful;
        command.offer = [&registry, &spec](const PaletteArguments& given) {
            return spec.titleFor ? offerForEach(registry, spec.id, given.nodes())
                                 : offerOnce(registry, spec, given.on);
        };
    }
    return catalog;
}

PaletteCommand* PaletteCatalog::find(const QString& id)
{
    const auto found = std::ranges::find(commands, id, &PaletteCommand::id);
    return found == commands.end() ? nullptr : &*found;
}

} // namespace ui
