// SPDX-License-Identifier: MIT
#include "app/window/common/backgroundwork.h"

#include <QProgressDialog>
#include <QTimer>

#include <algorithm>

namespace app {

namespace {

constexpr int whole = 1'000;
constexpr int worthADialogMs = 400;
constexpr int workLookMs = 60;

} // namespace

BackgroundWork::BackgroundWork(QWidget* window) : QObject(window), m_window(window) {}

BackgroundWork::~BackgroundWork()
{
    giveUp();
}

void BackgroundWork::giveUp()
{
    m_job.cancel(); // it asks every few thousand events
    closeDialog();
}

void BackgroundWork::showDialog(const QString& title, const QString& label)
{
    m_dialog = new QProgressDialog(label, tr("Cancel"), 0, whole, m_window);
    m_dialog->setWindowTitle(title);
    m_dialog->setWindowModality(Qt::NonModal); // a modal one would run the event loop inside setValue()
    m_dialog->setMinimumDuration(worthADialogMs);
    m_dialog->setAutoReset(false);
    connect(m_dialog, &QProgressDialog::canceled, this, [this] {
        giveUp();
        Q_EMIT cancelled();
    }, Qt::QueuedConnection);
    auto* look = new QTimer(m_dialog);
    connect(look, &QTimer::timeout, m_dialog, [this] { m_dialog->setValue(m_permille); });
    look->start(workLookMs);
    m_dialog->setValue(0); // from now on it counts the time
}

void BackgroundWork::closeDialog()
{
    if (!m_dialog)
        return;
    m_dialog->disconnect(this);
    delete m_dialog; // now: under the message box of a failure it would still show itself when its time has come
}

void BackgroundWork::begin(const QString& title, const QString& label, Work work)
{
    giveUp();
    m_permille = 0;
    showDialog(title, label);
    m_job.start([this, work = std::move(work)](const raft::Job::Context& job) -> Finish {
        Finish finish = work([&](double share) {
            m_permille = static_cast<int>(std::clamp(share, 0.0, 1.0) * (whole - 1)); // the last one comes with the result
            return !job.isCanceled();
        });
        return [this, finish = std::move(finish)] {
            closeDialog();
            if (finish)
                finish();
        };
    });
}

} // namespace app
