// SPDX-License-Identifier: MIT
#include "ui/faults/activefaults.h"

#include "ui/actions/activegroups.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/icons.h"
#include "ui/theme/keytext.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace command = raft::cluster::command;

namespace {

constexpr int sideMargin = 14;

QString noFaultsText(const Session& session)
{
    if (!session.isOpen())
        return ActiveFaults::tr("There is no cluster yet. Press %1 to start one.")
            .arg(keyText(Qt::CTRL | Qt::Key_N));
    if (!session.header().knows(raft::trace::Known::Faults))
        return ActiveFaults::tr("Unknown. This run does not record its faults.");
    if (!missingSupport(session, command::KillLeader{}) && !missingSupport(session, command::CutLink{}))
        return ActiveFaults::tr("None. Cut a link above, or press L to kill the leader.");
    if (session.hasCluster() || !session.header().knows(raft::trace::Known::Inputs))
        return ActiveFaults::tr("There are no active faults.");
    return ActiveFaults::tr("None. To inject faults into a recording, fork it with %1.")
        .arg(keyText(Qt::CTRL | Qt::Key_B));
}

} // namespace

ActiveFaults::ActiveFaults(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_heading(new QLabel(this))
    , m_none(new QLabel(this))
    , m_buttons(new QWidget)
{
    setKind(m_heading, "section");
    setKind(m_none, "faint");
    m_none->setWordWrap(true);
    for (QLabel* label : {m_heading, m_none})
        label->setContentsMargins(sideMargin, 0, sideMargin, 0);
    (new FlowLayout(m_buttons, 4))->setContentsMargins(sideMargin, 0, 0, 0);
    m_area = new FittingArea(m_buttons, this);
    auto* line = new QFrame(this);
    line->setFrameShape(QFrame::HLine);
    setKind(line, "separator");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 8);
    column->setSpacing(6);
    for (QWidget* widget : std::initializer_list<QWidget*>{line, m_heading, m_none, m_area})
        column->addWidget(widget);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::policyChanged, this, &ActiveFaults::refresh);
    connect(&m_session, &Session::opened, this, &ActiveFaults::rebuild);
    connect(&m_themes, &ThemeManager::changed, this, &ActiveFaults::rebuild);
    rebuild();
}

QSize ActiveFaults::sizeHint() const
{
    const QSize whole = QWidget::sizeHint();
    return {0,
            parentWidget() != nullptr ? std::min(whole.height(), parentWidget()->height() * 2 / 3)
                                      : whole.height()};
}

void ActiveFaults::rebuild()
{
    m_heading->setText(tr("ACTIVE FAULTS"));
    m_shownFaults.clear();
    m_shownFailures.clear();
    refresh();
}

void ActiveFaults::refresh()
{
    const std::vector<FaultGroup> listed = faults::activeGroups(m_session.state());
    decltype(m_shownFaults) now;
    now.reserve(listed.size());
    for (const FaultGroup& group : listed) {
        now.emplace_back(group.size(), faults::wordsOf(group, m_session.state(), m_session.trace().get()));
        std::ranges::transform(group, now.back().first.begin(), &raft::trace::ActiveFault::id);
    }
    m_none->setText(noFaultsText(m_session));
    std::vector<faults::Failure> failures = faults::failuresIn(m_session.state());
    QLayout* buttons = m_buttons->layout();
    // A healed fault keeps its place under the pointer, so that a second click does not heal the next one.
    const auto isShown = [this](const auto& each) { return std::ranges::contains(m_shownFaults, each); };
    if (m_buttons->underMouse() && !m_shownFaults.empty() && failures == m_shownFailures
        && std::ranges::all_of(now, isShown)) {
        for (std::size_t k = 0; k < m_shownFaults.size(); ++k)
            buttons->itemAt(static_cast<int>(k))
                ->widget()
                ->setEnabled(std::ranges::contains(now, m_shownFaults[k]));
        return;
    }
    const bool isEmpty = now.empty() && failures.empty();
    m_none->setVisible(isEmpty);
    m_area->setVisible(!isEmpty);
    if (now == m_shownFaults && failures == m_shownFailures && isEmpty == (buttons->count() == 0))
        return;
    m_shownFaults = std::move(now);
    m_shownFailures = std::move(failures);
    while (QLayoutItem* item = buttons->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    for (std::size_t k = 0; k < listed.size(); ++k) {
        const QString& words = m_shownFaults[k].second;
        addButton(words, tr("%1\nClick to heal it.").arg(words), tr("Heal: %1").arg(words),
                  [this, commands = faults::commandsToHeal(listed[k])] { m_session.submitAll(commands); });
    }
    for (const faults::Failure& failure : m_shownFailures)
        addButton(failure.words, tr("%1\nClick to restart it.").arg(failure.words),
                  tr("Restart: %1").arg(failure.words),
                  [this, node = failure.node] { m_session.submit(command::StartNode{node}); });
    breakWords();
}

void ActiveFaults::addButton(const QString& words, const QString& help, const QString& name,
                             std::function<void()> heal)
{
    auto* button = new QPushButton(m_buttons);
    setKind(button, "fault");
    button->setIcon(themedIcon(QStringLiteral("x"), m_themes.theme()));
    button->setProperty("words", words);
    button->setToolTip(help);
    button->setAccessibleName(name);
    connect(button, &QPushButton::clicked, this, std::move(heal));
    m_buttons->layout()->addWidget(button);
}

// A button does not wrap its text by itself. What is too long is cut, and the tool tip has all of it.
void ActiveFaults::breakWords()
{
    constexpr int maxLines = 4;
    const int padding = static_cast<int>(m_themes.theme().scaled(18));
    for (QPushButton* button : m_buttons->findChildren<QPushButton*>()) {
        const int room = width() - sideMargin - m_area->verticalScrollBar()->sizeHint().width() - padding
            - button->iconSize().width();
        button->ensurePolished(); // It may have another font then.
        button->setText(withoutMnemonic(
            inLines(button->property("words").toString(), button->font(), std::max(40, room), maxLines)
                .join(u'\n')));
    }
}

void ActiveFaults::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void ActiveFaults::leaveEvent(QEvent* event)
{
    QWidget::leaveEvent(event);
    refresh();
}

void ActiveFaults::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    breakWords();
}

void ActiveFaults::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        rebuild();
    QWidget::changeEvent(event);
}

} // namespace ui
