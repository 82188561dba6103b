import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type ConfigSources, loadConfig } from "./load.ts";
import { openToOthers } from "./open-to-others.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-config-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function load(sources: Partial<ConfigSources>) {
  return loadConfig({
    file: undefined,
    environment: {},
    overrides: [],
    flags: [],
    workingDir: directory,
    ...sources,
  });
}

const overridden = (...overrides: string[]) => load({ overrides }).config;

function problems(...overrides: string[]): string[] {
  try {
    load({ overrides });
  } catch (error) {
    expect(error).toBeInstanceOf(ServerError);
    expect((error as ServerError).code).toBe("INVALID_CONFIGURATION");
    return (error as Error).message.split("\n");
  }
  return [];
}

const THREE = "controller.quorum.voters=1@a:9192,2@b:9193,3@c:9194";

describe("with no configuration at all", () => {
  it("is a standalone node on localhost", () => {
    const config = overridden();
    expect(config).toMatchObject({
      nodeId: 1,
      clusterId: null,
      dataDir: join(directory, ".chronik/node-1"),
      raftListener: { host: "127.0.0.1", port: 9192 },
      adminListener: { host: "127.0.0.1", port: 9292 },
      clientListeners: [
        {
          name: "PLAINTEXT",
          bind: { host: "localhost", port: 9092 },
          advertised: { host: "localhost", port: 9092 },
        },
      ],
    });
    expect([...config.voters]).toEqual([[1, { host: "localhost", port: 9192 }]]);
    expect(config.broker).toMatchObject({
      voters: [1],
      replicationFactorDefault: null,
      offsetsTopicReplicationFactor: 3,
    });
  });
});

it("accepts replication factors that exceed the current cluster size", () => {
  const { broker } = overridden("default.replication.factor=3", "offsets.topic.replication.factor=5");
  expect(broker).toMatchObject({ replicationFactorDefault: 3, offsetsTopicReplicationFactor: 5 });
});

describe("a node that joins", () => {
  const JOINS = ["cluster.id=c", "node.id=4", "controller.quorum.bootstrap.servers=a:9192,[::1]:9193"];

  it("has no initial voters and advertises its own address", () => {
    const config = overridden(...JOINS, "listeners=PLAINTEXT://:9095,CONTROLLER://four:9195");
    expect([...config.voters]).toEqual([]);
    expect(config.broker).toMatchObject({ voters: [], replicationFactorDefault: null });
    expect(config.broker.peering).toEqual({
      address: { host: "four", port: 9195 },
      voters: new Map(),
      bootstrapServers: [
        { host: "a", port: 9192 },
        { host: "::1", port: 9193 },
      ],
      autoJoin: false,
    });
    const advertised = "advertised.listeners=CONTROLLER://four.example:9195";
    expect(overridden(...JOINS, advertised).broker.peering.address).toEqual({ host: "four.example", port: 9195 });
  });

  it("may list the initial voters; a node that is one of them does not join", () => {
    expect(overridden(...JOINS, THREE).broker.voters).toEqual([]);
    const initialVoter = overridden(...JOINS, THREE, "node.id=2");
    expect(initialVoter.broker.voters).toEqual([1, 2, 3]);
    expect(initialVoter.broker.peering.address).toMatchObject({ host: "b", port: 9193 });
  });

  it("requires the cluster id and nonzero ports", () => {
    expect(problems("controller.quorum.bootstrap.servers=a:1")).toEqual([expect.stringMatching(/^cluster.id: must/)]);
    const wrong = '--override: controller.quorum.bootstrap.servers: "a:0" is not host:port';
    expect(problems("cluster.id=c", "controller.quorum.bootstrap.servers=a:0")).toEqual([wrong]);
  });
});

describe("segments are rolled by age", () => {
  const segmentMs = (...overrides: string[]) => overridden(...overrides).broker.topicDefaults.segmentMs;

  it("uses log.roll.ms, then log.roll.hours, then one week", () => {
    expect(segmentMs()).toBe(7 * 24 * 3_600_000);
    expect(segmentMs("log.roll.hours=2")).toBe(7_200_000);
    expect(segmentMs("log.roll.hours=2", "log.roll.ms=5")).toBe(5);
    expect(overridden("log.roll.hours=2").broker.nodeConfigs.get("log.roll.ms")?.value).toBe("7200000");
  });
});

