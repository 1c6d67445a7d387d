// The targets for histories. They differ in their samples, because the reader recognizes the format. The first byte
// chooses the model.
#include <sstream>

#include "check/history/read/field_mapping.hpp"
#include "check/history/read/read_history.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/text_file.hpp"
#include "tests/check/history/random_history.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

using history::Format, history::History, history::Operation, history::Value;

std::string meaning_of_history(const History& all) {
  std::string text;
  for (const Operation& o : all.operations) {
    text += std::to_string(o.client) + " " + o.function + " " + to_text(Value::List{o.key, o.argument, o.result});
    text += " " + std::to_string(static_cast<int>(o.outcome)) + " from " + std::to_string(o.invoked.order) + " to " +
            std::to_string(o.returned.order) + "\n";
  }
  return text;
}

Meaning read_for_model(std::string_view bytes, const history::Model& model,
                       const history::ReadingOptions& options = {}) {
  std::istringstream file{std::string(bytes)};
  const auto read = history::read_history(file, input_name, model, options);
  if (const auto* reading = std::get_if<history::Reading>(&read)) {
    for (const Operation& o : reading->history.operations)
      expect(o.invoked.order < o.returned.order, "an operation returns before it begins");
    return meaning_of_history(reading->history);
  }
  const auto& problems = std::get<std::vector<Problem>>(read);
  const bool is_of_whole_file = problems.size() == 1 && problems[0].line == 0 && !problems[0].message.empty();
  const auto text = decode_text(bytes, StrayBytes::Keep);
  if (!is_of_whole_file && text.index() == 0) expect_located(std::get<std::string>(text), problems);
  expect(!problems.empty(), "a refusal has no problem");
  return {};
}

/// Also reads the text for a second model, so that each model meets the samples of all others.
Meaning read_history_file(std::string_view bytes) {
  static const auto models = history::models();
  const history::Model& model = *models[take_choice(bytes, models.size())];
  read_for_model(bytes, *models[hash_of(bytes) % models.size()]);
  history::ReadingOptions mapped;  // any role may get the field of any other
  const auto roles = history::field_role_names();
  const std::uint64_t choice = hash_of(bytes);
  history::add_field_mapping(mapped, bytes.substr(0, bytes.find('\n')));
  history::add_field_mapping(mapped, roles[choice % roles.size()] + "=" + roles[choice / roles.size() % roles.size()]);
  read_for_model(bytes, model, mapped);
  return read_for_model(bytes, model);
}

Sample sample_with(Draws& draws, std::string_view model, const std::string& text, const History& meant) {
  const auto models = history::models();
  const auto choice = static_cast<char>(std::ranges::find(models, history::find_model(model)) - models.begin());
  return {choice + saved_by_editor(draws, text), meaning_of_history(meant)};
}

// ---- events -------------------------------------------------------------------------------------

/// It is no list of two, because that may be a key and a value.
Value random_value(Draws& draws, int depth) {
  switch (draws.below(depth > 0 ? 6 : 4)) {
    case 0:
      return static_cast<std::int64_t>(draws.next());
    case 1:
      return random_line(draws, 9);
    case 2:
      return history::number_value(random_digits(draws, 25) + ".25").value();
    case 3:
      return draws.below(2) == 0;
    case 4:
      return Value::List{random_value(draws, depth - 1), Value(), random_value(draws, depth - 1)};
    default:
      return history::map_value({{"a", random_value(draws, depth - 1)}, {"b", random_value(draws, depth - 1)}});
  }
}

/// Replaces the small numbers of a history of a register.
void give_random_values(History& all, std::uint64_t count, Draws& draws) {
  Value::List values;
  while (values.size() < count) values.push_back(random_value(draws, 2));
  for (Operation& o : all.operations)
    for (Value* value : {&o.argument, &o.result})
      if (const auto* number = value->as<std::int64_t>()) *value = values.at(static_cast<std::size_t>(*number));
}

void give_times(History& all) {
  for (Operation& o : all.operations) {
    o.invoked.at = Time(Duration(1000 * o.invoked.order));
    if (o.outcome != history::Outcome::Unknown) o.returned.at = Time(Duration(1000 * o.returned.order));
  }
}

/// The forms of logs in which the lines of write_history() may stand.
std::string as_other_log(const std::string& log, Draws& draws, bool has_cas) {
  constexpr std::string_view written = "INFO  jepsen.util - ";
  std::string start = one_of(draws, {written, "2020-05-05 19:58:21 INFO [worker 2] jepsen.util: ",
                                     "INFO [2024-01-02 03:04:05,678] jepsen worker 0 - jepsen.util "});
  if (!has_cas && draws.below(4) == 0) start.clear();  // history.txt, in which a failed cas means something else
  std::string text;
  std::istringstream lines(log);
  for (std::string line; std::getline(lines, line);) {
    text += start + line.substr(written.size()) + "\n";
    if (draws.below(6) == 0) text += start + ":nemesis\t:info\t:start\t[:isolated {\"n1\" #{\"n2\"}}]\n";
    if (!start.empty() && draws.below(6) == 0) text += "INFO  jepsen.core - Worker 1 is done\n";
  }
  return text;
}

