// faultline new: creates a directory from one of examples/templates or examples/systems.
#include <unistd.h>
#include <cerrno>

#include <algorithm>
#include <filesystem>
#include <map>
#include <ostream>
#include <sstream>

#include "cli/command_line/command.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/core/output_file.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

extern const char* const project_templates;  // cmake/templates.cmake has its format

namespace {

namespace fs = std::filesystem;

struct TemplateFile {
  std::string name, text;
};

/// Returns the embedded files below `directory`, such as "systems/", by their paths relative to it.
std::map<std::string, std::string> embedded_files_below(const std::string& directory) {
  std::map<std::string, std::string> texts;
  std::istringstream all(project_templates);
  for (std::string path, size; std::getline(all, path) && std::getline(all, size);) {
    std::string text(std::stoul(size), '\0');
    all.read(text.data(), static_cast<std::streamsize>(text.size()));
    if (path.starts_with(directory)) texts[path.substr(directory.size())] = text;
  }
  return texts;
}

/// Returns the directories of examples/systems that contain a `run` script.
std::vector<std::string> example_systems() {
  std::vector<std::string> systems;
  for (const auto& [path, text] : embedded_files_below("systems/"))
    if (path.ends_with("/run")) systems.push_back(path.substr(0, path.find('/')));
  return systems;
}

bool is_example_system(const std::string& kind) { return std::ranges::contains(example_systems(), kind); }

std::vector<std::string> project_kinds() {
  std::vector<std::string> kinds = {"scenario", "protocol", "server", "store", "app"};
  for (const std::string& system : example_systems()) kinds.push_back(system);
  return kinds;
}

/// Returns a system's files unchanged, because NAME is no placeholder in them.
std::vector<TemplateFile> files_of_example_system(const std::string& system) {
  std::map<std::string, std::string> texts = embedded_files_below("systems/" + system + "/");
  texts["packages.sh"] = embedded_files_below("systems/").at("packages.sh");
  std::vector<TemplateFile> files;
  files.reserve(texts.size());
  for (const auto& [file, text] : texts) files.push_back({file, text});
  return files;
}

std::string with_project_name(std::string text, const std::string& name) {
  constexpr std::string_view placeholder = "NAME";
  for (auto at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at + name.size()))
    text.replace(at, placeholder.size(), name);
  return text;
}

/// Puts the build of this kind of project at the line of ci.sh that names the program.
std::string with_build_steps(std::string script, const std::string& kind) {
  const std::size_t line = script.find("\nprogram=") + 1;
  if (kind == "server") script.insert(line, "# Build your server here, if it needs that.\n");
  if (kind == "protocol")
    script.replace(line, script.find('\n', line) - line,
                   "cmake -B build  # CMakeLists.txt says where Faultline comes from\n"
                   "cmake --build build --parallel \"${CMAKE_BUILD_PARALLEL_LEVEL:-2}\"\n"
                   "program=build/NAME");
  return script;
}

std::vector<TemplateFile> files_of_template(const std::string& kind, const std::string& name) {
  std::map<std::string, std::string> texts = embedded_files_below("templates/" + kind + "/");
  if (kind != "app") texts["ci.sh"] = with_build_steps(embedded_files_below("templates/common/").at("ci.sh"), kind);
  std::vector<TemplateFile> files;
  files.reserve(texts.size());
  for (const auto& [file, text] : texts)
    files.push_back({with_project_name(file, name), with_project_name(text, name)});
  return files;
}

