// The text of a scenario, to change it and run it again. What is wrong with it is shown at its line.
import {make} from "./make.js";
import {saveFile} from "./picture.js";
import {plural} from "./words.js";

export class Editor {
  /** `run` gets {file, text, seed}, and returns a promise of what the server says. */
  constructor({file, text, seed = ""}, run) {
    this.file = file;
    this.run = run;
    this.seed = make("input", {inputmode: "numeric", placeholder: "from file", value: seed, size: 8});
    this.text = make("textarea", {spellcheck: "false", "aria-label": `The scenario ${file}`, wrap: "off"});
    this.text.value = text ?? "";
    this.lines = make("div", {class: "lines", "aria-hidden": "true"});
    this.marks = make("div", {class: "marks"});
    this.said = make("ul", {class: "said", role: "alert"});
    this.start = make("button", {class: "start", title: "Run it (Ctrl+Enter)", onclick: () => this.send()}, "▶ Run");
    const name = file.split("/").at(-1);
    const save = () => saveFile(new Blob([this.text.value], {type: "application/json"}), name);
    const head = make(
        "div", {class: "caption"}, make("h2", {}, file), make("span", {class: "space"}),
        make("button", {class: "word", onclick: save, title: "Save this text as a file"}, "save"),
        make("button", {class: "word", onclick: () => this.toggle()}, "close"));
    const next = make("button", {class: "word", onclick: () => this.sendNextSeed()}, "▶ next seed");
    const orders = make("div", {class: "orders"}, this.start, make("label", {}, "seed ", this.seed), next);
    this.code = make("div", {class: "code"}, this.lines, make("div", {class: "paper"}, this.text, this.marks));
    this.box =
        make("section", {class: "editor", "aria-label": "Edit the scenario"}, head, orders, this.said, this.code);
    this.text.addEventListener("input", () => this.resize());
    this.box.addEventListener("keydown", (e) => {
      e.stopPropagation();  // the keys of the page are letters
      if (e.key === "Escape") this.toggle();
      if (e.key === "Enter" && (e.ctrlKey || e.metaKey || e.target === this.seed)) this.send();
    });
    this.resize();
  }

  toggle() {
    if (this.box.isConnected) return this.box.remove();
    document.body.append(this.box);
    this.text.focus({preventScroll: true});
    this.text.setSelectionRange(0, 0);
  }

  /** The text is as high as its lines, so that the numbers and the marks scroll with it. */
  resize() {
    const lines = this.text.value.split("\n");
    this.lines.textContent = lines.map((_, i) => i + 1).join("\n");
    this.text.rows = lines.length;
    this.text.cols = Math.max(60, ...lines.map((line) => line.length + 2));
    this.marks.replaceChildren();
  }

  sendNextSeed() {
    this.seed.value = String((Number(this.seed.value) || 1) % Number.MAX_SAFE_INTEGER + 1);
    return this.send();
  }

  async send() {
    this.start.disabled = true;
    this.start.textContent = "Running…";
    this.said.replaceChildren();
    const said = await this.run({file: this.file, text: this.text.value, seed: this.seed.value.trim()});
    if (said.run) return;  // its page opens
    this.start.disabled = false;
    this.start.textContent = "▶ Run";
    this.show(said);
  }

  /** Shows why there was no run: {error}, or {problems} with their lines. */
  show({error, problems = []}) {
    if (!this.box.isConnected) this.toggle();
    this.marks.replaceChildren(...problems.filter(({line}) => line > 0).map(({line, message}) => {
      const mark = make("div", {class: "mark"}, make("span", {}, message));
      mark.style.setProperty("--line", line - 1);
      mark.style.setProperty("--length", this.text.value.split("\n")[line - 1]?.length ?? 0);
      return mark;
    }));
    const lines = problems.map(({line, column, message}) => {
      const go = () => this.goTo(line, column);
      return make("li", {}, make("button", {onclick: go}, make("b", {}, line > 0 ? `Line ${line}: ` : ""), message));
    });
    if (problems.length > 1) lines.unshift(make("li", {}, `${plural(problems.length, "error")} in this scenario:`));
    if (error) lines.push(make("li", {}, error));
    this.said.replaceChildren(...lines);
    if (problems.length) this.goTo(problems[0].line, problems[0].column);
  }

  goTo(line, column) {
    const before = this.text.value.split("\n").slice(0, line - 1);
    const at = before.reduce((sum, text) => sum + text.length + 1, 0) + Math.max(0, column - 1);
    this.text.focus({preventScroll: true});
    this.text.setSelectionRange(at, at);
    this.code.scrollTop = (line - 8) * this.text.offsetHeight / this.text.rows;
    this.code.scrollLeft = 0;
  }
}
