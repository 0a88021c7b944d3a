// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/course.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/trace/json.h"

#include <QCollator>
#include <QDir>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

namespace raft::course {

using files::ErrorText;
using trace::Json;
using trace::JsonLines;

namespace {

constexpr std::size_t mostLessons = 1'000;
constexpr std::size_t maxFolders = 10'000;

// "week 2" comes before "week 10", whatever the user's locale is.
QStringList naturallySorted(QStringList names)
{
    QCollator collator{QLocale(QLocale::English)};
    collator.setNumericMode(true);
    std::sort(names.begin(), names.end(), collator);
    return names;
}

// Deeper folders often hold other programs' files, such as a lab's package.json. These are not broken lessons.
bool isOtherJson(const std::string& path)
{
    const Result<std::string> text = scenario::readText(QString::fromStdString(path));
    const Result<JsonLines> lines = text ? JsonLines::parse(*text) : text.error();
    if (!lines)
        return false;
    const Json& root = lines->root();
    return !root.IsObject()
        || (trace::find(root, "scenario") == nullptr && trace::find(root, "steps") == nullptr);
}

class CourseReader {
public:
    Result<Course> readFolder(const QDir& folder)
    {
        m_course.title = folder.dirName().toStdString();
        addTree(folder, {});
        if (m_folders.size() > maxFolders)
            return Error{
                ErrorText::tr("“%1” has more than %2 folders").arg(folder.path().toStdString(), maxFolders)};
        return finish(folder.path().toStdString());
    }

    Result<Course> readFile(const QString& file, const std::vector<std::string>& languages)
    {
        const std::string path = file.toStdString();
        const Result<std::string> text = scenario::readText(file);
        if (!text)
            return text.error();
        const Result<JsonLines> lines = JsonLines::parse(*text);
        if (const Result<Ok> read = lines ? readRoot(*lines, QFileInfo(file).dir()) : lines.error(); !read)
            return Error{path + ": " + read.error().message};
        translate(path, languages);
        m_course.path = path;
        return finish(path);
    }

private:
    // `names` lead from the course's folder to this one.
    void addTree(const QDir& folder, const QStringList& names)
    {
        // A link may lead back to a folder that was already read.
        if (m_folders.size() > maxFolders || !m_folders.insert(folder.canonicalPath()).second)
            return;
        if (const Result<Ok> readable = files::checkReadable(folder.path().toStdString()); !readable)
            m_course.problems.push_back(readable.error().message);
        const QString title = names.isEmpty() ? folder.dirName() : names.join(QStringLiteral(" / "));
        m_course.chapters.push_back({title.toStdString(), {}, {}});
        for (const QString& name : naturallySorted(
                 folder.entryList({QStringLiteral("*.json"), QStringLiteral("*.json.gz")}, QDir::Files))) {
            const std::string path = folder.filePath(name).toStdString();
            if (m_lessons <= mostLessons
                && !scenario::declaresFormat(path, QStringLiteral("(translation|submission|course)"))
                && (names.size() < 2 || !isOtherJson(path)))
                addLesson(path);
        }
        for (const QString& name : naturallySorted(folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)))
            addTree(QDir(folder.filePath(name)), names + QStringList{name});
    }

    void addLesson(const std::string& id)
    {
        if (++m_lessons > mostLessons)
            return;
        Result<scenario::Scenario> found = scenario::find(id);
        if (!found) {
            m_course.problems.push_back(found.error().message);
            return;
        }
        const QString path = QString::fromStdString(found->path);
        m_course.chapters.back().lessons.push_back(
            {path.startsWith(QLatin1Char(':')) ? QFileInfo(path).baseName().toStdString() : id,
             std::move(*found)});
    }

