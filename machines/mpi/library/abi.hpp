// abi.hpp: the types and constants with which Open MPI's mpi.h compiles a program. tests/libmpi compares them.
#pragma once
#include <cstddef>

namespace faultline::libmpi {

using Aint = std::ptrdiff_t;
using Count = long long;

struct Status {
  int source, tag, error, is_cancelled;
  std::size_t bytes;
};

inline constexpr int any_source = -1, any_tag = -1, proc_null = -2, undefined = -32766;
inline constexpr int largest_tag = 0x7fff'ffff;
inline constexpr Status empty_status{any_source, any_tag, 0, 0, 0};
inline bool is_in_place(const void* buffer) { return reinterpret_cast<Aint>(buffer) == 1; }

enum Comparison : unsigned char { Identical, Congruent, Similar, Unequal };

enum ErrorClass : unsigned char {
  Success,
  ErrBuffer,
  ErrCount,
  ErrType,
  ErrTag,
  ErrComm,
  ErrRank,
  ErrRequest,
  ErrRoot,
  ErrGroup,
  ErrOp,
  ErrTopology,
  ErrDims,
  ErrArg,
  ErrTruncate = 15,
  ErrOther,
  ErrInStatus = 18,
  ErrDisp = 26,
  ErrInfoKey = 31,
  ErrInfoNoKey,
  ErrInfo = 34,
  ErrKeyval = 36,
  ErrLockType,
  ErrNoMemory = 39,
  ErrRmaSync = 47,
  ErrSize = 49,
  ErrWin = 53,
  ErrRmaRange = 68,
  ErrRmaAttach,
};

/// Defines the symbol whose address is a predefined handle. A program copies it when it loads, so the size must be
/// Open MPI's. The content is never used.
#define FAULTLINE_HANDLE(symbol, size)                        \
  extern "C" {                                                \
  char symbol[size]; /* NOLINT(bugprone-macro-parentheses) */ \
  }

}  // namespace faultline::libmpi
