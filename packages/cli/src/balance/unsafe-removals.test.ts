import {
  type Cluster,
  cancelReassignments,
  findUnsafeRemovals,
  listReassignments,
  type MoveThrottle,
} from "@chronik/client";
import {
  alterPartitionReassignments,
  describeLogDirs,
  errorCodes,
  listPartitionReassignments,
} from "@chronik/kafka-protocol";
import { checkReassignments, describeHealth } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { previewCancellation } from "./cancellation.ts";
import { approve } from "./execute.ts";
import { readLayout } from "./layout.ts";
import { MoveRunner } from "./move-runner.ts";
import { describeMoves, moveTable } from "./moves-in-progress.ts";
import type { ProgressBar } from "./progress-bar.ts";

const CORRUPT = { kind: "corruptReplica", topic: "t", message: "the replica of t-0 on node 1 is corrupt at offset 2" };
const LOST = { ...CORRUPT, commands: [{ args: ["log", "repair", "/data", "--drop-corrupt"] }] };
const REJECTION = /t-0: .*node 1.*only intact copy.*chronik status/;

/** Four nodes and the partition t-0 on nodes 1 to 3. Node 1 reports the findings. None supports dry runs. */
function scene(
  finding: object | object[],
  { adding = [] as number[], isrNodes = [1, 2, 3], isHidden = false, leaderId = 1, up = [1, 2, 3, 4] } = {},
) {
  const altered: unknown[] = [];
  const replicas = [1, 2, 3];
  const partitions = [{ partitionIndex: 0, leaderId, replicaNodes: replicas, isrNodes }];
  const moving = [{ partitionIndex: 0, replicas, addingReplicas: adding, removingReplicas: [] }];
  const cluster = {
    checkResponse() {},
    brokers: async () => [],
    describe: async () => ({
      brokers: up.map((nodeId) => ({ nodeId, rack: null })),
      topics: [isHidden ? { name: "t", errorCode: 29, partitions: [] } : { name: "t", errorCode: 0, partitions }],
    }),
    async request(nodeId: unknown, api: unknown, body: { topics?: unknown[] }) {
      if (api === checkReassignments) return { responses: [] };
      if (api === alterPartitionReassignments && body.topics?.length) altered.push(body);
      const isMoving = api === listPartitionReassignments && adding.length > 0;
      if (api === describeLogDirs) return { results: [] };
      if (api === describeHealth) {
        return {
          health: { findings: nodeId === 1 ? [finding].flat().map((each) => ({ commands: [], ...each })) : [] },
        };
      }
      return { topics: isMoving ? [{ name: "t", partitions: moving }] : [], responses: [], results: [{ configs: [] }] };
    },
  } as unknown as Cluster;
  const movesTo = (to: number[]) => [{ topic: "t", partition: 0, from: replicas, to }];
  const context = { cluster, flags: {}, output: { line() {}, json() {} } } as Parameters<typeof approve>[0];
  const plan = async (to: number[]) =>
    approve(context, { layout: await readLayout(cluster), moves: movesTo(to), adopted: [] }, null);
  return { cluster, altered, movesTo, plan, partitions };
}

it.each([
  CORRUPT,
  { kind: "failedReplica", topic: "t", message: "the replica of t-0 on node 1 failed: EIO" },
  { kind: "corruptReplica", topic: null, message: "3 more of kind corruptReplica on node 1" },
])("rejects a plan that only removes replicas after: $message", async (finding) => {
  await expect(scene(finding).plan([1])).rejects.toThrow(REJECTION);
  await expect(scene(finding).plan([2, 1])).rejects.toThrow(REJECTION);
});

it.each([
  ["removes the corrupt replica", CORRUPT, [2, 3]],
  ["adds a replica", CORRUPT, [1, 4]],
  ["only reorders", CORRUPT, [3, 2, 1]],
  ["concerns another partition", { ...CORRUPT, message: CORRUPT.message.replace("t-0", "t-10") }, [1]],
  ["concerns another topic", { ...CORRUPT, topic: "u", message: CORRUPT.message.replace("t-0", "u-0") }, [1]],
  ["meets a lost replica of a hidden topic", { kind: "lostReplica", topic: null, message: "" }, [1]],
  ["meets another kind of finding", { ...CORRUPT, kind: "throttle" }, [1]],
])("approves a plan that %s", async (_, finding, to) => {
  expect(await scene(finding).plan(to)).toBe(true);
});

