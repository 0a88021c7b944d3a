// SPDX-License-Identifier: MIT
#include "ui/scenarios/chapterlist.h"

#include "ui/scenarios/gallery.h"
#include "ui/theme/kind.h"

#include <QScrollBar>

#include <algorithm>

namespace ui::scenarios {

ChapterList::ChapterList(const ScenarioList& list, Gallery& gallery, QWidget* parent)
    : QListWidget(parent)
    , m_list(list)
{
    setKind(this, "bare");
    setWordWrap(true);
    setResizeMode(Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    const auto go = [this, &gallery](int chapter) {
        if (chapter >= 0)
            gallery.showAtTop(m_firstCards[static_cast<std::size_t>(chapter)]);
    };
    connect(this, &QListWidget::currentRowChanged, this, go);
    connect(this, &QListWidget::itemClicked, this,
            [this, go](const QListWidgetItem* item) { go(row(item)); });
    connect(&list, &QAbstractItemModel::modelReset, this, [this, &gallery] {
        fill();
        markChapterOf(gallery.current());
    });
    connect(&gallery, &Gallery::currentChanged, this, &ChapterList::markChapterOf);
    // The chosen card decides while it is in view, because the last chapters cannot reach the top.
    connect(gallery.verticalScrollBar(), &QScrollBar::valueChanged, this, [this, &gallery] {
        const bool isInView = gallery.viewport()->rect().intersects(gallery.itemRect(gallery.current()));
        markChapterOf(isInView ? gallery.current() : gallery.topCard());
    });
    fill();
}

void ChapterList::fill()
{
    const QSignalBlocker quiet(this);
    clear();
    m_firstCards.clear();
    for (int first = 0, end = 0; first < m_list.rowCount(); first = end) {
        const QString title = headingOf(*m_list.offerAt(first));
        int done = 0;
        for (; end < m_list.rowCount() && headingOf(*m_list.offerAt(end)) == title; ++end)
            done += m_list.offerAt(end)->isDone ? 1 : 0;
        m_firstCards.push_back(first);
        const QString progress =
            done == end - first ? QStringLiteral("✓") : QStringLiteral("(%1/%2)").arg(done).arg(end - first);
        addItem(QStringLiteral("%1 %2").arg(title.simplified(), progress));
    }
}

void ChapterList::markChapterOf(int card)
{
    const QSignalBlocker quiet(this);
    setCurrentRow(static_cast<int>(std::ranges::upper_bound(m_firstCards, card) - m_firstCards.begin()) - 1);
}

} // namespace ui::scenarios
