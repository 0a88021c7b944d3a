// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"
#include "ui/theme/theme.h"

// Everything that stands between the nodes: notices, the labels of sides and the clients' card. They
// are placed in one pass, the most important first, each in room that nothing else has taken. A card that finds none
// moves to a band at the top of the picture, which the nodes must then leave free. The label of a side is left out
// instead, because it would name the wrong nodes there.
namespace ui::picture {

inline constexpr QMarginsF cardRim(9, 3, 9, 3); // around the words of a notice or of a side's label
FontRole fontOf(Notice::Kind kind);

class Cards {
public:
    // The picture must have its notices, sides and requests.
    Cards(const Picture& picture, const Look& look);

    [[nodiscard]] double band() const; // its height
    // Returns false if a card has moved to the band. The nodes must then be placed again, and this be repeated.
    bool place(const Picture& picture);
    void putInto(Picture& picture) const;

private:
    enum class Owner : std::uint8_t { Notice, Side, Client };
    enum class Nearness : std::uint8_t { Anywhere, AtItsSide, BesideItsLinks };

    struct Form { // one way to show a card
        QSizeF size;
        Nearness nearness = Nearness::Anywhere;
        std::size_t rows = 0;
    };
    struct Card {
        Owner owner = Owner::Notice;
        std::size_t number = 0;       // among those of its owner's kind
        std::vector<Form> forms;      // the best first
        std::optional<Form> inBand{}; // A card without this form is left out where it has no room.
        bool isInBand = false;
        Form form{};
        QRectF room{};
    };

    [[nodiscard]] Form formOf(const QString& words, FontRole font, double share, Nearness nearness) const;
    void addNotices(const Picture& picture, bool areNeutral);
    void addSides(const Picture& picture);
    void addClient(const Picture& picture);
    void moveToBand(Card& card);
    [[nodiscard]] QRectF roomFor(const Card& card, const Form& form, const Picture& picture,
                                 const std::vector<QRectF>& taken) const;

    QRectF m_area;
    double m_scale;
    bool m_avoidsRing;
    std::vector<Card> m_cards;
};

void addRoomsOfCards(std::vector<QRectF>& taken, const Picture& picture); // and of the notes
std::vector<QRectF> takenRooms(const Picture& picture); // by those, and by the nodes and their words

// The link comes and goes with the selection, so it moves no card and no node. It takes the room that is really left.
void placeWhyLink(Picture& picture, QSizeF size);

} // namespace ui::picture
