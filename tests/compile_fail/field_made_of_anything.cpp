// Its fields cannot be counted, so it must not pass for a struct without any.
// expect: Mixed
#include "snippet.hpp"

using namespace faultline;

struct Anything {
  Anything() = default;
  template <class T> Anything(const T&) {}
  template <class Out> void put(Out&) const {}
};
struct Mixed {
  Anything first;
  Payload second;
};

std::string all() { return codec::encode(Mixed{}); }
