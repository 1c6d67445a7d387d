// socketio.js api|display: the API pushes each job over a WebSocket to a display, which confirms it.
import {load, process, serve} from "./service.js";

if (process.argv[2] === "api") {
  /** @type {Record<string, number[]>} */
  const lists = {"/jobs": [], "/done": []};
  const io = load("socket.io")(serve(async path => lists[path], async n => {
    lists["/jobs"].push(n);
    io.emit("job", n);
  }));
  io.on(
      "connection",
      (/** @type {any} */ socket) => socket.on("done", (/** @type {number} */ n) => lists["/done"].push(n)));
} else {
  const socket = load("socket.io-client")("http://api:8000", {transports: ["websocket"]});
  socket.on("connect", () => console.log("connected")).on("job", (/** @type {number} */ n) => socket.emit("done", n));
}
