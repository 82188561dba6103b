import type { Credentials } from "@chronik/broker";
import { expect, it } from "vitest";
import { dynamicListenerSettings } from "./dynamic-listener-settings.ts";
import { openListenerGuard } from "./listener-guard.ts";
import { send } from "./testing/sasl-client.ts";

const USERS = "listener.name.clients.plain.sasl.jaas.config";
const jaas = (...users: [string, string][]) =>
  `x.PlainLoginModule required ${users.map(([name, password]) => `user_${name}="${password}"`).join(" ")};`;

async function listener() {
  const settings = new Map([
    ["sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256"],
    ["plain.sasl.jaas.config", jaas(["alice", "wonder"])],
  ]);
  const errors: string[] = [];
  const warnings: unknown[] = [];
  const warn = (_message: string, fields?: unknown) => void warnings.push(fields);
  const logger = { debug() {}, info() {}, warn, error: (message: string) => void errors.push(message) };
  const clock = { nowMs: () => 0, monotonicMs: () => 0 };
  const gate = await openListenerGuard(
    {
      name: "CLIENTS",
      security: { protocol: "SASL_PLAINTEXT", settings },
    },
    { clock, logger },
  );
  const gates = dynamicListenerSettings([gate], logger);
  return {
    gates,
    errors,
    warnings,
    use: (users?: string) => gates.use(new Map(users === undefined ? [] : [[USERS, users]])),
    check: (users: string) => new Promise((done) => gates.check(new Map([[USERS, users]]), done)),
    authenticate: async (user: string, password: string) =>
      (await send(gate.sasl!.begin("PLAIN", {} as Credentials), `\0${user}\0${password}`)).kind,
  };
}

it("changes PLAIN users at runtime, and restores the static ones when the dynamic setting is removed", async () => {
  const { use, authenticate } = await listener();
  use(jaas(["bob", "builder"]));
  expect([await authenticate("alice", "wonder"), await authenticate("bob", "builder")]).toEqual([
    "refused",
    "signedIn",
  ]);
  use();
  expect([await authenticate("alice", "wonder"), await authenticate("bob", "builder")]).toEqual([
    "signedIn",
    "refused",
  ]);
});

it("rejects invalid users without revealing passwords, and keeps the previous ones", async () => {
  const { use, check, authenticate, errors } = await listener();
  expect(await check(jaas(["bob", "builder"]))).toBe(null);
  const problem = await check('x.PlainLoginModule required user_bob="builder"');
  expect(problem).toMatch(/^listener CLIENTS: plain.sasl.jaas.config: there is no semicolon/);
  use("nonsense");
  expect(errors).toEqual([expect.stringContaining("keeping the current PLAIN users")]);
  expect(await authenticate("alice", "wonder")).toBe("signedIn");
});

it.each([
  [USERS, null],
  ["listener.name.controller.ssl.keystore.location", expect.stringContaining("only client listeners")],
  ["listener.name.client.plain.sasl.jaas.config", expect.stringContaining("listener.name.clients.*")],
  ["listener.name.clients.ssl.keystore.location", expect.stringContaining("does not use TLS")],
  ["listener.name.clients.sasl.jaas.config", expect.stringContaining("needs a mechanism prefix")],
  ["listener.name.clients.PLAIN.sasl.jaas.config", expect.stringContaining("did you mean plain?")],
  ["listener.name.clients.scram-sha-256.sasl.jaas.config", expect.stringContaining("only the PLAIN mechanism")],
])("reports whether a dynamic change of %s takes effect", async (name, reason) => {
  expect((await listener()).gates.whyIneffective!(name)).toEqual(reason);
});

it("warns about a stored setting that has no effect, and still checks and applies the others", async () => {
  const { gates, authenticate, warnings } = await listener();
  const name = "listener.name.controller.ssl.keystore.location";
  const stored = new Map([
    [name, "/missing"],
    [USERS, jaas(["bob", "builder"])],
  ]);
  expect(await new Promise((done) => gates.check(stored, done))).toBe(null);
  gates.use(stored);
  expect(warnings).toMatchObject([{ name }]);
  expect(await authenticate("bob", "builder")).toBe("signedIn");
});

it("rejects a placeholder in a secret, and disables a user who was stored with one", async () => {
  const { gates, use, check, authenticate, errors } = await listener();
  const users = jaas(["bob", "{{ bob }}"], ["carol", "x$y{z}"]);
  expect(await check(users)).toMatch(`${USERS}: the option user_bob has an unresolved placeholder`);
  const keystore = new Map([["listener.name.clients.ssl.keystore.password", "$STORE_PASSWORD"]]);
  expect(await new Promise((done) => gates.check(keystore, done))).toMatch("keystore.password: has an unresolved");
  use(users);
  expect(errors).toEqual([expect.stringContaining('PLAIN user "bob" is disabled')]);
  expect([await authenticate("bob", "{{ bob }}"), await authenticate("carol", "x$y{z}")]).toEqual([
    "refused",
    "signedIn",
  ]);
});
