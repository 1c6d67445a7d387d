#!/usr/bin/env -S python3 -B
"""own_names.py BUILD COMPILER: programs of 60d002a3 may declare Reseed and Stall, and those of 957f9f2f may use ours.

docs/reference/compatibility.md#new-names lists the headers with which each of them compiles.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

MANIFEST = json.loads((pathlib.Path(__file__).parent / "60d002a3/release.json").read_text())
HEADERS = [name for name in MANIFEST["headers"] if not name.startswith(("tools/mpi/", "mpi_backend/"))]
PUBLIC = [f"faultline/{name}" for name in HEADERS if "/" not in name and name.endswith(".hpp")]

OWN = "struct {0} {{ int seed; }};\n{0} request{{1}};"
OUR_RESEED = "std::vector<faultline::Reseed>& all(Scenario& s) { return s.reseeds; }\nReseed one{.at = {}, .seed = 2};"
OUR_STALL = "std::vector<faultline::Stall> all(const OperationLog& log) { return find_stalls(log, {}); }\nStall one{};"

# The headers that a program includes, in this order, and its code.
PROGRAMS = [
    (["faultline/checker.hpp"], OWN.format("Reseed")),
    (PUBLIC, OWN.format("Reseed")),
    (["nodes/answers.hpp"], OWN.format("Stall")),
    (HEADERS, OWN.format("Stall")),
    (["sim/scenario/scenario.hpp"], OUR_RESEED),
    (["check/clients/availability.hpp"], OUR_STALL),
    (["faultline/checker.hpp", "sim/scenario/scenario.hpp", "nodes/answers.hpp", "check/clients/availability.hpp"],
     OUR_RESEED + "\n" + OUR_STALL.replace("one", "other")),
]


def main(build, compiler):
    failed = 0
    with tempfile.TemporaryDirectory() as prefix:
        subprocess.run(["cmake", "--install", build, "--component", "dev", "--prefix", prefix], check=True,
                       stdout=subprocess.DEVNULL)
        command = [compiler, "-std=c++20", "-fsyntax-only", f"-I{prefix}/include", f"-I{prefix}/include/faultline",
                   "-xc++", "-"]
        for headers, code in PROGRAMS:
            source = "".join(f"#include <{header}>\n" for header in headers) + f"using namespace faultline;\n{code}\n"
            if subprocess.run(command, input=source, text=True).returncode != 0:
                print(f"this program does not compile:\n{source}")
                failed += 1
    print(f"{len(PROGRAMS) - failed} of {len(PROGRAMS)} programs compile")
    return 1 if failed else 0


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(*sys.argv[1:]))
