// SPDX-License-Identifier: MIT
#include "app/page/page.h"

#include "app/page/film.h"
#include "raftcore/course/authoring.h"
#include "raftcore/course/course.h"
#include "raftcore/course/exercise.h"
#include "raftcore/scenario/texts.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

// The resources of a static library must be pulled in, from outside any namespace.
static void initializePlayer()
{
    Q_INIT_RESOURCE(player);
}

namespace app::page {

using namespace Qt::StringLiterals;
using raft::Result;
using raft::scenario::Scenario;

namespace {

struct PageTr {
    Q_DECLARE_TR_FUNCTIONS(app::page)
};

QJsonObject labels()
{
    return {
        {u"leader"_s, PageTr::tr("Leader")},
        {u"term"_s, PageTr::tr("Term")},
        {u"committed"_s, PageTr::tr("Committed")},
        {u"uncommitted"_s, PageTr::tr("Uncommitted")},
        {u"volatile"_s, PageTr::tr("Not yet on disk")},
        {u"violations"_s, PageTr::tr("Violations")},
        {u"cluster"_s, PageTr::tr("Cluster")},
        {u"logs"_s, PageTr::tr("Logs")},
        {u"noLogs"_s, PageTr::tr("This recording does not contain the nodes' logs.")},
        {u"events"_s, PageTr::tr("Events")},
        {u"legend"_s, PageTr::tr("Legend")},
        {u"legendText"_s,
         PageTr::tr("Numbers and colors show the term. A node's outer ring is its election timer.")},
        {u"keys"_s,
         PageTr::tr("Keys: Space plays, the arrow keys go back and forward, and comma and period step "
                    "through events.")},
        {u"ask"_s, u"RequestVote"_s},
        {u"grant"_s, PageTr::tr("Vote granted")},
        {u"deny"_s, PageTr::tr("Vote denied")},
        {u"entries"_s, u"AppendEntries"_s},
        {u"accept"_s, PageTr::tr("Entries accepted")},
        {u"reject"_s, PageTr::tr("Entries rejected")},
        {u"heartbeat"_s, PageTr::tr("Heartbeat")},
        {u"snapshot"_s, PageTr::tr("Snapshot")},
        {u"request"_s, PageTr::tr("Client request")},
        {u"lost"_s, PageTr::tr("Lost message")},
        {u"play"_s, PageTr::tr("Play")},
        {u"pause"_s, PageTr::tr("Pause")},
        {u"back"_s, PageTr::tr("Previous event")},
        {u"forward"_s, PageTr::tr("Next event")},
        {u"previous"_s, PageTr::tr("Previous")},
        {u"next"_s, PageTr::tr("Next")},
        {u"reveal"_s, PageTr::tr("Show answer")},
        {u"nextLesson"_s, PageTr::tr("Next lesson")},
        {u"nextVariant"_s, PageTr::tr("Next variant")},
        {u"again"_s, PageTr::tr("Start over")},
        {u"position"_s, PageTr::tr("%1 of %2")},
        {u"time"_s, PageTr::tr("Time")},
        {u"speed"_s, PageTr::tr("Speed")},
        {u"variant"_s, PageTr::tr("Variant")},
        {u"contents"_s, PageTr::tr("Contents")},
        {u"theme"_s, PageTr::tr("Switch between light and dark")},
        {u"link"_s, PageTr::tr("Copy a link to this instant")},
        {u"copied"_s, PageTr::tr("Link copied")},
        {u"right"_s, PageTr::tr("Correct.")},
        {u"wrong"_s, PageTr::tr("Not quite.")},
        {u"takeaway"_s, PageTr::tr("Takeaway")},
        {u"exercise"_s, PageTr::tr("Exercise")},
        {u"hint"_s, PageTr::tr("Hint %1")},
        {u"budget"_s, PageTr::tr("Moves allowed: %1")},
        {u"download"_s, PageTr::tr("Save this exercise to solve it in Raftarium")},
        {u"unsupported"_s, PageTr::tr("This page needs a current browser with JavaScript.")},
    };
}

QString playerFile(const QString& name)
{
    QFile file(u":/page/"_s + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

// A zlib stream in base64, which browsers unpack by themselves. Qt puts the length before it.
QString packed(const QJsonObject& film)
{
    return QString::fromLatin1(
        qCompress(QJsonDocument(film).toJson(QJsonDocument::Compact)).mid(4).toBase64());
}

std::string document(const QString& title, const QString& about, const QJsonArray& chapters,
                     const Options& options)
{
    initializePlayer();
    const QString style = playerFile(u"page.css"_s);
    const QString script = playerFile(u"film.js"_s) + playerFile(u"picture.js"_s) + playerFile(u"panels.js"_s)
        + playerFile(u"player.js"_s);
    const auto digest = [](const QString& text) {
        return QString::fromLatin1(
            QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toBase64());
    };
    const QJsonObject course{
        {u"title"_s, title}, {u"about"_s, about}, {u"chapters"_s, chapters}, {u"labels"_s, labels()}};
    // Without "<", no text can end the element that holds the data, or open a comment in it.
    const QString data =
        QString::fromUtf8(QJsonDocument(course).toJson(QJsonDocument::Compact)).replace(u'<', u"\\u003c"_s);
    const QString language = options.languages.empty()
        ? u"en"_s
        : QString::fromStdString(options.languages.front()).replace(u'_', u'-');
    // One call fills all places, so a "%1" in a title stays as it is.
    return playerFile(u"page.html"_s)
        .arg(language.toHtmlEscaped(), digest(script), digest(style), title.toHtmlEscaped(), style,
             labels().value(u"unsupported"_s).toString().toHtmlEscaped(), data, script)
        .toStdString();
}

class LessonWriter {
public:
    LessonWriter(const Scenario& lesson, raft::scenario::Texts texts)
        : m_lesson(raft::course::studentsCopy(lesson))
        , m_texts(std::move(texts))
    { }

    Result<QJsonObject> write(const QString& id) const
    {
        QJsonObject lesson{{u"id"_s, id},
                           {u"title"_s, told(m_lesson.title)},
                           {u"about"_s, told(m_lesson.about)},
                           {u"moral"_s, told(m_lesson.moral)}};
        for (const std::string& panel : m_lesson.panels.value_or(std::vector<std::string>())) {
            if (panel == "state" || panel == "clients")
                lesson.insert(u"showsValues"_s, true);
        }
        std::vector<raft::scenario::Variant> variants = m_lesson.variants;
        variants.insert(
            variants.begin(),
            {std::string(raft::scenario::standard), PageTr::tr("Standard").toStdString(), {}, {}, {}});
        QJsonArray written;
        for (const raft::scenario::Variant& variant : variants) {
            const Result<QJsonObject> film =
                m_lesson.exercise ? filmExercise(lesson) : filmVariant(variant.name);
            if (!film)
                return raft::Error{(m_lesson.source.empty() ? m_lesson.title : m_lesson.source) + ": "
                                   + film.error().message};
            written.append(QJsonObject{{u"id"_s, QString::fromStdString(variant.name)},
                                       {u"title"_s, told(variant.title)},
                                       {u"about"_s, told(variant.about)},
                                       {u"film"_s, packed(*film)}});
        }
        lesson.insert(u"variants"_s, written);
        return lesson;
    }

private:
    using Names = std::map<std::string, std::string>;

    QString told(const std::string& text, const Names& names = {}) const
    {
        return QString::fromStdString(raft::scenario::filled(m_texts.of(text), names));
    }

    Result<QJsonObject> filmVariant(const std::string& variant) const
    {
        const auto run = raft::scenario::run(m_lesson, variant);
        if (!run)
            return run.error();
        if (!run->report.passed())
            return raft::Error{run->report.failures.front().message};
        return captioned(*run->lab, run->report.moments, variant);
    }

    Result<QJsonObject> filmExercise(QJsonObject& lesson) const
    {
        const auto assignment = raft::course::assign(m_lesson);
        if (!assignment)
            return assignment.error();
        const auto text = [&](const std::string& original) {
            return QString::fromStdString(assignment->filled(m_texts.of(original)));
        };
        QJsonArray goal;
        for (const raft::scenario::GoalPart& part : assignment->exercise().goal)
            goal.append(text(part.say.empty() ? part.that.json : part.say));
        QJsonArray hints;
        for (const std::string& hint : assignment->exercise().hints)
            hints.append(text(hint));
        lesson.insert(u"exercise"_s,
                      QJsonObject{{u"goal"_s, goal},
                                  {u"hints"_s, hints},
                                  {u"moves"_s, static_cast<qint64>(assignment->exercise().moves)},
                                  {u"file"_s, QString::fromStdString(raft::scenario::toJson(m_lesson))}});
        return captioned(*raft::course::startLab(*assignment), assignment->moments, raft::scenario::standard);
    }

    Result<QJsonObject> captioned(const raft::cluster::Lab& lab,
                                  const std::vector<raft::scenario::Moment>& moments,
                                  std::string_view variant) const
    {
        std::set<std::uint64_t> stops;
        QJsonArray captions;
        for (const raft::scenario::Moment& moment : moments) {
            stops.insert(moment.n);
            captions.append(captionOf(moment, variant));
        }
        if (lab.trace()->size() > mostPageEvents)
            return raft::Error{PageTr::tr("the lesson is too long for a web page; shorten it, or record it "
                                          "and export a range of the recording")
                                   .toStdString()};
        Result<QJsonObject> film = filmOf(*lab.trace(), {}, stops);
        if (film) {
            film->insert(u"captions"_s, captions);
            film->insert(u"end"_s, qint64{lab.now().count()});
        }
        return film;
    }

    QJsonObject captionOf(const raft::scenario::Moment& moment, std::string_view variant) const
    {
        const raft::scenario::Step& step = m_lesson.steps[moment.step];
        QJsonArray highlight;
        for (const raft::NodeId& node : moment.highlight)
            highlight.append(QString::fromStdString(node.toString()));
        QJsonObject caption{
            {u"event"_s, static_cast<qint64>(moment.n)},   {u"time"_s, qint64{moment.at.count()}},
            {u"text"_s, told(step.caption, moment.names)}, {u"why"_s, told(step.why, moment.names)},
            {u"action"_s, told(step.tryIt, moment.names)}, {u"highlight"_s, highlight}};
        if (moment.show) {
            QJsonArray parts;
            for (const std::string& part : *moment.show)
                parts.append(QString::fromStdString(part));
            caption.insert(u"show"_s, parts);
        }
        if (const raft::scenario::Question* question = raft::scenario::questionOf(step, variant)) {
            QJsonArray answers;
            for (std::size_t i = 0; i < question->answers.size(); ++i) {
                answers.append(QJsonObject{
                    {u"text"_s, told(question->answers[i], moment.names)},
                    {u"why"_s,
                     i < question->keys.size() ? told(question->keys[i].why, moment.names) : QString()}});
            }
            caption.insert(
                u"question"_s,
                QJsonObject{{u"text"_s, told(question->text, moment.names)},
                            {u"answers"_s, answers},
                            {u"right"_s, question->hasKey ? static_cast<int>(question->right) : -1},
                            {u"why"_s, told(question->why, moment.names)}});
        }
        return caption;
    }

    Scenario m_lesson;
    raft::scenario::Texts m_texts;
};

// A name for links, which does not reveal the author's folders.
QString linkName(const Scenario& lesson, const QStringList& taken)
{
    const QString name =
        lesson.path.empty() ? u"lesson"_s : QFileInfo(QString::fromStdString(lesson.path)).completeBaseName();
    QString unique = name;
    for (int k = 2; taken.contains(unique); ++k)
        unique = name + u'-' + QString::number(k);
    return unique;
}

} // namespace

Result<std::string> ofRun(const raft::trace::TraceStore& run, const Options& options)
{
    const Result<QJsonObject> film = filmOf(run, options);
    if (!film)
        return film.error();
    const QString title =
        options.title.empty() ? PageTr::tr("A Raft run") : QString::fromStdString(options.title);
    const QJsonObject variant{{u"id"_s, u"standard"_s}, {u"title"_s, title}, {u"film"_s, packed(*film)}};
    const QJsonObject lesson{{u"id"_s, u"run"_s}, {u"title"_s, title}, {u"variants"_s, QJsonArray{variant}}};
    return document(title, {}, {QJsonObject{{u"title"_s, title}, {u"lessons"_s, QJsonArray{lesson}}}},
                    options);
}

Result<std::string> ofLesson(const Scenario& lesson, const Options& options)
{
    raft::course::Course course;
    course.chapters.emplace_back().lessons.push_back({{}, lesson});
    return ofCourse(course, options);
}

Result<std::string> ofCourse(const raft::course::Course& course, const Options& options)
{
    std::size_t count = 0;
    for (const raft::course::Chapter& chapter : course.chapters)
        count += chapter.lessons.size();
    QString title = QString::fromStdString(course.title);
    QStringList ids;
    QJsonArray chapters;
    for (const raft::course::Chapter& chapter : course.chapters) {
        QJsonArray lessons;
        for (const raft::course::Lesson& lesson : chapter.lessons) {
            if (options.progress
                && !options.progress(static_cast<double>(ids.size()) / static_cast<double>(count)))
                return raft::Error{PageTr::tr("the export was canceled").toStdString()};
            ids << linkName(lesson.scenario, ids);
            const auto texts = raft::scenario::textsBeside(lesson.scenario, options.languages);
            const auto written =
                texts ? LessonWriter(lesson.scenario, *texts).write(ids.last()) : texts.error();
            if (!written)
                return written.error();
            lessons.append(*written);
            if (title.isEmpty())
                title = written->value(u"title"_s).toString();
        }
        chapters.append(QJsonObject{{u"title"_s, QString::fromStdString(chapter.title)},
                                    {u"about"_s, QString::fromStdString(chapter.about)},
                                    {u"lessons"_s, lessons}});
    }
    return document(title, QString::fromStdString(course.about), chapters, options);
}

} // namespace app::page
