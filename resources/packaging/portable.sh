#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Packs two archives for any Linux, and prints their paths: one of raftarium-cli alone, and one of both programs.
# Each has its libraries, their loader and their licenses.
# With --shared, it packs only the fonts and the engine, for windows.sh and macos.sh. That needs neither program.
# usage: portable.sh BUILD_DIRECTORY OUTPUT_DIRECTORY [--shared]
set -euo pipefail
build=${1:?name the build directory}
output=${2:?name the output directory}
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=resources/packaging/common.sh
source "$here/common.sh"
top=$stage/raftarium-cli
packages=()

plugins=(
    platforms/libqxcb.so platforms/libqoffscreen.so iconengines/libqsvgicon.so imageformats/libqsvg.so
    platforms/libqwayland-generic.so wayland-shell-integration/libxdg-shell.so
    platforminputcontexts/lib{compose,ibus,fcitx5}platforminputcontextplugin.so
)
fonts=(
    opentype/inter/Inter-{Regular,Italic,SemiBold,Bold}.otf truetype/jetbrains-mono/JetBrainsMono-{Regular,Bold}.ttf
    truetype/dejavu/DejaVuSans{,Mono}.ttf opentype/noto/NotoSansCJK-Regular.ttc
)

# credit FILE…: remembers the packages of these files. Where /lib is a link to /usr/lib, dpkg knows a file by only one
# of its two paths. It takes a tenth of a second to start, so it is asked once for all files.
credit() {
    local files file found
    mapfile -t files < <(readlink -f -- "$@")
    found=$(dpkg-query --search "${files[@]}" "${files[@]#/usr}" 2>/dev/null | sed '/^diversion /d' || true)
    for file in "${files[@]}"; do
        [[ $found$'\n' == *": $file"$'\n'* || $found$'\n' == *": ${file#/usr}"$'\n'* ]] ||
            fail "$file is not from a package, so its license is unknown. Build with the system's libraries."
    done
    mapfile -t -O "${#packages[@]}" packages < <(awk -F ': ' '{ print $1 }' <<<"$found" | sort -u)
}

# add_program NAME
add_program() {
    install_component "$build" "$1" "$top"
    mkdir -p "$top/lib" "$top/libexec"
    mv "$top/bin/$1" "$top/libexec"
    patchelf --remove-rpath "$top/libexec/$1" # Some compilers write their own folder into what they link.
    install -m 755 "$here/portable-launcher.sh" "$top/bin/$1"
}

