// SPDX-License-Identifier: MIT
#pragma once

#include "ui/theme/theme.h"

#include <QSizeF>

// The picture's type. It is measured while the picture is laid out, so that each label has the room that it needs.
namespace ui::picture {

QFont fontOf(FontRole role, double scale);

// Words that are wider than `maxWidth` wrap. With a `maxWidth` of 0, only line breaks end a line.
QSizeF sizeOfWords(const QString& words, FontRole role, double scale, int maxWidth = 0);

} // namespace ui::picture
