#include "sim/scenario/file/request_templates.hpp"

#include <algorithm>

#include "sim/scenario/file/template_reader.hpp"

namespace faultline {
namespace {

bool is_whole_json_number(json_text::Value v) {
  return v.is(json_text::JsonType::Number) && request_text::is_whole_number(v.text());
}

bool is_json_text_with_content(json_text::Value v) { return v.is(json_text::JsonType::String) && !v.string().empty(); }

bool comes_back_from_server(MachineWorkload::Kind kind, json_text::Value v) {
  if (kind == MachineWorkload::Kind::KeyValue) return is_json_text_with_content(v);
  if (is_whole_json_number(v)) return true;
  if (kind == MachineWorkload::Kind::Counter || kind == MachineWorkload::Kind::Log) return false;
  return is_json_text_with_content(v) && !request_text::is_whole_number(v.string());
}

std::string values_that_come_back(MachineWorkload::Kind kind) {
  if (kind == MachineWorkload::Kind::KeyValue) return "a non-empty string";
  if (kind == MachineWorkload::Kind::Counter || kind == MachineWorkload::Kind::Log) return "an integer";
  return "an integer, or a string that is neither empty nor a number";
}

bool is_step_for_server(json_text::Value step) {
  const auto parts = request_text::TemplateReader::one_or_more(step);
  if (parts.size() != 3 || !parts[0].is(json_text::JsonType::String)) return false;
  if (!is_whole_json_number(parts[1]) && !is_json_text_with_content(parts[1])) return false;
  if (parts[0].reads("r")) return parts[2].is(json_text::JsonType::Null);
  return parts[0].reads("append") && comes_back_from_server(MachineWorkload::Kind::ListAppend, parts[2]);
}

}  // namespace

std::vector<std::string> functions_of_workload(MachineWorkload::Kind kind) {
  switch (kind) {
    case MachineWorkload::Kind::Register:
      return {"read", "write", "cas"};
    case MachineWorkload::Kind::KeyValue:
      return {"get", "put", "append", "cas"};
    case MachineWorkload::Kind::Set:
    case MachineWorkload::Kind::Counter:
      return {"add", "read"};
    case MachineWorkload::Kind::Queue:
      return {"enqueue", "dequeue"};
    case MachineWorkload::Kind::ListAppend:
      return {"txn"};
    case MachineWorkload::Kind::Log:
      return {"send", "poll"};
    case MachineWorkload::Kind::Bank:
      return {"transfer", "read"};
    case MachineWorkload::Kind::Lock:
      return {"acquire", "release"};
  }
  return {};
}

bool takes_argument(std::string_view function) {
  constexpr std::string_view without[] = {"read", "get", "dequeue", "acquire", "release"};
  return !std::ranges::contains(without, function);
}

std::vector<std::string> functions_with_template(const MachineWorkload& workload) {
  std::vector<TemplateProblem> problems;
  std::vector<std::string> functions = functions_of_workload(workload.kind);
  if (uses_adapter(workload)) return functions;
  const auto keep_those_of = [&](const auto& templates) {
    std::erase_if(functions, [&](const std::string& name) { return !templates.contains(name); });
  };
  if (workload.http.empty()) keep_those_of(read_resp_templates(workload, problems).functions);
  else keep_those_of(read_http_templates(workload, problems));
  return functions;
}

std::vector<TemplateProblem> check_request_templates(const MachineWorkload& workload) {
  std::vector<TemplateProblem> problems;
  if (workload.http.empty()) read_resp_templates(workload, problems);
  else read_http_templates(workload, problems);
  return problems;
}

std::string check_request_value(MachineWorkload::Kind kind, std::string_view function, std::string_view value) {
  const auto document = request_text::document_of(value);
  const auto refusal = [&](const std::string& expected) {
    const std::string found = value.empty() ? "no value" : json_text::shorten(value, 40);
    return "found " + found + ", where " + std::string(function) + " takes " + expected;
  };
  const bool is_list = document && document->root().is(json_text::JsonType::Array);
  const auto items =
      is_list ? request_text::TemplateReader::one_or_more(document->root()) : std::vector<json_text::Value>{};
  if (function == "txn") {
    if (!items.empty() && std::all_of(items.begin(), items.end(), is_step_for_server)) return {};
    return refusal(R"(a list of steps such as [["append", "k0", 3], ["r", "k0", null]])");
  }
  if (function == "cas") {
    if (items.size() == 2 && comes_back_from_server(kind, items[0]) && comes_back_from_server(kind, items[1]))
      return {};
    return refusal("a list of the old and the new value; each is " + values_that_come_back(kind));
  }
  if (function == "transfer") {
    const auto is_account = [](json_text::Value v) { return request_text::stored_text(v).starts_with('k'); };
    const bool has_accounts = items.size() == 3 && is_account(items[0]) && is_account(items[1]);
    const auto amount = has_accounts && is_whole_json_number(items[2]) ? std::stoll(std::string(items[2].text())) : -1;
    if (amount >= 0 && amount <= INT32_MAX) return {};
    return refusal(R"(two accounts and an amount below 2^31, such as ["k0", "k1", 5])");
  }
  if (!takes_argument(function)) return value.empty() || value == "null" ? "" : refusal("no value");
  return document && comes_back_from_server(kind, document->root()) ? "" : refusal(values_that_come_back(kind));
}

}  // namespace faultline
