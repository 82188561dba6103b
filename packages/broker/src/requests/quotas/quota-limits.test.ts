import { expect, it } from "vitest";
import type { QuotaEntityType } from "../../metadata/client-quotas.ts";
import { Meters } from "./meters.ts";
import { QuotaLimits } from "./quota-limits.ts";

type Part = readonly [QuotaEntityType, string | null];

/** From highest to lowest precedence. */
const ORDER: readonly (readonly Part[])[] = [
  [
    ["user", "ann"],
    ["client-id", "app"],
  ],
  [
    ["user", "ann"],
    ["client-id", null],
  ],
  [["user", "ann"]],
  [
    ["user", null],
    ["client-id", "app"],
  ],
  [
    ["user", null],
    ["client-id", null],
  ],
  [["user", null]],
  [["client-id", "app"]],
  [["client-id", null]],
];

function limitsOf(entities: readonly (readonly Part[])[]): QuotaLimits {
  const limits = new QuotaLimits();
  for (const entity of entities) {
    limits.with({ entity: new Map(entity), name: "producer_byte_rate", value: 1 + ORDER.indexOf(entity) });
  }
  return limits;
}

it("selects the most specific quota, in Kafka's order", () => {
  for (let from = 0; from < ORDER.length; from++) {
    expect(limitsOf(ORDER.slice(from).reverse()).find("ann", "app")?.limit).toBe(from + 1);
  }
  expect(limitsOf([]).find("ann", "app")).toBe(null);
});

it("shares a quota among the clients that its entity covers", () => {
  const sharedBy = (at: number, user: string, clientId: string) =>
    limitsOf([ORDER[at]!]).find(user, clientId)?.sharedBy;
  // A user's quota covers all its clients; a client id's quota covers all users.
  expect(sharedBy(5, "ann", "app")).toBe(sharedBy(5, "ann", "other"));
  expect(sharedBy(5, "ann", "app")).not.toBe(sharedBy(5, "bob", "app"));
  expect(sharedBy(7, "ann", "app")).toBe(sharedBy(7, "bob", "app"));
  expect(sharedBy(4, "ann", "app")).not.toBe(sharedBy(4, "ann", "other"));
  expect(sharedBy(7, "ann", "")).toBeUndefined();
});

it("tracks a limited number of clients and keeps the most recent ones", () => {
  const idle = new Set<string>();
  let made = 0;
  const meters = new Meters(() => {
    const name = String(made++);
    return { name, isIdle: () => idle.has(name) };
  }, 3);
  for (const client of ["a", "b", "c", "a", "d"]) meters.of(client, 0);
  expect([meters.size, meters.of("a", 0).name]).toEqual([3, "0"]);
  for (const name of ["0", "2", "3"]) idle.add(name);
  meters.of("e", 0);
  expect(meters.size).toBe(1);
});
