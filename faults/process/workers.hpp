// workers.hpp: runs tasks in worker processes. If a task crashes, hangs or takes all memory, only its own result is
// lost.
//
// Each worker is a fork. It receives tasks over a socket, and answers them in order. If a worker dies, the first task
// that it has not answered is the cause. An answer depends on its task alone, not on the worker.
#pragma once
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace faultline {

struct Answer {
  enum class How : std::uint8_t {
    Done,
    Died,         ///< a signal ended the worker, or it exited
    Hung,         ///< the task took longer than allowed, and was ended
    OutOfMemory,  ///< the task needed more memory than allowed, or than the system gave it
  };
  std::uint64_t id = 0;  ///< of the task
  How how = How::Done;
  std::string text;               ///< the answer; or, if the worker has ended, an error message
  std::string code{};             ///< why the worker has ended: "signal-6", "exit-3", "hung", "out-of-memory"
  bool has_passed_limit = false;  ///< with OutOfMemory: WorkLimits::memory was too small, and not the machine
};

struct WorkLimits {
  /// CPU time for one task, or since its last send_heartbeat(). Real time is limited to ten times as much.
  std::chrono::milliseconds time{20'000};
  std::uint64_t memory = std::uint64_t{2} << 30;  ///< bytes, besides those that a worker has at its start
  /// The time limit becomes ten times what the first task took, but between one and ten times `time`.
  bool adapts_time = false;
};

/// Makes this process keep the memory that it frees, because its next run needs as much again. Otherwise, a short run
/// spends a fifth of its time on getting memory from the kernel.
void keep_memory();

/// Restarts the time limit of the current task. Does nothing outside a worker.
void send_heartbeat();

/// Runs tasks in parallel. Answers may come in any order.
class WorkerPool {
 public:
  virtual ~WorkerPool() = default;
  /// Has any worker few tasks left?
  virtual bool wants_more() const = 0;
  /// Gives the task to the worker that has the fewest.
  virtual void give(std::uint64_t id, std::string_view task) = 0;
  /// Waits at most that long for an answer. Returns all answers that have arrived.
  virtual std::vector<Answer> wait(std::chrono::milliseconds) = 0;
};

class Workers final : public WorkerPool {
 public:
  using Work = std::function<std::string(std::string_view task)>;
  /// Starts `count` workers. No other thread may run then, because they are forks. Throws std::system_error if the
  /// system refuses more processes.
  Workers(unsigned count, Work, WorkLimits = {});
  /// Ends all workers at once.
  ~Workers() override;
  Workers(const Workers&) = delete;

  bool wants_more() const override;
  void give(std::uint64_t id, std::string_view task) override;
  /// Throws std::runtime_error if the work threw an exception, with its message.
  std::vector<Answer> wait(std::chrono::milliseconds) override;

 private:
  using Clock = std::chrono::steady_clock;
  struct Task {
    std::uint64_t id;
    std::string text;
  };
  struct Worker {
    int process = -1, socket = -1, errors = -1;
    std::deque<Task> tasks;           ///< the worker is busy with the first
    std::size_t sent = 0;             ///< of the tasks
    std::string answers;              ///< received bytes that are no whole answer yet
    Clock::time_point since;          ///< when the first task began
    std::chrono::nanoseconds used{};  ///< CPU time of the worker until then
  };

  void start(Worker&);
  [[noreturn]] void serve(int socket, int errors);
  static void send_tasks(Worker&);
  void take_answers(Worker&, std::vector<Answer>&);
  std::chrono::milliseconds time_limit() const;
  bool is_hung(const Worker&) const;
  std::optional<Answer> end(Worker&, bool hung);

  const Work work_;
  const WorkLimits limits_;
  std::vector<Worker> workers_;
  std::optional<Clock::duration> first_task_took_;
};

}  // namespace faultline
