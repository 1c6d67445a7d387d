// handle.hpp: the opaque pointers by which a program refers to MPI objects.
//
// A handle is only a key into a table, so a freed or uninitialized one is an MPI error and never a crash in the
// library. Operations share the ownership of their objects, because MPI lets a program free an object in use.
#pragma once
#include <map>

#include "machines/mpi/library/call.hpp"

namespace faultline::libmpi {

struct ErrorHandler;

/// A kind of object derives from this, and has the static members `kind`, `error` and `null_symbol`.
struct Object {
  const void* symbol = nullptr;  ///< of a predefined object
  std::string name{};
  std::map<int, void*> attributes{};
  std::shared_ptr<ErrorHandler> error_handler{};  ///< only communicators and windows have one

  const void* address() const { return symbol ? symbol : this; }
};

// These are not templates, which keeps the library small.
std::shared_ptr<Object> find_object(const void* address, const char* kind, ErrorClass, const void* null_symbol);
void add_object(std::shared_ptr<Object>, const char* kind);
void remove_object(const void* address);

template <class T> struct Handle {
  const void* address;

  static Handle null() { return {T::null_symbol}; }
  static Handle of(const std::shared_ptr<T>& object) {
    if (!object) return null();
    add_object(object, T::kind);
    return {object->address()};
  }

  bool is_null() const { return address == T::null_symbol; }
  std::shared_ptr<T> get() const {
    return std::static_pointer_cast<T>(find_object(address, T::kind, T::error, T::null_symbol));
  }
  T* operator->() const { return get().get(); }
  T& operator*() const { return *get(); }
  void free() {
    require(!get()->symbol, T::error, "a predefined object cannot be freed");
    remove_object(address);
    *this = null();
  }
};

template <class T> std::shared_ptr<T> predefine(const void* symbol, const char* name = "") {
  auto object = std::make_shared<T>();
  object->symbol = symbol;
  object->name = name;
  add_object(object, T::kind);
  return object;
}

/// A copy that has a handle of its own, and neither name nor attributes.
template <class T> std::shared_ptr<T> copy_of(const T& original) {
  auto copy = std::make_shared<T>(original);
  static_cast<Object&>(*copy) = {.error_handler = original.error_handler};
  return copy;
}

}  // namespace faultline::libmpi
