/** @module-tag long */

import { connect as connectPlain, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from "node:tls";
import { afterEach, describe, test } from "vitest";
import { PAIR } from "../../test/certificates.ts";
import { eventually } from "../../test/eventually.ts";
import { acceptorOf, closeAll } from "../../test/fixtures.ts";
import { tcpHandles } from "../../test/tcp-handles.ts";
import { encodeHello } from "../handshake.ts";
import { clusterKey } from "./cluster-key.ts";
import { type SecureSocketsOptions, secureSockets } from "./secure-sockets.ts";

afterEach(closeAll);

const key = clusterKey("the secret of this test", "test");
const keyed: ConnectionOptions = {
  ciphers: "TLS_AES_128_GCM_SHA256",
  pskCallback: () => ({ identity: key.id, psk: key.bytes }),
};

/** The server's credentials and the matching client options. */
const authMethods: [string, SecureSocketsOptions["credentials"], ConnectionOptions][] = [
  ["a key", { keys: [key] }, keyed],
  ["certificates", { certificates: { context: () => ({ ...PAIR, ca: PAIR.cert }) } }, { ...PAIR, ca: PAIR.cert }],
];

const application = { featureLevel: 0, directoryId: "", directoryStarts: 0 };
const HELLO = Buffer.concat(
  encodeHello({ clusterId: "test", incarnation: 1, channel: "raft", nodeId: 2, acceptorNodeId: 1, ...application })
    .chunks,
);
/** The first bytes of a TLS client. */
const HALF_A_HANDSHAKE = Buffer.from([0x16, 3, 1, 2, 0, 1]);

/** Opens a socket that can still write after the other side has ended. */
function open(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connectPlain({ host: "127.0.0.1", port, allowHalfOpen: true }, () => resolve(socket));
    socket.once("error", reject);
    socket.on("error", () => {});
  });
}

/** Adds TLS to a raw socket that can be ended separately. */
function secure(raw: Socket, shown: ConnectionOptions): Promise<TLSSocket> {
  const socket = new Duplex({
    read: () => {},
    write: (bytes, _encoding, done) => void raw.write(bytes, () => done()),
    final: (done) => void raw.end(done),
  });
  raw.on("data", (bytes) => socket.push(bytes));
  return new Promise((resolve, reject) => {
    const secured = connectTls({ checkServerIdentity: () => undefined, ...shown, socket }, () => resolve(secured));
    secured.once("error", reject);
    secured.on("error", () => {});
  });
}

describe.each(authMethods)("a node with %s closes a connection whose other side has ended", (_, credentials, shown) => {
  const stages: [string, (raw: Socket) => Promise<{ end(): void }>][] = [
    ["without sending anything", async (raw) => raw],
    [
      "in the middle of the handshake",
      async (raw) => {
        raw.write(HALF_A_HANDSHAKE);
        return raw;
      },
    ],
    ["after the handshake", (raw) => secure(raw, shown)],
    ["after the handshake, without a TLS close_notify", (raw) => secure(raw, shown).then(() => raw)],
    [
      "as an admitted node",
      async (raw) => {
        const secured = await secure(raw, shown);
        secured.write(HELLO);
        await new Promise((resolve) => secured.once("data", resolve));
        return raw;
      },
    ],
  ];

  test.each(stages)("%s", async (_stage, begin) => {
    const node = await acceptorOf({ sockets: secureSockets({ credentials, credentialName: "the.secret" }) });
    const raw = await open(node.port);
    const ended = await begin(raw);
    raw.resume();
    ended.end();
    // Only the listener remains.
    await eventually(() => tcpHandles() === 1);
  });
});

test("a rejected client that does not disconnect is disconnected", async () => {
  const credentials = { keys: [key] };
  const node = await acceptorOf({ sockets: secureSockets({ credentials, credentialName: "the.secret" }) });
  const client = await open(node.port);
  client.resume().write("who is there?");
  // The listener and the client's own socket.
  await eventually(() => tcpHandles() === 2);
  client.destroy();
});
