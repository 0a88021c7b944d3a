// SPDX-License-Identifier: MIT
#include "app/addons/outside/window/outsidestart.h"

#include "app/addons/outside/host/child.h"
#include "app/addons/outside/options/outsideoptions.h"
#include "app/support/commandline.h"
#include "app/window/common/startoptions.h"

#include <QCoreApplication>

namespace app {

namespace {

struct OutsideStartTr {
    Q_DECLARE_TR_FUNCTIONS(app::start)
};

} // namespace

raft::Result<> readOutsideStart(const CommandLine& line, StartOptions& start)
{
    using raft::outside::Kind;
    const auto error = [](const QString& text) { return raft::Error{text.toStdString()}; };
    QString chosen;
    raft::outside::Options options;
    const Kind examined = line.positionalArguments().isEmpty() ? Kind::Tap : Kind::Exec;
    for (const auto& [name, kind] :
         {std::pair("tap", Kind::Tap), {"exec", Kind::Exec}, {"etcd", Kind::Etcd}, {"exam", examined}}) {
        if (line.isSet(QString::fromLatin1(name))) {
            chosen = QString::fromLatin1(name);
            options.kind = kind;
        }
    }
    const bool isExam = chosen == u"exam";
    for (const Option& option : optionsOf({{}, {}, {}, {}, {examOptions()}})) {
        if (!isExam && line.isSet(option.name))
            return error(OutsideStartTr::tr("--%1: needs --exam").arg(option.name));
    }
    if (chosen.isEmpty()) {
        for (const Option& option : optionsOf({{}, {}, {}, {}, {outsideOptions()}})) {
            if (line.isSet(option.name))
                return error(OutsideStartTr::tr("--%1: needs --tap, --exec or --etcd").arg(option.name));
        }
        return raft::Ok{};
    }
    QStringList others =
        QStringLiteral("tap exec lab rules rate paused data listen key-file scenario variant data-center")
            .split(u' ');
    if (isExam)
        others << QStringLiteral("etcd nodes play until-failure max-runs requests").split(u' ');
    for (const QString& name : std::as_const(others)) {
        if (name != chosen && line.isSet(name))
            return error(OutsideStartTr::tr("--%1: cannot be used with --%2").arg(name, chosen));
    }
    options.command = line.positionalArguments();
    if (chosen == u"exec")
        options.command.prepend(line.value(chosen));
    options.seed = start.cluster.seed;
    if (start.choosesNodes)
        options.nodes = start.cluster.nodes;
    if (const auto read = readOutsideOptions(line, options); !read)
        return read.error();
    std::vector<raft::exam::Item> exam;
    if (isExam) {
        auto items = readExamItems(line);
        if (!items)
            return items.error();
        exam = std::move(*items);
    } else if (options.kind != Kind::Tap || options.play)
        options.delay = visibleDelay; // It would change a test's timing.
    else if (start.choosesNodes)
        return error(
            OutsideStartTr::tr("--nodes: a lab's tests choose their own number of nodes; add --play"));
    options.isVirtual = options.isVirtual || options.play;
    start.added = OutsideStart{std::move(options), std::move(exam)};
    if (const auto possible = raft::outside::checkCanRunPrograms(); !possible)
        start.obstacle = QString::fromStdString(possible.error().message);
    return raft::Ok{};
}

} // namespace app
