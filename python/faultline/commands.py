"""Starts `faultline run` and `faultline fuzz`."""
import contextlib
import dataclasses
import importlib.metadata
import json
import os
import shlex
import shutil
import subprocess
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

from .results import Campaign, Run, campaign_of, run_of

Path = str | os.PathLike[str]
VERDICT_EXIT_CODES = (0, 1, 3)  # docs/reference/verdicts.md
SHORTEST_SECRET = 6  # as in sim/scenario/machines/secret_filter.cpp


class Error(Exception):
    """Faultline produced no result: it is missing, rejected its input, or crashed."""


def find_program() -> str:
    """Returns $FAULTLINE, or else the program that was installed with this package, or else the one in PATH."""
    if os.environ.get("FAULTLINE"):
        return os.environ["FAULTLINE"]
    for distribution in importlib.metadata.distributions(name="faultline"):
        for file in distribution.files or []:
            if file.parts[-2:] == ("bin", "faultline") and os.path.isfile(file.locate()):
                return os.path.normpath(file.locate())
    beside_package = os.path.join(os.path.dirname(os.path.dirname(__file__)), "bin", "faultline")
    if os.path.isfile(beside_package):  # pip install --target records other paths than it uses
        return beside_package
    program = shutil.which("faultline")
    if not program:
        raise Error("the program faultline is not in PATH; install the wheel, or set FAULTLINE to the program's path")
    return program


def _setting(target: Path, path: str, value: object, env: Mapping[str, str] | None) -> str:
    """The argument of --set. A string that looks like JSON is passed as JSON only if the key accepts that."""
    quoted = f"{path}={json.dumps(value)}"
    if not isinstance(value, str) or value.lstrip().startswith('"'):
        return quoted
    plain = f"{path}={value}"
    if not value.lstrip().startswith(("[", "{")) and value.strip() not in ("null", "true", "false"):
        return plain

    def is_valid(setting: str) -> bool:
        command = [find_program(), "check", os.fspath(target), "--set", setting]
        with contextlib.suppress(OSError):
            return subprocess.run(command, env={**os.environ, **(env or {})}, stdin=subprocess.DEVNULL,
                                  capture_output=True).returncode == 0
        return False

    return quoted if not is_valid(plain) and is_valid(quoted) else plain


def _shell_word(value: str) -> str:
    """A value that comes from the environment may be a secret, so it is printed as a reference."""
    names = [name for name in os.environ if os.environ[name] == value and name.isidentifier()]
    return f'"${names[0]}"' if names and len(value) >= SHORTEST_SECRET else shlex.quote(value)


def _execute(subcommand: str, target: Path, options: Mapping[str, object], overrides: Mapping[str, object] | None,
             args: Sequence[str], env: Mapping[str, str] | None) -> tuple[dict[str, Any], int, str]:
    """Returns the JSON report, the exit code, and the shell command that prints the report as text."""
    if isinstance(args, str):
        raise TypeError(f"args must be a list of words, such as {args.split()}")
    words = [subcommand, os.fspath(target)]
    for option, value in options.items():
        if value is not None:
            words += [option, str(value)]
    for path, value in (overrides or {}).items():
        words += ["--set", _setting(target, path, value, env)]
    words += args
    variables = "".join(f"{name}={_shell_word(value)} " for name, value in (env or {}).items())
    command = f"{variables}faultline {shlex.join(words)}"
    program = find_program()
    try:
        done = subprocess.run([program, *words, "--json"], env={**os.environ, **(env or {})}, stdin=subprocess.DEVNULL,
                              capture_output=True, encoding="utf-8", errors="replace")
    except OSError as error:
        raise Error(f"cannot start {program}: {error.strerror}") from None
    if done.returncode not in VERDICT_EXIT_CODES or not done.stdout:
        raise Error(f"{done.stderr.strip()}\n`{command}` exited with {done.returncode}".lstrip())
    for line in done.stderr.splitlines():
        if "note: " in line:  # such as a Compose key that is not simulated
            warnings.warn(line, stacklevel=3)
    report = json.loads(done.stdout)
    if not isinstance(report, dict) or ("verdict" if subcommand == "run" else "failures") not in report:
        raise Error(f"`{command}` did not report a single result; pass one scenario file and one seed")
    return report, done.returncode, command


def image_roots(compose_file: Path, env: Mapping[str, str] | None = None) -> dict[str, str]:
    """Returns the directory of the current image of each service that runs in one. Raises Error like run()."""
    done = subprocess.run([find_program(), "check", "--print", os.fspath(compose_file)], stdin=subprocess.DEVNULL,
                          env={**os.environ, **(env or {})}, capture_output=True, encoding="utf-8", errors="replace")
    if done.returncode != 0:
        raise Error(done.stderr.strip())
    return {name: group["root"] for name, group in json.loads(done.stdout)["machines"].items() if "root" in group}


def run(scenario: Path, *, seed: int | None = None, regression: bool = False, nearby: int | None = None,
        overrides: Mapping[str, object] | None = None, env: Mapping[str, str] | None = None,
        args: Sequence[str] = (), test: str | None = None) -> Run:
    """Runs a scenario or Compose file once. A violation is a result, and invalid input raises Error."""
    if os.path.isdir(scenario):
        raise Error(f"{os.fspath(scenario)} is a directory; pass one scenario file")
    if regression and not isinstance(args, str):
        args = ["--regression", *args]
    options = {"--seed": seed, "--nearby": nearby, "--test": test}
    result = run_of(*_execute("run", scenario, options, overrides, args, env))
    other_run = shlex.split(result.json.get("regression", {}).get("command") or "")
    if result.timeline or not other_run:
        return result
    # The saved run passed, and a longer or nearby run failed. Its command has the seed and all overrides.
    failed = run(scenario, env=env, args=other_run[other_run.index("--seed"):])
    return dataclasses.replace(result, timeline=failed.timeline)


def fuzz(target: Path, *, runs: int | None = None, duration: str | None = None, seed: int | None = None,
         jobs: int | None = None, model: Path | None = None, out: Path | None = None,
         overrides: Mapping[str, object] | None = None, env: Mapping[str, str] | None = None,
         args: Sequence[str] = (), test: str | None = None, openapi: Path | None = None) -> Campaign:
    """Injects faults until a property is violated, and saves the shrunk failure in `out`. Raises Error like run()."""
    options = {"--runs": runs, "--for": duration, "--seed": seed, "--jobs": jobs, "--model": model, "--out": out,
               "--test": test, "--openapi": openapi}
    return campaign_of(*_execute("fuzz", target, options, overrides, args, env))
