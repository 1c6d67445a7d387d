// saved_search.hpp: the frame of the file of a search: what the search belongs to, and the checksum.
//
// A file has the text "Faultline search 4", SearchOptions::identity, build_id(), SearchOptions::programs, a byte for
// rests_on_trust(), the state of the search, and hash_of_file() of all that. Versions 2 and 3 have only the two texts
// and the state. Nothing shows that such a file is whole, or that this program would have found its states. So they
// are searched again, unless the user trusts the file.
#pragma once
#include "explore/search.hpp"

namespace faultline {

inline constexpr int saved_search_version = 4;

struct SavedHead {
  int version = saved_search_version;
  std::string identity;
  std::uint64_t build = 0, programs = 0;
  std::uint8_t rests_on_trust = 0;
  bool has_checksum() const { return version >= 4; }
};

/// Whether there is something to resume. An empty file, as from mktemp, is a place for a new search.
bool has_saved_search(const std::string& file);
/// Reads the beginning of a file. Throws std::runtime_error if it is no search, or one of an unknown version.
SavedHead read_saved_head(SavedFile&);
/// Throws std::runtime_error unless the file ends with its checksum.
void check_checksum(const SavedFile&);
/// Why a search cannot take the states of such a file without trust. It follows "because" in a sentence. Empty if it
/// can.
std::string why_not_believed(const SavedHead&, const SearchOptions&);

/// Replaces `options.file` when the new file is whole. Throws std::runtime_error if that fails.
void write_saved_search(const SearchOptions& options, bool rests_on_trust,
                        const std::function<void(SavedFile&)>& write_state);

/// Reads what SystemStates of version 2 has saved, and executes nothing of it. Throws std::runtime_error if it is
/// damaged.
void check_tables_of_version_2(SavedFile&, std::uint32_t processes);

}  // namespace faultline
