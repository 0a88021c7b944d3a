#!/bin/sh
# SPDX-License-Identifier: MIT
# Starts raftarium-cli with the archive's own loader and libraries. The library path is an argument and not a variable,
# so that Go and the other programs that raftarium-cli starts do not inherit it.
self=$0
[ ! -L "$self" ] || self=$(readlink -f -- "$self")
case $self in
    /*) ;;
    *) self=$PWD/$self ;;
esac
top=${self%/*}/..
# The loader replaces $ORIGIN with the program's folder. A plain path could not contain a colon.
# shellcheck disable=SC2016
exec "$top/lib/ld.so" --library-path '$ORIGIN/../lib' "$top/libexec/raftarium-cli" "$@"
