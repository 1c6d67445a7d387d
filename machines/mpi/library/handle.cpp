#include "machines/mpi/library/handle.hpp"

namespace faultline::libmpi {
namespace {

struct LiveObject {
  std::shared_ptr<Object> object;
  std::string_view kind;
};
auto& live_objects = *new std::map<const void*, LiveObject>;

}  // namespace

std::shared_ptr<Object> find_object(const void* address, const char* kind, ErrorClass error, const void* null_symbol) {
  const auto found = live_objects.find(address);
  if (found == live_objects.end() || found->second.kind != kind)
    fail(error, "the " + std::string(kind) + (address == null_symbol ? " is null" : " was freed or never created"));
  const std::shared_ptr<Object>& object = found->second.object;
  if (object->error_handler && !current_call().subject) current_call().subject = object;
  return object;
}

void add_object(std::shared_ptr<Object> object, const char* kind) {
  const void* const address = object->address();
  live_objects[address] = {std::move(object), kind};
}

void remove_object(const void* address) { live_objects.erase(address); }

}  // namespace faultline::libmpi
