import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { PAIR } from "../../test/certificates.ts";
import { eventually } from "../../test/eventually.ts";
import { closeAll, nodeOf } from "../../test/fixtures.ts";
import { introduce, type TestNode } from "../../test/node-harness.ts";
import { nodeSockets } from "../node-sockets.ts";
import { TcpPeerNetwork } from "../peer-network.ts";
import { clusterKey } from "./cluster-key.ts";
import { secureSockets } from "./secure-sockets.ts";

const SECRET = "the secret of this test";
const NOT_KEYS = "credentials.keys must be an array of keys; derive each one with clusterKey(secret, clusterId)";
const NONE = "credentials must be an object with certificates or at least one key";

const invalid = (message: string): unknown => expect.objectContaining({ code: "invalidOptions", message });

test.each([
  [undefined, "test", "the secret must be a string, but its type is undefined"],
  ["short", "test", "the secret must have at least 16 characters"],
  [SECRET, undefined, "the cluster id must be a string, but its type is undefined"],
])("clusterKey(%s, %s) throws", (secret, clusterId, message) => {
  expect(() => clusterKey(secret as string, clusterId as string)).toThrow(invalid(message));
});

test.each([
  [{ keys: [SECRET] }, NOT_KEYS],
  [{ keys: SECRET }, NOT_KEYS],
  [{ keys: [undefined] }, NOT_KEYS],
  [{ keys: [{ id: "a", bytes: SECRET }] }, NOT_KEYS],
  [{ keys: [] }, NONE],
  [{}, NONE],
  [SECRET, NONE],
  [undefined, NONE],
])("secureSockets rejects the credentials %j", (credentials, message) => {
  const options = { credentials: credentials as never, credentialName: "the.secret" };
  expect(() => secureSockets(options)).toThrow(invalid(message));
});

const credentials = { keys: [clusterKey(SECRET, "test")] };
const REQUIRED = { clusterId: "test", nodeId: 1, listen: { host: "127.0.0.1", port: 0 }, handlers: {} };

test.each(["false", "true", 1, null])("secureSockets rejects plaintext: %j", (plaintext) => {
  expect(() => secureSockets({ credentials, plaintext: plaintext as never })).toThrow(
    invalid(`plaintext must be true or false, but its type is ${typeof plaintext}`),
  );
});

test.each(["socket", "secureSockets", "credentials", "certificates", "keys", "tls", "ssl", "secret"])(
  "a network without TLS rejects the property %s",
  (name) => {
    const message = `${name} is not an option of TcpPeerNetwork; to enable TLS, pass sockets: secureSockets({ credentials })`;
    const options = { ...REQUIRED, [name]: SECRET };
    expect(() => new TcpPeerNetwork(options)).toThrow(invalid(message));
    expect(() => new TcpPeerNetwork({ ...options, sockets: nodeSockets })).toThrow(invalid(message));
    expect(() => new TcpPeerNetwork({ ...options, sockets: secureSockets({ credentials }) })).not.toThrow();
  },
);

test("a network accepts other extra properties, and undefined sockets", () => {
  const options = { ...REQUIRED, dataDir: "data", tls: undefined, sockets: undefined };
  expect(() => new TcpPeerNetwork(options)).not.toThrow();
});

test("secureSockets accepts a key from another realm", () => {
  const keys = [{ id: "a", bytes: runInNewContext("new Uint8Array(32)") }];
  expect(() => secureSockets({ credentials: { keys }, credentialName: "the.secret" })).not.toThrow();
});

test.each([
  ["a misspelled sockets", { sokets: secureSockets({ credentials }) }],
  ["the options of secureSockets", { security: { credentials } }],
  ["spread sockets", { ...secureSockets({ credentials }) }],
  ["TLS", { TLS: true }],
  ["secure", { secure: true }],
  ["clusterSecret", { clusterSecret: SECRET }],
])("a network without TLS rejects %s", (_, extra) => {
  expect(() => new TcpPeerNetwork({ ...REQUIRED, ...extra } as never)).toThrow(
    "to enable TLS, pass sockets: secureSockets",
  );
});

const context = () => ({ ...PAIR, ca: PAIR.cert });
const judge = () => "not a node";

test.each([
  [{ credentials: { certificates: { context, jugde: judge } } }, "did you mean judge?"],
  [{ credentials: { certificates: { context }, judge } }, "judge is misplaced"],
  [{ credentials: { certificates: { context } }, judge }, "judge is misplaced"],
  [{ credentials: { certificates: { context, checksHost: "" } } }, "checksHost must be true or false"],
  [{ credentials: { certificates: PAIR } }, "context must be a function"],
])("secureSockets rejects the certificates of case %#", (options, message) => {
  expect(() => secureSockets(options as never)).toThrow(message);
});

async function pairOf(first: object, second: object): Promise<[TestNode, TestNode]> {
  onTestFinished(closeAll);
  const a = await nodeOf({ nodeId: 1, sockets: secureSockets({ credentials: first as never }) });
  return [a, await nodeOf({ nodeId: 2, sockets: secureSockets({ credentials: second as never }) })];
}

test.each([
  [async () => context(), "must synchronously return"],
  [() => ({ ...PAIR, CA: PAIR.cert }), "did you mean ca?"],
])("listen rejects the context of case %#", async (wrong, message) => {
  await expect(pairOf({ certificates: { context: wrong } }, credentials)).rejects.toThrow(message);
});

test("a key still works after the caller has wiped it", async () => {
  const key = { id: "a", bytes: Buffer.alloc(32, 7) };
  const [a, b] = await pairOf(
    { keys: [key], certificates: undefined },
    { keys: [{ ...key, bytes: Buffer.alloc(32, 7) }] },
  );
  key.bytes.fill(0);
  introduce(a, b);
  await eventually(() => a.canReach(2) && b.canReach(1));
  expect(a.network.distrust).toBeNull();
});

test("a context that throws fails connections in both directions until it works again", async () => {
  let isBroken = false;
  const stable = context();
  const fragile = () => {
    if (isBroken) throw new Error("no such file");
    return stable;
  };
  const [a, b] = await pairOf({ certificates: { context: fragile } }, { certificates: { context: () => stable } });
  isBroken = true;
  introduce(a, b);
  await eventually(() => a.network.distrust !== null && a.logged(/refused a connection.*no such file/).length > 0);
  expect(a.network.distrust).toContain("this node cannot load the TLS credential: no such file");
  isBroken = false;
  await eventually(() => a.canReach(2) && b.canReach(1));
});

test("an async judge rejects the certificate, and the error explains why", async () => {
  const [a, b] = await pairOf({ certificates: { context, judge: async () => null } }, { certificates: { context } });
  introduce(a, b);
  await eventually(() => a.network.distrust !== null);
  expect(a.network.distrust).toContain("judge must return a reason or null, but it returned a promise");
});
