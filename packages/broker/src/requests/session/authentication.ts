import {
  type AnyApi,
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  errorCodes,
  metadata,
  type RequestHeader,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import type { TimerHandle } from "@chronik/wal";
import { delegationToken, type Metadata, type MetadataImage } from "../../metadata/index.ts";
import type {
  ClientConnection,
  Clock,
  Credentials,
  SaslExchange,
  SaslProvider,
  SaslStep,
  Timers,
} from "../../ports.ts";
import { encodeBoundedResponse } from "./encode-response.ts";
import { foreignRequest } from "./foreign-protocol.ts";
import { FrameError } from "./frame-reader.ts";
import { hasVersion } from "./has-version.ts";
import { type ImageChange, mayRevoke, type UsedCredential, whyRevoked, whyRevokedByProvider } from "./revocation.ts";

/** Kafka clients time out after this long (`request.timeout.ms`). */
const AUTHENTICATION_TIMEOUT_MS = 30_000;
/** Kafka's `connection.failed.authentication.delay.ms`. */
const FAILURE_DELAY_MS = 100;
/** Minimum interval between re-authentications, as in Kafka. */
const REAUTHENTICATION_INTERVAL_MS_MIN = 1000;
/** How long after its session has expired a client may still receive the records of a fetch that it sent in time. */
const FETCH_GRACE_MS = 30_000;
/** Kafka's `sasl.server.max.receive.size`. */
const REQUEST_BYTES_MAX = 512 * 1024;
const INVALID_STEP = "the SASL provider's step must have the kind goesOn, refused, or signedIn with a principal";
const NO_BYTES = new Uint8Array(0);

/** The services that a session needs for authentication. */
export interface AuthenticationServices {
  readonly clock: Clock;
  /** Returns the current credentials. */
  readonly credentials: () => Credentials;
  readonly metadata: Pick<Metadata, "image" | "onChange">;
  /** Called once for each connection whose authentication fails. */
  readonly onFailure?: (listener: string) => void;
}

export interface SaslAuthenticatorOptions extends AuthenticationServices {
  readonly connection: ClientConnection;
  readonly sasl: SaslProvider;
  readonly timers: Timers;
  /** Closes the session. */
  readonly close: (reason: string) => void;
  /** Closes the session once the requests in flight have their responses. */
  readonly revoke: (reason: string) => void;
}

/** Accepts a response and, optionally, a reason to close the connection after it. */
export type Reply = (chunks: readonly Uint8Array[], closeReason?: string) => void;

/** A client's authenticated identity. */
export interface Identity extends UsedCredential {
  readonly hasDelegationToken: boolean;
  /** Monotonic time at which the session expires; Infinity if it never does. */
  readonly endsAtMs: number;
}

/** Encodes the replies to one SASL message, either as Kafka responses or as raw bytes. */
interface Envelope {
  accepted(encoded: Uint8Array, sessionLifetimeMs: number): readonly Uint8Array[];
  rejected(reason: string): readonly Uint8Array[];
}

interface Exchange {
  readonly mechanism: string;
  readonly steps: SaslExchange;
  /** The image whose credentials the exchange checks. */
  readonly image: MetadataImage;
  /** From SaslHandshake version 1 on, messages are wrapped in SaslAuthenticate requests. Before that they are raw. */
  readonly isWrapped: boolean;
}

/**
 * SASL authentication of one connection, like Kafka's SaslServerAuthenticator.
 *
 * Invariants:
 * - An unauthenticated client may send only ApiVersions, SaslHandshake and SaslAuthenticate.
 * - Messages are processed one at a time: while `isBusy`, the session dispatches no request.
 * - A failure is reported after a delay and closes the connection, so each guess costs time and a new connection.
 * - Re-authentication must keep the principal and the mechanism (KIP-368).
 * - Once the node knows that the client's credential was changed or removed, it dispatches no further request.
 */
export class SaslAuthenticator {
  readonly #options: SaslAuthenticatorOptions;
  #identity: Identity | null = null;
  /** Monotonic time at which the client's delegation token expires. It can move, unlike the end of the session. */
  #tokenEndsAtMs = Number.POSITIVE_INFINITY;
  #exchange: Exchange | null = null;
  /** Time of the last re-authentication. */
  #reauthenticatedAtMs = Number.NEGATIVE_INFINITY;
  #isBusy = false;
  /** The reason for the failed authentication, for the log. */
  #failure: string | null = null;
  /** The authentication timeout, or the delay before a failure response. */
  #timer: TimerHandle | null = null;
  #unsubscribe: (() => void) | null = null;

  constructor(options: SaslAuthenticatorOptions) {
    this.#options = options;
    this.#startTimeout();
  }

  /** Null until the client has authenticated. */
  get identity(): Identity | null {
    return this.#identity;
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** The frame size limit. It applies only before authentication. */
  get requestBytesMax(): number {
    if (this.#identity !== null) return Number.POSITIVE_INFINITY;
    return this.#options.sasl.requestBytesMax ?? REQUEST_BYTES_MAX;
  }

  /**
   * Whether a frame belongs to {@link take} rather than to a handler.
   *
   * @throws FrameError if the client may not send it now.
   */
  takes(frame: Uint8Array): boolean {
    if (this.#exchange !== null) return true;
    const apiKey = frame.byteLength < 2 ? -1 : (frame[0]! << 8) | frame[1]!;
    if (this.#identity === null) {
      if (apiKey !== apiVersions.key && apiKey !== saslHandshake.key)
        throw new FrameError(unauthenticatedReason(apiKey));
      return apiKey === saslHandshake.key;
    }
    const revoked = whyRevokedByProvider(this.#identity);
    if (revoked !== null) throw new FrameError(revoked);
    const endsAtMs = Math.min(this.#identity.endsAtMs, this.#tokenEndsAtMs);
    if (endsAtMs === Number.POSITIVE_INFINITY) return false;
    const nowMs = this.#options.clock.monotonicMs();
    if (apiKey === saslHandshake.key && nowMs - this.#reauthenticatedAtMs >= REAUTHENTICATION_INTERVAL_MS_MIN)
      return true;
    if (nowMs <= endsAtMs) return false;
    throw new FrameError(expiredReason(this.#identity));
  }

  /** Returns why a fetch must not get its response, or null. A client can let a fetch wait for as long as it likes. */
  whyFetchDenied(): string | null {
    const identity = this.#identity!;
    const endsAtMs = Math.min(identity.endsAtMs, this.#tokenEndsAtMs) + FETCH_GRACE_MS;
    return this.#options.clock.monotonicMs() > endsAtMs ? expiredReason(identity) : whyRevokedByProvider(identity);
  }

  /** @throws FrameError or ProtocolError if the frame is invalid. */
  take(frame: Uint8Array, reply: Reply): void {
    const { requestBytesMax = REQUEST_BYTES_MAX } = this.#options.sasl;
    if (frame.byteLength > requestBytesMax) {
      const limit = `sasl.server.max.receive.size is ${requestBytesMax}`;
      throw new FrameError(`the client's re-authentication request has ${frame.byteLength} bytes; ${limit}`);
    }
    const exchange = this.#exchange;
    if (exchange === null) return this.#begin(frame, reply);
    if (!exchange.isWrapped) return this.#next(exchange, frame, { envelope: WITHOUT_HEADER, reply });
    const header = decodeRequest(frame);
    if (header.apiKey !== saslAuthenticate.key) return this.#rejectOther(frame, header, reply);
    const { authBytes } = decodeBody(saslAuthenticate, frame, header);
    this.#next(exchange, authBytes, { envelope: responsesTo(header), reply });
  }

  /** Called when the connection closes. A failure is reported even if the client disconnects before the response. */
  end(): void {
    this.#timer?.cancel();
    this.#unsubscribe?.();
    this.#exchange = null;
    if (this.#failure !== null) this.#options.connection.close(this.#failure);
    this.#failure = null;
  }

  #begin(frame: Uint8Array, reply: Reply): void {
    const { sasl, clock, credentials } = this.#options;
    const header = decodeRequest(frame);
    const { mechanism } = decodeBody(saslHandshake, frame, header);
    const { mechanisms } = sasl;
    const encoded = (errorCode: number) => encodeBoundedResponse(saslHandshake, header, { errorCode, mechanisms });
    if (!mechanisms.includes(mechanism)) {
      const requested = JSON.stringify(mechanism.slice(0, 64));
      const reason =
        `the client requested the SASL mechanism ${requested}; sasl.enabled.mechanisms ` +
        `has ${mechanisms.join(", ")}`;
      return this.#fail(reason, encoded(errorCodes.UNSUPPORTED_SASL_MECHANISM), reply);
    }
    if (this.#identity !== null) this.#reauthenticatedAtMs = clock.monotonicMs();
    this.#startTimeout();
    const before = this.#identity?.mechanism ?? mechanism;
    const steps = before === mechanism ? sasl.begin(mechanism, credentials()) : rejectingExchange(before);
    this.#exchange = { mechanism, steps, image: this.#options.metadata.image, isWrapped: header.apiVersion >= 1 };
    reply(encoded(errorCodes.NONE));
  }

  #next(exchange: Exchange, message: Uint8Array, output: { envelope: Envelope; reply: Reply }): void {
    this.#isBusy = true;
    exchange.steps.next(message, (step) => {
      // The client may have disconnected meanwhile.
      if (this.#exchange !== exchange) return;
      this.#isBusy = false;
      this.#onStep(exchange, step, output);
    });
  }

  #onStep(exchange: Exchange, step: SaslStep, { envelope, reply }: { envelope: Envelope; reply: Reply }): void {
    const { mechanism } = exchange;
    const failed = (why: string) => `authentication with ${mechanism} failed: ${why}`;
    if (step.kind === "goesOn") {
      if (step.failure !== undefined) this.#recordFailure(failed(step.failure));
      return reply(envelope.accepted(step.answer, 0));
    }
    if (step.kind === "refused") {
      const chunks = step.mayRetry ? [] : envelope.rejected(step.reason);
      return this.#fail(failed(step.log ?? step.reason), chunks, reply);
    }
    const { principal } = step;
    // A provider in JavaScript may report a failure in its own way. That must not count as a success.
    if (step.kind !== "signedIn" || typeof principal !== "string" || principal === "") {
      return this.#fail(failed(INVALID_STEP), envelope.rejected("authentication failed"), reply);
    }
    const before = this.#identity?.principal ?? principal;
    if (principal !== before) {
      const reason = "re-authentication must use the same user";
      return this.#fail(failed(`${before} cannot become ${principal}`), envelope.rejected(reason), reply);
    }
    const { metadata: log, sasl } = this.#options;
    const used = { principal, mechanism, delegationTokenId: step.delegationTokenId, isRevoked: step.isRevoked };
    // The credential may have been revoked since the handshake.
    const revoked = whyRevoked(used, { before: exchange.image, after: log.image }, sasl);
    if (revoked !== null) return this.#fail(failed(revoked), envelope.rejected("the credential was revoked"), reply);
    this.#unsubscribe ??= log.onChange((before, after) => this.#closeIfRevoked({ before, after }));
    const lifetimeMs = this.#lifetimeMs(mechanism, step.endsAtMs);
    const endsAtMs = this.#options.clock.monotonicMs() + lifetimeMs;
    this.#identity = { ...used, endsAtMs, hasDelegationToken: step.hasDelegationToken === true };
    this.#trackToken(log.image);
    this.#exchange = null;
    this.#failure = null;
    this.#timer?.cancel();
    reply(envelope.accepted(step.answer, Number.isFinite(lifetimeMs) ? lifetimeMs : 0));
  }

  #closeIfRevoked(change: ImageChange): void {
    if (this.#identity === null || !mayRevoke(change)) return;
    const reason = whyRevoked(this.#identity, change, this.#options.sasl);
    if (reason === null) this.#trackToken(change.after);
    else this.#options.revoke(reason);
  }

  /** ExpireDelegationToken can move a token's expiry before the end of a session that is open. */
  #trackToken(image: MetadataImage): void {
    const { clock } = this.#options;
    const id = this.#identity!.delegationTokenId;
    const expiresAtMs = id === undefined ? undefined : delegationToken(image, id)?.expiresAtMs;
    this.#tokenEndsAtMs = clock.monotonicMs() + (expiresAtMs ?? Number.POSITIVE_INFINITY) - clock.nowMs();
  }

  #lifetimeMs(mechanism: string, endsAtMs = Number.POSITIVE_INFINITY): number {
    const { sasl, clock } = this.#options;
    const sessionMsMax = sasl.sessionMsMax?.(mechanism) || Number.POSITIVE_INFINITY;
    const lifetimeMs = Math.floor(Math.min(sessionMsMax, Math.max(0, endsAtMs - clock.nowMs())));
    return Number.isSafeInteger(lifetimeMs) ? lifetimeMs : Number.POSITIVE_INFINITY;
  }

  /** Rejects another request in the middle of an exchange. */
  #rejectOther(frame: Uint8Array, header: RequestHeader, reply: Reply): void {
    const { api, apiVersion } = header;
    if (api === null || !hasVersion(api, apiVersion)) throw new FrameError(unauthenticatedReason(header.apiKey));
    this.#fail(this.#failure ?? unauthenticatedReason(header.apiKey), illegalState(frame, header), reply);
  }

  #fail(reason: string, chunks: readonly Uint8Array[], reply: Reply): void {
    this.#isBusy = true;
    const closeReason = this.#failure ?? reason;
    this.#recordFailure(closeReason);
    this.#setTimer(this.#options.sasl.failureDelayMs ?? FAILURE_DELAY_MS, () => {
      this.#failure = null;
      reply(chunks, closeReason);
    });
  }

  #recordFailure(reason: string): void {
    if (this.#failure === null) this.#options.onFailure?.(this.#options.connection.listener);
    this.#failure = reason;
  }

  #startTimeout(): void {
    this.#setTimer(AUTHENTICATION_TIMEOUT_MS, () => {
      const reason = this.#failure ?? `the client has not authenticated within ${AUTHENTICATION_TIMEOUT_MS / 1000} s`;
      this.#failure = null;
      this.#options.close(reason);
    });
  }

  #setTimer(delayMs: number, callback: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#options.timers.set(delayMs, callback);
  }
}

/** Returns null if the connection does not use SASL. */
export function authenticatorFor(
  session: {
    readonly connection: ClientConnection;
    readonly timers: Timers;
    readonly authentication?: AuthenticationServices;
  },
  endings: Pick<SaslAuthenticatorOptions, "close" | "revoke">,
): SaslAuthenticator | null {
  const { connection, timers, authentication: tools } = session;
  const sasl = connection.sasl;
  if (sasl === undefined) return null;
  if (tools === undefined) throw new Error("a session on a SASL listener requires authentication services");
  return new SaslAuthenticator({ ...tools, ...endings, connection, sasl, timers });
}

const WITHOUT_HEADER: Envelope = {
  accepted(encoded) {
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, encoded.byteLength);
    return [length, encoded];
  },
  rejected: () => [],
};

