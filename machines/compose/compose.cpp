#include "machines/compose/compose.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstdlib>
#include <filesystem>

#include "machines/compose/project.hpp"
#include "run/files/file_kind.hpp"
#include "run/files/read_text.hpp"
#include "sim/core/confinement.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::compose {
namespace {

/// Leaves time for a database to initialize itself before the workload begins.
constexpr std::string_view default_until = "20s";

char lower_case_of(char c) { return static_cast<char>(std::tolower(static_cast<unsigned char>(c))); }

/// Applies x-faultline: maps merge, null removes a key, and "aliases" and "after" add to their lists.
void apply_settings(Tree& base, const Tree& settings) {
  for (const Tree& setting : members_of(settings)) {
    Tree* const old = base.member(setting.key);
    if (setting.is_null()) {
      base.erase(setting.key);
    } else if (old && old->is_map() && (setting.is_map() || setting.key == "environment")) {
      apply_settings(*old, setting);
    } else if (old && old->is_list() && (setting.key == "aliases" || setting.key == "after")) {
      for (const Tree& item : one_or_more(setting))
        if (!std::ranges::contains(old->children, item.text, &Tree::text)) old->children.push_back(item);
    } else {
      base.set(setting.key, setting);
    }
  }
}

std::size_t replicas_of_service(const Tree& keys) {
  const Tree* const scale = keys.find("scale");
  const Tree* const replicas = keys.find("deploy") ? keys.find("deploy")->find("replicas") : nullptr;
  if (scale && replicas && scale->text != replicas->text) reject(*scale, ", but deploy.replicas differs; keep one");
  const Tree* const written = scale ? scale : replicas;
  if (!written) return 1;
  std::uint32_t count = 0;
  const std::string_view text = text_of(*written);
  const auto [end, error] = std::from_chars(text.begin(), text.end(), count);
  if (error != std::errc{} || end != text.end() || (count > 0 && text[0] == '0'))
    reject(*written, ", where a number of replicas is expected");
  return count;
}

/// The service's name if a group may have it. Otherwise "my.db" becomes "my-db", and "leader" "service-leader".
std::string group_name_of(std::string name) {
  constexpr std::size_t longest_name = 50;  // a group may have 60 characters
  for (char& c : name)
    if (std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '_') c = '-';
  const bool is_reserved =
      name == "all" || name == "random" || name == "leader" || name == "follower" || name == "localhost";
  const bool needs_prefix = is_reserved || std::isalpha(static_cast<unsigned char>(name[0])) == 0;
  return (needs_prefix ? "service-" : "") + name.substr(0, longest_name);
}

/// The origin of the value at a JSON pointer, or else of the innermost value on the way to it.
Place origin_of_pointer(const Tree& scenario, const std::string& pointer) {
  const Tree* at = &scenario;
  for (const std::string& key : json_text::split_pointer(pointer)) {
    const Tree* next = at->member(key);
    for (std::size_t i = 0; at->is_list() && i < at->children.size(); ++i)
      if (key == std::to_string(i)) next = &at->children[i];
    if (!next) break;
    at = next;
  }
  return at->place;
}

std::string readable_json_of(const Tree& scenario) {
  const std::string json = json_of(scenario);
  const auto parsed = json_text::parse(json);
  const auto* const document = std::get_if<json_text::Document>(&parsed);
  return document ? json_text::pretty(document->root()) : json;  // the reader says which limit it exceeds
}

struct Translation {
  Tree scenario;
  std::vector<std::string> notes;  ///< where the simulation differs from Docker
};

class Translator {
 public:
  explicit Translator(const std::string& file) : project_{std::filesystem::path(file).parent_path().string()} {}

  std::vector<Error> errors;

  /// The result is incomplete if there are errors.
  Translation run(const std::string& text, const std::string& file) {
    Translation result;
    attempt([&] { read(text, file); });
    if (errors.empty()) attempt([&] { select_services(); });
    if (errors.empty()) attempt([&] { check_shared_volumes(project_); });
    if (errors.empty()) attempt([&] { result.scenario = scenario(); });
    result.notes = notes();
    for (Error& error : errors) error.message = project_.expansions.references.with_names(error.message);
    return result;
  }

  void add_defaults_for_suite(Translation& translation) {
    attempt([&] { add_test_defaults(*translation.scenario.member("machines"), project_); });
    translation.notes = notes();
  }

 private:
  template <class Step> void attempt(const Step& step) {
    if (project_.expansions.bytes > json_text::max_bytes) return;  // that error has been reported
    try {
      step();
    } catch (const Error& error) {
      errors.push_back(error);
    }
  }

