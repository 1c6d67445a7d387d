#include "mpi_backend/rank_worker_pool.hpp"

#include <algorithm>
#include <stdexcept>
#include <system_error>
#include <thread>

#include "mpi_backend/build_id.hpp"
#include "mpi_backend/watchdog.hpp"
#include "sim/core/codec.hpp"

namespace faultline::mpi {
namespace {
using namespace std::chrono_literals;

constexpr auto poll_interval = 1ms, heartbeat_interval = 500ms;

/// The messages between rank 0 and the other ranks.
namespace campaign {

/// The first message of each other rank.
struct Hello {
  std::uint64_t build = 0;
  std::uint32_t workers = 0;
};
/// The answer of rank 0, and the beginning of each later target. A long text comes in pieces, because the transport
/// drops what does not fit into its queue.
struct Target {
  std::uint64_t number = 0;
  std::uint64_t from_byte = 0, size = 0;  ///< `size` is that of the whole text
  std::string piece;
};
/// The rank has so many bytes of the target. If these are all, it can take tasks.
struct Received {
  std::uint64_t target = 0, bytes = 0;
};
/// The rank cannot work on the target.
struct Refusal {
  std::string reason;
};
/// The rank runs this task, and sends a Result with the same ID.
struct Task {
  std::uint64_t id = 0;
  std::string text;
};
struct Result {
  std::uint64_t target = 0;
  Answer answer;
};
/// A task has thrown an exception. The rank answers no more tasks of this target.
struct Thrown {
  std::uint64_t target = 0;
  TaskError error;
};
/// The rank sends it back.
struct Echo {
  std::uint8_t none = 0;
};
struct Heartbeat {
  std::uint8_t none = 0;
};
struct Shutdown {
  std::int32_t exit_code = 0;
  bool can_finalize = true;
};
using Message = std::variant<Hello, Target, Received, Refusal, Task, Result, Thrown, Echo, Heartbeat, Shutdown>;

}  // namespace campaign

template <class M> void send_to(Transport& transport, std::size_t rank, const M& message) {
  transport.send(static_cast<int>(rank), codec::encode(campaign::Message{message}));
}

template <class M> void send_to_others(Transport& transport, const M& message) {
  for (int rank = 1; rank < transport.size(); ++rank) send_to(transport, static_cast<std::size_t>(rank), message);
}

bool flush(Transport& transport) {
  return transport.flush([](int) {});
}

}  // namespace

// ---- rank 0 -------------------------------------------------------------------------------------

RankWorkerPool::RankWorkerPool(Transport& transport, const std::string& target, Workers& own, unsigned count,
                               PrintError print_error)
    : RankWorkerPool(transport, count, std::move(print_error), "the campaign") {
  begin(target, own);
}

RankWorkerPool::RankWorkerPool(Transport& transport, unsigned count, PrintError print_error, std::string name)
    : transport_(transport),
      print_error_(std::move(print_error)),
      name_(std::move(name)),
      members_(static_cast<std::size_t>(transport.size())) {
  for (Member& m : members_) m.last_message = Clock::now();
  members_[0].workers = count;
}

void RankWorkerPool::begin(const std::string& target, Workers& own) {
  target_ = target;
  ++target_number_;
  own_ = &own;
  for (Member& m : members_) m.is_ready = false;
  members_[0].is_ready = true;
  for (std::size_t rank = 1; rank < members_.size(); ++rank)
    if (members_[rank].workers > 0) send_target(rank, 0);
}

void RankWorkerPool::end() {
  ++target_number_;
  own_ = nullptr;
  for (Member& m : members_) m.tasks.clear();
}

void RankWorkerPool::send_target(std::size_t rank, std::size_t from_byte) {
  constexpr std::size_t piece = std::size_t{1} << 18;
  send_to(transport_, rank,
          campaign::Target{target_number_, from_byte, target_.size(), target_.substr(from_byte, piece)});
}

void RankWorkerPool::wait_for_ranks(std::chrono::milliseconds timeout) {
  const auto end = Clock::now() + timeout;
  const auto is_missing = [](const Member& m) { return !m.is_ready && !m.is_excluded; };
  while (std::ranges::any_of(members_, is_missing) && Clock::now() < end) wait(0ms);
}

std::size_t RankWorkerPool::count_workers() const {
  std::size_t count = 0;
  for (const Member& m : members_) count += m.is_ready ? m.workers : 0;
  return count;
}

bool RankWorkerPool::wants_more() const {
  const auto has_room = [&](const Member& m) { return m.is_ready && m.tasks.size() < m.workers * most_tasks_; };
  return std::ranges::any_of(members_, has_room);
}

void RankWorkerPool::give(std::uint64_t id, std::string_view task) {
  std::size_t best = 0;  // the rank with the fewest tasks for each worker
  for (std::size_t rank = 1; rank < members_.size(); ++rank) {
    const Member &a = members_[rank], &b = members_[best];
    if (a.is_ready && a.tasks.size() * b.workers < b.tasks.size() * a.workers) best = rank;
  }
  members_[best].tasks.emplace(id, task);
  if (best == 0) own_->give(id, task);
  else send_to(transport_, best, campaign::Task{id, std::string(task)});
}

std::vector<Answer> RankWorkerPool::wait(std::chrono::milliseconds timeout) {
  const auto end = Clock::now() + timeout;
  std::vector<Answer> answers;
  do {
    flush(transport_);
    for (Answer& answer : own_->wait(poll_interval)) {
      members_[0].tasks.erase(answer.id);
      answers.push_back(std::move(answer));
    }
    poll(answers);
  } while (answers.empty() && Clock::now() < end);
  return answers;
}

void RankWorkerPool::poll(std::vector<Answer>& answers) {
  const auto handle = [&](int from, std::string_view bytes) {
    handle_message(static_cast<std::size_t>(from), bytes, answers);
  };
  transport_.poll(handle);
  if (Clock::now() >= next_heartbeat_) {
    next_heartbeat_ = Clock::now() + heartbeat_interval;
    send_heartbeats(transport_);
    const auto end = Clock::now() + heartbeat_interval / 5;
    while (transport_.poll(handle) && Clock::now() < end) {}  // heartbeats pile up while rank 0 does something else
    exclude_silent_ranks();
  }
  if (thrown_) std::exchange(thrown_, {})->rethrow();
}

void RankWorkerPool::keep_alive() {
  std::vector<Answer> none;
  if (Clock::now() >= next_heartbeat_) poll(none);
}

bool RankWorkerPool::are_all_alive() {
  for (std::size_t rank = 1; rank < members_.size(); ++rank) members_[rank].is_asked = true;
  send_to_others(transport_, campaign::Echo{});
  const auto is_awaited = [](const Member& m) { return m.is_asked && !m.is_excluded; };
  for (std::vector<Answer> none; std::ranges::any_of(members_, is_awaited); poll(none)) {
    flush(transport_);
    std::this_thread::sleep_for(poll_interval);
  }
  return !has_silent_rank();
}

void RankWorkerPool::handle_message(std::size_t from, std::string_view bytes, std::vector<Answer>& answers) {
  Member& member = members_[from];
  if (member.is_excluded) return;
  member.last_message = Clock::now();
  auto message = codec::decode<campaign::Message>(bytes);
  if (!message) return exclude(from, "sent a message that rank 0 cannot read");
  if (const auto* hello = std::get_if<campaign::Hello>(&*message)) {
    if (hello->build != build_id()) return exclude(from, "runs a different build of faultline-mpi than rank 0");
    member.workers = hello->workers;
    if (own_) send_target(from, 0);
  } else if (const auto* received = std::get_if<campaign::Received>(&*message)) {
    if (received->target != target_number_) return;
    member.is_ready = received->bytes == target_.size();
    if (!member.is_ready) send_target(from, received->bytes);
  } else if (const auto* refusal = std::get_if<campaign::Refusal>(&*message)) {
    exclude(from, "cannot take part (" + refusal->reason + ")");
  } else if (auto* result = std::get_if<campaign::Result>(&*message)) {
    const bool is_expected = result->target == target_number_ && member.tasks.erase(result->answer.id) > 0;
    if (is_expected) answers.push_back(std::move(result->answer));
  } else if (const auto* thrown = std::get_if<campaign::Thrown>(&*message)) {
    if (thrown->target == target_number_) thrown_ = thrown->error;
  } else if (std::holds_alternative<campaign::Echo>(*message)) {
    member.is_asked = false;
  }
}

void RankWorkerPool::exclude_silent_ranks() {
  for (std::size_t rank = 1; rank < members_.size(); ++rank) {
    Member& member = members_[rank];
    if (member.is_excluded) continue;
    const auto limit = member.is_ready ? 5s : member.workers > 0 ? 60s : 20s;  // to load a program may take long
    if (Clock::now() - member.last_message <= limit) continue;
    member.is_silent = true;
    const std::string time = std::to_string(limit.count()) + " s";
    exclude(rank, member.workers > 0 ? "has been silent for " + time : "did not respond within " + time);
  }
}

/// Gives the tasks of the rank to other ranks.
void RankWorkerPool::exclude(std::size_t rank, const std::string& reason) {
  print_error_("rank " + std::to_string(rank) + " " + reason + ": " + name_ + " continues without it");
  Member& member = members_[rank];
  member.is_excluded = true;
  member.is_ready = false;
  member.workers = 0;
  for (const auto& [id, task] : std::exchange(member.tasks, {})) give(id, task);
}

bool RankWorkerPool::has_silent_rank() const { return std::ranges::any_of(members_, &Member::is_silent); }

void send_heartbeats(Transport& transport) {
  reset_watchdog();
  send_to_others(transport, campaign::Heartbeat{});
  flush(transport);
}

void shut_down(Transport& transport, int exit_code, bool can_finalize) {
  constexpr auto timeout = 1s;
  const auto end = std::chrono::steady_clock::now() + timeout;
  send_to_others(transport, campaign::Shutdown{exit_code, can_finalize});
  while (!flush(transport) && std::chrono::steady_clock::now() < end) std::this_thread::sleep_for(poll_interval);
}

// ---- the other ranks ----------------------------------------------------------------------------

namespace {

/// A rank that runs the tasks of rank 0.
class ServingRank {
 public:
  using MakeWork = std::function<Workers::Work(const std::string& target)>;
  ServingRank(Transport& transport, unsigned count, MakeWork make_work, std::function<WorkLimits()> limits)
      : transport_(transport),
        count_(count),
        make_work_(std::move(make_work)),
        limits_(std::move(limits)) {}

