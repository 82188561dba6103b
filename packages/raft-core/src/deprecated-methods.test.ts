import { expect, test } from "vitest";
import { MemoryLog, MessageLoop, RawNode } from "./index.ts";

test("setFounders is an alias of setInitialVoters", () => {
  const options = { id: 1, voters: [], random: { below: () => 0 } };
  const loop = new MessageLoop({
    node: options,
    log: new MemoryLog(),
    network: { send: () => {} },
    stateMachine: { apply: () => {} },
  });
  loop.start();
  for (const node of [new RawNode({ ...options, log: new MemoryLog() }), loop]) {
    expect(node.setFounders([1, 2])).toBe(true);
    expect(node.status().configuration.voters).toEqual([1, 2]);
  }
});
