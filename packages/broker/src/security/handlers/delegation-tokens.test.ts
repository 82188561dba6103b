import {
  type AnyApi,
  alterUserScramCredentials,
  createDelegationToken,
  describeDelegationToken,
  errorCodes,
  expireDelegationToken,
  type RequestInputOf,
  type RequestOf,
  type ResponseOf,
  renewDelegationToken,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { credentialsOf } from "../../metadata/credentials.ts";
import { issueToken } from "../../metadata/delegation-tokens.ts";
import { tokenPasswords } from "../../metadata/token-passwords.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import { nodeHashing } from "../../nodejs/node-hashing.ts";
import type { Authorizer, RequestContext } from "../../ports.ts";
import { SimNode } from "../../testing/sim-node.ts";

const DAY_MS = 86_400_000;
const delegationTokens = {
  secretKey: "secret",
  lifetimeMsMax: 7 * DAY_MS,
  expiryMs: DAY_MS,
  checkIntervalMs: 3_600_000,
};

/** Allowed actions, as `principal operation type name`. */
let allowed: string[] = [];
/** The principal of each permission check on a token. */
let checks: string[] = [];
const authorizer: Authorizer = {
  allows({ principal }, operation, type, name) {
    if (type === "delegationToken") checks.push(principal);
    return allowed.includes(`${principal} ${operation} ${type} ${name}`);
  },
  allowsAny: () => false,
};

let sim: SimNode;

beforeEach(() => {
  allowed = [];
  checks = [];
  sim = new SimNode({ seed: 3, options: { delegationTokens }, ports: { authorizer } });
  sim.start();
});

type Client = Partial<RequestContext>;
const alice: Client = { principal: "User:alice" };
const bob: Client = { principal: "User:bob" };
const carol: Client = { principal: "User:carol" };

/** Sends a request as an authenticated client. */
function send<Api extends AnyApi>(api: Api, client: Client, request: RequestInputOf<Api>, version = api.versionMax) {
  const context: RequestContext = {
    apiVersion: version,
    clientId: null,
    clientHost: "/127.0.0.1",
    listener: "SASL",
    principal: "User:ANONYMOUS",
    ...client,
    close: () => expect.unreachable(),
  };
  let decoded: ResponseOf<Api> | undefined;
  const decodedRequest = api.request.decode(api.request.encode(request as never, version), version) as RequestOf<Api>;
  assemblyOf(sim.node)!
    .handlers.get(api.key)!
    .handle(decodedRequest as never, context, (response) => {
      decoded = api.response.decode(api.response.encode(response as never, version), version) as ResponseOf<Api>;
    });
  sim.until(() => decoded !== undefined);
  return decoded!;
}

const create = (client: Client, request: RequestInputOf<typeof createDelegationToken> = {}) =>
  send(createDelegationToken, client, request);
const user = (principalName: string) => ({ principalType: "User", principalName });

/** Returns the owners of the tokens that a client can see. */
function seen(client: Client, owners: string[] | null = null): string[] {
  const request = { owners: owners?.map(user) ?? null };
  return send(describeDelegationToken, client, request)
    .tokens.map(({ principalName }) => principalName)
    .sort();
}

/** Returns the credentials of a token. */
function secretOf(tokenId: string) {
  const { image } = assemblyOf(sim.node)!.log.metadata;
  const passwords = tokenPasswords({ delegationTokens }, { hashing: nodeHashing });
  return credentialsOf(image, 1_700_000_000_000 + sim.scheduler.nowMs(), passwords).delegationToken(tokenId);
}

it("issues a token for its owner without storing its password", () => {
  const token = create(alice, { renewers: [user("bob")], maxLifetimeMs: 2 * DAY_MS });
  const { issueTimestampMs: issuedMs } = token;
  expect(token).toMatchObject({
    errorCode: 0,
    ...user("alice"),
    tokenRequesterPrincipalName: "alice",
    expiryTimestampMs: issuedMs + DAY_MS,
    maxTimestampMs: issuedMs + 2 * DAY_MS,
  });
  const password = Buffer.from(token.hmac).toString("base64");
  expect(secretOf(token.tokenId)).toEqual({
    owner: "User:alice",
    hmac: password,
    expiresAtMs: token.expiryTimestampMs,
  });
  const stored = [...assemblyOf(sim.node)!.log.metadata.image.access.delegationTokens].join();
  expect(stored).not.toContain(password.slice(0, 20));
  expect(send(describeDelegationToken, bob, { owners: null }).tokens).toEqual([
    {
      ...user("alice"),
      tokenRequesterPrincipalType: "User",
      tokenRequesterPrincipalName: "alice",
      issueTimestamp: issuedMs,
      expiryTimestamp: token.expiryTimestampMs,
      maxTimestamp: token.maxTimestampMs,
      tokenId: token.tokenId,
      hmac: token.hmac,
      renewers: [user("bob")],
    },
  ]);
});

it("can be renewed by its owner and renewers up to its maximum lifetime, then expires", () => {
  const { hmac, tokenId, issueTimestampMs, maxTimestampMs } = create(alice, {
    renewers: [user("bob")],
    maxLifetimeMs: DAY_MS + 5000,
  });
  const renew = (client: Client, renewPeriodMs: number) => send(renewDelegationToken, client, { hmac, renewPeriodMs });
  expect(renew(carol, -1)).toMatchObject({ errorCode: errorCodes.DELEGATION_TOKEN_OWNER_MISMATCH });
  expect(renew(bob, 60_000).expiryTimestampMs - issueTimestampMs).toBeLessThan(61_000);
  sim.advance(10_000);
  expect(renew(alice, -1)).toMatchObject({ errorCode: 0, expiryTimestampMs: maxTimestampMs });
  expect(send(expireDelegationToken, bob, { hmac, expiryTimePeriodMs: 2000 })).toMatchObject({ errorCode: 0 });
  sim.advance(2500);
  expect(secretOf(tokenId)).toBeUndefined();
  expect(renew(alice, -1)).toEqual({
    errorCode: errorCodes.DELEGATION_TOKEN_EXPIRED,
    expiryTimestampMs: -1,
    throttleTimeMs: 0,
  });
});

it("can be expired immediately by its owner", () => {
  const { hmac, tokenId } = create(alice);
  const expire = (client: Client) => send(expireDelegationToken, client, { hmac, expiryTimePeriodMs: -1 }).errorCode;
  expect(expire(bob)).toBe(errorCodes.DELEGATION_TOKEN_OWNER_MISMATCH);
  expect(expire(alice)).toBe(0);
  expect(secretOf(tokenId)).toBeUndefined();
  expect(expire(alice)).toBe(errorCodes.DELEGATION_TOKEN_NOT_FOUND);
  expect([...assemblyOf(sim.node)!.log.metadata.image.access.delegationTokens]).toEqual([]);
});

it("can be created and described by other users only with permission", () => {
  const forAlice = { ownerPrincipalType: "User", ownerPrincipalName: "alice" };
  expect(create(bob, forAlice)).toMatchObject({
    errorCode: errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
    ...user("alice"),
    tokenRequesterPrincipalName: "bob",
    issueTimestampMs: -1,
    hmac: new Uint8Array(),
  });
  allowed = ["User:bob createTokens user User:alice"];
  const { tokenId } = create(bob, forAlice);
  create(carol);
  expect(secretOf(tokenId)).toMatchObject({ owner: "User:alice" });
  expect([alice, bob, carol].map((client) => seen(client))).toEqual([["alice"], ["alice"], ["carol"]]);
  allowed = ["User:bob describeTokens user User:carol", `User:carol describe delegationToken ${tokenId}`];
  expect([bob, carol].map((client) => seen(client))).toEqual([
    ["alice", "carol"],
    ["alice", "carol"],
  ]);
  expect(seen(carol, ["alice"])).toEqual(["alice"]);
  expect(seen(carol, [])).toEqual([]);
});

describe("rejects", () => {
  const requests = () =>
    [
      send(createDelegationToken, client, {}),
      send(renewDelegationToken, client, {}),
      send(expireDelegationToken, client, {}),
      send(describeDelegationToken, client, {}),
    ].map(({ errorCode }) => errorCode);
  let client: Client = {};

  it.each<[string, Client]>([
    ["an unauthenticated client", {}],
    ["a client that authenticated with a token", { ...alice, hasDelegationToken: true }],
  ])("%s", (_, who) => {
    client = who;
    expect(new Set(requests())).toEqual(new Set([errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED]));
  });

  it("all clients if there is no secret key", () => {
    sim = new SimNode({ seed: 3 });
    sim.start();
    client = alice;
    expect(new Set(requests())).toEqual(new Set([errorCodes.DELEGATION_TOKEN_AUTH_DISABLED]));
  });

  it("non-user renewers, too many renewers, and invalid passwords", () => {
    const crowd = Array.from({ length: 500 }, (_, index) => user(`renewer-${index}`));
    expect(create(alice, { renewers: crowd.slice(0, 10) }).errorCode).toBe(errorCodes.NONE);
    for (const renewers of [crowd.slice(0, 11), [user("x".repeat(1000))]]) {
      expect(create(alice, { renewers }).errorCode).toBe(errorCodes.POLICY_VIOLATION);
    }
    expect(create(alice, { renewers: crowd })).toMatchObject({ errorCode: errorCodes.POLICY_VIOLATION });
    expect(create(alice, { renewers: [{ principalType: "Group", principalName: "g" }] })).toMatchObject({
      errorCode: errorCodes.INVALID_PRINCIPAL_TYPE,
    });
    const { hmac } = create(alice);
    for (const index of [0, hmac.length - 1]) {
      const wrong = hmac.map((byte, at) => (at === index ? byte ^ 1 : byte));
      expect(send(renewDelegationToken, alice, { hmac: wrong, renewPeriodMs: -1 })).toMatchObject({
        errorCode: errorCodes.DELEGATION_TOKEN_NOT_FOUND,
      });
    }
  });
});

describe("a token that one user requests for another", () => {
  const forAlice = { ownerPrincipalType: "User", ownerPrincipalName: "alice" };
  beforeEach(() => {
    allowed = ["User:bob createTokens user User:alice", "User:carol alter cluster kafka-cluster"];
  });

  it.each([1, 2, 3])("is listed in version %i for its requester, which cannot renew it", (version) => {
    const { hmac } = create(bob, forAlice);
    create(alice);
    const list = (client: Client, owners: ReturnType<typeof user>[] | null) =>
      send(describeDelegationToken, client, { owners }, version).tokens.map((token) => token.hmac);
    expect([list(bob, null), list(bob, [user("bob")]), list(carol, null)]).toEqual([[hmac], [hmac], []]);
    expect(send(renewDelegationToken, bob, { hmac }).errorCode).toBe(errorCodes.DELEGATION_TOKEN_OWNER_MISMATCH);
  });

  it.each([
    ["alice", "deleted"],
    ["bob", "deleted"],
    ["alice", "replaced"],
    ["bob", "replaced"],
  ])("is removed if a credential of %s is %s, and stays removed", (name, change) => {
    const alter = (request: RequestInputOf<typeof alterUserScramCredentials>) =>
      expect(send(alterUserScramCredentials, carol, request).results).toMatchObject([{ errorCode: 0 }]);
    const password = { iterations: 4096, salt: Uint8Array.of(1), saltedPassword: Uint8Array.of(2) };
    for (const mechanism of [1, 2]) alter({ upsertions: [{ name, mechanism, ...password }] });
    const { tokenId } = create(bob, forAlice);
    const unrelated = create(carol, { renewers: [user(name)] });
    alter({ upsertions: [{ name, mechanism: 1, ...password }] });
    expect(secretOf(tokenId)).toBeDefined();
    if (change === "deleted") alter({ deletions: [{ name, mechanism: 1 }] });
    else alter({ upsertions: [{ name, mechanism: 1, ...password, saltedPassword: Uint8Array.of(3) }] });
    expect(assemblyOf(sim.node)!.log.metadata.image.access.delegationTokens.has(tokenId)).toBe(false);
    alter({ upsertions: [{ name, mechanism: 1, ...password }] });
    expect(secretOf(tokenId)).toBeUndefined();
    expect(secretOf(unrelated.tokenId)).toBeDefined();
    expect(secretOf(create(bob, forAlice).tokenId)).toBeDefined();
  });
});

describe("a listing of many tokens", () => {
  const COUNT = 1000;
  let responded: string[];

  beforeEach(() => {
    responded = [];
    const token = { owner: "User:alice", requester: "User:alice", renewers: [], issuedAtMs: 0 };
    const times = { maxMs: Number.MAX_SAFE_INTEGER, expiresAtMs: Number.MAX_SAFE_INTEGER };
    const changes = Array.from({ length: COUNT }, (_, at) => issueToken(`t${at}`, { ...token, ...times })).flat();
    let isApplied = false;
    assemblyOf(sim.node)!.log.metadata.propose({ kind: "alterAccess", changes }, { timeoutMs: 1000 }, () => {
      isApplied = true;
    });
    sim.until(() => isApplied);
  });

  function list(name: string, client: Client = {}): void {
    const context = { apiVersion: 3, principal: `User:${name}`, ...client } as RequestContext;
    assemblyOf(sim.node)!
      .handlers.get(describeDelegationToken.key)!
      .handle({ owners: null } as never, context, (response) =>
        responded.push(response === null ? `${name} abandoned` : name),
      );
  }

  it("takes a bounded share of each turn and runs alone, however many clients request one", () => {
    const names = ["bob", "carol", "dan"];
    for (const name of names) list(name);
    const perTurn: number[] = [];
    let counted = 0;
    const count = () => {
      perTurn.push(checks.length - counted);
      counted = checks.length;
      if (responded.length < names.length) sim.scheduler.defer(count);
    };
    count();
    sim.until(() => responded.length === names.length && counted === checks.length);
    expect(Math.max(...perTurn)).toBe(300);
    expect(checks).toEqual(names.flatMap((name) => new Array(COUNT).fill(`User:${name}`)));
  });

  it("waits for response memory without delaying others, and is skipped after a disconnect", () => {
    const waiters: (() => void)[] = [];
    const connection = { isOver: false, atEnd: new Set<never>() };
    list("bob");
    list("carol", { responseMemory: { bytesMax: 0, turnBytesMax: 1, wait: (proceed) => waiters.push(proceed) } });
    list("dan", { connection });
    list("erin");
    connection.isOver = true;
    sim.until(() => responded.includes("erin"));
    expect(responded).toEqual(["bob", "dan abandoned", "erin"]);
    sim.advance(1);
    waiters.pop()!();
    sim.until(() => responded.includes("carol"));
    expect(checks).toHaveLength(3 * COUNT);
  });
});
