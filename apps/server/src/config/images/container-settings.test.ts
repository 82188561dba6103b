/** @module-tag repository */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readMounts } from "../../data-dir/mounts.ts";
import { loadConfig } from "../load.ts";

const FILE = join(import.meta.dirname, "../../../../../deploy/docker/server.properties");
const OWN = "/var/lib/chronik";
const KAFKA = "/var/lib/kafka/data";
const ANONYMOUS = { point: OWN, source: `/docker/volumes/${"ab".repeat(32)}/_data`, isReadOnly: false, type: "ext4" };
const FOR_KAFKA = { KAFKA_PROCESS_ROLES: "broker,controller" };

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-container-"));
});
afterEach(() => rmSync(root, { recursive: true }));

const named = (point: string) => ({
  point,
  source: "/docker/volumes/shop_kafka/_data",
  isReadOnly: false,
  type: "ext4",
});

function load(environment = {}, mounts = [ANONYMOUS], more = {}) {
  const container = { root, mounts };
  return loadConfig({ file: FILE, environment, overrides: [], flags: [], workingDir: root, container, ...more });
}

function write(path: string, text = "") {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text);
}

const writeNode = (path: string) =>
  write(`${path}/meta.properties`, "cluster.id=x\nnode.id=1\nchronik.format.version=1\n");

function writeKafka(path: string) {
  write(`${path}/meta.properties`, "version=1\ncluster.id=x\nnode.id=1\n");
  write(`${path}/orders-0/00000000000000000000.log`);
}

