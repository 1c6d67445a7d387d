// wrong_module.hpp: trivial wrong implementations of any port. They are not structs in Hosted, which would take a
// second to compile for each port.
#pragma once
#include <array>

#include "sim/process/algorithm.hpp"

namespace faultline::testing {

/// Does nothing.
class IdleModule : public Module {
 public:
  using Module::Module;
  std::unique_ptr<Module> clone() const override { return std::make_unique<IdleModule>(*this); }
  void put(codec::Sizer&) const override {}
  void put(codec::Filler&) const override {}
  void put(json::Writer& out) const override { out.put(false); }
  void get(codec::Reader&) override {}
  void put_stable(std::string& out) const override { out.clear(); }
  bool get_stable(std::string_view bytes) override { return bytes.empty(); }
  bool stable_changed() override { return false; }
  void each_entry(bool, std::string&, const VisitEntry&) override {}
  bool is_journal(std::string_view) const override { return false; }
  bool get_entry(codec::Reader&, std::string_view) override { return false; }
  bool journals_whole() const override { return true; }
  std::optional<std::uint64_t> leader_term() const override { return {}; }
  std::optional<ProcessId> leader() const override { return {}; }
  std::uint64_t outline() const override { return 0; }
  std::vector<VotingMembers> voting_members() const override { return {}; }
  std::optional<Duration> synchrony_bound() const override { return {}; }
  std::optional<std::string> problem(std::uint32_t) const override { return {}; }
  Module* child(codec::Reader& in, Process*, Step*) override {
    in.fail("no such module");
    return nullptr;
  }
  void each(const std::function<void(Module&)>&) override {}
  void link(Process&) override {}
  void start(Context&, bool) override {}
  void joined(Context&) override {}
  bool indicates(const Type&) const override { return true; }
  void request(Context&, const Type&, const void*) override {}
  void indication(Context&, const Module&, const Type&, const void*) override {}
  void message(Context&, ProcessId, std::uint32_t, std::string_view) override {}
  void timer(Context&, std::uint32_t, std::string_view) override {}
};

/// Never communicates. It responds to the nth request type at once with the nth indication type, which names the
/// process itself and repeats the request's other values. On a port without requests, it indicates at its start.
template <class Port> class SelfishModule final : public IdleModule {
 public:
  using IdleModule::IdleModule;
  std::unique_ptr<Module> clone() const override { return std::make_unique<SelfishModule>(*this); }
  void start(Context& ctx, bool) override {
    if (algorithm().port->requests.empty()) indicate(ctx, 0, {}, typename Port::Indications{});
  }
  void request(Context& ctx, const Type& type, const void* event) override {
    respond(ctx, type, event, typename Port::Requests{});
  }

 private:
  using Values = std::tuple<Payload, bool, std::uint64_t>;
  template <class T>
  static constexpr bool is_value =
      std::is_same_v<T, Payload> || std::is_same_v<T, bool> || std::is_same_v<T, std::uint64_t>;

  template <class T> static void read_field(const T& field, Values& values) {
    if constexpr (is_value<T>) std::get<T>(values) = field;
  }
  template <class T> static void write_field(T& field, const Values& values, ProcessId self) {
    if constexpr (is_value<T>) field = std::get<T>(values);
    if constexpr (std::is_same_v<T, ProcessId>) field = self;
  }
  template <class E> static Values values_of(const void* event) {
    Values values;
    reflect::with_fields(*static_cast<const E*>(event),
                         [&](const auto&... field) { (read_field(field, values), ...); });
    return values;
  }
  template <class E> static void trigger(Context& ctx, const Values& values) {
    E indication{};
    reflect::with_fields(indication, [&](auto&... field) { (write_field(field, values, ctx.self()), ...); });
    ctx.trigger(indication);
  }
  template <class... E> static void indicate(Context& ctx, std::size_t number, const Values& values, types<E...>) {
    const std::array<void (*)(Context&, const Values&), sizeof...(E)> triggers{trigger<E>...};
    triggers.at(std::min(number, triggers.size() - 1))(ctx, values);
  }
  template <class... E> void respond(Context& ctx, const Type& type, const void* event, types<E...>) const {
    const std::array<Values (*)(const void*), sizeof...(E)> readers{values_of<E>...};
    const auto& requests = algorithm().port->requests;
    const auto number = static_cast<std::size_t>(std::ranges::find(requests, &type) - requests.begin());
    indicate(ctx, number, readers.at(number)(event), typename Port::Indications{});
  }
};

}  // namespace faultline::testing
