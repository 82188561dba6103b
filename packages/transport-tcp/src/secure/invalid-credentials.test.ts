import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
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
