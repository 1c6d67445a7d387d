// faultline describe: explains an algorithm, a parameter, a port, a property, a kind of fault, a scenario, or a key of
// scenario files.
#include <cctype>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "cli/command_line/command.hpp"
#include "cli/describe/concepts.hpp"
#include "cli/describe/description_text.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/describe/name_search.hpp"
#include "cli/describe/reference_pages.hpp"
#include "cli/describe/scenario_schema.hpp"
#include "explain/summary/json_document.hpp"
#include "run/console/problems.hpp"
#include "run/sweep/values.hpp"
#include "run/system/modules.hpp"

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;
using namespace description_text;

struct Described {
  ordered_json about;
  void (*print)(const ordered_json&, const Console&);
};

std::optional<Described> answer(const std::string& name) {
  if (const Algorithm* a = catalog().algorithm(name)) return Described{describe_algorithm(*a), print_algorithm};
  if (auto p = describe_parameter(name)) return Described{*std::move(p), print_parameter};
  if (const PortInfo* p = catalog().port(name)) return Described{describe_port(*p), print_port};
  if (auto p = describe_property(name)) return Described{*std::move(p), print_property};
  if (auto f = describe_fault(name)) return Described{*std::move(f), print_fault};
  for (const KnownScenario& s : known_scenarios()) {
    if (s.name != name && s.file != name) continue;
    const ordered_json about{
        {"kind", "scenario"}, {"name", s.name}, {"file", s.file}, {"protocol", s.protocol}, {"about", s.about}};
    return Described{about, print_scenario};
  }
  for (const RunValue& v : values_of({})) {
    if (v.name != name) continue;
    const ordered_json about{{"kind", "value"}, {"name", v.name}, {"unit", v.unit}, {"text", v.text}};
    return Described{about, print_value};
  }
  if (auto key = describe_key(name)) return Described{*std::move(key), print_key};
  return std::nullopt;
}

std::vector<std::string> all_names() {
  std::vector<std::string> names = property_names();
  for (const std::string& algorithm : algorithm_names()) names.push_back(algorithm);
  for (const Algorithm* client : catalog().remote_clients()) names.emplace_back(client->name);
  for (const std::string& parameter : parameter_names()) names.push_back(parameter);
  for (const PortInfo* p : catalog().ports()) names.emplace_back(p->name);
  for (const std::string& kind : fault_kinds()) names.push_back(kind);
  for (const KnownScenario& s : known_scenarios()) names.push_back(s.name);
  for (const RunValue& v : values_of({})) names.push_back(v.name);
  for (const std::string& key : key_names()) names.push_back(key);
  return names;
}

/// The answer to a name that is spelt in another way, such as "reliable broadcast". Nothing unless only one name fits.
std::optional<Described> answer_to_other_spelling(const std::string& name) {
  std::set<std::string> fitting;
  for (const Algorithm* a : catalog().all_algorithms())
    if (is_same_name(a->name, name) || is_same_name(a->about.title, name)) fitting.emplace(a->name);
  if (fitting.size() == 1) return answer(*fitting.begin());
  for (const PortInfo* port : catalog().ports())
    if (is_same_name(port->name, name)) return answer(std::string(port->name));
  if (!algorithms_matching(name).empty()) return std::nullopt;
  for (const std::string& known : all_names())
    if (is_same_name(known, name)) fitting.insert(known);
  return fitting.size() == 1 ? answer(*fitting.begin()) : std::nullopt;
}

void print_matching(const ordered_json& about, const Console& console) {
  console.out << about["algorithms"].size() << " algorithms match \"" << word(about, "name") << "\"\n";
  std::vector<const Algorithm*> algorithms;
  for (const auto& name : about["algorithms"]) algorithms.push_back(catalog().algorithm(name.get<std::string>()));
  print_matches(algorithms, console);
}

/// The algorithm that the field knows by this name, or a list if there are several.
std::optional<Described> answer_to_words(const std::string& words) {
  const auto matches = algorithms_matching(words);
  if (matches.empty()) return std::nullopt;
  if (matches.size() == 1) return answer(std::string(matches[0]->name));
  ordered_json about{{"kind", "matches"}, {"name", words}};
  for (const Algorithm* a : matches) about["algorithms"].push_back(a->name);
  return Described{about, print_matching};
}

std::optional<Described> describe_concept(const std::string& name) {
  const Concept* const found = find_concept(name);
  if (found == nullptr) return std::nullopt;
  const ordered_json about{{"kind", "concept"},
                           {"name", found->names.front()},
                           {"text", found->text},
                           {"command", found->command},
                           {"page", found->page}};
  return Described{about, print_concept};
}

