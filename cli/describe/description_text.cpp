#include "cli/describe/description_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <utility>

#include "sim/process/formula.hpp"

namespace faultline::cli::description_text {
namespace {

using nlohmann::ordered_json;

/// Prints `text` as an indented paragraph.
void paragraph(const std::string& text, const Console& console) {
  for (const std::string& line : wrapped(text, console.width - 2)) console.out << "  " << line << '\n';
}

/// "N^2 + N messages (30 among 5 processes), 1 step"
std::string cost(const ordered_json& about) {
  const std::string messages = word(about, "messages"), steps = word(about, "steps");
  std::string text;
  if (!messages.empty()) {
    text = messages + (messages == "1" ? " message" : " messages");
    const auto five = evaluate(messages, 5);
    if (five && messages.find('N') != messages.npos) text += " (" + std::to_string(*five) + " among 5 processes)";
  }
  if (!steps.empty()) text += (text.empty() ? "" : ", ") + steps + (steps == "1" ? " step" : " steps");
  return text.empty() ? text : text + " per request, without failures";
}

/// "Send{to, message}, Close"
std::string with_fields(const ordered_json& events, const ordered_json& fields) {
  ordered_json texts = ordered_json::array();
  for (const auto& event : events) {
    const std::string name = event, own = joined(fields.at(name));
    texts.push_back(own.empty() ? name : name + "{" + own + "}");
  }
  return joined(texts);
}

}  // namespace

std::string word(const ordered_json& object, const char* key) { return object.at(key).get<std::string>(); }

std::string joined(const ordered_json& words, const char* between) {
  std::string text;
  for (const auto& w : words) text += (text.empty() ? "" : between) + w.get<std::string>();
  return text;
}

void print_guarantees(const char* what, const ordered_json& properties, const Console& console) {
  if (properties.empty()) return;
  console.heading(what);
  ConsoleTable table;
  for (const auto& p : properties)
    table.row({{word(p, "label")}, {word(p, "check"), Style::Bold}, {word(p, "kind"), Style::Dim}, {word(p, "text")}});
  table.print(console);
}

void print_algorithm(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": " << word(about, "title") << " ("
              << word(about, "source") << ")\n\n";
  paragraph(word(about, "summary"), console);
  console.out << '\n';
  ConsoleTable facts;
  const auto fact = [&](const char* name, const std::string& text) {
    if (!text.empty()) facts.row({{name, Style::Dim}, {text}});
  };
  fact("known as", joined(about["known_as"]));
  fact("provides", word(about, "port"));
  const std::string tolerates = word(about, "tolerates");
  fact("model", word(about, "model") + (tolerates.empty() ? "" : "; up to " + tolerates + " of N processes may fail"));
  fact("assumes", joined(about["needs"], "; "));
  const std::string down = word(about, "down_at_once");
  fact("bound", down.empty() ? "" : "up to " + down + " processes are down or recovering at a time");
  fact("cost", cost(about));
  fact("sends", joined(about["messages_sent"]));
  fact("timers", joined(about["timers"]));
  const std::string client = word(about, "remote_client");
  fact("clients", client.empty() ? "" : client + ", if the scenario has remote \"clients\"");
  facts.print(console);
  print_guarantees("Guarantees", about["properties"], console);
  print_guarantees("Additional guarantees", about["own_properties"], console);
  if (!about["uses"].empty()) {
    console.heading("Uses");
    ConsoleTable table;
    for (const auto& part : about["uses"]) {
      const std::string by_default = word(part, "default");
      std::string choice = by_default.empty() ? "to be chosen among " + joined(part["choices"]) : by_default;
      ordered_json others = ordered_json::array();
      for (const auto& name : part["choices"])
        if (name != by_default) others.push_back(name);
      if (!by_default.empty() && !others.empty()) choice += "; or " + joined(others);
      const std::string how = word(part, "how") == "one" ? "" : word(part, "how");
      table.row(
          {{word(part, "field"), Style::Bold}, {word(part, "port") + (how.empty() ? "" : " (" + how + ")")}, {choice}});
    }
    table.print(console);
  }
  if (!about["parameters"].empty()) {
    console.heading("Parameters");
    ConsoleTable table;
    for (const auto& p : about["parameters"])
      table.row({{word(p, "name"), Style::Bold}, {word(p, "default")}, {word(p, "text")}});
    table.print(console);
  }
  if (!about["scenarios"].empty()) {
    console.heading("Scenarios that run it");
    for (const auto& file : about["scenarios"]) console.out << "  " << file.get<std::string>() << '\n';
  }
}

void print_parameter(const ordered_json& about, const Console& console) {
  const std::string name = word(about, "name"), by_default = word(about, "default");
  console.out << console.paint(Style::Bold, name) << ": a parameter of " << name.substr(0, name.find('.')) << "\n\n";
  paragraph(word(about, "text"), console);
  console.out << '\n';
  ConsoleTable facts;
  facts.row({{"default", Style::Dim}, {by_default}});
  facts.row({{"allowed", Style::Dim}, {word(about, "allowed")}});
  facts.row({{"in a scenario", Style::Dim}, {"\"parameters\": {\"" + name + "\": " + by_default + "}"}});
  facts.row({{"for one run", Style::Dim}, {"--set protocol.parameters." + name + "=VALUE"}});
  facts.print(console);
}

void print_port(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": a port (" << word(about, "source") << ")\n\n";
  paragraph(word(about, "summary"), console);
  console.out << '\n';
  ConsoleTable facts;
  const auto fact = [&](const char* name, const std::string& text) {
    if (!text.empty()) facts.row({{name, Style::Dim}, {text}});
  };
  fact("requests", with_fields(about["requests"], about["fields"]));
  fact("indications", with_fields(about["indications"], about["fields"]));
  fact("algorithms", joined(about["algorithms"]));
  fact("default", word(about, "default"));
  facts.print(console);
  print_guarantees("Guarantees", about["properties"], console);
}

void print_property(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": a property\n\n";
  ConsoleTable table;
  for (const auto& port : about["ports"])
    table.row({{word(port, "label")},
               {word(port, "port"), Style::Bold},
               {word(port, "kind"), Style::Dim},
               {word(port, "text")}});
  table.print(console);
  console.out << "\n  A safety property is violated at one moment; a liveness property is checked at the end of a\n"
                 "  run, and only if the algorithm's assumptions held: otherwise it is inconclusive.\n";
}

void print_fault(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": a fault\n\n";
  paragraph(word(about, "summary"), console);
  console.heading("Keys");
  ConsoleTable table;
  for (const auto& member : about["members"])
    table.row({{word(member, "name"), Style::Bold},
               {word(member, "allowed")},
               {member["required"] ? "required" : "", Style::Dim},
               {word(member, "text")}});
  table.print(console);
  if (std::ranges::any_of(about["members"], [](const auto& member) { return word(member, "name") == "target"; })) {
    console.out << '\n';
    paragraph(
        "A target is a process such as 3, a list such as [0, 1], a group or region of the file, \"all\", \"random\", "
        "\"leader\" or \"follower\". A follower is a random member that is up and is not the leader, even if there "
        "is no leader.",
        console);
  }
  if (!about.contains("examples")) return;
  console.heading("Examples");
  for (const auto& example : about["examples"]) console.out << "  " << example.dump() << '\n';
}

void print_key(const ordered_json& about, const Console& console) {
  bool is_first = true;
  for (const auto& place : about["places"]) {
    if (!std::exchange(is_first, false)) console.out << '\n';
    const std::string path = word(place, "place");
    console.out << console.paint(Style::Bold, path.empty() ? "scenario" : path)
                << (path.empty() ? ": a scenario file\n\n" : ": a scenario key\n\n");
    paragraph(word(place, "text"), console);
    if (path.empty()) paragraph("The file is JSON. It may have comments, which begin with //.", console);
    if (!place["members"].empty()) {
      console.heading("Keys");
      ConsoleTable table;
      for (const auto& member : place["members"])
        table.row({{word(member, "name"), Style::Bold},
                   {member["required"] ? "required" : "", Style::Dim},
                   {word(member, "text")}});
      table.print(console);
    }
    if (!place.contains("examples")) continue;
    console.heading("Examples");
    for (const auto& example : place["examples"]) console.out << "  " << example.dump() << '\n';
  }
}

void print_scenario(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": a scenario with " << word(about, "protocol")
              << "\n\n";
  paragraph(word(about, "about"), console);
  console.out << "\n  faultline run " << word(about, "file") << '\n';
}

void print_value(const ordered_json& about, const Console& console) {
  const std::string name = word(about, "name"), unit = word(about, "unit");
  console.out << console.paint(Style::Bold, name) << ": a metric" << (unit.empty() ? "" : ", in " + unit) << "\n\n";
  paragraph(word(about, "text"), console);
  console.out << "\n  faultline sweep FILE --show " << name << '\n';
}

void print_concept(const ordered_json& about, const Console& console) {
  console.out << console.paint(Style::Bold, word(about, "name")) << ": a concept\n\n";
  paragraph(word(about, "text"), console);
  console.out << "\n  " << word(about, "command") << "\n\n  See " << word(about, "page") << ".\n";
}

}  // namespace faultline::cli::description_text