    // Reads the title and the description, and returns the list that must come with them.
    static Result<const Json*> readPart(const JsonLines& lines, const Json& json,
                                        const std::vector<std::string_view>& members, std::string& title,
                                        std::string& about)
    {
        if (!json.IsObject())
            return lines.error(json, {}, ErrorText::tr("expected an object"));
        if (const Result<Ok> clean = lines.only(json, members); !clean)
            return clean.error();
        for (const auto& [name, out] : {std::pair("title", &title), std::pair("about", &about)}) {
            const Json* text = trace::find(json, name);
            if (text != nullptr && (!text->IsString() || text->GetStringLength() > scenario::longestText))
                return lines.error(
                    json, name,
                    ErrorText::tr("should be a string of at most %1 bytes").arg(scenario::longestText));
            *out = text != nullptr ? trace::viewOf(*text) : std::string_view();
        }
        if (title.empty())
            return lines.error(json, "title", ErrorText::tr("is missing"));
        const Json* list = trace::find(json, members.back());
        if (list == nullptr || !list->IsArray() || list->Size() > mostLessons)
            return lines.error(json, members.back(),
                               ErrorText::tr("should be a list of at most %1 items").arg(mostLessons));
        return list;
    }

    Result<Ok> readRoot(const JsonLines& lines, const QDir& folder)
    {
        const Json& root = lines.root();
        const Json* version = root.IsObject() ? trace::find(root, "course") : nullptr;
        if (version == nullptr)
            return Error{
                ErrorText::tr("this is not a course: expected a JSON object with the member “course”")};
        if (!version->IsInt() || version->GetInt() != 1)
            return lines.error(root, "course",
                               ErrorText::tr("should be 1, the only format version that this program reads"));
        const auto chapters = readPart(lines, root, {"course", "title", "about", "path", "chapters"},
                                       m_course.title, m_course.about);
        if (!chapters)
            return chapters.error();
        for (const Json& json : (*chapters)->GetArray()) {
            Chapter& chapter = m_course.chapters.emplace_back();
            const auto lessons =
                readPart(lines, json, {"title", "about", "lessons"}, chapter.title, chapter.about);
            if (!lessons)
                return lessons.error();
            for (const Json& lesson : (*lessons)->GetArray()) {
                if (!lesson.IsString())
                    return lines.error(json, "lessons",
                                       ErrorText::tr("should contain names of files or of built-in lessons"));
                const std::string name(trace::viewOf(lesson));
                const std::size_t place = chapter.lessons.size();
                addNamed(folder, QString::fromStdString(name));
                if (auto& known = m_places[name]; !known && chapter.lessons.size() > place)
                    known = {m_course.chapters.size() - 1, place};
            }
        }
        return readPath(lines);
    }

    // A lesson that was left out of its chapter is left out of the path too.
    Result<Ok> readPath(const JsonLines& lines)
    {
        constexpr int mostMinutes = 600;
        const Json* path = trace::find(lines.root(), "path");
        if (path == nullptr)
            return Ok{};
        if (!path->IsArray() || path->Size() > mostLessons)
            return lines.error(lines.root(), "path",
                               ErrorText::tr("should be a list of at most %1 items").arg(mostLessons));
        int stops = 0;
        for (const Json& stop : path->GetArray()) {
            if (!stop.IsObject())
                return lines.error(lines.root(), "path", ErrorText::tr("expected an object"));
            if (const Result<Ok> clean = lines.only(stop, {"lesson", "minutes", "introduces", "variants"});
                !clean)
                return clean.error();
            const Json* name = trace::find(stop, "lesson");
            const auto place = name != nullptr && name->IsString()
                ? m_places.find(std::string(trace::viewOf(*name)))
                : m_places.end();
            if (place == m_places.end())
                return lines.error(
                    stop, "lesson",
                    ErrorText::tr("should name a lesson of a chapter that is not yet on the path"));
            const Json* minutes = trace::find(stop, "minutes");
            if (minutes == nullptr || !minutes->IsInt() || minutes->GetInt() < 1
                || minutes->GetInt() > mostMinutes)
                return lines.error(stop, "minutes",
                                   ErrorText::tr("should be a whole number from 1 to %1").arg(mostMinutes));
            if (const auto at = m_places.extract(place).mapped()) {
                Lesson& lesson = m_course.chapters[at->first].lessons[at->second];
                lesson.stop = ++stops;
                lesson.minutes = minutes->GetInt();
                if (const Result<Ok> read = readContents(lines, stop, lesson); !read)
                    return read.error();
            }
        }
        return Ok{};
    }

