// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/virtual/labbuild.h"

#include "app/addons/outside/golab/govet.h"
#include "app/addons/outside/golab/laboverlay.h"
#include "app/addons/outside/golab/labsources.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/files/output.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

#include <ranges>

namespace raft::outside {

namespace {

// docs/reference/your-raft.md names these too.
constexpr QStringView oldestGo = u"1.18", newestGo = u"1.27";

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// Go's compiler spends a third of its time on collecting garbage. With this, it needs about 250 MB.
QProcessEnvironment withRareCollections(QProcessEnvironment environment)
{
    if (const QString name = QStringLiteral("GOGC"); !environment.contains(name))
        environment.insert(name, QStringLiteral("400"));
    return environment;
}

// Go would link the tool again for each run, so it is kept. Returns nothing if the user has no folder for caches.
QString cachedToolPath(const Sources& files, const QString& goVersion)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(goVersion.toUtf8());
    for (const auto& [path, text] : files)
        hash.addData(text.toUtf8());
    const QString caches = QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation);
    return caches.isEmpty()
        ? QString()
        : caches + QStringLiteral("/raftarium/go-") + QLatin1String(hash.result().toHex());
}

// A failure only costs the next run some time. Other runs see the whole file or none.
void keepTool(const QString& tool, const QString& cached)
{
    if (cached.isEmpty() || !QDir().mkpath(QFileInfo(cached).path()))
        return;
    // The file counts only once it is executable.
    if (files::writeFile(cached.toStdString(), contentOf(tool).toStdString()))
        QFile::setPermissions(cached, QFile::permissions(tool));
}

// One attempt, in a folder of its own. app/addons/outside/golab/shim/virtual/tool/main.go describes that folder.
class VirtualBuilder {
public:
    VirtualBuilder(const QString& folder, const IsCanceled& isCanceled)
        : m_folder(folder)
        , m_isCanceled(isCanceled)
    { }

    Result<Ok> build(const Options& options, bool hooksTester, LabBuild& build)
    {
        m_folder.mkpath(QStringLiteral("tool/bin"));
        const Result<TappedLab> lab = overlayLab(options, m_folder.path(), hooksTester);
        if (!lab)
            return lab.error();
        const QString first = lab->setup.command.first();
        const bool isGo = first == u"go" || first.endsWith(u"/go");
        const Result<QString> go = locateProgram(isGo ? first : QStringLiteral("go"), lab->setup.directory);
        if (!go)
            return go.error();
        if (const Result<Ok> provided = provideTool(*go, lab->setup.environment); !provided)
            return provided;
        const Result<QString> vet =
            prepareVet(m_folder.path(), lab->setup.command + QStringList{lab->usersFlags});
        if (!vet)
            return vet.error();
        BlockingRun command{lab->setup.command, lab->setup.directory, environmentFor(*lab, *go, *vet)};
        if (isGo)
            command.command.first() = m_tool;
        if (const Result<bool> ran = run(std::move(command)); !ran)
            return ran.error();
        if (!isGo)
            build.notice =
                OutsideText::tr("Raftarium has run your command only to find its tests, so ignore what the "
                                "command itself has logged. Each test runs once for each seed.");
        build.seesPersister = lab->seesPersister;
        build.misfit = misfit();
        if (!build.misfit.isEmpty())
            return Ok{};
        if (!m_folder.exists(QStringLiteral("failed")))
            build.programs = programs();
        if (build.programs.empty())
            return failure(OutsideText::tr("The tests could not be built."));
        return Ok{};
    }

    bool hasMisfitHook() const { return std::ranges::any_of(m_output, blamesHook); }

private:
    Result<bool> run(BlockingRun command)
    {
        constexpr qsizetype maxLines = 40;
        command.onLine = [this](QByteArrayView line) {
            // The compiler names our copy of a file, as in "/tmp/…/virtual-2549/30-raft.go:12:3: …".
            static const QRegularExpression copy(QStringLiteral(R"(\S*/virtual-\d+/\d+-(?=\S+\.go:))"));
            if (m_output << QString::fromUtf8(line).remove(copy); m_output.size() > maxLines)
                m_output.removeFirst();
        };
        const Result<BlockingRun::End> end = command.run(m_isCanceled);
        if (!end)
            return end.error();
        if (*end == BlockingRun::End::Canceled)
            return Error{OutsideText::tr("The build was stopped.").toStdString()};
        return *end == BlockingRun::End::Succeeded;
    }

