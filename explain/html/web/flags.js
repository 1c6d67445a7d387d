// Flags in the diagram, at the events that broke a property.
import {theme, widthOf, write} from "./draw.js";

const FLAG_HEIGHT = 20;
const FLAG_DISTANCE = 50;  // pixels; events of one process that are closer together share a flag

/** "LOG-AGREE, RAFT-MATCH and 2 more broken" */
function flagText(checks) {
  const names =
      checks.length > 3 ? `${checks.slice(0, 2).join(", ")} and ${checks.length - 2} more` : checks.join(", ");
  return `${names} violated`;
}

/** Finds a place for the flag that no other flag and no label covers. */
function placeFlag(diagram, flag) {
  const {s} = diagram;
  const tops = [15, -35, 39, -59, 63, -83, 87, -107].map((distance) => flag.y + distance);
  const lefts = [flag.wide / 2, 14, flag.wide - 14, -8, flag.wide + 8].map(
      (before) => Math.max(s.left, Math.min(flag.x - before, s.left + s.width + 8 - flag.wide)));
  for (const top of tops) {
    if (top < s.top - 14 || top + FLAG_HEIGHT > s.bottom + 9) continue;
    for (const left of lefts) {
      const box = [left - 3, top - 2, left + flag.wide + 3, top + FLAG_HEIGHT + 2];
      if (!diagram.covered(box)) return {left, top, box};
    }
  }
  return null;
}

/** The flags of the window, each with its place. The place is null if there is no room for the text. */
export function placeFlags(diagram, pen) {
  const {run, view, taken, spots} = diagram;
  const flags = [];
  for (const {record, check} of run.broken) {
    const at = run.t[record];
    const process = run.p[record];
    if (at < view.from || at > view.to || process < 0) continue;
    const x = diagram.x(at);
    const near = flags.find((flag) => flag.process === process && Math.abs(flag.x - x) < FLAG_DISTANCE);
    if (!near) flags.push({record, process, x, y: diagram.y(process), checks: [check]});
    else if (!near.checks.includes(check)) near.checks.push(check);
  }
  for (const flag of flags) {
    flag.text = flagText(flag.checks, pen, diagram.s.width / 2);
    flag.wide = widthOf(pen, flag.text, 12, 700) + 12;
    flag.place = placeFlag(diagram, flag);
    spots.push({x: flag.x, y: flag.y, i: flag.record});
    if (!flag.place) continue;
    const {left, top, box} = flag.place;
    taken.push(box);
    spots.push({x: left + flag.wide / 2, y: top + FLAG_HEIGHT / 2, i: flag.record, wide: flag.wide / 2});
  }
  return flags;
}

export function drawFlags(pen, flags) {
  pen.fillStyle = theme.fault;
  for (const {x, y, wide, place} of flags) {
    const below = place && place.top > y;
    const tip = below ? y + 7 : y - 8;
    const base = place ? (below ? place.top + 1 : place.top + FLAG_HEIGHT - 1) : tip - 9;
    const foot = place ? Math.max(place.left + 5, Math.min(x, place.left + wide - 5)) : x;
    pen.beginPath();
    pen.moveTo(foot - 5, base);
    pen.lineTo(foot + 5, base);
    pen.lineTo(x, tip);
    pen.fill();
  }
  for (const {text, wide, place} of flags) {
    if (!place) continue;
    pen.fillStyle = theme.fault;
    pen.beginPath();
    pen.roundRect(place.left, place.top, wide, FLAG_HEIGHT, 4);
    pen.fill();
    write(pen, text, place.left + 6, place.top + 14, {size: 12, weight: 700, colour: theme.paper});
  }
}
