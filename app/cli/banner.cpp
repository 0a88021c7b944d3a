// SPDX-License-Identifier: MIT
#include "app/cli/banner.h"

#include "app/support/console.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/changedlines.h"

#include <QCoreApplication>

#include <algorithm>

namespace cli {

namespace {

struct BannerTr {
    Q_DECLARE_TR_FUNCTIONS(cli::banner)
};

// A rule that this release does not know may protect safety.
bool endangersSafety(const std::string& name)
{
    const std::optional<raft::Rule> rule = raft::ruleFromString(name);
    return !rule || raft::infoOf(*rule).harm == raft::Harm::Safety;
}

QStringList bannerOf(const QString& warning, const std::vector<std::string>& rulesOff)
{
    QStringList lines;
    if (rulesOff.empty())
        return lines;
    const auto isOff = [&rulesOff](raft::Rule rule) { return std::ranges::contains(rulesOff, toString(rule)); };
    const auto isSet = [&](raft::RuleSet set) {
        const std::vector<raft::Rule> off = raft::rulesOf(set).off();
        return rulesOff.size() == off.size() && std::all_of(off.begin(), off.end(), isOff);
    };
    if (isSet(raft::RuleSet::Basic))
        return {BannerTr::tr("Rule set: Basic (exactly Figure 2 of the Raft paper)")};
    if (isSet(raft::RuleSet::Figure2))
        return {BannerTr::tr("Rule set: Optimized (without %1)").arg(ui::rules::titles(rulesOff))};
    lines << (std::ranges::any_of(rulesOff, endangersSafety) ? warning : BannerTr::tr("This run differs in rules that safety does not need:"));
    for (const std::string& name : rulesOff) {
        const QString shown = app::console::oneLine(QString::fromStdString(name));
        if (const auto rule = raft::ruleFromString(name); rule && isChange(*rule))
            lines << BannerTr::tr("    %1 (a changed line): %2").arg(shown, ui::rules::instead(*rule));
        else if (rule)
            lines << BannerTr::tr("    %1 (%2): %3").arg(shown, ui::rules::section(*rule), ui::rules::without(*rule));
        else
            lines << BannerTr::tr("    %1").arg(shown);
    }
    return lines;
}

} // namespace

QStringList rulesOffBanner(const std::vector<std::string>& rulesOff)
{
    return bannerOf(BannerTr::tr("*** Rules of Raft are off: this run may violate Raft's guarantees ***"), rulesOff);
}

QStringList rulesWereOffBanner(const std::vector<std::string>& rulesOff)
{
    return bannerOf(BannerTr::tr("*** Rules of Raft were off in this run: it may have violated Raft's guarantees ***"), rulesOff);
}

void showBanner(Terminal& terminal, const raft::trace::Header& header)
{
    for (const QString& line : rulesOffBanner(header.rulesOff))
        terminal.line(line);
    if (!terminal.isJson())
        return;
    for (const std::string& name : header.rulesOff)
        terminal.tell(raft::trace::Event{0, {}, {}, raft::trace::RuleSwitched{name, raft::isNameOfChange(name)}});
}

} // namespace cli
