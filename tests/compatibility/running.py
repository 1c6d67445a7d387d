"""Runs the programs of a build, and reads what they print."""
import copy
import json
import os
import pathlib
import re
import subprocess

# Only ends a command that hangs.
PATIENCE_SECONDS = 900
HERE = pathlib.Path(__file__).resolve().parent


class Problem(Exception):
    """A build does not do what a release did."""


def require(condition, sentence):
    if not condition:
        raise Problem(sentence)


def require_equal(what, found, expected):
    require(found == expected, f"{what} is {json.dumps(found)}, and was {json.dumps(expected)}")


def require_all(what, old, new):
    missing = [name for name in old if name not in new]
    require(not missing, f"{what} are missing: {', '.join(missing)}")


def require_printed(entry, printed):
    require(entry["prints"] in " ".join(printed.split()), f"it does not print \"{entry['prints']}\":\n{printed}")


class Build:
    """A build directory. Its commands run in `work`, which contains a copy of the files of a release.

    The parent of `work` keeps what all releases share: the installed package and the compiled projects. `source` is
    the checkout of the build, and `projects` the directory below which the C++ projects are.
    """

    def __init__(self, folder, work, source=HERE.parents[1], projects=HERE):
        self.source = source
        self.projects = projects
        self.folder = pathlib.Path(folder).resolve()
        self.work = pathlib.Path(work)
        self.environment = {**os.environ, "OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1"}

    def with_environment(self, **variables):
        changed = copy.copy(self)
        changed.environment = {**self.environment, **variables}
        return changed

    def with_mock_docker(self):
        """Returns this build with a `docker` that always fails, so that no Compose file reaches a real daemon."""
        docker = self.work.parent / "bin/docker"
        docker.parent.mkdir(exist_ok=True)
        docker.write_text("#!/bin/sh\nexit 1\n")
        docker.chmod(0o755)
        return self.with_environment(PATH=f"{docker.parent}:{self.environment['PATH']}")

    def run(self, *command):
        return subprocess.run([str(word) for word in command], cwd=self.work, env=self.environment, capture_output=True,
                              stdin=subprocess.DEVNULL, text=True, errors="replace", timeout=PATIENCE_SECONDS)

    def call(self, *command, exits=(0,)):
        """Returns the standard output. Raises Problem if the exit code is not in `exits`."""
        ran = self.run(*command)
        shown = " ".join([os.path.basename(ran.args[0]), *ran.args[1:]])
        require(ran.returncode in exits, f"`{shown}` ends with {ran.returncode}:\n{(ran.stdout + ran.stderr)[-3000:]}")
        return ran.stdout

    def faultline(self, *arguments, exits=(0,)):
        return self.call(self.folder / "faultline", *arguments, exits=exits)

    def json(self, *arguments, exits=(0,)):
        return json.loads(self.faultline(*arguments, "--json", exits=exits))

    def help(self, program, command):
        return self.call(self.folder / program, *command.split(), "--help")

    def completions(self, *words):
        """The words that a shell offers after `words`."""
        lines = self.faultline("--complete", *words, "").splitlines()
        return [line.split("\t")[0] for line in lines if not line.startswith(":")]

    def has_mpi(self):
        return (self.folder / "faultline-mpi").exists()

    def installed(self):
        """Installs the headers and libraries once. Returns the prefix."""
        prefix = self.work.parent / "prefix"
        if not prefix.exists():
            self.call("cmake", "--install", self.folder, "--component", "dev", "--prefix", prefix)
        return prefix

    def compiled(self, project, program):
        """Returns the path of a program of a project, which is compiled once, against the installed package."""
        output = self.work.parent / "compiled" / project
        if not (output / "build.ninja").exists():
            found = list(self.projects.glob(f"**/{project}/CMakeLists.txt"))
            require(len(found) == 1, f"{len(found)} projects are named {project}, expected 1")
            # The scan for C++ modules preprocesses each file once more, and its flags disable ccache.
            self.call("cmake", "-G", "Ninja", "-S", found[0].parent, "-B", output,
                      f"-DCMAKE_PREFIX_PATH={self.installed()}", "-DCMAKE_CXX_FLAGS=-O0",
                      "-DCMAKE_CXX_SCAN_FOR_MODULES=OFF")
        if not (output / program).exists():
            self.call("cmake", "--build", output, "--target", program, "--parallel", 1)
        return output / program


def options_in(help_text):
    """The options of a help, such as "--json" and "--seed=". The sign says that the option takes a value."""
    table = re.search(r"^Options:?\n(.*?)(\n\n[^ ]|\Z)", help_text, re.M | re.S | re.I)
    rows = re.findall(r"^  (-[\w-]+(?:, ?-[\w-]+)*)( \S)?", table[1] if table else "", re.M)
    return [name + ("=" if value else "") for names, value in rows for name in re.split(", ?", names)]


def keys_in(value, path=""):
    """The places of a JSON value with their types, such as ".properties[].verdict string". Null has no type."""
    types = {dict: "object", list: "list", str: "string", bool: "boolean", int: "number", float: "number"}
    keys = {f"{path or '.'} {types[type(value)]}" if value is not None else path}
    if isinstance(value, dict):
        for name, member in value.items():
            keys |= keys_in(member, f"{path}.{name}")
    if isinstance(value, list):
        for element in value:
            keys |= keys_in(element, f"{path}[]")
    return keys


def verdicts_in(report):
    """The verdict of each property in the output of `run --json`, such as {"Raft.pl NODUP": "ok"}."""
    return {f"{row['module']} {row['check']}".strip(): row["verdict"] for row in report["properties"]}


def codes_in(report):
    """The code of each violation in the output of `run --json`, which distinguishes the bugs of one property."""
    return {f"{row['module']} {row['check']}".strip(): row["code"] for row in report["properties"]
            if row["verdict"] == "violated"}
