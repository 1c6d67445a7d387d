#!/usr/bin/env python3
"""fetched.py BUILD [CLASS...]: a project gets Faultline by FetchContent. `Built` compiles all libraries again."""
import json
import re
import shutil
import sys
import unittest

sys.dont_write_bytecode = True
from user import BUILD, ROOT, User  # noqa: E402

# As on a computer that has neither of them.
CONFIGURE = "cmake -B build " + " ".join(f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON"
                                         for name in ("faultline", "MPI", "Catch2"))
WITH_COMMANDS = CONFIGURE + " -DCMAKE_EXPORT_COMPILE_COMMANDS=ON"


class Fetching(User):
    def make_repository(self):
        """Returns the URL of a new repository with the sources as they are now, committed or not."""
        shutil.copytree(ROOT, self.top / "origin", symlinks=True,
                        ignore=lambda folder, _: (".git", ".cache", "build") if folder == str(ROOT) else ())
        self.type(f"cd '{self.top}/origin' && git init -q && git add . && "
                  "git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm sources")
        return f"file://{self.top}/origin"


class Configured(Fetching):
    def cache(self):
        return dict(re.findall(r"(?m)^(\w[^:\n]*):\w+=(.*)", (self.folder / "build/CMakeCache.txt").read_text()))

    def levels(self):
        """The last -O of the user's file, and those of the engine and the algorithms. "" stands for none."""
        entries = json.loads((self.folder / "build/compile_commands.json").read_text())
        return [{["", *re.findall(r" (-O\w)", entry["command"])][-1] for entry in entries
                 if re.search(target + r"\.dir/", entry["command"])}
                for target in ("mine", "faultline_(sim|protocols)")]

    def test_without_a_source_it_says_what_to_give(self):
        self.new("protocol", "mine")
        self.assertIn("-DFAULTLINE_SOURCE=", self.type(CONFIGURE, 1))

    def test_the_parent_stays_as_it_is(self):
        self.new("protocol", "mine")
        project = (self.folder / "CMakeLists.txt").read_text()
        (self.folder / "CMakeLists.txt").write_text(project.partition("\n\n")[0])
        self.type(CONFIGURE)
        alone = self.cache()
        (self.folder / "CMakeLists.txt").write_text(project)
        self.type(f"rm -r build && FAULTLINE_SOURCE={self.make_repository()} {CONFIGURE}")

        cache = self.cache()
        self.assertEqual([name for name in alone if cache[name] != alone[name]], ["CMAKE_NUMBER_OF_MAKEFILES"])
        of_packages = "(?i)faultline|fetchcontent|git|pthread|zlib|_DIR$|^FIND_PACKAGE_MESSAGE"
        self.assertEqual([name for name in cache if name not in alone and not re.search(of_packages, name)], [])
        made = {file.name for file in (self.folder / "build").iterdir()}
        self.assertFalse(made & {"compile_commands.json", "CPackConfig.cmake", "CTestTestfile.cmake"})
        self.type("cmake --install build --prefix installed && test ! -e installed")

        commands = self.type("ninja -C build -t commands all")
        self.assertEqual(set(re.findall(r"CMakeFiles/(\S+?)\.dir/", commands)),
                         {"mine", *("faultline_" + name for name in ("sim", "protocols", "check", "kernel", "nodes",
                                                                     "machines", "explore", "faults", "run", "explain",
                                                                     "cli", "modules", "simulator",
                                                                     "scenario_files"))})
        self.assertLess(commands.count(" -c "), 80)  # files are joined

    def test_only_a_choice_of_the_parent_switches_optimization_off(self):
        self.new("protocol", "mine")
        for options, own, ours in [("", "-O2", "-O2"), ("-DCMAKE_BUILD_TYPE=Release", "-O3", "-O2"),
                                   ("-DCMAKE_BUILD_TYPE=Debug", "", ""),
                                   ("-DCMAKE_BUILD_TYPE= -DCMAKE_CXX_FLAGS=-Og", "-Og", "-Og")]:
            with self.subTest(options):
                self.type(f"{WITH_COMMANDS} -DFAULTLINE_SOURCE='{ROOT}' {options}")
                self.assertEqual(self.levels(), [{own}, {ours}])


class Built(Fetching):
    def test_a_protocol_is_built_from_a_git_url(self):
        _, build, *commands, script = self.new("protocol", "mine")
        self.type(f"{CONFIGURE} -DFAULTLINE_SOURCE={self.make_repository()}")
        self.type(build + " --parallel 2")
        self.do_main_job(*commands, runs=300)
        self.pass_on_build_server(script)
        shutil.copy(ROOT / "examples/store/store.json", self.folder)  # the scenario of the README
        fetched, own = (json.loads(self.type(f"'{program}' run store.json --json"))
                        for program in ("build/mine", BUILD / "faultline"))
        self.assertEqual((fetched["verdict"], fetched["digest"]), ("ok", own["digest"]))


if __name__ == "__main__":
    unittest.main()
