// compiled_once.inl: the functions of compiled_once.hpp, for the one file that instantiates them.
#pragma once
#include "sim/core/compiled_once.hpp"

namespace faultline {

template <class V> CompiledOnce<V>::CompiledOnce() = default;
template <class V> CompiledOnce<V>::CompiledOnce(const CompiledOnce&) = default;
template <class V> CompiledOnce<V>::CompiledOnce(CompiledOnce&&) noexcept = default;
template <class V> CompiledOnce<V>& CompiledOnce<V>::operator=(const CompiledOnce& other) {
  return *this = CompiledOnce(other);  // g++ 16 warns falsely about std::variant's copy assignment at -O3
}
template <class V> CompiledOnce<V>& CompiledOnce<V>::operator=(CompiledOnce&&) noexcept = default;
template <class V> CompiledOnce<V>::~CompiledOnce() = default;
template <class V> bool CompiledOnce<V>::operator==(const CompiledOnce& other) const {
  return static_cast<const V&>(*this) == static_cast<const V&>(other);
}

}  // namespace faultline
