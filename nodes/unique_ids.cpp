// Maelstrom Unique Ids: a program that makes ids (Kingsbury, Maelstrom, workload unique-ids).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/node.hpp"

namespace faultline {

struct UniqueIdsWorkload {
  static constexpr std::string_view name = "MaelstromUniqueIds";
  using Port = UniqueIdService;
  using Commands = types<>;
  static constexpr About about =
      about_node("Maelstrom Unique Ids", "Runs a Maelstrom node for the unique-ids workload on each process.");

  static std::string body_of(const UniqueIdService::Generate&) { return "\"type\":\"generate\""; }
  static bool answer(Context& ctx, const UniqueIdService::Generate&, const JsonBody& body) {
    const json::Value* const id = body.find("id");
    if (id) ctx.trigger(UniqueIdService::Generated{to_json_text(*id)});
    return id;
  }
  static void no_answer(Context& ctx, const UniqueIdService::Generate&, std::optional<std::int64_t>) {
    ctx.trigger(UniqueIdService::Unknown{});
  }
};

template const Algorithm& algorithm<MaelstromNode<UniqueIdsWorkload>>();

}  // namespace faultline
