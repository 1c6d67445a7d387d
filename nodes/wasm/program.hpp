// program.hpp: a compiled WebAssembly program, and one process that runs it.
#pragma once
#include <memory>
#include <string>

#include "nodes/wasm/wasi.hpp"

namespace faultline::nodes {

/// A program that is ready to run. Compiling takes seconds, so the code is kept in cache_folder(), by the hash of the
/// program.
class Program {
 public:
  /// Loads a file. It is read again only if it has changed. Throws std::runtime_error if the file cannot run: it is no
  /// WebAssembly, it wants what WASI does not have, such as threads, or the engine is missing.
  static std::shared_ptr<const Program> load(const std::string& file);
  virtual ~Program() = default;
  virtual std::uint64_t hash() const = 0;  ///< of the bytes of the file
};

/// One process that runs a program. It runs on a stack of its own, and leaves it when it waits.
class Instance {
 public:
  static std::unique_ptr<Instance> make(std::shared_ptr<const Program>, Draws random,
                                        const std::vector<std::string>& arguments = {});
  virtual ~Instance() = default;
  /// Lets the program go on until it waits for something that `system` does not have yet. Does nothing if it has ended.
  virtual void run() = 0;

  System system;
  /// Why the program has ended, such as "it ended with exit code 1". Empty: it still runs.
  std::string ended{};

 protected:
  explicit Instance(Draws random) : system{.random = random} {}
};

}  // namespace faultline::nodes
