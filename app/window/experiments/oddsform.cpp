// SPDX-License-Identifier: MIT
#include "app/window/experiments/oddsform.h"

#include "raftcore/analysis/narration/rules.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace app {

namespace odds = raft::odds;

namespace {

constexpr int nothingItem = 0, timeoutItem = 1, firstRuleItem = 2;

} // namespace

OddsForm::OddsForm(QWidget* parent)
    : QWidget(parent)
    , m_settingLabel(new QLabel(this))
    , m_valuesLabel(new QLabel(this))
    , m_setting(new QComboBox(this))
    , m_timeouts(new QLineEdit(this))
{
    m_setting->addItem(QString());
    m_setting->addItem(QString(), QString::fromUtf8(odds::timeoutSetting));
    for (const raft::RuleInfo& info : raft::allRules())
        m_setting->addItem(QString(), QString::fromUtf8(info.name));
    m_setting->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto* form = new QVBoxLayout(this);
    form->setContentsMargins({});
    for (QWidget* each :
         std::initializer_list<QWidget*>{m_settingLabel, m_setting, m_valuesLabel, m_timeouts})
        form->addWidget(each);
    connect(m_setting, &QComboBox::currentIndexChanged, this, &OddsForm::showValues);
    connect(m_setting, &QComboBox::activated, this, &OddsForm::runWanted);
    setIncident({});
}

void OddsForm::retranslate()
{
    m_settingLabel->setText(tr("Vary one setting"));
    m_valuesLabel->setText(tr("Timeouts to compare (ms)"));
    m_setting->setAccessibleName(m_settingLabel->text());
    m_timeouts->setAccessibleName(m_valuesLabel->text());
    m_setting->setItemText(nothingItem, tr("Nothing"));
    m_setting->setItemText(timeoutItem, tr("Election timeout"));
    int item = firstRuleItem;
    for (const raft::RuleInfo& info : raft::allRules())
        m_setting->setItemText(item++, ui::rules::title(info.rule));
}

// The dialog's default button is Cancel for as long as the earlier values are being tried.
void OddsForm::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT runWanted();
    else
        QWidget::keyPressEvent(event);
}

void OddsForm::showValues()
{
    m_valuesLabel->setVisible(m_setting->currentIndex() == timeoutItem);
    m_timeouts->setVisible(m_setting->currentIndex() == timeoutItem);
    setEnabled(m_incident != nullptr);
}

void OddsForm::setIncident(const ReadIncident& read)
{
    cancel();
    m_incident.reset();
    m_experiment.reset();
    m_problem.clear();
    m_setting->setCurrentIndex(nothingItem);
    showValues();
    if (!read)
        return;
    m_job.start([this, read](const raft::Job::Context& /*job*/) {
        return [this, found = read()] {
            if (!found) {
                m_problem = QString::fromStdString(found.error().message);
                Q_EMIT done();
                return;
            }
            m_incident = std::make_unique<odds::Incident>(*found);
            QStringList ranges;
            for (const odds::Value& value : usualTimeouts(*found))
                ranges << QString::fromStdString(value.inMilliseconds());
            m_timeouts->setText(ranges.join(u", "));
            m_timeouts->setCursorPosition(0);
            showValues();
            Q_EMIT runWanted();
        };
    });
}

void OddsForm::run(std::uint64_t trials, std::uint64_t seed)
{
    cancel();
    m_experiment.reset();
    raft::Result<std::vector<odds::Value>> values = std::vector<odds::Value>();
    if (const int item = m_setting->currentIndex(); item != nothingItem)
        values = odds::valuesFromText(m_setting->currentData().toString().toStdString(),
                                      item == timeoutItem ? m_timeouts->text().toStdString() : "on,off");
    const raft::Result<raft::Ok> sound = values ? checkValues(*m_incident, *values) : values.error();
    m_problem = sound ? QString() : QString::fromStdString(sound.error().message);
    if (!sound)
        return;
    m_experiment = std::make_shared<odds::Experiment>(*m_incident, *values, trials, seed);
    m_job.start([this, experiment = m_experiment](const raft::Job::Context& job) {
        experiment->run(static_cast<std::uint64_t>(QThread::idealThreadCount()),
                        [&job] { return job.isCanceled(); });
        return [this] { Q_EMIT done(); };
    });
}

} // namespace app
