import { SeededRandom } from "@chronik/testkit";
import { describe, expect, it } from "vitest";
import { ACCEPTED_RISKS_CONFIG, STANDARD_TOPIC_CONFIG, UNCLEAN_ELECTIONS } from "../config/index.ts";
import type { Finding } from "../finding.ts";
import { ALL_NODES } from "../metadata/index.ts";
import { createTopic, TestCluster, TOPIC_ID } from "../metadata/testing/cluster.ts";
import { newTopicId } from "../metadata/topic-id.ts";
import { RiskCheck, type RiskInputs } from "./risks.ts";
import type { RiskOptions } from "./setting-risks.ts";
import { SAFE_OPTIONS } from "./testing/safe-options.ts";

const ONE_COPY = { topicDefaults: { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 1 } };

class Scene {
  readonly cluster = new TestCluster().register(1, 2, 3);
  readonly #random = new SeededRandom(1);

  create(name: string, configs: Record<string, string> = {}, more: Parameters<typeof createTopic>[0] = {}): this {
    const own = Object.entries(configs).map(([name, value]) => ({ name, value }));
    const topicId = newTopicId(this.#random);
    this.cluster.do(createTopic({ name, topicId, replicationFactor: 3, configs: own, ...more }));
    return this;
  }

  set(name: string, value: string): this {
    const changes = [{ name, operation: "set" as const, value }];
    this.cluster.do({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes });
    return this;
  }

  findings(options: Partial<RiskOptions> = {}, inputs: Partial<RiskInputs> = {}): Finding[] {
    const { image } = this.cluster;
    const check = new RiskCheck({
      options: { ...SAFE_OPTIONS, ...options },
      image,
      nodes: [...image.nodes.values()],
      abandonedPoint: null,
      mayDescribe: () => true,
      ...inputs,
    });
    for (const topic of image.topics.values()) check.add(topic);
    const findings = [...check.findings()];
    expect(findings.filter(({ isProblem }) => isProblem)).toEqual([]);
    return findings;
  }

  /** The notes as `kind: command; command`. */
  notes(...args: Parameters<Scene["findings"]>): string[] {
    return this.findings(...args).map(({ kind, commands }) =>
      [kind, ...commands.map((each) => each.args.join(" "))].join(": "),
    );
  }
}

describe("the nodes' settings", () => {
  it("are reported in a cluster of three nodes, and not in a smaller one", () => {
    const scene = new Scene().create("orders");
    expect(scene.notes()).toEqual([]);
    expect(scene.notes(ONE_COPY)).toEqual(["unsafeMinIsr: configs set --cluster min.insync.replicas=2"]);
    expect(scene.notes(ONE_COPY, { nodes: [{ nodeId: 1 }, { nodeId: 2 }] })).toEqual([]);
  });

  it("yield to the cluster's dynamic ones", () => {
    const unsafe = { ...ONE_COPY, uncleanElections: true };
    expect(new Scene().findings(unsafe)).toMatchObject([{ isLocal: true }, { isLocal: true }]);
    expect(new Scene().set("min.insync.replicas", "2").set(UNCLEAN_ELECTIONS, "false").notes(unsafe)).toEqual([]);
    expect(new Scene().set("min.insync.replicas", "1").set(UNCLEAN_ELECTIONS, "true").findings()).toMatchObject([
      { kind: "unsafeMinIsr", isLocal: false },
      { kind: "unsafeElections", isLocal: false },
    ]);
  });

  it("include those of an internal topic until it exists", () => {
    const options = { replicationFactorDefault: 2, offsetsTopicReplicationFactor: 1 };
    const scene = new Scene();
    expect(scene.findings(options)[0]!.advice).toContain(
      "set default.replication.factor=3, offsets.topic.replication.factor=3 in",
    );
    expect(scene.create("__consumer_offsets").findings(options)[0]!.advice).toContain(
      "default.replication.factor=3 in",
    );
    expect(scene.findings({ shareGroups: { topicMinInsyncReplicas: 1 } })).toMatchObject([
      { kind: "unsafeMinIsr", advice: expect.stringContaining("share.coordinator.state.topic.min.isr=2") },
    ]);
  });
});

describe("hosts", () => {
  const on = (...hosts: string[]) => hosts.map((host, at) => ({ nodeId: at + 1, controller: { host, port: 9192 } }));

  it.each([
    [["a", "b", "c"], undefined],
    [["127.0.0.1", "127.0.0.1", "localhost"], undefined],
    [["a", "A", "a"], "the 3 nodes run on only one host"],
    [["a", "b", "b"], "the 3 nodes run on only 2 hosts"],
    [["a", "b", "c", "b"], "nodes 2, 4 advertise the same host"],
  ])("of nodes at %j", (hosts, message) => {
    const findings = new Scene().findings({}, { nodes: on(...hosts) });
    expect(findings.map((each) => each.message.split(", so")[0])).toEqual(message === undefined ? [] : [message]);
  });

  it("may have several nodes that know of each other", () => {
    const nodes = [...on("a", "b", "c"), { ...on("a")[0]!, nodeId: 4, machine: 1 }];
    expect(new Scene().notes({}, { nodes })).toEqual([]);
  });

  it("are all that a single machine lacks, where two required copies would only stop writes", () => {
    const nodes = [{ nodeId: 1 }, { nodeId: 2, machine: 1 }, { nodeId: 3, machine: 1 }];
    const options = { ...ONE_COPY, replicationFactorDefault: 1 };
    expect(new Scene().notes(options, { nodes })).toEqual(["sharedHost"]);
  });
});

describe("the topics' settings", () => {
  it("are reported with the command that fixes each", () => {
    const scene = new Scene()
      .create("two", {}, { replicationFactor: 2 })
      .create("low", { "min.insync.replicas": "1" })
      .create("unclean", { [UNCLEAN_ELECTIONS]: "true" })
      .create("lazy", { "flush.messages": "100" })
      .create("strict", { "flush.messages": "1", "min.insync.replicas": "3", [UNCLEAN_ELECTIONS]: "false" });
    expect(scene.notes()).toEqual([
      "unsafeReplication: topics alter --replication-factor 3 two",
      "unsafeMinIsr: configs set --topic low min.insync.replicas=2",
      `unsafeElections: configs set --topic unclean ${UNCLEAN_ELECTIONS}=false`,
      "unsafeFlush: configs delete --topic lazy flush.messages",
    ]);
  });

  it("are not reported twice, nor while a topic grows", () => {
    const scene = new Scene()
      .create("single", { "min.insync.replicas": "1" }, { replicationFactor: 1 })
      .create("older", { [UNCLEAN_ELECTIONS]: "true" }, { topicId: "2".padStart(32, "0") })
      .create("__transaction_state", { "min.insync.replicas": "1" }, { internal: true });
    scene.create("growing", {}, { replicationFactor: 2, topicId: TOPIC_ID });
    expect(scene.cluster.startReassignment(1, 2, 3).error).toBe(0);
    expect(scene.notes()).toEqual([]);
  });

  it("share one note, which names a few topics that the client may describe", () => {
    const scene = new Scene();
    for (let at = 0; at < 20; at++) scene.create(`${at < 15 ? "secret" : "open"}-${at}`, { "flush.messages": "9" });
    const findings = scene.findings({}, { mayDescribe: (topic) => topic.startsWith("open") });
    expect(findings).toMatchObject([{ message: expect.stringMatching(/^20 topics have .*: (open-\d+, ){3}…$/) }]);
    expect(findings[0]!.commands).toHaveLength(3);
    const hidden = scene.findings({}, { mayDescribe: () => false });
    expect(hidden).toMatchObject([{ kind: "unsafeFlush", commands: [] }]);
    expect(JSON.stringify([findings, hidden])).not.toContain("secret");
  });
});

describe("health.accepted.risks", () => {
  it("hides the kinds that it lists, and its dynamic value replaces the node's", () => {
    const nodeConfigs = new Map([["health.accepted.risks", { value: "unsafeElections", source: "static" } as const]]);
    const scene = new Scene();
    const options = { ...ONE_COPY, uncleanElections: true, nodeConfigs };
    expect(scene.findings(options)).toMatchObject([{ kind: "unsafeMinIsr" }]);
    scene.set("health.accepted.risks", "unsafeMinIsr");
    expect(scene.findings(options)).toMatchObject([{ kind: "unsafeElections" }]);
  });

  it("accepts that a backup is off only until it has stored another restore point", () => {
    const scene = new Scene().set("health.accepted.risks", "sharedHost,backupOff:7");
    const after = (round: number) => scene.notes({}, { nodes: [{ nodeId: 1 }], abandonedPoint: { round, timeMs: 0 } });
    expect(after(7)).toEqual([]);
    expect(after(8)).toEqual(["backupOff: configs set --cluster health.accepted.risks=sharedHost,backupOff:8"]);
  });

  it("accepts a risk that only an earlier release reported", () => {
    expect(ACCEPTED_RISKS_CONFIG.parse("unsafeBootstrap")).toMatchObject({ ok: true });
  });

  it.each(["backupOff", "lostRecords", "unsafeMinISR"])("rejects %s", (value) => {
    expect(ACCEPTED_RISKS_CONFIG.parse(`sharedHost,${value}`)).toMatchObject({
      ok: false,
      problem: expect.stringContaining(`unknown risk ${value}; use sharedHost`),
    });
  });
});