# add_libraries FILE…: copies all that these files link. ldd prints "libz.so.1 => /lib/libz.so.1 (0x7f00)" for a
# library, and "/lib64/ld-linux-x86-64.so.2 (0x7f00)" for the loader. The system's libraries go before a compiler's.
add_libraries() {
    local linked name arrow file files=()
    linked=$(LD_LIBRARY_PATH=$(qt_folder QT_INSTALL_LIBS) ldd "$@" | sed 's/ (0x.*//' | sort -u)
    while read -r name arrow file; do
        if [[ $name == /*/ld-* ]]; then
            file=$name name=ld.so
        elif [[ $arrow != '=>' ]]; then
            continue # The kernel provides this one, or the line is a heading.
        fi
        # A newer compiler may have turned this link to its own copy. Only Qt uses the library, so the package's will do.
        [[ $name != libstdc++.so.6 ]] ||
            file=$(dpkg-query --listfiles "libstdc++6:$(dpkg --print-architecture)" | grep -E '\.so\.6[.0-9]+$')
        [[ -f $file ]] || fail "The library $name is missing."
        files+=("$file")
        install -m 755 "$file" "$top/lib/$name"
    done <<<"$linked"
    credit "${files[@]}"
}

add_plugins() {
    local folder plugin cursors
    folder=$(qt_folder QT_INSTALL_PLUGINS)
    for plugin in "${plugins[@]}"; do
        [[ -f $folder/$plugin ]] || fail "Qt's plugin $plugin is missing. ./run --portable installs it."
        install -D -m 755 "$folder/$plugin" "$top/lib/plugins/$plugin"
    done
    # Qt loads this library by name, for the mouse pointers of the desktop's theme.
    cursors=${folder%/qt6/*}/libXcursor.so.1
    install -m 755 "$cursors" "$top/lib"
    credit "${plugins[@]/#/$folder/}" "$cursors"
    add_libraries "$top/libexec/raftarium" "${plugins[@]/#/$folder/}" "$cursors"
    # Qt takes the loader for the program, so it reads qt.conf beside the loader.
    printf '%s\n' '[Paths]' Prefix=.. Plugins=lib/plugins Translations=share/raftarium/translations >"$top/lib/qt.conf"
}

qt_folder() { /usr/lib/qt6/bin/qtpaths --query "$1"; }

add_fonts() {
    mkdir -p "$top/share/raftarium/fonts"
    install -m 644 "${fonts[@]/#//usr/share/fonts/}" "$top/share/raftarium/fonts"
    credit "${fonts[@]/#//usr/share/fonts/}"
}

# The engine for web pages has these libraries compiled in.
credit_engine() {
    local status package
    while read -r status package; do
        [[ $status != ii ]] || packages+=("$package")
    done < <(dpkg-query --show -f '${db:Status-Abbrev} ${Package}\n' wasi-libc 'lib*-dev-wasm32')
}

# The desktop's own copies of these files may be missing, in another place, or too new for our libraries.
# portableenvironment.cpp tells the libraries where ours are.
add_desktop_data() {
    local translations
    add_fonts
    mkdir -p "$top/share/fontconfig" "$top/share/X11"
    cp "$here/portable-fonts.conf" "$top/share/fontconfig/fonts.conf"
    cp -RL /usr/share/X11/{xkb,locale} "$top/share/X11"
    sed -i 's|^include "/usr/share/X11/locale/|include "%S/|' "$top"/share/X11/locale/*/Compose # %S is that folder
    translations=$(qt_folder QT_INSTALL_TRANSLATIONS)
    add_qt_translations "$translations" "$top"
    credit /usr/share/X11/{xkb/rules/evdev,locale/compose.dir} "$translations/qtbase_de.qm"
    install -m 755 "$build/resources/libportableenvironment.so" "$top/lib"
    patchelf --remove-rpath "$top/lib/libportableenvironment.so"
    patchelf --add-needed libportableenvironment.so "$top/libexec/raftarium"
}

# pack SYSTEM: completes the licenses and the NOTICE, and makes the archive of $top.
pack() {
    local package archive name=${top##*/}
    archive=$stage/$name-$version-$1.tar.gz
    mkdir -p "$top/share/licenses"
    cp "$sources/LICENSE" "$top/LICENSE"
    cp -RL /usr/share/common-licenses "$top/share/licenses" # The packages' notices refer to these texts.
    for package in "${packages[@]}"; do
        cp "/usr/share/doc/${package%:*}/copyright" "$top/share/licenses/${package%:*}.copyright"
    done
    dpkg-query --show -f 'apt-get source ${source:Package}=${source:Version}\n' "${packages[@]}" | sort -u >>"$top/NOTICE"
    tar --create --gzip --file "$archive" --directory "$stage" --sort=name --owner=0 --group=0 "$name"
    deliver "$archive" "$output"
}

system=$(sed -n 's/^PRETTY_NAME=//p' /etc/os-release)
linux=linux-$(uname -m)

if [[ ${3:-} == --shared ]]; then
    top=$stage/raftarium
    [[ -f $build/share/raftarium/engine.wasm ]] || fail "$build has no engine. ./run --shared builds it."
    add_fonts
    cp "$build/share/raftarium/engine.wasm" "$top/share/raftarium"
    credit_engine
    printf '%s\n' "The fonts and the engine's libraries are from $system. There, these commands download the sources:" "" \
        >"$top/NOTICE"
    pack shared
    exit
fi

add_program raftarium-cli
add_libraries "$top/libexec/raftarium-cli"
[[ ! -e $top/share/raftarium/engine.wasm ]] || credit_engine
cat >"$top/NOTICE" <<END
Raftarium is under the MIT license (LICENSE). It uses Qt under the LGPL-3 and the GNU C Library under the LGPL-2.1.
share/licenses has the notice of each library, and share/licenses/common-licenses the texts that these refer to.
share/doc/raftarium-cli has the notices of RapidJSON and protozero, which are compiled in.

You may replace the libraries in lib. They are unchanged files of $system.
Whoever distributes this archive must also offer the sources of those under the LGPL or GPL.
On that system, these commands download the sources:

END
pack "$linux"

mv "$top" "$stage/raftarium"
top=$stage/raftarium
add_program raftarium
add_plugins
add_desktop_data
{
    offer_source "$top" share/licenses/common-licenses/GPL-3
    printf '%s\n' "The libraries and fonts are from $system. There, these commands download the sources:" ""
} >"$top/NOTICE"
pack "$linux"
