"""Runs the programs of a build, and reads what they print."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import subprocess

# Only ends a command that hangs.
PATIENCE_SECONDS = 900


class Problem(Exception):
    """A build does not do what a release did."""


def require(condition, sentence):
    if not condition:
        raise Problem(sentence)


def require_equal(what, found, expected):
    require(found == expected, f"{what} is {json.dumps(found)}, and was {json.dumps(expected)}")


class Build:
    """A build folder. Its commands run in `work`, which has a copy of the files of a release."""

    def __init__(self, folder, work, source=pathlib.Path(__file__).resolve().parents[2]):
        self.source = source
        self.folder = pathlib.Path(folder).resolve()
        self.work = pathlib.Path(work)

    def run(self, *command):
        environment = {**os.environ, "OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1"}
        return subprocess.run([str(word) for word in command], cwd=self.work, env=environment, capture_output=True,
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

    @contextlib.contextmanager
    def server(self, folder):
        """Starts `faultline serve`. Yields a function that makes a request and returns status, type and body."""
        command = [self.folder / "faultline", "serve", folder]
        with subprocess.Popen(command, cwd=self.work, stdout=subprocess.PIPE, text=True) as process:
            try:
                address = re.search(r"http://127\.0\.0\.1:(\d+)/", process.stdout.readline())
                require(address, "`faultline serve` prints no address")
                yield lambda method, path, body: request(int(address[1]), method, path, body)
            finally:
                process.terminate()


def request(port, method, path, body):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)) as connection:
        headers = {"Content-Type": "application/json", "Origin": f"http://127.0.0.1:{port}"} if body else {}
        connection.request(method, path, json.dumps(body) if body else None, headers)
        response = connection.getresponse()
        return response.status, response.getheader("Content-Type", "").split(";")[0], response.read()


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
