// project.hpp: what the parts of the translation share.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "machines/compose/tree.hpp"
#include "machines/compose/variables.hpp"
#include "machines/images/image.hpp"

namespace faultline::compose {

inline constexpr std::string_view extension_key = "x-faultline";

struct Service {
  Tree keys;            ///< as written, without x-faultline and the keys that it ignores
  Tree settings;        ///< its x-faultline
  std::string group{};  ///< the name of its group of machines
  std::size_t count = 1;
  std::optional<Image> image{};

  const std::string& name() const { return keys.key; }
};

struct Project {
  std::string directory;  ///< of the Compose file, as the user named it; empty: the current one
  Tree root{};
  Lookup lookup{};                           ///< the shell's variables, then those of .env
  std::vector<Service> services{};           ///< that take part
  std::set<std::string> outside_profiles{};  ///< the services that no active profile enables
  Expansions expansions{};
  std::vector<std::string> notes{};
  std::vector<std::string> unsimulated{};  ///< such as "ulimits (line 12)"
  std::string name{};
  std::map<std::string, Tree> other_files{};  ///< that were parsed and interpolated, by path

  /// Resolves a path of the Compose file, for opening it.
  std::string path_of(const std::string& written) const;
  void note_unsimulated(const Tree& member);
};

// extends.cpp
/// The service, merged with those that it extends. Values from another file get the place of the key that names it.
Tree with_extended_keys(const Tree& service, Project&);
/// Merges the override file into Project::root. Its values get the place of the key "services".
void merge_override_file(const std::string& path, Project&);

// keys.cpp
/// Return an Error for each unknown or unsupported key, and note those whose effect is not simulated.
std::vector<Error> check_top_level_keys(Project&);
std::vector<Error> check_service_keys(const Service&, Project&);

// service.cpp
/// A string that contains no placeholder for the scenario reader.
Tree literal_at(const Tree& origin, std::string_view text);
/// Obtains the image of the service, unless it is mapped to a local program.
void obtain_service_image(Service&, const Project&);
/// The keys of a group that depend on no other service: its programs, environment and restart policy.
Tree group_of_service(const Service&, Project&);

// mounts.cpp
std::string target_of_volume(const Tree& entry);
/// The key "files" for the volumes, configs and secrets of the service.
Tree files_of_service(const Service&, Project&);
/// The key "tmpfs".
Tree tmpfs_of_service(const Service&, const Project&);
/// Throws an Error if machines share a writable volume, and notes shared bind mounts.
void check_shared_volumes(Project&);

// test_defaults.cpp
/// Adds "ports" and "managed" to the groups, which are members of `machines` and have their x-faultline.
void add_test_defaults(Tree& machines, Project&);

// relations.cpp
/// Adds "aliases" and "after" to the groups, which are members of `machines`.
void relate_groups(Tree& machines, Project&);

}  // namespace faultline::compose
