"""The first promise: what a release offered keeps working. Each function tries one entry of release.json."""
import json
import os

from running import Problem, keys_in, options_in, require, require_equal


def require_all(what, old, new):
    missing = [name for name in old if name not in new]
    require(not missing, f"{what} are missing: {', '.join(missing)}")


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


def names(build, entry):
    """Scenarios and scripts use the names of algorithms, parameters, ports, properties, faults and values."""
    require_all("these names", entry["names"], build.completions("describe"))


def require_keys(old_keys, document):
    keys = keys_in(document)
    require_all("these keys", old_keys, keys | {key.split()[0] for key in keys})


def json_output(build, entry):
    """The output has the keys of the release with their types, and a version."""
    document = build.json(*entry["command"].split(), exits=(entry["exit"],))
    require_keys(entry["keys"], document)
    for element in document if isinstance(document, list) else [document]:
        require_equal("the version", element.get("version"), entry["version"])


def routes(build, entry):
    with build.server(entry["file"]) as request:
        for route in entry["requests"]:
            name = f"{route['method']} {route['path']}"
            status, content_type, body = request(route["method"], route["path"], route.get("body"))
            require_equal(f"the answer to {name}", [status, content_type], [route["status"], route["type"]])
            if "keys" in route:
                require_keys(route["keys"], json.loads(body))


def ci_script(build, entry):
    """The script that `faultline new` generated passes, and writes its reports."""
    script = build.work / entry["file"]
    build.call("env", f"FAULTLINE={build.folder / 'faultline'}", "BUILD_NUMBER=1", "sh", script, "1s")
    require_all("these reports", entry["reports"], [file.name for file in script.parent.glob("results/*")])


def python_program(build, entry):
    """A program or a pytest file that uses the Python package."""
    installed = build.source / "build/python/bin"
    if "pytest" in entry["command"] and not (installed / "pytest").exists():
        return "pytest is not installed"
    printed = build.call("env", f"FAULTLINE={build.folder / 'faultline'}", f"PYTHONPATH={build.source}/tools/python",
                         "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1", installed / "python3", "-B", *entry["command"].split(),
                         exits=(entry["exit"],))
    require(entry["prints"] in printed, f"it does not print \"{entry['prints']}\":\n{printed}")
    return None


def installed(build):
    """Installs the build, once for all releases. Returns the prefix."""
    prefix = build.work.parent / "prefix"
    if not prefix.exists():
        build.call("cmake", "--install", build.folder, "--prefix", prefix)
    return prefix


def header(build, name):
    if name.startswith("mpi_backend/") and not (build.folder / "faultline-mpi").exists():
        return "this build has no Open MPI"
    require((installed(build) / "include/faultline" / name).is_file(), "it is not installed")
    return None


def program(build, entry):
    """The project compiles with its own CMakeLists.txt against the installed package, and its program runs."""
    output = build.work / entry["file"] / "build"
    build.call("cmake", "-G", "Ninja", "-S", entry["file"], "-B", output, f"-DCMAKE_PREFIX_PATH={installed(build)}",
               "-DCMAKE_CXX_FLAGS=-O0")
    build.call("cmake", "--build", output, "--parallel", 1)
    for run in entry["runs"]:
        name, *arguments = run["command"].split()
        require(os.access(output / name, os.X_OK), f"the project makes no program {name}")
        printed = build.call(output / name, *arguments, exits=(run["exit"],))
        if run["prints"] not in " ".join(printed.split()):
            raise Problem(f"`{run['command']}` does not print \"{run['prints']}\":\n{printed}")
