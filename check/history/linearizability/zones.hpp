// zones.hpp: linearizability of a register whose writes all write different values, in time N log N (Gibbons and
// Korach 1997; CGR 4.5 calls such a register (N,N) atomic).
//
// A write and the reads of its value are a cluster: they must follow each other, with nothing of another cluster that
// matters between them. Its zone lies between its first return and its last invocation. A zone is forward if the
// return comes first (the value was there all that time) and backward otherwise (the value may have been there at
// any one moment of it). There is an order if and only if no read returned before its write was invoked, no two forward
// zones overlap and no backward zone lies inside a forward one.
//
// A register with compare-and-set is one of these while no cas takes effect. A refused cas says that the register did
// not hold a value, which zones do not know, so that an order they find may be none. A cas without answer may have
// taken effect, so that there may be an order where they find none.
#pragma once
#include <optional>
#include <vector>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

class Zones {
 public:
  /// Of these operations of one register, with or without cas, or of one key of a store, in the order of their
  /// invocations. `initial`: what a read may tell before the first write.
  Zones(const History&, const std::vector<std::size_t>& operations, const std::vector<Value>& initial = {Value()});

  /// Whether there is an order. Nothing if zones cannot tell: two writes write the same value, or there is more than
  /// reads and writes that took place.
  std::optional<bool> linearizable() const;
  std::vector<Placed> order() const;  ///< one, if there is any
  /// The operation whose return leaves no order; its `possible` is empty, for zones know no states.
  Obstacle obstacle() const;

 private:
  static constexpr std::size_t nobody = ~std::size_t{0};  // wrote what was read
  struct Read {
    std::size_t operation;
    std::uint64_t invoked, returned;
    std::size_t cluster;
  };
  struct Write {
    std::size_t operation;
    std::uint64_t invoked, returned;
  };
  struct Zone {
    std::uint64_t first_return, last_invocation;
    bool is_forward() const { return first_return < last_invocation; }
  };
  /// By cluster; nothing if a read returned before the write of its value was invoked.
  std::optional<std::vector<Zone>> zones(std::uint64_t until) const;
  bool linearizable(std::uint64_t until) const;  // of what came up to that event

  std::vector<Write> writes_;                                   // by cluster; 0: the initial value
  std::vector<Read> reads_;                                     // that returned
  std::vector<std::pair<std::uint64_t, std::size_t>> returns_;  // when, of which operation; in order
  bool applicable_ = true;
  bool any_refused_ = false, any_unknown_ = false;  // cas
};

}  // namespace faultline::history
