// Finds the lost messages that the trace ties to a violation. Most lost messages are harmless, and get no note.
#include <algorithm>
#include <map>

#include "explain/violation/inquiry.hpp"
#include "run/console/console.hpp"

namespace faultline::explain::violation {
namespace {

/// A Send, and what became of it.
struct FollowedMessage {
  std::size_t send = 0;
  ProcessId from{}, to{};
  std::optional<std::size_t> delivery{}, drop{};  // the first ones
  /// The run has neither event, because its schedule holds the message back or because it ends. The receiver is down,
  /// and `drop` is the later one of the Send and the Crash.
  bool is_stranded = false;

  bool has_arrived(std::size_t by) const { return delivery && *delivery <= by; }
  bool is_lost(std::size_t by) const { return !has_arrived(by) && drop && *drop <= by; }
};

class LostMessages {
 public:
  explicit LostMessages(const Inquiry& q) : q_(q) {
    for (std::size_t i = 0; i <= q.end; ++i) {
      const PastEvent& e = q.at(i);
      if (e.kind == Kind::Crash) last_crashes_[e.process] = i;
      if (e.kind == Kind::Send) messages_.push_back({i, e.process, e.peer});
      if ((e.kind != Kind::Deliver && e.kind != Kind::Drop) || !e.cause) continue;
      const auto sent = std::ranges::lower_bound(messages_, *e.cause, {}, &FollowedMessage::send);
      if (sent == messages_.end() || sent->send != *e.cause) continue;
      std::optional<std::size_t>& fate = e.kind == Kind::Deliver ? sent->delivery : sent->drop;
      if (!fate) fate = i;
    }
    find_stranded_messages();
  }

  /// The rules are in the order of their strength, and the first one that finds something decides.
  std::vector<Note> find() const {
    if (std::ranges::none_of(messages_, [](const FollowedMessage& m) { return m.drop.has_value(); }) &&
        last_crashes_.empty())
      return {};
    const Carriers carriers = find_carriers(q_.values);
    if (const auto note = find_lost_value(carriers, find_actors())) return {*note};
    if (const auto note = find_dead_end(carriers, q_.witnesses)) return {*note};
    if (const auto note = q_.is_about_end ? find_loss_after_request() : find_silence()) return {*note};
    if (auto notes = find_late_inputs(); !notes.empty()) return notes;
    if (const auto note = find_dead_end(find_carriers(q_.parts), q_.compared)) return {*note};
    if (const auto note = find_gap_in_earlier_answer()) return {*note};
    return {};
  }

 private:
  using Carriers = std::map<std::string, std::vector<const FollowedMessage*>>;  // by value of the violation
  using Actors = std::vector<std::pair<ProcessId, std::size_t>>;  // each with the last event that it could know of

  void find_stranded_messages() {
    std::map<ProcessId, std::size_t> down_since;
    std::set<std::size_t> have_later_fate;
    for (std::size_t i = 0; i < q_.run.past.events.size(); ++i) {
      const PastEvent& e = q_.at(i);
      if (e.kind == Kind::Crash && i <= q_.end) down_since[e.process] = i;
      if (e.kind == Kind::Restart && i <= q_.end) down_since.erase(e.process);
      if ((e.kind == Kind::Deliver || e.kind == Kind::Drop) && e.cause && i > q_.end) have_later_fate.insert(*e.cause);
    }
    for (FollowedMessage& m : messages_) {
      if (m.delivery || m.drop || have_later_fate.contains(m.send) || !down_since.contains(m.to)) continue;
      m.drop = std::max(m.send, down_since.at(m.to));
      m.is_stranded = true;
    }
  }

  Content content(const FollowedMessage& m) const { return q_.run.past.content(m.send); }

  /// The processes of the witnesses, and the senders of their inputs.
  Actors actors_of(const std::vector<std::size_t>& witnesses) const {
    Actors actors;
    for (const std::size_t witness : witnesses) {
      actors.emplace_back(q_.at(witness).process, witness);
      const PastEvent& input = q_.at(q_.run.past.input_of(witness));
      if (input.kind == Kind::Deliver && input.cause) actors.emplace_back(input.peer, *input.cause);
    }
    return actors;
  }

