#include <algorithm>
#include <stdexcept>
#include <utility>

#include "sim/core/words.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/process/built_in.hpp"
#include "sim/process/declared.hpp"

namespace faultline {
namespace {

std::vector<const PortInfo*> provided_and_used_ports(const Algorithm& a) {
  std::vector<const PortInfo*> ports{a.port};
  for (const PartInfo& part : a.parts) ports.push_back(part.port);
  return ports;
}

/// Registers the types of the algorithm and its ports. Returns one that is hidden, or null.
const Type* know_types_of(const Algorithm& a) {
  const Type* hidden = nullptr;
  const auto know_all = [&](std::span<const Type* const> list) {
    for (const Type* type : list) {
      know_type(*type);
      if (find_type(type->id) != type) hidden = type;
    }
  };
  know_all(a.messages);
  know_all(a.timers);
  know_all(a.reports);
  for (const CommandInfo& command : a.commands) know_all({&command.type, 1});
  for (const PortInfo* port : provided_and_used_ports(a)) {
    know_all(port->requests);
    know_all(port->indications);
  }
  return hidden;
}

}  // namespace

std::string ParameterInfo::by_default() const {
  json::Writer text;
  put(text, value);
  return std::move(text.out);
}

std::string detail::no_such_field(std::string_view request, std::span<const std::string_view> has,
                                  const RequestValues& values) {
  const std::vector<std::string> known(has.begin(), has.end());
  std::string text(request);
  for (const auto& [name, _] : values.fields)
    if (std::ranges::find(known, name) == known.end())
      return text + " has no field \"" + name + "\"" + did_you_mean(name, known) +
             (known.empty() ? "; it has none" : " (fields: " + enumerate(known) + ")");
  return text + " has no such field";
}

std::string_view name_of(Model m) {
  switch (m) {
    case Model::FailStop:
      return "fail-stop";
    case Model::FailNoisy:
      return "fail-noisy";
    case Model::FailSilent:
      return "fail-silent";
    case Model::FailRecovery:
      return "fail-recovery";
    case Model::CrashStop:
      return "crash-stop, asynchronous";
    case Model::Synchronous:
      return "synchronous";
    case Model::FailArbitrary:
      return "fail-arbitrary";
  }
  return "?";
}

void Catalog::add(const Algorithm& a) {
  detail::check_tried_values(a);
  if (const Algorithm* other = algorithm(a.name); other != nullptr && other->is_built_in == a.is_built_in) {
    if (other == &a) return;
    throw std::logic_error("two algorithms are called " + std::string(a.name));
  }
  if (a.is_built_in) return insert_unless_hidden(a);
  know_types_of(a);  // which may hide a type that an earlier algorithm needs, so those are all added again
  const auto earlier = std::exchange(algorithms_, {});
  ports_.clear();
  events_.clear();
  const auto insert_own = [this](const Algorithm& own) {
    if (const Type* hidden = know_types_of(own)) abort_for_type_name(hidden->name);
    insert(own);
  };
  for (const auto& [_, other] : earlier)
    if (!other->is_built_in) insert_own(*other);
  insert_own(a);
  for (const auto& [_, other] : earlier)
    if (other->is_built_in) insert_unless_hidden(*other);
}

const Algorithm& source_of_properties(const Algorithm& a) {
  const Algorithm* const source = catalog().algorithm(a.about.adopts_properties_of);
  return source != nullptr ? *source : a;
}

bool Catalog::has_own_properties(std::string_view name) const {
  const PortInfo* const p = port(name);
  const Algorithm* const a = algorithm(name);
  return (p != nullptr && !p->is_built_in) || (a != nullptr && !a->is_built_in && !a->properties.empty());
}

/// Checkers are found by name, so a port and an algorithm with properties also hide each other.
void Catalog::insert_unless_hidden(const Algorithm& built_in) {
  const auto hidden_by = [&](std::string_view own) { report_hidden("algorithm", built_in.name, own); };
  if (algorithm(built_in.name) != nullptr || (!built_in.properties.empty() && has_own_properties(built_in.name)))
    return hidden_by(built_in.name);
  for (const PortInfo* p : provided_and_used_ports(built_in))
    if (p->is_built_in && has_own_properties(p->name)) return hidden_by(p->name);
  if (const Type* type = know_types_of(built_in)) return hidden_by(type->name);
  insert(built_in);
}

void Catalog::insert(const Algorithm& a) {
  algorithms_.emplace(a.name, &a);
  for (const PortInfo* p : provided_and_used_ports(a)) ports_.emplace(p->name, p);
  for (const DeclaredEvent& event : a.events)
    if (event.means != EventMeaning::None && meaning_of(event.type->id) == EventMeaning::None) events_.push_back(event);
}

EventMeaning Catalog::meaning_of(std::uint32_t type) const {
  for (const DeclaredEvent& event : events_)
    if (event.type->id == type) return event.means;
  return EventMeaning::None;
}

const Algorithm* Catalog::algorithm(std::string_view name) const {
  auto at = algorithms_.find(name);
  return at == algorithms_.end() ? nullptr : at->second;
}
const PortInfo* Catalog::port(std::string_view name) const {
  auto at = ports_.find(name);
  return at == ports_.end() ? nullptr : at->second;
}
/// May a random scenario or a default choose the algorithm? A remote client needs its server, and an algorithm that
/// runs a program needs a file that only a scenario can name. A port without requests and indications is only for
/// such programs.
static bool may_be_chosen(const Algorithm& a) {
  return a.client_of.empty() && !a.runs_program && !(a.port->requests.empty() && a.port->indications.empty());
}
std::vector<const Algorithm*> Catalog::algorithms() const {
  std::vector<const Algorithm*> all;
  for (const auto& [_, a] : algorithms_)
    if (may_be_chosen(*a)) all.push_back(a);
  return all;
}
std::vector<const Algorithm*> Catalog::all_algorithms() const {
  std::vector<const Algorithm*> all;
  all.reserve(algorithms_.size());
  for (const auto& [_, a] : algorithms_) all.push_back(a);
  return all;
}
std::vector<const PortInfo*> Catalog::ports() const {
  std::vector<const PortInfo*> all;
  for (const auto& [_, p] : ports_) all.push_back(p);
  return all;
}
std::vector<const Algorithm*> Catalog::providing(const PortInfo& port) const {
  std::vector<const Algorithm*> all;
  for (const auto& [_, a] : algorithms_)
    if (a->port->name == port.name && may_be_chosen(*a)) all.push_back(a);
  return all;
}
std::vector<const Algorithm*> Catalog::remote_clients() const {
  std::vector<const Algorithm*> all;
  for (const auto& [_, a] : algorithms_)
    if (!a->client_of.empty() && !a->runs_program) all.push_back(a);
  return all;
}
const Algorithm* Catalog::client_of(const Algorithm& server) const {
  for (const auto& [_, client] : algorithms_)
    if (client->client_of == server.name) return client;
  return nullptr;
}

Catalog& catalog() {
  static Catalog all;
  return all;
}

}  // namespace faultline
