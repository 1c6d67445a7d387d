#include "sim/engine/lie_editor.hpp"

#include <memory>
#include <set>

#include "sim/process/algorithm_info.hpp"

namespace faultline {

void edit_message(Editor& editor, Payload& message) {
  const Type* const type = message.empty() ? nullptr : find_type(message.type());
  if (!type) return;
  const auto free = [type](void* place) { ::operator delete(place, std::align_val_t(type->alignment)); };
  const std::unique_ptr<void, decltype(free)> place(::operator new(type->size, std::align_val_t(type->alignment)),
                                                    free);
  if (!type->decode(message.bytes(), place.get())) return;
  type->edit(place.get(), editor);
  const std::string after = type->bytes_of(place.get());
  if (type->destroy) type->destroy(place.get());
  message = Payload(message.type(), after);
}

bool is_envelope(std::uint32_t type) {
  static const std::set<std::uint32_t> all = [] {
    std::set<std::uint32_t> ids;
    for (const Algorithm* algorithm : catalog().algorithms()) {
      if (!algorithm->port->traits.carries_messages) continue;
      for (const Type* message : algorithm->messages) ids.insert(message->id);
    }
    return ids;
  }();
  return all.contains(type);
}

std::string with_body(const Wire& wire, std::string_view body) {
  std::string bytes(Wire::length_of(wire.path.size()) + wire.path.size() + sizeof wire.type + body.size(), '\0');
  codec::Filler out{bytes.data()};
  out.varint(wire.path.size());
  out.raw(wire.path.data(), wire.path.size());
  out.raw(reinterpret_cast<const char*>(&wire.type), sizeof wire.type);
  out.raw(body.data(), body.size());
  return bytes;
}

void LieEditor::sign(ProcessId& signer, std::optional<ProcessId> receiver, std::uint32_t type, std::string_view before,
                     std::string_view after, std::string& signature) {
  const ProcessId true_signer = std::exchange(signer, claimed(signer));
  if ((before == after && signer == true_signer) || !has_key(signer, receiver)) return;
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

}  // namespace faultline
