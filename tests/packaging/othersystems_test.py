# SPDX-License-Identifier: MIT
"""Runs the scripts that pack for Windows and macOS. Small scripts play those systems' tools, and text files play the
programs and libraries, so this shows what is packed and what is refused, but not that it starts."""
import os
import plistlib
import re
import shutil
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
VERSION = re.search(r"project\(Raftarium VERSION (\S+)", (SOURCE / "CMakeLists.txt").read_text())[1]
CMAKE = shutil.which("cmake")
SHARED = {"raftarium/engine.wasm", "raftarium/fonts/Inter-Regular.otf"}
LANGUAGES = [f"qtbase_{code}.qm" for code in ("de", "en", "zh_CN")]
CORE = "QtCore.framework/Versions/A/QtCore"
COCOA = "PlugIns/platforms/libqcocoa.dylib"


class Case(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory(suffix=" with space")))
        self.variables = {"PATH": f"{self.place}/tools:{os.environ['PATH']}"}
        for name in (*SHARED, "licenses/common-licenses/GPL-3"):
            self.write(f"raftarium/share/{name}")
        self.shared = f"raftarium-{VERSION}-shared.tar.gz"
        subprocess.run(["tar", "-czf", self.shared, "raftarium"], cwd=self.place, check=True)
        self.play("cmake", f'[ "$1" = --install ] || exec {CMAKE} "$@"; cp -R build/. "$7"')

    def write(self, name, text=""):
        path = self.place / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def play(self, name, script):
        self.write(f"tools/{name}", f"#!/bin/bash\n{script}\n")

    def pack(self, code=0):
        done = subprocess.run([SOURCE / "resources/packaging" / self.script, "build", self.shared, "out"],
                              cwd=self.place, env=self.variables, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertEqual((self.place / "out").exists(), code == 0)
        return done.stderr if code else self.enterContext(zipfile.ZipFile(self.place / done.stdout.strip()))

    def assert_has(self, archive, top, *names):
        names += (*(f"share/{name}" for name in SHARED), f"share/source/raftarium-{VERSION}.tar.gz",
                  *(f"share/raftarium/translations/{name}" for name in LANGUAGES),
                  "share/licenses/debian/common-licenses/GPL-3")
        self.assertEqual({f"{top}/{name}" for name in names} - set(archive.namelist()), set())


class Windows(Case):
    script = "windows.sh"

    def setUp(self):
        super().setUp()
        self.variables |= {"MINGW_PREFIX": f"{self.place}/ucrt", "MINGW_PACKAGE_PREFIX": "ucrt",
                           "MSYSTEM_CARCH": "x86_64", "SYSTEMROOT": f"{self.place}/windows"}
        plugins = "ucrt/share/qt6/plugins"
        for name, imports in {
                "build/bin/raftarium.exe": "Qt6Charts KERNEL32", "build/bin/raftarium-cli.exe": "libzip",
                "ucrt/bin/Qt6Charts.dll": "freetype api-ms-win-crt-heap-l1-1-0", "ucrt/bin/libzip.dll": "",
                "ucrt/bin/freetype.dll": "harfbuzz", "ucrt/bin/harfbuzz.dll": "freetype", "ucrt/bin/unused.dll": "",
                "ucrt/bin/Qt6Svg.dll": "", "windows/system32/kernel32.dll": "", "windows/system32/libzip.dll": "",
                f"{plugins}/platforms/qwindows.dll": "", f"{plugins}/platforms/qoffscreen.dll": "",
                f"{plugins}/iconengines/qsvgicon.dll": "Qt6Svg", f"{plugins}/imageformats/qsvg.dll": ""}.items():
            self.write(name, "".join(f"\tDLL Name: {library}.dll\r\n" for library in imports.split()))
        for name in (*(f"qt6/translations/{name}" for name in LANGUAGES), "licenses/a/GPL.txt", "doc/a/LICENCE.md"):
            self.write(f"ucrt/share/{name}")
        self.play("objdump", 'cat "$2"')
        self.play("pacman", """case $1 in
            -Qqo) for file in "${@:2}"; do echo "ucrt-$(basename "$file" .dll)"; done ;;
            -Qql) printf '%s\\n' "$MINGW_PREFIX"/share/{licenses/a/,licenses/a/GPL.txt,doc/a/LICENCE.md} ;;
            -Qi) printf 'Name   : %s\\nVersion   : 1.2-3\\n\\n' "${@:2}" ;;
            esac""")

    def test_the_zip_has_what_the_programs_and_plugins_import(self):
        archive = self.pack()
        self.assertEqual(Path(archive.filename).name, f"raftarium-{VERSION}-windows-x86_64.zip")
        self.assertEqual(set(re.findall(r"Raftarium/bin/(.*)\.dll", "\n".join(archive.namelist()))),
                         {"Qt6Charts", "Qt6Svg", "freetype", "harfbuzz", "libzip"})
        self.assert_has(archive, "Raftarium", "bin/qt.conf", "lib/plugins/platforms/qwindows.dll",
                        "share/licenses/Qt6Charts/GPL.txt", "share/licenses/harfbuzz/LICENCE.md")
        self.assertIn(b"\r\nstart ", archive.read("Raftarium/Raftarium.cmd"))
        self.assertRegex(archive.read("Raftarium/NOTICE.txt"), b"(?s)OFFER OF SOURCE.*ucrt-Qt6Charts\nVersion +: 1.2-3")

    def test_a_missing_library_is_refused(self):
        (self.place / "ucrt/bin/harfbuzz.dll").unlink()
        self.assertIn("freetype.dll needs harfbuzz.dll", self.pack(code=1))

    def test_the_portable_archive_serves_too(self):
        self.shared = shutil.move(self.place / self.shared, self.place / f"raftarium-{VERSION}-linux-x86_64.tar.gz")
        self.assert_has(self.pack(), "Raftarium")

    def test_the_engine_of_another_version_is_refused(self):
        self.shared = shutil.move(self.place / self.shared, self.place / "raftarium-0.0.1-shared.tar.gz")
        self.assertIn("same version", self.pack(code=1))


class MacOS(Case):
    script = "macos.sh"

    def setUp(self):
        super().setUp()
        for program in ("raftarium", "raftarium-cli"):
            self.binary(f"build/bin/{program}", f"LOAD_DYLIB @loader_path/../Frameworks/{CORE}")
        self.binary(f"deployed/Frameworks/{CORE}", f"ID_DYLIB /opt/homebrew/lib/{CORE}")
        self.binary("deployed/Frameworks/libzip.dylib", f"LOAD_DYLIB @executable_path/../Frameworks/{CORE}")
        self.binary(f"deployed/{COCOA}", f"LOAD_DYLIB @rpath/{CORE}")
        self.binary("brew/lib/libleft.dylib")
        for name in (*(f"share/qt/translations/{name}" for name in LANGUAGES), "opt/icu/LICENSE"):
            self.write(f"brew/{name}")
        self.play("brew", """case $1 in
            --prefix) echo "$PWD/brew" ;;
            deps) echo icu ;;
            list) printf '%s 1.2\\n' "${@:3}" ;;
            esac""")
        self.play("macdeployqt", 'cp -R deployed/. "$1/Contents"')
        self.play("otool", r"""[ "$1" = -l ] && echo "$2:" && sed -n 's/^#LC_//p' "$2" | while read -r command path; do
            [ "$command" = RPATH ] && field=path || field=name
            echo "Load command 1"
            printf '%13s %s\n' cmd "LC_$command" cmdsize 56 "$field" "$path (offset 24)"
            done""")
        self.play("install_name_tool", r"""case $1 in
            -add_rpath) ! grep -qxF "#LC_RPATH $2" "$3" && echo "#LC_RPATH $2" >>"$3" ;;
            -delete_rpath) grep -qxF "#LC_RPATH $2" "$3" && sed -i "\|^#LC_RPATH $2\$|d" "$3" ;;
            esac""")
        self.play("sw_vers", "echo 15.6.1")
        self.play("rsvg-convert", '[ -f "$7" ] && touch "$6"')
        self.play("iconutil", 'touch "$4"')
        self.play("codesign", "true")
        self.play("ditto", 'cd "$4/.." && cmake -E tar cf "$5" --format=zip "${4##*/}"')

    def binary(self, name, *commands):
        """A script plays a program or a library. Its comments are the load commands."""
        commands += ("LOAD_DYLIB /usr/lib/libSystem.B.dylib", "LOAD_DYLIB /System/Library/Frameworks/A.framework/A")
        self.write(name, "#!/bin/sh\n" + "".join(f"#LC_{command}\n" for command in commands))

    def test_the_application_has_what_its_property_list_names(self):
        archive, top = self.pack(), "Raftarium/Raftarium.app/Contents"
        properties = plistlib.loads(archive.read(f"{top}/Info.plist"))
        self.assertEqual((properties["CFBundleVersion"], properties["LSMinimumSystemVersion"]), (VERSION, "15.0"))
        self.assert_has(archive, top, f"MacOS/{properties['CFBundleExecutable']}", "MacOS/raftarium-cli",
                        f"Resources/{properties['CFBundleIconFile']}", "share/licenses/icu/LICENSE")
        self.assertRegex(archive.read("Raftarium/NOTICE"), b"(?s)OFFER OF SOURCE.*\nicu 1.2\n.*\nqtcharts 1.2\n")

    def test_a_library_outside_the_application_is_refused(self):
        homebrew = f"{self.place}/brew/lib"
        climbing = f"@loader_path{'/..' * 30}{homebrew}"
        for file, command, library in (
                ("build/bin/raftarium-cli", "LOAD_DYLIB", f"{homebrew}/libleft.dylib"),
                (f"deployed/{COCOA}", "LOAD_DYLIB", "@rpath/libleft.dylib"),
                (f"deployed/{COCOA}", "LOAD_DYLIB", "@loader_path/../Frameworks/libzip.dylib"),  # one folder too deep
                (f"deployed/Frameworks/{CORE}", "REEXPORT_DYLIB", "@executable_path/../Frameworks/libleft.dylib"),
                ("deployed/Frameworks/libzip.dylib", "LOAD_WEAK_DYLIB", f"{climbing}/libleft.dylib")):
            self.binary(file, f"RPATH {homebrew}", f"RPATH {climbing}", f"{command} {library}")
            self.assertIn(f"{Path(file).name} needs {library}, which is not in the application", self.pack(code=1))
            self.binary(file)

    def test_only_run_paths_into_the_application_remain(self):
        frameworks = "@executable_path/../Frameworks"
        self.binary("build/bin/raftarium", f"RPATH {self.place}/brew/lib")
        self.binary("build/bin/raftarium-cli", f"RPATH {frameworks}")
        self.binary(f"deployed/{COCOA}", "RPATH @loader_path/../../../../../lib", "RPATH @loader_path",
                    "LOAD_DYLIB @rpath/libbeside.dylib")
        self.binary("deployed/PlugIns/platforms/libbeside.dylib")
        archive = self.pack()
        for file, path in (("MacOS/raftarium", frameworks), ("MacOS/raftarium-cli", frameworks),
                           (COCOA, "@loader_path")):
            text = archive.read(f"Raftarium/Raftarium.app/Contents/{file}").decode()
            self.assertEqual(re.findall("#LC_RPATH (.*)", text), [path])


if __name__ == "__main__":
    unittest.main()
