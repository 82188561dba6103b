import { alterClientQuotas, describeClientQuotas, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

type Entity = Readonly<Record<string, string | null>>;
type Values = Readonly<Record<string, number | null>>;

const sim = new SimNode({ seed: 5 });
sim.start();
const client = new SimClient(sim);

const entityOf = (entity: Entity) =>
  Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName }));

function alter(entries: readonly (readonly [Entity, Values])[], validateOnly = false): number[] {
  const asked = entries.map(([entity, values]) => ({
    entity: entityOf(entity),
    ops: Object.entries(values).map(([key, value]) => ({ key, value: value ?? 0, remove: value === null })),
  }));
  return client.ask(alterClientQuotas, { entries: asked, validateOnly })!.entries.map(({ errorCode, errorMessage }) => {
    expect(errorMessage === null).toBe(errorCode === errorCodes.NONE);
    return errorCode;
  });
}

function describe(filter: readonly [string, number, string | null][], strict = false): [Entity, Values][] {
  const components = filter.map(([entityType, matchType, match]) => ({ entityType, matchType, match }));
  const { entries } = client.ask(describeClientQuotas, { components, strict })!;
  return entries!.map(({ entity, values }): [Entity, Values] => [
    Object.fromEntries(entity.map(({ entityType, entityName }) => [entityType, entityName])),
    Object.fromEntries(values.map(({ key, value }) => [key, value])),
  ]);
}

const [EXACT, DEFAULT, ANY] = [0, 1, 2];

it("stores quotas and describes those that match a filter", () => {
  const ann = { user: "ann, a=1" };
  sim.eventually(() => alter([[ann, { producer_byte_rate: 1000, request_percentage: 12.5 }]])[0] === errorCodes.NONE);
  const both = { "client-id": null, user: "ann, a=1" };
  const address = { ip: "::FFFF:10.0.0.1" };
  expect(
    alter([
      [both, { consumer_byte_rate: 5 }],
      [{ user: null }, { controller_mutation_rate: 0.5 }],
      [address, { connection_creation_rate: 3 }],
    ]),
  ).toEqual([0, 0, 0]);
  expect(describe([["user", EXACT, ann.user]], true)).toEqual([
    [ann, { producer_byte_rate: 1000, request_percentage: 12.5 }],
  ]);
  expect(describe([["user", EXACT, ann.user]]).length).toBe(2);
  expect(describe([["user", DEFAULT, null]])).toEqual([[{ user: null }, { controller_mutation_rate: 0.5 }]]);
  expect(describe([["client-id", ANY, null]])).toEqual([[both, { consumer_byte_rate: 5 }]]);
  expect(describe([["ip", EXACT, "10.0.0.1"]])).toEqual([[{ ip: "10.0.0.1" }, { connection_creation_rate: 3 }]]);
  expect(describe([]).length).toBe(4);
  // The entity's other quota is kept.
  expect(alter([[ann, { producer_byte_rate: null, consumer_byte_rate: null }]])).toEqual([0]);
  expect(describe([["user", EXACT, ann.user]], true)).toEqual([[ann, { request_percentage: 12.5 }]]);
});

it("rejects invalid entries, applies the others, and supports validate-only", () => {
  const before = describe([]).length;
  const bob = { user: "bob" };
  const rejected: [Entity, Values][] = [
    [{}, { producer_byte_rate: 1 }],
    [{ role: "x" }, { producer_byte_rate: 1 }],
    [{ user: "" }, { producer_byte_rate: 1 }],
    [{ user: "x", ip: "10.0.0.1" }, { connection_creation_rate: 1 }],
    [{ ip: "somewhere" }, { connection_creation_rate: 1 }],
    [{ ip: "10.0.0.2" }, { producer_byte_rate: 1 }],
    [{ ip: "10.0.0.3" }, { connection_creation_rate: 2 ** 31 }],
    [{ user: "x1" }, { connection_creation_rate: 1 }],
    [{ user: "x2" }, { producer_byte_rate: 0 }],
    [{ user: "x3" }, { producer_byte_rate: 1.5 }],
    [{ user: "x4" }, { request_percentage: Number.NaN }],
  ];
  expect(alter([...rejected, [bob, { producer_byte_rate: 1 }], [bob, { consumer_byte_rate: 1 }]])).toEqual([
    ...rejected.map(() => errorCodes.INVALID_REQUEST),
    errorCodes.NONE,
    errorCodes.INVALID_REQUEST,
  ]);
  expect(alter([[{ user: "eve" }, { producer_byte_rate: 1 }]], true)).toEqual([errorCodes.NONE]);
  expect(describe([]).length).toBe(before + 1);
});
