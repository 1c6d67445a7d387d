// Maelstrom Echo: a program that answers with the text that it gets (Kingsbury, Maelstrom, workload echo).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/node.hpp"

namespace faultline {

struct EchoWorkload {
  static constexpr std::string_view name = "MaelstromEcho";
  using Port = EchoService;
  using Commands = types<>;
  static constexpr About about =
      about_node("Maelstrom Echo", "Runs a Maelstrom node for the echo workload on each process.");

  static std::string body_of(const EchoService::Echo& e) { return "\"type\":\"echo\",\"echo\":" + quoted_json(e.text); }
  static bool answer(Context& ctx, const EchoService::Echo&, const JsonBody& body) {
    const auto text = body.get<std::string>("echo");
    if (text) ctx.trigger(EchoService::Echoed{*text});
    return text.has_value();
  }
  static void no_answer(Context& ctx, const EchoService::Echo&, std::optional<std::int64_t>) {
    ctx.trigger(EchoService::Unknown{});
  }
};

template const Algorithm& algorithm<MaelstromNode<EchoWorkload>>();

}  // namespace faultline
