// SPDX-License-Identifier: MIT
// usage: node wasi.js transcript.wasm TRANSLATIONS FILE…
#include "raftcore/text/catalog.h"
#include "tests/webassembly/transcript.h"

int main(int argc, char** argv)
{
    std::map<std::string, raft::Catalog> catalogs;
    return printTranscript({argv + 2, argv + argc}, [&](const std::string& code) {
        if (!catalogs.contains(code))
            catalogs[code] =
                raft::Catalog::fromQm(contentsOf(argv[1] + ("/raftarium_" + code + ".qm"))).value();
        raft::Language::use(&catalogs[code]);
    });
}
