// tally_of.hpp: a Tally that knows its port, so that a misspelt property does not compile.
#pragma once
#include <utility>

#include "check/goals.hpp"

namespace faultline {

/// Not constexpr and not defined. The compiler names it in its error, beside the misspelt name.
void the_port_has_no_property_of_this_name();

/// The name of a property of a port, or of an algorithm with properties of its own. It must be a constant.
template <class Port> struct PropertyOf {
  consteval PropertyOf(const char* name) : check(name) {  // implicit: a literal is a name
    if (!promises(Port::properties, check)) the_port_has_no_property_of_this_name();
  }
  std::string_view check;
};

/// Has the functions of Tally. A plain Tally finds a misspelt name only in a run that reaches it.
template <class Port> class TallyOf : public Tally {
 public:
  using Name = PropertyOf<Port>;
  void judged(Name name, std::uint64_t times = 1) { Tally::judged(name.check, times); }
  template <class Make> void broken(Name name, std::optional<std::uint64_t> record, const Make& make) {
    Tally::broken(name.check, record, make);
  }
  template <class... Rest> void open(Name name, Rest&&... rest) {
    Tally::open(name.check, std::forward<Rest>(rest)...);
  }
  void ask_for_time(Name name, const Sentence& why) { Tally::ask_for_time(name.check, why); }
  void missing(Name name, Time since) { Tally::missing(name.check, since); }
  void last_reached(Name name, Time since) { Tally::last_reached(name.check, since); }
  bool is_broken(Name name) const { return Tally::is_broken(name.check); }
  std::uint64_t times_judged(Name name) const { return Tally::times_judged(name.check); }
};

}  // namespace faultline
