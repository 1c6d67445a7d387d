// compile_notice.hpp: tells a command that a program is being compiled, because that may take minutes.
#pragma once
#include <functional>
#include <string>
#include <utility>

namespace faultline::nodes {

/// While it lives, `show` gets the file of each program that is not in the cache, before it is compiled. It gets an
/// empty text when that has ended.
class CompileNotice {
 public:
  using Show = std::function<void(const std::string& file)>;
  explicit CompileNotice(Show show) : earlier_(std::exchange(current(), std::move(show))) {}
  ~CompileNotice() { current() = std::move(earlier_); }
  CompileNotice(const CompileNotice&) = delete;
  CompileNotice& operator=(const CompileNotice&) = delete;

  static void tell(const std::string& file) {
    if (current()) current()(file);
  }

 private:
  static Show& current() {
    static Show show;
    return show;
  }
  Show earlier_;
};

}  // namespace faultline::nodes
