// SPDX-License-Identifier: MIT
#include "ui/narration/citationtext.h"

#include <QCoreApplication>
#include <QStringList>

namespace ui::text {

QString citation(raft::Citation cited)
{
    using Document = raft::Citation::Document;
    const QString number = QString::fromStdString(std::string(cited.section()));
    switch (cited.document()) {
    case Document::Paper:
        return QStringLiteral("§%1").arg(number);
    case Document::Dissertation:
        return QCoreApplication::translate("ui::text", "dissertation §%1").arg(number);
    case Document::Erratum:
        return QCoreApplication::translate("ui::text", "dissertation §%1 (erratum of 2015)").arg(number);
    case Document::None:
        break;
    }
    return {};
}

QString citations(std::span<const raft::Citation> list)
{
    QStringList parts;
    for (const raft::Citation cited : list) {
        if (!cited.isEmpty())
            parts << citation(cited);
    }
    return parts.join(QStringLiteral(", "));
}

QString fullCitation(raft::Citation cited)
{
    const QString brief = citation(cited);
    if (cited.document() == raft::Citation::Document::Paper)
        return QCoreApplication::translate("ui::text", "Raft paper %1").arg(brief);
    return brief.left(1).toUpper() + brief.mid(1);
}

} // namespace ui::text
