// SPDX-License-Identifier: MIT
#include "ui/dialogs/scenariosdialog.h"

#include "ui/scenarios/chapterlist.h"
#include "ui/scenarios/gallery.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/thememanager.h"

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPainterPath>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace {

QLabel* wrapped(QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    return label;
}

// A radio button does not wrap its words by itself.
QString inTwoLines(QString words)
{
    constexpr qsizetype mostInALine = 36;
    const qsizetype middle = words.size() <= mostInALine ? -1 : words.indexOf(QLatin1Char(' '), words.size() / 2);
    if (middle > 0)
        words[middle] = QLatin1Char('\n');
    return words;
}

} // namespace

// The picture of what was chosen, as wide as its column.
class ScenariosDialog::Poster : public QWidget {
public:
    Poster(const scenarios::Previews& previews, ThemeManager& themes, QWidget* parent) : QWidget(parent), m_previews(previews), m_themes(themes)
    {
        QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
    }
    void show(const QString& scenario, const QString& variant)
    {
        m_scenario = scenario;
        m_variant = variant;
        update();
    }
    int heightForWidth(int width) const override { return static_cast<int>(width * scenarios::GalleryMeasures::shape); }
    QSize sizeHint() const override { return {320, heightForWidth(320)}; }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Theme& theme = m_themes.theme();
        const QImage picture = m_previews ? m_previews(m_scenario, m_variant, size() * devicePixelRatioF()).picture : QImage();
        QPainter painter(this);
        painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
        QPainterPath shape;
        shape.addRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), theme.size(SizeRole::Radius), theme.size(SizeRole::Radius));
        painter.setClipPath(shape);
        if (picture.isNull())
            painter.fillRect(rect(), theme.color(ColorRole::Canvas));
        else
            painter.drawImage(rect(), picture);
        painter.setClipping(false);
        painter.setPen(QPen(theme.color(ColorRole::Border), 1));
        painter.drawPath(shape);
    }

private:
    const scenarios::Previews& m_previews;
    ThemeManager& m_themes;
    QString m_scenario, m_variant;
};

ScenariosDialog::ScenariosDialog(Offers offers, scenarios::Previews previews, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent), m_themes(themes), m_offers(std::move(offers)), m_previews(std::move(previews)), m_list(std::vector<scenarios::Offer>()),
      m_search(new QLineEdit(this)), m_gallery(new scenarios::Gallery(m_list, m_previews, themes, this)), m_nothing(new QLabel(this))
{
    auto* columns = new QHBoxLayout;
    columns->setSpacing(18);
    auto* left = new QVBoxLayout;
    auto* right = new QVBoxLayout;
    columns->addLayout(left, 13);
    columns->addLayout(right, 5);
    makeList(left);
    makeDetails(right);

    m_file = say(new QPushButton(this), [] { return tr("Open lesson file…"); });
    auto* folder = say(new QPushButton(this), [] { return tr("Open course folder…"); });
    m_builtIn = say(new QPushButton(this), [] { return tr("Built-in course"); });
    connect(folder, &QPushButton::clicked, this, &ScenariosDialog::folderWanted);
    connect(m_builtIn, &QPushButton::clicked, this, &ScenariosDialog::builtInWanted);
    auto* buttons = new QDialogButtonBox(this);
    m_play = say(new QPushButton(this), [] { return tr("Play"); });
    setKind(m_play, "primary");
    m_play->setDefault(true);
    buttons->addButton(m_play, QDialogButtonBox::AcceptRole);
    buttons->addButton(QDialogButtonBox::Cancel); // the last: Qt 6.4 leads the Tab key astray otherwise
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_file, &QPushButton::clicked, this, [this] {
        m_wantsFile = true;
        accept();
    });

    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->setSpacing(14);
    layout->addLayout(columns, 1);
    auto* row = new QHBoxLayout; // inside the box, Qt 6.11 would let Tab skip the buttons before the default one
    layout->addLayout(row);
    for (QWidget* button : {m_file, folder, m_builtIn})
        row->addWidget(button);
    row->addWidget(buttons, 1);
    say([this] {
        setWindowTitle(tr("Lessons"));
        showOffers();
    });
    m_search->setFocus();
    takeRoom({1280, 720}, m_themes.theme());
}