  void read(const std::string& text, const std::string& file) {
    if (is_confined()) throw Error{{}, "a Compose file cannot be served; save `faultline check --print` as a scenario"};
    project_.root = parse_yaml(text);
    if (!project_.root.find("services") && !project_.root.find("include"))
      throw Error{{}, "found no \"services\"; a YAML file must be a Compose file, and a scenario must be JSON"};
    const Lookup of_shell = [](const std::string& name) {
      const char* const value = std::getenv(name.c_str());
      return value ? std::optional<std::string>(value) : std::nullopt;
    };
    std::error_code none;
    if (std::filesystem::is_regular_file(project_.path_of(".env"), none))
      read_env_file(project_.path_of(".env"), false, of_shell, defaults_, project_.expansions);
    project_.lookup = [this, of_shell](const std::string& name) {
      const auto value = of_shell(name);
      return value || !defaults_.contains(name) ? value : defaults_.at(name);
    };
    const bool has_own_name = defaults_.emplace("COMPOSE_PROJECT_NAME", project_name()).second;
    project_.expansions.refer = [this, has_own_name](const std::string& name) -> std::optional<std::string> {
      auto value = project_.lookup(name);
      if (!value || (has_own_name && name == "COMPOSE_PROJECT_NAME")) return value;
      project_.expansions.bytes += value->size();
      return project_.expansions.references.mark({name, *value});
    };
    project_.name = project_.lookup("COMPOSE_PROJECT_NAME").value_or("");
    interpolate(project_.root, project_.lookup, project_.expansions);
    follow_override_file(file);
    errors = check_top_level_keys(project_);
  }

  /// Compose merges one only into a file with a default name.
  void follow_override_file(const std::string& file) {
    const std::filesystem::path stem = std::filesystem::path(file).stem();
    const bool is_default = stem == "compose" || stem == "docker-compose";
    Tree* const settings = project_.root.member(extension_key);
    const bool is_wanted = !settings || !settings->find("override") || flag_of(*settings->find("override"));
    if (settings) settings->erase("override");
    if (!is_wanted) return;
    for (const std::string& name :
         is_default ? std::vector<std::string>{"compose", "docker-compose"} : std::vector{stem.string()}) {
      for (const char* ending : {".override.yml", ".override.yaml"}) {
        const std::string path = project_.path_of(name + ending);
        std::error_code none;
        if (!std::filesystem::exists(path, none)) continue;
        project_.notes.push_back(path + (is_default
                                             ? " is merged; `x-faultline: {override: false}` prevents that"
                                             : " is not read; `docker compose config` merges both files into one"));
        if (is_default) merge_override_file(path, project_);
        return;
      }
    }
  }

  std::string project_name() {
    std::error_code none;
    const auto directory = std::filesystem::canonical(project_.path_of("."), none);
    Tree name = project_.root.find("name") ? *project_.root.find("name") : Tree{};
    interpolate(name, project_.lookup, project_.expansions);
    std::string normal;
    for (const char c : name.text.empty() ? directory.filename().string() : name.text)
      if (std::isalnum(static_cast<unsigned char>(c)) != 0 || (!normal.empty() && (c == '-' || c == '_')))
        normal += lower_case_of(c);
    return normal;
  }

  bool is_in_active_profile(const Tree& service) const {
    const Tree* const profiles = service.find("profiles");
    if (!profiles || items_of(*profiles).empty()) return true;
    std::string active = "," + project_.lookup("COMPOSE_PROFILES").value_or("") + ",";
    std::erase(active, ' ');
    const auto is_active = [&](const std::string& name) { return active.contains("," + name + ","); };
    return is_active("*") || std::ranges::any_of(profiles->children, is_active, text_of);
  }

  void select_services() {
    for (const Tree& written : members_of(*project_.root.find("services")))
      attempt([&] { select(with_extended_keys(written, project_)); });
    for (Service& service : project_.services) {
      const auto is_taken = [&](const std::string& name) {
        return std::ranges::contains(project_.services, name, &Service::group) ||
               (name != service.name() && project_.root.find("services")->member(name));
      };
      std::string name = group_name_of(service.name());
      while (is_taken(name)) name += '_';
      service.group = name;
    }
  }

  void select(const Tree& written) {
    if (!is_in_active_profile(written)) {
      project_.outside_profiles.insert(written.key);
      if (const Tree* settings = written.find(extension_key); settings && !settings->find("ignore"))
        project_.notes.push_back(
            "the service " + written.key +
            " has x-faultline, but does not run, because it is in no active profile; set COMPOSE_PROFILES");
      return;
    }
    Service service{written, written.find(extension_key) ? *written.find(extension_key) : map_at(written)};
    members_of(service.settings);
    if (const Tree* ignored = service.settings.find("ignore")) {
      if (!ignored->is_list() && flag_of(*ignored)) return;
      for (const Tree& key : ignored->children) {
        if (!written.member(text_of(key))) reject(key, ", but the service has no such key");
        service.keys.erase(key.text);
      }
    }
    service.count = replicas_of_service(service.keys);
    if (service.count == 0) return;
    for (Error& error : check_service_keys(service, project_)) errors.push_back(std::move(error));
    project_.services.push_back(std::move(service));
  }

