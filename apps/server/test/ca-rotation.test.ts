/**
 * Each side of each kind of TLS connection, with the chains and truststores that occur while a CA is replaced.
 *
 * @module-tag long
 */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Agent, get, type RequestOptions } from "node:https";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, type SecureContextOptions } from "node:tls";
import { Connection, readCommandConfig, registryTlsOptions } from "@chronik/client";
import { certificatesIn, readTlsOptions } from "@chronik/credentials";
import { type Holder, issue } from "@chronik/credentials/testing";
import { httpTransport } from "@chronik/schema-registry/serde";
import { ClientHandshakes, secureOptionsOf } from "@chronik/security";
import { type ByteStream, secureSockets } from "@chronik/transport-tcp";
import { secureAcceptor } from "@chronik/transport-tcp/internal";
import { describe, expect, it, onTestFinished } from "vitest";
import { HttpServer } from "../src/admin/http-server.ts";

type Options = Partial<Parameters<typeof issue>[0]>;
type Holders = readonly Holder[];

const EXPIRED = { fromDay: -3, toDay: -2 };
const ca = (name: string, options: Options = {}) => issue({ subject: [`CN=${name}`], isAuthority: true, ...options });
const leaf = (issuer: Holder, options: Options = {}) => issue({ subject: ["CN=leaf"], issuer, ...options });
const pemOf = (holders: Holders) => holders.map(({ certificate }) => certificate).join("");

/** Name, the chain that a peer presents, and the truststore. */
type Case = readonly [string, Holders, Holders];

function rotations(hasKeyIds: boolean): Case[] {
  const ids = { hasKeyIds };
  const [old, next, other] = [ca("root", ids), ca("root", ids), ca("other", ids)];
  const expired = ca("root", { ...ids, ...EXPIRED, keyOf: next });
  const nextByOld = ca("root", { ...ids, keyOf: next, issuer: old });
  const oldByNext = ca("root", { ...ids, keyOf: old, issuer: next });
  const middle = ca("middle", { ...ids, issuer: next });
  const middleByOther = ca("middle", { ...ids, keyOf: middle, issuer: other });
  const [direct, below] = [leaf(next, ids), leaf(middle, ids)];
  const pinned = [1, 2].map(() => issue({ subject: ["CN=leaf"], ...ids }));
  const cases: Case[] = [
    ["the old CA first", [direct], [old, next]],
    ["the new CA first", [direct], [next, old]],
    ["an intermediate CA", [below, middle], [old, next]],
    ["two trusted intermediate CAs", [below], [ca("middle", { ...ids, issuer: old }), middle]],
    ["an expired CA before its renewal", [direct], [expired, next]],
    ["an expired CA after its renewal", [direct, expired], [next, expired]],
    ["a root that the old one has signed", [direct, nextByOld], [old]],
    ["roots that have signed each other", [direct, nextByOld], [nextByOld, oldByNext, old, next]],
    ["a cross-signed intermediate CA", [below, middleByOther, middle], [next]],
    ["a certificate with its CA's name", [leaf(next, { ...ids, subject: ["CN=root"] })], [next]],
    ["two self-signed certificates", [pinned[1]!], pinned],
  ];
  return cases.map(([name, ...rest]) => [`${name}, ${hasKeyIds ? "with" : "without"} key identifiers`, ...rest]);
}

const [old, next] = [ca("root"), ca("root")];
const BOTH = [old, next];

function invalidChains(): Case[] {
  const impostor = ca("root");
  const through = (middle: Holder) => [leaf(middle), middle];
  const limited = ca("limited", {
    issuer: next,
    extensions: [{ name: "basicConstraints", cA: true, pathLenConstraint: 0 }],
  });
  // Permits only the DNS name "x".
  const nameConstraints = { id: "2.5.29.30", value: "\x30\x07\xa0\x05\x30\x03\x82\x01x" };
  const withExtension = (extension: NonNullable<Options["extensions"]>[number]) => ({ extensions: [extension] });
  const expired = ca("root", EXPIRED);
  const chains: [string, Holders][] = [
    ["a third CA of the same name", [leaf(impostor), impostor]],
    ["a trusted certificate after an untrusted one", [leaf(impostor), leaf(next), next]],
    ["an expired certificate", [leaf(next, EXPIRED)]],
    ["an expired intermediate CA", through(ca("middle", { issuer: next, ...EXPIRED }))],
    ["an issuer that is no CA", through(leaf(next, { subject: ["CN=middle"] }))],
    ["a path that is too long", [...through(ca("middle", { issuer: limited })), limited]],
    ["a name constraint", through(ca("middle", { issuer: next, ...withExtension(nameConstraints) }))],
    ["another purpose", [leaf(next, withExtension({ name: "extKeyUsage", codeSigning: true }))]],
    ["a key that may not sign", [leaf(next, withExtension({ name: "keyUsage", cRLSign: true }))]],
    ["an unknown critical extension", [leaf(next, withExtension({ id: "1.2.3", critical: true, value: "\x05\x00" }))]],
    ["a SHA-1 signature", [leaf(next, { hasSha1: true })]],
  ];
  return [
    ...chains.map(([name, chain]): Case => [name, chain, BOTH]),
    ["only an expired CA", [leaf(expired)], [old, expired]],
  ];
}

