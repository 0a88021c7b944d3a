// SPDX-License-Identifier: MIT
// The platform layer for Windows. It has no manifest, so it also shows that a program that embeds a node needs none.
#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/lockfile.h"
#include "raftcore/platform/paths.h"
#include "raftcore/platform/process.h"
#include "raftcore/platform/replacement.h"
#include "raftcore/platform/sockets.h"
#include "raftcore/platform/spill.h"
#include "raftcore/platform/timers.h"
#include "tests/windows/harness.h"

#include <algorithm>
#include <atomic>
#include <fcntl.h>
#include <io.h>
#include <mmsystem.h>
#include <vector>

namespace {

using namespace raft::platform;
using namespace windowstest;
using raft::platform::LockFile; // Windows has a function of this name.
namespace fs = std::filesystem;

// An empty working directory, with a name that no single code page can spell.
class Scratch {
public:
    Scratch()
    {
        fs::create_directory(m_folder);
        fs::current_path(m_folder);
    }
    ~Scratch()
    {
        std::error_code ignored;
        fs::current_path(m_before, ignored);
        fs::remove_all(m_folder, ignored);
    }

private:
    fs::path m_before = fs::current_path();
    fs::path m_folder = toPath(win32::temporaryFolder() + "Zoë 日😀" + win32::randomDigits());
};

bool put(const std::string& name, std::string_view bytes)
{
    Replacement file(Location::ofOutput(name));
    return file.open() && writeAll(file.descriptor(), bytes) && file.replaceTarget() && file.finish();
}

std::string contents(const std::string& name)
{
    std::FILE* file = openStreamForReading(name);
    REQUIRE(file != nullptr);
    std::string bytes(1'000, '\0');
    bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file));
    std::fclose(file);
    return bytes;
}

std::string fileNames()
{
    std::vector<std::string> names;
    for (const auto& each : fs::directory_iterator("."))
        names.push_back(toName(each.path().filename()));
    std::ranges::sort(names);
    std::string all;
    for (const std::string& name : names)
        all += name + ';';
    return all;
}

bool isSame(const std::string& one, const std::string& other)
{
    return Location::ofOutput(one).isSameFile(Location::ofInput(other));
}

// The retries count their pauses, so a test need not wait for them.
int pauses = 0;
std::optional<OtherProgram> scanner;
void WINAPI pauseUntilScanned(DWORD /*milliseconds*/)
{
    if (++pauses == 3)
        scanner.reset();
}

void bytesAndNamesStayAsTheyAre()
{
    const Scratch scratch;
    const std::string bytes("a\nb\r\n\x1a\0c", 8);
    REQUIRE(put("Ωμέγα 中😀.txt", bytes) && contents("Ωμέγα 中😀.txt") == bytes);
    REQUIRE(GetFileAttributesW(L"Ωμέγα 中😀.txt") != INVALID_FILE_ATTRIBUTES);
    REQUIRE(fileNames() == "Ωμέγα 中😀.txt;");
    REQUIRE(toName(toPath("ä") / "b") == "ä/b");
}

void aPathMayBeLongerThan260()
{
    const Scratch scratch;
    const std::string folder(150, 'f'), name = folder + '/' + std::string(200, 'n');
    REQUIRE(fs::create_directory(folder) && put(name, "old") && put(name, "new") && contents(name) == "new");
    REQUIRE(removeFile(name));
}

void errorsHaveTheirPosixNames()
{
    const Scratch scratch;
    REQUIRE(openForReading("missing") < 0 && errno == ENOENT);
    REQUIRE(openForReading(".") < 0 && errno == EISDIR);
    REQUIRE(!isReadable("missing") && isReadable("."));
    REQUIRE(!put("no/folder", "x") && errno == ENOENT);
    REQUIRE(!put(".", "x") && errno == EISDIR);
    for (const char* name : {"who?", "ab:c", "a<b", "\"a\"", "a|b", "a*"})
        REQUIRE(!put(name, "x") && errno == EILSEQ);
    REQUIRE(fileNames().empty());
}

