import { expect, it } from "vitest";
import { ProducerIdInvariants } from "./producer-id-invariants.ts";

it.each([
  [null, null],
  [null, "x"],
  ["x", null],
  ["x", "y"],
])("rejects one producer id for the transactional ids %s and %s", (first, second) => {
  const invariants = new ProducerIdInvariants();
  invariants.issued(7, "a", first);
  expect(() => invariants.issued(7, "b", second)).toThrow("producer id 7, to a and to b");
});

it("allows a transactional id to keep its producer id", () => {
  const invariants = new ProducerIdInvariants();
  invariants.issued(7, "a", "x");
  expect(() => invariants.issued(7, "b", "x")).not.toThrow();
});