  /// Returns nothing if rank 0 has been silent for two minutes.
  std::optional<campaign::Shutdown> run() {
    constexpr auto silence_limit = 120s;
    Clock::time_point last_message = Clock::now(), next_heartbeat = last_message;
    send_to(transport_, 0, campaign::Hello{build_id(), count_});
    while (!shutdown_ && Clock::now() - last_message <= silence_limit) {
      send_answers();
      if (Clock::now() >= next_heartbeat) {
        next_heartbeat = Clock::now() + heartbeat_interval;
        reset_watchdog();
        send_to(transport_, 0, campaign::Heartbeat{});
      }
      flush(transport_);
      if (transport_.poll([&](int, std::string_view bytes) { handle_message(bytes); })) last_message = Clock::now();
    }
    return shutdown_;
  }

 private:
  using Clock = std::chrono::steady_clock;

  void handle_message(std::string_view bytes) {
    const auto message = codec::decode<campaign::Message>(bytes);
    if (!message) return;
    if (const auto* target = std::get_if<campaign::Target>(&*message)) {
      receive(*target);
    } else if (const auto* task = std::get_if<campaign::Task>(&*message)) {
      if (workers_) workers_->give(task->id, task->text);
    } else if (const auto* echo = std::get_if<campaign::Echo>(&*message)) {
      send_to(transport_, 0, *echo);
    } else if (const auto* shutdown = std::get_if<campaign::Shutdown>(&*message)) {
      shutdown_ = *shutdown;
    }
  }

