import {
  createAcls,
  createTopics,
  deleteAcls,
  describeAcls,
  errorCodes,
  metadata,
  type RequestInputOf,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const ANY = 1;
const TOPIC = 2;
const CLUSTER = 4;
const LITERAL = 3;
const PREFIXED = 4;
const READ = 3;
const ALLOW = 3;

const readOrders = {
  resourceType: TOPIC,
  resourceName: "orders",
  resourcePatternType: LITERAL,
  principal: "User:alice",
  host: "*",
  operation: READ,
  permissionType: ALLOW,
};
const readPay = { ...readOrders, resourceName: "pay", resourcePatternType: PREFIXED, host: "10.0.0.0/8" };
const everything = {
  resourceTypeFilter: ANY,
  resourceNameFilter: null,
  patternTypeFilter: ANY,
  principalFilter: null,
  hostFilter: null,
  operation: ANY,
  permissionType: ANY,
};

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  const acls = { superUsers: new Set(["User:ANONYMOUS"]), allowsEveryoneWithoutAcl: false };
  sim = new SimNode({ seed: 5, options: { acls } });
  sim.start();
  client = new SimClient(sim);
});

/** Returns the resource names of the matching ACLs. */
function namesOf(filter: Partial<RequestInputOf<typeof describeAcls>> = {}): string[] {
  const { errorCode, resources } = client.ask(describeAcls, { ...everything, ...filter })!;
  expect(errorCode).toBe(errorCodes.NONE);
  return resources.map(({ resourceName }) => resourceName).sort();
}

it("stores ACLs without duplicates, across a restart", () => {
  const creations = [readOrders, readOrders, readPay, { ...readOrders, host: "10.0.0.1" }];
  for (const _ of ["first", "again"]) {
    const { results } = client.ask(createAcls, { creations })!;
    expect(results).toEqual(creations.map(() => ({ errorCode: errorCodes.NONE, errorMessage: null })));
  }
  sim.cutPower();
  sim.start();
  client = new SimClient(sim);
  const { resources } = client.ask(describeAcls, everything)!;
  expect(resources.map(({ resourceName, acls }) => [resourceName, acls.length]).sort()).toEqual([
    ["orders", 2],
    ["pay", 1],
  ]);
});

it("filters ACLs by each field, and by the names that they match", () => {
  const all = { ...readOrders, resourceName: "*" };
  client.ask(createAcls, { creations: [readOrders, readPay, all] });
  expect(namesOf()).toEqual(["*", "orders", "pay"]);
  expect(namesOf({ resourceNameFilter: "payments" })).toEqual([]);
  expect(namesOf({ resourceNameFilter: "payments", patternTypeFilter: 2 })).toEqual(["*", "pay"]);
  expect(namesOf({ patternTypeFilter: PREFIXED })).toEqual(["pay"]);
  expect(namesOf({ hostFilter: "*" })).toEqual(["*", "orders"]);
  expect(namesOf({ principalFilter: "User:bob" })).toEqual([]);
  expect(namesOf({ operation: 4 })).toEqual([]);
});

it("deletes and returns the ACLs that match a filter", () => {
  client.ask(createAcls, { creations: [readOrders, readPay] });
  const { filterResults } = client.ask(deleteAcls, {
    filters: [
      { ...everything, resourceNameFilter: "pay" },
      { ...everything, resourceNameFilter: "none" },
      { ...everything, operation: 99 },
    ],
  })!;
  expect(filterResults).toMatchObject([
    { errorCode: 0, matchingAcls: [{ errorCode: 0, resourceName: "pay", patternType: PREFIXED, host: "10.0.0.0/8" }] },
    { errorCode: 0, matchingAcls: [] },
    { errorCode: errorCodes.INVALID_REQUEST, matchingAcls: [] },
  ]);
  expect(namesOf()).toEqual(["orders"]);
});

