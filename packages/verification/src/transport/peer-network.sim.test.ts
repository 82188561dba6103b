/** @module-tag long */

import { oneWay, split } from "@chronik/simulator/internal";
import { runs } from "@chronik/testkit/test-size";
import type { TransportErrorCode } from "@chronik/transport-tcp";
import { describe, expect, test } from "vitest";
import { deterministically } from "../scenario/determinism-guard.ts";
import { hostOf, PeerRig } from "./testing/peer-rig.ts";

const [ONE, TWO] = [hostOf(1), hostOf(2)];
const SEEDS = [1, 2];

interface Fault {
  readonly name: string;
  /** Applies the fault to the two nodes. The fault is over when this returns. */
  readonly happens: (rig: PeerRig, seed: number) => void;
  /** Error codes with which a connection must go down in at least one run. If empty, all connections must stay up. */
  readonly downWith: readonly TransportErrorCode[];
  /** Maximum time to reconnect after the fault. */
  readonly recoversWithinMs: number;
}

const FAULTS: readonly Fault[] = [
  {
    name: "a partition that is shorter than the ping timeout",
    happens: (rig) => during(rig, 1000, rig.network.block(split([ONE], [TWO]))),
    downWith: [],
    recoversWithinMs: 1500,
  },
  {
    name: "a partition that is longer than the ping timeout",
    happens: (rig) => during(rig, 10_000, rig.network.block(split([ONE], [TWO]))),
    downWith: ["silent"],
    recoversWithinMs: 5000,
  },
  {
    name: "a one-way partition",
    happens: (rig) => during(rig, 10_000, rig.network.block(oneWay([ONE], [TWO]))),
    downWith: ["silent"],
    recoversWithinMs: 5000,
  },
  {
    name: "a reset, seen by both at different times",
    happens: (rig) => void rig.network.reset(ONE, TWO, { skewMsMax: 50 }),
    downWith: ["connectionLost"],
    recoversWithinMs: 1000,
  },
  {
    name: "a reset that only one side sees",
    happens: (rig, seed) => void rig.network.reset(ONE, TWO, { sides: seed % 2 === 0 ? "dialler" : "acceptor" }),
    downWith: ["connectionLost"],
    recoversWithinMs: 1000,
  },
  {
    name: "silently severed connections",
    happens: (rig) => void rig.network.sever(ONE, TWO),
    downWith: ["silent"],
    recoversWithinMs: 5000,
  },
  {
    name: "a process that is killed and restarted",
    happens: (rig) => {
      rig.end(2, "killed");
      rig.talk(3000);
      rig.start(2);
    },
    downWith: ["connectionLost"],
    recoversWithinMs: 2000,
  },
  {
    name: "a power cut",
    happens: (rig) => {
      rig.end(2, "powerCut");
      rig.talk(10_000);
      rig.start(2);
    },
    downWith: ["silent"],
    recoversWithinMs: 2000,
  },
  {
    name: "a power cut that ends before it is detected",
    happens: (rig) => {
      rig.end(2, "powerCut");
      rig.talk(100);
      rig.start(2);
    },
    downWith: ["connectionLost"],
    recoversWithinMs: 500,
  },
  {
    name: "a power cut that ends shortly before the ping timeout",
    happens: (rig) => {
      rig.end(2, "powerCut");
      rig.talk(1800);
      rig.start(2);
    },
    // The restarted process is rejected until the half-open connections have timed out.
    downWith: ["silent"],
    recoversWithinMs: 1000,
  },
  {
    name: "a suspended process",
    happens: (rig) => {
      rig.peer(2).process.pause();
      rig.talk(20_000);
      rig.peer(2).process.resume();
    },
    downWith: ["silent"],
    recoversWithinMs: 3000,
  },
  {
    name: "a link that refuses connections after a reset",
    happens: (rig) => {
      rig.network.reset(ONE, TWO);
      during(rig, 5000, rig.network.impose(split([ONE], [TWO]), { dialling: "refused" }));
    },
    downWith: ["connectionLost"],
    recoversWithinMs: 2000,
  },
  {
    name: "a link that drops connection attempts after a reset",
    happens: (rig) => {
      rig.network.reset(ONE, TWO);
      during(rig, 10_000, rig.network.impose(split([ONE], [TWO]), { dialling: "ignored" }));
    },
    downWith: ["connectionLost"],
    recoversWithinMs: 4000,
  },
  {
    name: "a slow link",
    happens: (rig) => during(rig, 10_000, rig.network.impose(split([ONE], [TWO]), { latencyMs: 300, bytesPerMs: 50 })),
    downWith: [],
    recoversWithinMs: 10_000,
  },
  {
    name: "losses",
    happens: (rig) => during(rig, 5000, rig.network.impose(split([ONE], [TWO]), { lossProbability: 0.05 })),
    downWith: [],
    recoversWithinMs: 3000,
  },
];

