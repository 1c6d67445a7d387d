// running_program.hpp: a program that runs in a process, as a plain value.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "sim/core/json.hpp"
#include "sim/core/random.hpp"

namespace faultline::nodes {

class Instance;

/// What a program has done between two waits.
struct Reaction {
  std::string output;         ///< what it wrote to its standard output
  std::string log;            ///< and to its standard error
  std::optional<Time> wakes;  ///< the program waits for input, or until this time
  std::string ended;          ///< why it has ended; empty: it waits
  std::string last_words{};   ///< LastWords::clause(), if `log` has only the last part of what it wrote
};

/// What the clocks of a program show.
struct ProgramTime {
  Time monotonic{};
  Duration wall_ahead{};  ///< the wall clock shows `monotonic` plus this
};

/// A program and its state. Nobody can copy the state of a program that runs. But the state is a function of all that
/// the program was given since its start, and that can be copied. So this is the value, and a copy runs the program
/// again from its start when the copy is first used.
class RunningProgram {
 public:
  RunningProgram();
  RunningProgram(const RunningProgram&);
  RunningProgram(RunningProgram&&) noexcept;
  RunningProgram& operator=(RunningProgram) noexcept;
  ~RunningProgram();

  /// Starts the program. Throws std::runtime_error if it cannot be loaded.
  Reaction start(const std::string& file, std::vector<std::string> arguments, std::uint64_t seed, ProgramTime now);
  /// Gives it input, and lets it go on until it waits again. Without input, only time has passed.
  Reaction go_on(ProgramTime now, std::string_view input);
  bool is_running() const { return !file_.empty(); }

  template <class Out> void put(Out& out) const {
    if constexpr (std::is_same_v<Out, json::Writer>) {
      out.out += "{\"inputs\":" + std::to_string(inputs_.size()) + "}";
    } else {
      codec::put(out, file_), codec::put(out, arguments_), codec::put(out, seed_), codec::put(out, inputs_);
    }
  }
  void get(codec::Reader& in) {
    *this = {};
    codec::get(in, file_), codec::get(in, arguments_), codec::get(in, seed_), codec::get(in, inputs_);
  }

 private:
  struct Input {
    ProgramTime at{};
    std::string text;
  };
  Reaction give(const Input&);

  std::string file_;
  std::vector<std::string> arguments_;
  std::uint64_t seed_ = 0;
  std::vector<Input> inputs_;
  std::unique_ptr<Instance> instance_;  // null: it has to run again
};

}  // namespace faultline::nodes
