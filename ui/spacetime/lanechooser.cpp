// SPDX-License-Identifier: MIT
#include "ui/spacetime/lanechooser.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"

#include <QCheckBox>
#include <QEvent>
#include <QGridLayout>
#include <QMenu>
#include <QWidgetAction>

namespace ui {

LaneChooser::LaneChooser(Session& session, QWidget* parent) : QToolButton(parent), m_session(session)
{
    setKind(this, "pill");
    setObjectName(QStringLiteral("lanes"));
    setPopupMode(QToolButton::InstantPopup);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &LaneChooser::fillMenu);
    connect(&session, &Session::opened, this, [this] {
        const std::pair cluster(m_session.header().cluster, m_session.header().nodes.size());
        if (std::exchange(m_cluster, cluster) != cluster)
            m_hidden.clear();
        retranslate();
    });
    connect(this, &LaneChooser::changed, this, &LaneChooser::retranslate);
    retranslate();
}

// Check boxes, unlike actions, leave the menu open for the next one.
void LaneChooser::fillMenu()
{
    constexpr int columns = 5;
    menu()->clear();
    auto* form = new QWidget;
    auto* grid = new QGridLayout(form);
    auto* all = new QCheckBox(tr("All nodes"), form);
    all->setChecked(m_hidden.empty());
    grid->addWidget(all, 0, 0, 1, columns);
    int place = 0;
    for (const raft::index::NodeLife& life : m_session.index().timeline().nodes()) {
        auto* box = new QCheckBox(withoutMnemonic(text::of(life.id)), form);
        box->setChecked(!std::ranges::contains(m_hidden, life.id));
        grid->addWidget(box, 1 + place / columns, place % columns);
        ++place;
        connect(all, &QCheckBox::clicked, box, &QCheckBox::setChecked);
        connect(box, &QCheckBox::toggled, this, [this, all, node = life.id](bool isShown) {
            std::erase(m_hidden, node);
            if (!isShown)
                m_hidden.push_back(node);
            all->setChecked(m_hidden.empty());
            Q_EMIT changed();
        });
    }
    auto* action = new QWidgetAction(menu());
    action->setDefaultWidget(form);
    menu()->addAction(action);
    form->setFocusProxy(all);
    form->setFocusPolicy(Qt::StrongFocus);
}

void LaneChooser::retranslate()
{
    setText(m_hidden.empty() ? tr("Lanes")
                             : tr("Lanes (%n hidden)", nullptr, static_cast<int>(m_hidden.size())));
    setToolTip(tr("Choose the nodes that have a lane"));
}

void LaneChooser::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QToolButton::changeEvent(event);
}

} // namespace ui
