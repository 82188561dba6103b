import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { EMPTY_IMAGE } from "../../metadata/image.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { AddPartitionsRequest } from "./ports.ts";
import { type Admission, ProducedTransactions } from "./produced-transactions.ts";

const VERSIONS = [3, 10, 11, 12, 13];

/** Submits a producer's batches for partition 3 of `t`. */
function setup() {
  const turns = new ManualTurns();
  const requests: AddPartitionsRequest[] = [];
  /** The coordinator's next errors. It succeeds once they are used up. */
  const errors: number[] = [];
  const state = { isOpen: false, isHeld: false };
  const services = { image: () => EMPTY_IMAGE, ports: { timers: turns } } as unknown as Services;
  const transactions = new ProducedTransactions(services, {
    addPartitions: (request, done) => {
      requests.push(request);
      const respondWhenReleased = () => {
        if (state.isHeld) turns.set(1, respondWhenReleased);
        else done([errors.shift() ?? errorCodes.NONE]);
      };
      turns.defer(respondWhenReleased);
    },
  });
  const partition = {
    key: { topicId: "id", partition: 3 },
    topic: "t",
    isInDoubt: () => false,
    verification: ({ producerId }: { producerId: number }) => (state.isOpen ? null : { producerId }),
  };
  const admitted: string[] = [];
  const admit = (name = "a", { producerId = 7, apiVersion = 12 } = {}) => {
    const header = { producerId, producerEpoch: 1, baseSequence: 0 };
    transactions.admit({ partition, header, transactionalId: "x", apiVersion }, (admission) => {
      if (admission.kind === "admitted") state.isOpen = true;
      admitted.push(`${name}: ${observed(admission)}`);
    });
  };
  return { turns, asked: requests, errors, state, admitted, admit };
}

function observed(admission: Admission): string {
  if (admission.kind === "refused") return errorInfo(admission.error)!.name;
  return admission.verification === null ? "continues" : "opens";
}

it.each(VERSIONS)("the first batch calls the coordinator, only to verify for clients before v12: v%i", (apiVersion) => {
  const { turns, asked: requests, admitted, admit } = setup();
  admit("a", { apiVersion });
  expect(admitted).toEqual([]);
  turns.endTurn();
  admit("b", { apiVersion });
  expect(admitted).toEqual(["a: opens", "b: continues"]);
  expect(requests).toEqual([
    {
      transactionalId: "x",
      producerId: 7,
      producerEpoch: 1,
      partitions: [{ topic: "t", partition: 3 }],
      ...(apiVersion < 12 ? { verifyOnly: true, transactionVersion: 0 } : { verifyOnly: false, transactionVersion: 2 }),
    },
  ]);
});

it("a producer's batches wait in order for the first one, and other producers do not wait", () => {
  const { turns, asked: requests, state, admitted, admit } = setup();
  state.isHeld = true;
  admit("a");
  admit("b");
  admit("c");
  turns.advance(10);
  state.isOpen = true;
  admit("other", { producerId: 8 });
  expect(admitted).toEqual(["other: continues"]);
  state.isHeld = false;
  turns.advance(10);
  expect(admitted.slice(1)).toEqual(["a: opens", "b: continues", "c: continues"]);
  expect(requests).toHaveLength(1);
});

it("a batch waits briefly while the previous transaction is ending", () => {
  const { turns, errors, admitted, admit } = setup();
  errors.push(errorCodes.CONCURRENT_TRANSACTIONS, errorCodes.CONCURRENT_TRANSACTIONS);
  admit("a");
  turns.advance(8);
  expect(admitted).toEqual([]);
  turns.advance(1);
  expect(admitted).toEqual(["a: opens"]);
});

it.each([
  [
    "CONCURRENT_TRANSACTIONS",
    ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"],
    "CONCURRENT_TRANSACTIONS",
  ],
  ["NETWORK_EXCEPTION", ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"], "NOT_ENOUGH_REPLICAS"],
  ["NOT_COORDINATOR", ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"], "NOT_ENOUGH_REPLICAS"],
  [
    "TRANSACTION_ABORTABLE",
    ["INVALID_TXN_STATE", "INVALID_TXN_STATE", "TRANSACTION_ABORTABLE"],
    "TRANSACTION_ABORTABLE",
  ],
  [
    "PRODUCER_FENCED",
    ["INVALID_PRODUCER_EPOCH", "INVALID_PRODUCER_EPOCH", "INVALID_PRODUCER_EPOCH"],
    "INVALID_PRODUCER_EPOCH",
  ],
  ["INVALID_PRODUCER_ID_MAPPING", new Array(3).fill("INVALID_PRODUCER_ID_MAPPING"), "INVALID_PRODUCER_ID_MAPPING"],
] as const)("coordinator error %s is mapped for each client version", (name, before, since12) => {
  const expected = [...before, since12, since12];
  for (const [index, apiVersion] of VERSIONS.entries()) {
    const { turns, errors, admitted, admit } = setup();
    errors.push(...new Array(10).fill(errorCodes[name]));
    admit("a", { apiVersion });
    turns.advance(1000);
    expect([apiVersion, admitted]).toEqual([apiVersion, [`a: ${expected[index]}`]]);
  }
});
