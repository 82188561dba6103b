import { pbkdf2Sync, randomBytes } from "node:crypto";
import type { BootstrapUser } from "@chronik/broker";
import {
  hasPlaceholder,
  isScram,
  SCRAM_HASHES,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  UNRESOLVED_PLACEHOLDER,
} from "@chronik/credentials";
import type { ParsedConfig } from "@chronik/kafka-protocol/internal";

const ITERATIONS = { min: SCRAM_ITERATIONS_MIN, max: 16_384 } as const;
const SALT_BYTES = 32;
const KNOWN = ["name", "password", "saltedpassword", "salt", "iterations"];

export interface ParsedUser extends BootstrapUser {
  /** Returns the password with another salt. Absent if only a salted password was given. */
  readonly saltPassword?: (salt: Uint8Array, iterations: number) => Uint8Array;
  /** Compares the password with another configured one, not in constant time. Absent like `saltPassword`. */
  readonly hasPassword?: (password: string) => boolean;
}

/**
 * Parses users in the format of `kafka-storage format --add-scram`, such as
 * `SCRAM-SHA-256=[name=admin,password=secret]`, separated by commas, semicolons or newlines. Error messages never quote
 * anything that may be secret.
 */
export function parseBootstrapUsers(text: string): ParsedConfig<readonly ParsedUser[]> {
  const items = text
    .trim()
    .replace(/[,;]$/, "")
    .split(/(?<=\])\s*[,;\s]\s*(?=[\w-]+=\[)/);
  const users: ParsedUser[] = [];
  for (const [index, item] of items.entries()) {
    const user = parseUser(item.trim());
    if (typeof user === "string") return { ok: false, problem: `user ${index + 1} of ${items.length}: ${user}` };
    users.push(user);
  }
  const keys = users.map(({ mechanism, name }) => `${name} for ${mechanism}`);
  const duplicate = keys.find((key, index) => keys.indexOf(key) < index);
  return duplicate === undefined ? { ok: true, value: users } : { ok: false, problem: `duplicate user ${duplicate}` };
}

/** Returns the user, or an error message. */
function parseUser(text: string): ParsedUser | string {
  const [, mechanism = "", list] = /^([\w-]+)=\[(.*)\]$/s.exec(text) ?? [];
  if (list === undefined && hasPlaceholder(text)) return UNRESOLVED_PLACEHOLDER;
  if (list === undefined) return "must be SCRAM-SHA-256=[name=…,password=…]";
  if (!isScram(mechanism)) return `the mechanism must be ${Object.keys(SCRAM_HASHES).join(" or ")}`;
  const parts = partsOf(list);
  if (parts === undefined) return "each part between the brackets must be name=value; quote a value that has a comma";
  const unknown = [...parts.keys()].some((name) => !KNOWN.includes(name));
  if (unknown) return `has a key other than ${KNOWN.join(", ")}; quote a value that has a comma`;
  const name = parts.get("name");
  if (!name) return "has no name";
  const iterations = Number(parts.get("iterations") ?? ITERATIONS.min);
  if (!Number.isInteger(iterations) || iterations < ITERATIONS.min || iterations > ITERATIONS.max) {
    return `iterations must be an integer from ${ITERATIONS.min} to ${ITERATIONS.max}`;
  }
  const secret = saltedPassword(parts, mechanism, iterations);
  return typeof secret === "string" ? secret : { name, mechanism, iterations, ...secret };
}

function partsOf(list: string): ReadonlyMap<string, string> | undefined {
  const part = /\s*(\w+)=("[^"]*"|[^,]*)(?:,|$)/y;
  const parts = new Map<string, string>();
  while (part.lastIndex < list.length) {
    const [, name, value] = part.exec(list) ?? [];
    if (name === undefined) return undefined;
    parts.set(name, value!.replace(/^"(.*)"$/s, "$1"));
  }
  return parts;
}

/** Accepts either a password, or a salted password together with its salt. */
function saltedPassword(
  parts: ReadonlyMap<string, string>,
  mechanism: ScramMechanism,
  iterations: number,
): Pick<ParsedUser, "salt" | "saltedPassword" | "saltPassword" | "hasPassword"> | string {
  const hash = SCRAM_HASHES[mechanism];
  const given = parts.get("salt");
  const salt = given === undefined ? randomBytes(SALT_BYTES) : fromBase64(given);
  if (salt === undefined) return "the salt must be base64";
  const password = parts.get("password");
  if (password && hasPlaceholder(password)) return `the password ${UNRESOLVED_PLACEHOLDER}`;
  if (password) {
    const saltPassword = (other: Uint8Array, count: number) =>
      pbkdf2Sync(password, other, count, hash.bytes, hash.name);
    return {
      salt,
      saltedPassword: saltPassword(salt, iterations),
      saltPassword,
      hasPassword: (other) => other === password,
    };
  }
  const salted = parts.get("saltedpassword");
  if (!salted) return "has no password";
  if (given === undefined) return "has no salt, which saltedpassword needs";
  const bytes = fromBase64(salted);
  if (bytes?.length !== hash.bytes) return `saltedpassword must be ${hash.bytes} bytes in base64`;
  return { salt, saltedPassword: bytes };
}

function fromBase64(text: string): Uint8Array | undefined {
  return /^[A-Za-z0-9+/]+={0,2}$/.test(text) ? Buffer.from(text, "base64") : undefined;
}
