// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/analysis/narration/names.h"

#include <optional>

namespace ui {

// A field for the name of each node. It accepts only names that can be used.
class NamesDialog : public SpokenDialog {
    Q_OBJECT

public:
    NamesDialog(const std::vector<raft::NodeId>& nodes, text::NodeNames names,
                const std::optional<raft::NodeId>& focused, QWidget* parent);

    [[nodiscard]] const text::NodeNames& names() const { return m_names; }

private:
    text::NodeNames m_names; // A node that the cluster has only at another time keeps its name.
};

} // namespace ui
