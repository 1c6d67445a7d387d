#!/usr/bin/env node
/* global require, process */
const net = require("net");
const readline = require("readline");

function beNode() {
  const values = new Set();
  let me;
  const send = (dest, body) => console.log(JSON.stringify({src: me, dest, body}));
  readline.createInterface({input: process.stdin}).on("line", line => {
    const {src, body} = JSON.parse(line);
    if (body.type === "init") {
      me = body.node_id;
      setInterval(() => body.node_ids.forEach(other => send(other, {type: "gossip", messages: [...values]})), 200);
    }
    for (const value of body.type === "broadcast" ? [body.message] : body.messages || []) values.add(value);
    const messages = body.type === "read" ? [...values] : undefined;
    if (body.type !== "gossip") send(src, {type: body.type + "_ok", in_reply_to: body.msg_id, messages});
  });
}

function ask(name) {
  const question = `${Math.random()}\n`;
  const socket = net.connect(7000, name, () => socket.write(question));
  socket.setTimeout(500, () => socket.destroy()).on("error", () => {}).on("data", answer => {
    if (answer.toString() === question) console.log("heard", name);
    socket.destroy();
  });
}

if (process.argv.length === 2) {
  beNode();
} else {
  net.createServer(socket => socket.on("error", () => {}).pipe(socket)).listen(7000);
  setInterval(() => process.argv[2].split(",").forEach(ask), 200);
}
