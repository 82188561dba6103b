import type { Socket } from "node:net";
import { type Address, formatAddress, nodeClock } from "@chronik/common";
import { RequestPipeline } from "@chronik/common/wire";
import { type AnyApi, apiVersions, errorCodes, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { ClientError, ForeignServerError } from "../client-error.ts";
import type { ClientSettings } from "../client-settings.ts";
import { authenticate } from "../sasl/authenticate.ts";
import { type Advice, COMMAND_LINE_ADVICE } from "./advice.ts";
import { openSocket } from "./open-socket.ts";
import { isTlsRecord, tlsFailure } from "./tls-failure.ts";

export const CONNECT_MS_MAX = 10_000;
/** Fraction of the SASL session lifetime after which a connection accepts no new requests. */
const LIFETIME_SHARE = 0.85;
const VERSIONS_REQUEST = { clientSoftwareName: "chronik", clientSoftwareVersion: "1", includeOperations: true };

interface PendingRequest {
  readonly sentAtMs: number;
  readonly fail: (error: ClientError) => void;
}

export interface RequestOptions {
  /** Highest version that the caller supports. Defaults to the latest. */
  readonly versionMax?: number;
  /** Lowest version that the caller supports. Defaults to the earliest. */
  readonly versionMin?: number;
  /** Overrides the request timeout, for requests that the broker may hold. */
  readonly timeoutMs?: number;
}

/**
 * A connection to one broker. Requests are pipelined, and each uses the highest API version that both sides support.
 */
export class Connection {
  /** Called once, when the connection has closed. */
  onClose: (why: ClientError) => void = () => {};
  readonly #socket: Socket;
  readonly #address: string;
  readonly #settings: ClientSettings;
  readonly #advice: Advice;
  readonly #waiting = new Set<PendingRequest>();
  readonly #pipeline: RequestPipeline;
  #versions: ReadonlyMap<number, { readonly minVersion: number; readonly maxVersion: number }> = new Map();
  /** The error that closed the connection. */
  #end: ClientError | null = null;
  #isRetired = false;
  /** When the connection must be replaced because its SASL session is about to expire. */
  #endsAtMs = Number.POSITIVE_INFINITY;
  #hasBegun = false;
  #hasResponded = false;

  private constructor(socket: Socket, where: string, settings: ClientSettings) {
    this.#socket = socket;
    this.#address = where;
    this.#settings = settings;
    this.#advice = settings.advice ?? COMMAND_LINE_ADVICE;
    this.#pipeline = new RequestPipeline(settings.clientId, (chunks) => socket.write(Buffer.concat(chunks)));
    let failure: unknown;
    socket.on("data", (bytes: Buffer) => this.#receive(bytes));
    socket.on("error", (error) => {
      failure = error;
    });
    socket.on("close", () => this.fail(this.#closeError(failure)));
  }

  /**
   * @throws ClientError UNREACHABLE with the address and the reason in parentheses, or REFUSED with advice if the
   * broker rejects the client.
   */
  static async open(address: Address, settings: ClientSettings): Promise<Connection> {
    const socket = await openSocket(address, settings, CONNECT_MS_MAX);
    const connection = new Connection(socket, formatAddress(address), settings);
    try {
      await connection.#begin();
      return connection;
    } catch (error) {
      socket.destroy();
      if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
      const where = connection.#address;
      throw new ClientError("UNREACHABLE", `${where} (${error.message.replace(where, "it")})`, { cause: error });
    }
  }

  async #begin(): Promise<void> {
    const ask = (version: number) => this.#send(apiVersions, VERSIONS_REQUEST, { version, timeoutMs: CONNECT_MS_MAX });
    const first = await ask(apiVersions.flexibleFrom);
    // Apache Kafka before 2.4 has no version with tagged fields.
    const { apiKeys, operationKeys } = first.errorCode === errorCodes.UNSUPPORTED_VERSION ? await ask(0) : first;
    this.#versions = new Map([...apiKeys, ...operationKeys].map((range) => [range.apiKey, range]));
    await this.#authenticate();
    this.#hasBegun = true;
  }

  /** Renews the SASL session if it is about to expire (KIP-368). No request may be in flight until this resolves. */
  async reauthenticateIfDue(): Promise<void> {
    if (nodeClock.monotonicMs() >= this.#endsAtMs) await this.#authenticate();
  }

  async #authenticate(): Promise<void> {
    const { sasl, tls } = this.#settings;
    if (sasl === null) return;
    const request: Connection["request"] = (api, body) => this.request(api, body, { timeoutMs: CONNECT_MS_MAX });
    const beganMs = nodeClock.monotonicMs();
    const channel = { where: this.#address, isEncrypted: tls !== null, advice: this.#advice, request };
    const lifetimeMs = await authenticate(channel, sasl);
    this.#endsAtMs = lifetimeMs > 0 ? beganMs + lifetimeMs * LIFETIME_SHARE : Number.POSITIVE_INFINITY;
  }

  /** Whether the connection accepts new requests. */
  get isOpen(): boolean {
    return this.#end === null && !this.#isRetired && nodeClock.monotonicMs() < this.#endsAtMs;
  }

  /** Whether the client has credentials, for SASL or as a certificate. */
  get hasCredentials(): boolean {
    return this.#settings.sasl !== null || this.#settings.tls?.presentsCertificate === true;
  }

  get isClosed(): boolean {
    return this.#end !== null;
  }

  /** How long the oldest request has waited for its response, or 0 if there is none. */
  get waitingMs(): number {
    const [oldest] = this.#waiting;
    return oldest === undefined ? 0 : nodeClock.monotonicMs() - oldest.sentAtMs;
  }

  /**
   * Sends a request.
   *
   * @throws ClientError if no response arrives or the broker does not support the API.
   */
  request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    options: RequestOptions = {},
  ): Promise<ResponseOf<Api>> {
    const server = this.#versions.get(api.key);
    const version = Math.min(api.versionMax, options.versionMax ?? api.versionMax, server?.maxVersion ?? -1);
    if (version < Math.max(api.versionMin, options.versionMin ?? 0, server?.minVersion ?? 0)) {
      const message = `the broker at ${this.#address} has no version of ${api.name} in common with this client`;
      return Promise.reject(new ClientError("REFUSED", message, { kafkaCode: errorCodes.UNSUPPORTED_VERSION }));
    }
    return this.#send(api, body, { version, timeoutMs: options.timeoutMs ?? this.#settings.requestTimeoutMs });
  }

  close(): void {
    this.#socket.destroy();
  }

  /** Accepts no new requests, and closes the connection once all in-flight requests have completed. */
  retire(): void {
    this.#isRetired = true;
    if (this.#waiting.size === 0) this.close();
  }

  #send<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    { version, timeoutMs }: { version: number; timeoutMs: number },
  ): Promise<ResponseOf<Api>> {
    return new Promise((resolve, reject) => {
      if (this.#end !== null) return reject(this.#failureOf(api, this.#end));
      // This comes first, so that a body that cannot be encoded leaves no timer behind.
      this.#pipeline.send(api, body, version, (response) => {
        settle();
        this.#hasResponded = this.#hasBegun;
        resolve(response);
      });
      const timer = setTimeout(() => {
        const message = `${this.#address} did not respond to ${api.name} within ${timeoutMs / 1000} s`;
        const error = new ClientError("TIMED_OUT", message);
        reject(error);
        this.fail(error);
      }, timeoutMs);
      const pending: PendingRequest = {
        sentAtMs: nodeClock.monotonicMs(),
        fail: (error) => {
          settle();
          reject(this.#failureOf(api, error));
        },
      };
      const settle = () => {
        clearTimeout(timer);
        this.#waiting.delete(pending);
        if (this.#isRetired && this.#waiting.size === 0) this.close();
      };
      this.#waiting.add(pending);
    });
  }

  /** A timeout closes the connection and so fails the other requests, whose errors must not describe that request. */
  #failureOf(api: AnyApi, end: ClientError): ClientError {
    if (end.code !== "TIMED_OUT") return end;
    const message = `${this.#address} did not respond to ${api.name} before another request timed out`;
    return new ClientError("TIMED_OUT", message, { cause: end });
  }

  #receive(bytes: Uint8Array): void {
    if (this.#versions.size === 0 && isTlsRecord(bytes)) {
      const message = `${this.#address} requires TLS: ${this.#advice.enableTls}`;
      return this.fail(new ClientError("REFUSED", message));
    }
    try {
      this.#pipeline.receive(bytes);
    } catch (error) {
      const message = `${this.#address} sent an invalid Kafka response: ${(error as Error).message}`;
      // A server that has completed the handshake speaks Kafka, so a new connection may work.
      if (this.#hasBegun) this.fail(new ClientError("UNREACHABLE", message, { cause: error }));
      else this.fail(new ForeignServerError("REFUSED", message, { cause: error }));
    }
  }

  /**
   * Brokers close connections without giving a reason. If the connection never worked, suggest a configuration
   * mismatch.
   */
  #closeError(failure: unknown): ClientError {
    const tlsError = tlsFailure(failure, this.#advice);
    if (tlsError !== null) return new ClientError("REFUSED", `${this.#address} ${tlsError}`, { cause: failure });
    const { tls, sasl } = this.#settings;
    let hint = "";
    if (this.#versions.size === 0 && tls === null && !this.#settings.isProven)
      hint = `; ${this.#advice.maybeEnableTls}`;
    else if (this.#hasBegun && !this.#hasResponded && sasl === null && !this.#settings.isProven) {
      hint = `: if it requires authentication, ${this.#advice.enableSasl(tls !== null)}`;
    }
    return new ClientError("UNREACHABLE", `${this.#address} closed the connection${hint}`, { cause: failure });
  }

  /** Closes the connection, and fails its requests with this error. */
  fail(why: ClientError): void {
    if (this.#end !== null) return;
    this.#end = why;
    this.#socket.destroy();
    for (const { fail } of [...this.#waiting]) fail(why);
    this.onClose(why);
  }
}
