#include "machines/mpi/library/python_line.hpp"

#include <dlfcn.h>

namespace faultline::libmpi {
namespace {

template <class Function> Function* python_symbol(const char* name) {
  return reinterpret_cast<Function*>(dlsym(RTLD_DEFAULT, name));
}

/// The functions of the stable ABI, if the process has an interpreter.
struct PythonApi {
  void* (*code_of)(void*) = python_symbol<void*(void*)>("PyFrame_GetCode");  // the newest one, of Python 3.9
  int (*is_initialized)() = python_symbol<int()>("Py_IsInitialized");
  int (*take_gil)() = python_symbol<int()>("PyGILState_Ensure");
  void (*release_gil)(int) = python_symbol<void(int)>("PyGILState_Release");
  void* (*frame)() = python_symbol<void*()>("PyEval_GetFrame");
  int (*line_of)(void*) = python_symbol<int(void*)>("PyFrame_GetLineNumber");
  void* (*attribute)(void*, const char*) = python_symbol<void*(void*, const char*)>("PyObject_GetAttrString");
  const char* (*utf8)(void*) = python_symbol<const char*(void*)>("PyUnicode_AsUTF8");
  void (*release)(void*) = python_symbol<void(void*)>("Py_DecRef");
};

}  // namespace

std::string python_line() {
  static const PythonApi python;
  if (!python.code_of || python.is_initialized() == 0) return {};
  const int gil = python.take_gil();
  std::string line;
  if (void* const frame = python.frame()) {
    void* const code = python.code_of(frame);
    void* const name = python.attribute(code, "co_filename");
    if (const char* const path = name ? python.utf8(name) : nullptr) line = path;
    line = line.substr(line.rfind('/') + 1) + ":" + std::to_string(python.line_of(frame));
    python.release(name);
    python.release(code);
  }
  python.release_gil(gil);
  return line;
}

}  // namespace faultline::libmpi
