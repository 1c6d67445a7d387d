"""Projects on disk, for the tests of how a run depends on its host. The test's first argument is faultline."""
import atexit
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

FAULTLINE = os.path.abspath(sys.argv[1])
STANDARD_PATH = "/usr/bin:/bin"


def directory(files=None, parent="/tmp"):
    """A directory with these files, which lasts until the test ends. A file that begins with #! is executable."""
    path = pathlib.Path(tempfile.mkdtemp(dir=parent)).resolve()
    atexit.register(shutil.rmtree, path, ignore_errors=True)
    for name, text in (files or {}).items():
        (path / name).parent.mkdir(parents=True, exist_ok=True)
        (path / name).write_text(text)
        (path / name).chmod(0o755 if text.startswith("#!") else 0o644)
    return path


def scenario(command, **keys):
    return json.dumps({"machines": {"a": {"command": command, **keys}}, "until": "1s"})


def faultline(*words, cwd=None, **variables):
    environment = {**os.environ, "PATH": STANDARD_PATH, "PYENV_VERSION": "", **variables}
    return subprocess.run([FAULTLINE, *words], env=environment, cwd=cwd, capture_output=True, text=True)


def run(file, *options, **variables):
    """The JSON report, with the lines that the machine printed as "lines", and stderr as "warnings"."""
    logs = directory()
    done = faultline("run", file, "--json", "--logs", logs, *options, **variables)
    assert done.returncode in (0, 1, 3), done
    lines = re.findall(r"^\[.*?\] +([^[ ].*)", (logs / "a.log").read_text(), re.M)
    return {**json.loads(done.stdout), "lines": lines, "warnings": done.stderr}


def build_package(prefix, *options):
    """Builds bin/app, which prints a word from ../lib, its stack address and its AT_EXECFN."""
    library = 'const char* word(void) { return "own-library"; }'
    program = r"""#include <stdio.h>
                  #include <sys/auxv.h>
                  const char* word(void);
                  int main(int n, char** v) { printf("%s\n%p\n%s\n", word(), *v, (char*)getauxval(AT_EXECFN)); }"""
    for output, source, flags in (("lib/libword.so", library, ["-shared", "-fPIC"]),
                                  ("bin/app", program, ["-Llib", "-lword", "-Wl,-rpath,$ORIGIN/../lib", *options])):
        (prefix / output).parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["gcc", "-xc", "-", "-o", output, *flags], input=source, text=True, cwd=prefix, check=True)


def build_root(root):
    """A root file system with only that package and the C library. Its loader is at a path that no host has."""
    build_package(root, "-Wl,--dynamic-linker=/lib/own-loader")
    libc = subprocess.check_output(["gcc", "-print-file-name=libc.so.6"], text=True).strip()
    shutil.copy(libc, root / "lib")
    shutil.copy("/lib64/ld-linux-x86-64.so.2", root / "lib/own-loader.2")
    (root / "lib/own-loader").symlink_to("/lib/own-loader.2")
