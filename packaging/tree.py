# SPDX-License-Identifier: Apache-2.0
"""The files of the packages: the installed program, an etcd for the playground, Qt, and the licences of all of them.

Everything foreign comes from the packages of the system that builds, which has to be Debian or Ubuntu.
"""
import gzip
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parent.parent
BOOST_JSON = Path("/usr/include/boost/json.hpp")  # the name of its package depends on the system
ID = "io.github.etcdscope.Etcdscope"
PROGRAMS = ("etcdscope", "etcdscope-cli")

# The archive takes these libraries from the system. They have to match its fonts, its display server or its libsecret,
# and every desktop has them. The values are their packages in Debian 12.
FROM_THE_SYSTEM = {
    "libstdc++.so.6": "libstdc++6",
    "libgcc_s.so.1": "libgcc-s1",
    "libz.so.1": "zlib1g",
    "libglib-2.0.so.0": "libglib2.0-0",
    "libgobject-2.0.so.0": "libglib2.0-0",
    "libgio-2.0.so.0": "libglib2.0-0",
    "libdbus-1.so.3": "libdbus-1-3",
    "libfontconfig.so.1": "libfontconfig1",
    "libfreetype.so.6": "libfreetype6",
    "libpng16.so.16": "libpng16-16",
    "libharfbuzz.so.0": "libharfbuzz0b",
    "libX11.so.6": "libx11-6",
    "libX11-xcb.so.1": "libx11-xcb1",
    "libxcb.so.1": "libxcb1",
    "libwayland-client.so.0": "libwayland-client0",
    "libwayland-cursor.so.0": "libwayland-cursor0",
}
# The archive of etcdscope-cli takes only these. apt needs them, so even a minimal Debian has them.
CLI_FROM_THE_SYSTEM = ("libstdc++.so.6", "libgcc_s.so.1", "libz.so.1", "libsystemd.so.0")
GLIBC = re.compile(r"(libc|libm|libdl|libpthread|libresolv|librt|ld-linux.*)\.so\.\d+")

# No plugin for OpenGL: widgets do not need one, and it would load the system's drivers beside our libraries.
PLUGINS = ("platforms/libqxcb.so", "platforms/libqwayland*.so", "platforms/libqoffscreen.so",
           "wayland-shell-integration/libxdg-shell.so", "wayland-decoration-client/libbradient.so",
           "platforminputcontexts/libcompose*.so", "platforminputcontexts/libibus*.so", "tls/libqopensslbackend.so",
           "networkinformation/libqnetworkmanager.so", "imageformats/libqgif.so", "imageformats/libqico.so",
           "imageformats/libqjpeg.so")
CLI_PLUGINS = ("tls/libqopensslbackend.so",)
LANGUAGES = ("de", "zh_CN")


def run(*command, **more):
    """Runs a command and returns its standard output. Raises CalledProcessError if it fails."""
    return subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True,
                          env=os.environ | {"LC_ALL": "C"}, **more).stdout


def put(target, content):
    """Makes the file `target` and its folders. `content` is a text, bytes, or the Path of a file to copy."""
    target.parent.mkdir(parents=True, exist_ok=True)
    if isinstance(content, Path):
        shutil.copy(content, target)
    else:
        target.write_bytes(content.encode() if isinstance(content, str) else content)


def compressed(data):
    return gzip.compress(data, mtime=0)


def field(package, name):
    return run("dpkg-query", "--show", "--showformat=${%s}\n" % name, package).splitlines()[0]


def owner_of(path):
    """The package of a file. dpkg knows some files of /usr/lib under /lib."""
    path = str(path.resolve())
    answer = subprocess.run(["dpkg-query", "--search", path, path.removeprefix("/usr")], capture_output=True, text=True)
    return answer.stdout.partition(": ")[0] or sys.exit(f"package: {path} belongs to no package, so its licence is unknown")


def add_licence(prefix, package):
    """Adds the copyright file of an installed package, under the name and version of its source."""
    add_licence_text(prefix, field(package, "source:Package"), field(package, "source:Version"),
                     Path("/usr/share/doc", package.partition(":")[0], "copyright").read_bytes())


def add_licence_text(prefix, source, version, text):
    folder = prefix / "share/doc/etcdscope/licenses"
    put(folder / f"{source}_{version.rpartition(':')[2]}.txt", text)
    for name in re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", text.decode(errors="replace")):
        if (common := Path("/usr/share/common-licenses", name)).exists():
            put(folder / "common" / name, common)


def add_licences_of_modules(prefix, package, cache):
    """A program in Go contains its modules. Their packages are not installed, so they are downloaded for their texts."""
    sources = re.findall(r"(\S+) \(= (\S+)\)", field(package, "Built-Using") + field(package, "Static-Built-Using"))
    cache.mkdir(parents=True, exist_ok=True)
    if missing := {source for source, _ in sources if not (cache / source).exists()}:
        binaries = {}
        for record in run("apt-cache", "dumpavail").split("\n\n"):
            fields = dict(re.findall(r"^(Package|Source|Size): (\S+)", record, re.MULTILINE))
            if (source := fields.get("Source", fields.get("Package"))) in missing:
                binaries.setdefault(source, []).append((int(fields["Size"]), fields["Package"]))
        with tempfile.TemporaryDirectory() as folder:
            smallest = {source: min(binaries[source])[1] for source in missing}
            run("apt-get", "download", *smallest.values(), cwd=folder)
            for source, binary in smallest.items():
                run("dpkg-deb", "--extract", next(Path(folder).glob(f"{binary}_*.deb")), Path(folder, binary))
                put(cache / source, Path(folder, binary, "usr/share/doc", binary, "copyright"))
    for source, version in sources:
        add_licence_text(prefix, source, version, (cache / source).read_bytes())