describe("the data directory", () => {
  it.each([
    [KAFKA, KAFKA],
    ["/var/lib/kafka", KAFKA],
    ["/bitnami", "/bitnami/kafka/data"],
    ["/bitnami/kafka", "/bitnami/kafka/data"],
    ["/tmp/kraft-combined-logs", "/tmp/kraft-combined-logs"],
    ["/etc/kafka/secrets", OWN],
  ])("with a volume at %s is %s", (point, dataDir) => {
    expect(load({}, [ANONYMOUS, named(point)])).toMatchObject({ config: { dataDir }, warnings: [] });
  });

  it("stays where a node's data is", () => {
    writeNode(OWN);
    expect(load({}, [named(OWN), named(KAFKA)])).toMatchObject({ config: { dataDir: OWN }, warnings: [] });
  });

  it("stays in the anonymous volume beside an unused one only if log.dirs says so", () => {
    writeNode(OWN);
    expect(() => load({}, [ANONYMOUS, named(KAFKA)])).toThrow(`the volume at ${KAFKA} is not used`);
    expect(load({ KAFKA_LOG_DIRS: OWN }, [ANONYMOUS, named(KAFKA)]).config.dataDir).toBe(OWN);
    expect(load({}, [ANONYMOUS, { ...ANONYMOUS, point: KAFKA }]).config.dataDir).toBe(OWN);
  });

  it("is a named volume at Chronik's own path, unless Kafka's volume has the node's data", () => {
    expect(load({}, [named(OWN), named(KAFKA)]).config.dataDir).toBe(OWN);
    writeNode(KAFKA);
    expect(load({}, [named(OWN), named(KAFKA)]).config.dataDir).toBe(KAFKA);
  });

  it("stays where it was while a mounted server.properties was ignored", () => {
    write("/mnt/shared/config/server.properties", `log.dirs=${KAFKA}`);
    expect(load({}, [named(OWN), named(KAFKA)]).config.dataDir).toBe(KAFKA);
    writeNode(OWN);
    expect(load({}, [named(OWN), named(KAFKA)]).config.dataDir).toBe(OWN);
  });

  it("is not guessed if two are possible", () => {
    const bind = { ...named(OWN), source: "/srv/shop" };
    expect(() => load({}, [bind, named(KAFKA)])).toThrow(`${OWN} and ${KAFKA} are both`);
    expect(() => load({}, [named(KAFKA), named("/bitnami")])).toThrow(`${KAFKA} and /bitnami/kafka/data are both`);
    writeNode(OWN);
    writeNode(KAFKA);
    expect(() => load({}, [ANONYMOUS, named(KAFKA)])).toThrow(`${OWN} and ${KAFKA} both contain the data`);
    expect(load({ KAFKA_LOG_DIRS: KAFKA }, [ANONYMOUS, named(KAFKA)]).config.dataDir).toBe(KAFKA);
  });

  it("does not hide Kafka's records until they are imported", () => {
    const mounts = [named(OWN), named(KAFKA)];
    writeKafka(KAFKA);
    expect(() => load({}, mounts)).toThrow(`import ${KAFKA} --data ${OWN}`);
    expect(() => load({ ...FOR_KAFKA, KAFKA_LOG_DIRS: KAFKA }, mounts)).toThrow(`import ${KAFKA} --data ${OWN}`);
    expect(() => load({ KAFKA_CONTROLLER_QUORUM_VOTERS: "1@a:1,2@b:1" }, mounts)).toThrow("all brokers into one node");
    writeNode(OWN);
    expect(load({}, mounts).config.dataDir).toBe(OWN);
  });

  it("is not created beside a read-only volume with Kafka's records", () => {
    writeKafka(KAFKA);
    expect(() => load({}, [named(OWN), { ...named(KAFKA), isReadOnly: true }])).toThrow(`import ${KAFKA} `);
  });

  it("is not created beside a directory of Kafka that cannot be read", () => {
    const mounts = [named(OWN), named("/bitnami")];
    // Root ignores permissions, but cannot follow a loop either.
    for (const directory of ["/bitnami/lost+found", "/bitnami/kafka/data"]) {
      expect(load({}, mounts).config.dataDir).toBe(OWN);
      mkdirSync(root + directory, { recursive: true });
      symlinkSync("meta.properties", `${root}${directory}/meta.properties`);
    }
    expect(() => load({}, mounts)).toThrow("cannot check whether /bitnami/kafka/data contains the records");
    writeNode(OWN);
    expect(load({}, mounts).config.dataDir).toBe(OWN);
  });

  it("names the variable that still points to Kafka's directory after an import", () => {
    writeKafka(KAFKA);
    writeNode(OWN);
    expect(() => load({ KAFKA_CFG_LOG_DIRS: KAFKA }, [named(OWN), named(KAFKA)])).toThrow(
      `KAFKA_CFG_LOG_DIRS: ${KAFKA} is Apache Kafka's directory; remove this setting to use the data in ${OWN}`,
    );
  });

  it("is reported as outdated if Kafka has run since the import", () => {
    writeKafka(KAFKA);
    write(`${KAFKA}/replication-offset-checkpoint`);
    writeNode(OWN);
    utimesSync(`${root}${OWN}/meta.properties`, 2000, 2000);
    const warningsIfKafkaRanAt = (seconds: number) => {
      utimesSync(`${root}${KAFKA}/replication-offset-checkpoint`, seconds, seconds);
      return load({}, [named(OWN), named(KAFKA)]).warnings;
    };
    expect(warningsIfKafkaRanAt(1000)).toEqual([]);
    expect(warningsIfKafkaRanAt(3000)).toEqual([expect.stringContaining(`Apache Kafka has run on ${KAFKA} since`)]);
  });

  it.each(["", "/data", "/kafka/data"])("waits for the import of /import/N%s, and reports an outdated one", (inner) => {
    const points = ["/import/1", "/import/2", "/import/topics.txt"];
    const mounts = [named(OWN), ...points.map((point) => ({ ...named(point), isReadOnly: true }))];
    const [first, second] = [`/import/1${inner}`, `/import/2${inner}`];
    for (const path of [first, second]) writeKafka(path);
    write("/import/topics.txt");
    expect(() => load({ KAFKA_NODE_ID: "7" }, mounts)).toThrow(`import ${first} ${second} --data ${OWN}`);
    expect(() => load({ KAFKA_LOG_DIRS: OWN }, mounts)).toThrow(`import ${first} ${second} --data ${OWN}`);
    writeNode(OWN);
    write(`${second}/replication-offset-checkpoint`);
    utimesSync(`${root}${OWN}/meta.properties`, 2000, 2000);
    expect(load({}, mounts).warnings).toEqual([expect.stringContaining(`Apache Kafka has run on ${second} since`)]);
    utimesSync(`${root}${second}/replication-offset-checkpoint`, 1000, 1000);
    expect(load({}, mounts).warnings).toEqual([]);
  });

  it("is not created beside data that is elsewhere in the volume", () => {
    writeNode("/bitnami/kafka");
    expect(() => load({}, [ANONYMOUS, named("/bitnami/kafka")])).toThrow("/bitnami/kafka contains the data of a node");
    writeKafka("/var/lib/kafka/kraft-logs");
    expect(() => load({}, [named(OWN), named("/var/lib/kafka")])).toThrow("import /var/lib/kafka/kraft-logs");
  });

  it("is not created if another directory has this node's data, whatever log.dirs is", () => {
    const environment = { ...FOR_KAFKA, KAFKA_NODE_ID: "1", KAFKA_LOG_DIRS: KAFKA };
    writeNode(OWN);
    expect(() => load(environment, [ANONYMOUS, named(KAFKA)])).toThrow(`${KAFKA} has no data, but ${OWN} contains`);
    rmSync(root + OWN, { recursive: true });
    writeNode("/bitnami/kafak/data");
    const mounts = [ANONYMOUS, named("/bitnami/kafak")];
    expect(() => load(FOR_KAFKA, mounts)).toThrow("but /bitnami/kafak/data contains");
    const shared = { ...environment, KAFKA_LOG_DIRS: "/bitnami/kafak/2" };
    expect(() => load(shared, mounts)).toThrow("but /bitnami/kafak/data contains");
    expect(load({ ...shared, KAFKA_NODE_ID: "2" }, mounts).config.dataDir).toBe("/bitnami/kafak/2");
    writeKafka(KAFKA);
    const below = { ...environment, KAFKA_LOG_DIRS: `${KAFKA}/new` };
    expect(() => load(below, [ANONYMOUS, named(KAFKA)])).toThrow(`import ${KAFKA} `);
  });

  it("is in /tmp only if that is the only volume", () => {
    expect(load(FOR_KAFKA, [ANONYMOUS, named("/tmp")]).config.dataDir).toBe("/tmp/kraft-combined-logs");
    expect(load(FOR_KAFKA, [ANONYMOUS, named("/tmp"), named(KAFKA)]).config.dataDir).toBe(KAFKA);
    expect(load(FOR_KAFKA, [named(OWN), named("/tmp")]).config.dataDir).toBe(OWN);
  });

  it("replaces an empty log.dirs of a file for Kafka only if that is not on a volume", () => {
    const path = "/tmp/kraft-combined-logs";
    const environment = { ...FOR_KAFKA, KAFKA_LOG_DIRS: path };
    const { config, warnings } = load(environment, [ANONYMOUS, named(KAFKA)]);
    expect(config.dataDir).toBe(KAFKA);
    expect(warnings).toEqual([expect.stringContaining(`${path} is not on a volume`)]);
    expect(load(environment, [named(KAFKA), named("/tmp")]).config.dataDir).toBe(path);
    expect(load(environment, []).config.dataDir).toBe(path);
    expect(load(environment, [named(KAFKA), { ...named("/tmp"), type: "tmpfs" }]).config.dataDir).toBe(KAFKA);
    expect(load({ KAFKA_LOG_DIRS: path }, [named(KAFKA)]).config.dataDir).toBe(KAFKA);
    expect(load({ KAFKA_LOG_DIRS: path }, [named(OWN)]).config.dataDir).toBe(path);
    expect(load(FOR_KAFKA, [named(KAFKA)], { overrides: [`log.dirs=${path}`] }).config.dataDir).toBe(path);
    writeNode(path);
    expect(load(environment, [named(KAFKA)]).config.dataDir).toBe(path);
  });

  it.each(["/opt/kafka/data", "/var/lib/kafka/dat"])("is not anonymous beside an empty volume at %s", (point) => {
    write(`${point}/.keep`);
    expect(() => load({}, [ANONYMOUS, named(point)])).toThrow(`set KAFKA_LOG_DIRS=${point}`);
    for (const dataDir of [point, OWN]) {
      expect(load({ KAFKA_LOG_DIRS: dataDir }, [ANONYMOUS, named(point)]).config.dataDir).toBe(dataDir);
    }
  });

  it.each(["/data/orders.json", "/var/log/kafka/.keep", "/backup/.keep"])("is anonymous beside %s", (file) => {
    write(file);
    const { config, warnings } = load({}, [ANONYMOUS, named(dirname(file))]);
    expect(config.dataDir).toBe(OWN);
    expect(warnings).toEqual([expect.stringContaining(`set KAFKA_LOG_DIRS=${dirname(file)}`)]);
  });

  it("is not created at a mistyped path in a file for Chronik", () => {
    writeNode(`${OWN}/data`);
    const environment = { KAFKA_LOG_DIRS: `${OWN}/dta` };
    expect(() => load(environment, [named(OWN)])).toThrow(`but ${OWN}/data contains`);
    expect(load({ ...environment, KAFKA_NODE_ID: "2" }, [named(OWN)]).config.dataDir).toBe(`${OWN}/dta`);
  });

  it("follows from the kernel's table of mounts", () => {
    write(
      "/mountinfo",
      "1 0 0:5 / / rw - overlay x rw\n2 1 8:1 /a\\040b/_data /bitnami ro,relatime - ext4 /dev/a rw\n",
    );
    expect(readMounts(`${root}/mountinfo`)).toEqual([
      { point: "/", source: "/", isReadOnly: false, type: "overlay" },
      { point: "/bitnami", source: "/a b/_data", isReadOnly: true, type: "ext4" },
    ]);
  });
});

