// Elements of the page.

export const $ = (id) => document.getElementById(id);

/** An element. Text is always set as text, whatever it holds. */
export function make(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (value !== false && value !== null && value !== undefined)
      element.setAttribute(name, value === true ? "" : value);
  }
  element.append(...children.filter((c) => c !== null && c !== undefined && c !== ""));
  return element;
}

/** Shows a text beside the pointer, or nothing if there is no text. */
export function showTip(text, e) {
  const tip = $("tip");
  tip.hidden = !text;
  if (!text) return;
  tip.textContent = text;
  const wide = Math.min(320, tip.offsetWidth);
  const isLow = e.clientY + 18 + tip.offsetHeight > innerHeight;
  tip.style.left = `${Math.min(innerWidth - wide - 8, Math.max(8, e.clientX + 14))}px`;
  tip.style.top = `${isLow ? e.clientY - tip.offsetHeight - 10 : e.clientY + 18}px`;
}
