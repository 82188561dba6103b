import { showStatus } from "@chronik/cli/client-commands";
import { addAcls, Cluster } from "@chronik/client";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import { RecordedOutput } from "../storage-directory.ts";

/** Returns the status that a user sees who may describe the cluster and the given topics. */
async function statusWith(...describable: string[]) {
  const configs = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": true,
  };
  const topics = [{ name: "open", partitions: 2 }, { name: "secret" }];
  const kafka = await startCluster({ nodes: 1, memory: true, configs, topics });
  onTestFinished(() => kafka.close());
  const bootstrapServer = [{ host: "127.0.0.1", port: kafka.nodes[0]!.port }];
  const client = new Cluster(bootstrapServer);
  onTestFinished(() => client.close());
  const acl = { patternType: "LITERAL", host: "*", permission: "ALLOW", operation: "DESCRIBE" } as const;
  const onTopic = (resourceName: string, principal: string) =>
    ({ ...acl, resourceType: "TOPIC", resourceName, principal }) as const;
  await addAcls(client, [
    onTopic("*", "User:other"),
    ...describable.map((name) => onTopic(name, "User:ANONYMOUS")),
    { ...acl, resourceType: "CLUSTER", resourceName: "kafka-cluster", principal: "User:ANONYMOUS" },
  ]);
  const [text, json] = [new RecordedOutput(), new RecordedOutput()];
  const code = await showStatus({ bootstrapServer, wait: 60 }, text);
  await showStatus({ bootstrapServer, json: true }, json);
  return { code, text: text.text, json: json.objects[0]! };
}

test("reports that topics are hidden from a user who may describe only the cluster", async () => {
  const { code, text, json } = await statusWith();
  expect(text).toContain("partitions:  0 visible; this user may not describe some topics");
  expect(text).toContain("groups:      none visible");
  expect(text).toContain("the Describe permission on all topics");
  expect(text).not.toContain("secret");
  expect(json).toMatchObject({
    partitions: { total: 0, hasHiddenTopics: true },
    findings: [{ kind: "hiddenTopics", isProblem: false }],
  });
  // The node checks the hidden topics itself.
  expect(code).toBe(0);
});

test("marks the count as partial if only some topics are hidden", async () => {
  expect((await statusWith("open")).text).toContain("partitions:  2 visible; this user may not describe some topics");
});

test("reports no hidden topics to a user who may describe all of them", async () => {
  const { text, json } = await statusWith("*");
  expect(text).toMatch(/partitions: {2}\d+, all in sync/);
  expect(json.findings).toEqual([]);
  expect(json.partitions).not.toHaveProperty("hasHiddenTopics");
});
