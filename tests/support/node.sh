#!/bin/sh
# SPDX-License-Identifier: MIT
# Runs Node.js with these arguments, if it is new enough.
version=$(node --print 'parseInt(process.versions.node)')
[ "${version:-0}" -ge 26 ] || { echo "This test needs Node.js 26. docs/reference/building.md says how to get it." >&2; exit 1; }
exec node "$@"
