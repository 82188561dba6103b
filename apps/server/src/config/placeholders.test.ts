import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NODE_CONFIGS } from "@chronik/broker/internal";
import { expect, it, onTestFinished } from "vitest";
import { readConfig } from "./load.ts";

const PLACEHOLDER = "{{ the_name_of_a_variable }}";
const SECRETS = Object.entries(NODE_CONFIGS).flatMap(([name, { type }]) => (type === "password" ? [name] : []));
const LISTENERS = [
  "listeners=APP://:1,CONTROLLER://:2",
  "listener.security.protocol.map=APP:SASL_SSL,CONTROLLER:SASL_PLAINTEXT",
  "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER",
];

function read(overrides: readonly string[], environment = {}) {
  return readConfig({ file: undefined, environment, overrides, flags: [], workingDir: "/" });
}

function expectRejection(name: string, value: string): void {
  const { problems, warnings } = read([...LISTENERS, `${name}=${value}`]);
  expect(problems).toEqual([expect.stringMatching(`${name}: .*unresolved placeholder.*substitute the secret`)]);
  expect([...problems, ...warnings].join()).not.toContain("the_name");
}

it.each([...SECRETS, "listener.name.app.ssl.key.password"])("rejects a placeholder as %s", (name) => {
  expectRejection(name, PLACEHOLDER);
});

it.each([
  ["listener.name.app.plain.sasl.jaas.config", `x.PlainLoginModule required user_a="${PLACEHOLDER}";`],
  ["listener.name.app.oauthbearer.sasl.jaas.config", `x.Module required clientSecret="${PLACEHOLDER}";`],
  ["listener.name.controller.scram-sha-256.sasl.jaas.config", `x.Module required password="${PLACEHOLDER}";`],
  ["chronik.bootstrap.users", `SCRAM-SHA-256=[name=a,password=b],SCRAM-SHA-256=[name=c,password=${PLACEHOLDER}]`],
  ["chronik.cluster.secret", "the-previous-cluster-secret $THE_NEXT_CLUSTER_SECRET"],
])("rejects a placeholder inside %s", expectRejection);

it.each([
  ["chronik.cluster.secret.file", PLACEHOLDER],
  ["chronik.admin.token.file", PLACEHOLDER],
  ["chronik.console.token.file", PLACEHOLDER],
  ["chronik.bootstrap.users.file", `SCRAM-SHA-256=[name=a,password="${PLACEHOLDER}"]`],
])("rejects a placeholder in the file that %s names", (name, text) => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-secret-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "secret"), `${text}\n`);
  expectRejection(name, join(directory, "secret"));
});

it("only warns of a variable that belongs to a client in the same container", () => {
  const { problems, warnings } = read([], { KAFKA_SSL_KEYSTORE_PASSWORD: PLACEHOLDER });
  expect(problems).toEqual([]);
  expect(warnings).toEqual([expect.stringContaining("has an unresolved placeholder; it has no effect")]);
});

it.each(["chronik.admin.ssl", "chronik.schema.registry.ssl"])("rejects that variable if %s uses it", (name) => {
  const { problems } = read([`${name}=true`], { KAFKA_SSL_KEYSTORE_PASSWORD: PLACEHOLDER });
  expect(problems).toContainEqual(expect.stringContaining("ssl.keystore.password: has an unresolved placeholder"));
});

it("accepts a secret that merely contains a dollar sign and braces", () => {
  const secret = "k$7{Qz}x$${p9w}}m{{2";
  expect(read([`chronik.cluster.secret=${secret}`]).config?.access.clusterSecrets).toEqual([secret]);
});
