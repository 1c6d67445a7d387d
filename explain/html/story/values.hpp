// values.hpp: writes the values of requests and indications so that they fit into a story.
#pragma once
#include <map>

#include "explain/html/story/family.hpp"

namespace faultline::explain::families {

/// The JSON of the last field of a JSON object. Returns the whole text if that is no object.
std::string_view last_field(std::string_view object);
/// A JSON value without the names of its types: `{1, 4}` for {"Set::Elements": {"elements": [1, 4]}}.
std::string bare_value(std::string_view json);
/// The same for the body of an event, or for a part of it.
std::string bare_value(const ToldRun&, std::size_t event, std::string_view (*part)(std::string_view));
inline constexpr std::size_t longest_story_value = 40;
/// A bare_value() of at most that many bytes.
std::string short_value(std::string_view json);

/// Processes that have one value.
struct Holders {
  std::string value;  ///< short. Of long values that begin alike, it is the part in which they differ.
  std::vector<ProcessId> processes;
  std::size_t event = 0;  ///< the last of these processes got the value
};
/// Groups the processes by the value of their event. The largest group comes first. `part` takes the value from the
/// JSON of an event; without it, all fields are the value.
std::vector<Holders> group_by_value(const ToldRun&, const std::map<ProcessId, std::size_t>& events,
                                    std::string_view (*part)(std::string_view) = nullptr);
/// A row for each of the largest groups, and one for the rest.
std::vector<StoryRow> rows_of(const ToldRun&, const std::vector<Holders>&);

}  // namespace faultline::explain::families
