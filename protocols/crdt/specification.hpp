// specification.hpp: what a set, a map or a register does with concurrent updates. The property VALUE judges by it.
//
// A data type declares it with `static constexpr CrdtSpecification specification`. One that declares nothing must keep
// to one of them for the whole run. After Burckhardt et al., "Replicated Data Types: Specification, Verification,
// Optimality", POPL 2014.
#pragma once
#include <cstdint>
#include <map>
#include <string_view>

namespace faultline {

enum class CrdtSpecification : std::uint8_t {
  AddWins,        ///< every add, put or write stays until an update that has seen it replaces it
  LastWriteWins,  ///< of the updates of a key that no other update has seen, one counts
  RemoveWins,     ///< an add or a put counts only if it has seen all removes of its key
  TwoPhase,       ///< a remove is final if it has seen an add, and otherwise it has no effect
  RemoveIsFinal,  ///< every remove is final
  Own,            ///< none of these, or the commands mean something else; the values are not judged
};

/// The declared specifications, by name of the algorithm. It is filled before `main` begins.
inline std::map<std::string_view, CrdtSpecification>& declared_specifications() {
  static std::map<std::string_view, CrdtSpecification> declared;
  return declared;
}

}  // namespace faultline
