// The events of each specification in specs/. These functions judge nothing: only TLC says whether an event is allowed.
#include "explain/export/tla_run.hpp"

namespace faultline::explain::tla {

// ---- specs/TwoPhaseCommit.tla

Translation translate_two_phase_commit(const Run& run) {
  Translation out;
  const std::uint32_t coordinator = run.parameters.value("coordinator", 0u);
  bool coordinator_may_vote = true;
  for (const Action& a : run.actions) {
    const bool decides = a.indicates("Decide") || a.sends("Decision");
    // The request is the vote of the coordinator, because it sends no message to itself.
    const bool is_own_vote = a.kind == Kind::Request && a.process == coordinator && coordinator_may_vote;
    if ((is_own_vote || a.sends("Vote")) && a["commit"] == true) out.add_once(a, "vote");
    if (decides) out.add_once(a, "decide", {{"value", a["commit"] == true ? "commit" : "abort"}});
    if (is_own_vote || (decides && a.process == coordinator)) coordinator_may_vote = false;
  }
  out.constants = {{"Processes", to_range(0, run.processes - 1)}, {"Coordinator", std::to_string(coordinator)}};
  return out;
}

// ---- specs/BenOr.tla

namespace {

void require_first_request(const Action& request, std::set<std::uint32_t>& asked) {
  if (!asked.insert(request.process).second)
    throw OutsideSpecification("process " + std::to_string(request.process) + " receives a second request");
}

}  // namespace

Translation translate_ben_or(const Run& run) {
  Translation out;
  std::set<std::uint32_t> asked;
  std::uint64_t rounds = 1;
  for (const Action& a : run.actions) {
    if (a.kind == Kind::Restart) continue;  // the process then stays silent until it gets a request
    const int value = a["value"].is_null() ? -1 : a["value"] == true;
    if (a.kind == Kind::Request) {
      require_first_request(a, asked);
      out.add(a, "begin", {{"value", value}});
    } else if (a.indicates("Decide")) {
      out.add(a, "decide", {{"value", value}});
    } else {
      const std::uint64_t round = a["round"];
      rounds = std::max(rounds, round);
      if (a.sends("Report") && round > 1) out.add_once(a, "finish", {{"round", round - 1}, {"value", value}});
      out.add_once(a, a.sends("Report") ? "report" : "propose", {{"round", round}, {"value", value}});
    }
  }
  out.constants = {{"Processes", to_range(0, run.processes - 1)}, {"Rounds", std::to_string(rounds)}};
  return out;
}

// ---- specs/Bracha.tla

Translation translate_bracha(const Run& run) {
  // A process that goes on after a restart counts as a liar, because it has forgotten what it has said.
  std::set<std::uint32_t> liars = run.find_restarted_senders(), asked;
  liars.insert(run.liars.begin(), run.liars.end());
  if (3 * liars.size() >= run.processes)
    throw OutsideSpecification("a third or more of the processes are Byzantine or continue after a restart: " +
                               to_set(liars));
  Translation out;
  for (const Action& a : run.actions) {
    if (a.process >= run.processes || liars.contains(a.process)) continue;
    const auto about = [&](const Json& sender) {
      return Json{{"sender", sender}, {"value", out.number_of(a["message"])}};
    };
    if (a.kind == Kind::Request) {
      require_first_request(a, asked);
      out.add(a, "broadcast", about(a.process));
    }
    if (a.sends("Echo")) out.add_once(a, "echo", about(a["sender"]));
    if (a.sends("Ready")) out.add_once(a, "ready", about(a["sender"]));
    if (a.indicates("Deliver")) out.add(a, "deliver", about(a["from"]));
  }
  const std::string all = to_range(0, run.processes - 1);
  out.constants = {
      {"Processes", all}, {"Senders", all}, {"Liars", to_set(liars)}, {"Values", to_range(1, out.count_values())}};
  return out;
}

// ---- specs/Paxos.tla

namespace {

class PaxosTranslator {
 public:
  explicit PaxosTranslator(const Run& run)
      : run_(run),
        acceptors_(run.parameters.value("acceptors", std::set<std::uint32_t>{})) {
    if (!acceptors_.empty()) return;
    for (std::uint32_t p = 0; p < run.processes; ++p) acceptors_.insert(p);
  }

  Translation translate() {
    for (const Action& a : run_.actions) add(a);
    out_.constants = {{"Acceptors", to_set(acceptors_)},
                      {"Slots", to_range(1, slots_)},
                      {"Ballots", to_range(1, ballots_)},
                      {"Values", to_range(1, out_.count_values())}};
    return std::move(out_);
  }

