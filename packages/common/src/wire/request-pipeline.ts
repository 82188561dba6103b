import {
  type AnyApi,
  apiVersions,
  decodeCorrelationId,
  decodeResponse,
  encodeRequest,
  errorCodes,
  Reader,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { FrameReader } from "./frame-reader.ts";

/**
 * The client's side of one Kafka connection, without I/O or timeouts. It encodes requests, and passes each response to
 * the callback of its request.
 */
export class RequestPipeline {
  readonly #clientId: string | null;
  readonly #write: (chunks: Uint8Array[]) => void;
  readonly #frames = new FrameReader();
  /** The requests in flight, by correlation id. */
  readonly #inFlight = new Map<number, (frame: Uint8Array) => void>();
  #lastCorrelationId = 0;

  /** @param write Sends one request. The chunks refer to the records of its body, and do not copy them. */
  constructor(clientId: string | null, write: (chunks: Uint8Array[]) => void) {
    this.#clientId = clientId;
    this.#write = write;
  }

  /** @throws ProtocolError if this version cannot represent the body. Nothing is sent then. */
  send<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    version: number,
    onResponse: (response: ResponseOf<Api>) => void,
  ): void {
    const correlationId = ++this.#lastCorrelationId;
    const chunks = encodeRequest({ api, version, correlationId, clientId: this.#clientId, body: body as never });
    // An in-process node may respond before `write` returns.
    this.#inFlight.set(correlationId, (frame) => {
      onResponse(decodeResponse({ api, version: responseVersion(api, version, frame), frame }).body as ResponseOf<Api>);
    });
    this.#write(chunks);
  }

  /**
   * Processes bytes from the broker. Responses may refer to them, so the caller must not modify them afterwards.
   *
   * @throws Error if a response is malformed or belongs to no request.
   */
  receive(bytes: Uint8Array): void {
    for (const frame of this.#frames.push(bytes)) this.receiveFrame(frame);
  }

  /** Like {@link receive}, for one whole response without its length prefix. */
  receiveFrame(frame: Uint8Array): void {
    const correlationId = decodeCorrelationId(frame);
    const onFrame = this.#inFlight.get(correlationId);
    if (onFrame === undefined) throw new Error(`no request has the correlation id ${correlationId}`);
    this.#inFlight.delete(correlationId);
    onFrame(frame);
  }
}

/** A broker that does not know the requested version of ApiVersions responds in version 0 (KIP-511). */
function responseVersion(api: AnyApi, requested: number, frame: Uint8Array): number {
  if (api.key !== apiVersions.key) return requested;
  const reader = new Reader(frame);
  reader.int32(); // Correlation id.
  return reader.int16() === errorCodes.UNSUPPORTED_VERSION ? 0 : requested;
}
