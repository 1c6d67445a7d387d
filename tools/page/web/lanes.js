// What a process did over time: it led, followed, was in some phase of its protocol, or was down.
import {hatch, termColour, theme, write} from "./draw.js";

export function laneWords({what, term, phase}) {
  if (what === "phase") return phase;
  return term && what !== "down" ? `${what}, term ${term}` : what;
}

/** Draws a lane as a bar of that height. A follower is a thin line in the colour of its leader's term. */
export function drawLane(pen, {what, term}, x, middle, width, height) {
  width = Math.max(width, 1.5);
  if (what === "leader") {
    pen.fillStyle = termColour(term || 1);
    pen.fillRect(x, middle - height / 2, width, height);
  } else if (what === "follower") {
    pen.fillStyle = termColour(term || 1);
    pen.globalAlpha = 0.55;
    pen.fillRect(x, middle - 1.5, width, 3);
    pen.globalAlpha = 1;
  } else if (what === "phase") {
    pen.fillStyle = theme.wait;
    pen.fillRect(x, middle - height / 3, width, (2 * height) / 3);
  } else {
    pen.fillStyle = theme.panel;
    pen.fillRect(x, middle - height / 2, width, height);
    hatch(pen, x, middle - height / 2, width, height, theme.soft, 5, 0.6);
    pen.strokeStyle = theme.soft;
    pen.lineWidth = 1;
    pen.strokeRect(x + 0.5, middle - height / 2 + 0.5, Math.max(0, width - 1), height - 1);
  }
}

/**
 * Writes the names of `count` lanes, as far as there is room, and always that of the chosen process. `place` returns
 * the middle of a lane and its height.
 */
export function nameLanes(pen, run, chosen, right, isNarrow, place, count = run.about.processes) {
  for (let p = 0; p < count; ++p) {
    const [middle, height] = place(p);
    const every = Math.ceil(13 / height);
    const isChosen = p === chosen;
    if (!isChosen && (p % every || Math.abs(p - chosen) < every)) continue;
    const style = {size: 12, weight: isChosen ? 700 : 400, colour: isChosen ? theme.ink : theme.soft, align: "right"};
    const name = run.nameOf(p);
    const fitting = run.about.machines && name.length > 10 ? `${name.slice(0, 6)}…${name.slice(-3)}` : name;
    write(pen, isNarrow ? `${p}` : fitting, right, middle + 4, style);
  }
}
