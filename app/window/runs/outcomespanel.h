// SPDX-License-Identifier: MIT
#pragma once

#include <QTableWidget>
#include <QTimer>

#include "app/window/common/windowcontext.h"

#include <array>
#include <memory>

namespace raft::index {
class Indexer;
} // namespace raft::index

namespace app {

class Comparison;

// What the run, or each side of a comparison, has achieved up to the playhead.
class OutcomesPanel : public QTableWidget {
    Q_OBJECT

public:
    OutcomesPanel(const WindowContext& context, const Comparison& comparison);
    ~OutcomesPanel() override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    using Side = raft::index::Indexer;

    void refresh();
    void fill(int column, const ui::Session& session, std::unique_ptr<Side>& side);
    QTableWidgetItem& put(int row, int column, const QString& text);

    const WindowContext& m_context;
    const Comparison& m_comparison;
    std::array<std::unique_ptr<Side>, 2> m_sides;
    QTimer m_soon;
};

} // namespace app
