// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>
#include <QDir>
#include <QTextCursor>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QListWidget;
class QToolButton;

namespace ui {
class ThemeManager;
} // namespace ui

namespace ui::manual {

class ManualView;

// The pages of docs/ and their pictures, as they were compiled into the program.
[[nodiscard]] QDir builtInDocs();

// The window of Help › Manual. It has no parent, so that the reader can put it beside or behind the main window.
class ManualWindow : public QDialog {
    Q_OBJECT

public:
    explicit ManualWindow(ThemeManager& themes, const QDir& folder = builtInDocs());

    [[nodiscard]] ManualView& view() const { return *m_view; }

protected:
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QToolButton* addButton(QBoxLayout& row, const char* icon, QKeySequence::StandardKey key);
    void retranslate();
    void showPage();
    void showPlace();
    void findAll();
    void findAsTyped();
    void goToMatch(int step);
    void markMatches();

    ThemeManager& m_themes;
    ManualView* m_view;
    QListWidget* m_sections;
    QLineEdit* m_find;
    QLabel *m_count, *m_englishOnly, *m_problem;
    QToolButton *m_back = nullptr, *m_forward = nullptr, *m_contents = nullptr;
    QToolButton *m_previous = nullptr, *m_next = nullptr;
    QList<QTextCursor> m_matches;
    qsizetype m_match = -1; // the one that the reader has gone to
};

} // namespace ui::manual
