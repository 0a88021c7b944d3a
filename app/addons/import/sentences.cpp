// SPDX-License-Identifier: MIT
// Applies the grammar to a whole file. What one line leaves open, the file's habits often decide.
#include "app/addons/import/addresses.h"
#include "app/addons/import/grammar.h"
#include "app/addons/import/layout.h"
#include "app/addons/import/shape.h"

#include <unordered_map>

namespace raft::trace::logs {

namespace {

constexpr std::int64_t largestBareNode = 15;
// Each address gets a number from here on, which is beyond those of a shape.
constexpr std::int64_t firstAddress = 1'000'000'000'000;

struct Occurrence {
    Line* line = nullptr;
    std::size_t form = 0;
    std::vector<std::int64_t> numbers;
    std::size_t quoted = 0; // a hash of what the shape leaves out, which may name a cluster

    std::int64_t at(int slot) const
    {
        return slot < 0 ? Shape::unusable : numbers[static_cast<std::size_t>(slot)];
    }
};

struct Form {
    QString shape;       // with the labels that the file's habits suggest
    std::string written; // without them
    std::string hints;
    Sentence sentence{};
    bool printsOldTerm = false; // a candidate that has not incremented its term yet
};

// The topic of a dslogs line is a tag, not a word of the sentence.
std::string withTaggedTopic(const std::string& words)
{
    static const auto topic = expression(R"(^(?:T?\d+ )?\K(?!NODE|PEER|RAFT)[A-Z]{3}[A-Z\d](?= ))");
    const auto found = topic.match(searchedPart(std::string_view(words).substr(0, 20)));
    if (!found.hasMatch())
        return words;
    const auto at = static_cast<std::size_t>(found.capturedStart());
    const std::string name = words.substr(at, words[at + 3] <= '9' ? 3 : 4);
    return words.substr(0, at)
        .append("[")
        .append(name == "TERM" ? "term_" : name)
        .append("]")
        .append(words, at + 4);
}

bool isThreadLabel(const std::string& word)
{
    return word == "thread" || word == "tid" || word == "goroutine" || word == "pid";
}

class SentenceReader {
public:
    explicit SentenceReader(Addresses& addresses) : m_addresses(addresses) { }

    void add(Line& line, const Layout::Parts& parts)
    {
        Shape shape = numberedShapeOf(withTaggedTopic(parts.message));
        const auto [known, isNew] = m_formOf.try_emplace(shape.words + shape.hints, m_forms.size());
        if (isNew)
            m_forms.push_back({QString::fromStdString(shape.words), shape.words, shape.hints});
        m_lines.push_back({&line, known->second, std::move(shape.numbers),
                           std::hash<std::string>()(shape.quoted + parts.columns)});
    }

    // A host whose name ends in a number is the node with that number.
    void addHost(const NodeId& host)
    {
        if (m_hosts.insert(host).second) {
            if (const auto numbers = numberedShapeOf(host.view()).numbers; !numbers.empty())
                m_numbered.emplace(numbers.back(), host);
        }
    }

    void read(const Progress& progress)
    {
        if (m_hosts.empty()) {
            labelLeadingPair();
            labelFirstNumber();
        }
        for (Form& form : m_forms) {
            if (!progress(1))
                return;
            // Go's Println invites putting all labels before all values.
            static const auto labelsFirst =
                expression("^([^#]* )(?:server|node|peer|id|me) (?:, )?term ([^#]*)# # ");
            form.shape.replace(labelsFirst, QStringLiteral(R"(\1node # term # \2)"));
            form.sentence = parseSentence(form.shape.toStdString(), form.hints);
        }
        skipLineNumbers();
        skipCounters();
        if (m_hosts.empty()) {
            skipTags();
            findNodes();
            findAddressedNodes();
        }
        findOldTerms();
        dropConstantTerms();
        findLeaderState();
        for (const Occurrence& each : m_lines)
            interpret(each);
    }

