#include "kernel/core/kernel.hpp"

#include "kernel/core/lifetime.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/net/network.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "sim/core/hash.hpp"

namespace faultline::kernel {

Kernel::Kernel(MachineSetup given)
    : setup(std::move(given)),
      random(draws(stream("random numbers of programs"))),
      files(std::make_unique<FileSystem>(*this)),
      tracer(std::make_unique<Tracer>(*this)),
      network(std::make_unique<Network>(*this)),
      scheduler(std::make_unique<Scheduler>(*this)) {}

Kernel::~Kernel() { kill_all_processes(*this); }

Draws& Kernel::draws(Stream purpose) { return streams.try_emplace(purpose, Key(setup.seed, purpose)).first->second; }

void Kernel::reseed(std::uint64_t seed) {
  for (auto& [purpose, numbers] : streams) numbers = Draws(Key(seed, purpose));
}

void Kernel::note_gap(const std::string& sentence, const std::string& advice) {
  constexpr std::size_t most_gaps = 100;
  if (gaps.size() >= most_gaps || !gaps_without_advice.insert(sentence).second) return;
  gaps.push_back(advice.empty() ? sentence : sentence + "; " + advice);
  output.gaps.push_back(sentence);
}

void Kernel::note_missing(const std::string& name) {
  if (missing_features.insert(name).second) output.missing_features.push_back(name);
}

void Kernel::add_to_digest(std::string_view bytes) { digest = mix(digest + draw_step) ^ hash_of(bytes); }

void Kernel::add_alarm(std::weak_ptr<Alarm> alarm) { alarms.push_back(std::move(alarm)); }

Process* Kernel::find_process(int id) {
  const auto found = std::ranges::find(processes, id, &Process::id);
  return found == processes.end() ? nullptr : &*found;
}

Process* Kernel::find_process_of_thread(int id) {
  if (id == init.id) return &init;
  if (Thread* const thread = find_thread(id)) return &thread->process;
  Process* const process = find_process(id);
  return process && !process->is_zombie ? process : nullptr;
}

Thread* Kernel::find_thread(int id) {
  const auto found = std::ranges::find_if(threads, [id](const Thread& one) { return one.id == id && !one.has_ended; });
  return found == threads.end() ? nullptr : &*found;
}

}  // namespace faultline::kernel
