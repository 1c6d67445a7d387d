"""build_wheel.py PROGRAM DIRECTORY: the implementation of tools/wheel. Prints the path of the wheel.

pip installs the program as PREFIX/bin/faultline, and every library that it needs, except glibc, in
PREFIX/libexec/faultline (`pip install --target` would drop PREFIX/lib). The program finds them by its RPATH, which
unlike LD_LIBRARY_PATH does not reach child processes or simulated machines. Because only glibc comes from the host, the
newest glibc symbol determines the manylinux tag.
"""
import base64
import hashlib
import pathlib
import platform
import re
import shlex
import stat
import subprocess
import sys
import tempfile
import zipfile

ROOT = pathlib.Path(__file__).resolve().parents[1]
LOADED_ON_DEMAND = ["libarchive.so.13"]  # with dlopen(), so ldd does not list it
GLIBC = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|util))\.so\.\d+")
DT_RELR_GLIBC_MINOR = 36  # the release that introduced the symbol version GLIBC_ABI_DT_RELR
METADATA = """\
Metadata-Version: 2.1
Name: faultline
Version: {version}
Summary: Deterministic simulator for distributed systems, with a pytest plugin
Requires-Python: >=3.15
Provides-Extra: pytest
Requires-Dist: pytest>=9.2; extra == "pytest"
"""


def output_of(*command: object) -> str:
    words = [str(word) for word in command]
    try:
        done = subprocess.run(words, capture_output=True, text=True)
    except OSError as error:
        sys.exit(f"tools/wheel: cannot start {words[0]}: {error.strerror}")
    if done.returncode != 0:
        sys.exit(f"tools/wheel: `{' '.join(words)}` failed: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout


def dependencies_of(file: pathlib.Path) -> dict[str, pathlib.Path]:
    """Maps the soname of each direct or indirect dependency outside glibc to its file."""
    found = dict(re.findall(r"(?m)^\s*(\S+) => (.*?)(?: \(0x\w+\))?$", output_of("ldd", file)))
    for name, path in found.items():
        if path == "not found":
            sys.exit(f"tools/wheel: {file} needs {name}, which is not installed")
    return {name: pathlib.Path(path) for name, path in found.items() if not GLIBC.fullmatch(pathlib.Path(name).name)}


def libraries_to_bundle(program: pathlib.Path) -> dict[str, pathlib.Path]:
    libraries = dependencies_of(program)
    # The first entry of a name is the one for the native architecture.
    installed = dict(reversed(re.findall(r"(?m)^\s*(\S+) \(.*\) => (.*)$", output_of("/sbin/ldconfig", "-p"))))
    for name in LOADED_ON_DEMAND:
        if name not in installed:
            sys.exit(f"tools/wheel: {name} is not installed; run: tools/setup release faultline")
        libraries[name] = pathlib.Path(installed[name])
        libraries.update(dependencies_of(libraries[name]))
    return libraries


def notices_of(libraries: dict[str, pathlib.Path]) -> dict[str, bytes]:
    """Returns the copyright file of each library's Debian package, and the licence texts to which those refer."""
    notices = {}
    for soname in sorted(libraries):
        owner = subprocess.getoutput(f"dpkg-query --search {shlex.quote('*/' + soname)}")
        notice = pathlib.Path("/usr/share/doc", owner.partition(":")[0], "copyright")
        if not notice.is_file():
            print(f"tools/wheel: found no licence notice for {soname}; add it before you distribute the wheel",
                  file=sys.stderr)
            continue
        notices[f"{soname}.txt"] = text = notice.read_bytes()
        for common in sorted(pathlib.Path("/usr/share/common-licenses").glob("*")):
            if bytes(common) in text:
                notices[common.name] = common.read_bytes()
    return notices


def platform_tag(binaries: list[pathlib.Path]) -> str:
    versions = output_of("objdump", "--private-headers", *binaries)
    minors = [int(minor) for minor in re.findall(r"\bGLIBC_2\.(\d+)", versions)]
    if "GLIBC_ABI_DT_RELR" in versions:
        minors.append(DT_RELR_GLIBC_MINOR)
    return f"manylinux_2_{max(minors)}_{platform.machine()}"


def write_wheel(path: pathlib.Path, members: dict[str, bytes], record: str) -> None:
    """Writes the members and their RECORD. ZipInfo's default date makes the archive reproducible."""
    rows = []
    for name, content in members.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
        rows.append(f"{name},sha256={digest},{len(content)}\n")
    with zipfile.ZipFile(path, "w") as wheel:
        for name, content in {**members, record: "".join([*rows, f"{record},,\n"]).encode()}.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (stat.S_IFREG | (0o755 if ".data/scripts/" in name else 0o644)) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)


def build(program: pathlib.Path, directory: pathlib.Path) -> pathlib.Path:
    identity = re.fullmatch(r"faultline (\d+(?:\.\d+)*)(?: \(.+\))?\n", output_of(program, "--version"))
    if not identity:
        sys.exit(f"tools/wheel: {program} is not Faultline: --version must print \"faultline VERSION\"")
    name = f"faultline-{identity[1]}"
    libraries = libraries_to_bundle(program)
    tag = "py3-none-" + platform_tag([program, *libraries.values()])

    package = ROOT / "python/faultline"
    members = {f"faultline/{file.name}": file.read_bytes()
               for file in [*sorted(package.glob("*.py")), package / "py.typed"]}
    for soname, file in sorted(libraries.items()):
        members[f"{name}.data/data/libexec/faultline/{soname}"] = file.read_bytes()
    for title, notice in notices_of(libraries).items():
        members[f"{name}.dist-info/bundled-libraries/{title}"] = notice
    members[f"{name}.dist-info/METADATA"] = METADATA.format(version=identity[1]).encode()
    members[f"{name}.dist-info/entry_points.txt"] = b"[pytest11]\nfaultline = faultline.pytest_plugin\n"
    members[f"{name}.dist-info/WHEEL"] = (
        f"Wheel-Version: 1.0\nGenerator: faultline\nRoot-Is-Purelib: false\nTag: {tag}\n".encode())

    directory.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directory) as work:
        stripped, draft = pathlib.Path(work, "faultline"), pathlib.Path(work, "draft")
        output_of("strip", "-o", stripped, program)
        # Unlike DT_RUNPATH, DT_RPATH also applies to the dependencies of the libraries.
        output_of("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN/../libexec/faultline", stripped)
        write_wheel(draft, {f"{name}.data/scripts/faultline": stripped.read_bytes(), **members},
                    f"{name}.dist-info/RECORD")
        return draft.replace(directory / f"{name}-{tag}.whl")


if __name__ == "__main__":
    try:
        print(build(pathlib.Path(sys.argv[1]).absolute(), pathlib.Path(sys.argv[2])))
    except OSError as problem:
        sys.exit(f"tools/wheel: cannot write the wheel: {problem}")
