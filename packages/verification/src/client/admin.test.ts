import {
  createPartitions,
  createTopics,
  deleteTopics,
  describeConfigs,
  electLeaders,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { Admin, type AdminOptions } from "./admin.ts";
import { ScriptedBrokers } from "./testing/scripted-brokers.ts";

const SPEC = { name: "new", partitions: 2, replicationFactor: 3 };

function administrating(options: Partial<AdminOptions> = {}) {
  const brokers = new ScriptedBrokers();
  /** Error codes to respond with, in order. The last one repeats. Null closes the connection. */
  const script: (number | null)[] = [0];
  const next = () => (script.length > 1 ? script.shift()! : script[0]!);
  brokers.on(createTopics, ({ body, respond, close }) => {
    const errorCode = next();
    if (errorCode === null) return close();
    respond({ topics: body.topics.map(({ name }) => ({ name, errorCode, errorMessage: null, configs: [] })) });
  });
  brokers.on(deleteTopics, ({ body, respond, close }) => {
    const errorCode = next();
    if (errorCode === null) return close();
    respond({ responses: body.topics.map(({ name }) => ({ name, errorCode })) });
  });
  brokers.on(createPartitions, ({ body, respond, close }) => {
    const errorCode = next();
    if (errorCode === null) return close();
    respond({ results: body.topics.map(({ name }) => ({ name, errorCode })) });
  });
  brokers.on(incrementalAlterConfigs, ({ body, respond, close }) => {
    const errorCode = next();
    if (errorCode === null) return close();
    const response = ({ resourceType, resourceName }: (typeof body.resources)[number]) => {
      return { errorCode, errorMessage: null, resourceType, resourceName };
    };
    respond({ responses: body.resources.map(response) });
  });
  brokers.on(electLeaders, ({ respond }) => respond({ replicaElectionResults: [] }));
  brokers.on(describeConfigs, ({ body, respond }) => {
    const { resourceType, resourceName } = body.resources[0]!;
    const configs = [{ name: "a", value: "1", readOnly: false, isSensitive: false, synonyms: [] }];
    respond({ results: [{ errorCode: 0, errorMessage: null, resourceType, resourceName, configs }] });
  });
  const admin = new Admin({ ...brokers.options("a"), retryBackoffMs: 10, timeoutMs: 200, ...options });
  admin.start();
  brokers.queue.runFor(20);
  const outcome = () => brokers.history.operations.map(({ f, type }) => `${f} ${type}`);
  return { brokers, queue: brokers.queue, admin, script, outcome };
}

describe("Admin", () => {
  it.each([
    ["that succeeds", [0], "ok"],
    ["that is rejected", [errorCodes.INVALID_PARTITIONS], "fail"],
    ["of an existing topic", [errorCodes.TOPIC_ALREADY_EXISTS], "fail"],
    ["that gets a response only on retry", [null, errorCodes.TOPIC_ALREADY_EXISTS], "ok"],
    ["that times out once", [errorCodes.REQUEST_TIMED_OUT, 0], "ok"],
    ["with an unknown outcome", [errorCodes.REQUEST_TIMED_OUT], "info"],
    ["that fails after an attempt that may have succeeded", [null, errorCodes.INVALID_REQUEST], "info"],
  ] as const)("records a creation %s", (_, responses, type) => {
    const { admin, queue, script, outcome } = administrating();
    script.splice(0, script.length, ...responses);
    let created: boolean | undefined;
    admin.createTopic(SPEC, (is) => {
      created = is;
    });
    queue.runFor(600);
    expect(outcome()).toEqual([`create-topic ${type}`]);
    expect(created).toBe(type === "ok");
  });

  it.each([
    ["that succeeds", [0], "ok"],
    ["that is rejected", [errorCodes.INVALID_PARTITIONS], "fail"],
    ["that gets a response only on retry", [null, errorCodes.INVALID_PARTITIONS], "ok"],
    ["with an unknown outcome", [errorCodes.REQUEST_TIMED_OUT], "info"],
  ] as const)("records a partition increase %s", (_, responses, type) => {
    const { admin, queue, script, outcome } = administrating();
    script.splice(0, script.length, ...responses);
    admin.growTopic("new", 3);
    queue.runFor(600);
    expect(outcome()).toEqual([`grow-topic ${type}`]);
  });

  it.each([
    ["that succeeds", [0], "ok"],
    ["that is rejected", [errorCodes.INVALID_CONFIG], "fail"],
    ["that may have happened", [null, errorCodes.INVALID_CONFIG], "info"],
  ] as const)("records a configuration change %s", (_, responses, type) => {
    const { admin, queue, script, outcome } = administrating();
    script.splice(0, script.length, ...responses);
    admin.alterTopic("new", ["segment.ms", "7"]);
    queue.runFor(600);
    expect(outcome()).toEqual([`alter-topic ${type}`]);
  });

  it("becomes idle after a leader election", () => {
    const { admin, queue } = administrating();
    admin.stop();
    admin.electLeaders();
    expect(admin.idle).toBe(false);
    queue.runFor(600);
    expect(admin.idle).toBe(true);
  });

  it.each([
    ["that succeeds", [0], "ok"],
    ["on a node that does not know the topic yet", [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 0], "ok"],
    ["of an unknown topic", [errorCodes.UNKNOWN_TOPIC_OR_PARTITION], "fail"],
    ["that may have happened", [null, errorCodes.UNKNOWN_TOPIC_OR_PARTITION], "info"],
    ["that never gets a response", [null], "info"],
  ] as const)("records a deletion %s", (_, responses, type) => {
    const { admin, queue, script, outcome } = administrating();
    script.splice(0, script.length, ...responses);
    admin.deleteTopic("old");
    queue.runFor(600);
    expect(outcome()).toEqual([`delete-topic ${type}`]);
  });

  it("describes a topic", () => {
    const { admin, queue } = administrating();
    const results: unknown[] = [];
    admin.describeTopic("t", (configs) => results.push(configs));
    queue.runFor(50);
    expect(results).toContainEqual(new Map([["a", "1"]]));
  });

  it("creates and deletes its own topics, and is idle once stopped with no request in flight", () => {
    const { admin, queue, outcome } = administrating({ intervalMs: 20, topicsMax: 2 });
    queue.runFor(2000);
    let idle = false;
    admin.onIdle = () => {
      idle = true;
    };
    admin.createTopic(SPEC);
    admin.stop();
    expect(admin.idle).toBe(false);
    queue.runFor(500);
    expect([admin.idle, idle]).toEqual([true, true]);
    expect(new Set(outcome())).toEqual(
      new Set(["create-topic ok", "delete-topic ok", "grow-topic ok", "alter-topic ok"]),
    );
  });
});
