# SPDX-License-Identifier: Apache-2.0
"""Builds Qt and the other libraries for Windows from Debian's sources, into a cache outside the checkout.

A library is built again only if its recipe changes. A build that was interrupted goes on where it stopped.
"""
import os
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

from sources import Sources

TOOLCHAIN = Path(__file__).resolve().parent / "toolchain.cmake"
TARGET = "x86_64-w64-mingw32"
JOBS = f"-j{os.cpu_count()}"


def off(prefix: str, names: str) -> str:
    return "".join(f" {prefix}{name}=OFF" for name in names.split())


@dataclass(frozen=True)
class Library:
    package: str  # Debian's source package
    options: str  # for CMake without -D, else for the script that configures
    script: str = ""  # what configures it, if not CMake
    top: str = "."  # the folder of its CMakeLists.txt
    from_newer_suite: bool = False
    change: tuple[str, str, str] | None = None  # a file of the source, a text in it, and what replaces that


LIBRARIES = (
    # The provider of old ciphers is built in, so that an old PKCS#12 file needs no module beside the program.
    # OpenSSL reads its configuration from a folder that only an administrator can write to.
    Library("openssl", f"mingw64 --cross-compile-prefix={TARGET}- --libdir=lib --openssldir=C:/Windows/etcdscope-ssl shared "
            "no-module no-engine no-tests no-autoload-config", script="Configure"),
    # Debian removes wintab, which tabletevent needs. The rest of what is off, Etcdscope does not use.
    Library("qt6-base", "BUILD_SHARED_LIBS=ON QT_HOST_PATH=/usr QT_HOST_PATH_CMAKE_DIR={host_cmake} QT_BUILD_EXAMPLES=OFF "
            "QT_BUILD_TESTS=OFF INPUT_opengl=no INPUT_openssl=linked"
            + off("FEATURE_", "tabletevent vulkan dbus sql xml concurrent printsupport pdf graphicsview mdiarea schannel "
                  "zstd system_zlib pkg_config textodfwriter tuiotouch direct2d1_1"),
            # MinGW frees a thread's variables before it destroys them, which crashes any thread that has used a regular
            # expression. So this one is never destroyed. It holds memory only after a match that needed a large stack.
            change=("src/corelib/text/qregularexpression.cpp", "PcreJitStackFree> jitStacks;",
                    "PcreJitStackFree> &jitStacks = *new std::unique_ptr<pcre2_jit_stack_16, PcreJitStackFree>;")),
    # Since 0.14 it splits a secret that is longer than the 2560 bytes of one credential, such as a token.
    Library("qtkeychain", "BUILD_SHARED_LIBS=OFF BUILD_WITH_QT6=ON QT_HOST_PATH=/usr QT_HOST_PATH_CMAKE_DIR={host_cmake}"
            + off("BUILD_", "TRANSLATIONS TEST_APPLICATION TESTING"), from_newer_suite=True,
            change=("qtkeychain/CMakeLists.txt", "( /utf-8 -DUNICODE )", "(  -DUNICODE )")),  # an option of MSVC
    Library("protobuf", off("protobuf_", "BUILD_TESTS BUILD_PROTOC_BINARIES WITH_ZLIB")),
    # It does not link where it finds both clock_gettime() and the clock of Windows.
    Library("nghttp2", "ENABLE_LIB_ONLY=ON ENABLE_STATIC_LIB=ON ENABLE_SHARED_LIB=OFF ENABLE_DOC=OFF HAVE_CLOCK_GETTIME=0"),
    Library("libzstd", off("ZSTD_", "BUILD_PROGRAMS BUILD_SHARED BUILD_TESTS LEGACY_SUPPORT"), top="build/cmake"),
    Library("lz4", "BUILD_SHARED_LIBS=OFF" + off("LZ4_BUILD_", "CLI LEGACY_LZ4C"), top="build/cmake"),
    Library("snappy", "BUILD_SHARED_LIBS=ON" + off("SNAPPY_BUILD_", "TESTS BENCHMARKS")),
    Library("tomlplusplus", "CMAKE_INSTALL_LIBDIR=lib", from_newer_suite=True),  # only headers
    Library("libyaml", "BUILD_TESTING=OFF"),
    Library("flatbuffers", off("FLATBUFFERS_BUILD_", "TESTS FLATC FLATHASH")),
    # The first two answer a question for which CMake would have to run a program for Windows.
    Library("libarchive", "ZLIB_WINAPI_EXITCODE=1 ZLIB_WINAPI_EXITCODE__TRYRUN_OUTPUT="
            + off("ENABLE_", "OPENSSL CNG LZ4 LZMA ZSTD BZip2 LIBB2 LIBXML2 EXPAT PCREPOSIX ICONV TAR CPIO CAT TEST WERROR")),
    Library("libsodium", f"--host={TARGET} --disable-shared --enable-minimal", script="configure"),
)


