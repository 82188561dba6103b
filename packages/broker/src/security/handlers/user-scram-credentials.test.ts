import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import {
  alterUserScramCredentials,
  describeUserScramCredentials,
  errorCodes,
  type RequestInputOf,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { credentialsOf } from "../../metadata/credentials.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const SHA_256 = 1;
const SHA_512 = 2;
const salt = Uint8Array.from([1, 2, 3]);

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
});

function upsertion(name: string, { mechanism = SHA_256, iterations = 4096, password = "pencil" } = {}) {
  const hash = mechanism === SHA_256 ? "sha256" : "sha512";
  const saltedPassword = pbkdf2Sync(password, salt, iterations, hash === "sha256" ? 32 : 64, hash);
  return { name, mechanism, iterations, salt, saltedPassword };
}

function alter(request: RequestInputOf<typeof alterUserScramCredentials>) {
  const { results } = client.ask(alterUserScramCredentials, request)!;
  return Object.fromEntries(results.map(({ user, errorCode }) => [user, errorCode]));
}

function described(...users: string[]) {
  const { results } = client.ask(describeUserScramCredentials, { users: users.map((name) => ({ name })) })!;
  return results.map(({ user, errorCode, credentialInfos }) => {
    return [user, errorCode || credentialInfos.map(({ mechanism, iterations }) => [mechanism, iterations])];
  });
}

it("stores keys that verify a password but cannot replace it, across a restart", () => {
  expect(alter({ upsertions: [upsertion("alice", { mechanism: SHA_512, iterations: 8192 })] })).toEqual({ alice: 0 });
  sim.cutPower();
  sim.start();
  const { image } = assemblyOf(sim.node)!.log.metadata;
  const credential = credentialsOf(image, 0).scram("SCRAM-SHA-512", "alice")!;
  const saltedPassword = pbkdf2Sync("pencil", salt, 8192, 64, "sha512");
  const clientKey = createHmac("sha512", saltedPassword).update("Client Key").digest();
  expect(credential).toMatchObject({ iterations: 8192, salt });
  expect(Buffer.from(credential.storedKey)).toEqual(createHash("sha512").update(clientKey).digest());
  expect(Buffer.from(credential.serverKey)).toEqual(createHmac("sha512", saltedPassword).update("Server Key").digest());
  const stored = JSON.stringify([...image.access.scramCredentials]);
  for (const secret of [saltedPassword, clientKey]) expect(stored).not.toContain(secret.toString("base64"));
});

it("logs whether a change creates a user, changes a password or deletes a user", () => {
  const acls = { superUsers: new Set(["User:ANONYMOUS"]), allowsEveryoneWithoutAcl: false };
  sim = new SimNode({ seed: 3, options: { acls } });
  sim.start();
  client = new SimClient(sim);
  alter({ upsertions: [upsertion("alice")] });
  alter({ upsertions: [upsertion("alice", { mechanism: SHA_512 })] });
  alter({ upsertions: [upsertion("rejected", { iterations: 1 }), upsertion("alice"), upsertion("bob")] });
  for (const mechanism of [SHA_256, SHA_512]) alter({ deletions: [{ name: "alice", mechanism }] });
  const lines = sim.logger.lines.filter(({ message }) => message === "admin change");
  expect(lines.map(({ fields }) => fields)).toMatchObject([
    { changed: "alice", action: "user created" },
    { changed: "alice", action: "mechanism added" },
    { changed: "alice; bob", action: "password changed; user created" },
    { changed: "alice (credentials deleted)", action: "mechanism deleted" },
    { changed: "alice (credentials deleted)", action: "user deleted" },
  ]);
});

it("describes all users or the named ones", () => {
  alter({ upsertions: [upsertion("bob"), upsertion("alice")] });
  alter({ upsertions: [upsertion("alice", { mechanism: SHA_512, iterations: 5000 })] });
  const alice = [
    [SHA_256, 4096],
    [SHA_512, 5000],
  ];
  expect(described()).toEqual([
    ["alice", alice],
    ["bob", [[SHA_256, 4096]]],
  ]);
  expect(described("eve", "alice", "bob", "bob")).toEqual([
    ["eve", errorCodes.RESOURCE_NOT_FOUND],
    ["alice", alice],
    ["bob", errorCodes.DUPLICATE_RESOURCE],
  ]);
});

it("replaces and deletes one credential of a user without affecting the other", () => {
  alter({ upsertions: [upsertion("alice")] });
  alter({ upsertions: [upsertion("alice", { mechanism: SHA_512 })] });
  expect(alter({ upsertions: [upsertion("alice", { iterations: 4097 })] })).toEqual({ alice: 0 });
  expect(alter({ deletions: [{ name: "alice", mechanism: SHA_512 }] })).toEqual({ alice: 0 });
  expect(described()).toEqual([["alice", [[SHA_256, 4097]]]]);
  expect(alter({ deletions: [{ name: "alice", mechanism: SHA_256 }] })).toEqual({ alice: 0 });
  expect(described()).toEqual([]);
});

describe("rejects one user and changes the others", () => {
  it.each<[string, RequestInputOf<typeof alterUserScramCredentials>, string, number]>([
    [
      "too few iterations",
      { upsertions: [upsertion("u", { iterations: 4095 })] },
      "u",
      errorCodes.UNACCEPTABLE_CREDENTIAL,
    ],
    ["too many", { upsertions: [upsertion("u", { iterations: 16_385 })] }, "u", errorCodes.UNACCEPTABLE_CREDENTIAL],
    ["no name", { upsertions: [upsertion("")] }, "", errorCodes.UNACCEPTABLE_CREDENTIAL],
    [
      "no password",
      { upsertions: [{ ...upsertion("u"), saltedPassword: new Uint8Array() }] },
      "u",
      errorCodes.UNACCEPTABLE_CREDENTIAL,
    ],
    [
      "an unknown mechanism",
      { upsertions: [{ ...upsertion("u"), mechanism: 3 }] },
      "u",
      errorCodes.UNSUPPORTED_SASL_MECHANISM,
    ],
    [
      "a deletion for an unknown user",
      { deletions: [{ name: "u", mechanism: SHA_256 }] },
      "u",
      errorCodes.RESOURCE_NOT_FOUND,
    ],
    [
      "a duplicate user",
      { upsertions: [upsertion("u"), upsertion("u", { mechanism: SHA_512 })] },
      "u",
      errorCodes.DUPLICATE_RESOURCE,
    ],
  ])("%s", (_, request, user, error) => {
    const { upsertions = [] } = request;
    expect(alter({ ...request, upsertions: [...upsertions, upsertion("other")] })).toEqual({ [user]: error, other: 0 });
    expect(described()).toEqual([["other", [[SHA_256, 4096]]]]);
  });
});
