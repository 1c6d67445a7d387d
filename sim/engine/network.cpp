#include "sim/engine/network.hpp"

#include <algorithm>
#include <span>

#include "sim/engine/facts.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

Fate SimulatedNetwork::send_disturbed(const Link& link, const Message& m, Key key) {
  if (const FaultLine cut = cut_between(m.from, m.to)) return Fate::drop(DropReason::Cut, cut);
  if (!message_faults_.is_idle())
    if (const auto fate = message_faults_.see(m)) return *fate;
  Fate fate = links_.carry(link, key, m);
  if (keeps_ties_in_order_ && !fate.dropped && m.from != m.to)
    for (Fate::Copy& copy : std::span(fate.copy, fate.copies)) order_after_ties(m, copy);
  return fate;
}

void SimulatedNetwork::adapt_to_transports(const Deployment& deployment) {
  for (const auto& stack : deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (layer.algorithm->about.sends_windows) keeps_ties_in_order_ = true;
}

/// A message keeps its random order, unless it would overtake an earlier one of its link that arrives at the same time.
void SimulatedNetwork::order_after_ties(const Message& m, Fate::Copy& copy) {
  constexpr std::uint64_t last_order = (std::uint64_t{1} << EventQueue::order_bits) - 1;
  copy.order = std::min(copy.order, last_order - order::number_mask);  // leaves room for those that follow
  while (!last_orders_.empty() && std::get<Time>(last_orders_.begin()->first) < m.sent)
    last_orders_.erase(last_orders_.begin());
  const auto [at, is_first] = last_orders_.try_emplace({m.sent + copy.after, m.from, m.to}, copy.order);
  if (!is_first) at->second = std::min(std::max(copy.order, at->second + 1), last_order);
  copy.order = at->second;
}

std::vector<KeptMessage> SimulatedNetwork::end(std::size_t line) {
  std::erase_if(cuts_, [&](const Cut& cut) { return cut.line == line; });
  links_.end(line);
  auto held = message_faults_.end(line);
  note_faults();
  return held;
}

std::vector<std::size_t> SimulatedNetwork::end_cuts() {
  std::vector<std::size_t> lines;
  for (const Cut& cut : cuts_) lines.push_back(cut.line);
  cuts_.clear();
  note_faults();
  return lines;
}

std::vector<KeptMessage> SimulatedNetwork::take_replayed(std::size_t line, const ReplayFault& f) {
  auto messages = message_faults_.take_replayed(line, f);
  note_faults();
  return messages;
}

namespace {
/// It takes quadratic time to check all links, so in a larger system only those between the first 300 processes count.
constexpr std::uint32_t most_checked = 300;

/// Calls `look(a, b)` for all ordered pairs of different correct processes, until it returns true.
template <class Look> bool any_pair(const std::vector<bool>& correct, const Look& look) {
  const auto n = std::min(static_cast<std::uint32_t>(correct.size()), most_checked);
  for (std::uint32_t a = 0; a < n; ++a)
    for (std::uint32_t b = 0; b < n; ++b)
      if (a != b && correct[a] && correct[b] && look(ProcessId{a}, ProcessId{b})) return true;
  return false;
}
}  // namespace

bool SimulatedNetwork::is_fair(const std::vector<bool>& correct) {
  if (cuts_.empty() && !message_faults_.may_silence() && !links_.may_lose_everything()) return true;
  if (correct.size() > most_checked) return false;  // perhaps only links of crashed processes are silent
  return !any_pair(correct, [&](ProcessId a, ProcessId b) {
    return cut_between(a, b) || links_.between(a, b).loses_everything() || message_faults_.silences(a, b);
  });
}

/// The links of a machine that is down or paused count as cut. Faults on single messages do not count, because they may
/// hit none of a client's.
void SimulatedNetwork::note_disconnected(RunFacts& f) {
  if (cuts_.empty() && !links_.may_lose_everything() && std::ranges::count(f.correct, false) == 0) return;
  for (std::uint32_t from = 0; from < f.processes; ++from)
    for (std::uint32_t to = 0; to < f.processes; ++to) {
      const ProcessId a{from}, b{to};
      if (a != b && (!f.correct[from] || cut_between(a, b) || links_.between(a, b).loses_everything()))
        f.disconnected.insert({{a, b}, {b, a}});
    }
}

void SimulatedNetwork::note_worst_links(RunFacts& f) {
  constexpr auto always = static_cast<Probability>(Draws::always);
  any_pair(f.correct, [&](ProcessId a, ProcessId b) {
    const Link& link = links_.between(a, b);
    f.worst_loss = std::max(f.worst_loss, static_cast<Probability>(link.loss) / always);
    if (link.burst) {
      f.worst_loss = std::max(f.worst_loss, link.burst->loss_good);
      f.worst_burst = std::max(f.worst_burst, link.burst->bad);
    }
    return false;
  });
}

}  // namespace faultline
