import { createServer, type Server } from "node:tls";
import { afterEach, describe, expect, test } from "vitest";
import { OTHER_PAIR, PAIR } from "../../test/certificates.ts";
import { eventually } from "../../test/eventually.ts";
import { closeAll, nodeOf, serverOf } from "../../test/fixtures.ts";
import { heartbeat, introduce, type TestNode } from "../../test/node-harness.ts";
import { RawPeer, RawServer } from "../../test/raw-peer.ts";
import type { TransportError } from "../errors.ts";
import type { Sockets } from "../ports.ts";
import { clusterKey } from "./cluster-key.ts";
import { type SecureSocketsOptions, secureSockets } from "./secure-sockets.ts";

afterEach(closeAll);

const [first, second] = ["the first secret", "the second secret"].map((secret) => clusterKey(secret, "test")) as [
  ReturnType<typeof clusterKey>,
  ReturnType<typeof clusterKey>,
];

function keyed(keys: readonly ReturnType<typeof clusterKey>[], { plaintext = false } = {}): Sockets {
  return secureSockets({ credentials: { keys }, credentialName: "the.secret", plaintext });
}

async function pairOf(one: Sockets | undefined, other: Sockets | undefined): Promise<[TestNode, TestNode]> {
  const nodes = [one, other].map((sockets, at) => nodeOf({ nodeId: at + 1, ...(sockets && { sockets }) }));
  const [a, b] = (await Promise.all(nodes)) as [TestNode, TestNode];
  introduce(a, b);
  return [a, b];
}

async function expectMessagesBothWays(a: TestNode, b: TestNode): Promise<void> {
  await eventually(() => a.canReach(b.nodeId) && b.canReach(a.nodeId));
  a.network.raft.send(heartbeat(a.nodeId, b.nodeId));
  b.network.raft.send(heartbeat(b.nodeId, a.nodeId));
  await eventually(() => a.raft.length === 1 && b.raft.length === 1);
  const request = Uint8Array.of(1, 2);
  b.onPeerRequest = (bytes, respond) => respond(bytes);
  const responses: (Uint8Array | TransportError)[] = [];
  a.network.ask(b.address, request, (result) => responses.push(result));
  await eventually(() => responses.length === 1);
  expect(responses).toEqual([request]);
}

describe("nodes exchange messages", () => {
  const cases: [string, Sockets | undefined, Sockets | undefined][] = [
    ["with the same key", keyed([first]), keyed([first])],
    ["while a new key is rolled out", keyed([second, first]), keyed([first])],
    ["while the old key is removed", keyed([second]), keyed([second, first])],
    ["while the first one gets a key", keyed([first], { plaintext: true }), undefined],
    ["when both have a key", keyed([first], { plaintext: true }), keyed([first], { plaintext: true })],
    ["while plaintext is being disabled", keyed([first]), keyed([first], { plaintext: true })],
  ];
  test.each(cases)("%s", async (_, one, other) => {
    await expectMessagesBothWays(...(await pairOf(one, other)));
  });
});

