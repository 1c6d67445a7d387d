"""Finds the commands and the paths that the documents and the help of the program print."""
import dataclasses
import os
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGES = ["README.md", "CONTRIBUTING.md", "docs/**/*.md", "specs/README.md"]
SCRIPTS = ["examples/lock/ci.sh", "examples/lock/github-actions.yml"]

# How a command begins, after its variables. A script of the project, such as tools/test, is found by its file.
PROGRAM = re.compile(
    r"(?:[A-Z_]+=\S* )*(?:(?:faultline|faultline-mpi|apt|apt-get|cd|chrt|clang\S*|cmake|cp|ctest|exec|git|go|maelstrom"
    r"|make|mpirun|ninja|python3|rustc|rustup|salloc|sbatch|sudo) |\./\w|build/\S+ |build/\S*/(?:tests|bench)/\w)")
PATH = re.compile(r"[a-z_]+/\S*")


@dataclasses.dataclass
class Found:
    """Each dictionary maps a text to the first place that prints it, such as "README.md:12"."""
    commands: dict[str, str] = dataclasses.field(default_factory=dict)
    paths: dict[str, str] = dataclasses.field(default_factory=dict)
    sessions: dict[str, str] = dataclasses.field(default_factory=dict)  # the pages that have a fenced "$ command"
    problems: list[str] = dataclasses.field(default_factory=list)

    def add_command(self, text: str, place: str) -> None:
        self.commands.setdefault(" ".join(text.split()), place)


def is_command(text: str) -> bool:
    if PROGRAM.match(text):
        return True
    program = re.sub(r"^([A-Z_]+=\S* )*", "", text).split(" ")[0]
    file = ROOT / program
    if re.fullmatch(r"(tools|tests|bench)/[\w/-]*\w", program) and not file.exists():
        return True  # a script that is gone must not pass as a mere word
    return bool(PATH.fullmatch(program)) and file.is_file() and os.access(file, os.X_OK)


def logical_lines(lines: list[tuple[int, str]]) -> list[tuple[int, str]]:
    """Joins a line that ends in a backslash with the next one. Leaves out comments and empty lines."""
    joined: list[tuple[int, str]] = []
    for number, line in lines:
        text = re.sub(r"(^|\s+)#( .*|!.*|)$", "", line).strip()
        if joined and joined[-1][1].endswith("\\"):
            joined[-1] = (joined[-1][0], joined[-1][1][:-1] + text)
        elif text:
            joined.append((number, text))
    return joined


def read_spans(found: Found, name: str, text: str, subcommands: list[str]) -> None:
    """Reads each `span`. A span such as `run FILE` is a command of faultline, and gets the name of the program."""
    for match in re.finditer(r"`((?:[^`\n]|\n(?!\n))+)`", text):
        span = " ".join(match[1].replace("\\|", "|").split())  # a table of Markdown escapes the bar
        place = name + ":" + str(text.count("\n", 0, match.start()) + 1)
        if is_command(span):
            found.add_command(span, place)
        elif " " in span and span.split()[0] in subcommands:
            found.add_command("faultline " + span, place)
        elif PATH.fullmatch(span) and re.search(r"/$|\.[a-z]+$", span):
            found.paths.setdefault(span, place)


def read_fenced_block(found: Found, name: str, language: str, lines: list[tuple[int, str]]) -> None:
    prompts = [(number, line) for number, line in lines if line.lstrip().startswith("$ ")]
    for number, line in prompts:
        found.sessions.setdefault(name, f"{name}:{number}")
        if not line.startswith("$ "):
            found.problems.append(f"{name}:{number}: tests/docs/tutorial does not run a command that is indented")
    text = "".join(line + "\n" for _, line in lines)
    if prompts or any(text == (ROOT / script).read_text() for script in SCRIPTS):
        return
    if language in ("yaml", "yml"):
        read_workflow(found, name, lines)
        return
    for number, line in logical_lines(lines):
        if language in ("sh", "bash", "shell") or (language in ("", "text", "console") and is_command(line)):
            found.add_command(line, f"{name}:{number}")


def read_page(found: Found, name: str, subcommands: list[str]) -> None:
    prose: list[str] = []  # has an empty line for each line of a block, so that the numbers of the lines stay
    indented: list[tuple[int, str]] = []
    fenced: list[tuple[int, str]] = []
    language = None  # of the fenced block that is open
    for number, line in enumerate((ROOT / name).read_text().splitlines(), 1):
        is_prose = False
        if line.lstrip().startswith("```"):
            if language is None:
                language, fenced = line.strip()[3:], []
            else:
                read_fenced_block(found, name, language, fenced)
                language = None
        elif language is not None:
            fenced.append((number, line))
        elif line.startswith("    ") and not (prose and prose[-1]):
            indented.append((number, line))
        else:
            is_prose = True
        prose.append(line if is_prose else "")
    if language is not None:
        found.problems.append(f"{name}: a fenced block has no end")
    for number, line in logical_lines(indented):
        if line[0] not in '{}[]"':  # JSON
            found.add_command(line, f"{name}:{number}")
    read_spans(found, name, "\n".join(prose), subcommands)


def read_workflow(found: Found, name: str, lines: list[tuple[int, str]]) -> None:
    for number, line in logical_lines(lines):
        step = re.match(r"(?:- )?run: (.*)", line)
        if step:
            found.add_command(step[1], f"{name}:{number}")


def read_script(found: Found, name: str) -> None:
    lines = list(enumerate((ROOT / name).read_text().splitlines(), 1))
    if name.endswith(".yml"):
        read_workflow(found, name, lines)
        return
    for number, line in logical_lines(lines):
        if is_command(line):  # what follows || would hide the exit code of the command
            found.add_command(line.split(" || ")[0], f"{name}:{number}")


def read_help(found: Found, faultline: pathlib.Path, words: list[str]) -> list[str]:
    """Reads the help of `faultline WORDS` and of the commands below it. Returns the names of these commands."""
    name = " ".join(["faultline", *words, "--help"])
    text = subprocess.run([faultline, *words, "--help"], check=True, capture_output=True, text=True).stdout
    head, _, rest = text.partition("\nExamples\n")
    examples = logical_lines(list(enumerate(rest.split("\n\n")[0].splitlines(), head.count("\n") + 3)))
    if not examples:
        found.problems.append(f"{name}: found no examples")
    for number, line in examples:
        found.add_command(line.split("   ")[0], f"{name}:{number}")  # a remark may follow three blanks
    read_spans(found, name, text, [])
    subcommands = re.findall(r"(?m)^  ([a-z]+)  +[A-Z]", head)
    for subcommand in subcommands:
        read_help(found, faultline, [*words, subcommand])
    return subcommands


def find_all(faultline: pathlib.Path) -> Found:
    found = Found()
    subcommands = read_help(found, faultline, [])
    if not subcommands:
        found.problems.append("faultline --help: found no commands")
    for pattern in PAGES:
        for page in sorted(ROOT.glob(pattern)):
            read_page(found, str(page.relative_to(ROOT)), subcommands)
    for script in SCRIPTS:
        read_script(found, script)
    return found
