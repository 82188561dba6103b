/*
 * The records with which nodes keep SCRAM users equal to their configuration (`BrokerOptions.managedUsers`). They are
 * stored beside the credentials, under keys without a slash. A credential is named `<mechanism>/<user>`.
 */
import type { AccessChange } from "./access.ts";
import type { MetadataImage } from "./image.ts";
import { userKeyOf } from "./scram-credentials.ts";

/** The users in one node's configuration. */
export interface UserStatement {
  /** Stored credentials, by name. */
  readonly credentials: Readonly<Record<string, string>>;
  /** Whether the node wants the removal of managed credentials that it does not list. Otherwise it has no opinion. */
  readonly isComplete: boolean;
}

/** What the nodes last agreed on for one credential. */
export interface UserAgreement {
  /** A stored credential for the configured password, or null if the user was removed from the configuration. */
  readonly credential: string | null;
  /** False if the user of that name was created or deleted by other means, and is therefore left alone. */
  readonly isManaged: boolean;
}

const AGREEMENT = "agreement";

export function userStatement(image: MetadataImage, nodeId: number): UserStatement | undefined {
  return read(image, `statement:${nodeId}`);
}

export function stateUsers(nodeId: number, statement: UserStatement): AccessChange {
  return { kind: "scramCredentials", key: `statement:${nodeId}`, value: JSON.stringify(statement) };
}

export function userAgreement(image: MetadataImage, name: string): UserAgreement | undefined {
  return read(image, userKeyOf(AGREEMENT, name));
}

export function recordAgreement(name: string, agreement: UserAgreement): AccessChange {
  return { kind: "scramCredentials", key: userKeyOf(AGREEMENT, name), value: JSON.stringify(agreement) };
}

/** Returns the names of the credentials that have an agreement. */
export function agreedNames({ access }: MetadataImage): string[] {
  const keys = [...access.scramCredentials.keys()].filter((key) => key.startsWith(`${AGREEMENT}:`));
  return keys.map((key) => decodeURIComponent(key.slice(AGREEMENT.length + 1)));
}

function read<Value>({ access }: MetadataImage, key: string): Value | undefined {
  const text = access.scramCredentials.get(key);
  return text === undefined ? undefined : JSON.parse(text);
}
