import {
  alterUserScramCredentials,
  apiVersions,
  createTopics,
  errorCodes,
  fetch,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import type { AccessChange } from "../../metadata/access.ts";
import { applyAlterAccess } from "../../metadata/apply/alter-access.ts";
import { delegationToken, issueToken, removeToken, renewToken } from "../../metadata/delegation-tokens.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import type { MetadataImage } from "../../metadata/image.ts";
import { deletionCount, type ScramMechanism, scramChanges, scramUsers } from "../../metadata/scram-credentials.ts";
import { decodeSnapshot, encodeSnapshot } from "../../metadata/snapshot-codec.ts";
import { OLD_LEVELS } from "../../metadata/testing/old-levels.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import type { SaslProvider } from "../../ports.ts";
import { type Pending, SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";

const SHA_256 = "SCRAM-SHA-256";
const SHA_512 = "SCRAM-SHA-512";
/** The time at which the clock of a `SimNode` starts. */
const START_MS = 1_700_000_000_000;
const OWNER = "User:alice";
const TOKEN = { owner: OWNER, requester: OWNER, renewers: [], issuedAtMs: 0, maxMs: 9e12, expiresAtMs: 9e12 };

/** The users whose credential the provider has withdrawn. */
const withdrawn = new Set<string>();

/** Accepts the user name that the client sends. The name "token" stands for alice's delegation token. */
const sasl: SaslProvider = {
  mechanisms: [SHA_256, SHA_512],
  begin: () => ({
    next(message, done) {
      const name = new TextDecoder().decode(message);
      const who = name === "token" ? { principal: OWNER, delegationTokenId: name } : { principal: `User:${name}` };
      done({ kind: "signedIn", answer: new Uint8Array(0), ...who, isRevoked: () => withdrawn.has(name) });
    },
  }),
};

function setPassword(user: string, mechanism: ScramMechanism = SHA_256, password = 1): readonly AccessChange[] {
  const key = Uint8Array.of(password);
  return scramChanges(mechanism, user, { salt: key, iterations: 4096, storedKey: key, serverKey: key });
}

const deleteAlice = scramChanges(SHA_256, "alice", null);

let sim: SimNode;
const metadata = () => assemblyOf(sim.node)!.log.metadata;

function commit(changes: readonly AccessChange[]): void {
  let error: number | undefined;
  metadata().propose({ kind: "alterAccess", changes }, { timeoutMs: 1000 }, (result) => {
    error = result.error;
  });
  sim.until(() => error !== undefined);
  expect(error).toBe(errorCodes.NONE);
}

function applied(image: MetadataImage, ...commands: (readonly AccessChange[])[]): MetadataImage {
  return commands.reduce((before, changes) => applyAlterAccess(before, { kind: "alterAccess", changes }).image, image);
}

function handshake(mechanism = SHA_256): SimConnection {
  const connection = new SimConnection(sim, { sasl });
  connection.ask(saslHandshake, { mechanism }, 1);
  return connection;
}

function authenticate(connection: SimConnection, name: string): number {
  return connection.ask(saslAuthenticate, { authBytes: new TextEncoder().encode(name) }, 2).errorCode;
}

function connect(name: string, mechanism = SHA_256): SimConnection {
  const connection = handshake(mechanism);
  expect(authenticate(connection, name)).toBe(errorCodes.NONE);
  return connection;
}

beforeEach(() => {
  withdrawn.clear();
  sim = new SimNode({ seed: 7 });
  sim.start();
  sim.until(() => metadata().image.featureLevel >= LEVELS.safeDefaults);
  commit([...setPassword("alice"), ...setPassword("bob"), ...issueToken("token", TOKEN)]);
});

it("closes the idle connections of a deleted user and of its tokens, and no others", () => {
  const connections = ["alice", "token", "bob"].map((name) => connect(name));
  commit(deleteAlice);
  expect(connections.map(({ closeReason }) => closeReason)).toEqual([
    "the SCRAM-SHA-256 credential of User:alice was deleted",
    "delegation token token of User:alice was revoked",
    null,
  ]);
  expect([...scramUsers(metadata().image)]).toEqual(["bob"]);
});

it.each([
  ["replaced", setPassword("alice", SHA_256, 2)],
  ["deleted", deleteAlice],
])(
  "closes the connections of a %s credential and of the user's tokens, but not of its other mechanism",
  (_, change) => {
    commit(setPassword("alice", SHA_512));
    const connections = [connect("alice"), connect("token"), connect("alice", SHA_512), connect("bob")];
    commit(change);
    expect(connections.map(({ closeReason }) => closeReason !== null)).toEqual([true, true, false, false]);
    expect(deletionCount(metadata().image, "alice")).toBe(0);
  },
);

it("closes only a token's connections if the token is removed", () => {
  const connections = [connect("alice"), connect("token")];
  commit(removeToken("token"));
  expect(connections.map(({ closeReason }) => closeReason !== null)).toEqual([false, true]);
});

it("closes nothing if a mechanism is added, or the same credential is stored again", () => {
  const connections = [connect("alice"), connect("token")];
  commit(setPassword("alice", SHA_512));
  commit(setPassword("alice"));
  expect(connections.map(({ closeReason }) => closeReason)).toEqual([null, null]);
});

it("responds to a client that changes its own password, and then serves it no more", () => {
  const connection = connect("alice");
  const salted = { salt: Uint8Array.of(9), saltedPassword: Uint8Array.of(9), iterations: 4096 };
  const request = { deletions: [], upsertions: [{ name: "alice", mechanism: 1, ...salted }] };
  let later: Pending<unknown> | undefined;
  const stop = metadata().onChange(() => {
    later ??= connection.send(apiVersions, {}, 0);
  });
  expect(connection.ask(alterUserScramCredentials, request, 0).results).toMatchObject([{ errorCode: 0 }]);
  stop();
  expect([connection.closeReason, later!.response]).toEqual([
    "the SCRAM-SHA-256 password of User:alice was changed",
    undefined,
  ]);
});

/** Sends a fetch that waits for a minute. */
function waitingFetch(connection: SimConnection): Pending<unknown> {
  const topics = [{ name: "orders", numPartitions: 1, replicationFactor: 1 }];
  connect("bob").ask(createTopics, { topics, timeoutMs: 1000 }, 4);
  sim.advance(1000);
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }];
  const pending = connection.send(
    fetch,
    { maxWaitMs: 60_000, minBytes: 1, topics: [{ topic: "orders", partitions }] },
    4,
  );
  sim.advance(100);
  expect([pending.response, connection.closeReason]).toEqual([undefined, null]);
  return pending;
}

