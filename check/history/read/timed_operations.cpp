#include "check/history/read/timed_operations.hpp"

#include <algorithm>
#include <limits>

#include "check/history/etcd_model.hpp"
#include "check/history/read/error_words.hpp"
#include "check/history/read/form_values.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

using MemberNames = std::initializer_list<std::string_view>;

char lower_case(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

bool has_one_of(MemberNames names, const edn::Form& key) {
  return std::ranges::any_of(names, [&](std::string_view name) { return is_spelling_of(name, key.text); });
}

/// Refuses the members that we do not know, because any of them may change what the operation means.
void allow_only(const edn::Form& map, MemberNames names, const char* what, const char* allowed) {
  for (std::size_t i = 0; i < map.items.size(); i += 2)
    if (!has_one_of(names, map.items[i]))
      throw UnfitRecord(map.items[i], "found the unknown field " + shown(map.items[i]) + " in " + what +
                                          "; the known fields are " + allowed);
}

std::optional<bool> truth_of_member(const edn::Form& map, MemberNames names) {
  const edn::Form* member = member_named(map, names);
  if (!member) return std::nullopt;
  if (member->kind != edn::Kind::Boolean)
    throw UnfitRecord(*member, "found " + shown(*member) + ", expected true or false");
  return member->number != 0;
}

bool tells_of_error(const edn::Form& map) {
  if (truth_of_member(map, {"unknown"}) == true) return true;
  const edn::Form* error = member_named(map, {"err", "error"});
  return error && is_error_value(*error);
}

std::int64_t clock_value(const edn::Form& form) {
  const auto number = whole_number(form);
  if (!number || *number == std::numeric_limits<std::int64_t>::min())
    throw UnfitRecord(form, "Call and Return must be integers, found " + shown(form));
  return *number;
}

/// The function of the model that the word or number of Op stands for.
std::string function_of_op(const edn::Form& op, const Model& model, Findings& findings) {
  if (op.kind == edn::Kind::Number) {  // as in the models of Porcupine's own tests
    const bool is_store = model.find("get") != nullptr;
    constexpr const char* functions[2][3] = {{"read", "write", "cas"}, {"get", "put", "append"}};
    const std::string numbers = is_store ? "0 is get, 1 is put, 2 is append" : "0 is read, 1 is write, 2 is cas";
    if (op.number < 0 || op.number > 2 || !model.find(functions[is_store][1]))
      throw UnfitRecord(op, "found the Op " + shown(op) + "; write the name of the function. For a " +
                                (is_store ? "key-value" : "register") + ", " + numbers);
    findings.note("the numbers of Op are read as in Porcupine's tests: " + numbers);
    return functions[is_store][op.number];
  }
  if (op.kind != edn::Kind::Text && op.kind != edn::Kind::Keyword)
    throw UnfitRecord(op, "Op must be a function name, such as \"put\", found " + shown(op));
  if (model.find(op.text)) return op.text;
  std::string word = op.text;
  std::ranges::transform(word, word.begin(), lower_case);
  constexpr std::pair<std::string_view, std::string_view> synonyms[] = {
      {"get", "read"}, {"read", "get"}, {"put", "write"}, {"write", "put"}, {"set", "put"}, {"set", "write"}};
  for (const auto& [from, to] : synonyms)
    if (word == from && !model.find(word) && model.find(to)) return std::string(to);
  return word;
}

edn::Form argument_of_input(const edn::Form& input, const Function* f) {
  const edn::Form *value = member_named(input, {"value"}), *first = member_named(input, {"arg1"});
  if (f && f->takes == Takes::Pair) {
    const edn::Form* from = first ? first : member_named(input, {"from", "old", "expected"});
    const edn::Form* to = member_named(input, {"arg2", "to", "new"});
    if (from || to) {
      const edn::Form* second = to ? to : value;
      return {.kind = edn::Kind::List, .items = {from ? *from : edn::Form(), second ? *second : edn::Form()}};
    }
  }
  const edn::Form* argument = value ? value : first;
  return argument ? *argument : edn::Form();
}

/// Returns nothing if the output says that the client does not know the outcome.
std::optional<edn::Form> result_of_output(const edn::Form& output, const Function& f, bool is_numbered_register) {
  const MemberNames known = {"value", "ok", "swapped", "exists", "found", "unknown", "err", "error"};
  bool is_wrapped = output.kind == edn::Kind::Map && (output.items.empty() || f.returns != Returns::Value);
  for (std::size_t i = 0; output.kind == edn::Kind::Map && i < output.items.size(); i += 2)
    is_wrapped = is_wrapped || has_one_of(known, output.items[i]);
  if (is_wrapped) {
    allow_only(output, known, "Output", "Value, Ok, Exists, Unknown and Error");
    const edn::Form* error = member_named(output, {"err", "error"});
    if (error && error->text == "ErrNoKey" && f.pure) return edn::Form();
    if (tells_of_error(output)) return std::nullopt;
  }
  if (f.returns == Returns::Success) {
    const edn::Form* success = is_wrapped ? member_named(output, {"swapped"}) : &output;
    if (!success) success = member_named(output, {"ok"});
    if (!success || success->kind != edn::Kind::Boolean)
      throw UnfitRecord(output,
                        "the Output of " + std::string(f.name) + " must be true or false, or contain that in Ok");
    return *success;
  }
  if (f.returns == Returns::Nothing && output.kind == edn::Kind::Boolean && output.number == 0)
    throw UnfitRecord(output, "found the Output false for " + std::string(f.name) +
                                  ", which cannot be rejected; write the type fail or info");
  if (!is_wrapped) return output;
  const std::optional<bool> exists = truth_of_member(output, {"exists", "found"});
  // Go writes false for a member that nobody has set. Porcupine's model of a register sets Ok only for cas.
  if (truth_of_member(output, {"ok"}) == false && !is_numbered_register)
    throw UnfitRecord(output, "found Ok: false for " + std::string(f.name) +
                                  ", which may mean a missing key or an error; write Exists: false or Unknown: true");
  const edn::Form* value = member_named(output, {"value"});
  return value && exists != false ? *value : edn::Form();
}

/// `input` is the record itself if that has no Input.
TimedOperation read_plain_operation(const edn::Form& record, const edn::Form& input, bool has_returned,
                                    const Model& model, Findings& findings) {
  const edn::Form* op = member_named(input, {"op", "operation", "f", "function"});
  if (!op) op = member_named(input, {"type", "kind"});
  if (!op) throw UnfitRecord(input, R"(found no Op; an Input looks like {"Op": "put", "Key": "x", "Value": "a"})");
  if (&input != &record)
    allow_only(input,
               {"op", "operation", "f", "function", "type", "kind", "key", "value", "arg1", "arg2", "from", "to", "old",
                "new", "expected", "clientid", "requestid"},
               "Input", "Op, Key, Value, and From and To for cas");
  allow_only(record, {"clientid",   "client",  "process",  "call",      "calltime", "return", "returned",
                      "returntime", "input",   "output",   "result",    "err",      "error",  "unknown",
                      "status",     "outcome", "ok",       "success",   "exists",   "found",  "op",
                      "operation",  "f",       "function", "type",      "kind",     "key",    "value",
                      "arg1",       "arg2",    "from",     "to",        "old",      "new",    "expected",
                      "metadata",   "id",      "opid",     "requestid", "index",    "node",   "comment"},
             "an operation", "ClientId, Input, Call, Output, Return, and Metadata for anything else");
  TimedOperation operation{.function = function_of_op(*op, model, findings)};
  const Function* f = model.find(operation.function);
  if (const edn::Form* key = member_named(input, {"key"})) operation.key = *key;
  if (const edn::Form* beside = &input != &record ? member_named(record, {"key", "value"}) : nullptr)
    throw UnfitRecord(*beside,
                      "found a Key or Value beside Input; it belongs in Input, or in Output if it is a result");
  operation.argument = argument_of_input(input, f);
  if (op->kind == edn::Kind::Number && op->number == 0 && &input != &record &&
      (operation.argument.number != 0 || !operation.argument.text.empty()))
    throw UnfitRecord(input, "found the Op 0, which is a read, with a value; write the name of the function");
  if (!has_returned || !f) return operation;
  const edn::Form* output = member_named(record, {"output", "result"});
  if (!output && &input == &record && f->returns == Returns::Value) output = member_named(record, {"value"});
  if (!output && f->returns == Returns::Success) output = member_named(record, {"ok", "success"});
  else if (truth_of_member(record, {"ok", "success"}) == false)
    throw UnfitRecord(record,
                      "found Ok: false, which may mean that the operation failed or that its outcome is unknown; "
                      "write the type fail or info");
  if (output && f->returns != Returns::Value && is_timeout_text(*output) && output->text != operation.argument.text)
    return operation;
  if (output && output != member_named(record, {"value"}))
    operation.has_bare_text = !output->text.empty() && output->kind != edn::Kind::Other;
  const edn::Form nothing{.offset = record.offset};
  operation.result =
      result_of_output(output ? *output : nothing, *f, op->kind == edn::Kind::Number && !model.find("get"));
  if (truth_of_member(record, {"exists", "found"}) == false && f->returns == Returns::Value) operation.result.emplace();
  return operation;
}

/// Go writes 0 for a Return that nobody has set. Then nobody has set the Output either.
bool is_unset_return(const edn::Form& record, const edn::Form& end, std::int64_t call) {
  if (clock_value(end) != 0 || call < 0) return false;
  const edn::Form* output = member_named(record, {"output", "result"});
  if (output && output->kind == edn::Kind::Map && tells_of_error(*output)) return true;
  if (output && !is_unset_value(*output)) return false;
  if (call > 0) return true;
  throw UnfitRecord(end,
                    "found the Return 0 for the Call 0, which may mean that the operation never returned; write -1 "
                    "for that, or else add 1 to all times");
}

/// The type of event with which a record says how its operation ended. Empty if it has none.
std::string_view ending_of(const edn::Form& record) {
  std::string_view ending;
  for (std::size_t i = 0; i < record.items.size(); i += 2) {
    const bool is_type = is_spelling_of("type", record.items[i].text);
    if (!is_type && !has_one_of({"status", "outcome"}, record.items[i])) continue;
    for (const std::string_view type : {"invoke", "ok", "fail", "info"})
      if (is_spelling_of(type, record.items[i + 1].text)) ending = type;
    if (is_type && !ending.empty() && ending != "other") break;
    if (!is_type && ending.empty()) ending = "other";
  }
  return ending;
}

}  // namespace

