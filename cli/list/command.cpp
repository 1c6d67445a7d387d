// faultline list: names the protocols, ports, properties, faults and scenarios.
#include <spdlog/fmt/fmt.h>

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>
#include <set>

#include "cli/command_line/command.hpp"
#include "cli/describe/algorithms_page.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/describe/name_search.hpp"
#include "explain/summary/json_document.hpp"
#include "run/console/problems.hpp"

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;

struct Entry {
  std::string name;
  std::vector<std::string> columns;
};
struct Section {
  const char* name;
  const char* heading;
  std::function<std::vector<Entry>()> entries;
};

std::vector<Entry> protocols() {
  std::vector<Entry> all;
  for (const PortInfo* port : catalog().ports())
    for (const Algorithm* a : catalog().providing(*port))
      all.push_back({std::string(a->name),
                     {std::string(port->name),
                      std::string(faultline::name_of(a->about.model)) + "; " + std::string(a->about.source)}});
  return all;
}

std::vector<Entry> ports() {
  std::vector<Entry> all;
  for (const PortInfo* port : catalog().ports())
    all.push_back({std::string(port->name), {std::string(port->summary) + " (" + std::string(port->source) + ")"}});
  return all;
}

std::vector<Entry> properties() {
  std::vector<Entry> all;
  for (const std::string& name : property_names()) {
    const ordered_json about = *describe_property(name);
    std::set<std::string> texts, labels;
    for (const auto& port : about["ports"])
      texts.insert(port["text"].get<std::string>()), labels.insert(port["label"].get<std::string>());
    const std::string text = fmt::format("{} ({})", fmt::join(texts, " Or: "), fmt::join(labels, " "));
    all.push_back({name, {about["ports"][0]["kind"].get<std::string>(), text}});
  }
  return all;
}

std::vector<Entry> faults() {
  std::vector<Entry> all;
  for (const std::string& kind : fault_kinds()) {
    const ordered_json about = *describe_fault(kind);
    all.push_back({kind, {about["summary"].get<std::string>()}});
  }
  return all;
}

/// The first sentence of `text`. A full stop ends a sentence only before a blank, so 0.5 does not end one.
std::string first_sentence(const std::string& text) {
  const auto end = std::min(text.find(". "), text.find(".\n"));
  return text.substr(0, end == text.npos ? end : end + 1);
}

std::vector<Entry> scenarios() {
  std::vector<Entry> all;
  for (const KnownScenario& s : known_scenarios()) all.push_back({s.file, {s.protocol, first_sentence(s.about)}});
  return all;
}

const std::vector<Section>& sections() {
  static const std::vector<Section> all = {
      {"protocols", "Protocols: algorithm, the port that it provides, system model, source", protocols},
      {"ports", "Ports: what algorithms provide and use", ports},
      {"properties", "Properties: what is checked in a run", properties},
      {"faults", "Faults: what a scenario can do to a run", faults},
      {"scenarios", "Scenarios", scenarios}};
  return all;
}

std::vector<std::string> section_names() {
  std::vector<std::string> names;
  for (const Section& s : sections()) names.emplace_back(s.name);
  return names;
}

class List final : public Command {
  CommandHelp help() const override {
    return {.name = "list",
            .topic = Topic::Catalogue,
            .summary = "Lists protocols, ports, properties, faults and scenarios",
            .examples =
                "  faultline list\n"
                "  faultline list protocols\n"
                "  faultline list properties\n"
                "  faultline list gossip\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("WHAT", section_names), words_,
                     "protocols, ports, properties, faults or scenarios. Default: all. Any other word, such as Paxos, "
                     "lists the algorithms whose name, title or source contains it");
    add_json_flag(options, json_);
    options.flag("--names", names_, "Print only names, one per line, for scripts");
    options.flag("--markdown", markdown_,
                 "Print the page docs/reference/algorithms.md: every port with its algorithms");
  }

  int run(Console& console) override;

  int list_matches(const std::string& words, const Console& console) const;

  std::vector<std::string> words_;
  bool json_ = false, names_ = false, markdown_ = false;
};

int List::list_matches(const std::string& words, const Console& console) const {
  const auto matches = algorithms_matching(words);
  const std::vector<std::string> lists = section_names();
  const bool is_slip = std::ranges::count(lists, words + "s") > 0;  // `list fault` does not look for a title
  if (matches.empty() || is_slip) {
    const std::string absent = say_absent(words);
    const std::string unknown = "unknown list \"" + words + "\"" + did_you_mean(words, lists) +
                                " (lists: " + enumerate(lists) + "; or the name of an algorithm)";
    complain(absent.empty() ? unknown : absent, console);
    return bad_input;
  }
  require(!markdown_, "--markdown prints all algorithms, so it takes no search terms");
  ordered_json document{{"version", explain::json_output_version}};
  for (const Algorithm* a : matches) document["protocols"].push_back(a->name);
  if (json_) console.out << explain::json_document(document) << '\n';
  else if (names_)
    for (const Algorithm* a : matches) console.out << a->name << '\n';
  else print_matches(matches, console);
  return as_expected;
}

int List::run(Console& console) {
  std::string what = fmt::to_string(fmt::join(words_, " "));
  for (const Section& section : sections())
    if (is_same_name(section.name, what)) what = section.name;
  if (!what.empty() && std::ranges::count(section_names(), what) == 0) return list_matches(what, console);
  if (markdown_) {
    print_algorithms(console.out);
    return as_expected;
  }
  ordered_json document;
  document["version"] = explain::json_output_version;
  bool first = true;
  for (const Section& section : sections()) {
    if (!what.empty() && what != section.name) continue;
    const auto entries = section.entries();
    ConsoleTable table;
    ordered_json names = ordered_json::array();
    for (const Entry& entry : entries) {
      if (names_ && !json_) console.out << entry.name << '\n';
      names.push_back(entry.name);
      std::vector<ConsoleTable::Cell> row{{entry.name, Style::Bold}};
      for (const std::string& column : entry.columns) row.push_back({column});
      table.row(std::move(row));
    }
    document[section.name] = std::move(names);
    if (json_ || names_) continue;
    if (!std::exchange(first, false)) console.out << '\n';
    console.out << section.heading << '\n';
    table.print(console);
    if (entries.empty()) console.out << "  none found\n";
  }
  if (json_) console.out << explain::json_document(document) << '\n';
  else if (!names_ && what.empty()) console.out << "\n`faultline describe NAME` explains each.\n";
  return as_expected;
}

}  // namespace

std::unique_ptr<Command> list_command() { return std::make_unique<List>(); }

}  // namespace faultline::cli
