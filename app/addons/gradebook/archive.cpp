// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/archive.h"

#include "app/addons/gradebook/gradebook.h"

#include <map>
#include <zip.h>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

// libzip refuses a whole file if one name is marked as UTF-8 but is not, or has a control character. One upload must
// not fail the class, so this clears the mark in the central directory. The offsets are those of APPNOTE.TXT §4.3.
void clearUtf8Marks(std::span<char> bytes)
{
    const std::string_view all(bytes.data(), bytes.size());
    const auto number = [&all](std::uint64_t at, unsigned size) {
        std::uint64_t value = 0;
        for (unsigned i = 0; i < size && at < all.size() && i < all.size() - at; ++i)
            value |= std::uint64_t{static_cast<unsigned char>(all[at + i])} << (8U * i);
        return value;
    };
    constexpr std::uint64_t zip64Locator = 0x07064B50;
    constexpr std::uint64_t directoryEntry = 0x02014B50;
    constexpr std::uint64_t entryBytes = 46;
    constexpr unsigned utf8Mark = 0x08; // in the second byte of the flags
    const std::size_t end = all.rfind("PK\x05\x06");
    if (end == std::string_view::npos)
        return;
    const bool isZip64 = end >= 20 && number(end - 20, 4) == zip64Locator;
    for (std::uint64_t at = isZip64 ? number(number(end - 12, 8) + 48, 8) : number(end + 16, 4);
         at < end && end - at >= entryBytes && number(at, 4) == directoryEntry;
         at += entryBytes + number(at + 28, 2) + number(at + 30, 2) + number(at + 32, 2))
        bytes[at + 9] = static_cast<char>(static_cast<unsigned char>(bytes[at + 9]) & ~utf8Mark);
}

zip_stat_t factsOf(zip* archive, std::uint64_t member)
{
    zip_stat_t facts{};
    zip_stat_index(archive, member, 0, &facts);
    return facts;
}

} // namespace

Archive::Archive(zip* opened) : m_zip(opened, zip_discard) { }

Result<Archive> Archive::open(std::span<char> bytes)
{
    if (bytes.empty()) // libzip would take it for a new archive.
        return gradeError(GradeTr::tr("this is not a readable zip file (it has 0 bytes)"));
    clearUtf8Marks(bytes);
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &error);
    zip* opened = source != nullptr ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    constexpr int truncatedZip = 35; // ZIP_ER_TRUNCATED_ZIP, which libzip has since 1.11
    const int code = zip_error_code_zip(&error);
    const bool isCut = (code == ZIP_ER_NOZIP || code == truncatedZip)
        && std::string_view(bytes.data(), bytes.size()).starts_with("PK\x03\x04");
    const QString reason =
        isCut ? GradeTr::tr("its end is missing") : QString::fromUtf8(zip_error_strerror(&error));
    zip_error_fini(&error);
    if (opened != nullptr)
        return Archive(opened);
    zip_source_free(source);
    return gradeError(GradeTr::tr("this is not a readable zip file (%1)").arg(reason));
}

std::uint64_t Archive::count() const
{
    return static_cast<std::uint64_t>(zip_get_num_entries(m_zip.get(), 0));
}

std::string Archive::nameOf(std::uint64_t member) const
{
    const char* name = zip_get_name(m_zip.get(), member, ZIP_FL_ENC_RAW);
    return name != nullptr ? name : "?";
}

std::uint64_t Archive::sizeOf(std::uint64_t member) const
{
    return factsOf(m_zip.get(), member).size;
}

std::optional<Error> Archive::whyUnsupported(std::uint64_t member) const
{
    const zip_stat_t facts = factsOf(m_zip.get(), member);
    if (facts.encryption_method != ZIP_EM_NONE)
        return gradeError(GradeTr::tr("the file is encrypted"));
    if (zip_compression_method_supported(facts.comp_method, 0) != 0)
        return std::nullopt;
    static const std::map<int, QString> names{{9, u"Deflate64"_s},  {12, u"bzip2"_s}, {14, u"LZMA"_s},
                                              {93, u"Zstandard"_s}, {95, u"XZ"_s},    {98, u"PPMd"_s}};
    const auto name = names.find(facts.comp_method);
    return gradeError(GradeTr::tr("Raftarium lacks the compression method %1")
                          .arg(name != names.end() ? name->second : QString::number(facts.comp_method)));
}

Result<std::string> Archive::read(std::uint64_t member) const
{
    const auto damaged = [](const QString& reason) {
        return gradeError(GradeTr::tr("the file is damaged (%1)").arg(reason));
    };
    const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(zip_fopen_index(m_zip.get(), member, 0),
                                                                  zip_fclose);
    if (!file)
        return damaged(QString::fromUtf8(zip_strerror(m_zip.get())));
    const std::uint64_t size = sizeOf(member);
    std::string bytes(size + 1, '\0'); // The size is only a claim.
    if (zip_fread(file.get(), bytes.data(), bytes.size()) != static_cast<zip_int64_t>(size)
        || zip_fread(file.get(), &bytes.back(), 1) != 0)
        return damaged(zip_error_code_zip(zip_file_get_error(file.get())) != ZIP_ER_OK
                           ? QString::fromUtf8(zip_file_strerror(file.get()))
                           : GradeTr::tr("its size is wrong"));
    bytes.pop_back();
    return bytes;
}

Result<std::string> zipped(const std::vector<std::pair<std::string, std::string>>& members)
{
    const Error failed{GradeTr::tr("the workbook could not be made").toStdString()};
    const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> memory(
        zip_source_buffer_create(nullptr, 0, 0, nullptr), zip_source_free);
    std::unique_ptr<zip_t, decltype(&zip_discard)> archive(
        memory ? zip_open_from_source(memory.get(), ZIP_TRUNCATE, nullptr) : nullptr, zip_discard);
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
    return isRead ? Result<std::string>(bytes) : failed;
}

} // namespace raft::gradebook
