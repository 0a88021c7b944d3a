// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <functional>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QPushButton;
class QSlider;

namespace ui {

class FaultForm;
class LinkMatrix;
class Session;
class ThemeManager;

// What a person can do to the world: the matrix of links, the network's sliders, and a form for all other
// faults, which is folded away until it is wanted.
class FaultsPanel : public QWidget {
    Q_OBJECT

public:
    FaultsPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Knob {
        QLabel* title = nullptr;
        QLabel* value = nullptr;
        QSlider* slider = nullptr;
        std::function<QString()> name;
        std::function<QString(std::int64_t amount)> words;
        std::int64_t step = 1;   // of the slider
        std::int64_t amount = 0; // as it is, whatever the slider can show: microseconds, or of a million
    };

    void makeKnob(Knob& knob, QGridLayout* grid, int most, std::function<void()> send);
    QLabel* makeHeading();
    template <class T>
    void mendAll(); // takes away what acts on all links
    void sendDelay();
    void sendLoss();
    void sendDuplicates();
    void showForm();
    void refresh();
    void refreshKnobs();
    void retranslate();
    void dress();

    Session& m_session;
    ThemeManager& m_themes;
    QLabel* m_networkHeading = nullptr;
    QLabel* m_linksHeading = nullptr;
    QBoxLayout* m_halves = nullptr; // the matrix and the sliders
    QPushButton* m_unfold = nullptr;
    Knob m_delay, m_jitter, m_loss, m_duplicates;
    LinkMatrix* m_matrix = nullptr;
    FaultForm* m_form = nullptr;
    bool m_settling = false; // sliders are being set from the state, not by the person
    int m_grippedAt = 0;     // the value of the slider that is held
};

} // namespace ui
