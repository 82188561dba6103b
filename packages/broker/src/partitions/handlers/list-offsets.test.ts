import { deleteRecords, errorCodes, listOffsets, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { produceBody, SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const sim = new SimNode({ seed: 5 });
sim.start();
const client = new SimClient(sim);
client.createTopic("t");
// The records of the batch have the timestamps 1000, 1001 and so on.
client.ask(produce, produceBody("t", ["a", "b", "c"]), { version: 9 });

function send(timestamps: readonly number[], version = 11) {
  const topics = timestamps.map((timestamp) => ({ name: "t", partitions: [{ partitionIndex: 0, timestamp }] }));
  const response = client.ask(listOffsets, { replicaId: -1, topics }, { version })!;
  return response.topics.map(({ partitions: [partition] }) => partition!);
}

it("ListOffsets supports each special timestamp from its first version on", () => {
  const specials = { [-1]: 3, [-2]: 0, [-3]: 2, [-4]: 0, [-5]: -1, [-6]: -1 };
  const since = { [-1]: 1, [-2]: 1, [-3]: 7, [-4]: 8, [-5]: 9, [-6]: 11 };
  for (const [special, offset] of Object.entries(specials)) {
    const first = since[special as never] as number;
    expect(send([Number(special)], first), special).toMatchObject([{ errorCode: 0, offset }]);
    if (first === 1) continue;
    expect(send([Number(special)], first - 1), special).toMatchObject([{ errorCode: errorCodes.UNSUPPORTED_VERSION }]);
  }
  expect(send([-7])).toMatchObject([{ errorCode: errorCodes.UNSUPPORTED_VERSION }]);
});

it("ListOffsets rejects a duplicate partition", () => {
  const { INVALID_REQUEST } = errorCodes;
  expect(send([-1, -2]).map(({ errorCode }) => errorCode)).toEqual([INVALID_REQUEST, INVALID_REQUEST]);
});

it("ListOffsets resolves the timestamps of deleted records to the remaining ones", () => {
  const partitions = [{ partitionIndex: 0, offset: 1 }];
  client.ask(deleteRecords, { topics: [{ name: "t", partitions }], timeoutMs: 1000 });
  const found = [1000, 1001, 1002, 1003].map((timestamp) => send([timestamp])[0]!.offset);
  expect(found).toEqual([1, 1, 2, -1]);
  expect(send([-3])).toMatchObject([{ offset: 2, timestamp: 1002, leaderEpoch: 0 }]);
});
