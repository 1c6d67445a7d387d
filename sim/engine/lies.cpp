#include "sim/engine/lies.hpp"

#include <algorithm>

#include "sim/engine/lie_editor.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/process/step.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

/// The types of the messages between modules. All other types are values that clients have made.
const std::set<std::uint32_t>& protocol_messages() {
  static const std::set<std::uint32_t> all = [] {
    std::set<std::uint32_t> ids;
    const auto add = [&](const std::vector<const Algorithm*>& algorithms) {
      for (const Algorithm* algorithm : algorithms)
        for (const Type* message : algorithm->messages) ids.insert(message->id);
    };
    add(catalog().algorithms());
    add(catalog().remote_clients());
    return ids;
  }();
  return all;
}

/// Changes all texts and flags, and undoes the change if it is applied twice. Numbers change only in values of clients
/// that have neither texts nor flags. The numbers of a protocol, such as rounds, stay as they are, because nobody would
/// listen otherwise.
class OtherValues final : public LieEditor {
 public:
  using LieEditor::LieEditor;

  void flag(bool& value) override { value = !value; }
  void text(std::string& value) override {
    if (value.ends_with('\'')) value.pop_back();
    else value += '\'';
  }
  void number(std::uint64_t& value) override {
    if (has_only_numbers_) value ^= 1;
  }
  void process(ProcessId&) override {}
  bool may_change(ProcessId signer) override { return is_liar(signer); }

  void payload(Payload& message) override {
    const Payload before = message;
    LieEditor::payload(message);
    if (message != before || has_only_numbers_ || protocol_messages().contains(message.type())) return;
    has_only_numbers_ = true;
    LieEditor::payload(message);
    has_only_numbers_ = false;
  }

 private:
  bool has_only_numbers_ = false;
};

/// Gives one value of the message, which is drawn, another value. If `chosen` is none, only counts the values.
class RandomValue final : public LieEditor {
 public:
  static constexpr std::uint64_t none = ~std::uint64_t{0};
  RandomValue(const LieEditor& common, std::uint32_t processes, std::uint64_t chosen, Draws draws)
      : LieEditor(common),
        processes_(processes),
        chosen_(chosen),
        draws_(draws) {}
  std::uint64_t count() const { return count_; }

  void flag(bool& value) override {
    if (is_chosen()) value = !value;
  }
  /// Mostly a number close to the right one, because that is more often accepted.
  void number(std::uint64_t& value) override {
    if (!is_chosen()) return;
    const std::uint64_t near[] = {value + 1, value - 1, value + 2, 0, value + 100, ~value >> 1};
    value = near[draws_.below(std::size(near))];
  }
  void process(ProcessId& value) override {
    if (is_chosen()) value = ProcessId{static_cast<std::uint32_t>(draws_.below(processes_))};
  }
  void text(std::string& value) override {
    if (is_chosen()) value += '?';
  }
  bool may_change(ProcessId) override { return true; }

 private:
  bool is_chosen() { return count_++ == chosen_; }
  const std::uint32_t processes_;
  const std::uint64_t chosen_;
  std::uint64_t count_ = 0;
  Draws draws_;
};

/// Names `victim` wherever the message names `liar`. Its signatures stay true only if the victim is a liar too.
class FalseSender final : public LieEditor {
 public:
  FalseSender(const LieEditor& common, ProcessId liar, ProcessId victim)
      : LieEditor(common),
        liar_(liar),
        victim_(victim) {}

  void process(ProcessId& value) override { value = claimed(value); }
  void flag(bool&) override {}
  void number(std::uint64_t&) override {}
  void text(std::string&) override {}
  bool may_change(ProcessId signer) override { return is_liar(signer); }

 private:
  ProcessId claimed(ProcessId p) const override { return p == liar_ ? victim_ : p; }
  const ProcessId liar_, victim_;
};

/// Puts one of the last messages of the protocol into the new envelope, because a link would drop an old envelope.
class OldMessage final : public LieEditor {
 public:
  OldMessage(const LieEditor& common, std::deque<Payload>& earlier, Draws& draws)
      : LieEditor(common),
        earlier_(earlier),
        draws_(draws) {}

  void payload(Payload& message) override {
    if (is_envelope(message.type())) return LieEditor::payload(message);
    constexpr std::size_t most = 16;
    earlier_.push_back(message);
    if (earlier_.size() > 1) message = earlier_[draws_.below(earlier_.size() - 1)];
    if (earlier_.size() > most) earlier_.pop_front();
  }
  void flag(bool&) override {}
  void number(std::uint64_t&) override {}
  void process(ProcessId&) override {}
  void text(std::string&) override {}
  bool may_change(ProcessId signer) override { return is_liar(signer); }

 private:
  std::deque<Payload>& earlier_;
  Draws& draws_;
};

}  // namespace

