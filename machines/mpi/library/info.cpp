#include "machines/mpi/library/info.hpp"

#include <algorithm>

#include "machines/mpi/library/window.hpp"

FAULTLINE_HANDLE(ompi_mpi_info_null, 256)
FAULTLINE_HANDLE(ompi_mpi_info_env, 256)

namespace faultline::libmpi {
namespace {

constexpr std::size_t max_info_key = 36;

InfoObject::Entry* find_entry(Info info, const char* key) {
  require(key && *key && std::string_view(key).size() < max_info_key, ErrInfoKey, "the key is empty or too long");
  const auto found = std::ranges::find(info->entries, key, &InfoObject::Entry::key);
  return found == info->entries.end() ? nullptr : &*found;
}

Info empty_info() { return Info::of(std::make_shared<InfoObject>()); }

}  // namespace

extern "C" {

int MPI_Info_create(Info* info) {
  return call([&] { out(info) = empty_info(); });
}
int MPI_Info_dup(Info info, Info* copy) {
  return call([&] { out(copy) = Info::of(copy_of(*info)); });
}
int MPI_Info_free(Info* info) {
  return call([&] { out(info).free(); });
}
int MPI_Info_set(Info info, const char* key, const char* value) {
  return call([&] {
    if (InfoObject::Entry* const entry = find_entry(info, key)) entry->value = &out(value);
    else info->entries.push_back({key, &out(value)});
  });
}
int MPI_Info_delete(Info info, const char* key) {
  return call([&] {
    require(find_entry(info, key) != nullptr, ErrInfoNoKey, "there is no such key");
    std::erase_if(info->entries, [&](const InfoObject::Entry& entry) { return entry.key == key; });
  });
}
int MPI_Info_get(Info info, const char* key, int longest, char* value, int* is_set) {
  return call([&] {
    const InfoObject::Entry* const entry = find_entry(info, key);
    out(is_set) = entry != nullptr;
    if (entry) copy_text(entry->value, value, std::max(longest, 0) + 1U);
  });
}
int MPI_Info_get_valuelen(Info info, const char* key, int* length, int* is_set) {
  return call([&] {
    const InfoObject::Entry* const entry = find_entry(info, key);
    out(is_set) = entry != nullptr;
    if (entry) out(length) = static_cast<int>(entry->value.size());
  });
}
int MPI_Info_get_nkeys(Info info, int* count) {
  return call([&] { out(count) = static_cast<int>(info->entries.size()); });
}
int MPI_Info_get_nthkey(Info info, int index, char* key) {
  return call([&] {
    require(index >= 0 && index < std::ssize(info->entries), ErrInfoKey, "there is no key with this index");
    copy_text(info->entries[index].key, key, max_info_key);
  });
}

int MPI_Comm_set_info(Comm comm, Info info) {
  return call([&] {
    comm.get();
    info.get();
  });
}
int MPI_Win_set_info(Win win, Info info) {
  return call([&] {
    win.get();
    info.get();
  });
}
int MPI_Comm_get_info(Comm comm, Info* info) {
  return call([&] {
    comm.get();
    out(info) = empty_info();
  });
}
int MPI_Win_get_info(Win win, Info* info) {
  return call([&] {
    win.get();
    out(info) = empty_info();
  });
}
}

}  // namespace faultline::libmpi
