import { expect, test } from "vitest";
import { Lab } from "./lab.ts";

/** Node 1 leads in a term that node 3 cannot store, so that node 3 sends nothing. */
function stalled(): Lab {
  const lab = new Lab({ nodes: [1, 2, 3] });
  lab.elect(2);
  lab.hold(3);
  lab.node(2).transferLeadership(1);
  lab.settle();
  for (const command of ["a", "b"]) {
    lab.propose(1, command);
    lab.run(1, 2);
  }
  return lab;
}

function report(lab: Lab): void {
  lab.node(1).reportStalled(3, lab.status(3).commit);
  lab.settle();
}

test.each([false, true])(
  "a stalled follower applies committed entries once it is reported; by snapshot: %s",
  (compacts) => {
    const lab = stalled();
    if (compacts) lab.snapshot(1);
    expect(lab.applied(3)).toEqual([]);
    report(lab);
    expect(lab.applied(3)).toEqual(["a", "b"]);
    lab.propose(1, "c");
    lab.settle();
    report(lab);
    expect(lab.applied(3)).toEqual(["a", "b", "c"]);
  },
);

test("a report commits nothing", () => {
  const lab = stalled();
  lab.cutOff(2);
  lab.propose(1, "c");
  report(lab);
  lab.node(1).reportStalled(3, lab.status(3).lastIndex);
  lab.settle();
  expect(lab.applied(1)).toEqual(["a", "b"]);
  lab.flush(3);
  lab.run(1, 2);
  expect(lab.applied(1)).toEqual(["a", "b", "c"]);
});
