// SPDX-License-Identifier: MIT
#include "app/addons/import/grammar.h"

#include "app/addons/import/reading.h"
#include "app/addons/import/shape.h"

namespace raft::trace::logs {

namespace {

using Match = QRegularExpressionMatch;

// Rules match shapes, in which every word ends with a blank. Capitals stand for the classes below.
QRegularExpression rule(const char* source)
{
    static constexpr std::pair<const char*, const char*> classes[] = {
        {"PEER", "(?:(?:the|NODE|ROLE|[cfl]) ){0,3}(?<peer>#) "},
        {"NODE",
         "(?:s|n|p|r|node|server?|sever|srv|svr|peers?|raft|rf|me|id|machine|replica|instance|inst|member|"
         "host|"
         "self|nodeid|serverid|peerid|raftid|process|worker|hostport)"},
        {"ROLE", "(?:leader|pre ?candidate|c[ao]n?d[a-z]{2,4}te[sr]?|foll?owers?|follow(?= $))"},
        {"FILLER", "(?:(?:an?|the|new|now|as|to|be|state|role|raft|real|cluster) )*"},
        {"TERM", "(?:t|terms?|(?:cur|curr|current|my|new|c)term|ct|epoch)"},
        {"RPC",
         "(?:heart "
         "?beats?|hb|ae|rv|append[a-z]*|app|entries|logs?|request[a-z]*|vote|snapshot|reply|response)"},
    };
    QString pattern = QString::fromLatin1(source);
    for (const auto& [name, words] : classes)
        pattern.replace(QLatin1String(name), QLatin1String(words));
    return QRegularExpression(pattern);
}

class SentenceParser {
public:
    SentenceParser(const std::string& shape, std::string hints)
        : m_whole(QString::fromStdString(shape))
        , m_hints(std::move(hints))
    {
        static const auto clientText =
            rule(" \\K(?:@?(?:client|clerk|clnt)|command|cmd|value|key|put|payload|data|op|"
                 "propos[a-z]+|appl(?:y|ies|ied|ying)|says|said|note) |"
                 " (?:entry|appends?|start|log) \\K(?=NODE # (?:bec|is |w[io]n))");
        m_text = m_whole.left(clientText.match(m_whole).capturedStart());
    }

    Sentence parse()
    {
        static const auto group = rule(" @?(?:g|gid|grp|group|region|cluster|shard) (?:id )?(#) ");
        static const auto leading =
            rule("^[^#]*# (?:(?:TERM #|current|in|is|,|state|role|status) )*leader (?!#|id |is |false )");
        static const auto preVote = rule(" @?pre ?(?:vot|elect)");
        if (const Match found = group.match(m_text); found.hasMatch())
            m_result.group = slotAt(found.capturedStart(1));
        if (std::any_of(m_whole.cbegin(), m_whole.cend(), [](QChar c) { return c.isLetter(); }))
            findNode();
        static const auto state = rule(" (?:state|role|status|identity) (?:is )?(#) ");
        m_result.state = slotAt(state.match(m_text).capturedStart(1));
        if (m_text.contains(preVote))
            return labeled(); // its term has not begun
        if (!findChange() && !findVote() && !findMessage())
            findStatus();
        settleSubject();
        m_result.showsLeader = m_result.peer != Sentence::none && m_text.contains(leading);
        if (m_result.node == Sentence::none && m_result.meaning == Meaning::Candidate
            && m_result.evidence >= Evidence::Change)
            findStarter();
        if (m_result.meaning == Meaning::Send || m_result.meaning == Meaning::Receive)
            findParties();
        findTerms();
        if (m_result.meaning == Meaning::Leader)
            findContext();
        findOwnAddress();
        return labeled();
    }

private:
    Sentence labeled()
    {
        static const auto word = rule(" (?!(?:info|debug|warn|error) )([a-z]+) $");
        if (m_nodeAt >= 0)
            m_result.label = word.match(m_text.left(m_nodeAt)).captured(1).toStdString();
        return m_result;
    }
    int slotAt(qsizetype position) const
    {
        return position < 0 ? Sentence::none
                            : static_cast<int>(QStringView(m_whole).left(position).count(u'#'));
    }
    char hintOf(int slot) const
    {
        return slot < 0 || slot >= std::ssize(m_hints) ? char{Shape::Plain}
                                                       : m_hints[static_cast<std::size_t>(slot)];
    }
    bool isOtherParty(int slot) const
    {
        return hintOf(slot) == Shape::Leader || hintOf(slot) == Shape::Other;
    }
    // "to 4 followers", but not "to S4 entries".
    bool isCount(qsizetype position) const
    {
        static const auto label = rule("(?: NODE|(?:^| to| from| for) ROLE) $");
        return hintOf(slotAt(position)) == Shape::Count && !m_text.left(position).contains(label);
    }
    QString clauseBefore(qsizetype position) const
    {
        const QString before = m_text.left(position + 1);
        return before.mid(before.lastIndexOf(u',') + 1);
    }

