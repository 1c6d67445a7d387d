// error_words.hpp: how programs say that an operation with call and return times had an error, or had none.
#pragma once
#include <string_view>

#include "check/history/edn.hpp"

namespace faultline::history {

/// Whether the value of a member such as Err is an error. Throws UnfitRecord if it says both.
bool is_error_value(const edn::Form&);
/// Whether it is what Go writes for a value that nobody has set, such as {"Value": "", "Ok": false}.
bool is_unset_value(const edn::Form&);
/// Whether it is the text "timeout", in any spelling.
bool is_timeout_text(const edn::Form&);
/// The word for which a text may be the message of an error, such as "refused". Empty if it has none. The view stays
/// valid.
std::string_view error_word_in(const edn::Form&);

}  // namespace faultline::history
