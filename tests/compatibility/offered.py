"""The first promise: what the manual of the current release shows keeps working.

Each function tries one entry of release.json. It returns the reason if this host cannot try the entry.
"""
import sys

from running import keys_in, options_in, require, require_all, require_equal, require_printed


def command(build, entry, program="faultline"):
    """The command has its options, and each of them still takes its words."""
    help_text = build.help(program, entry["command"])
    usage = f"usage: {program} {entry['command']}".strip()
    require(usage in help_text.lower(), "there is no such command")
    require_all("these options", entry["options"], options_in(help_text))
    for option, words in entry.get("words", {}).items():
        before = [*entry["command"].split(), *option.split()]
        require_all(f"these words after `{' '.join(before)}`", words, build.completions(*before))


def mpi_command(build, entry):
    """`plan` has no help and no options, so its entry has what it printed."""
    if "prints" in entry:
        printed = build.call(build.folder / "faultline-mpi", *entry["command"].split())
        require_equal("the output", printed, entry["prints"])
    else:
        command(build, entry, "faultline-mpi")


def json_output(build, entry):
    """The output has the keys of the release with their types, and a version."""
    document = build.json(*entry["command"].split(), exits=(entry["exit"],))
    keys = keys_in(document)
    require_all("these keys", entry["keys"], keys | {key.split()[0] for key in keys})
    for element in document if isinstance(document, list) else [document]:
        require_equal("the version", element.get("version"), entry["version"])


def ci_script(build, entry):
    """The script that `faultline new` generated passes, and writes its reports."""
    script = build.work / entry["file"]
    build.call("env", f"FAULTLINE={build.folder / 'faultline'}", "BUILD_NUMBER=1", "sh", script, "1s")
    require_all("these reports", entry["reports"], [file.name for file in script.parent.glob("results/*")])


def python_program(build, entry):
    """A program or a pytest file that uses the Python package. tools/setup installs pytest in build/python."""
    installed = build.source / "build/python/bin"
    python = installed / "python3" if (installed / "pytest").exists() else sys.executable
    if "pytest" in entry["command"] and build.run(python, "-c", "import pytest").returncode != 0:
        return "pytest is not installed"
    printed = build.call("env", f"FAULTLINE={build.folder / 'faultline'}", f"PYTHONPATH={build.source}/python",
                         "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1", python, "-B", *entry["command"].split(),
                         exits=(entry["exit"],))
    require_printed(entry, printed)
    return None


def program(build, entry):
    """A C++ project compiles with its own CMakeLists.txt, and one command of its program has the recorded result."""
    name, *arguments = entry["command"].split()
    if name.endswith("-mpi") and not build.has_mpi():
        return "this build has no Open MPI"
    require_printed(entry, build.call(build.compiled(entry["project"], name), *arguments, exits=(entry["exit"],)))
    return None


def c_program(build, entry):
    """A node in C compiles to WebAssembly with the installed faultline.h, and passes its scenario."""
    build.call("clang-22", "--target=wasm32-wasi", "-std=gnu23", "-O0", f"-I{build.installed()}/include/faultline",
               entry["file"], "-o", entry["module"])
    require_printed(entry, build.faultline("run", entry["scenario"], "--quiet"))