    // The writer is the first node that is not the object of a preposition.
    void findNode()
    {
        static const auto self = rule(" (?:me|self|my id) (#) ");
        static const auto named = rule(" NODE (?:is |no |index )?$");
        static const auto bare =
            rule("(?:^ (?:(?:@\\S+|#|,|info|debug|warn|counter #|TERM #) )*| (?:ROLE|[cfl]|am|i m|i|new "
                 "leader is|leader elected|@\\S+) )$");
        static const auto beforeVerb =
            rule("^# (?:bec[oa]m|is |has |start|begin|send|rec[ei]|vote[sd]? (?:for|to)|grant|conver|"
                 "turn|change|win|won|g[eo]t|node |-> )");
        static const auto object =
            rule(" (?:from|form|to|for|by|with|->|<-|grants?|votedfor|target|counter|args|log|"
                 "TERM|index|len) (?:(?:NODE|[cfl]) )*$|"
                 " (?:from|form|for|by|args|(?:RPC|send) to) ROLE (?:id )?$");
        static const auto afterCounter = rule("^ (?:@\\S+ )*(?:hostport )?# (?!hostport)NODE $");
        // Elsewhere in a line, an address is a peer's or a client's.
        static const auto beforeOwnAddress =
            rule("(?:^ (?:(?:@\\S+|#|,|info|debug|warn|error|at|NODE|ROLE|TERM) )*| NODE )hostport $");
        qsizetype at = m_text.indexOf(u'#');
        for (int slot = 0; at >= 0 && slot < 6; ++slot, at = m_text.indexOf(u'#', at + 1)) {
            const QString before = m_text.left(at);
            if (slot == m_result.group || isCount(at) || before.contains(object)
                || (before.endsWith(u" hostport ") && !before.contains(beforeOwnAddress)))
                continue;
            const bool isNamed = before.contains(named);
            // In "17 S1 …" the first number is a counter.
            const bool isBetter = isNamed && before.contains(afterCounter);
            if (isBetter
                || (m_nodeAt < 0
                    && (isNamed || before.contains(bare) || m_text.mid(at).contains(beforeVerb)))) {
                m_nodeAt = at;
                m_result.isNodeNamed = isNamed;
            }
        }
        if (const Match found = self.match(m_text); found.hasMatch() && m_nodeAt < 0)
            m_nodeAt = found.capturedStart(1);
        preferWritersField();
        m_result.node = slotAt(m_nodeAt);
    }

    // In "leader=1 id=2", the order of the fields says nothing.
    void preferWritersField()
    {
        for (qsizetype at = m_text.indexOf(u'#'); at >= 0 && isOtherParty(slotAt(m_nodeAt));
             at = m_text.indexOf(u'#', at + 1)) {
            if (hintOf(slotAt(at)) == Shape::Writer) {
                m_nodeAt = at;
                m_result.isNodeNamed = true;
            }
        }
    }

