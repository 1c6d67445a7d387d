// write_parts.hpp: what the files that write scenarios share. Each function returns JSON without spaces.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/json.hpp"
#include "sim/core/units.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::writing {

using json_text::quote;

/// A JSON object in the making.
class Object {
 public:
  Object& put(std::string_view key, const std::string& value) {
    if (!text_.empty()) text_ += ',';
    json::quote(text_, key);
    text_.append(1, ':').append(value);
    return *this;
  }
  std::string text() const { return "{" + text_ + "}"; }

 private:
  std::string text_;
};

template <class List, class Write> std::string array(const List& list, Write write) {
  std::string out;
  for (const auto& item : list) out += (out.empty() ? "" : ",") + write(item);
  return "[" + out + "]";
}

inline std::string duration(Duration d) { return d == Duration{} ? "0" : quote(format_duration(d)); }
inline std::string time(Time t) { return duration(t.time_since_epoch()); }
inline std::string flag(bool b) { return b ? "true" : "false"; }
template <class Int> std::string whole(Int n) { return std::to_string(n); }
inline std::string number(const double& x) { return format_number(x); }
inline std::string string(const std::string& text) { return quote(text); }
inline std::string as_it_is(const std::string& json_text) { return json_text; }

/// One process as its number, several as a list, and neighbours as a range.
std::string processes(const std::vector<ProcessId>& list);
/// The same, but the machines of `s`, if any, have their names. With `is_list`, one name is a list too.
std::string processes_by_name(const std::vector<ProcessId>& list, const Scenario* s, bool is_list = false);
std::string fault(const Fault& f, const Scenario* s);

/// Lays out text that these files have made. What is beyond the reader's limits stays on one line.
template <class Layout> std::string laid_out(const std::string& text, Layout layout) {
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  return document ? layout(document->root()) : text;
}

}  // namespace faultline::writing
