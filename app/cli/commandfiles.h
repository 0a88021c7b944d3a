// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/filekind.h"
#include "app/support/usage.h"
#include "raftcore/files/reservation.h"

#include <QString>

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

class QCommandLineParser;

namespace cli {

// Every command with an output file has this option.
app::Option forceOption();
bool isForced(const QCommandLineParser& line);

// A name that a command chooses itself never replaces a file: "found-3.json", or else "found-3-2.json" and so on.
QString unusedName(const QString& stem, const QString& suffix);

// A file that an output would replace.
struct ExistingFile {
    std::string path;
    FileKind kind = FileKind::Other;
    bool hasInputSuffix = false; // its name ends like that of an input, as after "-o *.log"
};

// The files that a command reads and writes. Its inputs are protected for as long as this object exists.
class CommandFiles {
public:
    explicit CommandFiles(bool force) : m_force(force) { }

    void addInput(const std::string& path);
    void protectInput(const std::string& path);    // for one that the command can do without
    void protectScenario(const std::string& path); // other JSON files do not look like one
    void addProgram(const QStringList& command);
    void addCluster(const QString& directory);
    // Saved runs, submissions, scenarios, courses and translations are somebody's work, so an output replaces one
    // only if it is of the kind that the command `writes` there.
    void addOutput(const std::optional<std::string>& path, FileKind writes = FileKind::Other);
    // In "-o *.log", the shell makes the first input the output. The test says which files the command reads.
    void recognizeInputs(std::function<bool(const ExistingFile&)> looksLikeInput);

    // Call this before any work. It reports the first problem and returns the exit code: 2 if an output would
    // destroy a protected file, 3 if an input cannot be read or an output cannot be written, otherwise 0.
    // If an output goes to standard output, the command's own text goes to standard error.
    int check(bool printsJson = false);

private:
    struct Output {
        std::string path;
        FileKind kind = FileKind::Other;
    };
    raft::Result<raft::Ok> checkConflicts(bool printsJson) const;
    QString whyProtected(const Output& output) const; // empty if the existing file may be replaced

    bool m_force;
    std::vector<std::string> m_required;
    std::set<QString> m_inputSuffixes;
    std::vector<raft::files::Reservation> m_reservations;
    std::vector<Output> m_outputs;
    std::function<bool(const ExistingFile&)> m_looksLikeInput;
    bool m_createsDirectory = false; // an output may be inside it, and cannot be tried yet
};

int reportFileProblem(const raft::Error& error, int code); // Prints the error, and returns the exit code.

} // namespace cli
