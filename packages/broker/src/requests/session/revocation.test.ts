import { errorCodes, saslAuthenticate, saslHandshake } from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import type { AccessChange } from "../../metadata/access.ts";
import { applyAlterAccess } from "../../metadata/apply/alter-access.ts";
import { delegationToken, issueToken, removeToken } from "../../metadata/delegation-tokens.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import type { MetadataImage } from "../../metadata/image.ts";
import { deletionCount, type ScramMechanism, scramChanges, scramUsers } from "../../metadata/scram-credentials.ts";
import { decodeSnapshot, encodeSnapshot } from "../../metadata/snapshot-codec.ts";
import type { SaslProvider } from "../../ports.ts";
import { inspectNode } from "../../testing/index.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";

const SHA_256 = "SCRAM-SHA-256";
const SHA_512 = "SCRAM-SHA-512";
const OWNER = "User:alice";
const TOKEN = { owner: OWNER, requester: OWNER, renewers: [], issuedAtMs: 0, maxMs: 9e12, expiresAtMs: 9e12 };

/** Accepts the user name that the client sends. The name "token" stands for alice's delegation token. */
const sasl: SaslProvider = {
  mechanisms: [SHA_256, SHA_512],
  begin: () => ({
    next(message, done) {
      const name = new TextDecoder().decode(message);
      const who = name === "token" ? { principal: OWNER, delegationTokenId: name } : { principal: `User:${name}` };
      done({ kind: "signedIn", answer: new Uint8Array(0), ...who });
    },
  }),
};

function setPassword(user: string, mechanism: ScramMechanism = SHA_256, password = 1): readonly AccessChange[] {
  const key = Uint8Array.of(password);
  return scramChanges(mechanism, user, { salt: key, iterations: 4096, storedKey: key, serverKey: key });
}

const deleteAlice = scramChanges(SHA_256, "alice", null);

let sim: SimNode;
const metadata = () => inspectNode(sim.node)!.metadata;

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
  sim = new SimNode({ seed: 7 });
  sim.start();
  sim.until(() => metadata().image.featureLevel >= LEVELS.safeRecovery);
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

it("closes only the connections that used a deleted credential or token, and none for a new password", () => {
  commit(setPassword("alice", SHA_512));
  const connections = [connect("alice"), connect("alice", SHA_512), connect("token")];
  const closed = () => connections.map(({ closeReason }) => closeReason !== null);
  commit(setPassword("alice", SHA_256, 2));
  expect(closed()).toEqual([false, false, false]);
  commit(deleteAlice);
  expect(closed()).toEqual([true, false, false]);
  commit(removeToken("token"));
  expect(closed()).toEqual([true, false, true]);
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

it("counts deletions only from the feature level on", () => {
  const { image } = metadata();
  const older = { ...image, featureLevel: LEVELS.safeRecovery - 1 };
  expect([older, image].map((before) => deletionCount(applied(before, deleteAlice), "alice"))).toEqual([0, 1]);
});
