import { pbkdf2, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import {
  hasPlaceholder,
  SCRAM_HASHES,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  UNRESOLVED_PLACEHOLDER,
} from "@chronik/credentials";
import { alterUserScramCredentials, describeUserScramCredentials, type RequestInputOf } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster, Destination } from "../cluster.ts";
import { awaitPropagation } from "../propagation.ts";

export type { ScramMechanism };

/** In the order of their protocol codes, which start at 1. */
export const SCRAM_MECHANISMS: readonly ScramMechanism[] = ["SCRAM-SHA-256", "SCRAM-SHA-512"];

/** The range that brokers accept. The minimum is the default. */
export const SCRAM_ITERATIONS = { min: SCRAM_ITERATIONS_MIN, max: 16_384 } as const;

const SALT_BYTES = 32;

export interface ScramCredential {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
}

export interface ScramUser {
  readonly user: string;
  readonly credentials: readonly ScramCredential[];
}

export interface UserPassword {
  readonly password: string;
  /** Default: all mechanisms, so that the password works on every SCRAM listener. */
  readonly mechanisms?: readonly ScramMechanism[];
  readonly iterations?: number;
}

/** Lists the users that have SCRAM credentials, sorted by name. */
export async function listUsers(cluster: Cluster, from: Destination = "any"): Promise<ScramUser[]> {
  // Null also selects all users, but Kafka 4.4 then never responds to a client that lacks the permission.
  const response = await cluster.request(from, describeUserScramCredentials, { users: [] });
  cluster.checkResponse(describeUserScramCredentials, "users", response);
  const users = response.results.map(({ user, credentialInfos, ...status }) => {
    cluster.checkResponse(describeUserScramCredentials, `user ${user}`, status);
    const credentials = SCRAM_MECHANISMS.flatMap((mechanism) => {
      const found = credentialInfos.find((each) => each.mechanism === codeOf(mechanism));
      return found === undefined ? [] : [{ mechanism, iterations: found.iterations }];
    });
    return { user, credentials };
  });
  return users.sort((a, b) => (a.user < b.user ? -1 : 1));
}

/**
 * Creates a user or replaces its password. Only the salted password is sent.
 *
 * @returns The broker's message if the user can still authenticate with another password, otherwise null.
 */
export async function upsertUser(cluster: Cluster, user: string, options: UserPassword): Promise<string | null> {
  const { password, mechanisms = SCRAM_MECHANISMS, iterations = SCRAM_ITERATIONS.min } = options;
  if (password === "") throw new ClientError("REFUSED", `user ${user}: the password is empty`);
  // The broker receives only a hash, so it cannot check this.
  if (hasPlaceholder(password))
    throw new ClientError("REFUSED", `user ${user}: the password ${UNRESOLVED_PLACEHOLDER}`);
  // Replacing the credential that this client uses closes its connections, so that must be its last request.
  const own = mechanisms.filter((mechanism) => cluster.authenticatesAs(user, mechanism));
  let remaining: string | null = null;
  for (const mechanism of [...mechanisms.filter((each) => !own.includes(each)), ...own]) {
    const { name: hash, bytes } = SCRAM_HASHES[mechanism];
    const salt = randomBytes(SALT_BYTES);
    const saltedPassword = await promisify(pbkdf2)(password, salt, iterations, bytes, hash);
    const upsertion = { name: user, mechanism: codeOf(mechanism), iterations, salt, saltedPassword };
    remaining = (await alterCredential(cluster, user, { deletions: [], upsertions: [upsertion] })) ?? remaining;
  }
  if (own.length === 0) await awaitCredentials(cluster, user, mechanisms, true);
  return remaining;
}

/**
 * Deletes credentials of a user, each of which must exist. A user without credentials no longer exists.
 *
 * @returns The broker's message if the deleted user can still authenticate, otherwise null.
 */
export async function deleteUser(
  cluster: Cluster,
  user: string,
  mechanisms: readonly ScramMechanism[],
): Promise<string | null> {
  let remaining: string | null = null;
  for (const mechanism of mechanisms) {
    const deletions = [{ name: user, mechanism: codeOf(mechanism) }];
    remaining = await alterCredential(cluster, user, { deletions, upsertions: [] });
  }
  await awaitCredentials(cluster, user, mechanisms, false);
  return remaining;
}

/** Returns the message of a successful result. Brokers reject a request that changes two credentials of one user. */
async function alterCredential(
  cluster: Cluster,
  user: string,
  change: RequestInputOf<typeof alterUserScramCredentials>,
): Promise<string | null> {
  const { results } = await cluster.request("any", alterUserScramCredentials, change);
  cluster.checkResponse(alterUserScramCredentials, `user ${user}`, results[0]!);
  return results[0]!.errorMessage || null;
}

function awaitCredentials(
  cluster: Cluster,
  user: string,
  mechanisms: readonly ScramMechanism[],
  exist: boolean,
): Promise<void> {
  return awaitPropagation(cluster, async (broker) => {
    const known = (await listUsers(cluster, broker)).find((each) => each.user === user)?.credentials ?? [];
    return mechanisms.every((mechanism) => known.some((each) => each.mechanism === mechanism) === exist);
  });
}

function codeOf(mechanism: ScramMechanism): number {
  return SCRAM_MECHANISMS.indexOf(mechanism) + 1;
}
