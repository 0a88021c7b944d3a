// SPDX-License-Identifier: MIT
// Finds the submissions in folders and zip files.
#include "app/cli/course/gradebook.h"
#include "raftcore/files/input.h"

#include <QFileInfo>

#include <filesystem>
#include <zip.h>

namespace cli {

namespace {

constexpr int deepestArchive = 3;
constexpr std::uint64_t mostMembers = 10'000;
constexpr std::uint64_t mostUnpackedBytes = 256U << 20U;

using Archive = std::unique_ptr<zip_t, decltype(&zip_discard)>;

// What operating systems leave in folders.
bool isLitter(const std::filesystem::path& path)
{
    static const QStringList names{QStringLiteral("thumbs.db"), QStringLiteral("ehthumbs.db"),
                                   QStringLiteral("desktop.ini"), QStringLiteral("__macosx"),
                                   QStringLiteral("$recycle.bin")};
    return std::ranges::any_of(path, [](const std::filesystem::path& part) {
        const QString name = QString::fromStdString(part.native());
        return (name.startsWith(u'.') && name != u"." && name != u"..")
            || names.contains(name, Qt::CaseInsensitive);
    });
}

bool isArchive(const std::string& path)
{
    return QString::fromStdString(path).endsWith(u".zip", Qt::CaseInsensitive);
}

// Nothing is unpacked to the disk, so a member's name is only ever a text.
class Unpacker {
public:
    explicit Unpacker(std::vector<GradedFile>& rows) : m_rows(rows) { }

    void unpack(const Archive& archive, const std::string& path, int depth)
    {
        if (!archive)
            return refuse(path, GradeTr::tr("this is not a readable zip file"));
        const auto count = static_cast<std::uint64_t>(zip_get_num_entries(archive.get(), 0));
        if (m_members += count; m_members > mostMembers)
            return refuse(path, GradeTr::tr("the zip file has more than %1 files").arg(mostMembers));
        for (std::uint64_t i = 0; i < count; ++i) {
            const char* found = zip_get_name(archive.get(), i, ZIP_FL_ENC_GUESS);
            std::string name = found != nullptr ? found : "?";
            std::ranges::replace(name, '\\', '/');
            if (!name.ends_with('/') && !isLitter(name))
                add(archive, i, std::string(path).append("/").append(name), depth);
        }
    }

private:
    void refuse(const std::string& path, const QString& reason)
    {
        m_rows.push_back({path, raft::Error{reason.toStdString()}});
    }

    void add(const Archive& archive, std::uint64_t member, const std::string& path, int depth)
    {
        if (isArchive(path) && depth == deepestArchive)
            return refuse(path, GradeTr::tr("zip files may be nested %1 deep").arg(deepestArchive));
        zip_stat_t facts{};
        const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
            zip_fopen_index(archive.get(), member, 0), zip_fclose);
        if (!file || zip_stat_index(archive.get(), member, 0, &facts) != 0)
            return refuse(path, GradeTr::tr("the file is damaged or encrypted"));
        if (!isArchive(path) && facts.size > raft::files::limit::scenarioBytes)
            return refuse(path, GradeTr::tr("the file is too large for a submission"));
        if (facts.size > mostUnpackedBytes - m_bytes)
            return refuse(path,
                          GradeTr::tr("the zip file holds more than %1 MiB").arg(mostUnpackedBytes >> 20U));
        m_bytes += facts.size;
        std::string bytes(facts.size + 1, '\0'); // The size is only a claim.
        if (zip_fread(file.get(), bytes.data(), bytes.size()) != static_cast<zip_int64_t>(facts.size)
            || zip_fread(file.get(), &bytes.back(), 1) != 0)
            return refuse(path, GradeTr::tr("the file is damaged or encrypted"));
        bytes.pop_back();
        if (!isArchive(path))
            return m_rows.push_back({path, raft::files::cleanText(bytes)});
        zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
        const Archive inner(zip_open_from_source(source, ZIP_RDONLY, nullptr), zip_discard);
        if (!inner)
            zip_source_free(source);
        unpack(inner, path, depth + 1);
    }

    std::vector<GradedFile>& m_rows;
    std::uint64_t m_members = 0, m_bytes = 0;
};

void addFile(const std::string& path, std::vector<GradedFile>& rows)
{
    if (isArchive(path))
        Unpacker(rows).unpack({zip_open(path.c_str(), ZIP_RDONLY, nullptr), zip_discard}, path, 1);
    else
        rows.push_back({path});
}

// Learning platforms give each student a subfolder. A broken link gets a row, and so does an unreadable folder.
void addFolder(const std::filesystem::path& folder, const QStringList& ownFiles,
               std::vector<GradedFile>& rows)
{
    std::error_code error;
    std::error_code ignored;
    for (std::filesystem::directory_iterator each(folder, error), end; each != end; each.increment(error)) {
        const std::filesystem::path& path = each->path();
        const auto isThis = [&](const QString& own) { return equivalent(path, own.toStdString(), ignored); };
        if (isLitter(path.filename()) || std::ranges::any_of(ownFiles, isThis))
            continue;
        if (each->is_directory(ignored) && !each->is_symlink(ignored))
            addFolder(path, ownFiles, rows);
        else if (each->is_regular_file(ignored) || !each->exists(ignored))
            addFile(path, rows);
    }
    if (error)
        rows.push_back({folder});
}

} // namespace

std::vector<GradedFile> filesToGrade(const QStringList& arguments, const QStringList& ownFiles)
{
    std::vector<GradedFile> rows;
    for (const QString& argument : arguments) {
        const auto first = std::ssize(rows);
        if (QFileInfo(argument).isDir())
            addFolder(argument.toStdString(), ownFiles, rows);
        else
            addFile(argument.toStdString(), rows);
        std::ranges::sort(rows.begin() + first, rows.end(), {}, &GradedFile::path);
    }
    return rows;
}

raft::Result<std::string> zipped(const std::vector<std::pair<std::string, std::string>>& members)
{
    const raft::Error failed{GradeTr::tr("the workbook could not be made").toStdString()};
    const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> memory(
        zip_source_buffer_create(nullptr, 0, 0, nullptr), zip_source_free);
    Archive archive(memory ? zip_open_from_source(memory.get(), ZIP_TRUNCATE, nullptr) : nullptr,
                    zip_discard);
    if (!archive)
        return failed;
    zip_source_keep(memory.get());
    for (const auto& [name, bytes] : members) {
        zip_source_t* source = zip_source_buffer(archive.get(), bytes.data(), bytes.size(), 0);
        if (zip_file_add(archive.get(), name.c_str(), source, 0) < 0) {
            zip_source_free(source);
            return failed;
        }
    }
    zip_t* whole = archive.release();
    if (zip_close(whole) != 0) {
        zip_discard(whole);
        return failed;
    }
    zip_stat_t facts{};
    if (zip_source_stat(memory.get(), &facts) != 0 || zip_source_open(memory.get()) != 0)
        return failed;
    std::string bytes(facts.size, '\0');
    const bool isRead = zip_source_read(memory.get(), bytes.data(), bytes.size()) == std::ssize(bytes);
    zip_source_close(memory.get());
    return isRead ? raft::Result<std::string>(bytes) : failed;
}

} // namespace cli
