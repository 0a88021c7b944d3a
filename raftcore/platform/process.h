// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

// This process, its terminal and its signals.
namespace raft::platform {

// If whoever started us closed a standard stream, the next file would get its descriptor, and what we print with it.
// On Windows, this also makes the streams carry bytes unchanged, and the console show UTF-8 and colors.
void openStandardStreams();
// Raises the limit on open files to the 1,024 of Linux, or as far as the system allows. macOS starts a program with 256.
// Returns the limit, but no more than 1,024.
std::size_t allowMoreOpenFiles();
// These return 0 or an errno, which is EPIPE if nobody reads any more. The text is UTF-8, in whole characters.
int printTo(std::FILE* stream, std::string_view text);
int flushPrinted(std::FILE* stream);

// On Windows, a program with a window has no console. This borrows that of the shell that started it, and returns false
// if nothing that is printed can be seen. Give it back soon, or closing that console ends the program.
bool borrowConsole();
void returnConsole();

bool isTerminal(int descriptor);
bool understandsEscapes(int descriptor); // It is a terminal that can show colors and erase a line.
bool isPipe(int descriptor);             // or a socket
bool isInForeground(int descriptor);     // of this terminal
int terminalColumns(int descriptor);     // 80 if it does not tell

// Calls `handler` on Ctrl+C, when the process is asked to end, when its terminal closes, and when nobody reads its
// output any more. The handler runs as a signal handler or on another thread, so it may only set an atomic flag.
void onInterrupt(void (*handler)());

// Returns a descriptor that becomes readable when one of these signals arrives, or -1. Call it only once.
// A SIGHUP that is ignored, as under nohup, stays ignored. Windows has no signals, so it always returns -1.
int watchSignals(std::initializer_list<int> signalNumbers);
int watchEndSignals();              // the same for SIGTERM, SIGINT and SIGHUP
const char* signalName(int number); // "KILL"; null for an uncommon one

bool processExists(std::int64_t id);
// The command that starts this program once more, without arguments. Windows does not have this function.
std::vector<std::string> ownCommand();
void startSession(); // It is safe between fork and exec.

} // namespace raft::platform
