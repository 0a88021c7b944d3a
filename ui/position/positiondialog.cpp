// SPDX-License-Identifier: MIT
#include "ui/position/positiondialog.h"

#include "ui/accessible/textview.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QVBoxLayout>

namespace ui {

using raft::position::Demonstration;

// The questions, each with its answer once that is revealed.
class PositionDialog::AnswerView : public TextView {
public:
    AnswerView(ThemeManager& themes, QWidget* parent) : TextView(themes, parent)
    {
        setObjectName(QStringLiteral("answers"));
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    }

    void begin()
    {
        m_shown.clear();
        m_links.clear();
        m_headings.clear();
    }
    void addQuestion(const QString& question, bool isOpen)
    {
        m_headings.push_back(static_cast<int>(m_shown.size()));
        add({question, FontRole::Heading, isOpen ? ColorRole::Text : ColorRole::TextMuted,
             m_shown.empty() ? 0.0 : 12.0});
    }
    void add(Line line)
    {
        if (!line.text.isEmpty())
            m_shown.push_back(std::move(line));
    }
    void addLink(const QString& text, const QString& spoken, std::function<void()> target)
    {
        m_shown.push_back(
            {text, FontRole::SmallStrong, ColorRole::Hyperlink, 1, {}, QStringLiteral(" "), spoken, true});
        m_links.push_back(std::move(target));
    }
    void finish()
    {
        setLines(m_shown);
        setAccessibleDescription(allText());
    }
    void scrollTo(Question question)
    {
        const QTextBlock heading = document()->findBlockByNumber(m_headings.at(std::to_underlying(question)));
        verticalScrollBar()->setValue(
            static_cast<int>(document()->documentLayout()->blockBoundingRect(heading).top()));
    }