  /// The processes that may have acted without knowing a value. The violation may name more than its witnesses.
  Actors find_actors() const {
    Actors actors = actors_of(q_.witnesses);
    for (const ProcessId p : q_.named)
      if (std::ranges::none_of(q_.witnesses, [&](std::size_t witness) { return q_.at(witness).process == p; }))
        actors.emplace_back(p, q_.end);
    return actors;
  }

  Carriers find_carriers(const Values& values) const {
    constexpr std::size_t most_values = 64;
    if (values.empty() || values.size() > most_values) return {};
    Carriers carriers;
    for (const FollowedMessage& m : messages_) {
      const std::string json = content(m).json;
      for (const std::string& value : values)
        if (json.contains(value)) carriers[value].push_back(&m);
    }
    return carriers;
  }

  /// A message with a value of the violation was lost, and an actor had neither received nor sent that value.
  std::optional<Note> find_lost_value(const Carriers& carriers, const Actors& actors) const {
    std::optional<Note> indirect;
    for (const auto& [actor, by] : actors)
      for (const auto& [value, all] : carriers) {
        if (has_known(actor, by, all)) continue;
        for (const FollowedMessage* m : all)
          if (m->to == actor && m->is_lost(by)) return note_about_loss(*m, by);
        if (!indirect) indirect = find_loss_on_the_way(actor, by, all);
      }
    return indirect;
  }

  /// The earlier one of two answers lacks a value of the later one, because that was lost before the earlier answer.
  std::optional<Note> find_gap_in_earlier_answer() const {
    if (q_.gained.empty()) return {};
    const Carriers carriers = find_carriers(q_.gained);
    const std::vector<std::size_t> earlier{q_.compared.front()};
    if (auto note = find_lost_value(carriers, actors_of(earlier))) return note;
    return find_dead_end(carriers, earlier);
  }

  static bool has_known(ProcessId p, std::size_t by, const std::vector<const FollowedMessage*>& carriers) {
    return std::ranges::any_of(carriers, [&](const FollowedMessage* m) {
      return (m->to == p && m->has_arrived(by)) || (m->from == p && m->send <= by);
    });
  }

  /// Nobody sent the value to the actor. It was lost on its way to a process that passes such messages on to the actor,
  /// or whose place the actor took later.
  std::optional<Note> find_loss_on_the_way(ProcessId actor, std::size_t by,
                                           const std::vector<const FollowedMessage*>& carriers) const {
    if (std::ranges::any_of(carriers, [&](const auto* m) { return m->to == actor && m->send <= by; })) return {};
    std::set<std::pair<ProcessId, ProcessId>> tried;
    for (const FollowedMessage* lost : carriers) {
      if (!lost->is_lost(by) || !tried.emplace(lost->from, lost->to).second || has_known(lost->to, by, carriers))
        continue;
      const std::string type = content(*lost).type;
      const auto shows_the_way = [&](const FollowedMessage& m) {
        const bool is_on_way = m.from == lost->to || (m.from == lost->from && m.send > lost->send);
        return m.to == actor && m.has_arrived(by) && is_on_way && content(m).type == type;
      };
      if (std::ranges::none_of(messages_, shows_the_way)) continue;
      Note note = note_about_loss(*lost, by);
      note.text += ", and it was not sent to " + q_.name(actor) + " instead";
      return note;
    }
    return {};
  }

  /// A value got no further than a process, because all its messages of one type with that value were lost. Neither
  /// their receiver nor the process that gave a witness its input had such a message. Messages of other types do not
  /// count, because a process may send a value as a client, and still lack it as a replica.
  std::optional<Note> find_dead_end(const Carriers& carriers, const std::vector<std::size_t>& witnesses) const {
    std::optional<Note> of_crash;
    for (const std::size_t witness : witnesses) {
      const auto [source, by] = actors_of({witness}).back();  // the sender of its input, if it has one
      for (const auto& [value, all] : carriers) {
        std::map<std::string, std::vector<const FollowedMessage*>> by_type;
        for (const FollowedMessage* m : all) by_type[content(*m).type].push_back(m);
        for (const auto& [type, alike] : by_type) {
          if (has_known(source, by, alike)) continue;
          if (const FollowedMessage* lost = find_last_step(alike, by))
            return Note{lost->send, note_about_loss(*lost, by).text + ", and " + q_.name(lost->from) +
                                        " delivered it to no other process"};
          if (!of_crash) of_crash = find_crash_of_only_receiver(alike, all, by);
        }
      }
    }
    return of_crash;
  }

