// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/consensus/result.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/files/reservation.h"
#include "ui/theme/thememanager.h"

#include <QSize>
#include <QString>

#include <any>
#include <optional>

namespace app {

// How the program was started.
struct StartOptions {
    raft::cluster::LiveOptions cluster;
    bool choosesNodes = false; // else their number is the usual one, or that of the cluster that is there
    bool choosesSeed = false;
    bool mayWaitForUser = false; // no option asks for a particular run, so the tour may start it paused
    std::optional<raft::RuleSet> rules;
    raft::files::Reservation keyFile; // no export may overwrite it
    bool isLab = false;
    raft::cluster::LabOptions lab; // the same cluster in virtual time
    QString recording; // a file to open instead
    QStringList moreFiles; // to open with it
    std::any added;   // what an add-on is to run instead
    QString obstacle; // why this system cannot run that
    QString scenario;  // a name, a number or a file
    QString variant;   // of it; empty = the standard one
    QString language;
    std::optional<ui::ThemePreference> theme;
    std::optional<double> fontScale;
    QSize size;
};

// --help and --version print and exit. The error says which argument is wrong, and what was expected.
raft::Result<StartOptions> parseStartOptions(const QStringList& arguments);
void complain(const QString& text); // to standard error

} // namespace app
