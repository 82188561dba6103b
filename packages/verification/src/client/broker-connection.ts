import {
  type AnyApi,
  apiVersions,
  decodeCorrelationId,
  decodeResponse,
  encodeRequest,
  errorCodes,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { ByteStream } from "@chronik/transport-tcp";
import type { ClientLifecycle } from "./client-lifecycle.ts";
import type { Endpoint, VersionCaps } from "./ports.ts";
import { ResponseFrames } from "./response-frames.ts";

/**
 * The outcome of a request. If `sent` is true, bytes were written to the connection, so the request may have been or
 * may still be executed.
 */
export type RequestOutcome<Api extends AnyApi> =
  | { readonly kind: "responded"; readonly sent: true; readonly version: number; readonly body: ResponseOf<Api> }
  /** A `posted` request expects no response. */
  | { readonly kind: "posted" | "failed"; readonly sent: boolean; readonly reason: string; readonly body?: undefined };

export interface Request<Api extends AnyApi> {
  readonly api: Api;
  /** Called once, when the version is known. */
  readonly body: (version: number) => RequestInputOf<Api>;
  /** Measured from the call to `send`. Default: the connection's timeout. */
  readonly timeoutMs?: number;
  /** Narrows the versions that may be negotiated. */
  readonly versions?: { readonly versionMin?: number; readonly versionMax?: number };
  /** Whether the broker sends a response. Default true. */
  readonly expectsResponse?: boolean;
  readonly done: (response: RequestOutcome<Api>) => void;
}

export interface BrokerConnectionOptions {
  readonly lifecycle: ClientLifecycle;
  readonly endpoint: Endpoint;
  readonly clientId: string;
  readonly versionMax: VersionCaps;
  /** Whether to ask for the versions of Chronik's own APIs. Default false. */
  readonly usesOperations?: boolean;
  readonly requestTimeoutMs: number;
  readonly connectTimeoutMs: number;
  /** Called when API versions have been negotiated. */
  readonly onReady: () => void;
  /** Called once, before in-flight requests are failed. */
  readonly onClosed: (reason: string) => void;
  /** Called when the broker violates the protocol. `name` identifies the anomaly. */
  readonly onAnomaly: (name: string, detail: string) => void;
}

interface Pending {
  readonly request: Request<AnyApi>;
  readonly timer: { cancel(): void };
  correlationId: number;
  version: number;
}

/**
 * A connection to a broker. Negotiates API versions and then pipelines requests.
 *
 * Invariants:
 * - Every request's callback runs exactly once, and never from inside {@link send}.
 * - Responses arrive in request order. A violation is reported and closes the connection.
 * - A request timeout closes the connection, as in Kafka's clients, because later requests would be blocked too.
 */
export class BrokerConnection {
  readonly #options: BrokerConnectionOptions;
  readonly #stream: ByteStream;
  readonly #frames: ResponseFrames;
  /** Requests queued until the API versions are known. */
  #waiting: Pending[] = [];
  /** Sent, oldest first. */
  readonly #inFlight: Pending[] = [];
  #ranges: ReadonlyMap<number, { readonly minVersion: number; readonly maxVersion: number }> | null = null;
  #correlationId = 0;
  #closed = false;

  constructor(options: BrokerConnectionOptions) {
    this.#options = options;
    this.#frames = new ResponseFrames((frame) => this.#onResponse(frame));
    this.#stream = options.lifecycle.connect(options.endpoint, {
      connected: () => this.#requestVersions(),
      data: (bytes) => this.#data(bytes),
      ended: () => this.close("the broker closed the connection"),
      failed: (error) => this.close(error.message),
      closed: () => this.close("the connection is closed"),
    });
    options.lifecycle.after(options.connectTimeoutMs, () => {
      if (this.#ranges === null) this.close("connection timed out");
    });
  }

  /** Number of requests that are waiting for a response or for the connection. */
  get inFlightCount(): number {
    return this.#inFlight.length + this.#waiting.length;
  }

  send(request: Request<AnyApi>): void {
    const { lifecycle, requestTimeoutMs } = this.#options;
    if (this.#closed) {
      lifecycle.after(0, () => request.done({ kind: "failed", sent: false, reason: "the connection is closed" }));
      return;
    }
    const timer = lifecycle.after(request.timeoutMs ?? requestTimeoutMs, () => this.#timedOut(pending));
    const pending: Pending = { request, timer, correlationId: -1, version: -1 };
    if (this.#ranges === null) this.#waiting.push(pending);
    else this.#transmit(pending);
  }

  /** Closes the connection and fails all pending requests. */
  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#stream.destroy();
    const { onClosed } = this.#options;
    const sent = this.#inFlight.splice(0);
    const waiting = this.#waiting.splice(0);
    for (const { timer } of [...sent, ...waiting]) timer.cancel();
    onClosed(reason);
    for (const { request } of sent) request.done({ kind: "failed", sent: true, reason });
    for (const { request } of waiting) request.done({ kind: "failed", sent: false, reason });
  }

  #requestVersions(): void {
    const { lifecycle, connectTimeoutMs, versionMax, usesOperations = false, onReady } = this.#options;
    const version = Math.min(apiVersions.versionMax, versionMax[apiVersions.name] ?? Number.POSITIVE_INFINITY);
    const request: Request<typeof apiVersions> = {
      api: apiVersions,
      body: () => ({
        clientSoftwareName: "chronik-simulator",
        clientSoftwareVersion: "0",
        includeOperations: usesOperations,
      }),
      done: (response) => {
        if (response.kind !== "responded") return;
        if (response.body.errorCode !== errorCodes.NONE) return this.close(`ApiVersions: ${response.body.errorCode}`);
        const { apiKeys, operationKeys } = response.body;
        this.#ranges = new Map([...apiKeys, ...operationKeys].map((range) => [range.apiKey, range]));
        onReady();
        for (const pending of this.#waiting.splice(0)) this.#transmit(pending);
      },
    };
    const timer = lifecycle.after(connectTimeoutMs, () => this.close("ApiVersions timed out"));
    this.#write({ request: request as never, timer, correlationId: -1, version });
  }

  #transmit(pending: Pending): void {
    const { api, versions } = pending.request;
    const range = this.#ranges!.get(api.key);
    const cap = this.#options.versionMax[api.name] ?? Number.POSITIVE_INFINITY;
    const version = Math.min(api.versionMax, versions?.versionMax ?? cap, range?.maxVersion ?? -1, cap);
    if (range === undefined || version < Math.max(api.versionMin, versions?.versionMin ?? 0, range.minVersion)) {
      pending.timer.cancel();
      const reason = `the broker and this client have no common version of ${api.name}`;
      this.#options.lifecycle.after(0, () => pending.request.done({ kind: "failed", sent: false, reason }));
      return;
    }
    pending.version = version;
    this.#write(pending);
  }

  #write(pending: Pending): void {
    if (this.#closed) {
      pending.timer.cancel();
      return pending.request.done({ kind: "failed", sent: false, reason: "the connection is closed" });
    }
    const { api, body, expectsResponse } = pending.request;
    const { version } = pending;
    pending.correlationId = ++this.#correlationId;
    const { clientId } = this.#options;
    const chunks = encodeRequest({
      api,
      version,
      correlationId: pending.correlationId,
      clientId,
      body: body(version) as never,
    });
    this.#stream.write(chunks, () => {});
    if (expectsResponse !== false) return void this.#inFlight.push(pending);
    pending.timer.cancel();
    this.#options.lifecycle.after(0, () => pending.request.done({ kind: "posted", sent: true, reason: "no response" }));
  }

  #data(bytes: Uint8Array): void {
    if (this.#closed) return;
    try {
      this.#frames.push(bytes);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#onProtocolViolation("undecodable-response", error.message);
    }
  }

  #onResponse(frame: Uint8Array): void {
    if (this.#closed) return;
    const correlationId = decodeCorrelationId(frame);
    const pending = this.#inFlight[0];
    if (pending === undefined || pending.correlationId !== correlationId) {
      const awaited = pending === undefined ? "nothing" : `${pending.correlationId} (${pending.request.api.name})`;
      return this.#onProtocolViolation(
        "out-of-order-response",
        `received a response to ${correlationId}, expected ${awaited}`,
      );
    }
    const { api, done } = pending.request;
    const body = this.#decode(api, pending.version, frame);
    if (body === null) return;
    this.#inFlight.shift();
    pending.timer.cancel();
    done({ kind: "responded", sent: true, version: pending.version, body });
  }

  #decode(api: AnyApi, version: number, frame: Uint8Array): ResponseOf<AnyApi> | null {
    try {
      return decodeResponse({ api, version, frame }).body;
    } catch (error) {
      this.#onProtocolViolation("undecodable-response", `${api.name} v${version}: ${(error as Error).message}`);
      return null;
    }
  }

  #onProtocolViolation(name: string, detail: string): void {
    const { host, port } = this.#options.endpoint;
    this.#options.onAnomaly(name, `${host}:${port}: ${detail}`);
    this.close(name);
  }

  #timedOut(pending: Pending): void {
    const at = this.#waiting.indexOf(pending);
    if (at < 0) return this.close(`${pending.request.api.name} timed out`);
    this.#waiting.splice(at, 1);
    pending.request.done({ kind: "failed", sent: false, reason: "timed out waiting for the connection" });
  }
}
