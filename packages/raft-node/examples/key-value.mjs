// A replicated key-value store. Node 1 serves HTTP on port 8001 and Raft on port 7001, and so on.
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { openRaftNode } from "@chronik/raft-node";

const id = Number(process.argv[2]);
const port = (name, base, node) => Number(process.env[`${name}_${node}`] ?? base + node);
const address = (node) => `127.0.0.1:${port("RAFT_PORT", 7000, node)}`;

const store = new Map();
const machine = {
  apply: ({ key, value }) => store.set(key, value).size,
  snapshot() {
    const entries = [...store]; // Capture the state now. It is written in the background.
    return () => entries;
  },
  async restore(entries) {
    store.clear();
    for await (const [key, value] of entries) store.set(key, value);
  },
};

const bootstrap = { 1: address(1), 2: address(2), 3: address(3) };
const node = await openRaftNode({ id, directory: `data/node-${id}`, address: address(id), bootstrap, machine });
node.on("leader", ({ leader }) => leader && console.log(`node ${leader} leads`));

const routes = {
  "PUT keys": (key, value) => node.submit({ key, value }),
  "GET keys": (key) => node.read(() => store.get(key)),
  "PUT nodes": (other) => node.add(other, address(Number(other))),
  "POST nodes": (other) => node.replace(other),
  "DELETE nodes": (other) => node.remove(other),
  "GET status": () => node.status(),
};
const server = createServer(async (request, response) => {
  try {
    const [, resource, name] = request.url.split("/");
    const route = routes[`${request.method} ${resource}`];
    if (route === undefined) response.writeHead(404).end();
    else response.end(`${JSON.stringify((await route(name, await text(request))) ?? null)}\n`);
  } catch (error) {
    response.writeHead(503).end(`${error.message}\n`);
  }
});
server.listen(port("HTTP_PORT", 8000, id), "127.0.0.1");
node.on("close", () => server.close());
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => node.close());
