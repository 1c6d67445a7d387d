// reading.hpp: reads a history as `history check` does, for tests.
#pragma once
#include <catch2/catch.hpp>
#include <sstream>

#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/read/read_history.hpp"

namespace faultline::history::testing {

inline auto try_reading(const std::string& text, std::string_view model, const ReadingOptions& options) {
  std::istringstream bytes(text);
  return read_history(bytes, "h", *find_model(model), options);
}

inline Reading reading_of(const std::string& text, std::string_view model = "cas-register",
                          const ReadingOptions& options = {}) {
  auto read = try_reading(text, model, options);
  if (const auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  return std::get<Reading>(std::move(read));
}

/// The first problem.
inline std::string problem_of(const std::string& text, std::string_view model = "cas-register",
                              const ReadingOptions& options = {}) {
  const auto read = try_reading(text, model, options);
  return read.index() == 0 ? "it was read" : to_string(std::get<1>(read).front());
}

inline Verdict verdict_on(const std::string& text, std::string_view model = "cas-register",
                          const ReadingOptions& options = {}) {
  return linearizable(reading_of(text, model, options).history, *find_model(model)).verdict;
}

/// Such as "0 write(1); 1 read() -> 1; ".
inline std::string operations_in(const std::string& text, std::string_view model = "cas-register",
                                 const ReadingOptions& options = {}) {
  std::string all;
  const Reading reading = reading_of(text, model, options);
  for (const Operation& o : reading.history.operations) all += std::to_string(o.client) + " " + to_text(o) + "; ";
  return all;
}

}  // namespace faultline::history::testing
