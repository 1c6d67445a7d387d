// message_path.hpp: the functions that run for every message. They are inline because they are so short that a call
// would take as long as the function itself.
//
// This is the end of process.hpp, which includes it.
#pragma once
#include "sim/process/process.hpp"

namespace faultline {

inline Effect& Step::add(Effect::Kind kind, const Module& module) {
  Effect& e = effects.add();
  e.kind = kind;
  e.module = &module;
  return e;
}

inline char* Step::add_message(Effect::Kind kind, const Module& module, std::uint32_t type, std::size_t body_size) {
  const std::string_view path = module.path();
  const std::size_t head = Wire::length_of(path.size()) + path.size() + sizeof type;
  const std::size_t offset = bytes.size(), size = head + body_size;
  if (path.size() > Wire::longest_path || (offset + size) >> 32 != 0) throw_too_many_bytes();
  codec::Filler out{bytes.extend(size)};
  out.varint(path.size());
  out.raw(path.data(), path.size());
  out.raw(reinterpret_cast<const char*>(&type), sizeof type);
  Effect& e = add(kind, module);
  e.offset = static_cast<std::uint32_t>(offset);
  e.size = static_cast<std::uint32_t>(size);
  e.path_size = static_cast<std::uint32_t>(path.size());
  return out.at;
}

inline std::uint64_t Step::random(std::uint64_t n) {
  if (n == 0) throw_no_number_below_zero("random");
  if (chooser) return chooser->choose(n);
  return Draws(random_key.of(process_->draws_++)).below(n);
}

inline void Step::dispatch_input(Module& m, bool is_message) {
  Context ctx(*this, m);
  if (is_message) m.message(ctx, sender_, incoming_.type, incoming_.body);
  else m.timer(ctx, incoming_.type, incoming_.body);
  if (m.algorithm().has_stable) stable_modules_.add(&m);
}

inline void Process::receive(Step& step, ProcessId from, std::string_view wire) {
  step.sender_ = from;
  handle_input(step, true, wire);
}

inline Module* Process::find_receiver(std::string_view path, Step& step, bool& readable) {
  if (!last_receiver_ || last_receiver_->path() != path) last_receiver_ = find(path, this, &step, readable);
  return last_receiver_;
}

inline void Process::handle_input(Step& step, bool is_message, std::string_view bytes) {
  begin(step);
  if (step.incoming_.read(bytes)) {
    const auto path = step.incoming_.path;
    bool readable = true;
    Module* target = path.empty() ? root_.get() : find_receiver(path, step, readable);
    if (target && step.queue_.empty()) {
      ++step.handled;
      step.dispatch_input(*target, is_message);
    } else if (target) {  // the message has made instances, which start first
      step.push(*target, is_message ? Step::LocalEvent::Message : Step::LocalEvent::Timer);
    }
    if (!readable) step.add_unreadable(*root_.get(), "a message for no module of this process");
  } else step.add_unreadable(*root_.get(), "a message that is cut short");
  finish(step);
}

}  // namespace faultline
