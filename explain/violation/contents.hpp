// contents.hpp: finds the values in requests, indications and messages, and puts them into words.
#pragma once
#include <set>

#include "explain/violation/past.hpp"

namespace faultline::explain::violation {

/// Values as compact JSON, as they stand in Content::json.
using Values = std::set<std::string>;

/// "Pass (index 0, item [0, 1])", "Vote".
std::string message_in_words(const Content&);
/// The same for any JSON value.
std::string json_text_in_words(const std::string& json);
/// The command or the response, if the content only wraps one. `Execute{command: Add{amount: 2}}` gives the Add.
Content unwrapped(const Content&);
/// The parts of the JSON that are unlikely to stand in another message by chance: texts that are not empty, and lists
/// or structs with at least two numbers or texts. A single number is not among them.
Values distinctive_values(const std::string& json);
/// Does the JSON have one of the values?
bool carries(const std::string& json, const Values&);

struct NamedNumber {
  std::string name;
  std::int64_t value = 0;
  bool operator==(const NamedNumber&) const = default;
};
/// The whole numbers that are fields of the content itself, if it has no field of another kind.
std::vector<NamedNumber> numbers_in(const Content&);

}  // namespace faultline::explain::violation
