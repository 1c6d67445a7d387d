// The legend below a diagram: what the signs in its window mean.
import {theme} from "./draw.js";
import {make} from "./make.js";

/** Shows the entries of `legend`, a map, in the element `box`. */
export function showLegend(box, legend) {
  const entries = [...legend.values()];
  const key = entries.map((entry) => entry.text).join() + theme.dark;
  if (key === box.dataset.shown) return;
  box.dataset.shown = key;
  box.replaceChildren(...entries.map(({sign = "stroke", colour = theme.ink, text}) => {
    const mark = make("i", {class: sign}, sign === "cross" ? "×" : "");
    mark.style.color = colour;
    return make("span", {}, mark, text);
  }));
}
