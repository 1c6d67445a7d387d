#include "sim/engine/stale_values.hpp"

#include <algorithm>
#include <functional>

#include "sim/core/hash.hpp"
#include "sim/engine/lie_editor.hpp"
#include "sim/process/struct_names.hpp"

namespace faultline {
namespace {

bool has_struct_name(const Type& type, std::string_view name) { return name.empty() || name_of_struct(type) == name; }

/// Gets a value, and may replace it. Returns whether it also wants to get the values inside it.
using VisitValue = std::function<bool(const Type&, void* value)>;

/// An editor that changes no single field. It shows the values of a message to a function.
template <class Base> class ValueVisitor : public Base {
 public:
  template <class... Arguments>
  explicit ValueVisitor(VisitValue visit, const Arguments&... for_base) : Base(for_base...),
                                                                          visit_(std::move(visit)) {}
  void flag(bool&) final {}
  void number(std::uint64_t&) final {}
  void process(ProcessId&) final {}
  void text(std::string&) final {}
  void payload(Payload& message) final {
    const bool was_in_envelope = std::exchange(is_in_envelope_, is_envelope(message.type()));
    edit_message(*this, message);
    is_in_envelope_ = was_in_envelope;
  }
  bool enter_struct(const Type& type, void* value) final { return is_in_envelope_ || visit_(type, value); }

 protected:
  ~ValueVisitor() = default;

 private:
  VisitValue visit_;
  bool is_in_envelope_ = false;
};

/// Only reads, so it also gets the values that honest processes have signed.
class ValueReader final : public ValueVisitor<Editor> {
 public:
  using ValueVisitor::ValueVisitor;
  bool may_change(ProcessId) override { return true; }
  void sign(ProcessId&, std::optional<ProcessId>, std::uint32_t, std::string_view, std::string_view,
            std::string&) override {}
};

/// Gets the values that the liar can change without breaking a signature. It has the key of each MAC for itself.
class ValueChanger final : public ValueVisitor<LieEditor> {
 public:
  ValueChanger(const LieEditor& common, ProcessId liar, VisitValue visit)
      : ValueVisitor(std::move(visit), common),
        liar_(liar) {}
  bool may_change(ProcessId signer) override { return has_key(signer, {}); }
  bool may_change_for(ProcessId sender, ProcessId receiver) override { return has_key(sender, receiver); }

 private:
  bool has_key(ProcessId signer, std::optional<ProcessId> receiver) const override {
    return is_liar(signer) || receiver == liar_;
  }
  const ProcessId liar_;
};

}  // namespace

void LiarsMemory::add(ProcessId liar, Payload message) {
  constexpr std::size_t most = 16;
  const std::set<std::string>& names = names_.at(liar);
  ValueReader([&](const Type& type, const void* value) {
    if (std::ranges::none_of(names, [&](const std::string& name) { return has_struct_name(type, name); })) return true;
    std::deque<std::string>& known = values_[{liar, &type}];
    std::string bytes = type.bytes_of(value);
    if (std::ranges::contains(known, bytes)) return true;
    known.push_back(std::move(bytes));
    if (known.size() > most) known.erase(known.begin() + 1);
    return true;
  }).payload(message);
}

ValuesKnownToLiars LiarsMemory::newest() const {
  ValuesKnownToLiars last;
  for (const auto& [key, known] : values_) last.emplace(key, known.back());
  return last;
}

void LiarsMemory::put_earlier(const LieEditor& common, ProcessId liar, std::string_view name, Key key,
                              Payload& message) const {
  // Returns what the liar knows of that type, if that is more than the value in the message.
  const auto choices_for = [&](const Type& type) -> const std::deque<std::string>* {
    const auto known = values_.find({liar, &type});
    return known != values_.end() && known->second.size() > 1 && has_struct_name(type, name) ? &known->second : nullptr;
  };
  std::uint64_t count = 0;
  ValueChanger(common, liar, [&](const Type& type, const void* value) {
    if (!choices_for(type)) return true;
    if (count++ == 0) key = key.of(hash_of(type.bytes_of(value)));
    return true;
  }).payload(message);
  if (count == 0) return;
  Draws draws(key);
  const std::uint64_t chosen = draws.below(std::exchange(count, 0));
  ValueChanger(common, liar, [&](const Type& type, void* value) {
    const auto* choices = choices_for(type);
    if (!choices || count++ != chosen) return true;
    std::vector<std::string_view> others(choices->begin(), choices->end());
    std::erase(others, type.bytes_of(value));
    type.assign(value, others[draws.below(others.size())]);
    return false;
  }).payload(message);
}

void put_known_values(const LieEditor& common, ProcessId liar, std::string_view name, ValuesKnownToLiars& known,
                      Payload& message) {
  ValueChanger(common, liar, [&](const Type& type, void* value) {
    if (!has_struct_name(type, name)) return true;
    const auto [old, is_new] = known.try_emplace({liar, &type});
    if (is_new) old->second = type.bytes_of(value);
    else type.assign(value, old->second);
    return false;
  }).payload(message);
}

}  // namespace faultline
