// The steps of a search that was interrupted.
//
// The file has the numbers of states and messages, and which steps are known. Their outcomes are computed again. If
// that leads to anything that the file does not have, the algorithm has changed, and the visited states mean nothing.
#include "explore/steps.hpp"

namespace faultline {

void Steps::save(SavedFile& file) const {
  file.write(std::uint64_t{states_.size()});
  for (const LocalState& s : states_) file.write_text(codec::encode(s));
  file.write_text(codec::encode(messages_));
  file.write_text(codec::encode(coins_));
  file.write_text(codec::encode(has_skipped_numbers_));
  file.write(std::uint64_t{outcomes_.size()});
  steps_.each([&](std::uint64_t key, std::uint32_t) { file.write(key); });
}

void Steps::load(SavedFile& file) {
  load_states(file);
  coins_ = file.read_value<std::vector<Coin>>();
  load_steps(file);
}

void Steps::load_states(SavedFile& file) {
  std::uint64_t count = 0;
  file.read(count);
  for (std::uint64_t i = 0; i < count; ++i) {
    auto s = file.read_value<LocalState>();
    file.check(index(s.id) < requests_.size(), "it names a process that is not there");
    if (!Process(deployment_.of(s.id)).get(s.process) || number_of(std::move(s)) != i) throw SavedIsWrong{};
  }
  for (std::uint32_t p = 0; p < requests_.size(); ++p)
    if (first_state(ProcessId{p}) >= count) throw SavedIsWrong{};
  std::uint32_t number = 0;
  for (const SentMessage& m : file.read_value<std::vector<SentMessage>>())
    if (number_of(m) != number++) throw SavedIsWrong{};
}

void Steps::load_steps(SavedFile& file) {
  const auto sizes = [this] { return std::tuple(states_.size(), messages_.size(), histories_.count_events()); };
  const auto saved = sizes();
  has_skipped_numbers_ = file.read_value<bool>();
  std::uint64_t count = 0;
  for (file.read(count); count > 0; --count) {  // may_repeat() needs all steps
    std::uint64_t key = 0;
    file.read(key);
    const auto [state, input] = step_of(key);
    file.check(state < states_.size(), "a step begins in a state that is not there");
    outcomes(state, input);
  }
  if (sizes() != saved) throw SavedIsWrong{};
}

}  // namespace faultline
