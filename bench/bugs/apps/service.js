// What the applications for Node.js share.

/** @type {(name: string) => Promise<any>} */
const builtIn = name => import(`node:${name}`);
/** Unlike an import, it searches NODE_PATH. @type {(name: string) => any} */
export const load = (await builtIn("module")).createRequire(import.meta.url);
export const process = load("process");

/** @param {Error} error */
export const log = error => console.error(error.message);

/**
 * Responds with the result as JSON, or with 500.
 * @param {(path: string) => Promise<unknown>} get
 * @param {(value: number) => Promise<unknown>} post
 */
export function serve(get, post) {
  return load("http")
      .createServer(async (/** @type {any} */ request, /** @type {any} */ response) => {
        try {
          const {method, url} = request;
          response.end(JSON.stringify(await (method === "GET" ? get(url) : post(Number(url.split("/").pop())))));
        } catch (error) {
          response.writeHead(500).end(String(error));
        }
      })
      .listen(8000);
}
