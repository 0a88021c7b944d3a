// SPDX-License-Identifier: MIT
#include "app/page/page.h"

#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/course.h"
#include "raftcore/teaching/page/labels.h"
#include "raftcore/teaching/page/lesson.h"
#include "raftcore/teaching/page/sceneparts.h"
#include "raftcore/text/catalog.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>

#include <ranges>

// The resources of a static library must be pulled in, from outside any namespace.
static void initializePlayer()
{
    Q_INIT_RESOURCE(player);
}

namespace app::page {

using namespace Qt::StringLiterals;
using raft::Result;
using raft::page::PageTr;
using raft::page::Value;
using raft::page::Values;
using raft::scenario::Scenario;

namespace {

QByteArray contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString enginePath()
{
    return QCoreApplication::applicationDirPath() + u"/../share/raftarium/engine.wasm"_s;
}

QByteArray playerFile(const char* name)
{
    initializePlayer();
    return contentsOf(u":/page/"_s + QLatin1String(name));
}

// A zlib stream in base64, which browsers unpack by themselves. Qt puts the length before it.
Value packed(const QByteArray& bytes)
{
    return qCompress(bytes).mid(4).toBase64().toStdString();
}

Value packed(const Value& value)
{
    return packed(QByteArray::fromStdString(value.json()));
}

QByteArray catalogOf(const std::string& code)
{
    const QByteArray qm = contentsOf(u":/i18n/raftarium_%1.qm"_s.arg(QString::fromStdString(code)));
    return QByteArray::fromStdString(raft::Catalog::withoutIndex(qm.toStdString()));
}

std::string codeOf(const Options& options)
{
    if (options.languages.empty())
        return "en";
    return options.languages.back() == "zh" ? "zh_CN" : options.languages.back();
}

std::string document(const std::string& title, Value::Members data, const Options& options)
{
    const auto text = [](const char* name) { return QString::fromUtf8(playerFile(name)); };
    const QString style = text("page.css");
    const QString firstScript = text("start.js");
    QString script = u"\"use strict\";\n"_s;
    for (const char* name :
         {"film.js",      "scene.js",    "engine.js",   "placing.js",   "nodewords.js", "centers.js",
          "cards.js",     "picture.js",  "messages.js", "panels.js",    "answers.js",   "logs.js",
          "votemarks.js", "votes.js",    "pacing.js",   "inspector.js", "commands.js",  "storage.js",
          "sharing.js",   "exercise.js", "harm.js",     "challenge.js", "position.js",  "quiz.js",
          "viewpoint.js", "stage.js",    "sequence.js", "player.js",    "progress.js",  "contents.js",
          "turn.js",      "score.js",    "address.js",  "backup.js",    "keys.js",      "pages.js"})
        script += text(name);
    const auto digest = [](const QString& code) {
        return QString::fromLatin1(
            QCryptographicHash::hash(code.toUtf8(), QCryptographicHash::Sha256).toBase64());
    };
    data.insert(data.end(),
                {{"labels", raft::page::labels()},
                 {"voteLegend", raft::page::legendOfVotes()},
                 {"language", codeOf(options)},
                 {"manual", options.manual}});
    // Without "<", no text can end the element that holds the data, or open a comment in it.
    const QString json = QString::fromStdString(Value::object(data).json()).replace(u'<', u"\\u003c"_s);
    const QString unsupported = PageTr::tr(
        "This page needs a current browser with JavaScript. Phones often show a downloaded page without it. "
        "Open the page at its web address, or open the file on a computer.");
    // One call fills all places, so a "%1" in a title stays as it is.
    return text("page.html")
        .arg(QString::fromStdString(codeOf(options)).replace(u'_', u'-').toHtmlEscaped(), digest(script),
             digest(style), QString::fromStdString(title).toHtmlEscaped(), style, unsupported.toHtmlEscaped(),
             json, script, digest(firstScript), firstScript, QString(PageTr::tr("Loading…")).toHtmlEscaped())
        .toStdString();
}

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

// Writes the course in each of the page's languages. With the engine, a lesson is its file; without it, its films.
class CourseWriter {
public:
    CourseWriter(const raft::course::Course& course, const Options& options)
        : m_course(course)
        , m_options(options)
    {
        m_languages[codeOf(options)] = options.languages;
        for (const char* code : {"en", "de", "zh_CN"}) {
            if (m_hasEngine)
                m_languages.try_emplace(code, std::vector<std::string>{code});
        }
    }

