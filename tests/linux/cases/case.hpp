// Small programs that make system calls and print the results. `linux_cases NAME [ARGUMENT...]` runs one of them.
//
// A COMPARED case runs on the real kernel and in a machine, each time in an empty folder, and must print the same. It
// uses only this folder and the loopback interface, and ends within a few tenths of a second. A SIMULATED case runs
// only in machines, for a test that names it.
#pragma once
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

namespace linux_cases {

extern char** arguments;  ///< after the name of the case

bool add_case(const char* name, void (*run)(), bool is_compared);

/// Prints a result, or the name of the error if it is -1. Returns the result.
long show_result(const char* what, long result);

}  // namespace linux_cases

#define LINUX_CASE(name, is_compared)                                                         \
  static void case_##name();                                                                  \
  static const bool has_case_##name = linux_cases::add_case(#name, case_##name, is_compared); \
  static void case_##name()
#define COMPARED(name) LINUX_CASE(name, true)
#define SIMULATED(name) LINUX_CASE(name, false)
/// Prints the expression and its value.
#define SHOW(...) linux_cases::show_result(#__VA_ARGS__, static_cast<long>(__VA_ARGS__))