void ScenariosDialog::makeList(QVBoxLayout* column)
{
    m_search->setClearButtonEnabled(true);
    say([this] {
        m_search->setPlaceholderText(tr("Search by topic, lesson number or section"));
        m_search->setAccessibleName(tr("Search lessons"));
        m_gallery->setAccessibleName(tr("Lessons"));
        m_nothing->setText(tr("No lesson matches your search."));
    });
    m_course = wrapped(this);
    m_progress = new QLabel(this);
    setKind(m_course, "heading");
    setKind(m_progress, "muted");
    auto* head = new QHBoxLayout;
    head->addWidget(m_course, 1);
    head->addWidget(m_progress);
    column->addLayout(head);
    column->addWidget(m_search);
    auto* chapters = new scenarios::ChapterList(m_list, *m_gallery, this);
    say([chapters] { chapters->setAccessibleName(tr("Chapters")); });
    setTabOrder(m_search, chapters);
    setTabOrder(chapters, m_gallery);
    auto* row = new QHBoxLayout;
    row->addWidget(chapters, 1);
    row->addWidget(m_gallery, 3);
    column->addLayout(row, 1);
    column->addWidget(m_nothing);
    setKind(m_nothing, "muted");
    m_nothing->hide();
    m_search->installEventFilter(this);
    connect(m_search, &QLineEdit::textChanged, this, [this](const QString& words) {
        m_list.search(words);
        m_nothing->setVisible(m_list.rowCount() == 0);
        m_gallery->setCurrent(m_list.best());
        showOffer();
    });
    connect(m_gallery, &scenarios::Gallery::currentChanged, this, &ScenariosDialog::showOffer);
    connect(m_gallery, &scenarios::Gallery::activated, this, &QDialog::accept);
    connect(m_gallery, &scenarios::Gallery::typed, this, [this](const QString& words) {
        m_search->setFocus();
        m_search->insert(words);
    });
}

// From the search up and down go through what was found.
bool ScenariosDialog::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_search && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Down || key == Qt::Key_Up) {
            m_gallery->setFocus();
            return true;
        }
    }
    return SpokenDialog::eventFilter(watched, event);
}

void ScenariosDialog::makeDetails(QVBoxLayout* column)
{
    auto* body = new QWidget(this);
    auto* rows = new QVBoxLayout(body);
    rows->setContentsMargins(0, 4, 8, 0);
    rows->setSpacing(8);
    m_poster = new Poster(m_previews, m_themes, body);
    m_title = wrapped(body);
    m_facts = wrapped(body);
    m_about = wrapped(body);
    m_question = wrapped(body);
    m_variantsTitle = say(new QLabel(body), [] { return tr("Variant"); });
    setKind(m_title, "title");
    setKind(m_facts, "muted");
    setKind(m_question, "link");
    setKind(m_variantsTitle, "section");
    m_variants = new QWidget(body);
    auto* variants = new QVBoxLayout(m_variants);
    variants->setContentsMargins(0, 0, 0, 0);
    variants->setSpacing(4);
    for (QWidget* each : {static_cast<QWidget*>(m_poster), static_cast<QWidget*>(m_title), static_cast<QWidget*>(m_facts),
                          static_cast<QWidget*>(m_about), static_cast<QWidget*>(m_question)})
        rows->addWidget(each);
    rows->addSpacing(8);
    rows->addWidget(m_variantsTitle);
    rows->addWidget(m_variants);
    rows->addStretch();
    m_details = new QScrollArea(this);
    m_details->setFrameShape(QFrame::NoFrame);
    m_details->setWidgetResizable(true);
    m_details->setFocusPolicy(Qt::NoFocus); // the variants have it
    m_details->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_details->setWidget(body);
    column->addWidget(m_details);
}

// In another language: the one that was chosen stays chosen, and its variant.
void ScenariosDialog::showOffers()
{
    std::vector<scenarios::Offer> offers = m_offers();
    const auto done = std::count_if(offers.begin(), offers.end(), [](const scenarios::Offer& offer) { return offer.isDone && offer.minutes == 0; });
    m_progress->setText(tr("%1 of %2 completed").arg(done).arg(std::ranges::count(offers, 0, &scenarios::Offer::minutes)));
    m_list.setOffers(std::move(offers));
    m_gallery->setCurrent(std::max(0, m_list.rowOf(m_shown, m_isOnPath)));
    showOffer();
}

