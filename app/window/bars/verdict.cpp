// SPDX-License-Identifier: MIT
#include "app/window/bars/verdict.h"

#include "raftcore/analysis/narration/violationtext.h"
#include "ui/session/session.h"

#include <QCoreApplication>

#include <algorithm>

namespace app {

namespace {

struct VerdictTr {
    Q_DECLARE_TR_FUNCTIONS(app::TopBar)
};

} // namespace

int roomForVerdicts(const QFontMetrics& large, const QFontMetrics& small)
{
    return 2
        + std::max({large.horizontalAdvance(VerdictTr::tr("✓ holds")),
                    large.horizontalAdvance(VerdictTr::tr("✕ violated")),
                    small.horizontalAdvance(VerdictTr::tr("assumption broken")),
                    small.horizontalAdvance(VerdictTr::tr("partly checked"))});
}

ShownVerdict verdictOf(const ui::Session& session)
{
    using ui::ColorRole;
    if (!session.isOpen())
        return {QStringLiteral("–")};
    const ui::Judgement& judgement = session.judgement();
    QString hint = ui::judgedText(judgement.judged);
    switch (ui::safetyOf(session.state(), judgement)) {
    case ui::Safety::Holds:
        if (judgement.undecided == 0)
            return {VerdictTr::tr("✓ holds"), ColorRole::Good};
        hint =
            VerdictTr::tr("Linearizability could not be decided for every key. All other properties hold.");
        break;
    case ui::Safety::AssumptionBroken:
        return {VerdictTr::tr("assumption broken"), ColorRole::Fault};
    case ui::Safety::Broken:
        return {VerdictTr::tr("✕ violated"), ColorRole::Alarm};
    case ui::Safety::Pending:
        return {VerdictTr::tr("checking…"), ColorRole::TextMuted,
                VerdictTr::tr("The safety monitor is checking this recording.")};
    case ui::Safety::NotJudged:
        if (hint.isEmpty())
            hint = VerdictTr::tr(
                "No violation was found, but only the messages that Raftarium recognizes can be judged.");
        break;
    }
    return {VerdictTr::tr("partly checked"), ColorRole::TextMuted, hint};
}

} // namespace app
