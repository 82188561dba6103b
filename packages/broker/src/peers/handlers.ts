import { ProtocolError } from "@chronik/kafka-protocol";
import type { Logger, Timers } from "../ports.ts";
import { decodeMessage, type InputOf, type OutputOf } from "./messages.ts";
import type { PeerRequest } from "./table.ts";
import { type Respond, TransferReceiver } from "./transfers.ts";

/** Serves one kind of peer request. */
export interface PeerHandler {
  readonly kind: number;
  /** Handles a request that starts with {@link kind}. */
  handle(request: Uint8Array, respond: Respond): void;
  /** Drops the unfinished transfers and cancels their timers. Needed only for a request that is sent in parts. */
  stop(): void;
}

interface HandlerOptions<Body, Response> {
  /** Calls `respond` at most once. If it does not, the sender's request times out. */
  readonly handle: (body: Body, respond: (response: Response) => void) => void;
  /** Default: a malformed request is ignored. */
  readonly onMalformed?: (error: ProtocolError, respond: (response: Response) => void) => void;
  /** Required for a request that is sent in parts. */
  readonly timers?: Timers;
}

/** Declares the handler of a request. */
export function peerHandler<Request extends PeerRequest>(
  request: Request,
  options: HandlerOptions<OutputOf<Request["body"]>, InputOf<Request["response"]>> &
    (Request extends { inParts: false } ? unknown : { readonly timers: Timers }),
): PeerHandler {
  const { kind } = request;
  const serve = (bytes: Uint8Array, offset: number, send: Respond) => {
    const body = decodeMessage(request.body, bytes, offset);
    const respond = (response: unknown) => send(request.response.encode(response));
    if (body instanceof ProtocolError) options.onMalformed?.(body, respond);
    else options.handle(body as OutputOf<Request["body"]>, respond);
  };
  if (!request.inParts) return { kind, handle: (bytes, send) => serve(bytes, 1, send), stop: () => {} };
  const receiver = new TransferReceiver(options.timers!, request.timeoutMs, (body, send) => serve(body, 0, send));
  return { kind, handle: (bytes, send) => receiver.receive(bytes, send), stop: () => receiver.stop() };
}

/** Returns a function that logs a malformed message, for example as `onMalformed`. */
export function logMalformed(logger: Logger): (error: ProtocolError) => void {
  return ({ message }) => logger.warn("invalid message from another node", { reason: message });
}

/**
 * Returns a function that passes each request to the handler of its kind, and ignores other kinds.
 * @throws Error if a kind has two handlers.
 */
export function peerDispatcher(handlers: readonly PeerHandler[]): (request: Uint8Array, respond: Respond) => void {
  const kinds = handlers.map(({ kind }) => kind);
  const repeated = kinds.find((kind, index) => kinds.indexOf(kind) !== index);
  if (repeated !== undefined) throw new Error(`the peer request of kind ${repeated} has two handlers`);
  return (request, respond) => void tryPeerHandlers(handlers, request, respond);
}

/** Passes the request to the handler of its kind. Returns false if there is none. */
function tryPeerHandlers(handlers: readonly PeerHandler[], request: Uint8Array, respond: Respond): boolean {
  const handler = handlers.find(({ kind }) => kind === request[0]);
  handler?.handle(request, respond);
  return handler !== undefined;
}
