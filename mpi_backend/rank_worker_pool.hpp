// rank_worker_pool.hpp: the workers of all ranks of an MPI job, as one pool. Rank 0 gives them their tasks, for a
// campaign, a sweep or many seeds.
//
// The answer to a task depends only on the task. So if a rank is silent, rank 0 gives its tasks to other ranks, and the
// result is the same.
#pragma once
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "faults/process/task_error.hpp"
#include "faults/process/workers.hpp"
#include "mpi_backend/transport.hpp"

namespace faultline::mpi {

using PrintError = std::function<void(const std::string&)>;  ///< gets a sentence for the user

/// The pool, in rank 0. It also uses the workers of rank 0.
class RankWorkerPool final : public WorkerPool {
 public:
  /// Sends `target` to the other ranks, so that they know what to run. `own` has `count` workers. The transport and
  /// `own` must outlive the pool.
  RankWorkerPool(Transport&, const std::string& target, Workers& own, unsigned count, PrintError);
  /// A pool for several targets, one after the other. Error messages call its work `name`, such as "the campaign".
  RankWorkerPool(Transport&, unsigned count, PrintError, std::string name);

  /// Sends `target` to the other ranks. `own` must live until end().
  void begin(const std::string& target, Workers& own);
  /// Forgets the tasks that have no answer yet.
  void end();
  /// Waits until all ranks can take tasks, but at most that long. Call it before the first task.
  void wait_for_ranks(std::chrono::milliseconds);
  /// wants_more() allows so many tasks for each worker.
  void limit_tasks(std::size_t most) { most_tasks_ = most; }
  std::size_t count_workers() const;

  bool wants_more() const override;
  void give(std::uint64_t id, std::string_view task) override;
  /// Throws std::runtime_error if the work threw an exception in any rank, with its message.
  std::vector<Answer> wait(std::chrono::milliseconds) override;
  /// Has a rank been silent, or never answered? Then MPI_Finalize would wait for it for ever.
  bool has_silent_rank() const;
  /// After end(): asks each rank, and waits until it has answered or counts as silent.
  bool are_all_alive();
  /// While there is no target: does what wait() does for the other ranks. It is cheap to call it often.
  void keep_alive();

 private:
  using Clock = std::chrono::steady_clock;
  struct Member {
    unsigned workers = 0;                        ///< 0 before the rank has said hello, and after it was excluded
    std::map<std::uint64_t, std::string> tasks;  ///< without an answer yet, by ID
    bool is_excluded = false;                    ///< it was silent, runs another build, or has refused a target
    bool is_silent = false;
    bool is_ready = false;  ///< for tasks of the current target
    bool is_asked = false;  ///< by are_all_alive(), and has not answered yet
    Clock::time_point last_message;
  };
  void poll(std::vector<Answer>&);
  void send_target(std::size_t rank, std::size_t from_byte);
  void handle_message(std::size_t from, std::string_view bytes, std::vector<Answer>&);
  void exclude_silent_ranks();
  void exclude(std::size_t rank, const std::string& reason);

  Transport& transport_;
  const PrintError print_error_;
  const std::string name_;
  std::string target_;
  std::uint64_t target_number_ = 0;  // changes with begin() and end(), so that late answers are known
  Workers* own_ = nullptr;           // null while there is no target
  std::size_t most_tasks_ = 32;
  std::optional<TaskError> thrown_;  // by a task of another rank
  std::vector<Member> members_;      // by rank
  Clock::time_point next_heartbeat_;
};

/// In rank 0: tells the other ranks that the campaign goes on. Call this at least once a minute while no pool exists.
void send_heartbeats(Transport&);

/// In rank 0: ends `serve` in all other ranks. They exit with this code, and call MPI_Finalize if they may.
void shut_down(Transport&, int exit_code, bool can_finalize);

/// In all other ranks: runs tasks until rank 0 shuts the ranks down. `make_work` returns the function that runs a task,
/// given the target of the campaign. Returns the exit code. Returns nothing, and tells the user, if rank 0 has been
/// silent for two minutes. If `make_work` throws, rank 0 goes on without this rank.
std::optional<int> serve(Transport&, unsigned workers,
                         const std::function<Workers::Work(const std::string& target)>& make_work, const PrintError&);
/// The same with limits for the workers. Sets `can_finalize` to false if MPI_Finalize could wait for ever.
std::optional<int> serve(Transport&, unsigned workers,
                         const std::function<Workers::Work(const std::string& target)>& make_work, const PrintError&,
                         WorkLimits, bool& can_finalize);
/// The same with limits that depend on the target. It calls `limits` after `make_work`.
std::optional<int> serve_with_limits(Transport&, unsigned workers,
                                     const std::function<Workers::Work(const std::string& target)>& make_work,
                                     const PrintError&, const std::function<WorkLimits()>& limits, bool& can_finalize);

}  // namespace faultline::mpi
