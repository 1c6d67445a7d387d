// credentials.hpp: the user, groups and capabilities of a process, as in credentials(7) and capabilities(7).
//
// Linux keeps them per thread, but C libraries and Go change them in all threads at once, so a process has one set.
#pragma once
#include <linux/capability.h>

#include <vector>

#include "kernel/basics.hpp"

namespace faultline::kernel {

struct Owner {
  std::uint32_t uid, gid;
};

struct Credentials {
  struct Ids {
    std::uint32_t real, effective, saved;
    bool contains(std::uint32_t id) const { return id == real || id == effective || id == saved; }
  };
  static constexpr std::uint64_t capabilities_of_root = 0xa80425fb;  ///< Docker's default
  static constexpr unsigned last_capability = 40;

  explicit Credentials(Owner owner = {user_id, user_id})
      : user{owner.uid, owner.uid, owner.uid},
        group{owner.gid, owner.gid, owner.gid},
        groups{owner.gid} {
    execute();
  }

  Owner owner() const { return {user.effective, group.effective}; }
  bool has(unsigned capability) const { return (effective >> capability & 1) != 0; }

  /// Applies the changes of execve.
  void execute() {
    user.saved = user.effective;
    group.saved = group.effective;
    permitted = user.contains(0) ? (capabilities_of_root & bounding) | inheritable : 0;
    effective = user.effective == 0 ? permitted : 0;
  }

  Ids user, group;
  std::vector<std::uint32_t> groups;
  std::uint64_t permitted = 0, effective = 0, inheritable = 0;
  std::uint64_t bounding = (std::uint64_t{2} << last_capability) - 1;
};

}  // namespace faultline::kernel
