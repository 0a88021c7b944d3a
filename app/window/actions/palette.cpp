// SPDX-License-Identifier: MIT
#include "app/window/actions/palette.h"

#include "app/support/units.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"

#include <cmath>
#include <ranges>

namespace app {

raft::Result<std::uint64_t> amountOf(const QString& value)
{
    if (value.endsWith(QLatin1Char('B')))
        return parseBytes(value);
    if (const auto time = parseDuration(value))
        return static_cast<std::uint64_t>(time->count());
    const bool isPercent = value.endsWith(QLatin1Char('%')); // may exceed 100, as the speed of a clock does
    bool isNumber = false;
    const double number =
        QString(value).remove(QLatin1Char('%')).remove(QLatin1String("/s")).toDouble(&isNumber);
    if (!isNumber || !(number >= 0 && number <= 1e9) || (!isPercent && number > std::floor(number)))
        return refusal(Tr::tr("“%1” is not a valid value.").arg(value));
    return static_cast<std::uint64_t>(std::llround(isPercent ? number * 1e4 : number));
}

raft::Duration durationOf(std::uint64_t amount)
{
    return raft::Duration(static_cast<std::int64_t>(amount));
}

std::vector<raft::NodeId> nodesNamed(const QStringList& names)
{
    return names | std::views::transform([&](const QString& name) { return nodeOf(name); })
        | std::ranges::to<std::vector>();
}

raft::Error refusal(const QString& reason)
{
    return {reason.toStdString()};
}

std::function<ui::PaletteOffer(const ui::PaletteArguments&)> submitting(ui::Session& session,
                                                                        MakeCommands make)
{
    return [&session, commandsFor = std::move(make)](const ui::PaletteArguments& given) -> ui::PaletteOffer {
        if (const auto no = needsCluster(session)())
            return {*no};
        Amounts amounts;
        for (const QString& value : given.values) {
            const auto amount = amountOf(value);
            if (!amount)
                return {QString::fromStdString(amount.error().message)};
            amounts.push_back(*amount);
        }
        const auto commands = commandsFor(given, amounts);
        if (!commands)
            return {QString::fromStdString(commands.error().message)};
        for (const raft::cluster::Command& each : *commands) {
            if (const auto no = ui::missingSupport(session, each))
                return {*no};
        }
        return {{}, [&session, all = *commands] { session.submitAll(all); }};
    };
}

ui::PaletteCommand& PaletteSection::add(const char* id, const char* title, const char* description) const
{
    ui::PaletteCommand& added =
        add(QString::fromLatin1(id), Tr::tr(title), description ? Tr::tr(description) : QString());
    added.phrases << QString::fromUtf8(title);
    return added;
}

ui::PaletteCommand& PaletteSection::add(const QString& id, const QString& title,
                                        const QString& description) const
{
    ui::PaletteCommand& added = catalog.commands.emplace_back();
    added.id = id;
    added.title = title;
    added.description = description;
    added.category = category;
    added.icon = QString::fromLatin1(icon);
    return added;
}

} // namespace app