 private:
  void add(const Action& a) {
    if ((a.sends("Heartbeat") || a.sends("Accept")) && acceptors_.contains(a.process))
      out_.add_once(a, "lead", {{"ballot", ballot(a["ballot"])}});
    if (a.sends("Promise")) promise(a);
    if (a.sends("Accept"))
      out_.add_once(
          a, "propose",
          {{"ballot", ballot(a["ballot"])}, {"slot", slot(a["slot"])}, {"value", out_.number_of(a["command"])}});
    if (a.sends("Accepted")) out_.add(a, "accept", {{"ballot", ballot(a["ballot"])}, {"slot", slot(a["slot"])}});
    if (a.sends("Decide")) learn(a, a["slot"], a["command"]);
    if (a.indicates("Commit")) learn(a, a["index"], a["command"]);
    if (!a.sends("Decisions")) return;
    std::uint64_t next = a["first"];
    for (const Json& command : a["commands"]) learn(a, next++, command);
  }
  /// A promise leaves out the slots that the candidate knows, and those that a snapshot has replaced.
  void promise(const Action& a) {
    std::uint64_t first = run_.question_of(a)["open"];
    if (!a["snapshot"].is_null()) first = std::max(first, a["snapshot"].at("index").get<std::uint64_t>() + 1);
    Json votes = Json::array();
    for (const Json& vote : a["votes"])
      votes.push_back({slot(vote.at("slot")), ballot(vote.at("ballot")), out_.number_of(vote.at("command"))});
    out_.add(a, "promise", {{"ballot", ballot(a["ballot"])}, {"first", first}, {"told", votes}});
  }
  void learn(const Action& a, std::uint64_t at, const Json& command) {
    out_.add_once(a, "learn", {{"slot", slot(at)}, {"value", out_.number_of(command)}});
  }
  /// Returns one number that keeps the order of ballots.
  std::uint64_t ballot(const Json& b) {
    const auto number = b.at("number").get<std::uint64_t>() * run_.processes + b.at("process").get<std::uint64_t>();
    ballots_ = std::max(ballots_, number);
    return number;
  }
  std::uint64_t slot(std::uint64_t number) {
    slots_ = std::max(slots_, number);
    return number;
  }

  const Run& run_;
  std::set<std::uint32_t> acceptors_;
  std::uint64_t slots_ = 1, ballots_ = 1;  // the highest so far
  Translation out_;
};

}  // namespace

Translation translate_paxos(const Run& run) { return PaxosTranslator(run).translate(); }

// ---- specs/Raft.tla

namespace {

/// Messages do not show when a leader appends an entry. So the translation looks ahead: directly after its election, a
/// leader appends all entries of this term that its own messages will ever mention.
class RaftTranslator {
 public:
  explicit RaftTranslator(const Run& run) : run_(run) {}

  Translation translate() {
    for (const Action& a : run_.actions) note_entries(a);
    for (const Action& a : run_.actions) add(a);
    out_.constants = {{"Servers", to_range(0, run_.processes - 1)},
                      {"Values", to_range(0, out_.count_values())},
                      {"MaxTerm", std::to_string(max_term_)},
                      {"MaxLength", std::to_string(max_length_)}};
    return std::move(out_);
  }

 private:
  struct Server {
    std::uint64_t term = 0, led = 0;  // its last known term; the last term that it has won
    RecordId campaign{};              // the last step in which it asked for votes
    std::map<std::uint64_t, std::map<std::uint64_t, std::size_t>> values;  // by term and index; 0 if it was never sent
  };

  void note_entries(const Action& a) {
    const auto note = [&](std::uint64_t term, std::uint64_t at, std::size_t value = 0) {
      if (at > 2 * run_.actions.size()) return;  // no log is so long, and TLC will reject the message
      std::size_t& known = servers_[a.process].values[term][at];
      if (known == 0) known = value;
      max_length_ = std::max(max_length_, at);
    };
    if (a.sends("RequestVote")) note(a["last_log_term"], a["last_log_index"]);
    if (a.sends("InstallSnapshot")) note(a["snapshot"].at("term"), a["snapshot"].at("index"));
    if (!a.sends("AppendEntries")) return;
    std::uint64_t at = a["prev_log_index"];
    note(a["prev_log_term"], at);
    for (const Json& entry : a["entries"]) note(entry.at("term"), ++at, out_.number_of(entry.at("command")));
  }

