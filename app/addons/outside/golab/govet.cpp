// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/govet.h"

#include "app/addons/outside/golab/laboverlay.h"

#include <QFile>
#include <QStandardPaths>

namespace raft::outside {

namespace {

// Go starts each of its tools through this script. Vet's last argument is a JSON file that lists the package's files,
// one on each line. An old Go lists our added files there, which vet cannot open, and a new one lists our copies.
constexpr auto toolStarter = R"sh(#!/bin/sh
case $1 in */vet) ;; *) exec "$@" ;; esac
for list; do :; done
case $list in
-V=full) echo "$("$@")-raftarium"; exit ;; # This keeps our results apart from others in Go's cache.
*.cfg) ;;
*) exec "$@" ;;
esac
skip() { : >"${list%.cfg}.out"; exit; }
# Go passes this flag for its own library, if -vet names no checks. Reading that library takes seconds, and the usual
# checks know its printing functions by name. Go plans that vet gets its types that way too, so untried versions read it.
case "$2 $GOVERSION." in "-unsafeptr=false go1.1"[6-9][!0-9]* | "-unsafeptr=false go1.2"[0-7][!0-9]*) skip ;; esac
awk '
    /^\t"Dir": "/ { folder = substr($0, index($0, ": ") + 2); sub(/",$/, "/", folder) }
    /^\t"/ { isSource = /^\t"GoFiles"/ }
    /raftarium[^\/]*\.go",?$/ { next }
    sub(/^.*\/(overlay-|virtual-[0-9]+\/)[0-9]+-/, "") { $0 = folder $0 }
    /\.go",?$/ { sources += isSource }
    /^\t\]/ { sub(/,$/, "", previous) }
    { print previous; previous = $0 }
    END { print previous; exit sources ? 0 : 99 }' "$list" >"$list.own"
case $? in
0) mv "$list.own" "$list" && exec "$@" ;;
99) skip ;; # All files of this package are ours.
*) exit 1 ;;
esac
)sh";

} // namespace

Result<QString> prepareVet(const QString& folder, const QStringList& usersWords)
{
    if (usersWords.join(u' ').contains(u"-toolexec")) // Go takes only one, and vet fails without ours.
        return QStringLiteral("-vet=off");
    // Our shim uses package net, which Go 1.19 can give to vet only with a C compiler. The lab itself needs none.
    const auto lacks = [](const char* name) {
        return QStandardPaths::findExecutable(QLatin1String(name)).isEmpty();
    };
    if (lacks("awk") || (lacks("gcc") && lacks("clang")))
        return QStringLiteral("-vet=off");
    const QString script = folder + QStringLiteral("/start-tool");
    if (const Result<Ok> written = writeScratchFile(script, toolStarter); !written)
        return written.error();
    QFile::setPermissions(script, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return QStringLiteral("-toolexec=") + script;
}

} // namespace raft::outside
