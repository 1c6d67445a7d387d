#include "tests/linux/cluster.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

namespace faultline::linux_test {

constexpr std::uint32_t first_address = 0x0a000001;

std::string cases_program() { return std::filesystem::read_symlink("/proc/self/exe").replace_filename("linux_cases"); }

Cluster::Cluster(std::size_t count, std::uint64_t seed, const std::function<void(MachineSetup&)>& change)
    : output(count),
      errors(count),
      statuses(count),
      wakes_(count) {
  if (const char* const shift = std::getenv("SEED_SHIFT")) seed += std::stoull(shift);  // tests/machines/elsewhere
  std::vector<MachineSetup::Host> hosts;
  hosts.reserve(count);
  for (std::uint32_t i = 0; i < count; ++i) hosts.push_back({"m" + std::to_string(i), first_address + i});
  for (const MachineSetup::Host& host : hosts) {
    MachineSetup setup{.name = host.name, .address = host.address, .hosts = hosts, .seed = mix(seed) + host.address};
    setup.visible = {std::filesystem::path(cases_program()).parent_path()};
    if (change) change(setup);
    machines_.push_back(std::make_unique<Machine>(std::move(setup)));
  }
}

Machine& Cluster::operator[](std::size_t machine) {
  machines_.at(machine)->set_time(now, wall_ahead);
  wakes_[machine] = now;
  return *machines_[machine];
}

std::vector<Machine*> Cluster::machines() const {
  std::vector<Machine*> all(machines_.size());
  std::ranges::transform(machines_, all.begin(), [](const auto& machine) { return machine.get(); });
  return all;
}

int Cluster::start(std::size_t machine, std::vector<std::string> arguments) {
  return (*this)[machine].start({std::move(arguments), {"PATH=/usr/local/bin:/usr/bin:/bin", "HOME=/data"}});
}

int Cluster::start_case(std::size_t machine, std::vector<std::string> name_and_arguments) {
  name_and_arguments.insert(name_and_arguments.begin(), cases_program());
  return start(machine, std::move(name_and_arguments));
}

void Cluster::go_on(std::size_t machine) {
  kernel::MachineOutput done = (*this)[machine].go_on();
  wakes_[machine] = done.wakes;
  for (Packet& packet : done.packets)
    if (const auto after = delay(packet)) packets_.emplace(now + *after, std::move(packet));
  for (const auto& line : done.texts) (line.is_error ? errors : output)[machine] += line.text + "\n";
  for (const auto& end : done.ends) statuses[machine].push_back(end.status);
}

void Cluster::run_for(Duration time) {
  const Time end = now + time;
  for (;;) {
    const auto first = std::ranges::min_element(wakes_, {}, [](auto wakes) { return wakes.value_or(Time::max()); });
    const Time wakes = first->value_or(Time::max());
    const Time arrives = packets_.empty() ? Time::max() : packets_.begin()->first;
    if (std::min(wakes, arrives) > end) break;
    before_event();
    now = std::max(now, std::min(wakes, arrives));
    if (wakes < arrives) {
      go_on(first - wakes_.begin());
    } else {
      const Packet packet = std::move(packets_.extract(packets_.begin()).mapped());
      (*this)[packet.to - first_address].receive(packet);
    }
  }
  now = end;
}

}  // namespace faultline::linux_test
