// extends.cpp: merges a service with the one that its key "extends" names, which may be in another file, and a
// project with its override file.
#include <algorithm>
#include <filesystem>

#include "machines/compose/project.hpp"
#include "run/files/read_text.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::compose {
namespace {

/// Rewrites a key that has two forms in the form that merges.
Tree mergeable_form_of(Tree value) {
  if (value.is_scalar() && (value.key == "env_file" || value.key == "tmpfs")) {
    Tree list = list_at(value);
    list.children.push_back(std::move(value));
    return list;
  }
  if (!value.is_list() || (value.key != "environment" && value.key != "depends_on" && value.key != "networks"))
    return value;
  Tree map = map_at(value);
  for (const Tree& item : value.children) {
    const std::size_t equals = text_of(item).find('=');
    Tree& member = map.set(item.text.substr(0, equals), {.place = item.place});
    if (equals != std::string::npos) map.set(member.key, string_at(item, item.text.substr(equals + 1)));
    else if (value.key == "depends_on")
      map.set(member.key, map_at(item)).set("condition", string_at(item, "service_started"));
  }
  return map;
}

/// What two entries of a list must have in common for the later one to replace the earlier. Empty: both stay.
std::string identity_in_list(const std::string& key, const Tree& entry) {
  if (key == "volumes") return target_of_volume(entry);
  if (key != "configs" && key != "secrets") return {};
  for (const std::string_view name : {"target", "source"})
    if (const Tree* found = entry.find(name)) return found->text;
  return entry.text;
}

/// Maps merge and lists are joined, except for commands and the lists of x-faultline.
void merge_into_base(Tree& base, const Tree& own, bool joins_lists) {
  for (const Tree& written : own.children) {
    Tree* const old = base.member(written.key);
    const bool is_command = written.key == "command" || written.key == "entrypoint" || written.key == "test";
    if (written.merge == Tree::Merge::Reset) {
      base.erase(written.key);
      continue;
    }
    if (!old || is_command || written.merge == Tree::Merge::Override || base.key == "environment") {
      base.set(written.key, written);
      continue;
    }
    if (written.is_null() && joins_lists) continue;
    const Tree value = mergeable_form_of(written);
    Tree& merged = base.set(written.key, mergeable_form_of(*old));
    if (merged.is_map() && value.is_map()) {
      merge_into_base(merged, value, joins_lists && written.key != extension_key);
    } else if (merged.is_list() && value.is_list() && joins_lists) {
      for (const Tree& entry : value.children) {
        const std::string identity = identity_in_list(written.key, entry);
        std::erase_if(merged.children, [&](const Tree& earlier) {
          return !identity.empty() && identity_in_list(written.key, earlier) == identity;
        });
        merged.children.push_back(entry);
        check_size(merged);
      }
    } else {
      base.set(written.key, value);
    }
  }
}

std::size_t bytes_of_tree(const Tree& tree) {
  std::size_t bytes = sizeof tree + tree.key.size() + tree.text.size();
  for (const Tree& child : tree.children) bytes += bytes_of_tree(child);
  return bytes;
}

void move_to_place(Tree& tree, Place place) {
  tree.place = place;
  for (Tree& child : tree.children) move_to_place(child, place);
}

void rebase_path(Tree* path, const std::string& directory) {
  if (!path || !path->is_scalar() || path->text.find_first_of("/~{") == 0) return;
  path->text = (directory.starts_with('/') ? "" : "./") + directory + "/" + path->text;
}

/// Only a program that begins with a dot is relative to the file.
void rebase_program(Tree& command, const std::string& directory) {
  Tree& first = command.is_list() && !command.children.empty() ? command.children.front() : command;
  if (first.text.starts_with("./") || first.text.starts_with("../")) rebase_path(&first, directory);
}

/// For a value in x-faultline, at any depth.
void rebase_setting(Tree& value, const std::string& directory) {
  constexpr std::string_view here = "{here}";
  const std::string moved = directory.starts_with('/') ? directory : std::string(here) + "/" + directory;
  for (auto at = value.text.find(here); at != std::string::npos; at = value.text.find(here, at + moved.size()))
    value.text.replace(at, here.size(), moved);
  for (Tree& child : value.children) rebase_setting(child, directory);
  const bool has_commands = value.key == "commands" || value.key == "setup" || value.key == "finally";
  if (has_commands && value.is_list())
    for (Tree& command : value.children) rebase_program(command, directory);
  else if (has_commands || value.key == "command") rebase_program(value, directory);
}

/// Makes the paths of a service in `directory` relative to the extending file.
void rebase_paths(Tree& service, const std::string& directory) {
  const auto rebase = [&](Tree* path) { rebase_path(path, directory); };
  if (Tree* files = service.member("env_file")) {
    rebase(files);
    for (Tree& entry : files->children) rebase(entry.is_map() ? entry.member("path") : &entry);
  }
  if (Tree* volumes = service.member("volumes")) {
    for (Tree& entry : volumes->children) {
      if (entry.text.starts_with('.')) rebase(&entry);
      if (entry.find("type") && entry.find("type")->text == "bind") rebase(entry.member("source"));
    }
  }
  Tree* const settings = service.member(extension_key);
  if (!settings) return;
  rebase(settings->member("image"));
  if (Tree* here = settings->member("here")) return rebase(here);
  rebase_setting(*settings, directory);
  rebase(settings->member("root"));
  if (Tree* files = settings->member("files"))
    for (Tree& source : files->children) rebase(&source);
}

const Tree& root_of_other_file(const std::string& path, const Tree& use, Project& project) {
  if (const auto known = project.other_files.find(path); known != project.other_files.end()) return known->second;
  const auto text = read_text_file(path);
  if (const auto* problem = std::get_if<Problem>(&text)) reject(use, ": " + path + " " + problem->message);
  try {
    Tree root = parse_yaml(std::get<std::string>(text));
    interpolate(root, project.lookup, project.expansions);
    return project.other_files[path] = std::move(root);
  } catch (Error& error) {
    error.file = path;
    throw;
  }
}

/// `directory` is that of the file with `root`, relative to the project.
Tree extended_service(const Tree& service, const Tree& root, const std::filesystem::path& directory, Project& project,
                      std::size_t depth);

Tree base_in_file(const Tree& name, const Tree& file, const std::filesystem::path& directory, Project& project,
                  std::size_t depth) {
  const std::filesystem::path path = directory / text_of(file);
  const std::string opened = project.path_of(path.string());
  const Tree& root = root_of_other_file(opened, file, project);
  try {
    const Tree* const base = root.find("services") ? root.find("services")->find(name.text) : nullptr;
    if (!base) throw Error{{}, "there is no service " + json_text::quote(name.text) + " to extend"};
    Tree service = extended_service(*base, root, path.parent_path(), project, depth);
    const std::string relative = std::filesystem::path(file.text).lexically_normal().parent_path().string();
    if (!relative.empty()) rebase_paths(service, relative);
    move_to_place(service, file.place);
    return service;
  } catch (Error& error) {
    if (error.file.empty()) error.file = opened;
    throw;
  }
}

Tree extended_service(const Tree& service, const Tree& root, const std::filesystem::path& directory, Project& project,
                      std::size_t depth) {
  if (!service.is_map()) reject(service, ", where the keys of a service are expected, such as \"image\"");
  const Tree* const extends = service.find("extends");
  if (!extends) return service;
  if (depth == json_text::max_depth) throw Error{extends->place, "found services that extend each other in a cycle"};
  if (extends->is_map()) allow_keys(*extends, {"service", "file"});
  const Tree& name = extends->find("service") ? *extends->find("service") : *extends;
  const Tree* const neighbour = root.find("services")->find(text_of(name));
  const Tree* const file = extends->find("file");
  if (!file && !neighbour) reject(name, ", but this file has no such service");
  Tree merged = file ? base_in_file(name, *file, directory, project, depth + 1)
                     : extended_service(*neighbour, root, directory, project, depth + 1);
  project.expansions.bytes += bytes_of_tree(merged);
  if (project.expansions.bytes > json_text::max_bytes)
    throw Error{extends->place, "found services whose \"extends\" expand to more than 16 MiB"};
  merged.key.clear();
  if (Tree* settings = merged.member(extension_key); settings && settings->find("ignore"))
    if (!settings->find("ignore")->is_list()) settings->erase("ignore");  // it omits only the base
  merge_into_base(merged, service, true);
  merged.erase("extends");
  merged.key = service.key;
  merged.place = service.place;
  return merged;
}

}  // namespace

Tree with_extended_keys(const Tree& service, Project& project) {
  return extended_service(service, project.root, {}, project, 0);
}

void merge_override_file(const std::string& path, Project& project) {
  const Tree& origin = project.root.find("services") ? *project.root.find("services") : project.root;
  Tree changes = root_of_other_file(path, origin, project);
  move_to_place(changes, origin.place);
  for (const Tree& section : members_of(changes)) {
    Tree* const old = project.root.member(section.key);
    if (section.is_null()) continue;
    if (!old || !old->is_map() || !section.is_map()) {
      project.root.set(section.key, section);
    } else if (section.key != "services") {
      merge_into_base(*old, section, section.key != extension_key);
    } else {
      for (const Tree& service : section.children) {  // their names mean nothing, unlike the keys in them
        Tree* const base = old->member(service.key);
        if (service.merge == Tree::Merge::Reset) old->erase(service.key);
        else if (!base || !base->is_map() || service.merge == Tree::Merge::Override) old->set(service.key, service);
        else merge_into_base(*base, service, true);
      }
    }
  }
}

}  // namespace faultline::compose