    // Beside the writer's field, another party's is not what changes. But "new leader elected" is about the leader's.
    void settleSubject()
    {
        static const auto ownVictory = rule(" (?:bec[oa]m|w[io]ns? |con?ver|transit)");
        if (hintOf(m_result.node) != Shape::Writer)
            return;
        const std::size_t leader = m_hints.find(Shape::Leader);
        if (m_result.meaning == Meaning::Leader && !m_text.contains(ownVictory)) {
            if (leader != std::string::npos)
                m_result.subject = static_cast<int>(leader);
        } else if (m_result.evidence >= Evidence::Change && isOtherParty(m_result.subject)) {
            m_result.subject = Sentence::none;
        }
    }

    // "starting an election on node 2" has the node after a preposition.
    void findStarter()
    {
        static const auto starter =
            rule(" (?:election|leader) (?:from|for|by|in|on|at) (?:(?!hostport)NODE )?(#) (?!term $|ms )");
        if (const qsizetype at = starter.match(m_text).capturedStart(1); !isCount(at))
            m_nodeAt = at;
        m_result.node = slotAt(m_nodeAt);
    }

    bool isDenied(const Match& phrase) const
    {
        static const auto before =
            rule(" (?:not|cannot|cant|didnt|wont|never|unable|fail[a-z]*|no "
                 "longer|nobody|no one|if|whether|unless|until|when|before|"
                 "wait(?:s|ing)?|needs?|would|could|may|might|lost|abort[a-z]*|ignor["
                 "a-z]+|skip[a-z]*|refus[a-z]+|reject[a-z]*|"
                 "den[yi][a-z]*|without|stop|give up|check[a-z]*|already|lock) (?:(?!and "
                 "|so |then )\\S+ ){0,4}$| no $");
        static const auto after =
            rule("^(?:(?:in |at |for |of )?TERM # )?(?:, )?(?:is |was )?"
                 "(?:fail[a-z]*|skipped|false|aborted|denied|rejected|cancell?ed|\\?(?! true)) ");
        return clauseBefore(phrase.capturedStart()).contains(before)
            || m_text.mid(phrase.capturedEnd()).contains(after);
    }

    // In "node 2 got a reply from node 3: became follower", the words after the colon may be those of node 3. A new
    // clause is the writer's again, unless it says "I", and so is what somebody is doing, as in "…: stepping down".
    bool isQuoted(const Match& phrase) const
    {
        static const auto speaker = rule(" (?:(?:message|msg|reply|response|answer|heart "
                                         "?beat|rpc|packet|rec[ei][a-z]*|g[eo]ts?|hear[sd]?) from|<-) "
                                         "(?:(?:NODE|ROLE) )*(#) (?:(?:(?!, |so |NODE # )\\S+ )*|.* i )$");
        static const auto isDoing = rule("^ [a-z]+ing ");
        return hintOf(slotAt(speaker.match(m_text.left(phrase.capturedStart() + 1)).capturedStart(1)))
            == Shape::Speaker
            && !phrase.captured().contains(isDoing);
    }

    bool takeRole(const Match& phrase, Meaning role, Evidence evidence)
    {
        static const auto wish = rule(
            " (?:tr(?:y|ies|ied|ying)|want[a-z]*|attempt[a-z]*|hop[a-z]+|agrees?|ask[a-z]*|request[a-z]* to|"
            "(?:election|votes? needed) to|compet[a-z]+|campaign[a-z]*|send[a-z]*|sent|repl(?:y|ies)(?= "
            "back)|other|another|someone|somebody|else|"
            "sees?|saw|learn[a-z]*|hear[sd]?|knows?|believes?|notice[sd]?|observe[sd]?|finds?|found|"
            "discover[a-z]*|detect[a-z]*|acknowledg[a-z]+|recogni[a-z]+|expect[a-z]*|old|previous[a-z]*) "
            "(?:(?!and |so |then )\\S+ ){0,4}$");
        static const auto subject = rule("(?<! from| of| by| to| <-| ->) (?:NODE|ROLE|that|thinks?|for) (#) "
                                         "(?:(?:has|is|was|to|now|as) )*$");
        static const auto object = rule("^(?:is |to )?(?:NODE )+(#) |^is (#) ");
        static const auto direct =
            rule("(?:^|#|and|has|now|i|majority|votes|election|state|role|from|@\\S+|ROLE) $");
        // In "leader's follower" and "leader reply", the word only qualifies another noun.
        static const auto compound =
            rule("^(?:s (?!#)|(?:repl(?:y|ies)|response|followers?|candidate) (?!#|id ))");
        if (!phrase.hasMatch() || isDenied(phrase))
            return false;
        const QString before = clauseBefore(phrase.capturedStart());
        if (role == Meaning::Leader
            && (before.contains(wish) || m_text.mid(phrase.capturedEnd()).contains(compound)))
            return false;
        if (isQuoted(phrase)) {
            m_result.mayQuote = m_result.mayQuote || evidence >= Evidence::Change;
            return false;
        }
        m_result.subject = slotAt(subject.match(m_text.left(phrase.capturedStart() + 1)).capturedStart(1));
        if (role == Meaning::Leader && m_text.mid(phrase.capturedEnd()).contains(object))
            m_result.subject = slotAt(phrase.capturedEnd());
        m_result.meaning = role;
        m_result.evidence =
            evidence == Evidence::Proof && !before.contains(direct) ? Evidence::Change : evidence;
        return true;
    }

