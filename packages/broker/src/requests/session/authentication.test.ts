import {
  apiVersions,
  errorCodes,
  listGroups,
  metadata,
  type ResponseOf,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { beforeEach, describe, expect, it } from "vitest";
import type { Authorizer, RequestOrigin, SaslProvider, SaslStep } from "../../ports.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";

const SOFTWARE = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
const text = new TextEncoder();

let sim: SimNode;
/** The origin of the last request that reached a handler. */
let origin: RequestOrigin | null;
const authorizer: Authorizer = {
  allows(client) {
    origin = client;
    return true;
  },
  allowsAny: () => true,
};

beforeEach(() => {
  origin = null;
  sim = new SimNode({ seed: 7, ports: { authorizer } });
  sim.start();
});

/** A mechanism in which clients send their name. `later` is asynchronous; `slowly` needs two messages. */
function names(
  options: Partial<SaslProvider> & { endsAtMs?: number } = {},
): SaslProvider & { waiting: (() => void)[] } {
  const waiting: (() => void)[] = [];
  return {
    waiting,
    mechanisms: ["NAME", "OTHER"],
    begin() {
      return {
        next(message, done) {
          const name = new TextDecoder().decode(message);
          const answer = text.encode(`hello ${name}`);
          const steps: Record<string, SaslStep> = {
            slowly: { kind: "goesOn", answer },
            mallory: { kind: "refused", reason: "no", log: 'user "mallory": wrong password' },
            unknown: { kind: "refused", reason: "no", mayRetry: true },
            late: { kind: "goesOn", answer, failure: "the token has expired" },
          };
          const { endsAtMs } = options;
          const inside = { kind: "signedIn", answer, principal: `User:${name}` } as const;
          const step = steps[name] ?? (endsAtMs === undefined ? inside : { ...inside, endsAtMs });
          if (name === "later") waiting.push(() => done(step));
          else done(step);
        },
      };
    },
    ...options,
  };
}

class Guest extends SimConnection {
  handshake(mechanism = "NAME", version = 1): ResponseOf<typeof saslHandshake> {
    return this.ask(saslHandshake, { mechanism }, version);
  }

  say(name: string, version = 2): ResponseOf<typeof saslAuthenticate> {
    return this.ask(saslAuthenticate, { authBytes: text.encode(name) }, version);
  }

  authenticateAs(name: string): ResponseOf<typeof saslAuthenticate> {
    expect(this.handshake().errorCode).toBe(errorCodes.NONE);
    return this.say(name);
  }
}

describe("an unauthenticated client", () => {
  it("may send ApiVersions, SaslHandshake and SaslAuthenticate, and then has its authenticated principal", () => {
    const guest = new Guest(sim, { sasl: names() });
    expect(guest.ask(apiVersions, SOFTWARE, 3).errorCode).toBe(errorCodes.NONE);
    expect(guest.handshake()).toEqual({ errorCode: errorCodes.NONE, mechanisms: ["NAME", "OTHER"] });
    expect(guest.say("slowly")).toMatchObject({ errorCode: errorCodes.NONE, authBytes: text.encode("hello slowly") });
    expect(guest.say("alice")).toMatchObject({ errorCode: errorCodes.NONE, sessionLifetimeMs: 0 });
    guest.ask(listGroups, {}, 4);
    expect(origin).toMatchObject({ principal: "User:alice", listener: "PLAINTEXT" });
  });

  it("is disconnected for any other request before a handler sees it", () => {
    const guest = new Guest(sim, { sasl: names() });
    const pending = guest.send(metadata, { topics: null }, 9);
    sim.advance(1000);
    expect([pending.response, origin]).toEqual([undefined, null]);
    expect(guest.closeReason).toMatch(/^the client sent Metadata before authenticating: set security.protocol/);
  });

  it("is disconnected for one of Chronik's operations, which the reason names", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.send(describeHealth, {}, 0);
    sim.advance(1000);
    expect(guest.closeReason).toMatch(/^the client sent DescribeHealth before authenticating/);
  });

  it("may send raw SASL messages after version 0 of SaslHandshake", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.handshake("NAME", 0);
    const responses = ["slowly", "alice"].map((name) => guest.sendBytes(text.encode(name)));
    sim.until(() => responses[1]!.settled);
    expect(responses.map(({ response }) => new TextDecoder().decode(response))).toEqual([
      "hello slowly",
      "hello alice",
    ]);
    guest.ask(listGroups, {}, 4);
    expect(origin?.principal).toBe("User:alice");
  });

  it("counts as one failure of its listener, however many of its steps fail", () => {
    new Guest(sim, { sasl: names() }).authenticateAs("alice");
    expect(sim.node.stats.failedAuthentications.size).toBe(0);
    const guest = new Guest(sim, { sasl: names() });
    guest.authenticateAs("late");
    guest.say("mallory");
    new Guest(sim, { sasl: names() }).authenticateAs("mallory");
    expect([...sim.node.stats.failedAuthentications]).toEqual([["PLAINTEXT", 2]]);
  });

  it("gets a delayed failure response and is then disconnected, with one logged reason", () => {
    const guest = new Guest(sim, { sasl: names({ failureDelayMs: 300 }) });
    guest.handshake();
    const pending = guest.send(saslAuthenticate, { authBytes: text.encode("mallory") }, 2);
    const next = guest.send(saslAuthenticate, { authBytes: text.encode("alice") }, 2);
    sim.advance(299);
    expect([pending.response, guest.closeReason]).toEqual([undefined, null]);
    sim.advance(2);
    expect(pending.response).toMatchObject({ errorCode: errorCodes.SASL_AUTHENTICATION_FAILED, errorMessage: "no" });
    expect(guest.closeReason).toBe('authentication with NAME failed: user "mallory": wrong password');
    sim.advance(1000);
    expect(next.response).toBeUndefined();
  });

  it("is logged as failed even if it disconnects before the response", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.handshake();
    guest.send(saslAuthenticate, { authBytes: text.encode("mallory") }, 2);
    guest.close();
    expect(guest.closeReason).toMatch(/mallory/);
  });

  it("receives a mechanism-specific failure, which is logged whatever it does next", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.handshake();
    expect(guest.say("late").errorCode).toBe(errorCodes.NONE);
    const pending = guest.send(metadata, { topics: null }, 9);
    sim.advance(1000);
    expect(pending.response).toMatchObject({ topics: [] });
    expect(guest.closeReason).toBe("authentication with NAME failed: the token has expired");
  });

  it("is disconnected without a response after a server-side failure, so that it retries", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.handshake();
    const pending = guest.send(saslAuthenticate, { authBytes: text.encode("unknown") }, 2);
    sim.until(() => guest.closeReason !== null);
    expect(pending.response).toBeUndefined();
  });

  it("receives the enabled mechanisms if it requests another one", () => {
    const guest = new Guest(sim, { sasl: names() });
    const mechanisms = ["NAME", "OTHER"];
    expect(guest.handshake("GSSAPI")).toEqual({ errorCode: errorCodes.UNSUPPORTED_SASL_MECHANISM, mechanisms });
    sim.until(() => guest.closeReason !== null);
    expect(guest.closeReason).toMatch(/"GSSAPI".*NAME, OTHER/);
  });

  it("gets an error for another request in the middle of an exchange", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.handshake();
    expect(guest.handshake().errorCode).toBe(errorCodes.ILLEGAL_SASL_STATE);
    sim.until(() => guest.closeReason !== null);
    const other = new Guest(sim, { sasl: names() });
    other.handshake();
    const topics = [{ name: "orders", errorCode: errorCodes.ILLEGAL_SASL_STATE }];
    expect(other.ask(metadata, { topics: [{ name: "orders" }] }, 6)).toMatchObject({ topics, brokers: [] });
    sim.until(() => other.closeReason !== null);
  });

  it("has a request size limit", () => {
    const guest = new Guest(sim, { sasl: names({ requestBytesMax: 1000 }) });
    guest.handshake();
    guest.send(saslAuthenticate, { authBytes: new Uint8Array(1000) }, 2);
    expect(guest.closeReason).toMatch(/has 1\d\d\d bytes, .*sasl.server.max.receive.size is 1000/);
  });

  it("times out, and its late messages are ignored", () => {
    const sasl = names();
    const guest = new Guest(sim, { sasl });
    sim.advance(20_000);
    guest.handshake();
    guest.send(saslAuthenticate, { authBytes: text.encode("later") }, 2);
    sim.advance(29_999);
    expect(guest.closeReason).toBeNull();
    sim.advance(2);
    expect(guest.closeReason).toBe("the client has not authenticated within 30 s");
    for (const done of sasl.waiting) done();
  });
});

