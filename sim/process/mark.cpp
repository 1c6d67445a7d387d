#include "sim/process/mark.hpp"

#include <stdexcept>
#include <vector>

namespace faultline {
namespace {
std::vector<const MarkSite*>& table_of_marks() {
  static std::vector<const MarkSite*> known;
  return known;
}
}  // namespace

std::string_view name_of(MarkKind kind) {
  switch (kind) {
    case MarkKind::Always:
      return "always";
    case MarkKind::Sometimes:
      return "sometimes";
    case MarkKind::Unreachable:
      return "unreachable";
  }
  throw std::logic_error("no such kind of mark");
}

std::string describe_broken_mark(MarkKind kind, std::string_view name) {
  return std::string(name_of(kind)) + " \"" + std::string(name) +
         (kind == MarkKind::Unreachable ? "\" is reached" : "\" is false");
}

std::span<const MarkSite* const> known_marks() { return table_of_marks(); }

bool detail::know_mark(const MarkSite& site) {
  table_of_marks().push_back(&site);
  return true;
}

}  // namespace faultline