std::optional<Described> answer_to_words_of_properties(const std::string& words) {
  const auto fold = [](unsigned char c) { return std::isalnum(c) ? std::tolower(c) : ' '; };
  ordered_json about{{"kind", "properties"}, {"name", words}};
  for (const std::string& name : property_names())
    for (ordered_json port : describe_property(name).value().at("ports")) {
      const std::string text = " " + word(port, "text") + " ";
      port["check"] = name;
      if (std::ranges::search(text, " " + words + " ", {}, fold, fold)) about["properties"].push_back(port);
    }
  if (words.size() < 4 || !about.contains("properties")) return std::nullopt;
  const auto print = [](const ordered_json& all, const Console& to) {
    print_guarantees("Properties with these words", all["properties"], to);
  };
  return Described{about, print};
}

/// "; did you mean X?", where X is a name with few different letters, or else a name that contains `name`.
std::string suggestion(const std::string& name) {
  auto names = all_names();
  for (const AbsentProtocol& absent : absent_protocols()) {
    std::istringstream list{std::string(absent.names)};
    for (std::string one; std::getline(list >> std::ws, one, ',');) names.push_back(one);
  }
  for (const Algorithm* a : catalog().algorithms())
    for (const std::string& alias : other_names_of(*a)) names.push_back(alias);
  for (const Concept& known : concepts()) names.insert(names.end(), known.names.begin(), known.names.end());
  if (auto near = did_you_mean(name, names); !near.empty()) return near;
  std::vector<std::string> parts;
  for (const std::string& known : names)
    if (name.size() > 2 && known.find(name) != known.npos) parts.push_back(known);
  return parts.empty() ? "; `faultline list` shows all names" : "; did you mean " + enumerate(parts, "or") + "?";
}

class Describe final : public Command {
  CommandHelp help() const override {
    return {.name = "describe",
            .topic = Topic::Catalogue,
            .summary = "Explains an algorithm, parameter, port, property, fault type, metric, scenario, key or concept",
            .details =
                "For an algorithm, it prints the system model, guarantees, cost and source, the ports that it uses "
                "with their implementations, and its parameters with their defaults. You can also find an algorithm by "
                "its common names, or by words from its title or source. Case, hyphens and spaces are ignored. If "
                "several algorithms match, they are listed.",
            .examples =
                "  faultline describe EagerReliableBroadcast\n"
                "  faultline describe hinted handoff\n"
                "  faultline describe Raft.election_low\n"
                "  faultline describe ReliableBroadcast\n"
                "  faultline describe split brain\n"
                "  faultline describe AGREE\n"
                "  faultline describe partition\n"
                "  faultline describe scenario\n"
                "  faultline describe workload\n"
                "  faultline describe --schema > scenarios/scenario.schema.json\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("NAME", all_names), words_,
                     "A name from `faultline list`, or a common name such as 2PC or Bracha");
    add_json_flag(options, json_);
    options.flag("--schema", schema_, "Print the JSON Schema of scenario files, for editors");
    options.option("--page", Argument::one_of("PAGE", {"scenario", "faults", "commands", "syscalls"}), page_,
                   "Print a reference page as Markdown: scenario, faults, commands or syscalls");
  }

  int run(Console& console) override {
    if (schema_) {
      console.out << scenario_schema();
      return as_expected;
    }
    if (!page_.empty()) {
      require(words_.empty() && !json_, "--page takes neither a NAME nor --json");
      if (page_ == "scenario") print_scenario_page(console.out);
      else if (page_ == "faults") print_faults_page(console.out);
      else if (modules().pages.contains(page_)) modules().pages.at(page_)(console.out);
      else print_commands_page(console.out);
      return as_expected;
    }
    require(!words_.empty(), "describe needs a NAME; `faultline list` shows all names");
    const std::string name = joined(words_, " ");
    auto found = answer(name);
    if (!found) found = answer_to_other_spelling(name);
    if (!found) found = answer_to_words(name);
    if (!found) found = describe_concept(name);
    const std::string absent = say_absent(name);
    if (!found && absent.empty()) found = answer_to_words_of_properties(name);
    if (!found) {
      complain(absent.empty() ? "unknown name \"" + name + "\"" + suggestion(name) : absent, console);
      return bad_input;
    }
    ordered_json about{{"version", explain::json_output_version}};
    about.update(found->about);
    if (json_) console.out << explain::json_document(about) << '\n';
    else found->print(about, console);
    return as_expected;
  }

  std::vector<std::string> words_;
  std::string page_;
  bool json_ = false, schema_ = false;
};

}  // namespace

std::unique_ptr<Command> describe_command() { return std::make_unique<Describe>(); }

}  // namespace faultline::cli
