// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include "raftcore/scenario/runner.h"

namespace raft::exam {

// Tells whether an attempt may fail a lab for what its messages show. It follows the warnings of check::CrossCheck.
// Other programs show nothing but their messages, so there is never a doubt about them.
class Reading {
public:
    Reading(const scenario::Scenario& item, const trace::Header& header);

    void observe(const trace::Witnessed& seen);

    // The sentence about a violation that only the messages suggest. With one, the item cannot pass.
    [[nodiscard]] const std::optional<QString>& suspicion() const { return m_suspicion; }
    [[nodiscard]] bool hasWarning() const { return m_suspicion || m_disagreement; }
    // Why a missed expectation would prove nothing: a warning, or the lack of probes.
    [[nodiscard]] std::optional<QString> doubt() const;

private:
    std::string m_item; // as JSON
    bool m_needsLog, m_isProbed;
    std::optional<QString> m_suspicion, m_disagreement;
};

} // namespace raft::exam
