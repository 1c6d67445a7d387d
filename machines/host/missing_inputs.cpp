#include "machines/host/missing_inputs.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <stdexcept>

#include "sim/scenario/file/read.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/secret_filter.hpp"
#include "sim/scenario/machines/shell_path.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline {
namespace {

std::string as_key_of_pointer(const std::string& key) {
  std::string out;
  for (const char c : key) {
    if (c == '~') out += "~0";
    else if (c == '/') out += "~1";
    else out += c;
  }
  return out;
}

/// Looks at all that each machine needs of the host.
class MachineInputs {
 public:
  struct Missing {
    std::string group;
    std::vector<std::string> pointers;  ///< inside the group; the file has the value at one of them
    std::string message;
  };

  explicit MachineInputs(const Scenario& scenario)
      : all_(placed_machines(scenario)),
        default_path_(default_path_of_machines(scenario.host)),
        host_(host_view_of(scenario.host)) {
    for (const PlacedMachine& machine : all_) {
      machine_ = &machine;
      look_at(*machine.group);
    }
  }

  std::vector<Missing> missing;  ///< one for each place, although a group has many machines

 private:
  void look_at(const MachineGroup& group) {
    std::optional<std::string> search = group.root.empty() ? default_path_ : std::string(search_path_in_root);
    place_ = {"/root"};
    root_ = host_;
    if (const auto root = filled(group.root); root && !group.root.empty()) {
      const std::string path = host_.view_path(path_from_here(*root, group));
      if (!S_ISDIR(host_.mode(path))) return miss("there is no directory " + path);
      root_ = HostView(host_.real_path(host_.resolve(path)));
    }
    for (const auto& [name, value] : group.environment) {
      place_ = {"/environment/" + as_key_of_pointer(name), "/environment"};
      const auto text = filled(value);
      if (name == "PATH") search = text;
    }
    for (const auto& [path, file] : group.files) {
      const std::string relative = std::filesystem::path(path).lexically_relative(folder_of_machines).string();
      place_ = {"/files/" + as_key_of_pointer(path), "/files/" + as_key_of_pointer(relative), "/files"};
      filled(file.text);
      if (const auto from = filled(file.from); from && !file.from.empty()) original(path_from_here(*from, group));
    }
    for (std::size_t i = 0; i < group.setup.size(); ++i) {
      place_ = {"/setup/" + std::to_string(i), "/setup"};
      command(group.setup[i], search, i > 0);
    }
    for (std::size_t i = 0; i < group.commands.size(); ++i) {
      place_ = {"/commands/" + std::to_string(i), "/command"};
      command(group.commands[i], search, !group.setup.empty());
    }
    later_commands(group, search);
    lines_of_log(group);
    if (machine_->index == 0) other_variables(group);
  }

  /// Names the missing variables that are not the first problem of their place, or are in no place above.
  void other_variables(const MachineGroup& group) {
    for (const std::string& text : texts_with_placeholders(group)) {
      try {
        fill_placeholders(text, *machine_, all_);
      } catch (const std::runtime_error& e) {
        if (missing.size() < most_problems && !std::ranges::contains(missing, e.what(), &Missing::message))
          missing.push_back({group.name, {""}, e.what()});
      }
    }
  }

  void later_commands(const MachineGroup& group, const std::optional<std::string>& search) {
    for (std::size_t i = 0; i < group.upgrades.size(); ++i) {
      const std::string item = "/upgrade/" + std::to_string(i);
      for (std::size_t j = 0; j < group.upgrades[i].commands.size(); ++j) {
        const std::string of_several = "/commands/" + std::to_string(j);
        place_ = {item + of_several, item + "/command", "/upgrade" + of_several, "/upgrade/command"};
        command(group.upgrades[i].commands[j], search, !group.setup.empty());
      }
    }
    for (std::size_t i = 0; i < group.final_commands.size(); ++i) {
      place_ = {"/finally/" + std::to_string(i), "/finally"};
      command(group.final_commands[i], search, !group.setup.empty());
    }
  }

  void lines_of_log(const MachineGroup& group) {
    place_ = {"/leader"};
    filled(group.leader);
    place_ = {"/follower"};
    filled(group.follower);
    for (const auto& [name, role] : group.roles) {
      place_ = {"/roles/" + as_key_of_pointer(name)};
      filled(role.begins);
      filled(role.ends);
    }
    place_ = {"/ready"};
    filled(group.ready);
    for (std::size_t i = 0; i < group.forbidden.size(); ++i) {
      place_ = {"/forbid/" + std::to_string(i), "/forbid"};
      filled(group.forbidden[i]);
    }
  }

