// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/consensus/snapshot.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/inspector/probefacts.h"

namespace ui::inspector {

class ProbeFactsTest : public QObject {
    Q_OBJECT

    static constexpr std::string_view code = "package raft\n"
                                             "\n"
                                             "func (rf *Raft) RequestVote(args *Args) {\n"
                                             "\tif args.Stale {\n"
                                             "\t\treturn // <b>\n"
                                             "\t}\n"
                                             "\trf.currentTerm = args.Term\n"
                                             "}\n"
                                             "\n"
                                             "func other() {}\n";

    static void write(const QString& path, std::string_view text)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray::fromStdString(std::string(text)));
    }

    static QString shown(const QString& folder, const std::string& file,
                         const std::string& spans = "4 4?5 ^5")
    {
        LabSource source;
        source.addFolder(folder);
        const auto path = raft::trace::probed::parsePath("RequestVote " + file + ":3 " + spans);
        Facts facts;
        facts.sections = {
            source.show(path.value_or(raft::trace::probed::Path()), {{file, raft::crc32(code)}})};
        return facts.toText();
    }

private Q_SLOTS:
    void thePathIsMarked()
    {
        const QTemporaryDir lab;
        write(lab.filePath("elect.go"), code);
        QCOMPARE(shown(lab.path(), "elect.go").trimmed(),
                 "PATH THROUGH YOUR CODE\nelect.go\n"
                 "    3  func (rf *Raft) RequestVote(args *Args) {\n"
                 "▶   4    if args.Stale {\n"
                 "▶   5      return // <b>\n"
                 "    6    }\n"
                 "    7    rf.currentTerm = args.Term\n"
                 "    8  }");
        QVERIFY(shown(lab.path(), "elect.go", "7-99999999999999 500 0 x?").contains("▶   7"));
    }

    void aMissingOrChangedFileIsNotShown()
    {
        const QTemporaryDir lab;
        QVERIFY(shown(lab.path(), "elect.go").contains("is not in the current folder"));
        write(lab.filePath("elect.go"), "// new\n" + std::string(code));
        const QString text = shown(lab.path(), "elect.go");
        QVERIFY2(text.contains("has changed") && !text.contains("args.Stale"), qPrintable(text));
    }

    void onlyTheFoldersGoFilesAreShown()
    {
        const QTemporaryDir root;
        QVERIFY(QDir(root.path()).mkdir("lab"));
        write(root.filePath("secret.go"), code);
        write(root.filePath("lab/notes.txt"), code);
        QFile::link(root.filePath("secret.go"), root.filePath("lab/link.go"));
        for (const QString& name :
             QStringList{"../secret.go", root.filePath("secret.go"), "notes.txt", "link.go"})
            QVERIFY2(!shown(root.filePath("lab"), name.toStdString()).contains("args.Stale"),
                     qPrintable(name));
    }

    void aMessageOrAVoteShowsItsHandler()
    {
        using namespace raft::trace;
        const auto loaded =
            loadFile(testclass::sourcePath(
                         "tests/app/addons/outside/diagnosis/recordings/none.probed-plain.raftlog.gz")
                         .toStdString());
        QVERIFY(loaded);
        const TraceStore& store = *loaded->store;
        History history(loaded->store);
        const ClusterState& state = history.stateAfter(1);
        std::vector<Subject> subjects;
        Event event;
        for (std::uint64_t n = 1; store.read(n, event) && subjects.size() < 3; ++n) {
            const auto* sent = std::get_if<PacketSent>(&event.body);
            if (sent != nullptr
                && (subjects.empty() || std::holds_alternative<raft::VoteAccepted>(sent->msg))) {
                subjects.emplace_back(PacketRef{sent->id});
                subjects.emplace_back(EventRef{n});
            }
        }
        QCOMPARE(subjects.size(), 4U); // the first request for a vote, and the first vote
        for (const Subject& subject : subjects) {
            Facts facts;
            facts.sections.resize(1);
            ProbeFacts().addTo(facts, subject, state, store);
            QVERIFY2(facts.toText().contains("PATH THROUGH YOUR CODE")
                         && facts.toText().contains("if, else or case"),
                     qPrintable(facts.toText()));
        }
    }

    // The follower's log is what the probes read, although its replies claim another.
    void aNodeShowsWhatWasRead()
    {
        const auto loaded =
            raft::trace::loadFile(testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings/"
                                                        "conflict-not-deleted.probed-never.raftlog.gz")
                                      .toStdString());
        QVERIFY(loaded);
        raft::trace::History history(loaded->store);
        const raft::trace::ClusterState& state = history.stateAfter(loaded->store->size());
        ProbeFacts probes;
        std::set<raft::Term> terms;
        for (const raft::trace::NodeState& node : state.nodes) {
            Facts facts = factsOf(NodeRef{node.id}, state, state.t, loaded->store.get());
            probes.addTo(facts, NodeRef{node.id}, state, *loaded->store);
            const QString text = facts.toText();
            const QString last = QString("last entry: %1 (term %2)")
                                     .arg(node.log.lastIndex().value())
                                     .arg(node.log.lastTerm().value());
            QVERIFY2(text.contains(last) && text.count("lastApplied: ") == 1
                         && !text.contains("lastApplied: unknown"),
                     qPrintable(text));
            QVERIFY2(text.contains(QString("commitIndex: %1\n").arg(node.commitIndex.value())),
                     qPrintable(text));
            terms.insert(node.log.termAt(raft::Index(2)).value_or(raft::Term()));
        }
        QCOMPARE(terms.size(), 2U);
    }
};

RAFTARIUM_TEST(ProbeFactsTest, QCoreApplication)

} // namespace ui::inspector

#include "tst_probefacts.moc"
