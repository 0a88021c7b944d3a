// SPDX-License-Identifier: MIT
#pragma once

#include "tests/app/window/random/step.h"

class QAbstractButton;
class QWidget;

// An answer is the text of a button or a menu entry, the name of a file, "Cancel", or "OK" for a form.
// "OK 17" first types "text17x" into the form's empty fields, and makes its choices from the seed 17.
namespace randomuser {

enum class Reply : std::uint8_t { Impossible, Canceled, Accepted, Discarded };

QString labelOf(const QAbstractButton& button);
QString randomAnswer(QWidget& dialog, QRandomGenerator& random);
Reply giveAnswer(QWidget& dialog, const QString& answer); // The dialog closes in any case.

} // namespace randomuser
