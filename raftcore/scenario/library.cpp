// SPDX-License-Identifier: MIT
#include "raftcore/scenario/library.h"

#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/trace/json.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <map>

// Of a static library: nobody else would pull it in.
static void initializeResources() { Q_INIT_RESOURCE(scenarios); }

namespace raft::scenario {

namespace {

std::vector<Shipped> allShipped(const QString& path)
{
    initializeResources();
    std::vector<Shipped> all;
    const QDir folder(path);
    for (const QString& name : folder.entryList({QStringLiteral("*.json")}, QDir::Files, QDir::Name)) {
        if (name != QLatin1String("schema.json"))
            all.push_back({name.chopped(5).toStdString(), folder.filePath(name)});
    }
    return all;
}

int switchesBetween(const RuleBook& one, const RuleBook& other)
{
    const auto& all = allRules();
    return static_cast<int>(std::count_if(all.begin(), all.end(), [&](const RuleInfo& info) { return one.isOn(info.rule) != other.isOn(info.rule); }));
}

} // namespace

const std::vector<Shipped>& shipped()
{
    static const std::vector<Shipped> all = allShipped(QStringLiteral(":/scenarios"));
    return all;
}

const std::vector<Shipped>& shippedExercises()
{
    static const std::vector<Shipped> all = allShipped(QStringLiteral(":/exercises"));
    return all;
}

std::string numberOf(const std::string& name)
{
    static const std::map<std::string, std::string> numbers = [] {
        shipped(); // registers the resources
        const auto course = trace::JsonLines::parse(*readText(QStringLiteral(":/course/course.json")));
        std::map<std::string, std::string> found;
        for (int chapter = 1; const trace::Json& each : course->root()["chapters"].GetArray()) {
            for (int place = 1; const trace::Json& lesson : each["lessons"].GetArray())
                found[lesson.GetString()] = std::to_string(chapter) + '.' + std::to_string(place++);
            ++chapter;
        }
        return found;
    }();
    const auto found = numbers.find(name);
    return found == numbers.end() ? std::string() : found->second;
}

std::optional<Lesson> lessonAbout(Rule rule)
{
    const auto& all = allRules();
    const auto info = std::find_if(all.begin(), all.end(), [rule](const RuleInfo& each) { return each.rule == rule; });
    std::optional<Lesson> best;
    int fewest = 0; // the variant that changes least besides shows most clearly what the rule is for
    for (const Shipped& each : shipped()) {
        const Result<Scenario> scenario = find(each.name);
        if (!scenario || scenario->lesson != static_cast<std::uint64_t>(info->lesson))
            continue;
        for (const Variant& variant : scenario->variants) {
            const int switches = switchesBetween(scenario->cluster.rules, variant.cluster.rules);
            if (scenario->cluster.rules.isOn(rule) != variant.cluster.rules.isOn(rule) && (!best || switches < fewest)) {
                best = Lesson{each.name, variant.name};
                fewest = switches;
            }
        }
    }
    return best;
}

Result<std::string> readText(const QString& path)
{
    if (QFile resource(path); path.startsWith(QLatin1Char(':')) && resource.open(QIODevice::ReadOnly))
        return resource.readAll().toStdString();
    return files::readText(path.toStdString(), files::limit::scenarioBytes);
}

bool declaresFormat(const std::string& path, const QString& member)
{
    const QString file = QString::fromStdString(path);
    if (!QFileInfo(file).isFile())
        return false;
    const Result<std::string> text = readText(file);
    return text && QString::fromStdString(*text).contains(QRegularExpression(QStringLiteral("(?<!\\\\)\"%1\"\\s*:\\s*\\d").arg(member)));
}

Result<Scenario> find(const std::string& nameOrPath)
{
    QString path = QString::fromStdString(nameOrPath);
    std::vector<Shipped> all = shipped();
    all.append_range(shippedExercises());
    if (const QString item = QStringLiteral(":/%1.json").arg(path); path.startsWith(u"exam/") && !QFile::exists(path) && QFile::exists(item))
        path = item;
    std::vector<std::string> names;
    for (const Shipped& each : all) {
        const std::size_t dash = each.name.find('-');
        names.insert(names.end(), {each.name.substr(dash + 1), each.name});
        const std::string number = each.name.substr(each.name.starts_with('0') ? 1 : 0, dash - (each.name.starts_with('0') ? 1 : 0));
        if (each.name == nameOrPath || each.name.substr(dash + 1) == nameOrPath || number == nameOrPath || numberOf(each.name) == nameOrPath) {
            path = each.path;
            break;
        }
    }
    if (nameOrPath != "-" && !QFile::exists(path))
        return Error{withSuggestion(files::ErrorText::tr("there is no scenario or file named “%1”; “raftarium-cli scenario list” shows the lessons").arg(nameOrPath), nameOrPath, names)};
    const Result<std::string> text = readText(path);
    if (!text)
        return text.error();
    const QString name = path.startsWith(QLatin1Char(':')) ? path.section(QLatin1Char('/'), -1) : path;
    Result<Scenario> scenario = fromJson(*text, name.toStdString());
    if (scenario)
        scenario->path = path.toStdString();
    return scenario;
}

} // namespace raft::scenario
