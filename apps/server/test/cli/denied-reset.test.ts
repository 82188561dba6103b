import { Cluster, findGroup, resetOffsets } from "@chronik/client";
import { createAcls } from "@chronik/kafka-protocol";
import { expect, onTestFinished, test } from "vitest";
import { startNode } from "../../src/embedded/start.ts";

test("a reset that is denied for one topic changes none", async () => {
  const configs = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": true,
  };
  const kafka = await startNode({ memory: true, configs, topics: ["denied", "open"] });
  onTestFinished(() => kafka.close());
  const client = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => client.close());
  const acl = { resourceType: 2, resourceName: "denied", resourcePatternType: 3, principal: "User:ANONYMOUS" };
  await client.request("any", createAcls, { creations: [{ ...acl, host: "*", operation: 3, permissionType: 2 }] });
  const offsets = ["denied", "open"].map((topic) => ({ topic, partition: 0, offset: 0 }));
  await expect(resetOffsets(client, "g", offsets, "consumer")).rejects.toThrow("may not read topic denied");
  expect((await findGroup(client, "g")).committed).toEqual([]);
});