  std::optional<std::string> filled(const std::string& text) {
    try {
      return fill_placeholders(text, *machine_, all_);
    } catch (const std::runtime_error& e) {
      miss(e.what());
      return std::nullopt;
    }
  }

  void original(const std::string& path) {
    if (host_.mode(host_.view_path(path)) == 0) miss("there is no file or directory " + path);
  }

  /// `search` is the PATH; nothing if it is not known.
  void command(const MachineCommand& words, const std::optional<std::string>& search, bool follows_setup) {
    for (const std::string& word : words) {
      const auto program = filled(word);
      if (!program || &word != &words.front()) continue;
      if (program->find('/') != std::string::npos) program_at(*program, follows_setup);
      else if (search) program_named(*program, *search, follows_setup);
    }
  }

  void program_at(const std::string& written, bool follows_setup) {
    const std::string path = path_of_program(written, *machine_->group);
    const bool is_in_project = !written.starts_with('/');
    if (has_program(path, follows_setup, is_in_project)) return;
    if (mode_of(path, is_in_project) != 0) miss("the program " + path + " is not an executable file");
    else if (is_on_project_mount(path, is_in_project) || root_.snapshot().empty()) miss("there is no program " + path);
    else miss("there is no program " + path + " inside " + root_.snapshot());
  }

  void program_named(const std::string& name, const std::string& search, bool follows_setup) {
    std::istringstream folders(search);
    for (std::string folder; std::getline(folders, folder, ':');)
      if (has_program(on_machine(std::filesystem::path(folder) / name), follows_setup)) return;
    std::error_code none;
    const auto beside = std::filesystem::status(path_from_here(name, *machine_->group), none);
    const bool can_run = (beside.permissions() & std::filesystem::perms::owner_exec) != std::filesystem::perms::none;
    std::string message = "there is no program " + json_text::quote(name) + " in PATH";
    const bool is_on_host = root_.snapshot().empty();
    if (!is_on_host || machine_->group->environment.contains("PATH")) message += " (" + search + ")";
    if (!is_on_host) message += " inside " + root_.snapshot();
    if (std::filesystem::is_regular_file(beside))
      message += can_run ? "; write ./" + name + " for the one beside the scenario"
                         : "; the file of this name beside the scenario is not executable";
    else if (is_on_host) message += "; install it, add its directory to PATH, or use its full path";
    miss(message);
  }

  /// A program among the prepared files counts, and so does one that the setup may have made.
  bool has_program(const std::string& path, bool follows_setup, bool is_in_project = false) const {
    if (const mode_t mode = mode_of(path, is_in_project); S_ISREG(mode) && (mode & S_IXUSR) != 0) return true;
    return is_prepared_file(path, *machine_->group) || (follows_setup && is_at_or_below(path, folder_of_machines));
  }

  bool is_on_project_mount(const std::string& path, bool is_relative) const {
    return is_relative || is_at_or_below(path, machine_->group->here);
  }

  mode_t mode_of(const std::string& path, bool is_in_project) const {
    return is_on_project_mount(path, is_in_project) ? host_.mode(host_.view_path(path)) : root_.mode(path);
  }

  static std::string on_machine(const std::filesystem::path& path) {
    return (folder_of_machines / path).lexically_normal().string();
  }

  void miss(const std::string& message) {
    if (missing.size() < most_problems && reported_.insert(machine_->group->name + place_.front()).second)
      missing.push_back({machine_->group->name, place_, message});
  }

  std::vector<PlacedMachine> all_;
  std::string default_path_;
  HostView host_, root_;  ///< `root_` is the root file system of the current machine
  const PlacedMachine* machine_ = nullptr;
  std::vector<std::string> place_;
  std::set<std::string> reported_;
};

}  // namespace

std::vector<Problem> find_missing_machine_inputs(const Loaded& loaded) {
  const MachineInputs inputs(loaded.scenario);
  if (inputs.missing.empty()) return {};
  const auto document = std::get<json_text::Document>(json_text::parse(loaded.text));
  std::vector<Problem> problems;
  const SecretFilter secrets(loaded.scenario);
  for (const MachineInputs::Missing& missing : inputs.missing) {
    const std::string group = document.root().find("machines") ? "/machines/" + missing.group : "/protocol";
    std::string pointer;
    for (const std::string& inside : missing.pointers) {
      pointer = group + inside;
      if (json_text::resolve(document, pointer).exact) break;
    }
    problems.push_back(locate(loaded.text, loaded.file, pointer, secrets.masked(missing.message)));
  }
  return problems;
}

}  // namespace faultline
