import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NODE_CONFIGS } from "@chronik/broker/internal";
import { type Holder, issue, STORES } from "@chronik/credentials/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { openFilesLimit } from "../../adapters/file-limit.ts";
import { unitOf } from "../../config/unit.ts";
import { generateCertificate } from "../../embedded/certificate.ts";
import type { StartFlags } from "../flags.ts";
import { createProgram } from "../program.ts";
import { checkConfig } from "./check.ts";
import { type ListFlags, listConfig } from "./list.ts";
import type { ListedSetting } from "./listed-settings.ts";

const FLAGS: StartFlags = { override: [], logFormat: "text", logLevel: "info" };

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-config-command-"));
  for (const name of Object.keys(process.env)) if (name.startsWith("KAFKA_")) vi.stubEnv(name, undefined);
});
afterEach(() => rmSync(directory, { recursive: true }));

function file(text: string): string {
  const path = join(directory, "server.properties");
  writeFileSync(path, text);
  return path;
}

describe("chronik config check", () => {
  async function check(flags: Partial<StartFlags>): Promise<Record<string, unknown>> {
    const output = new RecordedOutput();
    const code = await checkConfig({ ...FLAGS, ...flags, json: true }, output);
    return { code, ...output.objects[0] };
  }

  it("accepts a valid configuration without creating the data directory", async () => {
    const data = join(directory, "data");
    const output = new RecordedOutput();
    expect(await checkConfig({ ...FLAGS, config: file("node.id=7"), data, port: "4000" }, output)).toBe(0);
    expect(output.lines).toEqual([
      `The configuration is valid: node 7, advertised listeners PLAINTEXT://localhost:4000, data directory ${data}.`,
    ]);
    expect(readdirSync(directory)).toEqual(["server.properties"]);
  });

  it("reports all problems and warnings from the file, environment, overrides and topics together", async () => {
    vi.stubEnv("KAFKA_NODE_ID", "x");
    const config = file("num.partitions=0\nlog.dris=/data\n");
    const found = await check({ config, override: ["log.dirs=/a,/b"], topic: ["orders:none"] });
    expect(found).toEqual({
      code: 1,
      valid: false,
      problems: [
        expect.stringMatching(/^--topic orders:none: /),
        expect.stringMatching(/^KAFKA_NODE_ID: node.id=x must be/),
        expect.stringMatching(/server.properties line 1: num.partitions=0 must be/),
        "--override: log.dirs: must name exactly one directory",
      ],
      warnings: [
        expect.stringMatching(/line 2: unknown configuration log.dris has no effect; did you mean log.dirs\?/),
      ],
    });
  });

  it("loads the certificates and users of every listener, like chronik start", async () => {
    const listeners = "listeners=SSL://localhost:0,SASL_PLAINTEXT://localhost:0,CONTROLLER://localhost:0";
    const missing = "listener.name.ssl.ssl.keystore.location=/not/there.p12";
    const broken = await check({
      config: file(`${listeners}\n${missing}\nchronik.admin.ssl=true\nzookeeper.connect=a`),
    });
    expect(broken).toMatchObject({
      code: 1,
      problems: [
        expect.stringMatching(/line 4: zookeeper.connect is not supported/),
        expect.stringMatching(/^listener SSL: .*not\/there.p12/),
        expect.stringMatching(/^listener SASL_PLAINTEXT: sasl.enabled.mechanisms: /),
        expect.stringMatching(/^listener ADMIN: /),
      ],
    });
    const store = `ssl.keystore.type=PEM\nssl.keystore.location=${STORES}keystore.pem`;
    const mechanisms = "sasl.enabled.mechanisms=SCRAM-SHA-256";
    expect(await check({ config: file(`${listeners}\n${store}\n${mechanisms}\n`) })).toMatchObject({ code: 0 });
  });

  function checkCertificate({ key, certificate }: Holder, host: string): Promise<Record<string, unknown>> {
    const keyStore = join(directory, "keystore.pem");
    writeFileSync(keyStore, key + certificate);
    const listeners = ["listeners=SSL://localhost:9092", `advertised.listeners=SSL://${host}:9092`];
    return check({ data: directory, override: [...listeners, `ssl.keystore.location=${keyStore}`] });
  }

  it("warns of a certificate that expires soon", async () => {
    vi.useFakeTimers({ now: Date.UTC(2030, 0, 1), toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    expect(await checkCertificate(issue({ subject: ["CN=a"], fromDay: -360, toDay: 5 }), "localhost")).toMatchObject({
      code: 0,
      warnings: ["listener SSL: its certificate (CN=a) expires at 2030-01-06T00:00:00Z; renew it"],
    });
  });

  it("does not warn of the certificate that a test node generates", async () => {
    const generated = await generateCertificate();
    for (const host of ["localhost", "LOCALHOST.", "127.0.0.1"]) {
      expect(await checkCertificate(generated, host)).toMatchObject({ code: 0, warnings: [] });
    }
  });

  it.each(["host1", "10.0.0.7", "[::1]"])(
    "warns if the certificate does not cover advertised host %s",
    async (host) => {
      const named = `advertised host ${host.replace(/[[\]]/g, "")}, only DNS:localhost`;
      // A subject does not count if the certificate has DNS names.
      expect(await checkCertificate(issue({ subject: ["CN=host1"] }), host)).toMatchObject({
        code: 0,
        warnings: [expect.stringContaining(`listener SSL: its certificate does not cover the ${named}`)],
      });
    },
  );

  it.each([
    ["CONTROLER", "CONTROLLER", "set controller.listener.names=CONTROLLER"],
    ["RAFT", "CONTROLLER", "set controller.listener.names=CONTROLLER"],
    [null, "CONTROLER", "set controller.listener.names=CONTROLER"],
    ["RAFT", "INTERNAL", "add RAFT://<host>:<port>"],
  ])("reports that the controller listener name %s does not match %s", async (name, listener, advice) => {
    const override = [
      `listeners=PLAINTEXT://localhost:9092,${listener}://localhost:9093`,
      `listener.security.protocol.map=${listener}:PLAINTEXT`,
      ...(name === null ? [] : [`controller.listener.names=${name}`]),
    ];
    expect((await check({ data: directory, override })).warnings).toEqual([expect.stringContaining(advice)]);
  });

  it("warns if a cluster of three nodes has an unsafe setting, and still accepts it", async () => {
    const shared = ["cluster.id=c", "listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9192"];
    const voters = "1@localhost:9192,2@localhost:9193,3@localhost:9194";
    const checkWith = (flags: Partial<StartFlags>, ...more: string[]) =>
      check({ data: directory, ...flags, override: [...shared, ...more] });
    const minIsr = expect.stringMatching(/min.insync.replicas=1, .* set min.insync.replicas=2 in each node's/);
    const weak = "min.insync.replicas=1";
    expect(await checkWith({ voters }, weak)).toMatchObject({ code: 0, valid: true, warnings: [minIsr] });
    const joins = "controller.quorum.bootstrap.servers=localhost:9193,localhost:9194";
    expect(await checkWith({}, joins, weak)).toMatchObject({ code: 0, warnings: [minIsr] });
    expect(await checkWith({ voters })).toMatchObject({ warnings: [] });
    expect(await checkWith({ voters }, weak, "health.accepted.risks=unsafeMinIsr")).toMatchObject({ warnings: [] });
    expect(await checkWith({}, "chronik.nodes=3")).toMatchObject({
      warnings: [expect.stringMatching(/^the 3 nodes run on only one host/)],
    });
  });

  it("rejects a misspelled retention, whose default would delete records", async () => {
    const { code, problems } = await check({ data: directory, override: ["log.retention.days=365"] });
    expect([code, problems]).toEqual([
      1,
      [expect.stringMatching(/log.retention.days.*did you mean log.retention.hours/)],
    ]);
  });

  it("warns, like chronik start, about a controller listener that is open to the network", async () => {
    const listeners = "listeners=PLAINTEXT://localhost:9092,CONTROLLER://0.0.0.0:9192";
    const secret = "chronik.cluster.secret=a-secret-of-this-test";
    const warningsOf = async (...override: string[]) =>
      (await check({ data: directory, override: [listeners, ...override] })).warnings;
    expect(await warningsOf()).toEqual([expect.stringMatching(/0.0.0.0:9192.*set chronik.cluster.secret/)]);
    expect(await warningsOf(secret, "chronik.cluster.plaintext=true")).toEqual([
      expect.stringMatching(/remove chronik.cluster.plaintext/),
    ]);
    expect(await warningsOf(secret)).toEqual([]);
  });

  it.skipIf(openFilesLimit() === null)(
    "warns if max.connections exceeds the open file limit (skipped if the platform reports no limit)",
    async () => {
      const { warnings } = await check({ data: directory, override: [`max.connections=${openFilesLimit()}`] });
      expect(warnings).toEqual([expect.stringMatching(/open file limit is too low.*Set ulimit -n/)]);
    },
  );

  it("rejects a CA that signs the certificates of both clients and nodes, unless the nodes are listed", async () => {
    const override = [
      "listeners=SSL://localhost:0,CONTROLLER://localhost:0",
      "listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL",
      `ssl.keystore.location=${STORES}keystore.pem`,
      `ssl.truststore.location=${STORES}ca.pem`,
      "ssl.client.auth=required",
    ];
    const { code, problems } = await check({ override });
    expect([code, problems]).toEqual([1, [expect.stringMatching(/set chronik.cluster.node.principals on every node/)]]);
    const own = /this node is (.*?)\)/.exec(String(problems))![1];
    expect(await check({ override: [...override, `chronik.cluster.node.principals=${own}`] })).toMatchObject({
      code: 0,
    });
  });

  it("does not fetch token signing keys", async () => {
    const fetched = vi.spyOn(globalThis, "fetch").mockRejectedValue(new Error("unexpected request"));
    const keys = [
      "sasl.oauthbearer.jwks.endpoint.url=https://keys.invalid/",
      "sasl.oauthbearer.expected.audience=kafka",
      "sasl.oauthbearer.expected.issuer=https://issuer.invalid",
    ].join("\n");
    const listener = "listeners=SASL_PLAINTEXT://localhost:0\nsasl.enabled.mechanisms=OAUTHBEARER";
    expect(await check({ config: file(`${listener}\n${keys}`) })).toMatchObject({ code: 0, problems: [] });
    expect(fetched).not.toHaveBeenCalled();
  });

  it("reports a missing file", async () => {
    expect(await check({ config: "nowhere.properties" })).toMatchObject({
      code: 1,
      problems: ["cannot read the configuration file nowhere.properties: it does not exist"],
    });
  });
});

describe("chronik config list", () => {
  function list(words: readonly string[], flags: Partial<ListFlags> = {}): ListedSetting[] {
    const output = new RecordedOutput();
    expect(listConfig(words, { ...FLAGS, ...flags, json: true }, output)).toBe(0);
    return output.objects as unknown as ListedSetting[];
  }
  const named = (settings: readonly ListedSetting[]) => new Map(settings.map((each) => [each.name, each]));

  it("lists every node setting with its default", () => {
    const all = named(list([]));
    expect([...all.keys()].sort()).toEqual(Object.keys(NODE_CONFIGS).sort());
    expect(all.get("log.segment.bytes")).toMatchObject({
      value: NODE_CONFIGS["log.segment.bytes"].default,
      default: NODE_CONFIGS["log.segment.bytes"].default,
      unit: "bytes",
      source: "default",
      isChanged: false,
      hasEffect: true,
      doc: NODE_CONFIGS["log.segment.bytes"].doc,
    });
    expect(all.get("num.io.threads")).toMatchObject({ hasEffect: false });
  });

  it("shows the source of each value, and with --changed only non-default values", () => {
    vi.stubEnv("KAFKA_LOG_RETENTION_HOURS", "2");
    const config = file("num.partitions=5\nbroker.id=3\nauto.create.topics.enable=TRUE\nnum.io.threads=16\n");
    const changed = list([config], { changed: true, override: ["num.partitions=6"], data: "/data" });
    expect(changed.map(({ name, value, source }) => `${name}=${value} ${source}`)).toEqual([
      "log.dirs=/data flag",
      "log.retention.hours=2 variable",
      "log.retention.ms=7200000 derived",
      "node.id=3 file",
      "num.io.threads=16 file",
      "num.partitions=6 flag",
    ]);
    expect(named(list([config])).get("auto.create.topics.enable")).toMatchObject({ source: "file", isChanged: false });
  });

  it("hides secrets", () => {
    const secrets = "chronik.admin.token=0123456789abcdef\nlistener.name.sasl_ssl.plain.sasl.jaas.config=hush-hush\n";
    const config = file(`${secrets}ssl.keystore.password=hush-hush\nlisteners=SASL_SSL://:1`);
    const output = new RecordedOutput();
    listConfig([config], { ...FLAGS, changed: true }, output);
    listConfig([config], { ...FLAGS, json: true }, output);
    expect(output.text).not.toMatch(/hush-hush|0123456789abcdef/);
    expect(output.lines.slice(0, 5).map((line) => line.split(/ {2,}/).slice(0, 2))).toEqual([
      ["NAME", "VALUE"],
      ["chronik.admin.token", "(hidden)"],
      ["listener.name.sasl_ssl.plain.sasl.jaas.config", "(hidden)"],
      ["listeners", "SASL_SSL://:1"],
      ["ssl.keystore.password", "(hidden)"],
    ]);
  });

  it("filters by substring and by Kafka's synonyms", () => {
    expect(list(["log.retention.b", "BROKER.RACK"]).map(({ name }) => name)).toEqual([
      "broker.rack",
      "log.retention.bytes",
    ]);
    expect(list(["broker.id"]).map(({ name }) => name)).toEqual(["node.id"]);
    expect(list([file("node.id=2"), "node.id"])).toMatchObject([{ value: "2" }]);
  });

  it("reports misspelled names and invalid values", () => {
    expect(() => list(["log.retentoin.ms"])).toThrow(/no such file; did you mean log.retention.ms\?$/);
    expect(() => list(["sever.properties"])).toThrow(/sever.properties: it does not exist$/);
    expect(() => list([file("node.id=x")])).toThrow(/line 1: node.id=x must be an integer/);
  });
});

it("chronik config accepts every flag of chronik start", () => {
  const { commands } = createProgram("0.0.0");
  const named = (name: string) => commands.find((each) => each.name() === name)!;
  const flagsOf = (name: string) => named(name).options.map(({ long }) => long);
  for (const { options } of named("config").commands) {
    expect(options.map(({ long }) => long)).toEqual(expect.arrayContaining(flagsOf("start")));
  }
});

it("every size or time setting has a unit", () => {
  const numbers = Object.entries(NODE_CONFIGS).filter(([, { type }]) => ["int", "long", "double"].includes(type));
  const counted = numbers.filter(([name]) => /\b(ms|bytes|secs|seconds|minutes|hours)\b/.test(name));
  expect(counted.length).toBeGreaterThan(80);
  expect(counted.filter(([name]) => unitOf(name) === null)).toEqual([]);
});
