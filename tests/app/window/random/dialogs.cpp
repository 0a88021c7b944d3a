// SPDX-License-Identifier: MIT
#include "tests/app/window/random/dialogs.h"

#include <QtWidgets>

namespace randomuser {

namespace {

QMap<QString, QAction*> entriesOf(const QMenu& menu)
{
    QMap<QString, QAction*> entries;
    for (QAction* action : menu.actions()) {
        if (action->isEnabled() && !action->isSeparator() && action->menu() == nullptr)
            entries[action->text().section(u'\t', 0, 0)] = action;
    }
    return entries;
}

void fillIn(QWidget& form, uint seed)
{
    QRandomGenerator random(seed);
    const QString text = u"text%1x"_s.arg(seed);
    for (const QPointer<QWidget>& field : [&form] { // A choice may delete other fields.
             const auto all = form.findChildren<QWidget*>();
             return QList<QPointer<QWidget>>(all.begin(), all.end());
         }()) {
        if (!field || !field->isVisible() || !field->isEnabled())
            continue;
        if (auto* line = qobject_cast<QLineEdit*>(field); line && line->text().isEmpty())
            line->insert(text);
        else if (auto* lines = qobject_cast<QPlainTextEdit*>(field); lines && !lines->isReadOnly())
            lines->setPlainText(text);
        else if (auto* box = qobject_cast<QComboBox*>(field);
                 box && box->count() > 0 && random.bounded(2) == 0)
            box->setCurrentIndex(random.bounded(box->count()));
        else if (auto* button = qobject_cast<QAbstractButton*>(field);
                 button && button->isCheckable() && random.bounded(3) == 0)
            button->click();
    }
}

Reply answerMessage(QMessageBox& box, const QString& answer)
{
    for (QAbstractButton* button : box.buttons()) {
        if (labelOf(*button) != answer || !button->isEnabled())
            continue;
        const QMessageBox::ButtonRole role = box.buttonRole(button);
        const bool isComplaint = box.buttons().size() == 1;
        button->click();
        if (role == QMessageBox::DestructiveRole)
            return Reply::Discarded;
        return role == QMessageBox::RejectRole || role == QMessageBox::NoRole || isComplaint
            ? Reply::Canceled
            : Reply::Accepted;
    }
    box.close();
    return Reply::Impossible;
}

} // namespace

QString labelOf(const QAbstractButton& button)
{
    return (button.text().isEmpty() ? button.accessibleName() : button.text())
        .remove(u'&')
        .replace(u'>', u' ')
        .simplified();
}

QString randomAnswer(QWidget& dialog, QRandomGenerator& random)
{
    QStringList choices;
    if (const auto* box = qobject_cast<QMessageBox*>(&dialog)) {
        for (const QAbstractButton* button : box->buttons())
            choices += QStringList(labelOf(*button) == u"Reopen" ? 6 : 1, labelOf(*button));
    } else if (const auto* menu = qobject_cast<QMenu*>(&dialog)) {
        choices = entriesOf(*menu).keys();
    } else if (random.bounded(8) == 0) {
        return u"Cancel"_s;
    } else if (const auto* files = qobject_cast<QFileDialog*>(&dialog)) {
        choices = files->acceptMode() == QFileDialog::AcceptSave ? QStringList{u"a"_s, u"b"_s, u"c"_s}
                                                                 : QDir().entryList(QDir::Files);
    } else {
        choices << u"OK %1"_s.arg(random.bounded(1, 1'000));
    }
    return choices.isEmpty() ? u"Cancel"_s : pick(random, choices);
}

Reply giveAnswer(QWidget& dialog, const QString& answer)
{
    if (auto* box = qobject_cast<QMessageBox*>(&dialog))
        return answerMessage(*box, answer);
    if (answer == u"Cancel" || answer.isEmpty()) {
        dialog.close();
        return answer.isEmpty() ? Reply::Impossible : Reply::Canceled;
    }
    if (const auto* menu = qobject_cast<QMenu*>(&dialog)) {
        QAction* entry = entriesOf(*menu).value(answer);
        dialog.close();
        if (entry != nullptr)
            entry->trigger();
        return entry != nullptr ? Reply::Accepted : Reply::Impossible;
    }
    if (qobject_cast<QFileDialog*>(&dialog)) {
        dialog.findChild<QLineEdit*>()->setText(QDir().absoluteFilePath(answer));
        QMetaObject::invokeMethod(&dialog, "accept");
    } else if (answer.startsWith(u"OK")) {
        if (const uint seed = answer.section(u' ', 1).toUInt())
            fillIn(dialog, seed);
        if (const auto* box = dialog.findChild<QDialogButtonBox*>()) {
            for (QAbstractButton* button : box->buttons()) {
                if (dialog.isVisible() && box->buttonRole(button) == QDialogButtonBox::AcceptRole)
                    button->click();
            }
        }
    }
    if (!dialog.isVisible())
        return Reply::Accepted;
    dialog.close();
    return Reply::Canceled;
}

} // namespace randomuser
