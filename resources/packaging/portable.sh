#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Packs a built raftarium-cli with its libraries, their loader and their licenses, and prints the archive's path.
# usage: portable.sh BUILD_DIRECTORY OUTPUT_DIRECTORY
set -euo pipefail
umask 022
export LC_ALL=C
build=${1:?name the build directory}
output=${2:?name the output directory}
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
top=$stage/raftarium-cli
licenses=$top/share/licenses

fail() { printf '%s\n' "$*" >&2; exit 1; }

# Where /lib is a link to /usr/lib, dpkg knows a file by only one of its two paths.
package_of() {
    local file path found
    file=$(readlink -f "$1")
    for path in "$file" "${file#/usr}"; do
        if found=$(dpkg-query --search "$path" 2>/dev/null); then
            sed -n '/^diversion /!s/: .*//p' <<<"$found"
            return
        fi
    done
    fail "$1 is not from a package, so its license is unknown. Build with the system's libraries."
}

cmake --install "$build" --component raftarium-cli --strip --prefix "$top" >/dev/null
mkdir -p "$top/lib" "$top/libexec" "$licenses"
mv "$top/bin/raftarium-cli" "$top/libexec"
install -m 755 "$here/portable-launcher.sh" "$top/bin/raftarium-cli"

# ldd prints "libz.so.1 => /lib/libz.so.1 (0x7f00)" for a library, and "/lib64/ld-linux-x86-64.so.2 (0x7f00)" for the loader.
linked=$(ldd "$top/libexec/raftarium-cli")
packages=()
while read -r name arrow file _; do
    if [[ $name == /*/ld-* ]]; then
        file=$name name=ld.so
    elif [[ $arrow != '=>' ]]; then
        continue # The kernel provides this one.
    fi
    [[ -f $file ]] || fail "The library $name is missing."
    package=$(package_of "$file")
    packages+=("$package")
    install -m 755 "$file" "$top/lib/$name"
done <<<"$linked"

# The engine for web pages has these libraries compiled in.
if [[ -e $top/share/raftarium/engine.wasm ]]; then
    while read -r status package; do
        [[ $status != ii ]] || packages+=("$package")
    done < <(dpkg-query --show -f '${db:Status-Abbrev} ${Package}\n' wasi-libc 'lib*-dev-wasm32')
fi

cp "$here/../../LICENSE" "$top/LICENSE"
cp -RL /usr/share/common-licenses "$licenses" # The packages' notices refer to these texts.
for package in "${packages[@]}"; do
    cp "/usr/share/doc/${package%:*}/copyright" "$licenses/${package%:*}.copyright"
done
{
    cat <<END
Raftarium is under the MIT license (LICENSE). It uses Qt under the LGPL-3 and the GNU C Library under the LGPL-2.1.
share/licenses has the notice of each library, and share/licenses/common-licenses the texts that these refer to.
share/doc/raftarium-cli has the notices of RapidJSON and protozero, which are compiled in.

You may replace the libraries in lib. They are unchanged files of $(sed -n 's/^PRETTY_NAME=//p' /etc/os-release).
Whoever distributes this archive must also offer the sources of those under the LGPL or GPL.
On that system, these commands download the sources:

END
    dpkg-query --show -f 'apt-get source ${source:Package}=${source:Version}\n' "${packages[@]}" | sort -u
} >"$top/NOTICE"

version=$("$top/bin/raftarium-cli" --version)
archive=$output/raftarium-cli-${version##* }-linux-$(uname -m).tar.gz
tar --create --gzip --file "$stage/archive" --directory "$stage" --sort=name --owner=0 --group=0 raftarium-cli
mkdir -p "$output"
mv "$stage/archive" "$archive"
printf '%s\n' "$archive"
