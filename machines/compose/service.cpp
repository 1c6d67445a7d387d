// service.cpp: combines a service with its image into the programs of a group of machines.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "machines/compose/project.hpp"
#include "sim/core/units.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/host_view.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline::compose {
namespace {

using Words = std::vector<std::string>;

bool has_local_command(const Service& service) {
  return service.settings.find("command") || service.settings.find("commands") || service.settings.find("workload");
}

/// Splits a string as Compose does: quotes and backslashes work, but no shell runs.
Words split_compose_command(const Tree& command) {
  const std::string& text = text_of(command);
  Words words;
  bool is_in_word = false;
  char mark = 0;  // the open quote
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (mark == 0 && std::string_view(" \t\r\n").find(c) != std::string_view::npos) {
      is_in_word = false;
      continue;
    }
    if (mark == 0 && std::string_view(";&|<>()`").find(c) != std::string_view::npos)
      reject(command, std::string(", whose ") + c + " needs a shell, but Compose starts none; use sh -c '...'");
    if (!is_in_word) words.emplace_back();
    is_in_word = true;
    if (c == '\\' && mark != '\'') {
      ++i;
      if (i == text.size()) reject(command, ", which ends with a backslash");
      if (text[i] == 'n') words.back() += '\n';
      else if (text[i] == 't') words.back() += '\t';
      else words.back() += text[i];
    } else if (mark == 0 && (c == '"' || c == '\'')) {
      mark = c;
    } else if (mark != 0 && c == mark) {
      mark = 0;
    } else {
      words.back() += c;
    }
  }
  if (mark != 0) reject(command, ", in which a quote is never closed");
  return words;
}

Words words_of_command(Tree command, Project& project) {
  command.text = project.expansions.references.with_marked_words(command.text);
  if (!command.is_list()) return split_compose_command(command);
  Words words;
  for (const Tree& word : command.children) words.push_back(text_of(word));
  return words;
}

std::string working_directory_of(const Service& service) {
  const Tree* const written = service.keys.find("working_dir");
  if (!written || text_of(*written).empty())
    return service.image && !service.image->directory.empty() ? service.image->directory : "/";
  if (!written->text.starts_with('/')) reject(*written, ", where an absolute path is expected");
  return written->text;
}

/// In a scenario, a relative program would be relative to the file instead of the working directory.
Tree command_at(const Tree& origin, Words words, const Service& service, const Project& project) {
  const std::string program = words.empty() ? "" : project.expansions.references.with_values(words[0]);
  if (!has_local_command(service) && program.contains('/') && program[0] != '/')
    words[0] = (std::filesystem::path(working_directory_of(service)) / words[0]).lexically_normal().string();
  Tree command = list_at(origin);
  for (const std::string& word : words) command.children.push_back(literal_at(origin, word));
  return command;
}

const Tree& origin_in(const Service& service, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys)
    if (const Tree* found = service.keys.find(key)) return *found;
  return service.keys;
}

Tree main_command_of(const Service& service, Project& project) {
  const Tree* const entrypoint = service.keys.find("entrypoint");
  const Tree* const command = service.keys.find("command");
  const Image image = service.image.value_or(Image{});
  Words words = entrypoint ? words_of_command(*entrypoint, project) : image.entrypoint;
  if (words == Words{""}) words.clear();
  Words arguments = command ? words_of_command(*command, project) : Words{};
  if (!command && !entrypoint) arguments = image.command;
  words.insert(words.end(), arguments.begin(), arguments.end());
  const Tree& origin = origin_in(service, {"entrypoint", "command", "image"});
  if (words.empty()) throw Error{origin.place, "the service " + service.name() + " has no command; add \"command\""};
  return command_at(origin, words, service, project);
}

