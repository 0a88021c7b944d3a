// SPDX-License-Identifier: MIT
// The functions of engine.wasm, which resources/page/engine.js calls. All text passes through one buffer.
#include "raftcore/teaching/page/player.h"
#include "raftcore/text/catalog.h"

namespace {

std::string buffer;

} // namespace

[[clang::export_name("resize")]] char* resize(std::size_t size);
[[clang::export_name("answer")]] std::size_t answer();
[[clang::export_name("speak")]] void speak();

char* resize(std::size_t size)
{
    buffer.resize(size);
    return buffer.data();
}

// Replaces the request with the reply, and returns its size.
std::size_t answer()
{
    static raft::page::Player player;
    buffer = player.answer(buffer);
    return buffer.size();
}

// The buffer holds a .qm file.
void speak()
{
    static std::optional<raft::Catalog> catalog;
    catalog = raft::Catalog::fromQm(buffer);
    raft::Language::use(catalog ? &*catalog : nullptr);
}
