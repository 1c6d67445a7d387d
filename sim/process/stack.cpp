#include "sim/process/stack.hpp"

#include <algorithm>
#include <stdexcept>

#include "sim/core/characters.hpp"
#include "sim/core/units.hpp"
#include "sim/core/whole_number.hpp"
#include "sim/core/words.hpp"
#include "sim/process/default_algorithm.hpp"
#include "sim/process/meant_stack.hpp"
#include "sim/process/transport.hpp"

namespace faultline {
namespace {

std::string list(const std::vector<std::string>& names) {
  std::string text;
  for (const auto& name : names) text.append(text.empty() ? "" : ", ").append(name);
  return text.empty() ? "none" : text;
}

std::vector<std::string> names(const std::vector<const Algorithm*>& all) {
  std::vector<std::string> names;
  for (auto* a : all) names.emplace_back(a->name);
  return names;
}

/// Ends the message about a wrong value of a parameter. A text that is no time gets the cause and the right form.
std::string why_not_allowed(const ParameterInfo& parameter, const json::Value& value, const std::string& allowed) {
  const auto* text = std::get_if<std::string>(&value.is);
  if (!text) return ", expected " + allowed;
  std::string unused;
  const auto time = parse_span(*text);
  const bool takes_time = parameter.fits(json::Value{std::string("1s")}, unused);
  if (const auto* why = std::get_if<std::string>(&time); why && takes_time) return *why;
  return ", expected " + allowed + lookalike_hint(*text);
}

/// The message for a name that does not exist, such as `no algorithm is called "Rafd"; did you mean "Raft"?`.
std::string unknown(std::string_view what, std::string_view wanted, const std::vector<std::string>& known) {
  const std::string meant = did_you_mean(wanted, known);
  return "no " + std::string(what) + " is called \"" + std::string(wanted) + "\"" +
         (meant.empty() ? "; there are: " + list(known) : meant);
}
/// The same for an algorithm. The name may be that of a port.
std::string unknown_algorithm(std::string_view wanted, const std::vector<std::string>& known) {
  for (const PortInfo* port : catalog().ports())
    if (port->name == wanted)
      return "no algorithm is called \"" + std::string(wanted) + "\": it is a port, provided by " +
             list(names(catalog().providing(*port)));
  constexpr std::size_t longest_list = 20;
  if (known.size() > longest_list && did_you_mean(wanted, known).empty())
    return "no algorithm is called \"" + std::string(wanted) + "\"; `faultline list protocols` lists them";
  return unknown("algorithm", wanted, known);
}

}  // namespace

std::string_view default_algorithm(const PortInfo& port, const Algorithm* outermost) {
  const auto offers = catalog().providing(port);
  if (port.by_default.empty()) return offers.size() == 1 ? offers[0]->name : std::string_view();
  const auto allows_restarts = [](const Algorithm* a) { return a->about.model == Model::FailRecovery; };
  const auto usual = std::ranges::find(offers, port.by_default, &Algorithm::name);
  const auto other = std::ranges::find_if(
      offers, [&](const Algorithm* a) { return allows_restarts(a) && !a->about.is_only_outermost; });
  const bool is_replaced = outermost && allows_restarts(outermost) && usual != offers.end() && !allows_restarts(*usual);
  return is_replaced && other != offers.end() ? (*other)->name : port.by_default;
}

/// Makes a layer for each algorithm of the stack, beginning with the outermost one.
struct Resolver {
  const Choice& choice;
  std::vector<ChoiceProblem>& problems;
  Stack& stack;
  const Algorithm* outermost = nullptr;
  std::vector<std::string> path{};  // from the outermost algorithm to the present one, to find one that uses itself
  std::set<std::string> used{};     // the keys of the choice that had a meaning
  std::set<std::string> slips{};    // the keys of the choice that are misspelt names of a port
  bool is_clear = true;             // for each wrong name there is one that was probably meant

  using Entry = std::map<std::string, std::string>::const_iterator;
  /// Returns the entry whose key is probably a misspelt name of the port, or the end. check_unused() reports it.
  Entry misspelt(const PortInfo& port) {
    const auto is_slip = [&](const auto& entry) {
      if (entry.first.find('.') != std::string::npos || catalog().port(entry.first)) return false;
      std::vector<std::string> ports;
      for (const PortInfo* known : catalog().ports()) ports.emplace_back(known->name);
      return nearest(entry.first, ports) == port.name;
    };
    const Entry slip = std::ranges::find_if(choice.uses, is_slip);
    if (slip != choice.uses.end()) slips.insert(slip->first);
    return slip;
  }

