#include "sim/engine/lies.hpp"

#include <algorithm>
#include <memory>

#include "sim/process/algorithm_info.hpp"
#include "sim/process/step.hpp"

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

/// Changes a value whose type is known only at run time. Returns its new bytes, or nothing if they cannot be read.
std::optional<std::string> edited(std::uint32_t id, std::string_view bytes, Editor& editor) {
  const Type* const type = find_type(id);
  if (!type) return {};
  const auto free = [type](void* place) { ::operator delete(place, std::align_val_t(type->alignment)); };
  const std::unique_ptr<void, decltype(free)> place(::operator new(type->size, std::align_val_t(type->alignment)),
                                                    free);
  if (!type->decode(bytes, place.get())) return {};
  type->edit(place.get(), editor);
  std::string after(type->encoded_size(place.get()), '\0');
  type->encode(place.get(), after.data());
  if (type->destroy) type->destroy(place.get());
  return after;
}

/// The parts of an editor that all lies have in common.
class LieEditor : public Editor {
 public:
  LieEditor(const Deployment& deployment, const SignatureScheme& signatures, std::string_view path)
      : deployment_(deployment),
        signatures_(signatures),
        path_(path) {}
  virtual ~LieEditor() = default;

  void payload(Payload& message) override {
    if (message.empty()) return;
    if (const auto after = edited(message.type(), message.bytes(), *this)) message = Payload(message.type(), *after);
  }
  void sign(ProcessId& signer, std::optional<ProcessId> receiver, std::uint32_t type, std::string_view before,
            std::string_view after, std::string& signature) override {
    const ProcessId true_signer = std::exchange(signer, claimed(signer));
    if ((before == after && signer == true_signer) || !is_liar(signer)) return;
    const auto make = [&](ProcessId by, const std::string& text) {
      return receiver ? signatures_.mac(by, *receiver, text) : signatures_.sign(by, text);
    };
    // A module above the one that sends may have signed the value. The old signature shows which module it was.
    for (std::size_t size = 0; size <= path_.size(); ++size) {
      const std::string_view place = path_.substr(0, size);
      if (signature != make(true_signer, signed_text(place, type, before))) continue;
      signature = make(signer, signed_text(place, type, after));
      return;
    }
  }

 protected:
  bool is_liar(ProcessId p) const { return deployment_.is_liar(p); }
  /// The process that the lie names as the signer.
  virtual ProcessId claimed(ProcessId signer) const { return signer; }

 private:
  const Deployment& deployment_;
  const SignatureScheme& signatures_;
  const std::string_view path_;
};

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

/// Is it a message of a link or of a transport? These only carry the messages of protocols.
bool is_envelope(std::uint32_t type) {
  static const std::set<std::uint32_t> all = [] {
    std::set<std::uint32_t> ids;
    for (const char* name : {"FairLossLink", "StubbornLink", "PerfectLink", "FifoLink", "LoggedPerfectLink",
                             "AuthenticatedLink", "Transport"})
      for (const Algorithm* algorithm : catalog().algorithms())
        for (const Type* message : algorithm->messages)
          if (algorithm->port->name == name) ids.insert(message->id);
    return ids;
  }();
  return all.contains(type);
}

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

std::string with_body(const Wire& wire, std::string_view body) {
  std::string bytes(Wire::length_of(wire.path.size()) + wire.path.size() + sizeof wire.type + body.size(), '\0');
  codec::Filler out{bytes.data()};
  out.varint(wire.path.size());
  out.raw(wire.path.data(), wire.path.size());
  out.raw(reinterpret_cast<const char*>(&wire.type), sizeof wire.type);
  out.raw(body.data(), body.size());
  return bytes;
}

}  // namespace

void Lies::begin(std::size_t line, const LieFault& f) {
  rules_.push_back({line, f, MessageFilter(f.target, f.to, f.type)});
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

std::optional<Lie> Lies::tell(const Message& truth, Key key) {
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
