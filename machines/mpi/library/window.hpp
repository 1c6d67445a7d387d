// window.hpp: one-sided communication (MPI 3.1, chapter 11).
//
// Each access and each lock is a request to the target, whose progress thread serves it while the program computes. The
// frames of one origin arrive in order, which gives accumulates the order that MPI promises.
#pragma once
#include <deque>
#include <optional>

#include "machines/mpi/library/communicator.hpp"
#include "machines/mpi/library/datatype.hpp"
#include "machines/mpi/library/transport.hpp"

extern "C" char ompi_mpi_win_null[];

namespace faultline::libmpi {

struct Window : Object {
  static constexpr const char* kind = "window";
  static constexpr ErrorClass error = ErrWin;
  static constexpr const void* null_symbol = ompi_mpi_win_null;

  /// The tag of a frame.
  enum class Action : unsigned char { Access, LockShared, LockExclusive, Unlock, Post, Complete };
  enum Flavor : unsigned char { Created = 1, Allocated, Dynamic };
  struct Memory {
    Aint size, unit;
  };
  /// What this rank knows about a member.
  struct Peer {
    Memory memory{};
    int unanswered = 0;
    int fetches = 0;             ///< among them
    int posts = 0;               ///< that MPI_Win_start has not used yet
    bool is_accessible = false;  ///< this rank has locked or started it
    bool holds_lock = false;     ///< not with MPI_MODE_NOCHECK
  };

  /// `on_reply` may be null. Otherwise the frame counts as unanswered until then.
  void send(int target, Action, const std::string& text, std::string data = {},
            std::function<void(const std::string&)> on_reply = nullptr);
  Peer& peer(int rank);

  CommunicatorPtr comm{};  ///< of its own
  char* base = nullptr;
  int unit = 1, flavor = Created, model = 0;
  std::map<Aint, Aint> attached{};  ///< the sizes of a dynamic window's regions, by address
  std::vector<Peer> peers{};

  // ---- as an origin
  bool is_in_fence = false;
  std::optional<Ranks> started{};

  // ---- as a target
  std::optional<int> awaited_origins{};  ///< of MPI_Win_post
  int completions = 0;
  int lock_holders = 0;
  bool is_locked_exclusively = false;
  std::deque<Envelope> lock_queue{};
};
using Win = Handle<Window>;

/// Takes a frame that has arrived.
void serve_window(const Frame&);
/// Performs Window::Action::Access (window_access.cpp).
void serve_access(Window&, const Frame&);
/// For MPI_Finalize: other ranks may still access a window that the program has not freed.
void leave_open_windows();

}  // namespace faultline::libmpi
