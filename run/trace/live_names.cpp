#include "run/trace/live_names.hpp"

namespace faultline {

std::string LiveNames::type_name(std::uint32_t type) const {
  const Type* known = find_type(type);
  return known ? std::string(known->name) : std::string{};
}

/// Asks several processes, because instances come and go, and not every process has every module.
const Module* LiveNames::find(std::string_view path) const {
  const bool has_one_each = runs_.size() > 1 && runs_.size() == runs_.front()->processes();
  for (std::uint32_t i = 0; i < runs_.size(); ++i)
    for (std::uint32_t p = has_one_each ? i : 0; p < (has_one_each ? i + 1 : runs_[i]->processes()); ++p)
      if (const Module* module = runs_[i]->process(ProcessId{p}).at(path)) return module;
  return nullptr;
}

std::string LiveNames::module_name(std::string_view path) const {
  const Module* module = find(path);
  return module ? std::string(module->algorithm().name) : std::string{};
}

std::string LiveNames::json(std::uint32_t type, std::string_view body) const {
  json::Writer out;
  const Type* known = find_type(type);
  return known && known->json(body, out) ? std::move(out.out) : hex_json(body);
}

std::string LiveNames::place(std::string_view path) const {
  const Module* module = find(path);
  if (!module) return {};
  std::string fields;
  for (; module->parent(); module = module->parent())
    for (const PartInfo& part : module->parent()->algorithm().parts)
      if (part.index == module->field()) fields = "." + std::string(part.field) + fields;
  return std::string(module->algorithm().name) + fields;
}

std::string_view short_name(std::string_view type) {
  const auto colon = type.rfind(':');
  return colon == type.npos ? type : type.substr(colon + 1);
}

}  // namespace faultline
