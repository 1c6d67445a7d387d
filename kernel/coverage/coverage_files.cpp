#include "kernel/coverage/coverage_files.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <system_error>
#include <utility>

#include "kernel/elf/demangle.hpp"
#include "kernel/elf/elf_file.hpp"
#include "kernel/elf/source_line.hpp"
#include "sim/core/hash.hpp"

namespace faultline::kernel {
namespace coverage {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view runtime_libraries[] = {"ld-",        "libc.",     "libm.",   "libdl.",  "librt.",
                                                  "libpthread", "libstdc++", "libgcc",  "libjvm.", "libjava.",
                                                  "libjli.",    "libpython", "libnode", "libperl", "libruby"};
constexpr std::string_view interpreters[] = {"java", "python", "node", "perl", "ruby", "php", "beam", "bash", "dotnet"};

fs::path directory;                           // empty while there is no meter
std::map<std::string, FunctionTable> tables;  // by host path and name

bool is_runtime_library(std::string_view host_path, std::string_view name) {
  return host_path.find("/lib-dynload/") != name.npos ||  // the standard modules of Python
         std::ranges::any_of(runtime_libraries, [&](std::string_view start) { return name.starts_with(start); });
}

/// Also with a version, such as "python3.11".
bool is_interpreter(std::string_view name) {
  return std::ranges::contains(interpreters, name.substr(0, name.find_first_of("0123456789.")));
}

/// Such as "go.etcd.io/bbolt" of "go.etcd.io/bbolt.(*Tx).Commit".
std::string package_of_go_function(std::string_view name) {
  name = name.substr(0, name.find_first_of("[("));
  return std::string(name.substr(0, name.find('.', name.rfind('/') + 1)));
}

/// By offset in the file. The compiler's own functions and split-off parts of functions are left out.
std::map<std::uint64_t, CoveredFunction> functions_of(const fs::path& binary) {
  std::ifstream file(binary, std::ios::binary);
  ElfFile elf(file);
  std::map<std::uint64_t, CoveredFunction> functions;
  elf.for_each_go_function([&](std::string_view name, std::uint64_t offset, std::uint64_t) {
    const std::string package = package_of_go_function(name);
    if (package.size() < name.size() && !name.starts_with("type:") && !name.starts_with("type.."))
      functions[offset] = {std::string(name), package};
  });
  if (!functions.empty()) return functions;
  elf.for_each_symbol([&](std::string_view name, std::uint64_t offset, std::uint64_t size) {
    if (size > 0 && !name.empty() && !name.ends_with(".cold")) functions.try_emplace(offset, std::string(name));
  });
  return functions;
}

/// A file of the machine is gone after its run.
void keep_binary(const fs::path& binary, const fs::path& kept) {
  std::error_code error;
  fs::create_directories(kept.parent_path());
  fs::create_hard_link(binary, kept, error);
  if (!error || fs::exists(kept)) return;
  const fs::path draft = kept.parent_path().parent_path() / std::to_string(getpid());
  fs::copy_file(binary, draft, fs::copy_options::overwrite_existing);
  fs::rename(draft, kept);
}

std::span<char> map_shared_file(const fs::path& path, std::size_t size) {
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  const bool has_room = file >= 0 && posix_fallocate(file, 0, static_cast<off_t>(size)) == 0;
  void* const memory = has_room ? mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0) : MAP_FAILED;
  if (file >= 0) close(file);
  if (memory == MAP_FAILED) throw std::runtime_error("cannot create " + path.string() + " for --coverage");
  return {static_cast<char*>(memory), size};
}

FunctionTable load_table(const fs::path& binary, const std::string& name) {
  FunctionTable table;
  std::ifstream file(binary, std::ios::binary);
  std::uint64_t identity = hash_of(name);
  if (!is_interpreter(name))
    for (const auto& [offset, function] : functions_of(binary)) {
      table.offsets.push_back(offset);
      table.first_bytes += static_cast<char>(file.seekg(static_cast<std::streamoff>(offset)).get());
      identity = identity * 31 + offset;
    }
  const fs::path own = directory / ("binary-" + std::to_string(identity));
  keep_binary(binary, own / "file" / name);
  if (!table.offsets.empty()) table.entered = map_shared_file(own / "entered", table.offsets.size());
  return table;
}

CoveredBinary read_binary(const fs::path& binary, const fs::path& marks) {
  CoveredBinary covered{binary.filename(), is_interpreter(binary.filename().string())};
  if (covered.is_interpreter) return covered;
  std::ifstream entered(marks, std::ios::binary);
  const SourceLines lines(binary);
  for (auto& [offset, function] : functions_of(binary)) {
    function.was_entered = entered.get() == 1;
    function.name = demangle(function.name);
    std::tie(function.file, function.line) = lines.at(offset);
    covered.functions.push_back(std::move(function));
  }
  return covered;
}

class Meter final : public CoverageMeter {
 public:
  Meter() {
    std::string path = fs::temp_directory_path() / "faultline-coverage-XXXXXX";
    if (!mkdtemp(path.data())) throw std::system_error(errno, std::generic_category(), "cannot create " + path);
    directory = path;
  }
  Meter(const Meter&) = delete;
  Meter& operator=(const Meter&) = delete;
  ~Meter() override {
    std::error_code ignored;
    fs::remove_all(std::exchange(directory, {}), ignored);
    tables.clear();
  }

  std::vector<CoveredBinary> read() const override {
    std::vector<CoveredBinary> all;
    std::error_code absent;
    for (const fs::path& own : fs::directory_iterator(directory))
      for (const fs::path& binary : fs::directory_iterator(own / "file", absent))
        all.push_back(read_binary(binary, own / "entered"));
    std::ranges::sort(all, {}, [](const CoveredBinary& one) { return std::pair(one.name, one.functions.size()); });
    return all;
  }
};

}  // namespace
}  // namespace coverage

std::unique_ptr<CoverageMeter> make_coverage_meter() { return std::make_unique<coverage::Meter>(); }

bool is_coverage_measured() { return !coverage::directory.empty(); }

const FunctionTable* function_table_of(const std::string& host_path, const std::string& name) {
  if (coverage::is_runtime_library(host_path, name)) return nullptr;
  const std::string key = host_path + " " + name;
  if (!coverage::tables.contains(key)) coverage::tables[key] = coverage::load_table(host_path, name);
  return &coverage::tables.at(key);
}

}  // namespace faultline::kernel
