// Partial-order reduction: of several orders of the same steps, the search tries only one.
//
// A step is *invisible* if it sends nothing and if no checker sees it, such as a vote that is not yet the deciding one.
// Other processes cannot tell when it happens. So it can always happen just before the next step of its own process
// (Lipton, Reduction, 1975). Three rules follow.
//
// 1. After an invisible step, it is the *turn* of the same process, until it takes a visible step. Only at the end of a
//    run may several processes have invisible steps left. They take them one process after the other.
// 2. If a process would ignore a message now, the message does not arrive. It becomes *optional*: it may still arrive
//    when it has an effect, but no run waits for it. So one state stands for the states with and without the message.
// 3. An invisible message *waits* if it commutes with everything up to the next visible step of its process
//    (commuting.hpp). It arrives when it makes a difference, or at the end of the run.
//
// The rules keep every history, every state in which a run can end, and the length of the shortest way to a violation
// of safety. They do not keep fair cycles.
#include <algorithm>

#include "explore/system_states.hpp"

namespace faultline {

std::uint32_t SystemStates::turn_after_invisible(const State& s, std::uint32_t p) const {
  if (!uses_partial_order_ || s.messages.empty()) return any_turn;
  return is_only_invisible_ ? only_invisible : first_turn + p;
}

/// On a FIFO link other messages wait for this one, and in a synchronous system timers do.
bool SystemStates::can_wait(std::uint32_t p, const Input& message) {
  if (!uses_partial_order_ || is_fifo_ || is_synchronous_ || steps().has_detector() || !local(p).is_up) return false;
  if (!tables_->steps.outcomes(now_.locals[p], message).front().is_invisible()) return false;
  inbox_.messages.clear();
  for (const auto* list : {&now_.messages, &now_.optional})
    for (std::uint32_t m : *list)
      if (receiver(m) == p) inbox_.messages.push_back(m);
  inbox_.messages.erase(std::ranges::find(inbox_.messages, message.number));
  inbox_.has_lies = now_.used.lies < faults_.lies;
  inbox_.has_timers = !most_timers_ || now_.timers < *most_timers_;
  inbox_.has_crash = may_crash(p);
  return commuting_.can_wait(now_.locals[p], message, inbox_);
}

/// Visits the next states of a state that an invisible step has led to.
void SystemStates::handle_turn(StateVisitor& visitor) {
  if (now_.turn != only_invisible) handle_process(now_.turn - first_turn, visitor);
  if (!has_delivered_) handle_last_steps(visitor);
}

/// Visits the next states of runs that have only invisible steps left. A real run tries all processes and messages,
/// because in a symmetric state others are the first ones.
void SystemStates::handle_last_steps(StateVisitor& visitor) {
  is_only_invisible_ = true;
  for (const bool is_waiting : {false, true})
    for (std::uint32_t p = 0; p < processes_; ++p)
      for (std::size_t i = 0; i < now_.messages.size(); ++i) {
        const std::uint32_t m = now_.messages[i];
        if (receiver(m) != p || can_wait(p, {Input::Kind::Message, m}) != is_waiting) continue;
        if (is_waiting) handle_message(i, false, visitor);  // it commutes with all others, so one order is enough
        else handle_process(p, visitor);
        if (!is_retracing_) return;
      }
}

/// On a FIFO link even a message that is ignored must arrive, because others wait behind it.
bool SystemStates::is_ignored_now(const State& s, std::uint32_t message) const {
  return uses_partial_order_ && !is_fifo_ && !steps().message(message).is_heartbeat &&
         tables_->steps.ignores(s.locals[receiver(message)], {Input::Kind::Message, message});
}

void SystemStates::postpone_ignored(State& s, std::uint32_t p) const {
  if (!uses_partial_order_) return;
  std::erase_if(s.messages, [&](std::uint32_t m) {
    if (receiver(m) != p || !is_ignored_now(s, m)) return false;
    insert_optional(s, m);
    return true;
  });
}

}  // namespace faultline
