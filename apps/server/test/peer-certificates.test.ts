/** @module-tag long */

import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Logger } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { type Holder, issue } from "@chronik/credentials/testing";
import { ListenerTls, openListenerGuard, openPeerSecurity, revocableSockets } from "@chronik/security";
import { TcpPeerNetwork } from "@chronik/transport-tcp";
import { BufferPool } from "@chronik/wal/internal";
import { afterEach, expect, test, vi } from "vitest";
import { ThreadSockets } from "../src/adapters/peers/thread-sockets.ts";
import { VerifiedBatches } from "../src/adapters/peers/verified-batches.ts";
import { loadConfig } from "../src/config/load.ts";
import { startFromSource } from "./source-worker.ts";

const startWorker = await startFromSource(new URL("../src/adapters/peers/peer-worker.ts", import.meta.url));

const trustedCa = issue({ subject: ["CN=authority"], isAuthority: true });
const untrustedCa = issue({ subject: ["CN=elsewhere"], isAuthority: true });
const [node, client] = ["CN=node", "CN=client"].map((name) => issue({ subject: [name], issuer: trustedCa })) as [
  Holder,
  Holder,
];

const closing: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

interface Given {
  readonly holder: Holder;
  readonly trusts?: Holder;
  readonly superUsers?: string;
  readonly isAlone?: boolean;
  readonly hasThreads?: boolean;
  readonly more?: readonly string[];
}

function configOf({ holder, trusts = trustedCa, superUsers, more = [] }: Given) {
  const isPlaintext = more.some((setting) => /CONTROLLER:(SASL_)?PLAINTEXT/.test(setting));
  // A PLAINTEXT listener must not have TLS settings of its own.
  const ssl = isPlaintext ? "ssl." : "listener.name.controller.ssl.";
  const overrides = [
    "listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SSL,CLIENTS:SSL",
    `${ssl}keystore.key=${holder.key}`,
    `${ssl}keystore.certificate.chain=${holder.certificate}`,
    `${ssl}truststore.certificates=${trusts.certificate}`,
    ...(superUsers === undefined ? [] : [`super.users=${superUsers}`]),
    ...more,
  ];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/" });
  return config;
}

async function start(nodeId: number, given: Given) {
  const lines: string[] = [];
  const note = (message: string) => void lines.push(message);
  const logger: Logger = { debug: note, info: note, warn: note, error: note };
  const config = configOf(given);
  const guards = await Promise.all(
    config.clientListeners.map((each) => openListenerGuard(each, { clock: nodeClock, logger })),
  );
  closing.push(
    ...guards.map(
      ({ tls }) =>
        () =>
          tls?.close(),
    ),
  );
  const security = await openPeerSecurity({
    config,
    guards,
    clusterId: "orders",
    logger,
    isAlone: () => given.isAlone ?? false,
  });
  const followers: Parameters<typeof security.follow>[0][] = [];
  const follow: typeof security.follow = (follower) => {
    followers.push(follower);
    security.follow(follower);
  };
  const memory = { buffers: new BufferPool(), verified: new VerifiedBatches(), freeBufferBytes: 0 };
  const threads = new ThreadSockets({ security: { follow }, ...memory, logger, start: startWorker });
  const base = given.hasThreads ? threads : security.sockets;
  const sockets = base && revocableSockets(base, security);
  const network = new TcpPeerNetwork({
    clusterId: "orders",
    nodeId,
    listen: { host: "localhost", port: 0 },
    handlers: {},
    logger: ({ message }) => note(message),
    ...(sockets && { sockets }),
  });
  closing.push(
    () => security.close?.(),
    () => threads.close(),
    () => network.close(),
  );
  return { network, guards, lines, security, followers, port: (await network.listen()).port };
}

/** Node 1 connects to node 2, which has a node certificate. */
async function dial(one: Given, two: Given) {
  const [a, b] = [await start(1, one), await start(2, two)];
  b.network.setPeers(new Map([[1, { host: "localhost", port: a.port }]]));
  a.network.setPeers(new Map([[2, { host: "localhost", port: b.port }]]));
  a.network.start();
  return [a, b] as const;
}

