// SPDX-License-Identifier: MIT
#pragma once

#include <QListWidget>

namespace ui::scenarios {

class Gallery;
class ScenarioList;

// The chapters of what the gallery shows, each with its progress. Choosing one brings its cards to the top.
class ChapterList : public QListWidget {
    Q_OBJECT

public:
    ChapterList(const ScenarioList& list, Gallery& gallery, QWidget* parent);

private:
    void fill();
    void markChapterOf(int card);

    const ScenarioList& m_list;
    std::vector<int> m_firstCards; // of each chapter
};

} // namespace ui::scenarios
