// error_words.hpp: how programs say that an operation with call and return times had an error, or had none.
#pragma once
#include <map>
#include <set>

#include "check/history/read/timed_operations.hpp"

namespace faultline::history {

/// Whether the value of a member such as Err is an error. Throws UnfitRecord if it says both.
bool is_error_value(const edn::Form&);
/// Whether it is what Go writes for a value that nobody has set, such as {"Value": "", "Ok": false}.
bool is_unset_value(const edn::Form&);
/// Whether it is the text "timeout", in any spelling.
bool is_timeout_text(const edn::Form&);

/// Finds the texts in Output that may be errors. Such a text is a value only if an operation has written it.
class ErrorOutputs {
 public:
  /// Takes an argument or the initial value.
  void add_written(const edn::Form&);
  void add_output(const TimedOperation&, const Model&, const TextWindow&);
  void complain(Findings&) const;

 private:
  // Both have hashes: of a whole text, or of a word such as "refused" that it contains.
  std::set<std::uint64_t> written_;
  std::map<std::uint64_t, Complaint> outputs_;
};

}  // namespace faultline::history