describe("retention time", () => {
  const retentionMs = (...overrides: string[]) => overridden(...overrides).broker.topicDefaults.retentionMs;

  it("uses log.retention.ms, then .minutes, then .hours, then one week", () => {
    expect(retentionMs()).toBe(7 * 24 * 3_600_000);
    expect(retentionMs("log.retention.hours=2")).toBe(7_200_000);
    expect(retentionMs("log.retention.hours=2", "log.retention.minutes=3")).toBe(180_000);
    expect(retentionMs("log.retention.minutes=3", "log.retention.ms=5")).toBe(5);
    expect(retentionMs("log.retention.hours=-1")).toBe(-1);
    expect(overridden("log.retention.hours=2").broker.nodeConfigs.get("log.retention.ms")?.value).toBe("7200000");
  });
});

describe("precedence", () => {
  it("flag over override over environment over file over default", () => {
    writeFileSync(join(directory, "p"), "num.partitions=1\nbroker.rack=file\nlog.dirs=file\nnode.id=11\n");
    const { config } = load({
      file: "p",
      environment: { KAFKA_BROKER_RACK: "environment", KAFKA_LOG_DIRS: "environment", KAFKA_NODE_ID: "12" },
      overrides: ["log.dirs=override", "node.id=13"],
      flags: [{ name: "node.id", value: "14", origin: "--node-id" }],
    });
    expect(config.broker.partitionCountDefault).toBe(1);
    expect(config.broker.rack).toBe("environment");
    expect(config.dataDir).toBe(join(directory, "override"));
    expect(config.nodeId).toBe(14);
  });

  it("treats Kafka's synonyms as the same setting", () => {
    expect(overridden("broker.id=7", "log.dir=/data/x")).toMatchObject({ nodeId: 7, dataDir: "/data/x" });
    expect(overridden("node.id=1", "broker.id=7").nodeId).toBe(7);
  });

  it("prefers log.dirs to log.dir within a file, in either order", () => {
    writeFileSync(join(directory, "p"), "log.dirs=/a\nlog.dir=/b\n");
    expect(load({ file: "p" }).config.dataDir).toBe("/a");
  });

  it("remembers what was set and what was not", () => {
    const { nodeConfigs } = overridden("min.insync.replicas=2", THREE, "cluster.id=c").broker;
    expect(nodeConfigs.get("min.insync.replicas")).toEqual({ value: "2", source: "static" });
    expect(nodeConfigs.get("num.partitions")).toEqual({ value: "1", source: "default" });
    expect(nodeConfigs.get("offsets.topic.replication.factor")).toEqual({ value: "3", source: "default" });
    expect(nodeConfigs.has("broker.rack")).toBe(false);
  });
});

