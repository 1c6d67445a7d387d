// tla_run.hpp: translates the records of a trace to the events of a specification in specs/.
#pragma once
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <stdexcept>

#include "sim/trace/record.hpp"

namespace faultline::explain::tla {

using Json = nlohmann::ordered_json;

/// The run uses something that its specification does not model. The text completes "because ...".
struct OutsideSpecification : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A request, an indication, a restart, or the sending of a message of the algorithm.
struct Action {
  Kind kind{};
  std::size_t record = 0;  ///< position in the trace
  RecordId step{};         ///< the record that began the step
  std::uint32_t process = 0, peer = 0;
  std::string type{};  ///< without the algorithm or the port, such as "Vote"
  Json fields{};
  std::optional<std::size_t> received{};  ///< position in Run::actions of the message that the step handles

  bool sends(std::string_view name) const { return kind == Kind::Send && type == name; }
  bool indicates(std::string_view name) const { return kind == Kind::Indication && type == name; }
  const Json& operator[](const char* field) const { return fields.at(field); }
};

struct Run {
  std::uint32_t processes = 0;  ///< without twins and remote clients
  std::set<std::uint32_t> liars;
  Json parameters = Json::object();  ///< those that the scenario sets, by names such as "coordinator"
  std::vector<Action> actions;       ///< in a step, messages come before indications

  /// The message that `action` answers. Throws OutsideSpecification if there is none.
  const Action& question_of(const Action& action) const;
  /// The processes that have sent messages both before and after a restart.
  std::set<std::uint32_t> find_restarted_senders() const;
};

/// A run in the terms of its specification, as texts in TLA+.
class Translation {
 public:
  /// Adds an event for `Happens` of the specification. The fields are numbers, texts, or arrays of them.
  /// No field may have the name of a variable there, because the parser of TLC then takes quadratic time.
  void add(const Action&, const char* event, const Json& fields = Json::object());
  /// The same, unless the process has had an equal event. For messages that are broadcast or retransmitted.
  void add_once(const Action&, const char* event, const Json& fields = Json::object());
  /// Lets `add_once` repeat the earlier events of this process.
  void forget(std::uint32_t process) { added_.erase(process); }
  /// Gives each distinct value a number, from 1.
  std::size_t number_of(const Json& value);
  std::size_t count_values() const { return values_.size(); }

  std::map<std::string, std::string> constants;
  std::vector<std::string> events;

 private:
  std::map<std::uint32_t, std::set<std::string>> added_;
  std::map<std::string, std::size_t> values_;
};

std::string to_range(std::uint64_t first, std::uint64_t last);  ///< such as "0 .. 4"
std::string to_set(const std::set<std::uint32_t>&);             ///< such as "{0, 2}"

// Each of these may throw OutsideSpecification.
Translation translate_two_phase_commit(const Run&);
Translation translate_ben_or(const Run&);
Translation translate_bracha(const Run&);
Translation translate_paxos(const Run&);
Translation translate_raft(const Run&);

}  // namespace faultline::explain::tla
