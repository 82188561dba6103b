import { Scope } from "@chronik/wal/internal";
import { beforeEach, expect, it } from "vitest";
import type { ManagedUser } from "../../config/index.ts";
import { delegationToken, issueToken } from "../../metadata/delegation-tokens.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import { scramChanges, scramCredential, scramCredentialFrom, scramUsers } from "../../metadata/scram-credentials.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { nodeHashing } from "../../nodejs/node-hashing.ts";
import { reconcileAccess } from "./access-reconciler.ts";
import { ManagedUsersPlanner } from "./managed-users.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const MECHANISM = "SCRAM-SHA-256";
const NODES = [1, 2, 3];
/** Passwords by user. */
type Variables = Readonly<Record<string, string>>;
const FIRST = { ada: "a", ben: "b" };

let time: VirtualTime;
let metadata: FakeMetadata;
let logger: FakeLogger;
let running: Map<number, Scope>;
let salts = 0;

function userOf(name: string, password: string): ManagedUser {
  const saltPassword = (salt: Uint8Array) => nodeHashing.hmac("sha256", salt, new TextEncoder().encode(password));
  const salt = new TextEncoder().encode(String(salts++));
  const secret = { salt, saltedPassword: saltPassword(salt), saltPassword };
  return { name, mechanism: MECHANISM, iterations: 4096, ...secret, hasPassword: (other) => other === password };
}

function settle(): void {
  for (let rounds = 0; rounds < 50; rounds++) {
    time.advance(1);
    if (metadata.proposed.length > 0) metadata.commit();
  }
  expect(metadata.proposed).toEqual([]);
}

/** Changes a user as `chronik users` does. */
function set(name: string, password: string | null): void {
  const credential = password === null ? null : scramCredentialFrom(nodeHashing, MECHANISM, userOf(name, password));
  metadata.change((cluster) => cluster.do({ kind: "alterAccess", changes: scramChanges(MECHANISM, name, credential) }));
  settle();
}

function restart(nodeIds: readonly number[], variables: Variables | null, isComplete = true): void {
  for (const nodeId of nodeIds) {
    running.get(nodeId)?.close();
    running.set(nodeId, new Scope(time));
    const users = Object.entries(variables ?? {}).map(([name, password]) => userOf(name, password));
    const managed = variables === null ? undefined : { users, isComplete };
    const planner = new ManagedUsersPlanner({ nodeId, managed, hashing: nodeHashing, logger });
    running.get(nodeId)!.run(reconcileAccess({ metadata, logger }, planner, () => {}));
    settle();
  }
}

/** Returns the cluster's users. Each password is one letter. */
function passwords(): Variables {
  const passwordOf = (name: string) => {
    const { salt, iterations, storedKey } = scramCredential(metadata.image, MECHANISM, name)!;
    return [..."abcxyz"].find((password) => {
      const saltedPassword = userOf(name, password).saltPassword(salt, iterations);
      const own = scramCredentialFrom(nodeHashing, MECHANISM, { salt, iterations, saltedPassword });
      return own.storedKey.join() === storedKey.join();
    })!;
  };
  return Object.fromEntries([...scramUsers(metadata.image)].map((name) => [name, passwordOf(name)]));
}

/** Returns the users whose PLAIN password a node with these variables disables. */
function superseded(variables: Variables): string[] {
  const managed = {
    users: Object.entries(variables).map(([name, password]) => userOf(name, password)),
    isComplete: true,
  };
  const planner = new ManagedUsersPlanner({ nodeId: 1, managed, hashing: nodeHashing, logger });
  return planner.supersededUsers(metadata.image).map(({ name }) => name);
}

beforeEach(() => {
  [time, metadata, logger, running] = [new VirtualTime(), new FakeMetadata(), new FakeLogger(), new Map()];
  for (const nodeId of NODES) metadata.cluster.register(nodeId);
  for (const [name, password] of Object.entries(FIRST)) set(name, password);
});

