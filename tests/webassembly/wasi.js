// SPDX-License-Identifier: MIT
// Runs a WebAssembly program that may read the two folders which its arguments name: wasi.js MODULE TRANSLATIONS FILE…
"use strict";
const fs = require("fs");
const path = require("path");
const { WASI } = require("wasi");

const args = process.argv.slice(2);
const folders = [args[1], path.dirname(path.dirname(args[2]))];
const wasi = new WASI({
    version: "preview1", args, returnOnExit: true, preopens: Object.fromEntries(folders.map((each) => [each, each])),
});
const program = new global.WebAssembly.Module(fs.readFileSync(args[0]));
process.exitCode = wasi.start(new global.WebAssembly.Instance(program, { wasi_snapshot_preview1: wasi.wasiImport }));
