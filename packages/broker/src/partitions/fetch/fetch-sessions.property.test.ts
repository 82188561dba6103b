import { createTopics, deleteRecords, deleteTopics, encodeBatch, produce } from "@chronik/kafka-protocol";
import { runs } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { assemblyOf } from "../../node/broker-node.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { SessionClient } from "./testing/session-client.ts";

const TOPICS = ["a", "b", "c"];
const PARTITIONS = 2;

const where = { topic: fc.constantFrom(...TOPICS), partition: fc.nat({ max: PARTITIONS - 1 }) };
const change = fc.oneof(
  { weight: 5, arbitrary: fc.record({ kind: fc.constant("produce" as const), ...where }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("delete records" as const), ...where }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constantFrom("delete topic" as const, "create topic" as const), ...where }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom("want" as const, "forget" as const), ...where }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constantFrom("reconnect" as const, "nothing" as const), ...where }) },
);
const steps = fc.array(
  fc.record({
    change,
    /** When the client fetches: during the change, after it, or not at all. */
    fetch: fc.constantFrom("meanwhile", "afterwards", "never"),
    isChecked: fc.boolean(),
  }),
  { minLength: 1, maxLength: 25 },
);

type Change = typeof change extends fc.Arbitrary<infer Value> ? Value : never;

class System {
  readonly #sim = new SimNode({ seed: 11 });
  readonly #admin: SimClient;
  readonly client: SessionClient;

  constructor(version: number) {
    this.#sim.start();
    this.#admin = new SimClient(this.#sim);
    this.client = new SessionClient(this.#sim, version);
    for (const topic of TOPICS) this.#create(topic);
  }

  apply({ kind, topic, partition }: Change): void {
    const known = this.#topic(topic);
    if (kind === "produce") this.#produce(topic, partition);
    else if (kind === "delete records") {
      const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset: -1 }] }];
      this.#admin.ask(deleteRecords, { topics, timeoutMs: 1000 }, { version: 2 });
    } else if (kind === "delete topic") {
      this.#admin.ask(deleteTopics, { topicNames: [topic], timeoutMs: 1000 }, { version: 5 });
    } else if (kind === "create topic") this.#create(topic);
    else if (kind === "want" && known !== undefined) this.client.want(known, partition);
    else if (kind === "forget") this.client.forget((name, number) => name === topic && number === partition);
    else if (kind === "reconnect") this.client.reconnect();
  }

  #produce(name: string, index: number): void {
    const records = [{ timestamp: 1, key: null, value: new Uint8Array(50) }];
    const topicData = [{ name, partitionData: [{ index, records: encodeBatch({ records }) }] }];
    this.#admin.ask(produce, { acks: -1, timeoutMs: 1000, topicData }, { version: 9 });
  }

  #create(name: string): void {
    const topics = [{ name, numPartitions: PARTITIONS, replicationFactor: 1 }];
    this.#admin.ask(createTopics, { topics, timeoutMs: 1000 }, { version: 5 });
  }

  #topic(name: string) {
    return [...assemblyOf(this.#sim.node)!.log.metadata.image.topics.values()].find((topic) => topic.name === name);
  }
}

it.each([12, 16])("fetches with and without a session see the same state, in version %i", (version) => {
  fc.assert(
    fc.property(steps, (all) => {
      const system = new System(version);
      const { client } = system;
      for (const { change, fetch, isChecked } of all) {
        // A lost connection also loses its pending request.
        const meanwhile = fetch === "meanwhile" && change.kind !== "reconnect";
        const awaitResponse = meanwhile ? client.begin({ maxWaitMs: 50 }) : null;
        if (fetch === "meanwhile" && change.kind === "reconnect") client.begin({ maxWaitMs: 50 });
        // The client would reject a response for a partition that it has removed.
        if (meanwhile && (change.kind === "forget" || change.kind === "want")) awaitResponse!();
        system.apply(change);
        if (meanwhile && change.kind !== "forget" && change.kind !== "want") awaitResponse!();
        if (fetch === "afterwards") client.poll({ maxBytes: 100 });
        if (isChecked) check(client);
      }
      check(client);
    }),
    { numRuns: runs(60) },
  );
});

function check(client: SessionClient): void {
  client.drain();
  expect(client.view).toEqual(client.fullView());
}
