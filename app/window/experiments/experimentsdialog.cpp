// SPDX-License-Identifier: MIT
#include "app/window/experiments/experimentsdialog.h"

#include "app/window/common/filedialogs.h"
#include "app/window/experiments/experimentwords.h"
#include "app/window/experiments/oddspane.h"
#include "app/window/experiments/sweeppane.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/odds/oddswords.h"
#include "raftcore/scenario/odds/sweepwords.h"
#include "raftcore/scenario/soak/experimentfile.h"
#include "ui/charts/curvespane.h"
#include "ui/export/outputdevice.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QElapsedTimer>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPixmap>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpressionValidator>
#include <QSpinBox>
#include <QTableWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace app {

namespace soak = raft::soak;

namespace {

constexpr int progressMs = 100;
constexpr int mostRuns = 100'000;
constexpr int incidentItem = 0, sweepItem = 1, firstExampleItem = 2;
enum TableColumn { Name, Median, Worst, Mean, Missing, Columns };

Qt::Alignment alignmentOf(int column)
{
    return Qt::AlignVCenter | (column == Name ? Qt::AlignLeft : Qt::AlignRight);
}

} // namespace

ExperimentsDialog::ExperimentsDialog(ui::ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent), m_themes(themes), m_which(new QComboBox(this)), m_about(new QLabel(this)), m_count(new QLabel(this)),
      m_form(new OddsForm(this)), m_sweepForm(new SweepForm(this)), m_runs(new QSpinBox(this)), m_seedLine(new QLineEdit(QStringLiteral("1"), this)), m_run(new QPushButton(this)), m_open(new QPushButton(this)),
      m_save(new QPushButton(this)), m_picture(new QPushButton(this)), m_progress(new QProgressBar(this)), m_table(new QTableWidget(0, Columns, this)),
      m_pane(new ui::CurvesPane(themes, this)), m_odds(new OddsPane(themes, this)), m_sweepPane(new SweepPane(themes, this))
{
    m_which->addItems(QStringList(firstExampleItem, QString()));
    for (const soak::Experiment& each : soak::experiments())
        m_which->addItem(QString(), QString::fromUtf8(each.name));
    m_which->setCurrentIndex(firstExampleItem);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(16);
    columns->addLayout(makeControls());
    columns->addWidget(m_pane, 1);
    columns->addWidget(m_odds, 1);
    columns->addWidget(m_sweepPane, 1);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(16, 14, 16, 14);
    rows->setSpacing(12);
    rows->addLayout(columns, 1);
    makeButtons(rows);

    connect(m_which, &QComboBox::currentIndexChanged, this, [this] {
        const std::uint64_t usual = isOfSweep() ? raft::odds::usualSweepRuns : raft::odds::usualTrials;
        m_runs->setValue(static_cast<int>(isOfExample() ? chosen().trials : usual));
        showChosen();
    });
    connect(m_form, &OddsForm::runWanted, this, &ExperimentsDialog::run);
    connect(m_form, &OddsForm::done, this, [this] { finish(true); });
    connect(m_sweepForm, &SweepForm::runWanted, this, &ExperimentsDialog::run);
    connect(m_sweepForm, &SweepForm::done, this, [this] { finish(true); });
    connect(m_run, &QPushButton::clicked, this, [this] { isRunning() ? cancel() : run(); });
    connect(&m_runner, &ExperimentRunner::done, this, [this] { finish(true); });
    connect(&m_look, &QTimer::timeout, this, [this] {
        QElapsedTimer took;
        took.start();
        showNumbers();
        showProgress();
        constexpr int share = 5; // of the time, at most: very many numbers are looked at less often
        m_look.start(std::max(progressMs, share * static_cast<int>(took.elapsed())));
    });
    connect(m_table, &QTableWidget::itemSelectionChanged, this, [this] {
        const auto selected = m_table->selectionModel()->selectedRows();
        m_pane->setChosen(selected.isEmpty() ? QString() : m_table->item(selected.first().row(), Name)->text());
    });
    connect(m_pane, &ui::CurvesPane::chosen, this, [this](const QString& curve) {
        const QSignalBlocker quiet(m_table);
        m_table->clearSelection();
        for (int row = 0; row < m_table->rowCount(); ++row) {
            if (m_table->item(row, Name)->text() == curve)
                m_table->selectRow(row);
        }
    });
    say([this] {
        setWindowTitle(tr("Experiments"));
        m_which->setItemText(incidentItem, tr("Was that luck?"));
        m_which->setItemText(sweepItem, tr("How much can it take?"));
        for (int i = firstExampleItem; i < m_which->count(); ++i)
            m_which->setItemText(i, tr("Example: %1").arg(wordsOf(soak::experiments()[static_cast<std::size_t>(i - firstExampleItem)]).title));
        m_form->retranslate();
        m_sweepForm->retranslate();
        m_sweepPane->showMessage({}); // This names its chart, also while it is hidden.
        m_which->setAccessibleName(tr("Experiment"));
        m_runs->setAccessibleName(tr("Runs per group"));
        m_seedLine->setAccessibleName(tr("Seed"));
        m_progress->setAccessibleName(tr("Progress"));
        m_table->setAccessibleName(tr("Statistics"));
        showChosen();
    });
    takeRoom({1'040, 660}, m_themes.theme());
}

ExperimentsDialog::~ExperimentsDialog()
{
    m_runner.cancel();
}

QVBoxLayout* ExperimentsDialog::makeControls()
{
    const ui::Theme& theme = m_themes.theme();
    m_about->setWordWrap(true);
    m_about->setTextFormat(Qt::PlainText);
    ui::setKind(m_about, "muted");
    ui::setKind(m_count, "caption");
    ui::setKind(m_run, "primary");
    m_runs->setRange(1, mostRuns);
    m_runs->setGroupSeparatorShown(true);
    m_runs->setValue(static_cast<int>(chosen().trials));
    m_seedLine->setValidator(new QRegularExpressionValidator(QRegularExpression(QStringLiteral("\\d{1,15}")), m_seedLine));
    m_progress->setTextVisible(false);
    setUpGroupTable(*m_table);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->horizontalHeader()->setSectionResizeMode(Name, QHeaderView::ResizeToContents);

    auto* form = new QFormLayout;
    form->addRow(say(new QLabel(this), [] { return tr("Runs per group"); }), m_runs);
    form->addRow(say(new QLabel(this), [] { return tr("Seed"); }), m_seedLine);
    auto* column = new QVBoxLayout;
    column->setSpacing(10);
    const int wide = static_cast<int>(theme.scaled(360));
    auto* about = new QWidget;
    (new QVBoxLayout(about))->addWidget(m_about);
    about->layout()->setContentsMargins({});
    auto* area = new ui::FittingArea(about, this);
    for (QWidget* each : std::initializer_list<QWidget*>{m_which, area, m_form, m_sweepForm, m_table})
        each->setFixedWidth(wide);
    column->addWidget(m_which);
    column->addWidget(area);
    column->addWidget(m_form);
    column->addWidget(m_sweepForm);
    column->addLayout(form);
    column->addWidget(m_run);
    column->addWidget(m_progress);
    column->addWidget(m_count);
    column->addWidget(m_table, 1);
    column->addStretch();
    return column;
}

void ExperimentsDialog::makeButtons(QVBoxLayout* rows)
{
    auto* buttons = new QDialogButtonBox(this);
    say(m_open, [] { return tr("Open results…"); });
    say(m_save, [] { return tr("Save results…"); });
    say(m_picture, [] { return tr("Save picture…"); });
    for (QPushButton* each : {m_open, m_save, m_picture}) {
        each->setAutoDefault(false);
        buttons->addButton(each, QDialogButtonBox::ResetRole); // on the other side
    }
    buttons->addButton(QDialogButtonBox::Close); // the last: Qt 6.4 leads the Tab key astray otherwise
    m_run->setDefault(true);
    connect(m_open, &QPushButton::clicked, this, &ExperimentsDialog::askOpen);
    connect(m_save, &QPushButton::clicked, this, &ExperimentsDialog::askSave);
    connect(m_picture, &QPushButton::clicked, this, &ExperimentsDialog::askPicture);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    rows->addWidget(buttons);
}

// ------------------------------------------------------------ which

bool ExperimentsDialog::isOfIncident() const
{
    return m_which->currentIndex() == incidentItem;
}

bool ExperimentsDialog::isOfSweep() const
{
    return m_which->currentIndex() == sweepItem;
}

bool ExperimentsDialog::isOfExample() const
{
    return m_which->currentIndex() >= firstExampleItem;
}

QString ExperimentsDialog::fileName() const
{
    if (isOfSweep())
        return QStringLiteral("sweep");
    return isOfIncident() ? QStringLiteral("outages") : QString::fromUtf8(chosen().name);
}

const soak::Experiment& ExperimentsDialog::chosen() const
{
    return soak::experiments()[static_cast<std::size_t>(std::max(0, m_which->currentIndex() - firstExampleItem))];
}

void ExperimentsDialog::choose(const std::string& experiment)
{
    m_which->setCurrentIndex(m_which->findData(QString::fromStdString(experiment)));
}

void ExperimentsDialog::chooseIncident()
{
    if (!isOfIncident())
        cancel();
    m_which->setCurrentIndex(incidentItem);
}

void ExperimentsDialog::repeat(const OddsForm::ReadIncident& read)
{
    chooseIncident();
    m_form->setIncident(read);
    showChosen();
}

void ExperimentsDialog::forgetIncident()
{
    m_form->setIncident({});
    if (isOfIncident())
        finish(false);
}

void ExperimentsDialog::chooseSweep()
{
    if (!isOfSweep())
        cancel();
    m_which->setCurrentIndex(sweepItem);
}

void ExperimentsDialog::sweep(const SweepForm::ReadSetups& read)
{
    chooseSweep();
    m_sweepForm->setSetups(read);
    showChosen();
}

void ExperimentsDialog::forgetSweep()
{
    m_sweepForm->setSetups({});
    if (isOfSweep())
        finish(false);
}

void ExperimentsDialog::showChosen()
{
    for (QWidget* each : std::initializer_list<QWidget*>{m_table, m_pane})
        each->setVisible(isOfExample());
    for (QWidget* each : std::initializer_list<QWidget*>{m_sweepForm, m_sweepPane})
        each->setVisible(isOfSweep());
    for (QWidget* each : std::initializer_list<QWidget*>{m_form, m_odds})
        each->setVisible(isOfIncident());
    const ExperimentWords words = wordsOf(chosen());
    m_about->setText(words.about);
    m_table->setHorizontalHeaderLabels({words.group, tr("Median"), words.worst, tr("Mean"), tr("Timed out")});
    for (int column = 0; column < Columns; ++column)
        m_table->horizontalHeaderItem(column)->setTextAlignment(alignmentOf(column));
    m_table->horizontalHeaderItem(Missing)->setToolTip(tr("Runs that reached the time limit without a result. They count as the largest values."));
    showNumbers();
    showProgress();
}

// ------------------------------------------------------------ runs

void ExperimentsDialog::run()
{
    const soak::Experiment& experiment = chosen();
    m_seed = m_seedLine->text().toULongLong();
    m_trials = static_cast<std::uint64_t>(m_runs->value());
    if (isOfExample()) {
        m_results.erase(std::string(experiment.name));
        m_runner.begin({&experiment, m_seed, m_trials, ExperimentRunner::usualJobs()});
    } else if (isOfSweep() && m_sweepForm->hasSetups()) {
        m_sweepForm->run({.deadline = m_deadline, .runs = m_trials, .seed = m_seed});
    } else if (isOfSweep()) {
        Q_EMIT sweepWanted();
    } else if (m_form->incident() != nullptr) {
        m_odds->showMessage({});
        m_form->run(m_trials, m_seed);
    } else {
        Q_EMIT incidentWanted();
    }
    isRunning() ? m_look.start(progressMs) : m_look.stop();
    showNumbers();
    showProgress();
}

void ExperimentsDialog::cancel()
{
    if (!isRunning())
        return;
    m_runner.cancel();
    m_form->cancel();
    m_sweepForm->cancel();
    finish(false);
}

void ExperimentsDialog::finish(bool isWhole)
{
    m_look.stop();
    const QString each = tr("%Ln run(s) each", nullptr, static_cast<int>(m_trials));
    const QString from = isWhole ? tr("%1, seed %2", "1,000 runs each").arg(each).arg(m_seed)
                                 : tr("%1, seed %2, canceled", "1,000 runs each").arg(each).arg(m_seed);
    if (isOfExample())
        m_results[std::string(chosen().name)] = {m_runner.soFar(), from};
    showNumbers();
    showProgress();
}

void ExperimentsDialog::reject()
{
    cancel();
    QDialog::reject();
}

void ExperimentsDialog::showProgress()
{
    const bool runs = isRunning();
    constexpr int steps = 1'000;
    m_progress->setRange(0, steps);
    auto all = static_cast<double>(m_trials * chosen().groups().size());
    double share = m_runner.share();
    if (isOfIncident()) {
        all = m_form->experiment() ? static_cast<double>(m_form->experiment()->total()) : 0;
        share = 0;
        for (const raft::odds::Group& group : m_odds->groups())
            share += static_cast<double>(group.trials.size()) / all;
    } else if (isOfSweep()) {
        const auto progress = m_sweepForm->sweep() ? m_sweepForm->sweep()->progress() : raft::odds::Sweep::Progress();
        all = static_cast<double>(progress.expected);
        share = static_cast<double>(progress.done) / std::max(1.0, all);
    }
    m_progress->setValue(runs ? static_cast<int>(share * steps) : 0);
    m_progress->setVisible(runs);
    m_count->setVisible(isOfExample() ? runs : all > 0);
    const QLocale locale;
    m_count->setText(tr("%1 of %2 runs").arg(locale.toString(share * all, 'f', 0), locale.toString(all, 'f', 0)));
    m_run->setText(runs ? tr("Cancel") : tr("Run"));
    for (QWidget* each : {static_cast<QWidget*>(m_which), static_cast<QWidget*>(m_runs), static_cast<QWidget*>(m_seedLine), static_cast<QWidget*>(m_open)})
        each->setEnabled(!runs);
}

// ------------------------------------------------------------ numbers

void ExperimentsDialog::showOdds()
{
    const raft::odds::Incident* incident = m_form->incident();
    m_about->setText(incident != nullptr ? QString(ownOutageWords(*incident) + "\n\n" + setupWords(*incident))
                                         : tr("Repeats the incident behind an outage of your run, with other random numbers."));
    if (m_form->experiment())
        m_odds->showResults(m_form->experiment());
    else if (!m_form->problem().isEmpty())
        m_odds->showMessage(m_form->problem());
    else
        m_odds->showMessage(isRunning() ? tr("Reading your run…") : tr("Cause an outage, for example by killing the leader. Then press Run."));
    m_save->setEnabled(!m_odds->groups().empty() && !isRunning());
    m_picture->setEnabled(!m_odds->groups().empty());
}

void ExperimentsDialog::showSweep()
{
    const std::shared_ptr<const raft::odds::Sweep> shown = m_sweepForm->sweep();
    m_about->setText(shown ? QString(setupWords(*shown)) : tr("Plays your cluster and its load with one fault at many strengths, and finds the limit."));
    if (shown)
        m_sweepPane->showResults(shown);
    else if (!m_sweepForm->problem().isEmpty())
        m_sweepPane->showMessage(m_sweepForm->problem());
    else
        m_sweepPane->showMessage(isRunning() ? tr("Reading your run…") : tr("Add a fault, for example packet loss. Then press Run."));
    m_save->setEnabled(!m_sweepPane->curves().empty() && !isRunning());
    m_picture->setEnabled(!m_sweepPane->curves().empty());
}

void ExperimentsDialog::showNumbers()
{
    if (isOfSweep())
        return showSweep();
    if (isOfIncident())
        return showOdds();
    const auto found = m_results.find(chosen().name);
    const bool isThere = isRunning() || found != m_results.end();
    const std::vector<soak::Group> groups = isRunning() ? m_runner.soFar() : isThere ? found->second.groups : std::vector<soak::Group>();
    const QString remark = isRunning() ? tr("Partial results, seed %1").arg(m_seed) : isThere ? found->second.from : QString();
    m_pane->setHeading(wordsOf(chosen()).title, remark);
    if (groups.empty()) {
        m_pane->setEmptyText(isRunning() ? tr("Waiting for the first results…")
                                         : tr("No results yet. Press Run, or open a table written by “raftarium-cli experiment”."));
    } else {
        m_pane->setEmptyText({});
        m_pane->setCharts(curvesOf(chosen(), groups));
    }
    fillTable(groups);
    m_save->setEnabled(!groups.empty() && !isRunning());
    m_picture->setEnabled(!groups.empty());
}

void ExperimentsDialog::fillTable(const std::vector<soak::Group>& groups)
{
    const bool mostIsWorst = wordsOf(chosen()).mostIsWorst;
    m_table->setRowCount(static_cast<int>(groups.size()));
    bool anyMissing = false;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        const soak::Group& group = groups[static_cast<std::size_t>(row)];
        const soak::Spread spread = soak::spreadOf(group);
        anyMissing = anyMissing || spread.missing > 0;
        const QStringList texts{groupWords(chosen(), group.name), inTable(spread.median), inTable(mostIsWorst ? spread.most : spread.least),
                                inTable(spread.mean), inTable(static_cast<double>(spread.missing))};
        for (int column = 0; column < Columns; ++column) {
            if (!m_table->item(row, column)) {
                auto* item = new QTableWidgetItem;
                item->setTextAlignment(alignmentOf(column));
                m_table->setItem(row, column, item);
            }
            if (m_table->item(row, column)->text() != texts[column])
                m_table->item(row, column)->setText(texts[column]);
        }
    }
    m_table->setColumnHidden(Missing, !anyMissing);
}

// ------------------------------------------------------------ files

void ExperimentsDialog::complain(const QString& title, const QString& words)
{
    QMessageBox::warning(this, title, words);
}

bool ExperimentsDialog::openNumbers(const QString& path)
{
    const QString title = tr("The results could not be opened");
    const auto text = raft::files::readText(path.toStdString(), raft::files::limit::experimentBytes);
    if (!text) {
        complain(title, QString::fromStdString(text.error().message));
        return false;
    }
    auto measured = soak::fromCsv(*text);
    if (!measured && QString::fromStdString(*text).contains(u"outage_ms", Qt::CaseInsensitive)) {
        complain(title, tr("This table lists repetitions, but it does not hold their run. Open that run, and ask “Was that luck?” again."));
        return false;
    }
    if (!measured && QString::fromStdString(*text).contains(u"on_time", Qt::CaseInsensitive)) {
        complain(title, tr("This table lists a sweep, but it does not hold its run. Open that run, and ask “How much can it take?” again."));
        return false;
    }
    if (!measured) {
        complain(title, tr("%1, %2", "a file, what is wrong in which line").arg(path, QString::fromStdString(measured.error().message)));
        return false;
    }
    const std::string name(measured->experiment->name);
    m_results[name] = {std::move(measured->groups), tr("From %1").arg(QFileInfo(path).fileName())};
    choose(name);
    showNumbers();
    return true;
}

std::optional<std::string> ExperimentsDialog::shownCsv() const
{
    if (isOfSweep() && !m_sweepPane->curves().empty())
        return toCsv(m_sweepPane->curves(), m_sweepForm->sweep()->setup().strength);
    if (isOfIncident() && !m_odds->groups().empty())
        return toCsv(m_odds->groups());
    if (const auto found = m_results.find(chosen().name); isOfExample() && found != m_results.end())
        return soak::toCsv(chosen(), found->second.groups);
    return std::nullopt;
}

bool ExperimentsDialog::saveNumbers(const QString& path)
{
    const std::optional<std::string> table = shownCsv();
    if (!table)
        return false;
    const auto saved = raft::files::writeFile(path.toStdString(), *table);
    if (!saved)
        complain(tr("The results were not saved"), QString::fromStdString(saved.error().message));
    return bool(saved);
}

bool ExperimentsDialog::savePicture(const QString& path)
{
    constexpr double ratio = 2; // for print and beamers
    QWidget* pane = isOfIncident() ? static_cast<QWidget*>(m_odds) : m_pane;
    if (isOfSweep())
        pane = m_sweepPane;
    QPixmap picture((QSizeF(pane->size()) * ratio).toSize());
    picture.setDevicePixelRatio(ratio);
    picture.fill(m_themes.theme().color(ui::ColorRole::Surface));
    pane->render(&picture);
    const auto saved = ui::exports::saveThroughDevice(path, [&](QIODevice& file) -> raft::Result<raft::Ok> {
        if (!picture.save(&file, "PNG"))
            return raft::Error{tr("There is not enough memory for this picture.").toStdString()};
        return raft::Ok{};
    });
    if (!saved)
        complain(tr("The picture was not saved"), QString::fromStdString(saved.error().message));
    return bool(saved);
}

void ExperimentsDialog::askOpen()
{
    const QString path = askOpenPath(this, tr("Open results"), tr("Tables (*.csv);;All files (*)"));
    if (!path.isEmpty())
        openNumbers(path);
}

void ExperimentsDialog::askSave()
{
    const QString path = askSavePath(this, tr("Save results"), fileName() + QStringLiteral(".csv"), tr("Tables (*.csv)"), {QStringLiteral(".csv")});
    if (!path.isEmpty())
        saveNumbers(path);
}

void ExperimentsDialog::askPicture()
{
    const QString path = askSavePath(this, tr("Save picture"), fileName() + QStringLiteral(".png"), tr("Pictures (*.png)"), {QStringLiteral(".png")});
    if (!path.isEmpty())
        savePicture(path);
}

} // namespace app
