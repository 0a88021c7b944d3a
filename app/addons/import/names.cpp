// SPDX-License-Identifier: MIT
// What the nodes of a log are called, and which words those names come from.
#include "app/addons/import/reading.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"

#include <QDir>

namespace raft::trace::logs {

namespace {

// The last whole words of a name that have at most `size` bytes, since the hosts of a cluster differ at their end.
std::string endOf(const std::string& name, std::size_t size)
{
    if (name.size() <= size)
        return name;
    const std::size_t joint = name.find_first_of("-_.:", name.size() - size - 1);
    const bool leavesWord = joint != std::string::npos && name.size() - joint > size / 2;
    return name.substr(leavesWord ? joint + 1 : name.size() - size);
}

// "vault-1.vault.svc:8201" becomes vault-1. Servers that share that name get their domains too, or their ports if they
// are on the same host.
std::vector<std::string> namesOf(const std::string& address, bool sharesHost)
{
    static const auto hasDomain = expression(R"(^((?!\d+\.)[\w-]+)\.([\w-]+)[\w.-]*(:\d+)?$)");
    const std::string host = withoutPort(address);
    const auto parts = hasDomain.match(QString::fromStdString(address));
    if (host.starts_with('[') && host.ends_with(']') && !sharesHost)
        return {address, host, host.substr(1, host.size() - 2)};
    if (!parts.hasMatch())
        return {address, host, host.size() > NodeId::maxSize && !sharesHost ? host : address};
    const std::string name = parts.captured(1).toStdString(), domain = parts.captured(2).toStdString();
    if (sharesHost)
        return {address, name + parts.captured(3).toStdString()};
    if (name.size() > NodeId::maxSize)
        return {name};
    return {address, host, name, name + '.' + domain, domain, name};
}

// Of "db.eu.example.org" and "db.us.example.org", this leaves "db.eu" and "db.us".
std::string withoutCommonEnd(const std::string& address, const std::set<std::string>& all)
{
    std::string host = withoutPort(address);
    for (std::size_t joint = 0; (joint = host.find_first_of("-_.", joint + 1)) != std::string::npos;) {
        const auto endsAlike = [end = host.substr(joint)](const std::string& other) {
            return withoutPort(other).ends_with(end);
        };
        if (std::ranges::all_of(all, endsAlike))
            return host.substr(0, joint);
    }
    return host;
}

} // namespace

std::string withoutPort(const std::string& address)
{
    return address.substr(0, address.rfind(':'));
}

void HostNames::expect(const std::string& address)
{
    if (m_addresses.size() > files::limit::recordingNodes || !m_addresses.insert(address).second)
        return;
    m_addressesByName[withoutPort(address)].insert(address);
    const std::vector<std::string> names = namesOf(address, false);
    for (const std::string& name : names)
        m_addressesByName[name].insert(address);
    m_addressesByName[endOf(names.back(), NodeId::maxSize)].insert(address);
}

// The last name always stays, because of() numbers it if nothing else tells two servers apart.
std::vector<std::string> HostNames::ownNamesOf(const std::string& address) const
{
    const auto isShared = [this](const std::string& name) {
        const auto found = m_addressesByName.find(name);
        return found != m_addressesByName.end() && found->second.size() > 1;
    };
    const bool sharesHost = isShared(withoutPort(address));
    std::vector<std::string> names = namesOf(address, sharesHost);
    names.erase(std::remove_if(names.begin(), names.end() - 1, isShared), names.end() - 1);
    if (const std::string last = endOf(names.back(), NodeId::maxSize); !sharesHost && isShared(last))
        names.back() = withoutCommonEnd(address, m_addressesByName.at(last));
    return names;
}

NodeId HostNames::of(const std::string& host, std::vector<std::string> names)
{
    if (const auto known = m_ids.find(host); known != m_ids.end())
        return known->second;
    if (size() > files::limit::recordingNodes)
        return {};
    if (names.empty()) {
        expect(host);
        names = ownNamesOf(host);
    }
    const std::string last = NodeId::parse(endOf(names.back(), NodeId::maxSize)) ? names.back() : "host";
    names.push_back(endOf(last, NodeId::maxSize));
    for (std::size_t i = 0, copy = 1;; ++i) {
        if (i == names.size()) {
            const std::string number = "~" + std::to_string(++copy);
            names.push_back(endOf(last, NodeId::maxSize - number.size()) + number);
        }
        if (const auto id = NodeId::parse(names[i]); id && m_taken.insert(*id).second)
            return m_ids[host] = *id;
    }
}

NodeId HostNames::ofFile(const std::string& path, const std::vector<std::string>& paths)
{
    const auto fileOf = [](const std::string& each) { return QFileInfo(QString::fromStdString(each)); };
    const QFileInfo file = fileOf(path);
    const bool isShared = std::ranges::any_of(paths, [&](const std::string& other) {
        return fileOf(other).path() != file.path() && fileOf(other).baseName() == file.baseName();
    });
    return of(path, {(isShared ? file.dir().dirName() : file.baseName()).toStdString()});
}

void HostNames::explainIn(Run& run) const
{
    for (const auto& [host, id] : m_ids) {
        if (host != id.view() && std::ranges::contains(run.nodes, id))
            run.notes.push_back(id.toString() + " is “" + host + "”.");
    }
}

std::string wordsAround(std::string_view text, std::size_t number)
{
    // A word ends at a blank, a quotation mark, a bracket or a comma, and its last character is no punctuation.
    static const auto head = expression(R"([^\s'"(){}\[\]<>,;|]{0,30}$)");
    static const auto tail = expression(R"(^\d+(?:[\w%@.:/-]{0,30}\w)?)");
    // What tells a bare number from the others in its line: "node 2", "id": 2, Node[2] or [2].
    static const auto label = expression(R"((?:"?\p{L}[\p{L}_]{0,20}"?:? ?)?["(\[{<]?$)");
    constexpr std::size_t reach = 120; // bytes, for 30 characters of any script
    const QString before =
        QString::fromUtf8(QByteArrayView(text.substr(0, number).substr(number - std::min(number, reach))));
    const QString rest = QString::fromUtf8(QByteArrayView(text.substr(number, reach)));
    const QString word = tail.match(rest).captured();
    QString start = head.match(before).captured();
    if (start.isEmpty() || start == u":")
        start = label.match(before).captured();
    const qsizetype bracket = start.isEmpty() ? -1 : QStringView(u"\"([{<").indexOf(start.back());
    const QString end = bracket < 0 ? QString() : QString(QStringView(u"\")]}>")[bracket]);
    return QString(start + word + (rest.sliced(word.size()).startsWith(end) ? end : QString())).toStdString();
}

void adoptNamesOfPatterns(Run& run)
{
    std::set<NodeId> named, guessed;
    for (const Line& line : run.lines) {
        if (!line.node.isEmpty() && (line.isInterpreted || !line.nodeWords.empty()))
            (line.nodeWords.empty() ? named : guessed).insert(line.node);
    }
    std::erase_if(named, [&guessed](const NodeId& node) { return guessed.contains(node); });
    if (named.empty())
        return;
    static const auto firstWord = expression(R"([\w-]+)");
    std::map<NodeId, NodeId> adopted;
    for (const Line& line : run.lines) {
        const auto name =
            NodeId::parse(firstWord.match(searchedPart(line.nodeWords)).captured().toStdString());
        if (name && named.contains(*name))
            adopted.try_emplace(line.node, *name);
    }
    for (Line& line : run.lines) {
        for (NodeId* node : {&line.node, &line.peer, &line.mentionedNode}) {
            if (const auto name = adopted.find(*node); name != adopted.end())
                *node = name->second;
        }
    }
}

void tellGuessedNames(Run& run)
{
    constexpr std::size_t maxWords = 3; // for each node
    std::map<NodeId, std::map<std::string, std::size_t>> counts, ofPeers;
    for (const Line& line : run.lines) {
        if (!line.node.isEmpty() && !line.nodeWords.empty())
            ++counts[line.node][line.nodeWords];
        if (!line.peer.isEmpty() && !line.peerWords.empty())
            ++ofPeers[line.peer][line.peerWords];
    }
    counts.merge(ofPeers); // It adds only the nodes that wrote no line.
    std::string all;
    for (const auto& [node, seen] : counts) {
        std::vector<std::pair<std::string, std::size_t>> sorted(seen.begin(), seen.end());
        std::ranges::stable_sort(sorted, std::greater(), [](const auto& each) { return each.second; });
        sorted.resize(std::min(sorted.size(), maxWords));
        std::string quoted;
        for (const auto& [words, count] : sorted) {
            run.guessedNames[node].push_back(words);
            quoted.append(quoted.empty() ? "“" : ", “").append(words).append("”");
        }
        run.notes.push_back(node.toString() + " is a guess, from " + quoted + ".");
        all.append(all.empty() ? "" : "; ").append(node.view()).append(" = ").append(quoted);
    }
    if (!all.empty())
        run.warnings.push_back(
            files::ErrorText::tr(
                "No known format or pattern fits, so Raftarium has guessed the nodes from these "
                "words: %1. If that is wrong, add a pattern.")
                .arg(all));
}

} // namespace raft::trace::logs