describe("an authenticated client", () => {
  const EVERY_MINUTE = { sessionMsMax: () => 60_000 };

  it("cannot re-authenticate if its session does not expire", () => {
    const guest = new Guest(sim, { sasl: names() });
    guest.authenticateAs("alice");
    expect(guest.handshake().errorCode).toBe(errorCodes.ILLEGAL_SASL_STATE);
    expect(guest.say("bob").errorCode).toBe(errorCodes.ILLEGAL_SASL_STATE);
    expect(guest.closeReason).toBeNull();
  });

  it("is disconnected on its first request after expiry, unless it has re-authenticated", () => {
    const [faithful, idle] = [0, 1].map(() => new Guest(sim, { sasl: names(EVERY_MINUTE) })) as [Guest, Guest];
    for (const guest of [faithful, idle]) expect(guest.authenticateAs("alice").sessionLifetimeMs).toBe(60_000);
    sim.advance(50_000);
    expect(faithful.authenticateAs("alice").sessionLifetimeMs).toBe(60_000);
    sim.advance(20_000);
    expect(faithful.ask(listGroups, {}, 4).errorCode).toBe(errorCodes.NONE);
    expect(idle.closeReason).toBeNull();
    idle.send(listGroups, {}, 4);
    expect(idle.closeReason).toMatch(/the session of User:alice has expired/);
    // Kafka allows re-authentication after the session has expired.
    sim.advance(60_000);
    expect(faithful.authenticateAs("alice").errorCode).toBe(errorCodes.NONE);
  });

  it("has a session that expires with its credential", () => {
    const endsAtMs = 1_700_000_000_000 + sim.scheduler.nowMs() + 5000;
    const guest = new Guest(sim, { sasl: names({ ...EVERY_MINUTE, endsAtMs }) });
    const { sessionLifetimeMs } = guest.authenticateAs("alice");
    expect(sessionLifetimeMs).toBeGreaterThan(4000);
    expect(sessionLifetimeMs).toBeLessThanOrEqual(5000);
  });

  it("cannot re-authenticate twice within a second", () => {
    const guest = new Guest(sim, { sasl: names(EVERY_MINUTE) });
    for (const _time of [1, 2]) expect(guest.authenticateAs("alice").errorCode).toBe(errorCodes.NONE);
    expect(guest.handshake().errorCode).toBe(errorCodes.ILLEGAL_SASL_STATE);
    sim.advance(1000);
    expect(guest.authenticateAs("alice").errorCode).toBe(errorCodes.NONE);
  });

  it("must keep its principal and mechanism", () => {
    const rejections = [
      (guest: Guest) => guest.authenticateAs("bob"),
      (guest: Guest) => {
        expect(guest.handshake("OTHER").errorCode).toBe(errorCodes.NONE);
        return guest.say("alice");
      },
    ].map((again) => {
      const guest = new Guest(sim, { sasl: names(EVERY_MINUTE) });
      guest.authenticateAs("alice");
      const { errorCode } = again(guest);
      sim.until(() => guest.closeReason !== null);
      return [errorCode, guest.closeReason];
    });
    expect(rejections).toEqual([
      [errorCodes.SASL_AUTHENTICATION_FAILED, expect.stringMatching(/User:alice cannot become User:bob/)],
      [errorCodes.SASL_AUTHENTICATION_FAILED, expect.stringMatching(/must use the same mechanism, NAME/)],
    ]);
  });
});

it.each([
  { kind: "rejected", reason: "no", principal: "User:a" },
  { kind: "signedIn", answer: new Uint8Array(0) },
  new Error("wrong password"),
])("a provider's invalid step %# does not authenticate the client", (step) => {
  const guest = new Guest(sim, { sasl: names({ begin: () => ({ next: (_, done) => done(step as never) }) }) });
  guest.handshake();
  expect(guest.say("a").errorCode).toBe(errorCodes.SASL_AUTHENTICATION_FAILED);
  expect(guest.closeReason).toContain("the SASL provider's step must have the kind");
});
