// SPDX-License-Identifier: MIT
// Replays the recordings that record.py made. A name begins with the findings that its diagnosis must have.
// RAFTARIUM_RECORDINGS can name a folder of further recordings, whose claims are then verified too.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/facts.h"
#include "app/addons/outside/diagnosis/failure.h"
#include "app/addons/outside/diagnosis/findings.h"
#include "app/addons/outside/diagnosis/keyvalue.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/stateclaims.h"
#include "app/addons/outside/diagnosis/trail.h"
#include "raftcore/analysis/why/ending.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include <set>

#include <ranges>

namespace pinned {

namespace {

namespace diagnosis = addon::diagnosis;

struct Replay {
    QString name;
    bool isPinned = false;
    Recording recording;
    ui::why::Answer answer;
    std::vector<Claim> claims;                // all that the diagnosis can tell about it
    std::vector<std::string_view> breaches{}; // that the probes show in a test that passed
    std::vector<Claim> facts{};
    diagnosis::Complaint::Kind complaint{};
    NodeId named{}; // by the tester
};

// Wrong values, of which a verifier must refuse at least one.
std::vector<Claim::Value> falsified(const Claim::Value& value, const Recording& run)
{
    std::vector<Claim::Value> others;
    std::visit(
        [&]<class T>(const T& right) {
            if constexpr (std::is_same_v<T, NodeId>) {
                others.assign(run.nodes.begin(), run.nodes.end());
                others.emplace_back(NodeId("nobody"));
            } else if constexpr (std::is_same_v<T, Nodes>) {
                others = {run.nodes, Nodes(), Nodes{run.nodes.front()}};
            } else if constexpr (std::is_same_v<T, Term> || std::is_same_v<T, Index>) {
                others = {T(), T(1), right.next(), T(right.isZero() ? 0 : right.value() - 1)};
            } else if constexpr (std::is_same_v<T, Count>) {
                others = {right + 1};
            } else if constexpr (std::is_same_v<T, Duration>) {
                others = {Duration(), right * 100};
            } else if constexpr (std::is_same_v<T, Bytes>) {
                others = {Bytes{right.count + 1}};
            } else {
                others = {T{"something else"}};
            }
        },
        value);
    return others;
}

// What a failure of this kind must tell, given what its recording has. Of each list, one sentence is enough.
std::vector<std::vector<std::string_view>> owedFacts(const Replay& run)
{
    namespace says = diagnosis::says;
    namespace reads = diagnosis::reads;
    using diagnosis::Complaint;
    const auto has = [&](std::string_view what, std::uint64_t from = 0) {
        return !run.recording.noneSeen(from, run.recording.end, what, {}, [](const auto&) { return true; });
    };
    std::vector<std::vector<std::string_view>> owed;
    const auto oweIf = [&](bool isRecorded, std::vector<std::string_view> kinds) {
        if (isRecorded)
            owed.push_back(std::move(kinds));
    };
    if (run.complaint == Complaint::Crash) {
        const bool isOfNode = !run.answer.findings.empty() && !run.answer.findings.front().node.isEmpty();
        oweIf(has("state"), {says::hadVariables.sentence});
        oweIf(isOfNode && has("state"), {says::lastRan.sentence});
        oweIf(isOfNode && has("handled"),
              {reads::changedAt.sentence, reads::changed.sentence, says::restarted.sentence});
    } else if (run.complaint == Complaint::DifferentCommands) {
        oweIf(true, {says::applied.sentence});
        oweIf(true, {says::sentPrevious.sentence, says::sentNoPrevious.sentence});
        oweIf(has("handled"), {says::handledOn.sentence});
    } else if (run.complaint == Complaint::WrongResult) {
        oweIf(has("returns"), {says::getEnded.sentence, says::writeEnded.sentence, says::putEnded.sentence});
        oweIf(has("returns"), {says::answeredClerk.sentence});
    } else if (diagnosis::standstill.has(run.complaint) && !run.named.isEmpty()) {
        oweIf(has("state"), {says::hadVariables.sentence});
    } else if (diagnosis::standstill.has(run.complaint) && run.complaint != Complaint::NoVerdict) {
        oweIf(has("waits") || has("holds"),
              {says::waitsAt.sentence, says::waitsAfter.sentence, says::goroutinesWait.sentence});
        oweIf(has("ran"), {says::waitsAfter.sentence});
        oweIf(has("state"), {says::lastRan.sentence});
    }
    return owed;
}

} // namespace

class PinnedTest : public QObject {
    Q_OBJECT

