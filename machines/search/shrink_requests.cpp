// The shrink passes that remove the clients, keys and requests of workloads.
#include <algorithm>
#include <set>

#include "faults/shrinking/removals.hpp"
#include "machines/search/shrink_plan.hpp"
#include "machines/search/smaller_machines.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::shrinking {
namespace {

/// The value of a transaction without one of its steps. Nothing if it has no such step, or no other one.
std::optional<std::string> transaction_without_step(const std::string& steps, std::size_t gone) {
  const auto parsed = json_text::parse(steps);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (document == nullptr || document->root().size() < 2 || gone >= document->root().size()) return {};
  std::string rest;
  std::size_t number = 0;
  for (const json_text::Value step : document->root().children())
    if (number++ != gone) rest.append(rest.empty() ? "[" : ",").append(step.text());
  return rest + "]";
}

class RequestPasses {
 public:
  using Request = MachineWorkload::Request;
  explicit RequestPasses(ShrinkDriver& driver) : driver_(driver), seeds_(driver.seeds_if_stuck()) {}

  void shrink_random() {
    for (std::size_t group = best().machines.size(); group-- > 0;) {
      const MachineGroup had = best().machines[group];
      if (!had.workload || had.workload->requests) continue;
      for (std::uint32_t left = 1; left < had.count && left <= 2; ++left)
        if (driver_.attempt([&](Scenario& s) { keep_clients(s, group, left); }, seeds_)) break;
    }
    driver_.attempt([](Scenario& s) {
      for (MachineGroup& group : s.machines) {
        if (!group.workload || group.workload->requests) continue;
        group.workload->keys = 1;
        group.workload->active_keys = 0;
      }
    });
    // The run stays the same up to that time, so these often succeed.
    const Time failed_at = driver_.failed_at();
    for (const Time at : {last_beginning(), course().calm_before(failed_at), failed_at})
      if (driver_.attempt([&](Scenario& s) { smaller_machines::stop_requests_at(s, course(), at); })) break;
  }

  void shrink_written() {
    const auto has_workload = [](const MachineGroup& group) { return group.workload.has_value(); };
    if (std::ranges::none_of(best().machines, has_workload)) return;
    driver_.attempt([&](Scenario& s) { smaller_machines::write_requests_out(s, course()); }, 3 + seeds_);
    for (std::size_t line = 0; line < best().faults.size(); ++line) aim_at_last_request(line);
    const Time calm = course().calm_before(driver_.failed_at());
    if (calm > Time{}) keep([&](const Request& r, std::size_t) { return r.at <= calm; }, 0);  // the same run until then
    for (const std::size_t count : {1, 3, 9})
      if (keep_near_moments(count)) break;
    keep_one_key();
    remove_by_halves();
    remove_steps_of_transactions();
    remove_clients();
    driver_.attempt(smaller_machines::remove_unused_keys, seeds_);
    driver_.attempt(round_times);
  }

 private:
  const Scenario& best() const { return driver_.best(); }
  const RealCourse& course() const { return driver_.course(); }
  std::size_t count_requests() const { return count_written_requests(best()); }
  std::vector<Request> requests_by_time() const {
    std::vector<Request> all;
    for (const MachineGroup& group : best().machines)
      if (group.workload && group.workload->requests)
        all.insert(all.end(), group.workload->requests->begin(), group.workload->requests->end());
    std::ranges::stable_sort(all, {}, &Request::at);
    return all;
  }
  Time last_beginning() const {
    Time last{};
    for (const RealCourse::Disturbance& disturbance : course().disturbances)
      if (disturbance.from <= driver_.failed_at()) last = std::max(last, disturbance.from);
    return last;
  }
  static void keep_clients(Scenario& s, std::size_t group, std::uint32_t left) {
    for (std::uint32_t count = s.machines[group].count; count > left; --count)
      smaller_machines::remove_client(s, group, count - 1);
  }
  bool keep(const std::function<bool(const Request&, std::size_t)>& stays, std::uint64_t other_seeds) {
    return driver_.attempt([&](Scenario& s) { smaller_machines::keep_requests(s, course(), stays); }, other_seeds);
  }

