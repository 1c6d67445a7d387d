// The creation and synchronization of windows.
#include "machines/mpi/library/window.hpp"

#include <algorithm>

#include "machines/mpi/library/attributes.hpp"
#include "machines/mpi/library/collective.hpp"
#include "machines/mpi/library/errors.hpp"
#include "machines/mpi/library/info.hpp"

FAULTLINE_HANDLE(ompi_mpi_win_null, 512)

namespace faultline::libmpi {
namespace {

using Action = Window::Action;
constexpr int mode_nocheck = 1, mode_nosucceed = 16, lock_exclusive = 1, lock_shared = 2;

auto& open_windows = *new std::map<std::uint64_t, std::shared_ptr<Window>>;  // by context

/// Other ranks can access it as soon as they leave the collective, so it is registered before.
Win create_window(Comm parent, void* base, Window::Memory memory, Window::Flavor flavor) {
  const CommunicatorPtr comm = parent.get();
  require(memory.size >= 0, ErrSize, "the size is negative");
  require(memory.unit > 0, ErrDisp, "the displacement unit is not positive");
  const auto window = std::make_shared<Window>();
  window->error_handler = fatal_errors();
  window->comm = derive_communicator(*comm, comm->members);
  window->comm->context += 2;  // the previous collective may have derived a communicator
  window->base = static_cast<char*>(base);
  window->unit = static_cast<int>(memory.unit);
  window->flavor = flavor;
  window->peers.resize(comm->size());
  window->attributes = {{WindowBase, base},
                        {WindowSize, &window->peers[comm->rank].memory.size},
                        {WindowUnit, &window->unit},
                        {WindowFlavor, &window->flavor},
                        {WindowModel, &window->model}};
  open_windows[window->comm->context] = window;
  const std::vector<Window::Memory> all = all_gather(comm, memory);
  for (int rank = 0; rank < comm->size(); ++rank) window->peers[rank].memory = all[rank];
  start_progress_thread();
  return Win::of(window);
}

void grant_locks(Window& window) {
  while (!window.lock_queue.empty()) {
    const bool is_exclusive = static_cast<Action>(window.lock_queue.front().tag) == Action::LockExclusive;
    if (window.lock_holders > 0 && (is_exclusive || window.is_locked_exclusively)) return;
    ++window.lock_holders;
    window.is_locked_exclusively = is_exclusive;
    send_reply(FrameKind::Window, window.lock_queue.front(), "lock granted");
    window.lock_queue.pop_front();
  }
}

std::string activity_for(const Window& window, int target) {
  return current_call().name + ("(target " + window.comm->describe_peer(target) + ")");
}

Ranks all_targets(const Window& window) { return first_ranks(window.comm->size()); }
Ranks only_target(int target) { return target == proc_null ? Ranks{} : Ranks{target}; }

/// For a call that need not block, but that a program may repeat until its own memory changes.
void count_as_polling() {
  poll([] { return false; });
}

void await_replies(Window& window, const Ranks& targets) {
  for (const int target : targets)
    wait_until([&] { return window.peer(target).unanswered == 0; }, activity_for(window, target));
  if (targets == Ranks{window.comm->rank}) count_as_polling();
}

void lock_targets(Window& window, const Ranks& targets, bool is_exclusive, int assertion) {
  for (const int target : targets) {
    Window::Peer& peer = window.peer(target);
    require(!peer.is_accessible, ErrRmaSync, "the target is locked already");
    peer.is_accessible = true;
    peer.holds_lock = (assertion & mode_nocheck) == 0;
    if (peer.holds_lock)
      window.send(target, is_exclusive ? Action::LockExclusive : Action::LockShared, current_call().name, {},
                  [](const std::string&) {});
    await_replies(window, {target});  // in the order of the ranks, so that two calls cannot block each other
  }
}

void unlock_targets(Window& window, const Ranks& targets) {
  for (const int target : targets) require(window.peer(target).is_accessible, ErrRmaSync, "the target is not locked");
  await_replies(window, targets);
  for (const int target : targets) {
    window.peer(target).is_accessible = false;
    if (window.peer(target).holds_lock) window.send(target, Action::Unlock, current_call().name);
  }
}

Ranks locked_target(Window& window, int target) {
  require(target == proc_null || window.peer(target).is_accessible, ErrRmaSync, "the target is not locked");
  return only_target(target);
}

/// Puts and accumulates have copied their data, so only results are missing.
void flush_locally(Window& window, const Ranks& targets) {
  for (const int target : targets)
    wait_until([&] { return window.peer(target).fetches == 0; }, activity_for(window, target));
  count_as_polling();
}

Ranks ranks_in_window(const Window& window, Group group) {
  Ranks ranks = group->members;
  for (int& rank : ranks) rank = index_in(window.comm->members, rank);
  return ranks;
}

/// Waits or polls for the end of the exposure epoch.
bool end_exposure(Window& window, bool waits) {
  require(window.awaited_origins.has_value(), ErrRmaSync, "MPI_Win_post has not been called");
  const auto is_over = [&] { return window.completions >= window.awaited_origins; };
  if (waits) wait_until(is_over, "MPI_Win_wait()");
  else if (!poll(is_over)) return false;
  window.completions -= *std::exchange(window.awaited_origins, {});
  return true;
}

}  // namespace

Window::Peer& Window::peer(int rank) {
  comm->world_rank_of(rank);
  return peers[rank];
}

void Window::send(int target, Action action, const std::string& text, std::string data,
                  std::function<void(const std::string&)> on_reply) {
  Envelope envelope{
      .context = comm->context, .source = comm->rank, .tag = static_cast<int>(action), .kind = Envelope::Kind::Window};
  if (on_reply) {
    ++peer(target).unanswered;
    envelope.reply = expect_reply([this, target, take = std::move(on_reply)](const std::string& reply) {
      --peers[target].unanswered;
      take(reply);
    });
  }
  send_frame(FrameKind::Window, comm->world_rank_of(target), text, {envelope, std::move(data)});
}

void serve_window(const Frame& frame) {
  const auto found = open_windows.find(frame.envelope.context);
  if (found == open_windows.end()) return;  // MPI_Win_free has overtaken an unlock
  Window& window = *found->second;
  switch (static_cast<Action>(frame.envelope.tag)) {
    case Action::Access:
      return serve_access(window, frame);
    case Action::LockShared:
    case Action::LockExclusive:
      window.lock_queue.push_back(frame.envelope);
      return grant_locks(window);
    case Action::Unlock:
      --window.lock_holders;
      return grant_locks(window);
    case Action::Post:
      ++window.peers[frame.envelope.source].posts;
      return;
    case Action::Complete:
      ++window.completions;
  }
}

void leave_open_windows() {
  std::vector<RequestPtr> barriers;
  barriers.reserve(open_windows.size());
  for (const auto& [_, window] : open_windows) barriers.push_back(start_barrier(window->comm));
  for (const RequestPtr& barrier : barriers) wait(barrier);
}

extern "C" {

int MPI_Win_create(void* base, Aint size, int unit, Info, Comm comm, Win* win) {
  return call([&] { out(win) = create_window(comm, base, {size, unit}, Window::Created); });
}
int MPI_Win_allocate(Aint size, int unit, Info, Comm comm, void** base, Win* win) {
  return call([&] {
    out(base) = size > 0 ? std::calloc(1, size) : nullptr;
    require(*base || size <= 0, ErrNoMemory, "there is not enough memory");
    out(win) = create_window(comm, *base, {size, unit}, Window::Allocated);
  });
}
int MPI_Win_create_dynamic(Info, Comm comm, Win* win) {
  return call([&] { out(win) = create_window(comm, nullptr, {0, 1}, Window::Dynamic); });
}
int MPI_Win_attach(Win win, void* base, Aint size) {
  return call([&] {
    require(win->flavor == Window::Dynamic, ErrRmaAttach, "the window is not dynamic");
    win->attached[reinterpret_cast<Aint>(base)] = size;
  });
}
int MPI_Win_detach(Win win, const void* base) {
  return call(
      [&] { require(win->attached.erase(reinterpret_cast<Aint>(base)) > 0, ErrRmaRange, "it is not attached"); });
}
int MPI_Win_free(Win* win) {
  return call([&] {
    Window& window = *out(win);
    await_replies(window, all_targets(window));
    wait(start_barrier(window.comm));
    delete_attributes(window);
    if (window.flavor == Window::Allocated) std::free(window.base);
    open_windows.erase(window.comm->context);
    win->free();
  });
}
int MPI_Win_get_group(Win win, Group* group) {
  return call([&] { out(group) = group_of(win->comm->members); });
}

int MPI_Win_fence(int assertion, Win win) {
  return call([&] {
    await_replies(*win, all_targets(*win));
    wait(start_barrier(win->comm));
    win->is_in_fence = (assertion & mode_nosucceed) == 0;
  });
}

int MPI_Win_post(Group origins, int /*assertion*/, Win win) {
  return call([&] {
    require(!win->awaited_origins, ErrRmaSync, "the previous exposure epoch has not ended");
    win->awaited_origins = static_cast<int>(origins->members.size());
    for (const int origin : ranks_in_window(*win, origins)) win->send(origin, Action::Post, "MPI_Win_post");
  });
}
int MPI_Win_start(Group targets, int /*assertion*/, Win win) {
  return call([&] {
    require(!win->started, ErrRmaSync, "the previous access epoch has not ended");
    win->started = ranks_in_window(*win, targets);
    for (const int target : *win->started) {
      Window::Peer& peer = win->peer(target);
      wait_until([&] { return peer.posts > 0; }, activity_for(*win, target));
      --peer.posts;
      peer.is_accessible = true;
    }
  });
}
int MPI_Win_complete(Win win) {
  return call([&] {
    require(win->started.has_value(), ErrRmaSync, "MPI_Win_start has not been called");
    const Ranks targets = *std::exchange(win->started, {});
    await_replies(*win, targets);
    for (const int target : targets) {
      win->peer(target).is_accessible = false;
      win->send(target, Action::Complete, "MPI_Win_complete");
    }
  });
}
int MPI_Win_wait(Win win) {
  return call([&] { end_exposure(*win, true); });
}
int MPI_Win_test(Win win, int* has_ended) {
  return call([&] { out(has_ended) = end_exposure(*win, false); });
}

int MPI_Win_lock(int type, int target, int assertion, Win win) {
  return call([&] {
    Window& window = *win;
    require(type == lock_exclusive || type == lock_shared, ErrLockType, "the lock type is invalid");
    lock_targets(window, only_target(target), type == lock_exclusive, assertion);
  });
}
int MPI_Win_lock_all(int assertion, Win win) {
  return call([&] { lock_targets(*win, all_targets(*win), false, assertion); });
}
int MPI_Win_unlock(int target, Win win) {
  return call([&] { unlock_targets(*win, only_target(target)); });
}
int MPI_Win_unlock_all(Win win) {
  return call([&] { unlock_targets(*win, all_targets(*win)); });
}
int MPI_Win_flush(int target, Win win) {
  return call([&] { await_replies(*win, locked_target(*win, target)); });
}
int MPI_Win_flush_local(int target, Win win) {
  return call([&] { flush_locally(*win, locked_target(*win, target)); });
}
int MPI_Win_flush_all(Win win) {
  return call([&] {
    await_replies(*win, all_targets(*win));
    count_as_polling();
  });
}
int MPI_Win_flush_local_all(Win win) {
  return call([&] { flush_locally(*win, all_targets(*win)); });
}
int MPI_Win_sync(Win win) {
  return call([&] {
    win.get();
    count_as_polling();
  });
}
}

}  // namespace faultline::libmpi