/** The other side of each connection trusts this one's certificate without any ambiguity. */
const plainCa = ca("plain");
const plain = leaf(plainCa);

function settingsOf(chain: Holders, trusted: Holders): Map<string, string> {
  return new Map([
    ["ssl.keystore.key", chain[0]!.key],
    ["ssl.keystore.certificate.chain", pemOf(chain)],
    ["ssl.truststore.certificates", pemOf(trusted)],
    ["ssl.client.auth", "required"],
  ]);
}

const trusting = async (trusted: Holders) => (await readTlsOptions(settingsOf([plain], trusted))).context;

/** Sends exactly these certificates, even weak ones. */
function presenting(chain: Holders): SecureContextOptions {
  return { key: chain[0]!.key, cert: pemOf(chain), ca: plainCa.certificate, ciphers: "DEFAULT:@SECLEVEL=0" };
}

async function listen(accept: (socket: Socket) => void): Promise<number> {
  const server = createServer({ pauseOnConnect: true }, (socket) => {
    onTestFinished(() => void socket.destroy());
    accept(socket);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

async function listenHttps(context: SecureContextOptions, clientAuth: "none" | "required"): Promise<number> {
  const server = await HttpServer.open(
    { host: "127.0.0.1", port: 0 },
    {
      listener: (_, response) => response.end(),
      tls: () => context,
      clientAuth,
      connectionsMax: 10,
      onEvicted: () => {},
      requestTimeoutMs: 60_000,
    },
  );
  onTestFinished(() => server.close());
  return server.port;
}

function responds(port: number, options: RequestOptions): Promise<boolean> {
  return new Promise((resolve) => {
    const request = get({ host: "127.0.0.1", servername: "localhost", port, agent: false, ...options });
    request.on("response", (response) => response.resume().on("end", () => resolve(true)));
    request.on("error", () => resolve(false));
  });
}

function dial(port: number, chain: Holders): void {
  const socket = connect({ host: "127.0.0.1", servername: "localhost", port, ...presenting(chain) });
  socket.on("error", () => {}).write("x");
  onTestFinished(() => void socket.destroy());
}

async function peerOptions(trusted: Holders) {
  const rules = { context: await trusting(trusted), clientAuth: "required", mapping: "DEFAULT" } as const;
  const certificates = { rules, policy: { kind: "trusted" }, checksHost: true } as const;
  return secureOptionsOf(() => ({ keys: [], certificates, credentialName: "the certificate", plaintext: false }));
}

function opens(stream: ByteStream): Promise<boolean> {
  onTestFinished(() => stream.destroy());
  return new Promise((resolve) => {
    const [yes, no] = [() => resolve(true), () => resolve(false)];
    stream.attach({ connected: yes, data: yes, ended: no, failed: no, closed: no });
  });
}

async function clientSettings(trusted: Holders) {
  const directory = mkdtempSync(join(tmpdir(), "ca-rotation-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const tlsCa = join(directory, "ca.pem");
  writeFileSync(tlsCa, pemOf(trusted));
  return (await readCommandConfig(null, { tlsCa })).settings;
}

/** Each returns whether its side accepts a peer that presents the chain. */
const SIDES = {
  async "a client listener"(chain, trusted) {
    const context = await trusting(trusted);
    const handshakes = new ClientHandshakes({ context, clientAuth: "required", principalRules: null });
    const { promise, resolve } = Promise.withResolvers<boolean>();
    dial(await listen((socket) => handshakes.begin(socket, (outcome) => resolve("socket" in outcome))), chain);
    return promise;
  },
  async "the registry"(chain, trusted) {
    return responds(await listenHttps(await trusting(trusted), "required"), presenting(chain));
  },
  async "a node that accepts a peer"(chain, trusted) {
    const { promise, resolve } = Promise.withResolvers<ByteStream>();
    const acceptor = secureAcceptor(await peerOptions(trusted), resolve);
    onTestFinished(() => acceptor.close());
    dial(await listen((socket) => acceptor.accept(socket.resume())), chain);
    return opens(await promise);
  },
  async "a node that dials a peer"(chain, trusted) {
    const port = await listenHttps(presenting(chain), "none");
    return opens(secureSockets(await peerOptions(trusted)).connect({ host: "localhost", port }));
  },
  async "the Kafka client"(chain, trusted) {
    const handshakes = new ClientHandshakes({ context: presenting(chain), clientAuth: "none", principalRules: null });
    let hasSentRequest = false;
    const port = await listen((socket) =>
      handshakes.begin(socket, (outcome) => {
        if (!("socket" in outcome)) return;
        outcome.socket.on("error", () => {}).resume();
        outcome.socket.once("data", () => {
          hasSentRequest = true;
          socket.destroy();
        });
      }),
    );
    await expect(Connection.open({ host: "localhost", port }, await clientSettings(trusted))).rejects.toThrow();
    return hasSentRequest;
  },
  async "the registry's client"(chain, trusted) {
    const url = `https://localhost:${await listenHttps(presenting(chain), "none")}`;
    const send = httpTransport({ url, ...registryTlsOptions((await clientSettings(trusted)).tls) });
    return send({ method: "GET", path: "/" }).then(Boolean, () => false);
  },
} satisfies Record<string, (chain: Holders, trusted: Holders) => Promise<boolean>>;

const VALID = [...rotations(false), ...rotations(true)];
const INVALID = invalidChains();

describe.each(Object.entries(SIDES))("%s", (_, accepts) => {
  it.each(VALID)("accepts %s", async (_, chain, trusted) => expect(await accepts(chain, trusted)).toBe(true));
  it.each(INVALID)("rejects %s", async (_, chain, trusted) => expect(await accepts(chain, trusted)).toBe(false));
});

it.each(["a node that dials a peer", "the Kafka client", "the registry's client"] as const)(
  "%s still checks the host name",
  async (side) => {
    const elsewhere = leaf(next, { extensions: [{ name: "subjectAltName", altNames: [{ type: 2, value: "x" }] }] });
    expect(await SIDES[side]([elsewhere, leaf(next)], BOTH)).toBe(false);
  },
);

it("the registry accepts a client again that tries to resume its session", async () => {
  const middle = ca("middle", { issuer: next });
  for (const trusted of [BOTH, [next]]) {
    const port = await listenHttps(await trusting(trusted), "required");
    const options = { ...presenting([leaf(middle), middle]), agent: new Agent() };
    expect([await responds(port, options), await responds(port, options)]).toEqual([true, true]);
  }
});

it("the registry rejects a resumed session that never had a certificate", async () => {
  const context = { ...(await trusting([next])), ticketKeys: Buffer.alloc(48, 1) };
  const target = { host: "127.0.0.1", servername: "localhost", ca: plainCa.certificate };
  const first = connect({ ...target, port: await listenHttps(context, "none") });
  const [session] = await once(first, "session");
  first.destroy();
  expect(await responds(await listenHttps(context, "required"), { ...target, session } as RequestOptions)).toBe(false);
});

it("a keystore sends the CA that has signed its certificate, and a renewal instead of an expired one", async () => {
  const sent = async (chain: Holders) => {
    const { context } = await readTlsOptions(settingsOf(chain, BOTH));
    return certificatesIn(context.cert as string).map(({ serialNumber }) => serialNumber);
  };
  const middle = ca("middle", { issuer: next });
  const expired = ca("middle", { issuer: next, keyOf: middle, ...EXPIRED });
  const [direct, below] = [leaf(next), leaf(middle)];
  const serialsOf = (...chain: Holders) => certificatesIn(pemOf(chain)).map(({ serialNumber }) => serialNumber);
  expect(await sent([direct])).toEqual(serialsOf(direct, next));
  expect(await sent([below, expired, middle, old, next])).toEqual(serialsOf(below, middle, next));
});

it("a truststore is rejected if its CAs have only signed each other", async () => {
  const [one, two] = [ca("one"), ca("two")];
  const crossed = [ca("one", { keyOf: one, issuer: two }), ca("two", { keyOf: two, issuer: one })];
  await expect(trusting(crossed)).rejects.toThrow("have signed each other's certificates");
});
