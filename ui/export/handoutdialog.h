// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

class QButtonGroup;
class QCheckBox;
class QLineEdit;

namespace ui::exports {

// Asks what a handout has, and for its title. It proposes the first contents that the run offers.
class HandoutDialog : public SpokenDialog {
    Q_OBJECT

public:
    enum class Contents : std::uint8_t { Lesson, Bookmarks, Faults };
    struct Offer {
        QString lessonTitle{};
        int captions = 0; // none without a lesson
        bool hasQuestions = false;
        int bookmarks = 0;
        bool hasFaults = false;
    };

    // More would take over a hundred pages.
    static constexpr int maxFigures = 300;

    explicit HandoutDialog(const Offer& offer, QWidget* parent = nullptr);

    [[nodiscard]] Contents contents() const;
    [[nodiscard]] QString title() const; // the proposed one, unless the user has typed another
    [[nodiscard]] bool hasAnswers() const;

private:
    QButtonGroup* m_contents;
    QCheckBox* m_answers;
    QLineEdit* m_title;
};

} // namespace ui::exports
