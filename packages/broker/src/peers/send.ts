import type { Address, PeerNetwork, Random } from "../ports.ts";
import { decodeMessage, type InputOf, type OutputOf } from "./messages.ts";
import type { PeerRequest } from "./table.ts";
import { concat, sendTransfer } from "./transfers.ts";

interface Sender {
  readonly network: Pick<PeerNetwork, "ask">;
  /** The cluster's level. */
  readonly featureLevel?: number;
  readonly random?: Pick<Random, "uuid">;
}

/** Requires the members that the request's row makes necessary. */
type SenderOf<Request> = Sender &
  (Request extends { level: number } ? Required<Pick<Sender, "featureLevel">> : unknown) &
  (Request extends { inParts: false } ? unknown : Required<Pick<Sender, "random">>);

/**
 * Sends a request as its row in the table specifies. Calls `done` once, unless the network is closed: with the
 * response, with a `ProtocolError` if that is malformed, or with another error if none arrived.
 *
 * Below the request's feature level, it sends nothing and calls `done` with an error before it returns. In all other
 * cases, `done` is called asynchronously.
 */
export function sendPeerRequest<Request extends PeerRequest & { readonly timeoutMs: number | "handshake" }>(
  request: Request,
  sender: SenderOf<Request>,
  address: Address,
  body: InputOf<Request["body"]>,
  done: (result: OutputOf<Request["response"]> | Error) => void,
): void {
  const { name, kind, level = 0, timeoutMs, moreFollow, inParts } = request;
  const { network, random, featureLevel = level } = sender;
  if (featureLevel < level) return done(new Error(`the peer request ${name} requires feature level ${level}`));
  const options = typeof timeoutMs === "number" ? { moreFollow, timeoutMs } : { moreFollow };
  const ask = (bytes: Uint8Array, onResult: (result: Uint8Array | Error) => void) =>
    network.ask(address, concat([Uint8Array.of(kind), bytes]), onResult, options);
  const onResult = (result: Uint8Array | Error) =>
    done(result instanceof Error ? result : (decodeMessage(request.response, result) as OutputOf<Request["response"]>));
  const bytes = request.body.encode(body);
  if (inParts) sendTransfer(ask, random!.uuid(), bytes, onResult);
  else ask(bytes, onResult);
}