    void replay(const QFileInfo& file, bool isPinned)
    {
        const auto loaded = trace::loadFile(file.filePath().toStdString());
        QVERIFY2(loaded, qPrintable(file.fileName()));
        const trace::TraceStore& store = *loaded->store;
        trace::History history(loaded->store);
        const trace::ClusterState& state = history.stateAfter(ui::why::lastEventOfRun(store));
        const index::RunIndex index = ui::indexOf(store);
        ui::why::Memory memory;
        const ui::why::Evidence evidence(state, state.t, store, index, &memory);
        Replay run{file.fileName(), isPinned, Recording(store), {}, {}};
        diagnosis::answerFailure(evidence, run.answer);
        const diagnosis::Inquiry inquiry(evidence,
                                         diagnosis::readAhead(memory, evidence.store, evidence.state.n));
        for (const std::vector<Claim>& claims :
             {diagnosis::missingStep(inquiry), diagnosis::lastSteps(inquiry)})
            run.claims.insert(run.claims.end(), claims.begin(), claims.end());
        // A detection that is outranked here may be told for another recording.
        const auto keep = [&](const std::vector<Claim>& claims) {
            run.claims.insert(run.claims.end(), claims.begin(), claims.end());
        };
        for (const diagnosis::Suspicion& suspicion : diagnosis::suspicionsOf(inquiry))
            keep(suspicion.detection.evidence);
        const diagnosis::WrongSteps wrong = diagnosis::wrongStepsOf(inquiry);
        std::map<std::string_view, std::size_t>
            kept; // Verifying is slow, and a mistake may be made thousands of times.
        for (const diagnosis::WrongStep& step : wrong) {
            if (++kept[step.code->code] <= 3)
                keep(step.evidence);
        }
        keep(diagnosis::Trail(inquiry, wrong).steps());
        run.facts = diagnosis::diagnose(inquiry).facts;
        run.complaint = inquiry.complaint.kind;
        run.named = inquiry.complaint.node;
        keep(run.facts);
        for (const ui::why::Finding& finding : run.answer.findings)
            keep(finding.claims);
        for (const diagnosis::Violation& violation : inquiry.ledger.violations)
            QVERIFY2(diagnosis::Code::find(violation.why.code), qPrintable(run.name));
        if (inquiry.complaint.kind == diagnosis::Complaint::Passed && run.answer.findings.empty())
            std::ranges::copy(kept | std::views::keys, std::back_inserter(run.breaches));
        // A correct service is not blamed, even if its test should fail. The same request in the log twice is legal.
        if (run.name.startsWith("none.kv-")) {
            diagnosis::Inquiry failed = inquiry;
            failed.complaint.kind = diagnosis::Complaint::WrongResult;
            QVERIFY2(diagnosis::diagnose(failed).findings.empty(), qPrintable(run.name));
        }
        m_replays.push_back(std::move(run));
    }

    static QStringList codesOf(const Replay& run) { return run.name.section(u'.', 0, 0).split(u'+'); }

    // The diagnosis of the first recording whose name begins so.
    QString textOf(const char* name) const
    {
        const auto run =
            std::ranges::find_if(m_replays, [&](const Replay& each) { return each.name.startsWith(name); });
        QString text;
        for (const ui::why::Reason& reason :
             run != m_replays.end() ? run->answer.reasons : std::vector<ui::why::Reason>())
            text += QString(reason.sentence) + u'\n';
        return text;
    }

