#!/usr/bin/env python3
"""projects.py BUILD [CLASS...]: uses what `faultline new` makes, and what is installed, outside the checkout."""
import re
import sys
import unittest

sys.dont_write_bytecode = True
from user import BUILD, ROOT, User  # noqa: E402

NEW = f"'{BUILD}/faultline' new"


class Command(User):
    def contents(self):
        return {path: path.is_file() and path.read_bytes() for path in self.top.rglob("*")}

    def refuses(self, command, text):
        before = self.contents()
        self.assertIn(text, self.type(command, 2))
        self.assertEqual(self.contents(), before)

    def test_a_folder_is_its_template_with_the_name(self):
        for kind in ("scenario", "protocol", "server"):
            self.type(f"{NEW} {kind} NAME-{kind}")
            template = ROOT / "examples/templates" / kind
            made = {file.name: file.read_text() for file in (self.top / f"NAME-{kind}").iterdir()}
            script = made.pop("ci.sh")
            self.assertIn(f" fuzz NAME-{kind}.json", script)
            self.assertEqual(f"\nprogram=build/NAME-{kind}\n" in script, kind == "protocol")
            self.assertEqual(script.count("\nprogram="), 1)
            self.assertEqual(made, {file.name.replace("NAME", f"NAME-{kind}"):
                                    file.read_text().replace("NAME", f"NAME-{kind}") for file in template.iterdir()})
        self.assertEqual(len(list(self.top.iterdir())), 3)

    def test_a_system_is_an_exact_copy_of_its_example(self):
        systems = ROOT / "examples/systems"
        for example in (script.parent for script in systems.glob("*/run")):
            self.assertIn("./run run cluster.json", self.type(f"{NEW} {example.name} my-{example.name}"))
            self.type(f"test -x my-{example.name}/run")
            originals = [systems / "packages.sh", *(file for file in example.iterdir() if file.is_file())]
            self.assertEqual({file.name: file.read_text() for file in (self.top / f"my-{example.name}").iterdir()},
                             {file.name: file.read_text() for file in originals})
        self.refuses(f"{NEW} kafak a", 'did you mean "kafka"')

    def test_no_step_of_the_script_hides_a_failure(self):
        self.new("scenario", "steps")
        self.type("""printf '#!/bin/sh\\ncase $1 in run) exit $RUN;; fuzz) exit $FUZZ;; esac' >fake; chmod +x fake""")
        for run, fuzz, code in [(0, 0, 0), (1, 3, 1), (3, 1, 1), (3, 0, 3), (0, 3, 3), (1, 2, 1)]:
            self.type(f"RUN={run} FUZZ={fuzz} FAULTLINE=./fake ./ci.sh", code)

    def test_the_script_runs_saved_failures_only_if_there_are_some(self):
        self.new("scenario", "saved")
        self.type("""printf '#!/bin/sh\\ntest "$2" != regressions' >fake; chmod +x fake""")
        self.type("mkdir -p regressions/old && touch regressions/README.md && FAULTLINE=./fake ./ci.sh")
        self.type("touch regressions/old/a.json && FAULTLINE=./fake ./ci.sh", 1)

    def test_the_script_keeps_the_failures_of_earlier_jobs(self):
        self.new("scenario", "keeps")
        self.type("""printf '#!/bin/sh\\ntest "$1" != report' >fake; chmod +x fake""")
        self.type("mkdir -p results/failures && touch results/failures/a.json results/run.html")
        self.type("FAULTLINE=./fake ./ci.sh && test -e results/failures/a.json && test ! -e results/run.html")

    def test_wrong_words_are_refused(self):
        for words, text in [("", "needs a KIND"), ("server", "needs a NAME"), ("protcol a", 'did you mean "protocol"'),
                            ("scenario a/b", "is a path"), ("scenario 'a b'", "cannot be a name"),
                            ("scenario 2pc", "begin with a letter"), ("scenario a.json", "cannot be a name"),
                            ("scenario größe", "cannot be a name"), ("scenario .", "cannot be a name"),
                            ("scenario " + "a" * 65, "at most 64"), ("protocol all", "CMake uses it"),
                            ("protocol faultline_sim", "Faultline uses")]:
            with self.subTest(words):
                self.refuses(f"{NEW} {words}", text)

    def test_nothing_is_replaced(self):
        self.type("mkdir full empty && echo mine >full/ci.sh && echo mine >file && ln -s empty link && ln -s no dead")
        for name, text in [("full", "contains files"), ("file", "is not a directory"), ("link", "symbolic link"),
                           ("dead", "symbolic link")]:
            self.refuses(f"{NEW} scenario {name}", text)
        self.type(f"{NEW} scenario empty && test -x empty/ci.sh && test ! -x empty/empty.json")

    def test_a_write_that_fails_leaves_nothing(self):
        self.refuses(f"trap '' XFSZ; ulimit -f 4; {NEW} protocol large", "large cannot be created")


