// epoll.hpp: the list of descriptions that an epoll watches.
#pragma once
#include <sys/epoll.h>

#include <vector>

#include "kernel/core/description.hpp"

namespace faultline::kernel {

/// Description::events(), and the second names that Linux has for POLLIN and POLLOUT.
inline unsigned all_events(const Description& description) {
  const unsigned events = description.events();
  return events | (events & POLLIN ? POLLRDNORM : 0) | (events & POLLOUT ? POLLWRNORM : 0);
}

class Epoll final : public Description, public std::enable_shared_from_this<Epoll> {
 public:
  unsigned events() const override;
  Edges edges(unsigned wanted) const override;
  std::string name() const override { return "anon_inode:[eventpoll]"; }

  /// These return 0 or a negative error number. An entry lives as long as its description, even if the descriptor is
  /// closed.
  long add(int descriptor, const std::shared_ptr<Description>&, epoll_event wanted);
  long modify(int descriptor, const Description&, epoll_event wanted);
  long remove(int descriptor, const Description&);

  /// Reports entries in the order in which they became ready. The next call begins with those that were left out.
  std::vector<epoll_event> take(std::size_t most);

 private:
  struct Entry {
    int descriptor;
    std::weak_ptr<Description> life;
    const Description* target;  ///< valid while `life` is; the scheduler asks too often for weak_ptr::lock()
    std::uint32_t wanted;       ///< 0 after the one shot
    std::uint64_t data;
    std::optional<std::uint64_t> reported{};         ///< the edges of the target at the last report
    mutable std::optional<std::uint64_t> counted{};  ///< the same at the last call of edges()
    std::optional<std::uint64_t> queued{};           ///< the moment that gives its place among the ready entries
    bool is_socket = false;                          ///< then its edges grow only with next_moment()

    Edges edges() const { return target->edges(wanted); }
    unsigned ready() const;
    /// Gives it a place if it is ready and has none. The moment 0 means now.
    void queue(std::uint64_t moment = 0);
  };

  std::vector<Entry>::iterator find(int descriptor, const Description&);
  /// The length of the longest chain of epolls from this one, which counts. Downwards, `forbidden` makes it too long.
  int depth(const Epoll* forbidden) const;
  int height() const;

  /// The indices of the entries that may be ready. It omits edge-triggered sockets without a new edge, which are most
  /// entries of a Go server. The scheduler asks at every stop, but edges are much rarer.
  const std::vector<std::size_t>& candidates() const;

  std::vector<Entry> entries_;
  mutable std::vector<std::size_t> candidates_;
  mutable std::optional<std::uint64_t> moment_of_candidates_;
  std::vector<std::weak_ptr<Epoll>> watchers_;  ///< one for each entry that refers to this epoll
  mutable Edges edges_;
};

}  // namespace faultline::kernel
