// Stands in for the partial program of a clone, for the test `partial_build`. It contains everything, but registers
// only the checkers of the files that it is given, and then asks for more as the partial program would.
//
//   partial_program                                 lists the algorithms
//   partial_program ALGORITHM                       prints the checkers of its stack in the complete program
//   partial_program ALGORITHM SCRIPT NEEDS FILE...  the same with these needs, and these files of check/checkers/
#include <dlfcn.h>

#include <iostream>
#include <iterator>
#include <sstream>
#include <stdexcept>
#include <typeinfo>

#include "check/check.hpp"
#include "cli/on_demand/on_demand.hpp"
#include "protocols/catalog.hpp"
#include "sim/process/stack.hpp"

namespace faultline {
namespace {

/// Calls FILE_checkers() (cmake/checkers.cmake), by its mangled name.
void know_checkers_of_file(const std::string& file) {
  const std::string name = file + "_checkers";
  void* const function = dlsym(RTLD_DEFAULT, ("_ZN9faultline" + std::to_string(name.size()) + name + "Ev").c_str());
  if (function == nullptr) throw std::runtime_error("the program has no function " + name);
  reinterpret_cast<void (*)()>(function)();
}

void print_checker(std::string_view name, std::span<const Property> properties) {
  const std::unique_ptr<Checker> made = make_checker(name, 1);
  if (made == nullptr || properties.empty()) return;
  const Checker& checker = *made;
  std::cout << name << ' ' << typeid(checker).name() << ' ' << static_cast<int>(scope_of_checker(name));
  for (const Property& property : properties) std::cout << ' ' << property.check;
  std::cout << '\n';
}

void print_checkers(const Algorithm& algorithm) {
  print_checker(algorithm.port->name, algorithm.port->properties);
  const Algorithm& source = source_of_properties(algorithm);
  print_checker(source.name, source.properties);
}

void run_partially(const std::vector<std::string>& arguments) {
  for (const std::string& file : std::span(arguments).subspan(3)) know_checkers_of_file(file);
  std::istringstream needs(arguments[2]);
  Modules modules;
  cli::enable_on_demand_build(modules, arguments[1], {std::istream_iterator<std::string>(needs), {}});
  Scenario scenario;
  scenario.protocol.algorithm = arguments[0];
  modules.on_demand->for_scenario(scenario);
}

}  // namespace
}  // namespace faultline

int main(int argc, char** argv) {
  using namespace faultline;
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  know_protocols();
  if (arguments.empty()) {
    for (const Algorithm* algorithm : catalog().algorithms()) std::cout << algorithm->name << '\n';
    return 0;
  }
  if (arguments.size() < 3) know_checkers();
  else run_partially(arguments);
  Choice choice;
  choice.algorithm = arguments[0];
  for (const auto& [name, layer] : Stack::make(choice)->layers()) print_checkers(*layer.algorithm);
}
