import {
  type AnyApi,
  apis,
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  errorCodes,
  metadata,
  type RequestHeader,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { MetadataImage } from "../metadata/image.ts";
import type { Metadata } from "../metadata/ports.ts";
import type { ClientConnection, Clock, Credentials, SignIn, SignInExchange, SignInStep, Timers } from "../ports.ts";
import { encodeAnswer } from "./encode-answer.ts";
import { foreignRequest } from "./foreign-protocol.ts";
import { FrameError } from "./frame-reader.ts";
import { hasVersion } from "./has-version.ts";
import { type ImageChange, mayRevoke, type UsedCredential, whyRevoked } from "./revocation.ts";

/** Kafka's clients give up after so long (`request.timeout.ms`). */
const SIGN_IN_MS_MAX = 30_000;
/** Kafka's `connection.failed.authentication.delay.ms`. */
const FAILURE_DELAY_MS = 100;
/** As in Kafka, a client that signs in again does not do so once more for so long. */
const AGAIN_MS_MIN = 1000;
/** Kafka's `sasl.server.max.receive.size`. */
const REQUEST_BYTES_MAX = 512 * 1024;
const NO_BYTES = new Uint8Array(0);

/** What the session has for sign-in. */
export interface SignInTools {
  readonly clock: Clock;
  /** What users have at this moment. */
  readonly credentials: () => Credentials;
  readonly metadata: Pick<Metadata, "image" | "onChange">;
}

export interface ClientSignInOptions extends SignInTools {
  readonly connection: ClientConnection;
  readonly signIn: SignIn;
  readonly timers: Timers;
  /** Ends the session. */
  readonly close: (reason: string) => void;
}

/** Takes what a request is answered, and why the connection ends behind that, where it does. */
export type Reply = (chunks: readonly Uint8Array[], lastWords?: string) => void;

/** Who a client has shown to be. */
export interface Identity extends UsedCredential {
  readonly hasDelegationToken: boolean;
  /** As of the monotonic clock; Infinity where it need not sign in again. */
  readonly endsAtMs: number;
}

/** How the answers to one message are written: as responses, or as bytes without a header. */
interface Envelope {
  accepted(answer: Uint8Array, sessionLifetimeMs: number): readonly Uint8Array[];
  refused(reason: string): readonly Uint8Array[];
}

interface Exchange {
  readonly mechanism: string;
  readonly steps: SignInExchange;
  /** The image whose credentials the exchange checks. */
  readonly image: MetadataImage;
  /** Since version 1 of SaslHandshake messages come in SaslAuthenticate requests, and before that without anything around them. */
  readonly isWrapped: boolean;
}

/**
 * How one client signs in (SASL), as in Kafka's SaslServerAuthenticator.
 *
 * Invariants:
 * - Who has not signed in gets answers to ApiVersions, SaslHandshake and SaslAuthenticate, and to nothing else.
 * - One message is looked at, at a time: while `isBusy`, the session takes no request.
 * - Who fails hears so after a while, and is disconnected then. So each guess takes a client some time, and a connection.
 * - Who signs in again remains who it was, and uses the same mechanism (KIP-368).
 * - The connection is closed as soon as the node's metadata shows that the client's credential is revoked.
 */
export class ClientSignIn {
  readonly #options: ClientSignInOptions;
  #identity: Identity | null = null;
  #exchange: Exchange | null = null;
  /** When the client signed in again, last. */
  #againAtMs = Number.NEGATIVE_INFINITY;
  #isBusy = false;
  /** Why the client has not got in, for the log. */
  #failure: string | null = null;
  /** Until the client has to be in, or hears that it has failed. */
  #timer: TimerHandle | null = null;
  #unsubscribe: (() => void) | null = null;

  constructor(options: ClientSignInOptions) {
    this.#options = options;
    this.#expectSoon();
  }

  /** Null until it has signed in. */
  get identity(): Identity | null {
    return this.#identity;
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** What the client may send at once. Nobody else has a limit here. */
  get requestBytesMax(): number {
    if (this.#identity !== null) return Number.POSITIVE_INFINITY;
    return this.#options.signIn.requestBytesMax ?? REQUEST_BYTES_MAX;
  }

  /**
   * Whether a request is for {@link take}; others are for their handlers.
   *
   * @throws FrameError where the client may not send it now.
   */
  takes(frame: Uint8Array): boolean {
    if (this.#exchange !== null) return true;
    const apiKey = frame.byteLength < 2 ? -1 : (frame[0]! << 8) | frame[1]!;
    if (this.#identity === null) {
      if (apiKey !== apiVersions.key && apiKey !== saslHandshake.key) throw new FrameError(whyNotYet(apiKey));
      return apiKey === saslHandshake.key;
    }
    const { endsAtMs, principal } = this.#identity;
    if (endsAtMs === Number.POSITIVE_INFINITY) return false;
    const nowMs = this.#options.clock.monotonicMs();
    if (apiKey === saslHandshake.key && nowMs - this.#againAtMs >= AGAIN_MS_MIN) return true;
    if (nowMs <= endsAtMs) return false;
    throw new FrameError(`the time of ${principal} is over, and the client has not signed in again`);
  }

  /** @throws FrameError, ProtocolError where it makes no sense. */
  take(frame: Uint8Array, reply: Reply): void {
    const { requestBytesMax = REQUEST_BYTES_MAX } = this.#options.signIn;
    if (frame.byteLength > requestBytesMax) {
      const limit = `sasl.server.max.receive.size is ${requestBytesMax}`;
      throw new FrameError(`the client signs in again with a request of ${frame.byteLength} bytes; ${limit}`);
    }
    const exchange = this.#exchange;
    if (exchange === null) return this.#begin(frame, reply);
    if (!exchange.isWrapped) return this.#next(exchange, frame, { envelope: WITHOUT_HEADER, reply });
    const header = decodeRequest(frame);
    if (header.apiKey !== saslAuthenticate.key) return this.#refuseOther(frame, header, reply);
    const { authBytes } = decodeBody(saslAuthenticate, frame, header);
    this.#next(exchange, authBytes, { envelope: responsesTo(header), reply });
  }

  /** The connection has ended. Who leaves before it hears that it has failed has failed all the same. */
  end(): void {
    this.#timer?.cancel();
    this.#unsubscribe?.();
    this.#exchange = null;
    if (this.#failure !== null) this.#options.connection.close(this.#failure);
    this.#failure = null;
  }

  #begin(frame: Uint8Array, reply: Reply): void {
    const { signIn, clock, credentials } = this.#options;
    const header = decodeRequest(frame);
    const { mechanism } = decodeBody(saslHandshake, frame, header);
    const { mechanisms } = signIn;
    const answer = (errorCode: number) => encodeAnswer(saslHandshake, header, { errorCode, mechanisms });
    if (!mechanisms.includes(mechanism)) {
      const asked = JSON.stringify(mechanism.slice(0, 64));
      const reason = `the client asks for the SASL mechanism ${asked}; sasl.enabled.mechanisms has ${mechanisms.join(", ")}`;
      return this.#fail(reason, answer(errorCodes.UNSUPPORTED_SASL_MECHANISM), reply);
    }
    if (this.#identity !== null) this.#againAtMs = clock.monotonicMs();
    this.#expectSoon();
    const before = this.#identity?.mechanism ?? mechanism;
    const steps = before === mechanism ? signIn.begin(mechanism, credentials()) : refusing(before);
    this.#exchange = { mechanism, steps, image: this.#options.metadata.image, isWrapped: header.apiVersion >= 1 };
    reply(answer(errorCodes.NONE));
  }

  #next(exchange: Exchange, message: Uint8Array, answers: { envelope: Envelope; reply: Reply }): void {
    this.#isBusy = true;
    exchange.steps.next(message, (step) => {
      // The client may have left meanwhile.
      if (this.#exchange !== exchange) return;
      this.#isBusy = false;
      this.#answer(exchange, step, answers);
    });
  }

  #answer(exchange: Exchange, step: SignInStep, { envelope, reply }: { envelope: Envelope; reply: Reply }): void {
    const { mechanism } = exchange;
    const failed = (why: string) => `the client could not sign in with ${mechanism}: ${why}`;
    if (step.kind === "goesOn") {
      if (step.failure !== undefined) this.#failure = failed(step.failure);
      return reply(envelope.accepted(step.answer, 0));
    }
    if (step.kind === "refused") {
      const words = step.mayRetry ? [] : envelope.refused(step.reason);
      return this.#fail(failed(step.log ?? step.reason), words, reply);
    }
    const { principal } = step;
    const before = this.#identity?.principal ?? principal;
    if (principal !== before) {
      const reason = "whoever signs in again has to be the same user";
      return this.#fail(failed(`${before} cannot become ${principal}`), envelope.refused(reason), reply);
    }
    const { metadata: log, signIn } = this.#options;
    const used = { principal, mechanism, delegationTokenId: step.delegationTokenId };
    // The credential may have been revoked since the handshake.
    const revoked = whyRevoked(used, { before: exchange.image, after: log.image }, signIn);
    if (revoked !== null) return this.#fail(failed(revoked), envelope.refused("the credential was revoked"), reply);
    this.#unsubscribe ??= log.onChange((before, after) => this.#closeIfRevoked({ before, after }));
    const lifetimeMs = this.#lifetimeMs(mechanism, step.endsAtMs);
    const endsAtMs = this.#options.clock.monotonicMs() + lifetimeMs;
    this.#identity = { ...used, endsAtMs, hasDelegationToken: step.hasDelegationToken === true };
    this.#exchange = null;
    this.#failure = null;
    this.#timer?.cancel();
    reply(envelope.accepted(step.answer, Number.isFinite(lifetimeMs) ? lifetimeMs : 0));
  }

  #closeIfRevoked(change: ImageChange): void {
    if (this.#identity === null || !mayRevoke(change)) return;
    const reason = whyRevoked(this.#identity, change, this.#options.signIn);
    if (reason !== null) this.#options.close(reason);
  }

  #lifetimeMs(mechanism: string, endsAtMs = Number.POSITIVE_INFINITY): number {
    const { signIn, clock } = this.#options;
    const sessionMsMax = signIn.sessionMsMax?.(mechanism) || Number.POSITIVE_INFINITY;
    const lifetimeMs = Math.floor(Math.min(sessionMsMax, Math.max(0, endsAtMs - clock.nowMs())));
    return Number.isSafeInteger(lifetimeMs) ? lifetimeMs : Number.POSITIVE_INFINITY;
  }

  /** Another request in the middle of an exchange. */
  #refuseOther(frame: Uint8Array, header: RequestHeader, reply: Reply): void {
    const { api, apiVersion } = header;
    if (api === null || !hasVersion(api, apiVersion)) throw new FrameError(whyNotYet(header.apiKey));
    this.#fail(this.#failure ?? whyNotYet(header.apiKey), illegalState(frame, header), reply);
  }

  #fail(reason: string, words: readonly Uint8Array[], reply: Reply): void {
    this.#isBusy = true;
    this.#failure ??= reason;
    const lastWords = this.#failure;
    this.#setTimer(this.#options.signIn.failureDelayMs ?? FAILURE_DELAY_MS, () => {
      this.#failure = null;
      reply(words, lastWords);
    });
  }

  #expectSoon(): void {
    this.#setTimer(SIGN_IN_MS_MAX, () => {
      const reason = this.#failure ?? `the client has not signed in within ${SIGN_IN_MS_MAX / 1000} s`;
      this.#failure = null;
      this.#options.close(reason);
    });
  }

  #setTimer(delayMs: number, callback: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#options.timers.set(delayMs, callback);
  }
}

