#!/usr/bin/env python3
"""version.py BUILD: the version that the program prints, the commit in it, and the versions that find_package accepts.

The tests of the commit build run/console/program.cpp alone, in a small project with the real cmake/version.cmake.
"""
import re
import shutil
import sys
import unittest

sys.dont_write_bytecode = True
from user import BUILD, ROOT, User  # noqa: E402

VERSION = re.search(r"set\(faultline_version (.*)\)", (ROOT / "CMakeLists.txt").read_text())[1]
COMMIT = "git add . && git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm change"
PROJECT = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
project(faultline CXX)
set(faultline_version 7.8.9)
include(cmake/version.cmake)
add_executable(program run/console/program.cpp cli/main.cpp)
target_include_directories(program PRIVATE . ${PROJECT_BINARY_DIR}/generated)
""",
    "cli/main.cpp": """#include <cstdio>
#include "run/console/usage.hpp"
int main() { std::printf("%s", faultline::version_and_commit().c_str()); }
""",
    "sim/other.hpp": "",
    ".gitignore": "build\n",
}


class Version(User):
    def test_the_program_prints_it(self):
        self.assertRegex(self.type(f"'{BUILD}/faultline' --version"),
                         rf"\Afaultline {re.escape(VERSION)}( \([0-9a-f]{{8}}(-modified)?\))?\n\Z")

    def test_a_project_may_ask_for_an_earlier_release(self):
        shutil.copy(BUILD / "faultline-config-version.cmake", self.top)
        (self.top / "faultline-config.cmake").touch()
        for wanted, code in [("0.1", 0), ("0.1.0", 0), (VERSION, 0), ("99", 1)]:
            (self.top / "CMakeLists.txt").write_text("cmake_minimum_required(VERSION 4.4)\nproject(mine NONE)\n"
                                                     f"find_package(faultline {wanted} REQUIRED)\n")
            self.type(f"cmake -B build -Dfaultline_DIR='{self.top}'", code)


class Commit(User):
    def setUp(self):
        super().setUp()
        self.folder /= "faultline"
        copied = ("cmake/version.cmake", "cmake/write_commit.cmake", "run/console/program.cpp",
                  "run/console/program.hpp", "run/console/usage.hpp")
        for name, text in {**PROJECT, **{name: (ROOT / name).read_text() for name in copied}}.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def build(self):
        """Returns what the program prints, and the files that were compiled."""
        output = self.type("(test -e build || cmake -B build) && cmake --build build")
        return self.type("build/program"), sorted(re.findall(r"(\w+\.cpp)\.o\n", output))

    def head(self):
        return self.type("git rev-parse HEAD")[:8]

    def test_it_follows_the_sources_of_the_program(self):
        self.type(f"git init -q && {COMMIT}")
        first = self.head()
        self.assertEqual(self.build(), (f"7.8.9 ({first})", ["main.cpp", "program.cpp"]))
        self.type(f"echo text >README.md && {COMMIT}")
        self.assertEqual(self.build(), (f"7.8.9 ({first})", []))
        self.type(f"echo // >sim/other.hpp && {COMMIT}")
        self.assertEqual(self.build(), (f"7.8.9 ({self.head()})", ["program.cpp"]))
        self.type("rm sim/other.hpp")
        modified = f"7.8.9 ({self.head()}-modified)"
        self.assertEqual(self.build(), (modified, ["program.cpp"]))
        self.type(COMMIT)
        self.assertEqual(self.build(), (modified, []))

    def test_sources_in_the_repository_of_another_project_have_none(self):
        self.type(f"cd .. && git init -q && {COMMIT}")
        self.assertEqual(self.build()[0], "7.8.9")

    def test_a_clone_in_another_repository_has_its_own(self):
        self.type(f"cd .. && git init -q && touch own && {COMMIT} && cd faultline && git init -q && {COMMIT}")
        own = self.head()
        self.environment["GIT_DIR"] = str(self.top / ".git")
        self.assertEqual(self.build()[0], f"7.8.9 ({own})")


if __name__ == "__main__":
    unittest.main()
