# SPDX-License-Identifier: Apache-2.0
# mypy: allow-untyped-calls
"""The folder that the installer and the zip hold: the program, the DLLs that it needs, etcd, and the licences of all."""
import re
import shutil
import sys
from pathlib import Path

import etcd
from libraries import LIBRARIES, TARGET, Cache
from tree import BOOST_JSON, LANGUAGES, SOURCE, add_licence, add_licence_text, owner_of, put, run

PLUGINS = ("platforms/qwindows", "platforms/qoffscreen", "tls/qopensslbackend", "imageformats/qgif", "imageformats/qico",
           "imageformats/qjpeg")
# Every Windows 10 has these. Any other DLL that we do not ship stops the build, rather than the user's start.
OF_WINDOWS = re.compile(
    r"(api-ms-win-.*|advapi32|authz|bcrypt|comdlg32|crypt32|d3d9|d3d11|dnsapi|dwmapi|dwrite|dxgi|gdi32|imm32|iphlpapi"
    r"|kernel32|mpr|msvcrt|netapi32|ntdll|ole32|oleaut32|psapi|secur32|setupapi|shcore|shell32|shlwapi|user32|userenv"
    r"|uxtheme|version|winhttp|winmm|ws2_32|wtsapi32)\.dll", re.IGNORECASE)


def fill(tree: Path, build: Path, cache: Cache) -> None:
    """Makes the folder `tree` from a build of the preset `windows-cross`."""
    copies = {tree / name: build / name for name in ("etcdscope.exe", "etcdscope.com", "etcdscope-cli.exe", "etcdscope.dll")}
    copies |= {tree / f"plugins/{plugin}.dll": cache.prefix / f"plugins/{plugin}.dll" for plugin in PLUGINS}
    copies |= {tree / library.name: library for library in libraries_of(list(copies.values()), cache)}
    for copy, original in copies.items():
        put(copy, original)
    run(f"{TARGET}-strip", "--strip-all", *copies)
    for language in LANGUAGES:
        copy = tree / f"translations/qtbase_{language}.qm"
        copies[copy] = Path("/usr/share/qt6/translations", copy.name)
        put(copy, copies[copy])
    put(tree / "qt.conf", "[Paths]\r\nPrefix = .\r\n")  # else Qt looks for plugins in the folder above
    put(tree / "LICENSE.txt", SOURCE / "LICENSE")

    for library in LIBRARIES:
        source = cache.sources.unpacked(library.package, library.from_newer_suite)
        text = next(source / name for name in ("debian/copyright", "COPYING", "LICENSE") if (source / name).exists())
        add_licence_text(tree, library.package, cache.sources.version(library.package), text.read_bytes())
    of_this_system = {owner_of(file) for file in copies.values() if file.is_relative_to("/usr/lib")
                      or file.is_relative_to("/usr/share") or file.is_relative_to(f"/usr/{TARGET}")}
    of_this_system.add(owner_of(BOOST_JSON))
    for package in of_this_system | {"mingw-w64-x86-64-dev", "nsis-common"}:  # in every program; in the installer
        add_licence(tree, package)
    if (cache.prefix / "bin/etcd.exe").exists():
        put(tree / "etcd.exe", cache.prefix / "bin/etcd.exe")
        etcd.add_etcd_licences(tree, cache)
    (tree / "share/doc/etcdscope/licenses").rename(tree / "licenses")
    shutil.copytree(SOURCE / "docs", tree / "docs", ignore=shutil.ignore_patterns("screenshots"), dirs_exist_ok=True)
    shutil.rmtree(tree / "share")


def libraries_of(files: list[Path], cache: Cache) -> set[Path]:
    """The DLLs that the files need, directly or not, beyond each other and those of Windows."""
    runtime = Path(run(f"{TARGET}-g++-posix", "-print-libgcc-file-name").strip()).parent
    at_hand = {file.name.lower(): file for folder in (runtime, Path(f"/usr/{TARGET}/lib"), cache.prefix / "bin")
               for file in folder.glob("*.dll")}
    found: set[Path] = set()
    unread = list(files)
    while unread:
        file = unread.pop()
        for name in re.findall(r"DLL Name: (\S+)", run(f"{TARGET}-objdump", "--private-headers", file)):
            if OF_WINDOWS.fullmatch(name) or any(name == other.name for other in files):
                continue
            library = at_hand.get(name.lower()) or sys.exit(f"package: {file.name} needs {name}, which is not at hand")
            if library not in found:
                found.add(library)
                unread.append(library)
    return found
