// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>

#include "app/addons/import/log.h"

#include <map>
#include <set>

// The steps of readLog(), in order.
namespace raft::trace::logs {

using Lines = std::vector<Line>;
class Addresses;

// Gives hosts ids that fit into a NodeId, and that their operator can recognize.
class HostNames {
public:
    // An address that is announced before the first id is given gets no name that would fit another one too.
    void expect(const std::string& address);
    // The id is the first of `names` that fits and is free, or else the end of the last one. They default to parts of the host.
    NodeId of(const std::string& host, std::vector<std::string> names = {});
    // The file's name, or its folder's if one of the other paths has that name too.
    NodeId ofFile(const std::string& path, const std::vector<std::string>& paths);
    std::size_t size() const { return m_ids.size(); }
    void explainIn(Run& run) const;

private:
    std::vector<std::string> ownNamesOf(const std::string& address) const;

    std::set<std::string> m_addresses;
    std::map<std::string, std::set<std::string>> m_addressesByName; // all that the name would fit
    std::map<std::string, NodeId> m_ids;
    std::set<NodeId> m_taken;
};

QRegularExpression expression(const std::string& pattern);
QString searchedPart(std::string_view text);
QString withPlainSpaces(QString text); // no-break spaces and other wide or narrow ones become blanks
std::string withoutPort(const std::string& address);
Term termFrom(const QString& digits);
Meaning roleNamed(const QString& word);
bool givesRole(const Line& line);
bool isFixedFormat(std::string_view format); // It has fixed words for every election.
Error tooManyNodes(const std::string& path);
std::set<NodeId> writersOf(const Lines& lines);
bool overlapInTime(const Lines& one, const Lines& other);
bool isNamedByPort(const NodeId& node);                  // such as S5001
std::string firstOf(const std::set<std::string>& names); // "a, b, c, …"
// The word around the number that begins at this byte, such as "raft-3", or the number with its label, such as "node 3".
std::string wordsAround(std::string_view text, std::size_t number);

bool isShiviz(const Lines& lines);
Result<std::vector<Run>> readShiviz(const Lines& lines, Log& log);

void readStackTraces(Lines& lines);
// Sets `time` and `words`. Returns whether the clock is that of dslogs.
bool readTimes(Lines& lines);
void readTestLines(Lines& lines);
Term termWithRivals(const Line& line); // if it is the labs' "term 4 has 2 (>1) leaders"; otherwise 0
Result<Ok> applyPatterns(Lines& lines, const Options& options, HostNames& names);
std::string libraryOf(const std::vector<Lines>& files); // the name of its format; empty if there is none
bool isLibrary(std::string_view format);
void readLibrary(std::string_view format, Lines& lines, HostNames& names);
bool isHashicorp(const Lines& lines);
// The lines of each container or host in the joint output of Docker Compose, kubectl or syslog, if several run Raft.
std::map<std::string, Lines> splitByContainer(const Lines& lines);
void expectServers(const Lines& lines, HostNames& names);
void readHashicorp(Lines& lines, Addresses& addresses, const std::function<NodeId()>& nodeOfFile);
bool showsPreVotes(const Lines& lines);
void readPreVotes(Lines& lines);
// `remark` says that the node has lost its leadership, but may be printed later. Unless the lines before it show
// that leadership, it ended when the node last became a follower.
void dateLateStepDown(Lines& lines, Line& remark, const NodeId& node);
void readExportedLines(Lines& lines);
// Returns whether most lines name their node as people do, and not like "[Thread-11]" or "RaftNode:212".
bool readSentences(Lines& lines, Addresses& addresses, const Progress& progress);

std::vector<Run> splitRuns(std::vector<Lines> files);
void settleTimes(Run& run, bool keepsOrigin);
void settleClaims(Log& log);
// A node that steps down without an election before it has led from its first line. If it has done anything else
// since then, lines are missing, and it leads only at that moment.
void addUnseenLeaders(Run& run);
void warnOfDoubtfulNodes(Run& run);
// If a pattern has named a node om1, then the S1 that was guessed from "om1@group" in other lines is that node.
void adoptNamesOfPatterns(Run& run);
void tellGuessedNames(Run& run);
void pairMessages(Run& run);
Message messageOf(const Line& line);
std::string_view afterNode(const Line& line); // the words, without the topic and node of a dslogs line

} // namespace raft::trace::logs
