// distribution.hpp: random durations and random keys. They have the same bits with every compiler.
#pragma once
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/core/compiled_once.hpp"
#include "sim/core/random.hpp"
#include "sim/core/types.hpp"

namespace faultline {

/// A probability in [0, 1].
using Probability = double;

/// The longest sample: 100 years. Longer ones are cut to this, so that the end of a run plus a sample does not
/// overflow.
inline constexpr Duration longest_sample = std::chrono::hours{24} * 36'525;

struct Constant {
  Duration value{};
  bool operator==(const Constant&) const = default;
};
/// From low to high, both included. low <= high.
struct Uniform {
  Duration low{}, high{};
  bool operator==(const Uniform&) const = default;
};
/// P(X > x) = exp(-(x / mean)^shape), shape > 0. With a shape other than 1, this is a Weibull distribution, and `mean`
/// is its scale.
struct Exponential {
  Duration mean{};
  double shape = 1;
  bool operator==(const Exponential&) const = default;
};
struct Normal {
  Duration mean{}, deviation{};
  bool operator==(const Normal&) const = default;
};
/// The logarithm of the duration has a normal distribution with the mean ln(median) and the deviation sigma.
struct LogNormal {
  Duration median{};
  double sigma = 0;
  bool operator==(const LogNormal&) const = default;
};
/// P(X > x) = (scale / x)^shape for x >= scale, shape > 0.
struct Pareto {
  Duration scale{};
  double shape = 1;
  bool operator==(const Pareto&) const = default;
};
/// A distribution that was measured, given by quantiles such as {0.5, 3ms}. The fractions rise from 0 to 1, and the
/// durations never fall. Between two quantiles the distribution is linear.
struct Table {
  std::vector<std::pair<double, Duration>> quantiles;
  bool operator==(const Table&) const = default;
};

/// Draws one duration. All but Constant and Uniform cut it to the range from 0 to longest_sample. Constant takes no
/// number of `draws`. Normal and LogNormal take two or more, which depends only on the numbers. The others take one.
inline Duration draw(const Constant& c, Draws&) { return c.value; }
inline Duration draw(const Uniform& u, Draws& draws) {
  const auto low = static_cast<std::uint64_t>(u.low.count());  // unsigned, so that the difference cannot overflow
  const auto width = static_cast<std::uint64_t>(u.high.count()) - low + 1;
  return Duration{static_cast<std::int64_t>(low + draws.below(width))};
}
Duration draw(const Exponential&, Draws&);
Duration draw(const Normal&, Draws&);
Duration draw(const LogNormal&, Draws&);
Duration draw(const Pareto&, Draws&);
Duration draw(const Table&, Draws&);

/// A shape with a minimum and a maximum. A sample below the minimum becomes the minimum, and one above the maximum
/// becomes the maximum. If the minimum is above the maximum, every sample is the maximum. All samples are from 0 to
/// longest_sample.
struct Distribution {
  CompiledOnce<std::variant<Constant, Uniform, Exponential, Normal, LogNormal, Pareto, Table>> shape;
  Duration minimum{};
  std::optional<Duration> maximum;

  /// Draws one duration. Does not check the parameters, because the reader of scenario files has done so.
  Duration sample(Draws& draws) const {
    const auto* uniform = std::get_if<Uniform>(&shape);  // a faster way for the most usual shape
    const Duration value = uniform ? draw(*uniform, draws) : draw_shape(draws);
    const Duration most = maximum ? std::min(*maximum, longest_sample) : longest_sample;
    return std::max(Duration{}, std::min(std::max(value, minimum), most));
  }
  bool operator==(const Distribution&) const = default;

 private:
  Duration draw_shape(Draws&) const;
};

/// The keys that the commands of a workload use, such as the keys of a key-value store.
struct KeySpace {
  std::uint32_t keys = 5;  ///< number of keys, 1 to 1,000,000
  double skew = 0;         ///< exponent of the Zipf distribution, 0 to 10; key k is drawn in proportion to 1 / k^skew
  bool operator==(const KeySpace&) const = default;
};

/// Draws keys of a KeySpace. If there is a skew, the constructor takes time and memory in proportion to the number of
/// keys.
class Keys {
 public:
  explicit Keys(const KeySpace& = {});
  /// Returns a key such as "k1". Key numbers begin with 1.
  std::string draw(Draws&) const;

 private:
  std::uint32_t count_;
  std::vector<double> weights_;  // element k is the sum of the weights of the first k + 1 keys; empty without a skew
};

}  // namespace faultline
