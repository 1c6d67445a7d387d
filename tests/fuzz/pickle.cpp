// The target for the Python objects in MPI messages.
#include "machines/mpi/library/pickle_text.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

Meaning read_pickle(std::string_view bytes) {
  const std::string text = libmpi::pickle_text(bytes);
  return text.empty() ? Meaning() : text;
}

/// A dict that maps a string to a tuple with that string again, as protocol 4 writes it.
Sample sample_pickle(Draws& draws) {
  const std::string key = random_digits(draws, 9);
  const auto number = static_cast<unsigned char>(draws.below(256));
  std::string bytes = "\x80\x04}\x94\x8c";
  bytes.append(1, static_cast<char>(key.size())).append(key).append("\x94h\x01K");
  bytes.append(1, static_cast<char>(number))
      .append(
          "]\x94(N\x88"
          "e\x87\x94s.");
  return {bytes, "{'" + key + "': ('" + key + "', " + std::to_string(number) + ", [None, True])}"};
}

}  // namespace

Target pickle_target() { return {"pickle", read_pickle, sample_pickle}; }

}  // namespace faultline::fuzz
