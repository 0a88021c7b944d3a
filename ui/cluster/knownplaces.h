// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/layout.h"

#include <QString>

class QSettings;

namespace ui::picture {

// What a person has said about where nodes stand: where single nodes were moved to. It
// belongs to the nodes, not to one run of them: who begins with the same ones again finds them where they were.
class KnownPlaces {
public:
    using Nodes = std::vector<raft::NodeId>;

    void keep(const Nodes& nodes, const Layout& layout); // nothing said: nothing is known of them any more
    void takeUp(const Nodes& nodes, Layout& layout) const;

    // Up to release 0.7.0, data centers were only groups in the picture. They stay here until the user edits them.
    using Groups = std::vector<std::pair<QString, Nodes>>;
    Groups groupsOf(const Nodes& nodes) const;
    void forgetGroups(const Nodes& nodes);

    void load(const QSettings& settings); // what cannot be read is left out
    void save(QSettings& settings) const;

private:
    struct Known {
        Nodes nodes;
        Groups groups;
        std::vector<std::pair<raft::NodeId, QPointF>> moved;
    };

    std::vector<Known> m_all; // the one kept last comes first
};

} // namespace ui::picture
