import { expect, it } from "vitest";
import { NO_NODE } from "../../metadata/raft-id.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { ProposalGatherer } from "./proposal-gatherer.ts";

function setup() {
  const time = new VirtualTime();
  const sizes: number[][] = [];
  const state = { leader: 1 };
  const gatherer = new ProposalGatherer(time);
  gatherer.connect({
    basicStatus: () => state,
    propose: (data) => {
      sizes.push(data.map(({ length }) => length));
      return { ok: true, where: "leader", leader: 1 };
    },
  });
  return { time, sizes, state, gatherer };
}

it("batches the proposals of one event loop turn, in order", () => {
  const { time, sizes, gatherer } = setup();
  for (const size of [1, 2, 3]) expect(gatherer.propose(new Uint8Array(size))).toEqual({ ok: true });
  expect(sizes).toEqual([]);
  time.endTurn();
  gatherer.propose(new Uint8Array(4));
  time.endTurn();
  time.endTurn();
  expect(sizes).toEqual([[1, 2, 3], [4]]);
});

it("limits a batch to one megabyte plus one proposal", () => {
  const { time, sizes, gatherer } = setup();
  for (let count = 0; count < 5; count++) gatherer.propose(new Uint8Array(400_000));
  expect(sizes).toEqual([[400_000, 400_000, 400_000]]);
  time.endTurn();
  expect(sizes[1]).toEqual([400_000, 400_000]);
});

it("rejects immediately without a leader, so that the proposer retries soon", () => {
  const { time, sizes, state, gatherer } = setup();
  state.leader = NO_NODE;
  expect(gatherer.propose(new Uint8Array(1))).toEqual({ ok: false, reason: "noLeader" });
  time.endTurn();
  expect(sizes).toEqual([]);
});
