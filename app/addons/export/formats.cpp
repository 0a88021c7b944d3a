// SPDX-License-Identifier: MIT
#include "app/addons/export/formats.h"

#include "app/addons/export/chrometrace.h"
#include "app/addons/export/clienthistory.h"
#include "app/addons/export/csv.h"
#include "app/addons/export/dslogs.h"
#include "app/addons/export/etcdtla.h"
#include "app/addons/export/pcapng.h"
#include "app/addons/export/sequence.h"
#include "app/addons/export/shiviz.h"

#include <algorithm>

namespace raft {

namespace {

template <class T>
std::unique_ptr<trace::Exporter> make()
{
    return std::make_unique<T>();
}

} // namespace

const std::vector<trace::ExportFormat>& exportFormats()
{
    using namespace trace;
    static const std::vector<ExportFormat> all{
        {"etcd-tla", "ndjson", make<EtcdTlaExporter>},
        {"history", "jsonl", make<ClientHistoryExporter>},
        {"shiviz", "log", make<ShivizExporter>},
        {"chrome-trace", "json", make<ChromeTraceExporter>},
        {"mermaid", "mmd", make<MermaidExporter>},
        {"plantuml", "puml", make<PlantUmlExporter>},
        {"dslogs", "log", make<DslogsExporter>},
        {"csv", "csv", make<CsvExporter>},
        {"pcapng", "pcapng", make<PcapngExporter>},
    };
    return all;
}

const trace::ExportFormat* exportFormat(std::string_view name)
{
    const auto& all = exportFormats();
    const auto found = std::find_if(all.begin(), all.end(), [name](const auto& format) { return format.name == name; });
    return found == all.end() ? nullptr : &*found;
}

} // namespace raft
