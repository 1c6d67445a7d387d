#include "nodes/native_program.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <system_error>
#include <utility>

#include "sim/core/codec.hpp"

namespace faultline::nodes {
namespace {

/// The rank looks so often for output of its program. So a message leaves up to this much later.
constexpr Duration poll_period = std::chrono::milliseconds(1);

/// One entry of the file. It holds the output that the rank read from the program in poll number `poll`.
struct NativeOutput {
  std::uint64_t poll = 0;
  std::string output, log, ended;
};

class NativeInstance : public Instance {
 public:
  NativeInstance() : Instance(Draws(Key(0, stream("program")))) {}
  void run() final {
    if (!ended.empty()) return;
    const NativeOutput said = look(++polls_);
    system.output = said.output;
    system.log = said.log;
    system.wakes = system.now + poll_period;
    ended = said.ended;
  }

 private:
  virtual NativeOutput look(std::uint64_t poll) = 0;
  std::uint64_t polls_ = 0;
};

class ChildProcess final : public NativeInstance {
 public:
  ChildProcess(const std::string& file, const std::vector<std::string>& arguments, const std::string& recording)
      : recording_(recording, std::ios::binary) {
    std::vector<char*> words{const_cast<char*>(file.c_str())};
    for (const std::string& argument : arguments) words.push_back(const_cast<char*>(argument.c_str()));
    words.push_back(nullptr);
    int input[2], output[2], log[2];  // the input is a socket, because a write to a closed pipe raises a signal
    if (!recording_ || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, input) != 0 ||
        pipe2(output, O_CLOEXEC) != 0 || pipe2(log, O_CLOEXEC) != 0)
      throw std::system_error(errno, std::generic_category(), "cannot start " + file);
    child_ = fork();
    if (child_ < 0) throw std::system_error(errno, std::generic_category(), "cannot start " + file);
    if (child_ == 0) {
      setpgid(0, 0);
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      dup2(input[1], STDIN_FILENO);
      dup2(output[1], STDOUT_FILENO);
      dup2(log[1], STDERR_FILENO);
      execv(file.c_str(), words.data());
      _exit(127);
    }
    setpgid(child_, child_);
    for (const int* ends : {input, output, log}) {
      close(ends[1]);
      fcntl(ends[0], F_SETFL, O_NONBLOCK);
    }
    input_ = input[0], output_ = output[0], log_ = log[0];
  }
  ChildProcess(const ChildProcess&) = delete;
  ~ChildProcess() override {
    kill(-child_, SIGKILL);  // with the processes that it has started
    waitpid(child_, nullptr, 0);
    for (int end : {input_, output_, log_}) close(end);
  }

 private:
  NativeOutput look(std::uint64_t poll) override {
    const auto sent = system.input.empty() ? 0 : send(input_, system.input.data(), system.input.size(), MSG_NOSIGNAL);
    if (sent > 0) system.input.erase(0, static_cast<std::size_t>(sent));
    siginfo_t end{};
    waitid(P_PID, static_cast<id_t>(child_), &end, WEXITED | WNOHANG | WNOWAIT);
    NativeOutput said{poll, read_from(output_), read_from(log_), {}};
    if (end.si_pid != 0)
      said.ended = (end.si_code == CLD_EXITED ? "it ended with exit code " : "it ended by signal ") +
                   std::to_string(end.si_status);
    keep_unfinished_line(said);
    if (!said.output.empty() || !said.log.empty() || !said.ended.empty())
      recording_ << codec::encode(said) << std::flush;
    return said;
  }
  /// The program may write a line of its log in pieces. A mark (mark_line.hpp) must not be cut.
  void keep_unfinished_line(NativeOutput& said) {
    constexpr std::size_t longest = 1 << 16;
    said.log.insert(0, std::exchange(unfinished_log_, {}));
    const std::size_t finished = said.log.rfind('\n') + 1;
    if (!said.ended.empty() || said.log.size() - finished > longest) return;
    unfinished_log_ = said.log.substr(finished);
    said.log.resize(finished);
  }
  static std::string read_from(int pipe) {
    char bytes[1 << 16];  // the capacity of a pipe
    return std::string(bytes, static_cast<std::size_t>(std::max<ssize_t>(::read(pipe, bytes, sizeof bytes), 0)));
  }

  std::ofstream recording_;
  pid_t child_;
  int input_, output_, log_;
  std::string unfinished_log_;
};

class RecordedChild final : public NativeInstance {
 public:
  explicit RecordedChild(const std::string& recording) {
    std::ifstream file(recording, std::ios::binary);
    if (!file) throw std::runtime_error("the output of a program is missing: " + recording);
    const std::string bytes(std::istreambuf_iterator<char>(file), {});
    for (codec::Reader in(bytes); in.ok() && in.left() > 0;) {
      NativeOutput said;
      codec::get(in, said);
      if (in.ok()) outputs_[said.poll] = said;
    }
  }

 private:
  NativeOutput look(std::uint64_t poll) override {
    system.input.clear();
    return outputs_.contains(poll) ? outputs_[poll] : NativeOutput{};
  }
  std::map<std::uint64_t, NativeOutput> outputs_;  // by poll
};

}  // namespace

NativePrograms& native_programs() {
  static NativePrograms setting;
  return setting;
}

bool is_native(const std::string& file) {
  return native_programs().mode != NativePrograms::Mode::Refuse && !file.ends_with(".wasm");
}

std::unique_ptr<Instance> make_native_instance(const std::string& file, const std::vector<std::string>& arguments,
                                               const std::string& name) {
  const std::string recording = native_programs().folder + "/program-" + name + ".output";
  if (native_programs().mode == NativePrograms::Mode::Run)
    return std::make_unique<ChildProcess>(file, arguments, recording);
  return std::make_unique<RecordedChild>(recording);
}

}  // namespace faultline::nodes