/// Throws Misuse unless the name needs no quotes in a shell, in JSON, in C++ and in CMake.
void check_project_name(const std::string& kind, const std::string& name) {
  constexpr std::size_t longest = 64;
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_allowed = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_'; };
  require(!name.contains('/'),
          "\"" + name + "\" is a path; give only a name, such as my-store, and it is created in the current directory");
  require(is_letter(name.front()) && std::ranges::all_of(name, is_allowed),
          "\"" + name + "\" cannot be a name: begin with a letter, and use only a to z, A to Z, 0 to 9, - and _");
  require(name.size() <= longest, "the name has " + std::to_string(name.size()) + " characters, and at most " +
                                      std::to_string(longest) + " are allowed");
  if (kind != "protocol") return;
  const std::vector<std::string> of_cmake = {"all",        "clean",         "CMakeFiles", "default_target", "depend",
                                             "edit_cache", "help",          "install",    "Makefile",       "package",
                                             "preinstall", "rebuild_cache", "test"};
  require(!std::ranges::contains(of_cmake, name),
          "a program cannot have the name \"" + name + "\", because CMake uses it; try my-" + name);
  require(name != "faultline" && name != "faultline-mpi" && !name.starts_with("faultline_"),
          "a program cannot have the name \"" + name + "\", because Faultline uses such names; try my-" + name);
}

std::optional<std::string> write_template_file(const fs::path& folder, const TemplateFile& file) {
  OutputFile output(folder / file.name);
  output.write(file.text);
  if (auto problem = output.commit()) return problem;
  if (!file.text.starts_with("#!")) return {};
  // The new folder has the bits for execution that the umask allows.
  std::error_code error;
  const fs::perms execute = fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec;
  fs::permissions(folder / file.name, fs::status(folder, error).permissions() & execute, fs::perm_options::add, error);
  if (error) return file.name + " cannot be made executable: " + error.message();
  return {};
}

/// Writes the files into a hidden folder, which gets its name when it is whole. Returns what went wrong.
std::optional<std::string> make_project_folder(const std::string& name, const std::vector<TemplateFile>& files) {
  const fs::path draft = "." + name + "." + std::to_string(getpid());
  std::error_code error;
  if (!fs::create_directory(draft, error)) return error ? error.message() : draft.string() + " already exists";
  std::optional<std::string> problem;
  for (const TemplateFile& file : files)
    if (!problem) problem = write_template_file(draft, file);
  if (!problem) fs::rename(draft, name, error);  // it replaces nothing but an empty folder
  if (error) problem = error.message();
  if (problem) fs::remove_all(draft, error);
  return problem;
}

fs::path path_of_this_program() {
  std::error_code none;
  return fs::read_symlink("/proc/self/exe", none);
}

/// The option with which CMake finds the libraries that belong to this program, or nothing if none is needed or known.
std::string option_to_find_package() {
  std::error_code none;
  const fs::path folder = path_of_this_program().parent_path();
  if (fs::exists(folder / "in-place/faultline-config.cmake", none))
    return " -Dfaultline_DIR=" + faultline::quoted((folder / "in-place").string());
  const fs::path prefix = folder.parent_path();
  if (prefix == "/usr" || prefix == "/usr/local" || !fs::exists(prefix / "include/faultline", none)) return "";
  return " -DCMAKE_PREFIX_PATH=" + faultline::quoted(prefix.string());
}

