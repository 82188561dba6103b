import * as kafka from "@chronik/kafka-protocol";
import { expect } from "vitest";
import { produceBody, SimClient } from "../../../testing/sim-client.ts";
import { SimNode, type SimNodeOptions } from "../../../testing/sim-node.ts";
import { ShareMember, type ShareMemberOptions } from "./share-member.ts";

/** A simulated node with the topic `jobs` of three partitions, which the share group `workers` reads from the start. */
export class ShareRig {
  readonly sim: SimNode;
  readonly client: SimClient;
  topicId = "";

  constructor(options: Omit<SimNodeOptions, "seed"> = {}) {
    this.sim = new SimNode({ seed: 1, ...options });
    this.sim.start();
    this.client = new SimClient(this.sim, { isOwn: true });
    this.createTopic();
    this.resetOffset(0);
  }

  createTopic(): void {
    this.topicId = this.client.addTopic("jobs", {}, 3);
    this.client.createTopic("jobs");
  }

  /** Sets the group's start offset in all partitions. */
  resetOffset(startOffset: number): void {
    const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex, startOffset }));
    const body = { groupId: "workers", topics: [{ topicName: "jobs", partitions }] };
    this.sim.eventually(() => {
      this.client.ask(kafka.findCoordinator, { keyType: 0, coordinatorKeys: ["workers"] });
      const { errorCode, responses } = this.client.ask(kafka.alterShareGroupOffsets, body)!;
      return errorCode === 0 && responses[0]!.partitions.every((partition) => partition.errorCode === 0);
    });
  }

  configure(settings: Record<string, string | number | boolean>, resourceName = "workers"): void {
    this.client.configure("group", resourceName, settings);
  }

  /** Appends one batch per size. */
  produce(sizes: readonly number[], index = 0): void {
    for (const size of sizes) {
      const body = produceBody("jobs", new Array(size).fill("job"));
      const partitionData = [{ ...body.topicData![0]!.partitionData![0]!, index }];
      const request = { ...body, topicData: [{ name: "jobs", partitionData }] };
      const response = this.client.ask(kafka.produce, request, { version: 9 })!;
      expect(response.responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
    }
  }

  /** Appends one record to partition 0, and returns a function that aborts its transaction. */
  produceInTransaction(): () => void {
    const transactionalId = "producer";
    let producer = { producerId: -1, producerEpoch: -1 };
    this.sim.eventually(() => {
      this.client.ask(kafka.findCoordinator, { keyType: 1, coordinatorKeys: [transactionalId] });
      const body = { transactionalId, transactionTimeoutMs: 60_000 };
      const { errorCode, producerId, producerEpoch } = this.client.ask(kafka.initProducerId, body)!;
      producer = { producerId, producerEpoch };
      return errorCode === 0;
    });
    const batch = { ...producer, baseSequence: 0, transactional: true };
    const body = { ...produceBody("jobs", ["job"], { producer: batch }), transactionalId };
    const response = this.client.ask(kafka.produce, body, { version: 12 })!;
    expect(response.responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
    return () => this.client.ask(kafka.endTxn, { transactionalId, ...producer, committed: false });
  }

  member(memberId: string, options: Partial<ShareMemberOptions> = {}): ShareMember {
    return new ShareMember(this.sim, { groupId: "workers", memberId, topicId: this.topicId, ...options });
  }

  restart(): void {
    this.sim.cutPower();
    this.sim.start();
    this.client.createTopic("jobs");
  }
}
