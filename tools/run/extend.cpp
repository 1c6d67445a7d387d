#include "tools/run/extend.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "sim/scenario/json_text.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/set.hpp"
#include "sim/scenario/version.hpp"
#include "tools/run/load.hpp"

namespace faultline::tools {
namespace {

using json_text::Document;
using nlohmann::ordered_json;

/// Returns the value of "extends", if the text is JSON and has one.
std::optional<ordered_json> base_named_in(const std::string& text) {
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<Document>(&parsed);
  if (!document || !document->root().is(json_text::JsonType::Object)) return {};
  const auto base = document->root().find("extends");
  return base ? std::optional(ordered_json::parse(base->text(), nullptr, true, true)) : std::nullopt;
}

/// "base.json" in the file "folder/first.json" is "folder/base.json".
std::string beside(const std::string& file, const std::string& name) {
  const std::filesystem::path path = std::filesystem::path(file).parent_path() / name;
  return path == "-" ? "./-" : path.lexically_normal().string();  // a file, not the standard input
}

/// The same name for the same file, whatever links lead to it.
std::string identity(const std::string& file) {
  std::error_code none;
  return std::filesystem::weakly_canonical(file, none).string();
}

}  // namespace

std::variant<std::vector<ScenarioSource>, std::vector<Problem>> sources_of(const std::string& text,
                                                                           const std::string& file) {
  std::vector<ScenarioSource> sources{{file, text}};
  std::vector<std::string> seen{identity(file)};
  while (true) {
    const ScenarioSource& last = sources.back();
    if (auto problem = check_version(last.text, last.file, scenario_file_version))
      return std::vector{*std::move(problem)};
    const auto name = base_named_in(last.text);
    if (!name) break;
    const auto refused = [&](const std::string& why) {
      return std::vector{locate(last.text, last.file, "/extends", "found " + name->dump() + why)};
    };
    if (!name->is_string() || *name == "") return refused(", where the name of a scenario file is expected");
    const std::string base = beside(last.file, name->get<std::string>());
    auto read = read_file(base);
    if (const auto* problem = std::get_if<Problem>(&read)) return refused(": " + base + " " + problem->message);
    seen.push_back(identity(base));
    if (std::ranges::count(seen, seen.back()) > 1)
      return refused(sources.size() == 1 ? ", which is this file itself" : ", which extends this file");
    sources.push_back({base, std::get<std::string>(std::move(read))});
  }
  if (sources.size() == 1) return sources;
  for (const ScenarioSource& source : sources) {
    const auto parsed = json_text::parse(source.text);
    const auto* document = std::get_if<Document>(&parsed);
    if (document && document->root().is(json_text::JsonType::Object)) continue;
    return std::get<std::vector<Problem>>(read_scenario(source.text, source.file));
  }
  return sources;
}

std::string merged(const std::vector<ScenarioSource>& sources) {
  if (sources.size() == 1) return sources.front().text;
  ordered_json all = ordered_json::object();
  for (auto source = sources.rbegin(); source != sources.rend(); ++source) {
    ordered_json patch = ordered_json::parse(source->text, nullptr, true, true);
    patch.erase("extends");
    for (const Shorthand& shorthand : shorthands) {
      const std::string key(shorthand.pointer.substr(1));
      if (all.contains(key) && !all[key].is_object() && patch.contains(key) && patch[key].is_object())
        all[key] = ordered_json{{std::string(shorthand.key), all[key]}};
    }
    all.merge_patch(patch);
  }
  const std::string text = all.dump();
  return json_text::pretty(std::get<Document>(json_text::parse(text)).root());
}

Problem at_source(const std::vector<ScenarioSource>& sources, const Problem& problem) {
  const ScenarioSource* best = &sources.front();
  std::size_t most = 0;  // of the pointer that the source has
  for (const ScenarioSource& source : sources) {
    const auto parsed = json_text::parse(source.text);
    const std::size_t has = json_text::resolve(std::get<Document>(parsed), problem.pointer).value.pointer().size();
    if (has > most) best = &source, most = has;
  }
  return locate(best->text, best->file, problem.pointer, problem.message);
}

}  // namespace faultline::tools
