import { pbkdf2Sync } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeNodeConfigs } from "@chronik/broker/internal";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type ConfigSources, loadConfig } from "./load.ts";

const ADMIN = "SCRAM-SHA-256=[name=admin,password=secret]";
const ELSA = 'SCRAM-SHA-512=[name=Elsa Müller,iterations=8192,password="se,cr]et"]';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-identities-"));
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
  }).config.broker;
}

const names = (sources: Partial<ConfigSources>) => load(sources).bootstrapUsers?.map(({ name }) => name);
const fromFile = { overrides: ["chronik.bootstrap.users.file=users"] };

describe("bootstrap users", () => {
  it("use the kafka-storage format, and only their salted passwords are kept", () => {
    const broker = load({ overrides: [`chronik.bootstrap.users=${ADMIN},${ELSA}`] });
    const [admin, elsa] = broker.bootstrapUsers!;
    expect(admin).toMatchObject({ name: "admin", mechanism: "SCRAM-SHA-256", iterations: 4096 });
    expect(admin!.saltedPassword).toEqual(pbkdf2Sync("secret", admin!.salt, 4096, 32, "sha256"));
    expect(elsa).toMatchObject({ name: "Elsa Müller", mechanism: "SCRAM-SHA-512", iterations: 8192 });
    expect(elsa!.saltedPassword).toEqual(pbkdf2Sync("se,cr]et", elsa!.salt, 8192, 64, "sha512"));
    const described = describeNodeConfigs(broker.nodeConfigs).find(({ name }) => name === "chronik.bootstrap.users");
    expect(described).toMatchObject({ value: null, sensitive: true });
    expect(JSON.stringify([broker, ...broker.nodeConfigs])).not.toContain("secret");
  });

  it.each([
    ["SCRAM-SHA-512", true],
    ["SCRAM-SHA-256,SCRAM-SHA-512", false],
    ["PLAIN", false],
  ])("cause a warning if none can authenticate with the enabled SCRAM mechanisms: %s", (mechanisms, isWarned) => {
    const overrides = [`chronik.bootstrap.users=${ADMIN}`, `sasl.enabled.mechanisms=${mechanisms}`];
    const { warnings } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: directory });
    expect(JSON.stringify(warnings).includes("has no user for SCRAM-SHA-512")).toBe(isWarned);
  });

  it("can come from variables or from the storage format arguments of Kafka's image", () => {
    expect(names({ environment: { KAFKA_CHRONIK_BOOTSTRAP_USERS: ADMIN } })).toEqual(["admin"]);
    const twice = `--add-scram '${ADMIN}' --ignore-formatted -S SCRAM-SHA-512=[name=bob,password=x]`;
    expect(names({ environment: { STORAGE_FORMAT_ARGS: twice } })).toEqual(["admin", "bob"]);
  });

  it("cause a warning if their file is empty", () => {
    writeFileSync(join(directory, "users"), "");
    const { warnings } = loadConfig({
      file: undefined,
      environment: {},
      flags: [],
      workingDir: directory,
      ...fromFile,
    });
    expect(warnings).toContainEqual(expect.stringContaining("names an empty file"));
  });

  it("can be in a UTF-16 file, and a Windows-1252 file is rejected only if it is needed", () => {
    writeFileSync(join(directory, "users"), `\ufeff${ADMIN}\r\n${ELSA}\r\n`, "utf16le");
    expect(names(fromFile)).toEqual(["admin", "Elsa Müller"]);
    writeFileSync(join(directory, "users"), ELSA, "latin1");
    expect(() => names(fromFile)).toThrow("may be in Windows-1252; save it as UTF-8");
    expect(names({ overrides: [...fromFile.overrides, "cluster.bootstrap.policy=never"] })).toBeUndefined();
  });

  it("are never ignored under an unknown name", () => {
    expect(() => names({ overrides: [`chronik.founding.users=${ADMIN}`] })).toThrow("did you mean");
    expect(() => names({ environment: { KAFKA_CHRONIK_FOUNDING_USERS: ADMIN } })).toThrow("did you mean");
    const file = "chronik.bootstrap.users.file";
    expect(() => names({ overrides: ["chronik.founding.users.file=users"] })).toThrow(`did you mean ${file}?`);
    expect(() => names({ environment: { KAFKA_CHRONIK_FOUNDING_USERS_FILE: "users" } })).toThrow(`(${file})?`);
  });

  it("can come from a file, which may be deleted once the data directory is formatted", () => {
    writeFileSync(join(directory, "users"), `${ADMIN}\n${ELSA}\n`);
    expect(names(fromFile)).toEqual(["admin", "Elsa Müller"]);
    rmSync(join(directory, "users"));
    expect(() => names(fromFile)).toThrow(/users\.file: cannot read .*users: it does not exist/);
    mkdirSync(join(directory, ".chronik/node-1"), { recursive: true });
    writeFileSync(join(directory, ".chronik/node-1/meta.properties"), "");
    expect(names(fromFile)).toBeUndefined();
  });

  const VOTERS = ["cluster.id=orders", "controller.quorum.voters=1@localhost:9192,2@localhost:9193,3@localhost:9194"];

  it.each([
    ["has the policy never", [...VOTERS, "cluster.bootstrap.policy=never"]],
    ["joins a cluster", ["cluster.id=orders", "controller.quorum.bootstrap.servers=localhost:9193"]],
  ])("need no file on an empty node that %s, but are read from one that exists", (_, settings) => {
    const sources = { overrides: [...fromFile.overrides, ...settings] };
    expect(names(sources)).toBeUndefined();
    writeFileSync(join(directory, "users"), ADMIN);
    expect(names(sources)).toEqual(["admin"]);
  });

  it.each(["majority", "all"])("need their file on an empty voter with the policy %s", (policy) => {
    // A voter does not join, even if it has the addresses to do so.
    const settings = [`cluster.bootstrap.policy=${policy}`, "controller.quorum.bootstrap.servers=localhost:9193"];
    expect(() => names({ overrides: [...fromFile.overrides, ...VOTERS, ...settings] })).toThrow(
      "it does not exist; restore the file, or remove this setting if the cluster already exists",
    );
  });

  it.each([
    ["secret", /user 1 of 1: must be SCRAM-SHA-256=\[/],
    ["SCRAM-SHA-1=[name=a,password=secret]", /the mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512/],
    [`${ADMIN},SCRAM-SHA-256=[password=secret]`, /user 2 of 2: has no name/],
    ["SCRAM-SHA-256=[name=a,password=a,secret]", /must be name=value; quote a value that has a comma/],
    ["SCRAM-SHA-256=[name=a,password=a,secret=b]", /other than name, password.*quote a value that has a comma/],
    ["SCRAM-SHA-256=[name=a]", /has no password/],
    ["SCRAM-SHA-256=[name=a,saltedpassword=secret]", /has no salt/],
    ["SCRAM-SHA-256=[name=a,salt=AQI=,saltedpassword=secret]", /must be 32 bytes in base64/],
    ["SCRAM-SHA-256=[name=a,iterations=4095,password=secret]", /from 4096 to 16384/],
    [`${ADMIN} ${ADMIN}`, /duplicate user admin for SCRAM-SHA-256/],
  ])("are rejected without revealing a password: %s", (users, problem) => {
    const rejected = () => load({ overrides: [`chronik.bootstrap.users=${users}`] });
    expect(rejected).toThrow(problem);
    expect(rejected).not.toThrow(/secret/);
  });
});

it("enables delegation tokens if a secret key is set, under either name", () => {
  expect(load({}).delegationTokens).toBeUndefined();
  const broker = load({ overrides: ["delegation.token.master.key=secret", "delegation.token.expiry.time.ms=1000"] });
  expect(broker.delegationTokens).toEqual({
    secretKey: "secret",
    lifetimeMsMax: 604_800_000,
    expiryMs: 1000,
    checkIntervalMs: 3_600_000,
  });
  expect(JSON.stringify(describeNodeConfigs(broker.nodeConfigs))).not.toContain('"secret"');
});
