// The names at the left of the rows, and the menu that folds them.
import {theme, widthOf, write} from "./draw.js";
import {$, make} from "./make.js";

const WIDEST_MARGIN = 150;
const TWO_LINES = 27;  // a row of this height has its region below its name

/**
 * @typedef {import("./rows.js").Rows} Rows
 * @typedef {import("./rows.js").Row} Row
 */

/**
 * The name and the region of a row on one line.
 * @param {Rows} rows
 * @param {Row} row
 */
function oneLine(rows, row) {
  const region = rows.regionOf(row);
  const name = `${row.isShared ? "▸ " : ""}${rows.nameOf(row)}`;
  return region ? `${name.replace(/^process | processes$/, "")} · ${region}` : name;
}

/**
 * What a narrow picture writes above a row, because its margin has only room for a number.
 * @param {Rows} rows
 * @param {Row} row
 */
export function wordsAbove(rows, row) {
  const isNamed = row.isShared || rows.run.names.length > 0;
  return row.height < TWO_LINES ? "" : [isNamed && rows.nameOf(row), rows.regionOf(row)].filter(Boolean).join(" · ");
}

/**
 * The width that the names need.
 * @param {CanvasRenderingContext2D} pen
 * @param {Rows} rows
 * @param {Row[]} list
 * @param {number} least
 */
export function marginOfNames(pen, rows, list, least) {
  const longest = list.map((row) => oneLine(rows, row)).reduce((a, b) => b.length > a.length ? b : a, "");
  const bracket = list.some((row) => row.group) ? 14 : 2;
  const needed = Math.ceil((widthOf(pen, longest, 12, 700) + 10 + bracket) / 10) * 10;
  return Math.max(least, Math.min(WIDEST_MARGIN, needed));
}

/**
 * The text with an ellipsis in its middle if it is too wide, because names of machines and regions differ at the end.
 * @param {CanvasRenderingContext2D} pen
 * @param {string} text
 * @param {number} room
 * @param {{size: number, weight?: number}} style
 */
function fitted(pen, text, room, {size, weight}) {
  let shown = text;
  for (let keep = Math.min(30, text.length - 4); keep > 0 && widthOf(pen, shown, size, weight) > room; --keep)
    shown = `${text.slice(0, keep)}…${text.slice(-3)}`;
  return shown;
}

/**
 * A bracket beside each open group. A click on it folds the group.
 * @param {CanvasRenderingContext2D} pen
 * @param {Row[]} list
 */
function drawBrackets(pen, list) {
  for (const group of new Set(list.map((row) => row.group))) {
    if (!group || group.isFolded) continue;
    const own = list.filter((row) => row.group === group);
    const top = own[0].y - Math.min(6, own[0].height / 2);
    pen.fillStyle = theme.line;
    pen.fillRect(6, top + 10, 2, Math.max(0, own.at(-1).y - top - 6));
    write(pen, "▾", 7, top + 9, {size: 12, colour: theme.soft, align: "center"});
  }
}

/**
 * Writes the names of rows as far as there is room: first that of the chosen process, then those of shared rows and of
 * notable processes. A narrow picture has numbers in its margin, and other names above their rows.
 * @param {CanvasRenderingContext2D} pen
 * @param {Rows} rows
 * @param {import("./rows.js").Layout} layout
 * @param {number} chosen
 * @param {{left: number, narrow: boolean}} area
 */
export function nameRows(pen, rows, layout, chosen, {left, narrow}) {
  const rank = (/** @type {Row} */ row) => row === layout.of[chosen] ? 2 : Number(row.isNotable);
  const right = left - (narrow ? 4 : 8);
  const room = right - (layout.rows.some((row) => row.group) ? 12 : 0);
  /** @type {number[]} */
  const taken = [];
  for (const row of [...layout.rows].sort((a, b) => rank(b) - rank(a))) {
    if (taken.some((y) => Math.abs(y - row.y) < 12.5)) continue;
    taken.push(row.y);
    const isChosen = rank(row) === 2;
    const style = {size: 12, weight: isChosen ? 700 : 400, colour: isChosen ? theme.ink : theme.soft, align: "right"};
    const small = {size: 10, colour: theme.soft, align: "right"};
    const region = rows.regionOf(row);
    if (narrow) {
      const words = wordsAbove(rows, row);
      write(pen, row.isShared ? "▸" : `${row.processes[0]}`, right, row.y + 4, style);
      if (words) write(pen, words, left + 2, row.y - 8, {...small, align: "left", halo: true});
    } else if (region && row.height >= TWO_LINES) {
      write(pen, fitted(pen, `${row.isShared ? "▸ " : ""}${rows.nameOf(row)}`, room, style), right, row.y - 1, style);
      write(pen, fitted(pen, region, room, small), right, row.y + 11, small);
    } else write(pen, fitted(pen, oneLine(rows, row), room, style), right, row.y + 4, style);
  }
  drawBrackets(pen, layout.rows);
}

/**
 * Shows a button for each group in the menu "lanes", or brings the buttons up to date.
 * @param {import("./view.js").View} view
 */
export function showFoldMenu(view) {
  const {groups} = view.rows;
  const box = $("folds");
  box.closest("details").hidden = !groups.length;
  if (!box.childElementCount) box.append(...groups.map((group) => make("button", {onclick: () => view.fold(group)})));
  groups.forEach((group, i) => {
    box.children[i].textContent = `${group.isFolded ? "▸ Unfold" : "▾ Fold"} ${group.name}`;
    box.children[i].setAttribute("aria-expanded", String(!group.isFolded));
  });
}
