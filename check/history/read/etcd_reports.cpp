// The requests and responses in operations.json of etcd's robustness tests (tests/robustness/model in etcd).
#include "check/history/read/timed_operations.hpp"

#include "check/history/etcd_model.hpp"

namespace faultline::history {
namespace {

/// Go leaves out or writes as null what has its zero value. So a missing member is nil, 0, "" and empty at once.
const edn::Form& go_member(const edn::Form& map, std::string_view name, edn::Kind kind) {
  static const edn::Form zero;
  const edn::Form* member = member_named(map, {name});
  if (member && member->kind != kind)
    throw UnfitRecord(*member, "found " + shown(*member) + ", which etcd does not write for " + std::string(name));
  return member ? *member : zero;
}
const edn::Form& go_struct(const edn::Form& map, std::string_view name) { return go_member(map, name, edn::Kind::Map); }
const std::vector<edn::Form>& go_slice(const edn::Form& map, std::string_view name) {
  return go_member(map, name, edn::Kind::List).items;
}
edn::Form number_form(std::int64_t number) { return {.kind = edn::Kind::Number, .number = number}; }
edn::Form text_form(std::string text) { return {.kind = edn::Kind::Text, .text = std::move(text)}; }
edn::Form list_form(std::vector<edn::Form> items) { return {.kind = edn::Kind::List, .items = std::move(items)}; }
edn::Form go_number(const edn::Form& map, std::string_view name) {
  return number_form(go_member(map, name, edn::Kind::Number).number);
}
edn::Form go_text(const edn::Form& map, std::string_view name) {
  return text_form(go_member(map, name, edn::Kind::Text).text);
}
bool go_truth(const edn::Form& map, std::string_view name) {
  return go_member(map, name, edn::Kind::Boolean).number != 0;
}

/// etcd mostly tells a value of 20 bytes or more by its FNV-1a hash, but not in the requests of a transaction.
edn::Form etcd_value(const edn::Form& holder) {
  const edn::Form* value = member_named(holder, {"value"});
  if (value && value->kind == edn::Kind::Text) return *value;
  const edn::Form& value_or_hash = go_struct(holder, "value");
  if (edn::Form hash = go_number(value_or_hash, "hash"); hash.number != 0) return hash;
  edn::Form text = go_text(value_or_hash, "value");
  if (text.text.size() < 20) return text;
  std::uint32_t hash = 2166136261U;
  for (const char c : text.text) hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
  return number_form(hash);
}

edn::Form etcd_step(const edn::Form& step) {
  const std::string type = go_text(step, "type").text;
  if (type == "range-operation") {
    const edn::Form& range = go_struct(step, "range");
    return list_form({text_form("range"), go_text(range, "start"), go_text(range, "end"), go_number(range, "limit")});
  }
  if (type == "put-operation") {
    const edn::Form& put = go_struct(step, "put");
    return list_form({text_form("put"), go_text(put, "key"), etcd_value(put), go_number(put, "leaseid")});
  }
  if (type == "delete-operation") return list_form({text_form("delete"), go_text(go_struct(step, "delete"), "key")});
  throw UnfitRecord(step, "found the etcd operation " + shown(text_form(type)) +
                              ", expected range-operation, put-operation or delete-operation");
}

edn::Form etcd_steps(const edn::Form& txn, std::string_view branch) {
  edn::Form steps = list_form({});
  for (const edn::Form& step : go_slice(txn, branch)) steps.items.push_back(etcd_step(step));
  return steps;
}

edn::Form etcd_range_result(const edn::Form& response) {
  edn::Form entries = list_form({});
  for (const edn::Form& kv : go_slice(response, "kvs")) {
    entries.items.push_back(list_form({go_text(kv, "key"), etcd_value(kv), go_number(kv, "modrevision")}));
    if (edn::Form version = go_number(kv, "version"); version.number != 0)
      entries.items.back().items.push_back(std::move(version));
  }
  return list_form({go_number(response, "count"), std::move(entries)});
}

const edn::Form& etcd_response(const edn::Form& output, std::string_view name) {
  const edn::Form& response = go_struct(output, name);
  if (response.kind == edn::Kind::Nil)
    throw UnfitRecord(output, "found an Output with neither an Error nor the response to a " + std::string(name));
  return response;
}

TimedOperation etcd_transaction(const edn::Form& txn, const edn::Form* output) {
  edn::Form conditions = list_form({});
  for (const edn::Form& condition : go_slice(txn, "conditions")) {
    const bool by_version = go_number(condition, "expectedversion").number > 0;
    conditions.items.push_back(list_form({text_form(by_version ? "version" : "revision"), go_text(condition, "key"),
                                          go_number(condition, by_version ? "expectedversion" : "expectedrevision")}));
  }
  TimedOperation operation{.function = "transaction",
                           .argument = list_form({std::move(conditions), etcd_steps(txn, "operationsonsuccess"),
                                                  etcd_steps(txn, "operationsonfailure")})};
  if (!output) return operation;
  const edn::Form& response = etcd_response(*output, "txn");
  const bool has_failed = go_truth(response, "failure");
  const auto& steps = operation.argument.items[has_failed ? 2 : 1].items;
  const auto& told = go_slice(response, "results");
  edn::Form results = list_form({});
  for (std::size_t i = 0; i < told.size(); ++i) {
    const bool is_range = i < steps.size() && steps[i].items[0].text == "range";
    results.items.push_back(is_range ? etcd_range_result(told[i]) : go_number(told[i], "deleted"));
  }
  operation.result = list_form(
      {go_number(*output, "revision"), {.kind = edn::Kind::Boolean, .number = !has_failed}, std::move(results)});
  return operation;
}

/// Makes a get or a put of the operation, for a model without revisions.
TimedOperation on_one_key(const TimedOperation& full, const edn::Form& input, const Model& model) {
  const bool is_store = model.find("get") != nullptr;
  const auto& parts = full.argument.items;
  TimedOperation plain;
  if (full.result) plain.result.emplace();
  if (full.function == "range" && parts[1].text.empty()) {
    plain.function = is_store ? "get" : "read";
    plain.key = parts[0];
    if (full.result && !full.result->items[1].items[1].items.empty())
      plain.result = full.result->items[1].items[1].items[0].items[1];
    return plain;
  }
  const bool has_one_step = full.function == "transaction" && parts[0].items.empty() && parts[1].items.size() == 1;
  const edn::Form* step = has_one_step ? &parts[1].items[0] : nullptr;
  if (step && step->items[0].text == "put" && step->items[3].number == 0) {
    plain.function = is_store ? "put" : "write";
    plain.key = step->items[1];
    plain.argument = step->items[2];
    return plain;
  }
  const std::string what = step                       ? step->items[0].text + " in a transaction"
                           : full.function == "range" ? "range of several keys"
                                                      : full.function;
  throw UnfitRecord(input, "found an etcd " + what + "; a " + std::string(model.name) +
                               " covers only gets and puts of one key without lease, so use --model etcd");
}

}  // namespace

bool is_etcd_request(const edn::Form& input) {
  bool has_request = false;  // etcd writes each kind, and null for those that it is not
  for (std::size_t i = 0; input.kind == edn::Kind::Map && i < input.items.size(); i += 2)
    for (std::string_view name : {"Range", "Txn", "LeaseGrant", "LeaseRevoke", "Defragment", "Compact"})
      has_request = has_request || input.items[i].text == name;
  return has_request;
}

std::optional<TimedOperation> read_etcd_operation(const edn::Form& input, const edn::Form* output, const Model& model,
                                                  Findings& findings) {
  if (output && (!go_text(*output, "error").text.empty() || !go_text(*output, "clienterror").text.empty() ||
                 go_truth(*output, "persisted") || go_truth(*output, "partialresponse")))
    output = nullptr;
  const std::string type = go_text(input, "type").text;
  TimedOperation operation;
  if (type == "compact" || type == "defragment") {
    findings.skip("an etcd " + type + " request changes no key");
    return std::nullopt;
  }
  if (type == "range") {
    const edn::Form& range = go_struct(input, "range");
    if (go_number(range, "revision").number != 0) {
      findings.skip("it reads at a given revision, and the model keeps only the latest");
      return std::nullopt;
    }
    operation.function = "range";
    operation.argument = list_form({go_text(range, "start"), go_text(range, "end"), go_number(range, "limit")});
    if (output)
      operation.result =
          list_form({go_number(*output, "revision"), etcd_range_result(etcd_response(*output, "range"))});
  } else if (type == "txn") {
    operation = etcd_transaction(go_struct(input, "txn"), output);
  } else if (type == "leaseGrant" || type == "leaseRevoke") {
    operation.function = type == "leaseGrant" ? "grant" : "revoke";
    operation.argument = go_number(go_struct(input, type == "leaseGrant" ? "leasegrant" : "leaserevoke"), "leaseid");
    if (output) operation.result = go_number(*output, "revision");
  } else {
    throw UnfitRecord(input, "found the etcd request " + shown(text_form(type)) +
                                 ", expected range, txn, leaseGrant, leaseRevoke, compact or defragment");
  }
  if (model.name == EtcdStore::name) return operation;
  findings.note("etcd's revisions are not checked; --model etcd checks them");
  return on_one_key(operation, input, model);
}

}  // namespace faultline::history
