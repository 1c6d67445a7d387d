#include "cli/sweep/plot.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <limits>

#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

constexpr double left = 84, top = 56, width = 560, height = 220, gap = 34;  // of a panel, in pixels

/// Okabe and Ito's colours, which people with colour blindness can tell apart, without the yellow one.
constexpr std::array colours = {"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#333333"};
constexpr std::array dashes = {"", " stroke-dasharray=\"7 4\"", " stroke-dasharray=\"2 3\""};

std::string colour_of(std::size_t line) { return colours[line % colours.size()]; }
std::string dash_of(std::size_t line) { return dashes[line / colours.size() % dashes.size()]; }

std::string pixels(double v) {
  char text[32];
  std::snprintf(text, sizeof text, "%.1f", v);
  return text;
}

std::string text_at(double x, double y, const std::string& anchor, const std::string& text,
                    const std::string& more = "") {
  return "<text x=\"" + pixels(x) + "\" y=\"" + pixels(y) + "\" text-anchor=\"" + anchor + "\"" + more + ">" +
         xml_text(text) + "</text>\n";
}

std::string line_between(double x1, double y1, double x2, double y2, const std::string& style) {
  return "<line x1=\"" + pixels(x1) + "\" y1=\"" + pixels(y1) + "\" x2=\"" + pixels(x2) + "\" y2=\"" + pixels(y2) +
         "\" " + style + "/>\n";
}

/// The distance between ticks, so that about five of them reach `highest`: 1, 2 or 5 times a power of ten.
double tick_distance(double highest) {
  const double power = std::pow(10, std::floor(std::log10(highest / 5)));
  for (double times : {1.0, 2.0, 5.0})
    if (highest / (times * power) <= 5.5) return times * power;
  return 10 * power;
}

std::string tick_text(double v) {
  char text[32];
  std::snprintf(text, sizeof text, "%.10g", v);
  std::string digits = text;
  if (digits.find_first_of(".e") != digits.npos) return digits;
  for (std::size_t i = digits.size(); i > 3; i -= 3) digits.insert(i - 3, ",");
  return digits;
}

class PanelWriter {
 public:
  PanelWriter(const Plot& plot, const Plot::Panel& panel, double y) : plot_(plot), panel_(panel), top_(y) {
    for (const auto& line : panel.series)
      for (const Quartiles& q : line)
        for (const double value : {q.middle, q.high})
          if (std::isfinite(value)) highest_ = std::max(highest_, value);
    if (highest_ <= 0) highest_ = 1;
    distance_ = tick_distance(highest_);
    highest_ = std::ceil(highest_ / distance_ - 1e-9) * distance_;
  }

  std::string svg() const {
    std::string out;
    for (int i = 0; i * distance_ <= highest_ * (1 + 1e-9); ++i) {
      out += line_between(left, at_y(i * distance_), left + width, at_y(i * distance_), "stroke=\"#ddd\"");
      out += text_at(left - 8, at_y(i * distance_) + 4, "end", tick_text(i * distance_));
    }
    out += line_between(left, top_ + height, left + width, top_ + height, "stroke=\"#222\"");
    out += text_at(left, top_ - 8, "start", panel_.y_label, " font-weight=\"bold\"");
    for (std::size_t i = 0; i < panel_.series.size(); ++i) out += line(i);
    return out;
  }

  /// The middle of the place for the x value `i`.
  static double middle_of(const Plot& plot, std::size_t i) {
    return left + width * (static_cast<double>(i) + 0.5) / static_cast<double>(plot.x_values.size());
  }

 private:
  double at_y(double value) const { return top_ + height * (1 - value / highest_); }
  /// Lines stand a little beside each other, so that their quartiles do not overlap.
  double at_x(std::size_t place, std::size_t line) const {
    const double room = width / static_cast<double>(plot_.x_values.size());
    const auto lines = static_cast<double>(panel_.series.size());
    const double step = std::min(9.0, 0.6 * room / lines);
    return middle_of(plot_, place) + step * (static_cast<double>(line) - (lines - 1) / 2);
  }