class Cache:
    """The folder with sources, builds and logs, and `prefix`, where the libraries are installed."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.prefix = folder / "prefix"
        self.sources = Sources(folder / "sources")

    def environment(self) -> dict[str, str]:
        """Lets pkg-config find the libraries for Windows, and none of this system."""
        return os.environ | {"PKG_CONFIG_LIBDIR": f"{self.prefix}/lib/pkgconfig:/usr/{TARGET}/lib/pkgconfig"}

    def build_all(self) -> None:
        for number, library in enumerate(LIBRARIES, 1):
            stamp = self.folder / "built" / library.package
            if stamp.exists() and stamp.read_text() == repr(library):
                continue
            log = self.folder / "logs" / f"{library.package}.log"
            print(f"package: building {library.package} ({number} of {len(LIBRARIES)}); see {log}", file=sys.stderr)
            start = time.monotonic()
            self.build(library, log)
            print(f"package: {library.package} took {time.monotonic() - start:.0f} s", file=sys.stderr)
            stamp.parent.mkdir(exist_ok=True)
            stamp.write_text(repr(library))
        for module, name in (("snappy", "snappy"), ("yaml-0.1", "yaml")):  # for Windows, they install no such file
            (self.prefix / f"lib/pkgconfig/{module}.pc").write_text(
                f"Name: {name}\nDescription: {name}\nVersion: 0\nLibs: -L{self.prefix}/lib -l{name}\n")
        if not (boost := self.prefix / "include/boost").is_symlink():  # only headers, the same for every system
            boost.symlink_to("/usr/include/boost")

    def build(self, library: Library, log: Path) -> None:
        source = self.sources.unpacked(library.package, library.from_newer_suite) / library.top
        if library.change:
            name, old, new = library.change
            replace_in(source / name, old, new)
        build = self.folder / "builds" / library.package
        build.mkdir(parents=True, exist_ok=True)
        log.parent.mkdir(exist_ok=True)
        with log.open("w") as output:
            for command in self.commands(library, source):
                if subprocess.run(command, cwd=build, env=self.environment(), stdin=subprocess.DEVNULL, stdout=output,
                                  stderr=output, check=False).returncode != 0:
                    end = "\n".join(log.read_text(errors="replace").splitlines()[-25:])
                    sys.exit(f"{end}\npackage: could not build {library.package}; see {log}")

    def commands(self, library: Library, source: Path) -> list[list[str]]:
        if not library.script:
            options = library.options.format(host_cmake=host_cmake()).split()
            return [["cmake", "-G", "Ninja", str(source), f"--toolchain={TOOLCHAIN}", "-DCMAKE_BUILD_TYPE=Release",
                     "-DCMAKE_C_FLAGS_RELEASE=-O2 -DNDEBUG", "-DCMAKE_CXX_FLAGS_RELEASE=-O2 -DNDEBUG",
                     f"-DCMAKE_PREFIX_PATH={self.prefix}", f"-DCMAKE_INSTALL_PREFIX={self.prefix}",
                     *(f"-D{option}" for option in options)],
                    ["ninja", JOBS, "install"]]
        configure = [str(source / library.script), f"--prefix={self.prefix}", *library.options.split()]
        if library.package == "openssl":
            return [configure, ["make", JOBS, "build_libs"], ["make", "install_dev"],
                    ["make", JOBS, "build_programs"], ["make", "install_programs"]]  # the tests make certificates
        return [["autoreconf", "--install", str(source)], configure, ["make", JOBS, "install"]]


def replace_in(file: Path, old: str, new: str) -> None:
    text = file.read_text()
    if old in text:
        file.write_text(text.replace(old, new))
    elif new not in text:
        sys.exit(f"package: {file} no longer has {old!r}; see whether the change in {__file__} is still needed")


def host_cmake() -> Path:
    """Where CMake finds this system's Qt, whose moc, rcc and lrelease serve the build for Windows."""
    return next(Path("/usr/lib").glob("*/cmake/Qt6")).parent
