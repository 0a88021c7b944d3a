# SPDX-License-Identifier: MIT
# shellcheck shell=bash
# What the scripts that pack an archive share. They source it with $here, their own folder, set.
# macOS runs it with bash 3.2.
umask 022
export LC_ALL=C
sources=$(cd "${here:?}/../.." && pwd)
version=$(sed -n 's/^project(Raftarium VERSION \([^ ]*\) .*/\1/p' "$sources/CMakeLists.txt")
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

fail() { printf '%s\n' "$*" >&2; exit 1; }

# install_component BUILD_DIRECTORY COMPONENT PREFIX
install_component() { cmake --install "$1" --component "$2" --strip --prefix "$3" >/dev/null; }

# deliver FILE DIRECTORY: moves a finished archive out of the stage, and prints its path.
deliver() {
    mkdir -p "$2"
    mv "$1" "$2"
    printf '%s\n' "$2/${1##*/}"
}

# add_qt_translations QT_DIRECTORY TOP: the texts of Qt's own buttons and dialogs, in each of our languages.
add_qt_translations() {
    local file
    mkdir -p "$2/share/raftarium/translations"
    for file in "$sources"/translations/raftarium_*.ts; do
        file=${file##*/raftarium_}
        file=$1/qtbase_${file%.ts}.qm
        [[ -f $file ]] || fail "$file is missing. Install Qt's translations."
        cp "$file" "$2/share/raftarium/translations"
    done
}

# take_shared_files ARCHIVE TOP: the fonts and the engine are the same on every system, and neither MSYS2 nor
# Homebrew has all that they need. Debian's notices come along, because they cover both and hold the text of the GPL.
take_shared_files() {
    local linux=$stage/linux/raftarium/share
    [[ -f $1 ]] || fail "There is no $1. ./run --shared makes this archive on Debian."
    [[ ${1##*/} == raftarium-$version-shared* || ${1##*/} == raftarium-$version-linux-* ]] ||
        fail "The engine must come from the same version: raftarium-$version-shared.tar.gz, or the window's archive for Linux."
    mkdir -p "$stage/linux" "$2/share/raftarium" "$2/share/licenses"
    tar -xzf - -C "$stage/linux" raftarium/share/raftarium raftarium/share/licenses <"$1"
    [[ -f $linux/raftarium/engine.wasm ]] || fail "$1 has no engine. Make it with ./run --shared."
    cp -R "$linux/raftarium/fonts" "$linux/raftarium/engine.wasm" "$2/share/raftarium"
    cp -R "$linux/licenses" "$2/share/licenses/debian"
}

# offer_source TOP GPL_FILE: adds Raftarium's own source, and prints the beginning of the NOTICE. The caller then prints
# where the sources of the libraries are.
offer_source() {
    mkdir -p "$1/share/source"
    tar -czf - -C "$sources" --exclude=__pycache__ .ci CMakeLists.txt CMakePresets.json LICENSE \
        README.md app docs raftcore resources run translations ui >"$1/share/source/raftarium-$version.tar.gz"
    cat <<END
Raftarium $version

The sources of Raftarium are under the MIT license (LICENSE). The program raftarium links Qt Charts, so as a whole it is
under the GNU General Public License, version 3 ($2). It comes with no warranty.
The rest of Qt is under the LGPL-3, and you may replace the libraries. share/licenses has the notices of the libraries and
the fonts. share/doc has those of the code and the icons that are compiled in.

OFFER OF SOURCE

You are entitled to the complete source of these programs, and of every library here that is under the GPL or the LGPL.
Raftarium's own source is in share/source; unpack it into an empty folder, and ./run builds it. The libraries are
unchanged, and their exact versions are listed below. Whoever distributes this archive must offer their sources from the
same place, at no further charge, or say there where to download them.

END
}
