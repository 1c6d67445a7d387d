#include "machines/mpi/library/collective.hpp"

#include "machines/mpi/library/matching.hpp"

namespace faultline::libmpi {

std::shared_ptr<Collective> Collective::enter(const CommunicatorPtr& comm, std::optional<int> root,
                                              const std::string& operation) {
  if (comm->both) unsupported(" on an intercommunicator");
  if (root && (*root < 0 || *root >= comm->size()))
    fail(ErrRoot, "a communicator of " + std::to_string(comm->size()) + " has no rank " + std::to_string(*root));
  const std::string of_root = root ? "root " + comm->describe_peer(*root) : "";
  auto collective = std::make_shared<Collective>(comm, operation + (operation.empty() || !root ? "" : ", ") + of_root);
  const std::uint64_t number = comm->collectives++;
  collective->tag_ = static_cast<int>(number % largest_tag);
  if (comm->size() > 1)
    report({.stream = comm->context, .number = number, .rank = comm->size(), .kind = FrameKind::EnteredCollective},
           collective->name);
  return collective;
}

void Collective::exchange(std::vector<Part> parts, const Ranks& sources, Then then) {
  const auto self = shared_from_this();
  const std::uint64_t context = comm_->context + 1;
  pending_ = 1;
  received_.assign(sources.size(), {});
  then_ = std::move(then);
  for (Part& part : parts) {
    if (part.to == proc_null) continue;
    std::function<void()> on_match;
    if (!is_buffered(part.data.size(), comm_->world_rank_of(part.to))) on_match = [self] { self->count_down(); };
    pending_ += on_match ? 1 : 0;
    send_message(*comm_, {context, part.to, tag_}, FrameKind::Collective,
                 name.substr(0, name.find('(')) + (part.text.empty() ? "" : ": " + part.text), std::move(part.data),
                 std::move(on_match));
  }
  for (std::size_t i = 0; i < sources.size(); ++i) {
    if (sources[i] == proc_null) continue;
    ++pending_;
    post_receive({context, sources[i], tag_}, nullptr, [self, i](Frame& frame) {
      self->received_[i] = std::move(frame.data);
      self->count_down();
    });
  }
  count_down();
}

void Collective::count_down() {
  if (--pending_ > 0) return;
  Blocks blocks = std::exchange(received_, {});
  const Then then = std::exchange(then_, {});
  attempt([&] { then(blocks); });
  is_done = pending_ == 0;
}

void Collective::gather(int root, std::string data, std::string text, Then then) {
  std::vector<Part> parts;
  parts.push_back({root, std::move(data), std::move(text)});
  exchange(std::move(parts), first_ranks(comm_->rank == root ? comm_->size() : 0), std::move(then));
}

void Collective::broadcast(int root, const std::string& data, const std::string& text,
                           std::function<void(const std::string&)> then) {
  std::vector<Part> parts;
  for (const int rank : first_ranks(comm_->rank == root ? comm_->size() : 0)) parts.push_back({rank, data, text});
  exchange(std::move(parts), {root}, [then = std::move(then)](Blocks& blocks) { then(blocks[0]); });
}

void Collective::all_gather(std::string data, std::string text, Then then) {
  gather(0, std::move(data), std::move(text), [this, then = std::move(then)](Blocks& gathered) {
    std::string joined;
    for (const std::string& block : gathered) {
      append_value(joined, block.size());
      joined += block;
    }
    broadcast(0, joined, "", [then](std::string_view rest) {
      Blocks blocks;
      while (!rest.empty()) {
        const auto size = take_value<std::size_t>(rest);
        rest.remove_prefix(blocks.emplace_back(rest.substr(0, size)).size());
      }
      then(blocks);
    });
  });
}

RequestPtr start_barrier(const CommunicatorPtr& comm) {
  const auto collective = Collective::enter(comm);
  collective->gather(0, "", "", [barrier = collective.get()](Collective::Blocks&) {
    barrier->broadcast(0, "", "", [](const std::string&) {});
  });
  return collective;
}

}  // namespace faultline::libmpi