it("adds thousands at once", () => {
  const creations = Array.from({ length: 3000 }, (_, index) => ({ ...readOrders, resourceName: `topic-${index}` }));
  expect(client.ask(createAcls, { creations })!.results.every(({ errorCode }) => errorCode === 0)).toBe(true);
  expect(namesOf()).toHaveLength(3000);
  expect(client.ask(deleteAcls, { filters: [everything] })!.filterResults[0]!.matchingAcls).toHaveLength(3000);
  expect(namesOf()).toEqual([]);
});

describe("rejects", () => {
  it.each<[string, Partial<typeof readOrders>, RegExp]>([
    ["another name for the cluster", { resourceType: CLUSTER }, /kafka-cluster/],
    ["no name", { resourceName: "" }, /no name/],
    ["any type of resource", { resourceType: ANY }, /invalid resource type 1/],
    ["a pattern for filters", { resourcePatternType: 2 }, /invalid pattern type 2/],
    ["any operation", { operation: ANY }, /invalid operation 1/],
    ["an unknown permission", { permissionType: 7 }, /invalid permission type 7/],
    ["a principal without a type", { principal: "alice" }, /write User:name/],
    ["no host", { host: "" }, /host is empty/],
    ["an invalid address range", { host: "10.0.0.0/40" }, /not an address range/],
  ])("%s, and adds the others", (_title, wrong, message) => {
    const { results } = client.ask(createAcls, { creations: [{ ...readOrders, ...wrong }, readPay] })!;
    expect(results).toEqual([
      { errorCode: errorCodes.INVALID_REQUEST, errorMessage: expect.stringMatching(message) },
      { errorCode: errorCodes.NONE, errorMessage: null },
    ]);
    expect(namesOf()).toEqual(["pay"]);
  });
});

it("without an authorizer there are no ACLs", () => {
  const open = new SimNode({ seed: 6 });
  open.start();
  const ask = new SimClient(open);
  const disabled = { errorCode: errorCodes.SECURITY_DISABLED };
  expect(ask.ask(describeAcls, everything)).toMatchObject(disabled);
  expect(ask.ask(createAcls, { creations: [readOrders] })!.results).toMatchObject([disabled]);
  expect(ask.ask(deleteAcls, { filters: [everything] })!.filterResults).toMatchObject([disabled]);
});

describe("the log", () => {
  const linesOf = (message: string) => sim.logger.lines.filter((line) => line.message === message);

  it("records who changed what, and omits validate-only requests", () => {
    const topics = [{ name: "orders", numPartitions: 1, replicationFactor: 1 }];
    client.ask(createTopics, { topics, validateOnly: true, timeoutMs: 1000 });
    client.ask(createTopics, { topics, timeoutMs: 1000 });
    client.ask(createTopics, { topics, timeoutMs: 1000 });
    client.ask(createAcls, { creations: [readPay] });
    const who = { principal: "User:ANONYMOUS", host: "127.0.0.1", client: "sim" };
    expect(linesOf("admin change").map(({ fields }) => fields)).toEqual([
      { ...who, request: "CreateTopics", changed: "orders" },
      {
        ...who,
        request: "CreateAcls",
        changed: "ALLOW User:alice READ on TOPIC PREFIXED pay from 10.0.0.0/8",
      },
    ]);
  });

  it("logs repeated denials once a minute, and omits resources that the client did not name", () => {
    const acls = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: false };
    sim = new SimNode({ seed: 7, options: { acls } });
    sim.start();
    client = new SimClient(sim);
    client.ask(metadata, { topics: null });
    expect(linesOf("permission denied")).toEqual([]);
    const ask = () => client.ask(metadata, { topics: [{ name: "orders" }] });
    for (let asked = 0; asked < 5; asked++) ask();
    const denial = {
      principal: "User:ANONYMOUS",
      host: "127.0.0.1",
      client: "sim",
      request: "Metadata",
      operation: "DESCRIBE",
      resource: "TOPIC orders",
      reason: "no ACL allows it",
    };
    expect(linesOf("permission denied")).toEqual([{ level: "info", message: "permission denied", fields: denial }]);
    sim.advance(60_000);
    ask();
    expect(linesOf("permission denied again").map(({ fields }) => fields)).toEqual([{ ...denial, times: 4 }]);
  });
});
