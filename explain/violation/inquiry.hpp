// inquiry.hpp: what is known about one violation while its notes are found.
#pragma once
#include "explain/violation/contents.hpp"
#include "explain/violation/notes.hpp"

namespace faultline::explain::violation {

struct Inquiry {
  const ViolatedRun& run;
  const Finding& finding;
  std::size_t event = 0;           ///< of the finding
  std::size_t end = 0;             ///< the last event that counts
  bool is_about_end = false;       ///< something is missing at the end of the run, as with a liveness property
  std::vector<ProcessId> named{};  ///< the processes of the violation's sentence
  /// The events that contradict each other: the violating one, and those that the sentence or the notes name.
  std::vector<std::size_t> witnesses{};
  Values values{};  ///< those that the violation is about
  Values parts{};   ///< texts of requests that are a part of only one of two answers, as after an append
  Values gained{};  ///< those that only the later one of two answers has
  std::vector<std::size_t> compared{};  ///< the events of these two answers, in their order

  const PastEvent& at(std::size_t i) const { return run.past.events[i]; }
  std::string name(ProcessId) const;
};

/// Adds the summary and the notes about values. Adds their events and values to the inquiry.
void compare_answers(Inquiry&, Notes&);
std::vector<Note> find_lost_messages(const Inquiry&);
std::vector<Note> find_lost_state(const Inquiry&);

}  // namespace faultline::explain::violation