/// The key "environment" as a map. A variable that the shell does not have either is null.
Tree written_environment(const Service& service, const Project& project) {
  Tree variables = map_at(origin_in(service, {"environment"}));
  const Tree* const written = service.keys.find("environment");
  if (!written) return variables;
  for (const Tree& entry : written->is_list() ? written->children : members_of(*written)) {
    std::string name = entry.key;
    std::optional<std::string> value;
    if (written->is_list()) {
      if (entry.is_map()) reject(entry, ", where NAME=value is expected; put a string that contains \": \" in quotes");
      name = text_of(entry).substr(0, entry.text.find('='));
      if (name != entry.text) value = entry.text.substr(name.size() + 1);
    } else if (!entry.is_null()) {
      value = value_of_variable(entry);
    }
    if (!value) value = project.expansions.refer(name);
    variables.set(name, value ? string_at(entry, *value) : Tree{});
  }
  return variables;
}

/// Reads the env files of a service in order, and remembers how a scenario finds each of their variables again.
struct EnvFileReader {
  const Tree& written;  ///< the service's "environment", which the files may use
  Project& project;
  std::map<std::string, Reference> references{};
  Variables values{};
  std::vector<EnvFile> files{};
  std::set<std::string> assignments{};

  void read(const EnvFile& file) {
    bool uses_earlier_file = false;
    const Lookup lookup = [&](const std::string& name) {
      auto value = outer_value(name);
      uses_earlier_file = uses_earlier_file || (!value && references.contains(name));
      return value;
    };
    read_env_file(project.path_of(file.path), file.is_raw, lookup, values, project.expansions);
    files.push_back(file);
    for (const auto& [name, value] : values)
      if (!references.contains(name) || references.at(name).value != value)
        references[name] = {
            name, value, uses_earlier_file ? files : std::vector{file}, {assignments.begin(), assignments.end()}};
  }

  std::optional<std::string> outer_value(const std::string& name) {
    auto text = project.expansions.refer(name);
    if (!text && written.find(name)) text = written.find(name)->text;
    if (!text) return {};
    std::string value = project.expansions.references.with_values(*text);
    if (value == *text) assignments.insert(name + "=" + value);
    return value;
  }
};

std::map<std::string, Reference> variables_of_env_files(const Tree& files, const Tree& written, Project& project) {
  EnvFileReader reader{written, project};
  std::set<std::string> read;  // Compose reads a repeated file only at its first place
  for (const Tree& entry : one_or_more(files)) {
    if (entry.is_map()) allow_keys(entry, {"path", "required", "format"});
    const Tree& path = entry.find("path") ? *entry.find("path") : entry;
    const Tree* const format = entry.find("format");
    if (format && text_of(*format) != "raw") reject(*format, ", where \"raw\" is expected");
    const std::string file = project.path_of(text_of(path));
    if (!read.insert(file).second) continue;
    std::error_code none;
    if (std::filesystem::exists(file, none))
      reader.read({std::filesystem::path(path.text).lexically_normal(), format != nullptr});
    else if (!entry.find("required") || flag_of(*entry.find("required")))
      reject(path, ", but there is no file " + file + "; create it, or write {path: ..., required: false}");
  }
  return reader.references;
}

/// As Docker does, looks the user up in the image's /etc/passwd, and falls back to "/".
std::string home_in_image(const std::string& root, const std::string& uid_and_gid) {
  const HostView view(root);
  std::ifstream passwd(view.real_path(view.resolve("/etc/passwd")));
  for (std::string line; std::getline(passwd, line);) {
    std::istringstream in(line);
    std::string name, password, uid, gid, comment, home;
    for (std::string* field : {&name, &password, &uid, &gid, &comment, &home}) std::getline(in, *field, ':');
    if (uid_and_gid.starts_with(uid + ":") && !home.empty()) return home;
  }
  return "/";
}

