#include "machines/workloads/http_format.hpp"

#include <algorithm>
#include <optional>
#include <span>

#include "machines/workloads/http_response.hpp"
#include "machines/workloads/wire_values.hpp"
#include "nodes/foreign_json.hpp"
#include "sim/scenario/file/template_reader.hpp"

namespace faultline::workloads {
namespace {

using json_text::JsonType;

std::string filled_json_template(const std::string& json, const request_text::Values& values) {
  return request_text::fill_json(request_text::document_of(json).value().root(), values);
}

bool has_http_header(const HttpTemplate& request, std::string_view in_lower_case) {
  const auto is_same = [](char a, char b) { return (a >= 'A' && a <= 'Z' ? a - 'A' + 'a' : a) == b; };
  return std::ranges::any_of(
      request.headers, [&](const auto& header) { return std::ranges::equal(header.first, in_lower_case, is_same); });
}

/// Missing if a member or an item on the way is absent or null. Nothing if the answer has another shape.
std::optional<StoredValue> follow_result_pointer(json_text::Value v, std::span<const std::string> keys) {
  if (keys.empty() || v.is(JsonType::Null)) return stored_value_of_json(v);
  const std::string& key = keys.front();
  if (key != "*" && v.is(JsonType::Object)) {
    const auto member = v.find(key);
    return member ? follow_result_pointer(*member, keys.subspan(1)) : StoredValue{};
  }
  if (!v.is(JsonType::Array) || (key != "*" && !request_text::is_whole_number(key))) return {};
  StoredValue out{key == "*" ? StoredValue::Kind::List : StoredValue::Kind::Missing};
  std::size_t index = 0;
  for (const json_text::Value item : v.children()) {
    if (key == std::to_string(index++)) return follow_result_pointer(item, keys.subspan(1));
    if (key != "*") continue;
    auto value = follow_result_pointer(item, keys.subspan(1));
    if (!value) return {};
    out.items.push_back(std::move(*value));
  }
  return out;
}

/// Returns false if a text is not base64.
bool decode_stored_value(StoredValue& value) {
  auto bytes = request_text::from_base64(value.text);
  if (!bytes) return false;
  value.text = std::move(*bytes);
  return std::all_of(value.items.begin(), value.items.end(), decode_stored_value);
}

/// Servers say that there is no error with null, false, 0, the empty text, or an empty list or object.
bool says_no_error(json_text::Value v) {
  if (v.is(JsonType::Array) || v.is(JsonType::Object)) return v.size() == 0;
  if (v.is(JsonType::String)) return v.reads("") || v.reads("false");
  return v.is(JsonType::Null) || v.text() == "false" || v.text() == "0";
}

/// A value of another shape on the way counts as an error, such as {"error": "no leader"} for "/error/message".
bool has_error_at(json_text::Value v, std::span<const std::string> keys) {
  if (says_no_error(v)) return false;
  if (keys.empty()) return true;
  const std::string& key = keys.front();
  if (v.is(JsonType::Object)) {
    const auto member = v.find(key);
    return member && has_error_at(*member, keys.subspan(1));
  }
  if (!v.is(JsonType::Array) || !request_text::is_whole_number(key)) return true;
  std::size_t index = 0;
  for (const json_text::Value item : v.children())
    if (key == std::to_string(index++)) return has_error_at(item, keys.subspan(1));
  return false;
}

/// An answer that is no object may be the result itself, such as 3 or [1, 2].
bool reports_error(json_text::Value root, const HttpTemplate& t) {
  if (!t.error) return false;
  const std::vector<std::string> keys = json_text::split_pointer(*t.error);
  const bool is_for_list = !keys.empty() && request_text::is_whole_number(keys.front());
  const bool fits = keys.empty() || root.is(JsonType::Object) || (is_for_list && root.is(JsonType::Array));
  return (fits || (!t.result && !t.is_result_text)) && has_error_at(root, keys);
}

bool has_stored_text(const StoredValue& value) {
  return value.kind == StoredValue::Kind::Text || std::ranges::any_of(value.items, has_stored_text);
}

WireAnswer with_lack_of_value(WireAnswer answer, const std::string& shown) {
  answer.answer_without_value = unknown_answer(shown).error;
  return answer;
}

/// 302 and 303 may follow a request that has taken effect (RFC 9110, section 15.4), so only a read is repeated then.
std::optional<WireFollowUp> http_redirect(WireOperation operation, const HttpResponse& response, bool is_plain_read) {
  constexpr std::string_view scheme = "http:";
  const std::uint32_t status = response.status;
  const std::string* const location = response.find_header("Location");
  const bool may_repeat =
      status == 301 || status == 307 || status == 308 || (is_plain_read && (status == 302 || status == 303));
  if (!may_repeat || !location) return {};
  std::string url = location->substr(0, location->find('#'));
  if (url.starts_with(scheme)) url.erase(0, scheme.size());
  if (!url.starts_with('/')) return {};
  const std::size_t path = url.starts_with("//") ? std::min(url.find_first_of("/?", 2), url.size()) : 0;
  operation.redirected_path = (url[path] == '/' ? "" : "/") + url.substr(path);
  if (path == 0) return WireFollowUp{std::move(operation)};
  const std::string authority = url.substr(2, path - 2);
  return follow_up_at(std::move(operation), authority.find(':') == authority.npos ? authority + ":80" : authority);
}

/// The JSON text at a source of HttpTemplate::from_read.
std::optional<std::string> value_in_response(const HttpResponse& response, const std::string& source) {
  if (!source.starts_with('/')) {
    const std::string* const header = response.find_header(source);
    return header ? std::optional(nodes::readable_json(json_text::quote(*header))) : std::nullopt;
  }
  const std::string json = nodes::readable_json(response.body);
  const auto document = request_text::document_of(json);
  if (!document) return {};
  const json_text::Found found = json_text::resolve(*document, source);
  return found.exact ? std::optional(json_text::compact(found.value)) : std::nullopt;
}

class HttpFormat final : public WireFormat {
 public:
  HttpFormat(MachineWorkload::Kind kind, HttpTemplates templates) : kind_(kind), templates_(std::move(templates)) {}

