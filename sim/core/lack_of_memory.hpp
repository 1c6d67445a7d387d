// lack_of_memory.hpp: too little memory says nothing about a protocol, so it ends the work without a verdict.
//
// Code that catches std::exception must let std::bad_alloc pass.
#pragma once
#include <memory>
#include <new>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

namespace faultline {

/// A std::bad_alloc that knows more, such as "the system killed its process".
class LackOfMemory : public std::bad_alloc {
 public:
  explicit LackOfMemory(const std::string& detail) : detail_(std::make_shared<const std::string>(detail)) {}
  const char* what() const noexcept override { return detail_->c_str(); }

 private:
  std::shared_ptr<const std::string> detail_;  // its copies do not throw
};

/// "no verdict, because there is not enough memory: " and the detail, if there is one.
std::string no_verdict_for_memory(std::string_view detail);
/// The same sentence if the exception is a std::bad_alloc, or if the system has refused memory, a thread or a process.
std::optional<std::string> lack_of_memory_in(const std::exception&);
/// Does an error message of the C library, the C++ library or the engine for WebAssembly say that memory was refused?
bool tells_of_refused_memory(std::string_view message);

}  // namespace faultline