it("does not wait for the response to a fetch", () => {
  const connection = connect("alice");
  const pending = waitingFetch(connection);
  commit(setPassword("alice", SHA_256, 2));
  expect([pending.response, connection.closeReason]).toEqual([undefined, expect.stringContaining("was changed")]);
});

it("ends a token's sessions at an expiry that was moved forward, also for a fetch that waits", () => {
  const [idle, fetching] = [connect("token"), connect("token")];
  const pending = waitingFetch(fetching);
  commit([renewToken("token", START_MS + sim.scheduler.nowMs() + 1000)]);
  expect(idle.ask(apiVersions, {}, 0).errorCode).toBe(errorCodes.NONE);
  sim.advance(61_000);
  idle.send(apiVersions, {}, 0);
  expect(pending.response).toBeUndefined();
  for (const { closeReason } of [idle, fetching]) expect(closeReason).toContain("has expired");
});

it("closes a connection at its next request once the provider has withdrawn the credential", () => {
  const connections = [connect("alice"), connect("bob")];
  withdrawn.add("alice");
  for (const connection of connections) connection.send(apiVersions, {}, 0);
  expect(connections.map(({ closeReason }) => closeReason)).toEqual([
    expect.stringContaining("changed or removed"),
    null,
  ]);
});

it("closes them on a node that restores a snapshot in which the user exists again, with the same password", () => {
  const connections = ["alice", "token", "bob"].map((name) => connect(name));
  const snapshot = decodeSnapshot(metadata().snapshot());
  const image = applied(snapshot.image, deleteAlice, setPassword("alice"));
  metadata().restore(encodeSnapshot({ ...snapshot, image }));
  metadata().flush();
  expect(connections.map(({ closeReason }) => closeReason !== null)).toEqual([true, true, false]);
  expect(connect("alice").closeReason).toBeNull();
});

it.each(["alice", "token"])("rejects %s if the user is deleted during the SASL exchange", (name) => {
  const connection = handshake();
  commit(deleteAlice);
  expect(authenticate(connection, name)).toBe(errorCodes.SASL_AUTHENTICATION_FAILED);
});

it("invalidates a token that was requested before the deletion and committed after it", () => {
  const image = applied(metadata().image, deleteAlice, setPassword("alice"), issueToken("late", TOKEN));
  expect(delegationToken(image, "late")).toBeUndefined();
});

it("invalidates a token that was requested before a change of the password and committed after it", () => {
  const commands = [setPassword("alice", SHA_256, 2), issueToken("late", TOKEN)];
  expect(delegationToken(applied(metadata().image, ...commands), "late")).toBeUndefined();
});

it("applies a change of a password as 0.5 does until the upgrade is finalized", () => {
  const older = { ...metadata().image, featureLevel: LEVELS.safeDefaults - 1 };
  const keysOf = ({ access }: MetadataImage) => [...access.scramCredentials.keys()].sort();
  expect(keysOf(applied(older, setPassword("alice", SHA_256, 2)))).toEqual(keysOf(older));
});

it("counts deletions only from the feature level on", () => {
  const { image } = metadata();
  const older = { ...image, featureLevel: OLD_LEVELS.safeRecovery - 1 };
  expect([older, image].map((before) => deletionCount(applied(before, deleteAlice), "alice"))).toEqual([0, 1]);
});
