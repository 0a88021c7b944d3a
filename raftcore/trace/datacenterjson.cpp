// SPDX-License-Identifier: MIT
#include "raftcore/trace/datacenterjson.h"

#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonlines.h"
#include "raftcore/trace/jsonout.h"

namespace raft::trace {

using files::ErrorText;

namespace {

constexpr std::string_view centersKey = "dataCenters", delaysKey = "dataCenterDelays";

template <class Item, class Write>
void writeObjects(JsonOut& out, std::string_view name, const std::vector<Item>& items, Write write)
{
    rapidjson::StringBuffer buffer;
    JsonOut::Writer writer(buffer);
    JsonOut inner(writer);
    writer.StartArray();
    for (const Item& item : items) {
        writer.StartObject();
        write(inner, item);
        writer.EndObject();
    }
    writer.EndArray();
    out.key(name);
    out.raw({buffer.GetString(), buffer.GetSize()}, rapidjson::kArrayType);
}

// The list of that name; null if it is missing or wrong.
const Json* objectsIn(JsonIn& in, const Json& object, std::string_view name, std::size_t limit,
                      const char* example)
{
    const Json* list = find(object, name);
    if (list == nullptr
        || (list->IsArray() && list->Size() <= limit
            && std::all_of(list->Begin(), list->End(), [](const Json& item) { return item.IsObject(); })))
        return list;
    in.fail(
        ErrorText::tr("“%1” should be a list of at most %2 objects such as %3").arg(name, limit, example));
    return nullptr;
}

} // namespace

void writeDataCenters(JsonOut& out, const DataCenters& centers)
{
    writeObjects(out, centersKey, centers.all, [](JsonOut& item, const DataCenter& center) {
        item.member("name", center.name);
        item.member("nodes", center.nodes);
        if (!center.label.empty())
            item.member("label", center.label);
    });
    writeObjects(out, delaysKey, centers.delays, [](JsonOut& item, const DataCenterDelay& pair) {
        item.text("delay", toText(pair.delay));
        if (!pair.between.empty())
            item.member("between", pair.between);
    });
}

void readDataCenters(JsonIn& in, const Json& object, DataCenters& centers)
{
    constexpr std::size_t most = DataCenters::maxCount;
    if (objectsIn(in, object, centersKey, most, R"({"name":"east","nodes":["S1","S2"]})") != nullptr)
        in.member(object, centersKey, centers.all);
    const Json* delays =
        objectsIn(in, object, delaysKey, most * most, R"({"delay":"35ms","between":["east","west"]})");
    if (delays == nullptr)
        return;
    centers.delays.clear();
    for (const Json& item : delays->GetArray()) {
        const Json* written = find(item, "delay");
        const std::optional<Duration> delay = written != nullptr ? durationFromJson(*written) : std::nullopt;
        centers.delays.push_back({delay.value_or(Duration())});
        in.member(item, "between", centers.delays.back().between);
        if (!delay)
            in.fail(ErrorText::tr("each item of “%1” needs a “delay” such as \"35ms\"").arg(delaysKey));
    }
}

Result<Ok> readDataCenters(const JsonLines& lines, const Json& object, DataCenters& centers)
{
    JsonIn in;
    readDataCenters(in, object, centers);
    if (!in.isFine())
        return in.object() != nullptr ? lines.error(in) : lines.error(object, {}, in.error());
    using Names = std::vector<std::string_view>;
    for (const auto& [key, known] : {std::pair(centersKey, Names{"name", "nodes", "label"}),
                                     std::pair(delaysKey, Names{"delay", "between"})}) {
        const Json* list = find(object, key);
        for (rapidjson::SizeType i = 0; list != nullptr && i < list->Size(); ++i) {
            if (Result<Ok> clean = lines.only((*list)[i], known); !clean)
                return clean;
        }
    }
    return Ok{};
}

} // namespace raft::trace