  void add(const Action& a) {
    if (a.kind == Kind::Restart) {
      out_.forget(a.process);
      out_.add(a, "restart");
    }
    if (a.sends("RequestVote") && a["pre_vote"] == false) campaign(a);
    if (a.sends("Vote") && a["pre_vote"] == false) vote(a);
    if (a.sends("AppendEntries")) send_entries(a);
    if (a.sends("InstallSnapshot")) send_snapshot(a);
    if (a.sends("Appended")) acknowledge(a);
    if (a.indicates("Commit")) out_.add(a, "apply", {{"index", a["index"]}, {"value", out_.number_of(a["command"])}});
  }
  /// Returns whether the message has another term than the last message of its sender.
  bool note_term(const Action& a) {
    const std::uint64_t term = a["term"];
    if (std::exchange(servers_[a.process].term, term) == term) return false;
    max_term_ = std::max(max_term_, term);
    out_.forget(a.process);
    return true;
  }
  void campaign(const Action& a) {
    if (std::exchange(servers_[a.process].campaign, a.step) == a.step) return;
    note_term(a);
    out_.add(a, "campaign", {{"term", a["term"]}, {"lastTerm", a["last_log_term"]}, {"length", a["last_log_index"]}});
  }
  void vote(const Action& a) {
    if (note_term(a)) out_.add(a, "follow", {{"term", a["term"]}});
    if (a["granted"] == true) out_.add(a, "vote", {{"term", a["term"]}, {"for", a.peer}});
  }
  /// `a` is the first AppendEntries of a term. It begins at the end of the log with which the leader has won.
  void win(const Action& a) {
    Server& server = servers_[a.process];
    server.led = server.term;
    const std::uint64_t length = a["prev_log_index"];
    out_.add(a, "win", {{"term", server.term}, {"length", length}});
    auto& values = server.values[server.term];
    const std::uint64_t last = values.empty() ? 0 : values.rbegin()->first;
    for (auto at = length; at < last; ++at) out_.add(a, "extend", {{"value", values[at + 1]}});
  }
  void send_entries(const Action& a) {
    note_term(a);
    if (servers_[a.process].led != servers_[a.process].term) win(a);
    Json entries = Json::array();
    for (const Json& entry : a["entries"]) entries.push_back({entry.at("term"), out_.number_of(entry.at("command"))});
    send(a, a["prev_log_index"], a["prev_log_term"], entries);
    if (a["leader_commit"] != 0) out_.add_once(a, "commit", {{"index", a["leader_commit"]}});
  }
  void send_snapshot(const Action& a) {
    note_term(a);
    send(a, a["snapshot"].at("index"), a["snapshot"].at("term"), Json::array());
    out_.add_once(a, "commit", {{"index", a["snapshot"].at("index")}});
  }
  void send(const Action& a, const Json& prev, const Json& prev_term, const Json& entries) {
    out_.add_once(a, "send", {{"term", a["term"]}, {"prev", prev}, {"prevTerm", prev_term}, {"entries", entries}});
  }
  /// A snapshot stands for all entries up to its index.
  void acknowledge(const Action& a) {
    if (note_term(a)) out_.add(a, "follow", {{"term", a["term"]}});
    if (a["success"] == false) return;
    const Action& m = run_.question_of(a);
    const bool is_snapshot = m.sends("InstallSnapshot");
    const std::uint64_t prev = is_snapshot ? 0 : m["prev_log_index"].get<std::uint64_t>();
    const std::uint64_t last =
        is_snapshot ? m["snapshot"].at("index").get<std::uint64_t>() : prev + m["entries"].size();
    out_.add_once(a, "take", {{"term", m["term"]}, {"prev", prev}, {"last", last}, {"acked", a["index"]}});
  }

  const Run& run_;
  std::map<std::uint32_t, Server> servers_;
  std::uint64_t max_term_ = 1, max_length_ = 1;
  Translation out_;
};

}  // namespace

Translation translate_raft(const Run& run) {
  if (run.processes == 1) throw OutsideSpecification("a single server sends no messages that show its log");
  const std::size_t members = run.parameters.value("members", Json::array()).size();
  if (members != 0 && members != run.processes) throw OutsideSpecification("some servers are not members");
  for (const Action& a : run.actions)
    if (a.kind == Kind::Request && a.fields.contains("command") && a["command"].contains("ChangeMembers"))
      throw OutsideSpecification("record " + std::to_string(a.record) + " requests a membership change");
  return RaftTranslator(run).translate();
}

}  // namespace faultline::explain::tla
