#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Packs both programs of a build in MSYS2 into a zip for any Windows, and prints its path.
# The fonts and the engine come from the archive of ./run --shared, or from the window's archive for Linux.
# usage: windows.sh BUILD_DIRECTORY ARCHIVE OUTPUT_DIRECTORY
set -euo pipefail
build=${1:?name the build directory}
shared=${2:?name the archive with the fonts and the engine}
output=${3:?name the output directory}
prefix=${MINGW_PREFIX:?run this in the UCRT64 shell of MSYS2}
system32=${SYSTEMROOT:?run this on Windows}/system32
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=resources/packaging/common.sh
source "$here/common.sh"
top=$stage/Raftarium
plugins=(platforms/qwindows.dll platforms/qoffscreen.dll iconengines/qsvgicon.dll imageformats/qsvg.dll)
taken=() # the files of MSYS2's packages that the zip has

# add_libraries FILE: copies all that this file imports, except what Windows has. objdump prints "DLL Name: zlib1.dll".
add_libraries() {
    local names name
    names=$(objdump -p "$1" | tr -d '\r' | sed -n 's/^[[:space:]]*DLL Name: //p')
    for name in $names; do
        if [[ -e $top/bin/$name ]]; then
            continue
        elif [[ -e $prefix/bin/$name ]]; then
            cp "$prefix/bin/$name" "$top/bin"
            taken+=("$prefix/bin/$name")
            add_libraries "$prefix/bin/$name"
        elif [[ ${name,,} != api-ms-win-* && ! -e $system32/${name,,} ]]; then
            fail "${1##*/} needs $name, which is neither in $prefix/bin nor a part of Windows."
        fi
    done
}

# add_licenses PACKAGE: most packages keep them in share/licenses, and some beside their documentation.
add_licenses() {
    local files file folder=$top/share/licenses/${1#"${MINGW_PACKAGE_PREFIX:?}"-}
    files=$(pacman -Qql "$1")
    while read -r file; do
        case $file in
            */) ;;
            */share/licenses/* | */LICEN[CS]E* | */COPYING*) install -D -m 644 "$file" "$folder/${file##*/}" ;;
        esac
    done <<<"$files"
}

take_shared_files "$shared" "$top"
for program in raftarium raftarium-cli; do
    install_component "$build" "$program" "$top"
    add_libraries "$top/bin/$program.exe"
done
rm -rf "$top"/share/{applications,bash-completion,icons,man,metainfo,mime,zsh} # These are for Linux desktops.
for plugin in "${plugins[@]}"; do
    file=$prefix/share/qt6/plugins/$plugin
    install -D "$file" "$top/lib/plugins/$plugin"
    taken+=("$file")
    add_libraries "$file"
done
add_qt_translations "$prefix/share/qt6/translations" "$top"
taken+=("$prefix/share/qt6/translations/qtbase_de.qm")
printf '%s\r\n' '[Paths]' Prefix=.. Plugins=lib/plugins Translations=share/raftarium/translations >"$top/bin/qt.conf"
sed 's/$/\r/' "$here/windows-launcher.cmd" >"$top/Raftarium.cmd"

owners=$(pacman -Qqo "${taken[@]}" | sort -u)
mapfile -t packages <<<"$owners"
for package in "${packages[@]}"; do
    add_licenses "$package"
done
cp "$sources/LICENSE" "$top/LICENSE.txt"
{
    offer_source "$top" share/licenses/debian/common-licenses/GPL-3
    printf '%s\n' "The libraries are from these packages of MSYS2. https://packages.msys2.org links the source of each." ""
    pacman -Qi "${packages[@]}" | grep -E '^(Name|Version|URL|Licenses) |^$'
} >"$top/NOTICE.txt"

archive=raftarium-$version-windows-${MSYSTEM_CARCH:?}.zip
(cd "$stage" && cmake -E tar cf "$archive" --format=zip Raftarium)
deliver "$stage/$archive" "$output"
