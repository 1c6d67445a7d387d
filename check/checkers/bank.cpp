// The checkers of a bank whose accounts are at different processes. TX-TERM is judged from the requests and answers of
// clients, and TX-ATOMIC and TX-TOTAL from the reports of the processes about their accounts. Memory: a pointer for
// each transfer, because a process that restarts may report a transfer of any age.
#include <array>
#include <set>
#include <variant>

#include "check/shared/client_requests.hpp"
#include "protocols/commit/bank.hpp"

namespace faultline {
namespace {

class ClientsChecker final : public ForgetfulChecker {
 public:
  explicit ClientsChecker(std::uint32_t processes) : processes_(processes), requests_(processes) {}

  void see(const Observation& o) override {
    if (o.as<TransactionalBank::Execute>()) requests_.ask(o, {}, forgetting);
    else if (o.as<TransactionalBank::Output>()) requests_.answer(o.process);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    requests_.crash(p);
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "TX-TERM");
    std::optional<ProcessId> down;
    for (std::uint32_t p = 0; p < processes_; ++p)
      if (!is_correct(run, ProcessId{p})) down = ProcessId{p};
    if (down) note_blocked(run, *down);
    else requests_.add_to(goals, run, missed);
    goals.close(down ? "a process was down at the end" : "no correct process requested a transfer");
    return std::move(tally_);
  }

 private:
  using Requests = ClientRequests<std::monostate>;

  static Violation missed(const Requests::Request& r) {
    return {
        "never-answered", "{} never received the result of the transfer that it requested at {}", {r.process, r.at}};
  }
  void note_blocked(const RunFacts& run, ProcessId down) {
    for (const Requests::Request& r : requests_.kept()) {
      if (r.is_answered || r.is_abandoned || !is_correct(run, r.process)) continue;
      tally_.missing("TX-TERM", r.at);
      tally_.open("TX-TERM", Reason::Blocked,
                  [&] { return missed(r).sentence() + "; but " + name(down) + " was down at the end"; });
    }
  }

  std::uint32_t processes_;
  Requests requests_;
  Tally tally_;
};

/// Judges the reports of the processes about their accounts.
class AccountsChecker final : public Checker {
 public:
  explicit AccountsChecker(std::uint32_t) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<TransactionalBank::Output>()) check_outcome(o, e->id, e->done);
    else if (auto* e = o.as<TransactionalBank::Settled>()) settled(o, *e);
  }
  Tally finish(const RunFacts&) override { return std::move(tally_); }

 private:
  using Id = TransactionalBank::Id;
  struct Transfer {
    bool done;                        // in the first report
    ProcessId by;                     // the process that made the first report
    std::set<std::string> settled{};  // the accounts whose process has settled the transfer
    auto operator<=>(const Transfer&) const = default;
  };
  static constexpr std::size_t page_size = 64;

  static std::string text(const Id& id) { return "transfer " + std::to_string(id.number) + " of " + name(id.by); }
  static const char* word(bool done) { return done ? "done" : "not done"; }

  /// What is known of a transfer. Null before its first report.
  const Transfer*& known(const Id& id) { return pages_[{id.by, id.number / page_size}][id.number % page_size]; }
  const Transfer* shared(Transfer transfer) { return &*transfers_.insert(std::move(transfer)).first; }

  /// All processes must report the same outcome of a transfer.
  const Transfer& check_outcome(const Observation& o, const Id& id, bool done) {
    const Transfer*& entry = known(id);
    if (!entry) {
      entry = shared({done, o.process, {}});
      return *entry;
    }
    const Transfer& first = *entry;
    tally_.judged("TX-ATOMIC");
    if (done != first.done)
      tally_.broken("TX-ATOMIC", o.record, [&] {
        return Violation{"different-outcomes",
                         "{} reported at {} that {} was {}, and {} that it was {}",
                         {o.process, o.at, text(id), word(done), first.by, word(first.done)}};
      });
    return first;
  }
  void settled(const Observation& o, const TransactionalBank::Settled& e) {
    Transfer transfer = check_outcome(o, e.id, e.done);
    transfer.settled.insert(e.account);
    const bool is_complete = transfer.settled.contains(e.transfer.from) && transfer.settled.contains(e.transfer.to);
    known(e.id) = shared(std::move(transfer));
    if (is_complete) half_settled_.erase(e.id);
    else if (e.done) half_settled_.insert(e.id);

    auto& balance = balances_.try_emplace(e.account, Bank::opening).first->second;
    surplus_ += e.balance - balance;
    balance = e.balance;
    if (!half_settled_.empty()) return;
    tally_.judged("TX-TOTAL");
    if (surplus_ != 0)
      tally_.broken("TX-TOTAL", o.record, [&] {
        const auto amount = static_cast<std::int64_t>(surplus_);
        const std::vector<Detail> values{o.process, text(e.id), e.account, o.at, amount < 0 ? -surplus_ : surplus_};
        if (amount < 0)
          return Violation{"money-lost", "{} settled {} at account {} at {}, and then {} was lost", values};
        return Violation{"money-created", "{} settled {} at account {} at {}, and then {} had been created", values};
      });
  }

  std::set<Transfer> transfers_;  // transfers with the same accounts and the same first report share one
  std::map<Id, std::array<const Transfer*, page_size>> pages_;  // by client and number / page_size
  std::set<Id> half_settled_;  // transfers that were settled at only one of their two accounts
  std::map<std::string, std::uint64_t> balances_;
  std::uint64_t surplus_ = 0;  // the sum of all balances minus their initial sum, modulo 2^64
  Tally tally_;
};

}  // namespace

void bank_checkers() {
  know_checker<TransactionalBank, ClientsChecker>();
  know_checker("BankOverAtomicCommit", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<AccountsChecker>(processes);
  });
}

}  // namespace faultline
