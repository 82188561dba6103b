import type { ProcessGuard } from "../process-guard.ts";
import type { SimNetwork } from "../sim-network.ts";
import type { SimSockets } from "../sim-sockets.ts";

/** A process that a test can pause, and that counts its side effects. */
export class TestProcess implements ProcessGuard {
  readonly sockets: SimSockets;
  readonly host: string;
  effects = 0;
  readonly #network: SimNetwork;
  readonly #parked: (() => void)[] = [];
  #isPaused = false;
  #isDead = false;

  constructor(network: SimNetwork, host: string) {
    this.#network = network;
    this.host = host;
    this.sockets = network.sockets(host, this);
  }

  effect(): void {
    this.effects += 1;
  }

  run(callback: () => void): void {
    if (this.#isDead) return;
    if (this.#isPaused) this.#parked.push(callback);
    else callback();
  }

  pause(): void {
    this.#isPaused = true;
  }

  get parkedCount(): number {
    return this.#parked.length;
  }

  resume(): void {
    this.#isPaused = false;
    for (const callback of this.#parked.splice(0)) this.run(callback);
  }

  end(how: "killed" | "powerCut" | "exited"): void {
    this.#isDead = true;
    this.#parked.length = 0;
    this.#network.processEnded(this.host, how);
  }
}
