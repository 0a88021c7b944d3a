// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/failuregroups.h"

#include "app/addons/outside/cli/followedcluster.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "raftcore/trace/file.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace cli {

void FailureGroups::Group::record(std::shared_ptr<const raft::trace::TraceStore> store)
{
    recording = unusedRecordingName(tests.first() + u'-' + code);
    saving = std::async(std::launch::async, [path = recording.toStdString(), run = std::move(store)] {
        return raft::trace::saveFile(path, *run);
    });
}

FailureGroups::Group& FailureGroups::add(const QString& test, const Diagnosis& diagnosis, bool hasCluster)
{
    const QString code = !hasCluster ? QStringLiteral("outside-a-cluster")
        : diagnosis.findings.empty() ? QStringLiteral("unexplained")
                                     : QString::fromStdString(diagnosis.findings.front().code);
    const auto found = std::ranges::find(m_groups, code, &Group::code);
    Group& group = found != m_groups.end() ? *found : m_groups.emplace_back(Group{code, 0, {}, diagnosis});
    ++group.count;
    if (!test.isEmpty() && !group.tests.contains(test))
        group.tests << test;
    return group;
}

void FailureGroups::finish()
{
    for (Group& group : m_groups) {
        if (const auto saved = group.saving.valid() ? group.saving.get() : raft::Ok{}; !saved) {
            Terminal::problem(QString::fromStdString(saved.error().message));
            group.recording.clear();
        }
    }
    std::ranges::stable_sort(m_groups, std::greater(), &Group::count);
}

void FailureGroups::printTable(Terminal& terminal, std::uint64_t runs, std::uint64_t failed)
{
    terminal.line({});
    terminal.line(Tr::tr("Runs: %1, failed: %2.").arg(runs).arg(failed));
    if (!m_groups.empty()) // One run can fail in several tests.
        terminal.line(Tr::tr("Failed tests, by cause:"));
    qsizetype width = 0;
    for (const Group& group : m_groups)
        width = std::max(width, group.code.size());
    for (const Group& group : m_groups) {
        const auto& findings = group.diagnosis.findings;
        terminal.line(app::console::oneLine(QStringLiteral("%1  %2  %3  %4")
                                                .arg(QString::number(group.count).rightJustified(6),
                                                     group.code.leftJustified(width), group.tests.join(u", "),
                                                     group.recording)));
        terminal.line(QStringLiteral("        ")
                      + app::console::oneLine(findings.empty()
                                                  ? group.diagnosis.lines.value(0)
                                                  : QString(findings.front().text.capitalized())));
        if (!group.repeat.isEmpty())
            terminal.line(QStringLiteral("        ") + app::console::oneLine(group.repeat));
    }
}

void FailureGroups::printJson(std::uint64_t runs, std::uint64_t failed)
{
    QJsonArray groups;
    for (const Group& group : m_groups)
        groups.append(QJsonObject{
            {QStringLiteral("code"), group.code},
            {QStringLiteral("count"), static_cast<qint64>(group.count)},
            {QStringLiteral("tests"), QJsonArray::fromStringList(group.tests)},
            {QStringLiteral("recording"), group.recording.isEmpty() ? QJsonValue() : group.recording},
            {QStringLiteral("seed"), group.seed == 0 ? QJsonValue() : static_cast<qint64>(group.seed)},
            {QStringLiteral("repeat"), group.repeat.isEmpty() ? QJsonValue() : group.repeat},
            {QStringLiteral("verdict"), group.diagnosis.lines.value(0)},
            {QStringLiteral("findings"), findingsJson(group.diagnosis.findings)}});
    const QJsonObject all{{QStringLiteral("runs"), static_cast<qint64>(runs)},
                          {QStringLiteral("failed"), static_cast<qint64>(failed)},
                          {QStringLiteral("groups"), groups}};
    app::console::printJson(QJsonDocument(all).toJson().toStdString());
}

} // namespace cli
