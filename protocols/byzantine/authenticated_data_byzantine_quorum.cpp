// Authenticated-Data Byzantine Quorum, CGR Algorithm 4.15, and its atomic form (Malkhi and Reiter, "Secure and Scalable
// Replication in Phalanx", 1998).
//
// Model: fail-arbitrary, but the writer does not lie. Guarantees ONRR1-ONRR2 for N > 3f; the atomic form guarantees
// ONAR1-ONAR3.
// Cost: 2 N messages and 2 steps for a write, and the same for a read. An atomic read costs twice as much.
//
// The writer signs each value with its timestamp. So a process that lies can only answer with a value that was written,
// perhaps an old one. A quorum of answers has one of a correct process that knows the last value. In the atomic form, a
// reader writes the signed value to a quorum before it returns. So no later read returns an older value.
//
// Difference from the book: a read stores only the newest of the answers, not all of them.
#include "protocols/byzantine/register.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

/// The messages of both forms. `rid` counts the operations of the process that reads or writes.
struct AuthenticatedData {
  struct Write {
    std::uint64_t rid;
    Signed<byzantine::Written> written;
  };
  struct Ack {
    std::uint64_t rid;
  };
  struct Read {
    std::uint64_t rid;
  };
  struct Value {
    std::uint64_t rid;
    Signed<byzantine::Written> written;
  };
  enum class Phase : std::uint8_t { Idle, Writing, Reading, WritingBack };
};

template <class RegisterPort> struct AuthenticatedDataQuorum {
  static constexpr bool atomic = std::is_same_v<RegisterPort, AtomicRegister>;
  static constexpr std::string_view name = atomic ? "AuthenticatedDataReadImpose" : "AuthenticatedDataByzantineQuorum";
  using Port = RegisterPort;
  static constexpr About about{
      .title = atomic ? "Authenticated-Data Read-Impose" : "Authenticated-Data Byzantine Quorum",
      .source = atomic ? "Malkhi and Reiter, SRDS 1998" : "CGR Algorithm 4.15",
      .model = Model::FailArbitrary,
      .tolerates = "(N - 1) / 3",
      .liars = "(N - 1) / 3",
      .messages = {{"Read", atomic ? "4 * N" : "2 * N"}, {"Write", "2 * N"}},
      .steps = {{"Read", atomic ? "4" : "2"}, {"Write", "2"}},
      .needs = Needs::Fair | Needs::Tolerated,
      .summary = atomic ? "Reads the newest signed value from a quorum, and writes it back before it returns."
                        : "Writes a signed value to a quorum, and reads the newest signed value from a quorum."};

  using Written = byzantine::Written;
  using Write = AuthenticatedData::Write;
  using Ack = AuthenticatedData::Ack;
  using Read = AuthenticatedData::Read;
  using Value = AuthenticatedData::Value;
  using Phase = AuthenticatedData::Phase;
  using Messages = types<Write, Ack, Read, Value>;

  Use<AuthenticatedLink> al;
  Signed<Written> newest;  // that this process stores
  std::uint64_t wts = 0, rid = 0;
  Phase phase = Phase::Idle;
  std::set<ProcessId> answered;  // in this phase
  Signed<Written> highest;       // the newest answer to the current read

  static bool is_authentic(Context& reg, const Signed<Written>& w) {
    return w.value.ts == 0 ? w.value.val.empty() : w.signer == byzantine::writer && reg.verify(w);
  }
  void begin(Context& reg, Phase next, const Payload& message) {
    phase = next;
    answered.clear();
    send_to_all(reg, al, message);
  }

  void on(Context& reg, const typename Port::Write& e) {
    begin(reg, Phase::Writing, Write{++rid, reg.sign(Written{++wts, e.value})});
  }
  void on(Context& reg, const AuthenticatedLink::Deliver& e, const Write& m) {
    if (!is_authentic(reg, m.written)) return;
    if (m.written.value.ts > newest.value.ts) newest = m.written;
    reg.trigger(al, AuthenticatedLink::Send{e.from, Ack{m.rid}});
  }
  void on(Context& reg, const AuthenticatedLink::Deliver& e, const Ack& m) {
    if ((phase != Phase::Writing && phase != Phase::WritingBack) || m.rid != rid) return;
    answered.insert(e.from);
    if (answered.size() >= byzantine::quorum(reg.N())) finish(reg);
  }

  void on(Context& reg, const typename Port::Read&) {
    highest = {};
    begin(reg, Phase::Reading, Read{++rid});
  }
  void on(Context& reg, const AuthenticatedLink::Deliver& e, const Read& m) {
    reg.trigger(al, AuthenticatedLink::Send{e.from, Value{m.rid, newest}});
  }
  void on(Context& reg, const AuthenticatedLink::Deliver& e, const Value& m) {
    if (phase != Phase::Reading || m.rid != rid || !is_authentic(reg, m.written)) return;
    answered.insert(e.from);
    if (m.written.value.ts > highest.value.ts) highest = m.written;
    if (answered.size() < byzantine::quorum(reg.N())) return;
    if (atomic) begin(reg, Phase::WritingBack, Write{rid, highest});
    else finish(reg);
  }

  void finish(Context& reg) {
    if (phase == Phase::Writing) reg.trigger(typename Port::WriteReturn{});
    else reg.trigger(typename Port::ReadReturn{highest.value.val});
    phase = Phase::Idle;
  }
};

template const Algorithm& algorithm<AuthenticatedDataQuorum<RegularRegister>>();
template const Algorithm& algorithm<AuthenticatedDataQuorum<AtomicRegister>>();

}  // namespace faultline
