// faultline pack: writes a saved failure and the files that its run reads to one archive.
#include <iomanip>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cli/command_line/command.hpp"
#include "explain/summary/json_document.hpp"
#include "kernel/machine.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "machines/pack/packed_failure.hpp"
#include "machines/report/machines_report.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

class PackCommand final : public Command {
  CommandHelp help() const override {
    return {
        .name = "pack",
        .topic = Topic::FindBugs,
        .summary = "Packs a failure of Linux binaries with every file that it reads",
        .details =
            "Writes a .tar.gz archive that reproduces the run on a host without its programs, and lists the files in "
            "it. "
            "Of a file that the run only listed, the archive contains the metadata but not the content. Variables, "
            "hidden files, and files of your home directory outside the project and its programs are included only if "
            "you name them. The archive is written only if an unpacked copy reproduces the digest.",
        .examples = "  faultline pack failure.json --out failure.tar.gz\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), file_, "A saved failure, or another scenario that runs Linux binaries");
    options.option("--out", Argument::output("OUT", Writes::Archive), out_, "Write the archive to this file");
    options.option("--env", Argument::text("NAME"), requests_.variables,
                   "Include the value of a variable that the scenario reads with {env NAME}; may be repeated");
    options.option("--file", Argument::text("PATH"), requests_.files,
                   "Include a private file that the run reads, or all such files in a directory; may be repeated");
    add_json_flag(options, json_);
  }

  int run(Console& console) override {
    require(!file_.empty() && !out_.empty(), "pack needs a scenario FILE and --out OUT");
    const auto read = load(file_);
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
      print_problems(*problems, console);
      return bad_input;
    }
    const Loaded& loaded = std::get<Loaded>(read);
    require(has_real_programs(loaded.scenario),
            loaded.file + " runs no Linux binary; share the file itself, with any WebAssembly program that it names");
    require(loaded.scenario.host.snapshot.empty(), loaded.file + " is already packed; share its archive");
    warn_of_changed_host(loaded.scenario, console);
    try {
      const Interrupt interrupt;
      std::ostringstream archive;
      const PackedContents contents = pack_failure(loaded, requests_, Interrupt::asked(), archive);
      if (const auto problem = write_file(out_, archive.view())) throw std::runtime_error(*problem);
      if (json_) print_json(contents, console);
      else print_text(contents, console);
      return as_expected;
    } catch (const std::runtime_error& error) {
      complain("cannot pack " + loaded.file + ": " + error.what(), console);
      return bad_input;
    }
  }

  void print_json(const PackedContents& contents, const Console& console) const {
    const nlohmann::ordered_json report{{"version", explain::json_output_version},
                                        {"archive", out_},
                                        {"digest", contents.host.digest},
                                        {"fixed_cpu", kernel::Machine::has_fixed_cpu()},
                                        {"files", contents.files},
                                        {"names", contents.names},
                                        {"path", contents.host.path},
                                        {"included_variables", included_variables(contents)},
                                        {"withheld_variables", contents.withheld_variables},
                                        {"withheld_files", contents.withheld_files},
                                        {"needs_withheld_files", contents.needs_withheld_files}};
    console.out << report.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) << '\n';
  }

  void print_text(const PackedContents& contents, const Console& console) const {
    for (const auto& [path, size] : contents.files)
      console.out << std::setw(13) << grouped(size) << "  " << printable(path) << '\n';
    console.out << "metadata only: " << counted(contents.names.size(), "path") << " (--json lists them)\n"
                << "used PATH entries: " << printable(contents.host.path) << '\n';
    if (!contents.host.environment.empty())
      console.out << "included variables: " << enumerate(included_variables(contents)) << '\n';
    if (!contents.withheld_variables.empty())
      console.out << "not included: " << enumerate(contents.withheld_variables)
                  << "; the recipient needs the same values, unless you pass --env NAME\n";
    for (const std::string& file : contents.withheld_files)
      console.out << "not included: " << printable(file) << "; to include it, pass --file " << quoted(file) << '\n';
    if (!contents.withheld_files.empty())
      console.out << (contents.needs_withheld_files ? "the recipient must put a copy of each at its path below files/\n"
                                                    : "the failure also happens without these files\n");
    if (!kernel::Machine::has_fixed_cpu()) console.out << note_about_host_cpu << '\n';
    console.out << "packed " << counted(contents.files.size(), "file") << " into " << printable(out_)
                << ", which reproduces the digest " << contents.host.digest << '\n';
  }

  static std::vector<std::string> included_variables(const PackedContents& contents) {
    std::vector<std::string> names;
    names.reserve(contents.host.environment.size());
    for (const auto& [name, value] : contents.host.environment) names.push_back(name);
    return names;
  }

  std::string file_, out_;
  PackRequests requests_;
  bool json_ = false;
};

}  // namespace

std::unique_ptr<Command> pack_command() { return std::make_unique<PackCommand>(); }

}  // namespace faultline::cli
