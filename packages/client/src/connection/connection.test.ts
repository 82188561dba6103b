import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createSecureContext, createServer as createTlsServer } from "node:tls";
import { FrameReader } from "@chronik/common/wire";
import { STORES } from "@chronik/credentials/testing";
import {
  type AnyApi,
  apis,
  apiVersions,
  decodeRequest,
  deleteRecords,
  deleteTopics,
  encodeResponse,
  errorCodes,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { afterEach, describe, expect, it } from "vitest";
import { type ClientSettings, PLAINTEXT } from "../client-settings.ts";
import { Cluster } from "../cluster.ts";
import { withRetries } from "../index.ts";
import { plain } from "../sasl/plain.ts";

const pem = (name: string) => readFileSync(`${STORES}${name}`, "utf8");
/** Its certificate is for localhost. */
const SERVER = { key: pem("keystore.pem"), cert: pem("keystore.pem") };
const TRUSTING = {
  context: createSecureContext({ ca: pem("ca.pem") }),
  verifiesHost: true,
  presentsCertificate: false,
};
const ALICE = plain({ username: "alice", password: "secret" });

const servers: Server[] = [];
afterEach(async () => {
  for (const server of servers.splice(0)) await new Promise((resolve) => server.close(resolve));
});

async function listen(server: Server): Promise<number> {
  servers.push(server);
  await once(server.listen(0, "localhost"), "listening");
  return (server.address() as AddressInfo).port;
}

/** A minimal Kafka server. Responses are empty except for the given fields. */
function kafka(members: ReadonlyMap<AnyApi, object> = new Map(), ignored: readonly AnyApi[] = []) {
  return (socket: Socket) => {
    const frames = new FrameReader();
    socket.on("error", () => {});
    socket.on("data", (bytes: Buffer) => {
      for (const frame of frames.push(bytes)) {
        const { apiKey, apiVersion: version, correlationId } = decodeRequest(frame);
        const api = apis.get(apiKey)!;
        if (ignored.includes(api)) continue;
        const apiKeys = [...apis.values()].map((each) => {
          return { apiKey: each.key, minVersion: each.versionMin, maxVersion: each.versionMax };
        });
        const body = { ...(api.name === "ApiVersions" && { apiKeys }), ...members.get(api) };
        socket.write(Buffer.concat(encodeResponse({ api, version, correlationId, body } as never)));
      }
    });
  };
}

async function ask(port: number, settings: Partial<ClientSettings>, host = "localhost"): Promise<string> {
  const cluster = new Cluster([{ host, port }], { ...PLAINTEXT, ...settings });
  try {
    await cluster.describe([]);
    return "responded";
  } catch (error) {
    return (error as Error).message.replaceAll(String(port), "PORT");
  } finally {
    cluster.close();
  }
}

it("connects to a broker that has no flexible version of ApiVersions", async () => {
  const server = createServer((socket) => {
    socket.once("data", (bytes: Buffer) => {
      const { correlationId } = decodeRequest(bytes.subarray(4));
      const body = { errorCode: errorCodes.UNSUPPORTED_VERSION };
      socket.write(Buffer.concat(encodeResponse({ api: apiVersions, version: 0, correlationId, body })));
      kafka()(socket);
    });
  });
  expect(await ask(await listen(server), {})).toBe("responded");
});

it("a timeout fails each request on the connection with an error that names its own API", async () => {
  const port = await listen(createServer(kafka(new Map(), [deleteTopics, deleteRecords])));
  const cluster = new Cluster([{ host: "localhost", port }], PLAINTEXT);
  await cluster.describe([]);
  const results = await Promise.allSettled([
    cluster.request("any", deleteTopics, {}, { timeoutMs: 50 }),
    cluster.request("any", deleteRecords, {}),
  ]);
  cluster.close();
  expect(results).toMatchObject([
    { reason: { code: "TIMED_OUT", message: expect.stringContaining("to DeleteTopics within") } },
    { reason: { code: "TIMED_OUT", message: expect.stringContaining("to DeleteRecords before") } },
  ]);
});

describe("a TLS mismatch between client and broker", () => {
  it("is reported with the setting to change", async () => {
    const encrypted = await listen(createTlsServer(SERVER, kafka()));
    expect(await ask(encrypted, { tls: TRUSTING })).toBe("responded");
    expect(await ask(encrypted, {})).toMatch(
      /\(it closed the connection; is security.protocol .* correct, or does the broker require --tls\?\)$/,
    );
    const untrusting = { ...TRUSTING, context: createSecureContext() };
    expect(await ask(encrypted, { tls: untrusting })).toMatch(/not signed by a trusted CA .*; set ssl.trust/);
    const open = await listen(createServer((socket) => socket.once("data", () => socket.destroy())));
    expect(await ask(open, { tls: TRUSTING })).toMatch(/no TLS response: is security.protocol correct/);
    // The TLS alert that a Java broker sends.
    const alerting = await listen(createServer((socket) => socket.resume().end(Buffer.from("15030300020246", "hex"))));
    expect(await ask(alerting, {})).toMatch(/^localhost:PORT requires TLS: set security.protocol to SSL or SASL_SSL/);
  });

  it("is not suspected once the settings have worked", async () => {
    const sockets: Socket[] = [];
    const port = await listen(
      createServer((socket) => (sockets.push(socket) > 1 ? socket.destroy() : kafka()(socket))),
    );
    const cluster = new Cluster([{ host: "localhost", port }], PLAINTEXT);
    await cluster.describe([]);
    cluster.close();
    await expect(cluster.describe([])).rejects.toThrow(/\(it closed the connection\)/);
  });

  it("is detected if the certificate is for another host", async () => {
    const server = createTlsServer(SERVER, kafka());
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    expect(await ask(port, { tls: TRUSTING }, "127.0.0.1")).toMatch(/certificate for other hosts \(DNS:localhost\)/);
    expect(await ask(port, { tls: { ...TRUSTING, verifiesHost: false } }, "127.0.0.1")).toBe("responded");
  });
});

describe("a SASL client", () => {
  it.each([
    [
      "on a listener without SASL",
      saslHandshake,
      { errorCode: errorCodes.ILLEGAL_SASL_STATE },
      /does not use SASL: set security.protocol to PLAIN/,
    ],
    [
      "with a disabled mechanism",
      saslHandshake,
      { errorCode: errorCodes.UNSUPPORTED_SASL_MECHANISM, mechanisms: ["SCRAM-SHA-256"] },
      /does not support PLAIN: set --sasl-mechanism or sasl.mechanism to one of SCRAM-SHA-256$/,
    ],
    [
      "with a wrong password",
      saslAuthenticate,
      { errorCode: errorCodes.SASL_AUTHENTICATION_FAILED, errorMessage: "Invalid username or password." },
      /PLAIN authentication with .* failed: Invalid username or password; check .* or sasl.jaas.config/,
    ],
  ])("reports what to change %s", async (_, api, members, words) => {
    const port = await listen(createServer(kafka(new Map([[api as AnyApi, members]]))));
    expect(await ask(port, { sasl: ALICE })).toMatch(words);
  });

  it("reports that the broker may require authentication", async () => {
    const closing = (socket: Socket) => {
      kafka()(socket);
      socket.once("data", () => socket.removeAllListeners("data").on("data", () => socket.destroy()));
    };
    expect(await ask(await listen(createServer(closing)), {})).toMatch(
      /broker at \S+ \(it closed the connection: if it requires authentication, set security.protocol to SASL_PLAINTEXT/,
    );
  });

  it("retries on a new connection after a response to no request", async () => {
    let connections = 0;
    const server = createServer((socket) => {
      kafka()(socket);
      if (connections++ > 0) return;
      const stray = Buffer.from("000000047fffffff", "hex");
      socket.once("data", () => socket.removeAllListeners("data").on("data", () => socket.write(stray)));
    });
    const cluster = new Cluster([{ host: "localhost", port: await listen(server) }], PLAINTEXT);
    await withRetries(() => cluster.describe([]));
    expect(connections).toBe(2);
    cluster.close();
  });

  it("reconnects before its session expires", async () => {
    let connections = 0;
    const lifetimes = [1, 3_600_000, 3_600_000];
    const server = createServer((socket) => {
      kafka(new Map([[saslAuthenticate as AnyApi, { sessionLifetimeMs: lifetimes[connections++] }]]))(socket);
    });
    const cluster = new Cluster([{ host: "localhost", port: await listen(server) }], { ...PLAINTEXT, sasl: ALICE });
    while (connections < 2) await cluster.describe([]);
    await cluster.describe([]);
    expect(connections).toBe(2);
    // The first one is closed.
    await expect.poll(() => new Promise((resolve) => server.getConnections((_, open) => resolve(open)))).toBe(1);
    cluster.close();
  });
});
