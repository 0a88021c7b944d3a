// SPDX-License-Identifier: MIT
#include "ui/scenarios/movepad.h"

#include "ui/theme/elidedlabel.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"

#include <QAbstractItemView>
#include <QBoxLayout>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace ui::scenarios {

namespace {

using MoveKind = MovePad::Move::Kind;

QWidget* newChoiceRow(QWidget* parent)
{
    auto* row = new QWidget(parent);
    (new FlowLayout(row, 4))->setContentsMargins(0, 0, 0, 0);
    return row;
}

bool isLateMessage(const MovePad::Offer& offer)
{
    return offer.move.kind == MoveKind::LateMessage;
}

} // namespace

MovePad::MovePad(QWidget* parent)
    : QWidget(parent)
    , m_nodeRow(newChoiceRow(this))
    , m_kindRow(newChoiceRow(this))
    , m_hearerRow(newChoiceRow(this))
    , m_sentence(new ElidedLabel(this))
    , m_play(new QPushButton(tr("Play the move"), this))
{
    auto* all = new QGridLayout(this);
    all->setContentsMargins(0, 2, 0, 2);
    all->setSpacing(4);
    all->setColumnStretch(1, 1);
    int line = 0;
    for (QWidget* row : {m_nodeRow, m_kindRow, m_hearerRow}) {
        QLabel* heading = m_headings.at(static_cast<std::size_t>(line)) = new QLabel(this);
        setKind(heading, "caption");
        all->addWidget(heading, line, 0);
        all->addWidget(row, line++, 1);
    }
    setKind(m_sentence, "caption");
    m_sentence->setLines(3);
    m_play->setObjectName(QStringLiteral("playMove"));
    m_play->setFocusPolicy(Qt::TabFocus);
    setKind(m_play, "primary");
    connect(m_play, &QPushButton::clicked, this, [this] { Q_EMIT moveWanted(Move(m_move)); });
    auto* last = new QHBoxLayout;
    last->addWidget(m_play);
    last->addWidget(m_sentence, 1);
    last->setSpacing(8);
    all->addLayout(last, line, 0, 1, 2);
}

QPushButton* MovePad::addChoice(QWidget* row, std::function<void()> clicked)
{
    auto* button = new QPushButton(row);
    button->setCheckable(true);
    button->setFocusPolicy(Qt::TabFocus);
    setKind(button, "choice");
    row->layout()->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, clicked = std::move(clicked)] {
        clicked();
        refresh();
    });
    return button;
}

