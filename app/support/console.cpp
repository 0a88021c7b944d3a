// SPDX-License-Identifier: MIT
#include "app/support/console.h"

#include "raftcore/files/terminaltext.h"
#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/process.h"

#include <cerrno>
#include <cstdio>
#include <mutex>

namespace app::console {

namespace platform = raft::platform;

namespace {

std::FILE* destination = stdout;
int firstError = 0;
std::mutex screen;
bool showsStatus = false;
bool flushesLines = false; // Windows has no line buffering.
std::function<void(const QString&)> elsewhere;

int descriptor()
{
    return destination == stdout ? platform::standardOutput : platform::standardError;
}

void noteError(int error)
{
    if (firstError == 0)
        firstError = error;
}

void eraseStatus()
{
    if (showsStatus)
        platform::printTo(stderr, "\r\x1b[K");
    showsStatus = false;
}

void put(std::string_view bytes)
{
    if (elsewhere)
        return elsewhere(QString::fromStdString(std::string(bytes)));
    const std::lock_guard lock(screen);
    if (showsStatus && isTerminal())
        eraseStatus();
    noteError(platform::printTo(destination, bytes));
    if (flushesLines && bytes.contains('\n'))
        noteError(platform::flushPrinted(destination));
}

} // namespace

void print(const QString& text)
{
    put(raft::files::printable(text.toStdString()));
}

void printStyled(const QString& text, const QString& style)
{
    if (style.isEmpty())
        return print(text);
    put("\x1b[" + style.toStdString() + 'm' + raft::files::printable(text.toStdString()) + "\x1b[0m");
}

void printJson(std::string_view json)
{
    put(raft::files::printableJson(json));
}

void printError(const QString& text)
{
    if (elsewhere)
        return print(text);
    const std::lock_guard lock(screen);
    eraseStatus();
    platform::printTo(stderr, raft::files::printable(text.toStdString()));
}

bool hasStatusLine()
{
    // The reader of a pipe, such as less or grep, may write to the same terminal.
    return platform::understandsEscapes(platform::standardError)
        && !platform::isPipe(platform::standardOutput);
}

void showStatus(const QString& text)
{
    const std::lock_guard lock(screen);
    eraseStatus();
    if (text.isEmpty() || !platform::isInForeground(platform::standardError))
        return;
    const int columns = platform::terminalColumns(platform::standardError);
    platform::printTo(stderr, raft::files::printable(oneLine(text).left(columns - 1).toStdString()));
    showsStatus = true;
}

QString oneLine(QString text)
{
    return text.replace(QLatin1Char('\n'), QLatin1Char(' ')).replace(QLatin1Char('\r'), QLatin1Char(' '));
}

void leaveStandardOutput()
{
    destination = stderr;
}

void showElsewhere(std::function<void(const QString&)> show)
{
    elsewhere = std::move(show);
}

void flushEachLine()
{
    const std::lock_guard lock(screen);
    flushesLines = true;
}

bool isTerminal()
{
    return platform::isTerminal(descriptor());
}

bool showsColors()
{
    return platform::understandsEscapes(descriptor());
}

int outputError()
{
    noteError(platform::flushPrinted(destination));
    return firstError == EPIPE ? 0 : firstError; // a reader such as head has all that it wants
}

} // namespace app::console
