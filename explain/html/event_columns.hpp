// event_columns.hpp: the events of a page, which may be fewer than those of its run.
#pragma once
#include <vector>

#include "explain/timeline/run_log.hpp"

namespace faultline::explain {

/// The events as the page numbers them. The log must outlive this.
class EventColumns {
 public:
  explicit EventColumns(const RunLog& log) : log_(log) {}

  /// Only these events of the log get a number. `causes` has the cause of each of them by that number.
  void thin_out(std::vector<std::size_t> events, std::vector<std::size_t> causes);

  std::size_t size() const { return is_thin_ ? events_.size() : log_.events.size(); }
  const RunLog::Event& operator[](std::size_t i) const { return log_.events[is_thin_ ? events_[i] : i]; }
  /// RunLog::no_event if it has none.
  std::size_t cause(std::size_t i) const { return is_thin_ ? causes_[i] : log_.events[i].cause; }

  /// Says for each event whether a page with the window of the log needs it. It needs the events in the window and the
  /// `named` ones, their nearest causes, and the ends of their messages. It also needs requests, answers, faults, lost
  /// messages and the lines of logs, because it shows these for the whole run.
  std::vector<bool> find_needed(const std::vector<std::size_t>& named) const;

 private:
  const RunLog& log_;
  bool is_thin_ = false;
  std::vector<std::size_t> events_, causes_;
};

}  // namespace faultline::explain
