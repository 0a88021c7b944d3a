// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/settings.h"

#include "raftcore/analysis/narration/narrator.h"

#include <algorithm>

namespace ui {

using raft::RaftTuning;

namespace {

// The settings for which `isWanted` holds, given the field's name and member.
std::vector<NamedSetting> namedSettings(const RaftTuning& tuning, const auto& isWanted)
{
    const auto& t = tuning;
    const std::array<std::pair<Text, Text>, std::tuple_size_v<decltype(RaftTuning::fields())>> words{{
        {Narrator::tr("min. election timeout"), text::duration(t.electionTimeoutMin)},
        {Narrator::tr("max. election timeout"), text::duration(t.electionTimeoutMax)},
        {Narrator::tr("heartbeat interval"), text::duration(t.heartbeatInterval)},
        {Narrator::tr("max. messages in flight"), text::of(t.maxInflightMessages)},
        {Narrator::tr("max. bytes in flight"), text::bytes(t.maxInflightBytes)},
        {Narrator::tr("max. uncommitted bytes"), text::bytes(t.maxUncommittedBytes)},
        {Narrator::tr("max. pending reads"), text::of(t.maxPendingReads)},
        {Narrator::tr("snapshot entry threshold"), text::of(t.snapshotEntries)},
        {Narrator::tr("snapshot size threshold"), text::bytes(t.snapshotBytes)},
        {Narrator::tr("entries kept"), text::of(t.keptEntries)},
        {Narrator::tr("max. chunks in flight"), text::of(t.maxInflightChunks)},
    }}; // in the order of the fields
    std::vector<NamedSetting> settings;
    std::size_t next = 0;
    const auto add = [&](const auto& field) {
        const auto& [label, value] = words.at(next++);
        if (isWanted(field))
            settings.push_back({label, value});
    };
    std::apply([&](const auto&... fields) { (add(fields), ...); }, RaftTuning::fields());
    return settings;
}

} // namespace

std::vector<NamedSetting> differingSettings(const RaftTuning& tuning, const RaftTuning& other)
{
    return namedSettings(tuning,
                         [&](const auto& field) { return tuning.*field.member != other.*field.member; });
}

Text settingsText(const RaftTuning& tuning, const std::vector<std::string>& fields)
{
    const RaftTuning usual;
    const auto isWanted = [&](const auto& field) {
        const bool isTimer = std::is_same_v<decltype(field.member), raft::Duration RaftTuning::*>;
        return fields.empty() ? isTimer || tuning.*field.member != usual.*field.member
                              : std::ranges::contains(fields, field.name);
    };
    TextList parts;
    for (const NamedSetting& setting : namedSettings(tuning, isWanted))
        parts.push_back(Text("%1 %2").arg(setting.label, setting.value));
    return Text::list(parts);
}

} // namespace ui
