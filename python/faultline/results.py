"""The results of `faultline run` and `faultline fuzz`."""
import dataclasses
import json
import pathlib
import shlex
from typing import Any, Literal

Verdict = Literal["ok", "violated", "inconclusive"]


@dataclasses.dataclass(frozen=True)
class Property:
    name: str
    verdict: Verdict
    text: str


@dataclasses.dataclass(frozen=True)
class Run:
    """One run of a scenario. `regression` is None unless a saved failure ran as a regression test."""
    verdict: Verdict
    regression: Literal["fixed", "not-fixed", "inconclusive"] | None
    digest: str
    properties: tuple[Property, ...]
    timeline: tuple[str, ...]
    exit_code: int
    command: str
    json: dict[str, Any] = dataclasses.field(repr=False)

    @property
    def passed(self) -> bool:
        """False for a violated or inconclusive run, even if the scenario expects that verdict."""
        if self.regression:
            return self.regression == "fixed"
        return self.exit_code == 0 and self.verdict == "ok"

    def __bool__(self) -> bool:
        return self.passed

    def __str__(self) -> str:
        verdict = self.regression.replace("-", " ") if self.regression else self.verdict
        if self.passed:
            return verdict
        if verdict == "ok":
            verdict = "unexpected"
        problems = [f"{p.name}: {p.text}" for p in self.properties if p.verdict == self.verdict != "ok"]
        surprises = list(self.json["surprises"])
        reasons = surprises + problems if self.regression == "inconclusive" else problems + surprises
        headline, *rest = reasons or ["see the output of the command below"]
        command = self.json.get("regression", {}).get("command") or self.command
        return "\n".join([f"{verdict}: {headline}", *(self.timeline or rest), f"reproduce: {command}"])


@dataclasses.dataclass(frozen=True)
class Failure:
    """A shrunk violation. `file` is its saved scenario, or None if that could not be written."""
    name: str
    text: str
    first_run: int
    timeline: tuple[str, ...]
    file: pathlib.Path | None

    def __str__(self) -> str:
        lines = [f"violated: {self.name} in run {self.first_run}: {self.text}", *self.timeline]
        if self.file:
            lines.append(f"reproduce: faultline run {shlex.quote(str(self.file))} --regression")
        return "\n".join(lines)


@dataclasses.dataclass(frozen=True)
class Campaign:
    verdict: Verdict
    runs: int
    failures: tuple[Failure, ...]
    exit_code: int
    command: str
    json: dict[str, Any] = dataclasses.field(repr=False)

    @property
    def passed(self) -> bool:
        return self.verdict == "ok"

    def __bool__(self) -> bool:
        return self.passed

    def __str__(self) -> str:
        if self.failures:
            return "\n\n".join(map(str, self.failures))
        if self.passed:
            counts = [n for call in self.json.get("tried", {}).get("calls", []) for n in call["faults"].values()]
            pairs = f", which tried {sum(n > 0 for n in counts)} of {len(counts)} pairs of call and fault"
            return f"ok: no failure in {self.runs} runs" + (pairs if counts else "")
        lines = [f"{self.verdict}: no verdict after {self.runs} runs"]
        if "missed_servers" in self.json:
            lines.append(self.json["missed_servers"])
        for cause in self.json.get("inconclusive", []):
            lines.append(f"run {cause['first_run']}: {cause['text']}")
            if cause.get("file"):
                lines.append(f"reproduce: faultline run {shlex.quote(cause['file'])}")
        return "\n".join([*lines, f"full report: {self.command}"])


def run_of(report: dict[str, Any], exit_code: int, command: str) -> Run:
    return Run(verdict=report["verdict"], regression=report.get("regression", {}).get("result"),
               digest=report["digest"],
               properties=tuple(Property(p["check"], p["verdict"], p["text"]) for p in report["properties"]),
               timeline=tuple(report.get("timeline", ())), exit_code=exit_code, command=command, json=report)


def failure_of(entry: dict[str, Any]) -> Failure:
    file = pathlib.Path(entry["file"]) if entry["file"] else None
    about = json.loads(file.read_text(encoding="utf-8")).get("about", []) if file else []
    timeline = about.splitlines() if isinstance(about, str) else about
    return Failure(entry["check"], entry["text"], entry["first_run"], tuple(timeline), file)


def campaign_of(report: dict[str, Any], exit_code: int, command: str) -> Campaign:
    verdicts: dict[int, Verdict] = {0: "ok", 1: "violated", 3: "inconclusive"}
    return Campaign(verdicts[exit_code], report["runs"], tuple(map(failure_of, report["failures"])), exit_code, command,
                    report)
