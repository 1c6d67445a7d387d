// mounts.cpp: translates volumes, configs and secrets. A machine has one disk, so a mount becomes a copy on it.
#include <algorithm>
#include <filesystem>

#include "machines/compose/project.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/host_view.hpp"
#include "sim/scenario/machines/project_paths.hpp"

namespace faultline::compose {
namespace {

struct Mount {
  Tree written;
  bool is_bind = false;
  std::string source{};  ///< a host path or the name of a volume; empty for anonymous volumes and tmpfs
  std::string target{};
  bool is_read_only = false, is_tmpfs = false;
};

constexpr std::string_view way_around_volume =
    "; remove it, or add `x-faultline: {ignore: [volumes]}` to the service, or `{ignore: true}` to omit the service";

std::string normal_mount_path(const std::string& path) {
  std::string normal = std::filesystem::path(path).lexically_normal().string();
  if (normal.size() > 1 && normal.ends_with('/')) normal.pop_back();
  return normal;
}

/// Reads [SOURCE:]TARGET[:OPTIONS].
Mount short_mount(const Tree& entry) {
  std::vector<std::string> parts(1);
  for (const char c : text_of(entry)) {
    if (c == ':') parts.emplace_back();
    else parts.back() += c;
  }
  if (parts.size() > 3 || parts[0].empty()) reject(entry, ", where SOURCE:TARGET or SOURCE:TARGET:ro is expected");
  if (parts.size() == 1) return {.written = entry, .target = parts[0]};
  return {entry, parts[0].find_first_of("./~") == 0, parts[0], parts[1],
          parts.size() == 3 && ("," + parts[2] + ",").find(",ro,") != std::string::npos};
}

Mount long_mount(const Tree& entry) {
  allow_keys(entry, {"type", "source", "target", "read_only", "bind", "volume", "tmpfs", "consistency", "image"});
  const auto text = [&](std::string_view key) { return entry.find(key) ? text_of(*entry.find(key)) : ""; };
  if (text("type") != "bind" && text("type") != "volume" && text("type") != "tmpfs")
    throw Error{entry.place, "a mount needs the \"type\" bind, volume or tmpfs" + std::string(way_around_volume)};
  if (text("type") == "bind" && text("source").empty()) throw Error{entry.place, "a bind mount needs a \"source\""};
  if (const Tree* volume = entry.find("volume")) allow_keys(*volume, {"nocopy", "labels"});
  return {entry,
          text("type") == "bind",
          text("source"),
          text("target"),
          entry.find("read_only") && flag_of(*entry.find("read_only")),
          text("type") == "tmpfs"};
}

std::vector<Mount> mounts_of_service(const Service& service) {
  std::vector<Mount> mounts;
  if (const Tree* volumes = service.keys.find("volumes"))
    for (const Tree& entry : items_of(*volumes))
      mounts.push_back(entry.is_map() ? long_mount(entry) : short_mount(entry));
  if (const Tree* tmpfs = service.keys.find("tmpfs"))
    for (const Tree& entry : one_or_more(*tmpfs))
      mounts.push_back({.written = entry, .target = text_of(entry).substr(0, entry.text.find(':')), .is_tmpfs = true});
  for (Mount& mount : mounts) {
    if (!mount.target.starts_with('/')) reject(mount.written, ", whose target is not an absolute path");
    mount.target = normal_mount_path(mount.target);
    if (mount.is_bind) mount.source = normal_mount_path(mount.source);
  }
  return mounts;
}

const Tree& top_level_entry(const Project& project, std::string_view section, const std::string& name,
                            const Tree& use) {
  const Tree* const all = project.root.find(section);
  const Tree* const entry = all ? all->member(name) : nullptr;
  if (!entry)
    throw Error{use.place, "the top-level " + json_text::quote(section) + " has no " + json_text::quote(name) +
                               "; declare it there"};
  return *entry;
}

/// A scenario resolves a relative path as Compose does, so only "~" is expanded.
Tree source_at(const Tree& origin, const std::string& path, const Project& project) {
  return literal_at(origin, path.starts_with('~') ? project.path_of(path) : path);
}

/// Returns false if the source does not exist. Docker then creates an empty directory.
bool add_bind_mount(const Mount& mount, Project& project, Tree& files) {
  const std::string path = project.path_of(mount.source);
  const auto is_below = [&](std::string_view directory) { return is_at_or_below(path, directory); };
  if (path == "/" || path.ends_with(".sock") || is_below("/proc") || is_below("/sys") || is_below("/dev"))
    reject(mount.written,
           ", but a machine cannot use the host's sockets, devices or kernel" + std::string(way_around_volume));
  std::error_code none;
  if (std::filesystem::exists(path, none)) {
    files.set(mount.target, source_at(mount.written, mount.source, project));
    return true;
  }
  project.notes.push_back(mount.source + " (line " + std::to_string(mount.written.place.line) +
                          ") does not exist, so " + mount.target + " gets no files from it");
  return false;
}

/// The files that lie below a mount's target before it is mounted: those of the image, or of an enclosing bind mount.
std::set<std::string> covered_names(const Mount& mount, const std::vector<Mount>& all, const Service& service,
                                    const Project& project) {
  const auto names_in = [](const HostView& view, const std::string& path) {
    return S_ISDIR(view.mode(path)) ? view.names(view.resolve(path)) : std::set<std::string>{};
  };
  const auto on_host = [&](const std::string& path) {
    return names_in(HostView(), std::filesystem::absolute(project.path_of(path)).string());
  };
  std::set<std::string> names;
  if (mount.is_bind && service.image) names = names_in(HostView(service.image->root), mount.target);
  for (const Mount& other : all)
    if (other.is_bind && other.target != mount.target && is_at_or_below(mount.target, other.target))
      names.merge(on_host(other.source + mount.target.substr(other.target.size())));
  if (mount.is_bind)
    for (const std::string& name : on_host(mount.source)) names.erase(name);
  for (const Mount& other : all)
    if (other.target.starts_with(mount.target + "/")) names.erase(other.target.substr(mount.target.size() + 1));
  return names;
}

void check_named_volume(const Mount& mount, Project& project) {
  const Tree& volume = top_level_entry(project, "volumes", mount.source, mount.written);
  if (const Tree* options = volume.find("driver_opts"); options && options->find("device"))
    if (!options->find("type") || options->find("type")->text != "tmpfs")
      throw Error{options->place, "a volume on a device or host directory is not supported; use a bind mount"};
  if (const Tree* external = volume.find("external"); external && (external->is_map() || flag_of(*external)))
    project.notes.push_back("the external volume " + mount.source + " starts without its data");
}

void add_mount_point(const Mount& mount, const Service& service, Tree& files) {
  for (const std::string_view always_there : {"/data", "/tmp", "/var/tmp", "/run", "/var/run", "/dev/shm"})
    if (mount.target == always_there) return;
  if (service.image && HostView(service.image->root).mode(mount.target) != 0) return;
  Tree empty = map_at(mount.written);
  empty.set("text", string_at(mount.written, ""));
  files.set(mount.target + "/", empty);
}

/// `section` is "configs" or "secrets", whose files are in `directory` by default.
void add_declared_files(const Service& service, const std::string& section, const std::string& directory,
                        Project& project, Tree& files) {
  const Tree* const uses = service.keys.find(section);
  if (!uses) return;
  for (const Tree& use : items_of(*uses)) {
    if (use.is_map()) allow_keys(use, {"source", "target", "uid", "gid", "mode"});
    for (const std::string_view key : {"uid", "gid", "mode"})
      if (use.find(key)) project.note_unsimulated(*use.find(key));
    const std::string& name = text_of(use.find("source") ? *use.find("source") : use);
    const std::string& written = use.find("target") ? text_of(*use.find("target")) : name;
    const std::string target = written.starts_with('/') ? written : directory + written;
    const Tree& declared = top_level_entry(project, section, name, use);
    if (const Tree* file = declared.find("file")) {
      files.set(target, source_at(*file, normal_mount_path(text_of(*file)), project));
      continue;
    }
    std::optional<std::string> text;
    if (const Tree* content = declared.find("content")) text = text_of(*content);
    if (const Tree* variable = declared.find("environment")) {
      text = project.expansions.refer(text_of(*variable));
      if (!text) reject(*variable, ", but that variable is not set; set it in your shell or in .env");
    }
    if (!text) throw Error{declared.place, name + R"( needs "file" or "environment", because it cannot be external)"};
    files.set(target, map_at(declared)).set("text", literal_at(declared, *text));
  }
}

}  // namespace

std::string target_of_volume(const Tree& entry) {
  return normal_mount_path((entry.is_map() ? long_mount(entry) : short_mount(entry)).target);
}

Tree files_of_service(const Service& service, Project& project) {
  Tree files = map_at(service.keys);
  const std::vector<Mount> mounts = mounts_of_service(service);
  for (const Mount& mount : mounts) {
    if (mount.is_tmpfs) continue;
    if (const auto names = covered_names(mount, mounts, service, project); !names.empty())
      project.notes.push_back("unlike in Docker, the mount in line " + std::to_string(mount.written.place.line) +
                              " does not hide files below it, such as " + mount.target + "/" + *names.begin());
    if (mount.is_bind && add_bind_mount(mount, project, files)) continue;
    if (!mount.is_bind && !mount.source.empty()) check_named_volume(mount, project);
    add_mount_point(mount, service, files);
  }
  if (service.image)
    for (const std::string& path : service.image->volumes)
      if (path.starts_with('/') && !std::ranges::contains(mounts, normal_mount_path(path), &Mount::target))
        add_mount_point({.written = service.keys, .target = normal_mount_path(path)}, service, files);
  add_declared_files(service, "configs", "/", project, files);
  add_declared_files(service, "secrets", "/run/secrets/", project, files);
  return files;
}

Tree tmpfs_of_service(const Service& service, const Project& project) {
  std::map<std::string, Tree> paths;
  for (const Mount& mount : mounts_of_service(service)) {
    const bool is_named = !mount.is_bind && !mount.source.empty();
    const Tree* const options =
        is_named ? top_level_entry(project, "volumes", mount.source, mount.written).find("driver_opts") : nullptr;
    if (mount.is_tmpfs || (options && options->find("type") && options->find("type")->text == "tmpfs"))
      paths[mount.target] = string_at(mount.written, mount.target);
  }
  Tree list = list_at(service.keys);
  for (const auto& [_, path] : paths) list.children.push_back(path);
  return list;
}

void check_shared_volumes(Project& project) {
  struct Use {
    std::size_t machines = 0;
    std::vector<std::string> services{};
    std::optional<Mount> writer{};
  };
  std::map<std::pair<bool, std::string>, Use> uses;
  for (const Service& service : project.services) {
    for (const Mount& mount : mounts_of_service(service)) {
      if (mount.source.empty()) continue;
      Use& use = uses[{mount.is_bind, mount.source}];
      if (!mount.is_read_only) use.writer = mount;
      if (std::ranges::contains(use.services, service.name())) continue;
      use.services.push_back(service.name());
      use.machines += service.count;
    }
  }
  for (const auto& [_, use] : uses) {
    if (use.machines < 2 || !use.writer) continue;
    const Mount& mount = *use.writer;
    const std::string shared = mount.source + " is writable and shared by " +
                               (use.services.size() == 1 ? "the replicas of " : "") + enumerate(use.services);
    if (!mount.is_bind)
      throw Error{mount.written.place,
                  "the volume " + shared + ", but machines cannot share a disk" + std::string(way_around_volume)};
    project.notes.push_back(shared + ", but each machine gets its own copy; add :ro if nobody writes to it");
  }
}

}  // namespace faultline::compose