    Result<std::string> write()
    {
        for (const raft::course::Chapter& chapter : m_course.chapters)
            m_count += chapter.lessons.size();
        std::map<int, Value> stops;
        Values chapters;
        for (const raft::course::Chapter& chapter : m_course.chapters) {
            Values lessons;
            for (const raft::course::Lesson& lesson : chapter.lessons) {
                const Result<Value> written = lessonOf(lesson.scenario);
                if (!written)
                    return raft::Error{
                        (lesson.scenario.source.empty() ? lesson.scenario.title : lesson.scenario.source)
                        + ": " + written.error().message};
                lessons.push_back(*written);
                if (lesson.stop > 0)
                    stops.emplace(lesson.stop,
                                  Value::object({{"id", m_ids.last().toStdString()},
                                                 {"minutes", lesson.minutes},
                                                 {"isSelfPaced", lesson.introduces.has_value()},
                                                 {"variants", lesson.variants}}));
            }
            chapters.emplace_back(lessons);
        }
        const Result<Scenario> script = raft::scenario::fromJson(playerFile("opening.json").toStdString());
        const Result<Value> opening = script ? lessonOf(*script) : script.error();
        if (!opening)
            return opening.error();
        Values path;
        path.append_range(stops | std::views::values);
        Value::Members headings;
        Value::Members catalogs;
        for (const auto& [code, languages] : m_languages) {
            headings.emplace_back(code, headingsIn(languages));
            if (m_hasEngine)
                catalogs.emplace_back(code, packed(catalogOf(code)));
        }
        return document(m_course.title.empty() ? m_firstTitle : m_course.title,
                        {{"course",
                          packed(Value::object({{"chapters", chapters},
                                                {"path", path},
                                                {"headings", Value::object(headings)},
                                                {"opening", *opening}}))},
                         {"engine", m_hasEngine ? packed(contentsOf(enginePath())) : Value()},
                         {"catalogs", Value::object(catalogs)}},
                        m_options);
    }

private:
    [[nodiscard]] Value headingsIn(const std::vector<std::string>& languages) const
    {
        raft::course::Course course = m_course;
        if (languages != m_options.languages && !course.path.empty()) {
            const auto translated = course.path.starts_with(':')
                ? raft::course::shippedCourse(languages)
                : raft::course::loadCourse(course.path, languages);
            if (translated && translated->chapters.size() == course.chapters.size())
                course = *translated;
        }
        Values chapters;
        for (const raft::course::Chapter& chapter : course.chapters)
            chapters.push_back(Value::object({{"title", chapter.title}, {"about", chapter.about}}));
        return Value::object({{"title", course.title}, {"about", course.about}, {"chapters", chapters}});
    }

    [[nodiscard]] Scenario publishedCopy(Scenario lesson) const
    {
        const bool isBuiltIn =
            lesson.path.starts_with(':') && (m_course.path.empty() || m_course.path.starts_with(':'));
        if (!lesson.exercise || !m_options.isPractice.value_or(isBuiltIn))
            return raft::course::studentsCopy(std::move(lesson));
        lesson.exercise->solution.clear();
        lesson.exercise->solutionSchedule.clear();
        return lesson;
    }

    Result<Value> lessonOf(const Scenario& original)
    {
        if (m_options.progress
            && !m_options.progress(static_cast<double>(m_ids.size()) / static_cast<double>(m_count)))
            return raft::Error{PageTr::tr("the export was canceled")};
        m_ids << linkName(original, m_ids);
        const Scenario lesson = publishedCopy(original);
        Value::Members words;
        Value::Members films;
        const std::vector<std::string> variants = lesson.variantNames();
        for (const auto& [code, languages] : m_languages) {
            const auto texts = raft::scenario::textsBeside(original, languages);
            if (!texts)
                return texts.error();
            words.emplace_back(
                code,
                Value::object({{"title", texts->of(lesson.title)},
                               {"about", texts->of(lesson.about)},
                               {"texts", m_hasEngine ? raft::scenario::toJson(*texts, lesson) : ""}}));
            if (code != codeOf(m_options))
                continue;
            if (m_firstTitle.empty())
                m_firstTitle = texts->of(lesson.title);
            const ui::text::ScopedNames names(lesson.names);
            for (const std::string& variant :
                 variants) { // A lesson that fails is refused, with the engine too.
                const auto staged = raft::page::stage(lesson, *texts, variant);
                if (!staged)
                    return staged.error();
                if (!m_hasEngine)
                    films.emplace_back(variant, pieceOf(*staged));
            }
        }
        return Value::object(
            {{"id", m_ids.last().toStdString()},
             {"title", lesson.title},
             {"words", Value::object(words)},
             {"isExercise", lesson.exercise.has_value()},
             {"isChallenge", lesson.exercise && lesson.exercise->isChallenge()},
             {"varies", lesson.exercise && lesson.exercise->seedByStudent},
             {"films", Value::object(films)},
             {"file", m_hasEngine || lesson.exercise ? raft::scenario::toJson(lesson) : ""}});
    }

    static Value pieceOf(const raft::page::StagedLesson& staged)
    {
        const raft::trace::TraceStore& run = *staged.lab->trace();
        raft::page::Camera camera(run, raft::page::Camera::Scenes::Recorded, {}, staged.stops());
        const auto film = camera.take(run.size(), staged.lab->now());
        return packed(Value::object({{"story", staged.story}, {"film", film.value_or(Value())}}));
    }

    const raft::course::Course& m_course;
    const Options& m_options;
    const bool m_hasEngine = hasEngine();
    std::map<std::string, std::vector<std::string>> m_languages;
    QStringList m_ids;
    std::size_t m_count = 0;
    std::string m_firstTitle;
};

} // namespace

bool hasEngine()
{
    return QFileInfo(enginePath()).isFile();
}

Result<std::string> ofRun(const raft::trace::TraceStore& run, const Options& options)
{
    const Result<Value> film = raft::page::filmOf(run, options.from, options.to, options.progress);
    if (!film)
        return film.error();
    const std::string title = options.title.empty() ? PageTr::tr("A Raft run").toStdString() : options.title;
    return document(title, {{"recording", packed(Value::object({{"film", *film}}))}}, options);
}

Result<std::string> ofLesson(const Scenario& lesson, const Options& options)
{
    raft::course::Course course;
    course.chapters.emplace_back().lessons.push_back({{}, lesson});
    return ofCourse(course, options);
}

Result<std::string> ofCourse(const raft::course::Course& course, const Options& options)
{
    return CourseWriter(course, options).write();
}

} // namespace app::page