it("changes, adds and deletes users once the last node has the new variables, and revokes their tokens", () => {
  restart(NODES, FIRST);
  set("other", "x");
  const token = { owner: "User:ada", requester: "User:ada", renewers: [], issuedAtMs: 0, maxMs: 9, expiresAtMs: 9 };
  metadata.change((cluster) => cluster.do({ kind: "alterAccess", changes: issueToken("token", token) }));
  restart([1, 2], { ada: "y", cy: "c" });
  expect(passwords()).toEqual({ ...FIRST, other: "x" });
  expect(logger.lines).toContainEqual(expect.stringMatching(/^warn .* differs from that of another node/));
  restart([3], { ada: "y", cy: "c" });
  expect(passwords()).toEqual({ ada: "y", cy: "c", other: "x" });
  expect(delegationToken(metadata.image, "token")).toBeUndefined();
  restart(NODES, FIRST);
  expect(passwords()).toEqual({ ...FIRST, other: "x" });
});

it("writes nothing when nodes restart with the same variables", () => {
  restart(NODES, FIRST);
  const { access } = metadata.image;
  restart(NODES, FIRST);
  expect(metadata.image.access).toBe(access);
});

it("lets no stale node undo a change, even if it is the only one that runs", () => {
  restart(NODES, FIRST);
  restart(NODES, { ada: "y" });
  for (const scope of running.values()) scope.close();
  restart([2], FIRST);
  expect(passwords()).toEqual({ ada: "y" });
});

it("waits for nodes that have stated nothing yet", () => {
  restart([1], { ada: "a", cy: "c" });
  expect(passwords()).toEqual(FIRST);
});

it("neither waits for a node without the variables, nor deletes users for it", () => {
  restart([1, 2], FIRST);
  restart([3], null);
  restart([1, 2], { ...FIRST, ada: "y" });
  expect(passwords()).toEqual({ ...FIRST, ada: "y" });
  restart(NODES, { ada: "z" }, false);
  restart(NODES, null);
  expect(passwords()).toEqual({ ...FIRST, ada: "z" });
});

it("keeps what an operator has done to a user until its variables change", () => {
  restart(NODES, FIRST);
  set("ada", "x");
  set("ben", null);
  restart(NODES, FIRST);
  expect(passwords()).toEqual({ ada: "x" });
  restart(NODES, { ben: "y" });
  expect(passwords()).toEqual({ ben: "y" });
});

it("leaves alone the users that were changed or deleted before the variables managed them", () => {
  set("ada", "x");
  set("ben", null);
  restart(NODES, FIRST);
  expect(passwords()).toEqual({ ada: "x" });
  expect(logger.lines).toContainEqual(expect.stringMatching(/^warn .* is ignored/));
  restart(NODES, { ada: "y", ben: "b" });
  restart(NODES, { ben: "b" });
  expect(passwords()).toEqual({ ada: "x" });
});

it("writes nothing before the upgrade is finalized, or if no node has variables", () => {
  const { access, featureLevel } = metadata.image;
  const setLevel = (level: number) =>
    metadata.change((cluster) => {
      cluster.image = { ...cluster.image, featureLevel: level };
    });
  restart(NODES, null);
  setLevel(LEVELS.safeDefaults - 1);
  restart(NODES, { ...FIRST, cy: "c" });
  expect(metadata.image.access).toBe(access);
  setLevel(featureLevel);
  settle();
  expect(passwords()).toEqual({ ...FIRST, cy: "c" });
});

it.each([
  ["before", []],
  ["after", NODES],
])("supersedes the password of a user that is changed or deleted %s the nodes have agreed on it", (_when, nodeIds) => {
  restart(nodeIds, FIRST);
  expect(superseded({ ...FIRST, cy: "c" })).toEqual([]);
  set("ada", "x");
  set("ben", null);
  expect(superseded(FIRST)).toEqual(["ada", "ben"]);
  expect(superseded({ ada: "y", ben: "y" })).toEqual(["ada", "ben"]);
  set("ada", "a");
  expect(superseded(FIRST)).toEqual(["ben"]);
});

it("does not supersede a new password while the nodes are restarted with it", () => {
  restart(NODES, FIRST);
  const next = { ...FIRST, ada: "y" };
  for (const nodeId of NODES) {
    restart([nodeId], next);
    expect(superseded(next)).toEqual([]);
  }
});
