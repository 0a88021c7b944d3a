// SPDX-License-Identifier: MIT
#include "ui/dialogs/newclusterdialog.h"

#include "raftcore/analysis/narration/datacenterwords.h"
#include "ui/dialogs/clusterlayouts.h"
#include "ui/dialogs/datacentersdialog.h"
#include "ui/dialogs/formarea.h"
#include "ui/dialogs/limitsdialog.h"
#include "ui/dialogs/rulesdialog.h"
#include "ui/rules/rulesetbox.h"
#include "ui/rules/rulesets.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QRandomGenerator>
#include <QRegularExpressionValidator>
#include <QScreen>
#include <QSpinBox>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace {

AmountBox* timeBox(int leastMs, int mostMs, QWidget* parent)
{
    return new AmountBox(AmountBox::Unit::Milliseconds, leastMs, mostMs, parent);
}

} // namespace

NewClusterDialog::NewClusterDialog(const raft::cluster::LiveOptions& former, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent), m_former(former), m_themes(themes), m_live(new QRadioButton(this)), m_lab(new QRadioButton(this)),
      m_kindRemark(new QStackedWidget(this)), m_nodes(new QSpinBox(this)), m_preset(new QComboBox(this)), m_centersNow(new QLabel(this)),
      m_electionMin(timeBox(1, 60'000, this)), m_electionMax(timeBox(1, 60'000, this)), m_heartbeat(timeBox(1, 30'000, this)), m_delay(timeBox(0, 10'000, this)),
      m_jitter(timeBox(0, 10'000, this)), m_diskLatency(timeBox(0, 10'000, this)), m_ruleSet(new RuleSetBox(this)), m_rules(new QPushButton(this)),
      m_limitsNow(new QLabel(this)), m_limits(new QPushButton(this)), m_seed(new QLineEdit(QStringLiteral("1"), this)),
      m_dice(new QPushButton(this)), m_keep(new QCheckBox(this)), m_byHand(new QCheckBox(this)),
      m_directory(new QLineEdit(this)), m_choose(new QPushButton(this)), m_seedRow(new QWidget(this)), m_diskRow(new QWidget(this)),
      m_lastName(new QStackedWidget(this)), m_lastField(new QStackedWidget(this)),
      m_remark(new QLabel(this)), m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this))
{
    m_nodes->setRange(1, 50);
    m_nodes->setValue(static_cast<int>(former.nodes));
    m_preset->addItems(QStringList(std::ssize(clusterLayouts())));
    m_centersNow->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    showTimes();
    showLayout();
    m_directory->setText(former.directory);
    m_byHand->setChecked(former.electionsByHand);
    m_keep->setChecked(!former.directory.isEmpty());
    m_remark->setWordWrap(true);
    m_remark->setMinimumHeight(fontMetrics().lineSpacing() * 2);

    m_live->setChecked(true);
    m_seed->setObjectName(QStringLiteral("seed"));
    m_seed->setValidator(new QRegularExpressionValidator(QRegularExpression(QStringLiteral("\\d{0,16}")), m_seed));
    m_dice->setIcon(themedIcon(QStringLiteral("dice"), themes.theme()));

    auto* content = new QWidget;
    auto* form = new QFormLayout(content);
    form->setContentsMargins(0, 0, 0, 0);
    fillForm(form);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(new FormArea(content, this), 1);
    layout->addWidget(m_remark);
    layout->addWidget(m_buttons);
    m_buttons->button(QDialogButtonBox::Ok)->setProperty("kind", QStringLiteral("primary"));

    connectAll();
    say([this] { speak(); });
    takeRoom();
    resize(std::clamp(static_cast<int>(themes.theme().scaled(500)), width(), std::max(width(), screen()->availableSize().width() * 9 / 10)), height());
}

