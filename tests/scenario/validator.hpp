// validator.hpp: checks documents against a JSON Schema.
#pragma once
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

namespace faultline::testing {

/// Asks a validator of JSON Schema, which is a program of its own (tests/scenario/validate), about documents and their
/// schemas. A schema of null is the one before. Returns a line for each document, empty if it fits.
inline std::vector<std::string> ask_validator(const std::vector<std::pair<nlohmann::json, nlohmann::json>>& pairs) {
  const auto file = std::filesystem::temp_directory_path() / ("faultline-schema-" + std::to_string(getpid()));
  std::ofstream out(file);
  for (const auto& [schema, document] : pairs) out << nlohmann::json::array({schema, document}).dump() << '\n';
  out.close();
  std::vector<std::string> lines;
  FILE* const answers = popen(("build/python/bin/python3 tests/scenario/validate " + file.string()).c_str(), "r");
  REQUIRE(answers);
  std::string line;
  for (int c = std::fgetc(answers); c != EOF; c = std::fgetc(answers)) {
    if (c != '\n') line += static_cast<char>(c);
    else lines.push_back(std::exchange(line, {}));
  }
  const int status = pclose(answers);
  std::filesystem::remove(file);
  INFO("tests/scenario/validate needs fastjsonschema; run tools/setup");
  REQUIRE(status == 0);
  REQUIRE(lines.size() == pairs.size());
  return lines;
}

}  // namespace faultline::testing
