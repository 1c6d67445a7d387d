#include "sim/scenario/file/write.hpp"

#include <stdexcept>

#include "sim/fault/kill.hpp"
#include "sim/scenario/file/values.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

// ---- tables of keys -----------------------------------------------------------------------------

static void add_in_file_order(const ScenarioKeys& keys, std::size_t row, std::vector<std::size_t>& order) {
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (keys[i].rule.precedes == keys[row].name) add_in_file_order(keys, i, order);
  order.push_back(row);
}

std::vector<std::size_t> order_in_files(const ScenarioKeys& keys) {
  std::vector<std::size_t> order;
  order.reserve(keys.size());
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (keys[i].rule.precedes.empty()) add_in_file_order(keys, i, order);
  if (order.size() != keys.size()) throw std::logic_error("a scenario key precedes one that its table lacks");
  return order;
}

static void put_keys(writing::Object& o, const ScenarioKeys& keys, const ScenarioKeys& defaults, const Scenario* s) {
  for (const std::size_t i : order_in_files(keys)) {
    const auto& [name, field, kind, about, rule] = keys[i];
    const bool is_written =
        rule.is_written ? *rule.is_written : rule.required || !kind->equal(field, defaults[i].field);
    const std::string value = is_written ? kind->write_field(field, s) : "";
    if (!value.empty()) o.put(name, value);
  }
}

std::string write_keys(const ScenarioKeys& keys, const ScenarioKeys& defaults, const Scenario* scenario) {
  writing::Object o;
  put_keys(o, keys, defaults, scenario);
  return o.text();
}

std::string to_json(const Scenario& s) { return writing::laid_out(write_object(s, &s), json_text::pretty); }

// ---- processes ----------------------------------------------------------------------------------

/// 3 | "0..3" | [0, 1, "4..7"]: four in a row or more make a range.
std::string writing::processes(const std::vector<ProcessId>& list) {
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < list.size();) {
    std::size_t end = i + 1;
    while (end < list.size() && index(list[end]) == index(list[end - 1]) + 1) ++end;
    if (end - i >= 4) parts.push_back("\"" + whole(index(list[i])) + ".." + whole(index(list[end - 1])) + "\"");
    else
      for (std::size_t k = i; k < end; ++k) parts.push_back(whole(index(list[k])));
    i = end;
  }
  if (parts.empty()) return "\"all\"";
  return parts.size() == 1 ? parts[0] : array(parts, [](const std::string& s) { return s; });
}

std::string writing::processes_by_name(const std::vector<ProcessId>& list, const Scenario* s, bool is_list) {
  if (s == nullptr || s->machines.empty() || list.empty()) return processes(list);
  const std::vector<PlacedMachine> all = placed_machines(*s);
  std::vector<std::string> names;
  for (std::size_t i = 0; i < list.size();) {
    if (index(list[i]) >= all.size()) return processes(list);
    const PlacedMachine& machine = all[index(list[i])];
    std::size_t run = 1;
    while (i + run < list.size() && index(list[i + run]) == index(list[i]) + run) ++run;
    const bool is_whole_group = machine.index == 0 && run >= machine.group->count;
    names.push_back(is_whole_group ? machine.group->name : machine.name);
    i += is_whole_group ? machine.group->count : 1;
  }
  return names.size() == 1 && !is_list ? quote(names.front()) : array(names, quote);
}

// ---- faults -------------------------------------------------------------------------------------

/// Each type of field that a fault may have (sim/fault/field.hpp), but for links.
template <class T> static std::string write_fault_field(const T& value, const Scenario* s) {
  if constexpr (std::is_same_v<T, Target>) return is::target.write(value, s);
  else if constexpr (std::is_same_v<T, std::vector<Target>>) return is::list<is::target>.write(value, s);
  else if constexpr (std::is_same_v<T, bool>) return writing::flag(value);
  else if constexpr (std::is_same_v<T, std::string>) return writing::quote(value);
  else if constexpr (std::is_same_v<T, Duration>) return writing::duration(value);
  else if constexpr (std::is_same_v<T, Probability>) return format_probability(value);
  else if constexpr (std::is_same_v<T, Distribution>) return is::distribution.write(value);
  else if constexpr (std::is_same_v<T, std::optional<std::int64_t>>) return is::drift.write(value.value_or(0));
  else if constexpr (std::is_enum_v<T>) return is::word<T>.write(value);
  else return writing::whole(value);
}

std::string writing::fault(const Fault& f, const Scenario* s) {
  Object o;
  if (!f.name.empty()) o.put("name", quote(f.name));
  if (!f.when || f.at != Time{}) o.put("at", time(f.at));
  if (f.when) o.put("when", is::trigger.write(*f.when, s));
  std::visit(
      [&]<class F>(const F& what) {
        o.put("fault", quote(about(f).name));
        bool has_change = false;  // the reader wants one key of a change, even if it changes nothing
        F::fields([&]<class T>(std::string_view, T F::* field, const FieldRule& rule) {
          has_change = has_change || (rule.is_change && what.*field != F{}.*field);
        });
        F::fields([&]<class T>(std::string_view name, T F::* field, const FieldRule& rule) {
          const bool is_needed = rule.required || (rule.is_change && !has_change);
          if (name == field_of_kill || (!is_needed && what.*field == F{}.*field)) return;
          has_change = has_change || rule.is_change;
          if constexpr (std::is_same_v<T, LinkModel>) put_keys(o, keys_to_write(what.*field), default_keys<T>(), s);
          else o.put(name, write_fault_field(what.*field, s));
        });
      },
      f.what);
  if (f.lasts) o.put("for", duration(*f.lasts));
  if (f.until) o.put("until", is::trigger.write(*f.until, s));
  return o.text();
}

/// The engine writes each fault that begins, so a usual one gets its spaces without being parsed. The text is a part of
/// the digest, and the parser changes escapes, and refuses a huge text or two losses.
std::string to_json(const Fault& f) {
  const std::string text = writing::fault(f, nullptr);
  constexpr std::size_t longest_usual = 1000;
  const bool has_two_losses = text.find("\"loss\":") != text.rfind("\"loss\":");
  if (text.size() > longest_usual || text.find('\\') != text.npos || has_two_losses)
    return writing::laid_out(text, json_text::one_line);
  std::string spaced;
  spaced.reserve(2 * text.size());
  bool is_quoted = false;
  for (char c : text) {
    spaced += c;
    if (c == '"') is_quoted = !is_quoted;
    else if (!is_quoted && (c == ',' || c == ':')) spaced += ' ';
  }
  return spaced;
}

}  // namespace faultline
