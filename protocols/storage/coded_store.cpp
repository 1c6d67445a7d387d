// Coded Store: keeps objects as blocks at several processes, with an erasure code (after Patterson, Gibson and Katz, "A
// Case for Redundant Arrays of Inexpensive Disks", SIGMOD 1988, and Weatherspoon and Kubiatowicz, "Erasure Coding vs.
// Replication", IPTPS 2002).
//
// Model: fail-recovery, asynchronous, fair-loss links. Guarantees OBJ1-OBJ3 for any number of crashes, because disks
// keep the blocks. If disks lose blocks, an object survives the loss of `parity` blocks between two repairs.
// Cost: 2 messages for each block and request. Each process also sends N - 1 messages in each period, forever.
//
// - A Store needs all processes that have a block of the object. While one of them is down, the answer is Unavailable.
// - An object is named by its number (ObjectStore). Requests of clients have numbers of their own.
// - Each block has a checksum. A block that has changed on a disk counts as lost. A message with a block that has
//   changed on its way counts as lost.
// - Each process tells the others which blocks it has. If it lacks one of an object of which another process has a
//   block, that process says so. Then it reads blocks from others until it has `data` with its own, and makes its
//   block again.
// - An object is lost if two rounds of answers in a row name the same blocks, and they are not enough. One round does
//   not show that, because a block may be made again at one process while another process loses its block.
// - A client that has lost its disk does not know which numbers it has used, and failed requests leave gaps between
// them.
//   So after a restart, it asks for each number whether it is free.
// - If there are fewer processes than blocks, some processes have several blocks of an object.
#include "protocols/storage/erasure_code.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ring.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct CodedStore {
  using Port = ObjectStore;
  static constexpr About about{.title = "Coded Store",
                               .source = "Weatherspoon and Kubiatowicz, IPTPS 2002",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .needs = Needs::Fair | Needs::Recovery,
                               .summary =
                                   "Stores objects with replication, parity or a Reed-Solomon code, and rebuilds lost "
                                   "blocks. Storing a new object needs all processes that hold its blocks.",
                               .known_as = "Reed-Solomon, erasure coding, erasure code, RAID"};

  struct Block {
    std::uint64_t object = 0;  // a hash of the whole object, so that blocks of two objects are never mixed
    std::uint64_t size = 0;    // of the object, in bytes
    std::string bytes{};
    std::uint64_t checksum = 0;
  };
  using Blocks = std::map<std::uint64_t, Block>;  // by position in the code
  struct Keep {
    std::uint64_t name;
    Blocks blocks;
  };
  struct Kept {
    std::uint64_t name;
    std::uint64_t object;
  };
  /// Asks for all blocks of the object that the receiver has. `request` is 0 for a repair.
  struct Ask {
    std::uint64_t request;
    std::uint64_t name;
  };
  struct Found {
    std::uint64_t request;
    std::uint64_t name;
    Blocks blocks;
  };
  /// The positions of all blocks that the sender has.
  struct Have {
    std::map<std::uint64_t, std::set<std::uint64_t>> blocks;
  };
  /// The sender has blocks of these objects, and the receiver should have some too.
  struct Missing {
    std::set<std::uint64_t> objects;
  };
  using Messages = types<Keep, Kept, Ask, Found, Have, Missing>;
  struct Retry {
    std::uint64_t request;
  };
  struct Timeout {};
  using Timers = types<Retry, Timeout>;

  using Answers = std::map<ProcessId, std::set<std::uint64_t>>;  // the positions of the blocks of each process

  /// The request of the client at this process. It asks in rounds, and each round has a number of its own.
  struct Request {
    std::uint64_t number = 0;
    std::uint64_t name = 0;                   // the number of the object
    std::optional<std::string> stored{};      // the object; nothing: the client fetches it
    Answers answers{}, last_answers{};        // in this round, and in the one before
    std::map<std::uint64_t, Blocks> found{};  // by hash of the object
    std::uint64_t sent = 0;                   // how often in this round
    bool is_open = false;
  };
  struct Repair {
    std::set<ProcessId> asked;
    std::map<std::uint64_t, Blocks> found;
  };

  Param<std::uint64_t> data{3,
                            "The number of blocks needed to reconstruct an object, 1 to 20. With 1, all blocks are "
                            "copies. More take less space, but a repair reads more blocks."};
  Param<std::uint64_t> parity{2, "The number of blocks that may be lost, 0 to 4. With 1, it is the XOR of the others."};
  Param<Duration> period{100ms,
                         "The interval at which requests are resent and the store scans for lost blocks, above 0. A "
                         "longer period costs fewer messages, but more blocks may be lost before a repair."};
  Param<std::uint64_t> tries{
      3, "How often a request is sent before its client is told that the store is unavailable, at least 1."};

  Stable<std::uint64_t> sessions;  // number of starts
  Stable<std::uint64_t> count;     // objects of the client at this process
  Stable<std::map<std::uint64_t, Blocks>> disk;
  std::uint64_t number = 0;     // of the last round
  bool is_count_known = false;  // no process has another object with the next number
  bool has_restarted = false;
  Request request;
  std::map<std::uint64_t, Repair> repairs;

  void on(Context& store, const Start&) {
    number = ++*sessions << 32;
    store.set_timer(period, Timeout{});
  }
  void on(Context& store, const Recover&) {
    has_restarted = true;
    on(store, Start{});
  }

  // ---- blocks and their places
  ErasureCode code() const { return {data, parity}; }
  /// The processes of all blocks, by position.
  std::vector<ProcessId> places(Context& store, std::uint64_t name) const {
    const std::vector<ProcessId> ring = ring_from(std::to_string(name), store.processes());
    std::vector<ProcessId> all;
    for (std::size_t i = 0; i < data + parity; ++i) all.push_back(ring[i % ring.size()]);
    return all;
  }
  static std::uint64_t checksum_of(std::uint64_t name, std::uint64_t position, const Block& block) {
    return hash_of(codec::encode(std::tuple(name, position, block.object, block.size)) + block.bytes);
  }
  static bool is_whole(std::uint64_t name, std::uint64_t position, const Block& block) {
    return block.checksum == checksum_of(name, position, block);
  }
  std::vector<Block> make_blocks(std::uint64_t name, const std::string& object) const {
    std::vector<Block> blocks;
    for (std::string& bytes : code().encode(object)) {
      Block& block = blocks.emplace_back(Block{hash_of(object), object.size(), std::move(bytes)});
      block.checksum = checksum_of(name, blocks.size() - 1, block);
    }
    return blocks;
  }
  static bool are_whole(std::uint64_t name, const Blocks& blocks) {
    return std::ranges::all_of(blocks, [&](const auto& block) { return is_whole(name, block.first, block.second); });
  }
  /// Adds the blocks. Returns the object if there are enough blocks of it.
  std::optional<std::string> collect(std::map<std::uint64_t, Blocks>& found, const Found& m) const {
    for (const auto& [position, block] : m.blocks) {
      Blocks& blocks = found[block.object];
      blocks.emplace(position, block);
      if (blocks.size() < data) continue;
      std::map<std::uint64_t, std::string> bytes;
      for (const auto& [i, b] : blocks) bytes.emplace(i, b.bytes);
      return code().decode(bytes, block.size);
    }
    return {};
  }

  // ---- the client
  void on(Context& store, const ObjectStore::Store& e) {
    request = {.stored = codec::encode(e.object), .is_open = true};
    take_next_number(store);
  }
  void on(Context& store, const ObjectStore::Fetch& e) {
    request = {.name = e.number, .is_open = true};
    begin_round(store);
  }
  void take_next_number(Context& store) {
    request.name = count.get() * store.N() + index(store.self());
    ++*count;
    if (has_restarted) is_count_known = false;
    request.found.clear();
    begin_round(store);
  }
  void begin_round(Context& store) {
    request.number = ++number;
    request.last_answers = std::exchange(request.answers, {});
    request.sent = 0;
    ask(store);
  }
  /// Sends the blocks of the object, or asks for them.
  void ask(Context& store) {
    const bool sends_blocks = request.stored && is_count_known;
    const std::vector<Block> made = sends_blocks ? make_blocks(request.name, *request.stored) : std::vector<Block>{};
    std::map<ProcessId, Blocks> blocks;
    const std::vector<ProcessId> all = places(store, request.name);
    for (std::size_t i = 0; i < all.size(); ++i) {
      Blocks& own = blocks[all[i]];
      if (sends_blocks) own.emplace(i, made[i]);
    }
    for (const auto& [process, own] : blocks) {
      if (request.answers.contains(process)) continue;
      if (sends_blocks) store.send(process, Keep{request.name, own});
      else store.send(process, Ask{request.number, request.name});
    }
    ++request.sent;
    store.set_timer(period, Retry{request.number});
  }
  void on(Context& store, const Retry& t) {
    if (!request.is_open || t.request != request.number) return;
    if (request.sent < tries) return ask(store);
    request.is_open = false;
    store.trigger(ObjectStore::Unavailable{});
  }
  bool have_all_answered(Context& store) const {
    return std::ranges::all_of(places(store, request.name), [&](ProcessId p) { return request.answers.contains(p); });
  }
  void on(Context& store, ProcessId from, const Kept& m) {
    if (!request.is_open || !request.stored || m.name != request.name) return;
    if (m.object != hash_of(*request.stored)) return;
    request.answers[from];
    if (!have_all_answered(store)) return;
    request.is_open = false;
    store.trigger(ObjectStore::Stored{request.name});
  }
  void on(Context& store, ProcessId from, const Found& m) {
    if (!are_whole(m.name, m.blocks)) return;
    if (m.request == 0) return repair(store, m);
    if (!request.is_open || m.request != request.number) return;
    std::set<std::uint64_t>& positions = request.answers[from];
    for (const auto& [position, _] : m.blocks) positions.insert(position);
    const auto object = collect(request.found, m);
    if (request.stored) return check_number(store);
    if (!object && !have_all_answered(store)) return;
    if (!object && request.answers != request.last_answers) return begin_round(store);
    request.is_open = false;
    if (const auto payload = object ? codec::decode<Payload>(*object) : std::nullopt)
      store.trigger(ObjectStore::Fetched{*payload});
    else store.trigger(ObjectStore::Lost{});
  }
  void check_number(Context& store) {
    const bool is_taken = std::ranges::any_of(
        request.found, [&](const auto& blocks) { return blocks.first != hash_of(*request.stored); });
    if (is_taken) return take_next_number(store);
    if (!have_all_answered(store)) return;
    is_count_known = true;
    begin_round(store);
  }

  // ---- the disk
  void on(Context& store, ProcessId from, const Keep& m) {
    if (m.blocks.empty() || !are_whole(m.name, m.blocks)) return;
    for (const auto& [position, block] : m.blocks) (*disk)[m.name][position] = block;
    store.send(from, Kept{m.name, m.blocks.begin()->second.object});
  }
  /// The blocks of an object that have not changed on the disk.
  Blocks whole_blocks(std::uint64_t name) const {
    const auto own = disk.get().find(name);
    Blocks blocks = own == disk.get().end() ? Blocks{} : own->second;
    std::erase_if(blocks, [&](const auto& block) { return !is_whole(name, block.first, block.second); });
    return blocks;
  }
  void on(Context& store, ProcessId from, const Ask& m) {
    store.send(from, Found{m.request, m.name, whole_blocks(m.name)});
  }

  // ---- repair
  void on(Context& store, const Timeout&) {
    store.set_timer(period, Timeout{});
    for (auto& [_, repair] : repairs) repair.asked.clear();  // the next process that has blocks is asked again
    Have have;
    for (const auto& [name, blocks] : disk.get())
      for (const auto& [position, block] : blocks)
        if (is_whole(name, position, block)) have.blocks[name].insert(position);
    for (const auto& [name, positions] : have.blocks) {
      if (positions.size() < data || !lacks_blocks(store, store.self(), name, positions)) continue;
      repairs.try_emplace(name);
      repair(store, Found{0, name, {}});  // its own blocks are enough
    }
    for (ProcessId p : store.processes())
      if (p != store.self()) store.send(p, have);
  }
  /// Does `process` lack one of its blocks of the object, if it has those at these positions?
  bool lacks_blocks(Context& store, ProcessId process, std::uint64_t name, const std::set<std::uint64_t>& has) const {
    const std::vector<ProcessId> all = places(store, name);
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i] == process && !has.contains(i)) return true;
    return false;
  }
  void on(Context& store, ProcessId from, const Have& m) {
    Missing missing;
    for (const auto& [name, _] : disk.get()) {
      const auto theirs = m.blocks.find(name);
      const bool lacks =
          lacks_blocks(store, from, name, theirs == m.blocks.end() ? std::set<std::uint64_t>{} : theirs->second);
      if (lacks && !whole_blocks(name).empty()) missing.objects.insert(name);
    }
    if (!missing.objects.empty()) store.send(from, missing);
  }
  void on(Context& store, ProcessId from, const Missing& m) {
    for (std::uint64_t name : m.objects) {
      std::set<std::uint64_t> own;
      for (const auto& [position, _] : whole_blocks(name)) own.insert(position);
      if (!lacks_blocks(store, store.self(), name, own)) continue;  // they were made again in the meantime
      std::set<ProcessId>& asked = repairs[name].asked;
      if (asked.size() < data && asked.insert(from).second) store.send(from, Ask{0, name});
    }
  }
  void repair(Context& store, const Found& m) {
    const auto repair = repairs.find(m.name);
    if (repair == repairs.end()) return;
    auto object = collect(repair->second.found, m);
    if (!object) object = collect(repair->second.found, Found{0, m.name, whole_blocks(m.name)});
    if (!object) return;
    repairs.erase(repair);
    const std::vector<Block> blocks = make_blocks(m.name, *object);
    const std::vector<ProcessId> all = places(store, m.name);
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i] == store.self()) (*disk)[m.name][i] = blocks[i];
  }

  std::optional<std::string> problem(std::uint32_t) const {
    if (*data == 0 || *data > ErasureCode::most_data || *parity > ErasureCode::most_parity)
      return "CodedStore.data must be 1 to 20, and CodedStore.parity 0 to 4";
    if (*tries == 0) return "CodedStore.tries is 0, expected at least 1";
    if (*period <= Duration::zero()) return "CodedStore.period is 0, expected more than 0";
    return {};
  }
};

template const Algorithm& algorithm<CodedStore>();

}  // namespace faultline
