// SPDX-License-Identifier: MIT
#include "ui/manual/manualwindow.h"

#include "ui/manual/manualview.h"
#include "ui/manual/pagestyle.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QToolButton>

#include <algorithm>

// The resources of a static library must be pulled in, from outside any namespace.
static void initializeManual()
{
    Q_INIT_RESOURCE(manual_pages);
    Q_INIT_RESOURCE(manual_pictures);
}

namespace ui::manual {

using namespace Qt::StringLiterals;

namespace {

constexpr QSizeF firstSize(1180, 820); // At this width, a line of 120 characters fits into a code block.
constexpr double sectionsWidth = 220, findWidth = 240;
constexpr int pageToSections = 4; // In a narrow window, the page keeps this many times the list's width.

} // namespace

QDir builtInDocs()
{
    initializeManual();
    return {u":/manual"_s};
}

ManualWindow::ManualWindow(ThemeManager& themes, const QDir& folder)
    : QDialog(nullptr, Qt::Window)
    , m_themes(themes)
    , m_view(new ManualView(folder, themes, this))
    , m_sections(new QListWidget(this))
    , m_find(new QLineEdit(this))
    , m_count(new QLabel(this))
    , m_englishOnly(new QLabel(this))
    , m_problem(new QLabel(this))
{
    setAttribute(Qt::WA_QuitOnClose,
                 false); // The program ends with its main window, even if this one is open.
    auto* bar = new QFrame(this);
    setKind(bar, "toolbar");
    auto* row = new QHBoxLayout(bar);
    m_back = addButton(*row, "arrow-left", QKeySequence::Back);
    m_forward = addButton(*row, "arrow-right", QKeySequence::Forward);
    m_contents = addButton(*row, "home", QKeySequence::UnknownKey);
    m_contents->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    row->addWidget(m_englishOnly);
    row->addStretch();
    row->addWidget(m_count);
    row->addWidget(m_find, 1);
    m_previous = addButton(*row, "chevron-up", QKeySequence::FindPrevious);
    m_next = addButton(*row, "chevron-down", QKeySequence::FindNext);
    setKind(m_count, "muted");
    setKind(m_englishOnly, "muted");
    setKind(m_problem, "fault");
    m_problem->setWordWrap(true);
    m_problem->setMargin(themes.theme().pixels(SizeRole::Gap));
    m_problem->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_problem->hide();
    setKind(m_sections, "bare");
    m_sections->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    auto* side = new QVBoxLayout;
    const int gap = themes.theme().pixels(SizeRole::Gap);
    side->setContentsMargins(gap, 2 * gap, 0, gap);
    side->addWidget(m_sections);
    auto* body = new QHBoxLayout;
    body->addLayout(side, 1);
    body->addWidget(m_view, pageToSections);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->setSpacing(0);
    whole->addWidget(bar);
    whole->addWidget(m_problem);
    whole->addLayout(body, 1);

    connect(m_back, &QToolButton::clicked, m_view, &ManualView::backward);
    connect(m_forward, &QToolButton::clicked, m_view, &ManualView::forward);
    connect(m_contents, &QToolButton::clicked, m_view, &ManualView::home);
    connect(m_previous, &QToolButton::clicked, this, [this] { goToMatch(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { goToMatch(1); });
    connect(m_find, &QLineEdit::textChanged, this, &ManualWindow::findAsTyped);
    const auto goToSection = [this] {
        if (const int section = m_sections->currentRow(); section >= 0)
            m_view->follow(QUrl(u'#' + m_view->headings().at(section).anchor));
    };
    connect(m_sections, &QListWidget::currentRowChanged, this, goToSection);
    connect(m_sections, &QListWidget::itemClicked, this, goToSection); // The row may be the current one.
    connect(m_view, &ManualView::loaded, this, &ManualWindow::showPage);
    connect(m_view, &ManualView::moved, this, &ManualWindow::showPlace);
    connect(m_view, &ManualView::linkFailed, this, [this](const QUrl& link) {
        m_problem->setText(tr("Cannot open %1. Copy the address into your browser.").arg(link.toString()));
        m_problem->show();
    });
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this, [this] {
        m_find->setFocus();
        m_find->selectAll();
    });
    connect(new QShortcut(QKeySequence::Close, this), &QShortcut::activated, this, &QWidget::close);
    connect(new QShortcut(Qt::CTRL | Qt::Key_Q, this), &QShortcut::activated, &QApplication::closeAllWindows);

    resize((firstSize * themes.theme().scale()).toSize().boundedTo(screen()->availableSize() * 0.9));
    retranslate();
    m_view->home();
    m_view->setFocus();
}

QToolButton* ManualWindow::addButton(QBoxLayout& row, const char* icon, QKeySequence::StandardKey key)
{
    auto* button = new QToolButton(this);
    button->setIcon(themedIcon(QLatin1String(icon), m_themes));
    row.addWidget(button);
    connect(new QShortcut(key, this), &QShortcut::activated, button, &QToolButton::click);
    return button;
}

void ManualWindow::retranslate()
{
    for (const auto& [button, name] :
         {std::pair(m_back, tr("Back")), std::pair(m_forward, tr("Forward")),
          std::pair(m_contents, tr("Contents")), std::pair(m_previous, tr("Previous match")),
          std::pair(m_next, tr("Next match"))}) {
        button->setText(name);
        button->setToolTip(name);
    }
    m_find->setPlaceholderText(tr("Find in page"));
    m_find->setAccessibleName(tr("Find in page"));
    m_sections->setAccessibleName(tr("Sections of this page"));
    m_view->setAccessibleName(tr("Manual"));
    const char* const notice = QT_TR_NOOP("The manual is available only in English.");
    m_englishOnly->setText(tr(notice));
    m_englishOnly->setVisible(tr(notice) != QLatin1String(notice));
    showPage();
}

void ManualWindow::showPage()
{
    const Theme& theme = m_themes.theme();
    const QList<Heading>& headings = m_view->headings();
    setWindowTitle(headings.isEmpty() ? tr("Manual") : headings.first().title);
    m_find->setMaximumWidth(qRound(theme.scaled(findWidth)));
    m_sections->setMaximumWidth(qRound(theme.scaled(sectionsWidth)));
    const QSignalBlocker quiet(m_sections);
    m_sections->clear();
    for (const Heading& heading : headings) {
        const QString indent(std::max(0, heading.level - 2), u'\u2003'); // em spaces
        auto* item = new QListWidgetItem(indent + heading.title, m_sections);
        item->setToolTip(heading.title);
        if (heading.level == 1)
            item->setFont(theme.font(FontRole::BodyStrong));
    }
    findAll();
    showPlace();
}

void ManualWindow::showPlace()
{
    m_problem->hide();
    m_back->setEnabled(m_view->canGoBack());
    m_forward->setEnabled(m_view->canGoForward());
    const QSignalBlocker quiet(m_sections);
    m_sections->setCurrentRow(static_cast<int>(m_view->currentHeading()));
}

void ManualWindow::findAll()
{
    const QTextDocument& text = *m_view->document();
    m_matches.clear();
    m_match = -1;
    const QString comma = QRegularExpression::escape(u","_s);
    const QRegularExpression wanted(
        QRegularExpression::escape(m_find->text()).replace(comma, comma + invisibleBreak + u'?'),
        QRegularExpression::CaseInsensitiveOption);
    for (QTextCursor at = text.find(wanted); at.hasSelection(); at = text.find(wanted, at))
        m_matches << at;
    markMatches();
}

void ManualWindow::findAsTyped()
{
    findAll();
    goToMatch(1);
}

// The first step begins at the top of the view. The search goes round at both ends of the page.
void ManualWindow::goToMatch(int step)
{
    if (m_matches.isEmpty())
        return;
    if (m_match < 0) {
        const auto isAbove = [this](const QTextCursor& match) { return m_view->cursorRect(match).top() < 0; };
        m_match = std::ranges::find_if_not(m_matches, isAbove) - m_matches.begin() - (step > 0 ? 1 : 0);
    }
    m_match = (m_match + step + m_matches.size()) % m_matches.size();
    const QRect rect = m_view->cursorRect(m_matches.at(m_match));
    if (const QRect seen = m_view->viewport()->rect(); !seen.contains(rect)) {
        QScrollBar& bar = *m_view->verticalScrollBar();
        bar.setValue(bar.value() + rect.center().y() - seen.center().y());
    }
    markMatches();
}

void ManualWindow::markMatches()
{
    const Theme& theme = m_themes.theme();
    QList<QTextEdit::ExtraSelection> marks;
    for (const QTextCursor& match : std::as_const(m_matches)) {
        const bool isCurrent = marks.size() == m_match;
        QTextCharFormat format;
        format.setBackground(isCurrent ? theme.color(ColorRole::Accent)
                                       : theme.color(ColorRole::Accent, 0.3));
        format.setForeground(theme.color(isCurrent ? ColorRole::AccentText : ColorRole::Text));
        marks << QTextEdit::ExtraSelection{match, format};
    }
    m_view->setExtraSelections(marks);
    m_previous->setEnabled(!marks.isEmpty());
    m_next->setEnabled(!marks.isEmpty());
    m_count->setVisible(!m_find->text().isEmpty());
    m_count->setText(marks.isEmpty() ? tr("No matches") : u"%1/%2"_s.arg(m_match + 1).arg(marks.size()));
}

void ManualWindow::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QDialog::changeEvent(event);
}

// Escape ends a search before it closes the window.
void ManualWindow::keyPressEvent(QKeyEvent* event)
{
    if (m_find->hasFocus() && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        goToMatch(event->modifiers().testFlag(Qt::ShiftModifier) ? -1 : 1);
    } else if (event->key() == Qt::Key_Escape && (m_find->hasFocus() || !m_find->text().isEmpty())) {
        m_find->clear();
        m_view->setFocus();
    } else {
        QDialog::keyPressEvent(event);
    }
}

} // namespace ui::manual