describe("listeners", () => {
  it("binds to all interfaces but never advertises a wildcard", () => {
    expect(overridden("listeners=PLAINTEXT://:9092,CONTROLLER://:9093")).toMatchObject({
      raftListener: { host: "", port: 9093 },
      clientListeners: [{ bind: { host: "", port: 9092 }, advertised: { host: hostname(), port: 9092 } }],
    });
  });

  it("accepts Kafka's usual two listeners with different advertised addresses", () => {
    const config = overridden(
      "listeners=INSIDE://0.0.0.0:29092,OUTSIDE://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093",
      "advertised.listeners=INSIDE://broker:29092,OUTSIDE://localhost:9092,CONTROLLER://broker:9093",
      "listener.security.protocol.map=INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
      "process.roles=broker, controller",
    );
    expect(config.clientListeners.map(({ name, advertised }) => [name, advertised.host])).toEqual([
      ["INSIDE", "broker"],
      ["OUTSIDE", "localhost"],
    ]);
  });

  it("reads IPv6 addresses in brackets", () => {
    expect(overridden("listeners=PLAINTEXT://[::1]:9092").clientListeners[0]?.bind).toEqual({
      host: "::1",
      port: 9092,
    });
  });

  it("allows an IPv4 and an IPv6 listener to share a port", () => {
    const map = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SIX:PLAINTEXT,CONTROLLER:PLAINTEXT";
    const { clientListeners } = overridden(map, "listeners=PLAINTEXT://127.0.0.1:1,SIX://[::1]:1");
    expect(clientListeners.map(({ bind }) => bind.host)).toEqual(["127.0.0.1", "::1"]);
  });

  it("without a controller listener, listens for Raft on the node's voter port", () => {
    const voters = ["node.id=2", THREE, "cluster.id=c"];
    expect(overridden(...voters).raftListener).toEqual({ host: "0.0.0.0", port: 9193 });
    expect(overridden("listeners=PLAINTEXT://x:1", ...voters).raftListener).toEqual({ host: "0.0.0.0", port: 9193 });
    expect(overridden("listeners=PLAINTEXT://x:1").raftListener).toEqual({ host: "0.0.0.0", port: 9192 });
  });
});

describe("port flags", () => {
  const listeners = (ports: ConfigSources["ports"], ...overrides: string[]) =>
    load({ ports: ports!, overrides }).config.broker.nodeConfigs.get("listeners")?.value;

  it("create listeners", () => {
    expect(listeners({ port: "1" })).toBe("PLAINTEXT://localhost:1");
    expect(listeners({ raftPort: "2" })).toBe("PLAINTEXT://localhost:9092");
    expect(listeners({ port: "1", raftPort: "2" })).toBe("PLAINTEXT://localhost:1");
  });

  it("change only the port of the default controller listener", () => {
    const raft = (raftPort: string, ...overrides: string[]) =>
      load({ ports: { raftPort }, overrides }).config.raftListener;
    expect(raft("2")).toEqual({ host: "127.0.0.1", port: 2 });
    expect(raft("0")).toEqual({ host: "127.0.0.1", port: 0 });
    expect(raft("2", "listeners=PLAINTEXT://:1", THREE, "cluster.id=c")).toEqual({ host: "0.0.0.0", port: 2 });
    expect(() => raft("9092")).toThrow("--raft-port: a client listener also has port 9092");
    for (const text of ["", "x", "65536"]) expect(() => raft(text)).toThrow(`--raft-port: "${text}" is not a port`);
  });

  it("leave other configured listeners unchanged", () => {
    const set = ["listeners=PLAINTEXT://:5, Peers://a:6,SSL://:7", "controller.listener.names=Peers"];
    const map = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:PLAINTEXT,Peers:PLAINTEXT";
    expect(listeners({ raftPort: "2" }, ...set, map)).toBe("PLAINTEXT://:5,SSL://:7,Peers://a:2");
    expect(listeners({ port: "1" }, ...set, map)).toBe("PLAINTEXT://localhost:1,Peers://a:6");
  });
});

describe("the default controller listener", () => {
  const LOCAL = "listeners=PLAINTEXT://localhost:1";

  it("binds to loopback unless the configuration mentions other nodes", () => {
    const host = (...overrides: string[]) => overridden(...overrides).raftListener.host;
    expect([host(), host(LOCAL), host(LOCAL, "controller.quorum.voters=1@localhost:5")]).toEqual(
      Array(3).fill("127.0.0.1"),
    );
    const others = [
      [THREE, "cluster.id=c"],
      ["controller.quorum.bootstrap.servers=a:1", "cluster.id=c"],
      ["controller.quorum.voters=1@a:1"],
      ["advertised.listeners=CONTROLLER://a:1"],
      ["listeners=PLAINTEXT://:1"],
    ];
    for (const named of others) expect(host(...named), String(named)).toBe("0.0.0.0");
    const opened = openToOthers(overridden());
    expect(opened.raftListener).toEqual({ host: "0.0.0.0", port: 9192 });
    expect(opened.broker.peering.address).toEqual({ host: hostname(), port: 9192 });
  });

  it("uses an ephemeral port if clients do, as does the admin listener; explicit ports are kept", () => {
    const free = "listeners=PLAINTEXT://localhost:0";
    const ports = (...overrides: string[]) => {
      const { raftListener, adminListener } = overridden(free, ...overrides);
      return [raftListener.port, adminListener?.port ?? null];
    };
    expect(ports()).toEqual([0, 0]);
    expect(ports("controller.quorum.voters=1@localhost:5", "chronik.admin.port=6")).toEqual([5, 6]);
    expect(ports("chronik.admin.port=0")).toEqual([0, null]);
  });
});

