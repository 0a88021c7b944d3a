// SPDX-License-Identifier: MIT
#include "app/addons/import/window/logpreview.h"

#include "app/addons/import/patterns.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>
#include <QGroupBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QTableView>
#include <QTreeWidget>

namespace app {

namespace {

QLabel* wrappingLabel(const char* name)
{
    auto* label = new QLabel;
    label->setObjectName(QLatin1String(name));
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

} // namespace

class LogPreview::LineModel : public QAbstractTableModel {
public:
    enum Filter : std::uint8_t { All, Elections, Understood, NotUnderstood };
    using QAbstractTableModel::QAbstractTableModel;

    void show(std::shared_ptr<const logs::Log> log, const logs::Run* run, int filter)
    {
        beginResetModel();
        m_log = std::move(log);
        m_rows.clear();
        for (std::size_t i = 0; run && i < run->lines.size(); ++i) {
            const logs::Line& line = run->lines[i];
            if (filter == All
                || (filter == Elections ? line.meaning == logs::Meaning::Leader
                                        : line.isUnderstood() == (filter == Understood)))
                m_rows.push_back(&line);
        }
        endResetModel();
    }
    const logs::Line& lineAt(const QModelIndex& cell) const
    {
        return *m_rows[static_cast<std::size_t>(cell.row())];
    }

    int rowCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    int columnCount(const QModelIndex& /*parent*/) const override { return 3; }
    QVariant headerData(int section, Qt::Orientation /*orientation*/, int role) const override
    {
        if (role != Qt::DisplayRole)
            return {};
        return section == 0 ? LogPreview::tr("Line")
            : section == 1  ? LogPreview::tr("Read as")
                            : LogPreview::tr("Text");
    }
    QVariant data(const QModelIndex& cell, int role) const override
    {
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
            return {};
        const logs::Line& line = lineAt(cell);
        if (cell.column() > 0)
            return QString::fromStdString(cell.column() == 1 ? logs::meaningText(line)
                                                             : line.text.substr(0, 500))
                .simplified();
        const QString file =
            QFileInfo(QString::fromStdString(m_log->files[line.source.file])).fileName() + u':';
        return QString((m_log->files.size() > 1 ? file : QString()) + QString::number(line.source.line));
    }

private:
    std::shared_ptr<const logs::Log> m_log;
    std::vector<const logs::Line*> m_rows;
};

LogPreview::LogPreview(const QStringList& paths, QWidget* parent)
    : QDialog(parent)
    , m_summary(wrappingLabel("summary"))
    , m_progress(new QProgressBar)
    , m_runs(new QTreeWidget)
    , m_warning(wrappingLabel("warning"))
    , m_filter(new QComboBox)
    , m_lines(new QTableView)
    , m_model(new LineModel(this))
{
    for (const QString& path : paths)
        m_paths.push_back(path.toStdString());
    setObjectName(QStringLiteral("logPreview"));
    setWindowTitle(tr("Open log"));
    buildTables();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Open | QDialogButtonBox::Cancel);
    m_open = buttons->button(QDialogButtonBox::Open);
    m_open->setObjectName(QStringLiteral("open"));
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_runs, &QTreeWidget::itemDoubleClicked, m_open, &QPushButton::click);

    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_summary);
    layout->addWidget(m_progress);
    layout->addWidget(m_runs, 2);
    layout->addWidget(m_warning);
    layout->addWidget(m_filter, 0, Qt::AlignLeft);
    layout->addWidget(m_lines, 4);
    layout->addWidget(buildPatterns());
    layout->addWidget(buttons);
    m_open->setDefault(true);
    m_warning->hide();
    resize(940, 660);
    read();
}

LogPreview::~LogPreview()
{
    m_runs->disconnect(this);
}

