// The targets for model files, and for scenarios that extend another one.
#include <nlohmann/json.hpp>

#include "run/campaign/model_file.hpp"
#include "run/load/extend.hpp"
#include "sim/core/text_file.hpp"
#include "sim/scenario/json_text.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

// ---- model files --------------------------------------------------------------------------------

std::string meaning_of_model(const CustomModel& model) {
  return std::to_string(model.crashes) + (model.restarts ? " restarts" : "") + (model.late ? " late" : "") +
         (model.lost ? " lost" : "");
}

Meaning read_model(std::string_view bytes) {
  const std::string file = file_with(bytes);
  std::vector<Problem> warnings;
  auto read = read_model_file(file, warnings);
  if (const auto* model = std::get_if<CustomModel>(&read)) return meaning_of_model(*model);
  auto& problems = std::get<std::vector<Problem>>(read);
  for (Problem& problem : problems)
    if (problem.file == file) problem.file = input_name;
  const auto decoded = decode_text(bytes);
  if (const auto* text = std::get_if<std::string>(&decoded)) expect_located(*text, problems);
  return {};
}

Sample sample_model(Draws& draws) {
  CustomModel model;
  model.crashes = static_cast<std::uint32_t>(draws.below(100'000));
  std::string text = one_of(draws, {"{", R"({"version": 1,)", "// a note\n{"});
  text += "\n  \"crashes\": " + std::to_string(model.crashes);
  for (const auto& [key, value] :
       {std::pair("restarts", &model.restarts), {"late", &model.late}, {"lost", &model.lost}}) {
    if (draws.below(3) == 0) continue;
    *value = draws.below(2) == 0;
    text += std::string(",\n  \"") + key + "\": " + (*value ? "true" : "false");
  }
  text += one_of(draws, {"\n}\n", ",\n}", " /* a note about this model */ }"});
  return {saved_by_editor(draws, text), meaning_of_model(model)};
}

// ---- extends ------------------------------------------------------------------------------------

/// The input is a base, a form feed and a patch. The meaning has sorted keys.
Meaning read_patch(std::string_view bytes) {
  const std::size_t border = bytes.find('\f');
  if (border == std::string_view::npos) return {};
  std::vector<ScenarioSource> sources;
  for (const std::string_view part : {bytes.substr(border + 1), bytes.substr(0, border)}) {
    const auto parsed = json_text::parse(part);
    const auto* document = std::get_if<json_text::Document>(&parsed);
    if (!document || !document->root().is(json_text::JsonType::Object)) return {};  // as sources_of() does
    sources.push_back({input_name, std::string(part)});
  }
  const std::string text = merged(sources);
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (!document) return {};  // a shorthand may have made it too deep
  expect(!document->root().find("extends"), "a merged scenario extends another one");
  const std::vector<ScenarioSource> twice{sources[0], {input_name, text}};
  const auto sorted = [](const std::string& json) { return nlohmann::json::parse(json, nullptr, false).dump(); };
  expect(sorted(merged(twice)) == sorted(text), "a patch changes its own result");
  for (const json_text::Value member : document->root().children()) {
    const Problem problem = at_source(sources, {input_name, 0, 0, member.pointer(), "found it"});
    expect(problem.line > 0, "a merged value is in no file");
  }
  return sorted(text);
}

/// Only a patch has null, which removes a key.
nlohmann::json random_layer(Draws& draws, int depth, bool is_patch) {
  nlohmann::json object = nlohmann::json::object();
  for (const char* key : {"a", "b", "c/~", "d"}) {
    const auto kind = draws.below(6);
    if (kind == 0) object[key] = draws.below(1000);
    else if (kind == 1) object[key] = random_line(draws, 12);
    else if (kind == 2) object[key] = nlohmann::json::array({draws.below(9), nullptr});
    else if (kind == 3 && is_patch) object[key] = nullptr;
    else if (kind == 4 && depth > 0) object[key] = random_layer(draws, depth - 1, is_patch);
  }
  return object;
}

/// Another implementation of RFC 7396 gives the meaning.
Sample sample_patch(Draws& draws) {
  const nlohmann::json base = random_layer(draws, 3, false);
  nlohmann::json patch = random_layer(draws, 3, true), both = base;
  both.merge_patch(patch);
  patch["extends"] = "base.json";
  return {base.dump() + '\f' + patch.dump(), both.dump()};
}

}  // namespace

Target model_target() { return {"model", read_model, sample_model, nullptr, 1000}; }
Target patch_target() { return {"extends", read_patch, sample_patch}; }

}  // namespace faultline::fuzz
