# Compiles the vDSO of machines, and writes a source file with its bytes. It takes none of the flags of the build,
# because it must have no relocations and call no library. Arguments: compiler, source, made.
set(folder ${source}/kernel/vdso)
execute_process(COMMAND_ERROR_IS_FATAL ANY
  COMMAND ${compiler} -std=c++23 -I${source} -O2 -fPIC -fno-stack-protector -shared -nostdlib -s ${folder}/clock.cpp
    -o ${made}.so -Wl,-T,${folder}/clock.lds,--hash-style=both,--build-id=none,-soname,linux-vdso.so.1)
file(READ ${made}.so digits HEX)
string(REGEX REPLACE "(..)" "\\\\x\\1" bytes ${digits})
file(WRITE ${made} "// Made by cmake/vdso.cmake.\n#include <string_view>\nnamespace faultline::kernel {
std::string_view vdso_image() {\n  using namespace std::literals;\n  return \"${bytes}\"sv;\n}\n}\n")
