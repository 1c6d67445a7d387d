// For charts_in_browser: uses the page of a run as a reader does, and notes what the pictures then show.
while (!window.faultline) await new Promise((done) => setTimeout(done, 20));
const view = window.faultline;
const {overview, diagram} = view;

/** The texts and the boxes that a picture draws. */
function drawnBy(picture) {
  const pens = CanvasRenderingContext2D.prototype;
  const {fillText, fillRect} = pens;
  const drawn = {texts: [], boxes: []};
  pens.fillText = (text, x, y) => drawn.texts.push({text, x, y});
  pens.fillRect = (x, y, width, height) => drawn.boxes.push({x, y, width, height});
  overview.drawn = "";
  picture.draw();
  Object.assign(pens, {fillText, fillRect});
  return drawn;
}

const textsOf = (picture) => drawnBy(picture).texts.map(({text}) => text);

function at(picture, x, y) {
  const {left, top} = picture.canvas.getBoundingClientRect();
  return {clientX: left + x, clientY: top + y, pointerId: 1, bubbles: true, cancelable: true};
}

function drag(picture, x, y, toX) {
  for (const [type, place] of [["pointerdown", x], ["pointermove", toX], ["pointerup", toX]])
    picture.canvas.dispatchEvent(new PointerEvent(type, at(picture, place, y)));
  view.draw();
}

/** Clicks the text of a picture that has this part. */
function click(picture, part) {
  const {x, y} = drawnBy(picture).texts.find(({text}) => text.includes(part));
  drag(picture, x - 3, y - 4, x - 3);
}

function press(key) {
  document.body.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true}));
  view.draw();
}

/** The windows, in milliseconds, after each way to move and to zoom. Each begins at 400 to 800 ms. */
function windows() {
  const {left, width} = diagram.s;
  const [middle, quarter] = [left + width / 2, left + width / 4];
  const wheel = (turn) => diagram.canvas.dispatchEvent(new WheelEvent("wheel", {...at(diagram, quarter, 60), ...turn}));
  const dragWhole = (from, to) =>
      drag(overview, overview.x(from * 1e6, overview.s), overview.s.bottom - 5, overview.x(to * 1e6, overview.s));
  const ways = {
    drag: () => drag(diagram, middle, 60, quarter),
    wheel: () => wheel({deltaY: -50}),
    sideways: () => wheel({deltaX: width / 2}),
    key: () => press("+"),
    button: () => document.getElementById("wider").click(),
    span: () => dragWhole(900, 1000),
    frame: () => dragWhole(600, 700)
  };
  return Object.fromEntries(Object.entries(ways).map(([name, act]) => {
    view.show(400e6, 800e6);
    view.draw();
    act();
    return [name, [view.from / 1e6, view.to / 1e6]];
  }));
}

/** The texts of the diagram after each way to fold, one after the other. */
function folds() {
  const menu = () => [...document.querySelectorAll("#folds button")].find((b) => /east|50/.test(b.textContent));
  const ways = {
    name: () => click(diagram, "▸"),
    bracket: () => {
      const {x, y} = drawnBy(diagram).texts.findLast(({text}) => text === "▾");
      drag(diagram, x, y - 4, x);
    },
    menu: () => menu().click(),
    key: () => press("f"),
    all: () => press("F")
  };
  return Object.fromEntries(Object.entries(ways).map(([name, act]) => {
    act();
    return [name, {diagram: textsOf(diagram), overview: textsOf(overview)}];
  }));
}

view.draw();
const seen = {
  figures: document.getElementById("figures").textContent,
  overview: drawnBy(overview)
};
seen.bands = view.run.about.bands.map(({label, from, to}) => [label, from / 1e6, to / 1e6]);
seen.operations = overview.operations;
seen.rates = {
  ...overview.answerRates(),
  perSecond: [...overview.answerRates().perSecond]
};
view.choose(0);
view.show(0, view.run.about.end);
seen.diagram = textsOf(diagram);
seen.legend = Object.fromEntries([...diagram.legend.values()].map(({text, colour}) => [text, colour]));
seen.windows = windows();
seen.folds = folds();
document.body.dataset.seen = JSON.stringify(seen);
