// client_requests.hpp: the requests at a port whose clients ask for one thing at a time, for the property that each
// request is answered.
#pragma once
#include <utility>

#include "check/forgetful.hpp"

namespace faultline {

/// `Content` is what a checker needs to know of a request. Of answered requests, a long run keeps only a count for each
/// process. That is never too much, because an answer concerns only the last request of its process.
template <class Content> class ClientRequests {
 public:
  struct Request {
    ProcessId process;
    Time at;
    std::uint64_t record;
    Content content;
    bool is_answered = false;
    bool is_abandoned = false;  ///< by a crash of its process
  };

  explicit ClientRequests(std::uint32_t processes) : open_(processes) {}

  void ask(const Observation& o, Content content, Forgetting& forgetting) {
    if (forgetting.is_due(requests_.size())) forget_answered(forgetting);
    open_[index(o.process)] = requests_.size();
    requests_.push_back({o.process, o.at, o.record, std::move(content)});
  }
  /// The request for which the client of `p` waits, or null. The pointer is valid until the next ask().
  const Request* open(ProcessId p) const {
    const auto& place = open_[index(p)];
    return place ? &requests_[*place] : nullptr;
  }
  /// Counts open(p) as answered, and returns it.
  const Request* answer(ProcessId p) {
    const auto place = std::exchange(open_[index(p)], {});
    if (!place) return nullptr;
    requests_[*place].is_answered = true;
    return &requests_[*place];
  }
  void crash(ProcessId p) {
    if (const auto place = std::exchange(open_[index(p)], {})) requests_[*place].is_abandoned = true;
  }

  /// The requests that are not forgotten, in their order. All without an answer are among them.
  const std::vector<Request>& kept() const { return requests_; }
  /// Adds a goal for each request of a correct process, unless a crash has ended it. `missed` makes the violation.
  template <class Missed> void add_to(Goals& goals, const RunFacts& run, const Missed& missed) const {
    for (const auto& [process, answered] : forgotten_)
      if (is_correct(run, process)) answered.add_to(goals, 1);
    for (const Request& r : requests_)
      if (is_correct(run, r.process) && !r.is_abandoned)
        goals.add(r.at, r.is_answered, r.record, [&] { return missed(r); });
  }

 private:
  void forget_answered(Forgetting& forgetting) {
    std::vector<Request> unanswered;
    for (std::size_t place = 0; place < requests_.size(); ++place) {
      Request& r = requests_[place];
      if (r.is_answered) {
        forgotten_[r.process].add(r.at);
        continue;
      }
      auto& open = open_[index(r.process)];
      if (open == place) open = unanswered.size();
      unanswered.push_back(std::move(r));
    }
    forgetting.note_kept(requests_.size(), unanswered.size());
    requests_ = std::move(unanswered);
  }

  std::vector<std::optional<std::size_t>> open_;  // by process: the place of open() in requests_
  std::vector<Request> requests_;
  std::map<ProcessId, ForgottenGoals> forgotten_;
};

}  // namespace faultline