void NewClusterDialog::fillForm(QFormLayout* form)
{
    auto* election = new QHBoxLayout;
    election->addWidget(m_electionMin);
    election->addWidget(say(new QLabel(this), [] { return tr("to", "from … to …"); }));
    election->addWidget(m_electionMax);
    auto* rules = new QHBoxLayout;
    rules->addWidget(m_ruleSet, 1);
    rules->addWidget(m_rules);
    auto* limits = new QHBoxLayout;
    limits->addWidget(m_limitsNow, 1);
    limits->addWidget(m_limits);
    auto* where = new QHBoxLayout(m_diskRow);
    where->setContentsMargins(0, 0, 0, 0);
    where->addWidget(m_directory, 1);
    where->addWidget(m_choose);
    auto* kind = new QHBoxLayout;
    kind->addWidget(m_live);
    kind->addWidget(m_lab);
    kind->addStretch(1);
    auto* seed = new QHBoxLayout(m_seedRow);
    seed->setContentsMargins(0, 0, 0, 0);
    seed->addWidget(m_seed, 1);
    seed->addWidget(m_dice);
    form->addRow(say(new QLabel(this), [] { return tr("Mode"); }), kind);
    form->addRow(QString(), m_kindRemark);
    form->addRow(say(new QLabel(this), [] { return tr("Nodes"); }), m_nodes);
    form->addRow(say(new QLabel(this), [] { return tr("Layout"); }), m_preset);
    auto* centers = new QHBoxLayout;
    QPushButton* edit = say(new QPushButton(this), [] { return tr("Choose…"); });
    say([edit] { edit->setAccessibleName(tr("Data centers")); });
    connect(edit, &QPushButton::clicked, this, &NewClusterDialog::chooseDataCenters);
    centers->addWidget(m_centersNow, 1);
    centers->addWidget(edit);
    form->addRow(say(new QLabel(this), [] { return tr("Data centers"); }), centers);
    setTabOrder(m_preset, edit);
    form->addRow(say(new QLabel(this), [] { return tr("Election timeout"); }), election);
    form->addRow(QString(), m_byHand);
    form->addRow(say(new QLabel(this), [] { return tr("Heartbeat interval"); }), m_heartbeat);
    form->addRow(say(new QLabel(this), [] { return tr("Link delay"); }), m_delay);
    form->addRow(say(new QLabel(this), [] { return tr("Jitter ±"); }), m_jitter);
    form->addRow(say(new QLabel(this), [] { return tr("Disk latency"); }), m_diskLatency);
    form->addRow(say(new QLabel(this), [] { return tr("Rules"); }), rules);
    form->addRow(say(new QLabel(this), [] { return tr("Limits"); }), limits);
    for (QLabel* remark : {say(new QLabel(this), [] { return tr("Virtual time and simulated disks, at any speed. The same seed gives the same run."); }),
                           say(new QLabel(this), [] { return tr("Real UDP sockets, real disks and the system clock."); })}) {
        remark->setWordWrap(true);
        remark->setAlignment(Qt::AlignTop | Qt::AlignLeading);
        setKind(remark, "muted");
        m_kindRemark->addWidget(remark);
    }
    // One place for both kinds: what a form hides before it is shown stays without height.
    m_lastName->addWidget(say(new QLabel(this), [] { return tr("Seed"); }));
    m_lastName->addWidget(m_keep);
    m_lastField->addWidget(m_seedRow);
    m_lastField->addWidget(m_diskRow);
    form->addRow(m_lastName, m_lastField);
}

