// catalog.hpp: the algorithms that run programs of other languages.
#pragma once

namespace faultline {

/// Adds them to the catalogue, and their checkers to the judge. Call it after know_protocols() and know_checkers().
void know_nodes();
/// The part of know_nodes() that needs no simulated kernel.
void know_maelstrom_nodes();

}  // namespace faultline
