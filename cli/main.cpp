#include <iostream>

#include "run/console/program.hpp"

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);  // makes large exports faster; the program does not use stdio
  return faultline::tools::main(argc, argv);
}