  std::string request(const WireOperation& operation, std::string_view host) const override {
    constexpr std::string_view kept_in_path = "-._~!$&'()*+,;=:@/?%[]";
    constexpr std::string_view kept_in_header = " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";
    const HttpTemplate& t = templates_.at(current_step(operation).function);
    const request_text::Values values = placeholders(t, operation);
    const auto filled = [&](const std::string& text, std::string_view kept) {
      return request_text::percent_encoded(request_text::fill(text, values), kept);
    };
    std::string body;
    if (t.text) body = request_text::fill(*t.text, values);
    else if (!t.body.empty()) body = filled_json_template(t.body, values);

    const std::string path =
        operation.redirected_path.empty() ? request_text::fill(t.path, values) : operation.redirected_path;
    std::string head = t.method + ' ' + request_text::percent_encoded(path, kept_in_path) + " HTTP/1.1\r\n";
    if (!has_http_header(t, "host")) head += "Host: " + std::string(host) + "\r\n";
    // Without this header, the server may choose any coding (RFC 9110, section 12.5.3).
    if (!has_http_header(t, "accept-encoding")) head += "Accept-Encoding: identity\r\n";
    if (!t.body.empty() && !has_http_header(t, "content-type")) head += "Content-Type: application/json\r\n";
    for (const auto& [name, value] : t.headers) head += name + ": " + filled(value, kept_in_header) + "\r\n";
    if (!body.empty() || t.method != "GET") head += "Content-Length: " + std::to_string(body.size()) + "\r\n";
    return head + "\r\n" + body;
  }

  WireAnswer read_answer(const WireOperation& operation, std::string_view received, bool is_closed) const override {
    const HttpResponse response = parse_http_response(received, is_closed);
    if (response.state == HttpResponse::State::Incomplete) return partial_answer(received, is_closed);
    if (response.state == HttpResponse::State::TooLong) return too_long_answer();
    if (response.state == HttpResponse::State::Undecodable)
      return unknown_answer("cannot decompress the response: " + response.body);
    if (response.state == HttpResponse::State::Malformed) {
      WireAnswer answer = unknown_answer("the answer is not HTTP/1.1: " + response.body);
      answer.wants_other_server = true;
      return answer;
    }
    const WireOperation step = current_step(operation);
    const HttpTemplate& t = templates_.at(step.function);
    WireAnswer answer = answer_of_response(t, step, response);
    if (answer.kind == WireAnswer::Kind::Unknown)
      answer.follow_up = http_redirect(operation, response, t.method == "GET" && !is_writing_operation(step));
    if (step.function != operation.function) answer = after_preceding_read(operation, std::move(answer), response);
    const std::uint32_t status = response.status;
    const bool is_not_serving = status / 100 == 3 || status == 421 || status == 429 || status >= 500;
    answer.wants_other_server = answer.kind != WireAnswer::Kind::Ok && is_not_serving;
    answer.is_refusal = status / 100 == 3 || status == 421 || status == 429 || status == 503;
    answer.is_reusable = response.is_reusable && !answer.wants_other_server;
    return answer;
  }

 private:
  /// The operation itself, or the read that must precede it.
  WireOperation current_step(const WireOperation& operation) const {
    const bool needs_read = operation.from_read.size() < templates_.at(operation.function).from_read.size();
    return needs_read ? WireOperation{request_text::reading_function(kind_), operation.key} : operation;
  }