    bool takeNamedRole(const QRegularExpression& phrase, Evidence evidence)
    {
        for (const Match& found : phrase.globalMatch(m_text)) {
            if (takeRole(found, roleNamed(found.captured(u"role")), evidence))
                return true;
        }
        return false;
    }

    bool findChange()
    {
        static const auto transition = rule(" ROLE (?:TERM # )?(?:state )?(?:->|to|into) "
                                            "FILLER(?<role>ROLE) (?!(?:NODE )?# (?!votes))");
        static const auto change = rule(
            " (?:bec[oa]m[a-z]*|(?:is|am|m) now|now (?:is|in|an?|the|i am|i m)|(?:is|am) (?:the |a )?new|"
            "(?:is |was |been )?(?:s?elected|chosen)|turns?|enter[a-z]*|"
            "(?:con?ver|chang|switch|turn|trans(?!fer[a-z]* "
            "leadership|mit)|promot|upgrad|demot|degrad|downgrad|revert|back|down|fall|mov|c[oa]me|"
            "(?:set|updat)[a-z]* (?:state|role|status))[a-z]* "
            "(?:(?:its|my|the|itself|self|state|role|status|identity|from|ROLE|#|back) "
            ")*(?:to|into|->)) FILLER(?<role>ROLE) "
            "(?!id # ->|commit|loop|election)");
        static const auto loose =
            rule("(?: be| wins? for|(?<=#|,) (?:to|->)) FILLER(?<role>ROLE) (?!(?:NODE )?# )");
        static const auto victory =
            rule(" (?:(?:wins?|won) (?:(?:the|an?|this|in|leader|TERM #) "
                 ")*(?:elect[a-z]*|leader|leadership|campaign|vote(?! from))|"
                 "(?<!leader )(?:is|was|been|got|gets) elected|(?<=# )(?:elected|wins?|won|leads)(?= "
                 "(?:$|,|in |at |for |with |TERM ))|"
                 "elect(?:ion)? (?:won|win|succe[a-z]+)|(?:takes|assumes|gains|acquire[sd]) leadership) ");
        static const auto leads =
            rule(" (?:is|am|m) (?:the |a )?leader (?=now |(?:, |in |of |for |at |with )?TERM (?:is )?# )");
        static const auto campaign = rule(
            " (?:(?:re)?start|begin|began|kick|launch|initiat|call|attempt|trigger|issu|rais|hold|run)[a-z]* "
            "(?:(?:an?|the|new|to|off|for|join|leader|its|next) "
            ")*(?:elect(?:ion)?|campaign|vote|voting|poll) "
            "(?!time|tick|loop|lock|daemon|for (?!TERM))|"
            " tr(?:y|ies|ying) to (?:be|become) FILLERleader ");
        static const auto stepDown = rule(
            " (?:step[a-z]* ?down|(?<=# )(?:restart(?:s|ed)?|reboot(?:s|ed)?)(?! elect| time| the| its)) ");
        return takeNamedRole(change, Evidence::Proof) || takeNamedRole(transition, Evidence::Proof)
            || takeRole(victory.match(m_text), Meaning::Leader, Evidence::Proof)
            || takeRole(stepDown.match(m_text), Meaning::Follower, Evidence::Change)
            || takeRole(campaign.match(m_text), Meaning::Candidate, Evidence::Change)
            || takeNamedRole(loose, Evidence::Change)
            || takeRole(leads.match(m_text), Meaning::Leader, Evidence::Change);
    }