  std::string line(std::size_t i) const {
    const std::string stroke = "stroke=\"" + colour_of(i) + "\"";
    std::string path, marks;
    bool is_connected = false;
    for (std::size_t place = 0; place < panel_.series[i].size(); ++place) {
      const Quartiles& q = panel_.series[i][place];
      if (!std::isfinite(q.middle)) {
        is_connected = false;
        continue;
      }
      const double x = at_x(place, i), y = at_y(q.middle);
      path += (is_connected ? " L" : " M") + pixels(x) + "," + pixels(y);
      is_connected = true;
      const double low = std::isfinite(q.low) ? q.low : 0, high = std::isfinite(q.high) ? q.high : highest_;
      marks += line_between(x, at_y(low), x, at_y(high), stroke + " stroke-width=\"1.5\" stroke-opacity=\"0.6\"");
      marks += "<circle cx=\"" + pixels(x) + "\" cy=\"" + pixels(y) + "\" r=\"3.5\" fill=\"" + colour_of(i) + "\"/>\n";
    }
    if (path.empty()) return {};
    return marks + "<path d=\"" + path.substr(1) + "\" fill=\"none\" " + stroke + " stroke-width=\"1.8\"" + dash_of(i) +
           "/>\n";
  }

  const Plot& plot_;
  const Plot::Panel& panel_;
  const double top_;
  double highest_ = 0, distance_ = 1;
};

/// The names of the lines, right of the panels.
std::string legend(const Plot& plot) {
  if (plot.lines.size() < 2) return {};
  const double x = left + width + 24;
  std::string out = text_at(x, top + 4, "start", plot.legend, " font-weight=\"bold\"");
  for (std::size_t i = 0; i < plot.lines.size(); ++i) {
    const double y = top + 24 + 19 * static_cast<double>(i);
    out += line_between(x, y - 4, x + 26, y - 4, "stroke-width=\"2.5\" stroke=\"" + colour_of(i) + "\"" + dash_of(i));
    out += text_at(x + 34, y, "start", plot.lines[i]);
  }
  return out;
}

}  // namespace

Quartiles quartiles_of(std::vector<double> values) {
  constexpr double none = std::numeric_limits<double>::quiet_NaN();
  if (values.empty()) return {none, none, none};
  std::ranges::sort(values);
  const auto at = [&](double part) {
    const double place = part * static_cast<double>(values.size() - 1);
    const auto below = static_cast<std::size_t>(place);
    if (place == static_cast<double>(below)) return values[below];  // the next one may be infinite
    const std::size_t above = std::min(below + 1, values.size() - 1);
    if (std::isinf(values[below])) return values[below];
    return values[below] + (place - static_cast<double>(below)) * (values[above] - values[below]);
  };
  return {at(0.25), at(0.5), at(0.75)};
}

std::string to_svg(const Plot& plot) {
  std::size_t longest = plot.legend.size();
  for (const std::string& name : plot.lines) longest = std::max(longest, name.size() + 5);
  const double legend_width = plot.lines.size() < 2 ? 0 : 24 + 7.2 * static_cast<double>(longest);
  const double all_panels = static_cast<double>(plot.panels.size()) * (height + gap) - gap;
  const double all_lines = 19 * static_cast<double>(plot.lines.size()) + 24;
  const std::string w = pixels(left + width + legend_width + 24);
  const std::string h = pixels(top + std::max(all_panels, all_lines) + 76);
  std::string out = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + w + "\" height=\"" + h +
                    "\" viewBox=\"0 0 " + w + " " + h +
                    "\" font-family=\"sans-serif\" font-size=\"12\" fill=\"#222\">\n<rect width=\"" + w +
                    "\" height=\"" + h + "\" fill=\"#fff\"/>\n";
  out += text_at(left, 22, "start", plot.title, " font-size=\"15\" font-weight=\"bold\"");
  double y = top;
  for (const Plot::Panel& panel : plot.panels) {
    out += PanelWriter(plot, panel, y).svg();
    y += height + gap;
  }
  const double bottom = top + all_panels;
  for (std::size_t i = 0; i < plot.x_values.size(); ++i)
    out += text_at(PanelWriter::middle_of(plot, i), bottom + 18, "middle", plot.x_values[i]);
  out += text_at(left + width / 2, bottom + 40, "middle", plot.x_label, " font-weight=\"bold\"");
  out += text_at(left + width / 2, bottom + 60, "middle", "points: medians; bars: from the lower to the upper quartile",
                 " fill=\"#666\"");
  return out + legend(plot) + "</svg>\n";
}

}  // namespace faultline::cli
