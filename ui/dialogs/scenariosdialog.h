// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"
#include "ui/scenarios/scenariolist.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace ui {

class ThemeManager;

namespace scenarios {
class Gallery;
}

// The scenarios to choose from: a gallery that can be searched, and beside it what the chosen one shows, in which variant.
class ScenariosDialog : public SpokenDialog {
    Q_OBJECT

public:
    using Offers = std::function<std::vector<scenarios::Offer>()>; // in the language of the moment

    // `previews` may answer with nothing at first; showPreviews() asks again.
    ScenariosDialog(Offers offers, scenarios::Previews previews, ThemeManager& themes, QWidget* parent = nullptr);

    void showPreviews();
    // Reads the offers again, and selects `resumeAt`.
    void showCourse(const QString& title, bool isBuiltIn, const QString& resumeAt, bool isOnPath = false);

    // After it was accepted.
    QString scenario() const;           // its id; empty: a file is wanted instead
    bool isOnPath() const { return m_isOnPath; }
    QString variant() const { return m_variant; }

Q_SIGNALS:
    void folderWanted();
    void builtInWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Poster;

    void makeList(QVBoxLayout* column);
    void makeDetails(QVBoxLayout* column);
    void showOffers();
    void showOffer();
    void showVariants(const scenarios::Offer& offer);
    void choose(const QString& variant);

    ThemeManager& m_themes;
    Offers m_offers;
    scenarios::Previews m_previews;
    scenarios::ScenarioList m_list;
    QString m_shown, m_variant;
    bool m_wantsFile = false, m_isOnPath = false;
    QLineEdit* m_search;
    scenarios::Gallery* m_gallery;
    Poster* m_poster;
    QLabel *m_title, *m_facts, *m_about, *m_question, *m_variantsTitle, *m_nothing, *m_course, *m_progress;
    QScrollArea* m_details;
    QWidget* m_variants;
    QPushButton *m_play, *m_file, *m_builtIn;
};

} // namespace ui
