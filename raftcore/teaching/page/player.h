// SPDX-License-Identifier: MIT
#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace raft::page {

// The Lab behind a web page. Requests and replies are JSON objects; resources/page/engine.js lists them.
class Player {
public:
    Player();
    ~Player();
    Player(const Player&) = delete;
    Player& operator=(const Player&) = delete;

    std::string answer(std::string_view request);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace raft::page
