// Sends, receives and probes (MPI 3.1, chapter 3).
#include "machines/mpi/library/datatype.hpp"
#include "machines/mpi/library/matching.hpp"
#include "machines/mpi/library/request.hpp"

FAULTLINE_HANDLE(ompi_message_null, 256)
FAULTLINE_HANDLE(ompi_message_no_proc, 256)

namespace faultline::libmpi {
namespace {

enum class Mode : unsigned char { Standard, Synchronous, Buffered, Ready, Receive };

struct AttachedBuffer {
  void* address = nullptr;
  int size = 0;
  std::size_t used = 0;  ///< by messages above the eager limit, until their receives match them
  std::vector<std::pair<std::chrono::steady_clock::time_point, std::size_t>> freed{};  ///< since require_room() began
} attached_buffer;

/// The buffer may have room although the acknowledgements are still under way. So this waits for them, and counts those
/// of receives that came in time.
void require_room(std::size_t size) {
  using Clock = std::chrono::steady_clock;
  constexpr std::chrono::seconds longest_delay{30};  // a campaign delays a message by 20 s at most, by default
  const Clock::time_point now = Clock::now();
  const auto fits = [&] {
    std::size_t used = attached_buffer.used;
    for (const auto& [at, bytes] : attached_buffer.freed) used += at > now + clock_margin ? bytes : 0;
    return std::cmp_less_equal(used + size, attached_buffer.size);
  };
  attached_buffer.freed.clear();
  while (!fits() && attached_buffer.used > 0 && Clock::now() - now < longest_delay) poll(fits);
  require(fits(), ErrBuffer, "the buffer of MPI_Buffer_attach is missing, too small or full");
}

void occupy_buffer(const Communicator& comm, MessagePattern to, const std::string& text, std::string data) {
  const std::size_t size = data.size();
  attached_buffer.used += size;
  send_buffered_message(comm, to, text, std::move(data), [size](std::chrono::steady_clock::time_point at) {
    attached_buffer.used -= size;
    attached_buffer.freed.emplace_back(at, size);
  });
}

struct ProbedMessage : Object {
  static constexpr const char* kind = "message";
  static constexpr ErrorClass error = ErrRequest;
  static constexpr const void* null_symbol = ompi_message_null;

  Frame frame{};
};
using Message = Handle<ProbedMessage>;

constexpr Status status_of_no_peer{proc_null, any_tag, 0, 0, 0};

Status status_of(const Frame& frame) { return {frame.envelope.source, frame.envelope.tag, 0, 0, frame.data.size()}; }

void complete_receive(Request& request, const Buffer& buffer, const Frame& frame) {
  request.status = status_of(frame);
  request.is_done = true;
  request.attempt([&] { buffer.unpack(frame.data); });
}

/// Checks the arguments, and returns them as text.
std::string describe_envelope(const Communicator& comm, Mode mode, int peer, int tag) {
  const bool receives = mode == Mode::Receive;
  if (peer != proc_null && !(receives && peer == any_source)) comm.world_rank_of(peer);
  if (tag < 0 && !(receives && tag == any_tag)) fail(ErrTag, "the tag is " + std::to_string(tag));
  return (receives ? "source " : "dest ") + comm.describe_peer(peer) + ", tag " +
         (tag == any_tag ? "any" : std::to_string(tag));
}

/// The arguments of one send or receive.
class Transfer {
 public:
  Transfer(Mode mode, const void* data, int count, Type type, int peer, int tag, Comm comm)
      : mode_(mode),
        comm_(comm.get()),
        buffer_(data, count, type),
        pattern_{comm_->context, peer, tag},
        arguments_(describe_envelope(*comm_, mode, peer, tag)) {}

  RequestPtr start() const {
    auto request = std::make_shared<Request>(arguments_);
    start(request);
    return request;
  }
  RequestHandle immediate() const { return RequestHandle::of(start()); }
  RequestHandle persistent() const {
    auto request = std::make_shared<Request>(arguments_);
    request->is_active = false;
    request->restart = [*this](const RequestPtr& again) { start(again); };
    return RequestHandle::of(request);
  }

 private:
  void start(const RequestPtr& request) const {
    if (pattern_.peer == proc_null) {
      request->status = status_of_no_peer;
      request->is_done = true;
    } else if (mode_ == Mode::Receive) {
      post_receive(pattern_, request.get(),
                   [request, buffer = buffer_](Frame& frame) { complete_receive(*request, buffer, frame); });
    } else {
      send(request);
    }
  }

  void send(const RequestPtr& request) const {
    std::string data = buffer_.pack();
    const bool is_eager = is_buffered(data.size(), comm_->world_rank_of(pattern_.peer));
    request->is_done = mode_ == Mode::Buffered || (mode_ != Mode::Synchronous && is_eager);
    std::function<void()> on_match;
    if (!request->is_done) on_match = [request] { request->is_done = true; };
    if (mode_ == Mode::Buffered) require_room(data.size());
    const std::string text =
        "tag " + std::to_string(pattern_.tag) + (data.empty() ? "" : ": " + buffer_.describe(data));
    if (mode_ == Mode::Buffered && !is_eager) return occupy_buffer(*comm_, pattern_, text, std::move(data));
    send_message(*comm_, pattern_, FrameKind::Message, text, std::move(data), std::move(on_match),
                 mode_ == Mode::Ready);
  }

