// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>
#include <QHash>

#include "raftcore/analysis/narration/decision.h"
#include "raftcore/analysis/narration/narrator.h"
#include "ui/accessible/items.h"
#include "ui/alight/uses.h"

namespace ui {

class Session;
class Theme;
class ThemeManager;

// Raft on a page: every line lights up in the colour of the term when an event at the playhead acted on it, and fades
// with the cluster's time. A click opens a line: its alternatives, its last uses, to go there, and its switch in the rule book.
// Above the lines stand the checks by which a node decided about the selected message, or else in the last step.
class PageView : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    PageView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    // How brightly a line shines at the playhead, 0 … 1.
    double glow(alight::Line line) const { return m_glows[static_cast<std::size_t>(line)]; }
    const alight::Standing& standing(alight::Line line) const { return m_standings[static_cast<std::size_t>(line)]; }
    std::optional<alight::Line> open() const { return m_open; }
    void setOpen(std::optional<alight::Line> line);
    void setWithheld(bool isWithheld); // shows no decision while a lesson has an open question

    // One item for each row of the decision, each line of the page, and each link of the open line.
    int itemCount() const override { return static_cast<int>(m_items.size()); }
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override { return item == m_current; }
    void selectItem(int item) override;
    void activate(int item); // does what a click on it does

    QSize sizeHint() const override { return {440, 420}; }
    QSize minimumSizeHint() const override { return {200, 90}; }

Q_SIGNALS:
    void ruleWanted(raft::Rule rule);
    void harmWanted(); // Can this go wrong?

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    enum class Kind : std::uint8_t { Title, Check, Intro, Heading, Line, Use, Next, Switch, Note, Choice, Harm };
    struct Row {
        Kind kind = Kind::Intro;
        QRectF rect; // in the contents
        QString text;
        std::optional<alight::Line> line{}; // Line and the rows under it always have one
        std::uint64_t event = 0;            // of Use and Next
        std::optional<raft::Rule> rule{};   // of Switch, and of a Choice other than the line as it is written
        double textHeight = 0;              // of Line: what follows is its small print
        decision::Mark mark{};              // of Check
    };

    void reopen();
    void refresh();      // counts, names, the open line
    void updateGlows();  // with every frame
    std::optional<decision::Decision> decisionToShow();
    void lay();
    double layDecision(double width);
    double layGroup(alight::Group group, double width, std::vector<Row>& rows) const;
    void layOpen(alight::Line line, double width, double& y, std::vector<Row>& rows) const;
    void layChoices(alight::Line line, double width, double& y, std::vector<Row>& rows) const;
    const std::vector<raft::Rule>& alternativesTo(alight::Line line) const;
    bool isChosen(const Row& choice) const;
    void choose(const Row& choice);
    double addRow(Row row, double y, double width, std::vector<Row>& rows) const;
    QString introduction() const;
    QString smallPrint(alight::Line line) const;
    QString switchedOff(alight::Line line) const; // in words; empty when none of its switches is off and it is not changed
    QFont fontOf(Kind kind) const;
    void paintRow(QPainter& painter, const Row& row, bool isHovered, bool isCurrent) const;
    void paintChoice(QPainter& painter, const Row& row) const;
    void paintLine(QPainter& painter, const Row& row, bool isHovered) const;
    void paintLamp(QPainter& painter, QPointF at, double glow, raft::Term term) const;
    int itemAt(QPoint point) const;
    int itemOf(alight::Line line) const;
    void showItem(int item);
    const Row& rowOf(int item) const { return m_rows[m_items[static_cast<std::size_t>(item)]]; }

    Session& m_session;
    ThemeManager& m_themes;
    Narrator m_narrator;
    std::optional<raft::trace::History> m_history; // for the state before a step
    std::optional<decision::Decision> m_decision;
    QRectF m_decisionBox; // It only grows, so that the lines below it stay in place from step to step.
    int m_decisionItems = 0;
    bool m_isWithheld = false;
    std::array<alight::Standing, alight::lineCount> m_standings;
    std::array<double, alight::lineCount> m_glows{};
    std::array<std::optional<raft::Time>, alight::lineCount> m_lastUses; // up to event m_lastUsesAt
    std::uint64_t m_lastUsesAt = 0;
    std::vector<Row> m_rows;
    std::vector<std::size_t> m_items; // rows that can be chosen, in order
    std::optional<alight::Line> m_open;
    std::vector<std::uint64_t> m_openUses; // that are listed, newest first …
    std::uint64_t m_openNext = 0;          // … and the first one behind the playhead
    raft::RuleBook m_rules;
    std::size_t m_voters = 0; // 0 if the run has no rules that could be changed
    std::array<std::vector<raft::Rule>, alight::lineCount> m_alternatives; // for that many voters
    int m_current = -1, m_hovered = -1;
    mutable QHash<QString, double> m_heights; // of words in a column; they are laid out ten times a second
    double m_heightsWidth = 0;
};

} // namespace ui