bool is_spelling_of(std::string_view name, std::string_view spelling) {
  if (spelling.starts_with('_')) return false;  // as the members that a database adds
  std::size_t at = 0;
  for (const char c : spelling) {
    if (c == '_' || c == '-') continue;
    if (at == name.size() || name[at] != lower_case(c)) return false;
    ++at;
  }
  return at == name.size();
}

const edn::Form* member_named(const edn::Form& map, MemberNames names) {
  const edn::Form* found = nullptr;
  for (std::size_t i = 0; map.kind == edn::Kind::Map && i < map.items.size(); i += 2) {
    if (map.items[i + 1].kind == edn::Kind::Nil || !has_one_of(names, map.items[i])) continue;
    if (found)
      throw UnfitRecord(map.items[i], "found " + shown(map.items[i]) + " beside a field with the same meaning");
    found = &map.items[i + 1];
  }
  return found;
}

std::optional<std::int64_t> whole_number(const edn::Form& form) {
  if (form.kind == edn::Kind::Number) return form.number;
  const auto value = form.kind == edn::Kind::Other ? number_value(form.text) : std::nullopt;
  const auto* number = value ? value->as<std::int64_t>() : nullptr;
  return number ? std::optional(*number) : std::nullopt;
}

std::string shown(const edn::Form& form) {
  if (form.kind == edn::Kind::Other) return json_text::shorten(form.text, 40);
  const auto value = FormValues().value_of(form);
  return value ? json_text::shorten(to_text(*value), 40) : "a collection";
}

