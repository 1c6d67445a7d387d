// Puts, gets and accumulates, at the origin and at the target.
#include "machines/mpi/library/operation.hpp"
#include "machines/mpi/library/request.hpp"
#include "machines/mpi/library/window.hpp"

namespace faultline::libmpi {
namespace {

/// The data of a frame: this header, the ranges, and the operand. For a compare-and-swap, the expected value follows.
struct AccessHeader {
  std::uint64_t ranges;
  std::int32_t basic_type;
  Operator op;
  bool fetches, compares, unused = false;
};
struct ByteRange {
  Aint offset, size;  // from the base of the window
};

struct TargetBuffer {
  int rank;
  Aint displacement;
  int count;
  Type type;
};

/// Every access may fetch the old values, and then combines them with the operand.
struct Access {
  Operator op;
  Buffer operand{}, result{}, expected{};
};

Operator accumulating(Op op, Type type) {
  require(op->symbol != nullptr, ErrOp, "only predefined operations can accumulate");
  if (op->op != Operator::Replace && op->op != Operator::NoOp) op->check(*type);
  return op->op;
}

/// With MPI_NO_OP, the program need not pass a valid operand.
Access fetch_and_accumulate(const void* data, int count, Type type, const Buffer& result, Op op, Type target_type) {
  const Operator kind = accumulating(op, target_type);
  return {kind, kind == Operator::NoOp ? Buffer{} : Buffer(data, count, type), result};
}

std::string encode_ranges(const Window& window, const TargetBuffer& target, const Buffer& layout) {
  const Window::Memory memory = window.peers[target.rank].memory;
  std::string bytes;
  for (const Datatype::Block& block : layout.ranges()) {
    const ByteRange range{target.displacement * memory.unit + block.offset, static_cast<Aint>(block.size)};
    if (window.flavor != Window::Dynamic && (range.offset < 0 || range.offset + range.size > memory.size))
      fail(ErrRmaRange, "the bytes " + std::to_string(range.offset) + " to " +
                            std::to_string(range.offset + range.size - 1) + " are outside the target's window of " +
                            std::to_string(memory.size));
    append_value(bytes, range);
  }
  return bytes;
}

/// The caller has looked up the window first, so that its error handler applies to the buffers too.
RequestPtr start_access(Window& window, const TargetBuffer& target, const Access& access) {
  const auto request = std::make_shared<Request>("target " + window.comm->describe_peer(target.rank));
  request->is_done = target.rank == proc_null;
  if (request->is_done) return request;
  require(window.peer(target.rank).is_accessible || window.is_in_fence, ErrRmaSync,
          "no fence, lock or MPI_Win_start has opened an epoch");
  const Buffer layout(&window, target.count, target.type);  // any address will do
  const bool fetches = access.result.type != nullptr;
  require(access.operand.size() <= layout.size() && (!fetches || layout.size() <= access.result.size()), ErrTruncate,
          "the origin and the target have different sizes");
  const std::string ranges = encode_ranges(window, target, layout), operand = access.operand.pack();
  std::string data;
  append_value(data, AccessHeader{ranges.size() / sizeof(ByteRange), layout.type->basic_type, access.op, fetches,
                                  access.expected.type != nullptr});
  const std::string text = current_call().name + (" at " + std::to_string(target.displacement)) +
                           (operand.empty() ? "" : ": " + access.operand.describe(operand));
  request->is_done = !fetches;
  int& pending_fetches = window.peer(target.rank).fetches;
  pending_fetches += fetches ? 1 : 0;
  window.send(target.rank, Window::Action::Access, text, data + ranges + operand + access.expected.pack(),
              [request, &pending_fetches, result = access.result](const std::string& old) {
                result.unpack(old);
                if (!std::exchange(request->is_done, true)) --pending_fetches;
              });
  return request;
}

bool is_attached(const Window& window, ByteRange range) {
  const auto next = window.attached.upper_bound(range.offset);
  return next != window.attached.begin() &&
         range.offset + range.size <= std::prev(next)->first + std::prev(next)->second;
}

}  // namespace

void serve_access(Window& window, const Frame& frame) {
  std::string_view rest = frame.data;
  const auto header = take_value<AccessHeader>(rest);
  std::vector<ByteRange> ranges(header.ranges);
  std::string old;
  for (ByteRange& range : ranges) {
    range = take_value<ByteRange>(rest);
    if (window.flavor == Window::Dynamic && !is_attached(window, range))
      end_job(FrameKind::Misused,
              "no MPI_Win_attach for memory that rank " + std::to_string(frame.envelope.sender) + " accesses");
    old.append(window.base + range.offset, range.size);
  }
  std::string updated(rest.substr(0, old.size()));
  if (header.compares && rest.substr(old.size()) != old) updated.clear();
  if (header.op != Operator::Replace && !updated.empty()) {
    const Element& element = element_of_basic_type(header.basic_type);
    element.combine(header.op, old.data(), updated.data(), updated.size() / element.size);
  }
  rest = updated;
  for (const ByteRange& range : ranges) rest.remove_prefix(rest.copy(window.base + range.offset, range.size));
  std::string text = "done";
  if (header.fetches && header.basic_type >= 0 && !old.empty())
    if (const Element& element = element_of_basic_type(header.basic_type); element.text)
      text = "value " + element.text(old.data()) + (old.size() > element.size ? ", ..." : "");
  send_reply(FrameKind::Window, frame.envelope, text, header.fetches ? old : "");
}

#define FAULTLINE_ARGUMENTS(...) __VA_ARGS__
/// Defines an access, and its form that returns a request. The last parameter of each is `win`.
#define FAULTLINE_ACCESS(Plain, WithRequest, parameters, ...)                                                \
  extern "C" int MPI_##Plain(FAULTLINE_ARGUMENTS parameters Win win) {                                       \
    return call([&] {                                                                                        \
      Window& window = *win;                                                                                 \
      start_access(window, {target, offset, target_count, target_type}, __VA_ARGS__);                        \
    });                                                                                                      \
  }                                                                                                          \
  extern "C" int MPI_##WithRequest(FAULTLINE_ARGUMENTS parameters Win win, RequestHandle* request) {         \
    return call([&] {                                                                                        \
      Window& window = *win;                                                                                 \
      out(request) =                                                                                         \
          RequestHandle::of(start_access(window, {target, offset, target_count, target_type}, __VA_ARGS__)); \
    });                                                                                                      \
  }

