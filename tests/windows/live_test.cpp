// SPDX-License-Identifier: MIT
// Sockets, locks and a live cluster, with the errors that Windows has and Wine lacks injected into Qt.
#include "raftcore/network/udpport.h"
#include "raftcore/storage/clusterdirectory.h"
#include "tests/raftcore/cluster/livescene.h"

#include <QCoreApplication>

// <windows.h> comes last, because of its macros.
#include "tests/windows/harness.h"

#include <atomic>
#include <mmsystem.h>

namespace {

using namespace raft;
using namespace windowstest;

constexpr DWORD connectionResetReport = 0x9800000C; // SIO_UDP_CONNRESET
std::vector<BOOL> reportSettings;

// It also hides WSARecvMsg, so that Qt receives with a function that it imports.
int noteSettings(SOCKET socket, DWORD code, void* in, DWORD inSize, void* out, DWORD outSize, DWORD* returned,
                 WSAOVERLAPPED* overlapped, LPWSAOVERLAPPED_COMPLETION_ROUTINE routine)
{
    if (code == connectionResetReport)
        reportSettings.push_back(*static_cast<BOOL*>(in));
    if (code == SIO_GET_EXTENSION_FUNCTION_POINTER)
        return SOCKET_ERROR;
    return real<decltype(WSAIoctl)>("ws2_32", "WSAIoctl")(socket, code, in, inSize, out, outSize, returned,
                                                          overlapped, routine);
}

// As on Windows, a peek sees a waiting reset too, and a real receive uses it up.
int waitingResets = 0;
int receiveAfterResets(SOCKET socket, WSABUF* buffers, DWORD count, DWORD* size, DWORD* flags, sockaddr* from,
                       int* fromSize, WSAOVERLAPPED* overlapped, LPWSAOVERLAPPED_COMPLETION_ROUTINE routine)
{
    if (waitingResets == 0)
        return WSARecvFrom(socket, buffers, count, size, flags, from, fromSize, overlapped, routine);
    waitingResets -= (*flags & MSG_PEEK) == 0 ? 1 : 0;
    WSASetLastError(WSAECONNRESET);
    return SOCKET_ERROR;
}

int peekAfterResets(SOCKET socket, WSABUF* buffers, DWORD count, DWORD* size, DWORD* flags,
                    WSAOVERLAPPED* overlapped, LPWSAOVERLAPPED_COMPLETION_ROUTINE routine)
{
    return receiveAfterResets(socket, buffers, count, size, flags, nullptr, nullptr, overlapped, routine);
}

void resetsAreSwitchedOffAfterQtHasSwitchedThemOn()
{
    const Injection ofQt("Qt6Network", "WSAIoctl", noteSettings), ofOurs(nullptr, "WSAIoctl", noteSettings);
    reportSettings.clear();
    UdpPort port;
    REQUIRE(port.bind(QHostAddress::LocalHost, 0));
    REQUIRE(!reportSettings.empty() && reportSettings.back() == FALSE);
}

void resetsThatComeAnywayHideNoDatagram()
{
    const Injection control("Qt6Network", "WSAIoctl", noteSettings);
    const Injection receive("Qt6Network", "WSARecvFrom", receiveAfterResets),
        peek("Qt6Network", "WSARecv", peekAfterResets);
    UdpPort from, to;
    REQUIRE(from.bind(QHostAddress::LocalHost, 0) && to.bind(QHostAddress::LocalHost, 0));
    std::string arrived;
    to.setReceived([&arrived](std::string_view datagram, const QHostAddress&, quint16) {
        arrived += datagram;
        waitingResets = 2;
    });
    waitingResets = 3;
    REQUIRE(from.send("a", to.address()) && from.send("b", to.address()));
    to.drain();
    REQUIRE(arrived == "ab");
    // Making room must empty the kernel's buffer, whatever waits in front.
    REQUIRE(from.send("c", to.address()));
    waitingResets = 3;
    to.makeRoomFor(std::size_t{1} << 30U);
    u_long bytesInKernel = 1;
    REQUIRE(ioctlsocket(static_cast<SOCKET>(to.descriptor()), static_cast<long>(FIONREAD), &bytesInKernel)
                == 0
            && bytesInKernel == 0);
    to.drain();
    REQUIRE(arrived == "abc");
}

void aDirectoryNamesItsHolderAndWaitsForAScanner()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("Zoë 日"));
    const auto first = storage::ClusterDirectory::make(path, {NodeId("S1")}, {});
    REQUIRE(first);
    const auto second = storage::ClusterDirectory::open(path);
    REQUIRE(!second && second.error().message.ends_with("is already open in this program."));
    static std::optional<OtherProgram> scanner;
    scanner.emplace(path.toStdString() + "/cluster.json");
    const Injection pause(nullptr, "Sleep", +[](DWORD) { scanner.reset(); });
    REQUIRE((*first)->update({NodeId("S1"), NodeId("S2")}, {}) && !scanner);
}

// Every timer of Qt is rounded up to the default tick, as if Windows had ignored our request.
void aClusterWorksWithCoarseTimers()
{
    static std::atomic<int> rounded = 0;
    const Injection coarse(
        "Qt6Core", "timeSetEvent",
        +[](UINT delay, UINT resolution, LPTIMECALLBACK callback, DWORD_PTR user, UINT flags) {
            constexpr UINT tick = 16;
            ++rounded;
            return timeSetEvent((delay + tick - 1) / tick * tick, resolution, callback, user, flags);
        });
    cluster::LiveOptions options;
    options.nodes = 3;
    options.rate = 1;
    options.durable = false;
    test::LiveScene scene(options);
    const std::vector all{NodeId("S1"), NodeId("S2"), NodeId("S3")};
    const NodeId leader = scene.settledLeader(all);
    REQUIRE(!leader.isEmpty());
    scene.stream(100);
    REQUIRE(scene.done(100));
    REQUIRE(scene.settledLeader(all) == leader && scene.violations().isEmpty() && rounded > 0);
}

} // namespace

int main(int count, char** arguments)
{
    const QCoreApplication application(count, arguments);
    return runAll({TEST(resetsAreSwitchedOffAfterQtHasSwitchedThemOn),
                   TEST(resetsThatComeAnywayHideNoDatagram),
                   TEST(aDirectoryNamesItsHolderAndWaitsForAScanner), TEST(aClusterWorksWithCoarseTimers)});
}
