// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>
#include <string_view>

// Everything that the programs print goes through here, so no text from a file or an argument can control
// the terminal: control characters other than tabs and line breaks are replaced. No line break is added.
namespace app::console {

void print(const QString& text);
void printStyled(const QString& text, const QString& style); // SGR parameters such as "1;31"; empty = plain
void printJson(std::string_view json); // escapes control characters, so the values do not change
void printError(const QString& text);

// The status line is the last line of a terminal on standard error. Printing erases it, and so does an empty text.
bool hasStatusLine();
void showStatus(const QString& text);

// Replaces line breaks with blanks, so that a title or a name cannot pass for a line of the program's own.
QString oneLine(QString text);

// Prints to standard error from now on, because standard output carries a file.
void leaveStandardOutput();
// Until it is called with an empty function, all that is printed goes to `show`, because there is no console.
void showElsewhere(std::function<void(const QString&)> show);
void flushEachLine();
bool isTerminal();  // whether print() goes to a terminal
bool showsColors(); // and to one that has colors
int outputError();  // the errno with which printing failed, or 0

} // namespace app::console
