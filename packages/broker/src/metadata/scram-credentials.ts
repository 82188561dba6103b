import type { Hashing, HashName, ScramCredential } from "../ports.ts";
import type { AccessChange } from "./access.ts";
import type { MetadataImage } from "./image.ts";

export type ScramMechanism = keyof typeof SCRAM_MECHANISMS;

/** The mechanisms, with their codes in Kafka's protocol. */
export const SCRAM_MECHANISMS = {
  "SCRAM-SHA-256": { type: 1, hash: "sha256" },
  "SCRAM-SHA-512": { type: 2, hash: "sha512" },
} as const satisfies Record<string, { readonly type: number; readonly hash: HashName }>;

export const MECHANISM_NAMES = Object.keys(SCRAM_MECHANISMS) as readonly ScramMechanism[];

/** Kafka's limits. The client computes this many iterations for each authentication. */
export const SCRAM_ITERATIONS = { min: 4096, max: 16_384 } as const;

/** Limits on credentials, which every node keeps in memory. */
const NAME_LENGTH_MAX = 1024;
const SALT_BYTES_MAX = 1024;

/** A salted password as defined by RFC 5802. */
export interface SaltedPassword {
  readonly salt: Uint8Array;
  readonly iterations: number;
  readonly saltedPassword: Uint8Array;
}

/** The stored form, with bytes in base64. */
interface StoredCredential {
  readonly salt: string;
  readonly storedKey: string;
  readonly serverKey: string;
  readonly iterations: number;
}

/** A marker entry that records that credentials have been changed at least once. */
const CHANGED: AccessChange = { kind: "scramCredentials", key: "changed", value: "{}" };

export function mechanismOf(type: number): ScramMechanism | undefined {
  return MECHANISM_NAMES.find((name) => SCRAM_MECHANISMS[name].type === type);
}

/** Derives the stored credential, which can verify the password but cannot be used in its place. */
export function scramCredentialFrom(
  hashing: Hashing,
  mechanism: ScramMechanism,
  { salt, iterations, saltedPassword }: SaltedPassword,
): ScramCredential {
  const { hash } = SCRAM_MECHANISMS[mechanism];
  const text = new TextEncoder();
  const clientKey = hashing.hmac(hash, saltedPassword, text.encode("Client Key"));
  const serverKey = hashing.hmac(hash, saltedPassword, text.encode("Server Key"));
  return { salt, iterations, storedKey: hashing.hash(hash, clientKey), serverKey };
}

export function scramCredential(
  { access }: MetadataImage,
  mechanism: string,
  user: string,
): ScramCredential | undefined {
  const text = access.scramCredentials.get(keyOf(mechanism, user));
  return text === undefined ? undefined : readCredential(text);
}

export function hasCredential(image: MetadataImage, user: string): boolean {
  return MECHANISM_NAMES.some((mechanism) => image.access.scramCredentials.has(keyOf(mechanism, user)));
}

/** Returns the limit that a new credential exceeds, or null. */
export function scramProblem(
  user: string,
  { iterations, salt }: Omit<SaltedPassword, "saltedPassword">,
): string | null {
  const { min, max } = SCRAM_ITERATIONS;
  if (iterations < min) return `too few iterations: ${iterations}; at least ${min} are needed`;
  if (iterations > max) return `too many iterations: ${iterations}; at most ${max} are allowed`;
  if (user.length > NAME_LENGTH_MAX) return `the user name is longer than ${NAME_LENGTH_MAX} characters`;
  return salt.length > SALT_BYTES_MAX ? `the salt is longer than ${SALT_BYTES_MAX} bytes` : null;
}

export function readCredential(text: string): ScramCredential {
  const { salt, storedKey, serverKey, iterations }: StoredCredential = JSON.parse(text);
  return {
    salt: Uint8Array.fromBase64(salt),
    storedKey: Uint8Array.fromBase64(storedKey),
    serverKey: Uint8Array.fromBase64(serverKey),
    iterations,
  };
}

/** The users that have credentials, in no particular order. */
export function scramUsers({ access }: MetadataImage): ReadonlySet<string> {
  const users = new Set<string>();
  for (const key of access.scramCredentials.keys()) {
    const slash = key.indexOf("/");
    if (slash >= 0) users.add(key.slice(slash + 1));
  }
  return users;
}