describe("reports all problems at once, one sentence each", () => {
  it.each([
    ["num.partitions=many", "--override: num.partitions=many must be an integer from 1 to 2147483647"],
    ["node.id=-1", "--override: node.id=-1 must be an integer from 0 to 2147483647"],
    [
      "principal.builder.class=org.example.Builder",
      "--override: principal.builder.class is not supported: Java classes cannot be loaded; remove it",
    ],
    ["log.retention.ms=-2", "--override: log.retention.ms=-2 must be an integer from -1 to 9223372036854775807"],
    ["listeners=9092", '--override: listeners: "9092" is not name://host:port'],
    ["listeners=PLAINTEXT://x:70000", '--override: listeners: "PLAINTEXT://x:70000" is not name://host:port'],
    [
      "listeners=CONTROLLER://:9093",
      "--override: listeners: has no client listener; add one, e.g. PLAINTEXT://localhost:9092",
    ],
    ["ssl.client.auth=yes", "--override: ssl.client.auth=yes must be none or requested or required"],
    [
      "listeners=INSIDE://:9092",
      "--override: listeners: INSIDE has no protocol; add INSIDE:PLAINTEXT to listener.security.protocol.map",
    ],
    ["listeners=PLAINTEXT://a:1,PLAINTEXT://b:2", "--override: listeners: PLAINTEXT is listed twice"],
    ["listeners=PLAINTEXT://:1,CONTROLLER://:1", "--override: listeners: port 1 is listed twice"],
    [
      "listener.security.protocol.map=PLAINTEXT:TLS",
      '--override: listener.security.protocol.map: "PLAINTEXT:TLS" is not name:protocol, where protocol is one ' +
        "of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
    ],
    ['node.id="1"', '--override: node.id="1": the quotes are part of the value; remove them'],
    ['listeners="PLAINTEXT://:1,B://:2"', "--override: listeners: the quotes are part of the value; remove them"],
    [
      "node.id=1 # the first",
      "--override: node.id=1 # the first: the comment is part of the value; put it on a line of its own",
    ],
    ["num.partitions=\u200b3", "--override: num.partitions=\\u200b3: the value contains invisible characters"],
    ["num.partitions=", "--override: num.partitions (empty) must be an integer from 1 to 2147483647"],
    [
      "advertised.listeners=PLAINTEXT://0.0.0.0:9092",
      "--override: advertised.listeners: clients cannot connect to 0.0.0.0:9092; name a host",
    ],
    ["advertised.listeners=OTHER://x:1", "--override: advertised.listeners: OTHER is not among the listeners"],
    ["controller.listener.names=A,B", "--override: controller.listener.names: must name exactly one listener"],
    ["controller.quorum.voters=1@localhost", '--override: controller.quorum.voters: "1@localhost" is not id@host:port'],
    [
      "controller.quorum.voters=2@localhost:9192",
      "--override: controller.quorum.voters: node.id=1 is not among the voters (2); add it, change node.id, or " +
        "join with controller.quorum.bootstrap.servers",
    ],
    [
      THREE,
      "cluster.id: must be set to the same value on every node of a multi-node cluster (CLUSTER_ID, " +
        "--cluster-id, or cluster.id in the file)",
    ],
    ["cluster.id=a b", "--override: cluster.id: must be 1 to 64 letters, digits, - and _"],
    ["log.dirs=/a,/b", "--override: log.dirs: must name exactly one directory"],
    [
      "group.min.session.timeout.ms=1800001",
      "--override: group.min.session.timeout.ms: 1800001 is more than group.max.session.timeout.ms, which is 1800000",
    ],
    ["x", "--override x: must be name=value"],
  ])("%s", (override, sentence) => {
    expect(problems(override)).toEqual([sentence]);
  });

  it("compaction lags that contradict each other", () => {
    const lags = ["log.cleaner.max.compaction.lag.ms=1", "log.cleaner.min.compaction.lag.ms=2"];
    const sentence = "log.cleaner.min.compaction.lag.ms: 2 is more than log.cleaner.max.compaction.lag.ms, which is 1";
    expect(problems(...lags)).toEqual([`--override: ${sentence}`]);
  });

  it("several problems together", () => {
    expect(problems("authorizer.class.name=x", "num.partitions=0", "log.dirs=/a,/b")).toHaveLength(3);
  });

  it("names the line of the file and the variable", () => {
    writeFileSync(join(directory, "p"), "\nnum.partitions=0\n");
    const wrong = () => load({ file: "p", environment: { KAFKA_NODE_ID: "x" } });
    expect(wrong).toThrow(/\np line 2: num.partitions=0 must be/);
    expect(wrong).toThrow(/^KAFKA_NODE_ID: node.id=x must be/);
  });

  it("a missing file", () => {
    expect(() => load({ file: "nowhere.properties" })).toThrow(
      "cannot read the configuration file nowhere.properties: it does not exist",
    );
  });
});

