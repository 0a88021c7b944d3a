#!/bin/sh
# SPDX-License-Identifier: MIT
# Starts the program of this name with the archive's own loader and libraries. The library path is an argument and not
# a variable, so that Go and the other programs that Raftarium starts do not inherit it.
self=$0
[ ! -L "$self" ] || self=$(readlink -f -- "$self")
case $self in
    /*) ;;
    *) self=$PWD/$self ;;
esac
top=${self%/*}/..
program=${self##*/}
# On Wayland, Qt draws a title bar only with the system's OpenGL, which our libraries cannot load, and GNOME draws none.
# So the window prefers XWayland, unless the user names a platform.
case ${WAYLAND_DISPLAY:-} in
    /*) compositor=$WAYLAND_DISPLAY ;;
    *) compositor=${XDG_RUNTIME_DIR:-}/${WAYLAND_DISPLAY:-} ;;
esac
if [ "$program" = raftarium ] && [ -S "$compositor" ] && [ -z "${QT_QPA_PLATFORM:-}" ]; then
    set -- -platform "${DISPLAY:+xcb;}wayland" "$@"
fi
# The loader replaces $ORIGIN with the program's folder. A plain path could not contain a colon.
# shellcheck disable=SC2016
exec "$top/lib/ld.so" --library-path '$ORIGIN/../lib' "$top/libexec/$program" "$@"