describe("the listeners", () => {
  const listenersOf = (environment: object) => {
    return load(environment).config.clientListeners.map(({ name, bind, secondPort, advertised }) => {
      return `${name} ${bind.host}:${[bind.port, secondPort ?? []].flat()} as ${advertised.host}:${advertised.port}`;
    });
  };

  it("default to port 9092, advertised as localhost", () => {
    expect(listenersOf({})).toEqual(["PLAINTEXT :9092 as localhost:9092"]);
    expect(listenersOf({ KAFKA_LISTENERS: "PLAINTEXT://:9092" })).toEqual(["PLAINTEXT :9092 as localhost:9092"]);
  });

  it("come with a warning if a file for Bitnami's image advertises nothing", () => {
    const environment = { ALLOW_PLAINTEXT_LISTENER: "yes" };
    expect(listenersOf(environment)).toEqual(["PLAINTEXT :9092 as localhost:9092"]);
    expect(load(environment).warnings).toEqual([expect.stringContaining("other containers cannot reach")]);
    expect(load({ ...environment, KAFKA_CFG_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092" }).warnings).toEqual([]);
  });

  it("follow KAFKA_ADVERTISED_HOST_NAME unless listeners are set", () => {
    const environment = { KAFKA_ADVERTISED_HOST_NAME: "kafka" };
    expect(listenersOf(environment)).toEqual(["PLAINTEXT :9092 as kafka:9092"]);
    const withPort = { ...environment, KAFKA_ADVERTISED_PORT: "19092" };
    expect(listenersOf(withPort)).toEqual(["PLAINTEXT :19092,9092 as kafka:19092"]);
    expect(load(withPort).warnings).toEqual([]);
    const overridden = { ...environment, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://other:9092" };
    expect(listenersOf(overridden)).toEqual(["PLAINTEXT :9092 as other:9092"]);
    expect(load(overridden).warnings).toEqual([expect.stringContaining("has no effect")]);
  });

  it("bind the advertised ports on all interfaces", () => {
    const KAFKA_ADVERTISED_LISTENERS = "PLAINTEXT://broker:29092, PLAINTEXT_HOST://[::1]:9092";
    expect(listenersOf({ KAFKA_ADVERTISED_LISTENERS })).toEqual([
      "PLAINTEXT :29092 as broker:29092",
      "PLAINTEXT_HOST :9092 as ::1:9092",
    ]);
  });

  it("keep port 9092 beside a single advertised port", () => {
    const environment = { KAFKA_CFG_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:19092" };
    expect(listenersOf(environment)).toEqual(["PLAINTEXT :19092,9092 as localhost:19092"]);
  });

  it.each([443, 9192, 9292])("stay on port 9092 if the advertised port is %i", (port) => {
    const environment = { KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://localhost:${port}` };
    expect(listenersOf(environment)).toEqual([`PLAINTEXT :9092 as localhost:${port}`]);
    expect(load(environment).config.adminListener?.port).toBe(9292);
  });

  it("do not default if a mounted server.properties cannot be examined", () => {
    mkdirSync(`${root}/opt/kafka`, { recursive: true });
    symlinkSync("config", `${root}/opt/kafka/config`);
    expect(() => load()).toThrow("/opt/kafka/config/server.properties");
  });

  it("are advertised with the host name in a file for Kafka", () => {
    const environment = { ...FOR_KAFKA, KAFKA_LISTENERS: "PLAINTEXT://:29092,CONTROLLER://:9093" };
    expect(listenersOf(environment)).toEqual([`PLAINTEXT :29092 as ${hostname()}:29092`]);
  });

  it("take precedence over the admin listener's default port", () => {
    expect(load({ KAFKA_LISTENERS: "PLAINTEXT://:9292" }).config.adminListener?.port).toBe(19292);
  });

  it.each(["/mnt/shared/config", "/bitnami/kafka/config"])("come from a server.properties in %s", (directory) => {
    write(
      `${directory}/server.properties`,
      "listeners=SASL_PLAINTEXT://:9094\nsasl.enabled.mechanisms=SCRAM-SHA-256\n",
    );
    expect(listenersOf({})).toEqual([`SASL_PLAINTEXT :9094 as ${hostname()}:9094`]);
  });
});

describe("the cluster id", () => {
  const voters = { ...FOR_KAFKA, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@a:9093,2@b:9093" };

  it("of several nodes defaults as in Apache Kafka's image", () => {
    expect(load(voters).config.clusterId).toBe("5L6g3nShT-eMCtK--X86sw");
    expect(load(FOR_KAFKA).config.clusterId).toBeNull();
  });

  it("may have padding and quotes", () => {
    expect(load({ ...voters, CLUSTER_ID: "'MkU3OEVBNTcwNTJENDM2Qg=='" }).config.clusterId).toBe(
      "MkU3OEVBNTcwNTJENDM2Qg",
    );
  });
});

it("a new node without voters does not start if its settings need several nodes", () => {
  const environment = { KAFKA_DEFAULT_REPLICATION_FACTOR: "3" };
  expect(() => load(environment)).toThrow("would start a cluster of its own");
  expect(load({ KAFKA_DEFAULT_REPLICATION_FACTOR: "1", KAFKA_MIN_INSYNC_REPLICAS: "2" }).warnings).toEqual([]);
  const joining = { ...environment, CLUSTER_ID: "x", KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: "other:9192" };
  expect(load(joining).warnings).toEqual([]);
  // Others may have joined it since.
  writeNode(OWN);
  expect(load(environment).warnings).toEqual([]);
});

it("Bitnami's initial controllers are the voters", () => {
  const KAFKA_INITIAL_CONTROLLERS = "1@a:9093:AAAAAAAAQACAAAAAAAAAAQ,2@b:9093:AAAAAAAAQACAAAAAAAAAAg";
  expect([...load({ CLUSTER_ID: "x", KAFKA_INITIAL_CONTROLLERS }).config.voters.keys()]).toEqual([1, 2]);
});

it("a directory that Kafka has only formatted still needs the file of the first users", () => {
  write("/data/meta.properties", "version=1\ncluster.id=x\nnode.id=1\n");
  const overrides = [`log.dirs=${root}/data`, "chronik.bootstrap.users.file=missing"];
  expect(() => load({}, [], { overrides })).toThrow("chronik.bootstrap.users.file");
});