    Error failure(const QString& text) const
    {
        return Error{(QStringList{text} + m_output).join(QStringLiteral("\n    ")).toStdString()};
    }

    Result<Ok> provideTool(const QString& go, QProcessEnvironment environment)
    {
        if (auto written = writeScratchFile(m_folder.filePath(QStringLiteral("runtime.go")),
                                            contentOf(QStringLiteral(":/tap/virtual/runtime.go")));
            !written)
            return written;
        const QDir tool(m_folder.filePath(QStringLiteral("tool")));
        m_tool = tool.filePath(QStringLiteral("bin/go"));
        // Without flags, Go takes its library as it was installed, or as the student's own builds have cached it.
        environment.insert(QStringLiteral("GOFLAGS"), QStringLiteral("-trimpath=false"));
        environment.insert(QStringLiteral("GO111MODULE"), QStringLiteral("on"));
        environment.insert(QStringLiteral("GOWORK"), QStringLiteral("off"));
        environment.insert(QStringLiteral("PWD"), tool.path());
        QString version;
        BlockingRun query{{go, QStringLiteral("version")}, tool.path(), environment};
        query.onLine = [&](QByteArrayView line) { version += QString::fromUtf8(line); };
        if (const Result<BlockingRun::End> end = query.run(m_isCanceled); !end)
            return end.error();
        Sources files = sourcesIn(QStringLiteral(":/tap/virtual/tool"));
        const QString cached = cachedToolPath(files, version);
        if (QFileInfo(cached).isExecutable() && QFile::link(cached, m_tool))
            return Ok{};
        files[QStringLiteral("go.mod")] = QStringLiteral("module raftariumtool\n\ngo 1.13\n");
        for (const auto& [path, text] : files) {
            if (auto written = writeScratchFile(tool.filePath(QFileInfo(path).fileName()), text.toUtf8());
                !written)
                return written;
        }
        const Result<bool> built = run(
            {{go, QStringLiteral("build"), QStringLiteral("-ldflags=-s -w"), QStringLiteral("-o"), m_tool},
             tool.path(),
             withRareCollections(environment)});
        if (!built)
            return built.error();
        if (!*built)
            return failure(OutsideText::tr("Go cannot build a program."));
        keepTool(m_tool, cached);
        return Ok{};
    }

    // Whatever else the command builds, such as a daemon in the lab's folder, must get no overlay.
    QProcessEnvironment environmentFor(const TappedLab& lab, const QString& go, const QString& vet) const
    {
        QProcessEnvironment environment = withRareCollections(lab.setup.environment);
        const QString path = QStringLiteral("PATH");
        environment.insert(path, QFileInfo(m_tool).path() + QDir::listSeparator() + environment.value(path));
        environment.insert(QStringLiteral("GOFLAGS"),
                           QStringLiteral("-count=1 %1 %2 -exec=%3").arg(lab.usersFlags, vet, m_tool));
        environment.insert(QStringLiteral("RAFTARIUM_GOFLAGS"), lab.usersFlags);
        environment.insert(QStringLiteral("RAFTARIUM_GO"), go);
        environment.insert(QStringLiteral("RAFTARIUM_BUILD"), m_folder.path());
        return environment;
    }

