import type { BrokerNode, ClientConnection } from "@chronik/broker";
import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { ControlError } from "./control-error.ts";

/** Identifies in-process requests. Network clients always have an address. */
export const IN_PROCESS_HOST = "";

const LENGTH_BYTES = 4;

export interface LocalRequest<Api extends AnyApi> {
  readonly api: Api;
  readonly version: number;
  readonly body: RequestInputOf<Api>;
  /** Aborting rejects the request with the signal's reason. */
  readonly signal: AbortSignal;
}

/**
 * Sends a client request to a node in this process without a socket, bypassing authentication and ACLs. The node may
 * respond synchronously or later.
 */
export function sendLocalRequest<Api extends AnyApi>(
  broker: Pick<BrokerNode, "accept">,
  listener: string,
  { api, version, body, signal }: LocalRequest<Api>,
): Promise<ResponseOf<Api>> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason);
    const received: Uint8Array[] = [];
    const connection: ClientConnection = {
      zeroCopy: true,
      listener,
      clientHost: IN_PROCESS_HOST,
      isOwn: true,
      write(chunks) {
        // Copy the chunks, because the node may reuse their memory.
        for (const chunk of chunks) received.push(chunk.slice());
        const response = Buffer.concat(received);
        if (response.length < LENGTH_BYTES || response.length < LENGTH_BYTES + response.readInt32BE(0)) return true;
        end(() =>
          resolve(decodeResponse({ api, version, frame: response.subarray(LENGTH_BYTES) }).body as ResponseOf<Api>),
        );
        return true;
      },
      pause() {},
      resume() {},
      close: (reason) => end(() => reject(new ControlError("REFUSED", `${api.name} got no response: ${reason}`))),
    };
    const session = broker.accept(connection);
    const abort = () => end(() => reject(signal.reason));
    signal.addEventListener("abort", abort, { once: true });
    const request = { api, version, correlationId: 1, clientId: null, body: body as never };
    session.data(Buffer.concat(encodeRequest(request)));

    function end(settle: () => void): void {
      signal.removeEventListener("abort", abort);
      // Deferred, so that the session is not reentered.
      setImmediate(() => session.closed());
      settle();
    }
  });
}
