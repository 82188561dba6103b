import { expect, it } from "vitest";
import { Lab } from "../test/lab.ts";

const STARTS: Record<string, (lab: Lab) => unknown> = {
  nothing: () => {},
  "a forwarded read": (lab) => lab.node(2).readIndex(1),
  "a transfer": (lab) => lab.node(1).transferLeadership(3),
};

it.each(Object.entries(STARTS))("a quiet tick has no effect on nodes that hear nothing after %s", (_, start) => {
  const lab = new Lab({ nodes: [1, 2, 3] });
  lab.elect(1);
  lab.settle();
  start(lab);
  let quiet = 0;
  for (const id of [1, 2, 3]) {
    const node = lab.node(id);
    for (let tick = 0; tick < 50; tick++) {
      lab.process(id);
      const before = { count: node.quietTicks(), transferee: node.status().transferee };
      node.tick();
      if (before.count === 0) continue;
      quiet++;
      expect(node.hasReady()).toBe(false);
      expect({ count: node.quietTicks() + 1, transferee: node.status().transferee }).toEqual(before);
    }
  }
  expect(quiet).toBeGreaterThan(0);
});
