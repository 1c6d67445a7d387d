// The colours of messages. The name of a type decides, so that a type has the same colour on each page.
import {theme} from "./draw.js";
import {last} from "./words.js";

/** @type {WeakMap<object, number[]>} by run: the place in the palette for each style */
const palettes = new WeakMap();

/**
 * The place in the palette for each name. If two names want the same colour, the later one gets the next free colour.
 * @param {string[]} names
 * @param {number} size of the palette
 */
function placesOfNames(names, size) {
  const hash = (/** @type {string} */ name) => [...name].reduce((h, c) => (h * 31 + c.charCodeAt(0)) % 65521, 0);
  const wanted = names.map((name) => hash(name) % size);
  const places = wanted.map((place, i) => wanted.indexOf(place) === i ? place : -1);
  places.forEach((place, i) => {
    if (place >= 0) return;
    let free = wanted[i];
    while (places.includes(free)) free = (free + 1) % size;
    places[i] = free;
  });
  return places;
}

/**
 * The colour of the messages of a style. Routine messages, lies and the packets of machines have fixed colours.
 * @param {import("./data.js").Run} run
 * @param {number} style
 * @returns {string}
 */
export function colourOfStyle(run, style) {
  const {has, styles, types} = run.about;
  if (!palettes.has(run)) {
    const named = has.packets ? [] : [1, 2, 3, 4].filter((each) => styles.includes(each));
    palettes.set(run, placesOfNames(named.map((each) => last(types[styles.indexOf(each)])), theme.palette.length));
  }
  return theme.palette[palettes.get(run)[style - 1]] ?? theme.messages[style];
}