/** Null where clients of the connection need not sign in. */
export function signInOf(
  session: { readonly connection: ClientConnection; readonly timers: Timers; readonly signIn?: SignInTools },
  close: (reason: string) => void,
): ClientSignIn | null {
  const { connection, timers, signIn: tools } = session;
  const { signIn } = connection;
  if (signIn === undefined) return null;
  if (tools === undefined) throw new Error("a session needs credentials where clients sign in");
  return new ClientSignIn({ ...tools, connection, signIn, timers, close });
}

const WITHOUT_HEADER: Envelope = {
  accepted(answer) {
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, answer.byteLength);
    return [length, answer];
  },
  refused: () => [],
};

function responsesTo(header: RequestHeader): Envelope {
  const respond = (errorCode: number, errorMessage: string | null, authBytes: Uint8Array, sessionLifetimeMs: number) =>
    encodeAnswer(saslAuthenticate, header, { errorCode, errorMessage, authBytes, sessionLifetimeMs });
  return {
    accepted: (answer, sessionLifetimeMs) => respond(errorCodes.NONE, null, answer, sessionLifetimeMs),
    refused: (reason) => respond(errorCodes.SASL_AUTHENTICATION_FAILED, reason, NO_BYTES, 0),
  };
}

/** As in Kafka, a client hears only with its next message that it cannot change its mechanism. */
function refusing(before: string): SignInExchange {
  const reason = `whoever signed in with ${before} signs in again with that`;
  return { next: (_message, done) => done({ kind: "refused", reason }) };
}

