// SPDX-License-Identifier: MIT
// A long and lossy link for any protocol, so that TCP and UDP meet the same one. It needs a network namespace of its own.
// A program binds 10.0.0.1, and reaches the others on that address through the link, as 10.0.0.2.
// usage: bench_link ROUND_TRIP_MS LOSS_PERCENT
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <random>
#include <string>

#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace {

using Clock = std::chrono::steady_clock;

struct Packet {
    Clock::time_point due;
    std::string bytes;
};

// The device "far" must exist.
int openDevice()
{
    const int device = ::open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    ifreq request{};
    std::ranges::copy(std::string_view("far"), std::begin(request.ifr_name));
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    return device >= 0 && ::ioctl(device, TUNSETIFF, &request) == 0 ? device : -1;
}

// The checksums of IPv4, TCP and UDP stay the same.
void swapAddresses(std::string& packet)
{
    constexpr std::ptrdiff_t source = 12, destination = 16;
    std::swap_ranges(packet.begin() + source, packet.begin() + destination, packet.begin() + destination);
}

} // namespace

int main(int argc, char** argv)
{
    const int device = argc == 3 ? openDevice() : -1;
    if (device < 0) {
        std::fputs("usage: bench_link ROUND_TRIP_MS LOSS_PERCENT, with the TUN device \"far\"\n", stderr);
        return 2;
    }
    const std::chrono::microseconds oneWay(std::stoi(argv[1]) * 500);
    std::bernoulli_distribution isLost(std::stod(argv[2]) / 100);
    std::mt19937_64 random(std::random_device{}());
    std::deque<Packet> queue;
    std::array<char, 2'048> buffer{};
    constexpr int readsInARow = 64;
    constexpr ssize_t ipHeaderSize = 20;
    while (true) {
        const auto wait = queue.empty() ? std::chrono::seconds(1)
                                        : std::max(queue.front().due - Clock::now(), Clock::duration());
        const timespec timeout{wait / std::chrono::seconds(1),
                               (wait % std::chrono::seconds(1)) / std::chrono::nanoseconds(1)};
        pollfd readable{device, POLLIN, 0};
        ::ppoll(&readable, 1, &timeout, nullptr);
        for (int reads = 0; readable.revents != 0 && reads < readsInARow; ++reads) {
            const ssize_t size = ::read(device, buffer.data(), buffer.size());
            if (size < ipHeaderSize)
                break;
            if (!isLost(random))
                queue.push_back(
                    {Clock::now() + oneWay, std::string(buffer.data(), static_cast<std::size_t>(size))});
        }
        for (const auto now = Clock::now(); !queue.empty() && queue.front().due <= now; queue.pop_front()) {
            std::string& packet = queue.front().bytes;
            swapAddresses(packet);
            [[maybe_unused]] const ssize_t written =
                ::write(device, packet.data(), packet.size()); // A failure is a loss.
        }
    }
}