class Scenario(User):
    def test_the_printed_commands_work(self):
        *commands, script = self.new("scenario", "my-question")
        self.do_main_job(*commands, runs=20)
        self.type("mkdir regressions && touch regressions/.gitkeep")
        self.pass_on_build_server(script)
        self.edit("my-question.json", "< 1s", "< 1ms")
        self.type(script.replace("10s", "1s"), 1)
        self.assertEqual(self.failures_in("run.xml"), 1)
        self.assertTrue((self.folder / "results/run.html").exists())


class Server(User):
    def test_it_is_correct_only_if_it_syncs(self):
        *commands, script = self.new("server", "my-store")
        self.do_main_job(*commands, runs=4)
        self.assertRegex(" ".join(self.type(commands[0]).split()),
                         r"got no response\..* The slowest response took [\d.]+ ms")
        self.edit("my-store.json", "8080 --sync", "8080")
        self.assertIn("my-store-HISTORY.json", self.type(script.replace("10s", "10m"), 1))
        self.assertEqual(self.failures_in("fuzz.xml"), 1)

    def test_a_store_loses_a_write_until_it_has_the_fix_of_its_comment(self):
        run, _, fuzz, _ = self.new("store", "my-store")
        self.type(run)
        self.assertIn("my-store-HISTORY.json", self.type(fuzz.replace("10s", "10m"), 1))
        self.edit("store.py", "= NORMAL", "= FULL")
        self.assertIn("no failure", self.type(fuzz.replace("--for 10s", "--runs 40")))


class Installed(User):
    def test_a_protocol_is_built_with_the_package(self):
        self.type(f"cmake --install '{BUILD}' --prefix 'the prefix'")
        for file in (self.top / "the prefix").rglob("*.cmake"):
            self.assertNotIn(f"{ROOT}/", file.read_text(), file)
        configure, build, *commands, script = self.new("protocol", "my-tickets", self.top / "the prefix/bin/faultline")
        self.assertIn("the prefix", configure)
        # A source of someone else, whose global name is also one of libc, calls a library of the project.
        (self.folder / "vendor.cpp").write_text("int helper();\nstatic int index = helper();\n")
        (self.folder / "helper.cpp").write_text("int helper() { return 1; }\n")
        self.edit("CMakeLists.txt", "protocol.cpp)", "protocol.cpp vendor.cpp)\nadd_library(helper helper.cpp)\n"
                                                     "target_link_libraries(my-tickets PRIVATE helper)")
        self.type(configure)
        self.assertIn(" -O2 ", self.type(build + " --verbose"))
        self.do_main_job(*commands, runs=300)
        self.pass_on_build_server(script)


class BesideAClone(User):
    def test_the_bug_that_the_comment_names_is_found_and_kept(self):
        configure, *_, script = self.new("protocol", "forgets")
        bug = re.search("add `(.*)`", (self.folder / "protocol.cpp").read_text())[1]
        self.edit("protocol.cpp", "  bool waits_for(", f"  {bug}\n  bool waits_for(")
        self.assertIn("in-place", configure)
        self.type(configure + " -DCMAKE_BUILD_TYPE=Debug")
        script = script.replace("10s", "10m")
        self.assertIn("forgets-UNIQUE.json", self.type(script, 1))
        self.type("mv results/failures regressions")
        self.assertRegex(self.type(script, 1), r"(?s)not fixed: UNIQUE.*forgets: 4 processes.*from seed 1")
        self.assertEqual(self.failures_in("regressions.xml"), 1)


class Manual(User):
    def test_the_package_faultline_has_each_page_and_all_that_they_link_to(self):
        self.type(f"cmake --install '{BUILD}' --component faultline --prefix .")
        manual = self.top / "share/faultline"
        pages = [page.relative_to(ROOT) for page in (ROOT / "README.md", *ROOT.glob("docs/**/*.md"))]
        self.assertEqual([page for page in pages if not (manual / page).exists()], [])
        links = []
        for page in manual.rglob("*.md"):
            prose = re.sub(r"(?s)```.*?```|`[^`\n]*`", "", page.read_text())
            links += [page.parent / link for link in re.findall(r"\]\((?!https?:|mailto:)([^()#\s]+)[#)]", prose)]
        self.assertGreater(len(links), 100)
        self.assertEqual([str(link.relative_to(manual)) for link in links if not link.exists()], [])


if __name__ == "__main__":
    unittest.main()