    void findStatus()
    {
        static const auto status = rule(
            " (?:is|am|m|as|state|role|status|identity) (?:an? |the |-> )?(?<role>ROLE) (?!is |id |commit )");
        static const auto function = rule(" @?[a-z_.]*(?:become|be|to)_?(?<role>leader) ");
        static const auto announcement = rule(" (?:new leader|leader elected|init leader) ");
        static const auto majority = rule(" (?:g[eo]ts?|receive[sd]?|achieved|has|wins?|won) (?:an? |the "
                                          ")?(?:majority|enough|most) (?:of )?vot[a-z]+ ");
        static const auto title = rule("^[^#]*?(?:# (?:, )?(?:TERM # (?:, )?)?)?\\K(?<= )(?<!to |from |for "
                                       ")(?<role>ROLE) (?!is |(?<!^ leader )id |commit |election )");
        if (takeNamedRole(status, Evidence::Status) || takeNamedRole(function, Evidence::Status)
            || takeRole(majority.match(m_text), Meaning::Leader, Evidence::Status))
            return;
        const Match announced = announcement.match(m_text);
        if (announced.capturedStart() < m_nodeAt && takeRole(announced, Meaning::Leader, Evidence::Status))
            return;
        if (m_text.contains(u" not ") || m_text.contains(u" no longer ") || m_text.contains(u" higher "))
            return;
        const Match found = title.match(m_text);
        if (takeRole(found, roleNamed(found.captured(u"role")), Evidence::Behavior)
            && m_text.mid(found.capturedEnd()).startsWith(u'#'))
            m_result.subject = slotAt(found.capturedEnd());
    }

    bool takePeer(const Match& found, Meaning meaning)
    {
        if (!found.hasMatch() || found.capturedStart(u"peer") == m_nodeAt
            || isCount(found.capturedStart(u"peer")))
            return false;
        m_result.meaning = meaning;
        m_result.peer = slotAt(found.capturedStart(u"peer"));
        static const auto rangeEnd = rule("(?:(?<! term| t) #| up| index) to $");
        static const auto rangeStart = rule("^# (?:to|->) # ");
        m_result.isPeerInRange = m_text.left(found.capturedStart(u"peer")).contains(rangeEnd)
            || m_text.mid(found.capturedStart(u"peer")).contains(rangeStart);
        return true;
    }

    bool findVote()
    {
        static const auto denial =
            rule(" (?:reject|refus|den[yi]|not)[a-z]* (?:(?:its|the|a|to|grant|granting|request) )*vot[a-z]+ "
                 "(?:request )?(?:to|for|from|of) PEER");
        static const auto grant =
            rule(" (?|(?:grant|giv|gave|cast|accept)[a-z]* (?:(?:its|the|a|my) )?vote (?:to|for) PEER|"
                 "grant(?!ed #)[a-z]* (?:to |for )?PEER|vot(?:e|es|ed|ing) (?:granted |yes )?(?:for|to) "
                 "PEER|(?:<-|->) PEER(?:, )?vote granted $)");
        static const auto notAGrant = rule(" (?:request|req|ask|send|sent|rf|has|have|had|start)[a-z]* "
                                           "(?:for |a )?$| @?(?:pers|read|sav|state|status|role|reject)");
        if (takePeer(denial.match(m_text), Meaning::Denial))
            return true;
        const Match found = grant.match(m_text);
        return found.hasMatch() && !isDenied(found)
            && !m_text.left(found.capturedStart() + 1).contains(notAGrant) && !m_text.contains(u" false ")
            && takePeer(found, Meaning::Vote);
    }

