#include "run/load/machine_folders.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

using json_text::JsonType;

std::optional<json_text::Value> find_in_object(const std::optional<json_text::Value>& object, std::string_view key) {
  return object && object->is(JsonType::Object) ? object->find(key) : std::nullopt;
}

std::vector<json_text::Value> groups_of_machines(json_text::Value root) {
  std::vector<json_text::Value> groups;
  const auto machines = find_in_object(root, "machines");
  const auto protocol = find_in_object(root, "protocol");
  if (machines && machines->is(JsonType::Object)) {
    for (const json_text::Value group : machines->children())
      if (group.is(JsonType::Object) && groups.size() < most_machines) groups.push_back(group);
  } else if (find_in_object(protocol, "command") || find_in_object(protocol, "commands")) {
    groups.push_back(*protocol);
  }
  return groups;
}

/// Sets "here" of each group to `folder(group)`, unless that is nothing. The rest of the text stays as it is.
template <class Folder> std::string with_folders(const std::string& text, const Folder& folder) {
  const auto parsed = json_text::parse(text);
  const auto* const document = std::get_if<json_text::Document>(&parsed);
  if (document == nullptr) return text;
  std::string out;
  std::size_t copied = 0;
  for (const json_text::Value group : groups_of_machines(document->root())) {
    const auto here = group.find("here");
    if (group.size() == 0 || (here && !here->is(JsonType::String))) continue;  // the reader says what is wrong
    const std::optional<std::string> path = folder(group);
    if (!path || json_text::malformed_utf8(*path)) continue;
    std::size_t last = 0;
    for (const json_text::Value member : group.children()) last = member.end();
    out += text.substr(copied, (here ? here->begin() : last) - copied);
    out += (here ? "" : ", \"here\": ") + json_text::quote(*path);
    copied = here ? here->end() : last;
  }
  return out + text.substr(copied);
}

}  // namespace

std::string with_absolute_folders(const std::string& text, const std::vector<ScenarioSource>& sources) {
  std::vector<json_text::Document> documents;  // only a scenario with machines needs them
  return with_folders(text, [&](json_text::Value group) {
    while (documents.size() < sources.size())
      documents.push_back(std::get<json_text::Document>(json_text::parse(sources[documents.size()].text)));
    const auto here = group.find("here");
    std::string file = sources.front().file;
    for (std::size_t i = 0; i < sources.size(); ++i) {
      const json_text::Found found = json_text::resolve(documents[i], group.pointer());
      if (!found.value.is(JsonType::Object)) break;  // this file has removed what its bases have
      if (!found.exact) continue;
      file = sources[i].file;
      if (here && found.value.find("here")) break;
    }
    return folder_named_in(file, here ? here->string() : ".");
  });
}

std::string with_folders_relative_to(const std::string& text, const std::string& file) {
  return with_folders(text, [&](json_text::Value group) -> std::optional<std::string> {
    const auto written = group.find("here");
    if (!written) return std::nullopt;
    const std::filesystem::path here = written->string();
    const std::filesystem::path base = folder_named_in(file, ".");
    const auto end_of_common = std::mismatch(here.begin(), here.end(), base.begin(), base.end()).first;
    std::string relative = here.lexically_relative(base).string();
    if (std::distance(here.begin(), end_of_common) < 2 || folder_named_in(file, relative) != here) return std::nullopt;
    return relative;
  });
}

}  // namespace faultline