/**
 * Returns how many times a user with this name has been deleted. The count distinguishes a re-created user from its
 * predecessor, also on a node that restores a snapshot and never sees the deletion itself.
 */
export function deletionCount({ access }: MetadataImage, user: string): number {
  return Number(access.scramCredentials.get(userKeyOf("deletions", user)) ?? 0);
}

/**
 * Returns a value that changes when the credential or its user is deleted, but not when the password changes.
 * Undefined if the credential does not exist.
 */
export function credentialVersion(image: MetadataImage, mechanism: string, user: string): number | undefined {
  return image.access.scramCredentials.has(keyOf(mechanism, user)) ? deletionCount(image, user) : undefined;
}

/** Returns the users that exist in `image` and lose their last credential through `changes`. */
export function usersDeletedBy(image: MetadataImage, changes: readonly AccessChange[]): readonly string[] {
  const changed = new Map<string, string | null>();
  const candidates = new Set<string>();
  for (const { kind, key, value } of changes) {
    if (kind !== "scramCredentials" || !key.includes("/")) continue;
    changed.set(key, value);
    if (value === null && image.access.scramCredentials.has(key)) candidates.add(key.slice(key.indexOf("/") + 1));
  }
  const remains = (key: string) =>
    changed.has(key) ? changed.get(key) !== null : image.access.scramCredentials.has(key);
  return [...candidates].filter((user) => !MECHANISM_NAMES.some((mechanism) => remains(keyOf(mechanism, user))));
}

/**
 * Returns how many times a credential of this user has been replaced, or removed while another one remained. Unlike a
 * deletion, that leaves the user's repeating jobs running.
 */
export function replacementCount({ access }: MetadataImage, user: string): number {
  return Number(access.scramCredentials.get(userKeyOf("replacements", user)) ?? 0);
}

/**
 * Returns the users of whom `changes` replace or remove a credential. The node never learns a password, so the same one
 * with a new salt counts as a replacement.
 */
export function usersRevokedBy({ access }: MetadataImage, changes: readonly AccessChange[]): readonly string[] {
  const revoking = changes.filter(
    ({ kind, key, value }) =>
      kind === "scramCredentials" && key.includes("/") && (access.scramCredentials.get(key) ?? value) !== value,
  );
  return [...new Set(revoking.map(({ key }) => key.slice(key.indexOf("/") + 1)))];
}

/** Returns the change that increments the {@link replacementCount} of a user. */
export function countReplacement(image: MetadataImage, user: string): AccessChange {
  const value = String(replacementCount(image, user) + 1);
  return { kind: "scramCredentials", key: userKeyOf("replacements", user), value };
}

/** Returns the change that increments the {@link deletionCount} of a user. */
export function countDeletion(image: MetadataImage, user: string): AccessChange {
  const value = String(deletionCount(image, user) + 1);
  return { kind: "scramCredentials", key: userKeyOf("deletions", user), value };
}

/** Whether there is, or ever was, a user with a SCRAM credential. */
export function hasHadUsers({ access }: MetadataImage): boolean {
  return access.scramCredentials.size > 0;
}

/** @param credential Null deletes the credential. */
export function scramChanges(
  mechanism: ScramMechanism,
  user: string,
  credential: ScramCredential | null,
): readonly AccessChange[] {
  const value = credential && storedForm(credential);
  return [CHANGED, { kind: "scramCredentials", key: keyOf(mechanism, user), value }];
}

export function storedForm({ salt, storedKey, serverKey, iterations }: ScramCredential): string {
  const stored: StoredCredential = {
    salt: salt.toBase64(),
    storedKey: storedKey.toBase64(),
    serverKey: serverKey.toBase64(),
    iterations,
  };
  return JSON.stringify(stored);
}

function keyOf(mechanism: string, user: string): string {
  return `${mechanism}/${user}`;
}

/** Contains no slash, because a slash marks the key of a credential. */
export function userKeyOf(prefix: string, user: string): string {
  return `${prefix}:${user.replaceAll("%", "%25").replaceAll("/", "%2F")}`;
}
