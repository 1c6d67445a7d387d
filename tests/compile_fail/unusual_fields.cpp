// compiles
#include "snippet.hpp"

using namespace faultline;

struct Bits {
  bool is_on : 1;
  unsigned rest : 7;
};
struct One {
  int number;
};
struct Renamed : One {};

std::string all() { return codec::encode(Bits{}) + codec::encode(Renamed{}); }