  /// A process passed a value to only one other process, which crashed without having sent it in any message.
  std::optional<Note> find_crash_of_only_receiver(const std::vector<const FollowedMessage*>& alike,
                                                  const std::vector<const FollowedMessage*>& all,
                                                  std::size_t by) const {
    std::map<ProcessId, std::set<ProcessId>> receivers;
    for (const FollowedMessage* m : all) receivers[m->from];
    for (const FollowedMessage* m : alike)
      if (m->from != m->to && m->has_arrived(q_.end)) receivers[m->from].insert(m->to);
    for (const FollowedMessage* m : alike) {
      if (!m->has_arrived(by) || receivers.contains(m->to) || receivers.at(m->from).size() != 1) continue;
      const auto crash = last_crashes_.find(m->to);
      if (crash == last_crashes_.end() || crash->second < *m->delivery || crash->second > by) continue;
      return Note{m->send, q_.name(m->from) + " sent " + message_in_words(content(*m)) + " to " + q_.name(m->to) +
                               ", which received it and crashed at " + q_.run.time_text(q_.at(crash->second).at) +
                               " without forwarding that value"};
    }
    return {};
  }

  /// The first lost message whose sender got none of these through to another process, up to the violation.
  const FollowedMessage* find_last_step(const std::vector<const FollowedMessage*>& alike, std::size_t by) const {
    std::set<ProcessId> got_through;
    for (const FollowedMessage* m : alike)
      if (m->from != m->to && m->has_arrived(q_.end)) got_through.insert(m->from);
    const auto found = std::ranges::find_if(alike, [&](const FollowedMessage* m) {
      return m->is_lost(by) && !got_through.contains(m->from) && !has_known(m->to, by, alike);
    });
    return found == alike.end() ? nullptr : *found;
  }

  /// The last messages from one process of the violation to the violating one were all lost. Those that came while it
  /// was down do not count, because its restart says more.
  std::optional<Note> find_silence() const {
    if (q_.witnesses.empty()) return {};
    const ProcessId to = q_.at(q_.event).process;
    for (const ProcessId from : q_.named) {
      std::vector<const FollowedMessage*> lost;
      for (const FollowedMessage& m : messages_) {
        if (m.from != from || m.to != to || from == to) continue;
        if (m.has_arrived(q_.end)) lost.clear();
        else if (m.is_lost(q_.end) && reason_of(m) != DropReason::Down) lost.push_back(&m);
      }
      if (lost.size() < 2) continue;  // a single loss is too ordinary
      return Note{lost.front()->send, "nothing that " + q_.name(from) + " sent from then on reached " + q_.name(to) +
                                          " before the violation; " + grouped(lost.size()) + " messages were lost"};
    }
    return {};
  }

  /// A request stays without its effect, and a message that followed from it never arrived. A message to a crashed
  /// process counts only if its step sent no other, because protocols expect that some of many receivers are down.
  std::optional<Note> find_loss_after_request() const {
    if (q_.at(q_.event).kind != Kind::Request) return {};
    std::vector<bool> follows(q_.end + 1);
    std::map<std::size_t, std::size_t> sends;  // by step
    follows[q_.event] = true;
    for (std::size_t i = q_.event + 1; i <= q_.end; ++i) {
      const PastEvent& e = q_.at(i);
      follows[i] = e.cause && follows[*e.cause] && e.kind != Kind::Fire && e.kind != Kind::Request;
      if (follows[i] && e.kind == Kind::Send) ++sends[*e.cause];
    }
    for (const FollowedMessage& m : messages_) {
      if (!follows[m.send] || !m.is_lost(q_.end)) continue;
      if (reason_of(m) == DropReason::Down && sends.at(*q_.at(m.send).cause) > 1) continue;
      const auto copies = copies_of(m, q_.end);
      if (std::ranges::none_of(copies, [&](const auto* copy) { return copy->has_arrived(q_.end); }))
        return note_about_loss(m, q_.end);
    }
    return {};
  }

