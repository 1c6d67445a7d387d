#include "check/history/read/field_mapping.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "sim/core/words.hpp"

namespace faultline::history {

std::vector<std::string> field_role_names() {
  std::vector<std::string> names;
  names.reserve(std::size(field_roles));
  for (const FieldRole& role : field_roles) names.emplace_back(role.name);
  return names;
}

std::optional<std::string> add_field_mapping(ReadingOptions& options, std::string_view mapping) {
  const std::size_t equals = mapping.find('=');
  if (equals == mapping.npos || equals + 1 == mapping.size()) return "expected ROLE=NAME, such as key=path";
  const std::string_view name = mapping.substr(0, equals), field = mapping.substr(equals + 1);
  const auto* role = std::ranges::find(field_roles, name, &FieldRole::name);
  if (role == std::end(field_roles))
    return fmt::format("there is no role \"{}\"{} (roles: {})", name, did_you_mean(name, field_role_names()),
                       enumerate(field_role_names()));
  if (field.find('=') != field.npos) return "expected one ROLE=NAME; repeat the option for each role";
  if (field == no_field && !role->is_optional) return fmt::format("{} is required, so it cannot be {}", name, no_field);
  std::optional<std::string>& mapped = options.*role->field;
  if (mapped) return fmt::format("{} is already mapped to \"{}\"", name, *mapped);
  mapped = field;
  return std::nullopt;
}

bool has_field_mapping(const ReadingOptions& options) {
  return std::ranges::any_of(field_roles, [&](const FieldRole& role) { return (options.*role.field).has_value(); });
}

}  // namespace faultline::history
