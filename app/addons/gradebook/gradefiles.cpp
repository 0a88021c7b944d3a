// SPDX-License-Identifier: MIT
// Finds the submissions in folders and zip files, and who sent them.
#include "app/addons/gradebook/archive.h"
#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/pastedtext.h"
#include "raftcore/files/gzip.h"
#include "raftcore/files/input.h"
#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <filesystem>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

constexpr int deepestArchive = 3;

// What may be unpacked. Each upload has an allowance of its own, so that it cannot fail another student's.
struct Allowance {
    std::uint64_t files = 10'000;
    std::uint64_t bytes = 256U << 20U;
};
constexpr Allowance allowanceOfDownload{200'000, std::uint64_t{16} << 30U};

bool isArchive(const std::string& path)
{
    return QString::fromStdString(path).endsWith(u".zip", Qt::CaseInsensitive);
}

bool isWebPage(const std::string& path)
{
    return QFileInfo(QString::fromStdString(path)).suffix().startsWith(u"htm", Qt::CaseInsensitive);
}

// A file or folder, and what the names on the way to it say.
struct Place {
    std::string path;
    std::optional<Sender> sender{};
    bool isSenderInArgument = false;
    bool isLitter = false; // what operating systems leave in folders

    // The outermost sender counts, because students choose the names inside their uploads. But the lecturer chose
    // the names in the argument.
    void enter(const QString& name, bool isFolder, const std::string& parent)
    {
        static const QStringList litter{u"thumbs.db"_s, u"ehthumbs.db"_s, u"desktop.ini"_s, u"__macosx"_s,
                                        u"$recycle.bin"_s};
        const bool isHidden = name.startsWith(u'.') && name != u"." && name != u"..";
        auto named = isLitter || name.startsWith(u"._")
            ? std::nullopt
            : senderNamedBy(name, QString::fromStdString(parent), isFolder);
        // Universities write "." for a missing first name.
        isLitter = isLitter || (isHidden && !named && !name.startsWith(u". "))
            || litter.contains(name, Qt::CaseInsensitive);
        const bool yields = sender
            && (!sender->isCertain() || (isSenderInArgument && named && named->platform == sender->platform));
        if (named && (!sender || (yields && named->isCertain()))) {
            sender = std::move(named);
            isSenderInArgument = false;
        }
    }

    static Place ofArgument(const QString& argument)
    {
        Place place{argument.toStdString()};
        const QStringList names = QDir::cleanPath(argument).split(u'/');
        for (qsizetype i = 0; i < names.size() && !place.sender; ++i)
            place.sender = senderNamedBy(names[i], names.first(i).join(u'/'),
                                         i + 1 < names.size() || QFileInfo(argument).isDir());
        if (place.sender && !place.sender->isCertain() && isArchive(place.path))
            place.sender.reset();
        place.isSenderInArgument = true;
        return place;
    }

    Place entry(const std::filesystem::path& file, bool isFolder) const
    {
        Place place = *this;
        place.path = platform::toName(file);
        place.enter(QString::fromStdString(platform::toName(file.filename())), isFolder, path);
        return place;
    }

    Place member(const std::string& storedName) const
    {
        const QStringList names = QString::fromStdString(storedName).replace(u'\\', u'/').split(u'/');
        Place place = *this;
        for (qsizetype i = 0; i < names.size(); ++i) {
            const std::string parent = place.path;
            place.path.append("/").append(names[i].toStdString());
            place.enter(names[i], i + 1 < names.size(), parent);
        }
        return place;
    }
};

class Collector {
public:
    explicit Collector(const QStringList& ownFiles) : m_ownFiles(ownFiles) { }

    Result<Ok> addArgument(const QString& argument)
    {
        const auto first = std::ssize(m_rows);
        const Place place = Place::ofArgument(argument);
        m_left = allowanceOfDownload;
        if (QFileInfo(argument).isDir())
            addFolder(place);
        else
            addFile(place, true);
        if (m_failure)
            return gradeError(*m_failure);
        addSendersWithoutFiles(first);
        applyMetadata(argument, first);
        std::ranges::stable_sort(m_rows.begin() + first, m_rows.end(), {}, &GradedFile::path);
        return Ok{};
    }

    // Empty downloads alone are no submissions.
    std::vector<GradedFile> take()
    {
        return m_rows.size() == m_emptyDownloads ? std::vector<GradedFile>() : std::move(m_rows);
    }

private:
    GradedFile& addRow(const Place& place)
    {
        m_rows.push_back({place.path, place.sender ? std::vector{*place.sender} : std::vector<Sender>()});
        return m_rows.back();
    }

    void refuse(const Place& place, const QString& reason) { addRow(place).contents = gradeError(reason); }

    // A platform does not damage what it packs, so damage to its own zip file is not a student's doing.
    void reportDamage(const Place& place, const Error& error, bool isInDownload)
    {
        if (!isInDownload)
            addRow(place).contents = error;
        else if (!m_failure)
            m_failure = GradeTr::tr("%1. Nothing was written; download it again.")
                            .arg(QString::fromStdString(place.path + ": " + error.message));
    }

    // Learning platforms give each student a subfolder. A broken link gets a row, and so does an unreadable folder.
    void addFolder(const Place& folder)
    {
        noteSender(folder);
        std::error_code error;
        std::error_code ignored;
        for (std::filesystem::directory_iterator each(platform::toPath(folder.path), error), end; each != end;
             each.increment(error)) {
            const auto isThis = [&](const QString& own) {
                return equivalent(each->path(), platform::toPath(own.toStdString()), ignored);
            };
            const bool isFolder = each->is_directory(ignored) && !each->is_symlink(ignored);
            const Place place = folder.entry(each->path(), isFolder);
            if (place.isLitter || std::ranges::any_of(m_ownFiles, isThis))
                continue;
            if (isFolder)
                addFolder(place);
            else if (each->is_regular_file(ignored) || !each->exists(ignored))
                addFile(place, false);
            else // A link to a folder may lead in a circle, and a pipe may never end.
                refuse(place, GradeTr::tr("the file cannot be read"));
        }
        if (error)
            addRow(folder);
    }

    void addFile(const Place& place, bool isArgument)
    {
        if (!isArchive(place.path)) {
            std::error_code ignored; // A pipe can be read only once, and gradeFile() does that.
            const auto text = std::filesystem::is_regular_file(platform::toPath(place.path), ignored)
                ? files::readText(place.path, maxBytesOf(place))
                : Error{};
            if (!text || !(addMetadata(place, *text) || addPasted(place, *text)))
                addRow(place);
            return;
        }
        // QFile would decode the name, which may be in any encoding.
        const std::unique_ptr<FILE, int (*)(FILE*)> handle(platform::openStreamForReading(place.path),
                                                           std::fclose);
        QFile file;
        uchar* bytes = handle && file.open(handle.get(), QIODevice::ReadOnly)
            ? file.map(0, file.size(), QFile::MapPrivateOption)
            : nullptr;
        const bool isDownload = isArgument && !place.sender;
        if (bytes == nullptr && (!file.isOpen() || file.size() > 0))
            return reportDamage(place, gradeError(GradeTr::tr("the file cannot be read")), isDownload);
        Allowance allowance;
        unpack({reinterpret_cast<char*>(bytes), static_cast<std::size_t>(file.size())}, place, 1, isDownload,
               allowance);
    }

    void unpack(std::span<char> bytes, const Place& place, int depth, bool isDownload, Allowance& allowance)
    {
        const Result<Archive> archive = Archive::open(bytes);
        if (!archive)
            return reportDamage(place, archive.error(), isDownload);
        if (!isDownload && archive->count() > allowance.files)
            return refuse(place, GradeTr::tr("the zip file has more than %1 files").arg(Allowance().files));
        allowance.files -= isDownload ? 0 : archive->count();
        const std::size_t before = m_rows.size();
        bool hasSenders = false;
        for (std::uint64_t i = 0; i < archive->count() && !m_failure; ++i) {
            const Place member = place.member(archive->nameOf(i));
            const bool isUpload =
                isDownload || (member.sender && !(place.sender && place.sender->isCertain()));
            hasSenders = hasSenders || (member.sender && !place.sender);
            noteSender(member);
            Allowance own;
            if (!member.path.ends_with('/') && !member.isLitter)
                addMember(*archive, i, member, depth, isDownload, isUpload ? own : allowance);
        }
        if (m_rows.size() == before && !hasSenders) {
            refuse(place, GradeTr::tr("the zip file is empty, or has only hidden files"));
            m_emptyDownloads += isDownload ? 1 : 0;
        }
    }

    void addMember(const Archive& archive, std::uint64_t index, const Place& place, int depth,
                   bool isInDownload, Allowance& allowance)
    {
        const std::uint64_t size = archive.sizeOf(index);
        const bool isZip = isArchive(place.path);
        if (m_left.files-- == 0 || m_left.bytes < std::min(size, allowance.bytes)) {
            m_failure =
                GradeTr::tr("%1: the download holds more than %2 files or %3 GiB. Grade it in parts.")
                    .arg(QString::fromStdString(place.path), QString::number(allowanceOfDownload.files),
                         QString::number(allowanceOfDownload.bytes >> 30U));
            return;
        }
        if (isZip && depth == deepestArchive)
            return refuse(place, GradeTr::tr("zip files may be nested %1 deep").arg(deepestArchive));
        if (!isZip && size > maxBytesOf(place))
            return refuse(place, GradeTr::tr("the file is too large for a submission"));
        if (size > allowance.bytes)
            return refuse(place,
                          GradeTr::tr("the zip file holds more than %1 MiB").arg(Allowance().bytes >> 20U));
        if (const std::optional<Error> why = archive.whyUnsupported(index)) {
            addRow(place).contents = *why;
            m_rows.back().isUnsupported = true;
            return;
        }
        allowance.bytes -= size;
        m_left.bytes -= size;
        Result<std::string> bytes = archive.read(index);
        if (!bytes)
            return reportDamage(place, bytes.error(), isInDownload);
        if (isZip)
            return unpack(*bytes, place, depth + 1, false, allowance);
        const auto room =
            std::min<std::uint64_t>({files::limit::scenarioBytes, allowance.bytes, m_left.bytes});
        bytes = files::gunzipped(std::move(*bytes), room);
        const std::uint64_t growth = bytes ? std::max<std::uint64_t>(bytes->size(), size) - size : room;
        allowance.bytes -= growth;
        m_left.bytes -= growth;
        if (!bytes)
            return reportDamage(place, bytes.error(), false);
        const std::string text = files::decodeText(*bytes);
        if (!addMetadata(place, text) && !addPasted(place, text))
            addRow(place).contents = course::submissionFromJson(text);
    }

    // Returns false for a file that should itself be a submission.
    bool addPasted(const Place& place, const std::string& text)
    {
        const bool isPage = isWebPage(place.path);
        if (!isPage && course::submissionFromJson(text))
            return false;
        const std::vector<std::string> submissions = submissionsInText(text, isPage);
        if (isPage && submissions.empty())
            refuse(place, GradeTr::tr("the text contains no submission"));
        for (const std::string& each : submissions) {
            addRow(place).contents = course::submissionFromJson(each);
            m_rows.back().isPasted = true;
        }
        return isPage || !submissions.empty();
    }

    void noteSender(const Place& place)
    {
        if (place.sender && place.sender->platform == Platform::Moodle)
            m_senders.try_emplace(place.sender->key(), place);
    }

    void addSendersWithoutFiles(std::ptrdiff_t first)
    {
        for (const GradedFile& row : std::span(m_rows.begin() + first, m_rows.end())) {
            if (!row.senders.empty())
                m_senders.erase(row.senders.front().key());
        }
        for (const auto& [key, place] : std::exchange(m_senders, {}))
            refuse(place, GradeTr::tr("the folder is empty, or has only hidden files"));
    }

    // It holds the results of all earlier attempts.
    static constexpr std::size_t maxMetadataBytes = 64U << 20U;
    static std::size_t maxBytesOf(const Place& place)
    {
        return isMetadata(place) ? maxMetadataBytes : files::limit::scenarioBytes;
    }

    static bool isMetadata(const Place& place)
    {
        const QString name = QFileInfo(QString::fromStdString(place.path)).fileName();
        return !place.sender && (name == gradescopeMetadata || name == gradescopeExport);
    }

    bool addMetadata(const Place& place, const std::string& text)
    {
        if (!isMetadata(place))
            return false;
        const std::string folder = place.path.substr(0, place.path.rfind('/') + 1);
        auto found = sendersInExport(text, QString::fromStdString(folder));
        if (std::vector<Sender> senders = sendersInMetadata(text); !senders.empty())
            found[folder] = std::move(senders);
        m_metadata.insert_range(found);
        return !found.empty();
    }

    // Gradescope's metadata lies beside the folder "submission". As with names, the outermost one counts.
    void applyMetadata(const QString& argument, std::ptrdiff_t first)
    {
        const QString absolute = QDir::cleanPath(QFileInfo(argument).absoluteFilePath()) + u'/';
        const qsizetype folder = absolute.lastIndexOf(u"/submission/");
        const auto beside = folder < 0
            ? Error{}
            : files::readText((absolute.first(folder + 1) + gradescopeMetadata.toString()).toStdString(),
                              maxMetadataBytes);
        if (std::vector<Sender> senders = beside ? sendersInMetadata(*beside) : std::vector<Sender>();
            !senders.empty())
            m_metadata[{}] = std::move(senders);
        for (GradedFile& row : std::span(m_rows.begin() + first, m_rows.end())) {
            const auto found = std::ranges::find_if(
                m_metadata, [&row](const auto& each) { return row.path.starts_with(each.first); });
            if (found != m_metadata.end())
                row.senders = found->second;
        }
        m_metadata.clear();
    }

    const QStringList& m_ownFiles;
    std::vector<GradedFile> m_rows;
    std::size_t m_emptyDownloads = 0;
    // These are about one argument.
    Allowance m_left;
    std::optional<QString> m_failure;
    std::map<QString, Place> m_senders;
    std::map<std::string, std::vector<Sender>> m_metadata; // by folder
};

} // namespace

Result<std::vector<GradedFile>> filesToGrade(const QStringList& arguments, const QStringList& ownFiles)
{
    Collector collector(ownFiles);
    for (const QString& argument : arguments) {
        if (const Result<Ok> added = collector.addArgument(argument); !added)
            return added.error();
    }
    return collector.take();
}

} // namespace raft::gradebook