const logged = (lines: readonly string[], words: RegExp) =>
  vi.waitFor(() => expect(lines.join("\n")).toMatch(words), 20_000);

test("nodes connect with certificates from a CA that both trust", async () => {
  const superUsers = "User:CN=other,O=Orders; User:CN=node";
  const [a] = await dial({ holder: node, superUsers }, { holder: node, superUsers });
  await logged(a.lines, /connected to node 2/);
});

test("a rolling restart replaces the secret with certificates", async () => {
  const secret = "chronik.cluster.secret=the-secret-of-before";
  const without = ["listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT", secret];
  const both = { holder: node, more: [secret] };
  const [a] = await dial(both, { holder: node, more: without });
  expect(a.lines.join()).toMatch(/remove one of them when all nodes have been restarted with both/);
  await logged(a.lines, /connected to node 2/);
  const [b] = await dial({ holder: node, more: without }, both);
  await logged(b.lines, /connected to node 2/);
  const [c] = await dial(both, { holder: node });
  await logged(c.lines, /connected to node 2/);
});

test("a client certificate is not accepted as a node if super.users lists the nodes", async () => {
  const [a, b] = await dial({ holder: client }, { holder: node, superUsers: "User:CN=node" });
  await logged(b.lines, /refused a connection from .*User:CN=client is not in super.users/);
  await logged(a.lines, /it does not trust this node's certificate/);
});

test("a certificate from an untrusted CA is rejected", async () => {
  const foreign = issue({ subject: ["CN=node"], issuer: untrustedCa });
  const [, b] = await dial({ holder: foreign }, { holder: node });
  await logged(b.lines, /refused a connection from .*its certificate is not trusted/);
});

test("peer threads reject what the event loop rejects, until they get other credentials", async () => {
  const foreign = issue({ subject: ["CN=node"], issuer: untrustedCa });
  const strict = { holder: node, superUsers: "User:CN=node", hasThreads: true };
  const [, first] = await dial({ holder: foreign, hasThreads: true }, strict);
  await logged(first.lines, /refused a connection from .*its certificate is not trusted/);

  const [a, b] = await dial({ holder: client, hasThreads: true }, strict);
  await logged(b.lines, /refused a connection from .*User:CN=client is not in super.users/);
  await logged(a.lines, /it does not trust this node's certificate/);
  (await start(1, { holder: node })).security.follow(a.followers[0]!);
  await logged(a.lines, /connected to node 2/);
});

test.each([false, true])(
  "a node is disconnected when its CA leaves the truststore (threads: %s)",
  async (hasThreads) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "chronik-trust-"));
    const file = join(directory.path, "ca.pem");
    writeFileSync(file, trustedCa.certificate + untrustedCa.certificate);
    const ssl = "listener.name.controller.ssl.";
    const more = [`${ssl}truststore.certificates=`, `${ssl}truststore.location=${file}`, `${ssl}truststore.type=PEM`];
    const opened = vi.spyOn(ListenerTls, "open");
    const foreign = issue({ subject: ["CN=node"], issuer: untrustedCa });
    const [a, b] = await dial({ holder: foreign }, { holder: node, hasThreads, more });
    await logged(a.lines, /connected to node 2/);

    writeFileSync(file, trustedCa.certificate);
    const tls: ListenerTls = await opened.mock.results.at(-1)!.value;
    await tls.reload(opened.mock.lastCall![0].security.settings);
    await logged(b.lines, /refused a connection from .*its certificate is not trusted/);
    await vi.waitFor(() => expect(a.network.status()[0]!.reachable).toBe(false), 20_000);
  },
);

