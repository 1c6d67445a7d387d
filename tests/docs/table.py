"""Reads table.txt, whose head explains the format."""
import dataclasses
import pathlib
import re

FILE = pathlib.Path(__file__).resolve().with_name("table.txt")
KEYS = ["before", "exit", "in", "instead", "interrupt at", "long", "needs", "not run", "prints", "where"]
REPEATABLE_KEYS = ["before", "needs"]


@dataclasses.dataclass
class Row:
    """Commands that run one after the other in one folder, and the settings that hold for each of them."""
    place: str
    patterns: list[str] = dataclasses.field(default_factory=list)
    settings: dict[str, list[str]] = dataclasses.field(default_factory=dict)
    commands: list[str] = dataclasses.field(default_factory=list)  # the commands of the documents that it has

    def get(self, key: str) -> str:
        return self.settings.get(key, [""])[0]

    def placeholders(self) -> dict[str, str]:
        return dict(pair.split("=", 1) for pair in self.get("where").split())

    def fill(self, command: str) -> str:
        """Replaces the placeholders, such as FILE or FILE..., by their values."""
        values = self.placeholders()
        return re.sub(r"\b([A-Z]+)\b(\.\.\.)?", lambda word: values.get(word[1], word[0]), command)

    def find_problem(self) -> str:
        if not self.settings:
            return "a row needs a setting; `exit: 0` says that nothing is special"
        if not re.fullmatch(r"([A-Z]+=\S+ ?)*", self.get("where")):
            return "`where` takes placeholders in capitals with their values, such as FILE=scenarios/first.json"
        if not re.fullmatch(r"(\d+ ?)*", self.get("exit")) or {"2", "4"} & set(self.get("exit").split()):
            return "`exit` takes numbers; 2 and 4 are not allowed, because they say that the command does not work"
        if self.get("instead") and not self.get("not run"):
            return "`instead` changes the command, so the row needs `not run`"
        if self.get("in") not in ("", "the clone"):
            return "`in` takes only `the clone`"
        return ""


def read_rows() -> tuple[list[Row], list[str]]:
    """Returns the rows and the mistakes of the table."""
    rows: list[Row] = []
    problems = []
    is_open = False  # does the next command belong to the last row?
    for number, line in enumerate(FILE.read_text().splitlines(), 1):
        place = f"tests/docs/{FILE.name}:{number}"
        if line.lstrip().startswith("#"):
            continue
        if line and not line.startswith(" "):
            if not is_open:
                rows.append(Row(place))
            rows[-1].patterns.append(line)
        elif line:
            key, _, value = line.strip().partition(": ")
            if key not in KEYS or not value or not rows:
                problems.append(f"{place}: expected `KEY: VALUE` below a command; the keys are {', '.join(KEYS)}")
            elif key in rows[-1].settings and key not in REPEATABLE_KEYS:
                problems.append(f"{place}: the row has `{key}` already")
            else:
                rows[-1].settings.setdefault(key, []).append(value)
        is_open = bool(line) and not line.startswith(" ")
    problems += [f"{row.place}: {row.find_problem()}" for row in rows if row.find_problem()]
    return rows, problems


def distribute(commands: list[str], rows: list[Row]) -> tuple[list[str], list[str]]:
    """Gives each row its commands. Returns the commands without a row, and the lines of the table that are stale."""
    exact = {pattern for row in rows for pattern in row.patterns}
    left = list(commands)
    problems = []
    for row in rows:
        for pattern in row.patterns:
            regex = re.compile(".*".join(re.escape(part) for part in pattern.split("<any>")))
            taken = [c for c in left if c == pattern or (c not in exact and regex.fullmatch(c))]
            if not taken:
                problems.append(f"{row.place}: no document prints `{pattern}`, or an earlier row has it; delete it")
            row.commands += taken
            left = [command for command in left if command not in taken]
        for name in row.placeholders():
            if not any(re.search(rf"\b{name}\b", pattern) for pattern in row.patterns):
                problems.append(f"{row.place}: no command of the row has the placeholder {name}")
    return left, problems
