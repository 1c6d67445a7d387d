#include "cli/mpi/spread.hpp"

#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <ostream>

#include "cli/mpi/sibling.hpp"
#include "mpi_backend/rank_worker_pool.hpp"
#include "nodes/wasm/loaded_programs.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/usage.hpp"

namespace faultline::cli {
namespace {
using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

/// The workers of all ranks, for one work order. A worker has two tasks at a time, or more if tasks are so short that
/// it would wait for rank 0.
class OrderPool final : public WorkerPool {
 public:
  OrderPool(mpi::RankWorkerPool& all, const std::string& order, unsigned workers)
      : all_(all),
        own_(workers, work_of_order(order), limits_of_machine()) {
    all_.begin(order, own_);
    all_.limit_tasks(fewest_tasks);
    all_.wait_for_ranks(1s);  // or rank 0 would get the first tasks alone
  }
  ~OrderPool() override { all_.end(); }

  bool wants_more() const override { return all_.wants_more(); }
  void give(std::uint64_t id, std::string_view task) override { all_.give(id, task); }
  std::vector<Answer> wait(std::chrono::milliseconds timeout) override {
    std::vector<Answer> answers = all_.wait(timeout);
    answered_ += answers.size();
    if (const Clock::duration passed = Clock::now() - since_; passed >= period) {
      const auto in_a_period = answered_ / static_cast<std::size_t>(passed / period) / all_.count_workers();
      all_.limit_tasks(std::clamp(in_a_period, fewest_tasks, most_tasks));
      answered_ = 0;
      since_ = Clock::now();
    }
    return answers;
  }

 private:
  static constexpr std::size_t fewest_tasks = 2, most_tasks = 32;  // for each worker
  static constexpr auto period = 20ms;                             // a worker has tasks for so long

  mpi::RankWorkerPool& all_;
  Workers own_;
  std::size_t answered_ = 0;  // since `since_`
  Clock::time_point since_ = Clock::now();
};

}  // namespace

void leave_process_group() {
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGINT);  // not SIGTERM, because mpirun has sent one, and a second one kills the process
}

int spread_over_ranks(Ranks& ranks, const std::function<int()>& command, Console& console, bool& can_finalize) {
  // Open MPI prints a stack trace at these signals. A report would quote it as the last words of a handler.
  for (const int fatal : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE}) std::signal(fatal, SIG_DFL);
  mpi::Transport transport;
  const nodes::KeptPrograms programs;
  const mpi::PrintError print_error = [&](const std::string& sentence) {
    complain(sentence, console);
    console.err.flush();
  };
  if (transport.rank() != 0)
    return mpi::serve(transport, ranks.jobs, work_of_order, print_error, limits_of_machine(), can_finalize)
        .value_or(open_question);

  leave_process_group();
  mpi::RankWorkerPool pool(transport, ranks.jobs, print_error, "the job");
  ranks.start = [&](const std::string& order) { return std::make_unique<OrderPool>(pool, order, ranks.jobs); };
  ranks.keep_alive = [&] { pool.keep_alive(); };
  ranks.build = build_id_of_sibling;
  const int exit_code = command();
  console.out.flush();
  can_finalize = !Interrupt::asked() && pool.are_all_alive();
  mpi::shut_down(transport, exit_code, can_finalize);
  return exit_code;
}

}  // namespace faultline::cli