void aFileIsTheSameUnderEveryName()
{
    const Scratch scratch;
    REQUIRE(put("Zoë.log", "a") && put("other", "a") && fs::create_directory("sub"));
    REQUIRE(CreateHardLinkW(L"hard", L"Zoë.log", nullptr));
    const std::string absolute = toName(fs::current_path()) + "/Zoë.log";
    for (const std::string& name :
         std::vector<std::string>{"ZOË.LOG", "sub\\..\\Zoë.log", "Zoë.log. ", "hard", absolute})
        REQUIRE(isSame(name, "Zoë.log") && !isSame(name, "other"));
    for (const char* name : {"NËW", "sub/../nëw", "nëw."})
        REQUIRE(isSame(name, "nëw") && !isSame(name, "sub/nëw"));
    REQUIRE(!isSame("NUL", "nul") && !Location::ofOutput("NUL").isRegularFile() && put("NUL", "x"));
    const OtherProgram exclusive("other", 0);
    REQUIRE(isSame("OTHER", "other") && Location::ofInput("other").isRegularFile());
}

void filesWithoutNumbersAreToldApartByName()
{
    const Scratch scratch;
    REQUIRE(put("a", "") && put("b", ""));
    const Injection networkDrive(
        nullptr, "GetFileInformationByHandle", +[](HANDLE, BY_HANDLE_FILE_INFORMATION* facts) -> BOOL {
            *facts = {};
            return TRUE;
        });
    REQUIRE(isSame("a", "A") && !isSame("a", "b"));
}

void anAbandonedOrFailedWriteLeavesTheOldFile()
{
    const Scratch scratch;
    REQUIRE(put("file", "old"));
    {
        Replacement file(Location::ofOutput("file"));
        REQUIRE(file.open() && writeAll(file.descriptor(), "new") && file.nameTemporary());
        REQUIRE(contents(file.path()) == "new"); // as ffmpeg opens it
    }
    {
        const Injection failing(
            nullptr, "FlushFileBuffers", +[](HANDLE) { return failWith(ERROR_DISK_FULL); });
        REQUIRE(!put("file", "new") && !flushToDisk("file") && errno == ENOSPC);
    }
    REQUIRE(contents("file") == "old" && fileNames() == "file;");
}

void aRecordingGrowsInPlaceAndCanBeRead()
{
    const Scratch scratch;
    Replacement file(Location::ofOutput("run"));
    REQUIRE(file.open() && writeAll(file.descriptor(), "a") && file.replaceTarget()
            && writeAll(file.descriptor(), "b"));
    const OtherProgram viewer("run");
    REQUIRE(contents("run") == "ab" && fileNames() == "run;");
}

void aScannerIsWaitedFor()
{
    const Scratch scratch;
    const Injection sleep(nullptr, "Sleep", pauseUntilScanned);
    for (const char* scanned : {"from", "to"}) {
        REQUIRE(put("from", "new") && put("to", "old"));
        pauses = 0;
        scanner.emplace(scanned);
        REQUIRE(moveFile("from", "to") && pauses == 3 && contents("to") == "new");
    }
    REQUIRE(put("from", "newer") && !moveToFreeName("from", "to") && errno == EEXIST);
    pauses = 0;
    scanner.emplace("from");
    REQUIRE(moveToFreeName("from", "free") && pauses == 3 && contents("to") == "new");
    REQUIRE(contents("free") == "newer" && removeFile("free"));
    pauses = 0;
    scanner.emplace("to");
    REQUIRE(removeFile("to") && pauses == 3 && fileNames().empty());
}

