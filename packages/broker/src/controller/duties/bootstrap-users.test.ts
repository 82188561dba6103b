import { Scope } from "@chronik/wal/internal";
import { beforeEach, expect, it } from "vitest";
import { credentialsOf } from "../../metadata/credentials.ts";
import { scramChanges } from "../../metadata/scram-credentials.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { nodeHashing } from "../../nodejs/node-hashing.ts";
import { createBootstrapUsers, waitForBootstrapUsers } from "./bootstrap-users.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const MECHANISM = "SCRAM-SHA-256";
const salt = Uint8Array.from([1]);
const admin = { name: "admin", mechanism: MECHANISM, iterations: 4096, salt, saltedPassword: salt } as const;

let time: VirtualTime;
let scope: Scope;
let metadata: FakeMetadata;
let logger: FakeLogger;
let served: number;

beforeEach(() => {
  time = new VirtualTime();
  scope = new Scope(time);
  metadata = new FakeMetadata();
  logger = new FakeLogger();
  served = 0;
});

const optionsFor = (users = [admin]) => ({ users, metadata, hashing: nodeHashing, logger });
const hasAdmin = () => credentialsOf(metadata.image, 0).scram(MECHANISM, "admin") !== undefined;
const serve = () => {
  served++;
};

it("creates the users before clients are served", () => {
  scope.run(createBootstrapUsers(optionsFor()));
  scope.run(waitForBootstrapUsers(optionsFor()), serve);
  metadata.reject(7);
  expect([served, hasAdmin()]).toEqual([0, false]);
  time.advance(1000);
  metadata.commit();
  expect([served, hasAdmin()]).toEqual([1, true]);
  time.advance(60_000);
  expect([served, metadata.proposed]).toEqual([1, []]);
});

it("creates no users if the cluster has ever had any", () => {
  const credential = { salt, iterations: 4096, storedKey: salt, serverKey: salt };
  metadata.cluster.do({ kind: "alterAccess", changes: scramChanges(MECHANISM, "bob", credential) });
  metadata.cluster.do({ kind: "alterAccess", changes: scramChanges(MECHANISM, "bob", null) });
  scope.run(createBootstrapUsers(optionsFor()));
  scope.run(waitForBootstrapUsers(optionsFor()), serve);
  expect([served, metadata.proposed]).toEqual([1, []]);
});

it("delays clients for a limited time if the leader creates no users", () => {
  scope.run(waitForBootstrapUsers(optionsFor()), serve);
  scope.run(waitForBootstrapUsers(optionsFor([])), serve);
  expect(served).toBe(1);
  time.advance(10_000);
  expect(served).toBe(2);
  expect(logger.lines).toEqual([expect.stringContaining("have the same setting")]);
  expect(metadata.listenerCount).toBe(0);
  scope.run(waitForBootstrapUsers(optionsFor()), serve);
  scope.close();
  time.advance(10_000);
  expect(served).toBe(2);
});
