// SPDX-License-Identifier: MIT
#include "ui/members/memberspanel.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "ui/members/membersboard.h"
#include "ui/session/session.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ui {

namespace command = raft::cluster::command;

MembersPanel::MembersPanel(Session& session, ThemeManager& themes, ActionRegistry& actions, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_board(new MembersBoard(session, themes, actions, this))
    , m_words(new QLabel(this))
    , m_progress(new QLabel(this))
    , m_add(new QPushButton(this))
    , m_joint(new QPushButton(this))
    , m_single(new QPushButton(this))
    , m_discard(new QPushButton(this))
    , m_abort(new QPushButton(this))
{
    m_words->setWordWrap(true);
    m_progress->setWordWrap(true);
    setKind(m_progress, "muted");
    setKind(m_joint, "primary");
    setKind(m_discard, "quiet");
    constexpr int gap = 6;
    auto* buttons = new FlowLayout(nullptr, gap); // below each other where the panel is narrow
    buttons->addWidget(m_joint);
    buttons->addWidget(m_single);
    auto* below = new QVBoxLayout;
    below->setContentsMargins(12, 0, 12, 12);
    below->setSpacing(gap);
    below->addWidget(m_words);
    below->addWidget(m_progress);
    below->addWidget(m_abort, 0, Qt::AlignLeft);
    below->addStretch(1); // The buttons stay at the bottom, however much the board and the words grow.
    below->addLayout(buttons);
    auto* others = new FlowLayout(nullptr, gap);
    others->addWidget(m_add);
    others->addWidget(m_discard);
    below->addLayout(others);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 6, 0, 0);
    layout->setSpacing(6);
    layout->addWidget(m_board);
    layout->addLayout(below, 1);
    connect(m_board, &MembersBoard::draftChanged, this, &MembersPanel::refresh);
    connect(&m_session, &Session::refreshed, this, &MembersPanel::refresh);
    connect(m_joint, &QPushButton::clicked, this, [this] { give(true); });
    connect(m_single, &QPushButton::clicked, this, [this] { give(false); });
    connect(m_discard, &QPushButton::clicked, m_board, &MembersBoard::discard);
    connect(m_add, &QPushButton::clicked, this, [this] { m_session.submit(command::AddNode{}); });
    connect(m_abort, &QPushButton::clicked, this, [this] { m_session.submit(command::AbortChange{}); });
    retranslate();
}

// The draft stays until it has come true, or is given up: a refusal can be mended and given again.
void MembersPanel::give(bool joint)
{
    m_session.submit(m_board->draft().command(joint));
}

void MembersPanel::refresh()
{
    const raft::trace::ClusterState& state = m_session.state();
    if (std::exchange(m_wasUnderWay, members::isUnderWay(m_board->draft(), state)) && members::wasGivenUpByHand(state))
        return m_board->discard(); // and comes here again
    const raft::Configuration* now = state.members();
    const auto noJoint = members::obstacle(m_board->draft(), state);
    const auto noSingle = members::obstacleToSingle(m_board->draft(), state);
    const bool can = m_board->isEditable();
    const QString noChange = m_session.unsupported(command::ChangeMembers{}), noNode = m_session.unsupported(command::AddNode{});
    m_joint->setEnabled(can && !noJoint);
    m_single->setEnabled(can && !noSingle);
    m_joint->setToolTip(noJoint.value_or(tr("Submit the change. During joint consensus, elections and commits need majorities of both the old and the new voters (%1).").arg(text::citation(raft::cite::paper("6")))));
    m_single->setToolTip(noSingle.value_or(tr("Submit the change as one entry. With one voter added or removed, the old and new majorities always overlap (%1).").arg(text::citation(raft::cite::dissertation("4.1")))));
    m_discard->setVisible(m_board->isChanged());
    m_add->setEnabled(m_session.hasCluster() && noNode.isEmpty());
    m_add->setToolTip(noNode.isEmpty() ? tr("Start a new node with an empty disk. It is not a member until you add it to the configuration.") : noNode);
    QString words = now ? members::describe(m_board->draft(), *now) : QString();
    if (m_board->isChanged() && noJoint)
        words += QLatin1Char('\n') + *noJoint;
    m_words->setText(noChange.isEmpty() ? words : noChange);
    const QString progress = members::progress(state);
    m_progress->setText(progress);
    m_progress->setVisible(!progress.isEmpty());
    m_abort->setVisible(members::canBeGivenUp(state));
    m_abort->setEnabled(can);
}

void MembersPanel::retranslate()
{
    m_board->setWhatsThis(tr("Drag nodes between the groups. To replace a member, drop a non-member on it. Nothing changes until you submit the draft."));
    m_board->setAccessibleName(tr("Cluster members"));
    m_board->setAccessibleDescription(tr("Left and Right select a node. Shift with Up or Down moves it to "
                                         "another area. The Menu key shows its actions."));
    m_add->setText(tr("Add node"));
    m_joint->setText(tr("Joint consensus"));
    m_single->setText(tr("Single-server change"));
    m_discard->setText(tr("Discard"));
    m_discard->setToolTip(tr("Discard the draft and show the current configuration"));
    m_abort->setText(tr("Cancel change"));
    refresh();
}

void MembersPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
