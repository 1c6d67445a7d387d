#include "sim/fault/cut_links.hpp"

#include <algorithm>

namespace faultline {

void CutLinks::put(const Target& target, std::uint32_t value, bool add_bits) {
  const auto put_one = [&](std::uint32_t& s) { s = add_bits ? s | value : value; };
  if (resolved(target).empty()) std::ranges::for_each(side, put_one);
  for (ProcessId p : resolved(target)) put_one(side[index(p)]);
}

bool CutLinks::separates(ProcessId from, ProcessId to) const {
  if (kind == Kind::Ring) {
    const auto place = [&](ProcessId p) { return side.empty() ? index(p) : side[index(p)]; };  // cut_of_nodes.hpp
    const auto a = place(from), b = place(to);
    auto distance = a > b ? a - b : b - a;
    // On a ring of three, every process would see all others. So three processes stand in a row.
    if (processes > 3) distance = std::min(distance, processes - distance);
    return distance > reach;
  }
  const auto a = side[index(from)], b = side[index(to)];
  switch (kind) {
    case Kind::Groups:
      return a != b;
    case Kind::OneWay:
      return (a & 1) && (b & 2);
    case Kind::BothWays:
      return ((a & 1) && (b & 2)) || ((b & 1) && (a & 2));
    case Kind::Bridge:
      return a + b == 1;
    case Kind::Ring:
      break;
  }
  return false;
}

}  // namespace faultline
