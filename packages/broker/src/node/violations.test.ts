import { createTopics, findCoordinator, initProducerId, produce } from "@chronik/kafka-protocol";
import { assert, InvariantError, onViolation } from "@chronik/wal/internal";
import { afterEach, describe, expect, it, vi } from "vitest";
import { produceBody, SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { TransactionState } from "../transactions/coordinator/transaction-state.ts";
import type { NodeAssembly } from "./assembly.ts";
import { assemblyOf } from "./broker-node.ts";

interface Rig {
  readonly sim: SimNode;
  readonly client: SimClient;
  readonly parts: NodeAssembly;
}

afterEach(() => vi.restoreAllMocks());

function setUp(ports: { onViolation?: typeof onViolation }): Rig {
  const sim = new SimNode({ seed: 1, ports });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("t");
  client.produceAcked("t", ["before"]);
  return { sim, client, parts: assemblyOf(sim.node)! };
}

/** Continues after a failed assertion, like a `catch` block that hides it. */
function swallowing(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
  }
}

const logOf = ({ parts }: Rig) => parts.services.replicas.all()[0]!.replica.log;
const createTopic = ({ client }: Rig) =>
  client.ask(createTopics, { topics: [{ name: "u", numPartitions: 1, replicationFactor: 1 }], timeoutMs: 1000 });

/** Each function introduces a bug and returns the response to a request that runs into it. */
const BUGS: readonly [layer: string, invariant: string, provoke: (rig: Rig) => unknown][] = [
  [
    "the journal",
    "frames become durable once, and in order",
    ({ sim, client }) => {
      const complete = sim.scheduler.complete.bind(sim.scheduler);
      const twice = (done: () => void) => [done, done].forEach((each) => void each());
      vi.spyOn(sim.scheduler, "complete").mockImplementationOnce((done) => complete(() => twice(done)));
      return client.produce("t", ["during"]);
    },
  ],
  [
    "a log, inside a catch block",
    "this holds",
    (rig) => {
      vi.spyOn(logOf(rig), "configure").mockImplementationOnce(() => swallowing(() => assert(false, "this holds")));
      const pending = rig.client.send(produce, produceBody("t", ["during"]), { version: 9 });
      logOf(rig).configure({});
      rig.sim.until(() => pending.settled);
      return pending.response;
    },
  ],
  [
    "a partition",
    "a batch gets the offsets that its producer is told",
    (rig) => {
      vi.spyOn(logOf(rig), "appendAsLeader").mockImplementationOnce(() => {});
      return rig.client.produce("t", ["during"]);
    },
  ],
  [
    "Raft",
    "a Ready's write is handed to the log before the node is called again",
    (rig) => {
      const { raftLog } = rig.parts.storage;
      vi.spyOn(raftLog, "append").mockImplementationOnce((_, done) => rig.sim.scheduler.defer(() => done(null)));
      return createTopic(rig);
    },
  ],
  [
    "the metadata",
    "producer ids are never reused",
    (rig) => {
      Object.assign(rig.parts.log.metadata.image, { nextProducerId: Number.NaN });
      return createTopic(rig);
    },
  ],
  [
    "a coordinator",
    "a producer epoch never decreases",
    ({ sim, client }) => {
      const request = { transactionalId: "id", transactionTimeoutMs: 1000 };
      const init = () => client.ask(initProducerId, request, { version: 2 });
      const apply = vi.spyOn(TransactionState.prototype, "apply");
      client.ask(findCoordinator, { key: "id", keyType: 1 }, { version: 2 });
      sim.eventually(() => init()?.errorCode === 0);
      Object.assign(apply.mock.lastCall![0].value!, { producerEpoch: Number.NaN });
      return init();
    },
  ],
];

describe("a violated invariant", () => {
  it.each(BUGS)("in %s stops the node", (_, invariant, provoke) => {
    const rig = setUp({ onViolation });
    const { sim, client, parts } = rig;
    swallowing(() => expect(provoke(rig)).toBeUndefined());
    const message = expect.stringContaining(`internal invariant violated: ${invariant}`);
    expect(sim.fatal).toMatchObject([{ code: "invariantViolated", message }]);
    // The owner of this node ignores the fatal error.
    for (const acks of [1, -1]) expect(client.produce("t", ["after"], { acks })).toBeUndefined();
    expect([parts.storage.wal.failure?.code, parts.log.loop.running, sim.fatal.length]).toEqual([
      "journalFailed",
      false,
      1,
    ]);
    vi.restoreAllMocks();
    sim.cutPower();
    sim.start();
    expect(client.consume("t").filter((value) => value !== "during")).toEqual(["before"]);
  });

  it("becomes neither an offline log nor an error response if the node does not subscribe", () => {
    const rig = setUp({});
    vi.spyOn(logOf(rig), "appendAsLeader").mockImplementationOnce(() => assert(false, "this holds"));
    expect(() => rig.client.produce("t", ["during"])).toThrow(InvariantError);
    expect(rig.parts.services.replicas.all()[0]!.fault).toBeNull();
  });
});
