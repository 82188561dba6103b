import assert from "node:assert/strict";
import { startCluster, startNode } from "@chronik/server";

const VALUES = ["one", "two", "three"];

/** Produces records with a client and consumes them in a group, against both a single node and a cluster. */
export async function tryClient({ send, receive }) {
  for (const start of [startNode, startCluster]) {
    const kafka = await start({ memory: true, topics: ["greetings"] });
    try {
      await send(kafka, "greetings", VALUES);
      assert.deepEqual(await receive(kafka, "greetings", VALUES.length), VALUES);
    } finally {
      await kafka.close();
    }
  }
}
