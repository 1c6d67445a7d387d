// collective.hpp: a collective operation as rounds of messages.
//
// A rank leaves as soon as it has its own result, which is as early as MPI allows. The checker of the job, not the
// library, compares the calls of all ranks, because a mismatch need not send any rank a wrong message.
#pragma once
#include "machines/mpi/library/communicator.hpp"
#include "machines/mpi/library/request.hpp"

namespace faultline::libmpi {

class Collective : public Request, public std::enable_shared_from_this<Collective> {
 public:
  struct Part {
    int to;
    std::string data{}, text{};
  };
  using Blocks = std::vector<std::string>;
  using Then = std::function<void(Blocks&)>;

  /// Announces the current call. All ranks must give the same `root` and `operation`.
  static std::shared_ptr<Collective> enter(const CommunicatorPtr&, std::optional<int> root = {},
                                           const std::string& operation = {});
  Collective(CommunicatorPtr comm, const std::string& arguments) : Request(arguments), comm_(std::move(comm)) {}

  /// One round, which ignores `proc_null`. `then` gets a block for each source, and may begin the next round.
  void exchange(std::vector<Part>, const Ranks& sources, Then then);
  /// `then` gets the blocks of all ranks at the root, and none elsewhere.
  void gather(int root, std::string data, std::string text, Then then);
  /// Only the root's data count.
  void broadcast(int root, const std::string& data, const std::string& text,
                 std::function<void(const std::string&)> then);
  void all_gather(std::string data, std::string text, Then then);

 private:
  void count_down();

  const CommunicatorPtr comm_;
  int tag_ = 0;
  int pending_ = 0;
  Blocks received_;
  Then then_;
};

RequestPtr start_barrier(const CommunicatorPtr&);

/// A blocking collective for the library's own use.
template <class T> std::vector<T> all_gather(const CommunicatorPtr& comm, const T& value) {
  std::vector<T> values(comm->size());
  const auto collective = Collective::enter(comm);
  collective->all_gather({reinterpret_cast<const char*>(&value), sizeof value}, "", [&](Collective::Blocks& blocks) {
    for (std::size_t i = 0; i < blocks.size(); ++i)
      blocks[i].copy(reinterpret_cast<char*>(&values.at(i)), sizeof value);
  });
  wait(collective);
  return values;
}

}  // namespace faultline::libmpi
