// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

// Only paths.cpp knows where the repository is, so that ccache can give every other unit to another clone.
namespace testclass {

// These make an absolute path from one that starts at the top of the repository, or at the build directory.
QString sourcePath(const QString& relative);
QString buildPath(const QString& relative);

} // namespace testclass
