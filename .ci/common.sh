# SPDX-License-Identifier: MIT
# What ./run and ./test share: installing, configuring, building. Sourced by bash with $top, the top of the
# repository, set. All of it speaks on stderr, so that stdout is the program's alone.
# macOS has bash 3.2, which lacks associative arrays, and in which an empty array counts as unset.

package_lists=("$top/resources/debian-packages.txt")
homebrew_packages=(cmake ninja ccache qtbase qtsvg qtcharts qttools qttranslations giflib libb2 libzip protozero rapidjson)
# Each name follows the prefix of the shell's environment, such as mingw-w64-ucrt-x86_64. "cc" is its compiler.
msys2_packages=(cc cmake ninja ccache qt6-base qt6-svg qt6-charts qt6-tools qt6-translations
    giflib libb2 libzip rapidjson sqlite3 zlib)

say() { printf '%s\n' "$@" >&2; } # one argument a line
fail() { say "$@"; exit 1; }

# quietly LOG COMMAND…: its output goes to LOG, and is shown only if it fails.
quietly() {
    local log=$1
    shift
    mkdir -p "$(dirname "$log")"
    "$@" >"$log" 2>&1 </dev/null && return
    tail -n 40 "$log" >&2
    say "" "Failed: $*" "All of its output is in $log"
    return 1
}

listed_packages() { sed 's/#.*//' "${package_lists[@]}" | tr -s '[:space:]' '\n' | sed '/^$/d'; }

is_macos() { [[ $OSTYPE == darwin* || $(uname 2>/dev/null) == Darwin ]]; }
is_msys2() { [[ -n ${MSYSTEM:-} && $(uname 2>/dev/null) == *_NT-* ]]; } # Git Bash is a kind of MSYS2 too.