void aFileThatStaysOpenIsOverwrittenOrRefused()
{
    const Scratch scratch;
    const Injection sleep(nullptr, "Sleep", +[](DWORD) { });
    REQUIRE(put("file", "the old text"));
    {
        const OtherProgram viewer("file");
        REQUIRE(put("file", "new") && contents("file") == "new" && fileNames() == "file;");
        REQUIRE(put("next", "next") && !moveFile("next", "file") && !removeFile("file") && errno == ETXTBSY);
    }
    const OtherProgram spreadsheet("file", FILE_SHARE_READ);
    Replacement file(Location::ofOutput("file"));
    REQUIRE(!file.open() && errno == ETXTBSY && contents("file") == "new");
}

void aMoveIsWrittenThrough()
{
    const Scratch scratch;
    static DWORD given = 0;
    const Injection spy(
        nullptr, "MoveFileExW", +[](LPCWSTR from, LPCWSTR to, DWORD flags) {
            given = flags;
            return real<decltype(MoveFileExW)>("kernel32", "MoveFileExW")(from, to, flags);
        });
    REQUIRE(fs::create_directory("a") && put("a/file", "x") && (given & MOVEFILE_WRITE_THROUGH) != 0);
    REQUIRE(flushToDisk("a") && moveFile("a", "b") && given == MOVEFILE_WRITE_THROUGH);
    REQUIRE(SetFileAttributesW(L"b/file", FILE_ATTRIBUTE_READONLY) && flushToDisk("b/file"));
    REQUIRE((GetFileAttributesW(L"b/file") & FILE_ATTRIBUTE_READONLY) != 0);
    REQUIRE(removeFile("b/file") && !flushToDisk("b/file") && errno == ENOENT);
}

void aLockHasOneHolderAndGoesWithIt()
{
    const Scratch scratch;
    std::optional<LockFile> first(std::in_place, "lock");
    REQUIRE(first->lock() && first->claim() && first->setContents("first"));
    {
        LockFile second("lock");
        REQUIRE(second.isOpen() && !second.lock() && errno == EWOULDBLOCK);
        REQUIRE(!DeleteFileW(L"lock")); // Otherwise a third could lock a new file of this name.
        first.reset();
        REQUIRE(contents("lock").empty() && second.lock() && second.claim());
        REQUIRE(!LockFile("lock").lock());
    }
    REQUIRE(fileNames().empty());
}