    bool findMessage()
    {
        static const auto arrow = rule("^# (?:TERM # )?(?:, )?(->|<-) PEER");
        static const auto send = rule(" (?:sen[dt][a-z]* (?:[a-z#]+ ){0,3}?RPC|repl(?:y|ies|ied)|responds?) "
                                      "(?:[a-z#,]+ ){0,8}?to PEER");
        static const auto receive = rule(" (?:rec[eiv][a-z]*|rcvd?|g[eo]ts?|handl[a-z]+) (?:[a-z#]+ "
                                         "){0,3}?RPC (?:[a-z]+ ){0,3}?from PEER");
        if (const Match found = arrow.match(m_text.mid(m_nodeAt));
            found.hasMatch() && !isCount(m_nodeAt + found.capturedStart(u"peer"))) {
            m_result.meaning = found.capturedView(1) == u"->" ? Meaning::Send : Meaning::Receive;
            m_result.peer = slotAt(m_nodeAt + found.capturedStart(u"peer"));
            return true;
        }
        const Match received = receive.match(m_text), sent = send.match(m_text);
        return (received.hasMatch() && !isDenied(received) && takePeer(received, Meaning::Receive))
            || (sent.hasMatch() && !m_text.contains(u" not ") && !isDenied(sent)
                && takePeer(sent, Meaning::Send));
    }

    std::string labelOf(int slot) const
    {
        return slot < 0 ? std::string()
                        : m_text.section(u'#', slot, slot).section(u' ', -2, -2).toStdString();
    }

    void findParties()
    {
        static const auto ofRaft = rule(" (?:hb|ae|rv) |heart ?beat|app(?:end)? ?ent|entries|vot|snapshot");
        const std::string writer = labelOf(m_result.node), peer = labelOf(m_result.peer);
        m_result.isOfRaft = m_text.contains(ofRaft);
        static const auto plainLabel = rule("^(?:s|node|server|peer|ROLE)$");
        m_result.isPeerAlike = QString::fromStdString(peer).contains(plainLabel)
            || (peer == writer && isNodeLabel(peer) && peer != "hostport");
        // Outside Raft's own messages, "C2" is a client and no candidate.
        if (!m_result.isOfRaft && (writer == "c" || peer == "c")) {
            m_result.meaning = Meaning::None;
            m_result.peer = Sentence::none;
            m_result.node = writer == "c" ? Sentence::none : m_result.node;
        }
    }

    void findTerms()
    {
        static const auto term =
            rule("(?| TERM (?:(?:is|->|now|from|to|of|id|num|higher|updated?|changed?|increased?|become) "
                 ")*(#)(?: (?:->|to) (#))?|"
                 " (?:at|in|for) (#) term(?! #))(?= )");
        static const auto ofEntry =
            rule(" (?:(?:log|logs|last|prev|pre|entry|entries|included?|snap|snapshot|conflict|x|next|commit)"
                 "(?: #)?(?: of| with)?|index # (?:of|with))$");
        static const auto ofOther =
            rule(" (?:args?|reply|req|request|resp|response|rpc|its|his|their|other|peer|old|target|msg)$");
        static const auto own = rule("(?: (?:current|cur|curr|my|rf|own|self|local|new))$");
        static const auto otherNode = rule(" (?:NODE|ROLE|from|to|<-|->) # ");
        const Meaning meaning = m_result.meaning;
        const bool adopts = meaning == Meaning::Vote || m_text.startsWith(u" @term_ ")
            || (meaning >= Meaning::Leader && meaning <= Meaning::Follower
                && m_result.evidence >= Evidence::Change);
        for (const Match& found : term.globalMatch(m_text)) {
            const QString before = m_text.left(found.capturedStart());
            if (before.contains(ofEntry))
                continue;
            m_result.allTerms.push_back(slotAt(found.capturedStart(1)));
            if (before.contains(ofOther) && meaning != Meaning::Follower && meaning != Meaning::Vote
                && meaning != Meaning::Send)
                continue;
            const bool followsPeer = meaning != Meaning::Send
                && m_text.left(found.capturedStart() + 1).mid(m_nodeAt + 1).contains(otherNode);
            if (!adopts && !before.contains(own) && (followsPeer || !m_result.terms.empty()))
                continue;
            m_result.terms.push_back(slotAt(found.capturedStart(1)));
            if (found.capturedStart(2) >= 0 && (adopts || meaning == Meaning::None)
                && !m_text.contains(u" sen") && meaning != Meaning::Vote)
                m_result.terms.push_back(slotAt(found.capturedStart(2)));
        }
    }

