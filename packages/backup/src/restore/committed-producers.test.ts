import { encodeBatch, transactionLogKey, transactionLogValue } from "@chronik/kafka-protocol";
import { sleep } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { emptyChain } from "../bucket/chain.ts";
import { backupScope } from "../task-errors.ts";
import { committedProducers } from "./committed-producers.ts";

const [ONGOING, PREPARE_COMMIT] = [1, 2];

function stateOf(producerId: number, transactionStatus: number, partitionIds: number[]) {
  const times = { transactionTimeoutMs: 1, transactionLastUpdateTimestampMs: 0, transactionStartTimestampMs: 0 };
  const transactionPartitions = [{ topic: "orders", partitionIds }];
  const state = { producerId, producerEpoch: 0, transactionStatus, transactionPartitions, ...times };
  const key = transactionLogKey.encode({ transactionalId: `${producerId}` });
  return { key, value: transactionLogValue.encode(state, 0), timestamp: 0 };
}

function committedIn(isComplete: boolean) {
  const records = [stateOf(7, PREPARE_COMMIT, [1]), stateOf(8, PREPARE_COMMIT, [0]), stateOf(8, ONGOING, [0])];
  const bytes = encodeBatch({ records });
  const span = { baseOffset: 0, endOffset: records.length, size: bytes.length, dataBytes: bytes.length, aborts: [] };
  const states = { ...emptyChain(0), endOffset: records.length, spans: [span] };
  const data = { ...emptyChain(0), open: [7, 8].map((producerId) => [producerId, 0]) };
  const orders = { name: "orders", topicId: "o", partitions: [{ partition: 0 }, { partition: 1 }] };
  const source = {
    name: { isComplete },
    point: { chain: (key: string) => (key === "t/0" ? states : data) },
    image: {
      topicIdByName: new Map([["__transaction_state", "t"]]),
      topics: new Map([["t", { topicId: "t", partitions: [{ partition: 0 }] }]]),
    },
    bucket: {
      free: () => {},
      *read() {
        yield* sleep(0);
        return bytes;
      },
    },
  };
  const task = committedProducers(source as never, [orders as never], {} as never);
  return new Promise((resolve) => backupScope(nodeTimers).runCatching(task, resolve));
}

it("commits only in the partitions of a transaction whose last state is the decision to commit", async () => {
  expect(await committedIn(true)).toEqual({ "o/1": [7] });
});

it("commits nothing in a partial point", async () => {
  expect(await committedIn(false)).toEqual({});
});
