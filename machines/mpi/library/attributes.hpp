// attributes.hpp: the values that a program caches on communicators, datatypes and windows (MPI 3.1, section 6.7).
#pragma once
#include "machines/mpi/library/handle.hpp"

namespace faultline::libmpi {

enum PredefinedKey : unsigned char {
  TagUpperBound,
  HostRank,
  IoRank,
  WtimeIsGlobal,
  ApplicationNumber,
  LastUsedCode,
  UniverseSize,
  WindowBase,
  WindowSize,
  WindowUnit,
  WindowFlavor,
  WindowModel,
  FirstKeyOfProgram = 16
};

// Both call the program's callbacks.
void copy_attributes(const Object& from, Object& to);
void delete_attributes(Object&);

}  // namespace faultline::libmpi
