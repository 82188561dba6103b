/** Finds a node that responds, without waiting for those that do not. */
import { setMaxListeners } from "node:events";
import { type Address, formatAddress } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { ClientError, ForeignServerError } from "../client-error.ts";
import type { Connector, VerifiedConnection } from "./connector.ts";

export interface NodeSearch {
  readonly connector: Connector;
  /** In order of preference. */
  readonly candidates: readonly Address[];
  /** Whether the client has reached its cluster before. */
  readonly isDiscovered: boolean;
  /** Whether to pass over a node whose metadata may be outdated. */
  readonly needsCurrent: boolean;
  /** The remedy if nothing listens. */
  readonly advice: string;
  readonly signal: AbortSignal;
}

/** The head start of each address. A failure starts the next one at once. */
const STAGGER_MS = 500;
/** Bounds how long a silent address delays the report of wrong credentials. */
const AFTER_REJECTION_MS = 2000;

/**
 * Returns a connection to the first node that responds.
 *
 * @throws ClientError
 */
export function findNode(search: NodeSearch): Promise<VerifiedConnection> {
  const { connector, isDiscovered, signal } = search;
  // A bootstrap server is usually also a known broker.
  const addresses = [...new Map(search.candidates.map((each) => [formatAddress(each), each])).values()];
  const failures: ClientError[] = [];
  const ended = new AbortController();
  setMaxListeners(0, ended.signal);
  let started = 0;
  let failed = 0;
  let timer: NodeJS.Timeout | undefined;
  let rejectionTimer: NodeJS.Timeout | undefined;

  return new Promise((resolve, reject) => {
    const end = () => {
      clearTimeout(timer);
      clearTimeout(rejectionTimer);
      signal.removeEventListener("abort", cancel);
      ended.abort();
    };
    const fail = (error: unknown) => {
      end();
      reject(error);
    };
    const cancel = () => fail(signal.reason);
    const succeed = (found: VerifiedConnection) => {
      if (ended.signal.aborted) return found.connection.close();
      end();
      resolve(found);
    };
    const checkCurrent = (found: VerifiedConnection) => {
      if (!search.needsCurrent || !found.wasOutdated) return found;
      found.connection.close();
      throw new ClientError("NOT_NOW", `${formatAddress(found.address)} (its metadata may be outdated)`);
    };
    // A node that is cut off may not know the credentials yet. Earlier addresses finish, and later ones get a moment.
    const limitAfterRejection = () => {
      const first = failures.findIndex((each) => !each || each.kafkaCode === errorCodes.SASL_AUTHENTICATION_FAILED);
      const rejection = failures[first];
      if (!isDiscovered && rejection) rejectionTimer ??= setTimeout(() => fail(rejection), AFTER_REJECTION_MS);
    };
    const startNext = () => {
      if (ended.signal.aborted) return;
      if (failed === addresses.length) return fail(summarize(failures, search));
      if (started === addresses.length) return limitAfterRejection();
      const index = started++;
      clearTimeout(timer);
      timer = setTimeout(startNext, STAGGER_MS);
      connector
        .open(addresses[index]!, null, ended.signal)
        .then(checkCurrent)
        .then(succeed, (error) => {
          if (!(error instanceof ClientError)) return fail(error);
          failures[index] = error;
          failed++;
          startNext();
        });
    };
    signal.addEventListener("abort", cancel);
    startNext();
  });
}

/** Whether a server has rejected the client's credentials or TLS settings, or the client has rejected its certificate. */
export function isRejection(error: ClientError): boolean {
  return error.code === "REFUSED" && !(error instanceof ForeignServerError);
}

/**
 * Returns the error for a search in which every address has failed. Once the client has found its cluster, whatever
 * takes over an address during an outage must not make the error permanent, unless no address is left to return.
 */
function summarize(failures: readonly ClientError[], { isDiscovered, advice }: NodeSearch): ClientError {
  const isFinal = (error: ClientError) =>
    isRejection(error) || (error.code === "REFUSED" && (!isDiscovered || error.kafkaCode !== null));
  const final = failures.every(isFinal) ? failures[0] : isDiscovered ? undefined : failures.find(isRejection);
  if (final !== undefined) return final;
  const message = `cannot connect to a Kafka broker at ${failures.map(addressWithReason).join(", ")}`;
  // If a server did accept the connection, its failure has a more specific hint.
  const hasHint = failures.some((error) => error.code === "REFUSED" || /\?\)$|: if it requires/.test(error.message));
  return new ClientError("UNREACHABLE", hasHint ? message : `${message}; ${advice}`);
}

/** A failure after the handshake is a sentence that starts with the address. The others already have this form. */
function addressWithReason({ message }: ClientError): string {
  return message.replace(/^(\S+:\d+) (?!\()(.*)$/s, "$1 (it $2)");
}
