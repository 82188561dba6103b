import { expect, it } from "vitest";
import type { CommandResult, IsrRequest, MetadataCommand } from "../../../metadata/command.ts";
import { TestCluster } from "../../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../../metadata/testing/virtual-time.ts";
import { IsrProposals } from "./isr-proposals.ts";

const DONE: CommandResult = { error: 0, message: null };

function setup() {
  const timers = new VirtualTime();
  const cluster = new TestCluster().register(1, 2);
  const proposed: { command: MetadataCommand; done: (result: CommandResult) => void }[] = [];
  const proposals = new IsrProposals({
    self: 1,
    timers,
    image: () => cluster.image,
    propose: (command, done) => proposed.push({ command, done }),
  });
  const results: CommandResult[] = [];
  /** Requests an ISR of nodes 1 and 2, and returns the expected log entry. */
  const request = (partition: number): IsrRequest => {
    const epochs = { leaderEpoch: 3, partitionEpoch: 4 };
    const key = { topicId: "a", partition };
    proposals.propose({ key, ...epochs, isr: [1, 2] }, (result) => {
      results[partition] = result;
    });
    const isr = [1, 2].map((nodeId) => ({ nodeId, nodeEpoch: cluster.node(nodeId)!.nodeEpoch }));
    return { ...key, leader: 1, ...epochs, isr };
  };
  return { timers, cluster, proposed, results, request };
}

it("batches the requests of one event loop turn, and gives each partition its own result", () => {
  const { timers, proposed, results, request } = setup();
  const changes = [0, 1, 2].map(request);
  expect(proposed).toEqual([]);
  timers.endTurn();
  expect(proposed.map(({ command }) => command)).toEqual([{ kind: "changeIsrs", changes }]);
  const rejection = { topicId: "a", partition: 1, error: 7, message: "no" };
  proposed[0]!.done({ ...DONE, refused: [rejection] });
  expect(results.map(({ error }) => error)).toEqual([0, 7, 0]);
});

it("uses the node epochs at which the members were found in sync (KIP-903)", () => {
  const { timers, cluster, proposed, request } = setup();
  const changes = [0, 1].map(request);
  cluster.restart(2, "new-disk");
  timers.endTurn();
  expect(proposed.map(({ command }) => command)).toEqual([{ kind: "changeIsrs", changes }]);
});

it("fails all requests if the command itself fails", () => {
  const { timers, proposed, results, request } = setup();
  [0, 1].forEach(request);
  timers.endTurn();
  proposed[0]!.done({ error: 7, message: "timed out" });
  expect(results.map(({ error }) => error)).toEqual([7, 7]);
});

it("uses the shorter command for a single request", () => {
  const current = setup();
  const single = current.request(0);
  current.timers.endTurn();
  expect(current.proposed.map(({ command }) => command)).toEqual([{ kind: "changeIsr", ...single }]);
});

it("splits what would be too large for one entry", () => {
  const { timers, proposed, request } = setup();
  for (let partition = 0; partition < 1001; partition++) request(partition);
  timers.endTurn();
  expect(proposed.map(({ command }) => command.kind)).toEqual(["changeIsrs", "changeIsr"]);
});
