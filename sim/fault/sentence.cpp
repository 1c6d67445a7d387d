#include "sim/fault/sentence.hpp"

#include "sim/core/vocabulary.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/trigger.hpp"

namespace faultline {

std::string in_words(const Target& target) {
  if (const auto role = event_role_of(target))
    return role == EventRole::Process ? "that process" : role == EventRole::Peer ? "its peer" : "the other processes";
  if (auto* random = std::get_if<RandomTarget>(&target)) return std::to_string(random->count) + " of the processes";
  if (auto* role = std::get_if<RoleTarget>(&target))
    return (is_follower(target) ? "a " : "the ") + role->role +
           (role->companions.empty() ? "" : " with " + in_words(role->companions));
  if (auto* group = std::get_if<GroupTarget>(&target)) return "the processes of " + group->group;
  const auto& list = std::get<std::vector<ProcessId>>(target);
  if (list.empty()) return "all processes";
  const Vocabulary& words = Vocabulary::current();
  if (list.size() == 1) return words.process(list.front());
  constexpr std::size_t shortest_range = 8;
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < list.size(); ++i) {
    std::size_t end = i + 1;
    while (end < list.size() && index(list[end]) == index(list[end - 1]) + 1 && !words.name_of(list[end])) ++end;
    parts.push_back(words.name_of(list[i]).value_or(std::to_string(index(list[i]))));
    if (end - i < shortest_range) continue;
    i = end - 1;
    parts.back() += " to " + std::to_string(index(list[i]));
  }
  return (words.name_of(list.front()) ? "" : "processes ") + enumerate(parts);
}

static bool is_one(const Target& target) {
  if (const auto* list = std::get_if<std::vector<ProcessId>>(&target)) return list->size() == 1;
  if (const auto* random = std::get_if<RandomTarget>(&target)) return random->count == 1;
  return std::holds_alternative<RoleTarget>(target) && event_role_of(target) != EventRole::Others;
}

std::string does(const Target& target, const std::string& one, const std::string& several) {
  return in_words(target) + " " + (is_one(target) ? one : several);
}

std::string links_in_words(const Target& from, const Target& to, bool both) {
  return "the links from " + in_words(from) + " to " + in_words(to) + (both ? ", and back," : "");
}

std::string messages_in_words(const std::string& type, const Target& from, const Target& to, std::uint64_t first,
                              std::uint64_t count) {
  std::string text = count == 1 ? "message " + std::to_string(first) : "messages";
  if (count != 1 && first > 1) text += " " + std::to_string(first) + " and later";
  if (count > 1) text = std::to_string(count) + " messages";
  const std::string named = Vocabulary::current().message_type(type);  // it comes with its article
  if (!type.empty()) text += (named == type ? " with a " : " with ") + named;
  return text + " from " + in_words(from) + " to " + in_words(to) + (count == 1 ? " is" : " are");
}

}  // namespace faultline