describe("both sides log the problem once", () => {
  const cases: [string, Sockets, Sockets | undefined, dialling: RegExp, accepting: RegExp][] = [
    [
      "if their keys differ",
      keyed([first]),
      keyed([second]),
      /^cannot reach node 2 at .* \(it does not accept the.secret of this node\)$/,
      /^refused a connection from .* \(TLS authentication failed; check the.secret and the cluster id on both nodes\)$/,
    ],
    [
      "if their keys differ and have no credentialName",
      secureSockets({ credentials: { keys: [first] } }),
      secureSockets({ credentials: { keys: [second] } }),
      /\(it does not accept the TLS credential of this node\)$/,
      /\(TLS authentication failed; check the TLS credential and the cluster id on both nodes\)$/,
    ],
    [
      "if one has no key",
      keyed([first]),
      undefined,
      /^cannot reach node 2 at .* \(it closed the connection during the TLS handshake; it has either stopped or runs without the.secret\)$/,
      /^refused a connection from .* \(it uses TLS, and this node does not: if it is a node, enable TLS here, too \(library: secureSockets; Chronik server: chronik.cluster.secret or certificates\)\)$/,
    ],
  ];
  test.each(cases)("%s", async (_, one, other, dialling, accepting) => {
    const [a, b] = await pairOf(one, other);
    await eventually(() => a.logged(dialling).length > 0 && b.logged(accepting).length > 0);
    await eventually(() => a.network.status()[0]!.error !== null);
    expect(a.connections).toEqual([]);
    expect(b.connections).toEqual([]);
    expect(b.logged(accepting)).toHaveLength(1);
  });

  test("if a node without a key dials one that has one", async () => {
    const [a] = await pairOf(undefined, keyed([first]));
    await eventually(() => a.refusals.length > 0);
    expect(a.refusals[0]).toMatchObject({ direction: "outgoing", node: 2, reason: "unencrypted" });
    await eventually(
      () =>
        a.logged(/enable TLS as on the other nodes \(library: secureSockets; Chronik server: chronik.cluster.secret/)
          .length > 0,
    );
  });
});

test("a node that is too busy to respond is known to be reachable", async () => {
  const busy = await serverOf(new RawServer());
  const node = await nodeOf({ nodeId: 1, sockets: keyed([first]) });
  const responses: (Uint8Array | TransportError)[] = [];
  const note = (result: Uint8Array | TransportError) => responses.push(result);
  node.network.ask({ host: "127.0.0.1", port: busy.port }, Uint8Array.of(1), note, { timeoutMs: 300 });
  await eventually(() => responses.length === 1);
  expect(responses[0]).toMatchObject({ code: "handshakeTimeout" });
});

describe("unidentified clients", () => {
  test.each([
    ["a Kafka client", "0000001a00120003000000010007", /it is a Kafka client/],
    ["plain text", "00000008010000040a020102", /it does not encrypt: set the.secret there, too/],
  ])("that use plaintext (%s) are rejected", async (_, bytes, words) => {
    const node = await nodeOf({ nodeId: 1, sockets: keyed([first]) });
    const client = await RawPeer.connect(node.port);
    client.write(Buffer.from(bytes, "hex"));
    await eventually(() => client.isClosed);
    expect(node.logged(words)).toHaveLength(1);
  });

  test("with a certificate instead of the key are not accepted as nodes", async () => {
    const server: Server = createServer(PAIR, () => {});
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as { port: number };
    const node = await nodeOf({ nodeId: 1, sockets: keyed([first]) });
    node.network.setPeers(new Map([[2, { host: "127.0.0.1", port }]]));
    node.network.start();
    await eventually(() => node.logged(/this node does not trust it/).length > 0);
    expect(node.connections).toEqual([]);
    await new Promise((resolve) => server.close(resolve));
  });
});

describe("certificates", () => {
  const certified = (
    options: Partial<Extract<SecureSocketsOptions["credentials"], { certificates: object }>["certificates"]>,
  ) =>
    secureSockets({
      credentials: { certificates: { context: () => ({ ...PAIR, ca: PAIR.cert }), ...options } },
      credentialName: "the.keystore",
    });

  const both = () =>
    secureSockets({
      credentials: { keys: [first], certificates: { context: () => ({ ...PAIR, ca: PAIR.cert }) } },
      credentialName: "the.secret or the.keystore",
    });

  test("from a mutually trusted CA authenticate nodes", async () => {
    await expectMessagesBothWays(...(await pairOf(certified({}), certified({}))));
  });

  test.each([
    ["a node that has only the key", () => keyed([first])],
    ["a node that has both, too", () => both()],
    ["a node that has only certificates", () => certified({})],
  ])("can replace a key, or the reverse: a node with both talks to %s", async (_, other) => {
    await expectMessagesBothWays(...(await pairOf(both(), other())));
  });

  test("combined with a key do not admit a client that names the key but lacks it", async () => {
    const impostor = { ...second, id: first.id };
    const [a, b] = await pairOf(keyed([impostor]), both());
    await eventually(() => b.logged(/refused a connection/).length > 0);
    expect([a.connections, b.connections]).toEqual([[], []]);
  });

  test("that change take effect with the next connection", async () => {
    let context = { ...OTHER_PAIR, ca: OTHER_PAIR.cert };
    const [a, b] = await pairOf(certified({ context: () => context }), certified({}));
    await eventually(() => a.refusals.length + a.logged(/does not trust it/).length > 0);
    context = { ...PAIR, ca: PAIR.cert };
    await expectMessagesBothWays(a, b);
  });

  test("of a non-node are rejected, and both sides log it", async () => {
    const strict = certified({ judge: ({ subject }) => `${subject.CN} is no node` });
    const [a, b] = await pairOf(certified({}), strict);
    await eventually(() => a.refusals.length > 0);
    expect(a.refusals[0]).toMatchObject({ direction: "outgoing", reason: "untrusted" });
    expect(b.logged(/refused a connection .*\(node is no node\)/)).toHaveLength(1);
  });
});
