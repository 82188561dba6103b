import { openRaftNode } from "@chronik/raft-node";

const bootstrap = { 1: "127.0.0.1:7001", 2: "127.0.0.1:7002", 3: "127.0.0.1:7003" };

function startCounter(id: number) {
  let count = 0;
  const machine = {
    apply: (amount: number) => (count += amount),
    snapshot: () => [count],
    async restore(records: AsyncIterable<number>) {
      for await (const record of records) count = record;
    },
  };
  return openRaftNode({ id, directory: `data/node-${id}`, bootstrap, machine });
}

// In a real service, each node runs in its own process.
const [one, two, three] = await Promise.all([startCounter(1), startCounter(2), startCounter(3)]);
console.log(await one.submit(40));
await one.close(); // The other two are a majority.
console.log(await two.submit(2));
await Promise.all([two.close(), three.close()]);
