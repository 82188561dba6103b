import { pbkdf2Sync } from "node:crypto";
import { deriveScramKeys, SCRAM_ITERATIONS_MIN as iterations } from "@chronik/credentials";
import { expect, it } from "vitest";
import { ScramPasswords, WAITING_MAX } from "./scram-passwords.ts";

const salt = Buffer.from("salt");
const keys = deriveScramKeys("sha256", pbkdf2Sync("right", salt, iterations, 32, "sha256"));
const right = { mechanism: "SCRAM-SHA-256", credential: { salt, iterations, ...keys }, password: "right" } as const;
/** Fails without a derivation, which keeps the test fast. */
const wrong = { ...right, credential: { ...right.credential, iterations: 1 }, password: "wrong" };

it("checks the password of another address while one address fills the queue", async () => {
  const passwords = new ScramPasswords();
  const outcomes: unknown[] = [];
  const record = (outcome: unknown) => void outcomes.push(outcome);
  const many = Array.from({ length: WAITING_MAX + 1 }, () => passwords.verify(wrong, "192.0.2.1").then(record, record));
  await Promise.all([...many, passwords.verify(right, "192.0.2.2").then(record, record)]);
  expect(outcomes.filter((outcome) => outcome instanceof Error)).toHaveLength(1);
  expect(outcomes.slice(0, 4)).toContain(true);
});
