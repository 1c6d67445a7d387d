// aim_survey.hpp: what the strategy `aimed` learns from one run: its features, its kinds of event and its time scale.
#pragma once
#include <array>
#include <map>
#include <unordered_map>

#include "faults/plan/aim.hpp"
#include "sim/engine/observer.hpp"
#include "sim/engine/simulator.hpp"

namespace faultline {

/// The ways to look at a run. Each has its own features. None depends on the ids of processes or on times.
enum class Aspect : std::uint8_t {
  Event,     ///< one kind of event, and whether its process leads; or a `sometimes` that held
  Step,      ///< the input of a step, how old it is, the role of the process, and the kinds of its effects
  Roles,     ///< which processes are up, which lead, how far their terms lag, and how old messages in flight are
  Journals,  ///< the roles, and which processes have stored more than others, or something else
  Members,   ///< the roles, and which members the processes know
  Clients,   ///< the roles, and which processes have an open request
};
inline constexpr std::size_t aspect_count = 6;

/// A feature of a run, and one of the moments at which the run had it.
struct Sighting {
  Aspect aspect{};
  std::uint32_t feature = 0;
  RunMoment moment{};
};

/// Keeps one occurrence of each feature of a run. The first occurrence is the most likely one.
class SightingSampler {
 public:
  /// Returns the moment to fill in if this occurrence is kept, and otherwise null.
  RunMoment* see(Aspect, std::uint64_t hash, Draws&);
  std::vector<Sighting> take() { return std::move(sightings_); }

 private:
  struct Place {
    std::uint32_t index, times;
  };
  std::unordered_map<std::uint32_t, Place> places_;  // in sightings_, by feature
  std::vector<Sighting> sightings_;
};

struct RunSurvey {
  std::vector<Sighting> sightings;  ///< one for each feature
  std::vector<EventClass> events;   ///< in the order of their first occurrence
  TimeScale scale;
  bool is_for_liars = false;  ///< its stack tolerates liars
  bool has_program = false;
  bool has_stalled = false;  ///< its service made no progress, but no property is violated
};

/// Follows one run.
class Surveyor final : public Sink, public Observer {
 public:
  /// `stack` is the main stack of the run, and `seed` chooses among the moments of a feature.
  Surveyor(const Stack& stack, std::uint32_t processes, std::uint64_t seed);
  void add(const Record&) override;
  void observe(const Observation&) override {}
  void observe_mark(const MarkObservation&) override;
  /// Must be called after every event of the run.
  void see_state(const Simulator&);
  RunSurvey take();

 private:
  /// What a message or a timer has from the step that made it.
  struct Origin {
    Time at{};
    std::uint64_t term = 0;
    std::uint32_t type = 0;
    std::uint8_t arrivals = 0;
    bool is_in_flight = false;
  };
  enum class Role : std::uint8_t { Down, Alone, Follows, Leads };
  struct Seen {
    std::vector<Origin> origins;  // by the number of the record
    Role role = Role::Alone;
    std::uint64_t term = 0;
    std::uint64_t members = 0;     // a hash of the last members that it knows; 0: all processes
    std::uint64_t membership = 0;  // below 6: how many changes are under way, and whether it is a member
    std::uint32_t asked = 0;       // 0: no open request; 1: a request that only reads; 2: another one
    Time restarted{};
    std::vector<std::int32_t> conflicts, ahead;  // by process: entries that differ there, or that it lacks
  };
  struct OpenStep {
    RunMoment moment;
    std::uint64_t input = 0, effects = 0;  // a hash; a bit for each TriggerEvent
    std::uint64_t sent = 0;                // a hash of the types of the messages of a program
    std::vector<std::uint64_t> marks{};    // hashes of each `sometimes` that held
    std::vector<std::uint64_t> kinds{};    // of its effects
    Duration timer{};
    std::vector<std::uint64_t> sends{};                           // the numbers of their records
    std::vector<std::pair<std::string, std::uint64_t>> stores{};  // path, and hash of the bytes or 0
  };

  std::uint32_t carried_type(const Record&) const;
  void begin_step(const Record&, EventClass, std::uint64_t details);
  void hide_input();
  void receive(const Record&);
  void add_effect(EventClass, std::uint64_t details = 0);
  bool add_event(EventClass);
  void answer(const Record&);
  void land(RecordId send);
  void end_step();
  void look_at(ProcessId);
  void store_entry(std::size_t process, std::uint64_t path, std::uint64_t bytes);
  void see_processes();
  void see(Aspect, std::uint64_t feature);

  Draws draws_;
  std::vector<std::uint32_t> types_;  // of the messages of the stack, the outermost first
  std::array<bool, 1024> may_be_type_{};
  std::vector<std::uint32_t> reads_;  // types of the commands that only read
  const Simulator* run_ = nullptr;
  std::vector<Seen> seen_;  // by process
  // By the hash of its path, each entry of a journal: the hash of its bytes at each process, or 0.
  std::unordered_map<std::uint64_t, std::vector<std::uint64_t>> journals_;
  OpenStep step_;
  bool is_in_step_ = false;
  std::uint32_t steps_ = 0;
  std::uint64_t down_ = 0;  // processes; it counts for the features of steps only while no process has led
  ProcessId leader_ = nobody;
  std::uint64_t term_ = 0;                              // the highest so far
  std::map<std::uint64_t, std::uint32_t> in_flight_;    // messages, by the term of their sender
  std::vector<std::pair<std::uint32_t, Time>> faults_;  // in force: line and beginning
  std::optional<Time> first_request_;
  std::vector<Duration> latencies_;
  std::array<std::uint64_t, aspect_count> last_{};  // feature of each aspect
  SightingSampler sampler_;
  RunSurvey survey_;
};

}  // namespace faultline