describe("warns and continues", () => {
  it("for settings that have no effect", () => {
    expect(load({ environment: { KAFKA_PORT: "9092" } }).warnings).toEqual([
      expect.stringMatching(/^KAFKA_PORT: port has no effect: /),
    ]);
  });

  it("for an invalid share group setting", () => {
    const { config, warnings } = load({ overrides: ["group.share.max.size=many", "group.share.max.share.sessions=9"] });
    expect(warnings).toEqual([expect.stringMatching(/group.share.max.size=many must be .*; it has no effect$/)]);
    expect(config.broker.shareGroups).toMatchObject({ sizeMax: 200, sessionsMax: 9 });
    expect(config.broker.nodeConfigs.get("group.share.max.size")).toEqual({ value: "200", source: "default" });
  });

  it("for unknown names, with a suggestion", () => {
    writeFileSync(join(directory, "p"), "confluent.x=1\nlog.dris=1\nnum.partitions\u00a0=1\n");
    expect(load({ file: "p", overrides: ["broker.rak=x"] }).warnings).toEqual([
      "p line 1: unknown configuration confluent.x has no effect",
      "p line 2: unknown configuration log.dris has no effect; did you mean log.dirs?",
      "p line 3: unknown configuration num.partitions\\u00a0 has no effect; did you mean num.partitions?",
      "--override: unknown configuration broker.rak has no effect; did you mean broker.rack?",
    ]);
  });

  it("but not for an unknown chronik.* name, unless it is in a variable", () => {
    writeFileSync(join(directory, "p"), "chronik.color=red\n");
    expect(() => load({ file: "p" })).toThrow(
      "p line 1: unknown configuration chronik.color; correct the name or remove",
    );
    expect(() => load({ overrides: ["chronik.image.default=x"] })).toThrow("did you mean chronik.image.defaults?");
    const environment = {
      KAFKA_CHRONIK_COLOR: "red",
      KAFKA_CHRONIK_PORT: "tcp://10.0.0.1:9092",
      KAFKA_CHRONIK_PORT_9092_TCP_ADDR: "10.0.0.1",
      KAFKA_CHRONIK_SERVICE_HOST: "10.0.0.1",
      KAFKA_CHRONIK_SERVICE_PORT_ADMIN: "9480",
    };
    expect(load({ environment }).warnings).toEqual([
      "these variables are not node settings and have no effect: KAFKA_CHRONIK_COLOR",
    ]);
  });

  it("for other programs' variables in one line, and for near misses", () => {
    const environment = {
      KAFKA_BROKERS: "a:9092",
      KAFKA_CLIENT_ID: "app",
      KAFKA_COMPRESSION_TYPE: "brotli",
      KAFKA_LOG__DIRS: "/data",
      KAFKA_SASL_USERNAME: "app",
    };
    expect(load({ environment }).warnings).toEqual([
      "KAFKA_LOG__DIRS: unknown configuration log_dirs has no effect; did you mean KAFKA_LOG_DIRS (log.dirs)?",
      "these variables are not node settings and have no effect: KAFKA_BROKERS, " +
        "KAFKA_CLIENT_ID, KAFKA_SASL_USERNAME",
      expect.stringMatching(/^KAFKA_COMPRESSION_TYPE: compression.type=brotli .*; it has no effect$/),
    ]);
  });

  it("for quotes and comments that Java treats as part of the value", () => {
    const { config, warnings } = load({ overrides: ['log.dirs="/data"', "broker.rack=a # b"] });
    expect([config.dataDir, config.broker.rack]).toEqual([join(directory, '"/data"'), "a # b"]);
    expect(warnings).toEqual([
      "--override: broker.rack=a # b: the comment is part of the value; put it on a line of its own",
      '--override: log.dirs="/data": the quotes are part of the value; remove them',
    ]);
  });
});

