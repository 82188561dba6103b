/** @module-tag long */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from "node:tls";
import { readTlsOptions } from "@chronik/credentials";
import { issue, STORES } from "@chronik/credentials/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { ClientHandshakes, type HandshakeOutcome, type HandshakeRules } from "./client-handshakes.ts";
import { parsePrincipalRules } from "./principal-rules.ts";

const authority = issue({ subject: ["CN=authority"], isAuthority: true });
const node = issue({ subject: ["CN=node"], issuer: authority });
const alice = issue({ subject: ["O=Größe, Inc", "CN=alice"], issuer: authority });

const RULES: HandshakeRules = {
  context: { key: node.key, cert: node.certificate, ca: authority.certificate },
  clientAuth: "none",
  principalRules: parsePrincipalRules("DEFAULT"),
};

const VERSIONS = ["TLSv1.2", "TLSv1.3"] as const;

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** A listener that records the outcome of each handshake. */
async function listen(rules: Partial<HandshakeRules> = {}) {
  const handshakes = new ClientHandshakes({ ...RULES, ...rules });
  const outcomes: HandshakeOutcome[] = [];
  const waiting: (() => void)[] = [];
  const server: Server = createServer({ pauseOnConnect: true }, (socket) => {
    closing.push(() => socket.destroy());
    handshakes.begin(socket, (outcome) => {
      outcomes.push(outcome);
      if ("socket" in outcome) outcome.socket.on("error", () => {}).pipe(outcome.socket);
      for (const done of waiting.splice(0)) done();
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  closing.push(() => server.close());
  const next = async () => {
    while (outcomes.length === 0) await new Promise<void>((resolve) => waiting.push(resolve));
    return outcomes.shift()!;
  };
  return { handshakes, port: (server.address() as AddressInfo).port, next };
}

function client(port: number, options: ConnectionOptions = {}): TLSSocket {
  const socket = connectTls({
    port,
    host: "127.0.0.1",
    servername: "localhost",
    ca: authority.certificate,
    ...options,
  });
  closing.push(() => socket.destroy());
  return socket.on("error", () => {});
}

/** Returns the client's error, and whether it had considered the handshake complete. */
async function failureOf(socket: TLSSocket): Promise<{ code: string; isSecured: boolean }> {
  let isSecured = false;
  socket.once("secureConnect", () => {
    isSecured = true;
  });
  const [{ code }] = await once(socket, "error");
  return { code, isSecured };
}

const shows = (holder: { key: string; certificate: string }) => ({ key: holder.key, cert: holder.certificate });

async function echo(socket: Socket, text: string): Promise<string> {
  socket.write(text);
  const [response] = await once(socket, "data");
  return String(response);
}

describe("a client without a certificate", () => {
  it("is accepted anonymously if none is required", async () => {
    for (const clientAuth of ["none", "requested"] as const) {
      const { port, next } = await listen({ clientAuth });
      expect(await echo(client(port), "hello")).toBe("hello");
      expect(await next()).toMatchObject({ principal: undefined });
    }
  });

  it.each(VERSIONS)("is rejected with an alert if one is required, with %s", async (version) => {
    const { port, next } = await listen({ clientAuth: "required" });
    const { code, isSecured } = await failureOf(client(port, { maxVersion: version }));
    expect(code).toMatch(version === "TLSv1.2" ? /ALERT_BAD_CERTIFICATE/ : /ALERT/);
    expect(isSecured).toBe(version === "TLSv1.3");
    expect(await next()).toEqual({ refused: expect.stringContaining("ssl.client.auth=required") });
  });
});

describe("a new truststore", () => {
  const other = issue({ subject: ["CN=other"], isAuthority: true });
  const intermediate = issue({ subject: ["CN=intermediate"], isAuthority: true, issuer: other });
  const bob = issue({ subject: ["CN=bob"], issuer: intermediate });
  const trusting = (...cas: (typeof other)[]): HandshakeRules => ({
    ...RULES,
    clientAuth: "requested",
    context: { ...RULES.context, ca: cas.map(({ certificate }) => certificate) },
  });

  it.each(VERSIONS)("closes only the connections whose CA has left, with %s", async (maxVersion) => {
    const { port, handshakes } = await listen(trusting(authority, other));
    const chain = { key: bob.key, cert: bob.certificate + intermediate.certificate };
    const sockets: TLSSocket[] = [];
    // Connections are checked in this order, so the others have been checked when the last one closes.
    for (const options of [{}, chain, shows(alice)]) {
      sockets.push(client(port, { ...options, maxVersion }));
      await echo(sockets.at(-1)!, "a");
    }
    handshakes.change(trusting(other));
    await once(sockets.pop()!, "close");
    for (const socket of sockets) expect(await echo(socket, "b")).toBe("b");
    handshakes.change(trusting(authority));
    await once(sockets.pop()!, "close");
  });

  it("closes the connections whose certificate it revokes", async () => {
    const optionsFor = async (keyStore: string, trustStore: string) => {
      const locations = { "ssl.keystore.location": keyStore, "ssl.truststore.location": trustStore };
      const settings = Object.entries(locations).map(([name, file]) => [name, `${STORES}${file}.pem`] as const);
      return (await readTlsOptions(new Map(settings))).context;
    };
    const context = await optionsFor("keystore", "ca");
    const { port, handshakes } = await listen({ clientAuth: "required", context });
    const good = client(port, context);
    await echo(good, "a");
    const revoked = client(port, await optionsFor("revoked", "ca"));
    await echo(revoked, "a");
    handshakes.change({
      ...RULES,
      clientAuth: "required",
      context: await optionsFor("keystore", "truststore-revocations"),
    });
    await once(revoked, "close");
    expect(await echo(good, "b")).toBe("b");
  });

  it("applies to a handshake that began before it", async () => {
    const { port, handshakes, next } = await listen(trusting(authority, other));
    const socket = client(port, shows(alice));
    // With TLS 1.3, the client completes the handshake before the server has read its certificate.
    socket.once("secureConnect", () => handshakes.change(trusting(other)));
    expect(await next()).toEqual({ refused: expect.stringContaining("trusted CA") });
  });
});

describe("a client's certificate", () => {
  it.each(VERSIONS)("determines its principal with %s, also in a resumed session", async (version) => {
    const { port, next } = await listen({ clientAuth: "required" });
    const first = client(port, { ...shows(alice), maxVersion: version });
    const [session] = await Promise.all([once(first, "session"), echo(first, "a")]).then(([[one]]) => [one]);
    const second = client(port, { ...shows(alice), maxVersion: version, session });
    expect(await echo(second, "b")).toBe("b");
    expect(second.isSessionReused()).toBe(true);
    for (const _ of [1, 2]) expect(await next()).toMatchObject({ principal: "User:CN=alice,O=Größe\\, Inc" });
  });

  const untrustedCa = issue({ subject: ["CN=other authority"], isAuthority: true });
  it.each([
    ["has expired", issue({ subject: ["CN=old"], issuer: authority, fromDay: -3, toDay: -2 }), "has expired"],
    ["is not yet valid", issue({ subject: ["CN=new"], issuer: authority, fromDay: 2, toDay: 3 }), "is not yet valid"],
    ["is self-signed", issue({ subject: ["CN=me"] }), "self-signed"],
    ["is from an unknown CA", issue({ subject: ["CN=him"], issuer: untrustedCa }), "CA that is not in"],
  ])("that %s is rejected with an alert", async (_, holder, words) => {
    for (const clientAuth of ["required", "requested"] as const) {
      for (const maxVersion of VERSIONS) {
        const { port, next } = await listen({ clientAuth });
        const { code, isSecured } = await failureOf(client(port, { ...shows(holder), maxVersion }));
        expect(code).toMatch(maxVersion === "TLSv1.2" ? /ALERT_CERTIFICATE_UNKNOWN/ : /ALERT/);
        expect(isSecured).toBe(maxVersion === "TLSv1.3");
        expect(await next()).toEqual({ refused: expect.stringContaining(words) });
      }
    }
  });

  it("is trusted if it is itself in the truststore, as in Java", async () => {
    const context = { ...RULES.context, ca: alice.certificate, allowPartialTrustChain: true };
    const { port, next } = await listen({ clientAuth: "required", context });
    expect(await echo(client(port, shows(alice)), "a")).toBe("a");
    expect(await next()).toMatchObject({ principal: expect.stringContaining("alice") });
  });

  it("is rejected if revoked, while others from its CA are accepted", async () => {
    const at = (name: string) => `${STORES}${name}.pem`;
    const optionsFor = (keyStore: string) =>
      readTlsOptions(
        new Map([
          ["ssl.keystore.location", at(keyStore)],
          ["ssl.truststore.location", at("truststore-revocations")],
        ]),
      );
    const { context } = await optionsFor("keystore");
    const { port, next } = await listen({ clientAuth: "required", context });
    const { crl: _, ...good } = context;
    expect(await echo(client(port, good), "a")).toBe("a");
    expect(await next()).toMatchObject({ principal: "User:CN=localhost" });
    const { key, cert } = (await optionsFor("revoked")).context;
    client(port, { ...good, key, cert });
    expect(await next()).toEqual({ refused: "the client's certificate was revoked" });
  });

  it("must match a mapping rule", async () => {
    const { port, next } = await listen({ clientAuth: "required", principalRules: parsePrincipalRules("RULE:x/y/") });
    client(port, shows(alice));
    expect(await next()).toEqual({
      refused: expect.stringMatching(/^no rule of ssl.principal.mapping.rules matches CN=alice/),
    });
  });
});

describe("a failed handshake", () => {
  it("is diagnosed for plaintext, for a client that distrusts the node, and for a disconnect", async () => {
    const { port, next } = await listen();
    connect(port, "127.0.0.1")
      .on("error", () => {})
      .write("\0\0\0\x10\0\x12");
    expect(await next()).toEqual({ refused: expect.stringContaining("plaintext") });
    client(port, { ca: issue({ subject: ["CN=x"] }).certificate });
    expect(await next()).toEqual({ refused: expect.stringContaining("accept this node's certificate") });
    connect(port, "127.0.0.1").end();
    expect(await next()).toEqual({ refused: null });
    client(port, { maxVersion: "TLSv1.1", minVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" });
    expect(await next()).toEqual({ refused: expect.stringContaining("ssl.enabled.protocols") });
  });
});

it("a client that stops in the middle of the handshake is disconnected after 30 s", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  closing.push(() => vi.useRealTimers());
  const { port, next } = await listen();
  const socket = connect(port, "127.0.0.1").on("error", () => {});
  // The first bytes of a TLS client.
  socket.write(Buffer.from([0x16, 3, 1, 2, 0, 1]));
  await new Promise<void>((resolve) => setImmediate(resolve));
  const closed = new Promise((resolve) => socket.once("close", resolve));
  const outcome = next();
  while (vi.getTimerCount() === 0) await new Promise<void>((resolve) => setImmediate(resolve));
  vi.advanceTimersByTime(30_000);
  expect(await outcome).toEqual({ refused: "the TLS handshake timed out" });
  await closed;
});

it("new certificates apply to new connections, and invalid ones change nothing", async () => {
  const { port, next, handshakes } = await listen();
  const before = client(port);
  await echo(before, "a");
  const renewed = issue({ subject: ["CN=renewed"], issuer: authority });
  const context = { ...RULES.context, key: renewed.key, cert: renewed.certificate };
  handshakes.change({ ...RULES, context });
  expect(() => handshakes.change({ ...RULES, context: { ...context, key: node.key } })).toThrow();
  const after = client(port);
  expect([await echo(before, "b"), await echo(after, "c")]).toEqual(["b", "c"]);
  expect(after.getPeerCertificate().subject.CN).toBe("renewed");
  await next();
});

describe("a client certificate with the name of its CA", () => {
  const subject = ["CN=authority"];

  it.each(VERSIONS)("is accepted with %s", async (maxVersion) => {
    const { port, next } = await listen({ clientAuth: "required" });
    client(port, { ...shows(issue({ subject, issuer: authority })), maxVersion });
    expect(await next()).toMatchObject({ principal: "User:CN=authority" });
  });

  it.each([
    ["it is self-signed", () => issue({ subject })],
    ["it has expired", () => issue({ subject, issuer: authority, fromDay: -3, toDay: -2 })],
    ["its trusted issuer is not a CA", () => issue({ subject: ["CN=node"], issuer: node })],
  ])("is rejected if %s", async (_, make) => {
    const context = { ...RULES.context, ca: [authority.certificate, node.certificate] };
    const { port, next } = await listen({ clientAuth: "required", context });
    client(port, shows(make()));
    expect(await next()).toEqual({ refused: expect.stringContaining("the client's certificate") });
  });
});
