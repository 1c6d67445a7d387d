// erasure_codes.hpp: skips the test cases that need Reed-Solomon codes in a build without them.
#pragma once
#include <cstdio>

#include "protocols/storage/erasure_code.hpp"

namespace faultline::testing {

/// Returns true if the calling test case cannot run, and prints the line that tools/test reports as a skip.
inline bool skip_without_erasure_codes() {
  if (ErasureCode::is_available()) return false;
  std::puts("skipped: Reed-Solomon codes need ISA-L (Debian's package libisal-dev)");
  return true;
}

}  // namespace faultline::testing
