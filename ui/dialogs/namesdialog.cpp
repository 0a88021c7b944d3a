// SPDX-License-Identifier: MIT
#include "ui/dialogs/namesdialog.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/theme/kind.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ui {

NamesDialog::NamesDialog(const std::vector<raft::NodeId>& nodes, text::NodeNames names,
                         const std::optional<raft::NodeId>& focused, QWidget* parent)
    : SpokenDialog(parent)
    , m_names(std::move(names))
{
    constexpr int rowsInColumn = 9; // They fit 720 pixels in the type of presenter mode.
    auto* grid = new QGridLayout;
    auto* remark = new QLabel(this);
    remark->setTextFormat(Qt::PlainText);
    remark->setWordWrap(true);
    remark->setAlignment(Qt::AlignTop);
    remark->setMinimumSize(remark->fontMetrics().averageCharWidth() * 44,
                           remark->fontMetrics().lineSpacing() * 3);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    const auto check = [this, remark, buttons] {
        const QString problem = text::problemWithNames(m_names);
        remark->setText(problem.isEmpty() ? tr("The picture and the sentences show the names. Commands and "
                                               "recordings keep the ids.")
                                          : problem);
        setKind(remark, problem.isEmpty() ? "muted" : "fault");
        buttons->button(QDialogButtonBox::Ok)->setEnabled(problem.isEmpty());
    };
    for (int place = 0; const raft::NodeId& node : nodes) {
        const QString id = text::id(node);
        auto* field =
            new QLineEdit(m_names.contains(node) ? QString::fromStdString(m_names[node]) : QString());
        field->setObjectName(id);
        field->setPlaceholderText(id);
        field->setAccessibleName(id);
        connect(field, &QLineEdit::textChanged, this, [this, node, check](const QString& name) {
            m_names.erase(node);
            if (!name.simplified().isEmpty())
                m_names[node] = name.simplified().toStdString();
            check();
        });
        auto* label = new QLabel(id);
        label->setTextFormat(Qt::PlainText);
        grid->addWidget(label, place % rowsInColumn, 2 * (place / rowsInColumn));
        grid->addWidget(field, place % rowsInColumn, 2 * (place / rowsInColumn) + 1);
        ++place;
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addLayout(grid);
    layout->addWidget(remark);
    layout->addWidget(buttons);
    say([this, check] {
        setWindowTitle(tr("Name nodes"));
        check();
    });
    if (auto* field = findChild<QLineEdit*>(focused ? QString(text::id(*focused)) : QString())) {
        field->setFocus();
        field->selectAll();
    }
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

} // namespace ui
