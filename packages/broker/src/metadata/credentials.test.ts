import { expect, it } from "vitest";
import { nodeHashing } from "../nodejs/node-hashing.ts";
import { withAccess } from "./access-codec.ts";
import { credentialsOf } from "./credentials.ts";
import { issueToken } from "./delegation-tokens.ts";
import { EMPTY_IMAGE } from "./image.ts";
import { scramChanges } from "./scram-credentials.ts";
import { TokenPasswords } from "./token-passwords.ts";

const bytes = (...values: number[]) => Uint8Array.from(values);

it("finds a user's credential by its mechanism, whatever the name", () => {
  const credential = { salt: bytes(1, 2), iterations: 4096, storedKey: bytes(255), serverKey: bytes(0, 7, 9) };
  const changes = scramChanges("SCRAM-SHA-256", "a/b ü", credential);
  const image = { ...EMPTY_IMAGE, access: withAccess(EMPTY_IMAGE.access, changes) };
  const credentials = credentialsOf(image, 0);
  expect(credentials.scram("SCRAM-SHA-256", "a/b ü")).toEqual(credential);
  expect(credentials.scram("SCRAM-SHA-512", "a/b ü")).toBeUndefined();
  expect(credentials.scram("SCRAM-SHA-256", "a")).toBeUndefined();
});

it("finds a token until it expires, if the node has the secret key", () => {
  const owner = "User:alice";
  const token = { owner, requester: owner, renewers: [], issuedAtMs: 1, maxMs: 100, expiresAtMs: 50 };
  const image = { ...EMPTY_IMAGE, access: withAccess(EMPTY_IMAGE.access, issueToken("t", token)) };
  const passwords = new TokenPasswords(nodeHashing, "secret");
  const hmac = Buffer.from(passwords.of("t")).toString("base64");
  expect(credentialsOf(image, 50, passwords).delegationToken("t")).toEqual({ owner, hmac, expiresAtMs: 50 });
  expect(credentialsOf(image, 51, passwords).delegationToken("t")).toBeUndefined();
  expect(credentialsOf(image, 50, passwords).delegationToken("u")).toBeUndefined();
  expect(credentialsOf(image, 50).delegationToken("t")).toBeUndefined();
});
