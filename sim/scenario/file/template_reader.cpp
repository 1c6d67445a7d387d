#include "sim/scenario/file/template_reader.hpp"

#include <algorithm>
#include <stdexcept>

#include "sim/core/words.hpp"

namespace faultline::request_text {
namespace {

bool has_several_keys(const MachineWorkload& workload) {
  if (!only_key(workload.kind).empty()) return false;
  if (workload.kind == MachineWorkload::Kind::ListAppend) return true;
  if (!workload.requests) return workload.keys > 1;
  const auto& all = *workload.requests;
  return std::any_of(all.begin(), all.end(), [&](const auto& request) { return request.key != all.front().key; });
}

}  // namespace

std::string reading_function(MachineWorkload::Kind kind) {
  using Kind = MachineWorkload::Kind;
  if (kind == Kind::KeyValue) return "get";
  if (kind == Kind::Queue) return "dequeue";
  if (kind == Kind::Log) return "poll";
  if (kind == Kind::Lock) return "acquire";
  return kind == Kind::ListAppend ? "txn" : "read";
}

std::string_view only_key(MachineWorkload::Kind kind) {
  using Kind = MachineWorkload::Kind;
  if (kind == Kind::Set) return "set";
  if (kind == Kind::Counter) return "counter";
  return kind == Kind::Queue ? "queue" : "";
}

TemplateReader::TemplateReader(const MachineWorkload& workload, std::vector<TemplateProblem>& problems)
    : workload_(workload),
      problems_(problems) {}

std::optional<json_text::Document> TemplateReader::parse(std::string_view json) {
  auto parsed = json_text::parse(json);
  if (auto* document = std::get_if<json_text::Document>(&parsed)) return std::move(*document);
  for (const auto& trouble : std::get<1>(parsed)) problems_.push_back({trouble.pointer, trouble.message});
  return {};
}

void TemplateReader::problem(Value at, std::string message) {
  constexpr std::size_t most = 100;  // because a pointer costs time in a large text
  if (problems_.size() < most) problems_.push_back({at.pointer(), std::move(message)});
}

void TemplateReader::wrong(Value at, std::string_view expected) {
  problem(at, "found " + json_text::shorten(json_text::one_line(at), 40) + ", where " + std::string(expected) +
                  " is expected");
}

bool TemplateReader::is_object_with(Value v, std::string_view expected, const std::vector<std::string>& keys) {
  if (!v.is(json_text::JsonType::Object)) {
    wrong(v, expected);
    return false;
  }
  for (const Value member : v.children()) {
    const std::string name = member.name();
    if (std::find(keys.begin(), keys.end(), name) != keys.end()) continue;
    problem(member, "found the key " + json_text::shorten(json_text::quote(name), 40) + ", where " +
                        enumerate(keys, "or") + " is expected" + did_you_mean(name, keys));
  }
  return true;
}

std::string TemplateReader::text(Value v, std::string_view expected) {
  std::string result = v.is(json_text::JsonType::String) ? v.string() : "";
  if (result.empty()) wrong(v, expected);
  return result;
}

std::vector<json_text::Value> TemplateReader::one_or_more(Value v) {
  if (!v.is(json_text::JsonType::Array)) return {v};
  std::vector<Value> items;
  for (const Value item : v.children()) items.push_back(item);
  return items;
}

void TemplateReader::allow_placeholders(const std::vector<std::string>& names) {
  allowed_.clear();
  used_.clear();
  problems_before_ = problems_.size();
  for (const std::string& name : names) allowed_[name] = "0";
  if (!names.empty()) allowed_["id"] = "0";
}

void TemplateReader::check_text(Value at, std::string_view text) {
  try {
    fill(text, allowed_, &used_);
  } catch (const std::invalid_argument& e) {
    problem(at, e.what());
  }
}

void TemplateReader::check_json(Value v) {
  if (v.is(json_text::JsonType::String)) return check_text(v, v.string());
  const bool is_object = v.is(json_text::JsonType::Object);
  if (!is_object && !v.is(json_text::JsonType::Array)) return;
  for (const Value child : v.children()) {
    if (is_object) check_text(child, child.name());
    check_json(child);
  }
}

void TemplateReader::require_placeholders(Value at) {
  if (problems_.size() > problems_before_) return;
  for (const auto& entry : allowed_) {
    const std::string& name = entry.first;
    if (used_.contains(name) || name == "id" || (name == "key" && !has_several_keys(workload_))) continue;
    const bool may_have_one_key = name == "key" && workload_.kind != MachineWorkload::Kind::ListAppend;
    problem(at, "this request does not send the server {" + name + "}" +
                    (may_have_one_key ? "; for a server with one value, set \"keys\" to 1" : ""));
  }
}

void TemplateReader::require_functions(Value at, const std::set<std::string>& present) {
  const std::string reading = reading_function(workload_.kind);
  if (!present.contains(reading))
    problem(at, "the function \"" + reading + "\" is missing, so nothing could be checked");
  std::vector<std::string> writing = functions_of_workload(workload_.kind);
  std::erase(writing, reading);
  std::erase(writing, "cas");  // it needs a value that another function has written
  const auto is_present = [&](const std::string& name) { return present.contains(name); };
  if (!writing.empty() && std::none_of(writing.begin(), writing.end(), is_present))
    problem(at, "a function that writes is missing: " + enumerate(writing, "or"));
}

std::vector<std::string> TemplateReader::placeholders_of(std::string_view function) const {
  if (function == "txn") return {"steps"};
  if (function == "cas") return {"key", "old", "new"};
  if (function == reading_function(workload_.kind)) return {"key"};
  return {"key", "value"};
}

}  // namespace faultline::request_text
