// A campaign passes no trivial wrong implementation of a built-in port. tests/check/catalog_test.cpp requires each port
// to be in TriedPorts.
#include <catch2/catch.hpp>
#include <deque>

#include "faults/search/campaign.hpp"
#include "protocols/catalog.hpp"
#include "sim/core/hash.hpp"
#include "tests/check/ports.hpp"
#include "tests/support/wrong_module.hpp"

using namespace faultline;

namespace {

template <class M> std::unique_ptr<Module> make_module(const Layer& layer) { return std::make_unique<M>(layer); }

/// Registers a module with the system model of a correct algorithm of the port.
std::string_view know_wrong(std::string_view defect, std::string_view port_name, decltype(Algorithm::make) make) {
  static std::deque<std::string> names;
  static std::deque<Algorithm> algorithms;
  const PortInfo& port = *catalog().port(port_name);
  const Algorithm* usual = catalog().algorithm(port.by_default);
  if (usual == nullptr) usual = catalog().providing(port).at(0);
  const std::string& name = names.emplace_back(std::string(defect).append(port_name));
  Algorithm& wrong = algorithms.emplace_back();
  wrong.name = name;
  wrong.id = static_cast<std::uint32_t>(hash_of(name));
  wrong.port = &port;
  wrong.about = {.model = usual->about.model,
                 .tolerates = usual->about.tolerates,
                 .liars = usual->about.liars,
                 .needs = usual->about.needs,
                 .is_only_outermost = true};
  wrong.handles_joined = true;
  wrong.make = make;
  wrong.commands = usual->commands;
  catalog().add(wrong);
  return name;
}

template <class... Port> std::vector<std::string_view> know_wrong_algorithms(types<Port...>) {
  know_protocols();
  know_checkers();
  return {know_wrong("Idle", reflect::type_name<Port>(), make_module<testing::IdleModule>)...,
          know_wrong("Selfish", reflect::type_name<Port>(), make_module<testing::SelfishModule<Port>>)...};
}

/// The wrong implementations that pass, each with the limit of its port's guarantees that allows it.
const std::map<std::string_view, std::string_view> allowed{
    {"SelfishCommonCoin", "that a coin is fair is a statement about many runs"},
    {"SelfishFileSearch", "only an algorithm knows who holds a file, so Gnutella has properties of its own"}};

}  // namespace

TEST_CASE("no campaign passes an algorithm that does nothing, or one that never communicates") {
  for (const std::string_view name : know_wrong_algorithms(testing::TriedPorts{})) {
    INFO(name);
    const FuzzReport report = fuzz({.algorithm = catalog().algorithm(name), .scenario = {}}, {.runs = 200});
    CHECK((report.bugs.empty() && !is_vacuous(report)) == allowed.contains(name));
  }
}