    // Tells each line which of its words became its nodes. The lines of one form share them, so they are found once.
    void quoteNames(const Layout& layout) const
    {
        if (!m_hosts.empty())
            return;
        std::map<std::tuple<std::size_t, int, std::int64_t>, std::string> known;
        const auto wordsAt = [&](const Occurrence& each, int slot) {
            const std::int64_t number = each.at(slot);
            if (number < 0 || number >= firstAddress)
                return number < 0 ? std::string() : addressOf(number);
            const auto [words, isNew] = known.try_emplace({each.form, slot, number});
            if (isNew) {
                const std::string text = withTaggedTopic(layout.split(each.line->words).message);
                words->second = wordsAround(text, shapeOf(text).offsets[static_cast<std::size_t>(slot)]);
            }
            return words->second;
        };
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            if (each.line->node.isEmpty())
                continue;
            each.line->nodeWords = wordsAt(each, sentence.node);
            each.line->peerWords = wordsAt(each, sentence.peer);
        }
    }

    std::vector<Naming> namings() const
    {
        std::vector<Naming> all;
        all.reserve(m_lines.size());
        for (const Occurrence& each : m_lines) {
            const Form& form = m_forms[each.form];
            const int slot = form.sentence.node;
            all.push_back(slot == Sentence::none ? Naming::Bare
                                                 : namingOf(labelAsWritten(form), each.at(slot)));
        }
        return all;
    }

private:
    static Naming namingOf(const std::string& label, std::int64_t number)
    {
        const bool isSmall = number <= largestBareNode;
        const bool isRole = label == "leader" || label == "candidate" || label == "follower";
        if (number >= firstAddress || (isSmall && (label.empty() || isRole)))
            return Naming::Bare;
        if (!isNodeLabel(label))
            return Naming::Odd;
        return isSmall ? Naming::Plain : Naming::Large;
    }

    Shape numberedShapeOf(std::string_view text)
    {
        Shape shape = shapeOf(text);
        for (const auto& [slot, address] : shape.addresses) {
            const auto [known, isNew] =
                m_numberOf.try_emplace(address, firstAddress + std::ssize(m_addressList));
            if (isNew)
                m_addressList.push_back(address);
            shape.numbers[slot] = known->second;
        }
        return shape;
    }
    // A plain number may be a port.
    std::string addressOf(std::int64_t number) const
    {
        return number >= firstAddress ? m_addressList[static_cast<std::size_t>(number - firstAddress)]
                                      : ":" + std::to_string(number);
    }

    // How many lines contradict the guess that these slots hold a node and its term.
    static std::size_t contradictions(const std::vector<const Occurrence*>& lines, int node, int term)
    {
        std::map<std::int64_t, std::int64_t> terms;
        std::size_t surprises = 0;
        for (const Occurrence* each : lines) {
            const auto [last, isNew] = terms.try_emplace(each->at(node), 0);
            const std::int64_t step = each->at(term) - std::exchange(last->second, each->at(term));
            surprises += step < 0 || step > 30 || each->at(node) > largestBareNode ? 1U : 0U;
        }
        return terms.size() > 1 ? surprises : lines.size();
    }

    // Whether the lines that label a term hardly ever have it in this slot, which may then be a thread's.
    bool statesOtherTerms(const std::vector<const Occurrence*>& lines, int slot) const
    {
        static const auto labeled = expression(" (?:t|term) #");
        std::size_t stated = 0, agreeing = 0;
        for (const Occurrence* each : lines) {
            const QString& shape = m_forms[each->form].shape;
            if (const qsizetype at = shape.indexOf(labeled); at >= 0) {
                ++stated;
                agreeing +=
                    each->at(static_cast<int>(shape.first(at).count(u'#'))) == each->at(slot) ? 1U : 0U;
            }
        }
        return stated * 2 > lines.size() && agreeing * 2 < stated;
    }

