// trace_migration.hpp: makes the records of today from those of a trace in format 1.
//
// Format 1 has the chunks, kinds and fields of format 2 (trace_format.hpp). Three things differ:
//   - The cause of a record is one varint, which says how many records of the file it is before this one.
//   - Every Drop and Duplicate is a record of the receiver. Today a Duplicate is a record of the sender, and so is the
//     Drop of a message that is lost when it is sent.
//   - The digest is one chain of all records in the order of the file. Today each process has a chain.
#pragma once
#include <optional>
#include <span>

#include "sim/trace/record.hpp"

namespace faultline::trace_file {

class Format1Migration {
 public:
  /// Migrates the next record of the file. `before` has the migrated records before it, with their serial numbers, and
  /// `cause` is a position in it. Returns false if that record cannot be a cause, because it has no id.
  bool migrate(Record&, std::optional<std::size_t> cause, std::span<const Record> before);
  /// The digest of the records so far, as format 1 defines it.
  std::uint64_t digest() const { return digest_; }

 private:
  void add_to_digest(const Record&, std::uint64_t cause);

  std::uint64_t digest_ = 0x6661756c746c696e;
};

}  // namespace faultline::trace_file
