// What the page shows now: a window of time, a moment in it, a process, and perhaps an event.
import {lowerBound} from "./data.js";
import {Diagram} from "./diagram.js";
import {Inspector} from "./inspector.js";
import {showLegend} from "./legend.js";
import {$, make, showTip} from "./make.js";
import {Overview} from "./overview.js";
import {showFoldMenu} from "./row_names.js";
import {Rows} from "./rows.js";
import {showSequence} from "./sequence.js";
import {duration, moment, plural, sentence, withUnits} from "./words.js";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class View {
  from = 0;
  to = 1;
  cursor = 0;
  process = 0;
  record = -1;
  line = -1;
  playing = 0;
  filter = null;  // the events that fit the search, as a Set

  constructor(run, number) {
    this.run = run;
    this.number = number;  // of the run in the list of runs; 0 if there is no list
    this.frames = [];
    this.rows = new Rows(run);
    this.overview = new Overview($("overview"), run, this);
    this.diagram = new Diagram($("diagram"), run, this);
    this.inspector = new Inspector($("inspector"), run, this);
  }

  changed() {
    this.waiting ||= requestAnimationFrame(() => {
      this.waiting = 0;
      this.draw();
    });
  }

  draw() {
    const begin = performance.now();
    this.overview.draw();
    this.diagram.draw();
    this.describeWindow();
    const pictures = performance.now();
    if (!this.flight) {
      this.inspector.draw();
      this.remember();
    }
    this.frames.push([pictures - begin, performance.now() - pictures]);
    if (this.frames.length > 5000) this.frames.splice(0, 1000);
  }

  describeWindow() {
    const size = this.to - this.from;
    $("window").textContent = `${moment(this.from, size / 100)} to ${moment(this.to, size / 100)}`;
    $("size").textContent = `${duration(size)}, ${plural(this.diagram.shown.count, "message")}`;
    showLegend($("legend"), this.diagram.legend);
    showFoldMenu(this);
  }

  /**
   * Folds or unfolds the lanes of a group, or all lanes if there is no group.
   * @param {import("./rows.js").Group} [group]
   */
  fold(group) {
    if (group) this.rows.toggle(group);
    else this.rows.toggleAll();
    this.changed();
  }

  /** Shows a window, at once or by a short flight there. */
  show(from, to, fly = false, then = null) {
    const end = this.run.about.end;
    const size = Math.max(20e3, Math.min(end, to - from));
    from = Math.max(0, Math.min(end - size, (from + to) / 2 - size / 2));
    to = from + size;
    cancelAnimationFrame(this.flight);
    this.flight = 0;
    if (!fly || reducedMotion.matches) {
      this.from = from;
      this.to = to;
      then?.();
      return this.changed();
    }

    // Sizes change by their ratio, so that a flight from 20 s to 20 ms is even.
    const a = this.from;
    const b = this.to;
    const begin = performance.now();
    const last = 480;
    const ratio = Math.log(size / (b - a));
    const frame = (now) => {
      const part = Math.min(1, Math.max(0, now - begin) / last);
      const ease = part < 0.5 ? 4 * part ** 3 : 1 - (-2 * part + 2) ** 3 / 2;
      const wide = (b - a) * Math.exp(ratio * ease);
      const share = Math.abs(size - (b - a)) < 1 ? ease : (wide - (b - a)) / (size - (b - a));
      const middle = (a + b) / 2 + ((from + to) / 2 - (a + b) / 2) * share;
      this.from = middle - wide / 2;
      this.to = middle + wide / 2;
      this.flight = part < 1 ? requestAnimationFrame(frame) : 0;
      if (!this.flight) {
        this.from = from;
        this.to = to;
        then?.();
      }
      this.draw();
    };
    this.flight = requestAnimationFrame(frame);
  }

  reveal(at) {
    const size = this.to - this.from;
    if (at < this.from || at > this.to) this.show(at - size / 2, at + size / 2, true);
  }

  /** One event: its process, its moment, its causes. */
  select(i, move = true) {
    showSequence(false);
    this.record = i;
    this.cursor = this.run.t[i];
    if (this.run.p[i] >= 0) this.process = this.run.p[i];
    if (this.run.kindOf(i) === "Drop") this.process = this.run.q[i];
    if (move) this.reveal(this.cursor);
    $("live").textContent = `${sentence(this.run, i)}, at ${moment(this.cursor)}`;
    this.changed();
  }

  choose(process, at = this.cursor) {
    this.process = process;
    this.cursor = at;
    this.record = -1;
    this.changed();
  }

  point(at) {
    this.cursor = at;
    this.record = -1;
    this.changed();
  }

  /** Plays the window, in slow motion: a message is seen on its way. Ends by itself or at the next call. */
  play(seconds = 9) {
    if (this.playing) return this.stop();
    const {from, to} = this;
    const near = this.cursor > from && this.cursor < to - (to - from) / 20 && seconds === 9;
    let before = performance.now();
    let shown = 0;
    this.cursor = near ? this.cursor : from;
    this.record = -1;
    $("play").textContent = "❚❚ stop";
    return new Promise((done) => {
      this.stop = () => {
        cancelAnimationFrame(this.playing);
        this.playing = 0;
        $("play").textContent = "▶ play";
        this.changed();
        done();
      };
      const frame = (now) => {
        this.cursor += ((this.to - this.from) * Math.min(100, now - before)) / (seconds * 1000);
        before = now;
        if (this.cursor >= this.to) {
          this.cursor = this.to;
          return this.stop();
        }
        this.playing = requestAnimationFrame(frame);
        this.overview.draw();
        this.diagram.draw();
        if (now - shown > 150) {
          shown = now;
          this.inspector.draw();
        }
      };
      this.playing = requestAnimationFrame(frame);
    });
  }

  /** The story tells itself, sentence by sentence, until somebody touches the page. */
  async movie() {
    if (this.showing) {
      this.showing = false;
      return this.playing && this.stop();
    }
    const story = this.run.about.story;
    const pause = (ms) => new Promise((done) => setTimeout(done, ms));
    this.showing = true;
    $("movie").textContent = "❚❚ Stop";
    for (let i = this.told ? Math.max(0, this.line) % (story.length - 1 || 1) : 0; i < story.length && this.showing;
         ++i) {
      this.told = true;
      this.tell(i);
      await pause(1100);
      if (this.showing && !reducedMotion.matches) await this.play(4.5);
      if (this.showing && story[i].record !== null) this.select(story[i].record, false);
      if (this.showing) await pause(reducedMotion.matches ? 5000 : 2000);
    }
    this.showing = false;
    $("movie").textContent = "▶ Play timeline";
  }

  /** The next or previous event at the process. */
  step(by) {
    const list = this.run.byProcess[this.process];
    const now = this.record >= 0 ? this.record : this.run.nearest(this.process, this.cursor);
    const i = lowerBound(list, now);
    this.select(list[Math.max(0, Math.min(list.length - 1, i + by))]);
  }

  mark(i) {
    this.line = i;
    document.querySelectorAll("#story li").forEach((li, k) => li.toggleAttribute("data-now", k === i));
    if (i >= 0)
      $("nowtext").textContent =
          withUnits(`${i + 1}. ${this.run.about.story[i].parts.map((p) => p.text ?? p).join("")}`);
  }

  tell(i, byHand = true) {
    const story = this.run.about.story;
    i = Math.max(0, Math.min(story.length - 1, i));
    const line = story[i];
    showSequence(false);
    this.mark(i);
    if (innerWidth > 900) $("story").children[i].scrollIntoView({block: "nearest"});
    else if (byHand)
      document.querySelector(".diagram").scrollIntoView({behavior: reducedMotion.matches ? "auto" : "smooth"});
    if (line.process !== null) this.process = line.process;
    if (line.record !== null) this.select(line.record, false);
    else this.point(line.at);
    this.show(...line.window, true);
  }

  hint(text, e) { showTip(text, e); }

  /** The address names what is seen, so that it can be sent to somebody. */
  remember() {
    const parts = [`p=${this.process}`, `t=${Math.round(this.cursor)}`];
    if (this.number > 0) parts.unshift(`run=${this.number}`);
    if (this.record >= 0) parts.push(`r=${this.record}`);
    if (this.line >= 0) parts.push(`l=${this.line + 1}`);
    if (this.rows.groups.length) parts.push(`f=${this.rows.key}`);
    if (!$("sequence").hidden) parts.push("calls");
    parts.push(`w=${Math.round(this.from)}-${Math.round(this.to)}`);
    clearTimeout(this.later);
    this.later = setTimeout(() => history.replaceState(null, "", `#${parts.join("&")}`), 600);
  }

  recall() {
    const found = new URLSearchParams(location.hash.slice(1));
    const [from, to] = (found.get("w") ?? "").split("-").map(Number);
    if (!(to > from)) return false;
    this.from = from;
    this.to = to;
    this.cursor = Number(found.get("t")) || from;
    this.process = Math.min(this.run.about.processes - 1, Math.abs(Number(found.get("p")) | 0));
    const folds = found.get("f") ?? "";
    if (folds.length === this.rows.groups.length)
      this.rows.groups.forEach((group, i) => (group.isFolded = folds[i] === "1"));
    const r = Number(found.get("r") ?? -1);
    this.record = r >= 0 && r < this.run.size ? r : -1;
    this.mark(Math.min(this.run.about.story.length, Number(found.get("l")) | 0) - 1);
    return true;
  }
}