void print_next_commands(const std::string& kind, const std::string& name, const Console& console) {
  // A relative path would be wrong in the new folder. In a clone this is tools/faultline, which chooses the build.
  const fs::path called = fs::absolute(program_invocation_name).lexically_normal();
  const bool is_on_path = !console.program.contains('/');
  std::string program = is_on_path ? console.program : faultline::quoted(called.string());
  std::string variable = program == "faultline" ? "" : "FAULTLINE=" + program + " ";
  console.out << "\nNext:\n  cd " << name << '\n';
  if (is_example_system(kind)) {
    console.out << "  " << variable << "./run run cluster.json\n"
                << "  " << variable << "./run fuzz unsafe.json --property HISTORY --for 30min\n\n"
                << "./run downloads the packages on first use, and passes its arguments to Faultline.\n"
                << "Then put your version into run, and your configuration into cluster.json.\n";
    return;
  }
  if (kind == "app") {
    console.out << "  " << program << " fuzz compose.yaml --test 'pytest e2e.py'\n"
                << "  " << program << " fuzz audited.yaml\n"
                << "  pytest\n\n"
                << "fuzz finds a double charge, and a comment in worker.py names the fix.\n"
                << "pytest needs the plugin in Faultline's Python wheel, which tools/wheel builds.\n";
    return;
  }
  if (kind == "protocol") {
    console.out << "  cmake -B build" << option_to_find_package() << "\n  cmake --build build\n";
    program = "build/" + name;
    variable.clear();
  }
  const std::string file = " " + name + ".json";
  console.out << "  " << program << " run" << file << '\n'
              << "  " << program << " report" << file << '\n'
              << "  " << program << " fuzz" << file << " --for 10s\n"
              << "  " << variable << "./ci.sh 10s\n\n";
  if (kind == "scenario")
    console.out << "Then change" << file << ". `" << console.program << " describe scenario` explains its keys.\n";
  if (kind == "protocol") console.out << "Then replace the port, the checker and the algorithm in protocol.cpp.\n";
  if (kind == "store")
    console.out << "fuzz finds a lost write, and a comment in store.py names the fix.\n"
                << "Then put your own store into store.py, or into a program in any other language.\n";
  if (kind == "server")
    console.out << "server.pl stands in for your server. Put yours into \"command\" in" << file << ",\n"
                << "its port into \"to\", and its requests into \"http\".\n";
}

class NewProject final : public Command {
  CommandHelp help() const override {
    return {
        .name = "new",
        .topic = Topic::Run,
        .summary = "Creates a project for a scenario, protocol, server, embedded store or application",
        .details =
            "The project runs as generated. A scenario, protocol, server or store includes the script ci.sh for "
            "CI, and an app includes a pytest file. A system such as kafka includes the script run, which downloads "
            "its packages. The command prints the next steps, and never overwrites a file.",
        .examples =
            "  faultline new scenario failover\n"
            "  faultline new protocol tickets\n"
            "  faultline new server my-store\n"
            "  faultline new app shop\n"
            "  faultline new kafka my-kafka\n",
        .exit_codes =
            "  0  the project was created\n"
            "  2  usage error, or the directory is not empty or cannot be created; nothing was changed\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("KIND", [] { return project_kinds(); }), kind_,
                     "scenario: a JSON file for the built-in protocols; protocol: a CMake project with a protocol and "
                     "its checker; server: a scenario that runs an unmodified Linux binary; store: an adapter "
                     "for an embedded database such as SQLite; app: a Compose file with an API, its database, a worker "
                     "and an audit; " +
                         enumerate(example_systems(), "or") + ": a cluster of that system");
    options.argument(Argument::output("NAME", Writes::NewFolder), name_,
                     "The name of the directory, its scenario and its program, such as my-store");
  }

  int run(Console& console) override;

  std::string kind_, name_;
};

int NewProject::run(Console& console) {
  const std::vector<std::string> kinds = project_kinds();
  require(!kind_.empty(), "new needs a KIND (" + enumerate(kinds, "or") + ") and a NAME");
  require(std::ranges::contains(kinds, kind_),
          "unknown kind \"" + kind_ + "\"" + did_you_mean(kind_, kinds) + " (kinds: " + enumerate(kinds) + ")");
  require(!name_.empty(), "new " + kind_ + " needs a NAME, such as my-" + kind_);
  check_project_name(kind_, name_);
  std::error_code none;
  require(!fs::is_symlink(name_, none), name_ + " is a symbolic link: give another NAME");

  const std::vector<TemplateFile> files =
      is_example_system(kind_) ? files_of_example_system(kind_) : files_of_template(kind_, name_);
  if (const auto problem = make_project_folder(name_, files)) {
    complain(name_ + " cannot be created: " + *problem, console);
    return bad_input;
  }
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const TemplateFile& file : files) names.push_back(file.name);
  console.out << "Created " << name_ << "/ with " << enumerate(names) << ".\n";
  print_next_commands(kind_, name_, console);
  return as_expected;
}

}  // namespace

std::unique_ptr<Command> new_command() { return std::make_unique<NewProject>(); }

}  // namespace faultline::cli