void NewClusterDialog::connectAll()
{
    connect(m_lab, &QRadioButton::toggled, this, &NewClusterDialog::check);
    connect(m_seed, &QLineEdit::textChanged, this, &NewClusterDialog::check);
    connect(m_dice, &QPushButton::clicked, this, [this] { m_seed->setText(QString::number(QRandomGenerator::global()->bounded(1, 100'000))); });
    connect(m_preset, &QComboBox::activated, this, [this] {
        chosenLayout()->applyTo(m_former);
        showTimes();
        showChosen();
    });
    connect(m_nodes, &QSpinBox::valueChanged, this, &NewClusterDialog::showChosen);
    for (AmountBox* box : {m_electionMin, m_electionMax, m_heartbeat, m_delay, m_jitter, m_diskLatency})
        connect(box, &AmountBox::valueChanged, this, &NewClusterDialog::check);
    connect(m_ruleSet, &RuleSetBox::chosen, this, [this](raft::RuleSet set) {
        m_former.rules = raft::rulesOf(set);
        showChosen();
    });
    connect(m_rules, &QPushButton::clicked, this, &NewClusterDialog::chooseRules);
    connect(m_limits, &QPushButton::clicked, this, &NewClusterDialog::chooseLimits);
    connect(m_keep, &QCheckBox::toggled, this, &NewClusterDialog::check);
    connect(m_directory, &QLineEdit::textChanged, this, &NewClusterDialog::check);
    connect(m_choose, &QPushButton::clicked, this, &NewClusterDialog::chooseDirectory);
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void NewClusterDialog::proposeLab(std::uint64_t seed)
{
    m_seed->setText(QString::number(seed));
    m_lab->setChecked(true);
}

bool NewClusterDialog::isLab() const
{
    return m_lab->isChecked();
}

void NewClusterDialog::speak()
{
    setWindowTitle(tr("New cluster"));
    for (int row = 0; const ClusterLayout& each : clusterLayouts())
        m_preset->setItemText(row++, tr(each.title));
    m_preset->setPlaceholderText(tr("Custom"));
    m_live->setText(tr("Live"));
    m_lab->setText(tr("Lab"));
    m_seed->setAccessibleName(tr("Seed"));
    m_dice->setToolTip(tr("Pick a random seed"));
    m_dice->setAccessibleName(m_dice->toolTip());
    m_byHand->setText(tr("Elections by hand"));
    m_keep->setText(tr("Store disks in"));
    m_choose->setText(tr("Choose…"));
    m_rules->setText(tr("Choose…"));
    m_rules->setAccessibleName(tr("Choose individual rules"));
    m_limits->setText(tr("Choose…"));
    m_limits->setAccessibleName(tr("Choose limits for flow control and snapshots"));
    showChosen();
    m_buttons->button(QDialogButtonBox::Ok)->setText(tr("Start"));
    m_nodes->setAccessibleName(tr("Nodes"));
    m_preset->setAccessibleName(tr("Layout"));
    m_electionMin->setAccessibleName(tr("Minimum election timeout"));
    m_electionMax->setAccessibleName(tr("Maximum election timeout"));
    m_heartbeat->setAccessibleName(tr("Heartbeat interval"));
    m_delay->setAccessibleName(tr("Link delay"));
    m_jitter->setAccessibleName(tr("Jitter ±"));
    m_diskLatency->setAccessibleName(tr("Disk latency"));
    m_directory->setAccessibleName(tr("Directory for the disks"));
    check();
}

const ClusterLayout* NewClusterDialog::chosenLayout() const
{
    return m_preset->currentIndex() >= 0 ? &clusterLayouts()[static_cast<std::size_t>(m_preset->currentIndex())] : nullptr;
}

double NewClusterDialog::leastSpeed() const
{
    return chosenLayout() ? chosenLayout()->speed : 0;
}

void NewClusterDialog::showTimes()
{
    for (const auto& [box, time] : {std::pair(m_electionMin, m_former.electionTimeoutMin), {m_electionMax, m_former.electionTimeoutMax},
                                    {m_heartbeat, m_former.heartbeatInterval}, {m_delay, m_former.delay}, {m_jitter, m_former.jitter},
                                    {m_diskLatency, m_former.diskLatency}}) {
        const QSignalBlocker quiet(box); // Half of a layout may be invalid, and a disabled Start loses the focus.
        box->setTime(time);
    }
}

void NewClusterDialog::showLayout()
{
    m_preset->setCurrentIndex(-1);
    const auto found = std::ranges::find_if(clusterLayouts(), [own = options()](const ClusterLayout& each) { return each.describes(own); });
    if (found != clusterLayouts().end())
        m_preset->setCurrentIndex(static_cast<int>(found - clusterLayouts().begin()));
}

void NewClusterDialog::chooseDataCenters()
{
    const raft::cluster::LiveOptions now = options();
    DataCentersDialog dialog(raft::cluster::numberedNodes(now.nodes), now.dataCenters, now.delay, m_themes, this);
    if (dialog.exec() != QDialog::Accepted)
        return;
    m_former.dataCenters = dialog.dataCenters();
    showLayout();
    showChosen();
}

QString NewClusterDialog::problem() const
{
    if (m_electionMax->value() < m_electionMin->value())
        return tr("The maximum election timeout must not be less than the minimum.");
    if (m_heartbeat->value() >= m_electionMin->value())
        return tr("The heartbeat interval must be shorter than the minimum election timeout.");
    bool isNumber = false;
    const std::uint64_t seed = m_seed->text().toULongLong(&isNumber);
    if (isLab() && (!isNumber || seed >= raft::Term::limit)) // recordings hold no larger number
        return tr("The seed must be a whole number up to 9007199254740991.");
    if (!isLab() && m_keep->isChecked() && m_directory->text().trimmed().isEmpty())
        return tr("Choose a directory for the disks, or clear “Store disks in”.");
    return {};
}

// What cannot be is an error; what goes badly is only told: a person may want to see it.
void NewClusterDialog::check()
{
    m_directory->setEnabled(m_keep->isChecked());
    for (QStackedWidget* ofKind : {m_kindRemark, m_lastName, m_lastField})
        ofKind->setCurrentIndex(isLab() ? 0 : 1);
    m_lastName->setMinimumWidth(m_keep->sizeHint().width()); // the form would otherwise squeeze it
    const QString wrong = problem();
    QString remark = wrong;
    if (remark.isEmpty() && m_heartbeat->time() + 2 * (options().dataCenters.longestDelay(m_delay->time()) + m_jitter->time()) >= m_electionMin->time())
        remark = tr("The link delay is long for this election timeout. The cluster stays safe, but it may struggle to keep a leader.");
    else if (remark.isEmpty() && m_electionMax->value() == m_electionMin->value())
        remark = tr("With a fixed election timeout, nodes time out together, so split votes are likely.");
    else if (remark.isEmpty() && m_nodes->value() % 2 == 0)
        remark = tr("A cluster with an even number of nodes tolerates no more failures than a cluster with one node fewer.");
    else if (remark.isEmpty() && !isLab() && m_keep->isChecked())
        remark = tr("If the directory contains a cluster, that cluster is reopened with its own nodes, settings and data.");
    m_remark->setText(remark);
    QPalette palette = m_remark->palette();
    palette.setColor(QPalette::WindowText, m_themes.theme().color(wrong.isEmpty() ? ColorRole::TextMuted : ColorRole::Fault));
    m_remark->setPalette(palette);
    m_buttons->button(QDialogButtonBox::Ok)->setEnabled(wrong.isEmpty());
}

void NewClusterDialog::chooseDirectory()
{
    const QString path = QFileDialog::getExistingDirectory(this, tr("Directory for the disks"), m_directory->text());
    if (path.isEmpty())
        return;
    m_keep->setChecked(true);
    m_directory->setText(QDir::toNativeSeparators(path));
}

void NewClusterDialog::chooseRules()
{
    RulesDialog dialog(m_former.rules, m_themes, this);
    if (dialog.exec() == QDialog::Accepted)
        m_former.rules = dialog.rules();
    showChosen();
}

void NewClusterDialog::chooseLimits()
{
    LimitsDialog dialog(m_former, m_themes, this);
    if (dialog.exec() == QDialog::Accepted)
        static_cast<raft::RaftTuning&>(m_former) = dialog.tuning();
    showChosen();
}

void NewClusterDialog::showChosen()
{
    m_ruleSet->setRuleSet(raft::nearestRuleSet(m_former.rules), !raft::ruleSetOf(m_former.rules));
    raft::RaftTuning limits = m_former; // the timers have fields of their own
    const raft::RaftTuning usual;
    limits.electionTimeoutMin = usual.electionTimeoutMin;
    limits.electionTimeoutMax = usual.electionTimeoutMax;
    limits.heartbeatInterval = usual.heartbeatInterval;
    m_limitsNow->setText(limits == usual ? tr("Defaults") : tr("Custom"));
    const raft::trace::DataCenters centers = options().dataCenters;
    QStringList sizes;
    for (const raft::trace::DataCenter& center : centers.all)
        sizes << QString::number(center.nodes.size());
    m_centersNow->setText(centers.isEmpty() ? tr("None", "no data centers")
                                            : tr("%1, up to %2 apart", "2+2+1, a delay").arg(sizes.join(u'+'), text::duration(centers.longestDelay({}))));
    m_centersNow->setToolTip(scene::wordsOf(centers));
    check();
}

raft::cluster::LiveOptions NewClusterDialog::options() const
{
    raft::cluster::LiveOptions options = m_former;
    options.nodes = static_cast<std::size_t>(m_nodes->value());
    if (const ClusterLayout* chosen = chosenLayout()) // Its data centers follow the number of nodes.
        chosen->applyTo(options);
    options.dataCenters.keepOnly(raft::cluster::numberedNodes(options.nodes));
    options.electionTimeoutMin = m_electionMin->time();
    options.electionTimeoutMax = m_electionMax->time();
    options.heartbeatInterval = m_heartbeat->time();
    options.delay = m_delay->time();
    options.jitter = m_jitter->time();
    options.diskLatency = m_diskLatency->time();
    options.directory = m_keep->isChecked() ? m_directory->text().trimmed() : QString();
    options.startPaused = false;
    options.electionsByHand = m_byHand->isChecked();
    options.seed = 0;
    return options;
}

raft::cluster::LabOptions NewClusterDialog::labOptions() const
{
    const raft::cluster::LiveOptions live = options();
    raft::cluster::LabOptions lab;
    static_cast<raft::RaftTuning&>(lab) = live;
    lab.nodes = live.nodes;
    lab.firstElectionAfter = {};
    lab.delay = live.delay;
    lab.jitter = live.jitter;
    lab.diskLatency = live.diskLatency;
    lab.electionsByHand = live.electionsByHand;
    lab.dataCenters = live.dataCenters;
    lab.rules = live.rules;
    lab.seed = m_seed->text().toULongLong();
    return lab;
}

} // namespace ui
