"""The pytest fixture `faultline`. A test fails, with the timeline as its message, unless every result is ok."""
import hashlib
import json
import os
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import pytest

from . import commands
from .results import Campaign, Run

LONGEST_DIRECTORY_NAME = 100  # well below NAME_MAX
SUMMARY_PROPERTY = "faultline"  # the properties of a test also reach the controller of pytest-xdist


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("faultline")
    group.addoption("--faultline-runs", type=int, metavar="N", help="runs of each campaign; overrides the test")
    group.addoption("--faultline-for", metavar="TIME", help="time of each campaign, such as 10m; overrides the test")
    group.addoption("--faultline-seed", type=int, metavar="N", help="seed of each campaign; overrides the test")
    group.addoption("--faultline-jobs", type=int, metavar="N", help="worker processes; default: one per core")
    group.addoption("--faultline-nearby", type=int, metavar="N",
                    help="nearby runs that must pass before a saved failure counts as fixed")
    parser.addini("faultline_failures", "directory of saved failures, relative to each test file",
                  default="regressions")


def pytest_terminal_summary(terminalreporter: Any) -> None:
    """A green test says nothing about how much was searched."""
    for report in [*terminalreporter.getreports("passed"), *terminalreporter.getreports("failed")]:
        for name, summary in report.user_properties if report.when == "call" else []:
            if name == SUMMARY_PROPERTY:
                terminalreporter.write_line(f"{report.nodeid}: {summary}")


def _directory_name(test: str) -> str:
    """A file name for the test. The hash separates tests that differ only in replaced characters."""
    name = re.sub(r"[^\w.-]+", "_", test.replace("::", "."))[:LONGEST_DIRECTORY_NAME]
    if name == test.replace("::", "."):
        return name
    return f"{name}{hashlib.sha256(test.encode()).hexdigest()[:8]}"


def _current_images(failure: str, scenario: str, env: Mapping[str, str] | None) -> dict[str, str]:
    """Overrides that replace the images of a saved failure, which may be old builds or on another host."""
    if not scenario.endswith((".yaml", ".yml")):
        return {}
    with open(failure, encoding="utf-8") as file:
        saved = json.load(file).get("machines", {})
    return {f"machines.{name}.root": root for name, root in commands.image_roots(scenario, env).items()
            if "root" in saved.get(name, {})}


def _require_pass[Result: (Run, Campaign)](start: Callable[[], Result], note: str = "") -> Result:
    try:
        result = start()
    except commands.Error as error:
        message = str(error)
    else:
        if result.passed:
            return result
        message = str(result)
    pytest.fail(message + note, pytrace=False)


class Tester:
    """The value of the fixture. Relative paths start at the directory of the test file."""

    def __init__(self, request: pytest.FixtureRequest) -> None:
        self._options = request.config.option
        self._directory = request.path.parent
        self._failures = (self._directory / str(request.config.getini("faultline_failures")) / request.path.stem /
                          _directory_name(request.node.nodeid.partition("::")[2]))
        self._campaigns = 0
        self._properties = request.node.user_properties

    def run(self, scenario: commands.Path, *, seed: int | None = None, overrides: Mapping[str, object] | None = None,
            env: Mapping[str, str] | None = None, args: Sequence[str] = (), test: str | None = None) -> Run:
        """Runs the scenario once, and fails the test unless the run is ok."""
        file = os.path.relpath(self._directory / scenario)
        if test:
            overrides = self._with_directory_of_suite(scenario, overrides)
        return _require_pass(lambda: commands.run(file, seed=seed, overrides=overrides, env=env, args=args, test=test))

    def fuzz(self, scenario: commands.Path, *, runs: int | None = None, duration: str | None = None,
             seed: int | None = None, model: commands.Path | None = None,
             overrides: Mapping[str, object] | None = None, env: Mapping[str, str] | None = None,
             args: Sequence[str] = (), test: str | None = None, openapi: commands.Path | None = None) -> Campaign:
        """Replays the saved failures of this test, and fuzzes once all are fixed. Fails the test unless all is ok."""
        self._campaigns += 1
        saved = self._failures if self._campaigns == 1 else self._failures / str(self._campaigns)
        for failure in sorted(saved.glob("*.json")):
            self._replay(os.path.relpath(failure), os.path.relpath(self._directory / scenario), env)

        options = self._options
        if options.faultline_runs is not None or options.faultline_for is not None:
            runs, duration = options.faultline_runs, options.faultline_for
        if options.faultline_seed is not None:
            seed = options.faultline_seed
        if model is not None and (self._directory / model).is_file():  # otherwise it is a name, such as "outside"
            model = os.path.relpath(self._directory / model)
        if test:
            overrides = self._with_directory_of_suite(scenario, overrides)
        if openapi is not None and (self._directory / openapi).is_file():  # otherwise it is a URL
            openapi = os.path.relpath(self._directory / openapi)
        campaign = _require_pass(lambda: commands.fuzz(
            os.path.relpath(self._directory / scenario), runs=runs, duration=duration, seed=seed,
            jobs=options.faultline_jobs, model=model, out=os.path.relpath(saved), overrides=overrides, env=env,
            args=args, test=test, openapi=openapi))
        self._properties.append((SUMMARY_PROPERTY, str(campaign)))
        return campaign

    def _with_directory_of_suite(self, scenario: commands.Path,
                                 overrides: Mapping[str, object] | None) -> Mapping[str, object]:
        here = os.path.relpath(self._directory, (self._directory / scenario).parent)
        return {"machines.test-suite.here": here, **(overrides or {})}

    def _replay(self, file: str, scenario: str, env: Mapping[str, str] | None) -> None:
        jobs = self._options.faultline_jobs
        args = [] if jobs is None else ["--jobs", str(jobs)]
        note = ("\nThis saved failure was replayed before fuzzing. It contains its own copy of the scenario,\n"
                f"so if your fix changes the scenario or removes the faulted call, delete {file}")
        _require_pass(lambda: commands.run(file, regression=True, nearby=self._options.faultline_nearby, env=env,
                                           overrides=_current_images(file, scenario, env), args=args), note)


@pytest.fixture
def faultline(request: pytest.FixtureRequest) -> Tester:
    """Runs and fuzzes scenarios and Compose files: faultline.run(FILE), faultline.fuzz(FILE)."""
    return Tester(request)