    std::vector<Replay> m_replays;
    Verifiers m_verifiers;

private Q_SLOTS:
    void initTestCase()
    {
        addMessageVerifiers(m_verifiers);
        addWitnessVerifiers(m_verifiers);
        addStateVerifiers(m_verifiers);
        addKeyValueVerifiers(m_verifiers);
        addFactVerifiers(m_verifiers);
        const QStringList pattern{"*.raftlog*"};
        for (const QFileInfo& file :
             QDir(testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings"))
                 .entryInfoList(pattern))
            replay(file, true);
        if (const QString more = qEnvironmentVariable("RAFTARIUM_RECORDINGS"); !more.isEmpty()) {
            for (const QFileInfo& file : QDir(more).entryInfoList(pattern))
                replay(file, false);
        }
    }

    void eachRecordingGetsItsFindings()
    {
        QStringList wrong;
        for (const Replay& run : m_replays) {
            QStringList leading;
            std::set<bool> sorts;
            for (const ui::why::Finding& finding : run.answer.findings) {
                QVERIFY2(!finding.text.isEmpty() && !finding.events.empty(), qPrintable(run.name));
                if (finding.isAlsoFound || sorts.insert(finding.isProven).second)
                    leading << QString::fromStdString((finding.isAlsoFound ? "also-" : "") + finding.code);
            }
            if (leading.isEmpty())
                leading << "none";
            if (run.isPinned && !std::ranges::all_of(codesOf(run), [&](const QString& code) {
                    return leading.contains(code);
                }))
                wrong << run.name + " gets " + leading.join(u'+');
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void eachCauseHasARecording()
    {
        QStringList shown, missing;
        for (const Replay& run : m_replays)
            shown << (run.isPinned ? codesOf(run) : QStringList());
        for (const diagnosis::Cause& cause : diagnosis::table::causes) {
            const QString code = QString::fromUtf8(cause.code);
            if (!shown.contains(code) && !shown.contains("also-" + code))
                missing << code;
        }
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u' ')));
    }

    void eachClaimIsTrue()
    {
        QStringList untrue;
        for (const Replay& run : m_replays) {
            for (const Claim& claim : run.claims) {
                const auto verifier = m_verifiers.byKind.find(claim.kind);
                QVERIFY2(verifier != m_verifiers.byKind.end(), std::string(claim.kind).c_str());
                if (claim.events.empty() || !verifier->second(run.recording, claim))
                    untrue << run.name + ": " + QString(claim.text);
            }
        }
        QVERIFY2(untrue.isEmpty(), qPrintable(untrue.join(u'\n')));
    }

    void eachVerifierIsUsedAndRefusesWrongValues()
    {
        std::map<std::string_view, std::vector<bool>> refused;
        for (const Replay& run : m_replays) {
            for (const Claim& claim : run.isPinned ? run.claims : std::vector<Claim>()) {
                std::vector<bool>& values =
                    refused.try_emplace(claim.kind, claim.values.size()).first->second;
                for (std::size_t k = 0; k < values.size() && m_verifiers.byKind.contains(claim.kind); ++k) {
                    Claim changed = claim;
                    for (const Claim::Value& other : falsified(claim.values[k], run.recording)) {
                        changed.values[k] = other;
                        values[k] = values[k] || !m_verifiers.byKind[claim.kind](run.recording, changed);
                    }
                }
            }
        }
        QStringList weak;
        for (const auto& [kind, verifier] : m_verifiers.byKind) {
            if (!refused.contains(kind))
                weak << QString::fromUtf8(kind) + " (unused)";
            else if (const auto lax = std::ranges::find(refused[kind], false); lax != refused[kind].end())
                weak << QString("%1 (value %2)")
                            .arg(QString::fromUtf8(kind))
                            .arg(lax - refused[kind].begin() + 1);
        }
        QVERIFY2(weak.isEmpty(), qPrintable(weak.join(u' ')));
    }

    void theWrongStepComesFirstAndLittleElseIsTold()
    {
        for (const Replay& run : m_replays) {
            const std::vector<ui::why::Finding>& found = run.answer.findings;
            QVERIFY2(run.answer.reasons.size() <= 16
                         && std::ranges::is_partitioned(found, std::not_fn(&ui::why::Finding::isAlsoFound)),
                     qPrintable(run.name));
            for (std::size_t k = 1; k < found.size(); ++k)
                QVERIFY2(found[k].isProven || found[k].isAlsoFound, qPrintable(run.name));
            for (const ui::why::Reason& reason : run.answer.reasons)
                QVERIFY2(!reason.hasPlace || QString(reason.sentence).contains(".go:"), qPrintable(run.name));
        }
    }