test("the credentials of the nodes are reported again after a listener has reloaded its stores", async () => {
  const { security, guards } = await start(1, { holder: node, more: clientListener(untrustedCa) });
  const follower = vi.fn();
  security.follow(follower);
  follower.mockClear();
  await guards[0]!.tls!.reload(guards[0]!.listener.security.settings);
  expect(follower).toHaveBeenCalledOnce();
});

const NODES = "chronik.cluster.node.principals";

/** Returns the settings of a client listener that trusts a CA. */
function clientListener(ca: Holder, clientAuth = "required"): readonly string[] {
  return [
    "listeners=CLIENTS://localhost:0,CONTROLLER://localhost:0",
    `listener.name.clients.ssl.keystore.key=${node.key}`,
    `listener.name.clients.ssl.keystore.certificate.chain=${node.certificate}`,
    `listener.name.clients.ssl.truststore.certificates=${ca.certificate}`,
    `listener.name.clients.ssl.client.auth=${clientAuth}`,
  ];
}

test.each<[string, Omit<Given, "holder">]>([
  ["a SASL super user", { superUsers: "User:admin" }],
  ["a SASL super user and a separate client CA", { superUsers: "User:admin", more: clientListener(untrustedCa) }],
  ["a certificate super user and User:*", { superUsers: "User:CN=ops", more: [`${NODES}=User:*`] }],
  ["a shared CA and nodes in super.users", { superUsers: "User:admin;User:CN=node", more: clientListener(trustedCa) }],
])("nodes connect with %s", async (_, given) => {
  const [a] = await dial({ holder: node, ...given }, { holder: node, ...given });
  await logged(a.lines, /connected to node 2/);
});

test("a super user's client certificate from a shared CA is not accepted as a node", async () => {
  const more = [...clientListener(trustedCa), `${NODES}=User:CN=node`];
  const given = { holder: node, superUsers: "User:CN=client", more };
  const [, b] = await dial({ holder: client }, given);
  await logged(b.lines, /refused a connection from .*User:CN=client is not in chronik.cluster.node.principals/);
  const [c] = await dial(given, given);
  await logged(c.lines, /connected to node 2/);
});

const intermediate = issue({ subject: ["CN=intermediate"], issuer: trustedCa, isAuthority: true });
const MAPPING = "listener.name.controller.ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/";

test.each<[string, Omit<Given, "holder">]>([
  ["a shared CA", { more: clientListener(trustedCa) }],
  ["a shared CA and optional client certificates", { more: clientListener(trustedCa, "requested") }],
  ["a shared CA and User:*", { more: [...clientListener(trustedCa), `${NODES}=User:*`] }],
  ["a shared truststore and super users", { superUsers: "User:admin", more: clientListener(trustedCa, "none") }],
  ["a client CA that the node CA has signed", { more: clientListener(intermediate) }],
  ["a shared CA and mixed super users", { superUsers: "User:CN=node;User:CN=ops", more: clientListener(trustedCa) }],
  ["certificates in super.users, but not its own", { superUsers: "User:CN=other" }],
  ["mapping rules and a super user that could be a node", { superUsers: "User:other", more: [MAPPING] }],
  ["a list of nodes that omits it", { more: [`${NODES}=User:CN=other`] }],
])("a node does not start with %s, and names the setting and its own principal", async (_, given) => {
  await expect(start(1, { holder: node, ...given })).rejects.toThrow(
    /chronik.cluster.node.principals.*User:(CN=)?node/,
  );
});

test("a client listener rejects a new truststore that shares the CA of the nodes", async () => {
  const { listener, tls } = (await start(1, { holder: node, more: clientListener(untrustedCa) })).guards[0]!;
  const { settings } = listener.security;
  expect(await tls!.check(settings)).toBeNull();
  const shared = new Map([...settings, ["ssl.truststore.certificates", trustedCa.certificate]]);
  expect(await tls!.check(shared)).toMatch(/client certificates could be accepted as nodes/);
});