function responsesTo(header: RequestHeader): Envelope {
  const respond = (errorCode: number, errorMessage: string | null, authBytes: Uint8Array, sessionLifetimeMs: number) =>
    encodeBoundedResponse(saslAuthenticate, header, { errorCode, errorMessage, authBytes, sessionLifetimeMs });
  return {
    accepted: (encoded, sessionLifetimeMs) => respond(errorCodes.NONE, null, encoded, sessionLifetimeMs),
    rejected: (reason) => respond(errorCodes.SASL_AUTHENTICATION_FAILED, reason, NO_BYTES, 0),
  };
}

/** As in Kafka, a change of mechanism is rejected only at the client's next message. */
function rejectingExchange(before: string): SaslExchange {
  const reason = `re-authentication must use the same mechanism, ${before}`;
  return { next: (_message, done) => done({ kind: "refused", reason }) };
}

function decodeBody<Api extends AnyApi>(api: Api, frame: Uint8Array, header: RequestHeader) {
  const { apiVersion } = header;
  if (!hasVersion(api, apiVersion)) throw new FrameError(`${api.name} version ${apiVersion} is not supported`);
  return decodeRequestBody<Api["request"]["fields"]>(api, frame, header);
}

/** Responds to requests that a client may have sent by mistake. Others get no response. */
function illegalState(frame: Uint8Array, header: RequestHeader): readonly Uint8Array[] {
  const { api } = header;
  const errorCode = errorCodes.ILLEGAL_SASL_STATE;
  // KafkaJS sends Metadata after an invalid token, and reconnects endlessly if it gets no response.
  if (api === metadata) {
    const { topics } = decodeBody(metadata, frame, header);
    return encodeBoundedResponse(metadata, header, {
      errorCode,
      topics: (topics ?? []).map((topic) => ({ ...topic, errorCode })),
    });
  }
  if (api !== saslHandshake && api !== apiVersions) return [];
  return encodeBoundedResponse(api, header, { errorCode });
}

function expiredReason({ principal }: Identity): string {
  return `the session of ${principal} has expired, and the client has not re-authenticated`;
}

function unauthenticatedReason(apiKey: number): string {
  const foreign = foreignRequest(apiKey);
  if (foreign !== null) return foreign;
  const name = allApis.get(apiKey)?.name ?? `a request with API key ${apiKey}`;
  return (
    `the client sent ${name} before authenticating: set security.protocol, sasl.mechanism and ` +
    "sasl.jaas.config on the client"
  );
}
