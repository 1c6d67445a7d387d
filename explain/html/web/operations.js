// The operations of clients on a timeline, in the order that explains their answers.
import {$, make} from "./make.js";
import {moment} from "./words.js";

const ROWS = 16;

/** One row for each operation. The columns are events and not times, so that short operations can be seen too. */
function operationRows(view, operations) {
  const events = [...new Set(operations.flatMap((o) => [o.begin, o.end, o.point]))].filter((e) => e !== null);
  events.sort((a, b) => a - b);
  const x = (event, offset = 0) => event === null ? 100 : (100 * (events.indexOf(event) + offset)) / events.length;
  return operations.map((o) => {
    const onclick = () => {
      $("history").close();
      if (o.name) return view.select(o.record);
      view.choose(Math.min(o.client, view.run.about.processes - 1), o.at);
      view.reveal(o.at);
    };
    const bar = make("i", {style: `left: ${x(o.begin)}%; right: ${100 - x(o.end)}%`});
    const point = o.point === null ? null : make("b", {style: `left: ${x(o.point, 0.5)}%`});
    const who = o.name ? [o.name, o.server].filter(Boolean).join(" → ") : `client ${o.client}`;
    const cells = [moment(o.at), who, o.text].map((text) => make("span", {title: text}, text));
    const row = make("button", {onclick}, ...cells, make("span", {class: "bar"}, bar, point));
    return make("li", {class: o.blocked ? "blocked" : o.contradicted ? "contradicted" : null}, row);
  });
}

/** Opens the timeline at the cursor, or at the operation that has no place in any order. */
export function showOperations(view) {
  const {history} = view.run.about;
  if (!history) return;
  const {operations, text} = history;
  $("historyrows").className = view.run.names.length ? "machines" : "";
  const show = (wanted) => {
    const first = Math.max(0, Math.min(operations.length - ROWS, wanted));
    const some = operations.slice(first, first + ROWS);
    $("historyrows").replaceChildren(...operationRows(view, some));
    $("historydot").hidden = some.every((o) => o.point === null);
    $("historypart").textContent =
        `${first + 1} to ${first + some.length} of ${operations.length.toLocaleString("en")}`;
    $("historyearlier").onclick = () => show(first - ROWS);
    $("historylater").onclick = () => show(first + ROWS);
  };
  const blocked = operations.findIndex((o) => o.blocked);
  show(blocked >= 0 ? blocked - ROWS + 3 : operations.findLastIndex((o) => o.at <= view.cursor) - ROWS / 2);
  $("historytext").textContent = text;
  $("historyclose").onclick = () => $("history").close();
  $("history").showModal();
}
