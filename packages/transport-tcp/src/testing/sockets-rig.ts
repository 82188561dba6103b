import type { PeerAddress } from "../peer-address.ts";
import type { ByteStream, Listener, Sockets } from "../ports.ts";
import { PortCalls, StreamProbe } from "./stream-probe.ts";

/** An implementation of `Sockets`, with the means to advance its time. */
export interface SocketsUnderTest {
  /** The dialing side and the listening side. They may be the same object. */
  readonly dialler: Sockets;
  readonly acceptor: Sockets;
  /** The host on which the acceptor listens and the dialer connects. */
  readonly host: string;
  /** Advances time until the condition holds. Throws if it never will. */
  readonly until: (condition: () => boolean) => void | Promise<void>;
  /** Delivers as much in-flight data as possible. */
  readonly settle: () => void | Promise<void>;
  readonly dispose?: () => void | Promise<void>;
}

/** Defines a test that has a rig of its own. */
export type RigTest = (name: string, body: (rig: SocketsRig) => Promise<void>) => void;

/** A listener and the probes of its accepted connections. */
export interface Listening {
  readonly listener: Listener;
  readonly address: PeerAddress;
  readonly accepted: StreamProbe[];
}

export interface Pair {
  readonly here: StreamProbe;
  readonly there: StreamProbe;
  readonly listening: Listening;
}

/** The sockets of one test. Disposing closes them all and fails the test if any rule was violated. */
export class SocketsRig {
  readonly under: SocketsUnderTest;
  readonly calls = new PortCalls();
  readonly #probes: StreamProbe[] = [];
  readonly #listeners = new Set<Listener>();

  constructor(under: SocketsUnderTest) {
    this.under = under;
  }

  get host(): string {
    return this.under.host;
  }

  async until(condition: () => boolean): Promise<void> {
    await this.under.until(condition);
  }

  async settle(): Promise<void> {
    await this.under.settle();
  }

  /** Returns the error if listening fails. */
  async tryListen(port = 0): Promise<Listening | Error> {
    const accepted: StreamProbe[] = [];
    let outcome: number | Error | null = null;
    const listener = this.calls.call(() =>
      this.under.acceptor.listen(
        { host: this.host, port },
        {
          listening: (bound) => {
            this.calls.inHandler("listening");
            this.calls.expect(outcome === null, "listening came twice, or after failed");
            outcome = bound;
          },
          accepted: (stream) => {
            this.calls.inHandler("accepted");
            accepted.push(this.#probe(stream, false));
          },
          failed: (error) => {
            this.calls.inHandler("failed");
            outcome = error;
          },
        },
      ),
    );
    this.#listeners.add(listener);
    await this.until(() => outcome !== null);
    const bound = outcome as unknown as number | Error;
    return bound instanceof Error ? bound : { listener, address: { host: this.host, port: bound }, accepted };
  }

  async listen(port = 0): Promise<Listening> {
    const outcome = await this.tryListen(port);
    if (outcome instanceof Error) throw outcome;
    return outcome;
  }

  dial(address: PeerAddress): StreamProbe {
    return this.#probe(
      this.calls.call(() => this.under.dialler.connect(address)),
      true,
    );
  }

  /** Both ends of a new connection. */
  async pair(): Promise<Pair> {
    const listening = await this.listen();
    const here = this.dial(listening.address);
    await this.until(() => here.isConnected && listening.accepted.length === 1);
    return { here, there: listening.accepted[0]!, listening };
  }

  /** Closes a listener. Returns a function that reports whether it has closed. */
  close(listener: Listener): () => boolean {
    let count = 0;
    this.calls.call(() =>
      listener.close(() => {
        this.calls.inHandler("closed of a listener");
        count += 1;
        this.calls.expect(count === 1, "a listener was closed twice");
      }),
    );
    this.#listeners.delete(listener);
    return () => count > 0;
  }

  async dispose(): Promise<void> {
    for (const probe of this.#probes) if (!probe.isClosed) probe.destroy();
    const closed = [...this.#listeners].map((listener) => this.close(listener));
    await this.until(() => this.#probes.every((probe) => probe.isClosed) && closed.every((isClosed) => isClosed()));
    await this.settle();
    const { violations } = this.calls;
    if (violations.length > 0) throw new Error(`contract violations: ${violations.join("; ")}`);
  }

  #probe(stream: ByteStream, isDialled: boolean): StreamProbe {
    const probe = new StreamProbe(stream, { calls: this.calls, isDialled });
    this.#probes.push(probe);
    return probe;
  }
}
