#include "sim/engine/links.hpp"

#include <algorithm>
#include <chrono>

#include "sim/fault/fault.hpp"

namespace faultline {
namespace {
/// The purposes of the random numbers of one message, besides its latency and its order. The latency has the key of the
/// message, and the order is the first bits of that key. If you change these numbers, all seeds give other runs. So
/// only add new ones at the end.
enum Draw : std::uint64_t { loss, duplication, reordering, corruption, copy_latency };

std::vector<bool> flags(const Target& target, std::uint32_t n) {
  std::vector<bool> in(n, resolved(target).empty());
  for (ProcessId p : resolved(target)) in[index(p)] = true;
  return in;
}
}  // namespace

std::uint64_t threshold(Probability p) {
  if (p >= 1) return Draws::always;
  return p <= 0 ? 0 : static_cast<std::uint64_t>(p * 18446744073709551616.0);
}

void Link::apply(const LinkModel& m) {
  if (m.latency) latency = *m.latency;
  if (m.loss) {
    loss = threshold(*m.loss);
    burst.reset();
  }
  if (m.burst) {
    burst = m.burst;
    loss = 0;
  }
  if (m.duplication) duplication = threshold(*m.duplication);
  if (m.corruption) corruption = threshold(*m.corruption);
  if (m.reordering) {
    reordering = threshold(m.reordering->rate);
    reordering_by = m.reordering->by;
  }
  if (m.bandwidth) bandwidth = m.bandwidth;
  if (m.fifo) fifo = *m.fifo;
  has_only_latency = !loss && !duplication && !corruption && !reordering && !burst && !bandwidth && !uplink && !fifo;
}

Links::Links(const Scenario& s)
    : model_(&s.network),
      rules_(s),
      processes_(s.processes.count),
      bursts_(s.seed, stream("burst")) {
  base_.uplink = s.network.uplink;
  base_.apply(s.network.base);
  loopback_.latency = s.network.loopback;
  special_ = !s.network.links.empty() || !s.network.between.empty();
}

void Links::reseed(std::uint64_t seed) { bursts_ = Key(seed, stream("burst")); }

void Links::begin(std::size_t line, const LinkFault& f) {
  degraded_.push_back({line, flags(f.from, processes_), flags(f.to, processes_), f.model, f.both});
  links_.clear();
  special_ = true;
}

bool Links::end(std::size_t line) {
  if (!std::erase_if(degraded_, [&](const Degraded& d) { return d.line == line; })) return false;
  links_.clear();
  special_ = !degraded_.empty() || !model_->links.empty() || !model_->between.empty();
  return true;
}

bool Links::may_lose_everything() const {
  const auto loses = [this](const auto& rule) {
    Link link = base_;
    link.apply(rule.model);
    return link.loses_everything();
  };
  return base_.loses_everything() || std::ranges::any_of(model_->links, loses) ||
         std::ranges::any_of(model_->between, loses) || std::ranges::any_of(degraded_, loses);
}

const Link& Links::special_link(ProcessId from, ProcessId to) {
  auto [at, is_new] = links_.try_emplace(pair(from, to));
  if (is_new) at->second = resolve(from, to);
  return at->second;
}

Link Links::resolve(ProcessId from, ProcessId to) const {
  Link link = base_;
  for (const LinkModel* rule : rules_.of(from, to)) link.apply(*rule);
  for (const Degraded& d : degraded_)
    if ((d.from[index(from)] && d.to[index(to)]) || (d.both && d.from[index(to)] && d.to[index(from)])) {
      const Link before = link;
      link.apply(d.model);
      if (link != before) link.fault = d.line;
    }
  return link;
}

/// Returns the probability of a loss now, as a threshold. Bursts follow the Gilbert-Elliott model: good and bad spans
/// of time alternate, whether messages are sent or not. Time is divided into windows, and the spans of each window are
/// drawn without those before it. So a link that was silent for a day needs no more random numbers than a busy one. The
/// first span of a window is bad with the probability that a link is bad in the long run.
std::uint64_t Links::loss_now(const Link& link, const Message& m) {
  if (!link.burst) return link.loss;
  const auto good = link.burst->good.count(), bad = link.burst->bad.count();
  constexpr std::int64_t year = Duration(std::chrono::hours(8760)).count();
  const auto window = 100 * std::min(good + bad, year);
  Memory& memory = memory_[pair(m.from, m.to)];
  if (const auto at = m.sent.time_since_epoch().count() / window; at != memory.window) {
    memory.window = at;
    memory.spans = 0;
    memory.burst_until = Time(Duration(at * window));
  }
  while (memory.burst_until <= m.sent) {
    Draws draws(bursts_.of(index(m.from), index(m.to), static_cast<std::uint64_t>(memory.window), memory.spans));
    if (memory.spans++ > 0) memory.bad = !memory.bad;
    else memory.bad = draws.below(static_cast<std::uint64_t>(good + bad)) < static_cast<std::uint64_t>(bad);
    Distribution span{Exponential{memory.bad ? link.burst->bad : link.burst->good}, Duration(1), {}};
    memory.burst_until += span.sample(draws);
  }
  return threshold(memory.bad ? link.burst->loss_bad : link.burst->loss_good);
}

/// Returns how long a message that comes at time `now` waits in a queue with limited bandwidth, with its own
/// transmission. `free_at` is when the queue is empty. Returns nothing if the queue is full.
std::optional<Duration> Links::transmission_time(const Bandwidth& bandwidth, Time& free_at, Time now,
                                                 std::size_t bytes) {
  constexpr __int128 second = 1'000'000'000;
  const auto rate = static_cast<__int128>(bandwidth.bytes_per_second);
  const auto queued = std::max(free_at - now, Duration{});
  if (queued.count() * rate / second > static_cast<__int128>(bandwidth.queue_bytes)) return {};
  const Duration takes(static_cast<std::int64_t>(static_cast<__int128>(bytes) * second / rate));
  free_at = std::max(free_at, now) + takes;
  return free_at - now;
}

/// The message first waits in the queue of its sender, and then in that of the link. Returns nothing if one is full.
std::optional<Duration> Links::time_in_queues(const Link& link, const Message& m) {
  Duration waited{};
  if (link.uplink) {
    const auto takes = transmission_time(*link.uplink, uplinks_[m.from], m.sent, m.bytes.size());
    if (!takes) return {};
    waited = *takes;
  }
  if (!link.bandwidth) return waited;
  const auto takes =
      transmission_time(*link.bandwidth, memory_[pair(m.from, m.to)].free_at, m.sent + waited, m.bytes.size());
  if (!takes) return {};
  return waited + *takes;
}

/// The order is that of a real link. The message waits in the queue. Then it may be lost, duplicated, reordered or
/// corrupted. In the end, a FIFO link delivers it after all earlier messages.
Fate Links::carry(const Link& link, Key key, const Message& m) {
  const auto waiting = time_in_queues(link, m);
  if (!waiting) return Fate::drop(DropReason::QueueFull, link.fault);
  if (const auto chance = loss_now(link, m); chance && Draws(key.of(loss)).chance(chance))
    return Fate::drop(DropReason::Loss, link.fault);
  Fate fate;
  fate.fault = link.fault;
  fate.copy[0] = delay(link, key);
  if (link.duplication && Draws(key.of(duplication)).chance(link.duplication)) {
    fate.copies = 2;
    fate.copy[1] = delay(link, key.of(copy_latency));
  }
  if (link.reordering) {
    Draws draws(key.of(reordering));
    if (draws.chance(link.reordering)) fate.copy[0].after += link.reordering_by.sample(draws);
  }
  if (link.corruption) {
    Draws draws(key.of(corruption));
    fate.copy[0].corrupted = draws.chance(link.corruption);
    fate.copy[0].noise = draws.next();
  }
  for (std::uint8_t i = 0; i < fate.copies; ++i) {
    fate.copy[i].after += *waiting;
    if (!link.fifo) continue;
    Memory& memory = memory_[pair(m.from, m.to)];
    memory.last_arrival = std::max(memory.last_arrival + Duration(1), m.sent + fate.copy[i].after);
    fate.copy[i].after = memory.last_arrival - m.sent;
  }
  return fate;
}

}  // namespace faultline