  /// A fault that waits for the first event after one request does not depend on earlier requests.
  void aim_at_last_request(std::size_t line) {
    const std::optional<Time> began = course().beginnings.at(line);
    if (!began || !best().faults[line].when) return;
    std::vector<Request> before = requests_by_time();
    const Time event = *began - best().faults[line].when->delay;
    std::erase_if(before, [&](const Request& r) { return r.at > event || r.at < best().faults[line].at; });
    for (int tries = 0; tries < 2 && !before.empty(); ++tries, before.pop_back()) {
      if (before.size() == 1 && best().faults[line].when->nth == 1) return;
      const bool is_aimed = driver_.attempt([&](Scenario& s) {
        s.faults[line].at = before.back().at;
        s.faults[line].when->nth = 1;
      });
      if (is_aimed) return;
    }
  }

  /// Keeps so many requests before each beginning and each end of a fault, and before the failure.
  bool keep_near_moments(std::size_t count) {
    std::vector<Time> moments{driver_.failed_at()};
    for (const auto& [from, to] : course().disturbances) moments.insert(moments.end(), {from, to});
    const std::vector<Request> all = requests_by_time();
    std::set<Time> kept;
    for (const Time moment : moments) {
      auto request = std::ranges::upper_bound(all, moment, {}, &Request::at);
      for (std::size_t i = 0; i < count && request != all.begin(); ++i) kept.insert((--request)->at);
    }
    if (2 * kept.size() > all.size()) return false;  // remove_by_halves() gains as much
    return keep([&](const Request& r, std::size_t) { return kept.contains(r.at); }, driver_.early_seeds());
  }

  void keep_one_key() {
    constexpr std::size_t most_keys = 4;
    std::vector<std::string> keys;  // the latest first
    for (const Request& request : requests_by_time()) {
      std::erase(keys, request.key);
      keys.insert(keys.begin(), request.key);
    }
    if (keys.size() < 2 || count_requests() < 2 * keys.size()) return;
    for (std::size_t i = 0; i < std::min(keys.size(), most_keys); ++i)
      if (keep([&](const Request& r, std::size_t) { return r.key == keys[i]; }, 0)) return;
  }

  void remove_by_halves() {
    const auto remove = [&](std::size_t begin, std::size_t end) {
      keep([&](const Request&, std::size_t i) { return i < begin || i >= end; }, seeds_);
    };
    removals::try_ranges([&] { return driver_.is_over() ? 0 : count_requests(); }, remove);
  }

  void remove_steps_of_transactions() {
    for (std::size_t group = 0; group < best().machines.size(); ++group) {
      const std::optional<MachineWorkload> had = best().machines[group].workload;
      if (!had || had->kind != MachineWorkload::Kind::ListAppend || !had->requests) continue;
      for (std::size_t line = had->requests->size(); line-- > 0;) remove_steps(group, line);
    }
  }
  void remove_steps(std::size_t group, std::size_t line) {
    const auto steps_in = [&](auto& s) -> auto& { return s.machines[group].workload->requests->at(line).value; };
    std::size_t step = 0;
    while (const auto rest = transaction_without_step(steps_in(best()), step))
      if (!driver_.attempt([&](Scenario& s) { steps_in(s) = *rest; }, seeds_)) ++step;
  }

  void remove_clients() {
    for (std::size_t group = best().machines.size(); group-- > 0;) {
      if (!best().machines[group].workload || !best().machines[group].workload->requests) continue;
      const auto by_one_client = [&](Scenario& s) {
        for (Request& request : *s.machines[group].workload->requests) request.client = 0;
        keep_clients(s, group, 1);
      };
      driver_.attempt(by_one_client, seeds_);
      for (std::uint32_t client = best().machines[group].count; client-- > 0;)
        driver_.attempt([&](Scenario& s) { smaller_machines::remove_client(s, group, client); }, seeds_);
    }
  }

  /// A fault that is aimed at a request stays so.
  static void round_times(Scenario& s) {
    const auto round_down = [](Time& at) { at = std::chrono::floor<std::chrono::milliseconds>(at); };
    for (MachineGroup& group : s.machines)
      if (group.workload && group.workload->requests)
        for (Request& request : *group.workload->requests) round_down(request.at);
    for (Fault& fault : s.faults)
      if (fault.when) round_down(fault.at);
  }

  ShrinkDriver& driver_;
  const std::uint64_t seeds_;
};

}  // namespace

void reduce_random_requests(ShrinkDriver& driver) { RequestPasses(driver).shrink_random(); }
void reduce_written_requests(ShrinkDriver& driver) { RequestPasses(driver).shrink_written(); }

}  // namespace faultline::shrinking
