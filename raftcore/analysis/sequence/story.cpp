// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/story.h"

#include <algorithm>
#include <set>

namespace ui::sequence {

using namespace raft;
using namespace raft::trace;

namespace {

// From one append of a node back to the one before, the index falls by at most one. So each jump lands on the wanted
// append or after it, however often the log was truncated.
std::uint64_t appendOf(const View& view, const EntryRef& entry)
{
    const auto row = view.run.timeline().find(entry.node);
    const index::EventSet appends(view.run.events(), [row](const index::EventClass& each) {
        return each.is<EntryAppended>() && row == each.row;
    });
    Event event;
    for (std::uint64_t count = appends.countUpTo(view.playhead);
         count > 0 && view.trace.read(appends.at(count - 1), event);) {
        const Index index = std::get<EntryAppended>(event.body).index;
        if (index <= entry.index)
            return index == entry.index ? event.n : 0;
        count -= std::min(count, index.value() - entry.index.value());
    }
    return 0;
}

class StoryFinder {
public:
    explicit StoryFinder(const Plot& plot)
        : m_plot(plot)
        , m_story{std::vector<bool>(plot.arrows.size()), std::vector<bool>(plot.beats.size())}
    { }

    bool beginWith(const Event& event)
    {
        const auto ofClient = [this](const std::string& client, std::uint64_t serial) {
            m_client = client;
            m_firstSerial = m_lastSerial = serial;
            return true;
        };
        if (const auto* request = std::get_if<Requested>(&event.body))
            return ofClient(request->client, request->serial);
        if (const auto* reply = std::get_if<Responded>(&event.body))
            return ofClient(reply->client, reply->serial);
        const auto* appended = std::get_if<EntryAppended>(&event.body);
        if (appended == nullptr)
            return false;
        m_entries.emplace(appended->index, appended->entry->term);
        return ofClient(appended->entry->client, appended->entry->serial);
    }

    Story find()
    {
        findRequest();
        for (const Beat& beat : m_plot.beats) {
            if (const auto* note = beat.as<Note>())
                findEntries(note->first, note->entries);
        }
        for (const Arrow& arrow : m_plot.arrows) {
            if (const auto* request = std::get_if<AppendEntries>(arrow.message.get()))
                findEntries(request->prevLogIndex.next(), request->entries);
        }
        for (std::size_t i = 0; i < m_plot.beats.size(); ++i) {
            const auto* note = m_plot.beats[i].as<Note>();
            if (note == nullptr || !isOfStory(*note))
                continue;
            m_story.beats[i] = true;
            if (note->client.empty())
                m_steps.insert(m_plot.beats[i].step);
        }
        for (std::size_t i = 0; i < m_plot.arrows.size(); ++i)
            m_story.arrows[i] = isOfStory(i);
        return std::move(m_story);
    }

private:
    [[nodiscard]] bool isOwn(const std::string& client, std::uint64_t first, std::uint64_t last) const
    {
        return !client.empty() && client == m_client && first <= m_lastSerial && m_firstSerial <= last;
    }

    void findRequest()
    {
        for (const Arrow& arrow : m_plot.arrows) {
            if (!isOwn(arrow.client, arrow.firstSerial, arrow.lastSerial))
                continue;
            m_firstSerial = std::min(m_firstSerial, arrow.firstSerial);
            m_lastSerial = std::max(m_lastSerial, arrow.lastSerial);
            m_steps.insert(arrow.sendingStep);
        }
    }

    void findEntries(Index index, const Entries& entries)
    {
        for (const EntryPtr& entry : entries) {
            if (isOwn(entry->client, entry->serial, entry->serial))
                m_entries.emplace(index, entry->term);
            index = index.next();
        }
    }

    [[nodiscard]] bool hasOwnEntry(Index index, const Entries& entries) const
    {
        return std::ranges::any_of(entries, [&](const EntryPtr& entry) {
            return m_entries.contains({std::exchange(index, index.next()), entry->term});
        });
    }

    // A commit names no term, so another entry may have taken the index. The plot's last word on it decides.
    [[nodiscard]] bool isOfStory(const Note& note) const
    {
        if (note.symbol != Symbol::Commit)
            return hasOwnEntry(note.first, note.entries) || isOwn(note.client, note.serial, note.serial);
        return std::ranges::any_of(m_entries, [&](const std::pair<Index, Term>& entry) {
            const auto replaces = [&entry](const Beat& beat) {
                const auto* other = beat.as<Note>();
                return other != nullptr && other->symbol == Symbol::Entry && other->term > entry.second
                    && other->first <= entry.first && entry.first <= other->last;
            };
            return note.first <= entry.first && entry.first <= note.last
                && std::ranges::none_of(m_plot.beats, replaces);
        });
    }