function decodeBody<Api extends AnyApi>(api: Api, frame: Uint8Array, header: RequestHeader) {
  const { apiVersion } = header;
  if (!hasVersion(api, apiVersion)) throw new FrameError(`${api.name} has no version ${apiVersion}`);
  return decodeRequestBody<Api["request"]["fields"]>(api, frame, header);
}

/** What a client may have sent by mistake is answered; whoever sends another request hears nothing. */
function illegalState(frame: Uint8Array, header: RequestHeader): readonly Uint8Array[] {
  const { api } = header;
  const errorCode = errorCodes.ILLEGAL_SASL_STATE;
  // KafkaJS goes on with this one after a token that is not valid, and comes again and again where it gets no answer.
  if (api === metadata) {
    const { topics } = decodeBody(metadata, frame, header);
    return encodeAnswer(metadata, header, {
      errorCode,
      topics: (topics ?? []).map((topic) => ({ ...topic, errorCode })),
    });
  }
  if (api !== saslHandshake && api !== apiVersions) return [];
  return encodeAnswer(api, header, { errorCode });
}

function whyNotYet(apiKey: number): string {
  const foreign = foreignRequest(apiKey);
  if (foreign !== null) return foreign;
  const name = apis.get(apiKey)?.name ?? `a request with API key ${apiKey}`;
  return `the client sent ${name} before it had signed in: set security.protocol, sasl.mechanism and sasl.jaas.config there`;
}
