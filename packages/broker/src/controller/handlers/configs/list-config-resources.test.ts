import {
  createAcls,
  deleteAcls,
  describeAcls,
  describeClientQuotas,
  errorCodes,
  listConfigResources,
} from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

const sim = new SimNode({ seed: 4 });
sim.start();
const client = new SimClient(sim);
client.createTopic("t");

it("ListConfigResources lists the resources by type", () => {
  const send = (resourceTypes: number[], version = 1) => {
    const response = client.ask(listConfigResources, version === 0 ? {} : { resourceTypes }, { version })!;
    return (
      response.errorCode ||
      response.configResources.map(({ resourceType, resourceName }) => [resourceType, resourceName])
    );
  };
  const [topic, node, logger] = [
    [2, "t"],
    [4, "1"],
    [8, "1"],
  ];
  expect(send([])).toEqual([topic, node, logger]);
  expect(send([4, 4, 16])).toEqual([node]);
  expect(send([2, 3])).toBe(errorCodes.UNSUPPORTED_VERSION);
  expect(send([], 0)).toEqual([]);
});

it("DescribeClientQuotas finds no quotas and rejects invalid filters", () => {
  const send = (...components: [entityType: string, matchType: number, match: string | null][]) => {
    const filter = components.map(([entityType, matchType, match]) => ({ entityType, matchType, match }));
    return client.ask(describeClientQuotas, { components: filter, strict: false })!;
  };
  expect(send(["user", 0, "me"], ["client-id", 1, null])).toMatchObject({ errorCode: 0, entries: [] });
  expect(send(["role", 2, null]).errorCode).toBe(errorCodes.UNSUPPORTED_VERSION);
  const rejected = [
    send(["", 2, null]),
    send(["user", 2, null], ["user", 1, null]),
    send(["user", 0, null]),
    send(["user", 1, "me"]),
    send(["user", 3, null]),
    send(["ip", 2, null], ["user", 2, null]),
  ];
  for (const { errorCode, errorMessage, entries } of rejected) {
    expect([errorCode, entries]).toEqual([errorCodes.INVALID_REQUEST, null]);
    expect(errorMessage).not.toBeNull();
  }
});

it("the ACL APIs report for each entry that there is no authorizer", () => {
  const resource = {
    resourceType: 2,
    resourceName: "t",
    principal: "User:a",
    host: "*",
    operation: 3,
    permissionType: 3,
  };
  const filter = { resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: null, hostFilter: null };
  const any = { ...filter, operation: 1, permissionType: 1 };
  const responses = [
    client.ask(describeAcls, any)!,
    ...client.ask(createAcls, { creations: [resource, resource] })!.results,
    ...client.ask(deleteAcls, { filters: [any] })!.filterResults,
  ];
  expect(responses.map(({ errorCode }) => errorCode)).toEqual(responses.map(() => errorCodes.SECURITY_DISABLED));
  expect(responses).toHaveLength(4);
});
