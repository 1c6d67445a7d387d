// plot.hpp: medians and quartiles of many runs as a picture, in SVG.
#pragma once
#include <string>
#include <vector>

namespace faultline::cli {

/// A median with the quartiles below and above it.
struct Quartiles {
  double low = 0, middle = 0, high = 0;
};
/// Quartiles with linear interpolation between values (type 7 of Hyndman and Fan, 1996). All are "not a number" if
/// there are no values.
Quartiles quartiles_of(std::vector<double> values);

/// Panels below each other. They share the x axis, which has a place for each of its labels, and the legend.
struct Plot {
  struct Panel {
    std::string y_label;                         ///< with its unit
    std::vector<std::vector<Quartiles>> series;  ///< by line, then by place on the x axis
  };
  std::string title, x_label;
  std::vector<std::string> x_values{};
  std::string legend{};              ///< what the names of the lines mean
  std::vector<std::string> lines{};  ///< a name for each line; one line needs no name
  std::vector<Panel> panels{};
};
std::string to_svg(const Plot&);

}  // namespace faultline::cli
