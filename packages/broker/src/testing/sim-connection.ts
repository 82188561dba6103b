import { FrameReader, RequestPipeline } from "@chronik/common/wire";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import type { ClientConnection, ClientSession } from "../ports.ts";
import type { SimNode } from "./sim-node.ts";

/** A request that is settled when its response arrives or its connection closes. */
export interface Pending<Response> {
  settled: boolean;
  response?: Response;
}

/** A client connection to a simulated node. */
export class SimConnection {
  /** Null while it is open. */
  closeReason: string | null = null;
  readonly #sim: SimNode;
  readonly #session: ClientSession;
  readonly #frames = new FrameReader();
  readonly #pipeline = new RequestPipeline("sim", (chunks) => {
    for (const chunk of chunks) this.#session.data(chunk.slice());
  });
  readonly #unsettled = new Set<Pending<unknown>>();
  /** The callbacks of {@link sendBytes}, whose responses have no correlation id. */
  readonly #rawCallbacks: ((frame: Uint8Array) => void)[] = [];

  /** @param overrides Replace the properties that the node sees. */
  constructor(sim: SimNode, overrides: Partial<ClientConnection> = {}) {
    this.#sim = sim;
    this.#session = sim.node.accept({
      listener: "PLAINTEXT",
      clientHost: "/127.0.0.1",
      write: (chunks) => {
        // Tests compare the bytes in a response with a Uint8Array, which does not equal a Buffer.
        for (const frame of this.#frames.push(Buffer.concat(chunks))) this.#receive(new Uint8Array(frame));
        return true;
      },
      pause: () => {},
      resume: () => {},
      close: (reason) => {
        this.closeReason = reason;
        for (const pending of this.#unsettled) pending.settled = true;
      },
      ...overrides,
    });
  }

  /** Sends a request without waiting for the response. */
  send<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version = api.versionMax): Pending<ResponseOf<Api>> {
    return this.#track((onResponse) => this.#pipeline.send(api, body, version, onResponse));
  }

  /** Sends a request and waits for the response. */
  ask<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version: number): ResponseOf<Api> {
    return this.await(this.send(api, body, version));
  }

  /** Waits for a response. @throws Error if the node closes the connection instead. */
  await<Response>(pending: Pending<Response>, withinMs?: number): Response {
    this.#sim.until(() => pending.settled, withinMs);
    if (pending.response === undefined) throw new Error(`the node closed the connection: ${this.closeReason}`);
    return pending.response;
  }

  /** Sends a frame without a header. */
  sendBytes(frame: Uint8Array): Pending<Uint8Array> {
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, frame.byteLength);
    return this.#track((onResponse) => {
      this.#rawCallbacks.push(onResponse);
      this.#session.data(length);
      this.#session.data(frame);
    });
  }

  close(): void {
    this.#session.closed();
  }

  #track<Response>(send: (onResponse: (response: Response) => void) => void): Pending<Response> {
    const pending: Pending<Response> = { settled: this.closeReason !== null };
    this.#unsettled.add(pending);
    send((response) => {
      this.#unsettled.delete(pending);
      pending.response = response;
      pending.settled = true;
    });
    return pending;
  }

  #receive(frame: Uint8Array): void {
    const onRawResponse = this.#rawCallbacks.shift();
    if (onRawResponse === undefined) this.#pipeline.receiveFrame(frame);
    else onRawResponse(frame);
  }
}
