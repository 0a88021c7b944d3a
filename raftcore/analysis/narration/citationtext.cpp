// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/citationtext.h"

namespace ui::text {

Text citation(raft::Citation cited)
{
    using Document = raft::Citation::Document;
    const Text number = Text(cited.section());
    switch (cited.document()) {
    case Document::Paper:
        return Text("§%1").arg(number);
    case Document::Dissertation:
        return raft::translate("ui::text", "dissertation §%1").arg(number);
    case Document::Erratum:
        return raft::translate("ui::text", "dissertation §%1 (erratum of 2015)").arg(number);
    case Document::None:
        break;
    }
    return {};
}

Text citations(std::span<const raft::Citation> list)
{
    TextList parts;
    for (const raft::Citation cited : list) {
        if (!cited.isEmpty())
            parts.push_back(citation(cited));
    }
    return Text::join(parts, ", ");
}

Text fullCitation(raft::Citation cited)
{
    const Text brief = citation(cited);
    if (cited.document() == raft::Citation::Document::Paper)
        return raft::translate("ui::text", "Raft paper %1").arg(brief);
    return brief.capitalized();
}

} // namespace ui::text