    [[nodiscard]] static bool answers(const Message& reply, const Message& request)
    {
        if (const auto* forward = std::get_if<Forward>(&request)) {
            const auto* result = std::get_if<ForwardResult>(&reply);
            return result != nullptr && result->request == forward->request;
        }
        const auto* entries = std::get_if<AppendEntries>(&request);
        const auto* accepted = std::get_if<EntriesAccepted>(&reply);
        const auto* rejected = std::get_if<EntriesRejected>(&reply);
        if (entries == nullptr || entries->entries.empty())
            return false;
        return accepted != nullptr
            ? accepted->term == entries->term && accepted->prevLogIndex == entries->prevLogIndex
                && accepted->matchIndex == entries->prevLogIndex + entries->entries.size()
            : rejected != nullptr && rejected->prevLogIndex == entries->prevLogIndex;
    }

    [[nodiscard]] bool carriesStory(const Arrow& arrow) const
    {
        if (const auto* request = std::get_if<AppendEntries>(arrow.message.get()))
            return hasOwnEntry(request->prevLogIndex.next(), request->entries);
        const auto* forward = std::get_if<Forward>(arrow.message.get());
        if (forward == nullptr)
            return false;
        const auto isOwnEntry = [this](const ForwardedEntry& entry) {
            return isOwn(entry.client, entry.serial, entry.serial);
        };
        return forward->entries.empty() ? m_steps.contains(arrow.sendingStep)
                                        : std::ranges::any_of(forward->entries, isOwnEntry);
    }

    [[nodiscard]] bool isOfStory(std::size_t position) const
    {
        const Arrow& arrow = m_plot.arrows[position];
        if (!arrow.message)
            return isOwn(arrow.client, arrow.firstSerial, arrow.lastSerial);
        if (carriesStory(arrow)
            || m_steps.contains(arrow.endingStep)) // Its arrival has committed or answered.
            return true;
        for (std::size_t i = 0; i < position; ++i) {
            const Arrow& request = m_plot.arrows[i];
            if (request.from == arrow.to && request.to == arrow.from && carriesStory(request)
                && answers(*arrow.message, *request.message))
                return true;
        }
        return false;
    }

    const Plot& m_plot;
    Story m_story;
    std::string m_client; // empty for an entry of the leader's own
    std::uint64_t m_firstSerial = 0, m_lastSerial = 0;
    std::set<std::pair<Index, Term>> m_entries;
    std::set<std::uint64_t> m_steps; // in which something of the story happens at a node
};

} // namespace

std::uint64_t eventOfSelection(const View& view)
{
    std::uint64_t event = 0;
    if (const auto* chosen = std::get_if<EventRef>(&view.selected)) {
        event = chosen->n;
    } else if (const auto* entry = std::get_if<EntryRef>(&view.selected)) {
        event = appendOf(view, *entry);
    } else if (const auto* packet = std::get_if<PacketRef>(&view.selected)) {
        const auto position = view.run.packets().find(packet->packet);
        event = position ? view.run.packets()[*position].sentN : 0;
    }
    return event <= view.horizon ? event : 0;
}

std::optional<Story> selectedStory(const View& view, const Plot& plot)
{
    StoryFinder finder(plot);
    Event event;
    if (!view.trace.read(eventOfSelection(view), event) || !finder.beginWith(event))
        return std::nullopt;
    return finder.find();
}

std::optional<std::size_t> arrowInFocus(const View& view, const Plot& plot)
{
    const auto find = [&plot](const auto& test) {
        const auto found =
            std::ranges::find_if(plot.arrows, [&](const Arrow& each) { return each.message && test(each); });
        return found == plot.arrows.end()
            ? std::nullopt
            : std::optional(static_cast<std::size_t>(found - plot.arrows.begin()));
    };
    if (const std::uint64_t event = eventOfSelection(view); event != 0)
        return find([event](const Arrow& each) { return each.sent == event || each.ended == event; });
    const std::optional<StepSpan> step = view.told != 0 ? RunSteps(view.run).at(view.told) : std::nullopt;
    if (!step)
        return std::nullopt;
    const auto arrived = find([&step](const Arrow& each) { return each.endingStep == step->first; });
    return arrived ? arrived : find([&step](const Arrow& each) { return each.sendingStep == step->first; });
}

} // namespace ui::sequence
