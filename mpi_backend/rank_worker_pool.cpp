#include "mpi_backend/rank_worker_pool.hpp"

#include <algorithm>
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
/// The answer of rank 0. It describes the target of the campaign.
struct Target {
  std::string text;
};
/// The rank runs this task, and sends an Answer with the same ID.
struct Task {
  std::uint64_t id = 0;
  std::string text;
};
struct Heartbeat {
  std::uint8_t none = 0;
};
struct Shutdown {
  std::int32_t exit_code = 0;
};
using Message = std::variant<Hello, Target, Task, Answer, Heartbeat, Shutdown>;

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
    : transport_(transport),
      target_(target),
      own_(own),
      print_error_(std::move(print_error)),
      members_(static_cast<std::size_t>(transport.size())) {
  for (Member& m : members_) m.last_message = Clock::now();
  members_[0].workers = count;
}

bool RankWorkerPool::wants_more() const {
  constexpr std::size_t max_tasks = 32;  // for each worker
  return std::ranges::any_of(members_, [](const Member& m) { return m.tasks.size() < m.workers * max_tasks; });
}

void RankWorkerPool::give(std::uint64_t id, std::string_view task) {
  std::size_t best = 0;  // the rank with the fewest tasks for each worker
  for (std::size_t rank = 1; rank < members_.size(); ++rank) {
    const Member &a = members_[rank], &b = members_[best];
    if (a.workers && a.tasks.size() * b.workers < b.tasks.size() * a.workers) best = rank;
  }
  members_[best].tasks.emplace(id, task);
  if (best == 0) own_.give(id, task);
  else send_to(transport_, best, campaign::Task{id, std::string(task)});
}

std::vector<Answer> RankWorkerPool::wait(std::chrono::milliseconds timeout) {
  const auto end = Clock::now() + timeout;
  std::vector<Answer> answers;
  do {
    flush(transport_);
    for (Answer& answer : own_.wait(poll_interval)) {
      members_[0].tasks.erase(answer.id);
      answers.push_back(std::move(answer));
    }
    transport_.poll(
        [&](int from, std::string_view bytes) { handle_message(static_cast<std::size_t>(from), bytes, answers); });
    if (Clock::now() >= next_heartbeat_) {
      next_heartbeat_ = Clock::now() + heartbeat_interval;
      send_heartbeats(transport_);
      exclude_silent_ranks();
    }
  } while (answers.empty() && Clock::now() < end);
  return answers;
}

void RankWorkerPool::handle_message(std::size_t from, std::string_view bytes, std::vector<Answer>& answers) {
  Member& member = members_[from];
  if (member.is_excluded) return;
  member.last_message = Clock::now();
  auto message = codec::decode<campaign::Message>(bytes);
  if (!message) return exclude(from, "sent a message that rank 0 cannot read");
  if (const auto* hello = std::get_if<campaign::Hello>(&*message)) {
    if (hello->build != build_id()) return exclude(from, "runs another build of faultline-mpi than rank 0");
    member.workers = hello->workers;
    send_to(transport_, from, campaign::Target{target_});
  } else if (auto* answer = std::get_if<Answer>(&*message)) {
    const bool is_expected = member.tasks.erase(answer->id) > 0;
    if (is_expected) answers.push_back(std::move(*answer));
  }
}

void RankWorkerPool::exclude_silent_ranks() {
  constexpr auto first_answer_timeout = 20s, silence_limit = 5s;
  for (std::size_t rank = 1; rank < members_.size(); ++rank) {
    Member& member = members_[rank];
    if (member.is_excluded) continue;
    const bool has_answered = member.workers > 0;
    if (Clock::now() - member.last_message <= (has_answered ? silence_limit : first_answer_timeout)) continue;
    member.is_silent = true;
    exclude(rank, has_answered ? "has been silent for 5 s" : "did not answer for 20 s");
  }
}

/// Gives the tasks of the rank to other ranks.
void RankWorkerPool::exclude(std::size_t rank, const std::string& reason) {
  print_error_("rank " + std::to_string(rank) + " " + reason + ": the campaign goes on without it");
  Member& member = members_[rank];
  member.is_excluded = true;
  member.workers = 0;
  for (const auto& [id, task] : std::exchange(member.tasks, {})) give(id, task);
}

bool RankWorkerPool::has_silent_rank() const { return std::ranges::any_of(members_, &Member::is_silent); }

void send_heartbeats(Transport& transport) {
  reset_watchdog();
  send_to_others(transport, campaign::Heartbeat{});
  flush(transport);
}

void shut_down(Transport& transport, int exit_code) {
  constexpr auto timeout = 1s;
  const auto end = std::chrono::steady_clock::now() + timeout;
  send_to_others(transport, campaign::Shutdown{exit_code});
  while (!flush(transport) && std::chrono::steady_clock::now() < end) std::this_thread::sleep_for(poll_interval);
}

// ---- the other ranks ----------------------------------------------------------------------------

std::optional<int> serve(Transport& transport, unsigned count,
                         const std::function<Workers::Work(const std::string& target)>& make_work,
                         const PrintError& print_error) {
  using Clock = std::chrono::steady_clock;
  constexpr auto silence_limit = 120s;
  Clock::time_point last_message = Clock::now(), next_heartbeat = last_message;
  std::optional<Workers> workers;  // once the target is known
  std::optional<int> exit_code;
  const auto handle_message = [&](int, std::string_view bytes) {
    last_message = Clock::now();
    const auto message = codec::decode<campaign::Message>(bytes);
    if (!message) return;
    if (const auto* target = std::get_if<campaign::Target>(&*message)) {
      workers.emplace(count, make_work(target->text));
    } else if (const auto* task = std::get_if<campaign::Task>(&*message)) {
      workers.value().give(task->id, task->text);
    } else if (const auto* shutdown = std::get_if<campaign::Shutdown>(&*message)) {
      exit_code = shutdown->exit_code;
    }
  };

  send_to(transport, 0, campaign::Hello{build_id(), count});
  while (!exit_code) {
    transport.poll(handle_message);
    if (workers) {
      for (const Answer& answer : workers->wait(poll_interval)) send_to(transport, 0, answer);
    } else {
      std::this_thread::sleep_for(poll_interval);
    }
    if (Clock::now() >= next_heartbeat) {
      next_heartbeat = Clock::now() + heartbeat_interval;
      reset_watchdog();
      send_to(transport, 0, campaign::Heartbeat{});
    }
    if (Clock::now() - last_message > silence_limit) {
      print_error("rank " + std::to_string(transport.rank()) + " exits, because rank 0 has been silent for 2 minutes");
      return std::nullopt;
    }
    flush(transport);
  }
  return exit_code;
}

}  // namespace faultline::mpi
