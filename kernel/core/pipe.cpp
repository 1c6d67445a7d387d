// pipe.cpp: pipes, and the standard outputs of a command.
#include "kernel/core/pipe.hpp"

#include <bit>
#include <climits>
#include <deque>

namespace faultline::kernel {
namespace {

constexpr std::size_t pipe_page = PIPE_BUF, usual_pipe_size = 65536, largest_pipe_size = std::size_t{1} << 20;
constexpr std::size_t longest_output_line = 65536;

// As in Linux, a pipe has a number of pages, and is full when all are in use. So a write of up to a page is atomic.
struct PipeBuffer {
  std::size_t most_pages;
  std::uint64_t inode;
  std::deque<std::string> pages{};
  std::size_t taken = 0;  // of the first page
  std::size_t size = 0;
  bool has_reader = true, has_writer = true;
  Edges reader_edges{}, writer_edges{};

  bool is_full() const { return pages.size() >= most_pages; }
};

class PipeLike : public Description {
 public:
  PipeLike(int access, std::uint64_t inode) : inode_(inode) { flags = access; }
  void describe(struct stat& status) const override {
    status.st_mode = S_IFIFO | 0600, status.st_nlink = 1, status.st_dev = 13, status.st_ino = inode_;
  }
  std::string name() const override { return "pipe:[" + std::to_string(inode_) + "]"; }

 private:
  std::uint64_t inode_;
};

class PipeEnd : public PipeLike {
 public:
  PipeEnd(int access, std::shared_ptr<PipeBuffer> shared) : PipeLike(access, shared->inode), pipe(std::move(shared)) {}
  std::size_t unread() const override { return pipe->size; }

  const std::shared_ptr<PipeBuffer> pipe;
};

class PipeReadingEnd final : public PipeEnd {
 public:
  explicit PipeReadingEnd(std::shared_ptr<PipeBuffer> shared) : PipeEnd(O_RDONLY, std::move(shared)) {}
  ~PipeReadingEnd() override { pipe->has_reader = false, ++pipe->writer_edges; }

  unsigned events() const override { return (pipe->size > 0 ? POLLIN : 0) | (pipe->has_writer ? 0 : POLLHUP); }
  Edges edges(unsigned /*wanted*/) const override { return pipe->reader_edges; }

  long read(std::string& out, std::size_t most) override {
    out.clear();
    if (pipe->size == 0 && pipe->has_writer && most > 0) return -EAGAIN;
    while (out.size() < most && !pipe->pages.empty()) {
      const std::string_view part = std::string_view(pipe->pages.front()).substr(pipe->taken, most - out.size());
      out += part;
      pipe->taken += part.size();
      if (pipe->taken < pipe->pages.front().size()) break;
      if (pipe->is_full()) ++pipe->writer_edges;
      pipe->pages.pop_front();
      pipe->taken = 0;
    }
    pipe->size -= out.size();
    return std::ssize(out);
  }
};

class PipeWritingEnd final : public PipeEnd {
 public:
  explicit PipeWritingEnd(std::shared_ptr<PipeBuffer> shared) : PipeEnd(O_WRONLY, std::move(shared)) {}
  ~PipeWritingEnd() override { pipe->has_writer = false, ++pipe->reader_edges; }

  unsigned events() const override { return (pipe->is_full() ? 0 : POLLOUT) | (pipe->has_reader ? 0 : POLLERR); }
  Edges edges(unsigned /*wanted*/) const override { return pipe->writer_edges; }
  std::size_t most_to_write() const override {
    return (std::min(pipe->most_pages - pipe->pages.size(), largest_pipe_size / pipe_page) + 1) * pipe_page;
  }