/// `user` is that of the group, or null without an image.
Tree environment_of_service(const Service& service, const Tree* user, Project& project) {
  const Tree written = written_environment(service, project);
  Tree all = map_at(written);
  if (user && service.image) all.set("HOME", string_at(*user, home_in_image(service.image->root, user->text)));
  if (const Tree* hostname = service.keys.find("hostname")) all.set("HOSTNAME", *hostname);
  if (service.image)
    for (const std::string& entry : service.image->environment)
      if (const std::size_t equals = entry.find('='); equals != std::string::npos)
        all.set(entry.substr(0, equals), string_at(origin_in(service, {"image"}), entry.substr(equals + 1)));
  if (const Tree* files = service.keys.find("env_file"))
    for (const auto& [name, reference] : variables_of_env_files(*files, written, project))
      all.set(name, string_at(*files, project.expansions.references.mark(reference)));
  for (const Tree& variable : written.children) {
    if (variable.is_null()) all.erase(variable.key);
    else all.set(variable.key, variable);
  }
  for (Tree& variable : all.children) variable.text = literal_at(variable, variable.text).text;
  return all;
}

std::optional<Duration> health_duration(const Tree& check, std::string_view key, std::optional<Duration> of_image) {
  const Tree* const written = check.find(key);
  if (!written) return of_image;
  const auto parsed = parse_duration(text_of(*written));
  if (const auto* why = std::get_if<std::string>(&parsed)) reject(*written, *why);
  return std::get<Duration>(parsed) == Duration{} ? of_image : std::get<Duration>(parsed);
}

std::optional<Tree> health_of_service(const Service& service, Project& project) {
  const Tree& origin = origin_in(service, {"healthcheck", "image"});
  const Tree check = service.keys.find("healthcheck") ? origin : Tree{};
  if (check.find("disable") && flag_of(*check.find("disable"))) return std::nullopt;
  const Image image = service.image.value_or(Image{});
  const Tree* const written = check.find("test");
  Words test = image.health_test;
  if (written) test = written->is_list() ? words_of_command(*written, project) : Words{"CMD-SHELL", text_of(*written)};
  if (!test.empty()) test[0] = project.expansions.references.with_values(test[0]);
  if (test.empty() || test[0] == "NONE") return std::nullopt;
  const Tree& place = written ? *written : origin;
  if (test.size() == 1 || (test[0] != "CMD" && test[0] != "CMD-SHELL"))
    throw Error{place.place, "the health check must be a string, [CMD, program, ...], [CMD-SHELL, script] or [NONE]"};
  if (test[0] == "CMD-SHELL") test.insert(test.begin() + 1, {"/bin/sh", "-c"});
  test.erase(test.begin());
  Tree health = map_at(origin);
  health.set("command", command_at(place, test, service, project));
  // Docker's usual 30 s between two attempts would outlast a run.
  const auto interval = health_duration(check, "interval", image.health_interval);
  if (interval && *interval < HealthCheck{}.every) health.set("every", string_at(origin, format_duration(*interval)));
  if (const auto timeout = health_duration(check, "timeout", image.health_timeout))
    health.set("timeout", string_at(origin, format_duration(*timeout)));
  return health;
}

std::optional<Tree> restart_of_service(const Service& service, Project& project) {
  const Tree* const deploy = service.keys.find("deploy");
  if (const Tree* policy = deploy ? deploy->find("restart_policy") : nullptr) {
    const Tree* const condition = policy->find("condition");
    if (!condition || text_of(*condition) == "any") return string_at(*policy, "always");
    if (condition->text == "none") return std::nullopt;
    if (condition->text != "on-failure") reject(*condition, ", where none, on-failure or any is expected");
    return *condition;
  }
  const Tree* const restart = service.keys.find("restart");
  if (!restart || text_of(*restart) == "no" || restart->text.empty()) return std::nullopt;
  if (restart->text == "always" || restart->text == "unless-stopped") return string_at(*restart, "always");
  if (restart->text.starts_with("on-failure:"))
    project.unsimulated.push_back("the limit of restart (line " + std::to_string(restart->place.line) + ")");
  else if (restart->text != "on-failure")
    reject(*restart, ", where no, always, on-failure or unless-stopped is expected");
  return string_at(*restart, "on-failure");
}