void LogPreview::buildTables()
{
    const int digit = fontMetrics().horizontalAdvance(u'0');
    m_runs->setAccessibleName(tr("Runs"));
    m_runs->setRootIsDecorated(false);
    m_runs->setHeaderLabels({tr("Run"), tr("Name"), tr("Result"), tr("Nodes"), tr("Leaders (terms)")});
    m_runs->header()->setMaximumSectionSize(60 * digit);
    m_runs->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_runs->header()->setSectionResizeMode(4, QHeaderView::Stretch);
    connect(m_runs, &QTreeWidget::currentItemChanged, this, &LogPreview::showRun);

    m_filter->setAccessibleName(tr("Lines to show"));
    m_filter->addItems(
        {tr("All lines"), tr("New leaders"), tr("Lines understood"), tr("Lines not understood")});
    connect(m_filter, &QComboBox::currentIndexChanged, this, &LogPreview::showRun);

    m_lines->setAccessibleName(tr("Lines"));
    m_lines->setModel(m_model);
    m_lines->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_lines->setSelectionMode(QAbstractItemView::SingleSelection);
    m_lines->setTabKeyNavigation(false);
    m_lines->setShowGrid(false);
    m_lines->setWordWrap(false);
    m_lines->verticalHeader()->hide();
    m_lines->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 4);
    m_lines->horizontalHeader()->setStretchLastSection(true);
    m_lines->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft);
    m_lines->setColumnWidth(1, 34 * digit);
    connect(m_lines, &QTableView::doubleClicked, this, [this](const QModelIndex& cell) {
        m_pattern->setText(QString::fromStdString(m_model->lineAt(cell).words).left(200));
        m_pattern->setFocus();
    });
}

QWidget* LogPreview::buildPatterns()
{
    auto* box = new QGroupBox(tr("Patterns"));
    m_advice = wrappingLabel("advice");
    m_advice->setText(tr("To explain a line, double-click it, and replace the parts that vary with {node}, "
                         "{term}, {peer} or *."));
    m_meaning = new QComboBox;
    m_meaning->setAccessibleName(tr("Meaning"));
    const std::pair<const char*, QString> meanings[] = {
        {"leader", tr("Becomes leader")},
        {"candidate", tr("Becomes a candidate")},
        {"follower", tr("Becomes a follower")},
        {"term", tr("Is in a term")},
        {"vote", tr("Votes for a peer")},
        {"send", tr("Sends to a peer")},
        {"receive", tr("Receives from a peer")},
        {"up", tr("Starts")},
        {"down", tr("Stops")},
        {"run", tr("A run begins")},
        {"ignore", tr("Ignore the line")},
    };
    for (const auto& [name, label] : meanings)
        m_meaning->addItem(label, QString::fromLatin1(name));
    m_pattern = new QLineEdit;
    m_pattern->setAccessibleName(tr("Pattern"));
    m_pattern->setPlaceholderText(QStringLiteral("{node} takes the crown in round {term}"));
    m_patterns = new QListWidget;
    m_patterns->setAccessibleName(tr("Patterns"));
    m_patterns->setFixedHeight(4 * fontMetrics().height());
    if (const auto saved = logs::loadPatterns(logs::savedPatternsPath())) {
        for (const std::string& pattern : *saved)
            m_patterns->addItem(QString::fromStdString(pattern));
    } else {
        m_advice->setText(QString::fromStdString(saved.error().message));
    }

    auto* grid = new QGridLayout(box);
    grid->addWidget(m_meaning, 1, 0);
    grid->addWidget(m_pattern, 1, 1);
    const auto button = [grid](const QString& label, const char* name) {
        auto* made = new QPushButton(label);
        made->setObjectName(QLatin1String(name));
        made->setAutoDefault(false);
        made->setEnabled(false);
        grid->addWidget(made, 1, grid->columnCount());
        return made;
    };
    auto* add = button(tr("&Add"), "add");
    auto* remove = button(tr("&Remove"), "remove");
    m_save = button(tr("&Save patterns"), "save");
    grid->addWidget(m_advice, 0, 0, 1, -1);
    grid->addWidget(m_patterns, 2, 0, 1, -1);

    connect(m_pattern, &QLineEdit::textChanged, this, [this, add](const QString& text) {
        add->setEnabled(!text.isEmpty());
        add->setDefault(!text.isEmpty());
        m_open->setDefault(text.isEmpty());
    });
    connect(add, &QPushButton::clicked, this, &LogPreview::addPattern);
    connect(m_patterns, &QListWidget::currentRowChanged, remove,
            [remove](int row) { remove->setEnabled(row >= 0); });
    connect(remove, &QPushButton::clicked, this, [this] {
        delete m_patterns->currentItem();
        m_save->setEnabled(true);
        read();
    });
    connect(m_save, &QPushButton::clicked, this, [this] {
        const auto saved = logs::savePatterns(logs::savedPatternsPath(), patterns());
        m_save->setEnabled(!saved);
        m_advice->setText(
            saved ? tr("Saved in %1 for later imports.")
                        .arg(QDir::toNativeSeparators(QString::fromStdString(logs::savedPatternsPath())))
                  : QString::fromStdString(saved.error().message));
    });
    return box;
}

