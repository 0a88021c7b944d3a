// SPDX-License-Identifier: MIT
#include "app/window/experiments/sweepform.h"

#include "raftcore/scenario/odds/sweepwords.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace app {

namespace odds = raft::odds;

namespace {

constexpr int noOtherItem = 0, otherTimeoutItem = 1, firstRuleSetItem = 2;

} // namespace

SweepForm::SweepForm(QWidget* parent)
    : QWidget(parent)
    , m_faultLabel(new QLabel(this))
    , m_otherLabel(new QLabel(this))
    , m_timeoutLabel(new QLabel(this))
    , m_fault(new QComboBox(this))
    , m_other(new QComboBox(this))
    , m_timeout(new QLineEdit(this))
{
    m_other->addItems(QStringList(firstRuleSetItem + std::ssize(raft::allRuleSets), QString()));
    auto* form = new QVBoxLayout(this);
    form->setContentsMargins({});
    for (QWidget* each : std::initializer_list<QWidget*>{m_faultLabel, m_fault, m_otherLabel, m_other,
                                                         m_timeoutLabel, m_timeout})
        form->addWidget(each);
    for (QComboBox* box : {m_fault, m_other}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        connect(box, &QComboBox::activated, this, &SweepForm::runWanted);
    }
    connect(m_other, &QComboBox::currentIndexChanged, this, &SweepForm::showValues);
    setSetups({});
}

void SweepForm::retranslate()
{
    m_faultLabel->setText(tr("Fault to sweep"));
    m_otherLabel->setText(tr("Compare with"));
    m_timeoutLabel->setText(tr("Election timeout (ms)"));
    m_fault->setAccessibleName(m_faultLabel->text());
    m_other->setAccessibleName(m_otherLabel->text());
    m_timeout->setAccessibleName(m_timeoutLabel->text());
    m_other->setItemText(noOtherItem, tr("Nothing"));
    m_other->setItemText(otherTimeoutItem, tr("Another election timeout"));
    int item = firstRuleSetItem;
    for (const raft::RuleSet set : raft::allRuleSets)
        m_other->setItemText(item++, odds::curveName({{.ruleSet = set}}));
    item = 0;
    for (const odds::SweepSetup& setup : m_setups) {
        m_fault->setItemText(item, choiceWords(setup));
        m_fault->setItemData(item++, QString(sweptFaultWords(setup)), Qt::ToolTipRole);
    }
}

// The dialog's default button is Cancel while a sweep runs.
void SweepForm::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT runWanted();
    else
        QWidget::keyPressEvent(event);
}

void SweepForm::showValues()
{
    m_timeoutLabel->setVisible(m_other->currentIndex() == otherTimeoutItem);
    m_timeout->setVisible(m_other->currentIndex() == otherTimeoutItem);
    setEnabled(hasSetups());
}

void SweepForm::setSetups(const ReadSetups& read)
{
    cancel();
    m_setups.clear();
    m_sweep.reset();
    m_problem.clear();
    m_fault->clear();
    m_other->setCurrentIndex(noOtherItem);
    showValues();
    if (read)
        m_job.start([this, read](const raft::Job::Context& /*job*/) {
            return [this, found = read()] { take(found); };
        });
}

void SweepForm::take(raft::Result<Setups> found)
{
    if (!found) {
        m_problem = QString::fromStdString(found.error().message);
        Q_EMIT done();
        return;
    }
    m_setups = std::move(*found);
    m_fault->addItems(QStringList(std::ssize(m_setups), QString()));
    const raft::RaftTuning& tuning = m_setups.front().cluster.tuning;
    const odds::Value twice{std::pair(2 * tuning.electionTimeoutMin, 2 * tuning.electionTimeoutMax)};
    m_timeout->setText(QString::fromStdString(twice.inMilliseconds()));
    retranslate();
    showValues();
    Q_EMIT runWanted();
}

raft::Result<std::vector<odds::Value>> SweepForm::chosenValues() const
{
    const int item = m_other->currentIndex();
    if (item == noOtherItem)
        return std::vector<odds::Value>();
    if (item == otherTimeoutItem)
        return odds::valuesFromText(odds::timeoutSetting, m_timeout->text().toStdString());
    return std::vector{
        odds::Value{.ruleSet = raft::allRuleSets.at(static_cast<std::size_t>(item - firstRuleSetItem))}};
}

void SweepForm::run(odds::Sweep::Options options)
{
    cancel();
    m_sweep.reset();
    const odds::SweepSetup& setup = m_setups.at(static_cast<std::size_t>(m_fault->currentIndex()));
    const raft::Result<std::vector<odds::Value>> values = chosenValues();
    const raft::Result<raft::Ok> sound = values ? checkValues(setup.cluster, *values) : values.error();
    m_problem = sound ? QString() : QString::fromStdString(sound.error().message);
    if (!sound)
        return;
    options.values = *values;
    m_sweep = std::make_shared<odds::Sweep>(setup, options);
    m_job.start([this, running = m_sweep](const raft::Job::Context& job) {
        running->run(static_cast<std::uint64_t>(QThread::idealThreadCount()),
                     [&job] { return job.isCanceled(); });
        return [this] { Q_EMIT done(); };
    });
}

} // namespace app
