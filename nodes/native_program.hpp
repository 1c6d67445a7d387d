// native_program.hpp: a program that runs as an ordinary process of the operating system, beside an MPI rank.
//
// Such a program may have threads, and sees real time. So it never does the same twice. The rank writes all that the
// program says to a file beside its recording, and a replay reads this file in place of the program.
#pragma once
#include "nodes/wasm/program.hpp"

namespace faultline::nodes {

/// How this process of Faultline treats a program whose name does not end in ".wasm". Set it before the scenario is
/// read.
struct NativePrograms {
  enum class Mode : std::uint8_t { Refuse, Run, Replay };
  Mode mode = Mode::Refuse;
  std::string folder{};  ///< of the recordings
};
NativePrograms& native_programs();

bool is_native(const std::string& file);
/// Starts the program, or opens its recording. `name` is different for each start of a program in a run. Throws
/// std::runtime_error if the file of the recording cannot be opened.
std::unique_ptr<Instance> make_native_instance(const std::string& file, const std::vector<std::string>& arguments,
                                               const std::string& name);

}  // namespace faultline::nodes
