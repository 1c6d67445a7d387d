#include "kernel/elf/demangle.hpp"

#include <catch2/catch.hpp>

using faultline::kernel::demangle;

TEST_CASE("symbols of C++ and of both manglings of Rust get their source names", "[demangle]") {
  CHECK(demangle("_ZN3wal4syncEi") == "wal::sync(int)");
  CHECK(demangle("_ZN3wal5store6commit17h0123456789abcdefE") == "wal::store::commit");
  CHECK(demangle("_RNvNtCs2B8cTTlYAa0_3wal5store6commit.llvm.123") == "wal::store::commit");
  CHECK(demangle("_RNCINvMCs2B8cTTlYAa0_3walINtB5_3LoghE4syncKj3_E0B5_") == "wal::Log::sync::{closure}");
  CHECK(demangle("_RNvXs_Cs2B8cTTlYAa0_3walTRShINtNtCs5SeityxpVkl_5alloc5boxed3BoxDINtNtNtCsiNekjdl96nZ_4core3ops8"
                 "function2FnThEEp6OutputuEL_EENtB4_4Disk5flush") ==
        "<(&[u8], alloc::boxed::Box) as wal::Disk>::flush");
}

TEST_CASE("other symbols, cut ones and cyclic ones stay as they are", "[demangle]") {
  for (const char* symbol : {"main", "main.(*DB).sync", "_R", "_Run", "_RNvC3wal9sync", "_RB_", "_RNvB_1a", "_RBzz_"})
    CHECK(demangle(symbol) == symbol);
}
