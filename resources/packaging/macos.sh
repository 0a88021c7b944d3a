#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Packs both programs of a build with Homebrew's libraries into Raftarium.app, and prints the path of its zip.
# The fonts and the engine come from the archive of ./run --shared, or from the window's archive for Linux.
# The icon needs Homebrew's librsvg.
# usage: macos.sh BUILD_DIRECTORY ARCHIVE OUTPUT_DIRECTORY
set -euo pipefail
build=${1:?name the build directory}
shared=${2:?name the archive with the fonts and the engine}
output=${3:?name the output directory}
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=resources/packaging/common.sh
source "$here/common.sh"
application=$stage/Raftarium/Raftarium.app
top=$application/Contents
frameworks=@executable_path/../Frameworks
homebrew=$(brew --prefix)
linked_formulas=(qtbase qtsvg qtcharts giflib libb2 libzip)

take_shared_files "$shared" "$top"
install_component "$build" raftarium "$top"
install_component "$build" raftarium-cli "$top"
mv "$top/bin" "$top/MacOS"
rm -rf "$top"/share/{applications,icons,metainfo,mime} # These are for Linux desktops.
add_qt_translations "$homebrew/share/qt/translations" "$top"

mkdir -p "$top/Resources" "$stage/raftarium.iconset"
# macdeployqt keeps a qt.conf that is already there.
printf '%s\n' '[Paths]' Plugins=PlugIns Translations=share/raftarium/translations >"$top/Resources/qt.conf"
# Homebrew builds its libraries for the system that installs them.
oldest_system=$(sw_vers -productVersion)
sed -e "s/@VERSION@/$version/" -e "s/@OLDEST_SYSTEM@/${oldest_system%%.*}.0/" "$here/Info.plist" >"$top/Info.plist"
for size in 16 32 128 256 512; do
    rsvg-convert -w "$size" -h "$size" -o "$stage/raftarium.iconset/icon_${size}x$size.png" \
        "$sources/resources/icons/raftarium.svg"
done
iconutil -c icns -o "$top/Resources/raftarium.icns" "$stage/raftarium.iconset"

# load_paths FILE PATTERN: prints the paths in those load commands whose names match. otool prints a command as the lines
# "cmd LC_RPATH", "cmdsize 32" and "path /opt/homebrew/lib (offset 12)". For a library, the last begins with "name".
load_paths() {
    otool -l "$1" | awk -v wanted="^LC_($2)\$" '$1 == "cmd" { command = $2 }
        command ~ wanted && sub(/^ *(name|path) /, "") { sub(/ \(offset [0-9]+\)$/, ""); print }' | sort -u
}

# is_bundled FILE PATH: whether a path in this file leads to something in the application, wherever that is unpacked.
is_bundled() {
    local path
    case $2 in
        @loader_path*) path=${1%/*}${2#@loader_path} ;;
        @executable_path*) path=$top/MacOS${2#@executable_path} ;;
        *) return 1 ;;
    esac
    [[ -e $path ]] || return 1
    [[ -d $path ]] || path=${path%/*}
    [[ $(cd -P "$path" && pwd)/ == "$(cd -P "$top" && pwd)"/* ]]
}

# macdeployqt removes only the run paths that it has used. One that still leads into Homebrew would hide a missing
# library on this Mac, and on another it could load a second Qt.
confine_run_paths() {
    local paths path
    paths=$(load_paths "$1" RPATH)
    while read -r path; do
        [[ -z $path ]] || is_bundled "$1" "$path" || install_name_tool -delete_rpath "$path" "$1"
    done <<<"$paths"
    [[ $1 != "$top"/MacOS/* ]] || grep -qxF "$frameworks" <<<"$paths" || install_name_tool -add_rpath "$frameworks" "$1"
}

# For "@rpath", the loader tries the run paths of the file itself, and those of the program that has loaded it.
check_libraries() {
    local libraries library paths path
    libraries=$(load_paths "$1" '(LOAD|LOAD_WEAK|LOAD_UPWARD|REEXPORT)_DYLIB')
    paths=$(load_paths "$1" RPATH)
    while read -r library; do
        [[ $library != /usr/lib/* && $library != /System/* ]] || continue
        while read -r path; do
            ! is_bundled "$1" "${library/#@rpath/$path}" || continue 2
        done <<<"$paths"$'\n'"$frameworks"
        fail "${1#"$top"/} needs $library, which is not in the application."
    done <<<"$libraries"
}

macdeployqt "$application" "-executable=$top/MacOS/raftarium-cli" "-libpath=$homebrew/lib" >&2
# macdeployqt succeeds even if it leaves a library behind, and such an application works only beside Homebrew.
[[ -f $top/PlugIns/platforms/libqcocoa.dylib ]] || fail "macdeployqt did not copy Qt's plugin for macOS."
binaries=$(find "$top" -type f \( -path '*/MacOS/*' -o -name '*.dylib' -o -path '*.framework/Versions/A/Qt*' \))
while read -r file; do
    confine_run_paths "$file"
    check_libraries "$file"
done <<<"$binaries"

formulas=$(brew deps --union "${linked_formulas[@]}")
formulas=$(printf '%s\n' "$formulas" "${linked_formulas[@]}" | sort -u)
for formula in $formulas; do
    for file in "$homebrew/opt/$formula"/{LICEN[CS]E,COPYING,COPYRIGHT}*; do
        [[ -e $file ]] || continue
        mkdir -p "$top/share/licenses/$formula"
        cp -RL "$file" "$top/share/licenses/$formula"
    done
done
cp "$sources/LICENSE" "$stage/Raftarium"
{
    offer_source "$top" share/licenses/debian/common-licenses/GPL-3
    printf '%s\n' "The folder share is in Raftarium.app/Contents. The libraries are among these formulas of Homebrew." \
        "https://formulae.brew.sh links the source of each." ""
    xargs brew list --versions <<<"$formulas"
} >"$top/Resources/NOTICE"
cp "$top/Resources/NOTICE" "$stage/Raftarium"

# Apple's processors run only signed code, and macdeployqt has changed the libraries. This signature names nobody.
codesign --force --deep --sign - "$application"
"$top/MacOS/raftarium-cli" --version >&2
"$top/MacOS/raftarium" --version >&2
archive=$stage/raftarium-$version-macos-$(uname -m).zip
ditto -c -k --keepParent "$stage/Raftarium" "$archive"
deliver "$archive" "$output"