    // Many logs begin each line with two unlabeled numbers: "[2]<1>", "p0(F,4)", "[term] node".
    void labelLeadingPair()
    {
        static const auto pair = expression("^([^#]*)(?<! t | term | g | gid | group | thread )# "
                                            "((?:(?:,|at|[fcl]|follower|candidate|leader) )*)# (?=.*[a-z])");
        std::vector<bool> hasPair;
        hasPair.reserve(m_forms.size());
        for (const Form& form : m_forms) // "id=2 leader=1" has labels
            hasPair.push_back(form.shape.contains(pair)
                              && (form.hints[0] != Shape::Writer || form.hints[1] == Shape::Plain));
        std::vector<const Occurrence*> lines;
        std::size_t equal = 0, large = 0;
        for (const Occurrence& each : m_lines) {
            if (!hasPair[each.form])
                continue;
            lines.push_back(&each);
            equal += each.at(0) == each.at(1) ? 1U : 0U;
            large += each.at(0) > largestBareNode && each.at(1) <= largestBareNode ? 1U : 0U;
        }
        if (lines.size() * 10 < m_lines.size() || equal == lines.size())
            return;
        const std::size_t nodeFirst = statesOtherTerms(lines, 1) ? lines.size() : contradictions(lines, 0, 1);
        const std::size_t termFirst = statesOtherTerms(lines, 0) ? lines.size() : contradictions(lines, 1, 0);
        const std::size_t tolerated = lines.size() / 20;
        const char* labels = nodeFirst <= std::min(termFirst, tolerated) ? R"(\1node # \2term # )"
            : termFirst <= tolerated                                     ? R"(\1term # \2node # )"
            : large * 2 > lines.size()                                   ? R"(\1counter # \2node # )"
                                                                         : nullptr;
        if (!labels)
            return;
        m_hasGuessedLabels = true;
        for (std::size_t i = 0; i < m_forms.size(); ++i) {
            if (hasPair[i])
                m_forms[i].shape.replace(pair, QString::fromLatin1(labels));
        }
    }

    // If most lines begin with the same word and a small number, that word means "node".
    void labelFirstNumber()
    {
        static const auto start = expression(
            R"(^ (?:@\S+ )*\K(?!(?:t|term|g|gid|group|cluster|shard|region|client|leader|candidate|follower) )[a-z]+(?= # ))");
        static const auto namesNode = expression("^[^#]*# (?:, )?(?:s|node|server|peer|raft) # ");
        QStringList labels;
        for (const Form& form : m_forms)
            labels << (form.shape.contains(namesNode) ? QString() : start.match(form.shape).captured());
        std::map<QString, std::size_t> counts;
        for (const Occurrence& each : m_lines) {
            const QString& label = labels.at(static_cast<qsizetype>(each.form));
            if (!label.isEmpty() && each.at(0) <= largestBareNode)
                ++counts[label];
        }
        for (std::size_t i = 0; i < m_forms.size(); ++i) {
            if (counts[labels.at(static_cast<qsizetype>(i))] * 2 > m_lines.size())
                m_forms[i].shape.replace(start, QStringLiteral("node"));
        }
    }

    // "RaftNode:212" is a place in the program, unless some line speaks to such a node.
    void skipLineNumbers()
    {
        std::set<std::int64_t> peers;
        std::map<std::size_t, const Occurrence*> examples; // by form
        for (const Occurrence& each : m_lines) {
            peers.insert(each.at(m_forms[each.form].sentence.peer));
            examples.emplace(each.form, &each);
        }
        std::vector<std::pair<std::size_t, int>> places; // a form and a slot
        for (const auto& [form, each] : examples) {
            for (int slot = 0; slot < std::ssize(each->numbers); ++slot) {
                if (!looksLikePlace(*each, slot))
                    continue;
                if (peers.contains(each->at(slot)))
                    return;
                places.emplace_back(form, slot);
            }
        }
        for (const auto& [index, slot] : places) {
            Form& form = m_forms[index];
            form.shape = withCounterAt(form.shape, slot);
            form.written = withCounterAt(QString::fromStdString(form.written), slot).toStdString();
            form.sentence = parseSentence(form.shape.toStdString(), form.hints);
        }
    }

