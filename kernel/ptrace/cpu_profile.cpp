#include "kernel/ptrace/cpu_profile.hpp"

#include <asm/prctl.h>
#include <cpuid.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <string_view>
#include <vector>

namespace faultline::kernel {
namespace {

enum CpuidLeaf : std::uint32_t {
  VendorLeaf = 0,
  FeatureLeaf = 1,
  DescriptorLeaf = 2,
  CacheLeaf = 4,
  StructuredFeatureLeaf = 7,
  TopologyLeaf = 0xb,
  XsaveLeaf = 0xd,
  ExtendedRangeLeaf = 0x8000'0000,
  ExtendedFeatureLeaf = 0x8000'0001,
  BrandLeaf = 0x8000'0002,  // and the next two
  AddressSizeLeaf = 0x8000'0008,
};

struct FeatureRegister {
  CpuidLeaf leaf;
  std::uint32_t CpuidResult::* place;
  std::map<int, std::string_view> names;  // by bit

  std::uint32_t bits() const {
    std::uint32_t all = 0;
    for (const auto& [bit, _] : names) all |= 1U << bit;
    return all;
  }
  std::uint32_t bits_on_host() const {
    CpuidResult host;
    __get_cpuid_count(leaf, 0, &host.eax, &host.ebx, &host.ecx, &host.edx);
    return host.*place & bits();
  }
};

const std::vector<FeatureRegister>& feature_registers() {
  // clang-format off
  static const std::vector<FeatureRegister> all{
      {FeatureLeaf, &CpuidResult::edx,
       {{0, "fpu"}, {4, "tsc"}, {8, "cx8"}, {15, "cmov"}, {19, "clflush"}, {23, "mmx"}, {24, "fxsr"}, {25, "sse"},
        {26, "sse2"}}},
      {ExtendedFeatureLeaf, &CpuidResult::edx, {{11, "syscall"}, {20, "nx"}, {27, "rdtscp"}, {29, "lm"}}},
      {FeatureLeaf, &CpuidResult::ecx,
       {{0, "pni"}, {1, "pclmulqdq"}, {9, "ssse3"}, {12, "fma"}, {13, "cx16"}, {19, "sse4_1"}, {20, "sse4_2"},
        {22, "movbe"}, {23, "popcnt"}, {25, "aes"}, {26, "xsave"}, {27, "osxsave"}, {28, "avx"}, {29, "f16c"}}},
      {ExtendedFeatureLeaf, &CpuidResult::ecx, {{0, "lahf_lm"}, {5, "abm"}}},
      {StructuredFeatureLeaf, &CpuidResult::ebx, {{3, "bmi1"}, {5, "avx2"}, {8, "bmi2"}}}};
  // clang-format on
  return all;
}

/// The 16 characters from `offset`, padded with zeros.
CpuidResult registers_with_text(std::string_view text, std::size_t offset) {
  std::array<char, sizeof(CpuidResult)> part{};
  text.copy(part.data(), part.size(), std::min(offset, text.size()));
  return std::bit_cast<CpuidResult>(part);
}

CpuidResult cache_parameters(std::uint32_t index) {
  struct Cache {
    std::uint32_t type, level, bytes;  // the types are 1 for data, 2 for instructions, and 3 for both
  };
  constexpr std::array<Cache, 4> caches{{{1, 1, 32 << 10}, {2, 1, 32 << 10}, {3, 2, 256 << 10}, {3, 3, 8 << 20}}};
  constexpr std::uint32_t line = 64, ways = 8, self_initializing = 1 << 8;
  if (index >= caches.size()) return {};
  const Cache& cache = caches.at(index);
  return {.eax = cache.type | cache.level << 5 | self_initializing,
          .ebx = (ways - 1) << 22 | (line - 1),
          .ecx = cache.bytes / line / ways - 1};
}

/// xsave cannot be trapped and stores the host's registers, so the area has room for those of AVX-512.
CpuidResult xsave_parameters(std::uint32_t subleaf) {
  constexpr std::uint32_t x87_sse_avx = 7, area_size = 2696, avx_component = 2;
  if (subleaf == 0) return {.eax = x87_sse_avx, .ebx = area_size, .ecx = area_size};
  if (subleaf == avx_component) return {.eax = 256, .ebx = 576};  // size and offset
  return {};
}

CpuidResult cpuid_without_features(std::uint32_t leaf, std::uint32_t subleaf) {
  switch (leaf) {
    case VendorLeaf: {
      const CpuidResult name = registers_with_text(cpu_vendor(), 0);
      return {.eax = XsaveLeaf, .ebx = name.eax, .ecx = name.ecx, .edx = name.ebx};
    }
    case FeatureLeaf:
      return {.eax = 0x306c3, .ebx = 0x10800};  // family 6, model 60; one thread, and clflush covers 64 bytes
    case DescriptorLeaf:
      return {.eax = 0xff01};  // refers to CacheLeaf
    case CacheLeaf:
      return cache_parameters(subleaf);
    case TopologyLeaf:  // one thread in a core, and one core in a package
      return subleaf < 2 ? CpuidResult{.ebx = 1, .ecx = (subleaf + 1) << 8 | subleaf}
                         : CpuidResult{.ecx = subleaf & 0xff};
    case XsaveLeaf:
      return xsave_parameters(subleaf);
    case ExtendedRangeLeaf:
      return {.eax = AddressSizeLeaf};
    case BrandLeaf:
    case BrandLeaf + 1:
    case BrandLeaf + 2:
      return registers_with_text(cpu_model_name(), (leaf - BrandLeaf) * sizeof(CpuidResult));
    case AddressSizeLeaf:
      return {.eax = 48 << 8 | 39};  // virtual and physical bits
    default:
      return {};
  }
}

}  // namespace

CpuidResult cpuid_of_profile(std::uint32_t leaf, std::uint32_t subleaf) {
  if (leaf == StructuredFeatureLeaf && subleaf != 0) return {};
  CpuidResult result = cpuid_without_features(leaf, subleaf);
  for (const FeatureRegister& features : feature_registers())
    if (features.leaf == leaf) result.*features.place = features.bits_on_host();
  return result;
}

bool can_present_cpu_profile() {
  // Enabling cpuid changes nothing, but fails if the host cannot disable it.
  return syscall(SYS_arch_prctl, ARCH_SET_CPUID, 1) == 0 &&
         std::ranges::all_of(feature_registers(), [](const auto& some) { return some.bits_on_host() == some.bits(); });
}

std::string cpu_vendor() { return "GenuineIntel"; }
std::string cpu_model_name() { return "Faultline x86-64-v3 CPU @ 1.00GHz"; }  // rdtsc counts nanoseconds

std::string cpu_flags() {
  std::string flags;
  for (const FeatureRegister& features : feature_registers()) {
    const std::uint32_t present = features.bits_on_host();
    for (const auto& [bit, name] : features.names)
      if ((present >> bit & 1) != 0) flags.append(flags.empty() ? "" : " ").append(name);
  }
  return flags;
}

}  // namespace faultline::kernel