function during(rig: PeerRig, durationMs: number, over: () => void): void {
  rig.talk(durationMs);
  over();
}

interface Run {
  readonly violations: readonly string[];
  readonly downCodes: readonly (TransportErrorCode | undefined)[];
  readonly recoveryMs: number;
}

/** The two nodes connect, exchange messages, suffer the fault, reconnect and exchange messages again. */
function run(fault: Fault, seed: number): Run {
  return deterministically(() => {
    const rig = new PeerRig(seed);
    rig.untilConnected(1000);
    rig.talk(100);
    fault.happens(rig, seed);
    const recoveryMs = rig.untilConnected(60_000);
    rig.talk(3000);
    const events = [1, 2].flatMap((node) => rig.peer(node).events);
    const downCodes = events.filter(({ state }) => state === "down").map(({ error }) => error?.code);
    return { violations: rig.violations, downCodes, recoveryMs };
  });
}

describe.each(FAULTS)("two nodes and $name", (fault) => {
  test("reconnect, and no message is reordered or corrupted", () => {
    const seen = new Set<TransportErrorCode | undefined>();
    for (const seed of SEEDS) {
      const { violations, downCodes, recoveryMs } = run(fault, seed);
      expect(violations, `seed ${seed}`).toEqual([]);
      expect(recoveryMs, `seed ${seed}`).toBeLessThanOrEqual(fault.recoversWithinMs);
      for (const code of downCodes) seen.add(code);
    }
    if (fault.downWith.length === 0) expect([...seen]).toEqual([]);
    for (const code of fault.downWith) expect([...seen]).toContain(code);
  });
});

test("two nodes behave identically for the same seed", () => {
  for (const fault of FAULTS.slice(-runs(FAULTS.length))) expect(run(fault, 9)).toEqual(run(fault, 9));
});

test("messages can still arrive after a reset has been reported to their sender", () => {
  let arrivedLate = 0;
  for (const seed of SEEDS) {
    const rig = new PeerRig(seed);
    rig.untilConnected(1000);
    rig.talk(50);
    const [one, two] = [rig.peer(1), rig.peer(2)];
    // The client side sees the reset immediately. The acceptor still reads the in-flight bytes.
    for (let count = 0; count < 20; count++) one.speakTo(2);
    rig.runTurn();
    rig.network.reset(ONE, TWO, { sides: "dialler" });
    rig.queue.runUntil(() => one.events.some(({ state }) => state === "down"), 1000);
    const before = two.received;
    rig.queue.runFor(10);
    if (two.received > before) arrivedLate += 1;
    expect(rig.violations).toEqual([]);
  }
  expect(arrivedLate).toBeGreaterThan(0);
});

test("two of three nodes continue while the third is isolated, and reconnect to it afterwards", () => {
  const rig = new PeerRig(1, { nodes: 3 });
  rig.untilConnected(1000);
  const open = rig.network.block(split([hostOf(3)], [ONE, TWO]));
  rig.talk(10_000);
  expect([rig.peer(1).canReach(2), rig.peer(1).canReach(3), rig.peer(3).canReach(1)]).toEqual([true, false, false]);
  open();
  rig.untilConnected(5000);
  expect(rig.violations).toEqual([]);
});

test("closing takes effect immediately in a simulation", () => {
  const rig = new PeerRig(1);
  rig.untilConnected(1000);
  const { network, process } = rig.peer(2);
  void network.close();
  rig.queue.runFor(1000);
  expect(process.sockets.openCount).toBe(0);
  expect(rig.peer(1).canReach(2)).toBe(false);
  const { error } = rig.peer(1).network.status()[0]!;
  expect(error!.message).toBe("cannot reach node 2 at node-2:9192 (ECONNREFUSED)");
});