install_msys2_packages() {
    local missing
    command -v pacman >/dev/null ||
        fail "This shell cannot install packages. Install MSYS2 (https://www.msys2.org), and use its UCRT64 shell."
    [[ -n ${MINGW_PACKAGE_PREFIX:-} ]] ||
        fail "The $MSYSTEM shell does not build Windows programs. Open \"MSYS2 UCRT64\" from the Start menu, and try there."
    missing=($(pacman -T "${msys2_packages[@]/#/$MINGW_PACKAGE_PREFIX-}" || true))
    (( ${#missing[@]} )) || return 0
    say "Installing, with what they need (some minutes): ${missing[*]}"
    # MSYS2 supports only complete upgrades, which can close this terminal, so the user decides about them.
    quietly "$top/build/pacman.log" pacman -S --needed --noconfirm "${missing[@]}" ||
        fail "If a package was not found, update MSYS2 with pacman -Suy, and try again."
}

# A name that ends with "?" is needed only where apt knows it.
missing_packages() {
    local name installed
    # The names that a package provides count too, because newer releases have merged some packages into others.
    installed=" $(dpkg-query -W -f '${Package} ${db:Status-Abbrev} ${Provides}\n' 2>/dev/null |
        sed -n 's/^\([^ ]*\) ii/\1 /p' | tr ',\n' '  ' || true) "
    listed_packages | while read -r name; do
        [[ $installed != *" ${name%\?} "* ]] || continue
        [[ $name != *\? || $(apt-cache show "${name%\?}" 2>/dev/null) ]] || continue
        printf '%s\n' "${name%\?}"
    done
}

# The oldest versions that CMakeLists.txt accepts.
oldest_cmake=4.4 oldest_qt=6.4
portable_advice="The portable archive needs no compiler and no root. On x86-64 Linux, unpack a release's
raftarium-VERSION-linux-x86_64.tar.gz, and start raftarium/bin/raftarium (see docs/reference/building.md)."
# This is yes where the person has to provide the tools and the libraries.
is_unsupported=no

# Prints a sentence if apt offers too old a Qt. An empty index, as in a new container, prints nothing.
outdated_qt() {
    local offered
    offered=$(apt-cache show --no-all-versions qt6-base-dev 2>/dev/null | sed -n 's/^Version: //p' || true)
    [[ -z $offered ]] || dpkg --compare-versions "$offered" ge "$oldest_qt" ||
        printf '%s\n' "apt offers qt6-base-dev $offered, but Raftarium needs $oldest_qt or newer."
}

has_cmake() {
    [[ $(cmake --version 2>/dev/null) =~ ([0-9]+)\.([0-9]+) ]] &&
        (( BASH_REMATCH[1] * 100 + BASH_REMATCH[2] >= ${oldest_cmake%.*} * 100 + ${oldest_cmake#*.} ))
}

# leave_to_the_person REASON: nothing is installed, and the build goes on with what the system has.
leave_to_the_person() {
    is_unsupported=yes
    [[ ! -e $top/build/build.ninja ]] || return 0
    say "This script cannot install what Raftarium needs on this system." "$1" "" "$portable_advice" "" \
        "To build Raftarium here, install these yourself, with their development files:" \
        "  a C++23 compiler (GCC 16 or newer), CMake $oldest_cmake or newer, Ninja" \
        "  Qt $oldest_qt or newer: Base, Svg, Charts and the Linguist tools" \
        "  SQLite, zlib, libb2, giflib, libzip, RapidJSON, protozero" \
        "If they are outside the usual paths, set CMAKE_PREFIX_PATH. Debian calls the packages:" \
        "  $(listed_packages | tr -d '?' | tr '\n' ' ')" ""
    command -v cmake >/dev/null || exit 1
    say "Trying with what is installed …"
}

# Installs what is missing from the package list: as root, or with sudo; else it prints the command and stops.
install_missing() {
    local missing outdated as_root=()
    if is_msys2; then
        install_msys2_packages
        return
    fi
    if is_macos; then
        [[ -e $top/build/build.ninja ]] ||
            say "On macOS, install Apple's compiler and the libraries first:" "" "    xcode-select --install" \
                "    brew install ${homebrew_packages[*]}" "" \
                "Homebrew supports only Apple silicon with macOS 15 or newer. On other Macs it may have to compile Qt," \
                "which needs all of Xcode. docs/reference/building.md has the other ways to get Raftarium." ""
        command -v cmake >/dev/null || exit 1
        return
    fi
    if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
        leave_to_the_person "It has no apt."
        return
    fi
    missing=($(missing_packages))
    (( ${#missing[@]} )) || return 0
    outdated=$(outdated_qt)
    [[ -z $outdated ]] || { leave_to_the_person "$outdated"; return; }

    local install=(apt-get install -y --no-install-recommends "${missing[@]}")
    if [[ $(id -u) != 0 ]]; then
        # Without a terminal nobody can type a password: then only a sudo that asks for none will do.
        if command -v sudo >/dev/null && { sudo -n true 2>/dev/null || { [[ -t 0 ]] && sudo -v; }; }; then
            as_root=(sudo)
        else
            say "Packages are missing, and installing them needs root. Please run, as root:" "" \
                "    apt-get update && ${install[*]}" "" "$portable_advice"
            exit 1
        fi
    fi
    as_root+=(env DEBIAN_FRONTEND=noninteractive)
    local options=(-o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0)
    say "Updating apt's package index …"
    # A failing update is not the end: the packages may be at hand already. The install tells.
    quietly "$top/build/apt-update.log" "${as_root[@]}" apt-get "${options[@]}" update ||
        say "Going on with the package index that is here."
    outdated=$(outdated_qt) # The index may have been empty.
    [[ -z $outdated ]] || { leave_to_the_person "$outdated"; return; }
    missing=($(missing_packages)) # The new index may know more of the optional ones.
    say "Installing, with what they need (some minutes): ${missing[*]}"
    quietly "$top/build/apt-install.log" "${as_root[@]}" apt-get "${options[@]}" "${install[@]:1:3}" "${missing[@]}" ||
        fail "" "$portable_advice"
}

# One compiler takes up to 3 GB: no more of them than there is memory for.
compile_jobs() {
    local cores memory
    if is_macos; then
        cores=$(sysctl -n hw.ncpu 2>/dev/null || echo 2)
        memory=$(sysctl -n hw.memsize 2>/dev/null | awk '{ print int($1 / 3221225472) + 1 }' || true)
    else
        cores=$(nproc)
        # MemAvailable follows MemFree where it exists.
        memory=$(awk '/^Mem(Free|Available)/ { jobs = int($2 / 3145728) + 1 } END { print jobs }' /proc/meminfo 2>/dev/null || true)
    fi
    (( ${memory:-$cores} < cores )) && cores=$memory
    printf '%s\n' "$cores"
}

# With this, another clone finds what this one has compiled.
export CCACHE_BASEDIR=$top

# configure PRESET [cmake arguments …]
configure() {
    (cd "$top" && quietly "$top/build/configure-$1.log" cmake --preset "$@") && return
    has_cmake || say "" "Raftarium needs CMake $oldest_cmake or newer. docs/reference/building.md says how to get it."
    [[ $is_unsupported == no ]] || say "" "$portable_advice"
    exit 1
}

# build PRESET [cmake arguments …]
build() {
    local quiet=()
    [[ -t 1 ]] || quiet=(-- --quiet) # a terminal shows ninja's one line of progress
    # GCC allocates so much that these settings of glibc's malloc save it almost a tenth of its time.
    local -x GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=1000}
    (cd "$top" && cmake --build --preset "$1" --parallel "$(compile_jobs)" "${@:2}" ${quiet[@]+"${quiet[@]}"} >&2) || exit 1
}

# Qt wants a UTF-8 locale, and a bare system has none chosen.
ensure_utf8() {
    [[ $(locale charmap 2>/dev/null) == UTF-8 ]] && return
    if [[ -n ${LC_ALL:-} ]]; then export LC_ALL=C.UTF-8; else export LC_CTYPE=C.UTF-8; fi
}