    QString misfit() const
    {
        const QString text = QString::fromUtf8(contentOf(m_folder.filePath(QStringLiteral("misfit"))));
        const QString reason = text.section(u' ', 0, 0), detail = text.section(u' ', 1);
        const QString version = QString::fromUtf8(contentOf(m_folder.filePath(QStringLiteral("failed"))));
        // Go's own packages are named without a module, as in "# runtime".
        static const QRegularExpression standard(QStringLiteral(
            R"(^# (runtime|internal/runtime/\w+|time|os|os/exec|net|syscall|encoding/gob|\w+/rand)$)"));
        if (reason == u"flag")
            return OutsideText::tr("Virtual time does not work with %1, so this runs in real time.")
                .arg(detail);
        if (reason == u"bypassed")
            return OutsideText::tr(
                "Virtual time needs a command that runs the “go” on the PATH, so this runs in real time.");
        if (reason == u"downloaded")
            return OutsideText::tr("Virtual time needs an installed Go, not one that Go has downloaded, so "
                                   "this runs in real time.");
        if (reason == u"version" || m_output.indexOf(standard) >= 0)
            return OutsideText::tr("Virtual time does not fit this Go (%1), so this runs in real time. "
                                   "It fits Go %2 to %3.")
                .arg(reason == u"version" ? detail : version, oldestGo, newestGo);
        if (const auto line = std::ranges::find_if(m_output, blamesHook); line != m_output.end())
            return OutsideText::tr("Virtual time does not fit this lab (%1), so this runs in real time.")
                .arg(*line);
        return {};
    }

    // A script may run the same tests again and again.
    std::vector<TestProgram> programs() const
    {
        std::map<std::pair<QString, QStringList>, TestProgram> found;
        for (const QFileInfo& file : m_folder.entryInfoList({QStringLiteral("test-*.json")})) {
            const QJsonObject kept = QJsonDocument::fromJson(contentOf(file.filePath())).object();
            TestProgram program{m_folder.filePath(file.baseName()),
                                kept[u"directory"].toString(),
                                kept[u"arguments"].toVariant().toStringList(),
                                {}};
            for (const QString& variable : kept[u"environment"].toVariant().toStringList())
                program.environment.insert(variable.section(u'=', 0, 0), variable.section(u'=', 1));
            found.try_emplace({program.directory, program.arguments}, program);
        }
        return found | std::views::values | std::views::as_rvalue
            | std::ranges::to<std::vector<TestProgram>>();
    }

    QDir m_folder;
    const IsCanceled& m_isCanceled;
    QString m_tool;
    QStringList m_output; // its last lines
};

} // namespace

Result<std::shared_ptr<const LabBuild>> buildVirtual(const Options& options, const IsCanceled& isCanceled)
{
    const auto build = std::make_shared<LabBuild>();
    const QTemporaryDir& scratch = build->scratch.directory();
    if (!scratch.isValid())
        return Error{OutsideText::tr("Cannot create a temporary directory: %1")
                         .arg(scratch.errorString())
                         .toStdString()};
    VirtualBuilder hooked(scratch.filePath(QStringLiteral("hooked")), isCanceled);
    Result<Ok> built = hooked.build(options, true, *build);
    if (hooked.hasMisfitHook())
        built = VirtualBuilder(scratch.filePath(QStringLiteral("plain")), isCanceled)
                    .build(options, false, *build);
    if (!built)
        return built.error();
    return std::shared_ptr<const LabBuild>(build);
}

bool failsToCompile(const Options& options, const IsCanceled& isCanceled)
{
    const Scratch scratch;
    const Result<TappedLab> lab = overlayLab(options, scratch.directory().path(), false);
    if (!lab)
        return false;
    const auto endsAs = [&](BlockingRun::End wanted, const QString& arguments, const QStringList& more = {}) {
        BlockingRun go{QStringList{QStringLiteral("go")} + arguments.split(u' ') + more, lab->setup.directory,
                       lab->setup.environment};
        go.environment.insert(QStringLiteral("GOFLAGS"), lab->usersFlags);
        go.onLine = [](QByteArrayView) { };
        const Result<BlockingRun::End> end = go.run(isCanceled);
        return end && *end == wanted;
    };
    return endsAs(BlockingRun::End::Succeeded, QStringLiteral("list -deps -test"))
        && endsAs(BlockingRun::End::Failed, QStringLiteral("test -c -o"),
                  {scratch.directory().filePath(QStringLiteral("lab.test"))});
}

} // namespace raft::outside