  void receive(const campaign::Target& target) {
    workers_.reset();
    target_number_ = target.number;
    target_.resize(target.from_byte);
    target_ += target.piece;
    try {
      if (target_.size() == target.size) {
        Workers::Work work = make_work_(target_);
        workers_.emplace(count_, std::move(work), limits_());
      }
      send_to(transport_, 0, campaign::Received{target_number_, target_.size()});
    } catch (const std::exception& error) {
      send_to(transport_, 0, campaign::Refusal{error.what()});
    }
  }

  void send_answers() {
    if (!workers_) {
      std::this_thread::sleep_for(poll_interval);
      return;
    }
    try {
      for (Answer& answer : workers_->wait(poll_interval))
        send_to(transport_, 0, campaign::Result{target_number_, std::move(answer)});
    } catch (const std::system_error& error) {  // the fault of this machine, and not of the task
      send_to(transport_, 0, campaign::Refusal{error.what()});
      workers_.reset();
    } catch (const std::runtime_error& error) {
      send_to(transport_, 0, campaign::Thrown{target_number_, TaskError::of(error)});
      workers_.reset();
    }
  }

  Transport& transport_;
  const unsigned count_;
  const MakeWork make_work_;
  const std::function<WorkLimits()> limits_;
  std::string target_;
  std::uint64_t target_number_ = 0;
  std::optional<Workers> workers_;  // once the target is known
  std::optional<campaign::Shutdown> shutdown_;
};

}  // namespace

std::optional<int> serve(Transport& transport, unsigned count, const ServingRank::MakeWork& make_work,
                         const PrintError& print_error) {
  bool can_finalize = true;
  return serve(transport, count, make_work, print_error, {}, can_finalize);
}

std::optional<int> serve(Transport& transport, unsigned count, const ServingRank::MakeWork& make_work,
                         const PrintError& print_error, WorkLimits limits, bool& can_finalize) {
  return serve_with_limits(transport, count, make_work, print_error, [&] { return limits; }, can_finalize);
}

std::optional<int> serve_with_limits(Transport& transport, unsigned count, const ServingRank::MakeWork& make_work,
                                     const PrintError& print_error, const std::function<WorkLimits()>& limits,
                                     bool& can_finalize) {
  const std::optional<campaign::Shutdown> shutdown = ServingRank(transport, count, make_work, limits).run();
  can_finalize = shutdown && shutdown->can_finalize;
  if (shutdown) return shutdown->exit_code;
  print_error("rank " + std::to_string(transport.rank()) + " exits, because rank 0 has been silent for 2 minutes");
  return std::nullopt;
}

}  // namespace faultline::mpi
