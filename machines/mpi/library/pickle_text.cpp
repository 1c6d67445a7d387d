#include "machines/mpi/library/pickle_text.hpp"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <cstdio>
#include <vector>

namespace faultline::libmpi {
namespace {

/// The opcodes are those of Python's pickletools. The stack holds the text of each object.
class PicklePrinter {
 public:
  explicit PicklePrinter(std::string_view bytes) : rest_(bytes) {}

  std::string print() {
    while (rest_.size() > 1)
      if (!execute(static_cast<unsigned char>(number(1)))) return {};
    return rest_ == "." && stack_.size() == 1 ? stack_[0] : "";
  }

 private:
  bool execute(unsigned char opcode) {
    // clang-format off
    switch (opcode) {
      case 0x80: return !take(1).empty();  // PROTO
      case 0x95: return !take(8).empty();  // FRAME
      case 'N': return push("None");
      case 0x88: return push("True");
      case 0x89: return push("False");
      case 'K': return push(std::to_string(number(1)));
      case 'M': return push(std::to_string(number(2)));
      case 'J': return push(std::to_string(static_cast<std::int32_t>(number(4))));
      case 'G': return push_float(std::bit_cast<double>(__builtin_bswap64(number(8))));
      case 0x8c: return push("'" + std::string(take(number(1))) + "'");
      case ']': return push("[]");
      case '}': return push("{}");
      case ')': return push("()");
      case 0x85: case 0x86: case 0x87: return make_tuple(stack_.size() - (opcode - 0x84U));
      case 't': return make_tuple(pop_mark());
      case 'a': return extend(stack_.size() - 1, ", ");
      case 's': return extend(stack_.size() - 2, ": ");
      case 'e': return extend(pop_mark(), ", ");
      case 'u': return extend(pop_mark(), ": ");
      case '(': marks_.push_back(stack_.size()); return true;
      case 0x94: return memoize();
      case 'h': return recall(number(1));
      default: return false;
    }
    // clang-format on
  }

  std::string_view take(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::uint64_t number(std::size_t size) {
    std::uint64_t value = 0;
    take(size).copy(reinterpret_cast<char*>(&value), size);
    return value;
  }
  bool push(const std::string& text) {
    constexpr std::size_t longest = 100;  // references could double the length again and again
    stack_.push_back(text.substr(0, longest));
    return true;
  }
  bool push_float(double value) {
    char text[32];
    std::snprintf(text, sizeof text, "%g", value);
    return push(text);
  }
  std::size_t pop_mark() {
    if (marks_.empty()) return SIZE_MAX;
    const std::size_t mark = marks_.back();
    marks_.pop_back();
    return mark;
  }
  /// Pops the objects from `first` on. `in_pair` precedes every second one.
  std::string pop_items(std::size_t first, const char* in_pair) {
    std::string text;
    for (std::size_t i = first; i < stack_.size(); ++i)
      text.append(i == first ? "" : (i - first) % 2 == 1 ? in_pair : ", ").append(stack_[i]);
    stack_.resize(first);
    return text;
  }
  bool make_tuple(std::size_t first) { return first <= stack_.size() && push("(" + pop_items(first, ", ") + ")"); }
  bool extend(std::size_t first, const char* in_pair) {
    if (first == 0 || first > stack_.size()) return false;
    const std::string items = pop_items(first, in_pair);
    std::string& container = stack_.back();
    container.insert(container.size() - 1, (container.size() > 2 ? ", " : "") + items);
    return true;
  }
  /// A container is still empty when it is memoized, so a second reference cannot show its items.
  bool memoize() {
    if (stack_.empty()) return false;
    memo_.push_back(stack_.back() == "[]" || stack_.back() == "{}" ? "..." : stack_.back());
    return true;
  }
  bool recall(std::size_t index) { return index < memo_.size() && push(memo_[index]); }

  std::string_view rest_;
  std::vector<std::string> stack_, memo_;
  std::vector<std::size_t> marks_;
};

}  // namespace

std::string pickle_text(std::string_view bytes) {
  constexpr std::size_t largest = 4096;  // every message is described, so the work needs a bound
  return bytes.starts_with('\x80') && bytes.size() <= largest ? PicklePrinter(bytes).print() : "";
}

}  // namespace faultline::libmpi
