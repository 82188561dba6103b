import { hostname } from "node:os";
import { expect, it } from "vitest";
import { loadConfig } from "./load.ts";
import type { NodeConfig } from "./node-config.ts";
import { restrictController } from "./restrict-controller.ts";

const SASL = "listeners=SASL_PLAINTEXT://:9092";
const ON_A = "listeners=PLAINTEXT://a:9092";
const ON_ALL = "listeners=PLAINTEXT://:9092";
const VOTERS = "controller.quorum.voters=1@a:9192,2@b:9192";
const ONE_VOTER = "controller.quorum.voters=1@a:9192";
const JOINS = "controller.quorum.bootstrap.servers=b:9192";
const SECRET = "chronik.cluster.secret=a-secret-of-this-test";
const ACLS = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const LOOPBACK = "127.0.0.1";

function restrict(settings: readonly string[], storedHost: string | null = null): NodeConfig {
  const overrides = ["cluster.id=c", ...settings];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/none" });
  return restrictController(config, () => (storedHost === null ? null : { host: storedHost, port: 9192 }));
}

it.each([
  [[SASL], LOOPBACK, LOOPBACK],
  [["listeners=SSL://:9092"], LOOPBACK, LOOPBACK],
  [[`${SASL},PLAINTEXT://localhost:9093`], LOOPBACK, LOOPBACK],
  [[ON_ALL, ACLS], LOOPBACK, LOOPBACK],
  [[SASL, ONE_VOTER], LOOPBACK, "a"],
  [["controller.quorum.voters=1@127.0.0.2:9192,2@127.0.0.3:9192"], "127.0.0.2", "127.0.0.2"],
  [["controller.quorum.bootstrap.servers=localhost:9193"], LOOPBACK, LOOPBACK],
  [[ON_A], "a", "a"],
  [[ON_A, VOTERS], "a", "a"],
  [[ON_A, JOINS], "a", "a"],
  [[ON_ALL], "0.0.0.0", hostname()],
  [[ON_ALL, VOTERS], "0.0.0.0", "a"],
  [[SASL, VOTERS, "listener.security.protocol.map=CONTROLLER:SSL"], "0.0.0.0", "a"],
  [[`${SASL},CONTROLLER://0.0.0.0:9192`], "0.0.0.0", hostname()],
])("with %j, binds to %s and advertises %s", (settings, bound, advertised) => {
  const { raftListener, broker } = restrict(settings);
  expect([raftListener.host, broker.peering.address.host]).toEqual([bound, advertised]);
});

it("keeps a stored address to which it may bind", () => {
  expect(restrict([ON_A], "localhost").broker.peering.address).toEqual({ host: "localhost", port: 9192 });
});

it.each([
  [[JOINS], null],
  [[ONE_VOTER, "chronik.nodes=2"], null],
  [[ONE_VOTER], "a"],
  [[ON_A], "elsewhere"],
  [[VOTERS], null],
])("rejects %j with the stored host %s, and accepts both remedies that it names", (settings, stored) => {
  let message = "";
  try {
    restrict(settings, stored);
  } catch (error) {
    message = (error as Error).message;
  }
  expect(message).toMatch(/set chronik.cluster.secret .* set listeners=\S+$/);
  expect(restrict([...settings, SECRET], stored).raftListener.host).toBe("0.0.0.0");
  expect(restrict([...settings, message.split(" ").at(-1)!], stored).raftListener).toEqual({ host: "", port: 9192 });
});

it("names the entry that an explicit listener needs in the protocol map", () => {
  const settings = ["listeners=OUT://localhost:9092", "listener.security.protocol.map=OUT:PLAINTEXT", VOTERS];
  expect(() => restrict(settings)).toThrow("and add CONTROLLER:PLAINTEXT to listener.security.protocol.map");
});
