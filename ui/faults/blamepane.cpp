// SPDX-License-Identifier: MIT
#include "ui/faults/blamepane.h"

#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/periods.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace ui {

namespace {

using Kind = BlamePane::Line::Kind;

class HarmBar : public QWidget {
public:
    HarmBar(double share, const QColor& color) : m_share(share), m_color(color)
    {
        constexpr int thickness = 10, shortest = 40;
        setFixedHeight(thickness);
        setMinimumWidth(shortest);
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_color);
        painter.drawRoundedRect(QRectF(0, 0, m_share * width(), height()), 3, 3);
    }

private:
    double m_share;
    QColor m_color;
};

} // namespace

BlamePane::BlamePane(Session& session, ThemeManager& themes, QWidget* parent)
    : QScrollArea(parent)
    , m_session(session)
    , m_themes(themes)
{
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAccessibleName(tr("Cause of the costs"));
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &BlamePane::refresh);
    connect(&m_proofs, &ProofQueue::proved, this, &BlamePane::refresh);
    connect(&session, &Session::transportChanged, this, [this] { m_soon.start(0); });
    connect(&themes, &ThemeManager::changed, this, &BlamePane::lay);
    connect(&session, &Session::opened, this, [this] {
        m_memory = {};
        m_proofs.clear();
        m_row.reset();
    });
}

void BlamePane::setRow(const std::optional<raft::index::Cost>& row)
{
    constexpr int whileGrowingMs = 500;
    const bool isOther = !row || !m_row || row->period != m_row->period;
    const bool hasChanged = row != m_row || m_deadline != m_session.deadline();
    m_row = row;
    m_deadline = m_session.deadline();
    if (isOther && hasChanged) {
        m_proofs.cancel();
        refresh();
    } else if (hasChanged && !m_soon.isActive()) {
        m_soon.start(m_session.isRunning() ? whileGrowingMs : 0);
    }
}

void BlamePane::refresh()
{
    if (!isVisible() || !m_row || !m_session.isOpen())
        return;
    if (std::vector<Line> lines = linesOf(*m_row); lines != m_lines) {
        m_lines = std::move(lines);
        lay();
    }
}

std::vector<BlamePane::Line> BlamePane::linesOf(const raft::index::Cost& row)
{
    if (row.outages == 0 && !row.mean)
        return {{Kind::Remark, tr("This period had no outage, and no request to measure.")}};
    why::Evidence evidence(m_session.state(), m_session.playhead(), *m_session.trace(), m_session.index(),
                           &m_memory);
    evidence.deadline = m_session.deadline();
    const why::Hypothesis hypothesis = why::hypothesisOfPeriod(evidence, row);
    if (hypothesis.suspects.empty())
        return {{Kind::Remark, tr("No fault acted in or near this period.")}};
    const why::Proof proof =
        m_proofs.proofOf(hypothesis, m_session.siblingHistory(), nullptr, m_session.isRunning());
    if (!proof.obstacle.isEmpty())
        return {{Kind::Remark, proof.obstacle}};
    std::vector<Line> lines;
    for (const why::Verdict& verdict : proof.verdicts) {
        lines.push_back({Kind::Verdict, why::verdictWords(evidence, verdict).capitalized()});
        const double longest = std::max(
            verdict.asItWas, std::ranges::max(verdict.faults, {}, &why::Verdict::Fault::without).without);
        const auto addBar = [&](const QString& words, double amount) {
            lines.push_back({Kind::Bar, words, why::amountWords(verdict.harm, amount),
                             longest > 0 ? amount / longest : 0});
        };
        addBar(tr("as it was"), verdict.asItWas);
        lines.back().isAsItWas = true;
        for (const why::Verdict::Fault& fault : verdict.faults)
            addBar(tr("without %1", "a fault").arg(why::commandNames(evidence, fault.commands)),
                   fault.without);
        if (verdict.faults.size() > 1)
            addBar(tr("without any of them", "faults"), verdict.withoutAny);
        lines.push_back(
            {Kind::Remark,
             tr("The Lab played %1 to %2 again, %3 times each. The bars are the means.",
                "two times; six or more")
                 .arg(text::clock(verdict.from), text::clock(verdict.until), text::of(verdict.repetitions))});
    }
    return lines;
}

void BlamePane::lay()
{
    const Theme& theme = m_themes.theme();
    auto* page = new QWidget;
    auto* grid = new QGridLayout(page);
    grid->setContentsMargins(6, 4, 6, 4);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(0, 3);
    grid->setColumnStretch(1, 2);
    const auto label = [&](const QString& words, FontRole font) {
        auto* made = new QLabel(words);
        made->setTextFormat(Qt::PlainText);
        made->setWordWrap(true);
        made->setFont(theme.font(font));
        return made;
    };
    QStringList spoken;
    for (const Line& line : m_lines) {
        const auto row = static_cast<int>(spoken.size());
        spoken << (line.kind == Kind::Bar ? QStringLiteral("%1: %2").arg(line.words, line.amount)
                                          : line.words);
        QLabel* words =
            label(line.words, line.kind == Kind::Verdict ? FontRole::SmallStrong : FontRole::Small);
        if (line.kind == Kind::Remark)
            setKind(words, "caption");
        grid->addWidget(words, row, 0, 1, line.kind == Kind::Bar ? 1 : 3);
        if (line.kind != Kind::Bar)
            continue;
        QColor color = theme.color(ColorRole::Fault);
        color.setAlphaF(line.isAsItWas ? 1.0F : 0.45F);
        grid->addWidget(new HarmBar(line.share, color), row, 1);
        QLabel* amount = label(line.amount, FontRole::Small);
        amount->setWordWrap(false);
        grid->addWidget(amount, row, 2, Qt::AlignRight);
    }
    grid->setRowStretch(static_cast<int>(spoken.size()), 1);
    setAccessibleDescription(spoken.join(u'\n'));
    setWidget(page);
}

void BlamePane::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Cause of the costs"));
        m_proofs.clear();
        m_soon.start(0);
    }
    QScrollArea::changeEvent(event);
}

void BlamePane::showEvent(QShowEvent* event)
{
    QScrollArea::showEvent(event);
    m_soon.start(0);
}

} // namespace ui