  /// Returns the algorithm for a field with that port, or null if there is a mistake. `key` names the field, such as
  /// "ConsensusTotalOrder.consensus".
  const Algorithm* chosen(const PortInfo& port, const std::string& key) {
    auto at = choice.uses.find(std::string(port.name));
    if (at != choice.uses.end()) used.insert(at->first);  // also if the field has a choice of its own
    if (auto field = choice.uses.find(key); field != choice.uses.end()) at = field;
    if (at != choice.uses.end()) used.insert(at->first);
    else at = misspelt(port);
    std::string_view wanted = at == choice.uses.end() ? default_algorithm(port, outermost) : at->second;
    if (auto* a = catalog().algorithm(wanted); a && a->port == &port && a->client_of.empty()) return a;
    const auto offers = catalog().providing(port);
    std::string where = at == choice.uses.end() ? "uses" : "uses/" + at->first;
    if (wanted.empty())
      problems.push_back({where, "the scenario does not say which algorithm provides " + std::string(port.name) +
                                     " for " + key + "; expected one of: " + list(names(offers))});
    else if (auto* a = catalog().algorithm(wanted))
      problems.push_back({where, std::string(a->name) + " provides " + std::string(a->port->name) + ", not " +
                                     std::string(port.name) + "; expected one of: " + list(names(offers))});
    else {
      problems.push_back({where, unknown_algorithm(wanted, names(offers))});
      if (auto* meant = catalog().algorithm(nearest(wanted, names(offers)))) return meant;
    }
    is_clear = false;
    return nullptr;
  }

  const Layer* layer(const Algorithm& algorithm) {
    for (const auto& name : path)
      if (name == algorithm.name) {
        problems.push_back({"uses", std::string(algorithm.name) + " would use itself, through " + list(path)});
        is_clear = false;
        return nullptr;
      }
    auto [at, is_new] = stack.layers_.try_emplace(algorithm.name);
    Layer& made = at->second;
    if (!is_new) return &made;
    made.algorithm = &algorithm;
    path.emplace_back(algorithm.name);
    for (const PartInfo& part : algorithm.parts) {
      if (made.parts.size() <= part.index) made.parts.resize(part.index + 1u);
      const Algorithm* sub = chosen(*part.port, std::string(algorithm.name).append(".").append(part.field));
      if (!sub) continue;
      if (part.kind == PartKind::Shared && !sub->handles_joined)
        problems.push_back({"uses", std::string(sub->name) + " cannot be shared as " + std::string(algorithm.name) +
                                        "." + std::string(part.field) +
                                        ": it has no on(Context&, const Joined&) to bring newcomers "
                                        "up to date"});
      const Layer* below = layer(*sub);
      made.parts[part.index] = below;
      if (!below || part.kind != PartKind::Shared) continue;  // null: a cycle, which layer() has reported
      auto [service, first] = stack.services_.emplace(part.port->id, below);
      if (!first && service->second != below)
        problems.push_back({"uses", "the process has one " + std::string(part.port->name) + " for all, so " +
                                        std::string(algorithm.name) + "." + std::string(part.field) + " cannot be " +
                                        std::string(sub->name) + " while another is " +
                                        std::string(service->second->algorithm->name)});
    }
    path.pop_back();
    set_parameters(made);
    if (!algorithm.about.adopts_properties_of.empty()) check_adoption(algorithm);
    return &made;
  }

  /// Without these checks, the adopted properties would be missing or never exercised, and every run ok.
  void check_adoption(const Algorithm& a) {
    const auto reject = [&](const std::string& why) {
      problems.push_back({"algorithm", std::string(a.name) + " cannot adopt the properties of " +
                                           std::string(a.about.adopts_properties_of) + ": " + why});
    };
    auto sources = catalog().providing(*a.port);
    std::erase_if(sources, [](const Algorithm* other) { return other->properties.empty(); });
    const Algorithm& source = source_of_properties(a);
    if (!a.properties.empty()) return reject("it has properties of its own");
    if (sources.empty()) return reject("no algorithm of " + std::string(a.port->name) + " has properties of its own");
    if (std::ranges::count(sources, &source) == 0) return reject("expected one of: " + list(names(sources)));
    for (const Type* report : source.reports)
      if (std::ranges::count(a.reports, report) == 0)
        reject("their checker reads the report " + std::string(report->name) + "; add it to Reports, and report it");
  }

