// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

// The names of people and exercises, as platforms, zip files and lecturers write them.
namespace raft::gradebook {

enum class Spelling : std::uint8_t { Exact, Loose }; // Loose: "Muller" and "Mueller" may be "Müller".

// Names are the same if their keys are: letters and digits, in one case. Platforms drop the rest from file names.
QString nameKey(const QString& name);
// A key for each word that the name may begin with, because the family name comes first or last.
QStringList nameKeys(const QString& name, Spelling spelling);
// Whether `other` contains a part of the name, as after a marriage or with a nickname.
bool containsPartOf(const QString& other, const QString& name);

// "Homework 1" and " Leaders" for "Homework 1: Leaders".
QStringList partsOfTitle(const QString& title);

} // namespace raft::gradebook