it("reports a missing permission to cancel before an unsafe cancellation", async () => {
  const { cluster } = scene(CORRUPT, { adding: [2, 3], isrNodes: [1] });
  cluster.checkResponse = (api: unknown, _: unknown, response: object) => {
    if (api === alterPartitionReassignments && "responses" in response) throw new Error("not authorized");
  };
  await expect(cancelReassignments(cluster)).rejects.toThrow("not authorized");
});

it("checks again before it starts a move", async () => {
  const { cluster, altered, movesTo } = scene(CORRUPT);
  const { partitions } = await readLayout(cluster);
  const unused = { throttle: {} as MoveThrottle, bar: {} as ProgressBar, rate: null, batchSize: 1, stallTimeoutMs: 1 };
  const runner = new MoveRunner(cluster, { planned: movesTo([1]), adopted: [], partitions, ...unused });
  await expect(runner.run()).rejects.toThrow(REJECTION);
  expect(altered).toEqual([]);
});

it("cancels a move from a corrupt replica only while no new replica is in sync", async () => {
  const copied = scene(CORRUPT, { adding: [2, 3], isrNodes: [1, 2] });
  expect((await cancelReassignments(copied.cluster))[0]?.error?.message).toMatch(REJECTION);
  expect(copied.altered).toEqual([]);
  const stalled = scene(LOST, { adding: [2, 3], isrNodes: [1] });
  expect(await cancelReassignments(stalled.cluster)).toMatchObject([{ error: null }]);
  expect(stalled.altered).toHaveLength(1);
});

it("keeps a partial copy until the repair of the only in-sync replica has asked for its batches", async () => {
  const { cluster, altered, plan } = scene(CORRUPT, { adding: [2, 3], isrNodes: [1] });
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(REJECTION);
  expect(altered).toEqual([]);
  await expect(plan([1])).rejects.toThrow(REJECTION);
  await expect(plan([4])).rejects.toThrow(REJECTION);
  expect(await plan([2, 3, 4])).toBe(true);
});

it("drops a new replica only if an intact in-sync replica remains", async () => {
  const copied = scene(CORRUPT, { adding: [2, 3], isrNodes: [1, 2] });
  await expect(copied.plan([4])).rejects.toThrow(REJECTION);
  expect(await copied.plan([2, 4])).toBe(true);
  expect(await scene(CORRUPT, { adding: [3], isrNodes: [1, 2] }).plan([2, 4])).toBe(true);
  await expect(scene(CORRUPT, { adding: [1, 3], isrNodes: [1, 2] }).plan([1])).rejects.toThrow(REJECTION);
});

it("keeps a partial copy while the partition has no leader", async () => {
  const { cluster, altered } = scene({ kind: "throttle" }, { adding: [2, 3], isrNodes: [1], leaderId: -1 });
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(/offline.*only intact copy.*--unclean/);
  expect(altered).toEqual([]);
});

it("keeps a partial copy if the leader fails while its findings are read", async () => {
  const { cluster, altered, partitions } = scene({ kind: "throttle" }, { adding: [2, 3], isrNodes: [1] });
  const request = cluster.request;
  cluster.request = ((...args: Parameters<typeof request>) => {
    if (args[1] === describeHealth) partitions[0]!.leaderId = -1;
    return request(...args);
  }) as typeof request;
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(/offline.*only intact copy/);
  expect(altered).toEqual([]);
});

it("keeps a partial copy of a hidden topic while any original replica is down", async () => {
  const { cluster, altered } = scene({ kind: "throttle" }, { adding: [3], isHidden: true, up: [2, 3] });
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(/offline.*only intact copy/);
  expect(altered).toEqual([]);
});

it.each([
  ["corruptReplica", REJECTION],
  ["lostReplica", /t-0: a topic that you may not describe has lost .* If it is this one/],
])("does not cancel the move of a hidden topic after a %s", async (kind, rejection) => {
  const hidden = { kind, topic: null, message: `node 1 has a finding of kind ${kind}` };
  const { cluster, altered } = scene(hidden, { adding: [2, 3], isHidden: true });
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(rejection);
  expect(altered).toEqual([]);
});

it("keeps a partial copy for a second corrupt range although the first is beyond repair", async () => {
  const { cluster, altered } = scene([LOST, CORRUPT], { adding: [2, 3], isrNodes: [1] });
  expect((await cancelReassignments(cluster))[0]?.error?.message).toMatch(REJECTION);
  expect(altered).toEqual([]);
});