    bool looksLikePlace(const Occurrence& each, int slot) const
    {
        const std::int64_t number = each.at(slot);
        if (number <= largestBareNode || number >= Shape::lowestPort)
            return false;
        const QString label = m_forms[each.form].shape.section(u'#', slot, slot).section(u' ', -2, -2);
        return isNodeLabel(label.toStdString())
            && searchedPart(each.line->words)
                   .contains(expression("[A-Za-z]:" + std::to_string(number) + "\\b"));
    }

    static QString withCounterAt(QString shape, int slot)
    {
        return shape.insert(shape.section(u'#', 0, slot).size(), u"counter ");
    }

    // A large unlabeled number is a clock or a thread, and the node comes after it.
    void skipCounters()
    {
        std::vector<int> balance(m_forms.size());
        for (const Occurrence& each : m_lines)
            balance[each.form] += each.at(m_forms[each.form].sentence.node) > largestBareNode ? 1 : -1;
        for (std::size_t i = 0; i < m_forms.size(); ++i) {
            Form& form = m_forms[i];
            if (balance[i] > 0 && form.sentence.node == 0 && !form.sentence.isNodeNamed) {
                form.shape = withCounterAt(form.shape, 0);
                form.sentence = parseSentence(form.shape.toStdString(), form.hints);
            }
        }
    }

    static bool acts(const Sentence& sentence)
    {
        return sentence.meaning != Meaning::None && sentence.evidence != Evidence::Behavior;
    }

    static bool takesRoleOrVotes(const Sentence& sentence)
    {
        return acts(sentence) && sentence.meaning != Meaning::Send && sentence.meaning != Meaning::Receive;
    }

    // A client also sends requests and gets replies.
    static bool actsInRaft(const Sentence& sentence)
    {
        return takesRoleOrVotes(sentence)
            || (acts(sentence) && (sentence.isOfRaft || !sentence.terms.empty()));
    }

    static bool showsPeer(const Sentence& sentence)
    {
        return !sentence.isPeerInRange
            && (takesRoleOrVotes(sentence) || sentence.isOfRaft || sentence.isPeerAlike);
    }

    // The word that the log itself has before the form's node.
    static std::string labelAsWritten(const Form& form)
    {
        static const auto word = expression(" (?!(?:info|debug|warn|error) )(?|(thread) id|([a-z]+)) $");
        const QString before =
            QString::fromStdString(form.written).section(u'#', form.sentence.node, form.sentence.node);
        return word.match(before).captured(1).toStdString();
    }

    // What the lines say if the number that was taken for the node belongs to a tag. No node, if no other is named.
    static Sentence readingBehindTag(const Form& form)
    {
        const std::string tag = labelAsWritten(form);
        Sentence other = parseBehindTag(form.written, form.hints, form.sentence.node);
        const bool areBothUnknown = !tag.empty() && !other.label.empty() && !isNodeLabel(tag);
        // After "S2", another "S1" is somebody whom S2 speaks of.
        if (other.node <= form.sentence.node || other.label == tag
            || !(isNodeLabel(other.label) || isThreadLabel(tag) || areBothUnknown))
            other.node = Sentence::none;
        return other;
    }

