// What the clients saw, in the picture of the whole run.
import {cross, theme, write} from "./draw.js";
import {logarithmicScale, roundUp} from "./latency.js";
import {duration} from "./words.js";

/** A line of a scale, with its value in the margin. */
function drawScaleLine(pen, s, y, text) {
  pen.fillStyle = theme.line;
  pen.fillRect(s.left, Math.round(y), s.width, 1);
  write(pen, text, s.left - (s.narrow ? 3 : 8), y + 4, {size: s.narrow ? 9 : 11, colour: theme.soft, align: "right"});
}

/** The name of a chart, at the left edge. */
function drawChartName(pen, s, y, text) {
  if (!s.narrow) write(pen, text, 2, y + 4, {size: 11, weight: 600, colour: theme.soft});
}

/** A cross for each request without an answer, at the time at which it was due. */
function drawUnanswered(overview, pen, s) {
  pen.strokeStyle = theme.fault;
  pen.lineWidth = 1.2;
  pen.beginPath();
  const seen = new Set();
  for (const o of overview.operations) {
    const x = overview.x(o.at, s);
    if (o.answer >= 0 || o.at > overview.end || seen.has(Math.round(x / 4))) continue;
    seen.add(Math.round(x / 4));
    cross(pen, x, s.wait.y + 5, 2.5);
  }
  pen.stroke();
  const style = {size: s.narrow ? 9 : 11, colour: theme.fault, align: "right"};
  write(
      pen,
      s.narrow                          ? "never" :
          overview.run.about.callLabels ? "no result" :
                                          "no response",
      s.left - (s.narrow ? 3 : 8), s.wait.y + 8, style);
}

/** A dot for each answer, at its time and its latency. So a column of dots is a row of `run --series`. */
function drawLatencies(overview, pen, s) {
  const {latencies, operations} = overview;
  const never = operations.some((o) => o.answer < 0);
  const top = s.wait.y + (never ? 18 : 4);
  const height = s.wait.y + s.wait.h - top;
  const scale = logarithmicScale(latencies.find((wait) => wait > 0), latencies.at(-1), Math.floor(height / 14) + 1);
  const y = (wait) => top + height * (1 - Math.log(Math.max(1, wait / scale[0])) / Math.log(scale.at(-1) / scale[0]));
  for (const wait of scale) {
    const hasLess = wait === scale[0] && latencies[0] < wait;  // a logarithmic scale has no place for 0
    drawScaleLine(pen, s, y(wait), `${hasLess ? "≤ " : ""}${duration(wait)}`);
  }
  drawChartName(pen, s, top + height / 2, "latency");
  const seen = new Set();
  const half = operations.length > 400 ? 1 : 2;
  pen.fillStyle = theme.ink;
  pen.globalAlpha = operations.length > 1500 ? 0.45 : 0.7;
  for (const o of operations) {
    if (o.answer < 0) continue;
    const x = Math.round(overview.x(o.at, s) * 2) / 2;
    const at = Math.round(y(o.wait) * 2) / 2;
    const key = x * 4096 + at;
    if (!seen.has(key)) {
      seen.add(key);
      pen.fillRect(x - half, at - half, 2 * half, 2 * half);
    }
  }
  pen.globalAlpha = 1;
  if (never) drawUnanswered(overview, pen, s);
  overview.heightOfWait = y;
}

/** Answers in spans of a round length, so that the numbers do not depend on the size of the window. */
function drawAnswers(overview, pen, s) {
  const {span, perSecond} = overview.answerRates();
  const most = roundUp(Math.max(...perSecond, 1));
  const base = s.rate.y + s.rate.h;
  const count = most >= 1e4 || (s.narrow && most >= 1e3) ? `${most / 1e3}k` : most.toLocaleString("en");
  drawScaleLine(pen, s, s.rate.y, `${count}/s`);
  drawScaleLine(pen, s, base, s.rate.h < 12 ? "" : "0");
  drawChartName(pen, s, s.rate.y + s.rate.h / 2 + 3, "responses");
  pen.fillStyle = theme.ok;
  pen.globalAlpha = 0.55;
  perSecond.forEach((rate, i) => {
    const h = (rate / most) * s.rate.h;
    const x = overview.x(i * span, s);
    if (h > 0) pen.fillRect(x, base - h, Math.min(overview.x((i + 1) * span, s), s.left + s.width) - x + 0.3, h);
  });
  pen.globalAlpha = 1;
}

/** How long each request waited for its answer, and how many answers there were over time. */
export function drawClients(overview, pen, s) {
  if (!s.wait.h) return;
  drawLatencies(overview, pen, s);
  if (s.rate.h) drawAnswers(overview, pen, s);
}