it("does not rely on an original replica of a hidden topic, which may be out of sync", async () => {
  const { cluster, movesTo } = scene({ ...CORRUPT, topic: null }, { adding: [3], isHidden: true });
  const running = movesTo([1, 2, 3]).map((move) => ({ ...move, from: [1, 2] }));
  const errors = await findUnsafeRemovals(cluster, movesTo([1, 2, 4]), running);
  expect(errors.get("t-0")?.message).toMatch(REJECTION);
});

it.each([
  [CORRUPT, [1], REJECTION],
  [{ kind: "throttle" }, [2], /t-0: only new replicas are in sync/],
])("a dry run fails if the cancellation would: %j", async (finding, isrNodes, rejection) => {
  const { cluster } = scene(finding, { adding: [2, 3], isrNodes });
  const { moves, failures } = await previewCancellation(cluster, await listReassignments(cluster));
  expect(moves).toEqual([]);
  expect(() => failures.end()).toThrow(rejection);
});

it("does not name a hidden topic whose move cannot be canceled", async () => {
  const { cluster } = scene({ ...CORRUPT, topic: null }, { adding: [2, 3], isHidden: true });
  const { failures } = await previewCancellation(cluster, await listReassignments(cluster));
  expect(() => failures.end()).toThrow(/^cannot cancel 1 move of topics that you may not describe; run this as/);
});

const IDLE = { kind: "stalledMove", topic: "t", message: "the move of t-0 is stalled: node 2 has copied nothing" };
const PAUSED = { kind: "pausedCopy", topic: "t", message: "the replica of t-0 on node 2 has stopped copying" };

it.each([
  [[LOST], LOST.message],
  [[PAUSED], PAUSED.message],
  [[IDLE], "node 2 has copied nothing"],
  [[IDLE, CORRUPT], CORRUPT.message],
  [[CORRUPT], null],
  [[{ ...IDLE, message: IDLE.message.replace("t-0", "t-10") }], null],
])("lists a move with the cause of its stall: %j", async (findings, stalled) => {
  const { cluster } = scene(findings, { adding: [2, 3], isrNodes: [1] });
  const { partitions, nodes } = await readLayout(cluster);
  expect(await describeMoves(cluster, partitions, nodes)).toMatchObject([{ stalled }]);
});

it("lists the corruption that may block a move before a node reports the stall", async () => {
  const { cluster } = scene(CORRUPT, { adding: [2], isrNodes: [1] });
  const { partitions, nodes } = await readLayout(cluster);
  expect(moveTable(await describeMoves(cluster, partitions, nodes))[1]).toContain(`may be stalled: ${CORRUPT.message}`);
});

it("lists a move whose target is in sync as verifying", async () => {
  const { cluster } = scene([], { adding: [2], isrNodes: [1, 2, 3] });
  const { partitions, nodes } = await readLayout(cluster);
  expect(moveTable(await describeMoves(cluster, partitions, nodes))[1]).toMatch(/verifying$/);
});

it("lists no size that a down node would have to report", async () => {
  const { cluster } = scene([], { adding: [2, 3], isrNodes: [1], leaderId: -1, up: [3, 4] });
  const { partitions, nodes } = await readLayout(cluster);
  expect(moveTable(await describeMoves(cluster, partitions, nodes))[1]).toMatch(/ \? of \? +stalled/);
});

it.each([
  [[CORRUPT], `t-0: ${CORRUPT.message}`],
  [[], "t-0: the new replicas are not catching up; see chronik status"],
])("does not blame a throttle that is not set: %j", async (findings, cause) => {
  const { cluster } = scene(findings, { adding: [2, 3], isrNodes: [1] });
  const { partitions } = await readLayout(cluster);
  const unused = {
    throttle: {} as MoveThrottle,
    bar: { show() {} } as unknown as ProgressBar,
    rate: null,
    batchSize: 1,
  };
  const adopted = await listReassignments(cluster);
  const runner = new MoveRunner(cluster, { planned: [], adopted, partitions, stallTimeoutMs: 1, ...unused });
  await expect(runner.run()).rejects.toThrow(cause);
});

it("estimates the result of a dry run if the broker has no quorum", async () => {
  const { cluster, movesTo } = scene(CORRUPT);
  const request = cluster.request.bind(cluster);
  Object.assign(cluster, {
    request: async (...args: Parameters<typeof request>) =>
      args[1] === checkReassignments ? { errorCode: errorCodes.REQUEST_TIMED_OUT } : request(...args),
  });
  expect([...(await findUnsafeRemovals(cluster, movesTo([1]))).keys()]).toHaveLength(1);
});
