import { addAcls, changeConfigs, resetOffsets, scram } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import { ShareMember } from "../share-member.ts";
import { TestConsole } from "./running-console.ts";

const mechanism = "SCRAM-SHA-256";
const user = (username: string) => ({ mechanism, username, password: `${username}-secret` }) as const;

test("shows a share group within the viewer's ACLs, and resets and deletes it", { tags: ["long"] }, async () => {
  const node = await TestConsole.start({
    configs: {
      listeners: "SASL_PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
      "sasl.enabled.mechanisms": mechanism,
      "chronik.bootstrap.users": ["admin", "bob"]
        .map((name) => `${mechanism}=[name=${name},password=${name}-secret]`)
        .join(),
      "super.users": "User:admin",
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "share.coordinator.state.topic.num.partitions": "1",
    },
  });
  onTestFinished(() => node.close());
  const client = node.client({ sasl: scram(user("admin")) });
  const [admin, bob] = [node.browser(), node.browser()];
  await Promise.all([admin.open(), bob.open()]);
  await admin.send("POST", "/api/session", user("admin"));
  await bob.send("POST", "/api/session", user("bob"));
  const topics = [
    { name: "jobs", configs: [] },
    { name: "dlq.jobs", configs: [{ name: "errors.deadletterqueue.group.enable", value: "true" }] },
  ].map((topic) => ({ ...topic, numPartitions: 1, replicationFactor: 1 }));
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  const deadLetters = { name: "errors.deadletterqueue.topic.name", value: "dlq.jobs" };
  await changeConfigs(client, { type: "group", name: "workers" }, [deadLetters]);
  for (const value of ["a", "b", "c"]) {
    expect(await admin.send("POST", "/api/topics/jobs/records", { key: null, value })).toMatchObject({ status: 200 });
  }
  const partition = { topic: "jobs", partition: 0 };
  await resetOffsets(client, "workers", [{ ...partition, offset: 0 }], "share");

  const member = await ShareMember.join(client, "workers", "jobs");
  await member.acquire();
  await member.acknowledge(1, "reject");
  await member.acknowledge(0, "release");
  await member.acquire();
  await vi.waitFor(async () => {
    expect((await admin.get("/api/groups/workers/deliveries")).body).toEqual({
      deadLetterTopic: "dlq.jobs",
      missingNodes: [],
      partitions: [{ ...partition, inFlight: 2, redelivered: 1, deadLettered: 1 }],
    });
    expect((await admin.get("/api/groups/workers")).body).toMatchObject({
      type: "share",
      totalLag: "2",
      members: [{ protocol: "share", assignment: [{ topic: "jobs", partitions: [0] }] }],
      offsets: [{ ...partition, committed: "0", end: "3", memberId: null }],
    });
  }, 30_000);
  expect((await admin.get("/api/topic-usage?search=jobs")).body.topics).toContainEqual(
    expect.objectContaining({ name: "jobs", groups: ["workers"] }),
  );
  const reset = { offsets: [{ ...partition, offset: "3" }] };
  expect((await admin.send("PATCH", "/api/groups/workers/offsets", reset)).status).toBe(409);
  await member.leave();
  const preview = await admin.get("/api/groups/workers/reset-preview?to=start");
  expect(preview.body.effect).toEqual({ repeated: 1, skipped: 0 });

  expect((await bob.get("/api/groups/workers/deliveries")).status).toBe(403);
  const acl = { principal: "User:bob", host: "*", permission: "ALLOW", operation: "DESCRIBE" } as const;
  await addAcls(client, [{ ...acl, resourceType: "GROUP", resourceName: "workers", patternType: "LITERAL" }]);
  expect((await bob.get("/api/groups/workers/deliveries")).body).toEqual({
    deadLetterTopic: null,
    missingNodes: [],
    partitions: [],
  });

  expect((await admin.send("PATCH", "/api/groups/workers/offsets", reset)).status).toBe(200);
  expect((await admin.get("/api/groups/workers")).body).toMatchObject({ type: "share", totalLag: "0" });
  expect((await admin.send("DELETE", "/api/groups/workers")).status).toBe(200);
  expect((await admin.get("/api/groups/workers/deliveries")).status).toBe(404);
});