template <class M> Sample sample_of_model(Draws& draws, Format format) {
  const history::testing::Shape shape{.operations = 1 + draws.below(6), .wrong = 10};
  History all = history::testing::random_history<M>(draws.next(), shape);
  if (std::same_as<M, history::Register>) give_random_values(all, shape.values, draws);
  if (draws.below(2) == 0) give_times(all);
  std::string text = write_history(all, format);
  if (format == Format::EtcdLog) text = as_other_log(text, draws, history::model_of<M>().find("cas") != nullptr);
  return sample_with(draws, M::name, text, all);
}

template <Format format> Sample sample_events(Draws& draws) {
  using namespace history;
  constexpr Sample (*makers[])(Draws&, Format) = {
      sample_of_model<Register>, sample_of_model<Register>, sample_of_model<CasRegister>,  sample_of_model<KeyValue>,
      sample_of_model<Counter>,  sample_of_model<Set>,      sample_of_model<MultiRegister>};
  const std::size_t count = std::size(makers) - (format == Format::EtcdLog);  // a log has no keys
  return makers[draws.below(count)](draws, format);
}

// ---- operations with call and return times ------------------------------------------------------

Meaning read_operations(std::string_view bytes) {
  if (!bytes.empty()) read_for_model(bytes.substr(1), *history::find_model("etcd"));
  return read_history_file(bytes);
}

std::string as_porcupine_record(const Operation& o) {
  const std::string start = R"("Input": {"Op": ")" + o.function + R"(", "Key": )" + to_text(o.key);
  if (o.function == "put") return start + R"(, "Value": )" + to_text(o.argument) + R"(}, "Output": {})";
  return start + R"(}, "Output": {"Value": )" + to_text(o.result) + "}";
}

std::string as_etcd_record(const Operation& o) {
  const std::string key = to_text(o.key);
  if (o.function == "put")
    return R"("Input": {"Type": "txn", "Txn": {"Conditions": null, "OperationsOnSuccess": [{"Type": "put-operation", )"
           R"("Put": {"Key": )" +
           key + R"(, "Value": {"Value": )" + to_text(o.argument) +
           R"(}}}]}}, "Output": {"Txn": {"Failure": false, "Results": [{}]}, "Revision": 2})";
  return R"("Input": {"Type": "range", "Range": {"Start": )" + key + R"(}}, "Output": {"Range": {"KVs": [{"Key": )" +
         key + R"(, "Value": {"Value": )" + to_text(o.result) + R"(}, "ModRevision": 2}], "Count": 1}, "Revision": 2})";
}

/// Each client has one operation, and the records stand in any order.
Sample sample_operations(Draws& draws) {
  History all;
  std::vector<std::size_t> open;
  for (std::uint64_t client = 0, clients = 1 + draws.below(5); client < clients || !open.empty();) {
    const Value value = "v" + random_line(draws, 5);
    if (open.empty() || (client < clients && draws.below(2) == 0)) {
      const bool puts = draws.below(2) == 0;
      open.push_back(all.invoke(client++, puts ? "put" : "get", puts ? value : Value(), one_of(draws, {"x", "y"})));
    } else {
      std::swap(open[draws.below(open.size())], open.back());
      all.returns(open.back(), all.operations[open.back()].function == "get" ? value : Value());
      open.pop_back();
    }
  }
  const auto as_record = draws.below(2) == 0 ? as_porcupine_record : as_etcd_record;
  std::string text;
  for (const Operation& o : all.operations) {
    const std::string line = R"({"ClientId": )" + std::to_string(o.client) + ", " + as_record(o) + R"(, "Call": )" +
                             std::to_string(o.invoked.order) + R"(, "Return": )" + std::to_string(o.returned.order);
    text.insert(draws.below(2) == 0 ? 0 : text.size(), line + "}\n");
  }
  return sample_with(draws, "key-value", text, all);
}

}  // namespace

Target edn_history_target() { return {"edn-history", read_history_file, sample_events<Format::Edn>}; }
Target json_history_target() { return {"json-history", read_history_file, sample_events<Format::Jsonl>}; }
Target log_target() { return {"log", read_history_file, sample_events<Format::EtcdLog>}; }
Target operations_target() { return {"operations", read_operations, sample_operations}; }

}  // namespace faultline::fuzz