    void eachKindOfFailureTellsItsFactsBeforeAnyCause()
    {
        QStringList missing;
        for (const Replay& run : m_replays) {
            const std::vector<ui::why::Reason>& reasons = run.answer.reasons;
            const auto cause =
                std::ranges::find(reasons, ui::why::Reason::Weight::Blocks, &ui::why::Reason::weight);
            for (const std::vector<std::string_view>& kinds : owedFacts(run)) {
                // A cause's own evidence may tell a stack in other words.
                const auto isTold = [&](const Claim& fact) {
                    return std::ranges::count(kinds, fact.kind) > 0
                        && std::any_of(reasons.begin(), cause, [&](const ui::why::Reason& reason) {
                               return reason.sentence == fact.text
                                   || (fact.kind == diagnosis::says::waitsAt.sentence
                                       && reason.event == fact.events.front());
                           });
                };
                if (std::ranges::none_of(run.facts, isTold))
                    missing << run.name + ": " + QString::fromUtf8(kinds.front());
            }
        }
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u'\n')));
    }

    // These mistakes are made in a follower's handler, which the probes find by other means than the facts do.
    void theRequestThatMadeNodesDifferIsTheOneThatWasMishandled()
    {
        int compared = 0;
        for (const Replay& run : m_replays) {
            const QStringList mishandled{"conflict-not-deleted", "prevlogterm-not-compared",
                                         "commits-beyond-match", "accepted-stale-term"};
            const auto told = std::ranges::find(run.facts, diagnosis::says::handledOn.sentence, &Claim::kind);
            if (!mishandled.contains(codesOf(run)[0]) || told == run.facts.end())
                continue;
            const ui::why::Finding& finding = run.answer.findings.at(0);
            const auto isOfHandler = [&](std::uint64_t n) {
                return n == told->events[0] || n == told->events[1];
            };
            QVERIFY2(std::ranges::any_of(finding.events, isOfHandler), qPrintable(run.name));
            ++compared;
        }
        QVERIFY(compared >= 7);
    }

    void aWrongStepThatWasSeenIsNotCalledLikely()
    {
        const QString seen = textOf("conflict-not-deleted.probed-never"),
                      guessed = textOf("applier-stuck.probed-");
        QVERIFY2(seen.contains("Wrong step seen: ") && !seen.contains("Likely cause"), qPrintable(seen));
        QVERIFY2(guessed.contains("Likely cause: ") && !guessed.contains("step seen"), qPrintable(guessed));
        for (const Replay& run : m_replays) {
            for (const ui::why::Finding& finding : run.answer.findings)
                QVERIFY2(!finding.isSeen
                             || (!finding.isProven
                                 && !run.recording.noneSeen(0, run.recording.end, "state", {},
                                                            [](const auto&) { return true; })),
                         qPrintable(run.name));
        }
    }

    void aReplyFromAnEarlierTermIsNamed()
    {
        const QString text = textOf("matchindex-too-high.probed-old-reply");
        QVERIFY2(text.contains("to a request from term 1.")
                     && text.contains(
                         "Wrong step seen: the leader counts the reply to a request from an earlier term"),
                 qPrintable(text));
        QVERIFY(textOf("matchindex-too-high.probed-own-log").contains("seen: matchIndex rises beyond"));
    }

    void theFactsAreAboutTheNodeThatFailed()
    {
        for (const Replay& run : m_replays) {
            if (run.named.isEmpty() || !diagnosis::standstill.has(run.complaint))
                continue;
            for (const Claim& fact : run.facts)
                QVERIFY2(run.recording.at(fact.events.front()).node == run.named,
                         qPrintable(QString(fact.text)));
            QVERIFY2(run.recording.at(run.answer.reasons.at(0).event).node == run.named,
                     qPrintable(run.name));
        }
        const QString text = textOf("snapshot-dropped.named-node");
        QVERIFY2(text.contains("restarted with a snapshot of 0") && !text.contains("waits at"),
                 qPrintable(text));
    }

    void aStuckCallNamesItsNode()
    {
        int stuck = 0;
        for (const Replay& run : m_replays) {
            const QString node =
                QRegularExpression(R"(a call into (\w+))").match(run.answer.verdict).captured(1);
            if (node.isEmpty())
                continue;
            ++stuck;
            QCOMPARE(run.named.toString(), node.toStdString());
            QVERIFY(run.answer.findings.at(0).node == run.named);
        }
        QVERIFY(stuck > 0);
    }

    void aCrashIsAboutTheNodeOfItsCauseOrAboutNone()
    {
        std::set<bool> kinds;
        for (const Replay& run : m_replays) {
            if (run.complaint != diagnosis::Complaint::Crash || run.answer.findings.empty())
                continue;
            const NodeId node = run.answer.findings.front().node;
            kinds.insert(node.isEmpty());
            QCOMPARE(run.answer.verdict.contains("does not show which node"), node.isEmpty());
            std::set<NodeId> told;
            for (const Claim& fact : run.facts) {
                const bool isOfRequest =
                    std::holds_alternative<trace::PacketSent>(run.recording.at(fact.events.front()).body);
                if (!isOfRequest)
                    told.insert(run.recording.at(fact.events.front()).node);
            }
            QVERIFY2(told.empty() || (node.isEmpty() ? told.size() > 1 : told == std::set{node}),
                     qPrintable(run.name));
        }
        QCOMPARE(kinds.size(), 2U);
    }

    void anApplierShowsThatItWokeAndSkippedTheEntry()
    {
        // Line 380 skips the entry, and line 381 would have put it into the batch.
        const QString text = textOf("applier-stuck.probed-");
        QVERIFY2(
            text.contains(QRegularExpression(R"(applier \(cond\)\. It last ran applier .* 377-380, 383)")),
            qPrintable(text));
        // So waking may stand among the things to check, but no sentence may blame it.
        const QStringList aboutWaking =
            text.split(QRegularExpression(R"(\.\s+|\n)")).filter(QRegularExpression(R"(\bw[ao]k(e|ing))"));
        QVERIFY2(!aboutWaking.isEmpty(), qPrintable(text));
        for (const QString& sentence : aboutWaking)
            QVERIFY2(sentence.startsWith("Check that "), qPrintable(sentence));
    }

    void aClerkThatIgnoresAnErrorDoesNotBlameItsServer()
    {
        for (const char* name : {"none.failed-kv-unknown-error", "none.failed-kv-refusal"})
            QVERIFY2(textOf(name).contains(QRegularExpression(R"(with \{Err:"Err\w+"\}\.\nA clerk's Get\()")),
                     name);
    }

    void aCrashIsNotBlamedOnALogThatTheProbesMisread()
    {
        const QString text = textOf("panic.hidden-snapshot");
        QVERIFY2(text.contains("lastApplied = 0") && !text.contains("its log ended")
                     && !text.contains("lastLogIndex ="),
                 qPrintable(text));
    }

    void anExitIsACrashWithItsMessageAndPlace()
    {
        QVERIFY(textOf("two-commands+panic.")
                    .contains(QRegularExpression(
                        R"(exited at raft\.go:\d+, becomeLeader ← .*: an entry without a term)")));
    }

    void aHungServiceShowsItsClerks()
    {
        const QString text = textOf("none.hung-");
        QVERIFY2(text.contains("A clerk has waited in its ") && text.contains("ErrTimeout")
                     && text.contains("client.go:"),
                 qPrintable(text));
    }

    void aRunThatFailsLaterIsNotCalledHealthy()
    {
        const auto loaded =
            trace::loadFile(testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings/"
                                                  "matchindex-not-raised.probed-missing.raftlog.gz")
                                .toStdString());
        QVERIFY(loaded);
        const trace::TraceStore& store = *loaded->store;
        trace::History history(loaded->store);
        const trace::ClusterState& state = history.stateAt(Time(1'000'000));
        const index::RunIndex index = ui::indexOf(store);
        const ui::why::Evidence evidence(state, state.t, store, index);
        QVERIFY(QString(diagnosis::answerOrDiagnose(ui::why::aboutFailure(state, store), evidence).verdict)
                    .contains("fails later"));
        for (const trace::NodeState& node : state.nodes) {
            const ui::why::Question question{ui::why::Ask::Term, ui::NodeRef{node.id}, {}, {}};
            QVERIFY(QString(diagnosis::answerOrDiagnose(question, evidence).verdict)
                        .contains("started an election"));
        }
    }

    void aBlockedNodeHasItsPlaceInTheCode()
    {
        const auto run = std::ranges::find_if(
            m_replays, [](const Replay& each) { return codesOf(each)[0] == "lock-taken-twice"; });
        QVERIFY(run != m_replays.end());
        const std::optional<diagnosis::CodePlace>& place = run->answer.findings.at(0).place;
        QVERIFY(place && place->line > 0);
        QCOMPARE(place->file + ' ' + place->function, "raft.go GetState");
        // It names the caller that holds the lock.
        QVERIFY(
            textOf("lock-taken-twice.").contains(QRegularExpression(R"(GetState ← raft\.go:\d+, Start )")));
        QVERIFY(!textOf("lock-taken-twice.").contains("A goroutine of"));
    }

    void aPlaceIsToldOnce() { QCOMPARE(textOf("former-leader-sends.probed-").count(" changed role of "), 1); }

    void aLoweredNextIndexIsShownWhereItFell()
    {
        for (const char* name : {"backtracking-too-slow.probed-", "nextindex-below-one.probed-"})
            QVERIFY2(textOf(name).contains(" changed nextIndex of "), name);
    }

    void aPlaceIsOnThePathOfItsFinding()
    {
        const QString stuck = textOf("nextindex-stuck.probed-");
        QVERIFY(stuck.contains(QRegularExpression(R"(AppendEntries \(raft\.go:\d+\) returned at line)")));
        QVERIFY(
            stuck.contains(QRegularExpression(R"(sendEntries \(raft\.go:\d+\) did not change nextIndex)")));
        QVERIFY(textOf("commit-needs-too-many.probed-").contains("At that time, matchIndex of "));
        QVERIFY(!textOf("state-lost-in-restart.probed-term").contains(" changed currentTerm "));
        QVERIFY(textOf("snapshot-not-restored.").contains("Make (raft.go:"));
    }

    void aKeptLockIsNotBlamedOnItsWaiters()
    {
        const QString known = textOf("lock-never-released.break-");
        QVERIFY(known.contains(QRegularExpression(R"(without unlocking at raft\.go:\d+, sendEntries)")));
        QVERIFY(!known.contains("A goroutine of"));
        const QString unknown = textOf("lock-never-released.helper-");
        QVERIFY(unknown.contains(", sendEntries.") && unknown.contains(", ticker (lock)"));
    }

    void aCauseNamesOnlyWhatTheRunHad()
    {
        QVERIFY(textOf("write-dropped.kv-filter-").contains(" is in the log at index "));
        QVERIFY(!textOf("write-dropped.kv-filter-").contains("snapshot"));
        QVERIFY(textOf("write-dropped.kv-values-").contains("not restored from it"));
        QVERIFY(textOf("field-not-sent.lower-case-commit").contains("has no field LeaderCommit."));
    }

    void aVariableThatFallsIsShownWhereItFell()
    {
        QVERIFY(textOf("several-appliers.probed-")
                    .contains(QRegularExpression(R"(Snapshot \(raft\.go:\d+\) changed lastApplied)")));
        QVERIFY(textOf("term-not-adopted.probed-term-falls").contains(" lowered currentTerm from "));
    }

    void aRunWithoutProbesHasItsPath()
    {
        const QString text = textOf("applied-different-commands.");
        QVERIFY2(text.contains("accepted a request with leaderCommit") && text.contains("Proven: "),
                 qPrintable(text));
    }

    void aBadIndexIsFollowedToItsWrite()
    {
        QVERIFY(textOf("nextindex-below-one.probed-late-reply").contains("sendEntries (raft.go:"));
        QVERIFY(textOf("nextindex-beyond-log.").contains(" changed nextIndex of "));
        QVERIFY(textOf("entries-misplaced+panic.").contains("did not have it at that index"));
    }

    // A test that passes gets no likely cause, so this asks the checks themselves.
    void theProbesFindNothingInCorrectPrograms()
    {
        QStringList alarms;
        for (const Replay& run : m_replays) {
            for (const std::string_view code : run.breaches)
                alarms << run.name + ": " + QString::fromUtf8(code);
        }
        QVERIFY2(alarms.isEmpty(), qPrintable(alarms.join(u'\n')));
    }

    void aProbedRunHasItsPlaceInTheCode()
    {
        for (const Replay& run : m_replays) {
            if (!run.name.contains(".probed-") || codesOf(run)[0] == "none")
                continue;
            const auto found = std::ranges::find_if(run.answer.findings, [&](const ui::why::Finding& each) {
                return codesOf(run)[0].endsWith(QString::fromStdString(each.code));
            });
            QVERIFY2(found != run.answer.findings.end() && found->place && !found->place->path.empty(),
                     qPrintable(run.name));
            QCOMPARE(found->place->file, "raft.go");
        }
    }

    void longValuesAreShownWhereTheyDiffer()
    {
        const auto abridged = [](const std::string& wanted, const std::string& got) {
            return diagnosis::abridgedMessage(diagnosis::parseComplaint("get wrong value, key 0, wanted:\n"
                                                                        + wanted + "\n, got\n" + got + '\n'));
        };
        const std::string same(300, 'a'), shown(21, 'a');
        QCOMPARE(abridged(same + "x", same + "y"),
                 "get wrong value, key 0, wanted:\n…" + shown + "x\n, got\n…" + shown + "y\n");
        QCOMPARE(abridged(same, ""),
                 "get wrong value, key 0, wanted:\n" + same.substr(0, 56) + "…\n, got\n\n");
        QCOMPARE(abridged("13", "14"), "get wrong value, key 0, wanted:\n13\n, got\n14\n");
    }

    void aTestersMessageIsParsed()
    {
        using diagnosis::Complaint;
        const Complaint order =
            diagnosis::parseComplaint("apply error: server 2 apply out of order, expected index 10, got 20");
        QVERIFY(order.kind == Complaint::OutOfOrder && order.node == NodeId("S2")
                && order.index == Index(20));
        const Complaint commands =
            diagnosis::parseComplaint("apply error: commit index=3 server=1 105 != server=2 104");
        QVERIFY(commands.kind == Complaint::DifferentCommands && commands.node == NodeId("S1")
                && commands.index == Index(3));
        QCOMPARE(diagnosis::parseComplaint("one(set x (1)) failed to reach agreement").command, "set x (1)");
        // A long command pushes the rest out of the recorded message, and may contain any word.
        const Complaint cut = diagnosis::parseComplaint("one(snapshot");
        QVERIFY(cut.kind == Complaint::NoAgreement && cut.command == "snapshot");
        const Complaint odd = diagnosis::parseComplaint("server 99999999999999999999999 is unwell, got ");
        QVERIFY(odd.kind == Complaint::Unknown && odd.node.isEmpty() && odd.index.isZero());
        const Nodes nodes{NodeId("S1"), NodeId("S2"), NodeId("S12")};
        QVERIFY(diagnosis::onlyNodeIn("expected that S12's log grows", nodes) == NodeId("S12"));
        QVERIFY(diagnosis::onlyNodeIn("apply error: server 2 went backward", nodes) == NodeId("S2"));
        QVERIFY(diagnosis::onlyNodeIn("a majority (S1, S2) elects a leader in 12 s", nodes).isEmpty());
    }
};

RAFTARIUM_TEST(PinnedTest, QCoreApplication)

} // namespace pinned

#include "tst_pinned.moc"
