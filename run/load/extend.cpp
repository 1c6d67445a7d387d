#include "run/load/extend.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <span>

#include "run/files/read_text.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_folders.hpp"
#include "sim/core/characters.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

using json_text::Document;
using json_text::JsonType;

/// There, a null that has nothing to remove is a part of the request.
bool lies_in_http_template(const std::string& pointer) {
  if (!pointer.starts_with("/machines/")) return false;
  const std::vector<std::string> keys = json_text::split_pointer(pointer);
  return keys.size() > 4 && keys[2] == "http";
}

/// Applies `layers` to each other, the base first. They are the values that the files have at `pointer`. Returns JSON
/// in which each number is as it was written, or nothing if the value is removed.
std::optional<std::string> merge_layers(std::span<const json_text::Value> layers, const std::string& pointer) {
  if (layers.back().is(JsonType::Null)) return {};
  if (!layers.back().is(JsonType::Object)) return json_text::compact(layers.back());
  std::size_t first = layers.size() - 1;  // what is no object replaces all layers before it
  while (first > 0 && layers[first - 1].is(JsonType::Object)) --first;
  if (first + 1 == layers.size() && lies_in_http_template(pointer)) return json_text::compact(layers.back());
  std::vector<std::string> keys;
  std::map<std::string, std::vector<json_text::Value>> members;
  const auto add = [&](const std::string& key, json_text::Value value) {
    if (!members.contains(key)) keys.push_back(key);
    members[key].push_back(value);
  };
  if (first > 0 && !layers[first - 1].is(JsonType::Null))
    if (const auto key = key_of_shorthand(pointer)) add(std::string(*key), layers[first - 1]);
  for (const json_text::Value layer : layers.subspan(first))
    for (const json_text::Value member : layer.children()) add(member.name(), member);
  std::string all;
  for (const std::string& key : keys) {
    if (pointer.empty() && key == "extends") continue;
    if (const auto text = merge_layers(members[key], pointer + "/" + key))
      all += (all.empty() ? "" : ",") + json_text::quote(key) + ":" + *text;
  }
  return "{" + all + "}";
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
  std::set<std::string> seen{identity(file)};
  while (true) {
    ScenarioSource& last = sources.back();
    auto decoded = text_of_file(last.text, last.file);
    if (auto* problem = std::get_if<Problem>(&decoded)) return std::vector{std::move(*problem)};
    last.text = std::get<std::string>(std::move(decoded));
    if (auto problem = check_version(last.text, last.file, scenario_file_version))
      return std::vector{*std::move(problem)};
    const auto parsed = json_text::parse(last.text);
    const auto* document = std::get_if<Document>(&parsed);
    const bool is_object = document && document->root().is(JsonType::Object);
    if (!is_object && sources.size() > 1) return std::get<std::vector<Problem>>(read_scenario(last.text, last.file));
    const auto name = is_object ? document->root().find("extends") : std::nullopt;
    if (!name) break;
    const auto refused = [&](const std::string& why) {
      return std::vector{locate(last.text, last.file, "/extends", "found " + json_text::compact(*name) + why)};
    };
    if (!name->is(JsonType::String) || name->reads("")) return refused(", expected the name of a scenario file");
    const std::string base = beside(last.file, name->string());
    auto read = read_file(base);
    if (const auto* problem = std::get_if<Problem>(&read))
      return refused(": " + base + " " + problem->message + lookalike_hint(name->string()));
    if (!seen.insert(identity(base)).second)
      return refused(sources.size() == 1 ? ", which is this file itself" : ", which extends this file");
    sources.push_back({base, std::get<std::string>(std::move(read))});
  }
  return sources;
}

std::string merged(const std::vector<ScenarioSource>& sources) {
  if (sources.size() == 1) return sources.front().text;
  std::vector<Document> documents;
  std::vector<json_text::Value> roots;
  documents.reserve(sources.size());  // a value points into its document
  for (auto source = sources.rbegin(); source != sources.rend(); ++source) {
    documents.push_back(std::get<Document>(json_text::parse(source->text)));
    roots.push_back(documents.back().root());
  }
  std::string text = with_absolute_folders(*merge_layers(roots, ""), sources);
  const auto parsed = json_text::parse(text);
  if (const auto* document = std::get_if<Document>(&parsed)) return json_text::pretty(document->root());
  return text;  // it is beyond a limit, and the reader will say so
}

Problem at_source(const std::vector<ScenarioSource>& sources, const Problem& problem) {
  const ScenarioSource* best = &sources.front();
  std::size_t most = 0;  // of the pointer that the source has
  for (const ScenarioSource& source : sources) {
    const auto parsed = json_text::parse(source.text);
    const std::size_t has = json_text::resolve(std::get<Document>(parsed), problem.pointer).value.pointer().size();
    if (has > most) best = &source, most = has;
  }
  Problem located = locate(best->text, best->file, problem.pointer, problem.message);
  located.ids_out_of_range = problem.ids_out_of_range;
  return located;
}

}  // namespace faultline