Tree user_of_service(const Service& service, const std::string& root, const std::string& of_image) {
  const Tree* const written = service.keys.find("user");
  const std::string& name = written && !text_of(*written).empty() ? written->text : of_image;
  const Tree& origin = origin_in(service, {"user", "image"});
  const auto user = resolve_user(root, name);
  if (!user)
    throw Error{origin.place, "the image has no user or group " + json_text::quote(name) +
                                  "; use a name from its /etc/passwd, or UID:GID"};
  return string_at(origin, *user);
}

}  // namespace

Tree literal_at(const Tree& origin, std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view placeholder = text.substr(0, out.ends_with('$') ? 0 : length_of_placeholder(text));
    const bool is_closed = std::ranges::count(placeholder, '{') == std::ranges::count(placeholder, '}');
    if (!is_closed)
      reject(string_at(origin, std::string(placeholder)), ", which a scenario cannot contain without a closing brace");
    if (placeholder.empty()) out += text[0];
    else out.append("{").append(placeholder).append("}");
    text.remove_prefix(std::max<std::size_t>(placeholder.size(), 1));
  }
  return string_at(origin, out);
}

void obtain_service_image(Service& service, const Project& project) {
  const Tree* const source = service.settings.find("image");
  if (!source && (has_local_command(service) || service.settings.find("root"))) return;
  const Tree* const reference = service.keys.find("image");
  const std::string local = "run a local program with `x-faultline: {command: ./program}`";
  const Tree* const build = service.keys.member("build");
  if (!source && !reference && !build)
    throw Error{service.keys.place, "the service " + service.name() + " has no \"image\"; add one, or " + local};
  std::string name = reference ? text_of(*reference) : "";
  if (!source && !reference) name = project.name + "-" + service.name();  // as `docker compose build` names it
  const Tree* const policy = service.keys.find("pull_policy");
  std::string path;
  if (source) path = std::filesystem::absolute(project.path_of(text_of(*source))).lexically_normal().string();
  auto image = obtain_image(name, path, build || (policy && text_of(*policy) == "always"), reference != nullptr);
  if (!image) {
    if (source || reference) throw Error{(source ? source : reference)->place, image.error()};
    throw Error{build->place,
                "Faultline does not build images, and Docker has no image " + name +
                    "; run `docker compose build`, name an archive with `x-faultline: {image: ./app.tar}`, or " +
                    local};
  }
  service.image = *std::move(image);
}

Tree group_of_service(const Service& service, Project& project) {
  Tree group = map_at(service.keys);
  if (service.count > 1) group.set("count", plain_at(service.keys, std::to_string(service.count)));
  if (service.settings.find("workload") && !service.settings.find("command")) return group;  // it runs no program
  if (!has_local_command(service)) group.set("command", main_command_of(service, project));
  if (service.image) {
    group.set("root", literal_at(origin_in(service, {"image"}), service.image->root));
    if (const std::string& signal = service.image->stop_signal;
        !signal.empty() && signal != "SIGTERM" && signal != "15")
      project.unsimulated.push_back("the stop signal " + signal + " of the image of " + service.name());
    group.set("user", user_of_service(service, service.image->root, service.image->user));
  }
  if (service.image || !has_local_command(service))
    group.set("directory", literal_at(origin_in(service, {"working_dir", "image"}), working_directory_of(service)));
  for (const auto& [key, value] :
       {std::pair("environment", environment_of_service(service, group.find("user"), project)),
        std::pair("files", files_of_service(service, project)), std::pair("tmpfs", tmpfs_of_service(service, project))})
    if (!value.children.empty()) group.set(key, value);
  if (const auto health = health_of_service(service, project); health && !service.settings.find("ready"))
    group.set("health", *health);
  if (const auto restart = restart_of_service(service, project)) group.set("restart", *restart);
  return group;
}

}  // namespace faultline::compose
