import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { KAFKA_SERVER_PROPERTIES } from "../../test/kafka-server-properties.ts";
import { loadConfig } from "./load.ts";

const directory = mkdtempSync(join(tmpdir(), "chronik-kafka-files-"));
afterAll(() => rmSync(directory, { recursive: true }));

function load({
  text,
  environment = {},
  overrides = [],
}: {
  text?: string;
  environment?: object;
  overrides?: string[];
}) {
  const file = text === undefined ? undefined : join(directory, "server.properties");
  if (file !== undefined) writeFileSync(file, text!);
  return loadConfig({ file, environment: { ...environment }, overrides, flags: [], workingDir: directory }).config;
}

describe("server.properties of an Apache Kafka download", () => {
  it("bootstraps a single-node cluster", () => {
    const config = load({ text: KAFKA_SERVER_PROPERTIES });
    expect(config).toMatchObject({
      clusterId: null,
      dataDir: "/tmp/kraft-combined-logs",
      raftListener: { host: "", port: 9093 },
      clientListeners: [{ bind: { host: "", port: 9092 }, advertised: { host: "localhost", port: 9092 } }],
    });
    expect([...config.voters.keys()]).toEqual([1]);
    expect(config.broker.peering.bootstrapServers).toEqual([]);
  });

  it.each([
    [`${hostname()}:9093`, []],
    ["[::1]:9093", []],
    ["advertised:9093", []],
    ["localhost:9094", ["localhost"]],
    ["a:9093", ["a"]],
    ["localhost:9093,b:9093,c:9093", ["b", "c"]],
  ])("with controller.quorum.bootstrap.servers=%s joins %j", (servers, others) => {
    const overrides = [
      `controller.quorum.bootstrap.servers=${servers}`,
      "advertised.listeners=CONTROLLER://advertised:9093",
      "cluster.id=c",
    ];
    const { voters, broker } = load({ text: KAFKA_SERVER_PROPERTIES, overrides });
    expect(broker.peering.bootstrapServers.map(({ host }) => host)).toEqual(others);
    expect(voters.size).toBe(others.length === 0 ? 1 : 0);
  });

  it.each(["broker", "controller"])("is suggested instead of %s.properties", (role) => {
    const listeners = role === "broker" ? "PLAINTEXT://localhost:9092" : "CONTROLLER://:9093";
    const text = `process.roles=${role}\nnode.id=2\nlisteners=${listeners}\ncontroller.quorum.bootstrap.servers=localhost:9093`;
    expect(() => load({ text })).toThrow(
      new RegExp(`^\\S+ line 1: process.roles=${role} is not supported: .* instead of ${role}.properties, [^\\n]*$`),
    );
  });
});

const COMMON = {
  CLUSTER_ID: "4L6g3nShT-eMCtK--X86sw",
  KAFKA_PROCESS_ROLES: "controller,broker",
  KAFKA_NODE_ID: "2",
  KAFKA_LISTENERS: "PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://0.0.0.0:9092",
  KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-2:19092,PLAINTEXT_HOST://localhost:39092",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT",
  KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER",
  KAFKA_INTER_BROKER_LISTENER_NAME: "PLAINTEXT",
  KAFKA_LOG_DIRS: "/tmp/kraft-combined-logs",
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1",
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1",
  KAFKA_JMX_PORT: "9101",
};

/** The prefix that Bitnami's images use. */
const CFG = Object.entries(COMMON).map(([name, value]) => [name.replace(/^KAFKA_/, "KAFKA_CFG_"), value]);

describe("the variables of a compose file", () => {
  it.each([
    ["one node", { ...COMMON, KAFKA_CONTROLLER_QUORUM_VOTERS: "2@kafka-2:9093" }, [2]],
    ["three", { ...COMMON, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093" }, [1, 2, 3]],
    [
      "three with a dynamic quorum",
      {
        ...COMMON,
        KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: "kafka-1:9093,kafka-2:9093",
        STORAGE_FORMAT_ARGS:
          "--initial-controllers 1@kafka-1:9093:1kAEUiavFNA51a9ULJXkYg,2@kafka-2:9093:PXGwIzzud543yD-NPVRZhw",
      },
      [1, 2],
    ],
    ["KAFKA_CFG_*", { ...Object.fromEntries(CFG), KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: "2@kafka-2:9093" }, [2]],
  ])("%s", (_, environment, initialVoters) => {
    const config = load({ environment });
    expect(config).toMatchObject({ nodeId: 2, clusterId: COMMON.CLUSTER_ID, dataDir: COMMON.KAFKA_LOG_DIRS });
    expect([...config.voters.keys()]).toEqual(initialVoters);
    expect(config.broker.peering.address).toMatchObject({ host: "kafka-2", port: 9093 });
    expect(config.clientListeners.map(({ advertised }) => advertised.port)).toEqual([19_092, 39_092]);
  });
});
