// interpreter.hpp: finds the program that runs a script.
#pragma once
#include <filesystem>
#include <optional>
#include <string>

namespace faultline::nodes {

/// Returns python.wasm in the folder of a script in Python. Nothing if the file is no script.
inline std::optional<std::string> interpreter_of(const std::string& file) {
  if (!file.ends_with(".py")) return {};
  return std::filesystem::path(file).replace_filename("python.wasm").string();
}

}  // namespace faultline::nodes
