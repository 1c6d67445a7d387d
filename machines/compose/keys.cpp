// keys.cpp: decides for each key of a Compose file whether it is translated, ignored, noted or rejected.
#include <algorithm>

#include "machines/compose/project.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::compose {
namespace {

struct RejectedKey {
  std::string_view key, remedy;
};

struct KeyRules {
  std::string_view accepted;     ///< separated by spaces: translated, or without meaning in a simulation
  std::string_view unsimulated;  ///< a program could notice that they have no effect
  std::vector<RejectedKey> rejected{};
};

constexpr std::string_view no_devices = "machines have no devices";
constexpr std::string_view no_sharing = "each service runs on a machine of its own";

KeyRules rules_of_services() {
  return {
      "image build command entrypoint environment env_file profiles depends_on healthcheck volumes tmpfs working_dir "
      "user hostname container_name networks links deploy scale restart configs secrets network_mode extends "
      "ports expose labels label_file annotations logging attach develop pull_policy pull_refresh_after platform init "
      "isolation runtime cgroup cgroup_parent mac_address storage_opt userns_mode",
      "blkio_config cap_add cap_drop cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime "
      "cpu_shares cpus cpuset dns dns_opt dns_search domainname extra_hosts group_add mem_limit mem_reservation "
      "mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit privileged read_only security_opt "
      "shm_size stdin_open stop_grace_period stop_signal sysctls tty ulimits",
      {{"devices", no_devices},
       {"device_cgroup_rules", no_devices},
       {"gpus", no_devices},
       {"ipc", no_sharing},
       {"pid", no_sharing},
       {"uts", no_sharing},
       {"volumes_from", no_sharing},
       {"pre_start", "use \"setup\" in x-faultline"},
       {"post_start", "use a service that depends on this one"},
       {"pre_stop", "handle SIGTERM in the program"},
       {"external_links", "make the other container a service"},
       {"provider", "use a service that imitates the provider"},
       {"models", "use a service that imitates the model"},
       {"credential_spec", "machines run Linux"},
       {"use_api_socket", "machines have no Docker daemon"}}};
}

std::vector<std::string> words_of_rule(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    words.emplace_back(text.substr(0, text.find(' ')));
    text.remove_prefix(std::min(words.back().size() + 1, text.size()));
  }
  return words;
}

/// `way_out` is the key of a service that the user can ignore; empty: the rejected one itself.
void check_keys_by(const KeyRules& rules, const Tree& map, const std::optional<std::string>& way_out, Project& project,
                   std::vector<Error>& errors) {
  std::vector<std::string> known = words_of_rule(rules.accepted);
  const std::vector<std::string> unsimulated = words_of_rule(rules.unsimulated);
  known.insert(known.end(), unsimulated.begin(), unsimulated.end());
  for (const Tree& member : members_of(map)) {
    const std::string found = "found the key " + json_text::quote(member.key);
    const auto rejected = std::ranges::find(rules.rejected, member.key, &RejectedKey::key);
    if (rejected != rules.rejected.end()) {
      std::string message = found + ", which is not supported: " + std::string(rejected->remedy);
      if (way_out)
        message += ". To run without it, add `x-faultline: {ignore: [" + (way_out->empty() ? member.key : *way_out) +
                   "]}` to the service";
      errors.push_back({member.place, message});
    } else if (member.key.starts_with("x-")) {
      if (member.key != extension_key && !nearest(member.key, {std::string(extension_key)}).empty())
        project.notes.push_back(member.key + " (line " + std::to_string(member.place.line) +
                                ") is ignored; did you mean x-faultline?");
    } else if (!std::ranges::contains(known, member.key)) {
      errors.push_back({member.place, found + ", which Compose does not have here" + did_you_mean(member.key, known)});
    } else if (std::ranges::contains(unsimulated, member.key)) {
      project.note_unsimulated(member);
    }
  }
}

}  // namespace

std::vector<Error> check_top_level_keys(Project& project) {
  constexpr std::string_view flatten_first = "use \"extends\", or merge the files with `docker compose config`";
  constexpr std::string_view move_it = "move it under x-faultline";
  const KeyRules rules{"version name services networks volumes configs secrets models",
                       "",
                       {{"include", flatten_first}, {"machines", move_it}, {"faults", move_it}, {"until", move_it}}};
  std::vector<Error> errors;
  check_keys_by(rules, project.root, std::nullopt, project, errors);
  return errors;
}

std::vector<Error> check_service_keys(const Service& service, Project& project) {
  std::vector<Error> errors;
  check_keys_by(rules_of_services(), service.keys, "", project, errors);
  const Tree* const mode = service.keys.find("network_mode");
  if (mode && text_of(*mode) != "bridge" && mode->text != "default")
    errors.push_back({mode->place, "found the network mode " + json_text::quote(mode->text) +
                                       ", but each machine has its own address on one network. If the services use "
                                       "each other's names, add `x-faultline: {ignore: [network_mode]}`"});
  if (const Tree* deploy = service.keys.find("deploy")) {
    check_keys_by(
        {"replicas restart_policy mode labels placement update_config rollback_config endpoint_mode", "resources"},
        *deploy, "deploy", project, errors);
    if (const Tree* policy = deploy->find("restart_policy"))
      check_keys_by({"condition", "delay max_attempts window"}, *policy, "deploy", project, errors);
  }
  if (const Tree* check = service.keys.find("healthcheck"))
    check_keys_by({"test disable interval timeout retries start_period start_interval", ""}, *check, "healthcheck",
                  project, errors);
  constexpr std::string_view use_names = "Faultline assigns the addresses, so use the service's name";
  const KeyRules of_network{"aliases priority gw_priority mac_address interface_name driver_opts",
                            "",
                            {{"ipv4_address", use_names}, {"ipv6_address", use_names}, {"link_local_ips", use_names}}};
  if (const Tree* networks = service.keys.find("networks"); networks && networks->is_map())
    for (const Tree& network : networks->children) check_keys_by(of_network, network, "networks", project, errors);
  return errors;
}

}  // namespace faultline::compose
