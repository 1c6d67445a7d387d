#!/usr/bin/python3
import asyncio
import json
import random
import sys


async def be_node():
    lines = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    values, me = set(), {}

    def send(to, **body):
        print(json.dumps({"src": me["node_id"], "dest": to, "body": body}), flush=True)

    async def gossip():
        while True:
            await asyncio.sleep(0.2)
            for other in me["node_ids"]:
                send(other, type="gossip", messages=list(values))

    async for line in lines:
        message = json.loads(line)
        body = message["body"]
        if body["type"] == "init":
            me.update(body, task=asyncio.create_task(gossip()))
        values.update(body.get("messages", []), [body["message"]] if "message" in body else [])
        if body["type"] != "gossip":
            read = {"messages": list(values)} if body["type"] == "read" else {}
            send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **read)


async def be_peer(names):
    async def answer(reader, writer):
        try:
            writer.write(await reader.readline())
        except OSError:
            pass
        writer.close()

    async def ask(name):
        question = f"{random.random()}\n".encode()
        reader, writer = await asyncio.open_connection(name, 7000)
        writer.write(question)
        if await reader.readline() == question:
            print("heard", name, flush=True)
        writer.close()

    await asyncio.start_server(answer, "0.0.0.0", 7000)
    while True:
        await asyncio.sleep(0.2)
        await asyncio.gather(*(asyncio.wait_for(ask(name), 0.5) for name in names), return_exceptions=True)


asyncio.run(be_peer(sys.argv[1].split(",")) if sys.argv[1:] else be_node())