  void set_parameters(Layer& layer) {
    const Algorithm& a = *layer.algorithm;
    for (const auto& [key, text] : choice.parameters) {
      auto dot = key.find('.');
      if (key.substr(0, dot) != a.name) continue;
      used.insert("parameters/" + key);
      std::vector<std::string> known;
      const ParameterInfo* parameter = nullptr;
      for (const ParameterInfo& p : a.parameters) {
        known.emplace_back(p.field);
        if (dot != key.npos && key.substr(dot + 1) == p.field) parameter = &p;
      }
      std::string allowed;
      auto value = json::parse(text);
      if (const auto whole = whole_digits(text); whole && parameter && value && !parameter->fits(*value, allowed))
        value = json::parse(*whole).value_or(*value);
      if (!parameter)
        problems.push_back({"parameters/" + key, unknown("parameter of " + std::string(a.name),
                                                         dot == key.npos ? "" : key.substr(dot + 1), known)});
      else if (!value) problems.push_back({"parameters/" + key, "found " + text + ", which is not JSON"});
      else if (!parameter->fits(*value, allowed))
        problems.push_back({"parameters/" + key, "found " + text + why_not_allowed(*parameter, *value, allowed)});
      else layer.parameters.emplace_back(parameter->index, *value);
    }
  }

  void resolve(const Algorithm& root) {
    outermost = &root;
    stack.root_ = layer(root);
    resolve_transport();
    check_unused();
  }

  /// Any stack may have a transport, but none has to.
  void resolve_transport() {
    const std::string name(reflect::type_name<Transport>());
    const PortInfo* const port = catalog().port(name);
    if (!port || !choice.uses.contains(name) || used.contains(name)) return;
    const Algorithm* const transport = chosen(*port, name);
    if (!transport) return;
    stack.transport_ = layer(*transport);
    stack.services_.emplace(port->id, stack.transport_);
  }

  /// Reports the keys of the choice that had no meaning, such as a port that this stack does not have.
  void check_unused() {
    for (const auto& [key, _] : choice.uses) {
      if (used.contains(key)) continue;
      is_clear = is_clear && slips.contains(key);
      auto dot = key.find('.');
      std::vector<std::string> known;
      for (const auto& [name, layer] : stack.layers_) {
        for (const PartInfo& part : layer.algorithm->parts)
          known.push_back(dot == key.npos ? std::string(part.port->name)
                                          : std::string(name).append(".").append(part.field));
      }
      std::sort(known.begin(), known.end());
      known.erase(std::unique(known.begin(), known.end()), known.end());
      std::string what = dot == key.npos ? "port of this stack" : "field of an algorithm of this stack";
      problems.push_back({"uses/" + key, unknown(what, key, known)});
    }
    for (const auto& [key, _] : choice.parameters)
      if (!used.contains("parameters/" + key)) {
        std::string whole;  // the name that the key is a part of
        std::vector<std::string> known;
        for (const auto& [name, layer] : stack.layers_) {
          known.emplace_back(name);
          for (const ParameterInfo& parameter : layer.algorithm->parameters)
            if (parameter.field == key) whole = std::string(name) + "." + key;
        }
        if (!whole.empty()) {
          problems.push_back({"parameters/" + key, "a parameter is written with its algorithm: \"" + whole + "\""});
          continue;
        }
        problems.push_back(
            {"parameters/" + key, unknown("algorithm of this stack", key.substr(0, key.find('.')), known)});
      }
  }
};

std::shared_ptr<const Stack> make_meant_stack(const Choice& choice, std::vector<ChoiceProblem>& problems) {
  const Algorithm* root = catalog().algorithm(choice.algorithm);
  if (!root) {
    const auto known = names(catalog().algorithms());
    problems.push_back({"algorithm", unknown_algorithm(choice.algorithm, known)});
    root = catalog().algorithm(nearest(choice.algorithm, known));
    if (!root) return nullptr;
  }
  auto stack = std::make_shared<Stack>();
  Resolver resolver{.choice = choice, .problems = problems, .stack = *stack};
  resolver.resolve(*root);
  return resolver.is_clear ? stack : nullptr;
}

std::shared_ptr<const Stack> Stack::make(const Choice& choice, std::vector<ChoiceProblem>& problems) {
  const auto before = problems.size();
  auto stack = make_meant_stack(choice, problems);
  return problems.size() > before ? nullptr : stack;
}

std::shared_ptr<const Stack> Stack::make(const Choice& choice) {
  std::vector<ChoiceProblem> problems;
  auto stack = make(choice, problems);
  if (!problems.empty()) throw std::invalid_argument(problems[0].where + ": " + problems[0].message);
  return stack;
}

const Layer* Stack::layer(std::string_view algorithm) const {
  auto at = layers_.find(algorithm);
  return at == layers_.end() ? nullptr : &at->second;
}

}  // namespace faultline
