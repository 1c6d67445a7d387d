// form_values.hpp: makes values of forms.
//
// A Value has no keywords and no sets, so that a history means the same in EDN and in JSON: :x becomes "x", and #{2 1}
// becomes [1 2]. That would make different values equal in a history that has both :x and "x", or both #{1 2} and
// [1 2]. So the forms of a history are surveyed first. In such a history :x becomes ":x", and a set {"set" [1 2]}.
#pragma once
#include <expected>
#include <set>
#include <string>
#include <vector>

#include "check/history/read/edn.hpp"
#include "check/history/value.hpp"

namespace faultline::history {

class FormValues {
 public:
  /// `are_sets_values`: false for a model whose reads may tell a collection as a set or as a list.
  explicit FormValues(bool are_sets_values = false) : are_sets_values_(are_sets_values) {}

  /// The first pass over all forms of a history.
  void collect(const edn::Form&);
  bool needs_second_pass() const { return !keywords_.empty() || !sets_.empty(); }
  void find_clashes(const edn::Form&);
  /// Tells the user of the clashes.
  std::vector<std::string> notes() const;

  /// Returns the value, or why the form has none.
  std::expected<Value, std::string> value_of(const edn::Form&) const;

 private:
  bool are_sets_values_, do_sets_clash_ = false;
  std::set<std::string> keywords_, clashing_;
  std::set<Value> sets_;
  std::string keyword_mark_ = ":";  // more colons than any text begins with
};

}  // namespace faultline::history
