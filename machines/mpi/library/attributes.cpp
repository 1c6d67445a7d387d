// Attributes and names of objects.
#include "machines/mpi/library/attributes.hpp"

#include "machines/mpi/library/window.hpp"

namespace faultline::libmpi {
namespace {

struct AttributeKey {
  using Copy = int (*)(const void* handle, int key, void* state, void* value, void** copy, int* is_copied);
  using Delete = int (*)(const void* handle, int key, void* value, void* state);
  Copy copy;
  Delete destroy;
  void* state;
};
auto& attribute_keys = *new std::map<int, AttributeKey>;  // a freed key stays, because attributes may still use it

constexpr int invalid_key = -1;
constexpr std::size_t max_object_name = 64;

int create_key(const AttributeKey& callbacks) {
  const int key = FirstKeyOfProgram + static_cast<int>(attribute_keys.size());
  attribute_keys[key] = callbacks;
  return key;
}

const AttributeKey& find_key(int key) {
  require(attribute_keys.contains(key), ErrKeyval, "the program has not created this key");
  return attribute_keys[key];
}

void free_key(int& key) {
  find_key(key);
  key = invalid_key;
}

void delete_attribute(Object& object, int key) {
  const AttributeKey& callbacks = find_key(key);
  const auto found = object.attributes.find(key);
  if (found == object.attributes.end()) return;
  const bool has_failed = callbacks.destroy && callbacks.destroy(object.address(), key, found->second, callbacks.state);
  object.attributes.erase(key);
  require(!has_failed, ErrOther, "the delete callback of an attribute failed");
}

void set_attribute(Object& object, int key, void* value) {
  delete_attribute(object, key);
  object.attributes[key] = value;
}

void get_attribute(const Object& object, int key, void** value, int* is_set) {
  require(key != invalid_key, ErrKeyval, "the key is MPI_KEYVAL_INVALID");
  const auto found = object.attributes.find(key);
  out(is_set) = found != object.attributes.end();
  if (*is_set) out(value) = found->second;
}

void set_name(Object& object, const char* name) {
  object.name = std::string(&out(name)).substr(0, max_object_name - 1);
}

}  // namespace

void copy_attributes(const Object& from, Object& to) {
  for (const auto& [key, value] : std::map(from.attributes)) {
    const auto found = attribute_keys.find(key);
    void* copy = value;
    int is_copied = found == attribute_keys.end();  // a predefined one
    if (!is_copied && found->second.copy)
      require(found->second.copy(from.address(), key, found->second.state, value, &copy, &is_copied) == Success,
              ErrOther, "the copy callback of an attribute failed");
    if (is_copied) to.attributes[key] = copy;
  }
}

void delete_attributes(Object& object) {
  while (!object.attributes.empty() && object.attributes.rbegin()->first >= FirstKeyOfProgram)
    delete_attribute(object, object.attributes.rbegin()->first);
}

extern "C" {

/// Defines the functions and the predefined callbacks of one kind of object.
#define FAULTLINE_ATTRIBUTES(Kind, KIND)                                                                         \
  int OMPI_C_MPI_##KIND##_NULL_COPY_FN(Kind, int, void*, void*, void**, int* is_copied) {                        \
    *is_copied = 0;                                                                                              \
    return Success;                                                                                              \
  }                                                                                                              \
  int OMPI_C_MPI_##KIND##_DUP_FN(Kind, int, void*, void* value, void** copy, int* is_copied) {                   \
    *copy = value;                                                                                               \
    *is_copied = 1;                                                                                              \
    return Success;                                                                                              \
  }                                                                                                              \
  int OMPI_C_MPI_##KIND##_NULL_DELETE_FN(Kind, int, void*, void*) { return Success; }                            \
  int MPI_##Kind##_create_keyval(AttributeKey::Copy copy, AttributeKey::Delete destroy, int* key, void* state) { \
    return call([&] { out(key) = create_key({copy, destroy, state}); });                                         \
  }                                                                                                              \
  int MPI_##Kind##_free_keyval(int* key) {                                                                       \
    return call([&] { free_key(out(key)); });                                                                    \
  }                                                                                                              \
  int MPI_##Kind##_set_attr(Kind object, int key, void* value) {                                                 \
    return call([&] { set_attribute(*object, key, value); });                                                    \
  }                                                                                                              \
  int MPI_##Kind##_get_attr(Kind object, int key, void** value, int* is_set) {                                   \
    return call([&] { get_attribute(*object, key, value, is_set); });                                            \
  }                                                                                                              \
  int MPI_##Kind##_delete_attr(Kind object, int key) {                                                           \
    return call([&] { delete_attribute(*object, key); });                                                        \
  }                                                                                                              \
  int MPI_##Kind##_set_name(Kind object, const char* name) {                                                     \
    return call([&] { set_name(*object, name); });                                                               \
  }                                                                                                              \
  int MPI_##Kind##_get_name(Kind object, char* name, int* length) {                                              \
    return call([&] { out(length) = copy_text(object->name, name, max_object_name); });                          \
  }
FAULTLINE_ATTRIBUTES(Comm, COMM)
FAULTLINE_ATTRIBUTES(Type, TYPE)
FAULTLINE_ATTRIBUTES(Win, WIN)
}

}  // namespace faultline::libmpi
