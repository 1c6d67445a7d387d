#include "sim/process/type_names.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <new>
#include <set>

#include "sim/core/safe_text.hpp"
#include "sim/process/built_in.hpp"

namespace faultline {
namespace {
std::map<std::uint32_t, const Type*>& table() {
  static std::map<std::uint32_t, const Type*> known;
  return known;
}
/// By the part of the name after its last colon, because each run looks for the types that its faults name.
std::map<std::string_view, std::map<std::uint32_t, const Type*>>& types_by_last_name() {
  static std::map<std::string_view, std::map<std::uint32_t, const Type*>> known;
  return known;
}
}  // namespace

void report_hidden(std::string_view kind, std::string_view built_in, std::string_view own) {
  static std::set<std::string> reported;
  const std::string note = "faultline: note: this program's " + std::string(own) + " hides the built-in " +
                           std::string(kind) + " " + std::string(built_in) + "; rename yours to use both\n";
  if (reported.insert(note).second) std::fputs(note.c_str(), stderr);
}

void abort_for_type_name(std::string_view name) {
  std::fprintf(stderr,
               "faultline: two types have the name %s, and one may be Faultline's; rename yours, or declare it "
               "inside your port or algorithm\n",
               std::string(name).c_str());
  std::abort();
}

std::string Type::bytes_of(const void* value) const {
  std::string bytes(encoded_size(value), '\0');
  encode(value, bytes.data());
  return bytes;
}

void Type::assign(void* value, std::string_view bytes) const {
  if (destroy) destroy(value);  // a struct need not have an assignment
  if (decode(bytes, value)) return;
  std::fprintf(stderr, "faultline: a value of the type %s cannot be read back from its own bytes\n",
               std::string(name).c_str());
  std::abort();  // after an exception, the owner of the value would destroy it a second time
}

bool detail::add_if_new(const Type& type, std::vector<const Type*>& all) {
  if (std::ranges::contains(all, &type)) return false;
  all.push_back(&type);
  return true;
}

bool Type::json(std::string_view bytes, json::Writer& out) const {
  const auto free = [this](void* place) { ::operator delete(place, std::align_val_t(alignment)); };
  const std::unique_ptr<void, decltype(free)> place(::operator new(size, std::align_val_t(alignment)), free);
  if (!decode(bytes, place.get())) return false;
  put(out, place.get());
  if (destroy) destroy(place.get());
  return true;
}

bool know_type(const Type& type) {
  auto [at, is_new] = table().try_emplace(type.id, &type);
  if (!is_new && at->second != &type) {  // no exception, because nothing could catch it before `main` begins
    const std::string name(type.name), other(at->second->name);
    if (name != other) {
      std::fprintf(stderr, "faultline: two types, %s and %s, have the same id; rename one of them\n", name.c_str(),
                   other.c_str());
      std::abort();
    }
    if (type.is_built_in == at->second->is_built_in) abort_for_type_name(name);
    report_hidden("type", name, name);
    is_new = !type.is_built_in;
    if (is_new) at->second = &type;
  }
  if (is_new) types_by_last_name()[type.name.substr(type.name.rfind(':') + 1)][type.id] = &type;
  return true;
}

const Type* find_type(std::uint32_t id) {
  auto at = table().find(id);
  return at == table().end() ? nullptr : at->second;
}

std::vector<std::uint32_t> types_named(std::string_view name) {
  std::vector<std::uint32_t> ids;
  const auto alike = types_by_last_name().find(name.substr(name.rfind(':') + 1));
  if (alike == types_by_last_name().end()) return ids;
  for (const auto& [id, type] : alike->second)
    if (type->name == name || alike->first == name) ids.push_back(id);
  return ids;
}

std::vector<std::string> type_names() {
  std::vector<std::string> names;
  for (const auto& [_, type] : table()) names.emplace_back(type->name.substr(type->name.rfind(':') + 1));
  return names;
}

void put_json(json::Writer& out, std::uint32_t type, std::string_view bytes) {
  if (type == 0 && bytes.empty()) return void(out.out += "null");
  constexpr std::size_t deepest = 100;  // no stack has so many layers, so these bytes are no message
  if (const Type* known = out.depth < deepest ? find_type(type) : nullptr) {
    ++out.depth;
    auto before = out.out.size();
    out.out += '{';
    json::quote(out.out, known->name);
    out.out += ':';
    const bool readable = known->json(bytes, out);
    --out.depth;
    if (readable) return void(out.out += '}');
    out.out.resize(before);
  }
  out.out += "{\"type\":" + std::to_string(type) + ",\"bytes\":\"" + hex_text(bytes) + "\"}";
}

std::string_view Payload::type_name() const {
  const Type* type = find_type(type_);
  return type ? type->name : "?";
}
bool Payload::read_only() const {
  const Type* type = find_type(type_);
  return type && type->read_only;
}

}  // namespace faultline
