// Reads the key "http" of a workload.
#include <algorithm>

#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/file/template_reader.hpp"

namespace faultline {
namespace {

std::string http_name_in_capitals(std::string name) {
  for (char& c : name)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  return name;
}

class HttpTemplateReader : request_text::TemplateReader {
 public:
  HttpTemplateReader(const MachineWorkload& workload, std::vector<TemplateProblem>& problems)
      : TemplateReader(workload, problems),
        kind_(workload.kind) {}

  HttpTemplates read(std::string_view json) {
    const auto document = parse(json);
    if (!document) return {};
    const Value root = document->root();
    const std::vector<std::string> functions = functions_of_workload(kind_);
    std::vector<std::string> keys = functions;
    keys.insert(keys.end(), {"headers", "failed", "error"});
    if (!is_object_with(root, "an object with a request for each function", keys)) return {};

    HttpTemplate common;
    allow_placeholders({});
    common_keys(root, common);
    HttpTemplates out;
    std::set<std::string> present;
    for (const std::string& name : functions) {
      const auto v = root.find(name);
      if (!v || v->text() == "false") continue;
      out[name] = function(*v, name, common);
      present.insert(name);
    }
    require_functions(root, present);
    return out;
  }

 private:
  HttpTemplate function(Value v, const std::string& name, HttpTemplate out) {
    const bool has_result = name == "cas" || name == request_text::reading_function(kind_);
    std::vector<std::string> keys = methods_;
    keys.insert(keys.end(), {"body", "text", "headers", "failed", "error"});
    if (has_result) keys.emplace_back("result");
    if (has_result && name != "cas") keys.emplace_back("decode");
    if (has_result && name != "txn") keys.emplace_back("missing");
    if (name == "cas") keys.insert(keys.end(), {"mismatch", "from_read"});
    if (name == "txn") keys.insert(keys.end(), {"append", "read"});
    if (!is_object_with(v, R"(a request such as {"get": "/keys/{url key}", "result": "/value"})", keys)) return out;

    std::vector<std::string> placeholders = placeholders_of(name);
    if (const auto sources = v.find("from_read"); sources && name == "cas") from_read(*sources, placeholders, out);
    allow_placeholders(placeholders);
    if (!out.from_read.empty()) check_text(v, "{old}");  // the client compares it with the result of the read
    method_and_path(v, out);
    body(v, out);
    common_keys(v, out);
    require_placeholders(v);
    if (has_result) result(v, name, out);
    if (name == "txn") {
      out.append_step = step(v.find("append"), {"key", "value"}, R"(["append", "{json key}", "{json value}"])");
      out.read_step = step(v.find("read"), {"key"}, R"(["r", "{json key}", null])");
    }
    return out;
  }

  void from_read(Value v, std::vector<std::string>& placeholders, HttpTemplate& out) {
    if (!v.is(json_text::JsonType::Object)) return wrong(v, R"(a map such as {"version": "/version"})");
    for (const Value source : v.children()) {
      const std::string name = source.name();
      const bool is_word = !name.empty() && std::ranges::all_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
      if (!is_word || std::ranges::contains(placeholders, name))
        problem(source, "a placeholder needs a name of lowercase letters, other than key, old and new");
      placeholders.push_back(name);
      out.from_read[name] = text(source, R"(a JSON pointer such as "/version", or a header name such as "ETag",)");
    }
  }

  void method_and_path(Value v, HttpTemplate& out) {
    for (const std::string& method : methods_) {
      const auto path = v.find(method);
      if (!path) continue;
      if (!out.method.empty()) problem(*path, "found a second method, where a request has one");
      out.method = http_name_in_capitals(method);
      out.path = path->is(json_text::JsonType::String) ? path->string() : "";
      if (!out.path.starts_with('/')) wrong(*path, "a path that begins with \"/\"");
      check_text(*path, out.path);
    }
    if (out.method.empty()) problem(v, R"(a method with its path is missing, such as "post": "/v3/kv/put")");
  }

  void body(Value v, HttpTemplate& out) {
    if (const auto json = v.find("body")) {
      out.body = json_text::compact(*json);
      check_json(*json);
    }
    if (const auto raw = v.find("text")) {
      if (!out.body.empty()) problem(*raw, R"(found "text" beside "body", where a request has one of them)");
      out.text = text(*raw, "a string such as \"value={url value}\"");
      check_text(*raw, *out.text);
    }
  }

