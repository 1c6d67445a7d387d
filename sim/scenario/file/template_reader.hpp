// template_reader.hpp: what the readers of "resp" and "http" share.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/machines/request_text.hpp"

namespace faultline::request_text {

/// The function that tells the state, such as "read" or "dequeue".
std::string reading_function(MachineWorkload::Kind);
/// "set", "counter" or "queue": the key of a workload that has one object. Empty for the others.
std::string_view only_key(MachineWorkload::Kind);

class TemplateReader {
 public:
  using Value = json_text::Value;

  TemplateReader(const MachineWorkload& workload, std::vector<TemplateProblem>& problems);

  /// Nothing, and a problem, if the text is not JSON.
  std::optional<json_text::Document> parse(std::string_view json);
  void problem(Value at, std::string message);
  /// "found ..., where `expected` is expected"
  void wrong(Value at, std::string_view expected);
  /// Is it an object? Each key that is not among `keys` is a problem.
  bool is_object_with(Value v, std::string_view expected, const std::vector<std::string>& keys);
  /// A text that is not empty.
  std::string text(Value v, std::string_view expected);
  /// The items of a list, or else the value itself.
  static std::vector<Value> one_or_more(Value v);

  /// Begins a template that may have these placeholders.
  void allow_placeholders(const std::vector<std::string>& names);
  void check_text(Value at, std::string_view text);
  void check_json(Value v);
  /// Ends the template. A request that leaves out an argument would make the history wrong.
  void require_placeholders(Value at);
  /// A workload needs the function that reads, and one that writes.
  void require_functions(Value at, const std::set<std::string>& present);

  /// The placeholders of a function.
  std::vector<std::string> placeholders_of(std::string_view function) const;

 private:
  const MachineWorkload& workload_;
  std::vector<TemplateProblem>& problems_;
  Values allowed_;
  std::set<std::string> used_;
  std::size_t problems_before_ = 0;
};

}  // namespace faultline::request_text