    void findOwnAddress()
    {
        static const auto besideNode = rule("^# (?:at|on|addr|address) hostport (#) ");
        // "Node 3 listening on localhost:5003" or "Address: localhost:5003"
        static const auto announced =
            rule("^(?:(?!(?:ROLE|peers?|to|with|for|from|not|connect[a-z]*) )\\S* )*?"
                 "(?:(?:listen|start|serving|run|bind|bound|init)[a-z]* "
                 "(?:(?!(?:ROLE|peers?|to|with|for|from) )\\S+ ){0,4}?"
                 "(?:on|at) (?:addr |address )?|(?:(?<=^ |# )|@\\S+ |raft |my |own |listen )addr(?:ess)? "
                 ")hostport (#) ");
        const Match beside = m_nodeAt >= 0 ? besideNode.match(m_text.mid(m_nodeAt)) : Match();
        m_result.ownAddress = slotAt(beside.hasMatch() ? m_nodeAt + beside.capturedStart(1)
                                                       : announced.match(m_text).capturedStart(1));
        if (m_result.subject == m_result.ownAddress)
            m_result.subject = Sentence::none;
    }

    void findContext()
    {
        static const auto harmless = rule(
            "^(?:ROLE|TERM|@(?:lead|vote|term_|info)|,|->|in|at|of|for|to|the|is|now|with|and|bec[oa]m[a-z]+|"
            "convert[a-z]*|votes?|won|wins|election|elected)$");
        static const auto quantity =
            rule("^(?:votes?|majority|count|cnt|tally|log|index|len|length|with|got)$");
        int slot = 0;
        bool isQuantity = false;
        for (const QString& word : m_whole.split(u' ', Qt::SkipEmptyParts)) {
            if (word == u"#") {
                const auto& terms = m_result.terms;
                if (!isQuantity && slot != m_result.node && slot != m_result.subject
                    && !std::ranges::contains(terms, slot))
                    m_result.otherNumbers.push_back(slot);
                ++slot;
                continue;
            }
            const bool isHarmless = word.contains(harmless);
            isQuantity = word.contains(quantity) || (isQuantity && isHarmless);
            if (!isHarmless && !isQuantity)
                m_result.otherWords += word.toStdString();
        }
    }

    QString m_whole;
    std::string m_hints;
    QString m_text; // up to where a client's text may begin
    qsizetype m_nodeAt = -1;
    Sentence m_result;
};

} // namespace

Sentence parseSentence(const std::string& shape, const std::string& hints)
{
    return SentenceParser(shape, hints).parse();
}

Sentence parseBehindTag(const std::string& shape, const std::string& hints, int slot)
{
    static const auto named = rule("(?<! thread) (?:NODE|ROLE) # ");
    static const auto preposition = rule(" (?:to|for|from|of|by|with|->|<-)$");
    static const auto unexplained = rule("(?<! t| term| g| gid| group| hostport) #");
    QString text = QString::fromStdString(shape);
    qsizetype end = 0;
    for (int i = 0; i <= slot; ++i)
        end = text.indexOf(u'#', end) + 1;
    const qsizetype next = text.indexOf(named, end);
    const bool isObject = text.left(next).contains(preposition);
    end = next < 0 || isObject ? end : next;
    QString tag = text.left(end + 1);
    return parseSentence(
        (tag.replace(unexplained, QStringLiteral(" counter #")) + text.mid(end + 1)).toStdString(), hints);
}

bool isNodeLabel(const std::string& word)
{
    static const auto label = rule("^(?:NODE|ROLE|[cfl])$");
    return QString::fromStdString(word).contains(label);
}

} // namespace raft::trace::logs