  long write(std::string_view bytes) override {
    if (bytes.empty()) return 0;
    if (!pipe->has_reader) return -EPIPE;
    std::size_t done = 0;
    const std::size_t odd = bytes.size() % pipe_page;
    if (!pipe->pages.empty() && pipe->pages.back().size() + odd <= pipe_page) {
      pipe->pages.back() += bytes.substr(0, odd);
      done = odd;
    }
    while (done < bytes.size() && !pipe->is_full())
      done += pipe->pages.emplace_back(bytes.substr(done, pipe_page)).size();
    if (done == 0) return -EAGAIN;
    pipe->size += done, ++pipe->reader_edges;
    return static_cast<long>(done);
  }
};

class TextOutput final : public PipeLike {
 public:
  TextOutput(Kernel& kernel, int command, bool is_error, bool has_lines)
      : PipeLike(O_WRONLY, 2 * command + (is_error ? 3 : 2)),
        output_(kernel.output),
        signalled_commands_(kernel.signalled_commands),
        command_(command),
        is_error_(is_error),
        has_lines_(has_lines) {}
  ~TextOutput() override {
    if (line_.empty()) return;
    hand_over();
    output_.texts.back().is_cut = signalled_commands_.contains(command_);
  }

  unsigned events() const override { return POLLOUT; }

  long write(std::string_view bytes) override {
    if (!has_lines_ && !bytes.empty()) output_.texts.push_back({command_, is_error_, std::string(bytes)});
    for (std::string_view rest = bytes; has_lines_ && !rest.empty();) {
      const std::size_t size = std::min({rest.find('\n'), rest.size(), longest_output_line - line_.size()});
      line_ += rest.substr(0, size);
      rest.remove_prefix(size);
      if (rest.empty()) break;
      const bool has_ended = rest.front() == '\n';
      if (has_ended) rest.remove_prefix(1);
      hand_over();
      output_.texts.back().goes_on = !has_ended;
    }
    if (!line_.empty() && !bytes.empty()) {
      withdraw_unfinished();
      output_.unfinished.push_back({command_, is_error_, line_});
    }
    return std::ssize(bytes);
  }

 private:
  void withdraw_unfinished() {
    std::erase_if(output_.unfinished, [this](const MachineOutput::Text& text) {
      return text.command == command_ && text.is_error == is_error_;
    });
  }
  void hand_over() {
    withdraw_unfinished();
    output_.texts.push_back({command_, is_error_, std::move(line_)});
    line_.clear();
  }

  MachineOutput& output_;
  const std::set<int>& signalled_commands_;
  int command_;
  bool is_error_, has_lines_;
  std::string line_;
};

}  // namespace

PipeEnds make_pipe(std::size_t capacity, std::uint64_t inode) {
  const auto pipe = std::make_shared<PipeBuffer>(PipeBuffer{std::max<std::size_t>(capacity / pipe_page, 1), inode});
  return {std::make_shared<PipeReadingEnd>(pipe), std::make_shared<PipeWritingEnd>(pipe)};
}

long control_pipe_size(Description& description, std::optional<std::size_t> wanted) {
  if (!S_ISFIFO(mode_of(description))) return -EBADF;
  if (wanted > largest_pipe_size) return wanted > 1U << 31 ? -EINVAL : -EPERM;
  const std::size_t size = std::bit_ceil(std::max(wanted.value_or(usual_pipe_size), pipe_page));
  const auto* const end = dynamic_cast<PipeEnd*>(&description);
  if (!end) return static_cast<long>(size);
  PipeBuffer& pipe = *end->pipe;
  if (!wanted) return static_cast<long>(std::min(pipe.most_pages, largest_pipe_size / pipe_page) * pipe_page);
  if (size / pipe_page < pipe.pages.size()) return -EBUSY;
  // The standard input of a command must go on to take all that it is given.
  if (pipe.most_pages <= largest_pipe_size / pipe_page) pipe.most_pages = size / pipe_page;
  ++pipe.writer_edges;
  return static_cast<long>(size);
}

std::optional<std::string> peek_at_pipe(const Description& description, std::size_t most) {
  const auto* const end = dynamic_cast<const PipeReadingEnd*>(&description);
  if (!end) return std::nullopt;
  std::string bytes;
  for (auto page = end->pipe->pages.begin(); page != end->pipe->pages.end() && bytes.size() < most; ++page)
    bytes.append(*page, bytes.empty() ? end->pipe->taken : 0, most - bytes.size());
  return bytes;
}

std::shared_ptr<Description> make_text_output(Kernel& kernel, int command, bool is_error, bool has_lines) {
  return std::make_shared<TextOutput>(kernel, command, is_error, has_lines);
}

}  // namespace faultline::kernel
