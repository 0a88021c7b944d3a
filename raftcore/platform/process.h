// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

// This process, its terminal and its signals.
namespace raft::platform {

// If whoever started us closed a standard stream, the next file would get its descriptor, and what we print with it.
void openStandardStreams();
bool isTerminal(int descriptor);
bool isPipe(int descriptor);         // or a socket
bool isInForeground(int descriptor); // of this terminal
int terminalColumns(int descriptor); // 80 if it does not tell

// Returns a descriptor that becomes readable when one of these signals arrives, or -1. Call it only once.
// A SIGHUP that is ignored, as under nohup, stays ignored.
int watchSignals(std::initializer_list<int> signalNumbers);
const char* signalName(int number); // "KILL"; null for an uncommon one

bool processExists(std::int64_t id);
// The command that starts this program once more, without arguments.
std::vector<std::string> ownCommand();
void startSession(); // It is safe between fork and exec.
// Runs the program arguments[0] in place of this one, and returns only if that fails. The list ends with null.
void execute(char** arguments);

} // namespace raft::platform
