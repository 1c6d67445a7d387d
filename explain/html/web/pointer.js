// The pointer in the diagram.
import {groupAt, rowAt} from "./rows.js";
import {duration, sentence} from "./words.js";

/** How long a message was on its way, if the event is its delivery. */
function travelOf(run, i) {
  const from = run.cause[i];
  return run.kindOf(i) === "Deliver" && from >= 0 ? ` (${duration(run.t[i] - run.t[from])} in flight)` : "";
}

/** The event or message at a place of the diagram; -1 if there is none. */
function findEvent(diagram, x, y) {
  let best = -1;
  let far = 11;
  for (const spot of diagram.spots) {
    const d = spot.wide && Math.abs(spot.y - y) < 11 ? Math.max(0, Math.abs(spot.x - x) - spot.wide) :
                                                       Math.hypot(spot.x - x, spot.y - y);
    if (d < far) {
      far = d;
      best = spot.i;
    }
  }
  if (best >= 0) return best;
  far = 7;
  for (const l of diagram.lines) {
    const dx = l.x1 - l.x0;
    const dy = l.y1 - l.y0;
    const along = Math.max(0, Math.min(1, ((x - l.x0) * dx + (y - l.y0) * dy) / (dx * dx + dy * dy || 1)));
    const d = Math.hypot(l.x0 + dx * along - x, l.y0 + dy * along - y);
    if (d < far) {
      far = d;
      best = diagram.run.messages.end[l.k];
    }
  }
  return best;
}

/** Drag to move, turn the wheel or use two fingers to zoom, click to choose. */
export function listenToPointer(diagram) {
  const fingers = new Map();
  let drag = null;
  const place = (e) => {
    const box = diagram.canvas.getBoundingClientRect();
    return [e.clientX - box.left, e.clientY - box.top];
  };
  diagram.canvas.addEventListener("wheel", (e) => {
    e.preventDefault();
    const size = diagram.view.to - diagram.view.from;
    if (Math.abs(e.deltaX) > Math.abs(e.deltaY) || e.shiftKey) {
      const by = ((e.deltaX || e.deltaY) / diagram.s.width) * size;
      diagram.view.show(diagram.view.from + by, diagram.view.to + by);
    } else diagram.zoom(Math.exp(Math.max(-60, Math.min(60, e.deltaY)) * 0.005), place(e)[0]);
  }, {passive: false});
  diagram.canvas.addEventListener("pointerdown", (e) => {
    const [x, y] = place(e);
    fingers.set(e.pointerId, x);
    drag = {
      x,
      y,
      from: diagram.view.from,
      to: diagram.view.to,
      moved: fingers.size > 1,
      apart: fingers.size === 2 ? Math.abs([...fingers.values()][0] - [...fingers.values()][1]) : 0
    };
    diagram.canvas.setPointerCapture(e.pointerId);
  });
  diagram.canvas.addEventListener("pointermove", (e) => {
    const [x, y] = place(e);
    if (!drag) {
      const i = findEvent(diagram, x, y);
      diagram.canvas.style.cursor = i >= 0 || x < diagram.s.left ? "pointer" : "grab";
      diagram.view.hint(i >= 0 ? `${sentence(diagram.run, i)}${travelOf(diagram.run, i)}` : null, e);
      return;
    }
    fingers.set(e.pointerId, x);
    if (fingers.size === 2 && drag.apart) {
      const [a, b] = [...fingers.values()];
      const factor = drag.apart / Math.max(20, Math.abs(a - b));
      const middle = (drag.from + drag.to) / 2;
      const half = ((drag.to - drag.from) / 2) * factor;
      diagram.view.show(middle - half, middle + half);
      return;
    }
    if (Math.abs(x - drag.x) > 4) drag.moved = true;
    const by = ((drag.x - x) / diagram.s.width) * (drag.to - drag.from);
    if (drag.moved) {
      diagram.view.show(drag.from + by, drag.to + by);
      diagram.canvas.style.cursor = "grabbing";
    }
  });
  const end = (e) => {
    fingers.delete(e.pointerId);
    if (drag && !drag.moved && e.type === "pointerup") {
      const i = findEvent(diagram, drag.x, drag.y);
      const {lanes, left} = diagram.s;
      const group = drag.x < left && groupAt(lanes, drag.x, drag.y);
      const {processes} = rowAt(lanes, drag.y);
      const p = processes.includes(diagram.view.process) ? diagram.view.process : processes[0];
      if (group) diagram.fold(group);
      else if (i >= 0) diagram.view.select(i);
      else diagram.view.choose(p, diagram.time(Math.max(left, drag.x)));
    }
    if (!fingers.size) drag = null;
  };
  diagram.canvas.addEventListener("pointerup", end);
  diagram.canvas.addEventListener("pointercancel", end);
  diagram.canvas.addEventListener("pointerleave", () => diagram.view.hint(null));
  diagram.canvas.addEventListener("dblclick", (e) => {
    const [x] = place(e);
    if (x >= diagram.s.left) diagram.zoom(0.4, x);
  });
}