  /// Reads the keys that may also stand beside the functions.
  void common_keys(Value v, HttpTemplate& out) {
    if (const auto all = v.find("headers")) headers(*all, out);
    if (const auto failed = v.find("failed")) pattern(*failed, 300, out.failed);
    if (const auto error = v.find("error")) out.error = pointer(*error, 0, "a JSON pointer such as \"/error\"");
  }

  void headers(Value v, HttpTemplate& out) {
    if (!v.is(json_text::JsonType::Object)) return wrong(v, "a map from names to strings");
    for (const Value header : v.children()) {
      const std::string name = header.name(), capitals = http_name_in_capitals(name);
      if (name.empty() || request_text::percent_encoded(name) != name)
        problem(header, "a header name may contain only letters, digits and the characters - . _ ~");
      if (capitals == "CONTENT-LENGTH" || capitals == "TRANSFER-ENCODING")
        problem(header, "this header cannot be set, because the workload sends Content-Length");
      const std::string value = text(header, "a string");
      if (value.find_first_of("\r\n") != std::string::npos) wrong(header, "a single-line string");
      check_text(header, value);
      std::erase_if(out.headers, [&](const auto& other) { return http_name_in_capitals(other.first) == capitals; });
      out.headers[name] = value;
    }
  }

  void pattern(Value v, std::int64_t lowest, HttpAnswerPattern& out) {
    const std::string expected = "a status from " + std::to_string(lowest) + " to 599, or an error string,";
    for (const Value item : one_or_more(v)) {
      if (!item.is(json_text::JsonType::Number)) {
        out.texts.push_back(text(item, expected));
        continue;
      }
      const std::string digits = request_text::stored_text(item);
      const std::int64_t status = request_text::is_whole_number(digits) ? std::stoll(digits) : 0;
      if (status < lowest || status > 599) wrong(item, expected);
      else out.statuses.push_back(static_cast<std::uint32_t>(status));
    }
  }

  std::string pointer(Value v, std::ptrdiff_t most_stars, std::string_view expected) {
    std::string path = v.is(json_text::JsonType::String) ? v.string() : "?";
    if (!path.empty() && path.front() != '/') {
      wrong(v, expected);
      return {};
    }
    const std::vector<std::string> keys = json_text::split_pointer(path);
    if (std::count(keys.begin(), keys.end(), "*") > most_stars)
      wrong(v, most_stars == 0 ? "a pointer to one value, without \"*\"," : "a pointer with fewer \"*\"");
    return path;
  }

  void result(Value v, const std::string& name, HttpTemplate& out) {
    const std::ptrdiff_t depth_of_lists = name == "txn" ? 2 : kind_ == MachineWorkload::Kind::Set ? 1 : 0;
    const auto place = v.find("result");
    if (const auto missing = v.find("missing")) pattern(*missing, 201, out.missing);
    if (const auto mismatch = v.find("mismatch")) pattern(*mismatch, 201, out.mismatch);
    if (place && depth_of_lists == 0 && place->text() == "\"text\"") {
      out.is_result_text = true;
    } else if (place) {
      out.result = pointer(*place, depth_of_lists,
                           depth_of_lists == 0 ? R"(a JSON pointer such as "/kvs/0/value", or "text",)"
                                               : R"(a JSON pointer such as "/kvs/*/value")");
    } else if (name != "cas") {
      problem(v, R"("result" is missing: a JSON pointer to the value in the response, such as "/value")");
    } else if (out.mismatch.statuses.empty() && out.mismatch.texts.empty()) {
      problem(v, R"("result" or "mismatch" is missing, which shows whether the old value matched)");
    }
    if (const auto decode = v.find("decode")) {
      out.is_base64 = true;
      if (decode->text() != "\"base64\"") wrong(*decode, "\"base64\"");
    }
  }

  std::string step(const std::optional<Value>& v, const std::vector<std::string>& placeholders, const char* usual) {
    if (!v) return usual;
    allow_placeholders(placeholders);
    check_json(*v);
    require_placeholders(*v);
    return json_text::compact(*v);
  }

  MachineWorkload::Kind kind_;
  std::vector<std::string> methods_ = {"get", "post", "put", "patch", "delete"};
};

}  // namespace

HttpTemplates read_http_templates(const MachineWorkload& workload, std::vector<TemplateProblem>& problems) {
  return HttpTemplateReader(workload, problems).read(workload.http);
}

}  // namespace faultline
