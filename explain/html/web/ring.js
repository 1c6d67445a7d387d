// The ring of an overlay's identifiers, with the path of a lookup.

const SIZE = 240, RADIUS = 84, LABEL_GAP = 19, LEAST_LABEL_DISTANCE = 0.045;

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
function shape(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/**
 * @param {number} place a fraction of a turn, clockwise from the top
 * @param {number} radius
 */
function pointAt(place, radius) {
  return [SIZE / 2 + radius * Math.sin(2 * Math.PI * place), SIZE / 2 - radius * Math.cos(2 * Math.PI * place)];
}

/**
 * A longer hop bends further towards the centre.
 * @param {number} from
 * @param {number} to
 */
function hopArc(from, to) {
  const turn = (to - from + 1.5) % 1 - 0.5;
  const bend = pointAt(from + turn / 2, RADIUS * Math.max(0, 0.85 - 2.2 * Math.abs(turn)));
  return shape("path", {class: "hop", d: `M${pointAt(from, RADIUS)} Q${bend} ${pointAt(to, RADIUS)}`});
}

/** @param {{places: number[], path: [number, number][]}} ring its path has processes and their places */
export function drawRing({places, path}) {
  const dot = (/** @type {number} */ place, /** @type {number} */ r, /** @type {string} */ kind) => {
    const [cx, cy] = pointAt(place, RADIUS);
    return shape("circle", {class: kind, cx, cy, r});
  };
  /** @type {number[]} */
  const labelled = [];
  const labels = [path[path.length - 1], ...path].flatMap(([process, place]) => {
    if (labelled.some((other) => Math.abs((place - other + 1.5) % 1 - 0.5) < LEAST_LABEL_DISTANCE)) return [];
    labelled.push(place);
    const [x, y] = pointAt(place, RADIUS + LABEL_GAP);
    return [shape("text", {x, y}, String(process))];
  });
  const route = path.map(([process]) => process).join(" \u2192 ");
  const picture = shape(
      "svg", {class: "ring", viewBox: `0 0 ${SIZE} ${SIZE}`, role: "img", "aria-label": `The path ${route}`},
      shape("circle", {class: "track", cx: SIZE / 2, cy: SIZE / 2, r: RADIUS}),
      ...places.map((place) => dot(place, 1.8, "member")),
      ...path.slice(1).map(([, place], i) => hopArc(path[i][1], place)),
      ...path.map(([, place], i) => i === path.length - 1 ? dot(place, 5, "owner") : dot(place, 3.5, "visited")),
      ...labels);
  return [picture, route];
}