    static Result<Ok> readContents(const JsonLines& lines, const Json& stop, Lesson& lesson)
    {
        for (const std::string_view member : {"introduces", "variants"}) {
            const Json* list = trace::find(stop, member);
            if (list == nullptr)
                continue;
            if (!list->IsArray() || !std::all_of(list->Begin(), list->End(), std::mem_fn(&Json::IsString)))
                return lines.error(stop, member, ErrorText::tr("should be a list of strings"));
            std::vector<std::string>& out =
                member == "variants" ? lesson.variants : lesson.introduces.emplace();
            for (const Json& item : list->GetArray())
                out.emplace_back(trace::viewOf(item));
        }
        std::vector<std::string> unplayed = lesson.scenario.offeredVariants();
        std::erase(unplayed, scenario::standard);
        for (const std::string& variant : lesson.variants) {
            if (std::erase(unplayed, variant) == 0)
                return lines.error(stop, "variants",
                                   ErrorText::tr("should name further variants of the lesson, each once"));
        }
        return Ok{};
    }

    // A file beside the course comes before a built-in lesson. The working directory plays no part.
    void addNamed(const QDir& folder, const QString& name)
    {
        const QString file = QDir::cleanPath(folder.filePath(name));
        if (QFileInfo(file).isFile())
            addLesson(file.toStdString());
        else if (name != QLatin1String("-") && !name.contains(QLatin1Char('.'))
                 && !name.contains(QLatin1Char('/')))
            addLesson(name.toStdString());
        else
            m_course.problems.push_back(
                files::cannotRead(file.toStdString(), files::systemReason(ENOENT)).message);
    }

    void translate(const std::string& path, const std::vector<std::string>& languages)
    {
        std::vector<std::string*> places{&m_course.title, &m_course.about};
        for (Chapter& chapter : m_course.chapters)
            places.insert(places.end(), {&chapter.title, &chapter.about});
        std::vector<std::string> originals(places.size());
        std::transform(places.begin(), places.end(), originals.begin(),
                       [](const std::string* text) { return *text; });
        const Result<scenario::Texts> texts = scenario::textsBeside(path, originals, languages);
        if (!texts) {
            m_course.problems.push_back(texts.error().message);
            return;
        }
        for (std::string* text : places)
            *text = texts->of(*text);
    }

    Result<Course> finish(const std::string& path)
    {
        if (m_lessons > mostLessons)
            return Error{ErrorText::tr("“%1” has more than %2 lessons").arg(path, mostLessons)};
        std::erase_if(m_course.chapters, [](const Chapter& chapter) { return chapter.lessons.empty(); });
        if (m_course.chapters.empty())
            return Error{m_course.problems.empty() ? ErrorText::tr("“%1” contains no lessons").arg(path)
                                                   : Text(m_course.problems.front())};
        return std::move(m_course);
    }

    Course m_course;
    std::size_t m_lessons = 0;
    std::set<QString> m_folders;
    std::map<std::string, std::optional<std::pair<std::size_t, std::size_t>>>
        m_places; // in the chapters, by name
};

} // namespace

Course shippedCourse(const std::vector<std::string>& languages)
{
    scenario::shipped(); // registers the resources
    Result<Course> course = CourseReader().readFile(QStringLiteral(":/course/course.json"), languages);
    return course ? std::move(*course) : Course{{}, {}, {}, {course.error().message}};
}

Result<Course> loadCourse(const std::string& path, const std::vector<std::string>& languages)
{
    const QString place = QDir::cleanPath(QFileInfo(QString::fromStdString(path)).absoluteFilePath());
    if (!QFileInfo(place).isDir())
        return CourseReader().readFile(place, languages);
    const QDir folder(place);
    const QStringList courseFiles =
        folder.entryList({QStringLiteral("course.json")}, QDir::Files); // in any letter case
    return courseFiles.isEmpty() ? CourseReader().readFolder(folder)
                                 : CourseReader().readFile(folder.filePath(courseFiles.first()), languages);
}

bool isCourse(const std::string& path)
{
    return QFileInfo(QString::fromStdString(path)).isDir()
        || scenario::declaresFormat(path, QStringLiteral("course"));
}

} // namespace raft::course
