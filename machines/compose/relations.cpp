// relations.cpp: translates the names by which services reach each other, and the order in which they start.
#include <algorithm>

#include "machines/compose/project.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::compose {
namespace {

struct Dependency {
  Tree written;
  const Service* service;
  std::string condition;
};

void add_distinct(Tree& group, const std::string& key, const Tree& item) {
  Tree& list = group.member(key) ? *group.member(key) : group.set(key, list_at(item));
  if (!std::ranges::contains(list.children, text_of(item), &Tree::text))
    list.children.push_back(string_at(item, item.text));
}

class Relations {
 public:
  Relations(Tree& machines, Project& project) : machines_(machines), project_(project) {}

  void add_all() {
    for (const Service& service : project_.services) {
      add_aliases(service);
      for (const Dependency& dependency : dependencies_of(service)) prepare_awaited(dependency);
      visited_.clear();
      add_waits(service, service);
    }
    note_separate_networks();
  }

 private:
  Tree& group_of(const Service& service) { return *machines_.member(service.group); }

  /// Null if the service is left out on purpose.
  const Service* service_named(const std::string& name, const Tree& use, bool is_required) const {
    const auto found = std::ranges::find(project_.services, name, &Service::name);
    if (found != project_.services.end()) return &*found;
    const Tree& all = *project_.root.find("services");
    const Tree* const omitted = all.member(name);
    if (!omitted && is_required) {
      std::vector<std::string> names;
      std::ranges::transform(all.children, std::back_inserter(names), &Tree::key);
      throw Error{use.place, "there is no service " + json_text::quote(name) + did_you_mean(name, names)};
    }
    if (is_required && project_.outside_profiles.contains(name))
      throw Error{use.place, "the service " + name + " is in no active profile; set COMPOSE_PROFILES"};
    return nullptr;
  }

  void add_alias(const Service& service, const Tree& name) {
    const bool is_own = text_of(name) == service.group && service.count == 1 && !service.settings.find("count");
    if (!is_own && name.text != "localhost" && !name.text.empty()) add_distinct(group_of(service), "aliases", name);
  }

  void add_aliases(const Service& service) {
    add_alias(service, string_at(service.keys, service.name()));
    for (const std::string_view key : {"container_name", "hostname"})
      if (const Tree* name = service.keys.find(key)) add_alias(service, *name);
    if (const Tree* networks = service.keys.find("networks"))
      for (const Tree& network : networks->children)
        if (const Tree* aliases = network.find("aliases"))
          for (const Tree& alias : items_of(*aliases)) add_alias(service, alias);
    const Tree* const links = service.keys.find("links");
    if (!links) return;
    for (const Tree& link : items_of(*links)) {
      const std::size_t colon = text_of(link).find(':');
      const Service* const target = service_named(link.text.substr(0, colon), link, true);
      if (!target || colon == std::string::npos) continue;
      const std::string alias = link.text.substr(colon + 1);
      const Service* const other = service_named(alias, link, false);
      if (linked_.emplace(alias, target).first->second != target || (other && other != target))
        reject(link, ", but " + alias + " also names another service, and all machines share one DNS; rename it");
      add_alias(*target, string_at(link, alias));
    }
  }

  std::vector<Dependency> dependencies_of(const Service& service) const {
    std::vector<Dependency> all;
    const auto add = [&](const Tree& entry, const std::string& name) {
      const Tree* const required = entry.find("required");
      const Tree* const condition = entry.find("condition");
      if (const Service* other = service_named(name, entry, !required || flag_of(*required)))
        all.push_back({entry, other, condition ? text_of(*condition) : "service_started"});
    };
    if (const Tree* links = service.keys.find("links"))
      for (const Tree& link : items_of(*links)) add(link, text_of(link).substr(0, link.text.find(':')));
    const Tree* const written = service.keys.find("depends_on");
    if (!written) return all;
    for (const Tree& entry : written->is_list() ? written->children : members_of(*written)) {
      if (written->is_map()) allow_keys(entry, {"condition", "required", "restart"});
      add(entry, written->is_map() ? entry.key : text_of(entry));
    }
    return all;
  }

  /// Makes the group ready exactly when the condition holds.
  void prepare_awaited(const Dependency& dependency) {
    if (dependency.condition == "service_started") return;
    const Service& service = *dependency.service;
    Tree& group = group_of(service);
    if (conditions_.emplace(&service, dependency.condition).first->second != dependency.condition)
      throw Error{dependency.written.place,
                  "another service waits for " + service.name() + " with a different condition; use the same one"};
    if (dependency.condition == "service_completed_successfully") {
      group.erase("health");
      if (!service.settings.find("client")) group.set("trusted", plain_at(dependency.written, "true"));
    } else if (dependency.condition != "service_healthy") {
      reject(*dependency.written.find("condition"),
             ", where service_started, service_healthy or service_completed_successfully is expected");
    } else if (service.image && !group.find("health") && !service.settings.find("ready") &&
               !service.settings.find("health")) {
      throw Error{dependency.written.place, service.name() +
                                                " has no health check; add \"healthcheck\" to it, or "
                                                "`x-faultline: {ready: TEXT}` with a text from its log"};
    }
  }

  /// A service has started as soon as its own waits are over, so `waiting` inherits them.
  void add_waits(const Service& waiting, const Service& service) {
    for (const Dependency& dependency : dependencies_of(service)) {
      if (dependency.service == &waiting)
        throw Error{dependency.written.place, waiting.name() + " depends on itself; remove one dependency"};
      if (dependency.condition != "service_started")
        add_distinct(group_of(waiting), "after", string_at(dependency.written, dependency.service->group));
      else if (visited_.insert(dependency.service).second) add_waits(waiting, *dependency.service);
    }
  }

  static std::set<std::string> networks_of(const Service& service) {
    std::set<std::string> names;
    if (const Tree* networks = service.keys.find("networks"))
      for (const Tree& entry : networks->is_list() ? networks->children : members_of(*networks))
        names.insert(networks->is_list() ? text_of(entry) : entry.key);
    if (names.empty()) names.insert("default");
    return names;
  }

  void note_separate_networks() {
    std::set<std::set<std::string>> memberships;
    for (const Service& service : project_.services) memberships.insert(networks_of(service));
    for (const auto& one : memberships)
      for (const auto& other : memberships)
        if (std::ranges::find_first_of(one, other) == one.end())
          return project_.unsimulated.push_back("the isolation of networks");
  }

  Tree& machines_;
  Project& project_;
  std::map<std::string, const Service*> linked_;  ///< by the alias of a link
  std::map<const Service*, std::string> conditions_;
  std::set<const Service*> visited_;
};

}  // namespace

void relate_groups(Tree& machines, Project& project) { Relations(machines, project).add_all(); }

}  // namespace faultline::compose
