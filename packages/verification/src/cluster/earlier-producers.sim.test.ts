import { deleteRecords, electLeaders, errorCodes, initProducerId } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";

const TOPIC = "orders";
const TIERED = { "remote.storage.enable": "true", "local.retention.bytes": "0", "segment.ms": "1" };

describe.each(["tiered", "deleted"])("a new leader recognizes the retry of a batch that is %s", (fate) => {
  it.each(["was down", "has lost its disk", "has crashed twice"])("if it %s", (accident) => {
    const rig = new BackedUpCluster(fate === "tiered" ? { ageMsMax: 3000 } : null, {
      broker: { retentionCheckIntervalMs: 200 },
    });
    const { world, client } = rig;
    const node1 = world.cluster.machine(1);
    rig.create(TOPIC, [1, 2, 3], fate === "tiered" ? TIERED : {});
    const failOver = () => {
      node1.kill();
      world.until(() => world.isr(TOPIC, 2).length === 2 && world.isr(TOPIC, 3).length === 2);
    };
    const rejoin = () => {
      node1.start();
      world.until(() => world.cluster.readyNodes.length === 3 && world.isr(TOPIC, 1).length === 3);
    };
    if (accident !== "has lost its disk") failOver();

    let producerId = -1;
    const init = { transactionalId: null, transactionTimeoutMs: 0 };
    world.eventually(() => {
      ({ producerId } = client.request(2, initProducerId, init)!);
      return producerId >= 0;
    });
    const send = (baseSequence: number) =>
      client.produce(TOPIC, ["payment"], { producer: { producerId, producerEpoch: 0, baseSequence } });
    expect([send(0), send(1)]).toMatchObject([{ baseOffset: 0 }, { baseOffset: 1 }]);

    client.produceAcked(TOPIC, ["other"]);
    const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 2 }] }];
    if (fate === "deleted") client.request(client.leader(TOPIC, 0)!, deleteRecords, { topics, timeoutMs: 5000 });
    world.until(() => [2, 3].every((node) => world.replica(node, TOPIC)!.logStartOffset >= 2), 60_000);

    if (accident === "has lost its disk") {
      failOver();
      node1.wipe();
    }
    rejoin();
    if (accident === "has crashed twice") {
      failOver();
      rejoin();
    }
    client.request(2, electLeaders, { electionType: 0, topicPartitions: null, timeoutMs: 5000 });
    world.until(() => world.replica(1, TOPIC)?.leader === 1);
    expect(send(1)).toMatchObject({ errorCode: errorCodes.NONE, baseOffset: 1 });
    expect(send(2)!.errorCode).toBe(errorCodes.NONE);
    expect(world.fatal).toEqual([]);
  });
});
