import type { BrokerNode, ClientConnection } from "@chronik/broker";
import { RequestPipeline } from "@chronik/common/wire";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { ControlError } from "./control-error.ts";

/** Identifies in-process requests. Network clients always have an address. */
export const IN_PROCESS_HOST = "";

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
    const pipeline = new RequestPipeline(null, (chunks) => session.data(Buffer.concat(chunks)));
    const connection: ClientConnection = {
      zeroCopy: true,
      listener,
      clientHost: IN_PROCESS_HOST,
      isOwn: true,
      write(chunks) {
        // Copy the chunks, because the node may reuse their memory.
        pipeline.receive(Buffer.concat(chunks));
        return true;
      },
      pause() {},
      resume() {},
      close: (reason) => end(() => reject(new ControlError("REFUSED", `${api.name} got no response: ${reason}`))),
    };
    const session = broker.accept(connection);
    const abort = () => end(() => reject(signal.reason));
    signal.addEventListener("abort", abort, { once: true });
    pipeline.send(api, body, version, (response) => end(() => resolve(response)));

    function end(settle: () => void): void {
      signal.removeEventListener("abort", abort);
      // Deferred, so that the session is not reentered.
      setImmediate(() => session.closed());
      settle();
    }
  });
}