    // In "[Thread-11] node 1 becomes leader", the first number is a tag. But in "[2] node 1 becomes leader", node 2 may
    // be passing on the news. So the first number is the node only if it takes a role or votes in some other line.
    // If it does, or the labels do not decide, two readings remain: the one with more evidence counts, and the user is asked.
    void skipTags()
    {
        std::vector<Sentence> others(m_forms.size());
        std::vector<std::string> tags(m_forms.size());
        for (std::size_t i = 0; i < m_forms.size(); ++i) {
            if (m_forms[i].sentence.node != Sentence::none) {
                others[i] = readingBehindTag(m_forms[i]);
                tags[i] = labelAsWritten(m_forms[i]);
            }
        }
        std::map<std::string, std::size_t> rolesOfTag;                  // in lines that name no other node
        std::map<std::string, std::vector<const Occurrence*>> disputed; // by the tag's label
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const Sentence& other = others[each.form];
            if (other.node != Sentence::none && acts(other) && each.at(other.node) != each.at(sentence.node))
                disputed[tags[each.form]].push_back(&each);
            else if (sentence.node != Sentence::none && takesRoleOrVotes(sentence)
                     && (other.node == Sentence::none || !acts(other)))
                ++rolesOfTag[tags[each.form]];
        }
        std::set<std::string> skipped;
        for (auto& [tag, lines] : disputed) {
            const std::size_t roles = rolesOfTag[tag];
            const bool hasRival = std::ranges::any_of(lines, [&others](const Occurrence* each) {
                return takesRoleOrVotes(others[each->form]) && isNodeLabel(others[each->form].label);
            });
            if (roles == 0 && !isNodeLabel(tag) && (hasRival || isThreadLabel(tag))) {
                skipped.insert(tag);
                continue;
            }
            // In "[2] found that node 1 has a higher term, steps down", it is not node 1 that steps down.
            std::erase_if(lines, [&others](const Occurrence* each) {
                const Sentence& other = others[each->form];
                return !takesRoleOrVotes(other) || other.evidence < Evidence::Change
                    || (other.subject != other.node && isNodeLabel(other.label));
            });
            if (lines.empty() || (roles > 0 && isNodeLabel(tag)))
                continue;
            const bool isTag = lines.size() > roles;
            if (isTag)
                skipped.insert(tag);
            for (const Occurrence* each : lines) {
                const std::int64_t loser =
                    each->at((isTag ? m_forms[each->form].sentence : others[each->form]).node);
                if (loser >= 0 && loser < firstAddress)
                    each->line->otherReading = NodeId::numbered(static_cast<std::uint64_t>(loser));
            }
        }
        for (std::size_t i = 0; i < m_forms.size(); ++i) {
            Sentence& sentence = m_forms[i].sentence;
            if (sentence.node != Sentence::none && skipped.contains(tags[i]))
                sentence = others[i];
            else if (sentence.label == "node" && !tags[i].empty())
                sentence.label = tags[i]; // A guessed label still needs evidence in findNodes().
        }
    }

    // A number may be a node if it does something that nodes do, or is the first thing in its line and has a label.
    bool mayBeNode(const Occurrence& each) const
    {
        const Form& form = m_forms[each.form];
        const Sentence& sentence = form.sentence;
        const std::int64_t node = each.at(sentence.node);
        const bool isSmall = node <= largestBareNode;
        if (node < 0 || node >= firstAddress)
            return false;
        return sentence.isNodeNamed
            ? acts(sentence) || (sentence.node == 0 && (isSmall || form.shape.indexOf(u'#') < 14))
            : isSmall && ((acts(sentence) && !form.shape.contains(u"# -> # ")) || !sentence.terms.empty());
    }