  Tree scenario() {
    Tree machines = map_at(*project_.root.find("services"));
    for (Service& service : project_.services) {
      attempt([&] {
        obtain_service_image(service, project_);
        machines.set(service.group, group_of_service(service, project_));
      });
    }
    if (!errors.empty()) return {};
    relate_groups(machines, project_);
    for (Service& service : project_.services) {
      service.settings.erase("image");
      service.settings.erase("ignore");
      apply_settings(*machines.member(service.group), service.settings);
    }
    Tree all = map_at(project_.root);
    all.set("machines", std::move(machines));
    all.set("until", string_at(all, std::string(default_until)));
    all.set("must_recover", plain_at(all, "true"));
    all.set("date", string_at(all, "certificates"));
    if (const Tree* settings = project_.root.find(extension_key)) apply_settings(all, *settings);
    project_.expansions.references.write_placeholders(all, project_.directory);
    return all;
  }

  std::vector<std::string> notes() const {
    std::vector<std::string> all;
    for (const std::string& note : project_.notes)
      if (!std::ranges::contains(all, note)) all.push_back(note);
    if (!project_.unsimulated.empty()) all.push_back("not simulated: " + enumerate(project_.unsimulated));
    if (!project_.expansions.unset.empty())
      all.push_back("variables that are not set become empty strings: " +
                    enumerate({project_.expansions.unset.begin(), project_.expansions.unset.end()}));
    return all;
  }

  Project project_;
  Variables defaults_;  ///< for variables that the shell does not have
};

}  // namespace

std::string Project::path_of(const std::string& written) const {
  const char* const home = std::getenv("HOME");
  if (home && (written == "~" || written.starts_with("~/"))) return home + written.substr(1);
  const std::string path = (std::filesystem::path(directory) / written).lexically_normal().string();
  return path == "-" ? "./-" : path;  // a file, not the standard input
}

void Project::note_unsimulated(const Tree& member) {
  const auto is_same_key = [&](const std::string& noted) { return noted.starts_with(member.key + " ("); };
  if (std::ranges::none_of(unsimulated, is_same_key))
    unsimulated.push_back(member.key + " (line " + std::to_string(member.place.line) + ")");
}

bool is_compose_file(const std::string& bytes, const std::string& file) {
  const bool is_piped = file == "<stdin>" && ("\n" + bytes).find("\nservices:") != std::string::npos;
  if (!has_yaml_suffix(file) && !is_piped) return false;
  const auto parsed = json_text::parse(bytes);
  const auto* const document = std::get_if<json_text::Document>(&parsed);
  return !document || !document->root().is(json_text::JsonType::Object) || document->root().find("services");
}

LoadResult load_compose_file(const std::string& bytes, const std::string& file,
                             const std::function<LoadResult(std::string)>& load_scenario) {
  const auto text = text_of_file(bytes, file);
  if (const auto* problem = std::get_if<Problem>(&text)) return std::vector{*problem};
  Translator translator(file);
  Translation translation = translator.run(std::get<std::string>(text), file);
  LoadResult result = std::vector<Problem>();
  if (translator.errors.empty()) result = load_scenario(readable_json_of(translation.scenario));
  // Only the loaded scenario shows a suite that an option has added.
  if (const auto* loaded = std::get_if<Loaded>(&result);
      loaded && std::ranges::any_of(loaded->scenario.machines, is_suite)) {
    translator.add_defaults_for_suite(translation);
    result = load_scenario(readable_json_of(translation.scenario));
  }
  std::vector<Problem> problems;
  for (const Error& error : translator.errors) {
    const Problem problem{
        error.file.empty() ? file : error.file, error.place.line, error.place.column, {}, error.message};
    if (!std::ranges::contains(problems, problem)) problems.push_back(problem);  // an anchor repeats its errors
  }
  if (!problems.empty()) return problems;
  if (auto* loaded = std::get_if<Loaded>(&result)) {
    for (const std::string& note : translation.notes) loaded->notes.push_back("note: " + note);
    return result;
  }
  for (Problem& problem : std::get<std::vector<Problem>>(result)) {
    if (problem.file != file || problem.line == 0) continue;
    const Place origin = origin_of_pointer(translation.scenario, problem.pointer);
    problem.line = origin.line;
    problem.column = origin.column;
  }
  return result;
}

}  // namespace faultline::compose