test("a node warns about a shared truststore without client certificates, and requires a truststore", async () => {
  const more = clientListener(trustedCa, "none");
  const { lines } = await start(1, { holder: node, more });
  expect(lines.join()).toMatch(/^client certificates could be accepted as nodes.*set chronik.cluster.node.principals/);
  expect((await start(1, { holder: node, more, superUsers: "User:CN=node" })).lines).toEqual([]);
  const trustless = { holder: node, more: ["listener.name.controller.ssl.truststore.certificates="] };
  await expect(start(1, trustless)).rejects.toThrow("listener CONTROLLER: ssl.truststore.location: must be set");
});

const serverOnly = issue({ subject: ["CN=node"], issuer: trustedCa, isServerOnly: true });
const SECRET = "chronik.cluster.secret=the-secret-of-this-test";
const LONG = "a-password-of-the-nodes";

function sasl(protocol: string, mechanism: string, password: string, ...more: string[]): Given {
  const module = `x.LoginModule required username="nodes" password="${password}";`;
  const settings = [
    `listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:${protocol}`,
    `sasl.enabled.mechanisms=${mechanism}`,
    `sasl.mechanism.controller.protocol=${mechanism}`,
    `listener.name.controller.${mechanism.toLowerCase()}.sasl.jaas.config=${module}`,
  ];
  return { holder: node, more: [...settings, ...more] };
}

const plaintextNode = {
  holder: node,
  more: ["listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"],
};

test.each<[string, Given]>([
  ["PLAIN", sasl("SASL_PLAINTEXT", "PLAIN", "short")],
  ["SCRAM over SASL_SSL", sasl("SASL_SSL", "SCRAM-SHA-512", LONG)],
  ["a secret beside server-only certificates", { holder: serverOnly, more: [SECRET] }],
])("nodes connect with %s", async (_, given) => {
  const [a] = await dial(given, given);
  await logged(a.lines, /connected to node 2/);
});

test("a SASL controller listener rejects another password, and plaintext", async () => {
  const [a] = await dial(sasl("SASL_PLAINTEXT", "PLAIN", "wonder"), sasl("SASL_PLAINTEXT", "PLAIN", LONG));
  await logged(a.lines, /does not accept the shared username and password \(listener.name.controller.plain.sasl/);
  expect(a.lines.join()).not.toContain("wonder");
  const [b] = await dial(plaintextNode, sasl("SASL_PLAINTEXT", "PLAIN", LONG));
  await logged(b.lines, /accepts only encrypted connections/);
});

test.each<[string, Given, RegExp]>([
  ["a server-only certificate", { holder: serverOnly }, /extendedKeyUsage=serverAuth,clientAuth/],
  ["no truststore", { holder: node, more: ["listener.name.controller.ssl.truststore.certificates="] }, /truststore/],
  ["OAUTHBEARER", sasl("SASL_PLAINTEXT", "OAUTHBEARER", LONG), /set sasl.mechanism.controller.protocol to PLAIN/],
  ["no password", sasl("SASL_PLAINTEXT", "PLAIN", ""), /set the same username and password in listener.name/],
  ["a short password for SASL_SSL", sasl("SASL_SSL", "PLAIN", "short"), /at least 16 random characters/],
  [
    "SASL_SSL with required certificates",
    sasl("SASL_SSL", "PLAIN", LONG, "listener.name.controller.ssl.client.auth=required"),
    /set CONTROLLER:SSL/,
  ],
])("with %s, only a single node starts, and it accepts no peers", async (_, given, change) => {
  await expect(start(1, given)).rejects.toThrow(change);
  const alone = { ...given, isAlone: true, more: [...(given.more ?? []), "chronik.cluster.plaintext=true"] };
  const [a, b] = await dial(plaintextNode, alone);
  expect(b.lines[0]).toMatch(/^no other node can join this one: .*or set chronik.cluster.secret/);
  await logged(a.lines, /accepts only encrypted connections/);
  const [c] = await dial(alone, alone);
  await logged(c.lines, /does not accept chronik.cluster.secret/);
});