  Mode mode_;
  CommunicatorPtr comm_;
  Buffer buffer_;
  MessagePattern pattern_;
  std::string arguments_;
};

/// The send copies its data first, so both may have the same buffer.
void send_and_receive(const Transfer& send, const Transfer& receive, Status* status) {
  const RequestPtr sent = send.start();
  wait(receive.start(), status);
  wait(sent);
}

/// Returns whether there is a message. If `taken` is not null, it removes the message.
bool probe(int source, int tag, Comm comm, bool waits, Status* status, Message* taken = nullptr) {
  const std::string arguments = describe_envelope(*comm, Mode::Receive, source, tag);
  const MessagePattern pattern{comm->context, source, tag};
  const auto has_message = [&] { return source == proc_null || probe_message(pattern); };
  if (waits) wait_until(has_message, current_call().name + ("(" + arguments + ")"));
  else if (!poll(has_message)) return false;
  if (status) *status = source == proc_null ? status_of_no_peer : status_of(*probe_message(pattern));
  if (!taken) return true;
  *taken = {ompi_message_no_proc};
  if (source == proc_null) return true;
  const auto message = std::make_shared<ProbedMessage>();
  post_receive(pattern, nullptr, [&](Frame& frame) { message->frame = std::move(frame); });
  *taken = Message::of(message);
  return true;
}

RequestPtr receive_probed(const Buffer& buffer, Message& message) {
  auto request = std::make_shared<Request>("");
  if (message.address == ompi_message_no_proc) {
    complete_receive(*request, buffer, {{.source = proc_null, .tag = any_tag}});
    message = Message::null();
  } else {
    complete_receive(*request, buffer, message->frame);
    message.free();
  }
  return request;
}

}  // namespace

extern "C" {

/// Defines the blocking, the nonblocking and the persistent send of one mode.
#define FAULTLINE_SENDS(Send, Isend, mode)                                                                            \
  int MPI_##Send(const void* data, int count, Type type, int to, int tag, Comm comm) {                                \
    return call([&] { wait(Transfer(mode, data, count, type, to, tag, comm).start()); });                             \
  }                                                                                                                   \
  int MPI_##Isend(const void* data, int count, Type type, int to, int tag, Comm comm, RequestHandle* request) {       \
    return call([&] { out(request) = Transfer(mode, data, count, type, to, tag, comm).immediate(); });                \
  }                                                                                                                   \
  int MPI_##Send##_init(const void* data, int count, Type type, int to, int tag, Comm comm, RequestHandle* request) { \
    return call([&] { out(request) = Transfer(mode, data, count, type, to, tag, comm).persistent(); });               \
  }
FAULTLINE_SENDS(Send, Isend, Mode::Standard)
FAULTLINE_SENDS(Rsend, Irsend, Mode::Ready)
FAULTLINE_SENDS(Ssend, Issend, Mode::Synchronous)
FAULTLINE_SENDS(Bsend, Ibsend, Mode::Buffered)

int MPI_Recv(void* data, int count, Type type, int from, int tag, Comm comm, Status* status) {
  return call([&] { wait(Transfer(Mode::Receive, data, count, type, from, tag, comm).start(), status); });
}
int MPI_Irecv(void* data, int count, Type type, int from, int tag, Comm comm, RequestHandle* request) {
  return call([&] { out(request) = Transfer(Mode::Receive, data, count, type, from, tag, comm).immediate(); });
}
int MPI_Recv_init(void* data, int count, Type type, int from, int tag, Comm comm, RequestHandle* request) {
  return call([&] { out(request) = Transfer(Mode::Receive, data, count, type, from, tag, comm).persistent(); });
}
int MPI_Sendrecv(const void* data, int count, Type type, int to, int tag, void* result, int result_count,
                 Type result_type, int from, int result_tag, Comm comm, Status* status) {
  return call([&] {
    send_and_receive({Mode::Standard, data, count, type, to, tag, comm},
                     {Mode::Receive, result, result_count, result_type, from, result_tag, comm}, status);
  });
}
int MPI_Sendrecv_replace(void* data, int count, Type type, int to, int tag, int from, int result_tag, Comm comm,
                         Status* status) {
  return call([&] {
    send_and_receive({Mode::Standard, data, count, type, to, tag, comm},
                     {Mode::Receive, data, count, type, from, result_tag, comm}, status);
  });
}

int MPI_Probe(int from, int tag, Comm comm, Status* status) {
  return call([&] { probe(from, tag, comm, true, status); });
}
int MPI_Iprobe(int from, int tag, Comm comm, int* has_message, Status* status) {
  return call([&] { out(has_message) = probe(from, tag, comm, false, status); });
}
int MPI_Mprobe(int from, int tag, Comm comm, Message* message, Status* status) {
  return call([&] { probe(from, tag, comm, true, status, &out(message)); });
}
int MPI_Improbe(int from, int tag, Comm comm, int* has_message, Message* message, Status* status) {
  return call([&] {
    out(message) = Message::null();
    out(has_message) = probe(from, tag, comm, false, status, message);
  });
}
int MPI_Mrecv(void* data, int count, Type type, Message* message, Status* status) {
  return call([&] { wait(receive_probed({data, count, type}, out(message)), status); });
}
int MPI_Imrecv(void* data, int count, Type type, Message* message, RequestHandle* request) {
  return call([&] { out(request) = RequestHandle::of(receive_probed({data, count, type}, out(message))); });
}

int MPI_Buffer_attach(void* address, int size) {
  return call([&] {
    require(!attached_buffer.address, ErrBuffer, "a buffer is attached already");
    attached_buffer = {address, size};
  });
}
int MPI_Buffer_detach(void** address, int* size) {
  return call([&] {
    wait_until([] { return attached_buffer.used == 0; }, "MPI_Buffer_detach");
    out(address) = attached_buffer.address;
    out(size) = attached_buffer.size;
    attached_buffer = {};
  });
}
}

}  // namespace faultline::libmpi