  /// Written values are unique, so a version that has changed since this read also means another value than {old}.
  WireAnswer after_preceding_read(WireOperation cas, WireAnswer read, const HttpResponse& response) const {
    if (read.kind != WireAnswer::Kind::Ok) return read;
    if (read.result != placeholders_of_operation(kind_, cas).at("old")) return answer_with_value(kind_, cas, {});
    cas.redirected_path.clear();
    for (const auto& [name, source] : templates_.at(cas.function).from_read) {
      const auto value = value_in_response(response, source);
      if (!value) return failed_answer("the response to the read has no " + source + R"(, which "from_read" names)");
      cas.from_read[name] = *value;
    }
    return {
        .kind = WireAnswer::Kind::Unknown, .error = "too many redirects", .follow_up = WireFollowUp{std::move(cas)}};
  }

  request_text::Values placeholders(const HttpTemplate& t, const WireOperation& operation) const {
    if (operation.function != "txn") return placeholders_of_operation(kind_, operation);
    std::string steps;
    for (const TransactionStep& step : steps_of_transaction(operation)) {
      if (!steps.empty()) steps += ',';
      steps += filled_json_template(step.is_append ? t.append_step : t.read_step, step.values);
    }
    return {{"steps", '[' + steps + ']'}, {"id", json_text::quote(operation.id)}};
  }

  WireAnswer answer_of_response(const HttpTemplate& t, const WireOperation& operation,
                                const HttpResponse& response) const {
    const std::string json = nodes::readable_json(response.body);
    const auto document = request_text::document_of(json);
    const bool is_error = response.status >= 300 || (document && reports_error(document->root(), t));
    // A value may contain any text, so texts count only in errors.
    const auto matches = [&](const HttpAnswerPattern& pattern) {
      return std::ranges::contains(pattern.statuses, response.status) ||
             (is_error && has_one_of_texts(response.body, pattern.texts));
    };
    const std::string shown = "HTTP " + std::to_string(response.status) + " " + response.body.substr(0, 400);
    if (matches(t.missing) || matches(t.mismatch)) {
      WireAnswer answer = answer_with_value(kind_, operation, {});
      return matches(t.mismatch) ? answer : with_lack_of_value(std::move(answer), shown);
    }
    if (matches(t.failed)) return failed_answer(shown);
    if (is_error) return unknown_answer(shown);

    const bool has_result = needs_stored_value(kind_, operation) && (t.result || t.is_result_text);
    const bool may_lack_json = t.is_result_text || (!has_result && (!t.error || response.status == 204));
    if (!document && !may_lack_json) return unknown_answer("the answer is not JSON: " + shown);
    if (!has_result) {
      const bool is_cas = operation.function == "cas";
      return answer_with_value(kind_, operation, is_cas ? StoredValue{StoredValue::Kind::Text, "true"} : StoredValue{});
    }
    if (!response.has_length && (t.is_result_text || document->root().is(JsonType::Number)))
      return unknown_answer("the answer has no Content-Length, so its value may be cut: " + shown);
    auto value = t.is_result_text ? value_of_whole_body(response.body)
                                  : follow_result_pointer(document->root(), json_text::split_pointer(*t.result));
    if (!value) return unknown_answer("the answer does not have the shape of " + t.result.value_or("") + ": " + shown);
    if (t.is_base64 && !decode_result(operation, *value)) return unknown_answer("the result is not base64: " + shown);
    WireAnswer answer = answer_with_value(kind_, operation, *value);
    if (answer.kind != WireAnswer::Kind::Ok) return unknown_answer(answer.error + ": " + shown);
    return has_stored_text(*value) ? answer : with_lack_of_value(std::move(answer), shown);
  }

  static StoredValue value_of_whole_body(std::string_view body) {
    if (body.ends_with('\n')) body.remove_suffix(body.ends_with("\r\n") ? 2 : 1);
    return {StoredValue::Kind::Text, std::string(body)};
  }

  /// What a server answers to the append in a transaction is no value, so it is not decoded.
  static bool decode_result(const WireOperation& operation, StoredValue& value) {
    if (operation.function == "txn") {
      const std::vector<TransactionStep> steps = steps_of_transaction(operation);
      for (std::size_t i = 0; steps.size() == value.items.size() && i < steps.size(); ++i)
        if (steps[i].is_append) value.items[i] = {};
    }
    return decode_stored_value(value);
  }

  MachineWorkload::Kind kind_;
  HttpTemplates templates_;
};

}  // namespace

std::shared_ptr<const WireFormat> make_http_format(MachineWorkload::Kind kind, HttpTemplates templates) {
  return std::make_shared<HttpFormat>(kind, std::move(templates));
}

}  // namespace faultline::workloads
