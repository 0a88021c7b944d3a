// SPDX-License-Identifier: MIT
#include "app/window/experiments/sweeppane.h"

#include "app/window/experiments/sweepchart.h"
#include "raftcore/scenario/odds/sweepwords.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QLabel>

#include <algorithm>

namespace app {

namespace odds = raft::odds;

namespace {

using ui::charts::Axis;

// The axis shows percent, milliseconds or packets a second.
double onAxis(odds::Amount amount, odds::Unit unit)
{
    if (unit == odds::Unit::PerSecond)
        return static_cast<double>(amount);
    return static_cast<double>(amount) / (unit == odds::Unit::Ppm ? 10'000 : 1'000);
}

Axis amountAxis(odds::Strength strength, double least, double most)
{
    const QString title = titleOf(strength);
    const odds::Unit unit = infoOf(strength).unit;
    if (unit == odds::Unit::Ppm) {
        const double margin = (most - least) / 50; // It leaves room for the marks at both ends.
        return {SweepPane::tr("%1 (%)").arg(title), least - margin, most + margin};
    }
    const QString withUnit =
        unit == odds::Unit::PerSecond ? SweepPane::tr("%1 (packets/s)") : SweepPane::tr("%1 (ms)");
    return ui::charts::logAxis(withUnit.arg(title), least, most);
}

QString pointWords(const odds::SweepCurve& curve, const odds::SweepPoint& point, odds::Strength strength)
{
    const odds::Share share = point.share();
    return QString(curveName(curve)) + u'\n'
        + SweepPane::tr("%1: %2 on time (%L3 of %L4 requests)")
              .arg(QString(amountWords(point.amount, strength)), QString(shareWords(share)))
              .arg(share.onTime)
              .arg(share.requests);
}

} // namespace

SweepPane::SweepPane(ui::ThemeManager& themes, QWidget* parent)
    : QFrame(parent)
    , m_message(new QLabel(this))
    , m_results(new QWidget(this))
    , m_question(new QLabel(m_results))
    , m_answer(new QLabel(m_results))
    , m_hint(new QLabel(m_results))
    , m_chart(new SweepChart(themes, m_results))
    , m_legend(new ui::ChartLegend(themes, m_results))
{
    ui::setKind(this, "panel");
    for (QLabel* label : {m_message, m_question, m_answer, m_hint}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
    }
    m_message->setAlignment(Qt::AlignCenter);
    ui::setKind(m_question, "heading");
    ui::setKind(m_hint, "muted");

    auto* answer = new QWidget; // A list of timeouts needs many lines.
    (new QVBoxLayout(answer))->addWidget(m_answer);
    answer->layout()->setContentsMargins({});
    auto* rows = new QVBoxLayout(m_results);
    rows->setContentsMargins({});
    rows->addWidget(m_question);
    rows->addWidget(new ui::FittingArea(answer));
    rows->addWidget(m_chart, 1);
    rows->addWidget(m_legend);
    rows->addWidget(m_hint);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins({});
    outer->addWidget(m_message);
    outer->addWidget(m_results);

    connect(m_chart, &SweepChart::pointOpened, this, &SweepPane::watch);
    connect(&themes, &ui::ThemeManager::changed, this, [this] { m_legend->setItems(m_chart->legend()); });
}

void SweepPane::showMessage(const QString& words)
{
    m_curves.clear();
    m_chart->setAccessibleName(tr("Requests on time"));
    m_message->setText(words);
    m_message->show();
    m_results->hide();
}

void SweepPane::showResults(std::shared_ptr<const odds::Sweep> sweep)
{
    m_sweep = std::move(sweep);
    m_curves = m_sweep->curves();
    if (m_curves.empty())
        return showMessage(tr("No results yet."));
    const odds::Strength strength = m_sweep->setup().strength;
    m_question->setText(questionOf(strength));
    m_answer->setText(raft::Text::join(answerWords(m_curves, m_sweep->setup()), "\n"));
    m_hint->setText(tr("Click a point to watch the worst of its runs."));
    showChart();
    m_message->hide();
    m_results->show();
}

void SweepPane::showChart()
{
    const odds::Strength strength = m_sweep->setup().strength;
    const odds::Unit unit = infoOf(strength).unit;
    const std::vector<odds::SweepPoint>& own = m_curves.front().points;
    ui::charts::Curves chart;
    chart.title = tr("Requests on time");
    chart.x = amountAxis(strength, onAxis(own.front().amount, unit), onAxis(own.back().amount, unit));
    chart.y = {tr("%1 (%)").arg(chart.title), -2, 102, false, 25};
    std::vector<SweepChart::Limit> limits;
    std::map<std::pair<QString, double>, QString> words;
    for (const odds::SweepCurve& curve : m_curves) {
        const odds::Tolerance tolerance = toleranceOf(curve, strength);
        ui::charts::Curve drawn{curveName(curve), {}, true};
        for (const odds::SweepPoint& point : curve.points) {
            const QPointF place(onAxis(point.amount, unit), point.share().percent());
            drawn.points << place;
            words[{drawn.name, place.x()}] = pointWords(curve, point, strength);
            if (point.amount == tolerance.lowerLimit || point.amount == tolerance.upperLimit)
                limits.push_back({chart.curves.size(), place});
        }
        chart.curves.push_back(std::move(drawn));
    }
    chart.tell = [words](const ui::charts::Curve& curve, QPointF place) {
        return words.at({curve.name, place.x()});
    };
    m_chart->setCurves(chart);
    m_chart->setLimits(std::move(limits));
    m_legend->setItems(m_chart->legend());
    m_legend->setVisible(m_curves.size() > 1);
}

void SweepPane::watch(std::size_t curve, std::size_t point)
{
    // These are copies, because the curves may grow while the signal is handled.
    const odds::Value value = m_curves.at(curve).value;
    const odds::SweepPoint chosen = m_curves.at(curve).points.at(point);
    const odds::Strength strength = m_sweep->setup().strength;
    Q_EMIT watchWanted(m_sweep->repetitionAt(value, chosen.amount, chosen.worstRun().seed), chosen.worstRun(),
                       tr("%1 %2", "a strength, its amount")
                           .arg(QString(titleOf(strength)), QString(amountWords(chosen.amount, strength))));
}

} // namespace app