  /// The message on which a witness acted came late, because equal ones were lost before it.
  std::vector<Note> find_late_inputs() const {
    std::vector<Note> notes;
    for (const std::size_t witness : q_.witnesses) {
      const std::size_t input = q_.run.past.input_of(witness);
      const auto arrived = std::ranges::find(messages_, std::optional(input), &FollowedMessage::delivery);
      if (arrived == messages_.end()) continue;
      std::vector<const FollowedMessage*> lost;
      for (const FollowedMessage* copy : copies_of(*arrived, arrived->send - 1)) {
        if (copy->has_arrived(input)) lost.clear();
        else if (copy->is_lost(input) && reason_of(*copy) != DropReason::Down) lost.push_back(copy);
      }
      if (lost.empty() || std::ranges::contains(notes, lost.front()->send, &Note::event)) continue;
      notes.push_back({lost.front()->send, loss_in_words(*lost.front()) + "; it was sent again, and arrived only at " +
                                               q_.run.time_text(q_.at(input).at)});
    }
    return notes;
  }

  /// The messages up to event `by` with the same sender, receiver and content.
  std::vector<const FollowedMessage*> copies_of(const FollowedMessage& original, std::size_t by) const {
    const Content same = content(original);
    std::vector<const FollowedMessage*> copies;
    for (const FollowedMessage& m : messages_)
      if (m.send <= by && m.from == original.from && m.to == original.to && content(m) == same) copies.push_back(&m);
    return copies;
  }

  DropReason reason_of(const FollowedMessage& m) const {
    return m.is_stranded ? DropReason::Down : static_cast<DropReason>(q_.at(*m.drop).number);
  }

  std::string loss_in_words(const FollowedMessage& m) const {
    const std::string what = message_in_words(content(m)), from = q_.name(m.from), to = q_.name(m.to);
    if (reason_of(m) == DropReason::Withheld) return from + " withheld " + what + " from " + to;
    const std::string sent = from + " sent " + what + " to " + to;
    if (m.is_stranded) return sent + (*m.drop == m.send ? ", which was down" : ", which crashed before it arrived");
    if (reason_of(m) == DropReason::Down) return sent + ", which was down when it arrived";
    if (reason_of(m) == DropReason::Cut) return sent + ", but the link was cut";
    // A schedule does not say whether the network or the crash of the sender has lost a message.
    const auto crash = last_crashes_.find(m.from);
    if (!q_.run.scenario.schedule.events.empty() && crash != last_crashes_.end() && crash->second > m.send)
      return sent + ", but it was lost, and " + from + " crashed";
    return sent + (reason_of(m) == DropReason::QueueFull ? ", but a queue was full" : ", but the network lost it");
  }

  /// No copy of the message must have arrived up to event `by`.
  Note note_about_loss(const FollowedMessage& m, std::size_t by) const {
    const auto copies = copies_of(m, q_.end);
    const auto arrived = std::ranges::find_if(copies, [&](const auto* copy) { return copy->has_arrived(q_.end); });
    std::string fate = q_.is_about_end ? "no copy ever arrived" : "no copy arrived before the violation";
    if (arrived != copies.end() && *(*arrived)->delivery > by)
      fate = "a copy arrived only at " + q_.run.time_text(q_.at(*(*arrived)->delivery).at);
    return {m.send, loss_in_words(m) + "; " + fate};
  }

  const Inquiry& q_;
  std::vector<FollowedMessage> messages_;  // in the order in which they were sent
  std::map<ProcessId, std::size_t> last_crashes_;
};

}  // namespace

std::vector<Note> find_lost_messages(const Inquiry& q) { return LostMessages(q).find(); }

}  // namespace faultline::explain::violation