def install(build, prefix, cache):
    """Fills `prefix` with what all packages share. The program there uses the libraries of the system."""
    run("cmake", "--install", build, "--prefix", prefix)
    for name in PROGRAMS:
        run("strip", "--remove-section=.comment", prefix / "bin" / name)
        manual = prefix / f"share/man/man1/{name}.1"
        put(manual.with_suffix(".1.gz"), compressed(manual.read_bytes()))
        manual.unlink()
    put(prefix / "share/doc/etcdscope/changelog.gz", compressed((SOURCE / "CHANGELOG.md").read_bytes()))
    put(prefix / "libexec/etcdscope/etcd", Path("/usr/bin/etcd"))
    add_licence(prefix, "etcd-server")
    add_licences_of_modules(prefix, "etcd-server", cache)
    add_licences_of_compiled_in(prefix)


def add_licences_of_compiled_in(prefix):
    for package in ("libflatbuffers-dev", "libtomlplusplus-dev", owner_of(BOOST_JSON)):
        add_licence(prefix, package)


def install_cli(installed, prefix):
    """Fills `prefix` with etcdscope-cli and its libraries. `installed` is a tree that is not bundled yet."""
    for name in ("bin/etcdscope-cli", "share/man/man1/etcdscope-cli.1.gz", "share/bash-completion/completions/etcdscope-cli"):
        put(prefix / name, installed / name)
    shutil.copytree(installed / "share/doc/etcdscope/docs", prefix / "share/doc/etcdscope/docs")
    add_licences_of_compiled_in(prefix)
    bundle(prefix, CLI_PLUGINS, CLI_FROM_THE_SYSTEM)


def needs_of(file):
    return re.findall(r"NEEDED +(\S+)", run("objdump", "--private-headers", file))


def programs_in(prefix):
    """All executables and libraries."""
    return [file for folder in ("bin", "libexec", "lib", "plugins") for file in sorted((prefix / folder).rglob("*"))
            if file.is_file() and file.suffix != ".conf"]


def bundle(prefix, plugin_patterns=PLUGINS, from_the_system=FROM_THE_SYSTEM):
    """Adds Qt and the other libraries to an installed `prefix`, which can then be moved.

    Each file finds its libraries by a path relative to itself. No variable of the environment is needed, so etcd, ssh
    and kubectl inherit none.
    """
    qt = dict(line.split(":", 1) for line in run("qmake6", "-query").splitlines())
    plugins = Path(qt["QT_INSTALL_PLUGINS"])
    copies = {}
    for pattern in plugin_patterns:
        found = [file for file in plugins.glob(pattern) if "egl" not in file.name]
        if not found:
            sys.exit(f"package: Qt has no plugin {pattern}")
        copies |= {prefix / "plugins" / file.relative_to(plugins): file for file in found}
    copies[prefix / "lib/libssl.so.3"] = Path(qt["QT_INSTALL_LIBS"], "libssl.so.3")  # Qt loads it by name
    # The ciphers of old PKCS#12 files; see core/client/net/tls/tlspkcs12.cpp.
    copies[prefix / "lib/etcdscope-ossl/legacy.so"] = Path(qt["QT_INSTALL_LIBS"], "ossl-modules/legacy.so")
    programs = list((prefix / "bin").iterdir())
    unread = [*programs, *copies.values()]
    while unread:
        file = unread.pop()
        places = dict(re.findall(r"(\S+) => (/\S+)", run("ldd", file)))
        for name in needs_of(file):
            if name not in from_the_system and not GLIBC.fullmatch(name) and prefix / "lib" / name not in copies:
                copies[prefix / "lib" / name] = Path(places[name])
                unread.append(Path(places[name]))
    for copy, original in copies.items():
        put(copy, original)
    for file in (*programs, *copies):
        run("patchelf", "--set-rpath", "$ORIGIN/" + os.path.relpath(prefix / "lib", file.parent), file)
    for language in LANGUAGES:
        copy = prefix / f"translations/qtbase_{language}.qm"
        copies[copy] = Path(qt["QT_INSTALL_TRANSLATIONS"], copy.name)
        put(copy, copies[copy])
    put(prefix / "bin/qt.conf", "[Paths]\nPrefix = ..\nPlugins = plugins\nTranslations = translations\n")
    put(prefix / "share/doc/etcdscope/LICENSE", SOURCE / "LICENSE")
    for package in {owner_of(original) for original in copies.values()}:
        add_licence(prefix, package)


def floor_of(prefix, family):
    """The newest version of a family of symbols that the files ask for, such as "2.36" for "GLIBC"."""
    headers = run("objdump", "--private-headers", *programs_in(prefix))
    return max(re.findall(rf" {family}_([0-9.]+)$", headers, re.MULTILINE), key=lambda text: [*map(int, text.split("."))])
