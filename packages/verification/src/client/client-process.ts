import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions } from "./ports.ts";

/** A client, as the runner controls it. */
export abstract class ClientProcess<Options extends ClientOptions = ClientOptions> {
  readonly id: string;
  /** Called whenever it becomes idle. */
  onIdle: () => void = () => {};
  protected readonly options: Options;
  protected readonly cluster: ClusterClient;
  /** Whether it starts new operations. */
  protected running = false;

  constructor(options: Options) {
    this.id = options.id;
    this.options = options;
    this.cluster = new ClusterClient(options);
  }

  /** Whether no operation is in flight or queued. */
  get idle(): boolean {
    return !this.running;
  }

  abstract start(): void;

  /**
   * Starts no new operations and completes those in flight. The client is then `idle`. By default it disconnects at
   * once, which suits a client whose requests have no side effects.
   */
  stop(): void {
    this.exit();
  }

  /** SIGKILL. The outcome of in-flight operations remains unknown. */
  kill(): void {
    this.running = false;
    this.cluster.lifecycle.end();
  }

  /** SIGSTOP. */
  pause(): void {
    this.cluster.lifecycle.pause();
  }

  /** SIGCONT. */
  resume(): void {
    this.cluster.lifecycle.resume();
  }

  protected exit(): void {
    if (this.idle) return;
    this.kill();
    this.onIdle();
  }

  /** Repeats an action while the client is running, at random intervals around `meanMs`. */
  protected repeat(meanMs: number, action: () => void): void {
    this.cluster.lifecycle.after((meanMs * (50 + this.options.random.below(101))) / 100, () => {
      if (!this.running) return;
      action();
      this.repeat(meanMs, action);
    });
  }
}
