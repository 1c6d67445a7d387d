// A pen that writes SVG. It has the part of CanvasRenderingContext2D that the diagram uses.

const STYLES = ["fillStyle", "strokeStyle", "lineWidth", "lineCap", "lineJoin", "globalAlpha", "font", "textAlign"];

const short = (x) => String(Math.round(x * 10) / 10);
/** Replaces what XML does not allow: control characters, halves of a character, U+FFFE and U+FFFF. */
function escaped(text) {
  const allowed = text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, " ").replace(/[\p{Cs}\ufffe\uffff]/gu, "\ufffd");
  return allowed.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
}

/** ` name="value"` for each attribute that differs from what SVG takes without it. */
function attributes(values) {
  const usual = {"stroke-linecap": "butt", "stroke-linejoin": "miter", "stroke-dasharray": "", "text-anchor": "start"};
  return Object.entries({...values})
      .filter(([name, value]) => value !== usual[name] && !(name === "opacity" && value === 1))
      .map(([name, value]) => ` ${name}="${typeof value === "number" ? short(value * 10) / 10 : escaped(value)}"`)
      .join("");
}

export class SvgPen {
  fillStyle = "#000";
  strokeStyle = "#000";
  lineWidth = 1;
  lineCap = "butt";
  lineJoin = "miter";
  globalAlpha = 1;
  font = "10px sans-serif";
  textAlign = "left";
  parts = [];
  path = "";
  dash = [];
  saved = [];
  clips = 0;  // the clips that hold now
  ruler = document.createElement("canvas").getContext("2d");

  /** The picture. Everything outside of its size is cut off. */
  text(width, height) {
    return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${
        height}">\n${this.parts.join("\n")}\n</svg>\n`;
  }

  save() { this.saved.push([STYLES.map((name) => this[name]), this.dash, this.clips]); }
  restore() {
    const [values, dash, clips] = this.saved.pop();
    STYLES.forEach((name, i) => (this[name] = values[i]));
    this.dash = dash;
    for (; this.clips > clips; --this.clips) this.parts.push("</svg>");
  }

  beginPath() { this.path = ""; }
  moveTo(x, y) { this.path += `M${short(x)} ${short(y)}`; }
  lineTo(x, y) { this.path += `L${short(x)} ${short(y)}`; }
  /** Always a whole circle. */
  arc(x, y, r) {
    const half = `${short(r)} ${short(r)} 0 1 0`;
    this.path += `M${short(x - r)} ${short(y)}a${half} ${short(2 * r)} 0a${half} ${short(-2 * r)} 0`;
  }
  rect(x, y, width, height) {
    this.box = [x, y, width, height].map(short);
    this.path += `M${short(x)} ${short(y)}h${short(width)}v${short(height)}h${short(-width)}z`;
  }
  roundRect(x, y, width, height, r) {
    const corner = (dx, dy) => `a${r} ${r} 0 0 1 ${dx} ${dy}`;
    const across = short(width - 2 * r);
    const down = short(height - 2 * r);
    this.path += `M${short(x + r)} ${short(y)}h${across}${corner(r, r)}v${down}${corner(-r, r)}h-${across}${
        corner(-r, -r)}v-${down}${corner(r, -r)}z`;
  }

  /** Clips to the last rectangle. An SVG inside the SVG does that without a name, so pictures can share a page. */
  clip() {
    const [x, y, width, height] = this.box;
    this.parts.push(`<svg x="${x}" y="${y}" width="${width}" height="${height}" viewBox="${this.box.join(" ")}">`);
    ++this.clips;
  }

  setLineDash(dash) { this.dash = dash; }
  strokeStyles() {
    return {
      fill: "none",
      stroke: this.strokeStyle,
      "stroke-width": this.lineWidth,
      "stroke-linecap": this.lineCap,
      "stroke-linejoin": this.lineJoin,
      "stroke-dasharray": this.dash.join(" "),
      opacity: this.globalAlpha
    };
  }
  addPath(path, styles) {
    if (path) this.parts.push(`<path d="${path}"${attributes(styles)}/>`);
  }
  fill() { this.addPath(this.path, {fill: this.fillStyle, opacity: this.globalAlpha}); }
  stroke() { this.addPath(this.path, this.strokeStyles()); }
  fillRect(x, y, width, height) {
    this.addPath(
        `M${short(x)} ${short(y)}h${short(width)}v${short(height)}h${short(-width)}z`,
        {fill: this.fillStyle, opacity: this.globalAlpha});
  }
  strokeRect(x, y, width, height) {
    this.addPath(`M${short(x)} ${short(y)}h${short(width)}v${short(height)}h${short(-width)}z`, this.strokeStyles());
  }

  measureText(text) {
    this.ruler.font = this.font;
    return this.ruler.measureText(text);
  }
  addText(text, x, y, styles) {
    const [, weight, size, family] = /^(\d+) ([\d.]+)px (.*)$/.exec(this.font);
    const place = {x, y, "font-size": size, "font-weight": weight, "font-family": family};
    const anchor = {left: "start", center: "middle", right: "end"}[this.textAlign];
    this.parts.push(`<text${attributes({...place, "text-anchor": anchor, ...styles})}>${escaped(text)}</text>`);
  }
  fillText(text, x, y) { this.addText(text, x, y, {fill: this.fillStyle, opacity: this.globalAlpha}); }
  strokeText(text, x, y) { this.addText(text, x, y, this.strokeStyles()); }
}
