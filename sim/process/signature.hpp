// signature.hpp: a value with the signature of a process, or with a message authentication code (MAC).
// `ctx.sign(value)` and `ctx.authenticate(to, value)` make them, and `ctx.verify(it)` checks them.
//
// A message has it as a field, and is not itself a Signed<T>, because the names of templates differ between compilers.
#pragma once
#include "sim/process/type.hpp"

namespace faultline {

struct Signature {
  std::string bytes;
  auto operator<=>(const Signature&) const = default;

  template <class Out> void put(Out& out) const {
    if constexpr (std::is_same_v<Out, json::Writer>) put_json(out);
    else codec::put(out, bytes);
  }
  void get(codec::Reader& in) { codec::get(in, bytes); }

 private:
  void put_json(json::Writer&) const;  // its first bytes, which are enough to tell signatures apart
};

template <class T> struct Signed {
  T value{};
  ProcessId signer{};
  Signature signature{};

  void edit(Editor& editor) {
    if (!editor.may_change(signer)) return;
    const std::string before = codec::encode(value);
    faultline::edit(editor, value);
    editor.sign(signer, {}, type_of<T>.id, before, codec::encode(value), signature.bytes);
  }
};

/// Only the receiver can check a MAC. So it cannot convince a third process, as a signature can.
template <class T> struct Authenticated {
  T value{};
  ProcessId sender{}, receiver{};
  Signature mac{};

  void edit(Editor& editor) {
    if (!editor.may_change_for(sender, receiver)) return;
    const std::string before = codec::encode(value);
    faultline::edit(editor, value);
    editor.sign(sender, receiver, type_of<T>.id, before, codec::encode(value), mac.bytes);
  }
};

}  // namespace faultline