void MovePad::makeButtons()
{
    for (const QWidget* row : {m_nodeRow, m_kindRow, m_hearerRow})
        qDeleteAll(row->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    m_nodes = m_kinds = m_hearers = {};
    for (const std::vector<Offer>& ofNode : m_offers) {
        const raft::NodeId id = ofNode.front().move.node;
        m_nodes.push_back(addChoice(m_nodeRow, [this, id] {
            if (id != m_move.node)
                m_move = {MoveKind::Election, id};
        }));
        m_hearers.push_back(addChoice(m_hearerRow, [this, id] { pick(id); }));
    }
    for (const Offer& offer : m_offers.front()) {
        if (!isLateMessage(offer))
            m_kinds.push_back(addChoice(m_kindRow, [this, kind = offer.move.kind] {
                m_move.kind = kind;
                m_move.packet = 0;
            }));
    }
    m_late = new QComboBox(m_kindRow);
    m_late->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_late->setMinimumContentsLength(12);
    m_kindRow->layout()->addWidget(m_late);
    connect(m_late, &QComboBox::activated, this, [this] {
        choose({MoveKind::LateMessage, m_move.node, {}, m_late->currentData().toULongLong()});
    });
}

void MovePad::setOffers(Offers offers, bool hasLateMessages, std::function<QString(const Move&)> sentenceOf)
{
    m_offers = std::move(offers);
    m_sentenceOf = std::move(sentenceOf);
    const auto kinds =
        static_cast<std::size_t>(std::ranges::count_if(m_offers.front(), std::not_fn(isLateMessage)));
    if (m_nodes.size() != m_offers.size() || m_kinds.size() != kinds)
        makeButtons();
    m_late->setVisible(hasLateMessages);
    choose({});
}

void MovePad::setReady(bool isReady)
{
    m_isReady = isReady;
    m_play->setEnabled(isReady && !m_move.node.isEmpty());
}

void MovePad::choose(const Move& move)
{
    m_move = move;
    refresh();
}

void MovePad::pick(const raft::NodeId& node)
{
    if (node == m_move.node)
        m_move = {};
    else if (!m_asksWhoHears)
        m_move = {MoveKind::Election, node};
    else if (std::erase(m_move.reaches, node) == 0)
        m_move.reaches.insert(std::ranges::upper_bound(m_move.reaches, node), node);
    refresh();
}

const std::vector<MovePad::Offer>& MovePad::offersOfNode() const
{
    const auto found =
        std::ranges::find(m_offers, m_move.node, [](const auto& ofNode) { return ofNode.front().move.node; });
    return found != m_offers.end() ? *found : m_offers.front();
}

void MovePad::refresh()
{
    const std::vector<Offer>& offers = offersOfNode();
    const auto isPossible = [](const Offer& offer) { return offer.obstacle.isEmpty(); };
    auto chosen = std::ranges::find_if(offers, [&](const Offer& offer) {
        return isPossible(offer) && offer.move.kind == m_move.kind && offer.move.packet == m_move.packet;
    });
    if (chosen == offers.end())
        chosen = std::ranges::find_if(offers, isPossible);
    Q_ASSERT(chosen != offers.end()); // A node either leads or can stand for election.
    const bool hasNode = !m_move.node.isEmpty();
    m_asksWhoHears = hasNode && chosen->asksWhomItReaches;
    m_move = {chosen->move.kind, m_move.node,
              chosen->asksWhomItReaches ? m_move.reaches : std::vector<raft::NodeId>(), chosen->move.packet};

    const std::array headings{tr("1. Node"), tr("2. Event"), tr("3. Heard by")};
    for (std::size_t i = 0; i < headings.size(); ++i)
        m_headings.at(i)->setText(headings.at(i));
    for (std::size_t i = 0; i < m_offers.size(); ++i) {
        const raft::NodeId id = m_offers[i].front().move.node;
        const QString name = QString::fromStdString(id.toString());
        m_nodes[i]->setText(name);
        m_nodes[i]->setChecked(id == m_move.node);
        m_hearers[i]->setText(name);
        m_hearers[i]->setAccessibleName(tr("%1 hears of it").arg(name));
        m_hearers[i]->setChecked(std::ranges::contains(m_move.reaches, id));
        m_hearers[i]->setEnabled(m_asksWhoHears && id != m_move.node);
    }
    for (std::size_t i = 0; i < m_kinds.size(); ++i) {
        m_kinds[i]->setText(offers[i].title);
        m_kinds[i]->setToolTip(hasNode ? offers[i].obstacle : QString());
        m_kinds[i]->setEnabled(hasNode && isPossible(offers[i]));
        m_kinds[i]->setChecked(hasNode && &offers[i] == &*chosen);
    }
    refreshLateMessages();
    m_play->setText(tr("Play the move"));
    m_sentence->setWords(hasNode ? m_sentenceOf(m_move) : tr("Choose the node that acts."));
    setReady(m_isReady);
    Q_EMIT composed();
}

void MovePad::refreshLateMessages()
{
    m_late->clear();
    m_late->setPlaceholderText(tr("Late message"));
    m_late->setAccessibleName(m_late->placeholderText());
    for (const Offer& offer : offersOfNode()) {
        if (isLateMessage(offer))
            m_late->addItem(offer.title, static_cast<qulonglong>(offer.move.packet));
    }
    m_late->setCurrentIndex(-1); // The sentence names the message, which would not fit here.
    m_late->view()->setMinimumWidth(m_late->view()->sizeHintForColumn(0) + m_late->height());
    m_late->setEnabled(!m_move.node.isEmpty() && m_late->count() > 0);
}

} // namespace ui::scenarios