void ScenariosDialog::showCourse(const QString& title, bool isBuiltIn, const QString& resumeAt, bool isOnPath)
{
    m_course->setText(title);
    m_builtIn->setVisible(!isBuiltIn);
    m_search->clear();
    showOffers();
    m_gallery->setCurrent(std::max(0, m_list.rowOf(resumeAt, isOnPath)));
}

void ScenariosDialog::showOffer()
{
    const scenarios::Offer* offer = m_list.offerAt(m_gallery->current());
    m_details->widget()->setVisible(offer != nullptr);
    m_play->setEnabled(offer != nullptr);
    if (!offer)
        return;
    m_title->setText(offer->title);
    m_about->setText(offer->about);
    QStringList facts{offer->isExercise ? tr("Exercise") : tr("%n captions", nullptr, offer->captions)};
    if (!offer->sections.isEmpty())
        facts << tr("Raft paper %1").arg(offer->sections.join(QStringLiteral(", ")));
    if (!offer->dissertation.isEmpty())
        facts << tr("Dissertation %1").arg(offer->dissertation.join(QStringLiteral(", ")));
    if (!offer->place.isEmpty())
        facts.prepend(offer->place);
    if (offer->isDone)
        facts << tr("Completed");
    if (offer->isToRepeat)
        facts << tr("You missed a question, so play it again.");
    m_variantsTitle->setVisible(offer->variants.size() > 1);
    m_variants->setVisible(offer->variants.size() > 1);
    m_facts->setText(facts.join(QStringLiteral("  ·  ")));
    showVariants(*offer);
    showPreviews();
}

void ScenariosDialog::showPreviews()
{
    m_gallery->viewport()->update();
    const scenarios::Offer* offer = m_list.offerAt(m_gallery->current());
    if (!offer)
        return;
    m_poster->show(offer->id, m_variant);
    const QString question = m_previews ? questionOf(*offer, m_previews(offer->id, {}, {})) : offer->question;
    m_question->setText(question);
    m_question->setVisible(!question.isEmpty());
}

void ScenariosDialog::choose(const QString& variant)
{
    m_variant = variant;
    showPreviews();
}

// A choice each: the scenario as it is, and what becomes of it otherwise.
void ScenariosDialog::showVariants(const scenarios::Offer& offer)
{
    if (m_shown != offer.id)
        m_variant = offer.variants.empty() ? QString() : offer.variants.front().id;
    m_shown = offer.id;
    m_isOnPath = offer.minutes > 0;
    qDeleteAll(m_variants->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
    QWidget* before = m_gallery; // of the Tab key
    for (std::size_t i = 0; i < offer.variants.size(); ++i) {
        const scenarios::Variant& variant = offer.variants[i];
        const QString title = i == 0 ? tr("Standard", "the default variant of a lesson") : variant.title;
        auto* choice = new QRadioButton(withoutMnemonic(inTwoLines(title)), m_variants);
        choice->setAccessibleName(title);
        choice->setChecked(variant.id == m_variant);
        connect(choice, &QRadioButton::clicked, this, [this, id = variant.id] { choose(id); });
        m_variants->layout()->addWidget(choice);
        setTabOrder(before, choice);
        before = choice;
        const auto note = [&](const QString& words, const char* kind) {
            if (words.isEmpty())
                return;
            QLabel* label = wrapped(m_variants);
            label->setText(words);
            label->setIndent(static_cast<int>(m_themes.theme().scaled(26)));
            setKind(label, kind);
            m_variants->layout()->addWidget(label);
            // Only the chosen variant is described, because the rule that a variant breaks often answers the question.
            label->setVisible(choice->isChecked());
            connect(choice, &QRadioButton::toggled, label, &QWidget::setVisible);
        };
        if (i > 0)
            note(variant.about, "muted");
        if (!variant.rulesOff.isEmpty())
            note(tr("Rules off: %1").arg(variant.rulesOff.join(QStringLiteral(", "))), i == 0 ? "muted" : "fault");
    }
}

QString ScenariosDialog::scenario() const
{
    return m_wantsFile ? QString() : m_shown;
}

} // namespace ui
