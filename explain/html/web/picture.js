// Saves what the diagram shows as a picture for a paper or a README. It is dark on white, whatever the page looks like.
import {cross, readTheme, theme, widthOf, write} from "./draw.js";
import {make} from "./make.js";
import {SvgPen} from "./svg.js";

const ROW = 18;            // the height of a line of the legend
const LEAST_WIDTH = 720;   // a small window of the browser makes no small picture
const LEAST_LANE = 46;     // the height of a lane
const POINTS_A_PIXEL = 3;  // of a PNG: sharp in print

/** The places of the legend's entries, in as many lines as they need. */
function placeLegend(legend, pen, width) {
  const placed = [];
  let x = 8;
  let row = 0;
  for (const entry of legend) {
    const wide = widthOf(pen, entry.text, 12) + (entry.sign === "triangle" ? 0 : 21);
    if (x + wide > width - 8 && x > 8) {
      x = 8;
      ++row;
    }
    placed.push({...entry, x, row});
    x += wide + 16;
  }
  return {placed, rows: row + 1};
}

/** The same signs as in the legend of the page. */
function drawSign(pen, {sign = "stroke", colour = theme.ink}, x, y) {
  pen.strokeStyle = pen.fillStyle = colour;
  pen.beginPath();
  if (sign === "cross") cross(pen, x + 8, y, 4);
  else if (sign === "ring") pen.arc(x + 8, y, 4, 0, 7);
  else if (sign === "bar" || sign === "state") pen.fillRect(x, y - 4, 15, 8);
  else if (sign === "square") pen.fillRect(x + 3, y - 5, 9, 10);
  else if (sign === "start") {
    pen.moveTo(x + 4, y - 5);
    pen.lineTo(x + 12, y);
    pen.lineTo(x + 4, y + 5);
    return pen.fill();
  } else {
    pen.moveTo(x, y);
    pen.lineTo(x + 15, y);
  }
  pen.lineWidth = sign === "thick" ? 4 : sign === "ring" ? 1.5 : 2;
  pen.stroke();
}

function drawLegend(pen, placed, top) {
  for (const entry of placed) {
    const y = top + entry.row * ROW + ROW / 2;
    const hasSign = entry.sign !== "triangle";  // its text has the triangles
    if (hasSign) drawSign(pen, entry, entry.x, y);
    write(pen, entry.text, entry.x + (hasSign ? 21 : 0), y + 4, {size: 12, colour: theme.soft});
  }
}

/** Draws the diagram in the colours of paper. `makePen` gets the size of the picture. Returns what it returned. */
function drawOnPaper(diagram, makePen) {
  const root = document.documentElement;
  const before = root.dataset.theme;
  root.dataset.theme = "light";
  readTheme();
  try {
    const seen = diagram.canvas.getBoundingClientRect();
    const width = Math.max(LEAST_WIDTH, seen.width);
    const lanes = diagram.rows.list(diagram.view.process).length;
    const height = Math.max(seen.height, 260, 40 + LEAST_LANE * Math.min(12, diagram.run.about.members, lanes));
    const draft = new SvgPen();
    diagram.paint(draft, width, height, true);  // now the legend is known
    const {placed, rows} = placeLegend(diagram.legend.values(), draft, width);
    const size = [Math.round(width), Math.round(height + rows * ROW + 8)];
    const made = makePen(...size);
    made.pen.fillStyle = theme.paper;
    made.pen.fillRect(0, 0, ...size);
    diagram.paint(made.pen, width, height, true);
    drawLegend(made.pen, placed, height + 2);
    return made;
  } finally {
    root.dataset.theme = before;
    readTheme();
    diagram.view.changed();
  }
}

function toSvg(diagram) {
  const {pen, size} = drawOnPaper(diagram, (...size) => ({pen: new SvgPen(), size}));
  return new Blob([pen.text(...size)], {type: "image/svg+xml"});
}

function toPng(diagram) {
  const {canvas} = drawOnPaper(diagram, (width, height) => {
    const canvas = make("canvas", {width: width * POINTS_A_PIXEL, height: height * POINTS_A_PIXEL});
    const pen = canvas.getContext("2d");
    pen.scale(POINTS_A_PIXEL, POINTS_A_PIXEL);
    return {canvas, pen};
  });
  return new Promise((done) => canvas.toBlob(done, "image/png"));
}

/** Lets the browser save a file. */
export function saveFile(content, name) {
  const address = URL.createObjectURL(content);
  make("a", {href: address, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}

/** Saves the window as a file. `kind` is "svg" or "png". */
export async function savePicture(view, kind) {
  const picture = await (kind === "svg" ? toSvg : toPng)(view.diagram);
  saveFile(picture, `${view.run.about.name.replace(/[^\w.-]+/g, "-") || "run"}.${kind}`);
}
