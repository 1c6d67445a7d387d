// crdt_values.hpp: judges VALUE, the property that a replica has the value that its updates give.
//
// A replica says with each value how many updates of each process it has seen. The judge finds the request that belongs
// to each of these numbers, and gives the updates to a model of the replica (crdt_models.hpp). The type of the value
// chooses the model. Memory: a version vector for each update that some replica has not seen, and the models. Time: the
// size of the value for each change.
#pragma once
#include <deque>

#include "check/shared/crdt_models.hpp"
#include "check/shared/log_suffix.hpp"
#include "protocols/crdt/ports.hpp"

namespace faultline::crdt {

class ValueJudge {
 public:
  ValueJudge(Tally& tally, Forgetting& forgetting, std::uint32_t processes)
      : tally_(tally),
        forgetting_(forgetting),
        clients_(processes),
        views_(processes) {}

  void request(const Observation&, const Payload& command);
  /// `seen` must have no updates of processes that the run does not have.
  void changed(const Observation&, const ConvergentObject::Changed&);
  void crash(ProcessId);
  /// Forgets the updates that all replicas have seen. They matter again only if a process loses its state.
  void forget();
  std::size_t count_kept_updates() const;

 private:
  enum class Family : std::uint8_t { Unknown, Counter, Keys, Text };
  struct Client {
    LogSuffix<std::shared_ptr<const Update>> updates;  // by number; the first one counts as forgotten
    std::deque<Update> waiting;                        // requests that have no number yet
    std::deque<Update> interrupted;                    // the same, from before a crash; they may have reached the disk
    bool may_lack_own = false;                         ///< it has crashed, and has not shown all of its updates since
  };
  /// What one replica has seen.
  struct View {
    VersionVector seen;
    SumModel sum;
    KeyModel keys;
    TextModel text;
  };

  bool choose_model(const Observation&, const Payload& value);
  bool gives_number_twice(const Observation&, std::uint64_t number);
  bool number_interrupted(ProcessId origin, std::uint64_t number);
  bool number_waiting(ProcessId origin, VersionVector seen);
  void add_update(ProcessId origin, Update);
  bool advance(View&, const VersionVector& seen);
  std::optional<std::string> problem(View&, const Payload& value, const Update* own);
  bool give_up(const char* why);                           // returns false
  bool is_forgotten(const Client&, std::uint64_t number);  // if so, it gives up

  Tally& tally_;
  Forgetting& forgetting_;
  std::vector<Client> clients_;  // by process
  std::vector<View> views_;      // likewise
  Family family_ = Family::Unknown;
  std::vector<CrdtSpecification> specifications_;  // those that all values so far have kept
  bool is_over_ = false;                           // VALUE is violated, or cannot be judged
};

}  // namespace faultline::crdt