it("for replica selectors other than the rack-aware one", () => {
  const selector = (value: string) => load({ overrides: [`replica.selector.class=${value}`] });
  for (const name of ["RackAwareReplicaSelector", "org.apache.kafka.common.replica.RackAwareReplicaSelector"]) {
    expect(selector(name)).toMatchObject({ config: { broker: { replicaSelector: "rackAware" } }, warnings: [] });
  }
  expect(selector("")).toMatchObject({ config: { broker: { replicaSelector: "leader" } }, warnings: [] });
  expect(selector("org.example.Nearest")).toMatchObject({
    config: { broker: { replicaSelector: "leader" } },
    warnings: [expect.stringContaining("replica.selector.class=org.example.Nearest has no effect: the only class")],
  });
});

it("treats empty lists as unset", () => {
  const empty = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "authorizer.class.name"];
  expect(load({ overrides: empty.map((name) => `${name}=`) }).warnings).toEqual([]);
});

it("silently keeps harmless settings for DescribeConfigs", () => {
  const { config, warnings } = load({ overrides: ["num.io.threads=16", "ssl.protocol=TLSv1.3"] });
  expect(warnings).toEqual([]);
  expect(config.broker.nodeConfigs.get("num.io.threads")).toEqual({ value: "16", source: "static" });
});

it("applies fetch.max.bytes", () => {
  const loaded = load({ overrides: ["fetch.max.bytes=2000"] });
  expect(loaded).toMatchObject({ config: { broker: { fetchBytesMax: 2000 } }, warnings: [] });
});

it("warns about an ignored value that clients could notice", () => {
  const overrides = [
    "log.cleaner.threads=0",
    "transaction.partition.verification.enable=false",
    "log.roll.jitter.ms=0",
  ];
  expect(load({ overrides }).warnings).toEqual([
    expect.stringMatching(/^--override: log.cleaner.threads=0 has no effect: /),
    expect.stringMatching(/^--override: transaction.partition.verification.enable=false has no effect: /),
  ]);
  expect(load({ overrides: ["group.consumer.session.timeout.ms=5000"] }).warnings).toEqual([
    expect.stringContaining("so members expire between their heartbeats"),
  ]);
});

it("passes offsets.retention.check.interval.ms to the broker", () => {
  expect(overridden("offsets.retention.check.interval.ms=1000").broker.offsetsRetentionCheckIntervalMs).toBe(1000);
});

it("starts with a message.max.bytes from Kafka that it cannot honor, and names the limit", () => {
  const overrides = ["message.max.bytes=200000000"];
  const { warnings } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: tmpdir() });
  expect(warnings).toEqual([expect.stringContaining("=200000000 exceeds socket.request.max.bytes=104857600")]);
});
