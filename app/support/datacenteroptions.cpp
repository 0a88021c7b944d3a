// SPDX-License-Identifier: MIT
#include "app/support/datacenteroptions.h"

#include "app/support/units.h"
#include "raftcore/cluster/coresetup.h"
#include "raftcore/cluster/datacentercheck.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace app {

using raft::NodeId, raft::Result;
using raft::trace::DataCenter, raft::trace::DataCenterDelay, raft::trace::DataCenters;

namespace {

struct CenterTr {
    Q_DECLARE_TR_FUNCTIONS(app::units)
};

// "S1+S2" or "S1,S2". Empty if a part cannot be a name.
std::vector<NodeId> namesIn(QString list)
{
    std::vector<NodeId> names;
    for (const QString& part : list.replace(u',', u'+').split(u'+')) {
        const std::optional<NodeId> name = NodeId::parse(part.trimmed().toStdString());
        if (!name)
            return {};
        names.push_back(*name);
    }
    return names;
}

Result<DataCenter> parseDataCenter(const QString& text)
{
    const std::string name = text.section(u'=', 0, 0).trimmed().toStdString();
    const std::vector<NodeId> nodes = namesIn(text.section(u'=', 1));
    if (nodes.empty())
        return raft::Error{
            CenterTr::tr("“%1” is not a data center: expected a name and its nodes, such as east=S1+S2")
                .arg(text)
                .toStdString()};
    if (!raft::cluster::isDataCenterName(name, {}))
        return raft::cluster::badDataCenterName(name);
    return DataCenter{NodeId(name), nodes};
}

Result<DataCenterDelay> parseDataCenterDelay(const QString& text)
{
    // 35ms,between=east+west
    static const QRegularExpression pattern(QStringLiteral(R"(^([^,]*)(?:,\s*between\s*=(.*))?$)"),
                                            QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch parts = pattern.match(text);
    const std::vector<NodeId> between = namesIn(parts.captured(2));
    if (!parts.hasMatch() || (text.contains(u',') && between.size() != 2))
        return raft::Error{
            CenterTr::tr("“%1” is not a delay between data centers: expected 35ms, or 35ms,between=east+west")
                .arg(text)
                .toStdString()};
    return parseDuration(parts.captured(1)).transform([&](raft::Duration delay) {
        return DataCenterDelay{delay, between};
    });
}

} // namespace

std::vector<Option> dataCenterOptions()
{
    return {{QStringLiteral("data-center"), QStringLiteral("NAME=NODES"),
             CenterTr::tr("Put nodes into a data center, as in east=S1+S2. Its name then stands for them. "
                          "Can be repeated.")},
            {QStringLiteral("data-center-delay"), QStringLiteral("TIME[,between=A+B]"),
             CenterTr::tr("The one-way delay between two data centers. Without between=, it holds for all "
                          "other pairs. Can be repeated.")}};
}

Result<DataCenters> readDataCenters(const QCommandLineParser& parser, std::size_t nodes)
{
    DataCenters centers;
    const auto read = [&](const std::string& option, auto parse, auto& list) -> Result<DataCenters> {
        const auto named = [&](const raft::Error& error) {
            return raft::Error{"--" + option + ": " + error.message};
        };
        for (const QString& value : parser.values(QString::fromStdString(option))) {
            const auto item = parse(value);
            if (!item)
                return named(item.error());
            list.push_back(*item);
        }
        const Result<DataCenters> exact =
            raft::cluster::checkDataCenters(centers, raft::cluster::numberedNodes(nodes));
        return exact ? exact : named(exact.error());
    };
    const Result<DataCenters> placed = read("data-center", parseDataCenter, centers.all);
    return placed ? read("data-center-delay", parseDataCenterDelay, centers.delays) : placed;
}

} // namespace app