    // The words that clearly mean a node, and the one that most lines have before theirs.
    std::set<std::string> plainLabels() const
    {
        std::set<std::string> labels{"s",  "node",    "server", "peer",      "raft",    "rf",
                                     "me", "replica", "leader", "candidate", "follower"};
        std::map<std::string, std::size_t> counts;
        std::size_t total = 0;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            if (mayBeNode(each) && (!acts(sentence) || actsInRaft(sentence))) {
                ++counts[sentence.label];
                ++total;
            }
        }
        for (const auto& [label, count] : counts) {
            // Any other word needs evidence, because "[Thread-11]" or a wrapped "(T1,I7)" may begin many lines too.
            if (count * 2 > total && (label.empty() || isNodeLabel(label)))
                labels.insert(label);
        }
        return labels;
    }

    // Indexes, counts and ports stand in such places too, as in "(T1,I7)", "N=7" and "server 8080". So a number
    // needs evidence: it has a role or a vote, it takes part in Raft's messages, or it is written like the numbers that do.
    void findNodes()
    {
        std::set<std::string> labels = plainLabels();
        std::set<std::string> plain;
        for (const Form& form : m_forms) {
            if (isNodeLabel(form.sentence.label))
                plain.insert(form.sentence.label);
        }
        std::set<std::int64_t> peers;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const bool isPlainWriter = sentence.label.empty() || plain.contains(sentence.label);
            if (!mayBeNode(each) || !(isPlainWriter ? actsInRaft(sentence) : takesRoleOrVotes(sentence)))
                continue;
            addNumbered(each.at(sentence.node));
            labels.insert(sentence.label);
            if (showsPeer(sentence))
                peers.insert(each.at(sentence.peer));
        }
        m_hasNumberedActors = !m_numbered.empty();
        const bool hasLargeActors = m_hasNumberedActors && m_numbered.rbegin()->first > largestBareNode;
        std::set<std::int64_t> others;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const std::int64_t node = each.at(sentence.node);
            if (!mayBeNode(each))
                continue;
            const bool mayBeClient = acts(sentence) && !actsInRaft(sentence) && !sentence.isNodeNamed;
            const bool fits = node <= largestBareNode || hasLargeActors || m_numbered.contains(node - 1);
            if (peers.contains(node) || (fits && !mayBeClient && labels.contains(sentence.label)))
                addNumbered(node);
            else
                others.insert(node);
        }
        if (m_numbered.empty()) { // The log has nothing to compare with.
            for (const std::int64_t node : others)
                addNumbered(node);
        }
        for (const Occurrence& each : m_lines) { // In an excerpt, some nodes write nothing.
            const Sentence& sentence = m_forms[each.form].sentence;
            const std::int64_t peer = each.at(sentence.peer);
            if (peer >= 0 && peer <= largestBareNode && sentence.isNodeNamed && showsPeer(sentence)
                && m_lines.size() < 100)
                addNumbered(peer);
        }
        dropOtherLabels(labels);
    }

    // If "I7" and "I8" are no nodes, then "I2" is not S2.
    void dropOtherLabels(const std::set<std::string>& labels)
    {
        std::map<std::string, std::map<std::int64_t, bool>> values;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const std::int64_t number = each.at(sentence.node);
            if (number >= 0 && number < firstAddress && !sentence.label.empty()
                && !labels.contains(sentence.label))
                values[sentence.label][number] = m_numbered.contains(number);
        }
        for (const auto& [label, numbers] : values) {
            const auto nodes = std::ranges::count_if(numbers, [](const auto& each) { return each.second; });
            for (Form& form : m_forms) {
                if (nodes * 2 <= std::ssize(numbers) && form.sentence.label == label)
                    form.sentence.node = Sentence::none;
            }
        }
    }

    // An address that writes a line is the node that says it has this address. Without one, the address is the
    // node's name, unless the log's nodes have numbers.
    void findAddressedNodes()
    {
        std::map<std::int64_t, NodeId> owners;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            if (const NodeId node = nodeNumbered(each.at(sentence.node)); !node.isEmpty())
                owners.emplace(each.at(sentence.ownAddress), node);
        }
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const std::int64_t number = each.at(sentence.node);
            if (number < firstAddress || m_numbered.contains(number))
                continue;
            const std::string address = addressOf(number);
            const NodeId byPort =
                nodeNumbered(QByteArray::fromStdString(address).split(':').last().toLongLong());
            if (owners.contains(number) || !byPort.isEmpty())
                m_numbered.emplace(number, owners.contains(number) ? owners[number] : byPort);
            else if (!m_hasNumberedActors
                     && (actsInRaft(sentence) || (sentence.node == 0 && !sentence.terms.empty())))
                m_numbered.emplace(number, m_addresses.nodeNamedBy(address));
        }
    }

    void findOldTerms()
    {
        for (const Occurrence& each : m_lines) {
            Form& form = m_forms[each.form];
            if (form.sentence.meaning == Meaning::Candidate && form.sentence.evidence >= Evidence::Change
                && termOf(each) == 0)
                form.printsOldTerm = true;
        }
    }
    void addNumbered(std::int64_t number)
    {
        if (!m_numbered.contains(number))
            m_numbered.emplace(number, NodeId::numbered(static_cast<std::uint64_t>(number)));
    }
    NodeId nodeNumbered(std::int64_t number) const
    {
        const auto found = m_numbered.find(number);
        return found == m_numbered.end() ? NodeId() : found->second;
    }
    std::int64_t termOf(const Occurrence& each) const
    {
        std::int64_t term = Shape::unusable;
        for (const int slot : m_forms[each.form].sentence.terms)
            term = std::max(term, each.at(slot));
        return term;
    }

    // A print statement that was copied from a tutorial may have its term written into it.
    void dropConstantTerms()
    {
        std::map<std::int64_t, std::int64_t> campaigns;
        std::map<std::size_t, std::set<std::int64_t>> stated;
        std::set<std::size_t> contradicted;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            if (sentence.meaning == Meaning::Candidate)
                campaigns[each.at(sentence.node)] = termOf(each);
            if (sentence.meaning != Meaning::Leader || sentence.evidence < Evidence::Change)
                continue;
            stated[each.form].insert(termOf(each));
            if (campaigns[each.at(sentence.node)] > termOf(each))
                contradicted.insert(each.form);
        }
        for (const std::size_t form : contradicted) {
            if (stated[form].size() == 1)
                m_forms[form].sentence.terms.clear();
        }
    }

    // Nodes begin as followers. Within a term, the only change between the other two roles makes a leader.
    void findLeaderState()
    {
        std::map<std::int64_t, std::pair<std::int64_t, std::int64_t>> latest; // node → term and state
        std::optional<std::int64_t> follower;
        for (const Occurrence& each : m_lines) {
            const Sentence& sentence = m_forms[each.form].sentence;
            const std::int64_t node = each.at(sentence.node), term = termOf(each),
                               state = each.at(sentence.state);
            if (node < 0 || term < 0 || state < 0)
                continue;
            follower = follower.value_or(state);
            const auto [oldTerm, oldState] = std::exchange(latest[node], {term, state});
            if (term > 0 && term == oldTerm && state != oldState && state != follower
                && oldState != follower) {
                m_leaderState = state;
                return;
            }
        }
    }

    bool isAboutOtherHost(const Line& line) const
    {
        const auto first = NodeId::parse(std::string_view(line.words).substr(0, line.words.find(' ')));
        return first && *first != line.node && m_hosts.contains(*first);
    }

    void interpret(const Occurrence& each) const
    {
        const Form& form = m_forms[each.form];
        const Sentence& sentence = form.sentence;
        Line& line = *each.line;
        const NodeId named = nodeNumbered(each.at(sentence.node));
        if (line.node.isEmpty())
            line.node = named;
        if (sentence.ownAddress != Sentence::none)
            m_addresses.addOwn(line, addressOf(each.at(sentence.ownAddress)));
        for (const int slot : sentence.allTerms)
            line.mentionedTerm =
                std::max(line.mentionedTerm,
                         Term(static_cast<std::uint64_t>(std::max<std::int64_t>(each.at(slot), 0))));
        int next = sentence.node + 1;
        while (std::ranges::contains(sentence.allTerms, next))
            ++next;
        if (next < std::ssize(each.numbers))
            line.mentionedNode = nodeNumbered(each.at(next));
        if (each.at(sentence.group) >= 0 && (sentence.group < 2 || sentence.meaning != Meaning::None))
            line.group = std::to_string(each.at(sentence.group));
        line.mayQuote = sentence.mayQuote && !line.node.isEmpty();
        const NodeId subject =
            sentence.subject == Sentence::none ? named : nodeNumbered(each.at(sentence.subject));
        if (line.node.isEmpty() || isAboutOtherHost(line)
            || (subject != line.node && (!subject.isEmpty() || sentence.subject != Sentence::none)))
            return;
        const std::int64_t term = termOf(each);
        if (term >= 0)
            line.term = Term(static_cast<std::uint64_t>(term + (form.printsOldTerm ? 1 : 0)));
        line.isInTermZero = term == 0;
        const std::int64_t peer = each.at(sentence.peer);
        line.peer = nodeNumbered(peer);
        const bool isAlone = m_numbered.size() == 1; // the others have their own files
        if (line.peer.isEmpty() && isAlone && peer >= 0 && peer < Shape::lowestPort && showsPeer(sentence)
            && (peer <= largestBareNode || m_numbered.begin()->first > largestBareNode))
            line.peer = NodeId::numbered(static_cast<std::uint64_t>(peer));
        const bool isElsewhere = line.peer.isEmpty() && peer >= 0
            && (showsPeer(sentence) || sentence.isPeerInRange) && (isAlone || peer >= Shape::lowestPort)
            && (m_hosts.empty() || (m_hosts.size() == 1 && peer >= firstAddress));
        if (!showsPeer(sentence)) // The peer may be a client, but the writer has still given its own role.
            line.showsLeader = sentence.showsLeader;
        if (isElsewhere)
            m_addresses.addPeer(line, addressOf(peer));
        else if (sentence.peer != Sentence::none
                 && (line.peer.isEmpty() || (line.peer == line.node && sentence.meaning != Meaning::Vote)))
            return;
        line.meaning = sentence.meaning;
        line.showsLeader = sentence.showsLeader || (term > 0 && each.at(sentence.state) == m_leaderState);
        const bool isCertain = term > 0 && !m_hasGuessedLabels
            && std::all_of(sentence.terms.begin(), sentence.terms.end(),
                           [&](int slot) { return each.at(slot) == term; });
        line.evidence = isCertain ? sentence.evidence : std::min(sentence.evidence, Evidence::Change);
        line.context = std::hash<std::string>()(sentence.otherWords) ^ each.quoted;
        for (const int slot : sentence.otherNumbers)
            line.context = qHash(each.at(slot), line.context);
    }

    Addresses& m_addresses;
    std::vector<std::string> m_addressList;
    std::unordered_map<std::string, std::int64_t> m_numberOf; // of each address
    std::unordered_map<std::string, std::size_t> m_formOf;
    std::vector<Form> m_forms;
    std::vector<Occurrence> m_lines;
    std::set<NodeId> m_hosts; // known before the sentences are read
    std::map<std::int64_t, NodeId> m_numbered;
    std::optional<std::int64_t> m_leaderState;
    bool m_hasGuessedLabels = false;
    bool m_hasNumberedActors = false;
};

std::vector<Naming> readSample(Lines& lines)
{
    HostNames names;
    Addresses addresses(names);
    SentenceReader reader(addresses);
    for (Line& line : lines) {
        if (!line.node.isEmpty())
            reader.addHost(line.node);
        reader.add(line, {line.words, {}});
    }
    reader.read([](double) { return true; });
    return reader.namings();
}

} // namespace

bool readSentences(Lines& lines, Addresses& addresses, const Progress& progress)
{
    const Layout layout(lines, readSample);
    SentenceReader reader(addresses);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (i % 1024 == 0 && !progress(static_cast<double>(i) / static_cast<double>(lines.size())))
            return true;
        if (lines[i].isInterpreted)
            continue;
        if (!lines[i].node.isEmpty())
            reader.addHost(lines[i].node);
        reader.add(lines[i], layout.split(lines[i].words));
    }
    reader.read(progress);
    reader.quoteNames(layout);
    return layout.naming() >= Naming::Bare;
}

} // namespace raft::trace::logs
