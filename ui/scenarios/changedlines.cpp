// SPDX-License-Identifier: MIT
#include "ui/scenarios/changedlines.h"

#include "raftcore/analysis/narration/rules.h"

namespace ui::scenarios {

ChangedLines::ChangedLines(QWidget* parent) : QLabel(parent)
{
    setWordWrap(true);
    setTextFormat(Qt::RichText);
}

void ChangedLines::setDeviations(const std::vector<raft::Rule>& deviations)
{
    QStringList lines;
    QStringList spoken; // A screen reader does not say that a line is struck out.
    for (const raft::Rule rule : deviations) {
        const QString instead = rules::instead(rule);
        lines << QStringLiteral("<s>%1</s><br><b>%2</b>")
                     .arg(QString(rules::original(rule)).toHtmlEscaped(), instead.toHtmlEscaped());
        spoken << instead;
    }
    setText(lines.join(u"<br>"));
    setAccessibleName(spoken.join(u' '));
}

} // namespace ui::scenarios
