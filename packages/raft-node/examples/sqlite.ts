import { openRaftNode } from "@chronik/raft-node";
import { SqliteMachine } from "@chronik/raft-node/sqlite";

const bootstrap = { 1: "127.0.0.1:7001", 2: "127.0.0.1:7002", 3: "127.0.0.1:7003" };

async function start(id: number) {
  const machine = new SqliteMachine(`data/node-${id}.db`);
  const node = await openRaftNode({ id, directory: `data/node-${id}`, bootstrap, machine });
  return { machine, node };
}

// In a real service, each node runs in its own process.
const [one, two, three] = await Promise.all([start(1), start(2), start(3)]);
await one.node.submit("CREATE TABLE IF NOT EXISTS visits (id INTEGER PRIMARY KEY, name TEXT NOT NULL, at INTEGER)");
await two.node.submit({ sql: "INSERT INTO visits (name, at) VALUES (?, ?)", params: ["Ada", Date.now()] });
console.log(await three.node.read(() => three.machine.query("SELECT id, name FROM visits")));

for (const { machine, node } of [one, two, three]) {
  await node.close();
  machine.close();
}