bool is_timed_operation(const edn::Form& record, bool is_among_events) {
  const auto may_be_call = [](const edn::Form& form) {
    return !form.text.empty() && (lower_case(form.text[0]) == 'c' || form.text[0] == '-');
  };
  if (std::ranges::none_of(record.items, may_be_call)) return false;  // which is cheap, and decides for most events
  const std::string_view ending = ending_of(record);
  if (ending == "invoke" || (is_among_events && !ending.empty())) return false;
  return member_named(record, {"call", "calltime"}) != nullptr;
}

const edn::Form* client_member(const edn::Form& record) {
  return member_named(record, {"clientid", "client", "process"});
}

std::optional<TimedOperation> read_timed_operation(const edn::Form& record, const Model& model, Findings& findings) {
  const std::int64_t call = clock_value(*member_named(record, {"call", "calltime"}));
  const edn::Form* end = member_named(record, {"return", "returned", "returntime"});
  const std::int64_t returned = end ? clock_value(*end) : call;
  const std::string_view ending = ending_of(record);
  if (ending == "other") throw UnfitRecord(record, "found an unknown status, expected ok, fail or info");
  if (ending == "fail") {
    findings.skip("the operation failed, so it did not take place");
    return std::nullopt;
  }
  const bool has_returned = end && ending != "info" && !tells_of_error(record) &&
                            returned != std::numeric_limits<std::int64_t>::max() && (returned != -1 || call < 0) &&
                            (ending == "ok" || !is_unset_return(record, *end, call));
  if (has_returned && returned < call)
    throw UnfitRecord(*end, "found the Return " + shown(*end) + " before the Call " + std::to_string(call));

  const edn::Form* input = member_named(record, {"input"});
  std::optional<TimedOperation> operation;
  if (input && is_etcd_request(*input))
    operation = read_etcd_operation(*input, has_returned ? member_named(record, {"output"}) : nullptr, model, findings);
  else if (model.name == EtcdStore::name)
    throw UnfitRecord(record, "found no etcd request, which has a Type such as \"range\" or \"txn\" in its Input");
  else operation = read_plain_operation(record, input ? *input : record, has_returned, model, findings);
  if (!operation) return std::nullopt;
  operation->call = Time(Duration(call));
  operation->returned = Time(Duration(returned));
  return operation;
}

}  // namespace faultline::history