// Wine lets everybody read a locked byte, so these two stand-ins refuse that as Windows does.
void theHolderCanBeReadAlthoughLocksAreMandatory()
{
    const Scratch scratch;
    static std::uint64_t firstLocked = 0;
    const Injection locking(
        nullptr, "LockFileEx",
        +[](HANDLE file, DWORD flags, DWORD zero, DWORD low, DWORD high, OVERLAPPED* place) {
            firstLocked = (std::uint64_t{place->OffsetHigh} << 32U) | place->Offset;
            return real<decltype(LockFileEx)>("kernel32", "LockFileEx")(file, flags, zero, low, high, place);
        });
    const Injection reading(
        nullptr, "ReadFile", +[](HANDLE file, void* bytes, DWORD size, DWORD* count, OVERLAPPED* place) {
            return size > firstLocked
                ? failWith(ERROR_LOCK_VIOLATION)
                : real<decltype(ReadFile)>("kernel32", "ReadFile")(file, bytes, size, count, place);
        });
    LockFile lock("lock");
    REQUIRE(lock.lock() && lock.claim() && lock.setContents("42\nraftarium\nhost\n"));
    const int reader = openForReading("lock");
    std::string block(65'536, '\0'); // A buffered reader asks for much more than there is.
    DWORD count = 0;
    const bool isRead =
        ReadFile(win32::handleOf(reader), block.data(), static_cast<DWORD>(block.size()), &count, nullptr)
        != 0;
    closeDescriptor(reader);
    REQUIRE(isRead && block.substr(0, count) == "42\nraftarium\nhost\n");
}

void aFileSystemWithoutLocksIsNotTakenForAHolder()
{
    const Scratch scratch;
    const Injection failing(
        nullptr, "LockFileEx",
        +[](HANDLE, DWORD, DWORD, DWORD, DWORD, OVERLAPPED*) { return failWith(ERROR_NOT_SUPPORTED); });
    const LockFile lock("lock");
    REQUIRE(!lock.lock() && errno != EWOULDBLOCK);
    REQUIRE(processExists(GetCurrentProcessId()) && !processExists(0x7FFF'FFF0));
}

// Bound to a free port on loopback.
struct Socket {
    Socket()
    {
        WSADATA data{};
        REQUIRE(WSAStartup(MAKEWORD(2, 2), &data) == 0);
        handle = socket(AF_INET, SOCK_DGRAM, 0);
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        int size = sizeof address;
        REQUIRE(bind(handle, name(), size) == 0 && getsockname(handle, name(), &size) == 0);
    }
    ~Socket() { closesocket(handle); }
    sockaddr* name() { return reinterpret_cast<sockaddr*>(&address); }

    SOCKET handle = INVALID_SOCKET;
    sockaddr_in address{};
};

void aDuplicateSendsFromTheSameAddress()
{
    Socket node, peer;
    const int copy = duplicateSocket(static_cast<int>(node.handle));
    const std::uint16_t port = ntohs(peer.address.sin_port);
    REQUIRE(sendDatagram(copy, "x", {{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF, 127, 0, 0, 1}, 0, port}));
    closeSocket(copy);
    sockaddr_in from{};
    int size = sizeof from;
    char byte = 0;
    REQUIRE(recvfrom(peer.handle, &byte, 1, 0, reinterpret_cast<sockaddr*>(&from), &size) == 1);
    REQUIRE(from.sin_port == node.address.sin_port);
    REQUIRE(sendto(node.handle, "y", 1, 0, peer.name(), sizeof peer.address) == 1);
}

void bothReportsOfUndeliveredDatagramsAreSwitchedOff()
{
    constexpr DWORD connectionReset = 0x9800000C, networkReset = 0x9800000F;
    static std::vector<DWORD> switchedOff;
    static DWORD refused = 0;
    const Injection windows(
        nullptr, "WSAIoctl",
        +[](SOCKET, DWORD code, void* in, DWORD size, void*, DWORD, const DWORD* returned, void*, void*) {
            if (code == refused || size != sizeof(BOOL) || returned == nullptr)
                return SOCKET_ERROR;
            if (*static_cast<BOOL*>(in) == FALSE)
                switchedOff.push_back(code);
            return 0;
        });
    const Socket node;
    REQUIRE(ignoreUndelivered(static_cast<int>(node.handle)));
    REQUIRE((switchedOff == std::vector{connectionReset, networkReset}));
    refused = connectionReset;
    REQUIRE(!ignoreUndelivered(static_cast<int>(node.handle)) && switchedOff.size() == 3);
}

void timersGetAsFineAsTheSystemAllows()
{
    static UINT finest = 1, ended = 0;
    static std::array<ULONG, 3> throttling{};
    const Injection begin(
        nullptr, "timeBeginPeriod",
        +[](UINT period) -> MMRESULT { return period < finest ? TIMERR_NOCANDO : TIMERR_NOERROR; });
    const Injection end(
        nullptr, "timeEndPeriod", +[](UINT period) -> MMRESULT {
            ended = period;
            return TIMERR_NOERROR;
        });
    const Injection windows10(
        nullptr, "SetProcessInformation", +[](HANDLE, int kind, void* state, DWORD size) {
            if (kind == ProcessPowerThrottling && size == sizeof throttling)
                std::memcpy(throttling.data(), state, size);
            return failWith(ERROR_INVALID_PARAMETER);
        });
    for (const auto& [allowed, granted] : {std::pair(1U, 1U), {4U, 4U}, {16U, 0U}}) {
        finest = allowed;
        ended = 0;
        REQUIRE(FineTimers().grantedMilliseconds() == granted);
        REQUIRE(ended == granted);
    }
    REQUIRE((throttling == std::array<ULONG, 3>{1, 4, 0})); // The policy to ignore the resolution is off.
}

void spilledDataComesBackAndLeavesNoFile()
{
    const Scratch scratch;
    {
        SpillFile file(".");
        std::uint64_t first = 9, second = 0;
        std::string bytes(3, '\0');
        REQUIRE(file.write("abc", 3, first) && file.read(0, 1, bytes.data()) && file.write("def", 3, second));
        REQUIRE(first == 0 && file.read(second, 3, bytes.data()) && bytes == "def"
                && !file.read(5, 3, bytes.data()));
        REQUIRE(!SpillFile("no folder").write("abc", 3, first));
    }
    REQUIRE(fileNames().empty());
    SpillBlocks blocks;
    std::vector<std::byte*> all;
    std::optional<Injection> fullDisk;
    for (int number = 1; number <= 6; ++number) {
        if (number == 5)
            fullDisk.emplace(
                nullptr, "CreateFileMappingW",
                +[](HANDLE, void*, DWORD, DWORD, DWORD, LPCWSTR) -> HANDLE { return nullptr; });
        std::byte* last = all.emplace_back(blocks.add() + SpillBlocks::blockBytes - 1);
        REQUIRE(*last == std::byte{0});
        *last = static_cast<std::byte>(number);
        MEMORY_BASIC_INFORMATION memory{};
        VirtualQuery(last, &memory, sizeof memory);
        REQUIRE((memory.Type == MEM_MAPPED) == (number > 1 && number < 5));
    }
    blocks.rest();
    for (int number = 1; const std::byte* last : all)
        REQUIRE(*last == static_cast<std::byte>(number++));
}

void ctrlCAndAPipeWithoutAReaderInterrupt()
{
    static std::atomic<int> interrupts = 0;
    static PHANDLER_ROUTINE routine = nullptr;
    const Injection console(
        nullptr, "SetConsoleCtrlHandler", +[](PHANDLER_ROUTINE given, BOOL) -> BOOL {
            routine = given;
            return TRUE;
        });
    const Injection sleep(nullptr, "Sleep", +[](DWORD) { ++pauses; });
    pauses = 0;
    onInterrupt([] { ++interrupts; });
    REQUIRE(routine != nullptr && routine(CTRL_C_EVENT) && routine(CTRL_BREAK_EVENT) && interrupts == 2
            && pauses == 0);
    // To return from this one would end the process.
    REQUIRE(routine != nullptr && routine(CTRL_CLOSE_EVENT) && interrupts == 3 && pauses == 1);
    std::array<int, 2> ends{};
    REQUIRE(_pipe(ends.data(), 4'096, _O_BINARY) == 0 && isPipe(ends[1]) && !isTerminal(ends[1]));
    closeDescriptor(ends[0]);
    REQUIRE(!writeAll(ends[1], "x") && errno == EPIPE && interrupts == 4);
    closeDescriptor(ends[1]);
}

} // namespace

int main()
{
    return runAll(
        {TEST(bytesAndNamesStayAsTheyAre), TEST(aPathMayBeLongerThan260), TEST(errorsHaveTheirPosixNames),
         TEST(aFileIsTheSameUnderEveryName), TEST(filesWithoutNumbersAreToldApartByName),
         TEST(anAbandonedOrFailedWriteLeavesTheOldFile), TEST(aRecordingGrowsInPlaceAndCanBeRead),
         TEST(aScannerIsWaitedFor), TEST(aFileThatStaysOpenIsOverwrittenOrRefused),
         TEST(aMoveIsWrittenThrough), TEST(aLockHasOneHolderAndGoesWithIt),
         TEST(theHolderCanBeReadAlthoughLocksAreMandatory), TEST(aFileSystemWithoutLocksIsNotTakenForAHolder),
         TEST(aDuplicateSendsFromTheSameAddress), TEST(bothReportsOfUndeliveredDatagramsAreSwitchedOff),
         TEST(timersGetAsFineAsTheSystemAllows), TEST(spilledDataComesBackAndLeavesNoFile),
         TEST(ctrlCAndAPipeWithoutAReaderInterrupt)});
}
