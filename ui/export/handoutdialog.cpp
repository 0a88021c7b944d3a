// SPDX-License-Identifier: MIT
#include "ui/export/handoutdialog.h"

#include "ui/theme/kind.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>

#include <array>

namespace ui::exports {

HandoutDialog::HandoutDialog(const Offer& offer, QWidget* parent)
    : SpokenDialog(parent)
    , m_contents(new QButtonGroup(this))
    , m_answers(new QCheckBox(this))
    , m_title(new QLineEdit(this))
{
    auto* choices = new QVBoxLayout;
    for (const bool isOffered : {offer.captions > 0, offer.bookmarks > 0, offer.hasFaults}) {
        auto* choice = new QRadioButton(this);
        m_contents->addButton(choice, choices->count());
        choices->addWidget(choice);
        choice->setEnabled(isOffered);
        choice->setChecked(isOffered && m_contents->checkedButton() == nullptr);
    }
    auto* remark = new QLabel(this);
    remark->setWordWrap(true);
    remark->setAlignment(Qt::AlignTop);
    remark->setMinimumSize(30 * fontMetrics().height(), 3 * fontMetrics().lineSpacing());
    setKind(remark, "muted");
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    auto* form = new QFormLayout(this);
    form->setContentsMargins(20, 16, 20, 16);
    form->addRow(say(new QLabel(this), [] { return tr("Contents"); }), choices);
    form->addRow(QString(), say(m_answers, [] { return tr("With the answers"); }));
    form->addRow(say(new QLabel(this), [] { return tr("Title"); }), m_title);
    form->addRow(remark);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    const auto showChoice = [this, offer, remark, buttons] {
        const auto chosen = static_cast<std::size_t>(contents());
        const int figures = std::array{offer.captions, offer.bookmarks, 0}.at(chosen);
        m_title->setPlaceholderText(
            std::array{offer.lessonTitle, tr("Bookmarks"), tr("Faults and costs")}.at(chosen));
        m_answers->setEnabled(contents() == Contents::Lesson && offer.hasQuestions);
        const std::array remarks{
            m_answers->isEnabled() && !hasAnswers()
                ? tr("Each caption gets a figure. A page ends after each question, so that the next caption "
                     "does not give the answer away.")
                : tr("Each caption gets a figure."),
            tr("Each bookmark gets a figure of the view on the stage."),
            tr("One page for a ticket: what each fault cost, and the longest outage with its messages.")};
        remark->setText(figures > maxFigures
                            ? tr("A handout can have at most %1 figures, and this one would have %2.")
                                  .arg(maxFigures)
                                  .arg(figures)
                            : remarks.at(chosen));
        buttons->button(QDialogButtonBox::Ok)->setEnabled(figures <= maxFigures);
    };
    connect(m_contents, &QButtonGroup::idToggled, this, showChoice);
    connect(m_answers, &QCheckBox::toggled, this, showChoice);
    say([this, buttons, showChoice] {
        setWindowTitle(tr("Export handout"));
        m_contents->button(0)->setText(tr("This lesson"));
        m_contents->button(1)->setText(tr("Bookmarks"));
        m_contents->button(2)->setText(tr("Faults and costs"));
        m_title->setAccessibleName(tr("Title"));
        buttons->button(QDialogButtonBox::Ok)->setText(tr("Export…"));
        showChoice();
    });
    takeRoom();
}

HandoutDialog::Contents HandoutDialog::contents() const
{
    return static_cast<Contents>(std::max(0, m_contents->checkedId()));
}

QString HandoutDialog::title() const
{
    return m_title->text().trimmed().isEmpty() ? m_title->placeholderText() : m_title->text();
}

bool HandoutDialog::hasAnswers() const
{
    return m_answers->isChecked();
}

} // namespace ui::exports