void Lies::prepare(const Scenario& s) {
  seed_ = s.seed;
  for (const Fault& fault : s.faults) {
    const auto* lie = std::get_if<LieFault>(&fault.what);
    if (!lie || (lie->says != Says::Stale && lie->hears != LiarHears::Stale)) continue;
    for (ProcessId p : named_processes(s, lie->target).value_or(std::vector<ProcessId>())) memory_.watch(p, lie->value);
  }
}

void Lies::begin(std::size_t line, const LieFault& f) {
  rules_.push_back({line, f, MessageFilter(f.target, f.to, f.type)});
  if (f.hears == LiarHears::Stale) rules_.back().known = memory_.newest();
}
void Lies::end(std::size_t line) {
  std::erase_if(rules_, [&](const Rule& rule) { return rule.line == line; });
}

std::string Lies::with_other_values(std::string_view bytes) const {
  Wire wire;
  if (!wire.read(bytes)) return std::string(bytes);
  Payload message(wire.type, wire.body);
  OtherValues(deployment_, signatures_, wire.path).LieEditor::payload(message);
  return with_body(wire, message.bytes());
}

/// Returns the message as this rule changes it. `is_hit` is false if the rule only listens.
std::string Lies::changed(Rule& rule, const Message& m, bool is_hit, Draws& draws) {
  const Says says = rule.fault.says;
  Wire wire;
  if (!wire.read(m.bytes)) return std::string(m.bytes);
  Payload message(wire.type, wire.body);
  OtherValues other(deployment_, signatures_, wire.path);
  if (says == Says::Old)
    OldMessage(other, rule.earlier[{{m.from, m.to}, std::string(wire.path)}], draws).payload(message);
  if (!is_hit) return std::string(m.bytes);
  if (says == Says::Other) return with_other_values(m.bytes);
  if (says == Says::Forged && processes_ > 1) {
    const ProcessId liar = deployment_.identity(m.from);
    const ProcessId victim{static_cast<std::uint32_t>((index(liar) + 1 + draws.below(processes_ - 1)) % processes_)};
    FalseSender(other, liar, victim).payload(message);
  }
  if (says == Says::Stale) memory_.put_earlier(other, m.from, rule.fault.value, Key(seed_, stream("stale")), message);
  if (says == Says::Random) {
    RandomValue all(other, processes_, RandomValue::none, draws);
    all.payload(message);
    if (all.count() > 0) {
      const std::uint64_t chosen = draws.below(all.count());
      RandomValue(other, processes_, chosen, draws).payload(message);
    }
  }
  wire.type = message.type();
  return with_body(wire, message.bytes());
}

void Lies::remember(ProcessId p, std::string_view bytes) {
  Wire wire;
  if (!memory_.is_watched(p) || !wire.read(bytes)) return;
  memory_.add(p, Payload(wire.type, wire.body));
}

std::optional<Lie> Lies::hear(ProcessId from, ProcessId liar, std::string_view bytes) {
  Wire wire;
  if (from == liar || !wire.read(bytes)) return {};
  remember(liar, bytes);
  Lie lie;
  Payload message(wire.type, wire.body);
  const OtherValues common(deployment_, signatures_, wire.path);
  for (Rule& rule : rules_) {
    if (rule.fault.hears != LiarHears::Stale || !covers(rule.filter.from, liar)) continue;
    const Payload before = message;
    put_known_values(common, liar, rule.fault.value, rule.known, message);
    if (message != before) lie.lines.push_back(rule.line);
  }
  if (lie.lines.empty()) return {};
  misled_.insert(liar);
  lie.bytes = with_body(wire, message.bytes());
  return lie;
}

std::optional<Lie> Lies::tell(const Message& truth, Key key) {
  remember(truth.from, truth.bytes);
  Lie lie;
  Message m = truth;
  Draws draws(key.of(static_cast<std::uint64_t>(stream("lie"))));
  for (Rule& rule : rules_) {
    if (!rule.filter.includes(truth)) continue;
    const LieFault& f = rule.fault;
    const auto number = ++rule.seen[{m.from, m.to}];
    const bool is_hit = number >= f.first && (f.count == 0 || number - f.first < f.count);
    if (is_hit && f.says == Says::Nothing) return Lie{.lines = {rule.line}, .is_silence = true};
    std::string bytes = changed(rule, m, is_hit, draws);
    if (!is_hit || (bytes == m.bytes && f.late == Duration{})) continue;
    lie.lines.push_back(rule.line);
    lie.late += f.late;
    lie.bytes = std::move(bytes);
    m.bytes = lie.bytes;
  }
  if (lie.bytes == truth.bytes) lie.bytes.clear();
  return lie.lines.empty() ? std::nullopt : std::optional(lie);
}

}  // namespace faultline