    void activate(int item) override
    {
        if (item >= 0 && item < itemCount())
            m_links.at(static_cast<std::size_t>(item))();
    }

protected:
    [[nodiscard]] QString allText() const override
    {
        QStringList texts;
        for (const Line& line : m_shown)
            texts << line.text;
        return texts.join(u'\n');
    }

private:
    std::vector<Line> m_shown;
    std::vector<std::function<void()>> m_links;
    std::vector<int> m_headings; // their lines
};

PositionDialog::PositionDialog(const QString& text, const raft::Result<std::string>& onScreen,
                               ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
    , m_themes(themes)
    , m_text(new QPlainTextEdit(text, this))
    , m_note(new QLabel(this))
    , m_grid(new PositionGrid(m_model, themes, this))
    , m_answers(new AnswerView(themes, this))
    , m_repair(new RepairView(themes, this))
    , m_offers(new QHBoxLayout)
{
    m_text->setTabChangesFocus(true);
    m_text->setFont(themes.theme().font(FontRole::Mono));
    m_text->setFixedHeight(static_cast<int>(themes.theme().scaled(54)));
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setFont(themes.theme().font(FontRole::Small));
    m_offers->addWidget(m_note, 1);
    auto* logs = new QVBoxLayout;
    logs->addLayout(makeSources(onScreen));
    logs->addLayout(m_offers);
    logs->addWidget(m_grid);
    logs->addWidget(makeGridButtons());
    logs->addWidget(m_repair, 1);
    logs->addStretch();
    auto* sides = new QHBoxLayout;
    sides->addLayout(logs, 6);
    sides->addWidget(m_answers, 5);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(sides, 1);
    layout->addWidget(makeDialogButtons());
    // Clickers send either pair. The text and the grid keep the arrow keys while they have the focus.
    for (const auto& [key, step] :
         {std::pair(Qt::Key_PageDown, 1), {Qt::Key_Right, 1}, {Qt::Key_PageUp, -1}, {Qt::Key_Left, -1}})
        connect(new QShortcut(key, this), &QShortcut::activated, this,
                [this, step] { reveal(std::min(m_revealed, questionCount()) + step); });
    connect(m_text, &QPlainTextEdit::textChanged, this, &PositionDialog::readText);
    connect(&m_model, &PositionModel::edited, this, [this] { writeText(m_model.position()); });
    connect(m_repair, &RepairView::switched, this, &PositionDialog::ask);
    connect(m_grid->selectionModel(), &QItemSelectionModel::currentChanged, this, [this] {
        showAnswers();
        if (isRevealed(Question::Fate) && m_model.entryAt(m_grid->currentIndex()))
            m_answers->scrollTo(Question::Fate);
    });
    connect(m_grid, &PositionGrid::pasteWanted, this, [this] {
        m_text->selectAll();
        m_text->insertPlainText(QGuiApplication::clipboard()->text());
    });
    connect(m_grid, &PositionGrid::undoWanted, m_text, &QPlainTextEdit::undo);
    connect(m_grid, &PositionGrid::redoWanted, m_text, &QPlainTextEdit::redo);
    takeRoom({1200, 640}, themes.theme());
    say([this] {
        setWindowTitle(tr("New from logs"));
        m_text->setAccessibleName(tr("Logs as text"));
        m_grid->setAccessibleName(tr("Logs"));
        m_answers->setAccessibleName(tr("Questions and answers"));
        showAnswers();
        readText();
    });
}

QLayout* PositionDialog::makeSources(const raft::Result<std::string>& onScreen)
{
    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    const auto offer = [this, menu](std::function<QString()> title, const std::string& text) {
        return say(menu->addAction(QString(), this,
                                   [this, text] {
                                       reveal(0); // These logs are a new question.
                                       m_text->selectAll();
                                       m_text->insertPlainText(
                                           QString::fromStdString(text)); // so that it can be undone
                                   }),
                   std::move(title));
    };
    QAction* screen = offer([] { return tr("Logs on the screen"); }, onScreen ? *onScreen : "");
    screen->setEnabled(bool(onScreen));
    if (!onScreen)
        screen->setToolTip(QString::fromStdString(onScreen.error().message));
    offer([] { return tr("Empty logs"); }, "- / - / -");
    menu->addSeparator();
    for (std::size_t i = 0; i < raft::position::examples().size(); ++i)
        offer([i] { return raft::position::examples()[i].title; },
              std::string(raft::position::examples()[i].text));
    auto* button = say(new QPushButton(this), [] { return tr("Start from"); });
    button->setMenu(menu);
    button->setAutoDefault(false);
    auto* row = new QHBoxLayout;
    row->addWidget(m_text, 1);
    row->addWidget(button, 0, Qt::AlignTop);
    return row;
}

QWidget* PositionDialog::makeGridButtons()
{
    m_gridButtons = new QWidget(this);
    auto* row = new FlowLayout(m_gridButtons, m_themes.theme().pixels(SizeRole::GapTiny));
    row->setContentsMargins({});
    const auto add = [&](std::function<QString()> title, std::function<void()> action,
                         std::function<bool()> applies) {
        auto* button = say(new QPushButton(this), std::move(title));
        button->setAutoDefault(false);
        button->setFocusPolicy(Qt::TabFocus); // After a click, the keys still edit the grid.
        connect(button, &QPushButton::clicked, this, std::move(action));
        m_buttons.emplace_back(button, std::move(applies));
        row->addWidget(button);
    };
    const auto term = [this] {
        return m_model.entryAt(m_grid->currentIndex()).value_or(raft::position::EntryId()).term;
    };
    const auto isEntry = [this] { return m_model.entryAt(m_grid->currentIndex()).has_value(); };
    add([] { return tr("Higher term"); }, [this] { m_grid->changeTerm(1); },
        [=] { return isEntry() && term() < raft::position::maxTerm; });
    add([] { return tr("Lower term"); }, [this] { m_grid->changeTerm(-1); }, [=] { return term() > 1; });
    add([] { return tr("Remove entry"); }, [this] { m_grid->removeEntry(); }, isEntry);
    add([] { return tr("Unknown log"); }, [this] { m_grid->toggleUnknown(); },
        [this] { return m_grid->currentIndex().isValid(); });
    add([] { return tr("Add node"); }, [this] { m_grid->addNode(); },
        [this] { return m_model.position().size() < raft::position::maxNodes; });
    add([] { return tr("Remove node"); }, [this] { m_grid->removeNode(); },
        [this] { return m_model.rowCount() > 1; });
    return m_gridButtons;
}

QWidget* PositionDialog::makeDialogButtons()
{
    auto* box = new QDialogButtonBox(QDialogButtonBox::Close, this);
    box->button(QDialogButtonBox::Close)->setAutoDefault(false);
    connect(box, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (const int step : {1, -1}) {
        QPushButton* button = say(box->addButton(QString(), QDialogButtonBox::ResetRole), [step] {
            return step > 0 ? tr("Reveal", "an answer") : tr("Hide", "an answer");
        });
        say([button, step] {
            button->setToolTip(step > 0 ? tr("Reveals the next answer (PageDown).")
                                        : tr("Hides the last answer (PageUp)."));
        });
        button->setAutoDefault(false);
        if (step > 0)
            m_reveal = button;
        connect(button, &QPushButton::clicked, this,
                [this, step] { reveal(std::min(m_revealed, questionCount()) + step); });
        m_buttons.emplace_back(
            button, [this, step] { return step > 0 ? m_revealed < questionCount() : m_revealed > 0; });
    }
    for (const bool skips : {false, true}) {
        QPushButton* button = say(box->addButton(QString(), QDialogButtonBox::ActionRole),
                                  [skips] { return skips ? tr("Skip to its end") : tr("Play the run"); });
        button->setAutoDefault(false);
        if (!skips)
            m_playRun = button;
        connect(button, &QPushButton::clicked, this, [this, skips] {
            m_skipsToEnd = skips;
            m_report->occurrence.plan ? choose(Demonstration::Kind::History) : reveal(1);
        });
        // A disabled button would give the first answer away.
        m_buttons.emplace_back(button,
                               [this] { return m_report && (m_report->occurrence.plan || m_revealed == 0); });
    }
    m_playRepair =
        say(box->addButton(QString(), QDialogButtonBox::ActionRole), [] { return tr("Play the repair"); });
    m_playRepair->setAutoDefault(false);
    m_playRepair->hide();
    connect(m_playRepair, &QPushButton::clicked, this, [this] {
        if (!m_report->hasRepair())
            return reveal(questionCount());
        choose(m_repair->backtracksFast() ? Demonstration::Kind::FastRepair : Demonstration::Kind::Repair);
    });
    return box;
}

QString PositionDialog::text() const
{
    return m_text->toPlainText();
}

void PositionDialog::showEvent(QShowEvent* event)
{
    m_text->setFocus();
    m_text->selectAll(); // What the user types or pastes replaces it.
    SpokenDialog::showEvent(event);
}

void PositionDialog::readText()
{
    const auto reading = raft::position::readPosition(text().toStdString());
    QPalette colors = m_note->palette();
    colors.setColor(QPalette::WindowText,
                    m_themes.theme().color(!reading                     ? ColorRole::Fault
                                               : reading->notes.empty() ? ColorRole::TextMuted
                                                                        : ColorRole::Text));
    m_note->setPalette(colors);
    showOffers(reading ? reading->offers : std::vector<raft::position::Reading::Offer>());
    constexpr double heightWithHelp = 500; // With less, as in presenter mode, five logs need the room.
    m_note->setVisible(!reading || !reading->notes.empty()
                       || height() >= m_themes.theme().scaled(heightWithHelp));
    if (!reading) {
        m_note->setText(tr("%1.", "a clause as a sentence")
                            .arg(QString(raft::Text(reading.error().message).capitalized())));
        m_search.abandon();
        m_report.reset();
        return showAnswers();
    }
    m_note->setText(!reading->notes.empty() ? QString(raft::Text::join(reading->notes, " "))
                                            : tr("Type or paste the terms of each log, with “/” between "
                                                 "logs, “-” for an empty log and “?” for an "
                                                 "unknown one. Or click a cell, and type there."));
    m_model.setPosition(reading->position);
    ask();
}

void PositionDialog::showOffers(const std::vector<raft::position::Reading::Offer>& offers)
{
    while (const std::unique_ptr<QLayoutItem> item{m_offers->takeAt(1)}) {
        item->widget()->hide();
        item->widget()->deleteLater(); // Its click may be what led here.
    }
    QWidget* previous = m_text;
    for (const raft::position::Reading::Offer& offer : offers) {
        auto* button = new QPushButton(QString(offer.title), this);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this,
                [this, position = offer.position] { writeText(position); });
        m_offers->addWidget(button);
        setTabOrder(std::exchange(previous, button), button);
    }
}

void PositionDialog::writeText(const raft::position::Position& position)
{
    QTextCursor all(m_text->document());
    all.select(QTextCursor::Document);
    all.insertText(QString::fromStdString(raft::position::toText(position))); // This asks again.
}

void PositionDialog::ask()
{
    m_search.abandon();
    m_search.start([this, position = m_model.position(),
                    isFast = m_repair->backtracksFast()](const raft::Job::Context&) {
        return [this,
                report = std::make_shared<const raft::position::Report>(
                    raft::position::reportOn(position, isFast))] {
            m_report = report;
            showAnswers();
        };
    });
}

int PositionDialog::questionCount() const
{
    const bool hasLeader = m_report && m_report->repairs;
    return std::to_underlying(hasLeader ? Question::Repair : Question::Fate) + 1;
}

void PositionDialog::reveal(int count)
{
    m_revealed = std::clamp(count, 0, questionCount());
    showAnswers();
    m_answers->scrollTo(static_cast<Question>(std::max(m_revealed - 1, 0)));
}

void PositionDialog::showAnswers()
{
    m_model.setReport(m_report);
    m_model.setMarks(isRevealed(Question::Occurrence), isRevealed(Question::Fate));
    const bool hasLeader = m_report && m_report->repairs;
    const bool showsRepair = hasLeader && isRevealed(Question::Repair);
    if (showsRepair)
        m_repair->setRepairs(*m_report->repairs);
    // The table needs the whole width, and the room below the logs.
    m_answers->setHidden(showsRepair);
    m_gridButtons->setHidden(showsRepair);
    m_repair->setVisible(showsRepair);
    m_playRepair->setVisible(hasLeader && (m_report->hasRepair() || m_revealed == 0));
    const QPushButton* play = m_playRepair->isHidden() ? m_playRun : m_playRepair;
    for (QPushButton* button : {m_reveal, m_playRun, m_playRepair})
        setKind(button, button == (m_revealed < questionCount() ? m_reveal : play) ? "primary" : "");
    refreshButtons();

    m_answers->begin();
    m_answers->addQuestion(raft::position::questionOfOccurrence(), true);
    if (m_report && isRevealed(Question::Occurrence)) {
        m_answers->add({m_report->occurrence.verdict, FontRole::BodyStrong});
        m_answers->add({m_report->occurrence.reason});
    }
    addElection();
    addFate();
    if (hasLeader)
        m_answers->addQuestion(raft::position::questionOfRepair(), isRevealed(Question::Fate));
    m_answers->finish();
}

void PositionDialog::addElection()
{
    m_answers->addQuestion(raft::position::questionOfElection(), isRevealed(Question::Occurrence));
    if (!m_report || !isRevealed(Question::Election))
        return;
    m_answers->add({m_report->winners, FontRole::BodyStrong});
    m_answers->add({m_report->order, FontRole::Small, ColorRole::TextMuted});
    for (const raft::position::Candidacy& each : m_report->candidacies) {
        const QChar mark = each.wins.transform([](bool wins) { return wins ? u'✓' : u'✕'; }).value_or(u'?');
        m_answers->add({each.sentence, FontRole::Small, ColorRole::Text, 4, {}, mark});
        for (const raft::Text& denial : each.denials)
            m_answers->add({denial, FontRole::Small, ColorRole::TextMuted, 0, {}, QStringLiteral(" ")});
    }
}

// Of the current cell's entry, or else of the most telling one.
void PositionDialog::addFate()
{
    const auto current = m_model.entryAt(m_grid->currentIndex());
    if (!m_report || !isRevealed(Question::Fate)) {
        return m_answers->addQuestion(current ? QString(raft::position::questionOfFate(*current))
                                              : tr("Which entries are safe?"),
                                      isRevealed(Question::Election));
    }
    const raft::position::EntryFate* told = current ? m_report->find(*current) : nullptr;
    if (told == nullptr)
        told = m_report->mostTelling();
    if (told == nullptr || told->argument == m_report->fates) { // No entry is judged.
        m_answers->addQuestion(tr("Which entries are safe?"), true);
        return m_answers->add({m_report->fates, FontRole::BodyStrong});
    }
    m_answers->addQuestion(raft::position::questionOfFate(told->entry), true);
    m_answers->add({raft::position::titleOf(told->judgement.fate), FontRole::BodyStrong});
    m_answers->add({told->argument});
    for (const auto& [story, kind] :
         {std::pair(told->keeps, Demonstration::Kind::Keeps), {told->loses, Demonstration::Kind::Loses}}) {
        if (story.isEmpty())
            continue;
        m_answers->add({story,
                        FontRole::Small,
                        ColorRole::Text,
                        5,
                        {},
                        QChar(kind == Demonstration::Kind::Keeps ? u'✓' : u'✕')});
        m_answers->addLink(tr("Show me"), tr("Show me: %1").arg(QString(story)),
                           [this, shown = kind, entry = told->entry] { choose(shown, entry); });
    }
    if (told->judgement.fate == raft::position::Fate::Safe)
        m_answers->add({raft::position::aboutSafeAndCommitted(), FontRole::Small, ColorRole::TextMuted, 5});
    m_answers->add(
        {tr("%1 The marks are ✓ for safe, ? for open and ✕ for doomed. Click an entry to ask about it.")
             .arg(QString(m_report->fates)),
         FontRole::Small, ColorRole::TextMuted, 8});
}

void PositionDialog::refreshButtons()
{
    for (const auto& [button, applies] : m_buttons)
        button->setEnabled(applies());
}

void PositionDialog::choose(Demonstration::Kind kind, raft::position::EntryId entry)
{
    m_wanted = {m_report->position, kind, entry};
    accept();
}

} // namespace ui