std::vector<std::string> LogPreview::patterns() const
{
    std::vector<std::string> all;
    all.reserve(static_cast<std::size_t>(m_patterns->count()));
    for (int row = 0; row < m_patterns->count(); ++row)
        all.push_back(m_patterns->item(row)->text().toStdString());
    return all;
}

void LogPreview::addPattern()
{
    const QString pattern =
        m_meaning->currentData().toString() + QStringLiteral(": ") + m_pattern->text().trimmed();
    const auto valid = logs::checkPattern(pattern.toStdString());
    m_advice->setText(valid ? tr("The pattern applies to this log. Save it to use it for other logs too.")
                            : QString::fromStdString(valid.error().message));
    if (!valid)
        return;
    m_patterns->insertItem(0, pattern);
    m_pattern->clear();
    m_save->setEnabled(true);
    read();
}

void LogPreview::read()
{
    m_open->setEnabled(false);
    m_patterns->setVisible(m_patterns->count() > 0);
    m_summary->setText(tr("Reading…"));
    m_progress->setValue(0);
    m_progress->show();
    m_reader.start([this, used = patterns()](const raft::Job::Context& job) {
        int shown = 0;
        const auto progress = [&](double share) {
            if (const int percent = static_cast<int>(share * 100); std::exchange(shown, percent) != percent)
                job.post([this, percent] { m_progress->setValue(percent); });
            return !job.isCanceled();
        };
        auto found = logs::readLog(m_paths, {{}, used, progress});
        const auto outcome = std::make_shared<logs::Log>(found ? std::move(*found) : logs::Log());
        if (!found)
            outcome->problem = found.error();
        return [this, outcome] { showLog(outcome); };
    });
}

void LogPreview::showLog(std::shared_ptr<const logs::Log> log)
{
    const int row = m_log && m_log->runs.size() == log->runs.size() ? m_runs->currentIndex().row() : 0;
    m_runs->clear();
    m_log = std::move(log);
    QList<QTreeWidgetItem*> items;
    for (const logs::Run& each : m_log->runs) {
        items << new QTreeWidgetItem(
            {QString::number(each.number), QString::fromStdString(logs::titleText(each)),
             QString::fromStdString(logs::resultText(each)), QString::number(each.nodes.size()),
             QString::fromStdString(logs::leadersText(each, 12))});
        QFont weighted = font();
        weighted.setBold(each.result == logs::TestResult::Failed);
        items.back()->setFont(2, weighted);
    }
    m_runs->addTopLevelItems(items);
    m_runs->setCurrentItem(items.value(row));
    m_progress->hide();
    m_summary->setText(
        QString::fromStdString(m_log->problem ? m_log->problem->message : logs::summaryText(*m_log)));
    showRun();
}

const logs::Run* LogPreview::run() const
{
    const int row = m_runs->currentIndex().row();
    return row < 0 ? nullptr : &m_log->runs[static_cast<std::size_t>(row)];
}

void LogPreview::showRun()
{
    const logs::Run* chosen = run();
    m_model->show(m_log, chosen, m_filter->currentIndex());
    QStringList warnings;
    for (std::size_t i = 0; chosen && i < chosen->warnings.size(); ++i)
        warnings << QString::fromStdString(chosen->warnings[i]);
    m_warning->setText(warnings.join(u'\n'));
    m_warning->setVisible(!m_warning->text().isEmpty());
    m_open->setEnabled(chosen && !m_log->problem && m_progress->isHidden());
}

} // namespace app
