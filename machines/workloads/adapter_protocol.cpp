#include "machines/workloads/adapter_protocol.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <stdexcept>

#include "machines/workloads/wire_values.hpp"
#include "nodes/foreign_json.hpp"
#include "nodes/last_words.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/file/template_reader.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline::workloads {
namespace adapter_protocol {
namespace {

using json_text::JsonType;
using json_text::Value;
using Kind = MachineWorkload::Kind;

void expect(bool holds, const std::string& expected) {
  if (!holds) throw std::invalid_argument(expected);
}

/// The string in a field of an object, or else the empty string.
std::string field_of(Value object, std::string_view name) {
  const auto field = object.is(JsonType::Object) ? object.find(name) : std::nullopt;
  return field ? request_text::stored_text(*field) : "";
}

bool is_offset(const StoredValue& value) {
  if (!request_text::is_whole_number(value.text)) return false;
  const std::int64_t offset = std::stoll(value.text);
  return offset >= 0 && offset < INT64_MAX;
}

/// Whether it consists of lists, numbers, strings and null, as all that a workload writes does.
bool is_plain(Value value) {
  if (!value.is(JsonType::Array)) return !value.is(JsonType::Object) && !value.is(JsonType::Boolean);
  return std::ranges::all_of(request_text::TemplateReader::one_or_more(value), is_plain);
}

void expect_balances(Value value) {
  const std::string expected = R"(the balances in "value", such as {"k0": 95, "k1": 105})";
  expect(value.is(JsonType::Object), expected);
  for (const Value balance : value.children())
    expect(balance.name().starts_with('k') && is_plain(balance) && !balance.is(JsonType::Array), expected);
}

std::string polled_records(const StoredValue& records) {
  const std::string expected = R"(a "value" such as [[0, 1001], [1, 2001]], with the offset and value of each record)";
  expect(records.kind == StoredValue::Kind::List, expected);
  std::vector<std::string> pairs;
  for (const StoredValue& record : records.items) {
    expect(record.items.size() == 2 && is_offset(record.items[0]) && record.items[1].kind != StoredValue::Kind::List,
           expected);
    const std::string& message = record.items[1].text;
    pairs.push_back(fmt::format("[{},{}]", record.items[0].text,
                                request_text::is_whole_number(message) ? message : json_text::quote(message)));
  }
  return fmt::format("[{}]", fmt::join(pairs, ","));
}

/// Reduces the steps of a response to their results.
StoredValue results_of_steps(const WireOperation& operation, StoredValue steps) {
  const auto document = request_text::document_of(operation.value);
  const auto is_same_step = [](const StoredValue& asked, const StoredValue& told) {
    return told.items.size() == 3 && told.items[0].text == asked.items[0].text &&
           told.items[1].text == asked.items[1].text;
  };
  expect(std::ranges::equal(stored_value_of_json(document.value().root()).items, steps.items, is_same_step),
         R"(a "value" that repeats the steps of the request, with a list in each read)");
  for (StoredValue& step : steps.items) step = StoredValue(step.items.back());
  return steps;
}

/// Returns WireAnswer::result.
std::string result_of(Kind kind, const WireOperation& operation, const std::optional<Value>& value) {
  const std::string& f = operation.function;
  const bool is_conditional = f == "cas" || f == "transfer" || f == "release";
  if (!is_conditional && f != "send" && !needs_stored_value(kind, operation)) return operation.value;
  if (!value) throw std::invalid_argument(R"(the result in "value")");
  const StoredValue stored = stored_value_of_json(*value);
  expect(is_conditional || kind == Kind::Bank || is_plain(*value), R"(no object or boolean in "value")");
  if (f == "poll") return polled_records(stored);
  if (is_conditional) {
    expect(value->is(JsonType::Boolean), R"(true or false in "value")");
  } else if (f == "send") {
    expect(is_offset(stored), R"(the offset in "value", as a nonnegative integer)");
  } else if (f == "acquire") {
    if (value->is(JsonType::Null)) return "null";
    expect(request_text::is_whole_number(stored.text), R"(an integer token or null in "value")");
  } else if (kind == Kind::Bank) {
    expect_balances(*value);
  } else {
    const WireAnswer answer =
        answer_with_value(kind, operation, f == "txn" ? results_of_steps(operation, stored) : stored);
    expect(answer.kind == WireAnswer::Kind::Ok, f == "txn" || kind == Kind::Set
                                                    ? "a list of values as the result of a read"
                                                    : R"(a number, a string or null in "value")");
    return answer.result;
  }
  return stored.text;
}

class Format final : public WireFormat {
 public:
  explicit Format(const MachineWorkload& workload) : kind_(workload.kind), timeout_(workload.timeout) {}

  std::string request(const WireOperation& operation, std::string_view host) const override {
    const NameAndPort server = split_name_and_port(host).value();
    return adapter_request(operation, {server.name, 0, server.port}, timeout_) + '\n';
  }

  WireAnswer read_answer(const WireOperation& operation, std::string_view received, bool is_closed) const override {
    if (!received.ends_with('\n')) return partial_answer(received, is_closed);
    received.remove_suffix(1);
    try {
      WireAnswer answer = read_adapter_response(kind_, operation, received);
      answer.is_reusable = true;
      return answer;
    } catch (const std::invalid_argument& expected) {
      throw MachineCannotStart(fmt::format("an adapter printed `{}` in response to {}, expected {}",
                                           nodes::shortened(received), operation.function, expected.what()));
    }
  }

 private:
  Kind kind_;
  Duration timeout_;
};

}  // namespace
}  // namespace adapter_protocol

std::string adapter_request(const WireOperation& operation, const WorkloadServer& server, Duration timeout) {
  const std::int64_t milliseconds = std::chrono::ceil<std::chrono::milliseconds>(timeout).count();
  return fmt::format(R"({{"f": "{}", "key": {}, "value": {}, "host": "{}", "port": {}, "timeout": {}.{:03}}})",
                     operation.function, operation.key.empty() ? "null" : json_text::quote(operation.key),
                     operation.value.empty() ? "null" : operation.value, server.name, server.port, milliseconds / 1000,
                     milliseconds % 1000);
}

std::optional<AdapterGreeting> read_adapter_greeting(std::string_view line) {
  const auto document = request_text::document_of(line);
  if (!document || adapter_protocol::field_of(document->root(), "type") != "ready") return {};
  return AdapterGreeting{.routes = adapter_protocol::field_of(document->root(), "routes") == "true"};
}

WireAnswer read_adapter_response(MachineWorkload::Kind kind, const WireOperation& operation, std::string_view line) {
  using adapter_protocol::field_of;
  const std::string json = nodes::readable_json(line);
  const auto document = request_text::document_of(json);
  if (!document) throw std::invalid_argument("one line of JSON; logs belong on stderr");
  const json_text::Value root = document->root();
  const std::string type = field_of(root, "type");
  if (type == "ok")
    return {.kind = WireAnswer::Kind::Ok, .result = adapter_protocol::result_of(kind, operation, root.find("value"))};
  adapter_protocol::expect(type == "fail" || type == "info", R"(an object whose "type" is "ok", "fail" or "info")");
  const std::string error = field_of(root, "error");
  WireAnswer answer = type == "info" && is_writing_operation(operation) ? unknown_answer(error) : failed_answer(error);
  answer.is_refusal = field_of(root, "rejected") == "true";
  return answer;
}

std::shared_ptr<const WireFormat> make_adapter_format(const MachineWorkload& workload) {
  return std::make_shared<adapter_protocol::Format>(workload);
}

}  // namespace faultline::workloads
