// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/reading.h"

#include "app/addons/outside/exam/items.h"
#include "app/addons/outside/exam/tr.h"
#include "raftcore/trace/observe/probed.h"

namespace raft::exam {

namespace witness = trace::witness;

Reading::Reading(const scenario::Scenario& item, const trace::Header& header)
    : m_item(toJson(item))
    , m_needsLog(partOf(item) != Part::A)
    , m_isProbed(header.importedFrom != "tap")
{ }

void Reading::observe(const trace::Witnessed& seen)
{
    const auto sentence = [&seen](const QString& pattern) {
        return pattern.arg(QString::fromStdString(seen.text), QString::fromStdString(seen.detail));
    };
    if (seen.what == witness::fields) {
        const auto found = trace::probed::parseFields(seen.text);
        m_isProbed = found.contains(trace::probed::Variable::Term)
            && (!m_needsLog || found.contains(trace::probed::Variable::Log));
    } else if (seen.what == witness::unconfirmed && !m_suspicion) {
        m_suspicion = sentence(ExamText::tr("The messages of %2 suggest %1, but nothing else confirms that.",
                                            "a violation, a node"));
    } else if (seen.what == witness::disagrees && !m_disagreement) {
        // Roles and logs are derived without these two fields, so they matter only to an item that asks for them.
        const bool isOptional =
            seen.text == witness::field::lastLogIndex || seen.text == witness::field::leaderCommit;
        if (!isOptional || m_item.contains('"' + seen.text + '"'))
            m_disagreement = sentence(ExamText::tr("Raftarium may have misread %1 in the messages of %2, "
                                                   "because it does not fit that node's variables.",
                                                   "a field, a node"));
    }
}

std::optional<QString> Reading::doubt() const
{
    if (hasWarning() || m_isProbed)
        return m_disagreement ? m_disagreement : m_suspicion;
    return ExamText::tr(
        "The nodes seem to miss an expectation, but Raftarium cannot read their currentTerm or log "
        "to confirm that.");
}

} // namespace raft::exam
