"""Pretty-printers for the types of protocols. `faultline run --gdb` loads them, and so does gdb's `source`."""
import importlib
from typing import Any, Callable

gdb: Any = importlib.import_module("gdb")  # it exists only inside gdb, so no type checker can find it


def duration(value: Any) -> str:
    nanoseconds = int(value["__r"])
    for unit, size in (("s", 10**9), ("ms", 10**6), ("us", 10**3)):
        if abs(nanoseconds) >= size:
            return f"{nanoseconds / size:.9f}".rstrip("0").rstrip(".") + unit
    return f"{nanoseconds}ns"


def process(value: Any) -> str:
    return "nobody" if int(value) == 0xFFFFFFFF else f"process {int(value)}"


def payload(value: Any) -> str:
    call = f"((const char* (*)(void*)) faultline_payload_text)({int(value.address)})"
    return str(gdb.parse_and_eval(call).string())


def context(value: Any) -> str:
    step = value["step_"]
    return f"{process(step['self'])} at {duration(step['now']['__d'])}"


PRINTERS: dict[str, Callable[[Any], Any]] = {  # by the beginning of a type's name
    "faultline::ProcessId": process,
    "faultline::Payload": payload,
    "faultline::Context": context,
    "faultline::Param<": lambda value: value["value_"],
    "faultline::Stable<": lambda value: value["value_"],
    "std::chrono::duration<long, std::ratio<1, 1000000000>": duration,
    "std::chrono::time_point<faultline::VirtualClock": lambda value: duration(value["__d"]),
}


class Printer:
    def __init__(self, shown: Any) -> None:
        self.shown = shown

    def to_string(self) -> Any:
        return self.shown


def find_printer(value: Any) -> Printer | None:
    try:
        if value.type.code == gdb.TYPE_CODE_REF:
            value = value.referenced_value()
        name = value.type.strip_typedefs().tag or ""
        for prefix, show in PRINTERS.items():
            if name.startswith(prefix) if "<" in prefix else name == prefix:
                return Printer(show(value))
    except (gdb.error, TypeError):  # optimized out, or without an address
        pass
    return None


def has_source(function: str) -> bool:
    try:
        return any(place.symtab for place in gdb.decode_line(function)[1])
    except gdb.error:  # it was inlined everywhere
        return False


def next_handler(_command: Any, algorithms: str, _from_terminal: bool) -> None:
    """faultline-next-handler ALGORITHM...: continues to the next handler of one of these algorithms.

    If only some have debug information, those are the user's, and the others are skipped.
    """
    if not gdb.selected_inferior().pid:
        return
    handlers = [f"{name}::on" for name in algorithms.split()]
    breakpoints = [gdb.Breakpoint(name, internal=True) for name in list(filter(has_source, handlers)) or handlers]
    gdb.execute("continue")
    for breakpoint in breakpoints:
        breakpoint.delete()


gdb.execute("set print static-members off")  # each algorithm has a long About
gdb.current_progspace().pretty_printers.insert(0, find_printer)
type("NextHandler", (gdb.Command,), {"invoke": next_handler})("faultline-next-handler", gdb.COMMAND_RUNNING)
