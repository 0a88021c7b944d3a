// SPDX-License-Identifier: MIT
#include "ui/position/positiondialog.h"

#include "ui/accessible/textview.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace ui {

using raft::position::Demonstration;

// One question and its answer.
class PositionDialog::AnswerView : public TextView {
public:
    AnswerView(const char* name, ThemeManager& themes, QWidget* parent) : TextView(themes, parent)
    {
        setObjectName(QLatin1String(name));
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The grid gets its room first.
        setMinimumHeight(static_cast<int>(themes.theme().scaled(120)));
    }

    void begin(const QString& question, const QString& verdict)
    {
        m_shown = {{question, FontRole::Heading, ColorRole::Text, 2}, {verdict, FontRole::BodyStrong}};
        m_links.clear();
        setAccessibleName(question);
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
    // Beside the table of a repair, there is room for only one view, so it shows the answers of the hidden ones too.
    void finishBetween(const AnswerView& before, const AnswerView& after)
    {
        if (before.isHidden()) {
            m_shown.insert(m_shown.begin(), before.m_shown.begin(), before.m_shown.end());
            m_shown.insert(m_shown.end(), after.m_shown.begin(), after.m_shown.end());
            for (Line& line : std::span(m_shown).subspan(1))
                line.gap = line.font == FontRole::Heading ? 12 : line.gap;
        }
        finish();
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
};

PositionDialog::PositionDialog(const QString& text, const raft::Result<std::string>& onScreen,
                               ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
    , m_themes(themes)
    , m_text(new QPlainTextEdit(text, this))
    , m_note(new QLabel(this))
    , m_grid(new PositionGrid(m_model, themes, this))
    , m_occurrence(new AnswerView("occurrence", themes, this))
    , m_election(new AnswerView("election", themes, this))
    , m_fate(new AnswerView("fate", themes, this))
    , m_repair(new RepairView(themes, this))
    , m_offers(new QHBoxLayout)

{
    m_text->setTabChangesFocus(true);
    m_text->setFont(themes.theme().font(FontRole::Mono));
    m_text->setFixedHeight(static_cast<int>(themes.theme().scaled(54)));
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setFont(themes.theme().font(FontRole::Small));
    auto* answers = new QHBoxLayout;
    answers->addWidget(m_repair, 12);
    answers->addWidget(m_occurrence, 3);
    answers->addWidget(m_election, 4);
    answers->addWidget(m_fate, 4);
    m_offers->addWidget(m_note, 1);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(makeSources(onScreen));
    layout->addLayout(m_offers);
    layout->addWidget(m_grid);
    layout->addLayout(makeGridButtons());
    layout->addLayout(answers, 1);
    layout->addWidget(makeDialogButtons());
    connect(m_text, &QPlainTextEdit::textChanged, this, &PositionDialog::readText);
    connect(&m_model, &PositionModel::edited, this, [this] { writeText(m_model.position()); });
    connect(m_repair, &RepairView::switched, this, &PositionDialog::ask);
    connect(m_grid->selectionModel(), &QItemSelectionModel::currentChanged, this, &PositionDialog::showFate);
    connect(m_grid, &PositionGrid::pasteWanted, this, [this] {
        m_text->selectAll();
        m_text->insertPlainText(QGuiApplication::clipboard()->text());
    });
    connect(m_grid, &PositionGrid::undoWanted, m_text, &QPlainTextEdit::undo);
    connect(m_grid, &PositionGrid::redoWanted, m_text, &QPlainTextEdit::redo);
    takeRoom({1000, 800}, themes.theme());
    say([this] {
        setWindowTitle(tr("New from logs"));
        m_text->setAccessibleName(tr("Logs as text"));
        m_grid->setAccessibleName(tr("Logs"));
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

QLayout* PositionDialog::makeGridButtons()
{
    auto* row = new FlowLayout(nullptr, m_themes.theme().pixels(SizeRole::GapTiny));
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
    return row;
}

QWidget* PositionDialog::makeDialogButtons()
{
    auto* box = new QDialogButtonBox(QDialogButtonBox::Close, this);
    box->button(QDialogButtonBox::Close)->setAutoDefault(false);
    connect(box, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (const bool skips : {false, true}) {
        QPushButton* button = say(box->addButton(QString(), QDialogButtonBox::ActionRole),
                                  [skips] { return skips ? tr("Skip to its end") : tr("Play the run"); });
        button->setAutoDefault(false);
        if (!skips)
            m_playRun = button;
        connect(button, &QPushButton::clicked, this, [this, skips] {
            m_skipsToEnd = skips;
            choose(Demonstration::Kind::History);
        });
        m_buttons.emplace_back(button, [this] { return m_report && m_report->occurrence.plan; });
    }
    m_playRepair =
        say(box->addButton(QString(), QDialogButtonBox::ActionRole), [] { return tr("Play the repair"); });
    m_playRepair->setAutoDefault(false);
    m_playRepair->hide();
    setKind(m_playRepair, "primary");
    connect(m_playRepair, &QPushButton::clicked, this, [this] {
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

void PositionDialog::showAnswers()
{
    m_model.setReport(m_report);
    const bool hasLeader = m_report && m_report->repairs;
    if (hasLeader)
        m_repair->setRepairs(*m_report->repairs);
    m_repair->setVisible(hasLeader);
    m_occurrence->setHidden(hasLeader);
    m_election->setHidden(hasLeader);
    m_playRepair->setVisible(hasLeader && m_report->hasRepair());
    setKind(m_playRun, m_playRepair->isHidden() ? "primary" : "");
    m_occurrence->begin(raft::position::questionOfOccurrence(), m_report ? m_report->occurrence.verdict : "");
    m_election->begin(raft::position::questionOfElection(), m_report ? m_report->winners : "");
    if (m_report) {
        m_occurrence->add({m_report->occurrence.reason});
        m_election->add({m_report->order, FontRole::Small, ColorRole::TextMuted});
        for (const raft::position::Candidacy& each : m_report->candidacies) {
            m_election->add({each.sentence,
                             FontRole::Small,
                             ColorRole::Text,
                             5,
                             {},
                             QChar(!each.wins       ? u'?'
                                       : *each.wins ? u'✓'
                                                    : u'✕')});
            for (const raft::Text& denial : each.denials)
                m_election->add({denial, FontRole::Small, ColorRole::TextMuted, 1, {}, QStringLiteral(" ")});
        }
    }
    m_occurrence->finish();
    m_election->finish();
    showFate();
}

// Of the current cell's entry, or else of the most telling one.
void PositionDialog::showFate()
{
    refreshButtons();
    const auto current = m_model.entryAt(m_grid->currentIndex());
    const raft::position::EntryFate* told = m_report && current ? m_report->find(*current) : nullptr;
    if (told == nullptr && m_report)
        told = m_report->mostTelling();
    if (told == nullptr || told->argument == m_report->fates) { // No entry is judged.
        m_fate->begin(tr("What becomes of an entry?"), m_report ? m_report->fates : "");
        return m_fate->finishBetween(*m_occurrence, *m_election);
    }
    m_fate->begin(raft::position::questionOfFate(told->entry), raft::position::titleOf(told->judgement.fate));
    m_fate->add({told->argument});
    for (const auto& [story, kind] :
         {std::pair(told->keeps, Demonstration::Kind::Keeps), {told->loses, Demonstration::Kind::Loses}}) {
        if (story.isEmpty())
            continue;
        m_fate->add({story,
                     FontRole::Small,
                     ColorRole::Text,
                     5,
                     {},
                     QChar(kind == Demonstration::Kind::Keeps ? u'✓' : u'✕')});
        m_fate->addLink(tr("Show me"), tr("Show me: %1").arg(QString(story)),
                        [this, shown = kind, entry = told->entry] { choose(shown, entry); });
    }
    if (told->judgement.fate == raft::position::Fate::Safe)
        m_fate->add({raft::position::aboutSafeAndCommitted(), FontRole::Small, ColorRole::TextMuted, 5});
    m_fate->add(
        {tr("%1 The marks are ✓ for safe, ? for open and ✕ for doomed. Click an entry to ask about it.")
             .arg(QString(m_report->fates)),
         FontRole::Small, ColorRole::TextMuted, 8});
    m_fate->finishBetween(*m_occurrence, *m_election);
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

#include "moc_positiondialog.cpp" // NOLINT(bugprone-suspicious-include)
