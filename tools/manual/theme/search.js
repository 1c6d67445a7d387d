// The search page of the manual. The generated search/index.js calls startSearch() with the text of all pages.

/** @typedef {{location: string, title: string, text: string}} Section */

const MAX_RESULTS = 30;
const EXCERPT_LENGTH = 240;
const TITLE_BOOST = 10;

/**
 * @param {Section} section
 * @param {string} pageTitle
 * @param {string} term The excerpt begins shortly before this word.
 */
function renderResult(section, pageTitle, term) {
  const article = document.createElement("article");
  const link = article.appendChild(document.createElement("h3")).appendChild(document.createElement("a"));
  link.href = section.location;
  link.textContent = section.title === pageTitle ? pageTitle : `${pageTitle}: ${section.title}`;
  const start = section.text.lastIndexOf(" ", section.text.toLowerCase().indexOf(term) - EXCERPT_LENGTH / 4) + 1;
  article.appendChild(document.createElement("p")).textContent = section.text.slice(start, start + EXCERPT_LENGTH);
  return article;
}

/**
 * @param {any} lunr
 * @param {Section[]} sections Each page, and each of its sections with an anchor in its location.
 */
function startSearch(lunr, sections) {
  const byLocation = new Map(sections.map((section) => [section.location, section]));
  lunr.tokenizer.separator = /\W+/;
  const index = lunr((/** @type {any} */ builder) => {
    builder.pipeline.remove(lunr.stopWordFilter);  // "for" and "every" are scenario keys
    builder.ref("location");
    builder.field("title", {boost: TITLE_BOOST});
    builder.field("text");
    sections.filter((section) => section.location.includes("#")).forEach((section) => builder.add(section));
  });
  const input = /** @type {HTMLInputElement} */ (document.getElementById("mkdocs-search-query"));
  const search = () => {
    const words = input.value.toLowerCase().match(/\w+/g) ?? [];
    /** @type {{ref: string}[]} */
    const matches = words.length > 0 ? index.search(words.map((word) => `+${word}`).join(" ")) : [];
    const results =
        matches.slice(0, MAX_RESULTS)
            .map(({ref}) => renderResult(byLocation.get(ref), byLocation.get(ref.split("#")[0]).title, words[0]));
    document.getElementById("mkdocs-search-results").replaceChildren(...results.length > 0 ? results : ["No results"]);
  };
  input.value = new URLSearchParams(location.search).get("q") ?? "";
  input.addEventListener("input", search);
  search();
}

Object.assign(window, {startSearch});
