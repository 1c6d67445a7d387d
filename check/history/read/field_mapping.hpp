// field_mapping.hpp: `--field ROLE=NAME` says which field of a file plays each role of Jepsen's event schema.
#pragma once
#include "check/history/read/event_members.hpp"

namespace faultline::history {

struct FieldRole {
  /// The events that must have a mapped field. Otherwise a misspelt name would read as nil, and change the verdict.
  enum class Required : std::uint8_t { EachInvocation, EachButInfo, SomeInvocation, SomeOk };

  std::string_view name;
  std::optional<std::string> ReadingOptions::* field;
  edn::Form* EventMembers::* member;
  Required required;
  bool is_optional = false;  ///< it may be mapped to no_field
};

inline constexpr FieldRole field_roles[] = {
    {"type", &ReadingOptions::type_field, &EventMembers::type, FieldRole::Required::EachButInfo},
    {"process", &ReadingOptions::process_field, &EventMembers::process, FieldRole::Required::EachButInfo},
    {"f", &ReadingOptions::f_field, &EventMembers::f, FieldRole::Required::EachInvocation},
    {"value", &ReadingOptions::value_field, &EventMembers::value, FieldRole::Required::SomeInvocation},
    {"result", &ReadingOptions::result_field, &EventMembers::result, FieldRole::Required::SomeOk},
    {"key", &ReadingOptions::key_field, &EventMembers::key, FieldRole::Required::EachInvocation, true},
    {"time", &ReadingOptions::time_field, &EventMembers::time, FieldRole::Required::EachButInfo, true},
    {"index", &ReadingOptions::index_field, &EventMembers::index, FieldRole::Required::EachButInfo, true}};

std::vector<std::string> field_role_names();
/// Adds a mapping such as "key=request.path". Returns what is wrong with it.
std::optional<std::string> add_field_mapping(ReadingOptions&, std::string_view mapping);
bool has_field_mapping(const ReadingOptions&);

}  // namespace faultline::history