// clang-format off
FAULTLINE_ACCESS(Put, Rput,
    (const void* data, int count, Type type, int target, Aint offset, int target_count, Type target_type,),
    {Operator::Replace, {data, count, type}})
FAULTLINE_ACCESS(Get, Rget,
    (void* result, int count, Type type, int target, Aint offset, int target_count, Type target_type,),
    {Operator::NoOp, {}, {result, count, type}})
FAULTLINE_ACCESS(Accumulate, Raccumulate,
    (const void* data, int count, Type type, int target, Aint offset, int target_count, Type target_type, Op op,),
    fetch_and_accumulate(data, count, type, {}, op, target_type))
FAULTLINE_ACCESS(Get_accumulate, Rget_accumulate,
    (const void* data, int count, Type type, void* result, int result_count, Type result_type,
     int target, Aint offset, int target_count, Type target_type, Op op,),
    fetch_and_accumulate(data, count, type, {result, result_count, result_type}, op, target_type))
// clang-format on

extern "C" int MPI_Fetch_and_op(const void* data, void* result, Type type, int target, Aint offset, Op op, Win win) {
  return call([&] {
    Window& window = *win;
    start_access(window, {target, offset, 1, type}, fetch_and_accumulate(data, 1, type, {result, 1, type}, op, type));
  });
}

extern "C" int MPI_Compare_and_swap(const void* data, const void* expected, void* result, Type type, int target,
                                    Aint offset, Win win) {
  return call([&] {
    Window& window = *win;
    start_access(window, {target, offset, 1, type},
                 {Operator::Replace, {data, 1, type}, {result, 1, type}, {expected, 1, type}});
  });
}

}  // namespace faultline::libmpi
