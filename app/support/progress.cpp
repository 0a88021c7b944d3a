// SPDX-License-Identifier: MIT
#include "app/support/progress.h"

#include "app/support/console.h"
#include "app/support/tr.h"

#include <algorithm>
#include <cmath>

namespace app {

Progress::Progress(QString label) : m_label(std::move(label)), m_isShown(console::hasStatusLine())
{
    m_clock.start();
}

Progress::~Progress()
{
    console::showStatus({});
}

void Progress::set(double fraction)
{
    if (isDue())
        draw(fraction, {});
}

void Progress::set(std::uint64_t done, std::uint64_t total)
{
    if (!isDue())
        return;
    if (total == 0)
        console::showStatus(QStringLiteral("%1 %L2").arg(m_label).arg(done));
    else
        draw(static_cast<double>(done) / static_cast<double>(total),
             QStringLiteral(" %L1/%L2").arg(done).arg(total));
}

std::function<bool(double)> Progress::callback()
{
    return [this](double fraction) {
        set(fraction);
        return true;
    };
}

bool Progress::isDue()
{
    constexpr qint64 intervalMs = 100;
    qint64 due = m_dueMs;
    return m_isShown && m_clock.elapsed() >= due
        && m_dueMs.compare_exchange_strong(due, m_clock.elapsed() + intervalMs);
}

void Progress::draw(double fraction, const QString& count)
{
    constexpr int barWidth = 20;
    const double done = std::isnan(fraction) ? 0 : std::clamp(fraction, 0.0, 1.0);
    const QString bar = QString(static_cast<int>(done * barWidth), u'#').leftJustified(barWidth, u'-');
    QString line =
        QStringLiteral("%1 [%2] %3%").arg(m_label, bar, QString::number(static_cast<int>(done * 100)))
        + count;
    if (done >= 0.01) {
        const int seconds =
            static_cast<int>(static_cast<double>(m_clock.elapsed()) * (1 - done) / done / 1000) + 1;
        line += QStringLiteral(", ")
            + (seconds < 120 ? Tr::tr("%1 s left").arg(seconds) : Tr::tr("%1 min left").arg(seconds / 60));
    }
    console::showStatus(line);
}

} // namespace app
