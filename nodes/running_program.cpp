#include "nodes/running_program.hpp"

#include "nodes/native_program.hpp"

namespace faultline::nodes {

RunningProgram::RunningProgram() = default;
RunningProgram::RunningProgram(const RunningProgram& other)
    : file_(other.file_),
      arguments_(other.arguments_),
      seed_(other.seed_),
      inputs_(other.inputs_) {}
RunningProgram::RunningProgram(RunningProgram&&) noexcept = default;
RunningProgram& RunningProgram::operator=(RunningProgram other) noexcept {
  file_.swap(other.file_);
  arguments_.swap(other.arguments_);
  std::swap(seed_, other.seed_);
  inputs_.swap(other.inputs_);
  instance_.swap(other.instance_);
  return *this;
}
RunningProgram::~RunningProgram() = default;

Reaction RunningProgram::start(const std::string& file, std::vector<std::string> arguments, std::uint64_t seed,
                               ProgramTime now) {
  *this = {};
  file_ = file;
  arguments_ = std::move(arguments);
  seed_ = seed;
  return go_on(now, {});
}

Reaction RunningProgram::go_on(ProgramTime now, std::string_view input) {
  if (!instance_) {
    const Time started = (inputs_.empty() ? now : inputs_.front().at).monotonic;
    if (is_native(file_))
      instance_ = make_native_instance(
          file_, arguments_, std::to_string(seed_) + "-" + std::to_string(started.time_since_epoch().count()));
    else instance_ = Instance::make(Program::load(file_), Draws(Key(seed_, stream("program"))), arguments_);
    for (const Input& before : inputs_) give(before);
  }
  return give(inputs_.emplace_back(now, std::string(input)));
}

Reaction RunningProgram::give(const Input& input) {
  System& system = instance_->system;
  system.now = std::max(system.now, input.at.monotonic);  // the looks at the clock may have taken it further
  system.wall_ahead = input.at.wall_ahead;
  system.input += input.text;
  instance_->run();
  return {std::exchange(system.output, {}), std::exchange(system.log, {}), system.wakes, instance_->ended};
}

}  // namespace faultline::nodes
