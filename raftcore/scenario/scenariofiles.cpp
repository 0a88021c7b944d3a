// SPDX-License-Identifier: MIT
// Scenarios and their translations as files, which the engine leaves to its host.
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/texts.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

namespace raft::scenario {

namespace {

QString besides(const QString& path, const QString& language)
{
    const QFileInfo file(path);
    return file.dir().filePath(language + QLatin1Char('/') + file.fileName());
}

} // namespace

Result<Scenario> load(const std::string& path)
{
    const Result<std::string> text = files::readText(path, files::limit::scenarioBytes);
    if (!text)
        return text.error();
    Result<Scenario> scenario = fromJson(*text, path);
    if (scenario)
        scenario->path = path;
    return scenario;
}

Result<Ok> save(const std::string& path, const Scenario& scenario)
{
    return files::writeFile(path, toJson(scenario));
}

Result<Texts> textsBeside(const Scenario& scenario, const std::vector<std::string>& languages)
{
    return textsBeside(scenario.path, textsIn(scenario), languages);
}

Result<Texts> textsBeside(const std::string& path, const std::vector<std::string>& originals,
                          const std::vector<std::string>& languages)
{
    for (const std::string& language : languages) {
        const QString file = besides(QString::fromStdString(path), QString::fromStdString(language));
        if (path.empty() || !QFileInfo::exists(file))
            continue;
        const Result<std::string> json = readText(file);
        if (!json)
            return json.error();
        return textsFromJson(*json, originals, language + "/" + QFileInfo(file).fileName().toStdString());
    }
    return Texts();
}

std::vector<std::string> languagesBeside(const Scenario& scenario)
{
    static const QRegularExpression code(QStringLiteral("^[a-z]{2,3}(_[A-Za-z]{2,4})*$"));
    const QString path = QString::fromStdString(scenario.path);
    std::vector<std::string> languages;
    if (path.isEmpty())
        return languages;
    for (const QString& folder :
         QFileInfo(path).dir().entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (code.match(folder).hasMatch() && QFileInfo::exists(besides(path, folder)))
            languages.push_back(folder.toStdString());
    }
    return languages;
}

} // namespace raft::scenario
