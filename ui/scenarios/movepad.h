// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/cluster/commands/command.h"

#include <functional>

class QComboBox;
class QLabel;
class QPushButton;

namespace ui {
class ElidedLabel;
} // namespace ui

namespace ui::scenarios {

// The controls of a challenge: a node, what happens to it, and who hears of it.
class MovePad : public QWidget {
    Q_OBJECT

public:
    using Move = raft::cluster::command::Move;
    struct Offer {
        Move move;
        QString title;
        QString obstacle; // empty if the move is possible
        bool asksWhomItReaches = false;
    };
    using Offers =
        std::vector<std::vector<Offer>>; // for each node; all have the same ones, but for late messages

    explicit MovePad(QWidget* parent);

    void setOffers(Offers offers, bool hasLateMessages, std::function<QString(const Move&)> sentenceOf);
    void setReady(bool isReady); // to play the next move
    void choose(const Move& move);
    // A click in the picture. The first chooses the node, and the next ones who hears it. That node again starts over.
    void pick(const raft::NodeId& node);
    [[nodiscard]] const Move& composedMove() const { return m_move; } // It has no node until one is chosen.

Q_SIGNALS:
    void composed();
    void moveWanted(const raft::cluster::command::Move& move);

private:
    void makeButtons();
    QPushButton* addChoice(QWidget* row, std::function<void()> clicked);
    [[nodiscard]] const std::vector<Offer>& offersOfNode() const;
    void refresh();
    void refreshLateMessages();

    Offers m_offers;
    std::function<QString(const Move&)> m_sentenceOf;
    Move m_move;
    bool m_isReady = false;
    bool m_asksWhoHears = false;
    std::array<QLabel*, 3> m_headings{};
    QWidget *m_nodeRow, *m_kindRow, *m_hearerRow;
    std::vector<QPushButton*> m_nodes, m_kinds, m_hearers;
    QComboBox* m_late = nullptr;
    ElidedLabel* m_sentence;
    QPushButton* m_play;
};

} // namespace ui::scenarios
